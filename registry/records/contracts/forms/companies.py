"""A form field for choosing one of the companies that have had a contract."""

from collections.abc import Sequence

from django import forms

from registry.records.models import OutsourcingVersion
from registry.records.partners.periods import CompanyPeriod, period_containing

COMPANY = "contract_version"


class CompanyField(forms.TypedChoiceField):
    """A choice among the successive contractors of one outsourcing.

    It cleans to the first record version of the chosen contractor's period, which a later renewal does not change.
    """

    def __init__(self, periods: Sequence[CompanyPeriod], *, required: bool = False) -> None:
        self.periods = periods
        versions = {str(period.versions[0].pk): period.versions[0] for period in periods}
        super().__init__(
            label="委託先",
            choices=[(period.versions[0].pk, period.label) for period in periods],
            coerce=versions.get,
            empty_value=None,
            required=required,
            widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
            error_messages={"required": "この委託は、委託先が替わっています。該当する委託先を選択してください。"},
        )

    def prepare_value(self, value: object) -> object:
        if not isinstance(value, OutsourcingVersion):
            return value
        period = period_containing(self.periods, value.pk)
        return period.versions[0].pk if period else None
