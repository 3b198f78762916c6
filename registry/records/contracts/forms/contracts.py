"""The form for an outsourcing's contract, after the acceptance."""

from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils import timezone

from nerima_core.common.municipality import localize
from nerima_core.web.forms import StepForm, date_field
from registry.records.contracts.services.contracts import has_contract
from registry.records.contracts.subcontract_consents import missing_consent_fields
from registry.records.models import OutsourcingVersion
from registry.records.partners.periods import last_version_with_company
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import kind_of


def _early_return_field(record: OutsourcingVersion) -> forms.BooleanField:
    return forms.BooleanField(
        label="委託の終了前に、この委託先から証明書を受領した",
        help_text=f"「{record.partner_name}」への委託は、終了していません。前の委託先の証明書は、その記録票で登録します。",
        error_messages={"required": "委託は終了していません。この委託先の証明書であれば、チェックを付けてください。"},
    )


def _consent_field(row: dict[str, str]) -> forms.Field:
    hint = "この契約で承諾した日を入力します。"
    if row["permitted_on"]:
        hint += f"空欄の場合は、{row['permitted_on']}を「前の契約での承諾」として記載します。"
    return date_field(f"「{row['name']}」への再委託の承諾日", required=False, help_text=hint)


class ContractForm(StepForm):
    """The form for entering an outsourcing's contract details after the privacy office has accepted its record.

    It takes the fields in `names` from the record's form.
    """

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, record: OutsourcingVersion, names: Iterable[str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = record.lock
        asked = FORMS[kind_of(record).code](instance=record).fields
        asked["partner_name"].help_text = localize("相手方が決まった場合に入力します。情報公開課に通知されます。")
        consents = missing_consent_fields(record) if has_contract(record) else {}
        for name, position in consents.items():
            asked[name] = _consent_field(record.subcontracts[position])
        self.fields |= {name: asked[name] for name in names}
        if "return_certificate_on" in self.fields:
            self.fields["return_certificate_on"].required = True
            last_day = last_version_with_company(record).last_day
            if last_day is None or last_day > timezone.localdate():
                self.fields["is_early"] = _early_return_field(record)

    def clean_partner_address(self) -> str:
        address: str = self.cleaned_data["partner_address"]
        if address and not self.cleaned_data.get("partner_name"):
            raise forms.ValidationError("住所は、相手方の名称と併せて入力してください。")
        return address

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `record_contract`."""
        values = dict(self.cleaned_data)
        values.pop("is_early", None)
        return {"lock": values.pop("lock"), "values": values}
