"""Pages of an appeal (審査請求), and its panel on the page of the request."""

from dataclasses import dataclass
from datetime import date
from typing import Any, cast

from django.contrib import messages
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.views.decorators.http import require_GET

from disclosures.appeals import forms, part_rulings
from disclosures.appeals.board_opinions import read_board_opinion
from disclosures.appeals.current_decision import (
    DecryptedPart,
    changes,
    decision_after,
    new_kind_of,
    parts_after,
    result_label_for,
)
from disclosures.appeals.effective_dates import effective_on, notice_methods
from disclosures.appeals.event_labels import EVENT_LABELS
from disclosures.appeals.notices import required_notices, third_party_period
from disclosures.appeals.procedure_warnings import late_filing_warning, omissions, pending_hearing_matters, why_moot
from disclosures.appeals.review_board import ReviewBoardMixin
from disclosures.appeals.rules import NOTICES, overturns, parties_of
from disclosures.appeals.services import course, hearing, parties, public_notices, reversals
from disclosures.cases import prefetches
from disclosures.cases.forms.parts import RemovalForm
from disclosures.cases.views.answering import RequestFormView, find_request
from disclosures.cases.views.rows import DayFormView, RemovalView, RowFormView
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import execution_earliest
from disclosures.letters.services.decisions import redecide_with_notice, rule_with_letter
from disclosures.models import Appeal, AppealEvent, AppealParty, DisclosureRequest, EventKind, Ruling
from disclosures.requesters.views.guarding import confidential
from disclosures.requesters.views.reading import opened
from nerima_core.common.views import download
from nerima_core.organization.models import User
from nerima_core.web.error_handling import errors_to_message


@dataclass(frozen=True)
class ShownParty:
    """A party to an appeal, prepared for display.

    `notices` has the label of each required notice, with the day on which it was sent or None.
    """

    row: AppealParty
    name: str
    notices: list[tuple[str, date | None]]
    agent: str


@dataclass(frozen=True)
class ShownDecision:
    """The decision after a ruling, prepared for display.

    Its lists are empty for users who may not read the case's texts.
    """

    words: str
    decided_on: date | None
    is_editable: bool
    withheld: list[DecryptedPart]
    newly_shown: list[str]
    newly_withheld: list[str]


@dataclass(frozen=True)
class ShownAppeal:
    """An appeal, prepared for display on its request's page.

    `earliest` is the first day on which disclosure is allowed after the ruling, with the article that requires the
    wait.
    """

    row: Appeal
    claim: str
    parties: list[ShownParty]
    earliest: tuple[date, str] | None
    warnings: list[str]
    events: list[tuple[AppealEvent, str]]
    summary: str
    advised: list[str]
    decision: ShownDecision | None

    @property
    def effective_on(self) -> date | None:
        return effective_on(self.row)


def appeals_shown(case: DisclosureRequest, *, reads: bool) -> list[ShownAppeal]:
    """Return the request's appeals that are not struck out, prepared for display.

    Texts and names are decrypted only if `reads` is true.
    """
    found = []
    for row in prefetches.active_rows(case, "appeals"):
        theirs = parties_of(row)
        wait = max(filter(None, map(third_party_period, theirs)), default=None)
        earliest = (execution_earliest(policy_of(case), wait.runs_from), wait.article) if wait else None
        shown = [_party(party, reads=reads) for party in theirs]
        warnings = [
            *filter(None, [late_filing_warning(row)]),
            *([] if row.ruled_on else pending_hearing_matters(row, timezone.localdate())),
        ]
        events = [(one, opened(one, "note", reads=reads)) for one in prefetches.of(row, "appeal_events")]
        claim, summary = (opened(row, name, reads=reads) for name in ("claim", "report_summary"))
        advised = part_rulings.disclosed_part_names(row, part_rulings.REPORTED) if reads else []
        decision = _decision(row, reads=reads)
        found.append(ShownAppeal(row, claim, shown, earliest, warnings, events, summary, advised, decision))
    return found


def _decision(appeal: Appeal, *, reads: bool) -> ShownDecision | None:
    if appeal.outcome is None or not overturns(appeal):
        return None
    words = result_label_for(appeal.outcome, kind) if (kind := new_kind_of(appeal)) else "未了"
    decided_on = decision_after(appeal).decided_on
    if appeal.has_draft:
        words = f"{result_label_for(appeal.outcome, appeal.new_kind)}の案（決裁前）"
    shown, withheld = changes(appeal) if reads else ([], [])
    parts = parts_after(appeal) if reads else []
    return ShownDecision(words, decided_on, not hearing.why_not_redecidable(appeal), parts, shown, withheld)


def _party(party: AppealParty, *, reads: bool) -> ShownParty:
    name = "請求者" if party.is_requester else opened(party.third_party or party, "name", reads=reads) or "第三者"
    notices = [(NOTICES[field], getattr(party, field)) for field in required_notices(party)]
    return ShownParty(party, name, notices, opened(party, "agent_name", reads=reads))


