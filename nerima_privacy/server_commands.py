"""The `nerima-privacy` subcommands that root runs on a server. They work before any settings or database exist."""

import os
import pwd
import re
import sys
from argparse import REMAINDER, ArgumentParser, ArgumentTypeError, Namespace
from collections.abc import Callable, Sequence
from pathlib import Path

from nerima_privacy import paths
from nerima_privacy.operations.deployment import variables
from nerima_privacy.operations.deployment.system_files import EXAMPLE_HOST, NGINX, SystemFiles

FILES = SystemFiles(paths.BASE_DIR, paths.IS_INSTALLED)
# Pass on only these of the caller's variables. Any other would be a setting that the service does not have.
_PASSED_ON = ("TERM", "PGPASSWORD", "DATABASE_URL")


def run(arguments: Sequence[str]) -> None:
    """Run the server subcommand given in `arguments`. Exits with status 2 for a usage error and 1 for other errors."""
    options = _parser().parse_args(arguments)
    try:
        options.run(options)
    except FileExistsError as error:
        sys.exit(f"{error.filename} は既にあります。鍵を失うとデータを開けなくなるため、上書きしません。")
    except OSError as error:
        sys.exit(f"{error.filename or ''} を使えません（{error.strerror}）。場所と権限（root）を確認してください。")


def _parser() -> ArgumentParser:
    parser = ArgumentParser(prog=paths.NAME)
    commands = parser.add_subparsers(required=True)
    host = _matching(r"[A-Za-z0-9.-]+", "ホスト名は、privacy.example.jp のように指定してください。")
    ward = _matching(r"[a-z][a-z0-9]*", "名前は、英小文字と数字で指定してください。")
    key = _matching(r"age1[0-9a-z]{58,}", "age-keygen が表示した公開鍵（age1…）を指定してください。")

    new = commands.add_parser("new-env", description="新しい鍵の入った、環境変数のファイルを作成します。")
    new.add_argument("host", type=host, help="サーバーのホスト名")
    new.add_argument("--backup-key", type=key, required=True, metavar="age1…", help="バックアップの公開鍵")
    new.add_argument("--database", choices=list(variables.DATABASES), default="postgresql")
    new.add_argument("--ward", type=ward, help="1台で複数の自治体を運用する場合の名前")
    new.add_argument("--output", type=Path, help="作成するファイル（省略すると表示します）")
    new.set_defaults(run=_new_env)

    files = commands.add_parser("system-files", description="この場所に合わせた systemd と nginx の設定を出力します。")
    which = files.add_mutually_exclusive_group(required=True)
    which.add_argument("name", nargs="?", choices=[NGINX, *FILES.units()], help="表示するファイル")
    which.add_argument("--units-into", type=Path, metavar="FOLDER", help="すべてのユニットを書き込むフォルダー")
    files.add_argument("--host", type=host, default=EXAMPLE_HOST, help="nginx.conf のホスト名")
    files.set_defaults(run=_system_files)

    service = commands.add_parser("as-service", description="管理コマンドを、サービスの利用者と環境変数で実行します。")
    service.add_argument("--ward", type=ward, help="1台で複数の自治体を運用する場合の名前")
    service.add_argument("command", nargs=REMAINDER, help="管理コマンドと、その引数")
    service.set_defaults(run=_as_service)
    return parser


def _matching(pattern: str, message: str) -> Callable[[str], str]:
    def validate(text: str) -> str:
        if not re.fullmatch(pattern, text):
            raise ArgumentTypeError(message)
        return text

    return validate


def _new_env(options: Namespace) -> None:
    text = variables.new_text(
        options.host, backup_key=options.backup_key, database=options.database, ward=options.ward or ""
    )
    if options.output is None:
        sys.stdout.write(text)
        return
    options.output.parent.mkdir(parents=True, exist_ok=True)
    with open(options.output, "x", encoding="utf-8", opener=lambda path, flags: os.open(path, flags, 0o600)) as file:
        file.write(text)


def _system_files(options: Namespace) -> None:
    if options.name:
        sys.stdout.write(FILES.text(options.name, options.host))
        return
    for name in FILES.units():
        (options.units_into / name).write_text(FILES.text(name), encoding="utf-8")


def _as_service(options: Namespace) -> None:
    name, path = variables.service_user(options.ward or ""), variables.path_of(options.ward or "")
    try:
        given, user = variables.read(path), pwd.getpwnam(name)
    except ValueError:
        sys.exit(f"{path} を読めません。引用符の対応と、文字コード（UTF-8）を確認してください。")
    except KeyError:
        sys.exit(f"利用者 {name} がいません。useradd --system {name} で作成してください。")
    passed = {key: os.environ[key] for key in _PASSED_ON if key in os.environ}
    if "DATABASE_URL" in passed:  # lets the caller use the role that owns the tables, if the service uses another
        print(f"{path} ではなく、このシェルの DATABASE_URL を使います。", file=sys.stderr, flush=True)
    usual = {"PATH": "/usr/local/bin:/usr/bin:/bin", "LANG": "C.UTF-8", "HOME": given.get("VAR_DIR", "/")}
    os.initgroups(name, user.pw_gid)
    os.setgid(user.pw_gid)
    os.setuid(user.pw_uid)
    os.umask(0o077)
    if not os.access(".", os.R_OK | os.X_OK):
        os.chdir("/")
    call = [sys.executable, str(paths.BASE_DIR / "manage.py"), *options.command]
    os.execve(sys.executable, call, usual | given | passed)  # noqa: S606  this interpreter, without a shell
