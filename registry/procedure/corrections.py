"""訂正と取消し of what is registered. The registers' services call these inside their transaction."""

from collections.abc import Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.utils import timezone

from common.wareki import format_date
from history import side_effects
from history.errors import DomainError
from history.versions import too_early
from history.writing import Write
from registry.models import UNDECIDED
from registry.procedure import effects
from registry.procedure.effects import Effect
from registry.procedure.registers import Register
from registry.procedure.steps import Status, empty_fields, rewrite, store
from registry.version_names import version_name

_PARTS = "parts"
_BY_MOVE = "この版は、組織改正、移管または一括反映によるものです。前の版を訂正するか、元の操作を取り消してください。"
_NOT_ABOLISHED = "廃止されていません。廃止が既に取り消されていないか、確認してください。"


class NothingCorrected(DomainError):
    """訂正なし."""

    default_message = "登録されている内容と同じです。訂正する箇所を入力してください。"


def correct(
    register: Register, version: Any, write: Write, *, values: Mapping[str, Any], lock: int, parts: Any = None
) -> Any:
    """誤記の訂正: the version itself says other words, as of its own day. `parts` None leaves these as they are.

    Versions that copied a wrong value and still hold it get the right one. Raises StaleEdit, NothingCorrected,
    ValidationError.
    """
    version = register.locked(version, write)
    version.check_lock(lock)
    before, was_empty = _said(register, version), empty_fields(version, register.required())
    typed = {name: values[name] for name in register.editable if name in values}
    register.fill(version, {name: value for name, value in typed.items() if not _is_same(value, before[name])}, write)
    if emptied := [name for name in empty_fields(version, register.required()) if name not in was_empty]:
        raise ValidationError(dict.fromkeys(emptied, "登録に必要な項目のため、空欄にはできません。"))
    after = _said(register, version) | ({} if parts is None else {_PARTS: parts})
    right = {name: value for name, value in after.items() if value != before[name]}
    if not right:
        raise NothingCorrected
    _say(register, version, right, write)
    for copies in (_origins(version), _followers(version)):
        wrong = list(right)
        for copy in copies:
            said = _said(register, copy)
            if wrong := [name for name in wrong if said[name] == before[name]]:
                copy.lock += 1
                _say(register, copy, {name: right[name] for name in wrong}, write)
                side_effects.report(version_name(copy))
    if "name" in right:  # other departments know it by its name
        words = f"の誤記が訂正されました。訂正前の名称は「{before['name']}」です。"
        register.notify(version, words, write.actor, register.concerned(version, date.max))
    else:
        register.notify(version, "の誤記が訂正されました。", write.actor)
    return version


def correct_day(register: Register, version: Any, write: Write, *, on: date, registered_on: date | None) -> Any:
    """効力発生日の訂正: the version starts on `on`, and what it replaces ends then.

    Without `registered_on`, a 登録年月日 that equalled the wrong day follows. Raises NothingCorrected, ValidationError.
    """
    version = register.locked(version, write)
    if version.moved:
        raise effects.BuiltUpon(_BY_MOVE)
    old = version.valid_from
    registered_on = registered_on or (on if version.registered_on == old else version.registered_on)
    if (on, registered_on) == (old, version.registered_on):
        raise NothingCorrected
    register.before_new_start(version, on)
    if fault := _start_fault(version, on):
        raise ValidationError({"on": fault})
    if version.replaces is not None:
        store(version.replaces, write, valid_to=on)
    store(version, write, valid_from=on, registered_on=registered_on)
    for move in _moves_after(version):
        store(move, write, registered_on=registered_on)
    register.realign(version, min(on, old), write)
    is_renaming = version.replaces is not None and version.replaces.name != version.name
    told = register.concerned(version, date.max) if is_renaming else ()  # they were told of the wrong day
    register.notify(version, f"の日付が訂正されました（効力発生日：{format_date(on)}）。", write.actor, told)
    version.refresh_from_db()
    return version


def registration_effects(register: Register, version: Any) -> list[Effect]:
    """What undoing the registration of `version` would do, or what stands in its way."""
    last = register.last(version)
    if version.moved:
        return [Effect(_BY_MOVE)]
    if last not in [version, *_moves_after(version)]:
        return [Effect("この後に変更が登録されています。新しい変更から順に取り消してください。")]
    if register.abolition(last)[0]:
        return [Effect("この後に廃止が登録されています。先に廃止を取り消してください。")]
    if register.versions(version).filter(status__in=UNDECIDED).exists():
        return [Effect("手続中の変更があります。先にその変更を取り下げてください。")]
    text = f"{format_date(version.valid_from)}からの登録がなくなり、提出済に戻ります。"
    if version.replaces is not None:
        text += "変更前の内容が、引き続き有効になります。"
    own = Effect(text, partial(_unregister, register, version), list(_moves_after(version)))
    return [own, *effects.of(register.undo_registration, version)]


def undo_registration(register: Register, version: Any, write: Write) -> Any:
    """登録の取消し: the version is submitted again, to be registered, returned or withdrawn. Raises BuiltUpon."""
    version = register.locked(version, write)
    effects.apply(registration_effects(register, version), write)
    version.refresh_from_db()
    return version


