"""The list of access changes (権限の変更), where requests are approved or rejected."""

from typing import Any

from django.core.exceptions import ValidationError

from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.organization import rules
from nerima_core.organization.models import AccessChange, AccessChangeStatus
from nerima_core.signin import approvals
from nerima_core.web.columns import Column
from nerima_core.web.lists import ListView
from nerima_core.web.service_views import ActionView

_CHANGES = AccessChange.objects.select_related("user", "actor")


class AccessChangeListView(ListView):
    """The list of access changes (権限の変更), with the pending requests shown above it."""

    template_name = "signin/access_change_list.html"
    title = "権限の変更"
    caption = "権限の変更、新しい順"
    queryset = _CHANGES
    columns = [
        Column("対象者", "user.name"),
        Column("内容", "summary"),
        Column("理由", "reason"),
        Column("操作者", "actor_label"),
        Column("日時", "created_at", "num"),
        Column("状態", "get_status_display", html=lambda change: chip(change.get_status_display())),
    ]
    exportable = False

    def page_context(self, page: ListPage) -> dict[str, Any]:
        """Add the pending requests, grouped by batch, if the user may approve them."""
        may = rules.may(self.user, "approve_access_change")
        together: dict[object, list[AccessChange]] = {}
        for change in self.get_queryset().filter(status=AccessChangeStatus.PENDING) if may else []:
            together.setdefault(change.batch or change.pk, []).append(change)
        return {"pending": [(first, rest) for first, *rest in together.values()]}


class _DecisionView(ActionView):
    queryset, subject = _CHANGES, None
    list_page, success_url = ("権限の変更", "access_change_list"), "access_change_list"


class ApproveAccessChangeView(_DecisionView):
    """Approves a pending access change (権限の変更)."""

    service = approvals.approve_access_change
    success_message = "承認しました。"

    def perform(self) -> Any:
        """Approve the change. If it has become invalid since it was requested, tell the user to reject it instead."""
        try:
            return super().perform()
        except ValidationError as refusal:
            cause = "".join(refusal.messages)
            raise ValidationError(f"承認できません。{cause}却下の上、再申請を依頼してください。") from refusal


class RejectAccessChangeView(_DecisionView):
    """Rejects a pending access change (権限の変更)."""

    service = approvals.reject_access_change
    success_message = "申請を却下しました。"
