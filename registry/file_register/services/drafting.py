"""起案と編集: what a department writes before it submits."""

from collections.abc import Iterable
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from registry.activities.custom_fields import values as custom_values
from registry.activities.models import Activity, ActivityVersion
from registry.activities.transfers.splits import follow_moved_work
from registry.file_register.defaults import starting_values
from registry.file_register.models import FileActivity, PersonalFile, PersonalFileVersion
from registry.file_register.services.published_copies import preserve_published_text
from registry.filing.procedure import transitions
from registry.filing.procedure.version_writes import ASKS_FOR_END
from registry.filing.states import UNDECIDED

# What a person fills in, in the order of the 単票 (domain §3.2); state and dates are set by the steps of the procedure.
EDITABLE = [
    "name", "organ_name", "section_name", "purpose", "items", "scope", "collection_method", "has_sensitive",
    "has_ordinance_sensitive", "recipients", "request_office", "special_procedure", "kind", "has_manual_twin",
    "invites_proposals", "proposal_office", "anonymised_summary", "anonymised_office", "anonymised_period", "remarks",
    "held_from", "exclusions", "is_withheld", "withheld_parts", "published_items", "withholding_reason",
]  # fmt: skip
COPIED = [*EDITABLE, "custom_values"]  # what a version takes from the one before it


@transaction.atomic
def create_personal_file(
    *,
    department: Department,
    values: dict[str, Any],
    actor: Actor,
    activities: Iterable[Activity] = (),
    source_note: str = "",
) -> PersonalFileVersion:
    """個人情報ファイルの起案: a file and its first draft, for the businesses `activities`.

    Items of the 単票 that `values` leaves out start with what the department and the ward's policy of today say.
    It is filed with that business which is not registered yet.
    Raises NotPermitted, ValidationError.
    """
    rules.require(actor, "create_personal_file", department)
    file = PersonalFile(token=uuid4())
    file.store_as(actor, action="create_personal_file")
    filled = starting_values(department, timezone.localdate()) | only_editable(values)
    version = PersonalFileVersion(file=file, department=department, source_note=source_note, **filled)
    custom_values.fill(version, values)
    activities = list(activities)
    version.filed_with = _lead_among(activities, version)
    version.store_as(actor, action="create_personal_file")
    link_activities(version, activities, actor=actor, action="create_personal_file")
    return version


@transaction.atomic
def edit_personal_file(
    version: PersonalFileVersion,
    *,
    values: dict[str, Any],
    lock: int,
    actor: Actor,
    activities: Iterable[Activity] | None = None,
) -> PersonalFileVersion:
    """個人情報ファイルの編集: save what was typed into a draft; `activities` None leaves the links as they are.

    Raises NotPermitted, ValidationError, StaleEdit when somebody saved in between.
    """
    version = lock_and_authorize(version, actor, "edit_personal_file", ["file", "replaces"])
    version.check_lock(lock)
    if version.ends_on:
        raise DomainError(ASKS_FOR_END)
    transitions.register_of(version).set_requested_day(version, values.get("starts_on", version.starts_on))
    version.has_my_number = values.get("has_my_number", version.has_my_number)
    if activities is not None:
        activities, lead = list(activities), version.filed_with
        stays = lead is not None and (lead.activity in activities or lead.ends_on is not None)
        version.filed_with = _lead_among(activities, version) or (lead if stays else None)
    for name, value in only_editable(values).items():
        setattr(version, name, value)
    custom_values.fill(version, values)
    version.full_clean()
    # A draft may have been published before its registration was undone.
    preserve_published_text(version, WriteContext(actor, "edit_personal_file", ""), COPIED)
    version.save_as(actor, action="edit_personal_file")
    if activities is not None:
        link_activities(version, activities, actor=actor, action="edit_personal_file")
    return version


def _lead_among(activities: list[Activity], version: PersonalFileVersion) -> ActivityVersion | None:
    """The first version, still undecided, of one of `activities`. Raises ValidationError."""
    leads = list(ActivityVersion.objects.filter(activity__in=activities, status__in=UNDECIDED, replaces=None))
    if len(leads) > 1:
        raise ValidationError({"activities": "登録前の業務は、1件のみ指定できます。他は、登録の後に追加してください。"})
    if leads and leads[0].department_id != version.department_id:
        raise ValidationError({"activities": "他の課の登録前の業務は、指定できません。登録の後に追加してください。"})
    return leads[0] if leads else None


@transaction.atomic
def link_file_activity(version: PersonalFileVersion, *, activity: Activity, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルと業務の関連付け: of a file that names none, and of its later versions. Raises DomainError."""
    version = lock_and_authorize(version, actor, "link_file_activity")
    if version.activities:
        raise DomainError("このファイルは、既に業務に関連付けられています。変更または誤記の訂正で改めてください。")
    if not activity.versions.nameable(timezone.localdate()).exclude(valid_from=None).exists():
        raise DomainError("有効な業務ではありません。登録されている業務を選択してください。")
    later = version.file.versions.filter(Q(valid_from__gte=version.valid_from) | Q(status__in=UNDECIDED))
    for one in later:
        if not one.activities:
            link_activities(one, [activity], actor=actor, action="link_file_activity")
    return follow_split(version, WriteContext(actor, "link_file_activity", ""))


def follow_split(version: PersonalFileVersion, write: WriteContext) -> PersonalFileVersion:
    """A file that a split left to both halves goes to the one that now has all its businesses."""
    if version.department.valid_to is not None:
        for activity in version.activities:
            follow_moved_work(write, activity.pk)
        version.refresh_from_db()
    return version


def link_activities(
    version: PersonalFileVersion, activities: Iterable[Activity], *, actor: Actor, action: str, reason: str = ""
) -> None:
    """ファイルを利用する業務: exactly `activities` from now on; a link that is gone is switched off, not deleted."""
    wanted = {activity.pk: activity for activity in activities}
    for link in version.activity_links.all():
        linked = wanted.pop(link.activity_id, None) is not None
        if linked != link.is_linked:
            link.is_linked = linked
            link.save_as(actor, action=action, reason=reason)
    for activity in wanted.values():
        link = FileActivity(version=version, activity=activity)
        link.store_as(actor, action=action, reason=reason)


def only_editable(values: dict[str, Any]) -> dict[str, Any]:
    """The part of `values` that a person may fill in."""
    return {name: values[name] for name in EDITABLE if name in values}
