"""Home page tasks for records whose period ends soon."""

from collections.abc import Collection, Hashable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from typing import cast

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.organization import features, rules
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Calendar, Due, Task, TaskSource, register
from registry.records.contracts import yearly_contracts
from registry.records.contracts.tasks import ContractsToRenew
from registry.records.models import RecordVersion
from registry.records.models.renewals import table_url
from registry.records.register import yearly_sheets
from registry.records.register.services.endings import ending, reminder_days
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, RecordKind
from registry.records.states import UNDECIDED

AHEAD = 366  # how many days ahead the calendar shows the ends of periods


class Endings(TaskSource):
    """To-dos that ask a department whether its records (記録票) whose period ends soon will continue.

    Those that the yearly renewal (年度更新) covers are left to its to-do. No page lists them all.
    """

    kind: RecordKind
    probe_days: int
    code = "ending"
    order = 150
    verb = "事業の継続を回答する"
    button = "回答"
    actions: tuple[str, ...] = ("answer_ending", "correct_record")
    roles: Collection[str] = [Role.CLERK]
    except_roles: Collection[str] = [Role.OFFICE]
    name = "{row.shown_title}"
    calendar: Calendar | None = Calendar("endings", "期間が満了する記録票", 140, actions)
    has_later_dates = True
    kept_with = __name__
    related = ["proposal__department__parent", "transferred_to__parent"]
    ordering = ["valid_to", "pk"]
    is_personal = False

    @property
    def title(self) -> str:  # type: ignore[override]
        return f"期間が満了する記録票（{self._within()}日以内）"

    def _within(self) -> int:
        return max(self.reminder_days(None))

    def reminder_days(self, item: object) -> list[int]:
        return self.shared("reminder_days", lambda: reminder_days(self.day))

    def for_reminders(self) -> TaskSource | None:
        asked = EndingsToAsk(self.user, self.day, self._shared, kind=self.kind, counted_in=self.counted_in)
        return asked if self.counted_in and asked.is_on() and asked.is_offered() else None

    def is_on(self) -> bool:
        return features.is_on(self.kind.code)

    def probe_options(self) -> dict[str, Hashable]:
        # Do not use `_within` here: the task cache must see that method read the setting.
        return {"probe_days": self.shared("days of the probe", lambda: max(reminder_days(self.day)))}

    def probe(self) -> QuerySet:
        last = self.day + timedelta(days=self.probe_days + 1)
        return self.kind.model.objects.filter(valid_to__gt=self.day, valid_to__lte=last)

    def rows(self) -> QuerySet:
        return ending(self.kind, self.day, self._within())

    def own_rows(self) -> QuerySet:
        return super().own_rows().exclude(self._is_in_renewal())

    def _is_in_renewal(self) -> Q:
        """Return a Q for the contracts, or their system linkages (電算結合), that are due for the yearly renewal.

        The renewal (年度更新) has a single to-do for all of them.
        """
        if not (self.counted_in and self.kind in (OUTSOURCING, LINKAGE) and features.is_on("renew_contracts")):
            return Q(pk__in=[])
        is_renewed = yearly_contracts.runs_out_for_renewal(self.day)
        if self.kind is OUTSOURCING:
            return is_renewed
        alike = {name: OuterRef(name) for name in ("valid_to", "activity_name", "partner_name")}
        contracts = yearly_contracts.renewal_candidates(self.day).filter(is_renewed, **alike)
        return Q(Exists(contracts.filter(outsourcing=OuterRef("linkage__contract"))))

    def read(self, rows: QuerySet) -> QuerySet:
        return super().read(rows.defer("purpose", *self.kind.long_texts))

    def day_of(self, row: RecordVersion) -> date | None:
        return row.last_day

    def task(self, row: RecordVersion) -> Task:
        asks = rules.may(self.user, "answer_ending")
        question = "事業は継続しますか　" if asks else ""
        department = row.owner.full_name
        about = f"{self.kind.short}　{getattr(row, 'partner_name', '')}".strip()
        detail = f"{about}　{format_date(cast(date, row.last_day))}まで　{question}{department}"
        step_url = reverse("answer_ending", args=[self.kind, row.pk]) if asks else ""
        task = self.line(row, detail=detail, state=(row.status, row.get_status_display()), step_url=step_url)
        if asks and yearly_sheets.is_offered(row, self.day) and features.is_on("renew_contracts"):
            return replace(task, verb="年度更新を入力する", button="入力", step_url=table_url(row.owner))
        return task

    def calendar_items(self) -> QuerySet:
        return self.read(self.permitted(ending(self.kind, self.day, AHEAD), self.actions))

    def dates(self, row: RecordVersion) -> Iterator[Due]:
        identity = f"{self.kind.code} {row.serializable_value(self.kind.identity)}"
        title = f"{self.kind.short}：{row.shown_title}"
        outside = f"{self.kind.short}：{self.outside_name(row)}"
        return self.entry(row, title=title, outside_title=outside, departments=[row.owner.full_name], identity=identity)


class EndingsToAsk(Endings):
    """The to-dos behind the reminders that ask whether a record whose period ends soon will continue (継続の確認).

    They go to everyone who may answer, including department heads, unless a change (変更) of the record is in progress.
    """

    actions = ("answer_ending",)
    roles = except_roles = ()
    announces_arrival = False  # the first reminder already announces the task

    def own_rows(self) -> QuerySet:
        rows = self.permitted(self.rows(), self.actions)
        changing = rows.model.objects.filter(replaces__isnull=False, status__in=UNDECIDED).values("replaces")
        return rows.exclude(pk__in=changing).annotate(is_in_renewal=self._is_in_renewal())

    def task(self, row: RecordVersion) -> Task:
        task = super().task(row)
        if getattr(row, "is_in_renewal", False):  # link to the same step as the home page does
            return replace(task, verb=ContractsToRenew.verb, step_url=table_url(row.owner))
        return task


class WatchedEndings(Endings):
    """A task source that shows the office every department's soon-ending records, for information only."""

    code = "watched_ending"
    roles = [Role.OFFICE]
    except_roles = []
    counted_in = None
    calendar = None


for _kind in KINDS.values():
    register(Endings, kind=_kind, counted_in=_kind.list_page)
    register(WatchedEndings, kind=_kind)
