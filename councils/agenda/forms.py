"""次第の入力らん."""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.agenda import Part
from councils.agenda.lawful import POINT_GROUNDS, consults_on_files, grounds_for
from councils.agenda.ordering import Order, block_moved, item_moved, parse, placed
from councils.agenda.presenter_forms import PresenterFieldsForm
from councils.agenda.presenters import presenters_of
from councils.meetings.forms.meetings import count_field
from councils.models import AgendaItem, Amendment, BlockKind, Meeting, Subject
from incidents.models import Incident
from nerima_core.common import fiscal_year
from nerima_core.common.forms import ProjectForm
from nerima_core.common.validators import reason_text
from nerima_core.common.wareki import format_date
from nerima_core.organization import features
from nerima_core.web.forms import OptimisticLockForm, StepForm, textarea_field, textarea_widget

# A file comes from the list of what waits, 事前一括承認基準の適用 with it.
_FREE_SUBJECTS = [
    (value, label) for value, label in Subject.choices if value not in (Subject.PROPOSAL, Subject.PRE_APPROVAL)
]


class BlockForm(ProjectForm):
    """区分の追加."""

    kind = forms.ChoiceField(label="区分", choices=BlockKind.choices)
    heading = forms.CharField(
        label="見出し", required=False, max_length=40, help_text="空欄の場合は、区分の名称とします。"
    )


class HeadingForm(ProjectForm):
    """区分の見出し."""

    heading = forms.CharField(label="見出し", max_length=40)


