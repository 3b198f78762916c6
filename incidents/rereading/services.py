"""Records the tick by which the office keeps the outdated texts of a draft, and refuses a draft that lacks it."""

from collections.abc import Collection

from django.db import transaction

from incidents.models import Statement
from incidents.rereading.paper_marks import TICK, marks_of, stamp_of
from nerima_core.dispatches.services import issuance
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class OutdatedTexts(DomainError):
    """A draft has marked sections that were neither edited nor ticked."""


def require_reread(paper: Statement) -> None:
    """Raise OutdatedTexts if the draft has a mark."""
    if marks := marks_of(paper):
        labels = "、".join(dict.fromkeys(f"「{mark.label}」" for mark in marks))
        raise OutdatedTexts(
            f"{paper.kind_name}の{labels}に、事実が変わる前の文があります。"
            "文を改めるか、このままで正しい場合は「読み直しが必要な文」にチェックを入れてください。"
        )


def ticked_sections(paper: Statement, ticks: Collection[str]) -> list[str]:
    """Return the keys of the marked sections if `ticks` has the stamp of exactly these marks, else none."""
    marks = marks_of(paper) if ticks else []
    return [mark.key for mark in marks] if stamp_of(marks) in ticks else []


@transaction.atomic
def reread_statement(paper: Statement, *, keys: Collection[str], actor: Actor) -> None:
    """Record that these sections still apply. No word changes, so an approval stays. Raises NoLongerDraft."""
    row = Statement.objects.select_for_update(of=("self",)).select_related("incident").get(pk=paper.pk)
    rules.require(actor, TICK, row.incident)
    issuance.require_draft(row)
    for section in row.sections.filter(key__in=keys, is_removed=False):
        section.save_as(actor, action=TICK)
