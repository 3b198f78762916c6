"""事故の書類: drafted from the facts, edited, drafted anew, issued or dropped; what was issued never changes again."""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import NamedTuple
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model

from incidents.cases.services.numbering import receipt_number_of
from incidents.external_documents import drafts
from incidents.external_documents.composition import ANNOUNCED, announced_on, is_explanation_section
from incidents.follow_up_notices import follow_up_texts
from incidents.follow_up_notices.services import record_paper
from incidents.models import Incident, IncidentStatus, JointIncident, Statement, StatementKind, StatementSection
from incidents.models.statements import PROMPT_MARK, SEQUEL_MARK, WORDING_EDITION
from incidents.publication.services.postings import take_down_outdated
from incidents.publication.services.publishing import require_not_held
from incidents.rereading.services import require_reread
from incidents.statements import form_items
from incidents.statements.changes import changes_of, facts_day, head_facts
from incidents.statements.checks import (
    WrongPaperDay,
    behind_the_facts,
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
)
from incidents.statements.contacts import without_former_staff
from incidents.statements.files import NOTICE, STATEMENT
from incidents.statements.joint_releases import incidents_of
from incidents.statements.notice_keys import give_key
from incidents.statements.personal_name_check import require_no_names
from incidents.statements.recipients import notice_coverage
from incidents.statements.report_contacts import already_sent_options
from incidents.statements.sending_marks import was_already_sent
from incidents.statements.sheets import code_of
from incidents.statements.text_merge import refreshed_text
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.dispatches.services.locks import dispatch_for_draft, hold_number
from nerima_core.files import issued_pdfs
from nerima_core.files import services as files
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import ChangedFact, FactsChanged, changes
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.municipality import organ_name
from nerima_core.printing import document_info, output, sheets
from nerima_core.printing.letterhead import NO_SEAL

_COPIED = ("key", "heading", "style", "text", "drafted", "follow_up_on", "is_asked")


class Words(NamedTuple):
    """節の見出しと本文, as edited."""

    heading: str
    text: str


def compose_statement(
    incident: Incident, *, kind: str, law: str, paper_day: date, others: Iterable[Incident] = ()
) -> Statement:
    """Unsaved, with the title and issuer that the facts or the account give. Raises NoLayout, AccountNotReady."""
    row = Statement(incident=incident, kind=kind, law=law, paper_day=paper_day, has_particulars=True)
    row.wording_edition = WORDING_EDITION
    if law:
        head = {fact.name: fact.value for fact in head_facts(row)}
    else:
        row.account_version = drafts.version_for(incident, kind)
        head = drafts.title_and_issuer(row, drafts.subjects_of(row, [incident, *others]))
    row.title, row.issuer = head["title"], head["issuer"]
    if follow_up_texts.is_interim(row):
        row.title = follow_up_texts.sequel_title(row.title)
        row.is_interim_report = True
    if has_letterhead(row):
        row.seal, row.receipt_number = NO_SEAL, incident.receipt_number
    return row


