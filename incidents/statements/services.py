"""事故の書類: drafted from the facts, edited, drafted anew, issued or dropped; what was issued never changes again."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple
from uuid import UUID, uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model

from incidents.audiences import sequels
from incidents.audiences.services import record_paper
from incidents.cases.services.receipts import receipt_number_of
from incidents.models import (
    Incident,
    IncidentStatus,
    JointIncident,
    Statement,
    StatementKind,
    StatementSection,
    StatementStatus,
)
from incidents.models.statements import PROMPT_MARK, SEQUEL_MARK, WORDING_EDITION
from incidents.publication.postings import PAPER_CORRECTED
from incidents.publication.services.postings import take_down_outdated
from incidents.publication.services.publishing import require_not_held
from incidents.statements import form_items
from incidents.statements.changes import DATE_SECTION, changes_of, facts_day, head_facts
from incidents.statements.checks import (
    WrongPaperDay,
    behind_the_facts,
    drafted_from,
    drafted_now,
    has_letterhead,
    later_sections,
    require_fit,
    require_joinable,
    require_known,
    require_owed,
    require_same_figures,
    require_same_sections,
    section_of,
    sections_to_edit,
    undecided_heads,
    wording_of,
)
from incidents.statements.contacts import without_leavers
from incidents.statements.coverage import addressed_by
from incidents.statements.facts import facts_of
from incidents.statements.files import NOTICE, STATEMENT
from incidents.statements.joint_releases import incidents_of
from incidents.statements.joint_sections import layout_key
from incidents.statements.merging import refreshed
from incidents.statements.notice_keys import give_key
from incidents.statements.report_contacts import departure_options
from incidents.statements.sheets import code_of
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.services import approvals, issues
from nerima_core.dispatches.services.issues import NO_PARTICULARS, Particulars
from nerima_core.dispatches.services.rows import of_draft
from nerima_core.files import issued
from nerima_core.files import services as files
from nerima_core.history.errors import DomainError
from nerima_core.history.facts import ChangedFact, FactsChanged, changes
from nerima_core.history.once import once, sent_before
from nerima_core.history.writing import Actor
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name
from nerima_core.printing import imprint, output, sheets
from nerima_core.printing.letterhead import NO_SEAL

_COPIED = ("key", "heading", "style", "text", "drafted", "follow_up_on", "is_asked")


class Words(NamedTuple):
    """節の見出しと本文, as edited."""

    heading: str
    text: str


class NoSuchSection(DomainError):
    """ない節: the layout of the paper's day has none of this key, or the sheet has none."""

    default_message = "この項目は、現在の様式にありません。"


class SectionRefused(DomainError):
    """作れない節: what the facts give does not fit into a section."""

    def __init__(self, section: StatementSection, refusal: ValidationError) -> None:
        super().__init__(f"「{section}」を事故の内容から作成できません。{''.join(refusal.messages)}")


def compose_statement(
    incident: Incident, *, kind: str, law: str, paper_day: date, others: Iterable[Incident] = ()
) -> Statement:
    """Unsaved, with the title and issuer that the facts give. Raises NoLayout."""
    row = Statement(incident=incident, kind=kind, law=law, paper_day=paper_day, has_particulars=True)
    row.wording_edition = WORDING_EDITION
    head = {
        fact.name: fact.value for fact in head_facts(row, [facts_of(one, paper_day) for one in (incident, *others)])
    }
    row.title, row.issuer = head["title"], head["issuer"]
    if not others and sequels.is_sequel(row):
        row.title = sequels.sequel_title(row.title)
        row.is_interim_report = kind == StatementKind.PROMPT
    if has_letterhead(row):
        row.seal, row.receipt_number = NO_SEAL, incident.receipt_number
    return row


@once()
def draft_statement(
    incident: Incident,
    *,
    kind: str,
    law: str,
    paper_day: date,
    token: UUID,
    actor: Actor,
    others: Iterable[Incident] = (),
    is_voluntary: bool = False,
) -> Statement:
    """書類の下書き from the facts, in the layout of `paper_day`; the same `token` again gives the first one back.

    `law`: of a leak report, one that asks for it or was reported under, unless it `is_voluntary`. `others`: further
    incidents that a press release announces. Raises NotOwed, NotJoinable, WrongPaperDay, NoLayout, SectionRefused,
    AlreadySent.
    """
    rules.require(actor, "draft_statement", incident)
    given = {"incident": incident, "kind": kind, "law": law, "paper_day": paper_day}
    incidents = list(dict.fromkeys([incident, *others]))
    if (there := sent_before(Statement, token, given)) is not None:
        return there
    is_voluntary = require_owed(incident, kind, law, is_voluntary=is_voluntary)
    require_joinable(kind, incidents[1:])
    for one in incidents:
        rules.require(actor, "view_incident", one)
        require_known(one, paper_day)
    row = compose_statement(**given, others=incidents[1:])
    row.token, row.is_voluntary = token, is_voluntary
    wording, facts = wording_of(row), [facts_of(one, paper_day) for one in incidents]
    if wording.get("letterhead"):
        row.receipt_number = receipt_number_of(incident, actor, "draft_statement")
    give_key(row)
    row.full_clean()
    row.save_as(actor, action="draft_statement")
    for other in incidents[1:]:
        JointIncident(statement=row, incident=other).save_as(actor, action="draft_statement")
    for place, one in enumerate(drafted_from(facts, row, wording)):
        section = section_of(row, one)
        section.position = place
        _check_section(section)
        section.save_as(actor, action="draft_statement")
    approvals.note_facts(row.PAPER_KIND, row, actor=actor, action="draft_statement")
    return row


