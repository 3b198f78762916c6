"""The form for an outsourcing's contract, after the acceptance."""

from collections.abc import Iterable
from typing import Any

from django import forms

from records.models import OutsourcingVersion
from records.sheets.forms.outsourcing import OutsourcingForm
from web.forms import StepForm


class ContractForm(StepForm):
    """The fields `names`, as the editor has them."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, record: OutsourcingVersion, names: Iterable[str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = record.lock
        asked = OutsourcingForm(instance=record).fields
        self.fields |= {name: asked[name] for name in names}
        if "return_certificate_on" in self.fields:
            self.fields["return_certificate_on"].required = True

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        values = dict(self.cleaned_data)
        return {"lock": values.pop("lock"), "values": values}