class FileAppealView(ReviewBoardMixin, RowFormView):
    form_class = forms.FileAppealForm
    form_takes = {"about": "object"}
    service = course.file_appeal
    heading = "審査請求の受付"
    submit_label = "審査請求を受け付けた"
    rows = "outcomes"

    @transaction.atomic
    def perform(self, form: Any) -> Any:
        """File the appeal, with any application for a stay, and warn if it is late.

        A late appeal is still received, because only a ruling can dismiss it.
        """
        appeal = cast(Appeal, super().perform(form))
        if form.cleaned_data.get("asks_stay") and not appeal.events.exists():  # avoids a duplicate on resubmission
            hearing.record_appeal_event(
                appeal, kind=EventKind.STAY_ASKED, happened_on=appeal.filed_on, on=self.today, actor=self.user
            )
        if late := late_filing_warning(appeal):
            messages.warning(self.request, late)
        return appeal


class FileInactionAppealView(ReviewBoardMixin, RequestFormView):
    form_class = forms.FileInactionAppealForm
    form_takes = {"about": "object"}
    service = course.file_inaction_appeal
    heading = "不作為についての審査請求の受付"
    submit_label = "審査請求を受け付けた"
    explanation = "決定をしないことについての審査請求です（行政不服審査法第3条）。決定の期限は止まりません。"


class JoinAppealView(RowFormView):
    form_class = forms.JoinAppealForm
    form_takes = {"case": "object.case", "on": "today"}
    service = parties.join_appeal
    heading = "参加人の登録"
    submit_label = "参加人を登録"
    rows = "appeals"


class RemoveParticipantView(RowFormView):
    form_class = RemovalForm
    service = parties.remove_participant
    heading = "参加人の取消し"
    submit_label = "取消しを確定"
    rows = "appeal_parties"


class PartyAgentView(RowFormView):
    form_class = forms.PartyAgentForm
    service = parties.edit_party_agent
    heading = "代理人の登録"
    explanation = "審査請求の書類は、代理人に送付します。辞任や解任のときは、すべて空欄にして保存します。"
    submit_label = "保存"
    rows = "appeal_parties"


class NotifyPartyView(RowFormView):
    form_class = forms.NotifyPartyForm
    form_takes = {"party": "object"}
    service = parties.notify_party
    heading = "審査請求の関係人への通知"
    submit_label = "通知した日を登録"
    explanation = "「通知書等」から発出したときは、その日が自動で登録されます。"
    rows = "appeal_parties"


class ConsultAppealView(RowFormView):
    form_class = forms.ConsultAppealForm
    service = course.consult_appeal
    heading = "審査会への諮問"
    submit_label = "諮問を登録"
    rows = "appeals"


class RecordAppealEventView(RowFormView):
    form_class = forms.AppealEventForm
    service = hearing.record_appeal_event
    heading = "審理の経過の登録"
    submit_label = "経過を登録"
    rows = "appeals"

    def get_form(self, form_class: type[forms.AppealEventForm] | None = None) -> forms.AppealEventForm:
        form: forms.AppealEventForm = super().get_form(form_class)
        kind = self.url_query.get("kind", "")
        if kind in EVENT_LABELS:
            form.narrow_to(kind)
            self.heading = str(EventKind(kind).label)
            self.submit_label = EVENT_LABELS[kind].button
        return form


class MoveReviewView(RowFormView):
    form_class = forms.ReviewDayForm
    service = course.move_appeal_review
    heading = "答申の状況を確認する日の変更"
    submit_label = "確認する日を変更"
    rows = "appeals"


class DecideStayView(RowFormView):
    form_class = forms.StayDecisionForm
    service = hearing.decide_stay
    heading = "執行停止の申立てに対する決定"
    explanation = (
        "重大な損害を避けるために緊急の必要があるときは、執行停止をします。公共の福祉に重大な影響を及ぼすおそれが"
        "あるとき、または本案について理由がないとみえるときを除きます（行政不服審査法第25条第4項）。"
    )
    submit_label = "決定を登録"
    rows = "appeals"


class BeginPublicNoticeView(RowFormView):
    form_class = forms.PublicNoticeForm
    service = public_notices.begin_public_notice
    heading = "裁決書の公示送達"
    explanation = (
        "所在が知れないなど、謄本を送付できないときは、謄本を保管し、いつでも交付する旨を公示します"
        "（行政不服審査法第51条第3項）。"
    )
    submit_label = "公示を始めた"
    rows = "appeal_parties"

    def get_explanation(self) -> str:
        return self.explanation + notice_methods(self.object.appeal.ruled_on or self.today, self.today)


