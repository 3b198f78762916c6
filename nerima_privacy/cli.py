"""Implements the `nerima-privacy` command. The scripts in bin/ and manage.py call the same functions."""

import gc
import io
import os
import socket
import sys
from collections.abc import Sequence

from nerima_core.common import crash_markers
from nerima_privacy import paths
from nerima_privacy.paths import version

USAGE = """\
使い方:
  {0}serve                見本の区で起動します（http://127.0.0.1:8000/ 、ポートは PORT で変更）
  {0}serve --new-ward     見本のない、新しい自治体で起動します
  {0}serve --production   本番の設定で起動します
  {0}manage コマンド …    管理コマンドを実行します（一覧は manage help）
  {0}backup フォルダー --to age1…
  {0}restore ファイル --identity 秘密鍵のファイル
  {0}manage doctor        導入状態を診断します
  {0}manage upgrade       バックアップの後、データをこの版に更新します
  nerima-privacy --version

サーバーの準備（root で実行します。詳しくは、それぞれの --help）:
  nerima-privacy new-env ホスト名 …       新しい鍵の入った、環境変数のファイルを作成します
  nerima-privacy system-files …           この場所に合わせた systemd と nginx の設定を出力します
  nerima-privacy as-service コマンド …    管理コマンドを、サービスの利用者と環境変数で実行します

データの保存先: {1}（VAR_DIR で変更）"""
WRONG_CALL = 2


def main(arguments: Sequence[str] | None = None) -> None:
    """Run the subcommand given in `arguments`, which default to the process's command line."""
    match list(sys.argv[1:] if arguments is None else arguments):
        case ["serve"]:
            serve()
        case ["serve", "--new-ward" | "--production" as option]:
            serve(option)
        case ["manage", *rest]:
            manage([f"{paths.COMMAND_PREFIX}manage", *rest])
        case ["backup" | "restore" as command, *rest]:
            manage([paths.NAME, command, *rest])
        case ["new-env" | "system-files" | "as-service", *_] as call:
            from nerima_privacy import server_commands

            server_commands.run(call)
        case ["--version"] | ["serve", "--version"]:
            print(paths.NAME, version())
        case ["-h" | "--help"] | ["serve", "-h" | "--help"]:
            print(_usage())
        case _:
            print(_usage(), file=sys.stderr)
            sys.exit(WRONG_CALL)


def serve(option: str = "") -> None:
    """Choose the settings and the data folder for `option`, then start the server."""
    if option == "--new-ward":
        os.environ["VAR_DIR"] = os.environ.get("VAR_DIR") or str(paths.default_var_dir() / "ward")
    elif option == "--production":
        os.environ["DJANGO_SETTINGS_MODULE"] = "nerima_privacy.settings.production"
    os.environ["PORT"] = os.environ.get("PORT") or "8000"
    _require_free_port(os.environ["PORT"])
    _ignore_current_folder()
    from nerima_privacy.serve import run

    run(is_new_ward=option == "--new-ward")


def _ignore_current_folder() -> None:
    """Keep the current directory off the import path of child Python processes.

    Those processes, such as the ones for large print jobs, also have the application's secret keys.
    """
    os.environ["PYTHONSAFEPATH"] = "1"
    if not paths.IS_INSTALLED:
        os.environ["PYTHONPATH"] = os.pathsep.join(filter(None, [str(paths.BASE_DIR), os.environ.get("PYTHONPATH")]))


def _use_utf8() -> None:
    """Switch to UTF-8 under an ASCII locale such as cron's, re-executing the process if necessary.

    Japanese arguments, file names and output would otherwise fail.
    """
    if sys.getfilesystemencoding() == "ascii" and os.environ.get("PYTHONUTF8") != "1":
        os.execve(sys.executable, [sys.executable, *sys.orig_argv[1:]], os.environ | {"PYTHONUTF8": "1"})  # noqa: S606 (this very program)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper) and stream.encoding == "ascii":
            stream.reconfigure(encoding="utf-8")


def manage(argv: list[str]) -> None:
    """Run a management command; `argv` as Django takes it, with the program's name first."""
    if argv[1:] == ["version"] or "--version" in argv[1:3]:  # Django would print its own version.
        print(paths.NAME, version())
        return
    _ignore_current_folder()
    _use_utf8()
    if argv[1:2] == ["backup"] and not {"-h", "--help", "--version"} & {*argv}:
        crash_markers.begin(
            paths.var_dir() / crash_markers.BACKUP
        )  # mark before loading settings and parsing arguments, which may fail
    # Objects imported at startup stay alive, so collecting garbage during startup only costs time.
    gc.disable()
    import django
    from django.core.exceptions import ImproperlyConfigured
    from django.core.management import execute_from_command_line

    from nerima_core.common import temp_files

    # If the server's keys are in the environment, never default to the development settings, which generate their own.
    usual = "production" if "HISTORY_KEY" in os.environ else "dev"
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", f"nerima_privacy.settings.{usual}")
    try:
        django.setup()
    except ImproperlyConfigured as wrong:
        sys.exit(f"設定を読めません: {wrong}")
    gc.freeze()
    gc.set_threshold(50_000)
    gc.enable()
    from django.db import OperationalError, ProgrammingError

    from nerima_core.history.keys import WrongKeys

    temp_files.use_process_folder()
    try:
        execute_from_command_line(argv)
    except WrongKeys as wrong:
        sys.exit(f"実行できません（何も保存していません）: {wrong}")
    except OperationalError, ProgrammingError:
        if "migrate" in argv or not _lacks_tables():
            raise
        sys.exit(
            f"データベースの表がないか、更新されていません（データの保存先: {paths.var_dir()}）。"
            f"VAR_DIR と DATABASE_URL を確認するか、先に {paths.COMMAND_PREFIX}serve を実行してください。"
        )


def _lacks_tables() -> bool:
    from django.db import Error

    from nerima_core.common import schema_version

    try:
        return not schema_version.is_migrated()
    except Error:  # the database is unreachable, which the original error already reports
        return False


def _require_free_port(port: str) -> None:
    example = f"PORT=8001 {paths.COMMAND_PREFIX}serve のように、別のポートを指定してください。"
    if not (port.isascii() and port.isdigit() and int(port) < 2**16):
        sys.exit(f"PORT は 65535 までの数字です（現在の値: {port}）。{example}")
    with socket.socket() as probe:
        if probe.connect_ex(("127.0.0.1", int(port))) == 0:
            sys.exit(f"ポート {port} は使われています。{example}")


def _usage() -> str:
    return USAGE.format(paths.COMMAND_PREFIX, paths.var_dir())
