"""The declaration of one kind of thing that waits, and what the home and the calendar get from it."""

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
MANY = 10  # more tasks of one kind are one row
USERS_A_DAY = 1000  # whose tasks a process keeps at most
RETURNED_FIRST: Sequence[Any] = [Case(When(return_reason="", then=1), default=0), "-pk"]


class Priority(Enum):
    """When a task is a row of the home. Until then it lies in a folded line."""

    ORDINARY = auto()  # in the week of its day
    PROMPT = auto()  # at once, as a legal duty is; with a deadline, in its last seven days
    REVIEW = auto()  # at once, because somebody waits for the user's review or approval
    HOUSEKEEPING = auto()  # never, and it has no day


@dataclass(frozen=True)
class Task:
    """One deed. Without a countdown it gets a target day, counted from `since` or else from `day`."""

    title: str
    url: str
    detail: str = ""
    state: tuple[str, str] = ("", "")  # the code of its look, and its words
    day: date | None = None
    countdown: Countdown | None = None
    step_url: str = ""  # where its button leads, if not to `url`
    button: str = ""  # if not that of its source
    verb: str = ""  # likewise; it makes a row of a source that is only watched the user's task
    is_awaited: bool = False  # the next step is somebody else's
    since: date | None = None  # when the duty arose, if its source's `arose` does not say
    target: date | None = None  # its target day, where that is given and not counted
    key: str = ""  # by default of its source and its row. Two sources that name the same deed give the same key
    case: str = ""  # the key of its case, if not by `case_field`. The tasks of one case are one row of the home
    concerns_head: bool = False  # the head has it at once, although the staff have its source too
    is_unattended: bool = False  # the office has it, because its 課 has no account
    begins_on: date | None = None  # where the work begins well before its day: it is a row from this week on
    priority: Priority | None = None  # if not that of its source
    duty: str = ""  # the name of the legal duty that it is: once it is a row, no other task of its case hides it
    is_undated: bool = False  # the law says 速やかに and names no day, so it gets no target day
    is_guideline: bool = False  # its day is a guideline (目安) for a legal duty, and not a day that the law names
    is_handed_over: bool = False  # a 照会 or its answer has reached the user: it is a row, whatever its day
    not_before: date | None = None  # its target day is no earlier: the deadline of what must be done first
    outside_title: str = ""  # for mail, where its row's harmless name says too little. It must have no typed text
    approvals: Collection[str] = ()  # the keys of the tasks to approve the papers by which it is done


@dataclass(frozen=True)
class Calendar:
    """A source's category in the calendar. `actions`: who sees it there, if others than those whose task it is."""

    code: str
    label: str
    order: int
    actions: tuple[str, ...] = ()


@dataclass(frozen=True)
class Due:
    """An entry of the calendar: the last `day` for something, or the day of an event, which is never late."""

    day: date
    category: Calendar
    title: str
    url: str
    departments: Sequence[str] = ()  # by their full names
    is_event: bool = False
    part: str = ""  # tells several deadlines of one row apart, and stays when the row is edited
    is_legal: bool = False  # as its source is
    is_guideline: bool = False  # as of a task
    outside_title: str = ""  # for mail and calendar files, without typed text; by default its row's harmless name
    identity: str = ""  # names its subject in a calendar file, where `url` changes with each version
    starts_at: time | None = None
    ends_at: time | None = None
    place: str = ""
    description: str = ""
    is_cancelled: bool = False  # only a calendar file has such entries

    @property
    def department(self) -> str:
        """所管課 in words."""
        return "、".join(self.departments)

    def is_late(self, today: date) -> bool:
        """Whether its day has passed."""
        return self.day < today and not self.is_event


