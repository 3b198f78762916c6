"""業務登録の手続: every write of the registry."""

from datetime import date
from typing import Any
from uuid import uuid4

from django.core.exceptions import ValidationError
from django.db import IntegrityError, transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import business_number, persons
from nerima_core.common.wareki import format_date
from nerima_core.history import actions
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from nerima_core.organization.paper_approvals import PaperApproval
from nerima_core.organization.services import one_at_a_time
from registry.activities import collecting, departments, moving
from registry.activities.consistency import dependent_rows
from registry.activities.custom_fields import values as custom_values
from registry.activities.models import OTHER_NUMBER, Activity, ActivityVersion
from registry.activities.numbering import next_number
from registry.activities.signals import activity_numbered, activity_registered
from registry.filing.procedure import transitions, version_writes
from registry.filing.procedure.register_interface import notify_departments
from registry.filing.states import UNDECIDED, FilingStatus
from registry.filing.timeline import lasting, timeline_of

# What a person fills in; number, state and dates of validity are set by the steps of the procedure.
EDITABLE = [
    "number_as_printed", "name", "purpose", "responsible", "subjects", "persons", "item_kinds", "items",
    "collected_from", "collection_note", "media", "has_sensitive", "has_deceased", "started_on",
]  # fmt: skip
# What a draft may leave empty but a submitted one may not.
REQUIRED_TO_SUBMIT = ["name", "purpose", "responsible", "subjects"]
_ABOLISHED = "この業務は、既に廃止されています。"
_CHANGED = "この内容は、既に変更されています。最新の内容から操作してください。"
_UNDER_WAY = "この業務には手続中の変更があります。"


class NumberTaken(DomainError):
    """業務登録番号の重複: a number given out once is never given to another business."""

    def __init__(self, number: str, free_number: str) -> None:
        self.free_number = free_number
        offer = f"つぎの空き番号は {free_number} です。" if free_number else ""
        super().__init__(f"業務登録番号 {number} は、他の業務で使用されています。{offer}")


@transaction.atomic
def create_activity(
    *, department: Department, values: dict[str, Any], actor: Actor, source_note: str = ""
) -> ActivityVersion:
    """業務登録の起案: a business and its first draft."""
    rules.require(actor, "create_activity", department)
    one_at_a_time(department)
    activity = Activity(token=uuid4())
    activity.store_as(actor, action="create_activity")
    version = ActivityVersion(activity=activity, department=department, source_note=source_note)
    fill(version, values)
    return version.save_as(actor, action="create_activity")


@transaction.atomic
def edit_activity(version: ActivityVersion, *, values: dict[str, Any], lock: int, actor: Actor) -> ActivityVersion:
    """業務登録の編集: save what was typed into a draft. Raises StaleEdit when somebody saved in between."""
    version = lock_and_authorize(version, actor, "edit_activity", ["activity"])
    version.check_lock(lock)
    if version.ends_on:
        raise DomainError(version_writes.ASKS_FOR_END)
    transitions.register_of(version).set_requested_day(version, values.get("starts_on", version.starts_on))
    version.has_my_number = values.get("has_my_number", version.has_my_number)
    fill(version, values)
    return version.save_as(actor, action="edit_activity")


