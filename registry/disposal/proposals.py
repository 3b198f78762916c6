"""案件 as documents with a 保存年限: finished when none of its records is in force any more, in whatever version."""

from collections import defaultdict
from collections.abc import Iterable
from datetime import date, timedelta

from django.db.models import OuterRef, Q, Subquery
from django.utils import timezone

from registry.disposal import kinds
from registry.disposal.kinds import Finished, Holding
from registry.records.models import Attachment, PaperAttachment, Proposal
from registry.records.sheets.kinds import KINDS
from registry.records.states import SETTLED, UNDECIDED, Status

CODE = "proposal"
OVER = [*SETTLED, Status.REJECTED, Status.WITHDRAWN]


def finished(day: date, among: Q) -> Iterable[Finished]:
    """The files finished before `day`, by the last day of their records, else by the day of the 不承認 or 取下げ."""
    last_days = _last_days(day, among)
    reached = Proposal.history.filter(id=OuterRef("pk"), status=OuterRef("status")).order_by("history_date")
    rows = Proposal.objects.filter(among, status__in=OVER).exclude(retention__isnull=False, retention__years=None)
    rows = rows.annotate(over_at=Subquery(reached.values("history_date")[:1])).select_related("retention")
    for row in rows.order_by("pk"):
        days = last_days.get(row.pk) or [timezone.localdate(row.over_at)]
        if max(days) < day:
            years = row.retention.years if row.retention else None
            yield Finished(row.pk, row.document_number, row.title, row.department_id, max(days), years)


def _last_days(day: date, among: Q) -> dict[int, list[date]]:
    """{案件: the last day in force of each record that it names}; a record in use has no last day but `day` itself.

    A 変更 goes on from the decision about the first version, so that all files of a record wait for its end.
    """
    found: dict[int, list[date]] = defaultdict(list)
    for kind in KINDS.values():
        versions = kind.model.objects.filter(Q(valid_from__isnull=False) | Q(status__in=UNDECIDED)).order_by()
        settled = kind.model.objects.filter(status__in=SETTLED, proposal__in=Proposal.objects.filter(among)).order_by()
        versions = versions.filter(**{f"{kind.identity}__in": settled.values(kind.identity)})
        ends: dict[int, date] = {}
        for record, valid_to in versions.values_list(kind.identity, "valid_to"):
            last = valid_to - timedelta(days=1) if valid_to else day
            ends[record] = max(last, ends.get(record, last))
        for proposal, record in settled.values_list("proposal", kind.identity):
            if record in ends:
                found[proposal].append(ends[record])
    return found


PROPOSALS = kinds.Kind(
    code=CODE,
    label="案件",
    model=Proposal,
    finished=finished,
    has_own_years=True,
    # A copied file's papers name the attachments of the first one.
    holdings=(
        Holding(Attachment, "file", "proposal"),
        Holding(PaperAttachment, "attachment__file", "paper__proposal"),
    ),
)
