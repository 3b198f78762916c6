"""様式の版 in the admin: it stands here because printing and organization do not know each other."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils import timezone

from organization.admin_base import ReferenceAdmin
from printing.models import SheetLayout


@admin.register(SheetLayout)
class SheetLayoutAdmin(ReferenceAdmin):
    """様式の版."""

    list_display = ["code", "form_label", "title", "draft_mark", "valid_from", "valid_to"]
    list_filter = ["code"]

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        """What has gone out keeps its wording, as after a change on the layout's own page."""
        obj.revised_at = timezone.now()
        super().save_model(request, obj, form, change)
