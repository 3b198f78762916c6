"""Saves a page of the interview through `edit_record`."""

from collections.abc import Iterator, Mapping, Sequence
from copy import copy

from django.db import transaction
from django.db.models import TextField

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import Actor
from nerima_core.organization.locks import lock_and_authorize
from registry.records.interview import question_definitions, stored_answers
from registry.records.interview.forms import PageArguments
from registry.records.interview.linked_contracts import linkages_beside
from registry.records.interview.question_definitions import Question, in_written_order, questions_of
from registry.records.interview.shared_answers import contracts_beside
from registry.records.interview.steps import sheets_sharing_answers
from registry.records.models import LinkageVersion, OutsourcingVersion, PaperSection, Proposal, RecordVersion
from registry.records.planning.procedures import Plan
from registry.records.planning.services.planning import start_proposal
from registry.records.proposals.services import drafting
from registry.records.proposals.services.locks import lock_proposal
from registry.records.proposals.services.titles import suggested_title
from registry.records.review.checks.procedures import is_missing, kinds_required_by_choices, required_kinds
from registry.records.sheets import sharing
from registry.records.sheets.contract_titles import contract_title
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.handled_items import with_received, without_received
from registry.records.sheets.inherited_values import carried_values, corresponding_value
from registry.records.sheets.kinds import RecordKind, kind_of

Answers = Mapping[Question, list[str]]
UNTITLED = "（件名未入力）"


@transaction.atomic
def start_interview(plan: Plan, *, title: str, page: PageArguments, actor: Actor) -> Proposal:
    """Create a draft proposal from the plan, and save the answers for its first sheet."""
    proposal = start_proposal(plan, title=title, actor=actor)
    first = proposal.records()[0]
    answer_page(first, page=page | {"lock": first.lock}, actor=actor)
    proposal.refresh_from_db()
    return proposal


@transaction.atomic
def answer_page(record: RecordVersion, *, page: PageArguments, actor: Actor) -> list[str]:
    """Save a whole interview page with `answer_questions`, and return that function's results.

    Follow-up questions are saved in a second pass, because which sheets share them depends on the saved answers.
    """
    called = {question: answer for question, answer in page["answers"].items() if question.opens}
    first = page.copy()
    first["questions"] = [question for question in page["questions"] if question not in called]
    first["answers"] = {question: answer for question, answer in page["answers"].items() if question not in called}
    remaining = answer_questions(record, **first, actor=actor)
    if called:
        remaining += answer_questions(
            record, questions=list(called), values={}, answers=called, lock=None, actor=actor, alone=page["alone"]
        )
    _update_proposal(lock_proposal(record.proposal), page["answers"], actor)
    return remaining


def _update_proposal(proposal: Proposal, answers: Answers, actor: Actor) -> None:
    """Give an untitled proposal a title once its sheets suggest one, and record whether it creates a new personal data
    file.
    """
    if proposal.title == UNTITLED and (title := suggested_title(proposal.records())):
        proposal.store_as(actor, action="edit_proposal", title=title, lock=proposal.lock + 1)
    answer = answers.get(question_definitions.questions()["makes_file"])
    if answer and (answer == ["yes"]) != ("file" in proposal.further_procedures):
        procedures = sorted(set(proposal.further_procedures) ^ {"file"})
        proposal.store_as(actor, action="edit_proposal", further_procedures=procedures)


@transaction.atomic
def add_missing_sheet(proposal: Proposal, *, kind: RecordKind, actor: Actor) -> RecordVersion:
    """Add a sheet of `kind` to the proposal, prefilled from the sheet that requires it, if any.

    If the proposal already has a sheet of that kind, other than an end (終了), return it instead.
    """
    records = [one for one in lock_and_authorize(proposal, actor, "add_record").records() if not one.is_end]
    if added := next((one for one in records if kind_of(one) is kind), None):
        return added
    (record,) = drafting.add_records(proposal, kind=kind, activities=[], actor=actor)
    if not (source := next((one for one in records if kind in required_kinds(one)), None)):
        return record
    values = {"subject": contract_title(proposal.title)} | carried_values(record, source)
    values |= {name: getattr(source, name) for name in ("activity", "department_name", "responsible", *CATEGORIES)}
    if isinstance(source, OutsourcingVersion) and (last_day := _common_last_day(source)):
        values["linked_until"] = last_day
    answers = {}
    for question in questions_of(record):
        if not (question.when or question in questions_of(source)):
            beside = kind_of(source).code  # preselect the choice that implies the source's kind of sheet
            answers[question] = [code for code, one in question.choices.items() if one.calls_for == beside]
    for question in in_written_order(source, questions_of(source)):
        if question in questions_of(record):
            answers[question] = question.answer(source)
    return _save(record, values, answers, record.lock, actor)


