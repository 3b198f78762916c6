"""点検の読取りの元: the rows of a file's papers, put together for the rules."""

from collections.abc import Mapping

from django.db.models import F
from django.utils import timezone

from nerima_core.printing.models import SheetLayout
from registry.records.models import Checklist, Paper, Proposal, RecordVersion
from registry.records.papers import clauses
from registry.records.papers.composing import heading_of
from registry.records.papers.extracting import partner_measures
from registry.records.papers.layouts import Wording
from registry.records.review.checks.reading import PaperReading, Reading
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING

# Which kind of record a paper is about, by the family of its layout; a cover and an overview are about the whole file.
_KINDS = {"paper-linkage": LINKAGE, "paper-outsourcing": OUTSOURCING, "paper-criterion": OUT_OF_PURPOSE}


def read_file(proposal: Proposal, records: list[RecordVersion] | None = None) -> Reading:
    """The file as it stands; a fixed number of queries, however many papers it has."""
    rows = proposal.papers.in_use().prefetch_related("sections", "attachments__attachment", "checklists__answers")
    papers = list(rows)
    codes = {paper.layout_code for paper in papers}
    codes |= {checklist.layout_code for paper in papers for checklist in paper.checklists.all()}
    layouts = list(SheetLayout.objects.filter(code__in=codes).order_by(F("valid_from").asc(nulls_first=True)))
    day = proposal.form_date or timezone.localdate()
    read = []
    for paper in papers:
        wordings = {layout.code: layout.wording for layout in layouts if layout.holds_on(paper.made_on or day)}
        read.append(_read_paper(paper, wordings))
    return Reading(proposal, records or proposal.records(), read, clauses.attached_to(proposal))


def _read_paper(paper: Paper, wordings: Mapping[str, Wording]) -> PaperReading:
    texts = {section.key: section.text for section in paper.sections.all()}
    sections = wordings.get(paper.layout_code, {}).get("sections", [])
    of_measures = [section for section in sections if section.get("part") == "measures"]
    attached = [row.attachment for row in paper.attachments.all() if not row.is_removed]
    return PaperReading(
        paper=paper,
        kind=next((kind.code for family, kind in _KINDS.items() if paper.layout_code.startswith(family)), ""),
        sections=texts,
        headings={one["key"]: (heading_of(one, paper.heading_choices) or "本文").replace("\n", "") for one in sections},
        partner_measures=[line for part in of_measures for line in partner_measures(part, texts.get(part["key"], ""))],
        attached=[attachment.name for attachment in attached],
        # A partner's policy is about everything that the partner does; it promises nothing for this file.
        own_attachments="\n".join(one.text for one in attached if not one.is_third_party),
        checklists="\n".join(_answered(checklist, wordings) for checklist in paper.checklists.all()),
    )


def _answered(checklist: Checklist, wordings: Mapping[str, Wording]) -> str:
    """What a checklist states: the items answered with はい, and every explanation."""
    items = {item["key"]: item["text"] for item in wordings.get(checklist.layout_code, {}).get("items", [])}
    stated = [items.get(one.item, "") for one in checklist.answers.all() if one.answer == "yes"]
    return "\n".join([*stated, *(one.note for one in checklist.answers.all())])
