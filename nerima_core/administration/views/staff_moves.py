"""Views for bulk staff moves (一括異動), and for cancelling staff moves and reorganizations."""

from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods

from nerima_core.administration.staff_moves.forms import MovesForm
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import ChangeKind, OrganizationChange
from nerima_core.organization.signals import cancellation_shown
from nerima_core.organization.staff_moves import cancellations, services
from nerima_core.organization.staff_moves.plans import Plan
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.forms import ReasonForm
from nerima_core.web.service_views import ServiceFormView


@require_http_methods(["GET", "HEAD", "POST"])
def move_staff(request: HttpRequest) -> HttpResponse:
    """Show the form for bulk staff moves, preview the entered moves, or save them, depending on the posted `step`."""
    user: Any = request.user
    form = MovesForm(*((request.POST, request.FILES) if request.method == "POST" else ()), actor=user)
    step, context = request.POST.get("step", ""), dict[str, Any](form=form)
    if form.is_valid() and form.plan and step != "edit":
        if step == "carry_out":
            with errors_to_form(form):
                values = {name: form.cleaned_data[name] for name in ("on", "reason", "seen")}
                change = services.move_staff(form.lines, actor=user, **values)
                messages.success(request, f"{change}を登録しました。")
                return htmx_redirect(request, f"{reverse('people_list')}?as_of={format_date(change.on, 'short')}")
        context |= _preview(form.plan)
    return render_form(request, "organization/move_staff.html", context, invalid=bool(form.errors))


def _preview(plan: Plan) -> dict[str, Any]:
    plan.count_work()
    people = [
        (person, [list(map(plan.words, rows)) for rows in (person.ending, person.beginning, person.staying)])
        for person in plan.people
    ]
    return {"plan": plan, "people": people, "is_final": plan.on <= timezone.localdate()}


class CancelChangeView(ServiceFormView):
    """Cancels a set of staff moves or a reorganization. The URL configuration sets `kind`."""

    kind = ChangeKind.MOVES
    form_class = ReasonForm
    service = cancellations.cancel_change
    template_name = "organization/cancel_change.html"
    is_destructive = True
    success_message = "{object}を取り消しました。"
    subject = None

    def get_object(self) -> OrganizationChange:
        change = get_object_or_404(OrganizationChange, pk=self.kwargs["pk"], kind=self.kind)
        self.list_page = ("担当と異動", "people_list") if self.kind == ChangeKind.MOVES else ("組織", "department_list")
        self.success_url, self.heading = self.list_page[1], f"{self.kind.label}の取消し"
        self.submit_label = f"{self.kind.label}を取消し"
        return change

    def page_context(self, form: Any) -> dict[str, Any]:
        obstacle = "" if form.non_field_errors() else cancellations.cancellation_blocker(self.object, self.today)
        answers = cancellation_shown.send(None, change=self.object, user=self.user)
        return {"obstacle": obstacle, "notes": [words for _, words in answers if words]}

    def succeed(self, result: Any) -> HttpResponse:
        if result:
            left = "、".join(map(str, result))
            messages.warning(self.request, f"つぎの担当は、その後の異動や編集があるため、元に戻していません：{left}")
        return super().succeed(result)
