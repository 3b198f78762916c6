"""System packages (システムのパッケージ): how a missing one is reported, with the command that installs it."""

from collections.abc import Iterable, Sequence

from django.core.checks import CheckMessage, Error

# The Debian package of each program that backups run; PostgreSQL's depend on the server's version.
PROGRAMS = {
    "age": "age",
    "age-keygen": "age",
}


class MissingPackage(Error):
    """A failed system check that the installation of `packages` mends."""

    def __init__(self, message: str, packages: Sequence[str], *, id: str) -> None:
        super().__init__(message, hint=install_hint(packages), id=id)
        self.packages = packages


def install_hint(packages: Iterable[str]) -> str:
    """What the administrator shall run, on a line of its own so that it can be copied."""
    return f"管理者の権限で、以下のコマンドを実行してください。\n  apt-get install {' '.join(sorted(set(packages)))}"


def summary(problems: Sequence[CheckMessage]) -> list[str]:
    """One line for each of `problems`, then the one command that installs all their packages."""
    packages = [name for problem in problems if isinstance(problem, MissingPackage) for name in problem.packages]
    return [*dict.fromkeys(problem.msg for problem in problems), *([install_hint(packages)] if packages else [])]
