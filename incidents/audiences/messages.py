"""Reads every paper, call, mail and visit by which an audience was told, each with the facts of its moment.

The facts come from the audit trail. Nothing is inferred from the words of a paper or from the note on a call.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from common.repeated_reads import read_once
from dispatches.models import Dispatch
from incidents.audiences.accounts import Account
from incidents.duties.coverage import added_items
from incidents.models import (
    Audience,
    Counted,
    Incident,
    JointIncident,
    Means,
    Quantity,
    Reach,
    Statement,
    StatementKind,
    StatementStatus,
    Telling,
)

COMMISSION = "個人情報保護委員会"
AUDIENCE_OF: dict[str, Audience] = {
    StatementKind.PROMPT: Audience.STATE,
    StatementKind.FINAL: Audience.STATE,
    StatementKind.NOTICE: Audience.PERSONS,
    StatementKind.PRESS_RELEASE: Audience.PRESS,
}
_TO_COMMISSION = Q(audience=Audience.STATE) & (Q(name__contains=COMMISSION) | Q(means=Means.FORM))
_TO_AUDIENCE = _TO_COMMISSION | Q(audience__in=(Audience.PERSONS, Audience.PRESS))


@dataclass(frozen=True)
class Message:
    """Without a `paper` it is a line of 報告・通知先. `reach` and `persons` say whom a notice reached."""

    audience: str
    day: date
    entered_at: datetime
    account: Account
    paper: Statement | None = None
    reach: str = ""
    persons: int | None = None


@dataclass
class Log:
    """One incident's messages, the oldest first, and the versions of its facts."""

    messages: list[Message] = field(default_factory=list)
    versions: list[tuple[datetime, Incident]] = field(default_factory=list)
    quantities: list[tuple[datetime | None, Quantity]] = field(default_factory=list)

    def account_at(self, moment: datetime) -> Account:
        """For a moment before the incident was entered, it gives the first report."""
        versions = [version for saved_at, version in self.versions if saved_at <= moment]
        return Account(versions[-1] if versions else self.versions[0][1], self._counts_at(moment))

    def present_account(self, incident: Incident) -> Account:
        return Account(incident, self._counts_at(None))

    def _counts_at(self, moment: datetime | None) -> list[Quantity]:
        latest = {row.pk: row for saved_at, row in self.quantities if not (moment and saved_at and saved_at > moment)}
        return [row for row in latest.values() if not row.is_removed]

    def last_to(self, audience: str, law: str = "") -> Message | None:
        """Return the oldest message that is still somebody's last word. A call does not replace a paper to all."""
        messages = [message for message in self.messages if message.audience == audience]
        if audience == Audience.PERSONS:
            return next((message for message, _ in _last_notices(messages)), None)
        papers = [message for message in messages if message.paper]
        if papers:
            messages = [message for message in papers if message.paper and message.paper.law == law]
        return messages[-1] if messages else None

    def has_reached(self, persons: int) -> bool:
        """Return whether the notices so far have reached that many persons, as far as they were counted."""
        notices = _last_notices([message for message in self.messages if message.audience == Audience.PERSONS])
        return sum(size or persons for _, size in notices) >= persons


def _last_notices(messages: Sequence[Message]) -> list[tuple[Message, int]]:
    """Return each notice with the number of persons who have heard nothing since; 0 where nobody counted them."""
    groups: list[tuple[Message, int]] = []
    for message in messages:
        counted = [(earlier, size) for earlier, size in groups if size]
        if message.reach == Reach.UNDELIVERED:
            groups = _without(groups[::-1], message.persons or 0)[::-1]
        elif not message.paper and not message.reach:
            groups = counted or [(message, 0)]
        else:
            groups = _after_notice(groups, message)
    return groups


def _after_notice(groups: list[tuple[Message, int]], notice: Message) -> list[tuple[Message, int]]:
    total = notice.account.persons
    reached = sum(size for _, size in groups)
    # A new item makes everybody 未通知 again, so a notice to those goes to the same persons.
    has_new_items = any(added_items(earlier.account.items, notice.account.items) for earlier, _ in groups)
    is_repeat = notice.reach == Reach.TOLD or has_new_items
    groups = [(earlier, size) for earlier, size in groups if size]
    if notice.persons:
        surplus = reached + notice.persons - total if total else 0
        return [*_without(groups, max(surplus, notice.persons if is_repeat else 0)), (notice, notice.persons)]
    if notice.reach and not is_repeat and total > reached:
        return [*groups, (notice, total - reached)]
    return [(notice, reached if notice.reach == Reach.TOLD else total)]


