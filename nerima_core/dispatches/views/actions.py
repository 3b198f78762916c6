"""Views that act on one Dispatch: approving or returning its document, and the actions after the issue."""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model
from django.forms import BaseForm
from django.http import HttpResponse
from django.urls import reverse
from django.utils.decorators import method_decorator
from django.utils.functional import cached_property
from django.views.decorators.cache import cache_control
from django.views.decorators.debug import sensitive_post_parameters

from nerima_core.common.request_cache import with_request_cache
from nerima_core.common.views import return_url
from nerima_core.dispatches import kinds, layout_omissions
from nerima_core.dispatches.approval_bundles import pages_of, sheets_html, submitted_with
from nerima_core.dispatches.forms import CancelSentForm, DecisionForm, RecordApprovalForm, ReturnForm, SendingForm
from nerima_core.dispatches.models import Approval, Dispatch, Status
from nerima_core.dispatches.register import cancellation_labels, with_same_number
from nerima_core.dispatches.services import after_issue, approvals
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.fact_snapshots import summary
from nerima_core.organization import rules
from nerima_core.web.forms import ReasonForm
from nerima_core.web.paper_approvals import show_confirmation
from nerima_core.web.service_views import ActionView, ServiceFormView

DISPATCHES = Dispatch.objects.select_related("key", "requested_by", "replaces__key")


@method_decorator([cache_control(private=True, no_store=True), sensitive_post_parameters()], name="dispatch")
class DispatchFormView(ServiceFormView):
    queryset = DISPATCHES
    explanation = "{object}"

    @cached_property
    def paper(self) -> Any:
        return kinds.of(self.object).get(self.object.row)


@method_decorator(with_request_cache, name="get")
class ApproveDispatchView(DispatchFormView):
    form_class = DecisionForm
    service = approvals.approve_dispatch
    heading = "書類の決裁"
    success_message = "決裁しました：{view.titles}"
    template_name = "dispatches/approve_dispatch.html"
    context_object_name = "dispatch"

    def get_back_url(self) -> str:
        return reverse("home")

    def get_next_url(self, result: Any) -> Any:
        """Return the URL of the next document that awaits this approver, or "home" if there is none.

        This way each approval takes only one page.
        """
        waiting = rules.permitted(Dispatch.objects.to_approve(), self.user, "approve_dispatch")
        following = waiting.exclude(requested_by=self.user).order_by("pk").first()
        return reverse("approve_dispatch", args=[following.pk]) if following else "home"

    def get_shown_rows(self) -> list[Model]:
        """Return the rows that this page shows: the Dispatch, and its document only if the user may open that.

        This keeps the document's fields from being named to other users.
        """
        may_read = rules.may_on_all(self.user, kinds.of(self.object).read_action)
        return [self.object, self.paper] if may_read else [self.object]

    @cached_property
    def bundle(self) -> list[tuple[Dispatch, Model]]:
        return submitted_with(self.object, self.paper)

    def prepare(self) -> None:
        # read now, because the action changes the documents' stage
        self.titles = "、".join(str(member) for member, _ in self.bundle)
        super().prepare()

    def get_own_versions(self) -> dict[str, str]:
        return {"seen": approvals.digest_of(self.object, "".join(pages_of(self.bundle)))}

    def perform(self, form: Any) -> Any:
        return self.call_service(seen=form.cleaned_data["seen"], comment=form.cleaned_data["reason"])

    def page_context(self, form: Any) -> dict[str, Any]:
        dispatch = self.object
        kind = kinds.of(dispatch)
        kind.log_approver_access(self.paper, self.user)
        pages = pages_of(self.bundle)
        drafts = self.bundle if dispatch.status == Status.DRAFT else []
        refusals = (
            approvals.why_not_approvable(member, row, page)
            or approvals.why_not_approver(member, row, self.user, self.today)
            for (member, row), page in zip(self.bundle, pages, strict=True)
        )
        cautions: list[str] = []
        for member, row in drafts:
            cautions += [*kind.cautions(row), *layout_omissions.omission_warnings(kind, row, member.options)]
        twins = (with_same_number(kind, row, member.options) for member, row in drafts)
        return {
            "fragment": sheets_html(pages),
            "bundle": [row for _, row in self.bundle],
            "seen": approvals.digest_of(dispatch, "".join(pages)),
            "refusal": next(filter(None, refusals), ""),
            "may_return": dispatch.approval == Approval.REQUESTED or dispatch.stage == Approval.APPROVED,
            "changes": [change for member, row in drafts for change in kind.changes(row, member)],
            "mark": lambda: cancellation_labels([dispatch]).get(
                dispatch.pk
            ),  # lazy, because a case page does not show it
            "cautions": list(dict.fromkeys(cautions)),
            "twin": next(filter(None, twins), None),
        }


class ReturnDispatchView(ApproveDispatchView):
    service = approvals.return_dispatch  # type: ignore[assignment]
    success_message = "差し戻しました：{view.titles}"

    def perform(self, form: Any) -> Any:
        try:
            return self.call_service(reason=form.cleaned_data["reason"])
        except ReasonRequired:
            raise ValidationError({"reason": "差し戻すときは、修正する点をコメントに入力してください。"}) from None


class SubmitDispatchView(ActionView):
    queryset = DISPATCHES
    service = approvals.submit_dispatch
    success_message = "改めて決裁を依頼しました。"


class WithdrawDispatchView(ActionView):
    queryset = DISPATCHES
    service = approvals.withdraw_dispatch
    success_message = "決裁依頼を取り下げました。"


