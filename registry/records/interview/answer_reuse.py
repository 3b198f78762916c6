"""以前の案件から写す: what an earlier sheet of the department answers on a new sheet's page."""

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

# With the days. The department and its head are those of today.
_ASKED_ANEW = {"continuing_clause", "volume", "persons", *CATEGORIES, "department_name", "responsible"}
_LINKS = {"business": "activity", "provider": "providing_activity"}


def sources(user: User, kind: RecordKind) -> QuerySet[RecordVersion]:
    """Return the sheets of the user's departments, drafts and imported ones too."""
    own = rules.permitted(Department.objects.as_of(timezone.localdate()), user, "create_proposal")
    sheets = kind.model.objects.filter(ends_on=None).exclude(status=Status.WITHDRAWN)
    is_own = Q(proposal__department__in=own) | Q(kind.model.owned_by(own.values_list("pk", flat=True)))
    found: QuerySet[RecordVersion] = rules.permitted(sheets.filter(is_own), user, kind.view_page)
    return found


def source_for_added_partner(user: User, kind: RecordKind, pk: int | None) -> RecordVersion | None:
    """Return the sheet `pk` without its partner's name, as the source of a sheet for a further partner."""
    source = sources(user, kind).filter(pk=pk).first() if pk else None
    if isinstance(source, WithPartner):
        source.partner_name = ""
    return source


def with_copy(
    record: RecordVersion, source: RecordVersion, questions: Sequence[Question]
) -> tuple[RecordVersion, list[str]]:
    """Return `record`, unsaved, with the answers of `source`, and the names of the form's fields that took one."""
    record = copy(record)
    record.answers = stored_answers.read(record.answers)
    copied = []
    for question in questions:
        names = [name for name in question.names(record) if _is_copied(source, name)]
        for name in names:
            setattr(record, name, getattr(source, name))
        if question.key in _LINKS:
            setattr(record, _LINKS[question.key], getattr(source, _LINKS[question.key]))
        if not question.answer(record) and (answer := _lasting_answer(question, source)):
            record.answers[question.key] = answer
            names.append(question.key)
        copied += names
    for name in {question.target(record) for question in questions} - {""}:
        if isinstance(record._meta.get_field(name), TextField) and (own := _own_lines(source, name)):
            setattr(record, name, "\n".join(dict.fromkeys([*getattr(record, name).splitlines(), *own])))
            copied.append(name)
    return record, copied


def _is_copied(source: RecordVersion, name: str) -> bool:
    """A fact of the partner would stay if another name were typed. A registered partner brings its own address."""
    if name in partner_fields(kind_of(source)):
        return False
    is_day = isinstance(source._meta.get_field(name), PartialDateField)
    return not (is_day or name in _ASKED_ANEW or is_empty(getattr(source, name)))


def _lasting_answer(question: Question, source: RecordVersion) -> list[str]:
    """An answer whose sentence was reworded is left open, since the reworded line is copied."""
    if question.per_filing or question.opens or question.key in _ASKED_ANEW:
        return []
    answer = [code for code in question.answer(source) if code not in stored_answers.UNKNOWN]
    text = getattr(source, question.target(source), None)
    is_reworded = text is not None and not all(sentence in text for sentence in question.sentences(answer))
    return [] if is_reworded else answer


def _own_lines(source: RecordVersion, name: str) -> list[str]:
    """The choices write their sentences again."""
    written = {line for question in questions_of(source) for line in question.written_on(source)}
    return [line for line in getattr(source, name).splitlines() if line not in written]
