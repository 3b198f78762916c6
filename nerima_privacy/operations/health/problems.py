"""Computes the current operational problems (稼働上の問題) for the operator to fix. No other machine is contacted."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Exists, QuerySet, Subquery
from django.template.defaultfilters import filesizeformat
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.notices import queue
from nerima_core.organization import demo
from nerima_core.organization.models import Assignment, Role, Ward
from nerima_privacy.operations.health import backups
from oversight.audits.models import TrailCheck

OVERDUE = timedelta(hours=26)  # age at which a nightly backup or verification is overdue
FIRST_BACKUP_WITHIN = timedelta(days=7)  # counted from the initial setup
CODES = ("backup", "backup-disk", "disk", "verification", "trail", "worker", "mail", "undelivered", "chores")
DEMO_WARNINGS_OFF_NOTE = "見本の区のため、バックアップと履歴の検証の未実施は警告しません。"


@dataclass(frozen=True)
class Problem:
    """An operational problem, such as a failed backup.

    It has one of `CODES`, labels for its subject and state, a sentence with the fact, and the remedy.
    """

    code: str
    subject: str
    state: str
    fact: str
    remedy: str
    # normal in a new ward: shown on the system state page (稼働状況), but raises no task or notice
    is_expected: bool = False


def problems(now: datetime) -> list[Problem]:
    """Return the current operational problems, or [] if WATCH_OPERATION is off.

    A demo outside production reports no overdue backup or verification. Takes one query, two on PostgreSQL, and a few
    more if the queue is behind.
    """
    if not settings.WATCH_OPERATION:
        return []
    made, checks = backups.read(), TrailCheck.objects.order_by("-pk")
    facts = MigrationRecorder.Migration.objects.order_by("pk").values_list(
        "applied",
        Subquery(checks.values("ended_at")[:1]),
        Subquery(checks.values("fault_count")[:1]),
        Exists(queue.behind(now)),
        Exists(_demo_clerks()),
        Subquery(Ward.objects.values("started_on")[:1]),
        Exists(Assignment.objects.filter(role=Role.OFFICE)),
    )
    begun_at, checked_at, faults, is_behind, is_calm, started_on, has_office = facts[0]
    if started_on is None and not has_office:  # the initial setup is not done yet
        started_on = timezone.localdate(begun_at)
    is_new = started_on is not None and timezone.localdate(now) - started_on < FIRST_BACKUP_WITHIN
    return [
        *_failed_backup(made),
        *([] if is_calm else [*_overdue_backup(made, now, is_new), *_overdue_verification(checked_at, begun_at, now)]),
        *_trail(faults or 0),
        *_disks(made),
        *(_queue(queue.backlog(now)) if is_behind else []),
    ]


def _demo_clerks() -> QuerySet:
    """Return the demo's clerk accounts, or an empty QuerySet in production.

    They identify a demo on a personal machine, which nobody backs up or leaves running at night.
    """
    return demo.clerks().none() if getattr(settings, "REFUSE_UNSAFE_START", False) else demo.clerks()


def remarks() -> list[str]:
    """Return notes on why the operator may miss warnings: this is a demo ward, or no mail server is configured."""
    if _demo_clerks().exists():
        return [DEMO_WARNINGS_OFF_NOTE]
    return (
        [] if settings.MAIL_SERVER["host"] else ["メールサーバー（EMAIL_HOST）が未設定のため、メールでは通知しません。"]
    )


def _failed_backup(made: backups.BackupStatus) -> Iterator[Problem]:
    if made.failed_at:
        fact = f"{_moment(made.failed_at)}のバックアップに失敗しました。"
        remedy = f"バックアップのログで原因を確認し、{settings.BACKUP_COMMAND} をもう一度実行してください。"
        yield Problem("backup", "バックアップ", "失敗", fact, remedy)


def _overdue_backup(made: backups.BackupStatus, now: datetime, is_new: bool) -> Iterator[Problem]:
    if made.failed_at or (made.made_at and now - made.made_at <= OVERDUE):
        return
    remedy = f"{settings.BACKUP_COMMAND} を実行し、毎晩の自動実行（タイマー）を確認してください。"
    state, fact = _overdue_state_and_fact("バックアップ", made.made_at)
    yield Problem("backup", "バックアップ", state, fact, remedy, is_expected=is_new and made.made_at is None)


def _overdue_verification(ended_at: datetime | None, begun_at: datetime, now: datetime) -> Iterator[Problem]:
    if now - (ended_at or begun_at) > OVERDUE:  # a new ward has not had its first nightly run yet
        remedy = localize(
            "db_worker のサービスとログを確認してください。情報公開課は「履歴の検証」からも実行できます。"
        )
        yield Problem("verification", "履歴の検証", *_overdue_state_and_fact("履歴の検証", ended_at), remedy)


def _overdue_state_and_fact(subject: str, last: datetime | None) -> tuple[str, str]:
    if last is None:
        return "未実施", f"{subject}が一度も実施されていません。"
    return "遅延", f"{subject}が、{_moment(last)}から実施されていません。"


def _trail(faults: int) -> Iterator[Problem]:
    if faults:
        fact = f"履歴の検証で、異常が{faults:,}件見つかっています。"
        remedy = localize("情報公開課が「履歴の検証」で内容を確認し、監査の担当に連絡してください。")
        yield Problem("trail", "履歴の検証", "異常", fact, remedy)


def _disks(made: backups.BackupStatus) -> Iterator[Problem]:
    folders = {Path(settings.VAR_DIR), Path(settings.VAR_DIR) / "files"}
    if connection.vendor == "sqlite":
        folders.add(Path(connection.settings_dict["NAME"]).parent)
    remedy = "不要なファイルを削除するか、ディスクを増設してください。"
    if scarce := [(free, folder) for folder in folders if (free := backups.free_bytes_if_low(folder)) is not None]:
        free, folder = min(scarce)
        yield Problem(
            "disk",
            "ディスク",
            "容量不足",
            f"ディスクの空きが残り{filesizeformat(free)}です。",
            f"{folder} のディスクで、{remedy}",
        )
    if made.is_cramped:
        fact = "バックアップの保存先の空きが少なくなっています。"
        yield Problem(
            "backup-disk", "バックアップの保存先", "容量不足", fact, f"{remedy}次回のバックアップで再確認します。"
        )


def _queue(backlog: queue.Backlog) -> Iterator[Problem]:
    if backlog.is_unattended:
        fact = "一括処理のプログラムが停止しています。"
        yield Problem("worker", "一括処理のプログラム", "停止", fact, "db_worker のサービスを起動してください。")
    if backlog.mails:
        fact = f"送信できていないメールが{backlog.mails:,}件あります。"
        yield Problem("mail", "メール", "未送信", fact, _mail_remedy(backlog.server_fault))
    if failed := sorted(backlog.undelivered.items()):
        fact = f"メールの配達を確認できない宛先が{len(failed):,}件あります。"
        named = "".join(f"{address}（{reason}）。" for address, reason in failed[:10])
        remedy = f"{named}このメールは再送しません。メールアドレスと、メールサーバーの設定やログを確認してください。"
        yield Problem("undelivered", "メール", "不達", fact, remedy)
    if backlog.chores:
        fact = f"定期処理に失敗しました（{'、'.join(backlog.chores)}）。"
        remedy = "ファイルの保管場所の状態と、db_worker のログを確認してください。成功するまで自動で再実行します。"
        yield Problem("chores", "定期処理", "失敗", fact, remedy)


def _mail_remedy(server_fault: str) -> str:
    if not server_fault:
        return "メールサーバー（EMAIL_HOST）、宛先および db_worker を確認してください。約18時間は自動で再送します。"
    return (
        f"メールサーバー（{settings.MAIL_SERVER['host']}:{settings.MAIL_SERVER['port']}）に送信できません（{server_fault}）。"
        "サーバーの状態、利用者名とパスワード（EMAIL_HOST_USER、EMAIL_HOST_PASSWORD）および差出人（MAIL_FROM）を"
        "確認してください。対処方法は、doctor が表示します。"
        f"{queue.SERVER_PATIENCE.days}日間は、1時間以内の間隔で自動で再送します。"
    )


def _moment(at: datetime) -> str:
    local = timezone.localtime(at)
    return f"{format_date(local.date())} {local:%H:%M}"
