"""資料の起案: a department writes the papers of its file. What the rows of a paper say follows from its text."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from datetime import date
from typing import Any
from uuid import uuid4

from django.db import transaction

from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.paste_cleanup import clean
from registry.records.models import Attachment, Checklist, Paper, PaperSection, Proposal
from registry.records.papers.explained_records import records_of
from registry.records.papers.flows import steps_of, with_figure_listed
from registry.records.papers.layouts import checklists_of, first_texts, sections_of, with_current_defaults
from registry.records.papers.services.paper_rows import keep_attachments
from registry.records.papers.sheet_facts import sheet_texts
from registry.records.papers.sheets import layout_of
from registry.records.papers.titles import paper_title
from registry.records.proposals.services.locks import lock_proposal

MAX_POSITION = 32_000


@dataclass(frozen=True)
class PaperEntry:
    """資料の入力: what a person wrote; a text that is not given stays as it is."""

    title: str = ""
    choices: Mapping[str, int] = field(default_factory=dict)
    texts: Mapping[str, str] = field(default_factory=dict)
    marks_changes: bool = False
    baseline_name: str = ""
    old_texts: Mapping[str, str] = field(default_factory=dict)
    # What the editor showed as the records' text of each section, if it was opened before they changed.
    seen_sheet_texts: Mapping[str, str] = field(default_factory=dict)
    # The reworded sections that stay as they are, although the records have changed.
    confirmed: Collection[str] = ()


@transaction.atomic
def create_paper(
    proposal: Proposal,
    *,
    layout: SheetLayout,
    actor: Actor,
    copy_of: Paper | None = None,
    made_on: date | None = None,
    source_note: str = "",
) -> Paper:
    """資料の追加: with the layout's first words, or with the texts of an earlier paper, whose changes it then shows.

    Attachments are read from the texts when somebody saves them.
    """
    proposal = lock_and_authorize(proposal, actor, "create_paper")
    paper = Paper(proposal=proposal, made_on=made_on, token=uuid4(), source_note=source_note)
    return begin_paper(paper, layout=layout, copy_of=copy_of, actor=actor, action="create_paper")


def begin_paper(paper: Paper, *, layout: SheetLayout, copy_of: Paper | None, actor: Actor, action: str) -> Paper:
    """Save a new paper with its first texts, for a service that has locked the proposal and checked `action`."""
    proposal = paper.proposal
    last = proposal.papers.order_by("-position").first()
    paper.position, paper.layout_code = min(last.position + 1, MAX_POSITION) if last else 1, layout.code
    records = proposal.records()
    from_sheets = sheet_texts(layout, proposal, records)
    texts = first_texts(layout.wording, proposal) | from_sheets
    old: Mapping[str, str] = {}
    seen = from_sheets
    if copy_of is None:
        paper.title = "" if layout.wording.get("fixed_title") else paper_title(proposal.title, layout.wording)
        for section in sections_of(layout.wording, "attachments"):
            texts[section["key"]] = _first_attachments(section["key"], texts, proposal)
    else:
        paper.title, paper.heading_choices, paper.copied_from = copy_of.title, copy_of.heading_choices, copy_of
        paper.marks_changes = True
        old = dict(copy_of.sections.values_list("key", "text"))
        earlier = layout_of(copy_of)
        seen = sheet_texts(earlier, copy_of.proposal, copy_of.proposal.records())
        # What the earlier paper took from its sheets, this one takes from its own.
        taken = {key for key in from_sheets if old.get(key) == seen.get(key) and from_sheets[key]}
        copied = with_current_defaults(old, earlier.wording, layout.wording)
        texts |= {key: text for key, text in copied.items() if key not in taken}
    paper.store_as(actor, action=action)
    if steps_of(records) and (steps := steps_of(records_of(paper, layout.wording))):
        paper.store_as(actor, action=action, flow_steps=steps)
    if paper.draws_figure:
        for section in sections_of(layout.wording, "attachments"):
            texts[section["key"]] = with_figure_listed(texts[section["key"]], is_listed=True)
    for key, text in texts.items():
        PaperSection(
            paper=paper,
            key=key,
            text=clean(text),
            baseline_text=clean(old.get(key, "")),
            sheet_text=from_sheets.get(key),
            seen_sheet_text=seen.get(key, from_sheets.get(key, "")),
        ).store_as(actor, action=action)
    for code in checklists_of(layout.wording):
        checklist = Checklist(paper=paper, layout_code=code)
        checklist.store_as(actor, action=action)
    return paper


def _first_attachments(key: str, texts: Mapping[str, str], proposal: Proposal) -> str:
    """Keep the layout's usual attachments that are sheets, that the proposal has, or that a text cites."""
    present = {row.name for row in proposal.attachments.select_related("file") if row.has_content}
    lines = []
    for line in texts[key].splitlines():
        name = line.removeprefix("・").strip()
        is_cited = any(f"「{name}」" in text for text in texts.values())
        if Attachment(name=name).is_record or name in present or is_cited:
            lines.append(line)
    return "\n".join(lines)


