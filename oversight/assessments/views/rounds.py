"""評価の手順のページ: each step is written on a page of its own."""

from contextlib import suppress
from typing import Any

from django.db import transaction
from django.utils.functional import cached_property

from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.files.gate.queries import flagged_files
from nerima_core.files.gate.services import inspect_file
from nerima_core.files.kinds import FileType
from nerima_core.history.errors import DomainError
from nerima_core.web.forms import ReasonForm
from oversight.assessments.forms.rounds import (
    CorrectAssessmentForm,
    HearingForm,
    PublicationForm,
    ReviewForm,
    ShowForm,
    StartAssessmentForm,
    SubmissionForm,
    TakeOverForm,
)
from oversight.assessments.models import AssessedWork, AssessmentPolicy, Occasion
from oversight.assessments.procedure import earliest_hearing_end, least_hearing_days, missing_sheets
from oversight.assessments.services import assessing as services
from oversight.assessments.services import past
from oversight.assessments.services.public_entries import show_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet
from oversight.assessments.standing import Standing, standings
from oversight.assessments.uploads import current_files
from oversight.assessments.views.base import AssessmentFormView, WorkFormView


class StartAssessmentView(WorkFormView):
    form_class = StartAssessmentForm
    form_takes = {"is_assessed": "is_assessed"}
    service = services.start_assessment
    heading = "しきい値判断と評価の開始"
    submit_label = "評価を開始"
    goes_on = False  # the 評価書 is still to be written

    def get_initial(self) -> dict[str, Any]:
        occasion = self.request.GET.get("occasion") if self.is_assessed else Occasion.FIRST
        return {"judged_on": self.today, "occasion": occasion}

    def get_explanation(self) -> str:
        return f"本日の人数によるしきい値判断：{self.standing.threshold.words}"

    @cached_property
    def standing(self) -> Standing:
        return standings(AssessedWork.objects.filter(pk=self.object.pk), self.today)[0]

    @property
    def is_assessed(self) -> bool:
        return self.standing.newest is not None


class HearAssessmentView(AssessmentFormView):
    form_class = HearingForm
    service = services.hear_assessment
    heading = "公示と住民等の意見聴取"
    submit_label = "公示を登録"

    def get_explanation(self) -> str:
        if self.object.heard_until:
            return ""
        policy = AssessmentPolicy.objects.as_of(self.today).first()
        days = least_hearing_days(policy)
        last = earliest_hearing_end(policy, self.today)
        site = localize("保存しても公示はされません。公表ページへの掲載は、情報公開課が行います。")
        return f"期間は{days}日以上です。本日公示する場合、末日は{format_date(last)}以降です。{site}"


class ReviewAssessmentView(AssessmentFormView):
    form_class = ReviewForm
    service = services.review_assessment
    heading = "第三者点検"
    submit_label = "点検の結果を登録"

    def get_explanation(self) -> str:
        running = standings(AssessedWork.objects.filter(pk=self.subject.pk), self.today)[0].running
        if not (running and running.review_day):
            return ""
        return (
            f"この評価は、{format_date(running.review_day)}の会議の次第にあります。その結果は、会議で記録すると反映されます。"
            "他の機関の点検結果をここに登録する場合は、会議の次第から議題を削除してください。"
        )


class SubmitAssessmentView(AssessmentFormView):
    form_class = SubmissionForm
    service = services.submit_assessment
    heading = "評価書の提出"
    submit_label = "提出した日を登録"
    explanation = "個人情報保護委員会へ評価書を提出した後に、その日を登録します。この画面からは送信されません。"

    def form_options(self) -> dict[str, Any]:
        day = {"name": "submitted_on", "label": "委員会へ提出した日", "on": self.today}
        is_typed = "heard_opinions" in self.request.POST  # it stays in view if a colleague has entered them meanwhile
        lacks_opinions = bool(self.object.heard_until) and (is_typed or not self.object.heard_opinions)
        return day | {"missing": missing_sheets(self.object), "lacks_opinions": lacks_opinions}

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        given = form.arguments()
        for level in missing_sheets(self.object):
            sheet = {"level": level, "dated_on": self.today, "note": "提出版", "file": given[f"sheet_{level}"]}
            attach_assessment_sheet(self.object, on=self.today, actor=self.user, **sheet)
        opinions = given.get("heard_opinions", "")
        return self.call_service(submitted_on=given["submitted_on"], heard_opinions=opinions, lock=given["lock"])


class PublicationView(AssessmentFormView):
    """A form that can put the 評価書 on the public pages names their findings first."""

    template_name = "assessments/publication.html"

    def prepare(self) -> None:
        """Inspect before the service's transaction, whose refusal would take the findings with it."""
        self.files = current_files(self.object, self.object.sheets.standing().select_related("file"))
        with suppress(DomainError):  # the service says so, if the file is to be published
            for stored in self.files:
                inspect_file(stored)
        super().prepare()

    def page_context(self, form: Any) -> dict[str, Any]:
        workbooks = [stored for stored in self.files if stored.type == FileType.XLSX]
        return {"flagged_files": flagged_files(self.files), "workbooks": workbooks}


class PublishAssessmentView(PublicationView):
    form_class = PublicationForm
    service = services.publish_assessment
    heading = "評価書の公表"
    submit_label = "公表した日を登録"
    explanation = "公表した日を登録すると、評価が終了します。公表ページへの掲載も、ここで選択できます。"

    def get_initial(self) -> dict[str, Any]:
        """Residents who were asked on the public page look for the result there."""
        return super().get_initial() | {"is_shown": bool(self.object.shown)}

    def form_options(self) -> dict[str, Any]:
        return {"name": "published_on", "label": "公表した日", "on": self.today}

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        given = form.arguments()
        row = self.call_service(published_on=given["published_on"], lock=given["lock"])
        return show_assessment(row, is_shown=True, actor=self.user) if given["is_shown"] else row


class ShowAssessmentView(PublicationView):
    form_class = ShowForm
    service = show_assessment
    heading = "公表ページへの掲載"
    explanation = "実施中の評価は意見募集を、終了した評価は評価書を掲載します。チェックを外すと、掲載を終了します。"

    def get_initial(self) -> dict[str, Any]:
        return {"opinions_to": (self.object.shown or {}).get("opinions_to")}


class DropAssessmentView(AssessmentFormView):
    form_class = ReasonForm
    service = services.drop_assessment
    submit_label = "取りやめ"

    @property
    def title(self) -> str:
        return f"{self.object.kind_words}の{'取消し' if self.object.is_taken_over else '取りやめ'}"


class TakeOverAssessmentView(WorkFormView):
    form_class = TakeOverForm
    service = past.take_over_assessment
    heading = "過去の評価の登録"
    submit_label = "登録"


class CorrectAssessmentView(AssessmentFormView):
    form_class = CorrectAssessmentForm
    service = past.correct_assessment
    heading = "{object.kind_words}の記録の訂正"
    submit_label = "訂正"
