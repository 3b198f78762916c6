"""Generates Django admins from the declarations of master tables that have no admin of their own."""

from typing import Any, cast
from uuid import UUID

from django.contrib import admin, messages
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import URLPattern, path
from django.utils import timezone
from import_export.results import RowResult

from nerima_core.administration.master_data.display import columns_of, visible_rows
from nerima_core.administration.master_data.registry import Master, all_masters
from nerima_core.administration.master_data.resources import resource_for
from nerima_core.administration.master_data.uploads import LINE, MasterUploadForm
from nerima_core.common import list_exports
from nerima_core.files.private import Expired, PrivateFolder
from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.list_admin import column_cell

# These models are edited only on the master data pages (マスタ管理).
_LEFT_OUT = {
    "approvalpolicy", "closedday", "copypolicy", "executionpolicy", "feeschedule", "leadtime", "loggedsystem",
    "responsepolicy", "synonymlist", "customfield",
}  # fmt: skip


class MasterAdmin(ReferenceAdmin):
    """The admin for a master table, which lists the rows that the user may see.

    Its columns are the default ones of the master data pages (マスタ管理), without the action links.
    """

    master: Master

    def get_queryset(self, request: SignedInRequest) -> QuerySet:  # type: ignore[override]
        return visible_rows(self.master, request.user)

    def get_cells(self) -> list[Any]:
        columns = columns_of(self.master, timezone.localdate(), may_edit=False)
        return [column_cell(self.model, column) for column in columns if not column.is_extra]


class PortableMasterAdmin(MasterAdmin):
    """The admin for a master whose rows one municipality can export and another import, after a preview.

    django-import-export's own admin mixins are not used. They load openpyxl at every start, read a file without our
    limits, keep it unencrypted, and save the valid rows of a file that has invalid ones.
    """

    change_list_template = "admin/master_change_list.html"

    def get_urls(self) -> list[URLPattern]:
        views = {"export": self.export_view, "import": self.import_view}
        own = [
            path(f"{name}/", self.admin_site.admin_view(view), name=self._route(name)) for name, view in views.items()
        ]
        for pattern in own:
            pattern.callback.model_admin = self  # type: ignore[attr-defined]  # by which a module that is off is refused
        return [*own, *super().get_urls()]

    def changelist_view(self, request: HttpRequest, extra_context: dict[str, object] | None = None) -> HttpResponse:
        return super().changelist_view(request, {"export_formats": list_exports.FORMATS} | (extra_context or {}))

    def export_view(self, request: SignedInRequest) -> HttpResponse:
        """Return all the rows as the file that `?export=` asks for."""
        if not self.has_view_permission(request):
            raise PermissionDenied
        if not list_exports.requested_format(request):
            return redirect(f"admin:{self._route('changelist')}")
        rows = self.get_queryset(request)
        table = resource_for(self.master, request.user).export(rows)
        export = list_exports.Export(self.master.title, table.headers, list(table), timezone.localdate())
        return list_exports.export_response(request, export, rows)

    def import_view(self, request: SignedInRequest) -> HttpResponse:
        """Ask for a file, preview its rows, and add the new ones once the preview is accepted."""
        if not self.has_add_permission(request):
            raise PermissionDenied
        resource = resource_for(self.master, request.user)
        is_accepted = "previewed" in request.POST
        form = MasterUploadForm(*((request.POST, request.FILES) if request.POST and not is_accepted else ()))
        form.resource = resource
        context = {"title": f"{self.master.title}の取込み", "opts": self.opts, "form": form, "resource": resource}
        rows = _previewed_rows(request) if is_accepted else form.is_valid() and form.cleaned_data["file"]
        if rows:
            result = resource.import_rows(rows, dry_run=not is_accepted)
            added = result.totals[RowResult.IMPORT_TYPE_NEW]
            skipped = result.totals[RowResult.IMPORT_TYPE_SKIP]
            if result.has_validation_errors():
                context["invalid"] = [(rows[row.number - 1][LINE], row.error_dict) for row in result.invalid_rows]
            elif is_accepted:
                messages.success(request, f"{added:,}件を追加しました。追加しなかった行は{skipped:,}件です。")
                return redirect(f"admin:{self._route('changelist')}")
            else:
                folder = PrivateFolder.create(request.user)
                folder.write_json("rows", rows)
                context |= {"result": result, "added": added, "skipped": skipped, "previewed": folder.key}
        return render(request, "admin/master_import.html", self.admin_site.each_context(request) | context)

    def _route(self, name: str) -> str:
        return f"{self.opts.app_label}_{self.opts.model_name}_{name}"


def _previewed_rows(request: SignedInRequest) -> list[dict[str, str]]:
    """Return the rows of the preview that the user accepts. If they are gone, say so and return none."""
    try:
        return PrivateFolder.of(request.user, UUID(request.POST["previewed"])).read_json("rows")
    except Expired, ValueError:
        messages.error(request, Expired.default_message)
        return []


def register_masters() -> None:
    """Register an admin for each master table that lacks one, and link every master's admin to its declaration.

    The models in `_LEFT_OUT` get no admin. Call this after the apps have registered their own admins.
    """
    for one in all_masters().values():
        if one.model._meta.model_name not in _LEFT_OUT and not admin.site.is_registered(one.model):
            options = {"form": one.form, "action": one.action, "list_filter": one.filters, "search_fields": one.search}
            admin.site.register(
                one.model, PortableMasterAdmin if one.natural_key else MasterAdmin, master=one, **options
            )
        if admin.site.is_registered(one.model):
            table = cast(ReferenceAdmin, admin.site.get_model_admin(one.model))
            table.master_code = one.code
            table.effects = one.effects
