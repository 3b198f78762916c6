"""条例改正の入力らん."""

from typing import Any

from django import forms

from councils.amendments.services import EDITABLE, texts_of
from councils.models import Amendment, Body
from nerima_core.common.forms import ProjectForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, reason_text
from nerima_core.web.forms import OptimisticLockForm, date_field, textarea_field, textarea_widget


class AmendmentForm(OptimisticLockForm):
    """条例改正の編集: the paper's sections, and both texts, one provision a line."""

    ordinance = forms.CharField(
        label="条例・規則の名称", max_length=200, help_text=localize_lazy("例：練馬区個人情報保護条例")
    )
    title = forms.CharField(
        label="標題", max_length=300, help_text=localize_lazy("例：練馬区個人情報保護条例の一部改正について")
    )
    dated = forms.CharField(label="日付", required=False, max_length=60)
    sender = forms.CharField(label="報告担当課", required=False, max_length=120)
    lead = forms.CharField(label="前文", required=False, widget=textarea_widget(3), validators=[long_text])
    reason = forms.CharField(label="改正の理由", required=False, widget=textarea_widget(4), validators=[long_text])
    content = forms.CharField(label="改正の内容", required=False, widget=textarea_widget(4), validators=[long_text])
    effective = textarea_field("施行期日（印刷する文言）", rows=2, required=False, validators=[long_text])
    effective_on = date_field("施行日", required=False)
    old = textarea_field(
        "現行",
        rows=10,
        required=False,
        validators=[long_text],
        help_text="条・項ごとに改行します。「付 則」も1行にします。",
    )
    new = forms.CharField(label="改正案", required=False, widget=textarea_widget(10), validators=[long_text])
    shorten = forms.BooleanField(label="改正のない条・項を「［略］」にする", required=False)
    VALUES = EDITABLE

    @classmethod
    def of(cls, row: Amendment) -> dict[str, Any]:
        """What the boxes show."""
        old, new = texts_of(row)
        return super().of(row) | {"old": old, "new": new, "shorten": row.shortens}


class CreateAmendmentForm(AmendmentForm):
    """条例改正の登録."""

    body = forms.ModelChoiceField(
        label="報告・諮問する審議体", queryset=Body.objects.all(), empty_label="選択してください"
    )
    lock = None  # type: ignore[assignment]
    field_order = ("body",)


class EnactForm(ProjectForm):
    """公布."""

    enacted_on = date_field("公布日")
    effective_on = date_field("施行日")


class CorrectEnactmentForm(EnactForm):
    """公布日・施行日の訂正."""

    reason = forms.CharField(label="訂正の理由", widget=textarea_widget(3), validators=[reason_text])


class FileForm(ProjectForm):
    """個人情報保護委員会への届出."""

    filed_on = date_field("届出日", help_text="個人情報の保護に関する法律第167条")
    filing_note = forms.CharField(
        label="届出の注記", required=False, widget=textarea_widget(3), validators=[reason_text]
    )
