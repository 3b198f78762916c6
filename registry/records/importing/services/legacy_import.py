"""Migration (移行): stores the records of a former register at their old dates, without the approval procedure.

Each record gets a proposal of its own, which stores its department and registration date (登録年月日).
A record is described by `values`: the fields of its model, and

    business, providing_business   an `ActivityReference`
    department                     the department responsible for the record
    start, end                     partial dates; a blank end means open-ended
    registered_on                  the date of the old registration; defaults to the start, or today if earlier
"""

import re
import unicodedata
import uuid
from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.services import one_at_a_time
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.record_keys import RecordIndex, content_fields, printed_period, subject_of
from registry.records.models import Partner, Proposal
from registry.records.models.parts import BACKWARDS_WORDS
from registry.records.partners.locks import lock_partner_names
from registry.records.partners.names import PartnerIndex, is_single_organization
from registry.records.planning.services.activity_transfers import follow_past_transfers
from registry.records.register.current_names import activity_link_fields
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind, kind_of
from registry.records.sheets.kinds.base import is_empty
from registry.records.sheets.regimes import derive_criterion
from registry.records.states import Route, Status

ACTION = "migrate_record"
Faults = dict[str, list[str]]


def bare_consultation_number(text: str) -> str:
    """Return the bare consultation number, such as "21" for 「諮問第２１号」, or any other text unchanged.

    The sheet prints the surrounding words itself.
    """
    found = re.fullmatch(r"(?:諮問)?第?([0-9][-0-9の]*)号?", "".join(unicodedata.normalize("NFKC", text).split()))
    return found[1] if found else text


def other_party_field(kind: RecordKind) -> str:
    """Return the name of the import field for the other party in a record of this kind.

    That is the activity that provides the data for an out-of-purpose use (目的外利用), else the outside partner.
    """
    return "providing_business" if kind is OUT_OF_PURPOSE else "partner_name"


def values_of(record: Any) -> dict[str, Any]:
    """Return a stored record's values for the import columns that are not model fields.

    These are its activities, start, end and registration date.
    """
    start, end = printed_period(record)
    if record.valid_to not in (None, kind_of(record).period(record)[1]):
        end = PartialDate.of(record.last_day)  # a change or an end has cut it short
    found = {
        "business": ActivityReference(record.activity_id, record.activity_name, record.activity_number),
        "start": start,
        "end": end,
        "registered_on": record.proposal.form_date,
    }
    if kind_of(record) is OUT_OF_PURPOSE:
        found["providing_business"] = ActivityReference(
            record.providing_activity_id, record.providing_activity_name, record.providing_number
        )
    return found


def build(kind: RecordKind, values: Mapping[str, Any], *, token: uuid.UUID, today: date) -> Any:
    """Build an unsaved migrated record from `values`, with its proposal and identity row."""
    proposal = Proposal(status=Status.MIGRATED, migrated_on=today, token=token)
    identity = {kind.identity: kind.identity_model(token=token)}
    record = kind.model(proposal=proposal, position=1, status=Status.MIGRATED, route=Route.MIGRATION, **identity)
    assign(record, values)
    return record


def assign(record: Any, values: Mapping[str, Any]) -> None:
    """Set `values`, and the fields derived from them, on a migrated record and its proposal. Saves nothing."""
    rest, proposal, kind = dict(values), record.proposal, kind_of(record)
    if business := rest.pop("business", None):
        record.activity_id = business.activity_id
        record.activity_name, record.activity_number = business.name, business.number
    if business := rest.pop("providing_business", None):
        record.providing_activity_id = business.activity_id
        record.providing_activity_name, record.providing_number = business.name, business.number
    if department := rest.pop("department", None):
        proposal.department, record.department_name = department, department.sheet_name
    if department := rest.pop("providing_department", None):
        record.providing_department, record.providing_department_name = department, department.sheet_name
    start, end = printed_period(record)
    start, end = rest.pop("start", start), rest.pop("end", end)
    if kind is LINKAGE:
        record.linked_on, record.linked_until = start, end
    else:
        record.period_from, record.continues_from = (start, BLANK) if end else (BLANK, start)
        record.period_to = end
    registered_on = rest.pop("registered_on", None) or proposal.form_date
    proposal.form_date = registered_on or min(start.start or date.max, proposal.migrated_on)
    for name, value in rest.items():
        setattr(record, name, value)
    proposal.title = _title(record)
    if start and not end.is_open:
        record.valid_from, record.valid_to = kind.period(record)


def _title(record: Any) -> str:
    kind = kind_of(record)
    other = record.providing_activity_name if kind is OUT_OF_PURPOSE else record.partner_name
    subject = subject_of(record) or f"{record.activity_name}に係る{kind.short}"
    return f"{subject}（{other}）"[:200]


def validation_errors(record: Any, today: date) -> Faults:
    """Validate a record imported from a former register, and return its error messages by field. Runs no query."""
    faults = _missing_essentials(record) | _date_errors(record, today)
    try:
        # An empty field has nothing to check, and checking the rest is half of an import's time.
        unchecked = {
            field.name for field in record._meta.fields if field.remote_field or not getattr(record, field.attname)
        }
        record.clean_fields(exclude=unchecked)
        record.clean()
    except ValidationError as error:
        faults = error.message_dict | faults
    return faults