@transaction.atomic
def edit_statement(
    statement: Statement,
    *,
    title: str,
    issuer: str,
    paper_day: date,
    words: Mapping[str, Words],
    lock: int,
    actor: Actor,
    number: str | None = None,
    seal: str | None = None,
    follow_ups: Mapping[str, date | None] | None = None,
) -> Statement:
    """書類の編集: title, issuers, day, 文書番号 and seal (None: as they are), and the sections named in `words`.

    `follow_ups`: by key, the day by which an item that a 確報 leaves open is to be answered; None: it is answered.
    Sections that the layout has gained are added. An issuer that nobody has changed follows the day to its head.
    Raises NoLongerDraft, WrongPaperDay, OtherLayout (a day whose layout has other sections), StaleEdit.
    """
    row = _locked(statement, actor, "edit_statement")
    row.check_lock(lock)
    if paper_day != row.paper_day:
        for incident in incidents_of(row):
            require_known(incident, paper_day)
        require_same_sections(row, paper_day)
    follows_day = paper_day != row.paper_day and has_letterhead(row) and issuer == form_items.signer(row)
    is_current = follows_day and not _changes(row, row.paper_day)
    row.title, row.paper_day = title, paper_day
    row.issuer = form_items.signer(row) if follows_day else issuer
    row.number = row.number if number is None else number
    row.seal = row.seal if seal is None else seal
    if not row.receipt_number and has_letterhead(row):
        row.receipt_number = receipt_number_of(row.incident, actor, "edit_statement")
    row.store_as(actor, action="edit_statement")
    for place, section in enumerate(sections_to_edit(row)):
        stored = (section.heading, section.text)
        heading, text = words.get(section.key, stored)
        was_open = (section.is_asked, section.follow_up_on)
        is_open = (True, follow_ups[section.key]) if follow_ups and section.key in follow_ups else was_open
        given = (heading, section.text_with(text, is_open[1]))
        if section.pk is None or (stored, section.position, was_open) != (given, place, is_open):
            section.is_asked, section.follow_up_on = is_open
            (section.heading, section.text), section.position = given, place
            section.store_as(actor, action="edit_statement")
    approvals.void(Statement.PAPER_KIND, row, actor=actor, action="edit_statement")
    if is_current:  # the issuer of the new day is no changed fact
        approvals.note_facts(row.PAPER_KIND, row, actor=actor, action="edit_statement")
    return row


@transaction.atomic
def redraft_section(statement: Statement, *, key: str, actor: Actor) -> Statement:
    """事故の内容から再作成: the text of one section anew; what was typed there stays in the history.

    Raises NoLongerDraft, NoSuchSection, SectionRefused.
    """
    row = _locked(statement, actor, "redraft_section")
    section = row.sections.filter(is_removed=False, key=key).first()
    now = {one.key: one for one in drafted_now(row)}.get(key)
    if section is None or now is None:
        raise NoSuchSection
    row.check_lock(row.lock)  # whoever has the sheet open sees that it changed
    row.save_as(actor, action="redraft_section")
    approvals.void(Statement.PAPER_KIND, row, actor=actor, action="redraft_section")
    section.text = section.drafted = now.text
    _check_section(section)
    section.save_as(actor, action="redraft_section")
    return row


@transaction.atomic
def refresh_statement(statement: Statement, *, on: date, actor: Actor) -> Statement:
    """`refresh_dispatch`, also for a draft of an earlier release, which has no Dispatch. Raises NoLongerDraft."""
    row = _locked(statement, actor, "redraft_section")
    if not _dispatch(row).pk:
        approvals.note_facts(row.PAPER_KIND, row, actor=actor, action="refresh_dispatch")
    approvals.refresh_dispatch(_dispatch(row), on=on, actor=actor)
    return _locked(row, actor, "redraft_section")


