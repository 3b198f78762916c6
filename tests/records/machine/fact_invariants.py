"""Sheets and public entries against the facts that they copy, worked out from the rows."""

from datetime import date

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.text import name_key
from registry.activities.models import ActivityVersion
from registry.records.models import Partner
from tests.file_register.factories import VALUES as FILE
from tests.home.dashboards import tasks
from tests.records.machine.contract_steps import CORRECTED, is_marked
from tests.records.machine.plan_steps import OWN_WORDS
from tests.records.machine.rows import identity, is_ending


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
    if (
        sheet.replaces
        and sheet.replaces.purpose.startswith(CORRECTED)
        and not sheet.purpose.startswith((CORRECTED, OWN_WORDS))
    ):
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
    ended = {identity(one) for one in rows.records if is_ending(one)}
    for sheet in rows.records:
        if not sheet.valid_from or sheet.is_migrated or sheet.is_superseded or identity(sheet) in ended:
            continue
        found = set(differences(rows, sheet, sheet.valid_from))
        found &= set(differences(rows, sheet, max(sheet.valid_from, rows.today)))
        if found and (sheet.valid_to or date.max) > rows.today and was_so_before_its_first_day(sheet):
            assert is_marked(rows, sheet), (sheet, sheet.pk, found)


def outdated_words(rows, said, held):
    """The machine types no counter of its own, and no name of a department but the factory's."""
    if any(policy.request_office != said.request_office for policy in rows.policies):
        yield "counter"
    (section,) = (one for one in rows.sections if one.pk == rows.heir(held.department_id, rows.today))
    if said.section_name not in (FILE["section_name"], section.full_name):
        yield "section"
    if any(one.name == said.recipients and (one.succeeded_on or date.max) <= rows.today for one in rows.partners):
        yield "recipient"


def a_public_entry_differs_from_its_sources_only_while_somebody_has_a_task(ward, rows):
    """Or while the office has entered the day on which it follows."""
    versions = {one.pk: one for one in rows.files}
    held = {one.file_id: one for one in rows.files if one.in_force(rows.today)}
    coming = [key for one in rows.updates if not (one.is_undone or one.completed_on) for key in one.chosen]
    for entry in (one for one in rows.entries if one.removed_on is None and one.file_id in held):
        if found := list(outdated_words(rows, versions[entry.version_id], held[entry.file_id])):
            page = reverse("view_personalfile", args=[entry.file_id])
            urls = {page, *(cause.url for cause, its in rows.outdated.items() if page in [one.url for one in its])}
            is_coming = any(key.startswith(f"file-{entry.file_id}-") for key in coming)
            own = (task for code in ("outdated_copies", "file_duties") for task in tasks(ward.office, code))
            assert is_coming or any(task.url in urls for task in own), (entry.file_id, found)
