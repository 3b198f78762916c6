"""変更履歴の検索の入力欄; every box may stay empty."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import QueryDict

from nerima_core.common.forms import ProjectForm
from nerima_core.common.text import parse_pk
from nerima_core.common.values.dates import DateDirection
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department
from nerima_core.web.forms import date_field
from oversight.audits.forms.boxes import sections_during
from oversight.audits.models import IndexedChange
from oversight.audits.trail import actors, registers
from oversight.audits.trail.action_labels import action_labels, matches_action_label
from oversight.audits.trail.field_labels import field_labels, matches_field_label


class PeriodForm(ProjectForm):
    """期間: from a day to a day, both counted."""

    since = date_field("開始日", required=False)
    until = date_field("終了日", required=False)

    optional_notes = dict.fromkeys(["since", "until"], "")  # every box may stay empty: it need not be said at each

    def clean(self) -> dict[str, Any]:
        """The first day is not after the last."""
        given = super().clean()
        since, until = given.get("since"), given.get("until")
        if since and until and until < since:
            raise ValidationError({"until": "終了日には、開始日以後の日を入力してください。"})
        return given


def _listing(datalist: str) -> forms.TextInput:
    return forms.TextInput(attrs={"list": datalist, "autocomplete": "off"})


class _SectionField(forms.ModelChoiceField):
    """Offers abolished 課 too, each with its last day, because a successor may have the same name."""

    def label_from_instance(self, obj: Department) -> str:
        return f"{obj}（{format_date(obj.valid_to - timedelta(days=1))}まで）" if obj.valid_to else str(obj)


class ChangeSearchForm(PeriodForm):
    """だれが、いつ、何の、どの欄を、どう変えたか."""

    q = forms.CharField(label="キーワード（対象・変更内容）", required=False, max_length=200)
    register = forms.ChoiceField(label="台帳", required=False)
    field = forms.CharField(label="変更項目", required=False, max_length=100, widget=_listing("field-labels"))
    who = forms.CharField(
        label="操作者",
        required=False,
        max_length=100,
        help_text="氏名または利用者名",
        widget=_listing("accounts"),
    )
    section = _SectionField(label="記録の所管課", required=False, queryset=None, empty_label="すべて")
    department = forms.CharField(label="操作者の所属", required=False, max_length=100)
    action = forms.CharField(label="操作", required=False, max_length=100, widget=_listing("action-labels"))
    reason = forms.CharField(label="理由・取込みのファイル", required=False, max_length=200)
    # From links, not typed: one person whatever the name was then, one record, the rows of one operation.
    actor = forms.IntegerField(required=False, min_value=1, max_value=2**62, widget=forms.HiddenInput)
    record = forms.IntegerField(required=False, min_value=1, max_value=2**62, widget=forms.HiddenInput)
    operation = forms.IntegerField(required=False, min_value=1, max_value=2**62, widget=forms.HiddenInput)

    field_order = ("q", "section", "register", "field", "who", "department", "action", "reason", "since", "until")
    optional_notes = dict.fromkeys(field_order, "")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if (actor := parse_pk(str(self["actor"].value()))) and not self["who"].value():
            # Shown in the field, where it can be changed; sent along unseen it would contradict the next name.
            self.data = dict(self.data.items()) | {"who": actors.username_of(actor)}
        self.fields["section"].queryset = sections_during(date.min, date.max)
        offered = ["", *registers.REGISTERS]
        if (asked := self["register"].value()) in registers.tracked_models():  # a link may name a single model
            offered.append(asked)
        self.fields["register"].choices = [(one, registers.filter_label(one) if one else "すべて") for one in offered]

    def clean_who(self) -> actors.Actors | None:
        """The accounts that were meant."""
        text = self.cleaned_data["who"]
        found = actors.find(text) if text else None
        if found is not None and not found.names:
            raise ValidationError(f"「{text}」に該当する利用者はいません。氏名か利用者名を、候補から選択してください。")
        return found

    def clean_action(self) -> str:
        words = self.cleaned_data["action"]
        if words and not matches_action_label(words):
            raise ValidationError(f"「{words}」という操作はありません。候補から1つ選択してください。")
        return words

    def clean_field(self) -> str:
        """The index also has the labels of earlier releases."""
        words = self.cleaned_data["field"]
        if (
            words
            and not matches_field_label(words)
            and not IndexedChange.objects.filter(fields__contains=words).exists()
        ):
            raise ValidationError(f"「{words}」という項目はありません。候補から1つ選択してください。")
        return words

    @property
    def datalists(self) -> dict[str, list[str]]:
        return {"action-labels": action_labels(), "field-labels": sorted(field_labels())}

    def conditions(self) -> list[tuple[str, str]]:
        """What was asked, label and words, as a paper says it."""
        asked = [(self[name], self.cleaned_data[name]) for name in self.field_order if self.cleaned_data[name]]
        return [(str(box.label), _words(box.name, value)) for box, value in asked]

    def chips(self) -> list[tuple[str, str]]:
        """The words and the parameter of each folded filter that is in use."""
        given = self.cleaned_data
        patterns = {"since": "{value}以後", "until": "{value}以前", "record": "1件の記録", "operation": "1回の操作"}
        return [
            (patterns.get(name, "{label}：{value}").format(label=self[name].label, value=_words(name, value)), name)
            for name in (*self.field_order[1:], "record", "operation")
            if (value := given.get(name))
        ]

    @property
    def folded(self) -> list[forms.BoundField]:
        names = ("since", "until", "section", "register", "who", "department", "field", "action", "reason")
        return [self[name] for name in names]


class RecordDaysForm(ProjectForm):
    """Two days: in force on (基準日) and entered by (入力時点); and another pair to compare with."""

    as_of = date_field("基準日", required=False, help_text="この日に効力のある版")
    entered_by = date_field("入力時点", required=False, side=DateDirection.PAST, help_text="この日までに入力された内容")
    than_as_of = date_field("比較する基準日", required=False, help_text="空欄は同じ基準日")
    than = date_field("比較する入力時点", required=False, side=DateDirection.PAST, help_text="空欄は同じ入力時点")

    optional_notes = dict.fromkeys(["as_of", "entered_by", "than_as_of", "than"], "")

    def __init__(self, query: QueryDict, *, has_versions: bool) -> None:
        # A row without versions has the one kind of day, which `as_of` names too (docs/audit-trail.md).
        super().__init__(query if has_versions else {"entered_by": query.get("as_of")} | query.dict())
        if not has_versions:
            del self.fields["as_of"], self.fields["than_as_of"]

    def days(self, today: date) -> list[tuple[date | None, date]]:
        """The pair that is asked for, and the other one if there is any."""
        given = self.cleaned_data
        day, entered_by = given.get("as_of"), given["entered_by"] or today
        other = (given.get("than_as_of") or day, given["than"] or entered_by)
        return [(day, entered_by), other] if given.get("than_as_of") or given["than"] else [(day, entered_by)]


def _words(name: str, value: Any) -> str:
    if name == "section":
        return value.full_name
    if name == "register":
        return registers.filter_label(value)
    return str(ChangeSearchForm.base_fields[name].prepare_value(value))
