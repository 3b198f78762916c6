"""事故の公表: how a case is published, and the cases of a period together."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from incidents.cases.views.answering import (
    COUNTS_COLUMN,
    KIND_COLUMN,
    OCCURRED_COLUMN,
    SHARES_COLUMN,
    TITLE_COLUMN,
    IncidentFormView,
    with_parts,
)
from incidents.models import Incident, PublicationPolicy, StatementKind
from incidents.public_explanation.status import explanation_status, explanation_statuses
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication import publishing
from incidents.publication.forms.publication import DecidePublicationForm, PublishBatchForm, PublishForm
from incidents.publication.services import publishing as services
from incidents.statements.joint_releases import statements_about
from nerima_core.common import list_exports
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.history.errors import StalePage
from nerima_core.organization import rules
from nerima_core.web import page_versions
from nerima_core.web.columns import Column
from nerima_core.web.error_handling import errors_to_form

_ACTIONS = ["decide_publication", "publish_incident"]


def _worded(label: str, words: Callable[[PublicExplanation], str]) -> Column:
    """A column of a batch, whose rows have their `standing`."""
    return Column(label, lambda row: words(row.standing.account) if row.standing.account else "")


BATCH_COLUMNS = [
    TITLE_COLUMN,
    KIND_COLUMN,
    OCCURRED_COLUMN,
    SHARES_COLUMN,
    _worded("公表する内容", lambda account: account.content),
    COUNTS_COLUMN,
    _worded("発生元", lambda account: account.actor),
    _worded("原因", lambda account: account.cause),
]


def publication_panel(request: HttpRequest, incident: Incident) -> dict[str, Any]:
    """The panel 公表 of the case's page."""
    policy = publishing.policy_on(timezone.localdate())
    may = rules.allowed(request.user, _ACTIONS, incident)
    is_published = services.is_published(incident)
    if is_published or incident.publication != services.Publication.AT_ONCE:
        may -= {"publish_incident"}
    releases = statements_about(incident).sent().with_dispatch().filter(kind=StatementKind.PRESS_RELEASE)
    standing = explanation_status(incident)
    shown = standing.page or standing.version
    return {
        "publication": {
            "policy": policy,
            "overtaken": _overtaken_words(incident, policy),
            "suggestion": None if incident.publication else publishing.suggestion(incident, policy),
            "words": PublicExplanation.of(shown).content
            if shown and incident.publication in publishing.PUBLISHING
            else "",
            "differs": bool(standing.page and (standing.may_be_untrue or services.page_changes(incident))),
            "is_published": is_published,
            "releases": releases.select_related("posting") if is_published else [],
            "may": may,
        }
    }


def _overtaken_words(incident: Incident, policy: PublicationPolicy | None) -> str:
    """Why the decision is to be looked at again; nothing where the criteria still say what was decided."""
    told = publishing.overtaken(incident, policy)
    if told is None:
        return ""
    if told.way is None:
        return told.why
    return f"現在の基準では「{told.way.label}」です。{told.why}公表方法を変更するか、理由を入力してください。"


class DecidePublicationView(IncidentFormView):
    form_class = DecidePublicationForm
    form_takes = {"incident": "object"}
    service = services.decide_publication
    template_name = "incidents/decide_publication.html"
    error_fields = {services.GroundRequired: "publication_ground"}

    @property
    def title(self) -> str:
        return "公表内容の訂正" if services.is_published(self.object) else "公表方法の決定"

    def page_context(self, form: DecidePublicationForm) -> dict[str, Any]:
        if not services.is_published(self.object):
            return {}
        return {
            "is_published": True,
            "obstacle": explanation_status(self.object).obstacle(),
            "changes": services.page_changes(self.object),
            "takes_releases_down": services.outdated_papers(self.object).filter(posting__is_removed=False).exists(),
        }

    def get_form(self, form_class: Any = None) -> Any:
        """What the criteria say stands beside the choices. Only the link that names a hold chooses one."""
        form = super().get_form(form_class)
        if told := publishing.suggestion(self.object, publishing.policy_on(self.today)):
            proposed = f"公表基準では「{told.way.label}」。" if told.way else ""
            form.fields["publication"].help_text = f"{proposed}{told.why}"
        if self.url_query.get("publication") == publishing.HELD and "held_until" in form.fields:
            form.initial["publication"] = publishing.HELD
            form.initial["publication_ground"] = self.object.hold_reason if self.object.held_until else ""
        return form


class PublishIncidentView(IncidentFormView):
    form_class = PublishForm
    service = services.publish_incident
    heading = "事故の公表"
    submit_label = "公表日を登録"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """The account comes first."""
        if not (services.is_published(self.object) or explanation_status(self.object).is_ready()):
            return htmx_redirect(request, "confirm_account", pk=self.object.pk)
        return super().get(request, *args, **kwargs)

    def get_explanation(self) -> str:
        account = explanation_status(self.object).account
        if account is None:
            return ""
        return f"つぎの内容が一般に公開されます：{account.content}（発生元：{account.actor}、原因：{account.cause}）"


def publish_batch(request: HttpRequest) -> HttpResponse:
    """一括公表: the cases that wait at the end of a period, with the words that everybody will read."""
    today = timezone.localdate()
    policy = publishing.policy_on(today)
    periods = publishing.periods(today, policy.batch_months) if policy else []
    period = publishing.period_named(request.GET.get("period", ""), today)
    visible = rules.permitted(Incident.objects.all(), request.user, "publish_batch")
    found = publishing.waiting(visible, period) if period else visible.none()
    rows = list(with_parts(found))
    standings = explanation_statuses(rows)
    for row in rows:
        row.standing = standings[row.pk]
    if list_exports.requested_format(request):
        columns = [column.for_export() for column in BATCH_COLUMNS]
        return list_exports.export_response(
            request, list_exports.of("まとめて公表する事故", columns, rows, today), found
        )
    form = PublishBatchForm(request.POST or None, waiting=rows)
    stale = None
    try:
        page_versions.check(request, rows)
    except StalePage as refusal:
        stale = refusal
    if period and form.is_valid() and not stale:
        with errors_to_form(form):
            with page_versions.guard(request, lambda: rows):
                done = services.publish_batch(period, on=today, actor=request.user, **form.arguments())
            messages.success(request, f"{len(done)}件を公表しました（{period.label}）。")
            return htmx_redirect(request, "publish_batch")
    context = {
        "form": form,
        "policy": policy,
        "period": period,
        "periods": periods,
        "columns": BATCH_COLUMNS,
        "rows": rows,
        "unready": [row for row in rows if not row.standing.is_ready()],
        "exports": list_exports.menu(request),
    }
    if stale:
        return render(request, "incidents/publish_batch.html", context | {"stale_page": stale}, status=409)
    return render_form(request, "incidents/publish_batch.html", context, invalid=form.is_bound)
