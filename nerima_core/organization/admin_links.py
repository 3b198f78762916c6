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
    """A ModelAdmin whose column `row_links` links to each row's PDF, history and staff page, without a query per row.

    staff_page   the staff page's URL name, then the attributes that are its arguments; if empty, the row's own URL
    master_code  the table's code in master data (マスタ管理), which shows a row that has no other page
    """

    staff_page: Sequence[str] = ()
    master_code = ""

    def get_staff_url(self, user: User, row: Model) -> str:
        """Return the URL of the row's staff page, or "" if `staff_page` names a page that `user` may not open."""
        if self.staff_page:
            route, *attributes = self.staff_page
            if not rules.may(user, route):
                return ""
            return reverse(route, args=[attrgetter(name)(row) for name in attributes])
        if self.master_code:
            return reverse("view_master", args=[self.master_code, row.pk])
        return row.get_absolute_url()  # type: ignore[attr-defined]

    def get_print_links(self, user: User, rows: Sequence[Model]) -> dict[int, list[Link]]:
        """Return a dict from a row's primary key to the (label, URL) links of the PDFs that `user` may print.

        The default is empty; subclasses override it.
        """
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
        if len(papers) > 1:  # link to the row's admin page, which lists them
            links = [(f"PDF（{len(papers)}件）", reverse(f"{route}_change", args=[row.pk]))]
        links.append(("履歴", reverse(f"{route}_history", args=[row.pk])))
        if staff_url := self.get_staff_url(user, row):
            links.append(("職員画面", staff_url))
        return links