def correct_abolition(register: Register, version: Any, write: Write, *, on: date, abolition_reason: str) -> Any:
    """廃止の訂正: its day, and its reason unless that is empty. Raises BuiltUpon, NothingCorrected, ValidationError."""
    last = register.last(register.locked(version, write))
    old, old_reason = register.abolition(last)
    if old is None:
        raise effects.BuiltUpon(_NOT_ABOLISHED)
    reason = abolition_reason.strip() or old_reason
    if (on, reason) == (old, old_reason):
        raise NothingCorrected
    last = register.before_new_end(last, on, write)
    if fault := too_early(on, last.valid_from, today=timezone.localdate()):
        raise ValidationError({"on": fault})
    register.set_abolition(last, on, reason, write)
    register.realign(last, old, write)
    words = f"の廃止が訂正されました（廃止の日：{format_date(on)}）。"
    register.notify(last, words, write.actor, register.concerned(last, min(on, old)))
    return register.last(last)


def abolition_effects(register: Register, version: Any, *, alone: bool = False) -> list[Effect]:
    """What undoing the 廃止 would do, or what stands in its way; `alone`: without what was done because of it."""
    last = register.last(version)
    on = register.abolition(last)[0]
    if on is None:
        return [Effect(_NOT_ABOLISHED)]

    def reopen(write: Write) -> None:
        register.set_abolition(last, None, "", write)
        register.realign(last, on, write)

    own = Effect(f"{format_date(on)}の廃止がなくなり、その日以後も有効になります。", reopen)
    return [own] if alone else [own, *effects.of(register.undo_abolition, last)]


def undo_abolition(register: Register, version: Any, write: Write, *, alone: bool) -> Any:
    """廃止の取消し: in force again without a gap. Answers the last version. Raises BuiltUpon."""
    version = register.locked(version, write)
    on = register.abolition(register.last(version))[0]
    effects.apply(abolition_effects(register, version, alone=alone), write)
    last = register.last(version)
    register.notify(last, "の廃止が取り消されました。", write.actor, register.concerned(last, on or date.max))
    return last


def drop_move(move: Any, write: Write) -> None:
    """A version that changed only the 所管課 never was: the one before it lasts as long as it did."""
    move.refresh_from_db()
    ending = {"valid_to": None, "abolished_on": None, "abolition_reason": ""}
    ending = {name: value for name, value in ending.items() if hasattr(move, name)}  # a file has its own 廃止
    store(move.replaces, write, **{name: getattr(move, name) for name in ending})
    store(move, write, status=Status.WITHDRAWN, valid_from=None, **ending)
    for follower in move.replaced_by.exclude(status=Status.WITHDRAWN):
        store(follower, write, replaces=move.replaces)


def _unregister(register: Register, version: Any, write: Write) -> None:
    since = version.valid_from
    for move in list(_moves_after(version)):
        drop_move(move, write)
    store(
        version, write, status=Status.SUBMITTED, valid_from=None, valid_to=None, registered_on=None, is_migrated=False
    )
    if version.replaces is not None:
        store(version.replaces, write, valid_to=None)
        register.realign(version, since, write)
        register.hand_back(version, write)


def _start_fault(version: Any, on: date) -> str:
    redo = "この範囲にない日にするときは、登録を取り消してから、改めて登録してください。"
    if version.replaces is not None and on <= version.replaces.valid_from:
        return f"前の版の効力が始まる{format_date(version.replaces.valid_from)}より後の日にしてください。{redo}"
    if version.valid_to is not None and on >= version.valid_to:
        return f"つぎの版または廃止の日（{format_date(version.valid_to)}）より前の日にしてください。{redo}"
    founded = version.department.valid_from
    if founded is not None and on < founded <= version.valid_from:
        return f"所管課の設置日（{format_date(founded)}）以後の日にしてください。"
    return ""


def _is_same(typed: Any, stored: Any) -> bool:
    """A browser sends every text back with its own line ends, and without the blanks around it."""
    return (
        isinstance(typed, str) and isinstance(stored, str) and typed.strip().splitlines() == stored.strip().splitlines()
    )


def _said(register: Register, version: Any) -> dict[str, Any]:
    return {name: getattr(version, name) for name in register.editable} | {_PARTS: register.parts(version)}


def _say(register: Register, version: Any, values: Mapping[str, Any], write: Write) -> None:
    register.fill(version, {name: value for name, value in values.items() if name != _PARTS}, write)
    rewrite(version, write)
    if _PARTS in values:
        register.set_parts(version, values[_PARTS], write)


def _origins(version: Any) -> Iterator[Any]:
    """The versions whose words `version` took over when only the 所管課 changed, newest first."""
    while version.moved:
        version = version.replaces
        yield version


def _followers(version: Any) -> Iterator[Any]:
    """Every later version in its order, the one under way last."""
    for follower in version.replaced_by.exclude(status=Status.WITHDRAWN):
        yield follower
        yield from _followers(follower)


def _moves_after(version: Any) -> Iterator[Any]:
    """The versions that follow at once and change only the 所管課."""
    while version := version.replaced_by.filter(status=Status.REGISTERED, moved=True).first():
        yield version
