"""Generates Django admins from the declarations of master tables that have no admin of their own."""

from typing import Any, cast

from django.contrib import admin
from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.administration.master_data.display import columns_of, visible_rows
from nerima_core.administration.master_data.registry import Master, all_masters
from nerima_core.organization.admin_base import ReferenceAdmin
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.list_admin import column_cell

# These models are edited only on the master data pages (マスタ管理).
_LEFT_OUT = {
    "approvalpolicy", "closedday", "copypolicy", "executionpolicy", "feeschedule", "leadtime", "loggedsystem",
    "responsepolicy", "selfcheckitem", "synonymlist", "customfield",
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


def register_masters() -> None:
    """Register an admin for each master table that lacks one, and link every master's admin to its declaration.

    The models in `_LEFT_OUT` get no admin. Call this after the apps have registered their own admins.
    """
    for one in all_masters().values():
        if one.model._meta.model_name not in _LEFT_OUT and not admin.site.is_registered(one.model):
            options = {"form": one.form, "action": one.action, "list_filter": one.filters, "search_fields": one.search}
            admin.site.register(one.model, MasterAdmin, master=one, **options)
        if admin.site.is_registered(one.model):
            table = cast(ReferenceAdmin, admin.site.get_model_admin(one.model))
            table.master_code = one.code
            table.effects = one.effects
