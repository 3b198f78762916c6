"""事故の書類: drafted from the facts, edited, drafted anew, issued or dropped; what was issued never changes again."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict
from datetime import date
from typing import Any, NamedTuple
from uuid import UUID

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction

from common import municipality
from common.wareki import PartialDate, format_date
from files import issued
from files import services as files
from history.errors import DomainError, ReasonRequired
from history.once import AlreadySent, sent_before
from history.writing import Actor
from incidents.models import (
    LEAK_REPORTS,
    Audience,
    Incident,
    JointIncident,
    Means,
    Statement,
    StatementKind,
    StatementSection,
    StatementStatus,
)
from incidents.models.statements import DUTY_PAPERS
from incidents.services.receipts import receipt_number_of
from incidents.services.tellings import edit_tellings
from incidents.sheets.statements import code_of
from incidents.statements import composition, form_items
from incidents.statements.checks import (
    FactsChanged,
    WrongIssueDay,
    WrongPaperDay,
    behind_the_facts,
    drafted_from,
    drafted_now,
    has_letterhead,
    known_day,
    require_fit,
    require_joinable,
    require_known,
    require_owed,
    require_same_sections,
    section_of,
    sections_to_edit,
    undecided_heads,
    wording_of,
)
from incidents.statements.coverage import named_by
from incidents.statements.facts import facts_of
from incidents.statements.files import NOTICE, STATEMENT
from incidents.statements.joint_releases import incidents_of
from incidents.statements.notice_keys import give_key
from organization import rules
from organization.municipality import organ_name
from printing import imprint, output, sheets
from printing.letterhead import NO_SEAL

_COMMISSION = {"audience": Audience.STATE, "name": "個人情報保護委員会", "means": Means.FORM}
# Whom a kind of paper tells, as values of a Telling.
RECIPIENTS: Mapping[str, dict[str, Any]] = {
    **dict.fromkeys(LEAK_REPORTS, _COMMISSION),
    StatementKind.NOTICE: {"audience": Audience.PERSONS, "means": Means.LETTER},
}


class Words(NamedTuple):
    """節の見出しと本文, as edited."""

    heading: str
    text: str


class NoLongerDraft(DomainError):
    """発出または取りやめのあと: such a sheet stays as it is."""

    def __init__(self, statement: Statement) -> None:
        super().__init__(f"この書類は「{statement.get_status_display()}」です。この操作は下書きに限ります。")


class NoSuchSection(DomainError):
    """ない節: the layout of the paper's day has none of this key, or the sheet has none."""

    def __init__(self) -> None:
        super().__init__("この項目は、現在の様式にありません。")


class SectionRefused(DomainError):
    """作れない節: what the facts give does not fit into a section."""

    def __init__(self, section: StatementSection, refusal: ValidationError) -> None:
        super().__init__(f"「{section}」を事案の内容から作成できません。{''.join(refusal.messages)}")


@transaction.atomic
def draft_statement(
    incident: Incident,
    *,
    kind: str,
    law: str,
    paper_day: date,
    token: UUID,
    actor: Actor,
    others: Iterable[Incident] = (),
) -> Statement:
    """書類の下書き from the facts, in the layout of `paper_day`; the same `token` again gives the first one back.

    `law`: of a leak report, one for whose heads the case was found to be reported. `others`: further incidents
    that a press release announces. Raises NotOwed, NotJoinable, WrongPaperDay, NoLayout, SectionRefused, AlreadySent.
    """
    rules.require(actor, "draft_statement", incident)
    given = {"incident": incident, "kind": kind, "law": law, "paper_day": paper_day}
    incidents = list(dict.fromkeys([incident, *others]))
    if (there := sent_before(Statement, token, given)) is not None:
        if incidents_of(there) != incidents:
            raise AlreadySent(there)
        return there
    require_owed(incident, kind, law)
    require_joinable(kind, incidents[1:])
    for one in incidents:
        rules.require(actor, "view_incident", one)
        require_known(one, paper_day)
    row = Statement(incident=incident, kind=kind, law=law, paper_day=paper_day, token=token, title="-")
    wording, facts = wording_of(row), [facts_of(one, paper_day) for one in incidents]
    row.title = (
        composition.joint_title(len(facts), wording) if facts[1:] else composition.title_of(facts[0], law, wording)
    )
    if wording.get("letterhead"):
        row.issuer, row.seal = form_items.signer(row), NO_SEAL
        row.receipt_number = receipt_number_of(incident, actor, "draft_statement")
    else:
        row.issuer = _issuer(row, composition.issuer_of(*facts))
    give_key(row)
    row.full_clean()
    try:
        with transaction.atomic():
            row.save_as(actor, action="draft_statement")
    except IntegrityError:  # two clicks at the same moment
        return Statement.objects.get(token=token)
    for other in incidents[1:]:
        JointIncident(statement=row, incident=other).save_as(actor, action="draft_statement")
    for place, one in enumerate(drafted_from(facts, row, wording)):
        section = section_of(row, one)
        section.position = place
        _check_section(section)
        section.save_as(actor, action="draft_statement")
    return row


