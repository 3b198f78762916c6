"""The base class that describes a register to the shared steps, corrections and plans, and dates its versions."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.versions import early_end_error
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.notices.mail_text import about, named
from nerima_core.notices.services import tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.locks import lock_parents, lock_rows
from nerima_core.organization.models import Department, Role
from nerima_core.organization.paper_approvals import PaperApproval
from registry.filing.duplicates import is_nearly_same
from registry.filing.procedure.version_writes import (
    Status,
    empty_fields,
    end_columns,
    replace_version,
    rewrite,
    validate_and_save,
    with_paper_approval,
)
from registry.filing.timeline import CARRY, Content, Plan, Timeline, Version, lasting, version_on

PARTS = "parts"


def notify_departments(departments: Iterable[Department], text: str, url: str, actor: Actor) -> None:
    """Notify the clerks and heads of `departments`, each once, except the actor."""
    today = timezone.localdate()
    people = {
        user
        for department in departments
        for user in holders([Role.CLERK, Role.HEAD], max(today, department.valid_from or today), department)
    }
    for user in people:
        if user.pk != actor.pk:
            tell(user, text, url)


class Register(Timeline):
    """Base class for the register (台帳) of activities or of personal files: its model, action codes and operations.

    An entry is one activity or file, stored as dated versions. A version with `moved` was not submitted by anybody: it
    was created by a transfer to another department, a reorganization or a bulk update (変更の一括反映).
    """

    parts_label: str
    start_field: str  # the field that has a new entry's start date
    page: str  # the URL name of an entry's page
    editable: Sequence[str]
    submit: str
    approve: str
    send_back: str
    register: str
    correct: str
    correct_day: str
    undo_registration: str
    correct_abolition: str
    undo_abolition: str
    withdraw: str
    undo_withdrawal: str

    @property
    def steps(self) -> Mapping[str, str]:  # type: ignore[override]
        return dict(zip([self.revise, *self.endings], ["変更の起案", "廃止を申請", "廃止"], strict=True))

    def title(self, version: Any) -> str:
        return f"{self.noun}「{version.name}」"

    def url(self, version: Any, action: str = "") -> str:
        return reverse(action or self.page, args=[version.pk if action else version.serializable_value(self.identity)])

    def department(self, version: Any) -> Department:
        return version.department  # type: ignore[no-any-return]

    def label(self, name: str) -> str:
        return self.parts_label if name == PARTS else super().label(name)

    def content(self, version: Any) -> dict[str, Any]:
        return self.field_values(version) | {PARTS: self.parts(version)}

    def field_values(self, version: Version) -> dict[str, object]:
        """Return the editable field values of an activity's or file's version, by name, without its related rows."""
        return {name: getattr(version, name) for name in self.editable}

    def missing_labels(self, version: Version) -> list[str]:
        """Return the labels of the empty fields that a submission requires."""
        return [self.label(name) for name in empty_fields(version, self.required())]

    def say(self, version: Any, values: Content, write: WriteContext) -> None:
        """Overwrite the version with `values`, a dict with some of the keys that the method `content` returns.

        The key `PARTS` replaces its rows in another table: an activity's forms, or a file's activities.
        """
        self.fill(version, {name: value for name, value in values.items() if name != PARTS}, write)
        rewrite(version, write)
        if PARTS in values:
            self.set_parts(version, values[PARTS], write)

    def wanted_day(self, change: Any) -> date | None:
        """Return the effective date that a change, a new entry or an abolition (廃止) asks for, or None."""
        day: date | None = change.starts_on if change.replaces_id else getattr(change, self.start_field).start
        return change.ends_on or day

    def filed_on(self, change: Any) -> date:
        """Return the day an activity's or file's version was last submitted if it is under review, or else today.

        The clerk's submission counts, so that the department head's late approval does not make it outdated.
        """
        submissions = change.history.filter(action=self.submit).order_by("history_id")
        submission = submissions.last() if change.status in (Status.AWAITING_HEAD, Status.SUBMITTED) else None
        return timezone.localdate(submission.history_date if submission else None)

    def similar(self, new: Sequence[Any]) -> Iterator[Any]:
        """Yield the registered, unended activities or files that are named nearly like one of the `new` versions.

        Only the departments of `new` are searched, because others use the same names for their own work.
        """
        departments = [version.department_id for version in new]
        entries = self.model.objects.filter(status=Status.REGISTERED, department__in=departments)
        for entry in entries.exclude(valid_to__lte=timezone.localdate()).only("name", self.identity).order_by("pk"):
            if any(is_nearly_same(version.name, entry.name) for version in new):
                yield entry

    def date_error(self, version: Any, on: date, *, is_end: bool = False) -> str:
        """Return why the activity or file cannot be changed from `on`, or with `is_end` ended then; "" if it can."""
        today = self.filed_on(version)
        line = lasting(self.line(version), today)
        first = [line[0], *(one for one in line if is_end and not one.moved)][-1].valid_from
        if is_end and on <= first != line[0].valid_from:
            return f"{format_date(first)}に変更の予定があります。より後の日にするか、先にその予定を改めてください。"
        if (end := line[-1].valid_to) and on >= end:
            return f"{format_date(end)}に廃止されます。それより前の日にするか、先に廃止の予定を改めてください。"
        if is_end and today < first and on <= first:
            return early_end_error(on, first, today=today) + "開始しない場合は、「変更する」から開始を取りやめます。"
        return "" if on == first > today and not is_end else early_end_error(on, first, today=today)

    def set_requested_day(self, draft: Any, on: date | None) -> None:
        """Set the date on which the draft of a change is to take effect, without saving. Raises ValidationError."""
        if draft.replaces_id and on != draft.starts_on:
            if on and (fault := self.date_error(draft, on)):
                raise ValidationError({"starts_on": f"「{draft.replaces.name}」：{fault}"})
            draft.starts_on = on

    def enter(
        self, version: Any, write: WriteContext, *, on: date, registered_on: date | None, on_paper: PaperApproval | None
    ) -> Any:
        """Register (登録) an activity's or file's version, in force from `on` until the next version or the abolition.

        Raises PaperApprovalMissing, or ValidationError if the activity or file cannot be changed on that date.
        """
        write = with_paper_approval(version, write, on_paper)
        version.registered_on = registered_on or on
        if version.replaces is None:
            return validate_and_save(version, write, status=Status.REGISTERED, valid_from=on)
        self.lock(version)
        if fault := self.date_error(version, on):
            raise ValidationError({"on": fault})
        base = version_on(self.line(version), on)
        merges = self.merges(version, on)
        version.department = self.department_after(version, base)
        if values := self.rebased(version, base):
            self.say(version, values, WriteContext(write.actor, CARRY, ""))
        if base.valid_from == on:
            version.supersedes = None if base.moved else base
            replace_version(base, version, write)
        else:
            ending, blank = end_columns(base)
            validate_and_save(base, write, **blank | {"valid_to": on})
            for follower in base.replaced_by.filter(status=Status.REGISTERED):
                validate_and_save(follower, WriteContext(write.actor, CARRY, ""), replaces=version)
            validate_and_save(version, write, status=Status.REGISTERED, valid_from=on, replaces=base, **ending)
        self.carry(version, merges, write.actor)
        for move in self.moves_after(version):
            validate_and_save(
                move, WriteContext(write.actor, CARRY, ""), registered_on=version.registered_on, is_migrated=False
            )
        return version

    def department_after(self, change: Any, base: Any) -> Department:
        """Return the department that `change` belongs to once it is registered on top of the version `base`."""
        return self.department(base)

    def supersede(self, version: Any, values: Content, write: WriteContext) -> None:
        """Replace a registered version of an activity or a file with a copy that has `values`.

        A version that a transfer to another department or the like created (`moved`) is rewritten in place instead,
        since nobody submitted it.
        """
        if not version.moved:
            columns = {one.attname: getattr(version, one.attname) for one in version._meta.concrete_fields}
            merged, values = (
                self.model(**columns | {"id": None, "supersedes_id": version.pk}),
                {**self.content(version), **values},
            )
            replace_version(version, merged, write)
            version = merged
        self.say(version, values, write)

    def moves_after(self, version: Any) -> Iterator[Any]:
        """Yield the registered versions directly after `version` that nobody submitted (`moved`).

        A transfer to another department, a reorganization or a bulk update created them.
        """
        while version := version.replaced_by.filter(status=Status.REGISTERED, moved=True).first():
            yield version

    def plans(self, versions: Iterable[Any], today: date) -> Iterator[Plan]:
        for version in (one for one in versions if one.valid_from):
            if version.valid_from > today and not version.moved:
                yield Plan(version, version.valid_from)
            if version.valid_to and today < version.valid_to == self.abolition(version)[0]:
                yield Plan(version, version.valid_to, is_end=True)

    def move(self, plan: Plan, on: date, write: WriteContext) -> None:
        version = plan.version
        if plan.is_end:
            self.set_end(version, on, self.abolition(version)[1], write)
            return
        if version.replaces_id is None and getattr(version, self.start_field).start == plan.day:
            setattr(version, self.start_field, plan.as_written(on))
            for one in [one for one in self.followers(version) if getattr(one, self.start_field).start == plan.day]:
                validate_and_save(one, write, **{self.start_field: plan.as_written(on)})
        self.set_start(version, on, on if version.registered_on == plan.day else version.registered_on, write)

    def written_start(self, plan: Plan) -> PartialDate | None:
        start: PartialDate = getattr(plan.version, self.start_field)
        return start if plan.is_start and plan.version.replaces_id is None and start.start == plan.day else None

    def set_start(self, version: Any, on: date, registered_on: date | None, write: WriteContext) -> None:
        """Move the version's start to `on`, and with it the end of the version that it replaces.

        Raises ValidationError.
        """
        old = version.valid_from
        self.before_new_start(version, on)
        if fault := _start_date_error(version, on):
            raise ValidationError({"on": fault})
        if version.replaces is not None:
            validate_and_save(version.replaces, write, valid_to=on)
        validate_and_save(version, write, valid_from=on, registered_on=registered_on)
        for move in self.moves_after(version):
            validate_and_save(move, write, registered_on=registered_on)
        self.realign(version, min(on, old), write)

    def set_end(self, last: Any, on: date | None, reason: str, write: WriteContext) -> None:
        """Move an activity's or file's abolition to `on`, or remove it if `on` is None. Raises ValidationError."""
        old = last.valid_to or date.max
        last = self.before_new_end(last, on, write) if on else last
        if on and (fault := early_end_error(on, last.valid_from, today=timezone.localdate())):
            raise ValidationError({"on": fault})
        self.set_abolition(last, on, reason, write)
        self.realign(last, old, write)

    def call_off(self, plan: Plan, write: WriteContext) -> None:
        self.set_end(plan.version, None, "", write)

    def end_again(self, version: Any, day: date, write: WriteContext) -> None:
        last = self.last(version)
        if last.valid_to or self.date_error(last, day, is_end=True):
            raise DomainError("その後に、変更または廃止が登録されています。")
        ended = version if hasattr(version, "abolition_reason") else getattr(version, self.identity)
        self.set_end(last, day, ended.history.filter(abolished_on=day).latest("history_id").abolition_reason, write)

    @request_cached
    def last(self, version: Any) -> Any:
        """Return the latest registered version of the activity or file that `version` belongs to."""
        return self.versions(version).filter(status=Status.REGISTERED).latest("valid_from")

    def last_before_end(self, request: Any, on: date, write: WriteContext) -> Any:
        """Return an activity's or file's last version, which the `request` for its abolition (廃止) will end on `on`.

        If `on` arrived while the request was pending, the last versions that a transfer to another department or the
        like created from `on` onward are withdrawn first.
        """
        last = self.last(request)
        is_overtaken = last.moved and on <= last.valid_from and self.filed_on(request) < on <= timezone.localdate()
        if is_overtaken:
            last = self.before_new_end(last, on, write)
            request.refresh_from_db()
        return last

    def lock(self, version: Any) -> None:
        lock_parents(version)
        lock_rows(self.versions(version))

    def locked(self, version: Any, write: WriteContext) -> Any:
        """Lock an activity or file and all its versions, check the permission, and return `version` reloaded.

        Raises NotPermitted.
        """
        self.lock(version)
        version = self.model.objects.get(pk=version.pk)
        rules.require(write.actor, write.action, version)
        return version

    def notify(self, version: Any, words: str, actor: Actor, departments: Iterable[Department] = ()) -> None:
        """Notify the clerks and heads of `departments`, by default the version's own, except the actor.

        The notice names the activity or file, followed by `words`.
        """
        text = about(named(self.noun, version), words)
        notify_departments(departments or [version.department], text, self.url(version), actor)

    def concerned(self, last: Any, on: date) -> list[Department]:
        """Return the departments that are affected by the abolition (廃止) of an activity or a file from `on`."""
        return [last.department]

    def dependent_rows(self, last: Version, on: date) -> list[Model]:
        """Return the rows of other registers that referred to an activity or file before its abolition from `on`."""
        return []

    def required(self) -> Sequence[str]:
        """Return the names of the fields that a submission needs today, and that a correction may not empty."""
        raise NotImplementedError

    def enact(self, version: Any, **arguments: Any) -> Any:
        """Call the service that registers a submitted version."""
        raise NotImplementedError

    def abolition_obstacle(self, activity: int, actor: Actor) -> str:
        """Return why this register's entries cannot be changed or ended along with the abolition of `activity`.

        Return "" if nothing prevents it. Obstacles that depend on the date are not checked.
        """
        return ""

    def names_used_only_by(self, activity: Version) -> list[str]:
        """Return the names of this register's entries that belong to the activity's department and serve no other."""
        return []

    def follow_abolition(self, request: Any, actor: Actor) -> None:
        """Draft the changes to this register's entries that go with a `request` to abolish an activity (廃止).

        For example, a personal file that no other activity uses ends with it.
        """

    def publish(self, version: Any, actor: Actor) -> None:
        """Update the public registers as the law requires today, after `version` was registered."""

    def unpublish(self, version: Any, write: WriteContext) -> None:
        """Remove a register entry from the public registers, when it turns out never to have started."""

    def fill(self, version: Any, values: Mapping[str, Any], write: WriteContext) -> None:
        """Set the editable `values` and any derived fields on the version, and validate it without saving."""
        for name, value in values.items():
            setattr(version, name, value)
        version.full_clean()

    def parts(self, version: Any) -> Any:
        """Return the version's content that is stored in another table, in a form that can be compared.

        This is an activity's collecting forms (帳票), or the activities that use a personal file.
        """
        raise NotImplementedError

    def set_parts(self, version: Any, parts: Any, write: WriteContext) -> None:
        """Replace the version's rows in another table (an activity's forms, or a file's activities) with `parts`.

        The argument has the form that the method `parts` returns.
        """
        raise NotImplementedError

    def abolition(self, last: Any) -> tuple[date | None, str]:
        """Return the date and reason of an activity's or file's abolition (廃止). The date is None if there is none."""
        raise NotImplementedError

    def set_abolition(self, last: Any, on: date | None, reason: str, write: WriteContext) -> None:
        """Store an activity's or file's abolition, ending its last version on `on`. None removes the abolition."""
        raise NotImplementedError

    def check_corrected_day(self, version: Version, on: date) -> None:
        """Raise ValidationError if `on` is not acceptable as the corrected start date of `version`."""

    def follow_corrected_end(self, last: Version, ended: date, write: WriteContext) -> Version:
        """Catch up on what an activity or file missed while it was wrongly recorded as abolished from `ended`.

        An example is a transfer to another department. Return its last version.
        """
        raise NotImplementedError

    def before_new_start(self, version: Any, on: date) -> None:
        """Validate the new start date `on` of `version`, or adjust the version for it without saving."""

    def before_new_end(self, last: Any, on: date, write: WriteContext) -> Any:
        """Prepare an activity or file for abolition (廃止) on the new date `on`, and return the version to end then."""
        return last

    def reassign_reopened_change(self, change: Any, write: WriteContext) -> None:
        """Decide which department owns a change to an activity or file after the change's registration was undone."""

    def realign(self, version: Any, since: date, write: WriteContext) -> None:
        """Recompute the department of an activity's or file's versions from `since` on, after their dates changed."""


def _start_date_error(version: Any, on: date) -> str:
    redo = "この範囲にない日にするときは、先にその日付を改めるか、登録を取り消してください。"
    if version.replaces is not None and on <= version.replaces.valid_from:
        return f"前の版の効力が始まる{format_date(version.replaces.valid_from)}より後の日にしてください。{redo}"
    if version.valid_to is not None and on >= version.valid_to:
        return f"つぎの版または廃止の日（{format_date(version.valid_to)}）より前の日にしてください。{redo}"
    founded = version.department.valid_from
    if founded is not None and on < founded <= version.valid_from:
        return f"所管課の設置日（{format_date(founded)}）以後の日にしてください。"
    return ""
