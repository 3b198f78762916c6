"""Corrects (訂正) and undoes (取消し) registrations. Each service takes a version of an activity or of a file."""

from collections.abc import Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction

from nerima_core.common.wareki import format_date
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from registry.filing.procedure import undo_effects
from registry.filing.procedure.register_interface import PARTS, Register
from registry.filing.procedure.transitions import register_of
from registry.filing.procedure.undo_effects import Effect
from registry.filing.procedure.version_writes import Status, empty_fields, replace_version, validate_and_save
from registry.filing.scheduled_notes import version_name
from registry.filing.states import UNDECIDED
from registry.filing.timeline import Version, is_same

_BY_MOVE = "この版は、組織改正、移管または一括反映によるものです。前の版を訂正するか、元の操作を取り消してください。"
_NOT_ABOLISHED = "廃止されていません。廃止が既に取り消されていないか、確認してください。"
_UNCHANGED = "登録されている内容と同じです。訂正する箇所を入力してください。"


def correct(
    register: Register, version: Any, write: WriteContext, *, values: Mapping[str, Any], lock: int, parts: Any = None
) -> Any:
    """Correct a mistake in a registered version of an activity or a personal data file, in place (誤記の訂正).

    The correction applies from the version's own start date. Versions that copied a wrong value and still have it are
    corrected too. `parts` are an activity's forms (帳票), or the activities that use a file; None leaves them
    unchanged. Raises StaleEdit, DomainError or ValidationError.
    """
    version = register.locked(version, write)
    version.check_lock(lock)
    before, was_empty = register.content(version), empty_fields(version, register.required())
    typed = {name: values[name] for name in before if name in values and name != PARTS}
    register.fill(version, {name: value for name, value in typed.items() if not is_same(value, before[name])}, write)
    if emptied := [name for name in empty_fields(version, register.required()) if name not in was_empty]:
        raise ValidationError(dict.fromkeys(emptied, "登録に必要な項目のため、空欄にはできません。"))
    after = register.content(version) | ({} if parts is None else {PARTS: parts})
    right = {name: value for name, value in after.items() if value != before[name]}
    if not right:
        raise DomainError(_UNCHANGED)
    register.say(version, right, write)
    for copies in (_origins(version), register.followers(version)):
        wrong = list(right)
        for copy in copies:
            said = register.content(copy)
            if wrong := [name for name in wrong if said[name] == before[name]]:
                copy.lock += 1
                register.say(copy, {name: right[name] for name in wrong}, write)
                side_effects.report(version_name(copy))
    if "name" in right:  # notify other departments too, because they know the entry by its name
        words = f"の誤記が訂正されました。訂正前の名称は「{before['name']}」です。"
        register.notify(version, words, write.actor, register.concerned(version, date.max))
    else:
        register.notify(version, "の誤記が訂正されました。", write.actor)
    return version


@transaction.atomic
def correct_day(version: Version, *, on: date, reason: str, actor: Actor, registered_on: date | None = None) -> Version:
    """Correct the version's effective date to `on` (効力発生日の訂正). The version that it replaces then ends on `on`.

    Without `registered_on`, a registration date (登録年月日) that equaled the wrong date is corrected too. Raises
    DomainError or ValidationError.
    """
    register = register_of(version)
    write = WriteContext(actor, register.correct_day, reason)
    version = register.locked(version, write)
    register.check_corrected_day(version, on)
    if version.moved:
        raise undo_effects.UndoBlocked(_BY_MOVE)
    old = version.valid_from
    registered_on = registered_on or (on if version.registered_on == old else version.registered_on)
    if (on, registered_on) == (old, version.registered_on):
        raise DomainError(_UNCHANGED)
    register.set_start(version, on, registered_on, write)
    is_renaming = version.replaces is not None and version.replaces.name != version.name
    told = register.concerned(version, date.max) if is_renaming else ()  # they were notified of the wrong date
    register.notify(version, f"の日付が訂正されました（効力発生日：{format_date(on)}）。", write.actor, told)
    version.refresh_from_db()
    return version


def registration_effects(register: Register, version: Any) -> list[Effect]:
    """Return what undoing the registration of an activity's or file's `version` would do, or what prevents it."""
    if version.moved:
        return [Effect(_BY_MOVE)]
    copies, newer = register.since_accepted(version)
    if any(one.valid_from for one in newer):
        return [Effect("この後に変更が登録されています。新しい変更から順に取り消してください。")]
    abolished_on = register.abolition(register.last(version))[0]
    if abolished_on and not register.trail_before(version).filter(action__startswith="abolish_").exists():
        return [Effect("この後に廃止が登録されています。先に廃止を取り消してください。")]
    if register.versions(version).filter(status__in=UNDECIDED).exists():
        return [Effect("手続中の変更があります。先にその変更を取り下げてください。")]
    text = f"{format_date(version.valid_from)}からの登録がなくなり、提出済に戻ります。"
    if not version.is_first:
        text += "変更前の内容が、引き続き有効になります。" + ("後の変更への引継ぎも取り消します。" if copies else "")
    moves = [one for one in register.followers(version) if one.moved]
    own = Effect(text, partial(_unregister, register, version, moves, copies), [*moves, *copies])
    return [own, *undo_effects.of(register.undo_registration, version)]


