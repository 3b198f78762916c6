"""Prints a signed anchor: the audit chain's length and last digest, to keep outside the database
(docs/audit-trail.md).
"""

from typing import Any

from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history import keys
from nerima_core.history.anchors import Anchor


class Command(ProjectCommand):
    """Command that prints a signed anchor (検証用ハッシュ値) of the audit chain's current end."""

    help = "検証用ハッシュ値を出力します。別の場所に保管し、verify_history --anchor で照合します。"

    def handle(self, *args: Any, **options: Any) -> None:
        keys.require_history_key()
        self.stdout.write(Anchor.now(timezone.now()).signed, ending="")
