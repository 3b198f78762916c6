"""審議会 in the admin: read-only."""

from django.contrib import admin
from django.db.models import Q, QuerySet

from councils.meetings.views.meetings import MeetingListView
from councils.minutes import confidentiality
from councils.models import AgendaItem, Appointment, Meeting, Member, Minutes
from incidents.models import Incident
from nerima_core.organization.admin_filters import SectionFilter
from nerima_core.organization.models import User
from nerima_core.web.list_admin import ListAdmin
from nerima_core.web.register_admin import RegisterAdminMixin
from registry.records.models import Proposal


@admin.register(Member)
class MemberAdmin(RegisterAdminMixin, ListAdmin):
    """委員."""

    register, lookup = "members", "member"
    list_display = ["surname", "given_name", "distinction", "body"]
    staff_page = ("view_member", "pk")


@admin.register(Appointment)
class AppointmentAdmin(RegisterAdminMixin, ListAdmin):
    """委嘱."""

    register = "members"
    list_display = ["member", "term", "category", "starts_on", "ends_on"]
    list_select_related = ["member", "term__body"]
    search_fields = ["member__surname", "member__given_name"]
    staff_page = ("view_member", "member_id")


@admin.register(Meeting)
class MeetingAdmin(RegisterAdminMixin, ListAdmin):
    """会議."""

    sheet, print_route = "agenda", "print_agenda"
    columns = MeetingListView.columns
    list_filter = [SectionFilter, "status", "body"]
    list_select_related = ["body", "term"]

    def get_printable(self, user: User, rows: QuerySet[Meeting]) -> QuerySet[Meeting]:
        """This 次第 names the closed items."""
        return super().get_printable(user, rows).exclude(pk__in=confidentiality.hidden_items(user).values("meeting"))

    def rows_of(self, departments: set[int]) -> Q:
        return Q(items__in=_items_of(departments))


@admin.register(Minutes)
class MinutesAdmin(RegisterAdminMixin, ListAdmin):
    """会議要録."""

    sheet, print_route = "minutes", "print_minutes"
    list_display = ["title", "status", "settled_on", "published_on"]
    list_filter = [SectionFilter, "status"]

    def get_printable(self, user: User, rows: QuerySet[Minutes]) -> QuerySet[Minutes]:
        """The kept PDF holds the closed speech too."""
        rows = super().get_printable(user, rows)
        return rows if confidentiality.reads_all(user) else rows.exclude(pk__in=confidentiality.with_closed_speech())

    def rows_of(self, departments: set[int]) -> Q:
        return Q(meeting__items__in=_items_of(departments))


def _items_of(departments: set[int]) -> QuerySet[AgendaItem]:
    """Return the agenda items about the departments' proposals and incidents."""
    proposals = Proposal.objects.filter(Proposal.owned_by(departments))
    incidents = Incident.objects.filter(Incident.owned_by(departments))
    return AgendaItem.objects.filter(Q(proposal__in=proposals) | Q(incident__in=incidents), is_removed=False)
