"""Computes a draft proposal's submission deadline (提出期限) from the earliest start date on its records."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from registry.records.models import Proposal, RecordVersion
from registry.records.planning.deadlines import Deadline, Deadlines
from registry.records.review.checks.fields import start_field
from registry.records.sheets.kinds import KINDS, kind_of
from registry.records.states import Status


def deadline_of(records: Sequence[RecordVersion], deadlines: Deadlines) -> Deadline | None:
    """Return the submission deadline for the records' earliest start date, or None if none has a start date.

    The start date of a version that ends a record (終了) is ignored.
    """
    starts = [getattr(record, start_field(record)) for record in records if not record.is_end]
    first = min((start for start in starts if start.start), key=lambda start: start.start, default=None)
    if first is None:
        return None
    return deadlines.of([kind_of(record) for record in records], first)


def upcoming_deadlines(drafts: Sequence[Proposal], today: date) -> dict[int, date]:
    """Return a dict from draft pk to its submission deadline (提出期限), where that is known and has not passed.

    The drafts must have been loaded through `with_kinds`.
    """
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