def take_facts(statement: Statement, actor: Actor) -> None:
    """For `refresh_dispatch`. Raises NoLongerDraft, OtherLayout, SectionRefused."""
    row = _locked(statement, actor, "redraft_section")
    dispatch = _dispatch(row)
    day = facts_day(row, dispatch)
    require_same_sections(row, day)
    row.paper_day = day
    for fact in head_facts(row):
        stored = getattr(row, fact.name, "")
        if row.is_interim_report and fact.value.endswith(PROMPT_MARK) and PROMPT_MARK not in stored:
            stored = stored.replace(SEQUEL_MARK, PROMPT_MARK + SEQUEL_MARK)  # the facts give the title of a 速報
        typed = replace(fact, value=stored.removesuffix("（訂正）").removesuffix(SEQUEL_MARK))
        if typed.value and fact.name in dispatch.made_from and not changes(dispatch.made_from, [typed], dispatch.key):
            renewed = fact.value + stored.removeprefix(typed.value)
            setattr(row, fact.name, renewed.replace(PROMPT_MARK + SEQUEL_MARK, SEQUEL_MARK))
    row.check_lock(row.lock)  # whoever has the sheet open sees that it changed
    row.store_as(actor, action="refresh_dispatch")
    take_sections(row, actor, "refresh_dispatch")


def take_sections(row: Statement, actor: Actor, action: str, only: str = "") -> None:
    """Merge the present facts into the sections of a locked draft, or `only` into those of one key."""
    for section in (part for part in behind_the_facts(row) if only in ("", layout_key(part.key))):
        now = vars(section)["now"]
        section.text, section.drafted = refreshed(section, now), now
        _check_section(section)
        section.save_as(actor, action=action)


def set_day(row: Statement, day: date) -> None:
    """For `issues.issue`; unsaved. Raises OtherLayout, and DomainError where the facts of `day` are others."""
    require_same_sections(row, day)
    if found := _changes(row, day):
        raise FactsChanged(found, f"「編集」で、書類の日付を{format_date(day)}に改めてください。")
    row.paper_day = day


def _dispatch(row: Statement) -> Dispatch:
    return of_draft(kinds.get(row.PAPER_KIND), row)


def _changes(row: Statement, day: date) -> list[ChangedFact]:
    return changes_of(row, _dispatch(row), day)


@transaction.atomic
def issue_statement(
    statement: Statement,
    *,
    lock: int,
    on: date,
    actor: Actor,
    allow_missing: bool = False,
    records_telling: bool = False,
    persons: int | None = None,
    particulars: Particulars = NO_PARTICULARS,
    reach: str = "",
    publishes: bool = False,
    posts: bool = False,
) -> Statement:
    """書類の発出: the sheet as it stands is kept as PDF and never changes again; `on` is today.

    `records_telling`: the recipient of a 速報, 確報 or 本人通知 is listed once it is sent. A 本人通知 goes to `persons`
    of the group `reach`. Raises NoLongerDraft, StaleEdit, WrongPaperDay, NotOwed, NotJoinable, Incomplete, Unfilled,
    PartsMissing, NamesStaff, FactsChanged, HeadsUndecided, NotApproved, MissingGlyphs, and ValidationError for an
    impossible day or more `persons` than the group has.
    """
    row = _locked(statement, actor, "issue_statement")
    row.check_lock(lock)
    _require_fit(row, on)
    _require_nothing_later(row, particulars.sent_on, on)
    if row.kind == StatementKind.NOTICE:
        row.coverage = addressed_by(row, persons, reach)
    drafted_day = row.paper_day
    issued_on = particulars.sent_on or on
    departure = departure_options(row, particulars)
    with issues.issue(row.PAPER_KIND, row, on=on, actor=actor, particulars=particulars) as dispatch:
        dispatch.options = {"records_telling": records_telling, "persons": persons, **departure}
        if publishes:  # its sending then records the day of publication too
            dispatch.options["publishes"] = True
        if posts:  # its sending then puts it on the public page
            dispatch.options["posts"] = True
        if row.paper_day != drafted_day:
            take_sections(row, actor, "issue_statement", only=DATE_SECTION)
        for section in (part for part in row.sections.all() if part.is_left_out and not part.is_removed):
            section.store_as(actor, action="issue_statement", is_removed=True)
        row.status, row.issued_on = StatementStatus.ISSUED, issued_on
        with imprint.using(author=organ_name(form_items.sender(row))):
            pdf = output.print_rows(sheets.get(code_of(row)), [row], today=issued_on, allow_missing=allow_missing)
        if row.key is None:
            row.file = files.store(f"{row.outside_name}.pdf", pdf, actor=actor, purpose=STATEMENT)
        else:
            row.file = issued.keep_sealed(code_of(row), row, pdf, key=row.key, purpose=NOTICE, actor=actor)
        row.store_as(actor, action="issue_statement")
        record_paper(row, actor=actor)
    if dispatch.replaces:
        take_down_outdated(Statement.objects.filter(pk=dispatch.replaces.row), reason=PAPER_CORRECTED, actor=actor)
    return row


