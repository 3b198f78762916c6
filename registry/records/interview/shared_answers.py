"""Works out which other sheets a page's answers will fill, so that the page can say so before saving."""

from collections.abc import Iterator, Mapping, Sequence

from registry.records.interview.question_definitions import Question
from registry.records.models import LinkageVersion, OutsourcingVersion, RecordVersion
from registry.records.review.checks.procedures import kinds_required_by_choices
from registry.records.sheets import sharing
from registry.records.sheets.handled_items import without_received
from registry.records.sheets.inherited_values import corresponding_value, fillable_fields
from registry.records.sheets.kinds import kind_of, sheet_name

Following = Mapping[RecordVersion, Sequence[Question]]


def shared_sheets(
    record: RecordVersion, questions: Sequence[Question], records: Sequence[RecordVersion], following: Following
) -> list[str]:
    """Return the display names of the proposal's other sheets that answers to `questions` also fill."""
    others = [other for question in questions for other, _ in _filled(record, question, records, following)]
    return [_name_of(other, records) for other in dict.fromkeys(others)]


def shared_line(
    record: RecordVersion, question: Question, records: Sequence[RecordVersion], following: Following
) -> str:
    """Return a text that names the proposal's other records and cells that this question's answer also fills, or ""."""
    places = []
    for other, names in _filled(record, question, records, following):
        kind = kind_of(other)
        place = _name_of(other, records)
        if len(names) == 1 and kind is not kind_of(record):
            place += f"の「{kind.label_of(names[0])}」"
        places.append(place)
    return "、".join(places)


def received_items_note(
    record: RecordVersion, question: Question, records: Sequence[RecordVersion], following: Following
) -> str:
    for other, names in _filled(record, question, records, following):
        if "provided_items" in names and _lists_received_items(record, other):
            return "受け取る項目は、電算結合記録票で変更してください。"
    return ""


def _name_of(sheet: RecordVersion, records: Sequence[RecordVersion]) -> str:
    number = sharing.number_of(sheet, records)
    return f"{number}枚目の{sheet_name(sheet)}" if number else kind_of(sheet).label


def _lists_received_items(contract: RecordVersion, linkage: RecordVersion) -> bool:
    """Return whether an outsourcing's data items include any that the system linkage (電算結合) only receives.

    A contract lists both directions in one field, but editing that field updates only what the linkage sends.
    """
    if not isinstance(contract, OutsourcingVersion) or not isinstance(linkage, LinkageVersion):
        return False
    return without_received(contract.items, linkage) != contract.items


def contracts_beside(linkage: LinkageVersion, records: Sequence[RecordVersion]) -> list[OutsourcingVersion]:
    contracts = [other for other in records if isinstance(other, OutsourcingVersion)]
    return [contract for contract in contracts if sharing.are_of_one_service(linkage, contract)]


def _filled(
    record: RecordVersion, question: Question, records: Sequence[RecordVersion], following: Following
) -> Iterator[tuple[RecordVersion, list[str]]]:
    names = question.names(record)
    if isinstance(record, LinkageVersion) and "received_items" in names:
        for contract in contracts_beside(record, records):
            yield contract, ["items"]
    for other in records:
        if question in following.get(other, ()):
            if type(other) is type(record) and _names_own_counterpart(record, names):
                continue
            main = [field.name for field in question.sheet_fields(other) if not field.is_folded]
            yield other, [name for name in main if corresponding_value(record, other, name) is not None]
        elif _was_called_by(other, record) and (gaps := fillable_fields(other, record, names)):
            yield other, gaps


def _names_own_counterpart(record: RecordVersion, names: Sequence[str]) -> bool:
    """Return whether `names` includes a filled-in field that names the record's other party, such as its partner.

    That party is copied to another record of the same kind when first entered, but never replaced there.
    """
    return any(name in names and record.serializable_value(name) for name in kind_of(record).counterpart)


def _was_called_by(other: RecordVersion, record: RecordVersion) -> bool:
    return (
        other.position > record.position and not other.is_change and kind_of(other) in kinds_required_by_choices(record)
    )
