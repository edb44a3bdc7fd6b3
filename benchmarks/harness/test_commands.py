"""Checks the commands of benchmarks/run in the pages, without measuring anything."""

import os
import re
import runpy
import shlex
import unittest
from pathlib import Path

import report
from building import BENCHMARKS, CHECKOUT

options = runpy.run_path(f'{BENCHMARKS}/run')['options']


class CommandsTest(unittest.TestCase):
    def test_commands_are_accepted_and_publish_only_on_request(self):
        text = ''.join(Path(page).read_text() for page in (report.README, report.MANUAL_PAGE, f'{CHECKOUT}/CONTRIBUTING.md'))
        commands = re.findall(r'(?m)(?:^|`)benchmarks/run ([^`#\n]+)', text.replace('\\\n', ''))
        self.assertGreater(len(commands), 8)
        for command in commands:
            with self.subTest(command):
                plan = options(shlex.split(command))
                self.assertEqual('--results benchmarks/results' in command, plan.results == report.RESULTS)


if __name__ == '__main__':
    os.chdir(CHECKOUT)  # the commands have relative paths
    unittest.main()
