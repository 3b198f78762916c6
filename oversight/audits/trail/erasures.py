"""Removes from the search index the texts that earlier releases stored unencrypted about an erased
disclosure request.
"""

from collections.abc import Iterable

from django.db.models import Model, Q

from disclosures.models import Erasure, Look
from disclosures.requesters.services import names
from nerima_core.common.text import search_key
from nerima_core.history.encrypted_texts import is_plaintext
from nerima_core.history.sealed import STAND_IN
from oversight.audits.models import IndexedChange


def blank_erased_texts(rows: Iterable[Erasure], **kwargs: object) -> None:
    """Blank the unencrypted texts about erased disclosure requests in the audit trail's search index.

    An erasure is skipped if its `remains` lists no unencrypted content. Also used as a receiver of `rows_written`.
    """
    for case in (one.case for one in rows if one.remains):
        tables, about = {model._meta.label_lower: model for model in names.tables()}, Q()
        for register, model in tables.items():
            about |= Q(register=register, record__in=model.objects.filter(**names.rows_of(model, case)).values("pk"))
        changes = [one for one in IndexedChange.objects.filter(about) if _blank(one, tables[one.register], case.number)]
        IndexedChange.objects.bulk_update(changes, ["subject", "reason", "changes", "key"], batch_size=100)


def _blank(change: IndexedChange, model: type[Model], number: str) -> bool:
    """Replace the indexed change's unencrypted texts with a placeholder, and return whether it had any.

    Does not save.
    """
    labels, reason = names.once_clear_columns(model).values(), vars(change)["reason"]
    has_reason = is_plaintext(reason) and reason != change.action_label
    if has_reason:
        change.reason = STAND_IN
    for one in (typed := [one for one in change.changes if one[0] in labels]):
        one[1:] = [text and STAND_IN for text in one[1:]]
    if typed and model is Look:  # the subject of an access log row contained the purpose
        change.subject = number
    change.key = search_key("\n".join([change.subject, *(text for one in change.changes for text in one[1:])]))
    return has_reason or bool(typed)
