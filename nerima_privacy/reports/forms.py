"""運用状況の入力らん: the words of a year, its issue, and the correspondence with the commission."""

from collections.abc import Mapping, Sequence
from typing import Any

from django import forms

from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text
from nerima_core.organization import features
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field, textarea_widget
from nerima_privacy.reports.models import MatterKind
from nerima_privacy.reports.services.annual import DoesNotAddUp
from nerima_privacy.reports.texts import BLOCKS, FIGURES, WORDS, shown_text, stored_text


class EditReportForm(TwoColumnLockForm):
    """運用状況の文: a box for each block; the figures stand in it as places in braces."""

    def __init__(self, *args: Any, usual: Mapping[str, str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for key, label in BLOCKS.items():
            if usual[key] and features.is_on(key):  # a block that the year's wording does not know has no box
                self.fields[key] = forms.CharField(
                    label=label, required=False, widget=textarea_widget(3), empty_value=""
                )
        self.optional_notes = dict.fromkeys(BLOCKS, "空欄の場合は掲載しません")

    @property
    def places(self) -> list[str]:
        """What may stand in braces."""
        return [shown_text(f"{{{name}}}") for name in (*WORDS, *FIGURES)]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        texts = {key: stored_text(self.cleaned_data[key]) for key in BLOCKS if key in self.cleaned_data}
        return {"texts": texts, "lock": self.cleaned_data["lock"]}


class IssueReportForm(TwoColumnLockForm):
    """運用状況の発行."""

    issued_on = date_field("発行日")
    remark = textarea_field(
        "注記",
        required=False,
        help_text="検算が一致しないまま発行する場合は、その理由を入力します。報告の末尾に掲載します。",
    )

    def __init__(self, *args: Any, mismatches: Sequence[str] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if mismatches:
            self.fields["remark"].required = True
            self.fields["remark"].error_messages["required"] = str(DoesNotAddUp(mismatches))
        else:
            self.SECTIONS = (("注記を付ける", ("remark",)),)


class MatterForm(TwoColumnForm):
    """個人情報保護委員会対応の記入."""

    VALUES = ("kind", "subject", "received_on", "due_on", "number", "needs_answer", "text")

    kind = forms.ChoiceField(label="種類", choices=[("", "選択してください"), *MatterKind.choices])
    subject = forms.CharField(label="件名", max_length=200)
    received_on = date_field("受けた日", help_text=localize_lazy("区から届け出るときは、届け出ることになった日。"))
    due_on = date_field("期限", required=False)
    number = forms.CharField(label="文書番号", required=False, max_length=60)
    needs_answer = forms.BooleanField(label="回答・提出が必要", required=False, initial=True)
    text = forms.CharField(label="内容", required=False, widget=textarea_widget(5), validators=[long_text])


class EditMatterForm(MatterForm, TwoColumnLockForm):
    """個人情報保護委員会対応の編集."""


class AnswerMatterForm(TwoColumnLockForm):
    """回答・提出の記入."""

    answered_on = date_field("回答・提出した日")
    answer = forms.CharField(label="回答の内容", widget=textarea_widget(6), validators=[long_text])
