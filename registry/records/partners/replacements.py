"""Handles a record's change to another partner, who starts a new period and inherits no values from the old one.

Whoever edits the name says whether it is another partner. The answer is stored as `partner_turn`, a number shared by
all of a record's versions with the same partner.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from enum import StrEnum
from typing import Any, cast

from django.db.models import Max
from django.utils import timezone

from nerima_core.history import side_effects
from registry.filing.timeline import Merge, timeline_of
from registry.records.interview import stored_answers
from registry.records.interview.question_definitions import questions_of
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.partners.names import PartnerIndex, is_same_name, partner_named
from registry.records.partners.periods import Sheet, is_same_partner
from registry.records.sheets.fields import Owner
from registry.records.sheets.kinds import OUTSOURCING, RecordKind, kind_of
from registry.records.sheets.kinds.base import is_empty

# These fields belong to a single contract with the company. The company's other fields survive a renewal.
_SIGNATURE = ("contract_number", "clauses_signed_on")
_TERM = ("contract_from", "contract_to")


class PartnerChange(StrEnum):
    """The user's answer on whether an edited partner name means another party, a renaming or a spelling fix."""

    ANOTHER = "another"  # the entered name replaces the partner that the draft named
    SAME = "same"  # the partner of the accepted sheet has a new name or address
    RESPELT = "respelt"  # the draft's partner stays, and its name is corrected


def partner_fields(kind: RecordKind, without: Sequence[str] = ()) -> list[str]:
    """Return the record's fields that are specific to its outside party, such as the contractor, minus `without`.

    Fields that a new version (変更) never copies are left out, because they cannot reach another party.
    """
    return [name for name in kind.owned_by(Owner.COMPANY) if name not in (*kind.not_copied, *without)]


def changes_partner(record: RecordVersion) -> bool:
    """Return whether this record version names a different outside party than the version that it replaces."""
    if not isinstance(record, WithPartner) or record.replaces is None:
        return False
    return not is_same_partner(cast(Sheet, record.replaces), cast(Sheet, record))


def partner_change_of(change: RecordVersion) -> PartnerChange:
    """Return ANOTHER if this record version replaces the outside party, such as the contractor, else SAME.

    The result serves to apply the same change to another record.
    """
    return PartnerChange.ANOTHER if changes_partner(change) else PartnerChange.SAME


def is_known_name(sheet: Sheet, name: str) -> bool:
    """Return whether `name` refers to the record's partner: another spelling, a former name, or a merged company."""
    if is_same_name(sheet.partner_name, name):
        return True
    book = PartnerIndex()
    own = book.by_pk.get(sheet.partner_id or 0) or book.find(sheet.partner_name)
    named = book.find(name)
    return own is not None and named is not None and book.last_successor(own) == book.last_successor(named)


def shared_values(sheet: Sheet, former: Sheet, names: Sequence[str]) -> list[str]:
    """Return the fields among `names` in which `sheet` repeats a non-empty value or a list row of `former`."""
    shared = []
    for name in names:
        value = getattr(sheet, name)
        former_value = getattr(former, name)
        is_shared = any(row in former_value for row in value) if isinstance(value, list) else value == former_value
        if is_shared and not is_empty(value):
            shared.append(name)
    return shared


def has_partner_values(sheet: Sheet) -> bool:
    return not all(is_empty(getattr(sheet, name)) for name in partner_fields(kind_of(sheet), _TERM))


def apply_partner_change(record: RecordVersion, before: RecordVersion, answer: str = "") -> None:
    """Decide whether an edited draft has a new partner, and clear or restore the partner-specific values to match.

    `before` is the draft as last saved. Values entered after this edit belong to the new partner.
    """
    if not isinstance(record, WithPartner):
        return
    draft = cast(Sheet, record)
    saved = cast(Sheet, before)
    kind = kind_of(draft)
    is_renamed = not is_same_name(draft.partner_name, saved.partner_name)
    if answer == PartnerChange.RESPELT and (not is_renamed or draft.partner_is_open):
        answer = ""  # the form repeats the earlier answer, and no name was corrected
    if is_renamed and not answer:
        is_known = saved.partner_is_open or is_known_name(saved, draft.partner_name)
        answer = PartnerChange.RESPELT if is_known else ""
    if not draft.is_change:
        if is_renamed and answer == PartnerChange.ANOTHER:
            _drop_values(draft, saved, partner_fields(kind, _TERM))
        return
    if is_renamed or answer:
        draft.partner_turn = _partner_turn_after_edit(draft, saved, answer)
    if is_renamed and changes_partner(saved) and answer != PartnerChange.RESPELT:
        _drop_values(draft, saved, partner_fields(kind, _TERM))
    _drop_or_restore_values(draft, saved)


def _drop_or_restore_values(draft: Sheet, saved: Sheet) -> None:
    kind = kind_of(draft)
    former = cast(Sheet, draft.replaces)
    was_another = changes_partner(saved)
    is_another = changes_partner(draft)
    if draft.replaces_id != saved.replaces_id:
        for source in (cast(Sheet, saved.replaces), former):
            if not is_same_partner(source, draft):
                _drop_values(draft, source, partner_fields(kind))
    elif is_another and not was_another:
        _drop_values(draft, former, partner_fields(kind))
    elif was_another and not is_another:
        _restore_values(draft, former)


