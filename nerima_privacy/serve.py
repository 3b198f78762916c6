"""What bin/serve runs: prepares the database and the static files, starts the worker, serves, all from one process.

On one's own machine with the demo ward, or a new one (`--new-ward`); with the production settings the ward itself, once
nothing speaks against it.

Starting Python, Django and the printing parts takes longer than all the preparing; so it is done once, not four times.
"""

import gc
import os
import sys
from io import StringIO

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.management import CommandError, call_command
from django.urls import reverse
from gunicorn.app.wsgiapp import WSGIApplication

from nerima_core.common import schema_version, temp_files
from nerima_core.notices.workers.supervisor import Supervisor
from nerima_privacy import paths
from nerima_privacy.operations import static_files
from nerima_privacy.settings import checks

CONFIGURATION = paths.BASE_DIR / "bin" / "gunicorn.conf.py"


def _work() -> None:
    os.nice(10)  # pages come first, as with deploy/nerima-privacy-worker.service
    call_command("db_worker", reload=False)


class ServedApplication(WSGIApplication):
    """gunicorn, which ends the worker when it ends."""

    worker = Supervisor(_work)  # started before gunicorn forks its own processes

    def chdir(self) -> None:
        """Nothing: gunicorn would put the current folder first on the import path."""

    def load_config(self) -> None:
        """The file's settings and that hook."""
        super().load_config()
        self.cfg.set("on_exit", lambda arbiter: self.worker.stop())


def prepare(*, is_new_ward: bool = False) -> None:
    """Bring the tables and the static files up to date; on one's own machine an empty one gets its users."""
    _migrate()
    if is_new_ward:
        make_administrator()
    elif not checks.is_production():
        call_command("load_demo", if_empty=True, in_background=True)
    if not checks.is_production():  # there the application does it, however it is started
        checks.note_keys()
    call_command("seed_layouts", stdout=StringIO())
    call_command("rebuild_search", if_missing=True)
    if not static_files.are_current():
        print("静的ファイルを準備しています…", flush=True)
        static_files.collect()


def make_administrator() -> None:
    """はじめの管理者: the password is asked for until one is accepted; nothing where somebody can sign in."""
    while not get_user_model().objects.exists():
        print("最初の管理者「kanri」のパスワードを設定してください。入力した文字は表示されません。", flush=True)
        try:
            call_command("create_admin", "kanri", "管理者")
        except CommandError as refusal:
            if isinstance(refusal.__cause__, EOFError | KeyboardInterrupt):  # nobody is there to ask again
                sys.exit(str(refusal))
            print(refusal, flush=True)


def _migrate() -> None:
    """Migrate when something is to be applied: an idle run would build every model of the history for nothing."""
    checks.refuse_wrong_database()
    # The trail's triggers and the reference data follow the last migration, and a start may be ended in between.
    unfinished = paths.var_dir() / "migrate-unfinished"
    if unfinished.exists():
        print("前回の表の更新が完了していないため、続きを実行します。", flush=True)
    if unfinished.exists() or not schema_version.is_migrated():
        print("データベースを準備しています（数分かかることがあります）…", flush=True)
        unfinished.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        unfinished.touch()
        call_command("migrate", interactive=False, verbosity=0, progress=lambda line: print(f"  {line}", flush=True))
        unfinished.unlink(missing_ok=True)


def announcement(port: str, *, is_new_ward: bool) -> str:
    """Where to click, and who can sign in: the names of the demo ward, or nobody yet."""
    if checks.is_production():
        nobody = (
            ""
            if get_user_model().objects.exists()
            else f"{settings.MANAGE_COMMAND} create_admin で、最初の管理者を作成してください。\n"
        )
        return f"{nobody}本番の設定で稼働しています: http://127.0.0.1:{port}/"
    if is_new_ward:
        who = "ログインすると、「初期設定」に進めます。\n"
    else:
        accounts = StringIO()
        call_command("load_demo", accounts=True, stdout=accounts)
        who = accounts.getvalue()
    return f"\n{who}\nここを開いてください: http://127.0.0.1:{port}/\n停止するには Ctrl-C を押します。"


def run(*, is_new_ward: bool) -> None:
    """Prepare, then become gunicorn on `PORT`, for this machine alone unless `LISTEN` says otherwise."""
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "nerima_privacy.settings.dev")
    port = os.environ.get("PORT", "8000")
    address = f"{os.environ.get('LISTEN', '127.0.0.1')}:{port}"
    sys.argv = ["gunicorn", f"--config={CONFIGURATION}", f"--bind={address}", "nerima_privacy.wsgi"]
    # Before Django: gunicorn's settings say where the processes count together, which is asked once.
    server = ServedApplication("%(prog)s [OPTIONS] [APP_MODULE]")
    usual = gc.get_threshold()
    # What a start loads stays: looking through it for garbage every 700 objects took a seventh of the time.
    gc.set_threshold(1_000_000)
    checks.set_up()
    temp_files.use_process_folder()
    checks.refuse_unsafe_settings()
    checks.refuse_missing_packages()
    prepare(is_new_ward=is_new_ward)
    checks.refuse_unsafe_start()
    sys.stdout.flush()  # what the commands said comes before what gunicorn says, in a pipe too
    os.environ["ANNOUNCEMENT"] = announcement(port, is_new_ward=is_new_ward)  # printed by gunicorn once it listens
    reverse("home")  # reads every view and address, for the worker too
    gc.freeze()
    gc.set_threshold(*usual)
    ServedApplication.worker.start()
    server.run()


if __name__ == "__main__":
    run(is_new_ward="--new-ward" in sys.argv)
