"""委員のページ: who sits in the bodies on a day, in which office, and one member over all terms."""

from datetime import date, timedelta
from functools import cached_property
from typing import Any

from django.db.models import F, Prefetch, Value
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.views.decorators.http import require_GET

from councils.meetings.forms.meetings import usual_body
from councils.meetings.views.steps import StepView
from councils.members.forms.members import (
    AppointAllForm,
    EditAppointmentForm,
    EditOfficeForm,
    OfficeForm,
    TermForm,
)
from councils.members.services import members as services
from councils.models import Appointment, Attendance, Body, Member, OfficeHolding, Term
from councils.models.categories import category_name
from councils.models.members import NAME
from nerima_core.common.paging import page_of
from nerima_core.common.templatetags.wording import wareki_dense
from nerima_core.common.text import parse_pk
from nerima_core.organization import rules
from nerima_core.web.columns import Column
from nerima_core.web.filters import LinkFilter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ActionView, ServiceView

UNKNOWN = "不明"
SECTION = "view_member"
_OFFICES = OfficeHolding.objects.filter(is_removed=False).select_related("appointment__member", "appointment__term")
_ACTIONS = [
    "edit_appointment",
    "replace_member",
    "hold_office",
    "edit_office",
    "remove_office",
    "strike_out_appointment",
]


def offices(row: Appointment) -> str:
    """会長、副会長, of those read as `held`; empty for none that is known."""
    return "、".join(one.get_office_display() for one in row.held)


def named(row: Appointment) -> Member:
    """Under the name of the list's day."""
    return row.member.named_on(row.listed_on)


def listed_name(row: Appointment) -> str:
    """The given name has a column of its own, so only a typed distinction follows the surname."""
    member = named(row)
    if member.distinction:
        return member.surname + member.bracketed
    return member.surname


def period(first: date | None, last: date | None) -> str:
    """From when to when; 不明 where no source has it."""
    return f"{wareki_dense(first) if first else UNKNOWN}〜{wareki_dense(last) if last else UNKNOWN}"


class MemberListView(ListView):
    template_name = "councils/member_list.html"
    title = "委員"
    caption = "{day}の委員の名簿。審議体、期、名簿の順。"
    unit = "人"
    ordering = ["member__body", F("term__number").asc(nulls_last=True), "position", "pk"]
    columns = [
        Column(
            "委員",
            listed_name,
            "nowrap",
            link=link_to(SECTION, "member_id"),
            export_value=lambda row: named(row).surname + named(row).bracketed,
        ),
        Column("名", lambda row: named(row).given_name or UNKNOWN),
        Column("審議体", "member.body.short_name"),
        Column("期", lambda row: str(row.term or "")),
        Column("区分", lambda row: row.category_name or UNKNOWN),
        Column("役職", offices),
        Column("委嘱の期間", lambda row: period(row.first_day, row.last_day)),
    ]
    filters = [
        LinkFilter("body", field="member__body", queryset=Body.objects.all(), key="key", describe="審議体：{}".format)
    ]
    has_as_of = True
    clearable = False
    create = ("appoint_members", "委員を登録")

    def get_queryset(self) -> Any:
        held = Prefetch("offices", OfficeHolding.objects.as_of(self.day), to_attr="held")
        seats = Appointment.objects.as_of(self.day).annotate(
            category_name=category_name("category"), listed_on=Value(self.day)
        )
        return seats.select_related("member__body", "term").prefetch_related(held)


@require_GET
def view_member(request: HttpRequest, pk: int) -> HttpResponse:
    """委員: the seats in all terms with their offices, and the meetings to which the member was asked."""
    rules.require_action(request.user, SECTION)
    member = get_object_or_404(Member.objects.select_related("body"), pk=pk)
    held = Prefetch("offices", OfficeHolding.objects.filter(is_removed=False), to_attr="held")
    seats = member.appointments.select_related("term", "member").prefetch_related(held).order_by("-term__number", "-pk")
    asked = Attendance.objects.seated().filter(appointment__member=member).select_related("meeting__body")
    context = {
        "member": member,
        "seats": [
            (seat, period(seat.first_day, seat.last_day), [(one, _office_period(one, seat)) for one in seat.held])
            for seat in seats
        ],
        "page": page_of(request, asked.order_by("-meeting__held_on", "-pk")),
        "may": {name for name in _ACTIONS if rules.may(request.user, name)},
    }
    return render(request, "councils/member.html", context)


class RosterFormView(StepView):
    list_page = ("委員", "member_list")
    success_url = "member_list"


