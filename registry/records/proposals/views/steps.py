"""Views for a proposal's council results, undo actions and withdrawal, and for the providing department's answer."""

from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse
from django.urls import reverse
from django.utils.functional import cached_property

from nerima_core.common.views import htmx_redirect
from nerima_core.web.forms import StepForm
from registry.filing.procedure.later_writes import Scope
from registry.filing.procedure.views import RemaindersMixin
from registry.records.filings.sheets import RecordSheet
from registry.records.models import OutOfPurposeUseVersion, Proposal, RecordVersion
from registry.records.proposals.forms.steps import ConfirmForm, DecideForm, FulfilForm, RejectForm, ReportForm
from registry.records.proposals.provider_answers import ProviderAnswer, last_answer
from registry.records.proposals.services import conditions, settling, steps, undoing
from registry.records.proposals.views.step_base import StepView
from registry.records.states import Status


class UndoStepView(RemaindersMixin, StepView):
    also_steps: tuple[str, ...] = ()
    takes_back: tuple[str, ...] = ()

    def get_scope(self) -> Scope:
        own = [self.proposal, *self.records, *(one.replaces for one in self.records if one.replaces)]
        return Scope(own, also_steps=self.also_steps, takes_back=self.takes_back)


class DecideProposalView(StepView):
    service = settling.decide_proposal
    form_class = DecideForm
    warns_of_inquiries = True
    submit_label = "決定を登録"
    explanation = "諮問した記録票に、審議会の日付と諮問番号を記載します。"
    success_message = "審議会の決定を登録しました。"


class RejectProposalView(StepView):
    service = settling.reject_proposal
    form_class = RejectForm
    warns_of_inquiries = True
    submit_label = "不承認を登録"
    is_destructive = True
    explanation = "諮問した記録票に、審議会の日付と諮問番号を記載し、不承認とします。効力は生じません。"
    success_message = "審議会の不承認を登録しました。"


class ReportProposalView(StepView):
    service = settling.report_proposal
    form_class = ReportForm
    warns_of_inquiries = True
    submit_label = "報告を登録"
    explanation = "事前一括承認基準などにより報告した記録票を、報告済みにします。審議会事項の欄は空欄のままです。"
    success_message = "審議会への報告を登録しました。"


class UndoAcceptanceView(UndoStepView):
    service = undoing.undo_acceptance
    also_steps = ("submit_renewal", "approve_renewal")
    submit_label = "受理の取消し"
    is_destructive = True
    explanation = (
        "受理を取り消し、提出済に戻します。記録票の効力は当初からなかったものとなり、会議の議題からも外れます。"
        "所管課に通知します。取消し後に、改めて受理または差戻しを行ってください。"
    )
    success_message = "受理を取り消しました。"


class UndoDecisionView(UndoStepView):
    service = undoing.undo_decision
    also_steps, takes_back = ("accept_proposal", *UndoAcceptanceView.also_steps), ("fulfil_conditions",)
    submit_label = "結果の取消し"
    is_destructive = True
    explanation = (
        "誤って登録した審議会の結果を、会議の記録とともに取り消します。記録票の日付、諮問番号および条件は削除され、"
        "審議待ちに戻ります。所管課に通知します。確定済みの会議要録は、別に訂正が必要です。"
    )
    success_message = "審議会の結果を取り消しました。"

    def get_object(self) -> Proposal:
        """Return the proposal, rewording the page as "undo acceptance" if it was merely notified (届出) to the office.

        Such a proposal has no decision to undo other than its acceptance.
        """
        proposal: Proposal = super().get_object()
        if proposal.status == Status.NOTIFIED:
            for name in ("submit_label", "explanation", "success_message"):
                setattr(self, name, getattr(UndoAcceptanceView, name))
        return proposal


class ReopenProposalView(StepView):
    service = steps.reopen_proposal
    submit_label = "修正を開始"
    explanation = (
        "案件を下書きに戻します。修正後は、改めて課長の承認と情報公開課の受理が必要です。諮問番号は変わりません。"
    )
    success_message = "下書きに戻しました。記録票を修正してください。"


