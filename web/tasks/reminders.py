"""Sends each alert once to each user, who gets one notice for all of a kind (docs/tasks.md)."""

from collections import defaultdict
from collections.abc import Callable
from datetime import date, datetime, timedelta
from functools import cached_property

from django.db import transaction
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone

from common import failures, municipality
from history.models import TrackedModel
from notices.models import Notice, Reminder
from notices.services import tell
from organization.charge_holders import holders
from organization.models import Role, User
from web.tasks.alerts import Alert, Kind, alerts_of, key_of
from web.tasks.notices import read_done
from web.tasks.sources import TaskSource, row_of

NAMED = 3  # tasks of one source that a notice names; it names every legal deadline
_KEPT = timedelta(days=366)  # so that a task that is settled and opened again does not remind twice
_ONE_STEP = timedelta(minutes=1)  # a service may notify before it writes
_swept: set[date] = set()  # the days on which this process has read every source


def send_all(day: date) -> None:
    """The worker's round. What is urgent aside, a user gets one notice of a kind a day; the rest waits a day."""
    _send(day, lambda source: True, is_round=True, is_complete=True)
    _swept.add(day)


def send_hourly(day: date) -> None:
    """Computed sources are most of the cost, so they are read once a day."""
    if day in _swept:
        _send(day, lambda source: not source.is_computed, is_round=True)
    else:
        send_all(day)


def send_deadlines(day: date, is_wanted: Callable[[TaskSource], bool]) -> int:
    """Only of the deadlines of these sources. Returns of how many tasks somebody was reminded."""
    return len({alert.subject for alert in _send(day, is_wanted)})


def _send(
    day: date, is_wanted: Callable[[TaskSource], bool], *, is_round: bool = False, is_complete: bool = False
) -> list[Alert]:
    municipality.current()  # a job has not read which modules are on
    if is_round:
        read_done(day)
    deliveries = {user: _Delivery(user, day, is_round=is_round) for user in holders(Role, day)}

    def collect(user: User) -> None:
        for recipient, alert in alerts_of(user, day, is_wanted):
            if is_round or alert.deadline:
                deliveries[recipient].alerts.append(alert)
        deliveries[user].is_complete = is_complete

    try:
        failures.each(deliveries, collect)
    finally:
        sent = failures.each([one for one in deliveries.values() if one.alerts or one.is_complete], _Delivery.send)
    return [alert for alerts in sent for alert in alerts]


class _Delivery:
    """One user's alerts of a day. `is_complete`: these are all, so any other task is settled."""

    def __init__(self, user: User, day: date, *, is_round: bool) -> None:
        self.user, self.day, self.is_round = user, day, is_round
        self.yesterday = day - timedelta(days=1)
        self.alerts: list[Alert] = []
        self.is_complete = False
        self._writers: dict[type, dict[int, int]] = {}

    @transaction.atomic
    def send(self) -> list[Alert]:
        """Send what is not recorded, and record it. The user is locked, so two runs at once send nothing twice."""
        User.objects.select_for_update().get(pk=self.user.pk)
        fresh = self._fresh()
        reminded = {alert.subject for alert in fresh if alert.deadline}
        marks, sent = {}, []
        for kind in Kind:
            done: list[Alert] = []
            news: list[Alert] = []
            for alert in (one for one in fresh if one.kind is kind):
                is_known = self._is_known(alert) or (kind is Kind.ARRIVAL and alert.subject in reminded)
                (done if is_known else news).append(alert)
            today = key_of(f"{kind.name} {self.day}")
            is_urgent = kind is Kind.LEGAL or any(one.deadline == self.day or one.source.is_urgent for one in news)
            if news and (today not in self.recorded or is_urgent or not self.is_round):
                tell(self.user, *_notice(kind, news), _tasks(news))
                marks[today] = self.day
                done += news
                sent += news
            marks |= {key: self.day + _KEPT if one.deadline else self.day for one in done for key in one.keys}
        self._record(marks)
        return sent

    @cached_property
    def recorded(self) -> dict[str, date]:
        return dict(Reminder.objects.filter(user=self.user).values_list("key", "kept_until"))

    def _fresh(self) -> list[Alert]:
        """Each once. A head who has the task too is reminded as its owner."""
        own = {alert.subject for alert in self.alerts if alert.deadline and not alert.is_for_head}
        alerts = [alert for alert in self.alerts if not (alert.is_for_head and alert.subject in own)]
        return list({min(alert.keys): alert for alert in alerts if alert.keys - self.recorded.keys()}.values())

    def _is_known(self, alert: Alert) -> bool:
        """Whether the user did it, had a notice of it, or had it before an upgrade."""
        upgraded_on = self.recorded.get(Reminder.UPGRADE)
        if alert.deadline is None:
            return bool(upgraded_on) or self._was_notified(alert, self.yesterday) or self._wrote(row_of(alert.item))
        if upgraded_on is None:
            return False
        if alert.is_late:
            return alert.deadline < upgraded_on
        # The earlier notice may have been about anything on that page, which is too little for the law's days.
        return alert.kind is not Kind.LEGAL and self._was_notified(alert, alert.since)

    def _was_notified(self, alert: Alert, since: date) -> bool:
        """A notice from before a row came back was about its last turn."""
        times = [self._notified[url] for url in (alert.task.url, alert.task.step_url) if url in self._notified]
        if alert.deadline is None and (arrived_at := getattr(alert.item, "arrived_at", None)):
            times = [time for time in times if time > arrived_at - _ONE_STEP]
        return any(timezone.localdate(time) >= since for time in times)

    @cached_property
    def _notified(self) -> dict[str, datetime]:
        """By URL, the time of the last notice."""
        notices = Notice.objects.filter(user=self.user, created_at__date__gte=self.day - _KEPT).exclude(url="")
        return dict(notices.order_by("pk").values_list("url", "created_at"))

    def _wrote(self, row: object) -> bool:
        """Whether the last write to `row` is recent and the user's."""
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
    """None where one has no row, since nothing would tell when that is done."""
    tasks = [(alert.source.code, row_of(alert.item)) for alert in alerts]
    return tasks if all(row for _, row in tasks) else []


def _notice(kind: Kind, alerts: list[Alert]) -> tuple[str, str]:
    """Its text and URL."""
    if len(alerts) == 1:
        return f"{kind.value}：{alerts[0]}", alerts[0].task.step_url or alerts[0].task.url
    by_title: dict[str, list[Alert]] = defaultdict(list)
    for alert in sorted(alerts, key=lambda one: (one.deadline or date.max, one.source.order)):
        by_title[alert.label].append(alert)
    lines = [f"{kind.value}（{len(alerts):,}件）"]
    for title, its in by_title.items():
        named = its if kind is Kind.LEGAL else its[:NAMED]
        lines += [f"・{alert}" for alert in named]
        if more := len(its) - len(named):
            lines.append(f"・{title}　ほか{more:,}件")
    # A head's home does not have the tasks of the staff.
    return "\n".join(lines), alerts[0].task.url if alerts[0].is_for_head else reverse("home")