@transaction.atomic
def answer_questions(
    record: RecordVersion,
    *,
    questions: Sequence[Question],
    values: Mapping[str, object],
    answers: Answers,
    lock: int | None,
    actor: Actor,
    alone: Sequence[Question] = (),
    fills_earlier: bool = False,
    partner_change: str = "",
) -> list[str]:
    """Save fields and choices on the record, and on the later sheets that share a question.

    Raises as `edit_record` does.

    A `lock` of None skips the check for a stale edit. `alone` lists the questions that change no other sheet. With
    `fills_earlier`, earlier sheets are updated too. A newly selected choice adds the sheet that it requires, if that is
    missing.

    Returns the labels of changed questions whose old sentence may remain, reworded by hand or in a paper (資料).
    """
    records = lock_proposal(record.proposal).records()
    before = next((one for one in records if one == record), record)
    shared = [question for question in questions if question not in alone]
    following = sheets_sharing_answers(before, shared, records, fills_earlier=fills_earlier)
    saved = _save(before, values, answers, before.lock if lock is None else lock, actor, partner_change)
    current = list(records)
    for other, its_questions in following.items():
        if type(other) is type(saved) and not sharing.shares_counterpart(saved, other):
            continue  # this save gave the two sheets different counterparts
        carried = _shared_values(before, saved, other, its_questions)
        chosen = {question: answer for question, answer in answers.items() if question in its_questions}
        current[records.index(other)] = _save(other, carried, chosen, other.lock, actor, partner_change)
    passed_on = copy(saved)  # the saved sheet without the answers in `alone`
    for question in alone:
        for name in question.names(saved):
            setattr(passed_on, name, getattr(before, name))
    if isinstance(before, LinkageVersion) and isinstance(passed_on, LinkageVersion):
        _share_received_items(before, passed_on, current, actor)
    if isinstance(before, OutsourcingVersion) and isinstance(passed_on, OutsourcingVersion):
        _share_last_day(before, passed_on, current, actor)
    for kind in kinds_required_by_choices(saved):
        if kind not in kinds_required_by_choices(before) or any(
            _new_values_for_blanks(kind, before, passed_on, current)
        ):
            _add_or_fill_required_sheet(kind, before, passed_on, actor)
    return [one.label for one, answer in answers.items() if _old_sentence_may_remain(before, one, answer)]


def _shared_values(
    before: RecordVersion, saved: RecordVersion, other: RecordVersion, questions: Sequence[Question]
) -> dict[str, object]:
    names = [name for question in questions for name in question.names(other)]
    if type(other) is type(before):  # a text that was equal stays equal when it is reworded
        texts = filter(None, (question.target(other) for question in questions))
        names += [name for name in texts if getattr(other, name) == getattr(before, name)]
    carried = {name: corresponding_value(saved, other, name) for name in names}
    link = {"activity": saved.activity} if "activity_name" in names else {}
    return {name: value for name, value in carried.items() if value is not None} | link


def _share_last_day(
    before: OutsourcingVersion, saved: OutsourcingVersion, records: Sequence[RecordVersion], actor: Actor
) -> None:
    """Copy an outsourcing contract's last day to the records of its computer links (電算結合).

    That applies while the clerk's answer is that they end together; otherwise the copied day is cleared. A different
    day that a link already has is kept.
    """
    old_day = _common_last_day(before)
    new_day = _common_last_day(saved)
    if old_day == new_day:
        return
    for linkage in linkages_beside(saved, records):
        if linkage.linked_until.is_blank or linkage.linked_until == old_day:
            _save(linkage, {"linked_until": new_day or ""}, {}, linkage.lock, actor)


def _common_last_day(contract: OutsourcingVersion) -> PartialDate | None:
    return contract.period_to if contract.answers.get("linkage_end") == ["with_contract"] else None


