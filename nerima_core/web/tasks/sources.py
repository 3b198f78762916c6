"""The base class for declaring a kind of task, and the task and calendar entry objects that it produces."""

from collections.abc import Callable, Collection, Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, time, timedelta
from enum import Enum, auto
from functools import cached_property, reduce
from operator import attrgetter, or_
from typing import Any, cast

from django.apps import apps
from django.db.models import Case, Exists, F, Model, OuterRef, QuerySet, When, prefetch_related_objects
from django.db.models.expressions import BaseExpression
from django.urls import reverse
from django.utils.text import Truncator

from nerima_core.common.countdown import Countdown
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.models import TrackedModel
from nerima_core.notices.harmless_names import HarmlessNames
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, Role, User
from nerima_core.web.tasks.keys import case_key_of
from nerima_core.web.tasks.start_dates import first_written

WEEK, MONTH = 7, 30
MANY = 10  # more tasks of one kind than this share one row
USERS_A_DAY = 1000  # the most users whose tasks a process caches
RETURNED_FIRST: Sequence[Any] = [Case(When(return_reason="", then=1), default=0), "-pk"]


class Priority(Enum):
    """How soon a task gets its own row on the home page, instead of being part of a collapsed line."""

    ORDINARY = auto()  # in the week of its due day
    PROMPT = auto()  # at once, like a legal duty; with a deadline, in the last seven days
    REVIEW = auto()  # at once, because somebody waits for the user's review or approval
    HOUSEKEEPING = auto()  # never; it has no due day


@dataclass(frozen=True)
class Task:
    """One thing that a user must do, as listed on the home page.

    Without a deadline (`countdown`) it usually gets a suggested date (目安), counted from `since` or else from `day`.
    Housekeeping and `is_undated` tasks get none.
    """

    title: str
    url: str
    detail: str = ""
    state: tuple[str, str] = ("", "")  # the state chip's style code and label
    day: date | None = None
    countdown: Countdown | None = None
    step_url: str = ""  # where its button leads, if not to `url`
    button: str = ""  # overrides the source's button label
    verb: str = ""  # overrides the source's verb; in a watch-only source, it makes the row the user's own task
    is_awaited: bool = False  # the next step is somebody else's
    since: date | None = None  # when the duty arose, if its source's `arose` does not say
    target: date | None = None  # its target day, if that is given rather than computed
    key: str = ""  # by default built from its source and row. Two sources that describe the same work use the same key
    case: str = ""  # the key of its case; by default from `case_field`. One case's tasks share a row on the home page
    concerns_head: bool = False  # the department head sees it at once, although the staff have this source too
    is_unattended: bool = False  # the office has it because its section has no account
    # for work that starts well before its due day: it gets its own row from this day's week on
    begins_on: date | None = None
    priority: Priority | None = None  # overrides the source's priority
    duty: str = ""  # the name of the legal duty, if it is one: once it has a row, no other task of its case hides it
    is_undated: bool = False  # the law says "promptly" (速やかに) and names no day, so it gets no target day
    is_guideline: bool = False  # its day is a guideline (目安) for a legal duty, and not a day that the law names
    # a referral (照会) or its answer has reached the user: it gets its own row, whatever its day
    is_handed_over: bool = False
    not_before: date | None = None  # the earliest possible target day: the deadline of what must be done first
    # the title for mail, if the row's harmless name says too little. It must contain no user input
    outside_title: str = ""
    approvals: Collection[str] = ()  # the keys of the tasks to approve the documents that complete it


@dataclass(frozen=True)
class Calendar:
    """The calendar category under which one kind of task is shown.

    If `actions` is given, the users permitted those actions see it, instead of the users whose task it is.
    """

    code: str
    label: str
    order: int
    actions: tuple[str, ...] = ()


