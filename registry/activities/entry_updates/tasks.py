"""The home page's task for each change that has outdated register entries.

It has a module of its own, so that reloading it reloads no other task.
"""

from datetime import date, timedelta

from django.db.models import Max, QuerySet
from django.urls import reverse_lazy

from nerima_core.web.tasks import Priority, Task, TaskSource
from nerima_core.web.tasks.start_dates import latest
from registry.activities.entry_updates import queries
from registry.activities.entry_updates.sources import Cause, OutdatedEntry
from registry.activities.models import EntryUpdate

Item = tuple[Cause, list[OutdatedEntry]]


class OutdatedCopies(TaskSource):
    """The to-do items for changed facts that have yet to be applied to the register entries that copied them.

    There is one for each change. It sends no notification when it appears, because the page that saves the change does
    (`announcements`).
    """

    code, title, order = "outdated_copies", "変更の一括反映", 89
    priority = Priority.PROMPT
    verb, button, assumed_days = "変更を台帳に反映する", "反映", 7
    actions, counted_in, list_url = ("update_entries",), "misfit_list", reverse_lazy("entry_update_list")
    is_computed, announces_arrival = True, False
    queryset, has_rows = EntryUpdate.objects.none(), False  # the rows come from the copied-fact sources
    kept_with = __name__
    is_personal = False

    def read(self, rows: QuerySet) -> list[Item]:
        return list(queries.waiting(self.day, self.trail).items())

    def task(self, row: Item) -> Task:
        cause, entries = row
        detail = f"{queries.count_summary(entries)}が、変更前の記載のままです。"
        since = cause.since or _saved_on(entries)
        target = self._target(cause.since) if cause.since else None
        return Task(cause.title, cause.url, detail, ("submitted", "未反映"), since=since, target=target)

    def _target(self, first_day: date) -> date:
        """Return the target date for updating register entries, no later than `first_day`, when they
        become outdated.
        """
        start = first_day - timedelta(days=self.assumed_days)
        return min(self.target_from(start, self.assumed_days), first_day)


def _saved_on(entries: list[OutdatedEntry]) -> date | None:
    """Return the date of the last save in the tables from which the first of the outdated entries copied a fact.

    It is used for a change that has no date of its own.
    """
    models = entries[0].source.saved_in
    return latest(*(model.history.aggregate(at=Max("history_date"))["at"] for model in models))
