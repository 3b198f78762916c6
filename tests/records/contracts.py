"""Yearly contracts, and a department's answers about them."""

from datetime import timedelta

from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.organization.models.departments import heir_for
from registry.records.contracts.services import renewals
from registry.records.contracts.yearly_contracts import (
    batch_version_token,
    contracts_of,
    marked_lines,
    open_batch,
    set_exclusions,
)
from registry.records.review.services.completeness import missing_fields
from registry.records.sheets.kinds import OUTSOURCING
from tests.records.factories import CONFIRMED, edited, migrated, the_record

TODAY = timezone.localdate()
LAST = TODAY + timedelta(days=60)
NEXT = LAST + timedelta(days=1)
CHANGE = {"work": "封入と発送"}  # what is entered for a 変更


def contract(department, subject, last=LAST, **values):
    """An outsourcing without an end, whose yearly contract runs until `last`."""
    given = {
        "subject": subject,
        "partner_name": "見本事務サービス株式会社",
        "contract_renewal": "yearly",
        "contract_number": "旧第1号",
    }
    given["contract_to"] = PartialDate.of(last) if last else ""
    return the_record(migrated(OUTSOURCING, department=department, **given | CONFIRMED | values))


def marked(department, actor, choices=None):
    """The draft in which every contract is renewed as the table proposes, but for `choices` by record."""
    marks = {}
    for one in contracts_of(department, TODAY):
        choice = (choices or {}).get(one.record, "renew")
        marks[one.record.pk] = renewals.RenewalInput(choice, f"新第{one.record.pk}号", *one.next_period, "見本の理由")
    batch = open_batch(department, TODAY)
    batch = renewals.renew_contracts(department, marks=marks, lock=batch.lock if batch else 0, actor=actor)
    for line in marked_lines(batch):
        if line.draft:
            edited(line.draft, **CHANGE | {name: "見本" for name in missing_fields(line.draft) if name not in CHANGE})
    return batch


def requested(department, clerk, choices=None):
    """The same, waiting for the head."""
    return renewals.request_renewal(marked(department, clerk, choices), actor=clerk)


def approve_as_shown(batch, *, actor):
    batch.refresh_from_db()
    today = timezone.localdate()
    lines = marked_lines(batch)
    set_exclusions(lines, heir_for(actor, batch.department, today), today)
    return renewals.approve_renewal(batch, version=batch_version_token(batch, lines), actor=actor)
