"""The form field for choosing a record's activity (業務) from its department's list, which supplies number and name."""

from copy import copy
from functools import cache, partial

from django import forms
from django.db.models import F, Q
from django.utils import timezone

from registry.activities.models import Activity, ActivityVersion
from registry.activities.transfers.responsible_departments import with_successors
from registry.records.models import RecordVersion
from registry.records.sheets.kinds import kind_of

UNREGISTERED = "new"


def add_activity_select(form: forms.ModelForm) -> None:
    """Replace the form's activity number field with a select of activities.

    The name is entered only for an unregistered activity.
    """
    record = form.instance
    if record.activity_id:
        form.initial.update(activity=str(record.activity_id), activity_name="")
    elif record.activity_name:
        form.initial["activity"] = UNREGISTERED
    del form.fields["activity_number"]
    # Load the choices lazily: a filing's page builds the form of each commented cell, and shows none of these lists.
    choices = cache(partial(_choices, copy(record)))
    form.fields["activity"] = forms.ChoiceField(label="業務", choices=choices, required=False)


def _choices(record: RecordVersion) -> list[tuple[str, str]]:
    prompt = [] if record.activity_id or record.activity_name else [("", "選択してください")]
    listed = [(str(version.activity_id), _label(version)) for version in _offered(record)]
    return [*prompt, *listed, (UNREGISTERED, "新しい業務（未登録）")]


def _offered(record: RecordVersion) -> list[ActivityVersion]:
    """Return the activities that can be chosen for the record: its department's current and coming ones, and its own.

    The record's own activity is listed even if it has ended or moved to another department.
    """
    owner = record.proposal.owner
    departments = with_successors(owner) if owner.valid_to else {owner.pk}
    nameable = ActivityVersion.objects.nameable(timezone.localdate()).filter(department__in=departments)
    versions = ActivityVersion.objects.filter(Q(pk__in=nameable) | Q(activity=record.activity_id))
    in_order = versions.order_by(
        F("activity__number").asc(nulls_last=True), "activity", F("valid_from").asc(nulls_first=True)
    )
    named = in_order.select_related("activity").only("name", "activity__number")
    return list({version.activity_id: version for version in named}.values())


def _label(version: ActivityVersion) -> str:
    number = version.activity.number
    return f"{version.name}（{number}）" if number else version.name


def activity_values(record: RecordVersion, choice: str, typed_name: str) -> dict[str, object]:
    """Return the record's activity link and name for a validated `choice`, and the number if that needs setting.

    A blank choice keeps the link.
    """
    if choice in ("", UNREGISTERED):
        if choice == "" and record.activity_id:
            typed_name = typed_name or record.activity_name
        if choice == "" or record.activity_id is None:
            return {"activity": record.activity, "activity_name": typed_name}
        return {"activity": None, "activity_number": "", "activity_name": typed_name}
    activity = Activity.objects.get(pk=choice)
    first_day = kind_of(record).period(record)[0] or timezone.localdate()
    day = first_day if record.valid_from is None else max(first_day, timezone.localdate())
    named = activity.versions.as_of(day).first() or activity.versions.order_by("-pk")[0]
    values: dict[str, object] = {"activity": activity, "activity_name": named.name}
    if activity.pk != record.activity_id or not record.activity_number:
        values["activity_number"] = activity.number or ""
    return values
