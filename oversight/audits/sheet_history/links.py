"""The way from a row of the trail to the history on its sheet."""

from django.urls import reverse
from django.utils.http import urlencode

from nerima_core.history.links import Link
from nerima_core.history.versions import VersionModel
from nerima_core.organization import modules
from oversight.audits.sheet_history.writes import write_key
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of


def history_url(version: VersionModel, change: Link | None = None) -> str:
    """Return the page that shows the version, opened at the step of `change`. Empty if its module is off."""
    query: dict[str, int | str] = {}
    if isinstance(version, RecordVersion) and modules.is_on(kind_of(version).view_page):
        url = reverse("record_history", args=[kind_of(version), version.pk])
    elif isinstance(version, ActivityVersion) and modules.is_on("activity_history"):
        url = reverse("activity_history", args=[version.activity_id])
        query["version"] = version.pk
    elif isinstance(version, PersonalFileVersion) and modules.is_on("personal_file_history"):
        url = reverse("personal_file_history", args=[version.file_id])
        query["version"] = version.pk
    else:
        return ""
    if change:
        query["step"] = write_key(change.table, change.row)
    return f"{url}?{urlencode(query)}" if query else url
