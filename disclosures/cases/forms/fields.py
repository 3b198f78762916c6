"""開示等請求の入力らんの部品."""

from typing import Any

from django import forms

from disclosures.cases.numbers import read
from disclosures.models import DisclosureRequest


class EarlierRequestField(forms.CharField):
    """ほかの請求の番号: becomes that request; `among`: which it may be."""

    def __init__(self, *args: Any, among: dict[str, Any] | None = None, **kwargs: Any) -> None:
        super().__init__(*args, required=False, max_length=40, **kwargs)
        self._among = among or {}

    def clean(self, value: Any) -> DisclosureRequest | None:
        """None for an empty box."""
        text = super().clean(value)
        if not text:
            return None
        number = read(text)
        if number is None or number.fiscal_year is None or number.serial is None:
            raise forms.ValidationError("番号は年度から入力してください（例：R6-12、令和6年度第12号）。")
        rows = DisclosureRequest.objects.filter(serial=number.serial, **self._among).select_related("key")
        found = rows.in_fiscal_year(number.fiscal_year).first()
        if found is None:
            raise forms.ValidationError("この番号の請求はありません。")
        return found
