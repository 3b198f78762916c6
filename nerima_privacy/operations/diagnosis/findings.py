"""`Finding`, a problem that a check of the installation reports, and helpers to build one."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Finding:
    """A problem found in the installation, with a message that states it and its remedy.

    A warning means that the system works, but less safely or less fully than it could.
    """

    message: str
    is_warning: bool = False


def warning(message: str) -> Finding:
    """Return a Finding that is only a warning, and blocks neither an upgrade nor normal operation."""
    return Finding(message, is_warning=True)


def first_line(error: BaseException) -> str:
    """Return the first line of an exception's message, or its class name if the message is empty.

    This drops the advice that libraries append.
    """
    return next(iter(str(error).strip().splitlines()), type(error).__name__)
