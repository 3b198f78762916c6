"""Registers two kinds of agenda matter: the report on activities (業務), and reports on cancelled proposals.

A proposal is reported if it was cancelled after the council had heard it.
"""

from collections.abc import Sequence
from datetime import date, datetime

from django.db.migrations.recorder import MigrationRecorder
from django.db.models import Exists, OuterRef, QuerySet
from django.utils.text import Truncator

from councils.agenda import cancelled_proposals
from councils.agenda.activities import ActivityReport
from councils.agenda.cancelled_proposals import Cancellation
from councils.agenda.matters import SUGGESTED_FOR, Matter, open_items, register
from councils.agenda.presenters import build_presenters
from councils.letters.queries import closed_items
from councils.models import AgendaItem, Presenter, Result
from nerima_core.common.wareki import format_date
from nerima_core.history.result_cache import CONSTANT_TABLES
from registry.records.models import Proposal

CONSTANT_TABLES.add(MigrationRecorder.Migration._meta.db_table)  # otherwise the home page could not cache its tasks

register(ActivityReport)


@register
class CalledOffProposal(Matter):
    code = cancelled_proposals.MATTER_KIND
    page = "proposal_list"
    is_paper_ready = False  # the reason was written for the office, so the secretariat reads it first

    def __init__(self, row: Proposal, events: Sequence[Cancellation] = ()) -> None:
        super().__init__(row)
        self.events = sorted(events, key=lambda event: event.at)

    def __str__(self) -> str:
        return f"「{Truncator(self.row.title).chars(200)}」の取りやめ"

    @classmethod
    def rows(cls, day: date) -> QuerySet[Proposal]:
        return cancelled_proposals.proposals()

    @classmethod
    def offered(cls, day: date, *, also_listed: bool) -> list[Matter]:
        """Return the proposals with recently cancelled records that have not been reported to the council yet.

        A proposal is returned again when another of its records is cancelled, once its earlier report has a result.
        `also_listed` includes those whose report is on an agenda and has no result yet.
        """
        rows = cls.rows(day)
        if not also_listed:
            rows = rows.filter(~Exists(open_items(cls.code, OuterRef("pk"))))
        proposals = rows.order_by("pk").in_bulk()
        if not proposals:
            return []
        listed_at = cls._listed_at(only_settled=also_listed)
        found: list[Matter] = []
        for key, events in sorted(cancelled_proposals.cancellations_by_proposal(list(proposals)).items()):
            untold = [event for event in events if event.day >= day - SUGGESTED_FOR]
            if key in listed_at:
                untold = [event for event in untold if event.at > listed_at[key]]
            if untold:
                found.append(cls(proposals[key], untold))
        return found

    @classmethod
    def _listed_at(cls, *, only_settled: bool) -> dict[int, datetime]:
        """Return a dict from proposal pk to when the report of its cancellation was last put on a council agenda.

        Deferred reports are ignored. With `only_settled`, so are those that have no result yet.
        """
        items = AgendaItem.objects.filter(matter_kind=cls.code, is_removed=False)
        items = items.exclude(outcome__result=Result.CONTINUED, outcome__is_undone=False)
        if only_settled:
            items = items.filter(outcome__is_undone=False)
        entries = AgendaItem.history.filter(id__in=items.values("pk"), action="add_agenda_item")
        return dict(entries.order_by("history_id").values_list("matter_row", "history_date"))

    @property
    def since(self) -> date:
        return self.events[0].day

    def is_task(self, last_met_on: date) -> bool:
        """Return whether reporting this cancelled proposal to the council should appear as a task.

        It should unless the cancellation predates the upgrade that added these reports. Before that upgrade, the
        council was informed outside the application.
        """
        upgrade = MigrationRecorder.Migration.objects.filter(app="councils", name="0013_council_letters")
        return not upgrade.filter(applied__gt=self.events[-1].at).exists()

    def item(self) -> dict[str, object]:
        values = super().item()
        closed = closed_items().filter(proposal=self.row).last()
        if closed is not None:
            values |= {"is_public": False, "closed_ground": closed.closed_ground or closed.meeting.closed_ground}
        return values

    def presenters(self, day: date) -> list[Presenter]:
        return build_presenters([self.row.owner], "", day)

    def pdf(self, day: date) -> None:
        return None

    @property
    def text(self) -> str:  # type: ignore[override]
        lines = ["１　案件", self.row.title]
        heard = self.row.agenda_items.filter(is_removed=False, outcome__is_undone=False)
        for item in heard.order_by("meeting__held_on"):
            lines.append(
                f"・{item.meeting}（{format_date(item.meeting.held_on)}）　{item.outcome.get_result_display()}"
            )
        lines.append("２　取りやめた事項")
        lines += [f"・{event.subject}（{format_date(event.day)}登録）" for event in self.events]
        lines.append("３　理由")
        lines += dict.fromkeys(event.reason for event in self.events if event.reason)
        return "\n".join(lines)