@transaction.atomic
def draft_statement(
    incident: Incident,
    *,
    kind: str,
    law: str,
    paper_day: date,
    actor: Actor,
    others: Iterable[Incident] = (),
    is_voluntary: bool = False,
) -> Statement:
    """書類の下書き from the facts, in the layout of `paper_day`.

    `law`: of a leak report, one that asks for it or was reported under, unless it `is_voluntary`. `others`: further
    incidents that a press release announces. Raises DomainError, NotJoinable, WrongPaperDay, NoLayout.
    """
    rules.require(actor, "draft_statement", incident)
    given = {"incident": incident, "kind": kind, "law": law, "paper_day": paper_day}
    incidents = list(dict.fromkeys([incident, *others]))
    is_voluntary = require_owed(incident, kind, law, is_voluntary=is_voluntary)
    require_joinable(kind, incidents[1:])
    for one in incidents:
        rules.require(actor, "view_incident", one)
        require_known(one, paper_day)
    row = compose_statement(**given, others=incidents[1:])
    row.token = uuid4()
    row.is_voluntary = is_voluntary
    sections = sections_to_edit(row) if law else drafts.new_sections(row, drafts.subjects_of(row, incidents))
    if has_letterhead(row):
        row.receipt_number = receipt_number_of(incident, actor, "draft_statement")
    give_key(row)
    row.full_clean()
    row.save_as(actor, action="draft_statement")
    for other in incidents[1:]:
        joint = JointIncident(statement=row, incident=other, account_version=drafts.version_for(other, kind))
        joint.save_as(actor, action="draft_statement")
    for place, section in enumerate(sections):
        section.statement = row  # it has its key only now
        section.position = place
        save_section(section, actor, "draft_statement")
    approvals.store_fact_snapshot(row.PAPER_KIND, row, actor=actor, action="draft_statement")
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
    Raises NoLongerDraft, WrongPaperDay, DomainError (a day whose layout has other sections), StaleEdit.
    """
    row = locked_draft(statement, actor, "edit_statement")
    row.check_lock(lock)
    _require_account_kept(row, title, words)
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
    redate(row, actor, "edit_statement")
    approvals.void(Statement.PAPER_KIND, row, actor=actor, action="edit_statement")
    hold_number(kinds.get(row.PAPER_KIND), row, actor, "edit_statement")
    if is_current:  # the issuer of the new day is no changed fact
        approvals.store_fact_snapshot(row.PAPER_KIND, row, actor=actor, action="edit_statement")
    return row


def _require_account_kept(row: Statement, title: str, words: Mapping[str, Words]) -> None:
    """A name that is taken out of a release must be gone from the public page too, so only a letter rewords a part."""
    if row.law or row.kind == StatementKind.NOTICE:
        return
    parts = [
        section
        for section in drafts.active_sections(row)
        if is_explanation_section(section.key) and section.key in words
    ]
    if title != row.title or any(words[section.key].text != section.text for section in parts):
        raise DomainError("この書類では、対外説明の文は言い換えられません。対外説明を改めて、確定してください。")


def redate(row: Statement, actor: Actor, action: str) -> None:
    """A release repeats its date in a section."""
    for section in row.sections.filter(key=ANNOUNCED, is_removed=False):
        if section.text == section.drafted != (day := announced_on(row.paper_day)):
            section.store_as(actor, action=action, text=day, drafted=day)


def take_versions(row: Statement, actor: Actor, action: str) -> None:
    """Let an outward draft name the present versions. The caller saves `row`. Raises AccountNotReady."""
    row.account_version = drafts.version_for(row.incident, row.kind)
    for joint in row.joint.select_related("incident"):
        if (version := drafts.version_for(joint.incident, row.kind)).pk != joint.account_version_id:
            joint.store_as(actor, action=action, account_version=version)


@transaction.atomic
def refresh_statement(statement: Statement, *, on: date, actor: Actor) -> Statement:
    """`refresh_dispatch`, also for a draft of an earlier release, which has no Dispatch. Raises NoLongerDraft."""
    row = locked_draft(statement, actor, "redraft_section")
    if not _dispatch(row).pk:
        approvals.store_fact_snapshot(row.PAPER_KIND, row, actor=actor, action="refresh_dispatch")
    approvals.refresh_dispatch(_dispatch(row), on=on, actor=actor)
    return locked_draft(row, actor, "redraft_section")


def take_facts(statement: Statement, actor: Actor) -> None:
    """For `refresh_dispatch`, of a report. Raises NoLongerDraft, DomainError."""
    row = locked_draft(statement, actor, "redraft_section")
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
    for section in behind_the_facts(row):
        now = vars(section)["now"]
        section.text, section.drafted = refreshed_text(section, now), now
        save_section(section, actor, "refresh_dispatch")


def set_day(row: Statement, day: date) -> None:
    """For `issuance.issue`; unsaved. Raises DomainError, also where the facts of `day` are others."""
    require_same_sections(row, day)
    if found := _changes(row, day):
        raise FactsChanged(found, f"「編集」で、書類の日付を{format_date(day)}に改めてください。")
    row.paper_day = day


def _dispatch(row: Statement) -> Dispatch:
    return dispatch_for_draft(kinds.get(row.PAPER_KIND), row)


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
    particulars: IssueDetails = NO_ISSUE_DETAILS,
    reach: str = "",
    publishes: bool = False,
    posts: bool = False,
    names_checked: bool = False,
) -> Statement:
    """書類の発出: the sheet as it stands is kept as PDF and never changes again; `on` is today.

    `records_telling`: the recipient of a 速報, 確報 or 本人通知 is listed once it is sent. A 本人通知 goes to `persons`
    of the group `reach`. Raises NoLongerDraft, StaleEdit, WrongPaperDay, DomainError, NotJoinable, Unfilled,
    NamesStaff, LooksLikeName, OutdatedTexts, AccountNotReady, FactsChanged, NotApproved, MissingGlyphs,
    and ValidationError for an impossible day or more `persons` than the group has.
    """
    row = locked_draft(statement, actor, "issue_statement")
    row.check_lock(lock)
    _require_fit(row, on, names_checked=names_checked, is_new=particulars.sent_on is None)
    if particulars.sent_on is None:
        require_reread(row)
    if row.account_version_id and not was_already_sent(row, _dispatch(row)):  # a later version may read the same
        take_versions(row, actor, "issue_statement")
    _require_nothing_later(row, particulars.sent_on, on)
    if row.kind == StatementKind.NOTICE:
        row.coverage = notice_coverage(row, persons, reach)
    issued_on = particulars.sent_on or on
    departure = already_sent_options(row, particulars)
    with issuance.issue(row.PAPER_KIND, row, on=on, actor=actor, particulars=particulars) as dispatch:
        dispatch.options = {"records_telling": records_telling, "persons": persons, **departure}
        if publishes:  # its sending then records the day of publication too
            dispatch.options["publishes"] = True
        if posts:  # its sending then puts it on the public page
            dispatch.options["posts"] = True
        redate(row, actor, "issue_statement")
        for section in (part for part in row.sections.all() if part.is_left_out and not part.is_removed):
            section.store_as(actor, action="issue_statement", is_removed=True)
        row.status, row.issued_on = PaperStatus.ISSUED, issued_on
        with document_info.using(author=organ_name(form_items.sender(row))):
            pdf = output.print_rows(sheets.get(code_of(row)), [row], today=issued_on, allow_missing=allow_missing)
        if row.key is None:
            row.file = files.store(f"{row.outside_name}.pdf", pdf, actor=actor, purpose=STATEMENT)
        else:
            row.file = issued_pdfs.keep_encrypted(code_of(row), row, pdf, key=row.key, purpose=NOTICE, actor=actor)
        row.store_as(actor, action="issue_statement")
        record_paper(row, actor=actor)
    if dispatch.replaces:
        take_down_outdated(Statement.objects.filter(pk=dispatch.replaces.row), reason="書類の訂正", actor=actor)
    return row


def _require_nothing_later(row: Statement, left_on: date | None, on: date) -> None:
    """Refuse a text that tells what happened after the paper left. `set_day` does so for a draft of another date."""
    if left_on == row.paper_day != on and (found := _changes(row, row.paper_day)):
        raise FactsChanged(found)


def require_ready(statement: Statement, on: date, actor: Actor) -> None:
    """Raise as `issue_statement` would today, or on the later day that the paper bears. Names are confirmed then."""
    day = max(on, statement.paper_day)
    row = locked_draft(statement, actor, "issue_statement")
    _require_fit(row, day, names_checked=True, is_new=True)
    if not was_already_sent(row, _dispatch(row)):
        require_reread(row)


def _require_fit(row: Statement, on: date, *, names_checked: bool, is_new: bool) -> None:
    """A paper that has left already is recorded even while the account is 要見直し."""
    require_not_held(row)
    row.is_voluntary = require_owed(row.incident, row.kind, row.law, is_voluntary=row.is_voluntary)
    incidents = incidents_of(row)
    require_joinable(row.kind, incidents[1:])
    for incident in incidents:
        require_known(incident, row.paper_day)
    if row.paper_day > on:
        raise WrongPaperDay(f"発出日（{format_date(on)}）まで")
    if is_new and not row.law:
        drafts.require_current(row)
    require_fit(row)
    require_no_names(row, names_checked=names_checked)
    if refusal := undecided_heads(row, on):
        raise DomainError(refusal)
    if found := _changes(row, facts_day(row, _dispatch(row))):
        raise FactsChanged(found)
    if row.law:
        require_same_figures(row)


@transaction.atomic
def drop_statement(statement: Statement, *, reason: str, actor: Actor) -> Statement:
    """書類の取りやめ: it stays with its reason. Raises NoLongerDraft, ReasonRequired."""
    row = locked_draft(statement, actor, "drop_statement")
    return issuance.drop(row, actor=actor, action="drop_statement", reason=reason)


def begin_correction(old: Statement, on: date, actor: Actor) -> Statement:
    """A paper of today like `old`, without sections. Raises DomainError."""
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
    return row


def draft_correction(old: Statement, sentence: str, on: date, actor: Actor) -> Statement:
    """For `correct_dispatch`: a report with the words of `old`."""
    row = begin_correction(old, on, actor)
    opening = [StatementSection(key=drafts.REPLACES, text=sentence)]
    opening += [section_of(row, section) for section in later_sections(follow_up_texts.sequel_text(row, old.incident))]
    copied = old.sections.filter(is_removed=False).exclude(key__in=[section.key for section in opening])
    for place, section in enumerate([*opening, *copied]):
        words = {name: getattr(section, name) for name in _COPIED}
        if section.key == "contact":
            words["text"] = without_former_staff(section.text)
        StatementSection(statement=row, position=place, **words).save_as(actor, action="draft_statement")
    inherit_facts(Statement.PAPER_KIND, old, row, actor)
    return row


def inherit_facts(kind: str, old: Model, new: Model, actor: Actor) -> None:
    """A correction has the words of `old`, so it is made from what that was made from."""
    approvals.store_fact_snapshot(kind, new, actor=actor, action="correct_dispatch")
    dispatch, before = dispatch_for_draft(kinds.get(kind), new), Dispatch.objects.of(kind, old.pk).first()
    if before and before.made_from and before.key_id == dispatch.key_id:
        dispatch.made_from = before.made_from
        dispatch.save_as(actor, action="correct_dispatch")


def save_section(section: StatementSection, actor: Actor, action: str) -> None:
    """Raises DomainError."""
    try:
        section.full_clean()
    except ValidationError as refusal:
        raise DomainError(f"「{section}」を作成できません。{''.join(refusal.messages)}") from refusal
    section.save_as(actor, action=action)


def locked_draft(statement: Statement, actor: Actor, action: str) -> Statement:
    """The draft, held until the end of the transaction, with its case."""
    row = Statement.objects.select_for_update(of=("self",)).select_related("incident").get(pk=statement.pk)
    rules.require(actor, action, row.incident)
    issuance.require_draft(row)
    give_key(row)  # a draft of an earlier release is encrypted from now on
    return row
