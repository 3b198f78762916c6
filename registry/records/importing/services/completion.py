"""Completion (追加入力): a department fills in the fields that were empty when a record was migrated."""

from collections.abc import Collection, Mapping
from datetime import date
from functools import lru_cache, reduce
from operator import or_
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Exists, JSONField, OuterRef, Q, QuerySet
from django.utils import timezone

from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.filing.timeline import timeline_of
from registry.records.importing.services.legacy_import import validation_errors
from registry.records.models import OutsourcingVersion, Proposal, RecordVersion, RenewalLine
from registry.records.models.renewals import RenewalChoice
from registry.records.proposals.services.locks import locked_record
from registry.records.register.services.errata import CARRY, carry_into_change, columns_of
from registry.records.sheets.kinds import KINDS, OUTSOURCING, RecordKind, kind_of
from registry.records.sheets.kinds.base import is_empty
from registry.records.sheets.regimes import derive_criterion
from registry.records.states import Status

ACTION = "complete_record"
# These say which record it is and when it is in force: filling one in would be a change or an end.
_FIXED = frozenset(
    {
        "activity", "activity_number", "providing_activity", "providing_number", "period_from", "period_to",
        "continues_from", "continuing_clause", "linked_until", "changed_on", "applied_on",
    }
)  # fmt: skip
_OF_ONE_CONTRACT = {"contract_number", "contract_from", "contract_to", "clauses_signed_on", "return_certificate_on"}
COUNCIL_FIELDS = ("council_date", "consultation_number")
NOTHING_FILLED_IN = "入力された項目がありません。"


def missing_fields(record: RecordVersion) -> list[str]:
    """Return the names of the required fields that are blank on the record, in the sheet's order."""
    kind = kind_of(record)
    return [name for name in kind.editable if name in kind.required and _is_blank(record, name)]


def missing_labels(record: RecordVersion) -> list[str]:
    """Return the form labels of the required fields that are blank on the record."""
    return [kind_of(record).label_of(name) for name in missing_fields(record)]


def completable_fields(record: RecordVersion) -> list[str]:
    """Return the names of the migrated record's blank fields that its department may still fill in."""
    names = [*kind_of(record).editable, *COUNCIL_FIELDS]
    return [name for name in names if name not in _FIXED and _is_blank(record, name)]


def _is_blank(record: RecordVersion, name: str) -> bool:
    return is_empty(record.serializable_value(name))  # reads a relation's key, which needs no query


def incomplete_proposals(actor: Actor, today: date) -> QuerySet:
    """Return the proposals whose migrated record lacks a required field and may be completed by `actor`.

    A record that has ended is left out, except for an outsourcing with a later version that is also incomplete and has
    not ended.
    """
    return rules.permitted(_incomplete_proposals(today), actor, ACTION)


@lru_cache(maxsize=2)  # every clerk's home page needs it, and building the query takes longer than running it
def _incomplete_proposals(today: date) -> QuerySet:
    lacking = (Exists(_incomplete(kind, today).filter(proposal=OuterRef("pk"))) for kind in KINDS.values())
    return Proposal.objects.filter(reduce(or_, lacking), status=Status.MIGRATED)


def _incomplete(kind: RecordKind, today: date) -> QuerySet:
    fields = [kind.model._meta.get_field(name) for name in kind.required]
    empty = (
        Q((field.name, None if field.is_relation else [] if isinstance(field, JSONField) else "")) for field in fields
    )
    lacking = kind.model.objects.filter(reduce(or_, empty), valid_from__isnull=False, is_superseded=False).order_by()
    lasting: QuerySet = lacking.exclude(valid_to__lte=today)
    if kind is OUTSOURCING:  # a renewal copies the blanks, so any unfinished version counts
        return lacking.filter(Exists(lasting.filter(outsourcing=OuterRef("outsourcing"))))
    return lasting


def records_by_proposal(proposals: list[Proposal]) -> list[RecordVersion]:
    """Return the single record of each migrated proposal, in the same order, with one query per kind."""
    by_pk = {proposal.pk: proposal for proposal in proposals}
    kinds = (kind.model.objects.select_related("transferred_to__parent") for kind in KINDS.values())
    found = {row.proposal_id: row for rows in kinds for row in rows.filter(proposal__in=by_pk)}
    for pk, record in found.items():
        record.proposal = by_pk[pk]
    return [found[pk] for pk in by_pk]


@transaction.atomic
def complete_record(record: RecordVersion, *, values: Mapping[str, Any], lock: int, actor: Actor) -> RecordVersion:
    """Fill in some or all of a migrated record's empty fields. Existing values are not changed.

    Raises StaleEdit, DomainError, ValidationError.
    """
    record = locked_record(record, actor, ACTION)
    record.check_lock(lock)
    kind, before = kind_of(record), columns_of(record)
    filled = [name for name in completable_fields(record) if not is_empty(values.get(name))]
    if not filled:
        raise DomainError(NOTHING_FILLED_IN)
    for name in filled:
        setattr(record, name, values[name])
    if faults := validation_errors(record, timezone.localdate()):
        raise ValidationError(faults)
    if kind.has_grounds:
        derive_criterion(record, kind.criterion_scope)
    if kind.period(record)[0] != record.valid_from:
        raise ValidationError(
            {"grounds": "この根拠を選択すると、効力発生日が適用日に変わります。正誤で訂正してください。"}
        )
    record.save_as(actor, action=ACTION)
    copied = [name for name in filled if name in before]
    carry_into_change(record, copied, before, actor=actor, reason=rules.RULES[ACTION].label)
    carry_into_renewals(record, copied, before, actor=actor, reason=rules.RULES[ACTION].label)
    return record


def carry_into_renewals(
    record: RecordVersion, names: Collection[str], before: Mapping[str, object], *, actor: Actor, reason: str
) -> None:
    """Copy fields that were filled in later on a migrated outsourcing record to its unchanged yearly renewals.

    It copies the clearing of those fields too, but never one contract's number and dates. `before` has their earlier
    values: a renewal that has another is left alone. Copying stops at the first later version that is not such a
    renewal.
    """
    if not isinstance(record, OutsourcingVersion) or record.valid_to is None:
        return
    lines = RenewalLine.objects.filter(record__outsourcing=record.outsourcing_id, choice=RenewalChoice.RENEW)
    renewals = set(lines.values_list("proposal", flat=True))
    later = timeline_of(record).versions(record).filter(valid_from__gt=record.valid_from, is_superseded=False)
    for sheet in later.select_for_update(of=("self",)).order_by("valid_from"):
        columns = columns_of(sheet)
        names = [name for name in names if name not in _OF_ONE_CONTRACT and columns[name] == before[name]]
        if sheet.proposal_id not in renewals or not names:
            return
        values = {name: getattr(record, name) for name in names}
        sheet.store_as(actor, action=CARRY, reason=reason, lock=sheet.lock + 1, **values)
        side_effects.report(f"案件「{sheet.proposal}」で更新した記録票")
        carry_into_change(sheet, names, columns, actor=actor, reason=reason)
