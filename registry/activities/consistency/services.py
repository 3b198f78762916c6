"""Services that dismiss an inconsistency (対応不要) and undo that.

A dismissal lasts until the underlying facts change.
"""

from typing import Any

from django.db import transaction
from django.utils import timezone

from nerima_core.history import actions
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules as permissions
from registry.activities.consistency import queries
from registry.activities.consistency.rules import Inconsistency, all_rules
from registry.activities.models import Dismissal

NO_MISFIT = "この事項は、解消されています。元のページを開き直してください。"


@transaction.atomic
def dismiss_misfit(row: Any, *, rule: str, fact: str, reason: str, actor: Actor) -> Dismissal:
    """Mark an inconsistency in a register's `row` as needing no action (対応不要), with a reason.

    `rule` is the code of the check that found it. `fact` is a hash of the facts that the user saw, and must still be
    current. Raises DomainError, ReasonRequired.
    """
    misfit = _locked(row, rule, actor, "dismiss_misfit")
    code, case, present = misfit.key
    if misfit.dismissal is not None:
        raise DomainError("この事項は、既に対応不要とされています。")
    if misfit.is_blocking:
        raise DomainError(f"手続を進められなくなるため、対応不要にはできません。{misfit.words}")
    if fact != present:
        raise DomainError("この事項の内容が変わりました。ページを開き直して、確認してください。")
    key = {"rule": code, "case": case, "fact": present}
    dismissal = Dismissal.objects.filter(**key).first() or Dismissal(**key)
    dismissal.subject, dismissal.words, dismissal.is_undone = misfit.title, misfit.words, False
    dismissal.reason, dismissal.on = actions.reason_or_label("dismiss_misfit", reason), timezone.localdate()
    return dismissal.store_as(actor, action="dismiss_misfit", reason=reason)


@transaction.atomic
def undo_dismissal(row: Any, *, rule: str, reason: str, actor: Actor) -> Dismissal:
    """Undo the dismissal (対応不要の取消し) of the row's inconsistency, which makes it a task again.

    Raises DomainError, ReasonRequired.
    """
    dismissal = _locked(row, rule, actor, "undo_dismissal").dismissal
    if dismissal is None:
        raise DomainError("この事項は、対応不要とされていません。既に取り消されていないか、確認してください。")
    dismissal.is_undone = True
    return dismissal.save_as(actor, action="undo_dismissal", reason=reason)


def _locked(row: Any, code: str, actor: Actor, action: str) -> Inconsistency:
    rule = all_rules()[code]
    row = rule.model.objects.select_for_update().get(pk=row.pk)
    permissions.require(actor, action, row)
    misfit = queries.of_row(rule, row, timezone.localdate(), actor)
    if misfit is None:
        raise DomainError(NO_MISFIT)
    return misfit