class RefreshDispatchView(ActionView):
    queryset = DISPATCHES
    service = approvals.refresh_dispatch
    success_message = "最新の内容を反映しました。入力した内容は引き継いでいます。"


class RecordApprovalView(DispatchFormView):
    form_class = RecordApprovalForm
    service = approvals.record_approval
    heading = "決裁の記録"
    submit_label = "決裁を記録"

    def form_invalid(self, form: BaseForm) -> HttpResponse:
        show_confirmation(form, "approved_on")
        return super().form_invalid(form)


class RecordSendingView(DispatchFormView):
    form_class = SendingForm
    service = after_issue.record_sending
    heading = "送付の登録"
    submit_label = "送付を登録"
    success_message = "送付を登録しました。"
    template_name = "dispatches/record_sending.html"

    def get_explanation(self) -> str:
        note = kinds.of(self.object).sending_note(self.paper, self.object)
        return note if self.route else f"{self.object}　{note}".strip()  # a case page already shows the document

    def get_back_url(self) -> str:
        return return_url(self.request) or super().get_back_url()

    def get_next_url(self, result: Dispatch) -> str:
        is_first = self.object.sent_on is None  # self.object was loaded before the sending was saved
        following = kinds.of(self.object).url_after_sending(self.paper) if is_first else ""
        return following or self.get_back_url()

    def page_context(self, form: SendingForm) -> dict[str, object]:
        kind = kinds.of(self.object)
        cautions = [] if self.object.sent_on else kind.sending_cautions(self.paper)
        return {"pdf_url": kind.pdf_url(self.object), "sending_cautions": cautions}

    def get_initial(self) -> dict[str, Any]:
        row = self.object
        return {"sent_on": row.sent_on or self.today, "way": row.way, "tracking_number": row.tracking_number}

    def form_options(self) -> dict[str, Any]:
        ways = [*kinds.of(self.object).ways_of(self.paper), self.object.way]
        return {"ways": list(dict.fromkeys(filter(None, ways))), "asks": bool(self.warning)}

    @cached_property
    def warning(self) -> str:
        """A warning that facts have changed since this unsent document was issued, or "".

        It is not an error, because the document may have been sent before the change. It quotes no values, because
        showing them would count as an access to the addressee's data.
        """
        found = kinds.of(self.object).changes_since_issue(self.paper) if self.object.stage == Status.ISSUED else []
        return f"{summary(found)}未送付の場合は送付せず、書類のページで訂正の書類を作成してください。" if found else ""

    def get_form(self, form_class: Any = None) -> Any:
        form = super().get_form(form_class)
        if self.object.sent_on is None:
            form.fields |= kinds.of(self.object).sending_questions(self.paper, self.today)
        return form

    def get_success_message(self, result: Dispatch) -> str:
        return self.success_message + self.sequel

    @transaction.atomic
    def perform(self, form: SendingForm) -> Dispatch:
        given = form.cleaned_data
        # only a document that may go by registered mail (書留) has this field
        number = given.get("tracking_number", "")
        dispatch: Dispatch = self.call_service(sent_on=given["sent_on"], way=given["way"], tracking_number=number)
        kind = kinds.of(dispatch)
        self.sequel = kind.take_sending_answers(kind.get(dispatch.row), given, self.today, self.user)
        return dispatch


class RevokeSendingView(DispatchFormView):
    form_class = ReasonForm
    service = after_issue.revoke_sending
    heading = "送付の登録の取消し"
    submit_label = "未送付に戻す"
    explanation = "{object}　送付していない書類を、未送付に戻します。日付や方法の誤りは、「送付を修正」で訂正します。"

    def get_explanation(self) -> str:
        return f"{super().get_explanation()}{kinds.of(self.object).revocation_note(self.paper)}"


class RecordReturnView(DispatchFormView):
    form_class = ReturnForm
    service = after_issue.record_return
    heading = "返戻の登録"
    submit_label = "返戻を登録"
    explanation = "{object}　届かずに戻った書類を登録します。送付の記録は残り、改めて送付するまで未了として扱います。"
    success_message = "返戻を登録しました。宛先を確認して、改めて送付してください。"

    def get_initial(self) -> dict[str, date]:
        return {"returned_on": self.today}


class RevokeReturnView(DispatchFormView):
    form_class = ReasonForm
    service = after_issue.revoke_return
    heading = "返戻の登録の取消し"
    submit_label = "送付済みに戻す"


class CancelDispatchView(DispatchFormView):
    form_class = ReasonForm
    service = after_issue.cancel_dispatch
    heading = "発出した書類の取消し"
    submit_label = "取消し"
    is_destructive = True
    explanation = (
        "{object}　この書類による通知・報告は、済んでいないものとして扱います。"
        "決定そのものは取り消されず、相手にも通知されません。記載の誤りは、「訂正の書類を作成」で改めます。"
    )

    def get_explanation(self) -> str:
        return f"{super().get_explanation()}{kinds.of(self.object).revocation_note(self.paper)}"

    def get_form_class(self) -> type[ReasonForm]:
        return CancelSentForm if self.object.sent_on else ReasonForm


class CorrectDispatchView(ActionView):
    queryset = DISPATCHES
    service = after_issue.correct_dispatch
    success_message = "訂正の書類の下書きを作成しました。誤りのある箇所を編集してください。"
    opens_result = True

    def get_success_message(self, result: Model) -> str:
        resent = "再送の書類の下書きを作成しました。宛先を確認してください。"
        return resent if self.object.is_returned else self.success_message
