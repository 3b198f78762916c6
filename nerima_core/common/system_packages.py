"""Reports missing operating system packages, with the command that installs them."""

from collections.abc import Iterable, Sequence

from django.core.checks import CheckMessage, Error

# The Debian package for each program that backups run. PostgreSQL's packages depend on the server's version.
PROGRAMS = {
    "age": "age",
    "age-keygen": "age",
}


class MissingPackage(Error):
    """A system check error that is fixed by installing the operating system `packages`."""

    def __init__(self, message: str, packages: Sequence[str], *, id: str) -> None:
        super().__init__(message, hint=install_hint(packages), id=id)
        self.packages = packages


def install_hint(packages: Iterable[str]) -> str:
    """Return a Japanese hint with the `apt-get install` command for `packages`, on its own line for copying."""
    return f"管理者の権限で、以下のコマンドを実行してください。\n  apt-get install {' '.join(sorted(set(packages)))}"


def summary(problems: Sequence[CheckMessage]) -> list[str]:
    """Return each distinct message of `problems`, followed by one command that installs all their missing packages."""
    packages = [name for problem in problems if isinstance(problem, MissingPackage) for name in problem.packages]
    return [*dict.fromkeys(problem.msg for problem in problems), *([install_hint(packages)] if packages else [])]
