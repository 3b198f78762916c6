"""Decides which questions each sheet of a proposal is asked, and on which page a draft resumes."""

from collections.abc import Callable, Sequence

from django.db.models import TextField
from django.urls import reverse

from nerima_core.organization.models import User
from registry.records.interview import stored_answers
from registry.records.interview.linked_contracts import may_end_a_linkage
from registry.records.interview.question_definitions import Question, page_url, questions, questions_of
from registry.records.models import Proposal, RecordVersion
from registry.records.planning.recipient_lists import may_be_repeated
from registry.records.proposals.progress import hand_on_url
from registry.records.review.checks import RULES
from registry.records.review.checks.procedures import kinds_required_by_choices
from registry.records.review.checks.reading import Reading
from registry.records.review.services.completeness import missing_fields
from registry.records.sheets import sharing
from registry.records.sheets.inherited_values import corresponding_value
from registry.records.sheets.kinds import OUTSOURCING, is_judged_by_act, kind_of
from registry.records.sheets.kinds.base import is_empty


def found_by(rule: str, record: RecordVersion) -> tuple[str, ...]:
    """Run the check with the code `rule` on this sheet alone, and return the items or places that it finds."""
    finding = RULES[rule].find(Reading(record.proposal, [record], []))
    return finding.parts if finding else ()


_CONDITIONS: dict[str, Callable[[RecordVersion], bool]] = {
    "change": lambda record: record.is_change,
    "cloud": lambda record: questions()["cloud"].answer(record) == ["yes"],
    "duty": lambda record: record.is_change or kind_of(record) is OUTSOURCING,
    "fixed_term": may_be_repeated,
    "open_term": lambda record: not (getattr(record, "period_to", None) or getattr(record, "contract_to", None)),
    "ordinance": lambda record: not is_judged_by_act(record) or bool(getattr(record, "criterion_type", None)),
    "second_record": lambda record: bool(record.distinction),  # a finding links to the empty field
    "sensitive": lambda record: record.sensitive_data == "yes",
    "undecided": lambda record: bool(found_by("K12", record)),
}


def applies(question: Question, record: RecordVersion, records: Sequence[RecordVersion]) -> bool:
    """Return whether the question is asked on this record. `records` are the proposal's sheets.

    An answered question stays visible, and can be changed, even if its condition is no longer met.
    """
    if not question.when or question.answer(record) not in ([], [stored_answers.LEFT_OPEN]):
        return True
    if question.when == "sheet":  # asked only to find out whether another sheet is needed
        return question.may_require_another_sheet(records)
    if question.when == "linked_contract":
        return may_end_a_linkage(record, records)
    return _CONDITIONS[question.when](record)


def _is_alike(record: RecordVersion, earlier: RecordVersion, question: Question) -> bool:
    """Return whether two records of the same kind in a proposal may share an answer to the question.

    They must be for different activities and name the same other party, such as the contractor. If the answer replaces
    a one-line field, they must agree in that field too.
    """
    target = question.target(record)
    # A choice replaces a one-line field whole, whereas a long text keeps its other lines.
    replaced = [target] if target and not isinstance(record._meta.get_field(target), TextField) else []
    names = [*kind_of(record).counterpart, *replaced]
    return sharing.are_of_two_activities(record, earlier) and not sharing.differing_fields(record, earlier, names)


def shares_answer(record: RecordVersion, earlier: RecordVersion, question: Question) -> bool:
    """Return whether two sheets share one answer to the question.

    They do if both are asked it, they concern the same partner, and their answers agree so far. Sheets of one kind must
    also pass `_is_alike`. For the question on the activity, sheets of different kinds may have different partners.
    """
    # The workflow stands on no page of questions, and is shared within one kind only.
    is_flow = question.key == "flow" and type(record) is type(earlier) and not (record.is_end or earlier.is_end)
    if not is_flow and not all(
        question in questions_of(sheet) and applies(question, sheet, ()) for sheet in (record, earlier)
    ):
        return False
    if type(record) is type(earlier) and not _is_alike(record, earlier, question):
        return False
    partners = {one.partner_name for one in (record, earlier) if hasattr(one, "partner_name")}
    if len(partners) > 1 and question.key != "business":
        return False
    said = [(getattr(record, name), corresponding_value(earlier, record, name)) for name in question.names(record)]
    is_same = all(other is None or own == other or (is_empty(own) and is_empty(other)) for own, other in said)
    return is_same and question.answer(record) == question.answer(earlier)