@dataclass(frozen=True)
class Due:
    """A calendar entry: a deadline, or the day of an event, which is never overdue."""

    day: date
    category: Calendar
    title: str
    url: str
    departments: Sequence[str] = ()  # by their full names
    is_event: bool = False
    part: str = ""  # distinguishes several deadlines of one row, and stays the same when the row is edited
    is_legal: bool = False  # copied from its source
    is_guideline: bool = False  # the day is a guideline (目安), and not one that the law names
    outside_title: str = ""  # for mail and calendar files, without user input; by default its row's harmless name
    identity: str = ""  # identifies the entry in a calendar file, if `url` changes with each version
    starts_at: time | None = None
    ends_at: time | None = None
    place: str = ""
    description: str = ""
    is_cancelled: bool = False  # only a calendar file has such entries

    @property
    def department(self) -> str:
        """The names of the responsible departments (所管課), joined into one string."""
        return "、".join(self.departments)

    def is_late(self, today: date) -> bool:
        """Return whether the entry is a deadline that has passed. An event is never late."""
        return self.day < today and not self.is_event


class TaskSource:
    """The base class for a kind of task, which finds its open rows and turns them into tasks and calendar entries.

    An instance is bound to a user and a day, as a view is to a request.
    """

    code: str
    title: str
    verb = "内容を確認する"  # what the user does, as a sentence
    order: int  # among tasks that are equally urgent, the lowest comes first
    queryset: QuerySet  # the open rows of all users; override `rows` if they depend on the day
    actions: tuple[str, ...]  # any of these completes the task, so the permission table decides whose task it is
    counted_in: str | None  # the list page of its cases; None if the next step is somebody else's
    late_verb = late_button = ""  # if `counted_in` is None: what the user does once the day has passed (督促)

    # If the permission table also lets others help out, these say whose task it is and whose it is not.
    roles: Collection[str] = ()
    except_roles: Collection[str] = ()
    staff_roles: Collection[str] = (Role.CLERK,)  # the roles to which the department head leaves the task

    # Format strings over `row`. The calendar may use `{name}`. Mail and calendar files get `outside_name` instead.
    name, detail, calendar_name = "{row}", "", "{name}"
    page = ""  # the URL name of the case's page, if the row has no URL of its own
    due = ""  # the lookup of the task's date field, which may span a relation
    counts_down = True  # False if that date is not a deadline
    assumed_days = MONTH  # days from arrival to the target day (目安), for a task without a deadline
    # When the duty arose: a date field of the row, or an expression. By default the task's day, or else a time from the
    # audit trail.
    arose: str | BaseExpression | F = ""
    has_further_steps = False  # a step usually leaves its case on the home page, so the menu's count stays
    is_last_step = False  # it is sorted after every other task of its case
    priority = Priority.ORDINARY
    button = ""  # by default its verb without する
    form = ""  # the URL name of the form that completes the task, if that is not on its page
    list_url: Any = ""  # the URL of the list of all these tasks
    is_legal = False  # its deadlines are set by law: its rows come first, and the department head is reminded too
    head_action = ""  # for legal deadlines or duties: the action through which the office's head sees its cases
    announces_arrival = True  # a new task notifies whoever has it
    is_urgent = False  # notify at the next run, even if the day's notice of new tasks has gone out
    calendar: Calendar | None = None
    has_later_dates = False  # `calendar_items` looks beyond `probe`, so the calendar always reads it

    related: Sequence[str] = ()  # for `select_related`
    ordering: Sequence[Any] = ()  # by default the nearest day first
    case_field = "pk"  # the foreign key to the case, if the row is a part of one
    can_return = False  # a row is sent back and forth, so its last write counts as its arrival
    is_live = False  # it reads the clock or files, so its results are never cached
    is_computed = False  # `read` decides in Python what is open, and returns a list
    has_rows = True  # False if `read` does not use the queryset, and so must always be called
    # Set it to False if only the user's roles and departments decide the tasks, so that colleagues share what is read.
    is_personal = True
    # Cache the items under this name too, for the calendar, reminders and heads. The source must not be personal.
    # Set it only if the benchmark shows that the home page needs it.
    memo = ""
    kept_with = ""  # the home page caches it with the sources of this name or app, instead of its own app's
    is_standing_in = False  # set on the copy that builds an unstaffed section's tasks (`web.tasks.fallback_assignees`)

    def __init__(self, user: User, day: date, shared: dict[Any, Any], **options: Any) -> None:
        self.user, self.day, self._shared, self.options = user, day, shared, options
        self.key = cast(Hashable, (type(self), *options.values()))  # several sources may have one code
        vars(self).update(options)

    @property
    def app_label(self) -> str:
        """The app that declares the source."""
        app = apps.get_containing_app_config(type(self).__module__)
        return app.label if app else ""

    @property
    def is_shared(self) -> bool:
        """Whether users with the same roles and departments get the same tasks. A head's tasks mark their own work."""
        return not self.is_personal and Role.HEAD not in self.user.roles_today

    @cached_property
    def memo_group(self) -> str:
        """The name of the group of sources that the home page caches and refreshes together.

        A personal source is cached apart, so that it does not keep colleagues from sharing the others.
        """
        name = self.kept_with or self.app_label
        return f"{name}, personal" if self.is_personal else name

    @property
    def trail(self) -> dict[int, Any]:
        """The audit links that the sources of one `sources_for` call have read (see `ResultCache.get`)."""
        links: dict[int, Any] = self._shared.setdefault("trail", {})
        return links

    def rows(self) -> QuerySet:
        """Return the rows that are open on the source's day, for all users.

        An override may only filter, because the rows of all sources are combined into one query.
        """
        return self.queryset.all()

    def is_on(self) -> bool:
        """Return whether the feature that this task source belongs to is switched on."""
        return not self.actions or any(map(features.is_on, self.actions))

    def is_offered(self) -> bool:
        """Return whether the user's roles allow tasks of this kind at all. Runs no query."""
        held = self.user.roles_today
        fits = not (self.roles and held.isdisjoint(self.roles)) and held.isdisjoint(self.except_roles)
        return fits and self.may(self.actions)

    def own_rows(self) -> QuerySet:
        """Return the open rows that are this user's tasks."""
        return self.permitted(self.rows(), self.actions) if self.has_rows else self.rows()

    def probe(self) -> QuerySet:
        """Return a queryset that is empty only if nobody has a task from this source.

        Override it with a cheaper query if `rows` is costly.
        """
        return self.rows()

    def probe_options(self) -> dict[str, Hashable]:
        """Return stored values that `probe` needs, which are set as attributes before it runs.

        `probe` must not read them itself, since its queryset is cached for the day.
        """
        return {}

    def read(self, rows: QuerySet) -> Any:
        """Return `rows` in display order, with the related data that `task` and `dates` need."""
        by_day = [F(self.due).asc(nulls_last=True)] if self.due else []
        rows = rows.order_by(*self.ordering or [*by_day, "pk"])
        return rows.select_related(*self.related) if self.related else rows

    def arrival(self, model: type[TrackedModel]) -> BaseExpression | F | None:
        """Return a query expression for when a row became a task, which `read` gets as `arose_at`.

        It is `arose` if that is set, else a time from the audit trail. Without `arose`, return None if the tasks are
        found in Python (`is_computed`), can be sent back (`can_return`) or always have a `due` date.
        """
        if not isinstance(self.arose, str):
            return self.arose
        if self.arose:
            return F(self.arose)
        if self.is_computed or self.can_return:
            return None
        fields = {field.name: field for field in model._meta.concrete_fields}
        if self.due in fields and not fields[self.due].null:
            return None
        return first_written(model, *fields.keys() & {"status"})

    def is_pressing(self, item: Any) -> bool:
        """Return whether an item is already a task, rather than only a calendar entry so far. True by default.

        This is for kinds of task whose items are found in Python (`is_computed`).
        """
        return True

    def tasks(self, items: list[Any]) -> list[Task]:
        """Return a Task for each of the items that the home page shows."""
        return [self.task(item) for item in items]

    def task(self, row: Any) -> Task:
        """Return the Task for one item."""
        return self.line(row)

    def countdown(self, deadline: date) -> Countdown:
        """Return the countdown to `deadline` from `self.day`, the day for which tasks are being listed."""
        return Countdown.to(deadline, self.day)

    def target_from(self, start: date, allowed: int) -> date:
        """Return a task's target day: the last working day within `allowed` days of `start`, regardless of today.

        Unless the source is urgent or `allowed` is 0, it is no earlier than the next working day.
        """
        last = start + timedelta(days=allowed)
        target = Countdown.to(last, start).until or last
        if allowed and not self.is_urgent:  # what arrives on Friday evening is not late on Monday morning
            return max(target, working_day_on_or_after(start + timedelta(days=1)))
        return target

    def is_in_calendar(self) -> bool:
        """Return whether this source appears in the user's calendar. Runs no query."""
        if self.calendar is None:
            return False
        return self.may(self.calendar.actions) if self.calendar.actions else self.is_offered()

    def calendar_items(self) -> Any:
        """Return the items whose dates appear in the user's calendar."""
        actions = self.calendar and self.calendar.actions
        return self.read(self.permitted(self.rows(), actions) if actions else self.own_rows())

    def cancelled_items(self) -> Iterable[Model]:
        """Return the cancelled rows, whose dates a previously exported calendar file may contain. Empty by default."""
        return ()

    def dates(self, row: Any) -> Iterator[Due]:
        """Yield the calendar entries for one item."""
        return self.entry(row)

    def department_of(self, item: Any) -> str:
        """Return the full name of the item's department, by which long task lists are grouped; "" if it has none."""
        row = row_of(item)
        return str(getattr(row, "owner", None) or getattr(row or item, "department", None) or "")

    def can_be_blocked(self) -> bool:
        """Return whether this privacy office user may have tasks that are stuck until someone gets an account.

        Runs no query.
        """
        return False

    def blocked_rows(self) -> QuerySet:
        """Return the rows that cannot proceed until the administrator has registered an account."""
        return self.rows().none()

    def acting_department(self, row: Any) -> Department | None:
        """Return the department that has to do the row's task: its `owner`, else its `department`, else None."""
        return getattr(row, "owner", None) or getattr(row, "department", None)

    def acting_role(self, row: Any) -> Role:
        """Return the role that has to do the row's task: CLERK if clerks may in the row's status, else HEAD."""
        for action in self.actions:
            grant = rules.RULES[action].grants.get(Role.CLERK)
            if grant and (grant.states is None or not hasattr(row, "status") or row.status in grant.states):
                return Role.CLERK
        return Role.HEAD

    def for_reminders(self) -> TaskSource | None:
        """Return the TaskSource from which the user's reminders are built, or None if there are to be none.

        A source that reads the clock or files (`is_live`) sends its own notifications.
        """
        return self if self.is_on() and self.is_offered() and not self.is_live else None

    def reminder_days(self, item: Any) -> Sequence[int]:
        """Return the numbers of days before a deadline on which reminders are sent."""
        return [WEEK]

    def reminded_url(self, task: Task) -> str:
        """Return the URL under which the task's reminders are recorded. If it changes, they are sent again."""
        return task.url

    def outside_name(self, item: Any) -> str:
        """Return a name without personal data for the item, for mail and calendar files; "" if it has none.

        These never get a task's title or detail, which may contain user input.
        """
        return self.harmless_names.of(row_of(item))

    @cached_property
    def harmless_names(self) -> HarmlessNames:
        return HarmlessNames()

    def outside_dates(self, item: Any) -> Iterator[Due]:
        """Yield the item's calendar entries, each with an `outside_title` that is safe for mail and calendar files."""
        for due in self.dates(item):
            yield replace(due, outside_title=due.outside_title or self.outside_name(item))

    # Helpers for subclasses

    def line(self, row: Any, **fields: Any) -> Task:
        """Build the row's Task from class attributes such as `name`, `detail` and `due`.

        `fields` overrides its values.
        """
        day = fields.setdefault("day", self.day_of(row))
        fields.setdefault("countdown", self.countdown(day) if day and self.counts_down else None)
        fields.setdefault("detail", self.detail.format(row=row))
        if self.form:
            fields.setdefault("step_url", reverse(self.form, args=[row.pk]))
        if "state" not in fields:
            fields["state"] = getattr(row, "shown_state", None) or (row.status, row.get_status_display())
        return Task(self.name.format(row=row), self.url_of(row), **fields)

    def owed_by(self, department: int | None, task: Task, late_verb: str) -> Task:
        """Return a task that `department` must do, adjusted for the user who is viewing it.

        Office staff and auditors outside that department only wait for it, and once it is late their task is worded
        `late_verb`. The task is unchanged for everybody else, if the office stands in for the department, or if
        `department` is None.
        """
        oversees = self.user.roles_today & {Role.OFFICE, Role.AUDITOR}
        if not oversees or self.is_standing_in or department in {None, *self.user.department_ids_today}:
            return task
        is_late = task.countdown is not None and task.countdown.days < 0
        return replace(task, verb=late_verb, button="状況を確認", step_url="", is_awaited=not is_late)

    def entry(self, row: Any, **fields: Any) -> Iterator[Due]:
        """Yield the row's calendar entry, titled by the `calendar_name` template; nothing without a day or `calendar`.

        `fields` overrides the entry's values.
        """
        if fields.setdefault("day", self.day_of(row)) and self.calendar:
            fields.setdefault("title", self.calendar_name.format(row=row, name=self.name.format(row=row)))
            if "outside_title" not in fields and "{row" not in self.calendar_name and (name := self.outside_name(row)):
                fields["outside_title"] = self.calendar_name.format(name=name)
            if "departments" not in fields:
                fields["departments"] = department_names(row)
            yield Due(category=self.calendar, url=self.url_of(row), **fields)

    def key_of(self, row: Model, code: str = "") -> str:
        """Return the key of the row's task in this source, or in the one with that `code`."""
        return f"{code or self.code}:{case_key_of(row)}"

    def url_of(self, row: Any) -> str:
        """Return the URL of the page of the row's case."""
        return (
            reverse(self.page, args=[row.serializable_value(self.case_field)]) if self.page else row.get_absolute_url()
        )

    def day_of(self, row: Any) -> date | None:
        """Return the row's date from the field that `due` names, or None if the source has no such field."""
        return attrgetter(self.due.replace("__", "."))(row) if self.due else None

    def may(self, actions: Sequence[str]) -> bool:
        """Return whether the user is permitted any of `actions`, regardless of the row."""
        return any(rules.may(self.user, action) for action in actions)

    def permitted(self, rows: QuerySet, actions: Sequence[str]) -> QuerySet:
        """Return the rows on which the user may take any of `actions`.

        Raises TypeError if the user is permitted none of the actions at all, so check `may` first.
        """
        held = [action for action in actions if rules.may(self.user, action)]
        return reduce(or_, (rules.permitted(rows, self.user, action) for action in held))

    def shared[T](self, key: str, read: Callable[[], T]) -> T:
        """Return the result of `read`, computed once under `key` for the sources of one `memo_group`.

        Another group's cache would not notice the value changing. Nor would `memo`, so do not call it in a read that
        `memo` caches.
        """
        if (self.memo_group, key) not in self._shared:
            self._shared[self.memo_group, key] = read()
        found: T = self._shared[self.memo_group, key]
        return found


