"""Writes the files of a Secret or a projected volume in a kubelet's layout."""

import os
import time


def publish(folder, files, mode=0o644, private=None):
    """Each file is a link through `..data`, and that link is replaced. Root owns the files, except those for which `private` has a user."""
    version = folder / f'..{time.time_ns()}'
    version.mkdir()
    for name, text in files.items():
        (version / name).write_text(text)
        (version / name).chmod(mode)
        if not (folder / name).is_symlink():
            (folder / name).symlink_to(f'..data/{name}')
    for name, user in (private or {}).items():
        (version / name).chmod(0o600)
        os.chown(version / name, user, 0)
    (folder / '..data_tmp').symlink_to(version.name)
    (folder / '..data_tmp').rename(folder / '..data')
