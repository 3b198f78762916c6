"""手続: submission, return, withdrawal, registration, change and abolition of a file."""

from dataclasses import replace
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Exists, OuterRef, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import regime
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM, Actor, WriteContext
from nerima_core.notices.mail_text import mailable
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize, lock_parents
from nerima_core.organization.models.departments import heir_for
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.paper_approvals import PaperApproval
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.file_register.services.counting import hold_count, inherit_counts
from registry.file_register.services.drafting import COPIED, EDITABLE, follow_split, link_activities
from registry.filing.procedure import transitions, version_writes
from registry.filing.procedure.register_interface import notify_departments
from registry.filing.states import UNDECIDED, FilingStatus
from registry.filing.timeline import lasting

# What a draft may leave empty but a submitted one may not: the four items of the ordinance (domain §1.9), …
REQUIRED_TO_SUBMIT = ["name", "purpose", "items", "scope"]
# … and what the law demands of every entry (法第74条第1項第2・5・9号, 令第21条第6項第1号).
REQUIRED_BY_ACT = [
    "organ_name", "section_name", "collection_method", "has_sensitive", "request_office", "kind",
    "invites_proposals",  # It starts blank only where 法第110条 applies.
]  # fmt: skip
_UNDER_WAY = "このファイルには手続中の変更があります。"
_CHANGED = "この内容は、既に変更されています。最新の内容から手続をしてください。"
_ABOLISHED = "このファイルは、既に廃止されています。"


def required_on(day: date) -> list[str]:
    """The fields that a submission needs on `day`, in the order of the 単票."""
    needed = {*REQUIRED_TO_SUBMIT, *(REQUIRED_BY_ACT if regime.files_on(day) else [])}
    return [name for name in EDITABLE if name in needed]


@transaction.atomic
def register_personal_file(
    version: PersonalFileVersion,
    *,
    on: date,
    actor: Actor,
    reason: str = "",
    registered_on: date | None = None,
    on_paper: PaperApproval | None = None,
) -> PersonalFileVersion:
    """個人情報ファイルの登録: put a submitted version into force from `on`, and end the one that it replaces.

    A request for 廃止 abolishes. Raises NotPermitted, DomainError while the business that it is filed with is
    undecided, ValidationError when it would start before that or before what it replaces.
    """
    version = lock_and_authorize(version, actor, "register_personal_file", ["file", "replaces"])
    its, write = transitions.register_of(version), WriteContext(actor, "register_personal_file", reason)
    if (lead := transitions.lead_of(version)) != version:
        raise DomainError(f"業務「{lead.name}」が{lead.get_status_display()}です。業務と合わせて登録してください。")
    if version.replaces and (fault := its.date_error(version, on, is_end=bool(version.ends_on))):
        raise ValidationError({"on": f"「{version.name}」：{fault}"})
    if version.ends_on:
        last = its.last_before_end(version, on, write)
        version_writes.close_request(version, write, on_paper)
        business = version.filed_with.replaces if version.filed_with else None  # whose notice stands for both
        is_joint = business is not None and (business.abolished_on, business.department) == (on, version.department)
        abolish_personal_file(last, on=on, reason=version.end_reason, actor=actor, notify=not is_joint)
        return version
    refuse_before_activity(version, on)
    if coming := version.coming_count:
        hold_count(version, coming, write)
    version = its.enter(version, write, on=on, registered_on=registered_on, on_paper=on_paper)
    if version.supersedes_id:
        inherit_counts(version.file_id, write)
    return follow_split(version, write)


def refuse_before_activity(version: PersonalFileVersion, on: date) -> None:
    """A file does not take effect before the business that it was filed with (ValidationError)."""
    lead = version.filed_with
    if lead is not None and lead.valid_from is not None and on < lead.valid_from:
        day = format_date(lead.valid_from)
        raise ValidationError({"on": f"業務「{lead.name}」の効力発生日（{day}）以後の日にしてください。"})


@transaction.atomic
def revise_personal_file(
    version: PersonalFileVersion,
    *,
    reason: str,
    actor: Actor,
    filed_with: ActivityVersion | None = None,
    starts_on: date | None = None,
) -> PersonalFileVersion:
    """個人情報ファイルの変更の起案: a new draft that copies `version`, or the one in force on `starts_on`.

    After a reorganisation it is the successor's, under its name. `filed_with`: the business's change, to go with.
    The same person with the same reason again (a double click) gets the first draft back. Raises NotPermitted,
    DomainError.
    """
    version = lock_and_authorize(version, actor, "revise_personal_file", ["file", "replaces"])
    _require_lasting(version)
    version = transitions.register_of(version).base(version, starts_on)
    under_way = version.file.versions.filter(status__in=UNDECIDED).first()
    if under_way and version_writes.is_second_click(
        under_way, version, actor=actor, action="revise_personal_file", reason=reason
    ):
        return under_way
    if under_way:
        raise DomainError(_UNDER_WAY)
    write = WriteContext(actor, "revise_personal_file", reason)
    return _draft_after(version, write, version.activities, filed_with, starts_on=starts_on)