def _share_received_items(
    before: LinkageVersion, saved: LinkageVersion, records: Sequence[RecordVersion], actor: Actor
) -> None:
    """Add the data items received over a computer link (電算結合) to the outsourcing record for the same service."""
    if saved.received_items == before.received_items:
        return
    for other in contracts_beside(saved, records):
        items = without_received(other.items, before)
        if items != before.provided_items:  # remove nothing from a list that the clerk wrote separately
            items = other.items
        _save(other, {"items": with_received(items, saved)}, {}, other.lock, actor)


def _add_or_fill_required_sheet(kind: RecordKind, before: RecordVersion, saved: RecordVersion, actor: Actor) -> None:
    """Add to the proposal the record of `kind` that an answer on `saved` newly requires, or else fill in its blanks.

    The record is added only when the choice is first made, so that the clerk can remove it. Filling its blanks from the
    new answers avoids asking the same things again in other words.
    """
    records = saved.proposal.records()
    if kind not in kinds_required_by_choices(before) and is_missing(kind, saved, records):
        add_missing_sheet(saved.proposal, kind=kind, actor=actor)
    else:
        for other, values in _new_values_for_blanks(kind, before, saved, records):
            _save(other, values, {}, other.lock, actor)


def _new_values_for_blanks(
    kind: RecordKind, before: RecordVersion, saved: RecordVersion, records: Sequence[RecordVersion]
) -> Iterator[tuple[RecordVersion, dict[str, object]]]:
    """Yield each new record of `kind` that follows `saved` in its proposal, with values for its blank fields.

    The values are those that `saved` provides and its earlier state `before` did not. A record with none is skipped.
    """
    for other in records[records.index(saved) + 1 :]:
        if kind_of(other) is kind and not other.is_change:
            known = _values_for_blanks(other, before)
            values = {
                name: value for name, value in _values_for_blanks(other, saved).items() if value != known.get(name)
            }
            if values:
                yield other, values


def _values_for_blanks(record: RecordVersion, source: RecordVersion) -> dict[str, object]:
    values = carried_values(record, source)
    if getattr(record, "partner_name", "") == getattr(source, "partner_name", ""):
        values |= {name: getattr(source, name) for name in CATEGORIES if not getattr(record, name)}
    return values


def _save(
    record: RecordVersion,
    values: Mapping[str, object],
    answers: Answers,
    lock: int,
    actor: Actor,
    partner_change: str = "",
) -> RecordVersion:
    values = dict(values)
    restriction = question_definitions.questions()[
        "restriction"
    ]  # its sentence refers to the other sentences, so it stays last
    closing = restriction.written_on(record)
    for question, answer in answers.items():
        if (name := question.target(record)) and answer != question.answer(record):
            text = str(values.get(name, getattr(record, name)))
            takes_lines = isinstance(record._meta.get_field(name), TextField)
            old = question.written_on(record)
            new = question.sentences(answer)
            values[name] = _replace_sentences(text, old, new, closing) if takes_lines or not new else "、".join(new)
    given = stored_answers.read(record.answers) | {question.key: answer for question, answer in answers.items()}
    given = {key: answer for key, answer in given.items() if answer}
    return drafting.edit_record(
        copy(record), values=values, answers=given, lock=lock, actor=actor, partner_change=partner_change
    )


def _replace_sentences(text: str, old: Sequence[str], new: Sequence[str], closing: Sequence[str]) -> str:
    """Return `text` with the `old` sentences replaced by the `new` ones, keeping every other line.

    If no old sentence is present, the new ones go before the `closing` sentences, or at the end.
    """
    lines = text.splitlines()
    places = [number for known in (old, closing) for number, line in enumerate(lines) if line in known]
    at = next(iter(places), len(lines))
    kept = [line for line in lines if line in new or line not in old]
    return "\n".join([*kept[:at], *(one for one in new if one not in kept and one not in old), *kept[at:]])


def _old_sentence_may_remain(record: RecordVersion, question: Question, answer: Sequence[str]) -> bool:
    dropped = {*question.written_on(record)} - {*question.sentences(answer)}
    if not (dropped and (name := question.target(record))):
        return False
    sections = PaperSection.objects.filter(paper__in=record.proposal.papers.in_use())
    is_reworded = not dropped <= {*getattr(record, name).splitlines()}
    return is_reworded or any(sections.filter(text__contains=one).exists() for one in dropped)
