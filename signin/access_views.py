"""The list of access changes (権限の変更), where requests are approved or rejected."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_GET, require_POST

from common.paging import page_of
from common.views import go_to
from organization import rules
from organization.models import AccessChange, AccessChangeStatus
from signin import approvals


@require_GET
def access_change_list(request: Any) -> HttpResponse:
    """権限の変更, the newest first; the requests that wait stand above."""
    rows = rules.permitted(AccessChange.objects.select_related("user", "actor"), request.user, "view_accesschange")
    page = page_of(request, rows)
    context = {
        "list": {
            "title": "権限の変更",
            "count": f"{page.total:,}件",
            "caption": "権限の変更、新しい順",
            "has_rows": bool(page.rows),
            "empty": {"title": "権限の変更はありません", "why": "", "url": "", "action": ""},
            "pager": page,
        },
        "rows": page.rows,
        "pending": rows.filter(status=AccessChangeStatus.PENDING)
        if rules.may(request.user, "approve_access_change")
        else [],
    }
    return render(request, "signin/access_change_list.html", context)


@require_POST
def approve_access_change(request: Any, pk: int) -> HttpResponse:
    """権限の変更の承認."""
    return _decide(request, pk, approvals.approve_access_change, "承認しました。")


@require_POST
def reject_access_change(request: Any, pk: int) -> HttpResponse:
    """権限の変更の却下."""
    return _decide(request, pk, approvals.reject_access_change, "申請を却下しました。")


def _decide(request: Any, pk: int, service: Callable[..., AccessChange], success: str) -> HttpResponse:
    change = rules.find(AccessChange.objects.all(), request.user, service.__name__, pk=pk)
    try:
        service(change, actor=request.user)
    except approvals.OwnRequest as refusal:
        messages.error(request, str(refusal))
    except ValidationError as refusal:
        messages.error(request, f"承認できません。{''.join(refusal.messages)}却下して、申請し直してもらってください。")
    else:
        messages.success(request, success)
    return go_to(request, "access_change_list")