class FulfilConditionsView(StepView):
    service = conditions.fulfil_conditions
    form_class = FulfilForm
    submit_label = "対応を報告"
    explanation = "審議会が付した条件に対応したことを、情報公開課と審議会の事務局に報告します。"
    success_message = "条件への対応を報告しました。"


class UndoFulfilmentView(UndoStepView):
    service = conditions.undo_fulfilment
    submit_label = "対応の報告の取消し"
    is_destructive = True
    explanation = "条件への対応の報告を取り消し、未対応に戻します。"
    success_message = "条件への対応の報告を取り消しました。"


class UndoWithdrawalView(UndoStepView):
    service = undoing.undo_withdrawal
    submit_label = "取下げの取消し"
    is_destructive = True
    explanation = "取下げを取り消し、取下げ前の状態に戻します。"
    success_message = "取下げを取り消しました。"


class WithdrawProposalView(StepView):
    service = steps.withdraw_proposal
    submit_label = "取下げ"
    is_destructive = True
    explanation = "この案件を取り下げます。誤りは「取下げの取消し」で戻せます。"
    success_message = "取り下げました。"


class ProviderStepView(StepView):
    """Base view in which the providing department answers about one out-of-purpose use (目的外利用) of its data."""

    queryset = OutOfPurposeUseVersion.objects.select_related("proposal__department__parent")
    object: OutOfPurposeUseVersion

    @property
    def proposal(self) -> Proposal:
        return self.object.proposal

    @cached_property
    def records(self) -> list[RecordVersion]:
        return [self.object]

    @cached_property
    def last_answer(self) -> ProviderAnswer | None:
        return last_answer(self.object)

    @property
    def note_key(self) -> str:
        """The session key under which a typed opinion goes from the consent's page to the objection's."""
        return f"objection-{self.object.pk}"

    def get_sheets(self) -> list[RecordSheet]:
        """Return the use's sheet, with what has changed since the department answered it."""
        seen = self.last_answer.use if self.last_answer and self.last_answer.use == self.object else None
        return [RecordSheet(self.object, self.records, returned=seen, returned_label="前回の回答時")]

    def page_context(self, form: StepForm) -> dict[str, Any]:
        return super().page_context(form) | {"last_answer": self.last_answer}


class ConfirmProvisionView(ProviderStepView):
    service = steps.confirm_provision
    form_class = ConfirmForm
    submit_label = "利用に同意"
    explanation = (
        "他の課が、あなたの課の個人情報を別の業務に使おうとしています。下の記録票の「目的外利用させる」側が、"
        "あなたの課です。目的、期間、情報の種別を読み、使わせて支障がないかを、課として回答してください。"
        "同意すると、情報公開課が根拠を審査して受理します。同意できないときは、「異議の申出」を押します。"
    )
    success_message = "提供課の確認を登録しました。"

    def get_initial(self) -> dict[str, Any]:
        """Offer the earlier condition again, because a new consent replaces it."""
        return {"note": self.last_answer.condition} if self.last_answer else {}

    def form_valid(self, form: BaseForm) -> HttpResponse:
        if "object" not in self.request.POST:
            return super().form_valid(form)
        self.request.session[self.note_key] = form.cleaned_data["note"]
        return htmx_redirect(self.request, reverse("object_to_provision", args=[self.object.pk]))

    def page_context(self, form: StepForm) -> dict[str, Any]:
        return super().page_context(form) | {"may_object": True}


class ObjectToProvisionView(ProviderStepView):
    service = steps.object_to_provision
    submit_label = "異議の申出"
    is_destructive = True
    explanation = (
        "使わせることに同意できない理由を、課として情報公開課に伝えます。同意するまで、この案件は受理されません。"
    )
    success_message = "異議を申し出ました。"

    def get_initial(self) -> dict[str, Any]:
        return {"reason": self.request.session.get(self.note_key, "")}

    def finish(self, result: object) -> object:
        self.request.session.pop(self.note_key, None)
        return super().finish(result)
