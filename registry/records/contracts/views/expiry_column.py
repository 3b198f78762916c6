"""The outsourcing list's column for the day on which the current contract ends (契約の満了日)."""

from datetime import date, timedelta

from django.db.models import Case, DateField, Q, Value, When
from django.db.models.functions import Cast, Coalesce, Least

from nerima_core.common import fiscal_year
from nerima_core.web.columns import Column, ColumnKind, extra_column
from registry.records.models.outsourcings import Renewal
from registry.records.register.last_days import last_day_of_period
from registry.records.sheets.kinds import OUTSOURCING


def expiry_column(day: date) -> Column:
    """Return the column of the earlier of the sheet's last day and the contract's, as the yearly renewal has it.

    A blank is unknown, because a sheet without an end still rests on a contract that has one.
    """

    def earliest() -> Coalesce:
        ends = last_day_of_period(OUTSOURCING), _last_day_of_contract(day)
        return Coalesce(Least(*ends), *ends)  # SQLite's least value is NULL if either is

    return extra_column("契約の満了日", earliest, ColumnKind.DATE, unknown=(None,))


def _last_day_of_contract(day: date) -> Case:
    """Return an expression for the contract's last day. A day long past is that of an earlier contract."""
    is_current = Q(contract_to__end__gte=(day - timedelta(days=365)).isoformat())
    written = Case(When(is_current, then=Cast("contract_to__end", DateField())))
    year_end = fiscal_year.last_day(fiscal_year.of(day))
    goes_by_years = Q(valid_to=None) | Q(valid_to__month=4, valid_to__day=1)
    return Case(
        When(contract_renewal=Renewal.AUTOMATIC, then=None),
        When(valid_from__lte=written, then=written),
        When(goes_by_years, contract_renewal=Renewal.YEARLY, then=Value(year_end)),
        output_field=DateField(),
    )
