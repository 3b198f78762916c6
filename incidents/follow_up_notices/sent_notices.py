"""Loads the documents, calls and visits that informed each audience of an incident, with the facts
recorded for each.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date

from django.db.models import Exists, OuterRef, Subquery

from incidents.cases.active_rows import rows_of
from incidents.duties.coverage import has_new_items
from incidents.duties.reported_facts import records_of
from incidents.follow_up_notices.snapshots import Snapshot, snapshot_of
from incidents.models import (
    Audience,
    Counted,
    FactRecord,
    Incident,
    Quantity,
    Reach,
    ReleasePosting,
    Statement,
    StatementKind,
    Telling,
)
from incidents.models.quantities import PERSONS
from nerima_core.common.request_cache import request_cached
from nerima_core.dispatches.models import Dispatch

COMMISSION = "個人情報保護委員会"
AUDIENCE_OF: dict[str, Audience] = {
    StatementKind.PROMPT: Audience.STATE,
    StatementKind.FINAL: Audience.STATE,
    StatementKind.NOTICE: Audience.PERSONS,
    StatementKind.PRESS_RELEASE: Audience.PRESS,
}


@dataclass(frozen=True)
class Message:
    """One document, call or visit that informed an audience, such as the affected persons, of an incident.

    `paper` is the document, or None for a contact that was only logged in the list of notified parties (報告・通知先).
    `reach` is the group of persons that a notice went to, such as those not yet notified, and `persons` their number.
    """

    audience: str
    day: date
    record: FactRecord
    paper: Statement | None = None
    reach: str = ""
    persons: int | None = None
    is_posted: bool = False

    @property
    def snapshot(self) -> Snapshot:
        return Snapshot.of_record(self.record)

    @property
    def version(self) -> int | None:
        """The ID of the version of the public explanation that the message conveyed, or None."""
        return self.record.account_version_id


@dataclass
class MessageLog:
    """The messages sent about one incident, oldest first, and its current affected counts."""

    messages: list[Message] = field(default_factory=list)
    counts: list[Quantity] = field(default_factory=list)

    def present_snapshot(self, incident: Incident) -> Snapshot:
        return snapshot_of(incident, self.counts)

    def to(self, audience: str) -> list[Message]:
        return [message for message in self.messages if message.audience == audience]

    def last_to(self, audience: str, law: str = "") -> Message | None:
        """Return the last document about the incident that was sent to `audience` under `law`, or None.

        The affected persons may have received different notices, including calls and visits. For them, ignore `law`,
        take each person's latest notice, and return the oldest of those.
        """
        if audience == Audience.PERSONS:
            return next((message for message, _ in self.last_notices()), None)
        papers = [message for message in self.to(audience) if message.paper and message.paper.law == law]
        return papers[-1] if papers else None

    def last_notices(self) -> list[tuple[Message, int]]:
        """Return the notices that are the latest received by some affected persons, each with the number of those
        persons.

        The number is 0 if they were not counted.
        """
        return _last_notices(self.to(Audience.PERSONS))

    def letter_before_cancellation(self) -> Message | None:
        """Return the oldest letter to the affected persons whose readers were not all told of the incident's
        cancellation.

        Return None if there is none.
        """
        notices = [
            message
            for message in self.to(Audience.PERSONS)
            if message.paper or message.reach == Reach.UNDELIVERED or message.snapshot.coverage.is_cancelled
        ]
        return next((notice for notice, _ in _last_notices(notices) if not notice.snapshot.coverage.is_cancelled), None)

    def has_reached(self, persons: int) -> bool:
        """Return whether the incident's notices so far have reached at least `persons` of the affected persons.

        A notice with no recorded number of recipients counts as reaching them all.
        """
        return sum(size or persons for _, size in self.last_notices()) >= persons


def _last_notices(messages: Sequence[Message]) -> list[tuple[Message, int]]:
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
    total = notice.snapshot.coverage.counts.get(PERSONS, 0)
    reached = sum(size for _, size in groups)
    # A new data item makes everybody "not notified" (未通知) again, so a notice to that group goes to the same persons.
    tells_more = any(has_new_items(earlier.snapshot.coverage, notice.snapshot.coverage) for earlier, _ in groups)
    # But if such a notice has a number, it goes first to those who have had none, and only the surplus are repeats.
    is_split = notice.reach == Reach.OWED and notice.persons and total
    is_for_readers = notice.reach in (Reach.TOLD, Reach.ADDED)
    is_repeat = is_for_readers or (tells_more and not is_split)
    groups = [(earlier, size) for earlier, size in groups if size]
    if notice.persons:
        surplus = reached + notice.persons - total if total else 0
        return [*_without(groups, max(surplus, notice.persons if is_repeat else 0)), (notice, notice.persons)]
    if notice.reach and not is_repeat and total > reached:
        return [*groups, (notice, total - reached)]
    return [(notice, reached if is_for_readers else total)]


def _without(groups: list[tuple[Message, int]], persons: int) -> list[tuple[Message, int]]:
    left = []
    for message, size in groups:
        if not size or size > persons:
            left.append((message, max(size - persons, 0)))
        persons = max(persons - size, 0)
    return left


@request_cached
def logs_of(keys: tuple[int, ...]) -> dict[int, MessageLog]:
    """Return a dict from incident ID to its message log.

    It takes at most four queries for any number of incidents.
    """
    logs: dict[int, MessageLog] = defaultdict(MessageLog)
    for message in sorted(_messages(records_of(keys)), key=lambda message: (message.day, message.record.pk)):
        logs[message.record.incident_id].messages.append(message)
    for count in rows_of(Quantity, tuple(logs)):
        if count.counted == Counted.AFFECTED:
            logs[count.incident_id].counts.append(count)
    return logs


def _messages(records: Sequence[FactRecord]) -> Iterator[Message]:
    papers = _sent_papers([record.statement_id for record in records if record.statement_id])
    rows = Telling.objects.in_use().filter(incident__in={record.incident_id for record in records})
    tellings = {row.pk: row for row in rows}
    for record in records:
        if paper := papers.get(record.statement_id or 0):
            yield _of_paper(paper, record, tellings)
        elif row := tellings.get(record.telling_id or 0):
            day = row.told_on.end or row.told_on.start or date.min
            yield Message(row.audience, day, record, None, row.reach, row.persons)


def _of_paper(paper: Statement, record: FactRecord, tellings: dict[int, Telling]) -> Message:
    """Build the `Message` for a document that was sent about an incident.

    If the document has a row in the list of notified parties (`Telling`), that overrides the group and number of
    recipients, which may have been corrected there.
    """
    reach = (paper.coverage or {}).get("reach", "")
    persons = (paper.coverage or {}).get("recipients")
    own_line = tellings.get((vars(paper)["options"] or {}).get("telling", 0))
    if own_line and own_line.reach:
        reach = own_line.reach
        persons = own_line.persons
    day = paper.sent_on or paper.paper_day
    return Message(AUDIENCE_OF[paper.kind], day, record, paper, reach, persons, vars(paper)["is_posted"])


def _sent_papers(keys: list[int]) -> dict[int, Statement]:
    dispatches = Dispatch.objects.filter(kind=Statement.PAPER_KIND, row=OuterRef("pk"))
    postings = ReleasePosting.objects.filter(statement=OuterRef("pk"), is_removed=False)
    sent = Statement.objects.sent().with_dispatch().filter(pk__in=keys, kind__in=AUDIENCE_OF)
    rows = sent.annotate(options=Subquery(dispatches.values("options")[:1]), is_posted=Exists(postings))
    return {row.pk: row for row in rows}
