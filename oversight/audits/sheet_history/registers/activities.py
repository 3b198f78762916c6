"""Defines the rows and fields of the change history of an activity registration (業務登録)."""

from datetime import date

from django.db.models import Exists, QuerySet

from nerima_core.common.business_number import BusinessNumberError, parse
from nerima_core.common.templatetags.wording import wareki_plain
from nerima_core.organization.models import User
from nerima_core.web.sheet_cells import SheetCells, read_sheet
from oversight.audits.sheet_history.fields import Snapshot, TracedField, normalized_text
from oversight.audits.sheet_history.registers.filed_entries import FiledEntry, custom_fields, declared_columns
from registry.activities import sheets
from registry.activities.models import Activity, ActivityScan, ActivityTransfer, ActivityVersion, CollectingForm
from registry.activities.sheet_fields import ACTIVITY_FIELDS
from registry.filing.procedure.entry_page import versions_visible_to


class ActivityEntry(FiledEntry[ActivityVersion]):
    register_name = "業務登録"
    list_page = "activity_list"
    content_page = "view_activity"
    comment_column = "activity_version"
    declared = ACTIVITY_FIELDS

    def __init__(self, pk: int, reader: User) -> None:
        # Few activities have these rows, so the versions query also checks which of them exist and need reading.
        self._rare_parts = {
            "has_forms": CollectingForm.history.filter(version__activity=pk),
            "has_transfers": ActivityTransfer.history.filter(activity=pk),
            "has_scans": ActivityScan.history.filter(version__activity=pk),
        }
        versions = versions_visible_to(sheets.printable().filter(activity=pk), reader)
        flags = {name: Exists(history) for name, history in self._rare_parts.items()}
        super().__init__(pk, list(versions.annotate(**flags)), reader)

    def histories(self) -> list[QuerySet]:
        parts = [history for name, history in self._rare_parts.items() if getattr(self.versions[0], name)]
        return [ActivityVersion.history.filter(activity=self.pk), Activity.history.filter(id=self.pk), *parts]

    def sheet(self, version: ActivityVersion, today: date) -> SheetCells:
        sheets.complete([version], today)
        return read_sheet(sheets.CODE, version)

    def fields(self, shown: ActivityVersion) -> list[TracedField]:
        as_stored = [field for field in ACTIVITY_FIELDS if field.name not in ("number_as_printed", "registered_on")]
        return [
            TracedField("number_as_printed", "業務登録番号", "number", _number),
            *declared_columns(ActivityVersion, as_stored),
            TracedField("collecting_forms", "帳票", "forms", _forms),
            TracedField("purpose_notices", "利用目的の明示", "", _purpose_notices),
            TracedField("registered_on", "登録年月日", "registered_on", _registered_on),
            TracedField("changed_on", "変更年月日", "changed_on", _changed_on, starts_blank=True),
            *custom_fields(ActivityVersion.REGISTER),
        ]


def _number(snapshot: Snapshot) -> str:
    for activity in snapshot.rows_of(Activity):
        if activity.number:
            return activity.number
    typed: str = snapshot.version.serializable_value("number_as_printed")
    try:
        return parse(typed).number
    except BusinessNumberError:
        return typed


def _forms_in_use(snapshot: Snapshot) -> list[CollectingForm]:
    forms = sorted(snapshot.rows_of(CollectingForm), key=lambda form: (form.position, form.pk))
    return [form for form in forms if form.version_id == snapshot.version.pk and not form.is_removed]


def _forms(snapshot: Snapshot) -> str:
    return normalized_text("\n".join(form.line for form in _forms_in_use(snapshot)))


def _purpose_notices(snapshot: Snapshot) -> str:
    return normalized_text("\n".join(form.notice_line for form in _forms_in_use(snapshot) if any(form.notice)))


def _first_registered_on(snapshot: Snapshot) -> date | None:
    registered = [version for version in snapshot.rows_of(ActivityVersion) if version.valid_from]
    return next((version.registered_on for version in registered if version.replaces_id is None), None)


def _registered_on(snapshot: Snapshot) -> str:
    return wareki_plain(_first_registered_on(snapshot))


def _changed_on(snapshot: Snapshot) -> str:
    version = next(row for row in snapshot.rows_of(ActivityVersion) if row == snapshot.version)
    version.first_registered_on = _first_registered_on(snapshot)
    return wareki_plain(version.changed_on)
