"""What a check of the installation finds."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Finding:
    """The fact and the way out. With a warning the ward works, but less safely or less fully than it could."""

    message: str
    is_warning: bool = False


def warning(message: str) -> Finding:
    """A finding that stops neither an upgrade nor the ward."""
    return Finding(message, is_warning=True)


def first_line(error: BaseException) -> str:
    """What a library says of an error, without its advice."""
    return next(iter(str(error).strip().splitlines()), type(error).__name__)
