"""管理サイト: Django's admin with the permission table in front of it."""

from functools import partial
from typing import Any, cast

from django.contrib import admin
from django.contrib.auth import REDIRECT_FIELD_NAME
from django.contrib.auth.views import redirect_to_login
from django.http import HttpRequest
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.functional import SimpleLazyObject

from nerima_core.organization import features, rules

_MAIN_TABLES = [
    "registry.ActivityVersion",
    "file_register.PersonalFileVersion",
    "records.OutsourcingVersion",
    "records.LinkageVersion",
    "records.OutOfPurposeUseVersion",
    "records.ProvisionVersion",
    "councils.Meeting",
    "incidents.Incident",
]


class WardAdminSite(admin.AdminSite):
    """Reference data for administrators and the office; registers are read-only here."""

    site_header = "個人情報保護 台帳と審議"
    site_title = "管理サイト"
    index_title = "管理サイト"
    enable_nav_sidebar = False

    def has_permission(self, request: HttpRequest) -> bool:
        """The table's line "admin"."""
        return request.user.is_authenticated and rules.may(request.user, "admin")

    def get_app_list(self, request: HttpRequest, app_label: str | None = None) -> list[dict[str, Any]]:
        # Django asks for this list on every page, but without the sidebar only the indexes show it.
        return cast(list[dict[str, Any]], SimpleLazyObject(partial(self._list_apps, request, app_label)))

    def _list_apps(self, request: HttpRequest, app_label: str | None) -> list[dict[str, Any]]:
        """The main tables come first. An app named after a module that is off goes by the tables that are left."""
        found = super().get_app_list(request, app_label)
        if app_label is None:
            found = _main_tables_first(found)
        for app in (one for one in found if features.disabled_terms_in(one["name"])):
            app["name"] = "、".join(str(table["name"]) for table in app["models"])
        return found

    def login(self, request: HttpRequest, extra_context: Any = None) -> Any:
        """There is one sign-in page, the application's; it leads back to where the person wanted to go."""
        if self.has_permission(request):
            return redirect("admin:index")
        return redirect_to_login(request.GET.get(REDIRECT_FIELD_NAME) or reverse("admin:index"))


def _main_tables_first(apps: list[dict[str, Any]]) -> list[dict[str, Any]]:
    tables = {table["model"]._meta.label: table for app in apps for table in app["models"]}
    main_tables = [tables[label] for label in _MAIN_TABLES if label in tables]
    for app in apps:
        app["models"] = [table for table in app["models"] if table not in main_tables]
    main = {"name": "主な台帳", "app_label": "main", "models": main_tables}
    return [app for app in [main, *apps] if app["models"]]