def _is_implied(question: Question, record: RecordVersion, earlier: Sequence[RecordVersion]) -> bool:
    """Return whether the record's answer is already implied by the earlier record that required this one.

    For example, the outsourcing record that is added for a computer link to a cloud service gets its data over that
    link.
    """
    for caller in earlier:
        implied = [code for code, choice in question.choices.items() if choice.calls_for == kind_of(caller).code]
        if implied and question.answer(record) == implied and kind_of(record) in kinds_required_by_choices(caller):
            return True
    return False


def _is_answered_by(record: RecordVersion, earlier: RecordVersion, question: Question) -> bool:
    """Return whether the `earlier` sheet fully answers the question for `record`.

    A partial answer is not enough: a contract takes its first day from a linkage, but is still asked for its last.
    """
    if question.when == "cloud" and not applies(question, record, ()):  # it can only open under its parent question
        return _is_answered_by(record, earlier, questions()["cloud"])
    if not shares_answer(record, earlier, question):
        return False
    if type(record) is type(earlier):
        return True
    main = [field.name for field in question.sheet_fields(record) if not field.is_folded]
    return all(corresponding_value(earlier, record, name) is not None for name in main)


def sheets_sharing_answers(
    record: RecordVersion,
    questions: Sequence[Question],
    records: Sequence[RecordVersion],
    *,
    fills_earlier: bool = False,
) -> dict[RecordVersion, list[Question]]:
    """Return a dict from each other sheet that shares answers with `record` to the `questions` that it shares.

    Only later sheets count, unless `fills_earlier` is set.
    """
    others = [other for other in records if other != record and (fills_earlier or other.position > record.position)]
    shared = {other: [question for question in questions if shares_answer(other, record, question)] for other in others}
    return {one: its for one, its in shared.items() if its}


def questions_left(record: RecordVersion, records: Sequence[RecordVersion]) -> list[Question]:
    """Return the applicable questions for the record's page that no earlier sheet answers.

    Follow-up questions that an answer on the page may still reveal are included.
    """
    earlier = [other for other in records if other.position < record.position]
    makes_file = questions()["makes_file"]
    of_proposal = [makes_file] if not earlier and (record.pk is None or makes_file.answer(record)) else []
    return of_proposal + [
        question
        for question in questions_of(record)
        if (question.opens or applies(question, record, records))
        and not any(_is_answered_by(record, other, question) for other in earlier)
        and not _is_implied(question, record, earlier)
    ]


def _has_open_questions(record: RecordVersion, records: Sequence[RecordVersion]) -> bool:
    missing = set(missing_fields(record))
    if record.position == 1 and record.answers.get("makes_file") == [stored_answers.LEFT_OPEN]:
        return True
    return any(
        missing.intersection(question.names(record)) or (question.choices and not question.answer(record))
        for question in questions_left(record, records)
        if applies(question, record, records) and not question.may_stay_blank(records)
    )


def first_unfinished_sheet(among: Sequence[RecordVersion], records: Sequence[RecordVersion]) -> RecordVersion | None:
    """Return the first record in `among` whose questionnaire has unanswered questions, or None.

    Amendments of existing records are skipped, because they are edited on the form and not through the questionnaire.
    """
    return next((record for record in among if not record.is_change and _has_open_questions(record, records)), None)


def resume_url(user: User, proposal: Proposal) -> str:
    """Return the URL at which to resume a draft: its first page with open questions, else its answer review.

    A returned draft skips the questions, and one without sheets opens at the page for adding one. A user who can
    neither edit it nor request approval gets the proposal's page instead of the review (回答の確認).
    """
    records = proposal.records()
    if not records:
        return reverse("add_record", args=[proposal.pk])
    awaited = None if proposal.return_reason else first_unfinished_sheet(records, records)
    return page_url(awaited) if awaited else hand_on_url(user, proposal, records)
