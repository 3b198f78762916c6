"""Detects late filings (事後届出): records that began before their proposal was submitted.

This is computed from the dates and never stored. Migrated records and end records are never late. A change counts from
its own first day. A start without a day (「令和8年12月」) is late only if the whole month precedes the submission.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from functools import cache, partial
from typing import Any

from django.db.models import BooleanField, Q, TextField
from django.db.models.expressions import RawSQL
from django.db.models.functions import Cast
from django.db.models.lookups import LessThan
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from registry.records.models import Ground, Proposal, RecordVersion
from registry.records.sheets.kinds import KINDS, LINKAGE, RecordKind, kind_of, sheet_name
from registry.records.sheets.values import written
from registry.records.states import FINAL, Status

MARK = "事後届出"
_FILED = [status for status in FINAL if status != Status.MIGRATED]
_UNFILED = [Status.DRAFT, Status.AWAITING_HEAD]


@dataclass(frozen=True)
class LateFiling:
    """The records of one proposal that began before its submission.

    An unsubmitted proposal counts as submitted today.
    """

    proposal: Proposal
    records: list[RecordVersion]

    @property
    def words(self) -> str:
        """The sentence that explains why the proposal is marked as a late filing."""
        are_changes = all(record.is_change for record in self.records)
        start, deed = ("変更する日", "変更") if are_changes else ("開始日", "開始")
        if self.proposal.form_date is None:
            return f"{start}が本日より前のため、事後届出になります。"
        return f"提出日（{format_date(filed_on(self.proposal))}）より前に{deed}しています。"

    @property
    def lines(self) -> list[str]:
        """One line of text per late record, with its name and start date."""
        return [f"{sheet_name(record)}：{written(start_of(record))}" for record in self.records]

    @property
    def reason(self) -> str:
        """The department's reason for filing late, or 「未記入」 if it gave none."""
        return self.proposal.late_reason or "未記入"


def late_filing(proposal: Proposal, records: Iterable[RecordVersion]) -> LateFiling | None:
    """Return a LateFiling of the `records` that `is_late` finds began before submission, or None. Makes no query."""
    late = [record for record in records if is_late(record, filed_on(proposal))]
    return LateFiling(proposal, late) if late else None


def filed_on(proposal: Proposal) -> date:
    """Return the date of the proposal's first submission (提出日), or today if it has not been submitted."""
    return proposal.form_date or timezone.localdate()


def is_late(record: Any, filed: date) -> bool:
    """Return whether the record began before the filing date `filed`.

    Ends and migrated or withdrawn records are never late. Nor is an unsubmitted change that starts no later than the
    version it replaces.
    """
    start = start_of(record)
    if record.is_end or record.status not in (*_FILED, *_UNFILED) or start.start is None:
        return False
    # A draft change starts as a copy with the old start date, and cannot be submitted until that is changed.
    if record.status in _UNFILED and record.is_change and start.start <= (record.replaces.valid_from or date.min):
        return False
    return (start.end or start.start) < filed


def start_of(record: Any) -> PartialDate:
    """Return the record's start date as written, from which `RecordKind.period` counts."""
    kind = kind_of(record)
    if kind is LINKAGE:
        start = record.changed_on if record.is_change else record.linked_on
    elif kind.has_grounds and Ground.PREAPPROVED in record.grounds and record.applied_on:
        start = record.applied_on
    else:
        start = record.period_from or record.continues_from
    return start  # type: ignore[no-any-return]


def was_filed_late() -> RawSQL:
    """Return an SQL condition for whether a submitted proposal has a record that `is_late`. Not usable in a subquery.

    It is raw SQL because Django takes longer to build the four subqueries than a list takes to show its rows.
    """
    return RawSQL(_any_late_sheet(), [], output_field=BooleanField())  # noqa: S611  our own names and codes


@cache
def _any_late_sheet() -> str:
    proposals, filed = Proposal._meta.db_table, ", ".join(f"'{status.value}'" for status in _FILED)
    return " OR ".join(
        f'EXISTS (SELECT 1 FROM "{kind.model._meta.db_table}" s WHERE s.proposal_id = "{proposals}".id'  # noqa: S608
        f' AND s.status IN ({filed}) AND s.ends_on IS NULL AND {_start(kind)} < CAST("{proposals}".form_date AS TEXT))'
        for kind in KINDS.values()
    )


def began_before_filing(kind: RecordKind) -> Q:
    """Return the condition that a submitted version of this kind `is_late`. Not usable in a subquery."""
    start = RawSQL(_start(kind, f'"{kind.model._meta.db_table}"'), [], output_field=TextField())  # noqa: S611
    return Q(LessThan(start, Cast("proposal__form_date", TextField())), status__in=_FILED, ends_on=None)


def _start(kind: RecordKind, table: str = "s") -> str:
    day = partial(_day_sql, table)
    if kind is LINKAGE:
        return f"CASE WHEN {table}.replaces_id IS NULL THEN {day('linked_on')} ELSE {day('changed_on')} END"
    days = [day("period_from"), day("continues_from")]
    if kind.has_grounds:
        is_preapproved = f"""CAST({table}.grounds AS TEXT) LIKE '%%"{Ground.PREAPPROVED.value}"%%'"""
        days.insert(0, f"CASE WHEN {is_preapproved} THEN {day('applied_on')} END")
    return f"COALESCE({', '.join(days)})"


def _day_sql(table: str, name: str) -> str:
    """Return SQL for the last day that a PartialDateField column (`START/END/…`) can mean.

    The SQL gives the start if there is no end, and NULL for a blank value.
    """
    column = f"{table}.{name}"
    return (
        f"CASE WHEN SUBSTR({column}, 1, 1) IN ('', '/') THEN NULL"
        f" WHEN SUBSTR({column}, 12, 1) = '/' THEN SUBSTR({column}, 1, 10) ELSE SUBSTR({column}, 12, 10) END"
    )
