"""Measures the time and peak memory of a command that runs in separate processes."""

import subprocess
import sys
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from django.conf import settings

MANAGE = (sys.executable, str(settings.BASE_DIR / "manage.py"))
# Start the command from a small intermediate process, because a child's peak includes its parent's memory.
_WATCH = """
import os, resource, subprocess, sys, time
begun = time.perf_counter()
subprocess.run([os.path.expandvars(word) for word in sys.argv[1:]], check=True, stdout=subprocess.DEVNULL)
print((time.perf_counter() - begun) * 1000, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024)
"""


class Usage(NamedTuple):
    """A command's elapsed time, and the peak memory of its largest process."""

    milliseconds: float
    megabytes: float


def usage(command: Sequence[str], *, inside: Sequence[str] = (), environment: Mapping[str, str] | None = None) -> Usage:
    """Run `command`, expanding `$NAME` variables in it, and return its elapsed time and peak memory.

    `inside` is a wrapper command that is not measured.
    """
    watched = [*inside, sys.executable, "-c", _WATCH, *command]
    done = subprocess.run(watched, env=environment, check=True, stdout=subprocess.PIPE, text=True)  # noqa: S603
    return Usage(*map(float, done.stdout.split()))