def _partner_turn_after_edit(draft: Sheet, saved: Sheet, answer: str) -> int | None:
    """Return the edited draft's `partner_turn`, a number that changes when the record's outside party is replaced.

    `answer` is the user's PartnerChange; without one, an unknown name counts as another party. Naming a party that was
    undecided (未定) keeps the number.
    """
    former = cast(Sheet, draft.replaces)
    if former.partner_is_open or is_empty(draft.partner_name):
        return former.partner_turn
    if not draft.partner_is_open:
        if answer == PartnerChange.SAME:
            return former.partner_turn
        if answer != PartnerChange.ANOTHER and is_known_name(former, draft.partner_name):
            return former.partner_turn
        if answer == PartnerChange.RESPELT:
            return saved.partner_turn
    return saved.partner_turn if changes_partner(saved) else next_partner_turn(draft)


def next_partner_turn(sheet: Sheet) -> int:
    last: int | None = timeline_of(sheet).versions(sheet).aggregate(last=Max("partner_turn"))["last"]
    return (last or 0) + 1


def _drop_values(draft: Sheet, former: Sheet, fields: Sequence[str]) -> None:
    names = shared_values(draft, former, fields)
    if isinstance(draft, OutsourcingVersion) and draft.contract_from.start == OUTSOURCING.period(draft)[0]:
        # A contract term that begins with this change cannot be the former company's, so keep it.
        names = [name for name in names if name not in _TERM or not draft.contract_from]
    for name in names:
        value = getattr(draft, name)
        own = [row for row in value if row not in getattr(former, name)] if isinstance(value, list) else ""
        setattr(draft, name, own)
    draft.answers = _replace_answers(draft, draft.answers, names, source={})
    if not draft.partner_address and (partner := partner_named(draft.partner_name)):
        draft.partner_address = partner.address_on(kind_of(draft).period(draft)[0] or timezone.localdate())
    if names:
        labels = labels_of(names, kind_of(draft))
        side_effects.report(f"{labels}（前の相手方「{former.partner_name}」の内容は、引き継ぎません）")


def _restore_values(draft: Sheet, former: Sheet) -> None:
    kind = kind_of(draft)
    first_day = getattr(draft, "contract_from", None)
    is_new_contract = first_day and first_day != getattr(former, "contract_from", None)
    candidates = partner_fields(kind, (*_SIGNATURE, *_TERM) if is_new_contract else ())
    names = [name for name in candidates if is_empty(getattr(draft, name)) and not is_empty(getattr(former, name))]
    for name in names:
        setattr(draft, name, getattr(former, name))
    draft.answers = _replace_answers(draft, draft.answers, names, source=former.answers)
    if names:
        side_effects.report(f"{labels_of(names, kind)}（同じ相手方のため、変更前の内容に戻しました）")


def _replace_answers(
    sheet: Sheet, answers: stored_answers.Stored, names: Collection[str], source: stored_answers.Stored
) -> stored_answers.Stored:
    """Return the interview `answers`, with those that fill the fields `names` replaced by the answers in `source`.

    This keeps each answer together with the value that it wrote. Answers about the partner itself are replaced too.
    """
    keys = {question.key for question in questions_of(sheet) if question.per_partner or question.target(sheet) in names}
    if not keys:
        return answers
    others = {key: answer for key, answer in stored_answers.read(answers).items() if key not in keys}
    return others | {key: answer for key, answer in stored_answers.read(source).items() if key in keys}


def _with_answers(version: Sheet, values: Mapping[str, Any], names: Collection[str], source: Sheet) -> dict[str, Any]:
    """Return `values`, to be copied into `version`, with the questionnaire answers for `names` taken from `source`.

    The key "answers" is left out if the version's answers would not change.
    """
    answers = _replace_answers(version, values.get("answers", version.answers), names, source.answers)
    others = {name: value for name, value in values.items() if name != "answers"}
    return (
        others
        if stored_answers.read(answers) == stored_answers.read(version.answers)
        else others | {"answers": answers}
    )


def labels_of(names: Sequence[str], kind: RecordKind = OUTSOURCING) -> str:
    return "".join(f"「{kind.label_of(name)}」" for name in names)


def merges_by_partner(change: Sheet, merges: Sequence[Merge]) -> Iterator[Merge]:
    """Yield the `merges`, adjusted so that no later version of the record gets another outside party's values.

    Each Merge says which values of the version `change` are copied into one later version.
    """
    fields = partner_fields(kind_of(change))
    has_left = False
    for version, taken, kept in merges:
        takes_name = "partner_name" in taken
        has_left = has_left or not (takes_name or is_same_partner(change, version))
        if has_left:
            withheld = [name for name in taken if name in fields]
            passed = {name: taken[name] for name in taken if name not in withheld}
            yield Merge(version, _with_answers(version, passed, withheld, version), [*kept, *withheld])
        elif takes_name and changes_partner(change):
            # The version was filed for the outgoing partner, so its own partner-specific values are replaced too.
            values = {name: "" if name in _SIGNATURE else getattr(change, name) for name in fields if name not in _TERM}
            replaced = {name: value for name, value in values.items() if value or getattr(version, name)}
            merged = _with_answers(version, {**replaced, **taken}, replaced, change)
            yield Merge(version, merged, [name for name in kept if name not in replaced])
        else:
            yield Merge(version, taken, kept)
