"""The outsourcing list's columns for subcontracting (再委託) and on-site inspections (実地検査)."""

from datetime import date
from functools import cache, partial
from typing import Any

from django.db.models import Case, Exists, OuterRef, Q, When
from django.db.models.lookups import GreaterThanOrEqual

from nerima_core.common import fiscal_year
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.columns import Column, ColumnKind, extra_column
from registry.records.contracts.inspections import INSPECTED, InspectionDays
from registry.records.models import OutsourcingVersion
from registry.records.sheets.regimes import is_under_act

# The sheet has no checkbox for "none", so an empty list means unanswered (NULL) rather than False.
_SUBCONTRACTED = Case(When(~Q(subcontracts=[]), then=True))


def supervision_columns(user: User, day: date) -> list[Column]:
    """Return the outsourcing list's columns for subcontracting and, if the user may see them, inspections.

    Every department sees a record, but not its supervision, so the inspection cells are empty in the rows whose
    supervision the user may not see.
    """
    days = cache(partial(InspectionDays, day))

    def in_sight(value: Any) -> Any:
        value = Case(When(valid_from__lte=day, then=value))  # a future version may be another company's
        if rules.may_on_all(user, "supervision"):
            return value
        seen = rules.permitted(OutsourcingVersion.objects.filter(pk=OuterRef("pk")), user, "supervision")
        return Case(When(Exists(seen), then=value))

    def is_inspected() -> Any:
        year_begins = fiscal_year.first_day(fiscal_year.of(day))
        return in_sight(Case(When(GreaterThanOrEqual(days().last_on(), year_begins), then=True), default=False))

    def due_on() -> Any:
        return in_sight(days().due_on())

    columns = [extra_column("再委託", _SUBCONTRACTED, choices={None: "記載なし"}, group="契約")]
    if rules.may(user, "supervision"):
        label = "年度内の実地検査"
        columns.append(extra_column("実地検査", is_inspected, choices=INSPECTED, expression_label=label, group="監督"))
        columns.append(
            extra_column("前回の実地検査", lambda: in_sight(days().last_on()), ColumnKind.DATE, group="監督")
        )
        if is_under_act(day):
            columns.append(extra_column("実地検査の期限", due_on, ColumnKind.DATE, group="監督"))
    return columns
