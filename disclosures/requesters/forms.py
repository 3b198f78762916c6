"""請求者の入力らん: what is personal in a request, and why somebody looks at it."""

from typing import Any

from django import forms

from disclosures.cases.forms.fields import EarlierRequestField
from disclosures.models import DisclosureRequest
from disclosures.requesters.services.people import PERSON, look_at_requester
from nerima_core.common.postcodes import POSTCODE_EXAMPLE
from nerima_core.organization.models import User
from nerima_core.web.forms import TwoColumnForm


class PersonFields(forms.Form):
    """請求者: name and address, and of whom a representative speaks. How long each may be, its column says."""

    name = forms.CharField(label="氏名")
    kana = forms.CharField(label="フリガナ", required=False)
    postcode = forms.CharField(label="郵便番号", required=False, help_text=POSTCODE_EXAMPLE)
    address = forms.CharField(label="住所または居所")
    phone = forms.CharField(label="電話番号", required=False)
    principal_name = forms.CharField(label="本人の氏名", required=False)
    principal_address = forms.CharField(label="本人の住所または居所", required=False)
    # No date field: that would put the date into the URL of its echo, and into a message.
    birth_date = forms.CharField(
        label="本人の生年月日",
        required=False,
        max_length=40,
        help_text="照会先にも表示されます。例：S55.4.1",
        widget=forms.TextInput(attrs={"autocomplete": "off"}),
    )


class EditRequesterForm(PersonFields, TwoColumnForm):
    """請求者の氏名・住所の編集."""

    same_as = EarlierRequestField(
        label="同じ請求者の別の請求の番号", help_text="年度の請求者数では1人として集計します。例：R6-12"
    )
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, actor: User, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._actor = actor

    def of(self, case: DisclosureRequest) -> dict[str, Any]:
        """What the boxes show of the request as somebody else has saved it; that is a look as any other."""
        seen = look_at_requester(case, purpose="他の職員が保存した内容との比較", actor=self._actor)
        return seen | {"lock": case.lock}

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        person = {name: given[name] for name in PERSON}
        return {"person": person, "lock": given["lock"], "same_as": given["same_as"]}


class LookForm(TwoColumnForm):
    """請求者を見る目的."""

    purpose = forms.CharField(
        label="閲覧の目的", max_length=200, help_text="閲覧者および日時とともに、閲覧履歴に記録されます。"
    )