def _require_nothing_later(row: Statement, left_on: date | None, on: date) -> None:
    """Refuse a text that tells what happened after the paper left. `set_day` does so for a draft of another date."""
    if left_on == row.paper_day != on and (found := _changes(row, row.paper_day)):
        raise FactsChanged(found)


def require_ready(statement: Statement, on: date, actor: Actor) -> None:
    """Raise as `issue_statement` would today, or on the later day that the paper bears."""
    day = max(on, statement.paper_day)
    _require_fit(_locked(statement, actor, "issue_statement"), day)


def _require_fit(row: Statement, on: date) -> None:
    require_not_held(row)
    row.is_voluntary = require_owed(row.incident, row.kind, row.law, is_voluntary=row.is_voluntary)
    incidents = incidents_of(row)
    require_joinable(row.kind, incidents[1:])
    for incident in incidents:
        require_known(incident, row.paper_day)
    if row.paper_day > on:
        raise WrongPaperDay(f"発出日（{format_date(on)}）まで")
    require_fit(row)
    if refusal := undecided_heads(row, on):
        raise refusal
    if found := _changes(row, facts_day(row, _dispatch(row))):
        raise FactsChanged(found)
    require_same_figures(row)


@transaction.atomic
def drop_statement(statement: Statement, *, reason: str, actor: Actor) -> Statement:
    """書類の取りやめ: it stays with its reason. Raises NoLongerDraft, ReasonRequired."""
    row = _locked(statement, actor, "drop_statement")
    return issues.drop(row, actor=actor, action="drop_statement", reason=reason)


def draft_correction(old: Statement, sentence: str, on: date, actor: Actor) -> Statement:
    """For `correct_dispatch`: a paper of today with the words of `old`. Raises DomainError, OtherLayout."""
    if old.incident.status == IncidentStatus.CANCELLED:
        require_owed(old.incident, old.kind, old.law)
    elif old.incident.status != IncidentStatus.OPEN:
        raise DomainError("対応中ではない事故の書類は、訂正できません。終了した事故は、先に対応中に戻してください。")
    rules.require(actor, "draft_statement", old.incident)
    require_same_sections(old, on)
    kept = {name: getattr(old, name) for name in ("incident", "kind", "law", "issuer", "seal", "receipt_number")}
    row = Statement(**kept, title=old.title.removesuffix("（訂正）")[:196] + "（訂正）", paper_day=on, token=uuid4())
    row.is_voluntary = old.is_voluntary
    row.is_interim_report = old.is_interim_report
    row.has_particulars = old.has_particulars
    row.wording_edition = WORDING_EDITION
    if old.issuer == form_items.signer(old):
        row.issuer = form_items.signer(row)
    give_key(row)
    row.store_as(actor, action="draft_statement")
    for other in incidents_of(old)[1:]:
        JointIncident(statement=row, incident=other).save_as(actor, action="draft_statement")
    opening = [StatementSection(key="replaces", text=sentence)]
    changed = sequels.sequel_text(row, incidents_of(old), is_correction=True)
    opening += [section_of(row, section) for section in later_sections(row, changed)]
    copied = old.sections.filter(is_removed=False).exclude(key__in=[section.key for section in opening])
    for place, section in enumerate([*opening, *copied]):
        words = {name: getattr(section, name) for name in _COPIED}
        if row.law and section.key == "contact":
            words["text"] = without_leavers(section.text)
        StatementSection(statement=row, position=place, **words).save_as(actor, action="draft_statement")
    inherit_facts(Statement.PAPER_KIND, old, row, actor)
    return row


def inherit_facts(kind: str, old: Model, new: Model, actor: Actor) -> None:
    """A correction has the words of `old`, so it is made from what that was made from."""
    approvals.note_facts(kind, new, actor=actor, action="correct_dispatch")
    dispatch, before = of_draft(kinds.get(kind), new), Dispatch.objects.of(kind, old.pk).first()
    if before and before.made_from and before.key_id == dispatch.key_id:
        dispatch.made_from = before.made_from
        dispatch.save_as(actor, action="correct_dispatch")


def _check_section(section: StatementSection) -> None:
    try:
        section.full_clean()
    except ValidationError as refusal:
        raise SectionRefused(section, refusal) from refusal


def _locked(statement: Statement, actor: Actor, action: str) -> Statement:
    """The draft, held until the end of the transaction, with its case."""
    row = Statement.objects.select_for_update(of=("self",)).select_related("incident").get(pk=statement.pk)
    rules.require(actor, action, row.incident)
    issues.require_draft(row)
    give_key(row)  # a draft of an earlier release is encrypted from now on
    return row
