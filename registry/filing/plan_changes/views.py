"""The form that requests a plan change (予定の変更), and the pages that approve, accept, withdraw and undo it."""

from datetime import date
from functools import cached_property
from typing import Any

from django import forms
from django.contrib import messages
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseBase, QueryDict
from django.shortcuts import render
from django.urls import path, reverse
from django.views.decorators.http import require_safe

from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.views import htmx_redirect
from nerima_core.common.wareki import PartialDate, Precision, format_date
from nerima_core.history.approvals import approval_lines
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.forms import ECHO, StepForm, textarea_field
from nerima_core.web.menu import in_menu
from nerima_core.web.paper_approvals import PaperApprovalMixin
from nerima_core.web.service_views import ServiceFormView
from registry.filing.plan_changes import plan_references, services
from registry.filing.plan_changes.base_model import AbstractPlanChange, plan_changes
from registry.filing.procedure.forms import ReasonForm, UndoForm, day_field
from registry.filing.procedure.views import handed_on_message, links_to
from registry.filing.states import HANDED_ON
from registry.filing.timeline import LATE_ACTIONS, STRIKE_DUPLICATE, TIMELINES, Plan


def _require_month(day: PartialDate) -> None:
    if day.basis in (Precision.YEAR, Precision.FISCAL_YEAR):
        raise forms.ValidationError(
            "年や年度だけでは、日が決まりません。「令和9年6月」のように月まで入力してください。"
        )


class PlanChangeForm(StepForm):
    """The form that asks to move or cancel a register entry's scheduled start or end (予定の変更).

    It takes the new date (unless cancelling), which of the related starts and ends (`others`) to include, and the
    reason.
    """

    on = day_field("変更後の日")
    chosen = forms.MultipleChoiceField(
        label="併せて変更するもの", required=False, widget=forms.CheckboxSelectMultiple({"class": "boxes-v"})
    )
    reason = textarea_field("理由", 2)

    def __init__(
        self,
        data: QueryDict | None = None,
        *,
        plan: Plan,
        others: list[Plan],
        calls_off: bool,
        is_duplicate: bool = False,
    ) -> None:
        # An activity's parts are preselected with it. For a part, only its companions are, and not the activity.
        ticked = others if plan.timeline.rank == 0 else plan.timeline.companions(plan)
        super().__init__(data, initial={"chosen": [one.key for one in ticked]})
        self.plan, self.fields["chosen"].choices = plan, [(one.key, one.title) for one in others]  # type: ignore[attr-defined]
        self.fields[
            "chosen"
        ].help_text = "この予定に合わせて始まるもの、終わるものです。選択しないものは、予定のままです。"
        if calls_off:
            self.fields["chosen"].label = "併せて取りやめとするもの"
        if is_duplicate:
            self.initial["chosen"] = []
            self.fields["chosen"].label = "併せて取り消すもの"
            self.fields[
                "chosen"
            ].help_text = "この業務に属する登録です。残すものは、先に正しい業務へ付け替えてください。"
        self.plans = [plan, *others]
        if not calls_off:
            self._add_last_days()
        meaning = (
            "最終日を入力します。" if plan.offset else f"この日から効力{'を失い' if plan.is_end else 'が生じ'}ます。"
        )
        self.fields["on"].help_text = f"例：R9.4.1。{meaning}"
        if plan.timeline.written_start(plan):
            help_text = "例：R9.4.1。日が未定の場合は「令和9年6月」のように入力します。その月の初日から効力が生じます。"
            self.fields["on"] = PartialDateFormField(
                label="変更後の日", widget=forms.TextInput(ECHO), help_text=help_text, validators=[_require_month]
            )
        for name in ["on"] * calls_off + ["chosen"] * (not others):
            del self.fields[name]

    def _add_last_days(self) -> None:
        self.optional_notes = {}
        for plan in self.plans:
            if last_days := plan.timeline.last_days(plan):
                name = services.last_day_field(plan)
                help_text = f"現在は、{format_date(min(last_days.values()))}までです。"
                self.fields[name] = day_field(
                    f"{plan.timeline.title(plan.version)}の新しい末日", help_text, required=False
                )
                self.optional_notes[name] = "末日も変わるとき"
        self.order_fields(["on", "chosen", *self.optional_notes])

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        day = given.get("on")
        written = day if isinstance(day, PartialDate) else None
        first_day: date | None = written.start if written else day
        return {
            "on": first_day and first_day + self.plan.offset,
            "written": written if written and written.basis != "day" else None,
            "chosen": given.get("chosen", []),
            "reason": given["reason"],
            "last_days": {plan.key: given.get(services.last_day_field(plan)) for plan in self.plans},
        }


