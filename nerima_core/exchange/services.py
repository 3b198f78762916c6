"""取込みの手続: upload, look, confirm, call off. The page and the command go through the same functions."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.db import IntegrityError, transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.common.tables.budget import Budget
from nerima_core.common.tables.datatypes import TableError
from nerima_core.common.tables.decoding import decode
from nerima_core.common.tables.limits import AT_ONCE
from nerima_core.common.tables.reader import is_quick_to_read
from nerima_core.common.tables.sheets import Book
from nerima_core.exchange import importing, registers
from nerima_core.exchange.applying import ACTION, apply_run, books_of, check_run, forget_cells, locked, locked_for_check
from nerima_core.exchange.errors import HoldsPasswords, NotConfirmed
from nerima_core.exchange.holding import is_at_work, is_broken_off, refuse_second, refuse_while_written, release
from nerima_core.exchange.importing import passwords
from nerima_core.exchange.importing.saved_mappings import remember
from nerima_core.exchange.models import ImportFile, ImportReading, ImportRun, RunState
from nerima_core.exchange.options import Options
from nerima_core.exchange.password_files import place_of_passwords
from nerima_core.exchange.registers import Register
from nerima_core.files.errors import FileRefused
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.files.services import content_of, require_acceptable, store
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.organization import features, rules
from nerima_core.organization.models import DepartmentKind, User
from nerima_core.organization.services import add_department, head_organ

CHECK, APPLY = "check_import", "apply_import"
PURPOSE = "import"  # of the stored file
# Up to so many rows a person waits for the answer; more go into the background, with a progress bar.
ROWS_AT_ONCE = 500
# A larger book goes there unread; a smaller one by what it holds (`common.tables.limits.AT_ONCE`).
BYTES_AT_ONCE = 100_000
STEPS_BACK = 20


def require(actor: Actor, register: Register) -> None:
    """Raise NotPermitted unless `actor` may bring files into `register`."""
    rules.require_action(actor, ACTION)
    if register.also:
        rules.require_action(actor, register.also)


def read_files(files: Sequence[tuple[str, bytes]]) -> list[Book]:
    """The sheets of each (name, content) that an import would take. Raises Unreadable, FileRefused."""
    books = importing.read_all(files)
    for name, content in files:
        require_acceptable(name, content, purpose=PURPOSE)
    return books


def refuse_passwords(register: Register, books: Sequence[Book]) -> None:
    """Raise HoldsPasswords if one of the books has any."""
    for book in books:
        if place := passwords.place_in_book(register, book):
            raise HoldsPasswords(book.name, place)


def begin_import(
    register: Register,
    *,
    name: str,
    content: bytes,
    actor: Actor,
    more: Sequence[tuple[str, bytes]] = (),
    options: Options | None = None,
) -> ImportRun:
    """取込みの受付: keep the file, and `more` (name, content) with it; `look` comes next.

    Raises NotPermitted, ImportUnderWay, HoldsPasswords, FileRefused, or Unreadable where common.tables has better
    words for it.
    """
    require(actor, register)
    refuse_while_written()
    budget = Budget(**AT_ONCE)  # what is too large for a request is examined by `check_run`
    for file_name, file_content in ((name, content), *more):
        place = passwords.place_in_file(register, file_name, file_content, budget)
        if place == passwords.UNDECODABLE:
            importing.read(file_name, file_content)  # its refusal names the cause
        if place:
            raise HoldsPasswords(file_name, place)
    with transaction.atomic():
        first, *others = (_keep(*file, actor) for file in ((name, content), *more))
        owner = actor if isinstance(actor, User) else None
        run = ImportRun(register=register.code, owner=owner, file=first, options=options.as_json() if options else {})
        run.store_as(actor, action=ACTION, reason=run.file_name)
        for stored in others:
            ImportFile(run=run, file=stored).save_as(actor, action=ACTION, reason=stored.name)
        return run


def _keep(name: str, content: bytes, actor: Actor) -> StoredFile:
    try:
        return store(name, content, actor=actor, purpose=PURPOSE)
    except FileRefused as refusal:
        importing.read(name, content)
        raise refusal


def match(run: ImportRun, *, actor: User, note: str = "", **said: Any) -> ImportRun:
    """列と値の対応: change the fields `said` of the run's Options, remember them, and look again.

    `note` tells the trail what was done.
    Raises NotPermitted, NotConfirmed for one that is in already, being written or called off.
    """
    return _change_options(run, actor, note, lambda options, _: replace(options, **said))


def review(run: ImportRun, *, actor: User, note: str = "", **added: Any) -> ImportRun:
    """内容の確認: add operations, corrections or answers to the run's Options, and look again. Raises as `match`."""
    return _change_options(run, actor, note, lambda options, _: options.plus(**added))


