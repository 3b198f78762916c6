"""Undoes a withdrawal (取下げの取消し), giving the version its previous status again."""

from dataclasses import replace
from typing import Any

from django.db import transaction
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.filing.procedure import transitions
from registry.filing.procedure.register_interface import Register
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.filing.procedure.version_writes import Status, validate_and_save
from registry.filing.states import UNDECIDED
from registry.filing.timeline import Version, lasting

_FILE_AGAIN_HINT = "必要な場合は、改めて起案してください。"


@transaction.atomic
def undo_withdrawal(version: Version, *, reason: str, actor: Actor) -> Version:
    """Undo the withdrawal of an activity's or file's version, and of the versions withdrawn together with it.

    Each gets its previous status back. Raises UndoBlocked if the activity or file has changed since, or if the undoing
    is up to the department and the actor is the privacy office, or the reverse.
    """
    register = transitions.register_of(version)
    write = WriteContext(actor, register.undo_withdrawal, reason)
    version = register.locked(version, write)
    lead = getattr(version, "filed_with", None)
    if lead is not None and lead.status == Status.WITHDRAWN:
        parts = list(dict.fromkeys([*_withdrawn_with(lead), version]))
    else:
        parts = _withdrawn_with(version)
    for part in parts:
        part_register = transitions.register_of(part)
        _revive(part_register, part, replace(write, action=part_register.undo_withdrawal))
    version.refresh_from_db()
    return version


def _withdrawn_with(lead: Any) -> list[Any]:
    """Return the version `lead` and the files submitted with it that were withdrawn at the same time or later."""
    files = lead.companions.filter(status=Status.WITHDRAWN).order_by("pk") if hasattr(lead, "companions") else []
    return [lead, *(one for one in files if one.history.latest().history_date >= lead.history.latest().history_date)]


def _revive(register: Register, version: Any, write: WriteContext) -> None:
    version = register.locked(version, write)
    last, *earlier = version.history.order_by("-history_id")
    if last.action != register.withdraw:
        raise UndoBlocked(
            f"この版は、組織改正、移管または訂正に伴うもので、取り下げられたものではありません。{_FILE_AGAIN_HINT}"
        )
    status = earlier[0].status
    other_side = _wrong_actor_error(register, version, status, last.history_user_id, write.actor)
    if obstacle := other_side or _later_change_error(register, version):
        raise UndoBlocked(obstacle)
    validate_and_save(version, write, status=status)


def _wrong_actor_error(register: Register, version: Any, status: str, withdrawer: int | None, actor: Actor) -> str:
    """Return an error message if `actor` may not undo the withdrawal of an activity's or file's version, else "".

    `status` is the one before the withdrawal. Only the version's department may restore what had not reached the
    privacy office, and only the office what it withdrew itself.
    """
    if not isinstance(actor, User):
        return ""
    if status != Status.SUBMITTED:
        is_own = version.department_id in actor.department_ids_today
        return "" if is_own else "提出前の取下げは、所管課が取り消します。"
    who = User.objects.filter(pk=withdrawer or 0).first()
    if who and rules.may(who, register.undo_registration) and not rules.may(actor, register.undo_registration):
        return localize("情報公開課が行った取下げは、情報公開課が取り消します。")
    return ""


def _later_change_error(register: Register, version: Any) -> str:
    versions = register.versions(version)
    if versions.filter(status__in=UNDECIDED).exists():
        return "別の変更が手続中です。先にその変更を取り下げてください。"
    line = lasting(register.line(version))
    # A version that was filed later may have taken the same place.
    later = register.model.history.filter(id__in=[one.pk for one in line], history_type="+")
    is_overtaken = later.filter(history_id__gt=version.history.latest("history_id").history_id).exists()
    if is_overtaken or (version.replaces not in line if line else version.replaces):
        return f"取下げの後に、登録の内容または所管課が変わっています。{_FILE_AGAIN_HINT}"
    if line and (end := line[-1].valid_to) and (version.ends_on or end <= timezone.localdate()):
        return "廃止が登録されています。先に廃止を取り消してください。"
    if (ended := version.department.valid_to) and ended <= timezone.localdate():
        return f"所管課が、組織改正で廃止されています。{_FILE_AGAIN_HINT}"
    return ""
