"""Data upgrades for a database from an earlier release.

They are not migrations, because a migration cannot write to the audit trail.
"""

import logging

from django.db import DEFAULT_DB_ALIAS, transaction
from django.utils import timezone

from nerima_core.common import schema_version
from nerima_core.history import keys
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.signin import form_buffers
from nerima_core.signin.form_buffers import BufferKind
from registry.activities.transfers.splits import follow_splits
from registry.records.linked_contracts.services import pair_past_filings
from registry.records.models import EditBuffer
from registry.records.partners.upgrading import link_stored_partners
from registry.records.planning.services.activity_transfers import follow_past_transfers
from registry.records.proposals.upgrading import store_paper_approval_days

logger = logging.getLogger("records.upgrading")


def after_migrate(using: str, **kwargs: object) -> None:
    """Upgrade the data of earlier releases. This is the `post_migrate` receiver.

    For example, up to 0.3.0 a transfer between departments (移管) did not move rows that had already ended or been
    abandoned.
    """
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    try:
        encrypt_buffers()
        link_stored_partners()
        follow_past_transfers(actor=SYSTEM)
        follow_splits(timezone.localdate())  # up to 0.4.0, both parts of a split department kept all rows
        pair_past_filings(actor=SYSTEM)
        store_paper_approval_days()
    except WrongKeys:  # a restore rehearsal runs without the ward's keys
        logger.warning("鍵が合わないため、一時保存と記録票は未更新です。鍵を設定して migrate を実行してください。")


@transaction.atomic
def encrypt_buffers() -> None:
    """Move the unencrypted text that releases up to 1.0.0 autosaved into encrypted buffers. Raises WrongKeys."""
    if not EditBuffer.objects.exists():
        return
    keys.require_matching_keys()
    for old in EditBuffer.objects.all():
        if not form_buffers.find(BufferKind.SHEET, [old.user_id], [old.target]):  # an existing buffer is newer
            fields = {"lock": [str(old.base_lock)]} | old.data
            form_buffers.keep(BufferKind.SHEET, old.user_id, old.target, fields, at=old.saved_at)
        old.delete()
