# Copies the image of README.md, and strips its native libraries. That saves about 5 MiB, but crash reports then lack function names.
# `strip` needs binutils.
set -eu

cp -r image smallest
find smallest -name '*.so' -exec strip --strip-all {} +
smallest/bin/app
