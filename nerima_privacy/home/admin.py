"""様式の版 in the admin: it stands here because printing and organization do not know each other."""

from typing import Any

from django import forms
from django.contrib import admin
from django.core.exceptions import ValidationError
from django.http import HttpRequest
from django.utils import timezone

from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.printing.models import SheetLayout


class SheetLayoutForm(forms.ModelForm):
    """様式の版, checked as on the layout's own page."""

    def full_clean(self) -> None:
        """A wording that prints must also keep what the law asks for."""
        super().full_clean()
        if self.is_bound and not self.errors:
            try:
                self.instance.require_essentials()
            except ValidationError as refusal:
                self.add_error("wording", refusal)


@admin.register(SheetLayout)
class SheetLayoutAdmin(ReferenceAdmin):
    """様式の版."""

    form = SheetLayoutForm
    list_display = ["code", "form_label", "title", "draft_mark", "valid_from", "valid_to"]
    list_filter = ["code"]

    def save_model(self, request: HttpRequest, obj: Any, form: Any, change: bool) -> None:
        """What has gone out keeps its wording, as after a change on the layout's own page."""
        obj.revised_at = timezone.now()
        super().save_model(request, obj, form, change)
