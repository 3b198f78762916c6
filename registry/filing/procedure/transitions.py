"""The steps of a filing, which an activity and the files filed with it take together. A file may also go alone.

Every step takes any part of a filing, and returns that part as it is stored.
"""

from datetime import date
from functools import partial
from typing import Any, cast

from django.db import transaction
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_parents
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import PaperApproval, paper_approval_reason, works_alone
from registry.filing.procedure.base_model import RegisterVersion
from registry.filing.procedure.owner_check import require_same_owner
from registry.filing.procedure.register_interface import Register
from registry.filing.procedure.version_writes import Status, validate_and_save
from registry.filing.sheets.comment_services import end_review, notify_of_comments
from registry.filing.states import UNDECIDED
from registry.filing.timeline import TIMELINES

REGISTERS: dict[type, Register] = {}  # by model; each app adds its own at startup


def register_of(version: RegisterVersion) -> Register:
    """Return the `Register`, that of activities or that of personal data files, for the version's model."""
    return REGISTERS[type(version)]


def action(version: RegisterVersion, step: str) -> str:
    """Return the action code, which is also the URL name, of a step in the version's register.

    `step` is "submit", "approve", "send_back", "withdraw" or "register".
    """
    return str(getattr(register_of(version), step))


def lead_of(version: RegisterVersion) -> RegisterVersion:
    """Return the pending activity version that a file's `version` is submitted with, or else `version` itself."""
    lead = getattr(version, "filed_with", None)
    return lead if lead is not None and lead.status in UNDECIDED else version


def parts_of(version: RegisterVersion) -> list[Any]:
    """Return the versions that go through approval together with `version`: the activity's, then its pending files'.

    A file that is submitted alone gives only itself. A file that was drafted later may be a step behind.
    """
    lead = lead_of(version)
    companions = getattr(lead, "companions", None)
    if companions is None:
        return [lead]
    return [lead, *companions.filter(status__in=UNDECIDED).select_related("department__parent").order_by("pk")]


def records_ending_with(request: RegisterVersion, on: date | None = None) -> list[Any]:
    """Return the records (記録票), such as of outsourcing, that would end if `request` abolished its activity (廃止).

    The date is `on`, by default the requested one. Returns `[]` for a personal data file's version, or if there is no
    date.
    """
    if not (hasattr(request, "activity") and (day := on or request.ends_on)):
        return []
    return [row for register in TIMELINES.values() for row in register.ending_with(request, day)]


def page_of(version: RegisterVersion) -> str:
    """Return the URL of the page of the version's activity or file."""
    return register_of(version).url(version)


def landing_url(version: RegisterVersion) -> str:
    """Return the URL to show after an activity's or a file's version has been registered.

    If exactly one file was registered with the version, that is the file's page, which shows its publication. Otherwise
    it is the page of the version's own activity or file.
    """
    files = list(version.companions.filter(status=Status.REGISTERED)) if hasattr(version, "companions") else []
    return page_of(files[0] if len(files) == 1 else version)


@transaction.atomic
def submit[Version: RegisterVersion](version: Version, *, actor: Actor, to: Status = Status.SUBMITTED) -> Version:
    """Submit (提出) the draft of an activity or file and the drafts that belong with it, setting their status to `to`.

    Raises NotPermitted, or DomainError if a field that is required today is empty. A request for abolition (廃止) is
    not checked for empty fields.
    """
    version, parts = _locked(version, actor, "submit")
    for part in _permitted_parts(actor, "submit", parts, version):
        register = register_of(part)
        if not part.ends_on and (labels := register.missing_labels(part)):
            whose = f"{register.noun}「{part.name}」の" if len(parts) > 1 else ""
            raise DomainError(f"提出するには、{whose}{'、'.join(labels)}の入力が必要です。")
        validate_and_save(part, WriteContext(actor, register.submit, ""), status=to, return_reason="")
    return version


def goes_to_head(actor: Actor, *, has_records: bool = False) -> bool:
    """Return whether an activity or file that the actor submits needs the department head's approval.

    It does if records (記録票) are affected (`has_records`), or if the municipality has chosen so. An officer who works
    alone cites a paper approval (決裁) instead.
    """
    is_needed = has_records or municipality.last_read().head_approves_filings
    return is_needed and isinstance(actor, User) and not works_alone(actor)


@transaction.atomic
def hand_on[Version: RegisterVersion](version: Version, *, actor: Actor) -> Version:
    """Submit a draft activity or file to the department head if that approval is needed, or else to the office.

    The drafts that belong with it go too. If the actor may approve it, it is approved at once.
    """
    to_head = goes_to_head(actor, has_records=bool(records_ending_with(lead_of(version))))
    version = submit(version, actor=actor, to=Status.AWAITING_HEAD if to_head else Status.SUBMITTED)
    return approve(version, actor=actor) if rules.may_on(actor, action(version, "approve"), version) else version


@transaction.atomic
def approve[Version: RegisterVersion](
    version: Version, *, actor: Actor, on_paper: PaperApproval | None = None
) -> Version:
    """Record the department head's approval (課長承認) of an activity or file, and of those submitted with it.

    This submits them to the privacy office. Raises NotPermitted or PaperApprovalMissing.
    """
    version, parts = _locked(version, actor, "approve")
    note = paper_approval_reason(actor, action(version, "approve"), version, on_paper)
    for part in _permitted_parts(actor, "approve", parts, version):
        write = WriteContext(actor, action(part, "approve"), note)
        validate_and_save(part, write, status=Status.SUBMITTED)
        _keep_comments(part, write)
    return version