def keep_columns(run: ImportRun, *, actor: User, kinds: Mapping[str, str], **said: Any) -> ImportRun:
    """Make a custom field of each heading in `kinds`, and import its column there.

    `said` and the errors are those of `match`, and ValidationError for a column that cannot be such a field.
    """
    register = registers.get(run.register)

    def with_fields(options: Options, earlier: list[Any]) -> Options:
        options = replace(options, **said)
        for heading, kind in kinds.items():
            cells = _unplaced_cells(run, heading)
            label = register.resource().add_custom_column(heading, kind, cells, actor=actor, reason=run.file_name)
            options = options.plus(columns={heading: label})
        return options

    return _change_options(run, actor, "独自項目の追加", with_fields)


def add_section(run: ImportRun, *, actor: User, column: str, text: str, name: str) -> ImportRun:
    """Register the 課 `name` below the head, and read `text` in `column` as that. Raises as `match`."""

    def with_section(options: Options, earlier: list[Any]) -> Options:
        add_department(kind=DepartmentKind.SECTION, name=name, parent=head_organ(actor=actor), actor=actor)
        return options if text == name else options.plus(values={column: {text: name}})

    return _change_options(run, actor, "課の追加", with_section)


def _unplaced_cells(run: ImportRun, heading: str) -> Iterator[str]:
    """The files are read again only if the cells are asked for."""
    for record in importing.interpret(registers.get(run.register), books_of(run), Options(**run.options)).records:
        yield record.unplaced.get(heading, "")


def step_back(run: ImportRun, *, actor: User) -> ImportRun:
    """元に戻す: the Options as they were before the last change. Raises as `match`, and DomainError."""

    def before(options: Options, earlier: list[Any]) -> Options:
        earlier.pop()  # the present ones
        if not earlier:
            raise DomainError("元に戻せる指定はありません。")
        return Options(**earlier.pop())

    return _change_options(run, actor, "指定を元に戻す", before)


def _change_options(
    run: ImportRun, actor: User, note: str, change: Callable[[Options, list[Any]], Options]
) -> ImportRun:
    require(actor, registers.get(run.register))
    with transaction.atomic():
        run = locked(run)
        rules.require(actor, "import_columns", run)
        if is_at_work(run):
            raise DomainError("ファイルを確認しています。完了後に、もう一度保存してください。")
        reading, _ = ImportReading.objects.get_or_create(run=run)
        earlier = reading.report["earlier"] = [*reading.report.get("earlier", [])[-STEPS_BACK:], run.options]
        options = replace(change(Options(**run.options), earlier), is_remembered=False)
        reading.save()
        run.options, run.status, run.digest = options.as_json(), RunState.UPLOADED, ""
        run.save_as(actor, action=ACTION, reason="：".join(filter(None, (run.file_name, note))))
        if key := reading.report.get("signature"):
            operations: list[Any] | None = None if options.operations else []  # else the check says how they last
            remember(run.register, key, options, actor=actor, reason=run.file_name, operations=operations)
    return look(run, actor=actor)