class CompletePublicNoticeView(RowFormView):
    service = public_notices.complete_public_notice
    heading = "公示送達の完了"
    explanation = "公示を始めた日の翌日から起算して2週間を経過した時に、謄本の送付があったものとみなされます。"
    submit_label = "2週間の公示を終えた"
    rows = "appeal_parties"


class StayView(RowFormView):
    form_class = forms.StayForm
    service = hearing.stay_disclosure
    heading = "執行停止"
    submit_label = "執行停止を登録"
    explanation = "解除するか審査請求が終了するまで、開示は実施できません。この間、申出の期限は経過しません。"
    rows = "appeals"


class LiftStayView(StayView):
    service = hearing.lift_stay
    heading = "執行停止の解除"
    submit_label = "解除を登録"
    explanation = "審理の途中で解除したときに登録します。裁決または取下げのときは、登録しなくても終了します。"


class WithdrawAppealView(DayFormView, RowFormView):
    service = course.withdraw_appeal
    heading = "審査請求の取下げ"
    submit_label = "取下げを登録"
    explanation = "裁決はせず、元の決定のままとなります。答申の前のときは、続いて審査会に諮問の取下げを通知します。"
    rows = "appeals"
    day_field = ("ruled_on", "取り下げられた日")


class WithdrawConsultationView(DayFormView, RowFormView):
    service = course.withdraw_consultation
    heading = "諮問の取下げの通知"
    submit_label = "審査会に通知した"
    rows = "appeals"
    day_field = ("told_on", "審査会に通知した日")


class RemoveAppealEventView(RemovalView):
    heading = "審理の経過の取消し"
    rows = "appeal_events"

    def perform(self, form: RemovalForm) -> AppealEvent:
        return hearing.remove_appeal_event(self.object, actor=self.user, **form.arguments())


class RedecideView(RowFormView):
    form_class = forms.RedecideForm
    form_takes = {"appeal": "object"}
    service = redecide_with_notice
    heading = "裁決に基づく決定"
    submit_label = "決定の内容を保存"
    template_name = "disclosures/appeal_form.html"
    rows = "appeals"

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"warnings": list(filter(None, [hearing.why_not_redecidable(self.object)])), "is_wide": True}


class ReportAppealView(RowFormView):
    form_class = forms.ReportAppealForm
    form_takes = {"appeal": "object"}
    service = course.report_appeal
    heading = "審査会の答申"
    submit_label = "答申を登録"
    rows = "appeals"


@confidential
@require_GET
def appeal_report_pdf(request: HttpRequest, pk: int, row: int) -> HttpResponse:
    """Download the review board's opinion (答申書). The uploaded PDF is sent as an attachment, never shown inline."""
    case = find_request(request, "appeal_report_pdf", pk)
    appeal: Any = get_object_or_404(case.appeals.standing().exclude(report_file=None), pk=row)
    with errors_to_message(request):
        content = read_board_opinion(appeal, appeal.report_file, actor=cast(User, request.user))
        return download(content, f"{case.number}の答申書.pdf", "application/pdf")
    return redirect(case)


class RuleAppealView(RowFormView):
    form_class = forms.RuleAppealForm
    form_takes = {"appeal": "object"}
    service = rule_with_letter
    heading = "裁決"
    submit_label = "裁決の内容を保存"
    template_name = "disclosures/appeal_form.html"
    rows = "appeals"

    def page_context(self, form: Any) -> dict[str, Any]:
        if why_moot(self.object):  # a dismissal (却下) follows, which needs no hearing
            return {"warnings": pending_hearing_matters(self.object, self.today)}
        return {"warnings": [*filter(None, [late_filing_warning(self.object)]), *omissions(self.object, self.today)]}

    def get_success_message(self, result: Appeal) -> str:
        return "裁決の案を保存しました。" if result.draft_ruling else super().get_success_message(result)

    def perform(self, form: Any) -> Any:
        """Save the ruling, and warn if hearing steps are missing from the record.

        This is only a warning: the hearing may have been recorded on paper, and a dismissal (却下) needs none.
        """
        omitted = omissions(self.object, form.cleaned_data["ruled_on"] or self.today)
        appeal = super().perform(form)
        if omitted and form.cleaned_data["ruling"] not in (Ruling.INADMISSIBLE, Ruling.WITHDRAWN):
            messages.warning(self.request, f"審理手続の記録が不足したまま、保存しました。{''.join(omitted)}")
        return appeal


class UndoRulingView(RowFormView):
    form_class = RemovalForm
    service = reversals.undo_appeal_ruling
    heading = "裁決の登録の取消し"
    explanation = "誤って登録した裁決または取下げを取り消します。その後の通知日、決定および下書きも取り消されます。"
    submit_label = "取消しを確定"
    rows = "appeals"


class RemoveAppealView(RemovalView):
    heading = "審査請求の取消し"
    rows = "appeals"

    def perform(self, form: RemovalForm) -> Appeal:
        return reversals.remove_appeal(self.object, actor=self.user, **form.arguments())