def _keep_comments(version: RegisterVersion, write: WriteContext) -> None:
    part = cast(Any, version)  # each register's model declares these fields itself
    kept = end_review(part.comments.all(), write, is_returned=False)
    notify_of_comments(kept, part.department, f"{register_of(part).noun}「{part.name}」", page_of(part), write.actor)


@transaction.atomic
def send_back[Version: RegisterVersion](version: Version, *, reason: str, actor: Actor) -> Version:
    """Send a submitted activity or file, and those submitted with it, back to the department as drafts (差戻し).

    The department head or the privacy office does this. They are not validated, because invalid data may be the very
    reason for the return.
    """
    version, parts = _locked(version, actor, "send_back")
    for part in (one for one in parts if one.status != Status.DRAFT):
        part.status = Status.DRAFT
        part.return_reason = reason
        write = WriteContext(actor, action(part, "send_back"), reason)
        part.save_as(actor, action=write.action, reason=reason)
        end_review(part.comments.all(), write, is_returned=True)
    return version


def withdrawn_with(version: RegisterVersion, parts: list[Any]) -> list[Any]:
    """Return which of `parts`, the versions submitted together, are withdrawn along with `version`.

    That is all of them, or only `version` if it is the draft of an accompanying file.
    """
    return [file for file in parts[1:] if file == version and file.status == Status.DRAFT] or parts


@transaction.atomic
def withdraw[Version: RegisterVersion](version: Version, *, reason: str, actor: Actor) -> Version:
    """Withdraw (取下げ) an activity's or file's draft or submission, so that it is never registered.

    Those submitted with it go too, unless it is the draft of a file that accompanies an activity. Raises NotPermitted
    or ReasonRequired.
    """
    version, parts = _locked(version, actor, "withdraw")
    for part in withdrawn_with(version, parts):
        validate_and_save(part, WriteContext(actor, action(part, "withdraw"), reason), status=Status.WITHDRAWN)
    return version


@transaction.atomic
def register[Version: RegisterVersion](
    version: Version, *, on: date, actor: Actor, publish: bool = False, **options: Any
) -> Version:
    """Register (登録) a submitted activity with its files, or a file alone, effective from `on`.

    `options` go to the service that registers the activity or the lone file. With `publish`, the public registers are
    also updated as is due today.
    """
    version, parts = _locked(version, actor, "register")
    if parts[0].status != Status.SUBMITTED:
        parts = [version]  # its own service raises the error that says what is pending
    require_same_owner(parts[0], parts[0].department)
    register_of(parts[0]).enact(parts[0], on=on, actor=actor, **options)
    for part in parts:
        if part.status == Status.SUBMITTED:
            _keep_comments(part, WriteContext(actor, action(part, "register"), ""))
        if publish and part.status == Status.SUBMITTED and on <= timezone.localdate():
            register_of(part).publish(part, actor)
    version.refresh_from_db()
    return version


def own_start(file: RegisterVersion, lead: RegisterVersion) -> date | None:
    """Return a new file's requested start date if it is after both its submission and its activity's requested start.

    Otherwise return None. `lead` is the activity version that the file is submitted with.
    """
    register = register_of(file)
    day = register.wanted_day(file)
    if file.replaces_id or day is None or day <= (register_of(lead).wanted_day(lead) or date.min):
        return None
    return day if day > register.filed_on(file) else None


def register_companions(lead: RegisterVersion, *, on: date, **arguments: Any) -> None:
    """Register the personal data files submitted with an activity version that has just been registered.

    A file that is not submitted yet goes through approval on its own.
    """
    for part in parts_of(lead)[1:]:
        if part.status == Status.SUBMITTED:
            register_of(part).enact(part, on=max(on, own_start(part, lead) or on), **arguments)


@transaction.atomic
def complete[Version: RegisterVersion](
    version: Version, *, on: date, actor: Actor, on_paper: PaperApproval | None, **options: Any
) -> Version:
    """Submit, approve and register an activity or file in one go, for an officer who works alone.

    Steps already taken are skipped. Raises PaperApprovalMissing, and whatever each step raises.
    """
    for status, step in ((Status.DRAFT, hand_on), (Status.AWAITING_HEAD, partial(approve, on_paper=on_paper))):
        version.refresh_from_db()
        if waiting := [part for part in parts_of(version) if part.status == status]:
            step(waiting[0], actor=actor)
    return register(version, on=on, actor=actor, on_paper=on_paper, **options)


def _locked[Version: RegisterVersion](version: Version, actor: Actor, step: str) -> tuple[Version, list[Any]]:
    """Lock the activity and files that go through approval with `version`, the activity first.

    Return `version` (reloaded if it is one of them) and the reloaded list of those that are still pending. Raises
    NotPermitted unless the actor may take `step` on `version`.
    """
    found = parts_of(type(version)._default_manager.get(pk=version.pk))
    for part in found:
        lock_parents(part)
    parts = [type(part).objects.select_for_update().get(pk=part.pk) for part in found]
    version = next((part for part in parts if part == version), None) or version
    rules.require(actor, action(version, step), version)
    return version, [part for part in parts if part.status in UNDECIDED]


def _permitted_parts(actor: Actor, step: str, parts: list[Any], version: RegisterVersion) -> list[Any]:
    """Return `version` and those of `parts`, the versions submitted together, on which the actor may take `step`.

    That leaves out versions in another state, and those that a transfer has left with another department.
    """
    return [part for part in parts if part == version or rules.may_on(actor, action(part, step), part)]