class ItemForm(PresenterFieldsForm):
    """議題: its words, who presents, whether the public may stay."""

    title = forms.CharField(label="議題", max_length=300)
    is_oral = forms.BooleanField(label="口頭で報告する（資料なし）", required=False)
    is_closed = forms.BooleanField(label="この議題を非公開にする", required=False)
    closed_ground = textarea_field("非公開の理由", required=False, help_text="内部の記録です。公表しません。")
    public_title = forms.CharField(
        label="公表用の議題名",
        required=False,
        max_length=300,
        help_text="非公開の議題は、議題名と説明担当課を公表しません。空欄のときは「非公開の議題」と掲載します。",
    )
    field_order: Sequence[str] = ("title",)
    optional_notes = {"closed_ground": "非公開のときは必須"}

    def clean(self) -> dict[str, Any]:
        """A closed item needs its ground."""
        given = super().clean()
        if given.get("is_closed") and not given.get("closed_ground"):
            self.add_error("closed_ground", "非公開の議題には、その理由が必要です。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data.copy()
        return given | {"is_public": not given.pop("is_closed")}


class EditItemForm(ItemForm, OptimisticLockForm):
    """議題の編集."""

    def __init__(self, *args: Any, item: AgendaItem, **kwargs: Any) -> None:
        super().__init__(*args, day=item.meeting.held_on, presenters=presenters_of(item), **kwargs)
        if item.block.kind == BlockKind.CONSULTATION:
            del self.fields["is_oral"]

    @classmethod
    def of(cls, item: AgendaItem) -> dict[str, Any]:
        """What the boxes show of an item that is there."""
        return super().of(item) | cls.initial_presenters(presenters_of(item)) | {"is_closed": not item.is_public}


class IncidentField(forms.ModelChoiceField):
    """Without the titles: they may tell of a person, and the secretariat does not read incidents."""

    def label_from_instance(self, obj: Incident) -> str:
        return (
            f"{obj.receipt_number}　{obj.occurred_words}　{obj.kind}　{obj.department.name if obj.department else ''}"
        )


def offer_matters(form: forms.BaseForm, name: str, offered: Sequence[matters.Matter], first: str) -> None:
    """Make the field `name` a choice of them, which cleans to the matter or to None."""
    by_key = {one.key: one for one in offered}
    field: Any = form.fields[name]
    field.choices, field.coerce = [("", first), *((key, str(one)) for key, one in by_key.items())], by_key.get


class BringForm(ProjectForm):
    """Which matter goes to which meeting."""

    matter = forms.TypedChoiceField(
        label="点検または報告するもの", error_messages={"invalid_choice": "既に次第にあるか、会議を待っていません。"}
    )
    meeting = forms.ModelChoiceField(label="会議", queryset=None, empty_label=None)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offered = matters.pending_matters(timezone.localdate(), also_listed=self.is_bound)  # it may be sent twice
        offer_matters(self, "matter", offered, "選択してください")
        field: Any = self.fields["meeting"]
        rows = Meeting.objects.filter(status__in=matters.AHEAD).select_related("body").order_by("held_on", "pk")
        field.queryset, field.label_from_instance = rows, lambda row: f"{row}（{format_date(row.held_on)}）"
        chosen = next((one for one in offered if one.key == self.initial.get("matter")), None)
        self.date_rule = chosen.date_rule if chosen else ""
        if chosen and (last := getattr(chosen.row, "heard_until", None)):
            field.queryset = rows.filter(held_on__gt=last)


class AddItemForm(ItemForm):
    """議題の追加: what is no file."""

    block = forms.ChoiceField(label="区分")
    subject = forms.ChoiceField(label="種類", choices=_FREE_SUBJECTS, initial=Subject.FREE)
    amendment = forms.ModelChoiceField(
        label="条例改正",
        queryset=Amendment.objects.none(),
        required=False,
        empty_label="選択しない",
        help_text="種類が「条例改正」の場合に選択します。",
    )
    incident = IncidentField(
        label="報告する事故", queryset=Incident.objects.none(), required=False, empty_label="選択しない"
    )
    title = forms.CharField(label="議題", max_length=300, required=False)
    field_order = ("block", "subject", "amendment", "incident", "title")
    optional_notes = ItemForm.optional_notes | {"title": "上で対象を選択しないときは必須"}

    def __init__(self, *args: Any, meeting: Meeting, parts: Sequence[Part], **kwargs: Any) -> None:
        super().__init__(*args, day=meeting.held_on, **kwargs)
        amendments = Amendment.objects.filter(body=meeting.body_id)
        self.fields["amendment"].queryset = amendments  # type: ignore[attr-defined]
        if not amendments.exists():
            del self.fields["amendment"]
        incidents = Incident.objects.standing().filter(receipt_year__gte=fiscal_year.of(meeting.held_on) - 1)
        self.fields["incident"].queryset = incidents.select_related("kind", "department")  # type: ignore[attr-defined]
        if not (features.is_on("incident_list") and incidents.exists()):
            del self.fields["incident"]
        kinds = {part.block.kind for part in parts}
        self._blocks = {str(part.block.pk): part.block for part in parts}
        self.fields["block"].choices = [  # type: ignore[attr-defined]
            (str(part.block.pk), f"{part.numeral}　{part.block.heading}") for part in parts
        ] + [(kind, f"{label}（区分を追加）") for kind, label in BlockKind.choices if kind not in kinds]
        reports = (key for key, block in self._blocks.items() if block.kind == BlockKind.REPORT)
        self.fields["block"].initial = next(reports, BlockKind.REPORT)

    def clean(self) -> dict[str, Any]:
        """An amendment belongs to an item of that kind. It or an incident gives the words that were not typed."""
        given = super().clean()
        if incident := given.get("incident"):
            given["subject"] = Subject.INCIDENT
            given["title"] = given.get("title") or f"個人情報に係る事故（{incident.kind}）について"
            if incident.department and not (given["departments"] or given.get("outside_body")):
                given["departments"] = [incident.department]
        elif amendment := given.get("amendment"):
            given["title"] = given.get("title") or amendment.title
        elif given.get("title") == "":
            self.add_error("title", "議題を入力してください。")
        block = self._blocks.get(given.get("block", ""))
        kind = block.kind if block else given.get("block")
        if given.get("is_oral") and kind == BlockKind.CONSULTATION:
            self.add_error("is_oral", "諮問は、口頭にできません。選択を外してください。")
        if given.get("amendment") and given.get("subject") != Subject.AMENDMENT:
            self.add_error("amendment", "条例改正は、種類が「条例改正」の場合に限り選択できます。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments; `block` is a kind where the block is still to be added."""
        given = super().arguments()
        return given | {"block": self._blocks.get(given["block"], given["block"])}


class PointForm(StepForm):
    point = textarea_field(
        "どの点について意見を聴きますか",
        help_text="意見を聴く案を入力します。例：映像の保存期間を30日とすること。"
        "専門的な知見が特に必要な論点に限り、案件の可否は諮問しません（法第129条）。",
        error_messages={"required": "意見を聴く論点を入力してください。案件の可否は、諮問できません。"},
    )
    ground = forms.ChoiceField(
        label="諮問の根拠",
        choices=[(words, words) for words in POINT_GROUNDS],
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
        required=False,
    )
    optional_notes = {"ground": "諮問書の発出までに選択"}


def _ground_field(item: AgendaItem) -> forms.ChoiceField:
    return forms.ChoiceField(
        label="諮問の根拠",
        choices=[(words, words) for words in grounds_for(item)],
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
    )


class GroundForm(StepForm):
    def __init__(self, *, item: AgendaItem, **kwargs: object) -> None:
        super().__init__(**kwargs)
        self.fields["ground"] = _ground_field(item)
        if item.consultation is not None:
            self.fields["ground"].initial = item.consultation.ground


class NumberForm(ProjectForm):
    """諮問番号."""

    number = count_field("諮問番号", least=1, most=100_000, help_text="空欄の場合は、つぎの番号を付番します。")
    ground = forms.ChoiceField(label="諮問の根拠")

    def __init__(self, *args: Any, item: AgendaItem, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if consults_on_files(item.meeting.body, item.meeting.held_on):
            del self.fields["ground"]
        else:
            self.fields["ground"] = _ground_field(item)


class CorrectNumberForm(ProjectForm):
    """諮問番号の訂正."""

    number = count_field("正しい諮問番号", least=1, most=100_000, required=True)
    reason = forms.CharField(label="訂正の理由", widget=textarea_widget(3), validators=[reason_text])


class RemoveForm(ProjectForm):
    """議題の取りやめ; the reason is asked once the members are convened."""

    reason = forms.CharField(label="理由", widget=textarea_widget(3), validators=[reason_text])

    def __init__(self, *args: Any, needs_reason: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["reason"].required = needs_reason


class ArrangeForm(forms.Form):
    """並べ替え: the order that the page showed, and what was pressed or chosen on it."""

    agenda_lock = forms.IntegerField(min_value=0)
    order = forms.CharField(max_length=20_000, required=False)

    def clean_order(self) -> Order:
        """The order as shown."""
        try:
            return parse(self.cleaned_data["order"])
        except ValueError:
            raise forms.ValidationError("次第の順を読み取れません。ページを再読込みしてください。") from None

    def chosen(self) -> Order:
        """The order that the person wants; ValueError for what no page offers."""
        order: Order = self.cleaned_data["order"]
        for name, move in (("item", item_moved), ("block", block_moved)):
            for word, by in (("up", -1), ("down", 1)):
                if (key := self.data.get(f"{name}-{word}")) is not None:
                    return move(order, int(key), by)
        return placed(order, dict(self._moved(order)))

    def _moved(self, order: Order) -> Any:
        """The items for which another place was chosen than the one they had."""
        blocks = {block for block, _ in order}
        for block, items in order:
            for place, item in enumerate(items):
                wanted = self.data.get(f"place-{item}", "")
                if not wanted or wanted == f"{block}:{place}":
                    continue
                to, at = map(int, wanted.split(":"))
                if to not in blocks:
                    raise ValueError(wanted)
                yield item, (to, at)
