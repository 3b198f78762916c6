"""会議の進行の入力らん."""

from datetime import time
from typing import Any

from django import forms

from councils.agenda.agenda import Part
from councils.meetings.forms.meetings import count_field
from councils.meetings.quorum import clock_of
from councils.models import BlockKind, Extent, Meeting, Method, OutcomePhrase, Result
from councils.models.votes import FITTING, POINT_WORDS
from nerima_core.common.formfields import ClockField
from nerima_core.common.forms import ProjectForm
from nerima_core.web.forms import textarea_field

_CONTINUED = "継続審議（持越し）"
_WITHOUT_VOTE = (Result.REPORTED, Result.CONTINUED, Result.WITHDRAWN)


class ItemsForm(ProjectForm):
    """議題の選択: the items of the agenda that have no outcome yet."""

    items = forms.TypedMultipleChoiceField(
        label="議題",
        coerce=int,
        widget=forms.CheckboxSelectMultiple,
        error_messages={"required": "議題を選択してください。"},
    )

    def __init__(self, *args: Any, parts: list[Part], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.lines = {line.item.pk: line for part in parts for line in part.lines}
        self.fields["items"].choices = [
            (pk, f"{line.consultation_mark or line.number}{line.item.title}") for pk, line in self.lines.items()
        ]

    def chosen(self) -> list[Any]:
        """The items in the order of the agenda."""
        return [line.item for pk, line in self.lines.items() if pk in self.cleaned_data["items"]]

    def past_time(self, name: str) -> time | None:
        """While the meeting runs a time still to come is a slip, which would keep it from being closed."""
        at, line = self.cleaned_data[name], next(iter(self.lines.values()), None)
        if at and line and (now := clock_of(line.item.meeting)) and at > now:
            raise forms.ValidationError(
                f"現在の時刻（{now:%H:%M}）より後です。時刻を修正するか、空欄にして現在の時刻で記録してください。"
            )
        return at


class BeginForm(ItemsForm):
    """審議に入る議題."""

    at = ClockField(label="審議開始の時刻", required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        # It stands beside the form of the outcome, whose boxes its labels would tick.
        super().__init__(*args, auto_id="begin_%s", **kwargs)

    def clean_at(self) -> time | None:
        return self.past_time("at")


class SettleForm(ItemsForm):
    """採決と結果."""

    method = forms.ChoiceField(
        label="採決の方法", choices=[("", "未選択"), (Method.NONE, "採決なし"), (Method.HANDS, "挙手")], required=False
    )
    extent = forms.ChoiceField(label="賛成の程度", choices=[("", "未選択"), *Extent.choices], required=False)
    in_favour = count_field("賛成")
    against = count_field("反対")
    taken_at = ClockField(label="採決の時刻", required=False)
    result = forms.ChoiceField(label="結果", choices=[("", "選択してください"), *Result.choices])
    phrase = forms.CharField(
        label="結果の文言（会議要録に記載）",
        max_length=300,
        required=False,
        widget=forms.TextInput(attrs={"list": "phrases"}),
    )
    conditions = textarea_field("付された条件", rows=2, required=False)
    opinion = textarea_field("付帯意見", rows=2, required=False, help_text="条件としない意見です。")
    dissent = textarea_field("反対の意見", rows=2, required=False)
    optional_notes = {
        "method": "答申のときは必須",
        "conditions": "条件付承認のときは必須",
        "phrase": "空欄のときは結果の名称",
        "taken_at": "開催中は、空欄のときは現在の時刻",
    }

    def __init__(self, *args: Any, meeting: Meeting, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if meeting.is_written:
            self.fields["method"].choices = [(Method.NONE, Method.WRITTEN.label)]
            del self.fields["taken_at"]
        self.phrases = list(OutcomePhrase.objects.filter(body=meeting.body).values_list("words", flat=True))
        kinds = {line.item.block.kind for line in self.lines.values()}
        fitting = [result for result in Result if any(result in FITTING[kind] for kind in kinds)]
        self.fields["result"].choices = [
            ("", "選択してください"),
            *((result.value, self._label(result)) for result in fitting),
        ]
        self.has_votes = any(kind != BlockKind.REPORT for kind in kinds) or self._has_typed_vote()
        self._list_results_by_kind(fitting)
        for field in self.fields.values():
            if not isinstance(field.widget, forms.Textarea | forms.CheckboxSelectMultiple):
                field.widget.attrs["class"] = f"in-d {field.widget.attrs.get('class', '')}".strip()

    def clean_taken_at(self) -> time | None:
        return self.past_time("taken_at")

    def clean_method(self) -> str:
        method = self.cleaned_data["method"]
        result = self.data.get("result")
        is_decided = result and result not in _WITHOUT_VOTE
        if not method and (is_decided or self._has_typed_vote()):
            raise forms.ValidationError("採決の方法を選択してください。採決をしなかったときは「採決なし」です。")
        return method or Method.NONE

    def _label(self, result: Result) -> str:
        """Word it for the ticked 諮問, or else for those that are open. Only a mixture has the words of both."""
        if result == Result.CONTINUED:
            return _CONTINUED
        asked = [line.item for line in self.lines.values() if line.item.block.kind != BlockKind.REPORT]
        asked = [item for item in asked if str(item.pk) in self.ticked] or asked
        if result not in POINT_WORDS or not any(item.point for item in asked):
            return str(result.label)
        if all(item.point for item in asked):
            return POINT_WORDS[result]
        return f"{result.label}（論点は、{POINT_WORDS[result]}）"

    def _has_typed_vote(self) -> bool:
        """A refused form keeps every field that was filled in."""
        return any(self.data.get(name) for name in ("extent", "in_favour", "against", "dissent"))

    def _list_results_by_kind(self, fitting: list[Result]) -> None:
        """Where 諮問 and 報告 are both open, the list says which result is for which."""
        if Result.REPORTED in fitting and Result.APPROVED in fitting:
            both = [Result.REPORTED, Result.CONTINUED, Result.WITHDRAWN]
            self.fields["result"].choices = [
                ("", "選択してください"),
                ("諮問", [(result.value, self._label(result)) for result in fitting if result not in both]),
                ("報告", [(Result.REPORTED.value, Result.REPORTED.label)]),
                (Result.CONTINUED.value, _CONTINUED),
                (Result.WITHDRAWN.value, Result.WITHDRAWN.label),
            ]

    @property
    def row_fields(self) -> list[forms.BoundField]:
        """What stands in the one row."""
        names = ("result", "method", "extent", "in_favour", "against") if self.has_votes else ("result", "phrase")
        return [self[name] for name in names]

    @property
    def folded_fields(self) -> list[forms.BoundField]:
        """What most results lack."""
        names = ["conditions", "opinion", "taken_at"]
        if self.has_votes:
            names = ["phrase", "conditions", "opinion", "dissent", "taken_at"]
        return [self[name] for name in names if name in self.fields]

    @property
    def ticked(self) -> set[str]:
        """The keys of the chosen items."""
        return set(map(str, self["items"].value() or ()))

    def arguments(self) -> dict[str, Any]:
        """The service's arguments, but for the items."""
        return {name: value for name, value in self.cleaned_data.items() if name != "items"}
