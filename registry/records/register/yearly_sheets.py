"""Finds the out-of-purpose uses (目的外利用) and provisions (外部提供) that the yearly renewal (年度更新) offers.

They are those that the clerk marked as yearly when filing them.
"""

from collections.abc import Collection
from datetime import date, timedelta
from typing import cast

from django.db.models import Exists, OuterRef, Q

from nerima_core.organization import features
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors
from registry.records.models import EndingAnswer, PeriodEnd, RecordVersion, RenewalBatch, RenewalSheetLine
from registry.records.models.endings import activity_abolished_by
from registry.records.models.parts import WithPeriod
from registry.records.models.renewals import AHEAD, RenewalChoice, has_change_or_end
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION, RecordKind

YEARLY_KINDS = (OUT_OF_PURPOSE, PROVISION)
# The choices of the question `yearly` that mark a record.
_WITHOUT_GAP = "without_gap"
_SAME_SEASON = "same_season"
_YEAR = timedelta(days=365)
_DAY = timedelta(days=1)


def is_offered(record: RecordVersion, day: date) -> bool:
    """Return whether the record is marked as yearly and ends near enough to `day` to be renewed. Makes no query."""
    is_marked = record.answers.get("yearly") in ([_WITHOUT_GAP], [_SAME_SEASON])
    return is_marked and day - _YEAR < (record.valid_to or date.max) <= day + AHEAD + _DAY


def sheets_of(department: Department, day: date) -> list[RecordVersion]:
    """Return the yearly uses and provisions that are due in the department, or in those whose work it took over.

    One is left out if a change or an end was filed for it, it was said to end, its activity is abolished, its
    provider withdrew the consent, or the module of its kind is switched off.
    """
    departments = with_predecessors([department.pk], day=day)
    kinds = [kind for kind in YEARLY_KINDS if features.is_on(kind.code)]
    due = [record for kind in kinds for record in _due(kind, departments, day)]
    return sorted(due, key=lambda record: (record.valid_to, record.activity_number, record.pk))


def _due(kind: RecordKind, departments: Collection[int], day: date) -> list[RecordVersion]:
    same_end = {str(kind.model._meta.model_name): OuterRef("pk"), "until": OuterRef("valid_to")}
    rows = kind.model.objects.filter(
        Q(answers__yearly__0=_WITHOUT_GAP) | Q(answers__yearly__0=_SAME_SEASON),
        kind.model.owned_by(departments),
        ~has_change_or_end(kind.model),
        ~Exists(PeriodEnd.objects.filter(answer=EndingAnswer.ENDS, **same_end)),
        ~activity_abolished_by(OuterRef("valid_to")),
        valid_to__gt=day - _YEAR,
        is_superseded=False,
    )
    return [row for row in rows.select_related("proposal") if is_offered(row, day) and not row.consent_ends_on]


def next_period(record: RecordVersion) -> tuple[date, date]:
    """Return the first and last day to suggest: the same season a year later, or the year after the record's end."""
    over = cast(date, record.valid_to)
    first = _a_year_after(cast(WithPeriod, record).first_day.start or over)
    is_seasonal = record.answers.get("yearly") == [_SAME_SEASON] and first > over
    return first if is_seasonal else over, _a_year_after(over) - _DAY


def _a_year_after(day: date) -> date:
    return date(day.year + 1, day.month, 1) + (day.day - 1) * _DAY


def other_party(record: RecordVersion) -> str:
    """Return who receives the data of a provision, or which activity's data a use takes."""
    provider = [getattr(record, name, "") for name in ("providing_department_name", "providing_activity_name")]
    return getattr(record, "partner_name", "") or "　".join(provider)


def lines_of(batch: RenewalBatch) -> list[RenewalSheetLine]:
    """Return the batch's lines for uses and provisions, with their records."""
    related = ["proposal", *(f"{kind.model._meta.model_name}__proposal" for kind in YEARLY_KINDS)]
    return list(batch.sheet_lines.select_related(*related).order_by("last_day", "pk"))


def marked_lines(batch: RenewalBatch) -> list[RenewalSheetLine]:
    return [line for line in lines_of(batch) if line.choice != RenewalChoice.NONE]


def set_exclusions(lines: Collection[RenewalSheetLine], department: Department, day: date) -> None:
    """Set `exclusion` on each line: why `department` can no longer renew its record, or "". Does not save."""
    last_days = {record: record.last_day for record in sheets_of(department, day)} if lines else {}
    for line in lines:
        is_due = last_days.get(line.sheet) == line.last_day
        line.exclusion = "" if is_due else "別の手続で、変更、終了、訂正、同意の撤回または移管が行われています。"