@transaction.atomic
def register_activity(
    version: ActivityVersion,
    *,
    on: date,
    actor: Actor,
    reason: str = "",
    registered_on: date | None = None,
    number: str = "",
    heir: Department | None = None,
    route: str = "",
    on_paper: PaperApproval | None = None,
) -> ActivityVersion:
    """業務の登録: put a submitted version into force from `on`, and end the one that it replaces.

    A change before a later version holds until that begins, and is merged into it (`registry.filing.timeline`).

    `number` is the 業務登録番号 that the office gives, in any spelling, where the department left it empty. Gives the
    business its number when the version carries one. A first draft follows the reorganisations of its department;
    `heir` says where it goes after a split. The files that are filed with it are registered from the same day, and a
    request for 廃止 abolishes, and ends its 記録票 by `route`. Raises NumberTaken, DomainError, ValidationError.
    """
    version = lock_and_authorize(version, actor, "register_activity", ["activity"])
    write = WriteContext(actor, "register_activity", reason)
    if version.ends_on:
        last = transitions.register_of(version).last_before_end(version, on, write)
        if records := transitions.records_ending_with(version, on):
            timeline_of(records[0]).end_with(version, records, on, route, actor)
        version_writes.close_request(version, write, on_paper)
        abolish_activity(last, on=on, reason=version.end_reason, keeps_files=version.keeps_files, actor=actor)
        transitions.register_companions(version, on=on, actor=actor, reason=reason, on_paper=on_paper)
        return version
    version.number_as_printed = version.number_as_printed or number
    give_number(version, write)
    transitions.register_of(version).enter(version, write, on=on, registered_on=registered_on, on_paper=on_paper)
    if version.is_first and (version.department.valid_to or version.replaced_by.exists()):
        departments.realign(version.activity_id, date.min, write, heir)
        if departments.outlasts_department(version.activity_id, on):
            raise DomainError(
                f"{version.department.full_name}は、組織改正で分割または廃止されています。"
                "引き継ぐ課を選択してください。引き継ぐ課がない場合は、取り下げてください。"
            )
        version.refresh_from_db()
    activity_registered.send(ActivityVersion, version=version, actor=actor)
    transitions.register_companions(
        version, on=on, actor=actor, reason=reason, registered_on=registered_on, on_paper=on_paper
    )
    return version


@transaction.atomic
def revise_activity(
    version: ActivityVersion, *, reason: str, actor: Actor, starts_on: date | None = None
) -> ActivityVersion:
    """業務登録の変更の起案: a new draft that starts as a copy of `version`, or of the one in force on `starts_on`.

    The same person with the same reason again (a double click) gets the first draft back. Raises DomainError,
    and ValidationError for a day that cannot be.
    """
    version = lock_and_authorize(version, actor, "revise_activity", ["activity"])
    _require_lasting(version)
    base = timeline_of(version).base(version, starts_on)
    under_way = version.activity.versions.filter(status__in=UNDECIDED).first()
    if under_way is not None:
        if version_writes.is_second_click(under_way, base, actor=actor, action="revise_activity", reason=reason):
            return under_way
        raise DomainError(_UNDER_WAY)
    return _draft_after(base, version.department, WriteContext(actor, "revise_activity", reason), starts_on=starts_on)


@transaction.atomic
def request_activity_abolition(
    version: ActivityVersion, *, on: date, reason: str, actor: Actor, keeps_files: bool = False
) -> ActivityVersion:
    """業務の廃止の申請: from `on`, with its 記録票 and the files that serve nothing else; it is taken off the others.

    With `keeps_files`, the files that serve nothing else stay registered.
    It is handed on. Raises as `revise_activity`, and ValidationError for a day that is not after the version's first.
    """
    version = lock_and_authorize(version, actor, "request_activity_abolition", ["activity"])
    if version.activity.versions.filter(status__in=UNDECIDED).exists():
        raise DomainError(_UNDER_WAY)
    _ending(version, on)
    write = WriteContext(actor, "request_activity_abolition", reason)
    request = _draft_after(version, version.department, write, ends_on=on, keeps_files=keeps_files)
    for register in transitions.REGISTERS.values():
        register.follow_abolition(request, actor)
    return transitions.hand_on(request, actor=actor)


def _draft_after(
    version: ActivityVersion,
    department: Department,
    write: WriteContext,
    *,
    starts_on: date | None = None,
    ends_on: date | None = None,
    keeps_files: bool = False,
) -> ActivityVersion:
    draft = ActivityVersion(activity=version.activity, replaces=version, department=department, keeps_files=keeps_files)
    draft.is_searchable = version.is_searchable
    draft.custom_values = version.custom_values
    transitions.register_of(draft).set_requested_day(draft, starts_on)
    version_writes.mark_as_abolition_request(draft, ends_on, write, since=None)
    fill(draft, {name: getattr(version, name) for name in EDITABLE})
    draft.save_as(write.actor, action=write.action, reason=write.reason)
    collecting.copy_forms(version, draft, actor=write.actor)
    return draft


