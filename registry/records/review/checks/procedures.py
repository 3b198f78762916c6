"""Check F13: warns when a record's answers require another kind of record, however the proposal was created."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.utils import timezone

from nerima_core.organization import features
from registry.records.interview.question_definitions import Question, questions_of
from registry.records.models import RecordVersion
from registry.records.review.checks.base import Finding, Rule, Spot
from registry.records.review.checks.reading import Facet, Reading, sentences, text_of, told
from registry.records.review.checks.words import folded
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, PROVISION, RecordKind, kind_of
from registry.records.sheets.kinds.base import same_partner
from registry.records.states import Status

CODE = "F13"
_LINE = r"LGWAN|(?<!電話)回線"
_CLOUD = r"クラウド|SaaS"
_DENIED = r"ない|ません|せず|禁止|禁ず|不可"
# Record kind -> the field at which a finding is shown, and the keywords that stand in for an answer in free text.
_SAID_IN = {
    OUTSOURCING.code: ("media", f"{_LINE}|{_CLOUD}"),
    LINKAGE.code: ("linkage_form", _CLOUD),
    PROVISION.code: ("use_forms", _LINE),
}
REASONS = {
    LINKAGE.code: "外部と個人情報を回線で送受信するため",
    OUTSOURCING.code: "クラウドサービスの事業者に個人情報を預けるため",
}


def _calling_questions(record: RecordVersion) -> list[Question]:
    """Return the record's questions whose answer can call for a record of another kind."""
    return [question for question in questions_of(record) if question.required_kinds - {kind_of(record).code}]


def kinds_required_by_choices(record: RecordVersion) -> list[RecordKind]:
    """Return the other kinds of record that the choices selected in this record's questionnaire require."""
    asked = _calling_questions(record)
    chosen = (one.choices[code] for one in asked for code in one.answer(record) if code in one.choices)
    return [KINDS[one.calls_for] for one in chosen if one.calls_for]


def required_kinds(record: RecordVersion) -> Iterator[RecordKind]:
    """Yield the other kinds of record that this record's questionnaire answers call for.

    For a question with no choice selected, free text that mentions a cloud service or a network line counts too, unless
    the sentence is negative. `_SAID_IN` has the keywords of each kind.
    """
    yield from kinds_required_by_choices(record)
    for question in _calling_questions(record):
        answer = question.answer(record)
        if question.choices.keys().isdisjoint(answer) and _mentions_cloud_or_line(record, question.own_words(answer)):
            yield from (KINDS[code] for code in question.required_kinds)


def _mentions_cloud_or_line(record: RecordVersion, own: str) -> bool:
    texts = [own, text_of(record, Facet.SCOPE, Facet.FORM, Facet.MEASURES), getattr(record, "use_forms_other", "")]
    _, words = _SAID_IN[kind_of(record).code]
    return any(told(words, one) and not told(_DENIED, one) for one in sentences(folded("\n".join(texts))))


def _is_filed(kind: RecordKind, record: RecordVersion) -> bool:
    """Return whether a record of `kind` for the same activity and partner exists, and is not over too early.

    It must not be withdrawn, rejected or cancelled, and not be over today or when `record` begins. An outsourcing also
    counts as filed if `record` is a system linkage that goes through one.
    """
    if kind is OUTSOURCING and getattr(record, "over_outsourcing_id", None):
        return True
    names = ("activity_id", "activity_name", "partner_id", "partner_name")
    pair = same_partner(kind.model(proposal=record.proposal, **{name: getattr(record, name) for name in names}))
    rows = kind.model.objects.filter(ends_on=None, is_called_off=False)
    rows = rows.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED])
    if pair is None:
        return False
    day = max(timezone.localdate(), kind_of(record).period(record)[0] or date.min)
    ends = (row.valid_to if row.valid_from else kind.period(row)[1] for row in rows.filter(pair))
    return any(end is None or end > day for end in ends)


def is_missing(kind: RecordKind, record: RecordVersion, records: Sequence[RecordVersion]) -> bool:
    """Return whether a record of `kind` that `record` requires is in neither its proposal (`records`) nor another.

    Return False if the feature for `kind` is switched off.
    """
    is_beside = any(kind_of(one) is kind and not one.is_end for one in records)
    return not is_beside and features.is_on(kind.code) and not _is_filed(kind, record)


def _missing_sheets(reading: Reading) -> Finding | None:
    missing = {
        kind.code: record
        for record in reading.records
        for kind in required_kinds(record)
        if is_missing(kind, record, reading.records)
    }
    if not missing:
        return None
    return Finding(
        fill={"記録票": "".join(f"{REASONS[code]}、{KINDS[code].label}も必要です。" for code in missing)},
        spots=tuple(Spot(one, field=_SAID_IN[kind_of(one).code][0]) for one in missing.values()),
        missing_kinds=tuple(KINDS[code] for code in missing),
    )


RULES = (
    Rule(
        CODE, "必要な記録票", "{記録票}", (), _missing_sheets, frozenset(_SAID_IN),
        about=(Facet.PARTNER, Facet.FORM),
    ),
)  # fmt: skip
