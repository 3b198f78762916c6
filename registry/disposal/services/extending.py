"""保存の延長: what a department still needs stays for some years more, with its reason."""

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.disposal.models import Disposal, DisposalItem, DisposalStatus, ItemStatus
from registry.disposal.services.drawing_up import await_departments

MOST_YEARS = 30


@transaction.atomic
def extend_retention(item: DisposalItem, *, years: int, reason: str, actor: Actor) -> DisposalItem:
    """保存の延長 by `years`, or by others than before. Raises DomainError, ReasonRequired, ValidationError."""
    item = _locked(item, actor, "extend_retention")
    if not 1 <= years <= MOST_YEARS:
        raise ValidationError({"years": f"延長は、1年から{MOST_YEARS}年までです。"})
    item.status, item.again_in, item.reason = ItemStatus.EXTENDED, item.disposal.fiscal_year + years, reason
    return item.store_as(actor, action="extend_retention", reason=reason)


@transaction.atomic
def take_back_retention(item: DisposalItem, *, reason: str, actor: Actor) -> DisposalItem:
    """延長の取消し: the document is to be destroyed after all. Raises DomainError, ReasonRequired."""
    item = _locked(item, actor, "take_back_retention")
    item.status, item.again_in, item.reason, item.confirmed_on = ItemStatus.DUE, None, "", None
    item.store_as(actor, action="take_back_retention", reason=reason)
    await_departments(item.disposal, [item], actor, timezone.localdate())
    return item


def _locked(item: DisposalItem, actor: Actor, action: str) -> DisposalItem:
    """The line as it stands now; its list first, so that no decision comes in between."""
    disposal = Disposal.objects.select_for_update().get(pk=item.disposal_id)
    item = DisposalItem.objects.select_related("disposal").get(pk=item.pk)
    rules.require(actor, action, item)
    if disposal.status != DisposalStatus.OPEN:
        raise DomainError(f"{disposal}は、廃棄を決定済みのため変更できません。")
    return item
