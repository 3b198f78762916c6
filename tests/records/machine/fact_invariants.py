"""A sheet and the facts of its first day, worked out from the rows and not with the product's comparison."""

from datetime import date

from django.utils import timezone

from common.text import name_key
from records.models import Partner
from registry.models import ActivityVersion
from tests.records.machine.contract_steps import CORRECTED, is_marked
from tests.records.machine.rows import has_effect, identity


def differences(rows, sheet, day):
    partners = {one.pk: one for one in rows.partners}
    if partner := partners.get(getattr(sheet, "partner_id", None)):
        while partner.successor_id and partner.succeeded_on <= day:
            partner = partners[partner.successor_id]
        if partner.name != sheet.partner_name:
            yield "partner"
    course = rows.courses.get(("activity", sheet.activity_id), [])
    for version in (one for one in course if one.in_force(day)):
        if sheet.activity_name in {one.name for one in course} - {version.name}:
            yield "activity"
        others = {name_key(one.department.full_name) for one in course} - {name_key(version.department.full_name)}
        is_theirs = sheet.proposal.department_id in [one.department_id for one in course]
        if is_theirs and name_key(sheet.department_name) in others:
            yield "department"
    if sheet.replaces and sheet.replaces.purpose.startswith(CORRECTED) and not sheet.purpose.startswith(CORRECTED):
        yield "original"


def was_so_before_its_first_day(sheet):
    """It was written by then, and no source has been since."""
    trails = [
        type(sheet).history.filter(id__in=[sheet.pk, sheet.replaces_id or 0]),
        Partner.history.all(),
        ActivityVersion.history.filter(activity_id=sheet.activity_id),
    ]
    moments = [moment for trail in trails for moment in trail.values_list("history_date", flat=True)]
    return timezone.localdate(max(moments)) < sheet.valid_from


def nothing_comes_into_force_that_differs_without_a_task(ward, rows):
    ended = {identity(one) for one in rows.records if one.is_end and has_effect(one)}
    for sheet in rows.records:
        if not sheet.valid_from or sheet.is_migrated or sheet.is_superseded or identity(sheet) in ended:
            continue
        found = set(differences(rows, sheet, sheet.valid_from))
        found &= set(differences(rows, sheet, max(sheet.valid_from, rows.today)))
        if found and (sheet.valid_to or date.max) > rows.today and was_so_before_its_first_day(sheet):
            assert is_marked(rows, sheet), (sheet, sheet.pk, found)
