"""Upgrading to a new release (版の更新): the backup's location and key, the steps, and the rollback instructions."""

import logging
import os
import shlex
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from io import StringIO
from pathlib import Path

from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection

from nerima_core.common import database_encoding, municipality, upgrade_marker
from nerima_core.exchange.models import ImportRun
from nerima_core.exchange.password_files import examine_stored_files
from nerima_core.history.anchors import Anchor
from nerima_core.history.links import Link
from nerima_core.history.verification import verify
from nerima_core.search import writing
from nerima_core.signin.ldap import comparison, directory
from nerima_privacy.operations import earlier_scans, static_files
from nerima_privacy.operations.backups import databases

logger = logging.getLogger("operations.upgrade")
Progress = Callable[[str], None]


def default_backup_folder() -> Path:
    """Return the default folder for the pre-upgrade backup, creating it if needed.

    This is the nightly backups' folder if that is writable, and otherwise `backups` in VAR_DIR.
    """
    nightly = Path("/var/backups") / Path(settings.VAR_DIR).name
    folder = nightly if os.access(nightly, os.W_OK) else Path(settings.VAR_DIR) / "backups"
    folder.mkdir(mode=0o700, exist_ok=True)
    return folder


def local_private_key_path() -> Path:
    """Return the path of the age private key for pre-upgrade backups on a personal machine.

    The key is a file in VAR_DIR, like the other keys on such a machine.
    """
    return Path(settings.VAR_DIR).absolute() / "backup-key"


def local_public_key() -> str:
    """Return the age public key for pre-upgrade backups on a personal machine, generating the key pair on first use.

    Raises ToolFailed.
    """
    if not local_private_key_path().exists():
        databases.run(["age-keygen", "--output", str(local_private_key_path())])
    return databases.run(["age-keygen", "-y", str(local_private_key_path())]).strip()


def steps(before: Anchor) -> Iterator[tuple[str, Callable[[Progress], object]]]:
    """Yield each upgrade step as (name, function). Every step is safe to run twice.

    The last step verifies that the audit trail is intact and still reaches the anchor `before`.
    """
    quietly = partial(call_command, stdout=StringIO())
    yield "データベースの表の更新", lambda progress: quietly("migrate", interactive=False, progress=progress)
    if settings.LDAP_SERVER:
        yield "利用者と認証基盤の照合", _compare_users
    yield "様式の更新", lambda _: quietly("seed_layouts")
    yield "検索用の索引の再作成", _rebuild_search
    yield "変更履歴の索引の再作成", lambda _: quietly("index_changes", anew=True)
    yield "処理中の請求の原本の確認", lambda _: earlier_scans.mark_unread()
    yield "取り込んだファイルのパスワードの検査", _discard_passwords
    yield "静的ファイルの配置", lambda _: static_files.collect()
    yield "履歴の検証", partial(_verify, before)


def _compare_users(progress: Progress) -> None:
    # A directory outage must not stop the upgrade. The final checks report it, and the worker compares later.
    with suppress(directory.Unavailable):
        comparison.compare_all()


def _discard_passwords(progress: Progress) -> None:
    for run in examine_stored_files(ImportRun.objects.all()):
        logger.warning("取込み「%s」のファイルは、パスワードなどを含むため廃棄しました。", run.file_name)


def _rebuild_search(progress: Progress) -> None:
    with municipality.cache_scope(reads_on_demand=True):
        writing.rebuild(progress)


def _verify(anchor: Anchor, progress: Progress) -> None:
    total = Link.objects.count()
    faults = sum(1 for _ in verify(anchor, tell=lambda count: progress(f"{count:,}/{total:,}件")))
    if faults:
        upgrade_marker.remove()  # a rerun cannot repair the trail, and the ward must be able to start
        raise CommandError(
            f"履歴{total:,}件：{faults:,}件の異常。内容は {settings.MANAGE_COMMAND} verify_history で確認できます"
        )


def rollback_instructions(backup: Path, *, has_own_key: bool) -> str:
    """Return numbered instructions for rolling back to the previous release from `backup`, with this installation's
    paths.
    """
    data = Path(settings.VAR_DIR).absolute()
    aside = data.with_name(f"{data.name}-failed")

    def moved(path: Path) -> str:
        return shlex.quote(str(aside / path.relative_to(data) if path.is_relative_to(data) else path))

    here, there = shlex.quote(str(data)), shlex.quote(str(aside))
    lines = [
        "サービスを停止し、以前の版のプログラムに戻します。",
        f"mv -T {here} {there} && mkdir -m 700 {here} && chown --reference {there} {here}",
    ]
    if settings.KEY_FILES:
        lines.append(f"cp -p {there}/*-key {here}")
    if connection.vendor == "postgresql":
        owner = connection.settings_dict["USER"] or "利用者"
        lines.append(f"{database_encoding.CREATE} --owner {owner} 新しい名前 を実行し、DATABASE_URL に指定します。")
    elif not (file := Path(connection.settings_dict["NAME"]).absolute()).is_relative_to(data):
        lines.append(f"mv {shlex.quote(str(file))}* {there}")
    if settings.FILES_BUCKET:
        lines.append("空のバケットを作成し、FILES_BUCKET に指定します。")
    identity = moved(local_private_key_path()) if has_own_key else "- <秘密鍵のファイル"
    lines.append(f"{settings.MANAGE_COMMAND} restore {moved(backup.absolute())} --identity {identity}")
    numbered = "".join(f"\n  {number}. {line}" for number, line in enumerate(lines, 1))
    return f"以前の版に戻す方法（更新後の入力は失われます。サーバーでの手順は docs/guide.md）：{numbered}"