class SubmitView(ServiceFormView):
    """The page on which a department asks to move or cancel a register entry's accepted start or end (予定の変更).

    The URL's `what` is "start" or "end" to move that date, "cancel" to cancel a start, "continue" to cancel an end, or
    "duplicate" to withdraw an entry that was filed twice, which only the privacy office may ask.
    """

    form_class, service, template_name = PlanChangeForm, services.submit_plan_change, "registry/submit_plan_change.html"
    form_takes = {"plan": "plan", "others": "others", "calls_off": "calls_off", "is_duplicate": "is_duplicate"}
    submit_label = "申請"

    def dispatch(self, request: HttpRequest, *args: object, **kwargs: object) -> HttpResponseBase:
        """Redirect to the register entry's page, with a warning, if the start or end to change is no
        longer scheduled.
        """
        try:
            return super().dispatch(request, *args, **kwargs)
        except plan_references.PlanGone:
            messages.warning(request, "この予定は、既に変わっています。現在の内容を確認してください。")
            return htmx_redirect(request, self.entry_url)

    def get_object(self) -> object:
        what = self.kwargs["what"]
        timeline = TIMELINES.get(self.kwargs["register"])
        if timeline is None or what not in ("start", "end", "cancel", "continue", "duplicate"):
            raise Http404
        version = self.find(timeline.model.objects.all())
        self.entry_url = timeline.url(version)
        plans = [plan for plan in timeline.plans([version], date.min) if plan.is_end == (what in ("end", "continue"))]
        if not plans:
            raise plan_references.PlanGone(timeline.title(version))
        self.plan = plans[0]
        self.calls_off = what not in ("start", "end")
        self.is_duplicate = what == "duplicate"
        self.is_late = self.plan.day <= self.today
        self.heading = f"{self.plan.event}の取りやめ" if self.calls_off else "日付の変更"
        day = format_date(self.plan.day - self.plan.offset)
        self.planned = f"{self.plan.title}は、{day}の予定{'でした' if self.is_late else 'です'}。"
        if self.is_duplicate:
            self.heading = LATE_ACTIONS[STRIKE_DUPLICATE]
            self.planned = f"{timeline.title(version)}を、初めからなかったものとします。"
        return version

    def perform(self, form: PlanChangeForm) -> object:
        return self.call_service(is_duplicate=self.is_duplicate, **form.arguments())

    @cached_property
    def together(self) -> dict[Plan, bool]:
        """The other scheduled starts and ends that could be moved or cancelled along with this register entry's.

        It is a dict from each one to whether the user may request that.
        """
        plans = services.together(self.plan, calls_off=self.calls_off, is_duplicate=self.is_duplicate)[1:]
        return {one: rules.may_on(self.user, services.SUBMIT, one.version) for one in plans}

    @property
    def others(self) -> list[Plan]:
        return [one for one, is_open in self.together.items() if is_open]

    def other_links(self) -> list[tuple[str, str]]:
        return links_to([plan.version for plan in self.others])

    def get_service_row(self) -> Plan:
        return self.plan

    def get_back_url(self) -> str:
        return self.entry_url

    def get_breadcrumbs(self) -> list[str]:
        return [self.plan.timeline.title(self.object), self.get_back_url()]

    def get_success_message(self, result: AbstractPlanChange) -> str:
        return "" if rules.may(self.user, "accept_plan_change") else handed_on_message(self.user, result)

    def get_next_url(self, result: AbstractPlanChange) -> str:
        """Return the page for accepting the request just submitted if the user may do so, or else its detail page."""
        route = "accept_plan_change" if rules.may_on(self.user, "accept_plan_change", result) else "view_planchange"
        return reverse(route, args=[result.pk])


