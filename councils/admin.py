"""審議会 in the admin: what the ward laid down about its bodies is edited here; meetings are read-only."""

from django.contrib import admin

from councils.models import Appointment, Body, BodyRule, Meeting, Member, Minutes, OutcomePhrase, Term
from organization.admin_base import ReadOnlyAdmin, ReferenceAdmin
from web.register_admin import RegisterAdminMixin


@admin.register(Body)
class BodyAdmin(ReferenceAdmin):
    """審議体."""

    list_display = ["name", "short_name", "kind", "office"]


@admin.register(BodyRule)
class BodyRuleAdmin(ReferenceAdmin):
    """審議体の定め."""

    list_display = ["body", "valid_from", "valid_to", "session_restart", "consultation_restart", "quorum"]
    list_select_related = ["body"]


@admin.register(Term)
class TermAdmin(ReferenceAdmin):
    """期."""

    list_display = ["body", "number", "starts_on", "ends_on"]
    list_select_related = ["body"]


@admin.register(OutcomePhrase)
class OutcomePhraseAdmin(ReferenceAdmin):
    """結果の言い回し."""

    list_display = ["body", "result", "words", "position"]
    list_select_related = ["body"]


@admin.register(Member)
class MemberAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """委員."""

    register, lookup = "members", "member"
    list_display = ["surname", "given_name", "distinction", "body"]
    list_select_related = ["body"]
    search_fields = ["surname", "given_name"]


@admin.register(Appointment)
class AppointmentAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """委嘱."""

    register = "members"
    list_display = ["member", "term", "category", "starts_on", "ends_on"]
    list_select_related = ["member", "term"]


@admin.register(Meeting)
class MeetingAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """会議."""

    sheet, print_route = "agenda", "print_agenda"
    list_display = ["__str__", "body", "held_on", "status"]
    list_filter = ["status", "body"]
    list_select_related = ["body", "term"]


@admin.register(Minutes)
class MinutesAdmin(RegisterAdminMixin, ReadOnlyAdmin):
    """会議要録."""

    sheet, print_route = "minutes", "print_minutes"
    list_display = ["title", "status", "settled_on", "published_on"]
    list_filter = ["status"]