@transaction.atomic
def undo_registration(version: Version, *, reason: str, actor: Actor) -> Version:
    """Undo the registration (登録の取消し) of an activity's or file's version, so that it is submitted again.

    Raises UndoBlocked.
    """
    register = register_of(version)
    write = WriteContext(actor, register.undo_registration, reason)
    version = register.locked(version, write)
    undo_effects.apply(registration_effects(register, version), write)
    version.refresh_from_db()
    return version


def call_off_registration(register: Register, version: Any, write: WriteContext) -> None:
    """Withdraw a register entry's already registered version, because that start or change will not take place.

    Raises UndoBlocked.
    """
    if version.replaces_id is None:
        register.unpublish(version, write)
        if version.supersedes_id:  # the version that it superseded must not take effect in its place
            validate_and_save(version, write, supersedes=None)
    undo_effects.apply(registration_effects(register, version), write)
    version.refresh_from_db()
    validate_and_save(version, write, status=Status.WITHDRAWN)


def strike_out(register: Register, version: Any, write: WriteContext) -> None:
    """Withdraw a whole register entry (an activity or a personal data file), with its changes and its abolition.

    Raises UndoBlocked.
    """
    last = register.last(version)
    if register.abolition(last)[0]:
        register.set_abolition(last, None, "", write)
    first, *later = register.line(version)
    for change in reversed(later):
        if not change.moved:
            change.refresh_from_db()
            replace_version(change, change.replaces, write)
    first.refresh_from_db()
    call_off_registration(register, first, write)


@transaction.atomic
def correct_abolition(version: Version, *, on: date, abolition_reason: str, reason: str, actor: Actor) -> Version:
    """Correct the date and reason of an activity's or file's abolition (廃止の訂正), and return its last version.

    Raises UndoBlocked, DomainError or ValidationError.
    """
    register = register_of(version)
    write = WriteContext(actor, register.correct_abolition, reason)
    last = register.last(register.locked(version, write))
    old, old_reason = register.abolition(last)
    if old is None:
        raise undo_effects.UndoBlocked(_NOT_ABOLISHED)
    new_reason = abolition_reason.strip()
    if (on, new_reason) == (old, old_reason):
        raise DomainError(_UNCHANGED)
    register.set_end(last, on, new_reason, write)
    words = f"の廃止が訂正されました（廃止の日：{format_date(on)}）。"
    register.notify(last, words, write.actor, register.concerned(last, min(on, old)))
    return register.follow_corrected_end(register.last(last), old, write)


def abolition_effects(register: Register, version: Any, *, alone: bool = False) -> list[Effect]:
    """Return what undoing the abolition (廃止) of an activity or a file would do, or what prevents it.

    With `alone`, what was done elsewhere because of the abolition is not undone.
    """
    last = register.last(version)
    on = register.abolition(last)[0]
    if on is None:
        return [Effect(_NOT_ABOLISHED)]
    own = Effect(
        f"{format_date(on)}の廃止がなくなり、その日以後も有効になります。", partial(register.set_end, last, None, "")
    )
    return [own] if alone else [own, *undo_effects.of(register.undo_abolition, last)]


@transaction.atomic
def undo_abolition(version: Version, *, reason: str, actor: Actor, alone: bool = False) -> Version:
    """Undo a register entry's abolition (廃止の取消し), so that it stays in force, and return its last version.

    With `alone`, what was done elsewhere because of the abolition is not undone. Raises UndoBlocked.
    """
    register = register_of(version)
    write = WriteContext(actor, register.undo_abolition, reason)
    version = register.locked(version, write)
    on = register.abolition(register.last(version))[0] or date.max
    undo_effects.apply(abolition_effects(register, version, alone=alone), write)
    last = register.last(version)
    register.notify(last, "の廃止が取り消されました。", write.actor, register.concerned(last, on))
    return register.follow_corrected_end(last, on, write)


def withdraw_moved_version(move: Any, write: WriteContext) -> None:
    """Withdraw an activity's or file's version that a transfer to another department or the like created.

    The previous version is extended over its period.
    """
    move.refresh_from_db()
    replace_version(move, move.replaces, write)


def _unregister(register: Register, version: Any, moves: list[Any], copies: list[Any], write: WriteContext) -> None:
    since = version.valid_from
    for move in moves:
        withdraw_moved_version(move, write)
    for copy in copies:
        copy.refresh_from_db()
        replace_version(copy, copy.supersedes, write)
    version.refresh_from_db()
    # A merged copy represents the change that it superseded, so that change is not restored.
    heir = version.replaces if version.pk in register.copies(version) else version.supersedes or version.replaces
    version.registered_on, version.is_migrated, version.supersedes = None, False, None
    if heir is None:
        validate_and_save(version, write, status=Status.SUBMITTED, valid_from=None, valid_to=None)
        return
    replace_version(version, heir, write, Status.SUBMITTED)
    if heir != version.replaces:
        validate_and_save(version, write, replaces=heir)
    register.realign(version, since, write)
    register.reassign_reopened_change(version, write)


def _origins(version: Any) -> Iterator[Any]:
    """Yield the earlier versions whose text this version of a register entry copied, newest first.

    A version is such a copy if a transfer, a reorganization or a bulk update created it (`moved`).
    """
    while version.moved:
        version = version.replaces
        yield version