def _without(groups: list[tuple[Message, int]], persons: int) -> list[tuple[Message, int]]:
    left = []
    for message, size in groups:
        if not size or size > persons:
            left.append((message, max(size - persons, 0)))
        persons = max(persons - size, 0)
    return left


def told(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Narrow to the incidents of which somebody outside may have heard."""
    papers = Statement.objects.filter(incident=OuterRef("pk"), status=StatementStatus.ISSUED)
    joint = JointIncident.objects.filter(incident=OuterRef("pk"))
    tellings = Telling.objects.filter(_TO_AUDIENCE, incident=OuterRef("pk"))
    return incidents.filter(Exists(papers) | Exists(joint) | Exists(tellings))


@read_once
def logs_of(keys: tuple[int, ...]) -> dict[int, Log]:
    """Return the logs by incident, in four queries for any number. It takes one where nobody was told."""
    logs: dict[int, Log] = defaultdict(Log)
    trail = Incident.history.filter(id__in=told(Incident.objects.filter(pk__in=keys)).values("pk"))
    for entry in trail.order_by("history_id"):
        logs[entry.id].versions.append((entry.history_date, entry.instance))
    for entry in Quantity.history.filter(incident__in=list(logs), counted=Counted.AFFECTED).order_by("history_id"):
        saved_at = None if entry.action == "report_incident" else entry.history_date
        logs[entry.incident_id].quantities.append((saved_at, entry.instance))
    for key, message in sorted(_messages(logs), key=lambda pair: (pair[1].day, pair[1].entered_at)):
        logs[key].messages.append(message)
    return logs


def _messages(logs: dict[int, Log]) -> Iterator[tuple[int, Message]]:
    keys = list(logs)
    entries = Telling.history.filter(id=OuterRef("pk")).order_by("history_id").values("history_date")
    rows = Telling.objects.in_use().filter(_TO_AUDIENCE, incident__in=keys).annotate(entered_at=Subquery(entries[:1]))
    tellings = {row.pk: row for row in rows}
    for (key, _), paper in _papers(keys).items():
        options = vars(paper)["options"] or {}
        issued_at = vars(paper)["issued_at"]
        reach = (paper.coverage or {}).get("reach", "")
        persons = (paper.coverage or {}).get("recipients")
        own_line = tellings.pop(options.get("telling", 0), None)
        if own_line and own_line.reach:
            reach = own_line.reach
            persons = own_line.persons
        account = logs[key].account_at(issued_at)
        day = paper.sent_on or paper.paper_day
        yield key, Message(AUDIENCE_OF[paper.kind], day, issued_at, account, paper, reach, persons)
    for row in tellings.values():
        entered_on = timezone.localdate(row.entered_at)
        day = min(row.told_on.end or entered_on, entered_on)
        # A call that is entered later cannot have told what became known after its day.
        moment = min(row.entered_at, timezone.make_aware(datetime.combine(day, time.max)))
        account = logs[row.incident_id].account_at(moment)
        yield row.incident_id, Message(row.audience, day, row.entered_at, account, None, row.reach, row.persons)


def _papers(keys: list[int]) -> dict[tuple[int, int], Statement]:
    """Return the sent papers by the keys of incident and paper. A joint release stands under each of its incidents."""
    issues = Statement.history.filter(id=OuterRef("pk"), status=StatementStatus.ISSUED).order_by("history_id")
    dispatches = Dispatch.objects.filter(kind=Statement.PAPER_KIND, row=OuterRef("pk"))
    sent = Statement.objects.sent().with_dispatch().filter(kind__in=AUDIENCE_OF)
    joint = JointIncident.objects.filter(incident__in=keys).values("statement")
    rows = sent.filter(Q(incident__in=keys) | Q(pk__in=joint)).annotate(
        issued_at=Subquery(issues.values("history_date")[:1]),
        options=Subquery(dispatches.values("options")[:1]),
        joined=F("joint__incident"),
    )
    return {(key, row.pk): row for row in rows for key in (row.incident_id, row.joined) if key in keys}
