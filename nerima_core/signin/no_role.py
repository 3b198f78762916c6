"""The page for a user who has signed in and has no role today."""

from django.db.models import Min
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Assignment, Role, User
from nerima_core.organization.models.users import in_service


def no_role_page(request: HttpRequest, user: User) -> HttpResponse:
    """Render a 403 page for a user without a role, which lists the administrators who can assign one."""
    today = timezone.localdate()
    administrators = Assignment.objects.as_of(today).filter(in_service("user__"), role=Role.ADMIN)
    begins_on = Assignment.objects.filter(user=user, valid_from__gt=today).aggregate(day=Min("valid_from"))["day"]
    context = {
        "administrators": administrators.select_related("user", "department"),
        "begins_on": begins_on and format_date(begins_on),
    }
    return render(request, "signin/no_role.html", context, status=403)
