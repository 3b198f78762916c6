"""評価の入力らん: one form for each step, and one for what old papers say."""

from collections.abc import Sequence
from typing import Any

from django import forms

from disclosures.cases.forms.parts import DayForm
from nerima_core.common.municipality import localize_lazy
from nerima_core.files.forms import CheckedFileField
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field
from oversight.assessments.keeping import SHEET
from oversight.assessments.models import Assessment, AssessmentPolicy, Occasion
from oversight.assessments.models.assessments import LEVEL_CHOICES
from oversight.assessments.procedure import sheet_name
from oversight.assessments.services.assessing import HEARING_FIELDS, REVIEW_FIELDS, printed_names
from oversight.assessments.services.past import PAST_FIELDS

# How old papers call it: whether an assessment was the first one, and else, where they say so, why it was done.
_PAST = [(choice.value, choice.label) for choice in Occasion if choice != Occasion.CORRECTION]


def _level(label: str, first: str, *, required: bool) -> forms.TypedChoiceField:
    choices = [("", first), *LEVEL_CHOICES]
    return forms.TypedChoiceField(label=label, choices=choices, coerce=int, empty_value=None, required=required)


class StartAssessmentForm(TwoColumnForm):
    """しきい値判断と評価の開始."""

    occasion = forms.ChoiceField(
        label="実施理由",
        choices=[("", "選択してください"), *[one for one in Occasion.choices if one[0] != Occasion.AGAIN]],
    )
    judged_on = date_field("しきい値判断の日", help_text="この日の人数から、評価の種類が決まります。")
    planned_on = date_field("計画管理書の日", required=False)
    level = _level("評価の種類", "しきい値判断のとおり", required=False)
    change_on = date_field(
        "変更の開始日", required=False, help_text="重要な変更の場合に入力します。評価書はこの日より前に公表します。"
    )
    is_emergency = forms.BooleanField(label="災害等の緊急時のため、事後に評価する（規則第9条第2項）", required=False)
    occasion_note = textarea_field("実施理由の詳細", required=False, help_text="例：変更の内容")
    optional_notes = {"change_on": "重要な変更のときは必須", "level": "評価の義務がないときは必須"}

    def __init__(self, *args: Any, is_assessed: bool, **kwargs: Any) -> None:
        """Only the occasions that fit are offered; the service explains why another one does not."""
        super().__init__(*args, **kwargs)
        field = self.fields["occasion"]
        field.widget.choices = [one for one in field.choices if (one[0] == Occasion.FIRST) != is_assessed]
        if not is_assessed:
            field.help_text = "評価済みの事務は、先に「過去の評価を登録」で記録してください。"
            self.fields["change_on"].widget = forms.HiddenInput()


class HearingForm(TwoColumnLockForm):
    """公示と意見聴取."""

    VALUES = HEARING_FIELDS
    optional_notes = {"short_hearing_reason": "短縮するときは必須"}

    heard_from = date_field("公示日（意見聴取の初日）")
    heard_until = date_field("意見聴取の末日")
    short_hearing_reason = textarea_field(
        "期間を短縮した理由",
        2,
        required=False,
        help_text=localize_lazy("30日（区の方針がそれより長い場合は、その日数）に満たない場合に入力します。"),
    )
    heard_opinions = textarea_field(
        "住民等の意見と対応",
        required=False,
        help_text="意見の件数と評価書の見直しの内容。提出の登録でも入力できます。氏名は入力しないでください。",
    )


class ReviewForm(TwoColumnLockForm):
    """第三者点検."""

    VALUES = REVIEW_FIELDS

    reviewed_on = date_field("点検の日")
    review_body = forms.CharField(label="点検した機関", max_length=100)
    review_opinions = textarea_field("点検の意見と対応", required=False)
    printed_name = forms.CharField(label="第三者点検事務名", max_length=200, help_text="運用状況の表に印字する名称")
    printed_departments = forms.CharField(
        label="所管課名", max_length=300, help_text="運用状況の表に印字する名称。連名は「／」で区切ります。"
    )

    @classmethod
    def of(cls, row: Assessment) -> dict[str, Any]:
        """What the boxes show; at first the names of today and the body of the ward's policy."""
        shown = super().of(row)
        if row.reviewed_on is None:
            policy = AssessmentPolicy.objects.as_of(row.judged_on).first()
            shown["review_body"] = policy.review_body if policy else ""
            shown |= printed_names(row.work)
        return shown


