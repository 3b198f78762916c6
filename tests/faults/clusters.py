"""PostgreSQL's servers as a ward runs them, on one machine: a primary, and a standby that follows it."""

import os
import signal
import subprocess
from pathlib import Path

import psycopg

from tests.waiting import eventually

# Both refuse root: then the package's own user runs them, as in bin/with-postgresql.
AS_SERVER = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"] if os.getuid() == 0 else []
PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: int(path.parent.name))


# What an administrator does at a failover (docs/several-hosts.md).
PROMOTE = ["ALTER SYSTEM RESET synchronous_standby_names", "SELECT pg_reload_conf()", "SELECT pg_promote()"]


class Server:
    """A server that began as a copy of another, in `folder`, where its socket lies too."""

    def __init__(self, folder: Path, source: str, *copying: str) -> None:
        self.folder = folder
        folder.mkdir(parents=True)
        if AS_SERVER:
            folder.parent.chmod(0o755)
            subprocess.run(["chown", "postgres:", folder], check=True)
        self._process: subprocess.Popen | None = None
        call = [PROGRAMS / "pg_basebackup", "-d", source, "-D", folder / "data", "-c", "fast", "--no-sync", *copying]
        subprocess.run([*AS_SERVER, *call], cwd="/", check=True)

    def start(self, *options: str) -> None:
        """Run it, and wait until it answers."""
        careless = ["-c", "fsync=off", "-c", "listen_addresses=", "-c", "shared_buffers=64MB"]
        call = [PROGRAMS / "postgres", "-D", self.folder / "data", "-k", self.folder, *careless, *options]
        with (self.folder / "log").open("w") as log:
            self._process = subprocess.Popen(
                [*AS_SERVER, "setpriv", "--pdeathsig", "INT", *call],
                cwd="/",
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        eventually(self._answers, seconds=60)

    def _answers(self) -> bool:
        assert self._process.poll() is None, (self.folder / "log").read_text()
        return not subprocess.run([PROGRAMS / "pg_isready", "-q", "-h", self.folder], check=False).returncode

    def do(self, *statements: str) -> list[tuple]:
        """What the last statement answers."""
        with psycopg.connect(host=str(self.folder), user="ward", dbname="postgres", autocommit=True) as server:
            for statement in statements:
                done = server.execute(statement)
            return done.fetchall() if done.description else []

    def stop(self) -> None:
        """As for maintenance: every connection is cut."""
        self._process.send_signal(signal.SIGINT)
        self._process.wait()

    def kill(self) -> None:
        """As a host that loses its power: all of its processes at once."""
        if self._process and self._process.poll() is None:
            os.killpg(self._process.pid, signal.SIGKILL)
            self._process.wait()


def alone(folder: Path, source: str, database: str) -> Server:
    """A server that holds `database` of the server `source`."""
    first = Server(folder / "first", source)
    first.start()
    others = first.do("SELECT datname FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres'")
    first.do(*(f'DROP DATABASE "{name}"' for (name,) in others if name != database))
    return first


def pair(folder: Path, source: str, database: str) -> tuple[Server, Server]:
    """The same as a primary, and a standby without which it confirms nothing."""
    first = alone(folder, source, database)
    first.do("ALTER SYSTEM SET synchronous_standby_names = '*'", "SELECT pg_reload_conf()")
    second = Server(folder / "second", f"host={folder / 'first'} user=ward", "--write-recovery-conf")
    second.start()
    eventually(lambda: first.do("SELECT sync_state FROM pg_stat_replication") == [("sync",)])
    return first, second
