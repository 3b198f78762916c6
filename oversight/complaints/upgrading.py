"""Updates complaints from an earlier release after migrating, because a migration cannot write to the audit trail."""

import logging

from django.db import DEFAULT_DB_ALIAS

from nerima_core.common import schema_version
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from oversight.complaints.services import mark_early_closings

logger = logging.getLogger("complaints.upgrading")


def after_migrate(using: str, **kwargs: object) -> None:
    """Mark the complaints that an earlier release closed, once all migrations are applied. Receives `post_migrate`."""
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    try:
        mark_early_closings(actor=SYSTEM)
    except WrongKeys:  # a restore can be rehearsed without the municipality's keys
        logger.warning("鍵が合わないため、対応済みの苦情は更新していません。鍵を設定して migrate を実行してください。")