def may_read(user: User, stored: StoredFile) -> bool:
    """Whether the person may bring files into the register that `stored` was meant for.

    Nobody gets a file with passwords, which may lie in the store until its check or an upgrade discards it.
    """
    if stored.discarded_at is not None:
        return False
    runs = ImportRun.objects.filter(Q(file=stored) | Q(more_files__file=stored)).values_list("register", flat=True)
    return any(may_import(user, registers.get(code)) and not place_of_passwords(code, stored) for code in runs)


def may_import(user: Actor, register: Register) -> bool:
    """Whether the person may bring files into `register`."""
    is_allowed = rules.may(user, ACTION) and (not register.also or rules.may(user, register.also))
    return is_allowed and features.is_on(register.list_url)


def look(run: ImportRun, *, actor: User) -> ImportRun:
    """確認: at once, or in the background where the file is long; then the run has a job that is not done.

    Raises NotPermitted, NotConfirmed for one that is in already or called off.
    """
    require(actor, registers.get(run.register))
    with transaction.atomic():
        run = locked(run)
        rules.require(actor, "check_import", run)
        if is_broken_off(run):
            run = release(run, actor=actor)
        elif not run.can_be_checked:
            raise NotConfirmed
    if not _is_long(run.files):
        return check_run(run, actor=actor, today=timezone.localdate())
    with transaction.atomic():
        run = locked_for_check(run)
        title = f"{run.register_label}の取込みの確認"
        run.job = jobs.start(CHECK, title=title, owner=actor, arguments={"run": run.pk})
        return run.save_as(actor, action=ACTION, reason=run.file_name)


def confirm_import(run: ImportRun, *, actor: User) -> ImportRun:
    """取込みの確定: write what the preview showed; at once, or in the background where the rows are many.

    Raises NotPermitted, NotConfirmed, ImportUnderWay, RegisterChanged.
    """
    run = claim(run, actor=actor, in_background=run.rows > ROWS_AT_ONCE or _holds_much(run.files))
    return run if run.job is not None else apply_run(run, actor=actor)


@transaction.atomic
def claim(run: ImportRun, *, actor: Actor, in_background: bool = False) -> ImportRun:
    """台帳の確保: no other file comes into the register until this one is in, or called off.

    Raises NotPermitted, NotConfirmed for a file that would change nothing, ImportUnderWay.
    """
    require(actor, registers.get(run.register))
    run = locked(run)
    rules.require(actor, "confirm_import", run)
    if not run.new + run.changed:
        raise NotConfirmed
    refuse_second(run, actor=actor)
    run.status, run.applying_since, run.message, run.job = RunState.APPLYING, timezone.now(), "", None
    if isinstance(actor, User):
        run.owner = actor
        if in_background:
            title = f"{run.register_label}の取込み"
            run.job = jobs.start(APPLY, title=title, owner=actor, arguments={"run": run.pk})
    try:
        with transaction.atomic():
            return run.save_as(actor, action=ACTION, reason=run.file_name)
    except IntegrityError as error:  # somebody was quicker by a hair
        refuse_second(run, actor=actor)
        raise NotConfirmed from error


@transaction.atomic
def cancel_import(run: ImportRun, *, actor: Actor) -> ImportRun:
    """取込みの取りやめ, also of one whose process died. Raises NotPermitted once it is in."""
    require(actor, registers.get(run.register))
    run = locked(run)  # waits while it is being written, and then finds it done
    rules.require(actor, "cancel_import", run)
    run.status = RunState.CANCELLED
    forget_cells(run)
    return run.save_as(actor, action="cancel_import")


def _is_long(files: Sequence[StoredFile]) -> bool:
    if len(files) > 1 or files[0].type != FileType.CSV:
        return sum(stored.size for stored in files) > BYTES_AT_ONCE or _holds_much(files)
    try:
        text = decode(content_of(files[0])).text
    except TableError:  # stored by an earlier release; its check refuses it at once
        return False
    return max(text.count("\n"), text.count("\r")) > ROWS_AT_ONCE or _holds_much(files)


def _holds_much(files: Sequence[StoredFile]) -> bool:
    return not is_quick_to_read((stored.name, content_of(stored)) for stored in files)
