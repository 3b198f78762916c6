"""記録票の入力らん: what the forms of all kinds do alike."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from django import forms

from common.forms import WardModelForm
from common.rows import RowsWidget
from common.validators import reason_text
from records.interview.stored import Stored
from records.models import RecordVersion
from records.proposals.wording import reworded
from records.sheets import sharing
from records.sheets.forms.data_categories import ask_for_categories
from records.sheets.kinds import RecordKind, kind_of
from records.sheets.kinds.base import find_activity
from registry.forms import checked_number
from web.forms import ECHO, area

NUMBER_BOX = {"class": "num-in", "inputmode": "text"}
MAX_EVIDENCE = 200  # characters
NUMBER_NOTE = "空欄でも提出できます。効力が生じるまでに必要です"


def date_boxes(*names: str) -> dict[str, forms.TextInput]:
    """Date boxes that say what was understood."""
    return {name: forms.TextInput(attrs=ECHO) for name in names}


def typed_fields(kind: RecordKind, *, without: Iterable[str] = ()) -> list[str]:
    """What somebody types, in the order of the paper; the businesses follow from their numbers."""
    return [name for name in kind.editable if name not in {"activity", *without}]


def evidence_field() -> forms.CharField:
    """決定の内容を示す文書: asked where more than a slip of the pen is corrected."""
    return forms.CharField(
        label="決定の内容を示す文書",
        required=False,
        max_length=MAX_EVIDENCE,
        help_text="審議会に諮った内容（目的、項目、相手方、根拠、期間など）の誤記を訂正する場合のみ入力します。"
        "例：令和4年2月1日の審議会の資料第3、会議録15ページ",
    )


class RecordForm(WardModelForm):
    """What all records share: the lock of the row that was opened, and the sheets beside it."""

    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(
        self, *args: Any, siblings: Mapping[int, RecordVersion] | None = None, asks_reason: bool = False, **kwargs: Any
    ) -> None:
        super().__init__(*args, **kwargs)
        self.fields["lock"].initial = self.instance.lock
        for field in self.fields.values():
            field.help_text = reworded(str(field.help_text))
        ask_for_categories(self)
        if asks_reason:
            self.fields["reason"] = forms.CharField(label="正誤の理由", widget=area(3), validators=[reason_text])
            self.fields["evidence"] = evidence_field()
        if siblings:
            self._offer_same_for_all(siblings)

    def _offer_same_for_all(self, siblings: Mapping[int, RecordVersion]) -> None:
        """The box that writes into the sheets beside, and their locks. `siblings` by their number in the file.

        It comes first and is never ticked beforehand, so that no sheet is overwritten unasked.
        """
        record, kind = self.instance, kind_of(self.instance)
        overwritten = [
            sharing.describe(one, number, names)
            for number, one in siblings.items()
            if (names := sharing.differing(record, one, sharing.fields_for(record, one)))
        ]
        counterpart = "相手方" if "partner_name" in kind.counterpart else "提供する課やその業務"
        self.fields["same_for_all"] = forms.BooleanField(
            label=f"他の{kind.label}（{len(siblings)}枚）も同じ内容にする",
            required=False,
            help_text=f"業務の名称と番号は変更しません。{counterpart}が異なる記録票では、"
            "それに関する欄と個人情報の項目も変更しません。"
            + (f"内容の異なるつぎの欄は、上書きします：{'、'.join(overwritten)}" if overwritten else ""),
        )
        self.order_fields(["same_for_all"])
        self.fields["sibling_locks"] = forms.CharField(
            label="他の記録票の保存回数",
            widget=forms.HiddenInput,
            required=False,
            initial=locks_text(siblings.values()),
        )

    def clean_sibling_locks(self) -> dict[int, int]:
        """The locks by pk; nonsense counts as none, so that the sheets beside are not overwritten unseen."""
        pairs = re.findall(r"\b([0-9]{1,18}):([0-9]{1,18})\b", self.cleaned_data["sibling_locks"])
        return {int(pk): int(lock) for pk, lock in pairs}

    @property
    def later_fields(self) -> tuple[str, ...]:
        """The fields that are asked for at a later stage than the draft."""
        return ()

    @property
    def input_names(self) -> list[str]:
        """The names under which a browser sends the form."""
        return [
            each
            for name, field in self.fields.items()
            for each in (field.widget.input_names(name) if isinstance(field.widget, RowsWidget) else [name])
        ]

    def clean_activity_number(self) -> str:
        """業務登録番号: any of the four spellings, kept as typed."""
        return checked_number(self.cleaned_data["activity_number"])

    def clean(self) -> dict[str, Any]:
        """The name of a registered business need not be typed beside its number."""
        super().clean()
        self.name_from_number("activity_name", "activity_number")
        return self.cleaned_data

    def name_from_number(self, name: str, number: str) -> None:
        """Fill the field `name`, where it was left empty, with the business of the field `number`."""
        given = self.cleaned_data
        if given.get(name) == "" and (activity := find_activity(given.get(number, ""))):
            versions = activity.versions.filter(valid_from__isnull=False).order_by("-valid_from")
            given[name] = versions.values_list("name", flat=True).first() or ""

    def values(self) -> dict[str, Any]:
        """The service's `values`."""
        return {name: self.cleaned_data[name] for name in self._meta.fields}

    def answers(self) -> Stored | None:
        """Return the interview's choices, where this form changes one of them."""
        return None


def locks_text(records: Iterable[RecordVersion]) -> str:
    """The locks of several sheets as the hidden field carries them: "pk:lock,pk:lock"."""
    return ",".join(f"{record.pk}:{record.lock}" for record in records)