def _issuer(statement: Statement, departments: str) -> str:
    """Outside the municipality a 課 alone names nobody: the 実施機関 reports, and a notice says whose 課 it is."""
    if statement.kind in LEAK_REPORTS:
        return organ_name(form_items.sender(statement))
    if statement.kind == StatementKind.NOTICE:
        return municipality.current().qualified(departments)[:200]
    return departments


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
) -> Statement:
    """書類の編集: title, issuers, day, 文書番号 and seal (None: as they are), and the sections named in `words`.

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
    row.title, row.paper_day = title, paper_day
    row.issuer = form_items.signer(row) if follows_day else issuer
    row.number = row.number if number is None else number
    row.seal = row.seal if seal is None else seal
    if not row.receipt_number and has_letterhead(row):
        row.receipt_number = receipt_number_of(row.incident, actor, "edit_statement")
    row.full_clean()
    row.save_as(actor, action="edit_statement")
    for place, section in enumerate(sections_to_edit(row)):
        stored = (section.heading, section.text)
        given = words.get(section.key, stored)
        if section.pk is None or (stored, section.position) != (given, place):
            (section.heading, section.text), section.position = given, place
            section.full_clean()
            section.save_as(actor, action="edit_statement")
    return row


@transaction.atomic
def redraft_section(statement: Statement, *, key: str, actor: Actor) -> Statement:
    """事案の内容から再作成: the text of one section anew; what was typed there stays in the history.

    Raises NoLongerDraft, NoSuchSection, SectionRefused.
    """
    row = _locked(statement, actor, "redraft_section")
    section = row.sections.filter(is_removed=False, key=key).first()
    now = {one.key: one for one in drafted_now(row)}.get(key)
    if section is None or now is None:
        raise NoSuchSection
    row.check_lock(row.lock)  # whoever has the sheet open sees that it changed
    row.save_as(actor, action="redraft_section")
    section.text = section.drafted = now.text
    _check_section(section)
    section.save_as(actor, action="redraft_section")
    return row


@transaction.atomic
def issue_statement(
    statement: Statement,
    *,
    issued_on: date,
    lock: int,
    on: date,
    actor: Actor,
    allow_missing: bool = False,
    facts_checked: bool = False,
    records_telling: bool = False,
    means: str = "",
    persons: int | None = None,
) -> Statement:
    """書類の発出: the sheet as it stands is kept as PDF and never changes again; `on` is today.

    `facts_checked`: somebody has seen that facts changed since it was drafted. `records_telling`: the recipient of a
    速報, 確報 or 本人通知 was told on that day; `persons` of them by `means`. Raises NoLongerDraft, StaleEdit,
    WrongIssueDay, WrongPaperDay, NotOwed, NotJoinable, Incomplete, Unfilled, PartsMissing, NamesStaff, FactsChanged,
    HeadsUndecided, MissingGlyphs.
    """
    row = _locked(statement, actor, "issue_statement")
    row.check_lock(lock)
    known = known_day(row.incident)
    if issued_on > on or (known.start and issued_on < known.start):
        raise WrongIssueDay(known, on)
    require_owed(row.incident, row.kind, row.law)
    incidents = incidents_of(row)
    require_joinable(row.kind, incidents[1:])
    for incident in incidents:
        require_known(incident, row.paper_day)
    if row.paper_day > issued_on:
        raise WrongPaperDay(f"発出日（{format_date(issued_on)}）まで")
    require_fit(row)
    if refusal := undecided_heads(row, on):
        raise refusal
    if (behind := behind_the_facts(row)) and not facts_checked:
        raise FactsChanged(behind)
    if row.kind in DUTY_PAPERS:
        row.coverage = asdict(named_by(row, behind, persons))
    row.status, row.issued_on = StatementStatus.ISSUED, issued_on
    with imprint.using(author=organ_name(form_items.sender(row))):
        pdf = output.print_rows(sheets.get(code_of(row)), [row], today=issued_on, allow_missing=allow_missing)
    if row.key is None:
        row.file = files.store(f"{row.get_kind_display()}　{row.title}.pdf", pdf, actor=actor, purpose=STATEMENT)
    else:
        row.file = issued.keep_sealed(code_of(row), row, pdf, key=row.key, purpose=NOTICE, actor=actor)
    row.full_clean()
    if row.kind in LEAK_REPORTS:
        _note_report(row.incident, issued_on, actor)
    if records_telling and row.kind in RECIPIENTS:
        told = RECIPIENTS[row.kind] | {"told_on": PartialDate.of(issued_on), "persons": persons}
        number = "" if row.key else row.number  # the note is in clear
        told |= {"means": means or told["means"], "note": f"{row.get_kind_display()}　{number}".strip()}
        edit_tellings(row.incident, values=told, on=on, actor=actor)
    return row.save_as(actor, action="issue_statement")


@transaction.atomic
def drop_statement(statement: Statement, *, reason: str, actor: Actor) -> Statement:
    """書類の取りやめ: it stays with its reason. Raises NoLongerDraft, ReasonRequired."""
    row = _locked(statement, actor, "drop_statement")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["drop_statement"].label)
    row.status, row.drop_reason = StatementStatus.DROPPED, reason
    row.full_clean()
    return row.save_as(actor, action="drop_statement", reason=reason)


def _note_report(incident: Incident, day: date, actor: Actor) -> None:
    """区の外へ報告した日: the first day on which a 漏えい等報告 went out, where none before it is written down."""
    incident = Incident.objects.select_for_update().get(pk=incident.pk)
    if incident.reported_on.start is not None and incident.reported_on.start <= day:
        return
    incident.check_lock(incident.lock)  # whoever has the case open sees that it changed
    incident.reported_on = PartialDate.of(day)
    incident.full_clean()
    incident.save_as(actor, action="issue_statement")


def _check_section(section: StatementSection) -> None:
    try:
        section.full_clean()
    except ValidationError as refusal:
        raise SectionRefused(section, refusal) from refusal


def _locked(statement: Statement, actor: Actor, action: str) -> Statement:
    """The draft, held until the end of the transaction, with its case."""
    row = Statement.objects.select_for_update(of=("self",)).select_related("incident").get(pk=statement.pk)
    rules.require(actor, action, row.incident)
    if row.status != StatementStatus.DRAFT:
        raise NoLongerDraft(row)
    give_key(row)  # a draft of an earlier release is encrypted from now on
    return row
