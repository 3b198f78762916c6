"""Upgrade the audit data of an earlier release after the migrations, which cannot write to the audit trail."""

import logging
from typing import Any

from django.db import DEFAULT_DB_ALIAS
from django.utils import timezone

from nerima_core.common import schema_version
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.search import writing
from oversight.audits.models import Audit, AuditStatus
from oversight.audits.search import AUDIT
from oversight.audits.services.items import fill_item_registers, replace_sample_items

logger = logging.getLogger("audits.upgrading")


def after_migrate(using: str, **kwargs: Any) -> None:
    """Update the audits' search index and default items on `post_migrate`, once all migrations are applied."""
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    # Reindex, because earlier releases let the audited department find a result that was not finalized.
    writing.renew_stored(AUDIT, Audit.objects.exclude(status=AuditStatus.SETTLED).values("pk"))
    try:
        replace_sample_items(actor=SYSTEM, on=timezone.localdate())
        fill_item_registers(actor=SYSTEM)
    except WrongKeys:  # a restore rehearsal runs without the municipality's keys
        logger.warning("鍵が合わないため、見本の監査項目は更新していません。鍵を設定して migrate を実行してください。")