@transaction.atomic
def edit_paper(paper: Paper, *, layout: SheetLayout, entry: PaperEntry, lock: int, actor: Actor) -> Paper:
    """資料の編集: save what was typed, cleaned; then 添付資料 as the texts say.

    What would stay as it is is not written. Raises StaleEdit when somebody saved in between, ValidationError.
    """
    paper = lock_paper(paper)
    rules.require(actor, "edit_paper", paper)
    if lock != paper.lock:
        raise StaleEdit(paper)
    before = _fields(paper)
    paper.title = clean(entry.title)
    paper.heading_choices = {key: number for key, number in entry.choices.items() if number}
    paper.marks_changes, paper.baseline_name = entry.marks_changes, entry.baseline_name.strip()
    written = _write_sections(paper, entry, actor)
    written |= keep_rows(paper, layout=layout, write=WriteContext(actor, "edit_paper", ""))
    if written or _fields(paper) != before:
        paper.lock += 1
        paper.store_as(actor, action="edit_paper")
    return paper


@transaction.atomic
def remove_paper(paper: Paper, *, actor: Actor) -> Paper:
    """資料の取りやめ: the paper leaves the draft; it is not deleted."""
    paper = lock_paper(paper)
    rules.require(actor, "remove_paper", paper)
    return paper.store_as(actor, action="remove_paper", is_removed=True)


def lock_paper(paper: Paper) -> Paper:
    """The paper as it stands now, its file locked with it."""
    lock_proposal(paper.proposal)
    paper = Paper.objects.select_for_update(of=("self",)).select_related("proposal").get(pk=paper.pk)
    if paper.is_removed:
        raise DomainError("この資料は、削除されています。案件のページを開き直してください。")
    return paper


def _fields(paper: Paper) -> tuple[Any, ...]:
    return (paper.title, paper.heading_choices, paper.marks_changes, paper.baseline_name)


def _write_sections(paper: Paper, entry: PaperEntry, actor: Actor) -> bool:
    """Write the sections that differ; answers whether there were any."""
    standing = {section.key: section for section in paper.sections.all()}
    written = False
    for key in {**entry.texts, **entry.old_texts}:
        section = standing.get(key) or PaperSection(paper=paper, key=key)
        before = (section.text, section.baseline_text, section.seen_sheet_text)
        text = clean(entry.texts.get(key, section.text))
        if section.sheet_text is not None and (text != section.text or key in entry.confirmed):
            section.seen_sheet_text = entry.seen_sheet_texts.get(key, section.sheet_text)
        section.text = text
        section.baseline_text = clean(entry.old_texts.get(key, section.baseline_text))
        if section.pk is not None and (section.text, section.baseline_text, section.seen_sheet_text) == before:
            continue
        section.store_as(actor, action="edit_paper")
        written = True
    return written


def keep_rows(paper: Paper, *, write: WriteContext, layout: SheetLayout | None = None) -> bool:
    """添付資料 as the texts say; part of a step that has asked the table and locked the paper."""
    wording = (layout or layout_of(paper)).wording
    texts = dict(PaperSection.objects.filter(paper=paper).values_list("key", "text"))
    attached = [texts.get(section["key"], "") for section in sections_of(wording, "attachments")]
    return keep_attachments(paper, "\n".join(attached), texts.values(), write)
