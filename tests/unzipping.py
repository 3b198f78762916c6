"""Unpacks a ZIP as an operator does. Python's `extractall` ignores the modes."""

import stat
import subprocess
from tempfile import NamedTemporaryFile


def unzip(content, folder):
    """The umask is that of a hardened server, so whatever others may read is granted by the ZIP."""
    folder.mkdir(parents=True, exist_ok=True)
    with NamedTemporaryFile(suffix=".zip") as file:
        file.write(content)
        file.flush()
        command = ["/usr/bin/unzip", "-qo", file.name, "-d", folder]
        subprocess.run(command, check=True, umask=0o077, env={"LC_ALL": "C.UTF-8"})


def modes_in(folder):
    return {stat.filemode(path.stat().st_mode) for path in folder.rglob("*")}
