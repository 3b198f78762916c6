"""Destroys one document of a decided disposal list, and notes the result in the disposal record (廃棄の記録)."""

from datetime import date

from django.core.cache import caches
from django.db import transaction
from django.db.models import Model, QuerySet
from django.utils import timezone

from nerima_core.files import purposes
from nerima_core.files.models import StoredFile
from nerima_core.files.services import discard
from nerima_core.files.using import in_use
from nerima_core.history.write_context import Actor
from nerima_core.printing.pdf_cache import CACHE as PRINTS
from registry.disposal import kinds
from registry.disposal.models import DisposalItem, ItemStatus

ACTION = "decide_disposal"


@transaction.atomic
def destroy(item: DisposalItem, *, on: date, actor: Actor) -> None:
    """Destroy the document's encryption key, if any, and its files that no other document uses; mark it disposed of.

    The caller must have locked the disposal list.
    """
    kind = kinds.get(item.kind)
    if kind.erased_files:
        for stored in kind.erased_files(item.document):
            _count_destroyed(item, stored)
    if kind.erase:
        item.texts = kind.erase(item.document, on, actor)
    if kind.remains:
        item.remains = kind.remains(item.document)
    _discard_files(item, actor)
    item.status = ItemStatus.DISPOSED
    item.save_as(actor, action=ACTION)
    transaction.on_commit(caches[PRINTS].clear)  # cached prints may show the destroyed data


def _discard_files(item: DisposalItem, actor: Actor) -> None:
    named: set[int] = set()
    for holding in kinds.get(item.kind).holdings:
        named |= set(_trail(holding).filter(**{holding.path: item.document}).values_list(holding.file, flat=True))
    if not named:
        return
    living = StoredFile.objects.filter(discarded_at=None)
    unused = living.filter(pk__in=named - in_use(named, _released_references(item)))
    discarded = discard(unused, action=ACTION, actor=actor, at=timezone.now())
    # Files are stored by content hash, so the content survives while another row has the same digest.
    digests = {stored.digest for stored in discarded}
    destroyed = digests - set(living.filter(digest__in=digests).values_list("digest", flat=True))
    for stored in [*discarded, *living.filter(pk__in=named)]:
        if stored.digest in destroyed:
            _count_destroyed(item, stored)
        else:
            item.kept_files += 1
    if destroyed:
        _recount_earlier_items(item, destroyed, actor)


def _trail(holding: kinds.Holding) -> QuerySet:
    """Return the history rows of `holding.model` that refer to a stored file.

    History is read because a file that was replaced still belongs to its document.
    """
    rows: QuerySet = holding.model.history.exclude(**{holding.file: None})  # type: ignore[attr-defined]
    return rows


def _released_references(item: DisposalItem) -> dict[tuple[type[Model], str], QuerySet]:
    """Return the history rows that no longer keep a stored file in use: those of this and of destroyed documents.

    The dict is keyed by (history model, file field), as `in_use` expects.
    """
    ended = DisposalItem.objects.filter(status=ItemStatus.DISPOSED) | DisposalItem.objects.filter(pk=item.pk)
    given_up = {}
    for kind in kinds.all_kinds():
        documents = ended.filter(kind=kind.code).values("document")
        for holding in kind.holdings:
            rows = _trail(holding).filter(**{f"{holding.path}__in": documents})
            given_up[rows.model, holding.file] = rows
    return given_up


def _recount_earlier_items(item: DisposalItem, digests: set[str], actor: Actor) -> None:
    """Count the files just destroyed as destroyed, not kept, on the disposal list's earlier items that shared them.

    A file shared by several documents of one list is destroyed only with the last of them.
    """
    earlier = item.disposal.items.filter(status=ItemStatus.DISPOSED, kept_files__gt=0)
    lines = {(line.kind, line.document): line for line in earlier}
    if not lines:
        return
    decided_at = item.disposal.history.filter(action=ACTION).earliest("history_id").history_date
    files = StoredFile.objects.filter(digest__in=digests, discarded_at__gte=decided_at).in_bulk()
    uses = set()
    for kind in kinds.all_kinds():
        for holding in kind.holdings:
            rows = _trail(holding).filter(**{f"{holding.file}__in": files})
            uses |= {(kind.code, document, file) for document, file in rows.values_list(holding.path, holding.file)}
    for code, document, file in uses:
        if line := lines.get((code, document)):
            line.kept_files -= 1
            _count_destroyed(line, files[file])
            line.save_as(actor, action=ACTION)


def _count_destroyed(item: DisposalItem, stored: StoredFile) -> None:
    label = purposes.get(stored.purpose).label
    item.files += 1
    item.destroyed_files[label] = item.destroyed_files.get(label, 0) + 1