@transaction.atomic
def number_activity(version: ActivityVersion, *, number: str, actor: Actor) -> ActivityVersion:
    """業務登録番号の付番: on all its versions and sheets at once. Raises NumberTaken, DomainError, ValidationError."""
    version = lock_and_authorize(version, actor, "number_activity")
    version.activity = Activity.objects.select_for_update().get(pk=version.activity_id)
    if version.activity.number:
        raise DomainError(OTHER_NUMBER % version.activity.number)
    business_number.validate_business_number(number)
    version.number_as_printed, write = number, WriteContext(actor, "number_activity", "")
    give_number(version, write)
    for one in version.activity.versions.exclude(status=FilingStatus.WITHDRAWN):
        version_writes.validate_and_save(one, write, number_as_printed=number, lock=one.lock + 1)
    version.refresh_from_db()
    text = f"業務「{version.name}」の業務登録番号が、{version.activity.number}になりました。記録票にも記入しています。"
    notify_departments([version.department], mailable(text), transitions.page_of(version), actor)
    return version


@transaction.atomic
def abolish_activity(
    version: ActivityVersion, *, on: date, reason: str, actor: Actor, keeps_files: bool = False
) -> ActivityVersion:
    """業務の廃止: from `on` the business is no longer in force; its number is never given out again.

    Versions of reorganisations to come, on that day or later, never come into force. Raises ReasonRequired,
    DomainError, ValidationError unless `on` is after the last change's day.
    """
    version = lock_and_authorize(version, actor, "abolish_activity", ["activity"])
    if version.activity.versions.filter(status__in=UNDECIDED).exists():
        raise DomainError(_UNDER_WAY)
    version, *moves = _ending(version, on)
    for move in moves:
        write = WriteContext(actor, moving.ACTION, f"{format_date(on)}の廃止により、効力を生じない")
        version_writes.validate_and_save(move, write, status=FilingStatus.WITHDRAWN, valid_from=None, valid_to=None)
    version.valid_to = version.abolished_on = on
    version.keeps_files = keeps_files
    version.abolition_reason = actions.reason_or_label("abolish_activity", reason)
    version.store_as(actor, action="abolish_activity", reason=reason)
    text = (
        f"業務「{version.name}」の廃止が登録されました（廃止の日：{format_date(on)}）。"
        "併せて終了しなかった記録票などがある場合は、終了または変更が必要です。"
    )
    url = reverse("view_activity", args=[version.activity_id])
    notify_departments(dependent_rows.affected_departments(version, on), mailable(text), url, actor)
    return version


def _require_lasting(version: ActivityVersion) -> list[ActivityVersion]:
    """The versions in force or to come, locked; `version` must be one of them."""
    rows = version.activity.versions.filter(status=FilingStatus.REGISTERED).select_for_update()
    line = lasting(list(rows.order_by("valid_from")))
    if version not in line:
        raise DomainError(_ABOLISHED if line[-1].abolished_on else _CHANGED)
    if (line[-1].abolished_on or date.max) <= timezone.localdate():
        raise DomainError(_ABOLISHED)
    return line


def _ending(version: ActivityVersion, on: date) -> list[ActivityVersion]:
    """The version that an abolition from `on` ends, and the moves after it."""
    line = _require_lasting(version)
    if line[-1].abolished_on:
        raise DomainError(_ABOLISHED)
    if fault := transitions.register_of(version).date_error(version, on, is_end=True):
        raise ValidationError({"on": fault})
    return line[sum(one.valid_from is not None and one.valid_from < on for one in line) - 1 :]


def give_number(version: ActivityVersion, write: WriteContext) -> None:
    """業務登録番号: unique when present, never taken away from a business that has one."""
    if not version.number_as_printed or version.activity.number:
        return
    number = business_number.parse(version.number_as_printed).number
    try:
        version_writes.validate_and_save(version.activity, write, number=number)
    except (ValidationError, IntegrityError) as refusal:  # the latter when it was given at the same moment
        if not Activity.objects.filter(number=number).exists():
            raise
        raise NumberTaken(number, next_number(version.department)) from refusal
    activity_numbered.send(Activity, activity=version.activity, write=write)


def fill(version: ActivityVersion, values: dict[str, Any]) -> None:
    """What a person filled in, with the bounds of the number of persons. ValidationError when something is wrong."""
    for name in EDITABLE:
        if name in values:
            setattr(version, name, values[name])
    custom_values.fill(version, values)
    version.full_clean()
    version.persons_lowest = version.persons_highest = None
    if version.persons.strip():
        counted = persons.parse(version.persons)
        version.persons_lowest, version.persons_highest = counted.lowest, counted.highest
