"""The `upgrade` command (版の更新). Run it with the new release while the service is stopped; see docs/guide.md."""

from argparse import ArgumentParser
from dataclasses import replace
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.db import DatabaseError
from django.db.migrations.recorder import MigrationRecorder
from django.utils import timezone

from nerima_core.common import schema_version, upgrade_marker
from nerima_core.history.anchors import Anchor
from nerima_core.history.errors import DomainError
from nerima_privacy.operations import progress, upgrade
from nerima_privacy.operations.backups import archives
from nerima_privacy.operations.diagnosis import report
from nerima_privacy.operations.diagnosis.machine import check_recipient, is_production
from nerima_privacy.operations.stopping import tidy_on_term

ALREADY = "表は既にこの版のものでした。以前の版に戻すには、表を更新する前のバックアップを使います（docs/guide.md）。"
UNCHANGED = "データは変更していません。"


class Command(BaseCommand):
    """The command that backs up the data and upgrades it to this release.

    Exit codes: 0 upgraded and verified, 1 refused or failed, 2 invalid arguments.
    """

    help = "事前の確認とバックアップの後、データをこの版に更新し、履歴を検証します。サービスを停止して実行します。"
    requires_system_checks = []  # its own checks run first and give more detail

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--folder", type=Path, help="バックアップの保存先（初期値: 毎晩のバックアップと同じ）")
        parser.add_argument("--to", action="append", metavar="KEY", help="age の公開鍵（初期値: BACKUP_KEY）")
        parser.add_argument("--check", action="store_true", help="確認だけを行う（稼働中にも実行できます）")
        parser.add_argument("--rehearse", action="store_true", help="先に、バックアップの複製で更新を試す")

    @tidy_on_term()
    def handle(self, *args: Any, folder: Path | None, to: list[str] | None, **options: Any) -> None:
        """Check the installation, make a backup and run the upgrade, or resume an interrupted one.

        With `--check`, it stops after the checks. Prints each step as it begins, the rollback instructions even if a
        step fails, and finally the operator's remaining work.
        """
        recipients = to or list(filter(None, [settings.BACKUP_KEY]))
        if not recipients and is_production():
            raise CommandError("バックアップの公開鍵（age1…）を、BACKUP_KEY か --to で指定してください。", returncode=2)
        if folder and not folder.is_dir():
            raise CommandError(f"フォルダー {folder} がありません。先に作成してください。", returncode=2)
        if wrong := [finding.message for key in recipients for finding in check_recipient(key)]:
            raise CommandError(f"{wrong[0]}{UNCHANGED}")
        self._check(may_run=options["check"])
        if options["check"]:
            self._say(f"版 {settings.RELEASE} に更新できます。{UNCHANGED}")
            return
        marker, applied = upgrade_marker.read(), MigrationRecorder.Migration.objects.count()
        # Resume only if a table has changed. Otherwise the old release may have been used again, and the first backup
        # would be stale.
        if marker and marker.migrations != applied:
            self._say(f"「{marker.stage}」で中断した更新を再開します。バックアップは、最初の実行のものを使います。")
        else:
            marker = upgrade_marker.Marker("", self._back_up(folder, recipients, options["rehearse"]), applied)
        try:
            self._upgrade(marker)
        except KeyboardInterrupt:
            raise CommandError("中断しました。もう一度実行すると、続きから更新します。") from None
        finally:
            self._say(marker.way_back)
        left = "".join(f"\n{result}" for result in report.post_upgrade_problems())
        self._say(f"運用担当者の残りの作業：{left or 'ありません。'}\nサービスを起動してください。")

    def _back_up(self, folder: Path | None, recipients: list[str], rehearse: bool) -> str:
        """Make the pre-upgrade backup, and return the rollback instructions to show the operator.

        If the tables are already this release's, return a note that a rollback needs an earlier backup.
        """
        try:
            with progress.stage("更新前のバックアップ", self._say):
                keys = recipients or [upgrade.local_public_key()]
                backup = archives.write(
                    folder or upgrade.default_backup_folder(), keys, timezone.localtime(), rehearse=rehearse
                )
        except (DatabaseError, DomainError, OSError) as refusal:
            raise CommandError(f"更新前のバックアップに失敗しました。{UNCHANGED}{refusal}") from refusal
        self._say(f"更新前のバックアップ：{backup}")
        return (
            ALREADY
            if schema_version.is_migrated()
            else upgrade.rollback_instructions(backup, has_own_key=not recipients)
        )

    def _check(self, *, may_run: bool) -> None:
        results = list(report.results(one for one in report.BEFORE_UPGRADE if not (may_run and one.code == "stopped")))
        self._say("\n".join(map(str, results)))
        if any(result.state == "error" for result in results):
            raise CommandError(f"「異常」を解消してから、もう一度実行してください。{UNCHANGED}")

    def _upgrade(self, marker: upgrade_marker.Marker) -> None:
        steps = list(upgrade.steps(Anchor.now(timezone.localtime())))
        for number, (name, work) in enumerate(steps, 1):
            try:
                replace(marker, stage=name).save()
                with progress.stage(f"［{number}/{len(steps)}］{name}", self._say) as note:
                    work(note)
            except (CommandError, DatabaseError, DomainError, OSError) as error:
                raise CommandError(
                    f"{name}に失敗しました（{error}）。原因を解消して再実行するか、以前の版に戻してください。"
                ) from error
        upgrade_marker.remove()
        self._say(f"版 {settings.RELEASE} に更新しました。履歴に異常はありません。")

    def _say(self, text: str) -> None:
        self.stdout.write(text)
        self.stdout.flush()  # a long step may follow
