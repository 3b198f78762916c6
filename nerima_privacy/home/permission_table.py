"""The permission table page (権限表). It shows one app's rules at a time, omitting features that are off."""

from django.apps import apps
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET

from nerima_core.organization import features, permission_matrix
from nerima_core.organization.permissions import PARTS
from nerima_core.organization.roles import Role


@require_GET
def permission_table(request: HttpRequest) -> HttpResponse:
    parts = _parts_in_use()
    part = request.GET.get("part") or "home"
    if part not in parts:
        raise Http404
    roles = [role for role in permission_matrix.SHORT if role != Role.SYSTEM]
    roles = [role for role in roles if not features.disabled_terms_in(role.label)]
    rows = [permission_matrix.row_of(rule, roles) for action, rule in PARTS[part].items() if features.is_on(action)]
    context = {"parts": parts, "part": part, "roles": roles, "rows": rows, "marks": permission_matrix.MARKS}
    return render(request, "home/permission_table.html", context)


def _parts_in_use() -> dict[str, str]:
    labels = {app: str(apps.get_app_config(app).verbose_name) for app in PARTS if any(map(features.is_on, PARTS[app]))}
    return {app: label for app, label in labels.items() if not features.disabled_terms_in(label)}