class StepDayForm(DayForm, TwoColumnLockForm):
    """提出, 公表: of which only the day is asked, under the name that its service takes."""


class SubmissionForm(StepDayForm):
    """With a field for each 評価書 that is still missing, and for a hearing's opinions if nobody has entered them."""

    def __init__(self, *args: Any, missing: Sequence[int], lacks_opinions: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if lacks_opinions:
            hint = "まだ入力されていません。意見がなかった場合は、その旨を入力します。氏名は入力しないでください。"
            self.fields["heard_opinions"] = textarea_field("住民等の意見と対応", required=False, help_text=hint)
        for level in missing:
            self.fields[f"sheet_{level}"] = CheckedFileField(label=sheet_name(level), purpose=SHEET)


class PublicationForm(StepDayForm):
    """公表."""

    is_shown = forms.BooleanField(label="評価書を、このシステムの公表ページに掲載する", required=False)


class ShowForm(TwoColumnForm):
    """公表ページへの掲載."""

    is_shown = forms.BooleanField(label="掲載する（現在の内容と、最後に添付した評価書）", required=False, initial=True)
    opinions_to = textarea_field("意見の提出先と方法", required=False, help_text="そのまま公表されます。")
    optional_notes = {"opinions_to": "意見募集を掲載するときは必須"}


class PastForm(TwoColumnForm):
    """What the papers of an assessment say; all may stay empty but one day."""

    VALUES = PAST_FIELDS
    optional_notes = {"review_body": "点検の日があるときは必須"}

    planned_on = date_field("計画管理書の日", required=False)
    judged_on = date_field("しきい値判断の日", required=False)
    heard_from = date_field("意見聴取の初日", required=False)
    heard_until = date_field("意見聴取の末日", required=False)
    reviewed_on = date_field("第三者点検の日", required=False)
    review_body = forms.CharField(label="点検した機関", max_length=100, required=False)
    submitted_on = date_field("委員会へ提出した日", required=False)
    published_on = date_field("公表した日", required=False)
    short_hearing_reason = textarea_field("意見聴取の期間を短縮した理由", 2, required=False)
    heard_opinions = textarea_field("住民等の意見と対応", 2, required=False)
    review_opinions = textarea_field("点検の意見と対応", 2, required=False)
    printed_name = forms.CharField(label="第三者点検事務名（印字どおり）", max_length=200, required=False)
    printed_departments = forms.CharField(
        label="所管課名（印字どおり）", max_length=300, required=False, help_text="連名は「／」で区切ります。"
    )

    SECTIONS = (
        (
            "意見と、運用状況の表に印字する名称",
            ("short_hearing_reason", "heard_opinions", "review_opinions", "printed_name", "printed_departments"),
        ),
    )


class TakeOverForm(PastForm):
    """過去の評価の引継ぎ."""

    occasion = forms.ChoiceField(label="実施理由", choices=[("", "選択してください"), *_PAST])
    level = _level("評価の種類", "選択してください", required=True)
    field_order = ("occasion", "level")


class CorrectAssessmentForm(PastForm, TwoColumnLockForm):
    """評価の記録の訂正."""

    opens_all = True

    reason = textarea_field("訂正の理由", 2)


class SheetForm(TwoColumnForm):
    """評価書の添付."""

    level = _level("評価書の種類", "選択してください", required=True)
    dated_on = date_field("評価書の日付")
    note = forms.CharField(
        label="版の説明", max_length=100, required=False, help_text="例：公示した案、点検後の修正、提出版"
    )

    optional_notes = {"basic_file": "提出までに必要。同じ日付で添付します"}

    def __init__(self, *args: Any, needs_basic: bool = False, has_basic: bool = False, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if has_basic:
            self.optional_notes = {"basic_file": "添付済み。新しい版がある場合のみ"}
        self.fields["file"] = CheckedFileField(label="評価書のファイル", purpose=SHEET)
        if needs_basic:
            self.fields["basic_file"] = CheckedFileField(
                label="併せて提出する基礎項目評価書", purpose=SHEET, required=False
            )
