"""監督の記録の入力らん."""

from collections.abc import Mapping, Sequence
from typing import Any
from zlib import crc32

from django import forms
from django.forms import BoundField

from nerima_core.common.formfields import WholeDateField
from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import long_text, reason_text
from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import ECHO, Section, textarea_widget
from registry.records.contracts.contractor_checks import BEFORE_CHOOSING, CLAUSES
from registry.records.contracts.forms.companies import COMPANY, CompanyField
from registry.records.contracts.inspections import INSPECTION
from registry.records.contracts.services.supervision import FIELDS
from registry.records.contracts.services.supervision_files import PURPOSE
from registry.records.models import SUPERVISION_KINDS, SupervisionEntry
from registry.records.models.supervision import CHECK_RESULTS, MET, SELECTION, UNMET
from registry.records.partners.periods import CompanyPeriod


def _asking(what: str) -> str:
    kinds = [(getattr(kind, what), kind.label) for kind in SUPERVISION_KINDS.values() if getattr(kind, what)]
    return "、".join(f"{label}（{words}）" for words, label in kinds)


def _rest_name(heading: str) -> str:
    return f"rest_met_{crc32(heading.encode())}"


class SupervisionForm(ProjectForm):
    """監督の記録: one entry."""

    kind = forms.ChoiceField(
        label="種類",
        choices=[(kind.code, f"{kind.label}（{kind.text}）") for kind in SUPERVISION_KINDS.values()],
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
    )
    on = WholeDateField(label="実施日", widget=forms.TextInput(attrs=ECHO))
    count = forms.IntegerField(
        label="人数・件数",
        required=False,
        min_value=0,
        max_value=1_000_000,
        help_text=f"入力が必要な種類：{_asking('counts')}",
    )
    by_whom = forms.CharField(
        label="実施者", required=False, max_length=100, help_text=f"入力が必要な種類：{_asking('by_whom')}"
    )
    text = forms.CharField(label="内容・結果", widget=textarea_widget(5), validators=[long_text])
    optional_notes = {"by_whom": "検査と検証では必須", "count": "苦情では必須"}

    def __init__(
        self,
        *args: Any,
        items: Mapping[str, list[str]] | None = None,
        entry: SupervisionEntry | None = None,
        periods: Sequence[CompanyPeriod] = (),
        **kwargs: Any,
    ) -> None:
        """`items`: of an outsourcing, what it is checked on, by heading."""
        super().__init__(*args, **kwargs)
        # Named by their wording, so that an edit of the list meanwhile cannot shift the results.
        self.groups = {
            heading: {f"check_{crc32(text.encode())}": text for text in texts}
            for heading, texts in (items or {}).items()
        }
        if len(periods) > 1:
            self.fields = {COMPANY: CompanyField(periods, required=True), **self.fields}
        if entry is None:
            self.fields["upload"] = CheckedFileField(label="添付ファイル", purpose=PURPOSE, required=False)
        if items is not None:
            self._add_checks({row["item"]: row for row in entry.checks} if entry else {})
        self.fields["count"].widget.attrs["class"] = "num-in"

    def _add_checks(self, stored: Mapping[str, Mapping[str, str]]) -> None:
        self.fields["replaces_visit"] = forms.BooleanField(
            label="この書面報告を実地検査に代える",
            required=False,
            help_text="確認は実地検査が原則です。代える理由を「内容・結果」に入力してください。",
        )
        for heading, group in self.groups.items():
            if group:
                label = f"「{heading}」の未確認の項目は、すべて「適」とする"
                self.fields[_rest_name(heading)] = forms.BooleanField(label=label, required=False)
        for name, text in self._items().items():
            row = stored.get(text, {})
            self.fields[name] = forms.ChoiceField(
                label=text,
                choices=[*CHECK_RESULTS.items(), ("", "未確認")],
                required=False,
                initial=row.get("result", ""),
                widget=forms.RadioSelect,
            )
            self.fields[f"{name}_note"] = forms.CharField(
                label="説明", required=False, max_length=200, initial=row.get("note", "")
            )
            self.fields[f"{name}_note"].widget.attrs["aria-label"] = f"説明：{text}"
        self.optional_notes = self.optional_notes | {f"{name}_note": "否の場合は必須" for name in self._items()}

    def _items(self) -> dict[str, str]:
        return {name: text for group in self.groups.values() for name, text in group.items()}

    @property
    def first_fields(self) -> list[BoundField]:
        """Those above the checks."""
        return [field for field in self.visible_fields() if not field.name.startswith(("check_", "rest_met_"))]

    @property
    def sections(self) -> list[Section]:
        """The checks; open where one is answered, and where the kind that was asked for has them."""
        opened = {INSPECTION: [CLAUSES], SELECTION: [BEFORE_CHOOSING, CLAUSES]}.get(self.initial.get("kind"), [])
        found = []
        for heading, group in self.groups.items():
            if fields := [self[f"{name}{end}"] for name in group for end in ("", "_note")]:
                fields.insert(0, self[_rest_name(heading)])
                is_open = heading in opened or any(field.value() or field.errors for field in fields)
                found.append(Section(f"確認項目：{heading}（{len(group)}項目）", fields, is_open))
        return found

    def clean(self) -> dict[str, Any]:
        """A 否 has its note, and a note its result."""
        given = self.cleaned_data
        for heading, group in self.groups.items():
            if given.get(_rest_name(heading)):
                # An item with a note may be a 否 that was not ticked, so it is still asked for.
                given |= {name: MET for name in group if given.get(name) == "" and not given.get(f"{name}_note")}
        for name, text in self._items().items():
            if given.get(name) == UNMET and given.get(f"{name}_note") == "":
                self.add_error(f"{name}_note", f"「{text}」が否の場合は、状況と求めた対応を説明に入力してください。")
            elif given.get(name) == "" and given.get(f"{name}_note"):
                self.add_error(name, f"「{text}」に説明があります。結果を選択してください。")
        return given

    def values(self) -> dict[str, Any]:
        """The service's `values`."""
        given = self.cleaned_data
        values = {name: given[name] for name in (*FIELDS, "replaces_visit") if name in given}
        if COMPANY in given:
            values[COMPANY] = given[COMPANY]
        if self._items():
            answered = {name: text for name, text in self._items().items() if given[name]}
            values["checks"] = [
                {"item": text, "result": given[name], "note": given[f"{name}_note"]} for name, text in answered.items()
            ]
        return values


class CorrectSupervisionForm(SupervisionForm):
    """監督の記録の訂正: the entry as it stands, why, and whether it is struck out."""

    is_struck = forms.BooleanField(
        label="この記録を取り消す",
        required=False,
        help_text="誤って別の委託・結合に登録した場合など。履歴には残り、選択を外すと元に戻ります。",
    )
    reason = forms.CharField(label="訂正の理由", widget=textarea_widget(3), validators=[reason_text])
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput)

    def __init__(self, *args: Any, entry: SupervisionEntry, **kwargs: Any) -> None:
        super().__init__(*args, entry=entry, **kwargs)
        self.order_fields([COMPANY, *FIELDS, "replaces_visit"])
        for name in {*FIELDS, "replaces_visit", "is_struck", "lock"} & self.fields.keys():
            self.fields[name].initial = getattr(entry, name)
