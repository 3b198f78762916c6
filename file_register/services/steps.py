"""手続: submission, return, withdrawal, registration, change and abolition of a file."""

from datetime import date

from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from common import regime
from common.wareki import format_date
from file_register.defaults import organ_name
from file_register.kinds import UNDECIDED, FileStatus
from file_register.models import PersonalFileVersion
from file_register.services.drafting import EDITABLE, link_activities
from file_register.services.errors import Abolished, AlreadyChanged, ChangeUnderWay, FileIncomplete
from file_register.services.locks import locked_file, locked_version
from history.writing import Actor, Write
from organization import rules
from organization.locks import locked
from organization.models.departments import heir_for
from registry.procedure import steps
from registry.procedure.registers import notify_departments

# What a draft may leave empty but a submitted one may not: the four items of the ordinance (domain §1.9), …
REQUIRED_TO_SUBMIT = ["name", "purpose", "items", "scope"]
# … and what the law demands of every entry (法第74条第1項第2・5・9号, 令第21条第6項第1号).
REQUIRED_BY_ACT = ["organ_name", "section_name", "collection_method", "has_sensitive", "request_office", "kind"]


def required_on(day: date) -> list[str]:
    """The fields that a submission needs on `day`, in the order of the 単票."""
    needed = {*REQUIRED_TO_SUBMIT, *(REQUIRED_BY_ACT if regime.files_on(day) else [])}
    return [name for name in EDITABLE if name in needed]


@transaction.atomic
def submit_personal_file(version: PersonalFileVersion, *, actor: Actor, on: date | None = None) -> PersonalFileVersion:
    """個人情報ファイルの提出: to the disclosure office; `on` (today) says whose rules it must satisfy.

    Raises NotPermitted, FileIncomplete.
    """
    version = locked(version, actor, "submit_personal_file", ["file", "replaces"])
    required = required_on(on or timezone.localdate())
    return steps.submit(version, Write(actor, "submit_personal_file", ""), required, FileIncomplete)


@transaction.atomic
def return_personal_file(version: PersonalFileVersion, *, reason: str, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルの差戻し: back to a draft, with the reason for the department."""
    version = locked(version, actor, "return_personal_file", ["file", "replaces"])
    return steps.send_back(version, Write(actor, "return_personal_file", reason))


@transaction.atomic
def withdraw_personal_file(version: PersonalFileVersion, *, reason: str, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルの取下げ: an undecided version ends without effect; what is in force stays so.

    A first draft leaves a file that never was. Raises NotPermitted, ReasonRequired.
    """
    version = locked(version, actor, "withdraw_personal_file", ["file", "replaces"])
    return steps.withdraw(version, Write(actor, "withdraw_personal_file", reason))


@transaction.atomic
def register_personal_file(
    version: PersonalFileVersion, *, on: date, actor: Actor, reason: str = "", registered_on: date | None = None
) -> PersonalFileVersion:
    """個人情報ファイルの登録: put a submitted version into force from `on`, and end the one that it replaces.

    Raises NotPermitted, ValidationError when it would start before what it replaces.
    """
    version = locked(version, actor, "register_personal_file", ["file", "replaces"])
    return steps.register(version, Write(actor, "register_personal_file", reason), on=on, registered_on=registered_on)


@transaction.atomic
def revise_personal_file(version: PersonalFileVersion, *, reason: str, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルの変更の起案: a new draft that starts as a copy of the version in force, businesses included.

    After a reorganisation it is the successor's, under its name.
    The same person with the same reason again (a double click) gets the first draft back. Raises NotPermitted,
    ChangeUnderWay, AlreadyChanged, Abolished.
    """
    locked_file(version.file)
    version = locked(version, actor, "revise_personal_file", ["file", "replaces"])
    under_way = version.file.versions.filter(status__in=UNDECIDED).first()
    if under_way and steps.is_second_click(
        under_way, version, actor=actor, action="revise_personal_file", reason=reason
    ):
        return under_way
    refuse_unless_newest(version, under_way)
    department = heir_for(actor, version.department, timezone.localdate())
    draft = PersonalFileVersion(file=version.file, replaces=version, department=department)
    for name in EDITABLE:
        setattr(draft, name, getattr(version, name))
    if department != version.department:
        draft.organ_name, draft.section_name = organ_name(department), department.full_name
    draft.store_as(actor, action="revise_personal_file", reason=reason)
    link_activities(draft, version.activities, actor=actor, action="revise_personal_file", reason=reason)
    return draft


@transaction.atomic
def abolish_personal_file(version: PersonalFileVersion, *, on: date, reason: str, actor: Actor) -> PersonalFileVersion:
    """個人情報ファイルの廃止: the ward no longer holds the file from `on`; its newest version ends on that day.

    Raises NotPermitted, ChangeUnderWay, AlreadyChanged, Abolished, ReasonRequired, ValidationError for a day that is
    not after the version's start.
    """
    file = locked_file(version.file)
    version = locked_version(version)
    version.file = file  # the locked row, so that the caller sees what was written
    rules.require(actor, "abolish_personal_file", version)
    refuse_unless_newest(version, file.versions.filter(status__in=UNDECIDED).first())
    version.store_as(actor, action="abolish_personal_file", reason=reason, valid_to=on)
    file.abolished_on, file.abolition_reason = on, reason.strip()
    file.store_as(actor, action="abolish_personal_file", reason=reason)
    text = f"個人情報ファイル「{version.name}」の廃止が登録されました（廃止の日：{format_date(on)}）。"
    notify_departments([version.department], text, reverse("view_personalfile", args=[file.pk]), actor)
    return version


def refuse_unless_newest(version: PersonalFileVersion, under_way: PersonalFileVersion | None) -> None:
    """A step starts from the last version of a file that still exists, with nothing else under way."""
    if version.file.abolished_on is not None:
        raise Abolished
    if under_way is not None:
        raise ChangeUnderWay
    if version.replaced_by.exclude(status=FileStatus.WITHDRAWN).exists():
        raise AlreadyChanged
