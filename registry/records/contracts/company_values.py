"""The fields of a sheet that hold for its company alone, and so never pass to another company's sheet."""

from collections.abc import Iterator, Sequence
from typing import cast

from nerima_core.history import side_effects
from registry.activities.coming import Merge
from registry.records.contracts.companies import (
    ANOTHER,
    QUESTION,
    SAME,
    Companies,
    is_said_to_be_same,
    is_same_company,
)
from registry.records.contracts.partner_names import partner_key
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.sheets.fields import Owner
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.sheets.kinds.base import is_empty

# A field that no 変更 copies needs no guard.
COMPANY_FIELDS = tuple(name for name in OUTSOURCING.owned_by(Owner.COMPANY) if name not in OUTSOURCING.not_copied)
# These belong to one contract with the company. Its other fields outlast a renewal.
_SIGNATURE = ("contract_number", "clauses_signed_on")
_TERM = ("contract_from", "contract_to")
_PARTIES = tuple(name for name in COMPANY_FIELDS if name not in (*_SIGNATURE, *_TERM))
# Two companies may well have the same final recipient, or the same last day.
TELLING_FIELDS = ("partner_address", "subcontracts", *_SIGNATURE)


def changes_company(record: RecordVersion) -> bool:
    """Return whether this is a 変更 that gives a contract to another company."""
    if not isinstance(record, OutsourcingVersion) or record.replaces is None or is_empty(record.partner_name):
        return False
    return not is_same_company(cast(OutsourcingVersion, record.replaces), record)


def shared_values(sheet: OutsourcingVersion, former: OutsourcingVersion, names: Sequence[str]) -> list[str]:
    """Return those of the fields in which `sheet` repeats a value or a row of `former`."""
    shared = []
    for name in names:
        value = getattr(sheet, name)
        former_value = getattr(former, name)
        is_shared = any(row in former_value for row in value) if isinstance(value, list) else value == former_value
        if is_shared and not is_empty(value):
            shared.append(name)
    return shared


def has_company_values(sheet: OutsourcingVersion) -> bool:
    return not all(is_empty(getattr(sheet, name)) for name in (*_PARTIES, *_SIGNATURE))


def follow_company(draft: RecordVersion, saved: RecordVersion, same_company: bool | None = None) -> None:
    """Take the former company's values off a draft, or give them back. `saved` is the draft before this edit.

    Only the edit that changes the company does so. What is typed afterwards is the new company's own.
    `same_company`: what the person who changed the name said of it.
    """
    if not (isinstance(draft, OutsourcingVersion) and isinstance(saved, OutsourcingVersion)):
        return
    is_renamed = draft.partner_name != saved.partner_name
    if is_renamed and draft.is_change:
        _follow_name(draft, saved, same_company)
    # A renewal may get its new contract number before the new company's name, and keeps it.
    if is_renamed and same_company is False and (not draft.is_change or changes_company(saved)):
        _drop_values(draft, saved, (*_PARTIES, *_SIGNATURE))
    if draft.is_change:
        _follow_former_company(draft, saved)


def _follow_name(draft: OutsourcingVersion, saved: OutsourcingVersion, same_company: bool | None) -> None:
    """Keep the stored answer true, which compares the draft's company with that of the version in force."""
    was_another = changes_company(saved)
    if same_company is not None:
        answer = SAME if same_company and not was_another else ANOTHER
        draft.answers = {**draft.answers, QUESTION: [answer]}
    elif is_said_to_be_same(saved) and partner_key(saved.partner_name) != partner_key(draft.partner_name):
        draft.answers = {key: answer for key, answer in draft.answers.items() if key != QUESTION}
    elif was_another and not is_same_company(saved, draft):
        _drop_values(draft, saved, (*_PARTIES, *_SIGNATURE))


def _follow_former_company(draft: OutsourcingVersion, saved: OutsourcingVersion) -> None:
    former = cast(OutsourcingVersion, draft.replaces)
    is_renamed = draft.partner_name != saved.partner_name
    if draft.replaces_id != saved.replaces_id:
        for source in (cast(OutsourcingVersion, saved.replaces), former):
            if not is_same_company(source, draft):
                _drop_values(draft, source)
    elif is_renamed or is_said_to_be_same(draft) != is_said_to_be_same(saved):
        was_another = changes_company(saved)
        is_another = changes_company(draft)
        if is_another and not was_another:
            _drop_values(draft, former)
        elif was_another and not is_another:
            _restore_values(draft, former)


def _drop_values(draft: OutsourcingVersion, former: OutsourcingVersion, fields: Sequence[str] = COMPANY_FIELDS) -> None:
    names = shared_values(draft, former, fields)
    if draft.contract_from.start and draft.contract_from.start == OUTSOURCING.period(draft)[0]:
        # The former company serves no day of a term that begins with this change.
        names = [name for name in names if name not in _TERM]
    for name in names:
        value = getattr(draft, name)
        own = [row for row in value if row not in getattr(former, name)] if isinstance(value, list) else ""
        setattr(draft, name, own)
    if draft.partner and not draft.partner_address:
        draft.partner_address = draft.partner.address
    if names:
        side_effects.report(f"{labels_of(names)}（前の委託先「{former.partner_name}」の内容は、引き継ぎません）")


def _restore_values(draft: OutsourcingVersion, former: OutsourcingVersion) -> None:
    is_new_contract = draft.contract_from and draft.contract_from != former.contract_from
    candidates = _PARTIES if is_new_contract else COMPANY_FIELDS
    names = [name for name in candidates if is_empty(getattr(draft, name)) and not is_empty(getattr(former, name))]
    for name in names:
        setattr(draft, name, getattr(former, name))
    if names:
        side_effects.report(f"{labels_of(names)}（同じ事業者のため、変更前の内容に戻しました）")


def labels_of(names: Sequence[str]) -> str:
    return "".join(f"「{OUTSOURCING.label_of(name)}」" for name in names)


def merges_by_company(change: OutsourcingVersion, merges: Sequence[Merge]) -> Iterator[Merge]:
    """Keep a change's company fields out of another company's later versions, and the reverse."""
    former = cast(OutsourcingVersion, change.replaces)
    companies = Companies([former, change, *(merge.version for merge in merges)])
    has_left = False
    for version, taken, kept in merges:
        takes_name = "partner_name" in taken
        has_left = has_left or not (takes_name or companies.continues(change, version))
        if has_left:
            withheld = [name for name in taken if name in COMPANY_FIELDS]
            yield Merge(version, {name: taken[name] for name in taken if name not in withheld}, [*kept, *withheld])
        elif takes_name and not companies.continues(former, change):
            # The version was filed for the company that is leaving, so its own values are that company's too.
            values = {name: getattr(change, name) for name in _PARTIES} | dict.fromkeys(_SIGNATURE, "")
            replaced = {name: value for name, value in values.items() if value or getattr(version, name)}
            yield Merge(version, {**replaced, **taken}, [name for name in kept if name not in replaced])
        else:
            yield Merge(version, taken, kept)