class Drafts(TaskSource):
    """A task source for a department's drafts. Returned drafts come first, and show the reason for the return."""

    button, assumed_days, ordering, can_return = "編集", 90, RETURNED_FIRST, True
    announces_arrival = False  # a colleague's draft needs no notice, and a return is announced as an outcome

    def own_rows(self) -> QuerySet:
        """Return only the drafts of the user's own departments.

        The office may submit other departments' drafts, but those are not its tasks.
        """
        return super().own_rows().filter(self.queryset.model.owned_by(self.user.department_ids_today))

    def read(self, rows: QuerySet) -> Any:
        if Role.HEAD in self.user.roles_today:
            own = rows.model.history.filter(id=OuterRef("pk"), history_type="+", history_user_id=self.user.pk)
            rows = rows.annotate(is_by_head=Exists(own))
        return super().read(rows)

    def line(self, row: Any, **fields: Any) -> Task:
        fields["concerns_head"] = getattr(row, "is_by_head", False)
        if row.return_reason:
            fields["detail"] = f"差戻し：{Truncator(row.return_reason).chars(60)}"
            fields |= {"state": ("returned", "差戻し"), "button": "修正", "verb": "差戻しに対応する"}
        return super().line(row, **fields)


def row_of(item: Any) -> Any:
    """Return the model instance that a task source's item is, or that a tuple item starts with; else None."""
    first = item[0] if isinstance(item, tuple) else item
    return first if isinstance(first, Model) else None


def prefetch_departments(items: Iterable[Any]) -> None:
    """Prefetch the departments that `department_of` reads, for one source's items.

    Only long task lists need them, so the sources do not have to join them.
    """
    rows = [row for row in map(row_of, items) if row]
    if rows and any(field.name == "department" and field.is_relation for field in rows[0]._meta.fields):
        prefetch_related_objects(rows, "department__parent")


def department_names(row: Any) -> list[str]:
    """Return a list with the full name of the row's department, or `[]` if it has none."""
    department = getattr(row, "department", None)
    return [department.full_name] if department else []
