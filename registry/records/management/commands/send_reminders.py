"""継続の確認の通知: for a timer of the operating system; the worker does the same each hour."""

from typing import Any

from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from registry.records.register.services.endings import send_reminders


class Command(ProjectCommand):
    """`bin/manage send_reminders`: tell the departments whose records end soon; nobody twice."""

    help = "期間の満了が近い記録票の所管課に、継続の確認を通知します。同じ時期の通知は一度のみです。"

    def handle(self, *args: Any, **options: Any) -> None:
        """As of today."""
        told = send_reminders(timezone.localdate())
        self.stdout.write(f"{told}件の記録票について通知しました。")