def _context(change: AbstractPlanChange) -> dict[str, Any]:
    is_waiting = change.status in HANDED_ON
    outdated = plan_references.why_outdated(change) if is_waiting else ""
    warnings: list[str] = []
    if is_waiting and not outdated:
        warnings += plan_references.later_writes(change)
        warnings += services.remarks(plan_references.plans_of(change, change.day), change.on)
    lines = approval_lines(change, hands_on=[services.SUBMIT], approves="approve_plan_change")
    return {
        "change": change,
        "members": [(member, _new_last_day(member)) for member in change.members],
        "outdated": outdated,
        "is_late": is_waiting and not outdated and change.is_late,
        "warnings": warnings,
        "submission": [("理由", change.reason), *lines],
    }


def _new_last_day(member: plan_references.Member) -> date | None:
    return min(map(date.fromisoformat, member.get("last_days", {}).values()), default=None)


@require_safe
def view_planchange(request: SignedInRequest, pk: int) -> HttpResponse:
    """Show a request to move or cancel a register entry's scheduled start or end, with the user's possible actions."""
    change = rules.find(plan_changes(), request.user, "view_planchange", pk=pk)
    return render(request, "registry/view_planchange.html", _context(change))


class StepView(ServiceFormView):
    """Base view for acting on a request to move or cancel a register entry's scheduled start or end.

    It shows the form below a summary of the request.
    """

    queryset = plan_changes()
    template_name = "registry/plan_change.html"

    def page_context(self, form: StepForm) -> dict[str, Any]:
        return _context(self.object)


class ApproveView(PaperApprovalMixin, StepView):
    service, heading, submit_label = services.approve_plan_change, "予定の変更の承認", "承認"
    explanation, success_message = "承認すると、情報公開課に提出されます。", "承認し、提出しました。"


class AcceptView(PaperApprovalMixin, StepView):
    service, heading, submit_label = services.accept_plan_change, "予定の変更の受理", "受理"
    explanation, success_message = "受理すると、上記の予定がすべて変わります。", "受理し、予定を変更しました。"

    def prepare(self) -> None:
        if self.object.is_late:
            self.submit_label = "遡って受理"
            self.explanation = "実際の経過が上記のとおりであることを、所管課に確認してから受理してください。"
            self.success_message = "受理し、台帳を遡って訂正しました。"
        super().prepare()


class WithdrawView(StepView):
    service, form_class, submit_label = services.withdraw_plan_change, ReasonForm, "差戻し・取下げ"
    explanation = "この申請を終了します。予定は変わりません。必要な場合は、所管課が改めて申請します。"
    success_message, is_destructive = "申請を終了しました。予定は変わりません。", True

    def get_initial(self) -> dict[str, Any]:
        return {"reason": plan_references.why_outdated(self.object)}


class UndoView(StepView):
    service, form_class, submit_label = services.undo_plan_change, UndoForm, "受理を取消し"
    explanation = "誤って受理した予定の変更を取り消し、元の予定に戻します。申請は、受理の前に戻ります。"
    success_message, is_destructive = "元の予定に戻しました。", True


urlpatterns = in_menu(
    "activity_list",
    path("<slug:register>/<int:pk>/<slug:what>/", SubmitView.as_view(), name=services.SUBMIT),
    path("<int:pk>/", view_planchange, name="view_planchange"),
    path("<int:pk>/approve/", ApproveView.as_view(), name="approve_plan_change"),
    path("<int:pk>/accept/", AcceptView.as_view(), name="accept_plan_change"),
    path("<int:pk>/withdraw/", WithdrawView.as_view(), name="withdraw_plan_change"),
    path("<int:pk>/undo/", UndoView.as_view(), name="undo_plan_change"),
)
