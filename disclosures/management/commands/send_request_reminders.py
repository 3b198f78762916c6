"""開示等請求の期限の通知: for a timer of the operating system; the worker does the same each hour."""

from typing import Any

from django.utils import timezone

from disclosures.deadlines.services.reminding import remind_request_ends
from nerima_core.common.commands import ProjectCommand


class Command(ProjectCommand):
    """`bin/manage send_request_reminders`: tell the office which requests must be decided soon; nobody twice."""

    help = "決定の期限が近い、または期限を経過した開示等請求を、担当課に番号で通知します。期限の前後に1回ずつです。"

    def handle(self, *args: Any, **options: Any) -> None:
        """As of today."""
        told = remind_request_ends(timezone.localdate())
        self.stdout.write(f"{told}件の開示等請求について通知しました。")
