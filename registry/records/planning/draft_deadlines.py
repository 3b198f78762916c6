"""The 提出期限 of a draft, from the first day that its sheets name."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from registry.records.models import Proposal, RecordVersion
from registry.records.planning.deadlines import Deadline, Deadlines
from registry.records.review.checks.fields import start_field
from registry.records.sheets.kinds import KINDS, kind_of
from registry.records.states import Status


def deadline_of(records: Sequence[RecordVersion], deadlines: Deadlines) -> Deadline | None:
    """Return None while no sheet names a first day."""
    starts = [getattr(record, start_field(record)) for record in records if not record.is_end]
    first = min((start for start in starts if start.start), key=lambda start: start.start, default=None)
    if first is None:
        return None
    return deadlines.of([kind_of(record) for record in records], first)


def days_ahead(drafts: Sequence[Proposal], today: date) -> dict[int, date]:
    """Return by draft the 提出期限 that is known and has not passed. The drafts were read `with_kinds`."""
    sheets: dict[int, list[RecordVersion]] = defaultdict(list)
    for code, kind in KINDS.items():
        holders = [draft for draft in drafts if vars(draft)["kinds"][code]]
        for record in kind.model.objects.filter(proposal__in=holders).exclude(status=Status.WITHDRAWN):
            sheets[record.proposal_id].append(record)
    deadlines = Deadlines(today)
    days = {}
    for pk, records in sheets.items():
        deadline = deadline_of(records, deadlines)
        if deadline and deadline.day and not deadline.is_missed:
            days[pk] = deadline.day
    return days
