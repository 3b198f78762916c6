"""保存年限のすぎた文書: what a year's list has to name, asked of every kind anew."""

from collections.abc import Iterator
from dataclasses import replace

from django.db.models import Q

from nerima_core.common import fiscal_year
from registry.disposal import kinds
from registry.disposal.kinds import Finished, Kind
from registry.disposal.models import Disposal, DisposalItem, ItemStatus, KindRetention

Key = tuple[str, int]


def run_out(disposal: Disposal) -> dict[Key, Finished]:
    """By kind and document: what had run out by the April 1 of the list's year; the years count from the April 1 after

    a document was finished. What an earlier list destroyed, or keeps longer, is not among them.

    `years` is the 保存年限 that holds, its own or its kind's; None where nobody filled it in.
    """
    settled = _settled(disposal)
    found = {(kind.code, due.pk): due for kind in kinds.all_kinds() for due in _of_kind(kind, disposal, Q())}
    return {key: one for key, one in found.items() if key not in settled}


def is_run_out(item: DisposalItem) -> bool:
    """Say whether `run_out` would name this one document now, with its 保存年限."""
    if _settled(item.disposal, kind=item.kind, document=item.document):
        return False
    return any(found.years is not None for found in _of_kind(kinds.get(item.kind), item.disposal, Q(pk=item.document)))


def _of_kind(kind: Kind, disposal: Disposal, among: Q) -> Iterator[Finished]:
    rule = None if kind.has_own_years else KindRetention.objects.filter(kind=kind.code).first()
    if rule is not None and rule.period.years is None:  # 永年
        return
    for document in kind.finished(fiscal_year.first_day(disposal.fiscal_year), among):
        years = rule.period.years if rule else document.years
        if years is None or fiscal_year.kept_until(document.finished_on, years) <= disposal.fiscal_year:
            yield replace(document, years=years)


def _settled(disposal: Disposal, **only: object) -> set[Key]:
    others = DisposalItem.objects.filter(**only).exclude(disposal=disposal)
    settled = others.filter(status=ItemStatus.DISPOSED) | others.kept_longer(disposal.fiscal_year)
    return set(settled.values_list("kind", "document"))
