"""What a database of an earlier release needs beyond its migrations. A migration cannot write to the audit trail."""

import logging

from django.db import DEFAULT_DB_ALIAS
from django.utils import timezone

from nerima_core.common import newer
from nerima_core.history.keys import WrongKeys
from nerima_core.history.writing import SYSTEM
from registry.activities.transfers.splits import follow_splits
from registry.records.planning.services.activity_transfers import follow_past_transfers

logger = logging.getLogger("records.upgrading")


def after_migrate(using: str, **kwargs: object) -> None:
    """Receiver of `post_migrate`. Up to 0.3.0, a transfer left behind whatever was over or given up on its day."""
    if using != DEFAULT_DB_ALIAS or not newer.is_migrated():
        return
    try:
        follow_past_transfers(actor=SYSTEM)
        follow_splits(timezone.localdate())  # up to 0.4.0, both halves kept everything
    except WrongKeys:  # a restore is rehearsed without the ward's keys
        logger.warning("鍵が合わないため、記録票の所管課は更新していません。鍵を設定して migrate を実行してください。")
