"""Load a document with its request locked, and log who opens it."""

from django.utils import timezone

from disclosures.cases.services.rows import RowTakenBack, require
from disclosures.models import DisclosureRequest, Document, Look
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import User


def lock_and_reload(pk: int) -> Document:
    """Lock the document's request until the transaction ends, and return the freshly loaded document.

    Raises RowTakenBack if the document was removed.
    """
    cases = DisclosureRequest.objects.select_for_update(of=("self",)).select_related("key")
    case = cases.get(pk__in=Document.objects.filter(pk=pk).values("case"))
    document: Document | None = case.documents.standing().select_related("outcome").filter(pk=pk).first()
    if document is None:
        raise RowTakenBack
    return document


def locked(document: Document, actor: Actor, action: str) -> Document:
    """Lock the request, reload the document and check that `actor` may do `action`.

    Raises NotPermitted or RowTakenBack.
    """
    document = lock_and_reload(document.pk)
    require(actor, action, document, document.case)
    return document


def note_opening(document: Document, what: str, *, actor: User, action: str, is_daily: bool = False) -> None:
    """Write an access log entry (閲覧履歴) for opening a document.

    With `is_daily`, write at most one entry per user, purpose and day. This is for views that are loaded hundreds of
    times.
    """
    case, now = document.case, timezone.now()
    purpose = f"{what}（文書{document.position + 1}）"
    if is_daily:
        day_began = timezone.localtime(now).replace(hour=0, minute=0, second=0, microsecond=0)
        today = case.looks.at_names().filter(user=actor, looked_at__gte=day_began).select_related("case__key")
        if any(look.purpose == purpose for look in today):
            return
    look = Look(case=case, user=actor, looked_at=now, purpose=purpose)
    look.store_as(actor, action=action)
