"""The links from a row of the admin to its PDF, its history and its staff page."""

from collections.abc import Sequence
from operator import attrgetter
from typing import cast

from django.contrib import admin
from django.contrib.admin.views.main import ChangeList
from django.db.models import Model
from django.http import HttpRequest
from django.urls import reverse
from django.utils.html import format_html_join

from nerima_core.organization import rules
from nerima_core.organization.models import User

Link = tuple[str, str]  # label and URL


class RowLinksAdmin(admin.ModelAdmin):
    """The column `row_links` holds the links, at no query a row.

    staff_page   the route of a row's staff page, then the attributes that are its arguments; else the row's own URL
    master_code  the table's code under マスタ管理, where a row without another page is shown
    """

    staff_page: Sequence[str] = ()
    master_code = ""

    def get_staff_url(self, user: User, row: Model) -> str:
        """Return the URL of the row's staff page, or nothing where `user` may not open it."""
        if self.staff_page:
            route, *attributes = self.staff_page
            if not rules.may(user, route):
                return ""
            return reverse(route, args=[attrgetter(name)(row) for name in attributes])
        if self.master_code:
            return reverse("view_master", args=[self.master_code, row.pk])
        return row.get_absolute_url()  # type: ignore[attr-defined]

    def get_print_links(self, user: User, rows: Sequence[Model]) -> dict[int, list[Link]]:
        """Return the papers that `user` may print, by the primary key of their row."""
        return {}

    def get_changelist_instance(self, request: HttpRequest) -> ChangeList:
        changelist = super().get_changelist_instance(request)
        user = cast(User, request.user)
        rows = list(changelist.result_list)
        papers = self.get_print_links(user, rows)
        for row in rows:
            row.admin_links = self._links_of(user, row, papers.get(row.pk, []))
        return changelist

    @admin.display(description="開く")
    def row_links(self, row: Model) -> str:
        return format_html_join(" ", '<a href="{1}">{0}</a>', row.admin_links)  # type: ignore[attr-defined]

    def _links_of(self, user: User, row: Model, papers: list[Link]) -> list[Link]:
        route = f"admin:{self.opts.app_label}_{self.opts.model_name}"
        links = [("PDF", url) for _, url in papers]
        if len(papers) > 1:  # the row's own page names them
            links = [(f"PDF（{len(papers)}件）", reverse(f"{route}_change", args=[row.pk]))]
        links.append(("履歴", reverse(f"{route}_history", args=[row.pk])))
        if staff_url := self.get_staff_url(user, row):
            links.append(("職員画面", staff_url))
        return links
