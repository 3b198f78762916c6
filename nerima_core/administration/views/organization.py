"""組織と担当のページ: read the request, ask the services, answer."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone
from django.utils.html import format_html

from nerima_core.common.inclusive_end_dates import last_day
from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.text import parse_pk
from nerima_core.common.views import htmx_redirect, render_form, requested_date
from nerima_core.common.wareki import format_date
from nerima_core.organization import effects, presenting, reorganizing, rival_heads, rules, staffing
from nerima_core.organization.errors import NamedTwice, NameTaken
from nerima_core.organization.forms import HandOverForm, ReorganizeForm, StandInForm
from nerima_core.organization.models import Assignment, Department, OrganizationChange
from nerima_core.signin.ldap import comparison
from nerima_core.signin.presenting import directory_note
from nerima_core.web.columns import Column, text_list_column
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.filters import SearchFilter
from nerima_core.web.last_day_columns import last_day_column
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView

CHOICE = "to:"


def _ties(department: Department) -> list[str]:
    before = [f"{tie.before.name}から" for tie in department.predecessions.all()]
    return before + [f"{tie.after.name}へ" for tie in department.successions.all()]


class OnADayListView(ListView):
    """Departments or people as they are on a day."""

    caption = "{view.title}、組織の順、基準日 {day}"
    has_as_of = True
    clearable = False

    def get_queryset(self) -> Any:
        return super().get_queryset().as_of(self.day)

    def get_empty(self) -> dict[str, str]:
        return self.empty_message_for_day("条件に該当するデータはありません")

    def page_context(self, page: ListPage) -> dict[str, Any]:
        may = {f"may_{action}": rules.may(self.user, action) for action in ("hand_over", "edit_organization")}
        pending = OrganizationChange.objects.pending(self.today).defer("undo_log")
        return may | {"pending": pending, "may_cancel": rules.may(self.user, "cancel_moves")}


class DepartmentListView(OnADayListView):
    template_name = "organization/department_list.html"
    title = "組織"
    queryset = Department.objects.select_related("parent__parent").prefetch_related(
        "predecessions__before", "successions__after"
    )
    department = "pk"
    ordering = ["parent__parent__name", "parent__name", "name", "pk"]
    columns = [
        Column("組織", "name", link=link_to("view_department")),
        Column("段階", "get_kind_display"),
        Column("上位の組織", lambda department: department.parent and department.parent.full_name, "muted"),
        Column("責任者の職名", "head_title"),
        Column("設置日", "valid_from", "num"),
        last_day_column(Department),
        text_list_column("承継", _ties),
    ]
    filters = [SearchFilter(label="組織または上位の組織の名称で検索", fields=("name", "parent__name"))]


def view_department(request: HttpRequest, pk: int) -> HttpResponse:
    """組織: its days, who was before and after, and what is there on a day."""
    rows = Department.objects.select_related("parent__parent")
    department = rules.find(rows, request.user, "view_department", pk=pk)
    asked = requested_date(request)
    context = {
        "department": department,
        "last_day": last_day(department.valid_to),
        "as_of": asked,
        "rules": department.rules_on(asked.day),
        "before": department.predecessions.select_related("before__parent").order_by("on", "pk"),
        "after": department.successions.select_related("after__parent").order_by("on", "pk"),
        "touched": presenting.on_department(request.user, department, asked.day),
        "may_edit_organization": rules.may(request.user, "edit_organization"),
        "may_reorganize": department.valid_to is None and rules.may(request.user, "reorganize"),
    }
    return render(request, "organization/department.html", context)


def _directory_chip(assignment: Assignment) -> str:
    note = directory_note(assignment.user)
    return format_html("<br>{}", chip(note, "warn")) if note else ""


class PeopleListView(OnADayListView):
    template_name = "organization/people_list.html"
    title = "担当と異動"
    queryset = Assignment.objects.select_related("user", "department__parent", "stands_in_for")
    permission = "people_list"
    ordering = ["department__parent__name", "department__name", "role", "pk"]
    columns = [
        Column("氏名", "user.name"),
        Column("利用者名", "user.username", "muted", below=_directory_chip),
        Column("所属", "department.full_name", link=link_to("view_department", "department_id")),
        Column("役割", "title"),
        Column("開始日", "valid_from", "num"),
        last_day_column(Assignment),
    ]
    filters = [
        SearchFilter(
            label="氏名または組織の名称で検索", fields=("user__name", "department__name", "department__parent__name")
        )
    ]

    def get_queryset(self) -> Any:
        comparison.compare_for_list()
        return super().get_queryset()


def reorganize(request: HttpRequest) -> HttpResponse:
    """組織改正: fill in, look at what is touched, carry out."""
    form = ReorganizeForm(_posted(request), initial={"before": request.GET.getlist("before")})
    context: dict[str, Any] = {"form": form}
    step = request.POST.get("step", "")
    if form.is_valid() and step != "edit":
        before, after, on = list(form.cleaned_data["before"]), form.after(), form.cleaned_data["on"]
        choices = _choices(request)
        with errors_to_form(form), _at_its_name(form):
            reorganizing.check(before, after, on=on)
            context["preview"] = presenting.preview(request.user, before, after, on, choices)
            context["is_final"] = on <= timezone.localdate()
            context["effects"] = effects.shown(request.user, before, on)
            context["rivals"] = rival_heads.find(before, after, on, choices)
            if step == "carry_out":
                rival_heads.require_answers(context["rivals"])
                reason = form.cleaned_data["reason"]
                found = reorganizing.reorganize(
                    before, after, on=on, actor=request.user, reason=reason, choices=choices
                )
                messages.success(request, f"{format_date(on)}の組織改正を行いました。")
                return htmx_redirect(request, "view_department", pk=(found or before)[0].pk)
    return render_form(request, "organization/reorganize.html", context, invalid=bool(form.errors))


@contextmanager
def _at_its_name(form: ReorganizeForm) -> Iterator[None]:
    try:
        yield
    except (NameTaken, NamedTwice) as refusal:
        form.add_error(form.place_of(refusal.name), str(refusal))


def hand_over(request: HttpRequest) -> HttpResponse:
    """異動・引継ぎ: fill in, look at what is handed over, carry out."""
    form = HandOverForm(_posted(request), initial={"user": request.GET.get("user")})
    context: dict[str, Any] = {"form": form}
    step = request.POST.get("step", "")
    if form.is_valid() and step != "edit":
        person, on = form.cleaned_data["user"], form.cleaned_data["on"]
        has_successor = bool(form.cleaned_data["successor"])
        context["touched"] = presenting.on_move(request.user, person, on, has_successor=has_successor)
        move = {name: value for name, value in form.arguments().items() if name != "reason"}
        context |= {"plan": staffing.plan_hand_over(actor=request.user, **move), "is_final": on <= timezone.localdate()}
        if step == "carry_out":
            with errors_to_form(form):
                staffing.hand_over(actor=request.user, **form.arguments())
                messages.success(request, f"{person.name}さんの異動（{format_date(on)}）を記録しました。")
                return htmx_redirect(request, "people_list")
    return render_form(request, "organization/hand_over.html", context, invalid=bool(form.errors))


class StandInView(ServiceFormView):
    form_class = StandInForm
    form_takes = {"today": "today"}
    service = staffing.stand_in
    template_name = "organization/stand_in.html"
    success_message = "{result.user.name}さんを{result.title}としました。"
    success_url = "people_list"

    def get_initial(self) -> dict[str, Any]:
        return {"charge": self.request.GET.get("charge")}


def _posted(request: HttpRequest) -> Any:
    """What was sent, also when nothing was filled in; None for a fresh page."""
    return request.POST if request.method == "POST" else None


def _choices(request: HttpRequest) -> dict[str, int]:
    """The successors chosen for the rows of a split, and the chosen heads; what is no number was not chosen."""
    sent = {name: parse_pk(value) for name, value in request.POST.items() if name.startswith(CHOICE)}
    return {name.removeprefix(CHOICE): place for name, place in sent.items() if place is not None}
