"""業務登録のページ: read the request, ask the services, answer."""

from datetime import date, timedelta
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.views import requested_date
from nerima_core.organization.models import User
from nerima_core.web.service_views import ServiceFormView
from registry.activities import field_display, impact_paper, offers, presenting, services
from registry.activities.consistency import dependent_rows
from registry.activities.consistency.queries import marks
from registry.activities.forms import AbolishActivityForm, NumberForm
from registry.activities.impact_subjects import of_activity
from registry.activities.models import ActivityVersion
from registry.activities.number_conflicts import NumberOfferView
from registry.filing.procedure import transitions
from registry.filing.procedure import views as steps
from registry.filing.timeline import timeline_of


def view_activity(request: HttpRequest, pk: int) -> HttpResponse:
    """業務登録: the version in force on a day, its earlier versions, and what may be done next."""
    today = timezone.localdate()
    asked = requested_date(request)
    page = presenting.ActivityPage(request.user, pk, asked.day, today, request.GET)
    activity = page.activity
    context = page.context(request, asked) | {"misfits": marks(request.user, activity, today)}
    if page.registered and (last := page.registered[0]).abolished_on:  # the notice of the abolition leads here
        context["leftovers"] = dependent_rows.visible_dependent_rows(
            request.user, activity.pk, max(today, last.abolished_on)
        )
        context["offers"] = offers.shown(request.user, last) if context["leftovers"] else []
    elif page.undecided:
        context["ending"] = steps.links_to(transitions.records_ending_with(page.undecided))
    return render(request, "registry/activity.html", context)


VERSION_ROWS = ActivityVersion.objects.with_first_registered_on().select_related(
    "activity", "department__parent", "replaces"
)


class VersionFormView(ServiceFormView):
    """A form about one version of a business."""

    queryset = VERSION_ROWS
    context_object_name = "version"


class ActivityStepView(VersionFormView):
    """A step of the procedure, beside what is registered; `shows_impact`: and beside what it touches."""

    template_name = "registry/step.html"
    shows_impact = False

    def page_context(self, form: Any) -> dict[str, Any]:
        subject = of_activity(self.object.activity, self.object.name)
        impact = impact_paper.notice_for(self.user, subject, self.today) if self.shows_impact else ""
        return {"lines": field_display.lines(self.object), "impact": impact}


def ending_context(user: User, version: ActivityVersion, on: date, today: date) -> dict[str, Any]:
    """For a request for 廃止: what ends with the activity, and what else hangs on it. Each is listed once."""
    rows = transitions.records_ending_with(version, on)
    ended = {timeline_of(row).url(one) for row in rows for one in timeline_of(row).line(row)}
    hanging = dependent_rows.visible_dependent_rows(user, version.activity_id, today)
    left = [one for one in hanging if one.url not in ended]
    return {"ending": steps.links_to(rows), "leftovers": left, "is_request": True, "offers": []}


class NumberActivityView(NumberOfferView, ActivityStepView):
    form_class = NumberForm
    service = services.number_activity
    submit_label = "番号を付ける"
    explanation = "この業務のすべての版と記録票に、業務登録番号を記入します。付けた番号は、変更できません。"
    success_message = "業務登録番号を付けました。"


class AbolishActivityView(steps.AbolishView, ActivityStepView):
    form_class = AbolishActivityForm
    service = services.abolish_activity
    explanation = (
        "廃止年月日から効力を失います。業務登録番号は、他の業務に使用できません。誤って廃止した場合は、取り消せます。"
    )
    success_message = "業務を廃止しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        hanging = dependent_rows.visible_dependent_rows(self.user, self.object.activity_id, self.today)
        return super().page_context(form) | {"leftovers": hanging, "offers": offers.shown(self.user, self.object)}


class RequestActivityAbolitionView(steps.RequestAbolitionView, AbolishActivityView):
    service = services.request_activity_abolition
    explanation = (
        "記録票も、合わせて終了します。この業務のみが利用する個人情報ファイルは、保有を続ける場合を除き、廃止します。"
        "他の業務も利用するファイルからは、この業務を外します。"
    )

    def page_context(self, form: Any) -> dict[str, Any]:
        first = max(self.today, self.object.valid_from) + timedelta(days=1)
        found = (one.abolition_obstacle(self.object.activity_id, self.user) for one in transitions.REGISTERS.values())
        ending = ending_context(self.user, self.object, first, self.today)
        return {"lines": field_display.lines(self.object), "obstacle": "".join(found)} | ending