class BeginTermView(RosterFormView):
    form_class = TermForm
    service = services.begin_term
    heading = "期の登録"
    submit_label = "登録"
    template_name = "councils/roster_setup.html"

    def get_initial(self) -> dict[str, Any]:
        """The term after the last one of `?body=`, else of the usual body."""
        last = Term.objects.filter(body=parse_pk(self.request.GET.get("body", "")) or usual_body()).last()
        if last is None:
            return {}
        return {
            "body": last.body_id,
            "number": last.number + 1,
            "starts_on": last.ends_on and last.ends_on + timedelta(1),
        }

    def get_next_url(self, result: Term) -> str:
        return f"{reverse('appoint_members')}?term={result.pk}"

    def page_context(self, form: object) -> dict[str, object]:
        terms = Term.objects.select_related("body").order_by("body", "-number")
        return {
            "registered": [(one, f"{one.body.short_name}　{one}") for one in terms],
            "strike_out": "strike_out_term",
        }


class AppointMembersView(RosterFormView):
    form_class = AppointAllForm
    service = services.appoint_members
    template_name = "councils/appoint_members.html"
    submit_label = "名簿に追加"
    form_takes = {"is_addition": "is_addition"}

    @cached_property
    def term(self) -> Term | None:
        """The term in `?term=`, else the newest without members, else the usual body's current or last one."""
        if key := parse_pk(self.request.GET.get("term", "")):
            return Term.objects.filter(pk=key).first()
        if empty := Term.objects.filter(appointments=None).order_by("pk").last():
            return empty
        terms = list(Term.objects.filter(body=usual_body()).order_by("-number"))
        return next((term for term in terms if term.holds(self.today)), terms[0] if terms else None)

    @cached_property
    def is_addition(self) -> bool:
        """Whether members are added to a roster that has some already."""
        seats = self.term.appointments if self.term else Appointment.objects.filter(member__body=usual_body())
        return seats.exists()

    @property
    def heading(self) -> str:
        return "委員の登録" if self.is_addition else "名簿による委嘱"

    def get_explanation(self) -> str:
        if self.is_addition:
            return "現在の名簿に、委員を追加します。退任する委員の後任は、その委員のページの「交代」で登録します。"
        return "委員が未登録の期には、前の期の名簿が入ります。退任する委員は氏名を空欄にし、役職を選択してください。"

    def get_initial(self) -> dict[str, Any]:
        """Choose the term. One without members gets those who sat at the end of the term before it."""
        if (term := self.term) is None:
            return {}
        if self.is_addition:
            return {"body": term.body_id, "term": term.pk}
        last = term.body.terms.filter(number__lt=term.number, appointments__isnull=False).last()
        day = (last and last.ends_on) or term.starts_on or self.today
        seats = last.appointments.as_of(day) if last else Appointment.objects.none()
        rows = seats.values("category", **{name: F(f"member__{name}") for name in NAME})
        return {"body": term.body_id, "term": term.pk, "seats": list(rows)}

    def get_next_url(self, result: list[Appointment]) -> str:
        """The list on a day that shows them."""
        first = result[0].first_day
        return reverse("member_list") + (f"?as_of={first}" if first and first > self.today else "")


class SeatMixin(ServiceView):
    """About a seat or an office in it, for whoever has the action at all; back to the member's page."""

    queryset = Appointment.objects.select_related("member", "term__body")

    def get_object(self) -> Any:
        return get_object_or_404(self.queryset, pk=self.kwargs["pk"])

    @property
    def subject(self) -> Member:
        return (self.object.appointment if isinstance(self.object, OfficeHolding) else self.object).member

    def get_back_url(self) -> str:
        return reverse(SECTION, args=[self.subject.pk])


class SeatFormView(SeatMixin, StepView):
    def get_breadcrumbs(self) -> list[str]:
        return ["委員", reverse("member_list"), str(self.subject), self.get_back_url()]


class EditAppointmentView(SeatFormView):
    form_class = EditAppointmentForm
    service = services.edit_appointment
    heading = "{object}の委嘱"


class HoldOfficeView(SeatFormView):
    form_class = OfficeForm
    service = services.hold_office
    heading = "{object}の役職"
    submit_label = "登録"


class EditOfficeView(SeatFormView):
    form_class = EditOfficeForm
    service = services.edit_office
    heading = "{object.appointment}の役職"
    queryset = _OFFICES


class RemoveOfficeView(SeatMixin, ActionView):
    queryset = _OFFICES
    service = services.remove_office
    success_message = "{object}を取り消しました。"


def _office_period(holding: OfficeHolding, seat: Appointment) -> str:
    return period(holding.starts_on or seat.first_day, holding.ends_on or seat.last_day)
