"""Services that record what is known only after an outsourcing is accepted: the signed contract and the
data's return.
"""

from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from registry.records.contracts.subcontract_consents import missing_consent_fields
from registry.records.importing.services.completion import NOTHING_FILLED_IN
from registry.records.models import OutsourcingVersion, RecordVersion
from registry.records.partners import undecided_partners
from registry.records.proposals.services.locks import locked_record
from registry.records.register.services.errata import carry_into_change, columns_of
from registry.records.sheets.kinds.base import is_empty
from registry.records.sheets.kinds.outsourcing import CONTRACT_BACKWARDS, has_backward_contract

ACTION = "record_contract"
SIGNING = (
    "contract_number",
    "contract_from",
    "contract_to",
    "contract_renewal",
    "contract_method",
    "clauses_signed_on",
)
ENDING = ("return_certificate_on",)
_NOT_PAST = "本日以前の日付を入力してください。"
_PAST_DAYS = ("clauses_signed_on", "return_certificate_on")


def has_contract(record: RecordVersion) -> bool:
    """Return whether the record is an outsourcing that has a period of validity (`valid_from` is set)."""
    return isinstance(record, OutsourcingVersion) and record.valid_from is not None


def empty_contract_fields(record: RecordVersion, names: Iterable[str] = (*SIGNING, *ENDING)) -> list[str]:
    """Return the contract detail fields in `names` that are still empty on an outsourcing record.

    Only these may be filled in directly. Altering an approved value needs a formal change (変更) or correction (正誤).
    """
    return [name for name in names if is_empty(getattr(record, name))]


def missing_signing_fields(record: RecordVersion) -> list[str]:
    """Return the names of the fields still to be entered on the contract details form (契約内容の登録)."""
    names = list(undecided_partners.FIELDS) if undecided_partners.may_be_named(record) else []
    if isinstance(record, OutsourcingVersion):
        names += [*empty_contract_fields(record, SIGNING), *missing_consent_fields(record)]
    return names


def _with_consents(record: OutsourcingVersion, days: Mapping[str, date | None]) -> list[dict[str, str]]:
    rows = [dict(row) for row in record.subcontracts]
    for name, position in missing_consent_fields(record).items():
        if day := days.get(name):
            if day > timezone.localdate():
                raise ValidationError({name: _NOT_PAST})
            rows[position]["permitted_on"] = format_date(day)
    return rows


@transaction.atomic
def record_contract(
    record: OutsourcingVersion, *, values: Mapping[str, Any], lock: int, actor: Actor
) -> OutsourcingVersion:
    """Fill in the record's undecided (未定) partner and its empty contract fields.

    Raises DomainError, StaleEdit, ValidationError.
    """
    record = locked_record(record, actor, ACTION)
    if not (has_contract(record) or undecided_partners.may_be_named(record)):
        raise DomainError(
            "契約内容を登録できるのは、受理または決定が済んだ外部委託記録票に限られます。その後に登録してください。"
        )
    record.check_lock(lock)
    name = values.get("partner_name") if undecided_partners.may_be_named(record) else ""
    if name:
        write = WriteContext(actor, ACTION, rules.RULES[ACTION].label)
        undecided_partners.name_partner(record, name, values.get("partner_address", ""), write)
    is_filled = has_contract(record) and _fill_in(record, values, actor)
    if not (name or is_filled):
        raise DomainError(NOTHING_FILLED_IN)
    return record


def _fill_in(record: OutsourcingVersion, values: Mapping[str, Any], actor: Actor) -> bool:
    """Save `values` into the record's empty contract fields, and return whether any field was filled."""
    before = columns_of(record)
    filled = [name for name in empty_contract_fields(record) if not is_empty(values.get(name))]
    subcontracts = _with_consents(record, values)
    if subcontracts != record.subcontracts:
        values = {**values, "subcontracts": subcontracts}
        filled.append("subcontracts")
    if not filled:
        return False
    for name in filled:
        setattr(record, name, values[name])
        if name in _PAST_DAYS and values[name].start > timezone.localdate():
            raise ValidationError({name: _NOT_PAST})
    if has_backward_contract(record):
        raise ValidationError(CONTRACT_BACKWARDS)
    record.store_as(actor, action=ACTION)
    carry_into_change(record, filled, before, actor=actor, reason=rules.RULES[ACTION].label)
    return True
