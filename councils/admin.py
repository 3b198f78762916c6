"""審議会 in the admin: read-only."""

from django.contrib import admin

from councils.meetings.views.meetings import MeetingListView
from councils.models import Appointment, Meeting, Member, Minutes
from web.list_admin import ListAdmin
from web.register_admin import RegisterAdminMixin


@admin.register(Member)
class MemberAdmin(RegisterAdminMixin, ListAdmin):
    """委員."""

    register, lookup = "members", "member"
    list_display = ["surname", "given_name", "distinction", "body"]


@admin.register(Appointment)
class AppointmentAdmin(RegisterAdminMixin, ListAdmin):
    """委嘱."""

    register = "members"
    list_display = ["member", "term", "category", "starts_on", "ends_on"]
    list_select_related = ["member", "term__body"]
    search_fields = ["member__surname", "member__given_name"]


@admin.register(Meeting)
class MeetingAdmin(RegisterAdminMixin, ListAdmin):
    """会議."""

    sheet, print_route = "agenda", "print_agenda"
    columns = MeetingListView.columns
    list_filter = ["status", "body"]
    list_select_related = ["body", "term"]


@admin.register(Minutes)
class MinutesAdmin(RegisterAdminMixin, ListAdmin):
    """会議要録."""

    sheet, print_route = "minutes", "print_minutes"
    list_display = ["title", "status", "settled_on", "published_on"]
    list_filter = ["status"]
