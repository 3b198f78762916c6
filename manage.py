#!/usr/bin/env python
"""Runs Django's and the project's management commands. `bin/manage` calls it inside the virtual environment."""

import sys

from nerima_privacy.cli import manage

if __name__ == "__main__":
    manage(sys.argv)
