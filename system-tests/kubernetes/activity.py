"""Reads the marks of the program `report`, and finds overlaps and gaps."""

import time
from dataclasses import dataclass


@dataclass
class Leadership:
    """One run of the program, from its first mark to its latest."""
    term: int
    pod: str
    first: float
    last: float


class Activity:

    def __init__(self, path):
        self.file = open(path)
        self.unfinished = ''
        self.runs = {}

    def leaderships(self):
        """In the order in which they began."""
        *lines, self.unfinished = (self.unfinished + self.file.read()).split('\n')
        for line in lines:
            at, term, pod = line.split()
            self.runs.setdefault((term, pod), Leadership(int(term), pod, float(at), float(at))).last = float(at)
        return sorted(self.runs.values(), key=lambda each: each.first)

    def forget(self):
        """Call it while no program runs, before an election whose terms do not follow the earlier ones."""
        self.leaderships()
        self.runs = {}

    def first_after(self, moment):
        return next(each for each in self.leaderships() if each.first > moment)

    def current(self):
        """The leadership whose program runs now, or None."""
        return next((each for each in self.leaderships()[-1:] if time.time() - each.last < 0.2), None)

    def changes(self, since=0):
        """The pairs of a leadership and the next, if that began after `since`."""
        runs = self.leaderships()
        return [(earlier, later) for earlier, later in zip(runs, runs[1:]) if later.first > since]

    def gaps(self, since):
        return [later.first - earlier.last for earlier, later in self.changes(since)]

    def violations(self):
        found = []
        for earlier, later in self.changes():
            if later.first <= earlier.last:
                found.append(f'overlap: {earlier} and {later}')
            if later.term <= earlier.term:
                found.append(f'the term did not rise: {earlier} and {later}')
        return found
