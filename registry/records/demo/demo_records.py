"""見本の外部委託と電算結合: no source names the 617 and 77 of March 2022 one by one (domain §1.7, §1.8).

So as many as the papers leave open are made from the sample businesses, each marked as sample data. They end with that
fiscal year: lists of today and what waits for a department do not show them.
"""

import uuid
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from itertools import islice, product
from typing import Any
from zlib import crc32

from nerima_core.common.fields import parse_date_input
from nerima_core.common.wareki import PartialDate
from nerima_core.exchange.lives import Life
from nerima_core.history.bulk import create_all_as
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import Assignment, Department, Role
from registry.activities.demo import MARK, Sample
from registry.records.models import (
    Linkage,
    LinkageVersion,
    Outsourcing,
    OutsourcingVersion,
    Proposal,
    RecordVersion,
    RetentionPeriod,
)
from registry.records.sheets.data_categories import NUMBER_WORDS, SENSITIVE_WORDS
from registry.records.sheets.kinds import kind_of
from registry.records.states import Route, Status

ACTION = "load_demo"
_TOKENS = uuid.UUID("3c0a7e5e-2f7b-4f6e-8d4b-0f9a5d1c7b12")

Business = tuple[Sample, Life]


def load_records(data: Mapping[str, Any], businesses: Sequence[Business]) -> None:
    """The sample records of `data` (fixtures/demo/…-samples.json), one file for each department, in bulk."""
    item = data.get("records")
    if item is None:
        return
    first = date.fromisoformat(item["form_date"])
    staffed = set(Assignment.objects.filter(role=Role.CLERK).values_list("department", flat=True))
    standing = [
        (sample, life)
        for sample, life in businesses
        if life.values["department"].pk in staffed and life.registered_on <= first and life.abolished_on is None
    ]
    files = _files({life.values["department"] for _, life in standing}, item, first)
    outsourced = islice(product(item["works"], standing), item["outsourcings"])
    linked = standing[: item["linkages"]]
    made = {
        OutsourcingVersion: [_outsourcing(*one, _starts(place, item), item) for place, one in enumerate(outsourced)],
        LinkageVersion: [_linkage(one, _starts(place, item), item) for place, one in enumerate(linked)],
    }
    for (model, records), identity in zip(made.items(), (Outsourcing, Linkage), strict=True):
        identities = [identity(token=uuid.uuid5(_TOKENS, f"{model.__name__}/{n}")) for n in range(len(records))]
        create_all_as(identities, SYSTEM, action=ACTION)
        for position, (record, row) in enumerate(zip(records, identities, strict=True)):
            setattr(record, record.IDENTITY, row)
            record.proposal, record.position = files[record.department_name], position
            record.valid_from, record.valid_to = kind_of(record).period(record)
            record.clean_fields(exclude={field.name for field in record._meta.fields if field.remote_field})
        create_all_as(records, SYSTEM, action=ACTION)


def _files(departments: Iterable[Department], item: Mapping[str, Any], on: date) -> dict[str, Proposal]:
    """By 所管課名 as the sheets have it."""
    retention = RetentionPeriod.objects.filter(years=3).first()
    found = {
        department.sheet_name: Proposal(
            title=f"{MARK}{department.name}の外部委託・電算結合",
            department=department,
            status=Status.REPORTED,
            form_date=on,
            retention=retention,
            token=uuid.uuid5(_TOKENS, f"file/{department.full_name}"),
            source_note=f"{SAMPLE}：件名を含むすべての項目。{item['note']}",
        )
        for department in sorted(departments, key=lambda department: department.pk)
    }
    create_all_as(list(found.values()), SYSTEM, action=ACTION)
    return found


def _starts(place: int, item: Mapping[str, Any]) -> PartialDate:
    """Most began in the first of the years, one of twenty in each later one."""
    return parse_date_input(item["starts"][min(place % 20, len(item["starts"]) - 1)])


def _outsourcing(work: str, business: Business, starts: PartialDate, item: Mapping[str, Any]) -> RecordVersion:
    sample, life = business
    return OutsourcingVersion(
        **_shared(life, item),
        subject=f"{sample.name}に係る{work}の委託",
        work=f"{MARK}{work}",
        items=life.values["items"],
        protection=f"{MARK}受託情報の取扱いに関する特記事項による",
        period_from=starts,
        period_to=parse_date_input(item["period_to"]),
    )


def _linkage(business: Business, starts: PartialDate, item: Mapping[str, Any]) -> RecordVersion:
    _, life = business
    return LinkageVersion(
        **_shared(life, item),
        provided_items=life.values["items"],
        received_items="なし",
        linked_on=starts,
        linked_until=parse_date_input(item["period_to"]),
    )


def _shared(life: Life, item: Mapping[str, Any]) -> dict[str, Any]:
    version = life.newest
    return {
        "status": Status.REPORTED,
        "route": Route.REPORT,
        "reported_on": date.fromisoformat(item["reported_on"]),
        "activity": version.activity,
        "activity_number": version.activity.number,
        "activity_name": version.name,
        "department_name": life.values["department"].sheet_name,
        "responsible": life.values["responsible"],
        "purpose": life.values["purpose"],
        "sensitive_data": "yes" if version.has_sensitive or SENSITIVE_WORDS.search(version.items) else "no",
        "number_data": "specific" if NUMBER_WORDS.search(version.items) else "none",
        "partner_name": f"{item['partner']}{crc32(version.name.encode()) % item['partners'] + 1}",
    }
