"""Sends each task reminder once per user, combining the reminders of one kind into one notice (docs/tasks.md)."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from datetime import date, datetime, timedelta
from functools import cached_property

from django.db import transaction
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import error_isolation, municipality
from nerima_core.history.models import TrackedModel
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice, Reminder
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from nerima_core.web.tasks.alerts import Alert, AlertKind, alerts_of, key_of
from nerima_core.web.tasks.notices import mark_done_notices_read
from nerima_core.web.tasks.snapshots import Snapshot
from nerima_core.web.tasks.sources import TaskSource, row_of

NAMED = 3  # the most tasks of one source that a notice lists; legal deadlines are all listed
_KEPT = timedelta(days=366)  # so that a task that is completed and reopened is not reminded of twice
_ONE_STEP = timedelta(minutes=1)  # a service may notify before it writes
Wanted = Callable[[TaskSource], bool]


def send_all(day: date) -> None:
    """Run the nightly round of reminders over all task sources.

    Unless something is urgent, a user gets one notice of each kind a day, and further reminders wait for the next day.
    """
    send_hourly.forget()
    send_hourly(day)


def send_deadlines(day: date, is_wanted: Wanted) -> int:
    """Send deadline reminders for the sources that `is_wanted` accepts, and return how many tasks they covered."""
    municipality.current()  # a background job has not yet loaded which features are on
    return len({alert.subject for alert in _Round(day, is_wanted).run() or ()})


class _Hourly:
    """A recurring reminder run that reads all its sources once a day, and later only those with changed rows.

    Only the sources that `is_watched` accepts are read again. A change of role assignments counts as a change in all of
    them.
    """

    def __init__(self, is_watched: Wanted, *, deadlines_only: bool = False) -> None:
        self.is_watched, self.is_round = is_watched, not deadlines_only
        self.forget()

    def forget(self) -> None:
        """Discard the saved state, so that the next run reads every source."""
        self._seen: Snapshot | None = None
        self._unfinished: tuple[_Round, Snapshot] | None = None

    def __call__(self, day: date, gives_way: Callable[[], bool] = lambda: False) -> bool:
        """Run one round of reminders. Return False if `gives_way` interrupted it; the next call then resumes it."""
        municipality.current()  # a background job has not yet loaded which features are on
        unfinished, self._unfinished = self._unfinished, None
        its_round, rows = unfinished if unfinished and unfinished[0].day == day else self._next(day)
        if its_round.run(gives_way) is None:
            self._unfinished = its_round, rows
            return False
        self._seen = rows
        return True

    def _next(self, day: date) -> tuple[_Round, Snapshot]:
        if self.is_round:
            mark_done_notices_read(day)
        rows = Snapshot.of(day, self.is_watched)
        if self._seen is None or self._seen.day != day:
            is_wanted = (lambda source: True) if self.is_round else self.is_watched
            return _Round(day, is_wanted, is_round=self.is_round, is_complete=self.is_round), rows
        changed = rows.changed_since(self._seen)
        return _Round(day, (lambda source: source.key in changed) if changed else None, is_round=self.is_round), rows


send_hourly = _Hourly(lambda source: not source.is_computed)  # computed sources are most of the cost
send_legal = _Hourly(lambda source: source.is_legal, deadlines_only=True)


class _Round:
    """One run of task reminders, which collects the alerts user by user and then sends them.

    `is_wanted` selects the task sources to check. If it is None, no user's tasks are checked.
    """

    def __init__(
        self, day: date, is_wanted: Wanted | None, *, is_round: bool = False, is_complete: bool = False
    ) -> None:
        self.day, self.is_wanted, self.is_complete = day, is_wanted or (lambda source: False), is_complete
        self.unread = holders(Role, day) if is_wanted else []
        self.deliveries: dict[User, _Delivery] = {}
        self.is_round = is_round

    def run(self, gives_way: Callable[[], bool] = lambda: False) -> list[Alert] | None:
        """Collect and send the alerts, and return those sent; None if `gives_way` interrupted the run.

        An error for one user is raised, but does not hold back the other users' alerts.
        """
        try:
            error_isolation.each(self._users(gives_way), self._collect)
        except Exception:
            self._send()
            raise
        return None if self.unread else self._send()

    def _users(self, gives_way: Callable[[], bool]) -> Iterator[User]:
        while self.unread:
            yield self.unread.pop(0)
            if gives_way():
                return

    def _collect(self, user: User) -> None:
        for recipient, alert in alerts_of(user, self.day, self.is_wanted):
            if self.is_round or alert.deadline:
                self._delivery(recipient).alerts.append(alert)
        self._delivery(user).is_complete = self.is_complete

    def _delivery(self, user: User) -> _Delivery:
        return self.deliveries.setdefault(user, _Delivery(user, self.day, is_round=self.is_round))

    def _send(self) -> list[Alert]:
        due = [one for one in self.deliveries.values() if one.alerts or one.is_complete]
        return [alert for alerts in error_isolation.each(due, _Delivery.send) for alert in alerts]


class _Delivery:
    """One user's alerts for a day, ready to send.

    `is_complete` means that all sources were read, so any task without an alert here is finished.
    """

    def __init__(self, user: User, day: date, *, is_round: bool) -> None:
        self.user, self.day, self.is_round = user, day, is_round
        self.yesterday = day - timedelta(days=1)
        self.alerts: list[Alert] = []
        self.is_complete = False
        self._writers: dict[type, dict[int, int]] = {}

    @transaction.atomic
    def send(self) -> list[Alert]:
        """Send and record the user's new alerts, and return those sent.

        Unnecessary alerts are only recorded. In a regular round, alerts wait if the day's notice of their kind has gone
        out and none is urgent. The user's row is locked, so that two concurrent runs send nothing twice.
        """
        User.objects.select_for_update().get(pk=self.user.pk)
        fresh = self._unsent_alerts()
        reminded = {alert.subject for alert in fresh if alert.deadline}
        marks, sent = {}, []
        for kind in AlertKind:
            done: list[Alert] = []
            news: list[Alert] = []
            for alert in (one for one in fresh if one.kind is kind):
                is_known = self._is_known(alert) or (kind is AlertKind.ARRIVAL and alert.subject in reminded)
                (done if is_known else news).append(alert)
            today = key_of(f"{kind.name} {self.day}")
            is_urgent = kind is AlertKind.LEGAL or any(one.deadline == self.day or one.source.is_urgent for one in news)
            if news and (today not in self.recorded or is_urgent or not self.is_round):
                text, url = _notice(kind, news)
                tell(self.user, mailable(text), url, _tasks(news))
                marks[today] = self.day
                done += news
                sent += news
            marks |= {key: self.day + _KEPT if one.deadline else self.day for one in done for key in one.keys}
        self._record(marks)
        return sent

    @cached_property
    def recorded(self) -> dict[str, date]:
        return dict(Reminder.objects.filter(user=self.user).values_list("key", "kept_until"))

    def _unsent_alerts(self) -> list[Alert]:
        """Return the alerts that are not yet recorded, without duplicates.

        A department head who also has the task is reminded only as its owner.
        """
        own = {alert.subject for alert in self.alerts if alert.deadline and not alert.is_for_head}
        alerts = [alert for alert in self.alerts if not (alert.is_for_head and alert.subject in own)]
        return list({min(alert.keys): alert for alert in alerts if alert.keys - self.recorded.keys()}.values())

    def _is_known(self, alert: Alert) -> bool:
        """Return whether the alert is unnecessary, because the user already knows of the task.

        Without a deadline, that is so if the user recently caused it or was notified, or had it before an upgrade. An
        alert with a deadline can be unnecessary only just after an upgrade.
        """
        upgraded_on = self.recorded.get(Reminder.UPGRADE)
        if alert.deadline is None:
            return (
                bool(upgraded_on)
                or self._was_notified(alert, self.yesterday)
                or self._was_last_writer(row_of(alert.item))
            )
        if upgraded_on is None:
            return False
        if alert.is_late:
            return alert.deadline < upgraded_on
        # The earlier notice may have been about anything on that page, which is not enough for a legal deadline.
        return alert.kind is not AlertKind.LEGAL and self._was_notified(alert, alert.since)

    def _was_notified(self, alert: Alert, since: date) -> bool:
        """Return whether the user has had a notice linking to the task's page on or after `since`.

        For an alert without a deadline, a notice from before the task last reached the user does not count.
        """
        times = [self._notified[url] for url in (alert.task.url, alert.task.step_url) if url in self._notified]
        if alert.deadline is None and (arrived_at := getattr(alert.item, "arrived_at", None)):
            times = [time for time in times if time > arrived_at - _ONE_STEP]
        return any(timezone.localdate(time) >= since for time in times)

    @cached_property
    def _notified(self) -> dict[str, datetime]:
        """A dict from URL to the time of the user's last notice that links to it, within the past year."""
        notices = Notice.objects.filter(user=self.user, created_at__date__gte=self.day - _KEPT).exclude(url="")
        return dict(notices.order_by("pk").values_list("url", "created_at"))

    def _was_last_writer(self, row: object) -> bool:
        """Return whether the user made the last write to `row`, and did so yesterday or later."""
        if not isinstance(row, TrackedModel):
            return False
        if (model := type(row)) not in self._writers:
            recent = model.history.filter(history_date__date__gte=self.yesterday).order_by("history_id")
            self._writers[model] = dict(recent.values_list("id", "history_user_id"))
        return self._writers[model].get(row.pk) == self.user.pk

    def _record(self, marks: dict[str, date]) -> None:
        new = marks.keys() - self.recorded.keys()
        Reminder.objects.bulk_create(Reminder(user=self.user, key=key, kept_until=marks[key]) for key in new)
        if self.is_complete:
            current = {key for alert in self.alerts for key in alert.keys}
            over = [key for key, until in self.recorded.items() if until < self.day and key not in current]
            Reminder.objects.filter(user=self.user, key__in=[*over, Reminder.UPGRADE]).delete()


