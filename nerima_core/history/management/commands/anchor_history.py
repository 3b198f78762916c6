"""履歴の錨 (docs/audit-trail.md): how long the chain is and how it ends, signed, to be kept outside of the database."""

from typing import Any

from django.utils import timezone

from nerima_core.common.commands import ProjectCommand
from nerima_core.history import keys
from nerima_core.history.anchors import Anchor


class Command(ProjectCommand):
    """履歴の錨を示す。"""

    help = "検証用ハッシュ値を出力します。別の場所に保管し、verify_history --anchor で照合します。"

    def handle(self, *args: Any, **options: Any) -> None:
        """The five lines of the anchor."""
        keys.require_history_key()
        self.stdout.write(Anchor.now(timezone.now()).signed, ending="")
