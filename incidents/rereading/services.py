"""Records the office's confirmation that a draft's outdated texts are still correct, and rejects a draft without it."""

from collections.abc import Collection

from django.db import transaction

from incidents.models import Statement
from incidents.rereading.paper_marks import TICK, outdated_sections, stamp_of
from nerima_core.dispatches.services import issuance
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules


class OutdatedTexts(DomainError):
    """Raised when a draft has sections with outdated text that were neither edited nor confirmed."""


def require_reread(paper: Statement) -> None:
    """Raise OutdatedTexts if the draft has a section with outdated text that is not confirmed."""
    if marks := outdated_sections(paper):
        labels = "、".join(dict.fromkeys(f"「{mark.label}」" for mark in marks))
        raise OutdatedTexts(
            f"{paper.kind_name}の{labels}に、事実が変わる前の文があります。"
            "文を改めるか、このままで正しい場合は「読み直しが必要な文」にチェックを入れてください。"
        )


def confirmed_section_keys(paper: Statement, ticks: Collection[str]) -> list[str]:
    """Return the keys of an incident draft's outdated sections if the user confirmed rereading them, else `[]`.

    `ticks` are the submitted checkbox values. One must match exactly the sections that are outdated now.
    """
    marks = outdated_sections(paper) if ticks else []
    return [mark.key for mark in marks] if stamp_of(marks) in ticks else []


@transaction.atomic
def reread_statement(paper: Statement, *, keys: Collection[str], actor: Actor) -> None:
    """Record that these sections of an incident's draft document were reread and are still correct.

    No text changes, so an approval stays valid. Raises NoLongerDraft.
    """
    row = Statement.objects.select_for_update(of=("self",)).select_related("incident").get(pk=paper.pk)
    rules.require(actor, TICK, row.incident)
    issuance.require_draft(row)
    for section in row.sections.filter(key__in=keys, is_removed=False):
        section.save_as(actor, action=TICK)