@transaction.atomic
def request_file_abolition(version: PersonalFileVersion, *, on: date, reason: str, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルの廃止の申請: from `on`; handed on. Raises as `revise_personal_file`, and ValidationError."""
    version = lock_and_authorize(version, actor, "request_file_abolition", ["file", "replaces"])
    refuse_unless_newest(version)
    request = _draft_after(
        version, WriteContext(actor, "request_file_abolition", reason), version.activities, ends_on=on
    )
    return transitions.hand_on(request, actor=actor)


def files_without_end(activity: int) -> QuerySet[PersonalFileVersion]:
    """Return the last versions of the files that serve the activity and have no end."""
    newest = PersonalFileVersion.objects.all().serving(activity).filter(status=FilingStatus.REGISTERED, valid_to=None)
    return newest.order_by("pk")


def serves_another(activity: int) -> Exists:
    """Return a filter for the file versions that also serve an activity other than this one, and without an end."""
    links = FileActivity.objects.filter(version=OuterRef("pk"), is_linked=True).exclude(activity=activity)
    going_on = ActivityVersion.objects.filter(status=FilingStatus.REGISTERED, valid_to=None)
    return Exists(links.filter(activity__in=going_on.values("activity")))


def files_to_follow(activity: int, actor: Actor) -> QuerySet[PersonalFileVersion]:
    """Return those of `files_without_end` whose abolition the actor may request."""
    return rules.permitted(files_without_end(activity), actor, "request_file_abolition")


def follow_abolition(request: ActivityVersion, actor: Actor) -> None:
    """Draft, to go with a business's request for 廃止, the end of each file of the actor's that serves nothing else.

    Such a file is left alone if the request keeps it.
    The business is taken off their other files. Those of other departments become these departments' tasks.
    """
    write, files = (
        WriteContext(actor, "request_file_abolition", request.end_reason),
        files_to_follow(request.activity_id, actor),
    )
    for version in files:
        lock_parents(version)
    if obstacle := transitions.REGISTERS[PersonalFileVersion].abolition_obstacle(request.activity_id, actor):
        raise DomainError(obstacle)
    shared = set(files.filter(serves_another(request.activity_id)))
    for version in files:
        if version in shared:
            others = [activity for activity in version.activities if activity != request.activity]
            _draft_after(version, replace(write, action="revise_personal_file"), others, request)
        elif not request.keeps_files:
            _draft_after(version, write, version.activities, request, request.ends_on)


def _draft_after(
    version: PersonalFileVersion,
    write: WriteContext,
    activities: list[Activity],
    filed_with: ActivityVersion | None = None,
    ends_on: date | None = None,
    starts_on: date | None = None,
) -> PersonalFileVersion:
    # After a split, the half that only takes its business off a common file does not take the file.
    taker = write.actor if activities == version.activities else SYSTEM
    department = heir_for(taker, version.department, timezone.localdate())
    draft = PersonalFileVersion(file=version.file, replaces=version, department=department, filed_with=filed_with)
    transitions.register_of(draft).set_requested_day(draft, starts_on)
    version_writes.mark_as_abolition_request(draft, ends_on, write, since=version.valid_from)
    for name in COPIED:
        setattr(draft, name, getattr(version, name))
    if department != version.department:
        draft.organ_name, draft.section_name = organ_name(department), department.full_name
    version_writes.validate_and_save(draft, write)
    link_activities(draft, activities, actor=write.actor, action=write.action, reason=write.reason)
    return draft


@transaction.atomic
def abolish_personal_file(
    version: PersonalFileVersion, *, on: date, reason: str, actor: Actor, notify: bool = True
) -> PersonalFileVersion:
    """個人情報ファイルの廃止: the ward no longer holds the file from `on`; its newest version ends on that day.

    Raises NotPermitted, DomainError, ReasonRequired, ValidationError for a day that is
    not after the version's start.
    """
    version = lock_and_authorize(version, actor, "abolish_personal_file", ["file", "replaces"])
    file = version.file
    refuse_unless_newest(version)
    version.store_as(actor, action="abolish_personal_file", reason=reason, valid_to=on)
    file.abolished_on, file.abolition_reason = on, reason.strip()
    file.store_as(actor, action="abolish_personal_file", reason=reason)
    text = f"個人情報ファイル「{version.name}」の廃止が登録されました（廃止の日：{format_date(on)}）。"
    if notify:
        notify_departments([version.department], mailable(text), reverse("view_personalfile", args=[file.pk]), actor)
    return version


def _require_lasting(version: PersonalFileVersion) -> None:
    if (version.file.abolished_on or date.max) <= timezone.localdate():
        raise DomainError(_ABOLISHED)
    if version not in lasting(transitions.register_of(version).line(version)):
        raise DomainError(_CHANGED)


def refuse_unless_newest(version: PersonalFileVersion) -> None:
    """A step starts from the last version of a file that still exists, with nothing else under way."""
    if version.file.abolished_on is not None:
        raise DomainError(_ABOLISHED)
    if version.file.versions.filter(status__in=UNDECIDED).exists():
        raise DomainError(_UNDER_WAY)
    if version.replaced_by.exclude(status=FilingStatus.WITHDRAWN).exists():
        raise DomainError(_CHANGED)
