"""The document under its request's lock, and the log of who opened it."""

from django.utils import timezone

from disclosures.cases.services.rows import RowTakenBack, require
from disclosures.models import DisclosureRequest, Document, Look
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User


def reloaded(pk: int) -> Document:
    """The document as it stands, its request kept from others until the transaction ends. Raises RowTakenBack."""
    cases = DisclosureRequest.objects.select_for_update(of=("self",)).select_related("key")
    case = cases.get(pk__in=Document.objects.filter(pk=pk).values("case"))
    document: Document | None = case.documents.standing().select_related("outcome").filter(pk=pk).first()
    if document is None:
        raise RowTakenBack
    return document


def locked(document: Document, actor: Actor, action: str) -> Document:
    """The same for whoever may do `action` on it. Raises NotPermitted, RowTakenBack."""
    document = reloaded(document.pk)
    require(actor, action, document, document.case)
    return document


def note_opening(document: Document, what: str, *, actor: User, action: str, is_daily: bool = False) -> None:
    """閲覧履歴. `is_daily`: a row a day, for pages that are turned by the hundred."""
    case, now = document.case, timezone.now()
    purpose = f"{what}（文書{document.position + 1}）"
    if is_daily:
        day_began = timezone.localtime(now).replace(hour=0, minute=0, second=0, microsecond=0)
        today = case.looks.at_names().filter(user=actor, looked_at__gte=day_began).select_related("case__key")
        if any(look.purpose == purpose for look in today):
            return
    look = Look(case=case, user=actor, looked_at=now, purpose=purpose)
    look.store_as(actor, action=action)