def _tasks(alerts: list[Alert]) -> list[tuple[str, Model]]:
    """Return (task source's code, model instance) for each alert's task, or `[]` if any task has no instance.

    Without an instance, nothing could tell when that task is done.
    """
    tasks = [(alert.source.code, row_of(alert.item)) for alert in alerts]
    return tasks if all(row for _, row in tasks) else []


def _notice(kind: AlertKind, alerts: list[Alert]) -> tuple[str, str]:
    """Return the text and the URL of the notice that combines the alerts."""
    if len(alerts) == 1:
        return f"{kind.value}：{alerts[0]}", alerts[0].task.step_url or alerts[0].task.url
    by_title: dict[str, list[Alert]] = defaultdict(list)
    for alert in sorted(alerts, key=lambda one: (one.deadline or date.max, one.source.order)):
        by_title[alert.label].append(alert)
    lines = [f"{kind.value}（{len(alerts):,}件）"]
    for title, its in by_title.items():
        named = its if kind is AlertKind.LEGAL else its[:NAMED]
        lines += [f"・{alert}" for alert in named]
        if more := len(its) - len(named):
            lines.append(f"・{title}　ほか{more:,}件")
    # A department head's home page does not list the staff's tasks.
    return "\n".join(lines), alerts[0].task.url if alerts[0].is_for_head else reverse("home")
