"""Time and peak memory of a command that runs in processes of its own."""

import subprocess
import sys
from collections.abc import Mapping, Sequence
from typing import NamedTuple

from django.conf import settings

MANAGE = (sys.executable, str(settings.BASE_DIR / "manage.py"))
# A small process in between: a child's peak counts the memory of whoever started it.
_WATCH = """
import os, resource, subprocess, sys, time
begun = time.perf_counter()
subprocess.run([os.path.expandvars(word) for word in sys.argv[1:]], check=True, stdout=subprocess.DEVNULL)
print((time.perf_counter() - begun) * 1000, resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss / 1024)
"""


class Usage(NamedTuple):
    """`megabytes` is the peak of the largest process."""

    milliseconds: float
    megabytes: float


def usage(command: Sequence[str], *, inside: Sequence[str] = (), environment: Mapping[str, str] | None = None) -> Usage:
    """Run `command`, whose `$NAME`s are expanded; `inside` is a wrapper that is not measured."""
    watched = [*inside, sys.executable, "-c", _WATCH, *command]
    done = subprocess.run(watched, env=environment, check=True, stdout=subprocess.PIPE, text=True)  # noqa: S603
    return Usage(*map(float, done.stdout.split()))
