"""負荷試験: makes a ward that is thrown away, serves it as in production, lets people work in it, and ends everything.

bin/load-test [--users 200] [--minutes 10] [--jobs 0] [--rows 500] [--once]
"""

import math
import os
import secrets
import signal
import subprocess
import sys
import time
import urllib.request
import uuid
from argparse import ArgumentParser
from base64 import b64encode, urlsafe_b64encode
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.error import URLError
from urllib.parse import urlsplit

import psycopg

from tests.setup.ports import free_port

# All that the ward takes over of the shell, where the real ward's bucket, mail server or open address may stand.
OF_THE_SHELL = ["PATH", "HOME", "LANG", "TMPDIR", "WORKERS"]
PEOPLES_PYTHON = "var/load/bin/python"  # with the parts of tests/load/requirements.txt
STARTING = 600  # seconds; a busy machine takes minutes


@contextmanager
def own_database(server: str) -> Iterator[dict[str, str]]:
    """Where the ward lies: an empty database of a new name on that PostgreSQL, or without one the SQLite of VAR_DIR."""
    if not server:
        yield {}
        return
    name = f"load_{uuid.uuid4().hex[:12]}"
    with psycopg.connect(server, autocommit=True) as connection:
        connection.execute(f"CREATE DATABASE {name}")
        try:
            yield {"DATABASE_URL": urlsplit(server)._replace(path=f"/{name}").geturl()}
        finally:
            connection.execute(f"DROP DATABASE {name} WITH (FORCE)")


def production(folder: str) -> dict[str, str]:
    """The variables of docs/configure.md for a server behind a proxy that speaks TLS, and none of another ward."""
    return {
        **{name: os.environ[name] for name in OF_THE_SHELL if name in os.environ},
        "DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.production",
        "SECRET_KEY": secrets.token_urlsafe(50),
        "CASE_KEYS": urlsafe_b64encode(secrets.token_bytes(32)).decode(),
        "HISTORY_KEY": b64encode(secrets.token_bytes(32)).decode(),
        "ALLOWED_HOSTS": "127.0.0.1",
        "PROXY_SSL_HEADER": "X-Forwarded-Proto",
        "PROXIES": "1",
        "VAR_DIR": folder,
    }


@contextmanager
def served(environment: Mapping[str, str], log: Path) -> Iterator[str]:
    """The address of the ward, served as `bin/serve --production` does, once pages and worker answer."""
    port = free_port()
    with log.open("wb") as said:
        server = subprocess.Popen(
            [sys.executable, "-m", "nerima_privacy.serve"],
            env={**environment, "PORT": str(port)},
            stdout=said,
            stderr=said,
        )
    try:
        until = time.monotonic() + STARTING
        while not answers(f"http://127.0.0.1:{port}/health/ready"):
            if server.poll() is not None or time.monotonic() > until:
                sys.exit(f"起動できません。\n{log.read_text()}")
            time.sleep(0.5)
        yield f"http://127.0.0.1:{port}"
    finally:
        server.terminate()
        server.wait()


def answers(address: str) -> bool:
    """Whether there is somebody who says 200."""
    try:
        return urllib.request.urlopen(address, timeout=5).status == 200
    except URLError, TimeoutError:
        return False


def main() -> int:
    """Exit status: 0 when nothing failed, every kind of work ran, no edit was lost and the trail is whole."""
    parser = ArgumentParser(
        prog="bin/load-test", description="使い捨ての区で、多くの職員が同時に使う負荷試験をします。"
    )
    parser.add_argument("--users", type=int, default=200, help="職員の人数（初期値: 200）")
    parser.add_argument("--minutes", type=float, default=10, help="続ける時間（分、初期値: 10）")
    parser.add_argument("--jobs", type=int, default=0, help="後半に続ける、100ページの墨塗りの検査の数（初期値: 0）")
    parser.add_argument("--rows", type=int, default=500, help="各台帳に追加する件数（初期値: 500）")
    parser.add_argument("--once", action="store_true", help="間を置かずに操作し、全ての作業が一巡したら終了します")
    options = parser.parse_args()
    if options.once and options.jobs:
        parser.error("--once と --jobs は、同時には指定できません。")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with TemporaryDirectory(prefix="load-") as folder, own_database(os.environ.get("DATABASE_URL", "")) as database:
        environment = {**production(folder), **database}

        def manage(*command: str) -> int:
            return subprocess.call([sys.executable, "manage.py", *command], env=environment)

        print("使い捨ての区をつくっています（数分かかります）…", flush=True)
        requests = math.ceil(options.users / 20) * math.ceil(options.minutes)  # one a minute for each of the office
        sizes = f"{max(options.users, options.jobs * 20)}, {options.rows}, {requests}"
        filling = f"from tests.load.ward import fill; fill({sizes}, {folder!r})"
        if manage("migrate", "-v0") or manage("shell", "-v0", "-c", filling):
            return 1
        log = Path(folder) / "server.log"
        with served(environment, log) as address:
            print(f"{options.users}人が{options.minutes:g}分のあいだ使います…", flush=True)
            people = [PEOPLES_PYTHON, "-m", "tests.load.people", address, str(options.users), str(options.minutes)]
            failed = subprocess.call([*people, str(options.jobs), folder, *(["once"] if options.once else [])])
        print("".join(line for line in log.open() if '"level": "ERROR"' in line), end="", flush=True)
        broken = manage("verify_history")  # also after a page that failed
        checking = f"from tests.load.ward import require_decisions; require_decisions({folder!r})"
        return failed or broken or manage("shell", "-v0", "-c", checking)


if __name__ == "__main__":
    sys.exit(main())
