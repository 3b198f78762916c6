"""Prefills a new sheet's questions from one of the department's earlier sheets (以前の案件から写す)."""

from collections.abc import Sequence
from copy import copy

from django.db.models import Q, QuerySet, TextField
from django.utils import timezone

from nerima_core.common.fields import PartialDateField
from nerima_core.organization import rules
from nerima_core.organization.models import Department, User
from registry.records.interview import stored_answers
from registry.records.interview.question_definitions import Question, questions_of
from registry.records.models import RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.replacements import partner_fields
from registry.records.sheets.data_categories import FIELDS as CATEGORIES
from registry.records.sheets.kinds import RecordKind, kind_of
from registry.records.sheets.kinds.base import is_empty
from registry.records.states import Status

# Never copied, and neither are dates. The department's name and head must be the current ones.
_NEVER_COPIED = {"continuing_clause", "distinction", "volume", "persons", *CATEGORIES, "department_name", "responsible"}
_LINKS = {"business": "activity", "provider": "providing_activity"}


def sources(user: User, kind: RecordKind) -> QuerySet[RecordVersion]:
    """Return the records of the user's departments from which a new record's answers can be copied.

    Drafts and imported records are included.
    """
    own = rules.permitted(Department.objects.as_of(timezone.localdate()), user, "create_proposal")
    sheets = kind.model.objects.filter(ends_on=None).exclude(status=Status.WITHDRAWN)
    is_own = Q(proposal__department__in=own) | Q(kind.model.owned_by(own.values_list("pk", flat=True)))
    found: QuerySet[RecordVersion] = rules.permitted(sheets.filter(is_own), user, kind.view_page)
    return found


def source_for_added_partner(user: User, kind: RecordKind, pk: int | None) -> RecordVersion | None:
    """Return the record `pk` with its partner name blanked in memory, to prefill a record for another outside party.

    Returns None if there is no such record in the user's departments.
    """
    source = sources(user, kind).filter(pk=pk).first() if pk else None
    if isinstance(source, WithPartner):
        source.partner_name = ""
    return source


def prefilled_from(
    record: RecordVersion, source: RecordVersion, questions: Sequence[Question]
) -> tuple[RecordVersion, list[str]]:
    """Return an unsaved copy of `record` prefilled from `source`, and the names of the form fields that were filled."""
    record = copy(record)
    record.answers = stored_answers.read(record.answers)
    copied = []
    for question in questions:
        names = [name for name in question.names(record) if _is_copied(source, name)]
        for name in names:
            setattr(record, name, getattr(source, name))
        if question.key in _LINKS:
            setattr(record, _LINKS[question.key], getattr(source, _LINKS[question.key]))
        if not question.answer(record) and (answer := _reusable_answer(question, source)):
            record.answers[question.key] = answer
            names.append(question.key)
        copied += names
    for name in {question.target(record) for question in questions} - {""}:
        if isinstance(record._meta.get_field(name), TextField) and (own := _user_written_lines(source, name)):
            setattr(record, name, "\n".join(dict.fromkeys([*getattr(record, name).splitlines(), *own])))
            copied.append(name)
    return record, copied


def _is_copied(source: RecordVersion, name: str) -> bool:
    """Return whether the field `name` is copied when a new record is prefilled from the earlier record `source`.

    Dates, blanks, the fields in `_NEVER_COPIED` and facts about the outside party other than its name are not. Those
    facts would remain if another name were entered, and a registered party supplies its own address.
    """
    if name in partner_fields(kind_of(source)):
        return False
    is_day = isinstance(source._meta.get_field(name), PartialDateField)
    return not (is_day or name in _NEVER_COPIED or is_empty(getattr(source, name)))


def _reusable_answer(question: Question, source: RecordVersion) -> list[str]:
    """Return the answer codes to copy from the earlier record `source`, or [] if the question must be answered again.

    An answer is not copied if a user reworded the sentence that it generated, because the reworded text is copied
    instead.
    """
    if question.per_filing or question.opens or question.key in _NEVER_COPIED:
        return []
    answer = [code for code in question.answer(source) if code not in stored_answers.UNKNOWN]
    text = getattr(source, question.target(source), None)
    is_reworded = text is not None and not all(sentence in text for sentence in question.sentences(answer))
    return [] if is_reworded else answer


def _user_written_lines(source: RecordVersion, name: str) -> list[str]:
    """Return the lines of a record's text field that a user wrote, without those generated from
    questionnaire answers.
    """
    written = {line for question in questions_of(source) for line in question.written_on(source)}
    return [line for line in getattr(source, name).splitlines() if line not in written]