def _missing_essentials(record: Any) -> Faults:
    kind = kind_of(record)
    other = record.providing_activity_name if kind is OUT_OF_PURPOSE else record.partner_name
    content = [name for name in content_fields(kind) if not is_empty(getattr(record, name))]
    asked = {
        "business": (record.activity_name, "業務の名称"),
        "department": (record.proposal.department_id, "所管課"),
        other_party_field(kind): (other, "目的外利用させる業務" if kind is OUT_OF_PURPOSE else "相手方の名称"),
        "work" if kind is OUTSOURCING else "purpose": (
            content,
            "件名、委託内容、委託理由のいずれか" if kind is OUTSOURCING else "目的",
        ),
        "start": (printed_period(record)[0], "開始年月日"),
    }
    return {name: [f"{words}を入力してください。"] for name, (value, words) in asked.items() if is_empty(value)}


def _date_errors(record: Any, today: date) -> Faults:
    start, end = printed_period(record)
    faults: Faults = {}
    if end.is_open or (end and start.is_open):
        faults["end"] = ["「以降継続」と終了年月日は、どちらか一方のみ入力してください。"]
    elif start and end and start.start > end.end:  # type: ignore[operator]  # neither is blank
        faults["end"] = [BACKWARDS_WORDS]
    elif record.valid_to is not None and record.valid_to <= record.valid_from:
        faults["applied_on"] = ["適用日は、終了年月日までの日にしてください。"]
    past = {
        "registered_on": record.proposal.form_date,
        "council_date": record.council_date.start,
        "last_inspected_on": getattr(record, "last_inspected_on", None),
    }
    for name, day in past.items():
        if day is not None and day > today:
            faults[name] = ["本日より後の日です。実施済みの日を入力してください。"]
    return faults


def require_essentials(record: Any) -> None:
    """Raise ValidationError if a migrated record lacks an essential value or has invalid dates.

    Other fields may be empty.
    """
    if faults := _missing_essentials(record) | _date_errors(record, timezone.localdate()):
        raise ValidationError([message for messages in faults.values() for message in messages])


@transaction.atomic
def save_records(
    records: Sequence[Any], partners: PartnerIndex, *, actor: Actor, action: str, reason: str = ""
) -> None:
    """Save valid migrated records of one kind, both new and stored, and create the new partners that they name.

    The caller must check the permission. The records are written in batches, not one by one.
    """
    if not records:
        return
    kind = kind_of(records[0])
    new, stored = [one for one in records if one.pk is None], [one for one in records if one.pk is not None]
    if kind is not OUT_OF_PURPOSE:
        create_all_as(_link_partners(records, partners), actor, action=action, reason=reason)
    if kind.has_grounds:
        _link_criteria(records, kind)
    for record in stored:
        record.lock += 1
    for rows in ([one.proposal for one in new], [getattr(one, kind.identity) for one in new], new):
        create_all_as(rows, actor, action=action, reason=reason)
    for rows in ([one.proposal for one in stored], stored):
        save_all_as(rows, actor, action=action, reason=reason)
    named = {getattr(one, f"{field}_id") for one in records for field in activity_link_fields(kind)}
    follow_past_transfers(actor=actor, activities=named - {None})


def _link_partners(records: Sequence[Any], partners: PartnerIndex) -> list[Partner]:
    """Set each record's partner from its partner name, and return the partners that are not saved yet.

    The partner is None if it is undecided, or if the name is neither registered nor that of a single organization.
    """
    unsaved: dict[uuid.UUID, Partner] = {}
    for record in records:
        if record.partner_is_open or not (
            partners.find(record.partner_name) or is_single_organization(record.partner_name)
        ):
            record.partner = None
            continue
        record.partner = partner = partners.find(record.partner_name) or partners.add(record.partner_name)
        if partner.pk is None:
            partner.address = partner.address or record.partner_address
            unsaved[partner.token] = partner
    return list(unsaved.values())


def _link_criteria(records: Sequence[Any], kind: RecordKind) -> None:
    """Link each imported record to the council's advance approval criterion (事前一括承認基準) that it cites.

    It takes one query per distinct criterion (類型) and application date (適用日).
    """
    found: dict[tuple[Any, ...], Any] = {}
    for record in records:
        key = record.criterion_article, record.criterion_type, record.applied_on.start
        if key not in found:
            derive_criterion(record, kind.criterion_scope)
            found[key] = record.criterion, record.criterion_article
        record.criterion, record.criterion_article = found[key]


@transaction.atomic
def migrate_record(*, kind: RecordKind, values: Mapping[str, Any], actor: Actor) -> Any:
    """Validate and save one record from the former register.

    Raises DomainError, and ValidationError with its messages by field.
    """
    rules.require_action(actor, ACTION)
    today = timezone.localdate()
    record = build(kind, values, token=uuid.uuid4(), today=today)
    if faults := validation_errors(record, today):
        raise ValidationError(faults)
    one_at_a_time(record.proposal.department)
    lock_partner_names()
    partners = PartnerIndex()
    others = kind.model.objects.filter(activity=record.activity_id, valid_from__isnull=False).select_related("proposal")
    index = RecordIndex(partners)
    for other in others:
        index.add(other, other)
    if index.find(record) is not None:
        raise DomainError("業務、所管課、相手方、内容、開始年月日が同じ記録票が、既に登録されています。")
    save_records([record], partners, actor=actor, action=ACTION)
    return record
