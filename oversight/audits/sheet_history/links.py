"""Builds the URL that leads from an audit trail row to the change history on its sheet."""

from django.urls import reverse

from nerima_core.history.links import Link
from nerima_core.history.versions import VersionModel
from nerima_core.organization import features
from oversight.audits.sheet_history.writes import write_key
from registry.activities.models import ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of


def history_url(version: VersionModel, change: Link | None = None) -> str:
    """Return the URL of the version's change history page, opened at the step of `change`.

    Returns "" if the register's feature is switched off.
    """
    query: dict[str, int | str] = {"step": write_key(change.table, change.row)} if change else {}
    if isinstance(version, RecordVersion) and features.is_on(kind_of(version).view_page):
        return reverse("record_history", args=[kind_of(version), version.pk], query=query)
    query = {"version": version.pk, **query}
    if isinstance(version, ActivityVersion) and features.is_on("activity_history"):
        return reverse("activity_history", args=[version.activity_id], query=query)
    if isinstance(version, PersonalFileVersion) and features.is_on("personal_file_history"):
        return reverse("personal_file_history", args=[version.file_id], query=query)
    return ""
