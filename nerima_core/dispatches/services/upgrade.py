"""Upgrades the data of an earlier release: registers its issued documents, and prompts for an approval mode.

Drafts whose subject is gone are dropped. This runs after `migrate`, because a migration cannot write tracked rows. A
second run changes nothing.
"""

import sys
from typing import Any

from django.db import DEFAULT_DB_ALIAS, connection, transaction
from django.db.migrations.recorder import MigrationRecorder

from nerima_core.common import municipality, schema_version
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import ISSUED_STATUSES, ApprovalPolicy, Dispatch, Status
from nerima_core.dispatches.services import orphaned_drafts
from nerima_core.dispatches.services.locks import copy_description, dispatch_for_draft
from nerima_core.history.casekeys import WardKeyMissing
from nerima_core.history.keys import WrongKeys
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User

ACTION = "register_dispatch"


def after_migrate(using: str, **kwargs: Any) -> None:
    """Run the upgrade of the dispatch data, as a `post_migrate` receiver.

    It is skipped unless all migrations are applied, because it uses the current models.
    """
    if using != DEFAULT_DB_ALIAS or not schema_version.is_migrated():
        return
    try:
        with transaction.atomic():
            ask_for_policy()
            register_issued()
            with municipality.cache_scope(reads_on_demand=True):
                orphaned_drafts.drop_all()
    except WrongKeys, WardKeyMissing:  # a restore rehearsal runs without the municipality's keys
        sys.stderr.write("鍵が合わないため、発出簿は更新していません。鍵を設定して migrate を実行してください。\n")


def ask_for_policy() -> None:
    """Create an empty ApprovalPolicy if the installation had users before that setting existed.

    The empty row gives the office a task to choose an approval mode.
    """
    first = MigrationRecorder(connection).migration_qs.filter(app="dispatches").order_by("applied").first()
    was_in_use = first is not None and User.history.filter(history_date__lt=first.applied).exists()
    if was_in_use and not ApprovalPolicy.objects.exists():
        ApprovalPolicy().save_as(SYSTEM, action="edit_reference", reason="決裁の設定の追加")


@transaction.atomic
def register_issued() -> None:
    """Add the missing issued documents to their register (`Dispatch`), each as sent on its issue date.

    Kinds that are published, and not sent, are skipped.
    """
    with municipality.cache_scope(reads_on_demand=True):
        for kind in kinds.every():
            listed = Dispatch.objects.filter(kind=kind.code, status__in=ISSUED_STATUSES).values("row")
            for row in kind.issued_rows().exclude(pk__in=listed).order_by("pk") if kind.ways else ():
                dispatch = dispatch_for_draft(kind, row)
                copy_description(dispatch, row, {})
                if dispatch.key is not None and dispatch.key.erased_at is not None:
                    dispatch.private_number = ""
                dispatch.status, dispatch.issued_on, dispatch.sent_on = Status.SENT, row.issued_on, row.issued_on
                dispatch.save_as(SYSTEM, action=ACTION)
