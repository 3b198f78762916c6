"""Extra columns by which the incident list can be queried, beyond those that it shows by default."""

from typing import Any

from django.db.models import BigIntegerField, Case, OuterRef, Q, Subquery, Sum, Value, When
from django.db.models.functions import Coalesce, Replace
from django.db.models.lookups import Exact

from incidents.cases.narrowing import month_of
from incidents.models import Incident, IncidentDepartment, Quantity
from incidents.models.quantities import PERSONS, Counted
from nerima_core.common.fields import StartTransform
from nerima_core.organization.department_names import full_name_of
from nerima_core.web.columns import ColumnKind, extra_column, field_columns

_DAY: Any = StartTransform.output_field
# A date given only as a calendar year counts in the fiscal year of that number, as in `fiscal_year.of_span`.
OCCURRED = Case(
    When(
        occurred_on__precision="year",
        occurred_on__end__endswith="-12-31",
        then=Replace("occurred_on__start", Value("-01-01"), Value("-04-01"), output_field=_DAY),
    ),
    default="occurred_on__start",
    output_field=_DAY,
)
_MONTH = Case(When(Exact(month_of("start"), month_of("end")), then=month_of("start")), default=Value(""))
# Use one department per incident, the first of a joint report, so that the counts by department add up.
_SHARES = IncidentDepartment.objects.filter(incident=OuterRef("pk"), is_removed=False, department__isnull=False)
DEPARTMENT = Coalesce(
    Subquery(_SHARES.order_by("position", "pk").values("department")[:1]), "department", output_field=BigIntegerField()
)
_PERSONS = Quantity.objects.filter(
    incident=OuterRef("pk"), is_removed=False, counted=Counted.AFFECTED, unit=PERSONS, is_gross=False
).exclude(Q(is_breakdown=True) | Q(is_breakdown=None, of_what__startswith="うち"))
EXTRA = [
    extra_column(
        "対象の人数",
        Subquery(_PERSONS.order_by().values("incident").annotate(n=Sum("value")).values("n")),
        ColumnKind.NUMBER,
        group="個人情報",
    ),
    extra_column("年度", OCCURRED, ColumnKind.YEAR),
    extra_column("発生月", _MONTH, ColumnKind.CHOICE),
    extra_column("筆頭の所管課", full_name_of(DEPARTMENT), ColumnKind.CHOICE),
    extra_column("原因の分類", "cause_code__name", ColumnKind.CHOICE, group="内容"),
    extra_column("相手方", "partner__name", ColumnKind.CHOICE, group="内容"),
    *field_columns(Incident, "cause", "channel", "recipient", "recovery", "secondary_damage", group="内容"),
    *field_columns(Incident, "has_special_care", "has_my_number", "data_items", group="個人情報"),
    *field_columns(Incident, "noticed_on", "is_serious", "publication", "published_on", group="対応"),
]