class TaskSource:
    """One kind of thing that waits. An instance is bound to a user and a day, as a view is to a request."""

    code: str
    title: str
    verb = "内容を確認する"  # what the user does, as a sentence
    order: int  # among tasks that are equally urgent, the lowest comes first
    queryset: QuerySet  # what is open, for whomever; override `rows` where that depends on the day
    actions: tuple[str, ...]  # any of them settles it, so the permission table says whose task it is
    counted_in: str | None  # the list of its cases; None where the next step is somebody else's
    late_verb = late_button = ""  # of such a source: what the user does once the day has passed (督促)

    # For where the permission table also lets others help out: whose task it is, and whose it is not.
    roles: Collection[str] = ()
    except_roles: Collection[str] = ()
    staff_roles: Collection[str] = (Role.CLERK,)  # to whom the head of their 課 leaves it

    # Format strings over `row`. The calendar may use `{name}`. Mail and calendar files get `outside_name` instead.
    name, detail, calendar_name = "{row}", "", "{name}"
    page = ""  # the route of the case's page, where the row has no URL of its own
    due = ""  # the field of its day, which may lie across a relation
    counts_down = True  # False: the day is no deadline
    assumed_days = MONTH  # from its arrival to the target day (目安) of a task without a deadline
    # When the duty arose: a date field of the row, or an expression. By default its day, or else what the trail says.
    arose: str | BaseExpression | F = ""
    has_further_steps = False  # a step usually leaves its case on the home, so the menu's count stays
    is_last_step = False  # it follows every other task of its case
    priority = Priority.ORDINARY
    button = ""  # by default its verb without する
    form = ""  # the route of the form that settles it, if that is not on its page
    list_url: Any = ""  # the list of all of them
    is_legal = False  # its days are the law's: its rows come first, and the head is reminded too
    head_action = ""  # of a source with legal deadlines or duties: the action by which the office's head sees its cases
    announces_arrival = True  # a new task notifies whoever has it
    is_urgent = False  # at the next round, even if the day's notice of new tasks has gone out
    calendar: Calendar | None = None
    has_later_dates = False  # `calendar_items` looks beyond `probe`, so the calendar always reads it

    related: Sequence[str] = ()  # for `select_related`
    ordering: Sequence[Any] = ()  # by default the nearest day first
    case_field = "pk"  # the foreign key to the case, where the row is its part
    can_return = False  # a row is sent back and forth, so it arrived when it was last written
    is_live = False  # it reads the clock or files, so nothing of it is kept
    is_computed = False  # `read` decides in Python what waits, and returns a list
    has_rows = True  # False: `read` looks elsewhere, so it is always called
    # Keep what is read in `history.result_cache` under this name, for all who have the same roles and departments.
    # Only where the bench shows that the home needs it.
    memo = ""
    kept_with = ""  # the home keeps it with the sources of this name or app, if not with its own app's
    is_standing_in = (
        False  # of the copy that words the tasks of a 課 without an account (`web.tasks.fallback_assignees`)
    )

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
    def memo_group(self) -> str:
        """The name of the sources that the home keeps, and reads again, together."""
        return self.kept_with or self.app_label

    def rows(self) -> QuerySet:
        """What is open on the day. Filters only: all sources' rows are asked for in one query."""
        return self.queryset.all()

    def is_on(self) -> bool:
        """Whether its module is."""
        return not self.actions or any(map(features.is_on, self.actions))

    def is_offered(self) -> bool:
        """Whether anything of this kind can wait for the user; no query."""
        held = self.user.roles_today
        fits = not (self.roles and held.isdisjoint(self.roles)) and held.isdisjoint(self.except_roles)
        return fits and self.may(self.actions)

    def own_rows(self) -> QuerySet:
        """Those of `rows` that wait for the user."""
        return self.permitted(self.rows(), self.actions) if self.has_rows else self.rows()

    def probe(self) -> QuerySet:
        """Rows without which nothing waits for anybody. Where `rows` is costly, simpler ones will do."""
        return self.rows()

    def probe_options(self) -> dict[str, Hashable]:
        """Return the stored values that `probe` gets as attributes. It reads none, since it is kept for the day."""
        return {}

    def read(self, rows: QuerySet) -> Any:
        """`rows` in their order, with all that `task` and `dates` show."""
        by_day = [F(self.due).asc(nulls_last=True)] if self.due else []
        rows = rows.order_by(*self.ordering or [*by_day, "pk"])
        return rows.select_related(*self.related) if self.related else rows

    def arrival(self, model: type[TrackedModel]) -> BaseExpression | F | None:
        """Return when a row became a task; `read` gets it as `arose_at`. A computed source has no default."""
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
        """Of a computed source: whether an item is a task already, or as yet only in the calendar."""
        return True

    def tasks(self, items: list[Any]) -> list[Task]:
        """The lines of the items that the home shows."""
        return [self.task(item) for item in items]

    def task(self, row: Any) -> Task:
        """The line of one item."""
        return self.line(row)

    def countdown(self, deadline: date) -> Countdown:
        """The days left of a line."""
        return Countdown.to(deadline, self.day)

    def target_from(self, start: date, allowed: int) -> date:
        """Return the last open day within the days allowed. It does not depend on today."""
        last = start + timedelta(days=allowed)
        target = Countdown.to(last, start).until or last
        if allowed and not self.is_urgent:  # what arrives on Friday evening is not late on Monday morning
            return max(target, working_day_on_or_after(start + timedelta(days=1)))
        return target

    def is_in_calendar(self) -> bool:
        """Whether the user's calendar has this source; no query."""
        if self.calendar is None:
            return False
        return self.may(self.calendar.actions) if self.calendar.actions else self.is_offered()

    def calendar_items(self) -> Any:
        """The items whose `dates` it has."""
        actions = self.calendar and self.calendar.actions
        return self.read(self.permitted(self.rows(), actions) if actions else self.own_rows())

    def cancelled_items(self) -> Iterable[Model]:
        """Return the items that were called off, whose `dates` an earlier calendar file may have had."""
        return ()

    def dates(self, row: Any) -> Iterator[Due]:
        """The calendar's entries for one item."""
        return self.entry(row)

    def department_of(self, item: Any) -> str:
        """The full name by which many tasks are grouped; empty without one."""
        row = row_of(item)
        return str(getattr(row, "owner", None) or getattr(row or item, "department", None) or "")

    def can_be_blocked(self) -> bool:
        """Return whether a row can wait for an account. The user is one of the office; no query."""
        return False

    def blocked_rows(self) -> QuerySet:
        """Return the rows that nobody can move until the administrator has registered an account."""
        return self.rows().none()

    def acting_department(self, row: Any) -> Department | None:
        """Return the department that has to take the row's step."""
        return getattr(row, "owner", None) or getattr(row, "department", None)

    def acting_role(self, row: Any) -> Role:
        """Return the role that the row's step needs."""
        for action in self.actions:
            grant = rules.RULES[action].grants.get(Role.CLERK)
            if grant and (grant.states is None or not hasattr(row, "status") or row.status in grant.states):
                return Role.CLERK
        return Role.HEAD

    def for_reminders(self) -> TaskSource | None:
        """The source of whose tasks the user is reminded. What is live notifies by itself."""
        return self if self.is_on() and self.is_offered() and not self.is_live else None

    def reminder_days(self, item: Any) -> Sequence[int]:
        """How many days before a deadline its reminders come."""
        return [WEEK]

    def reminded_url(self, task: Task) -> str:
        """Return the URL under which its reminders are recorded. Under a new one they would be sent again."""
        return task.url

    def outside_name(self, item: Any) -> str:
        """Return what mail and calendar files call `item`: its row's harmless name, or nothing if it has none.

        They never get a task's title or detail, which may contain what somebody typed.
        """
        return self.harmless_names.of(row_of(item))

    @cached_property
    def harmless_names(self) -> HarmlessNames:
        return HarmlessNames()

    def outside_dates(self, item: Any) -> Iterator[Due]:
        """Yield the `dates` of `item`, each with an `outside_title`."""
        for due in self.dates(item):
            yield replace(due, outside_title=due.outside_title or self.outside_name(item))

    # For the declarations to call.

    def line(self, row: Any, **fields: Any) -> Task:
        """The declared task of `row`, but for `fields`."""
        day = fields.setdefault("day", self.day_of(row))
        fields.setdefault("countdown", self.countdown(day) if day and self.counts_down else None)
        fields.setdefault("detail", self.detail.format(row=row))
        if self.form:
            fields.setdefault("step_url", reverse(self.form, args=[row.pk]))
        if "state" not in fields:
            fields["state"] = getattr(row, "shown_state", None) or (row.status, row.get_status_display())
        return Task(self.name.format(row=row), self.url_of(row), **fields)

    def owed_by(self, department: int | None, task: Task, late_verb: str) -> Task:
        """`task` for that department. Office and auditor only wait for it, and remind it once it is late."""
        oversees = self.user.roles_today & {Role.OFFICE, Role.AUDITOR}
        if not oversees or self.is_standing_in or department in {None, *self.user.department_ids_today}:
            return task
        is_late = task.countdown is not None and task.countdown.days < 0
        return replace(task, verb=late_verb, button="状況を確認", step_url="", is_awaited=not is_late)

    def entry(self, row: Any, **fields: Any) -> Iterator[Due]:
        """The declared calendar entry of `row`, but for `fields`; none without a day."""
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
        """The page of its case."""
        return (
            reverse(self.page, args=[row.serializable_value(self.case_field)]) if self.page else row.get_absolute_url()
        )

    def day_of(self, row: Any) -> date | None:
        """The value of `due`."""
        return attrgetter(self.due.replace("__", "."))(row) if self.due else None

    def may(self, actions: Sequence[str]) -> bool:
        """Whether the user has any of `actions` at all."""
        return any(rules.may(self.user, action) for action in actions)

    def permitted(self, rows: QuerySet, actions: Sequence[str]) -> QuerySet:
        """Those of `rows` on which the user may do any of `actions`."""
        held = [action for action in actions if rules.may(self.user, action)]
        return reduce(or_, (rules.permitted(rows, self.user, action) for action in held))

    def shared[T](self, key: str, read: Callable[[], T]) -> T:
        """What one module's sources need, read once for a page. Not inside `memo`, which would not see it change."""
        if key not in self._shared:
            self._shared[key] = read()
        found: T = self._shared[key]
        return found


class Drafts(TaskSource):
    """A department's drafts. Those that were returned come first, and say what to correct."""

    button, assumed_days, ordering, can_return = "編集", 90, RETURNED_FIRST, True
    announces_arrival = False  # a colleague's draft is no news, and a return is an outcome

    def own_rows(self) -> QuerySet:
        """The office may submit the drafts of others, but they do not wait for it."""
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
    """The stored row that a source's item is or begins with; else None."""
    first = item[0] if isinstance(item, tuple) else item
    return first if isinstance(first, Model) else None


def prefetch_departments(items: Iterable[Any]) -> None:
    """Read what `department_of` needs for one source's items. Only many tasks need it, so no source has to join it."""
    rows = [row for row in map(row_of, items) if row]
    if rows and any(field.name == "department" and field.is_relation for field in rows[0]._meta.fields):
        prefetch_related_objects(rows, "department__parent")


def department_names(row: Any) -> list[str]:
    """The full name of the row's department, if it has one."""
    department = getattr(row, "department", None)
    return [department.full_name] if department else []
