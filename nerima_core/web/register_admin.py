"""An admin mixin that gives a register the printing, export and import link of its staff pages."""

from collections import defaultdict
from collections.abc import Sequence
from copy import copy
from typing import Any

from django.contrib import admin, messages
from django.contrib.admin.options import IncorrectLookupParameters
from django.core.exceptions import PermissionDenied
from django.db.models import Model, Q, QuerySet
from django.http import HttpResponse
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import list_exports
from nerima_core.common.views import download, query_string_with
from nerima_core.exchange import registers
from nerima_core.exchange.batches import AT_ONCE, Batch
from nerima_core.exchange.exports import whole
from nerima_core.exchange.services import may_import
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.admin_links import Link
from nerima_core.organization.models import User
from nerima_core.printing import document_info, output, pdf_concatenation, sheets
from nerima_core.web.batches import print_rows


class RegisterAdminMixin(admin.ModelAdmin):  # type: ignore[type-arg]
    """An admin mixin that adds printing, export and an import link to a register's table.

    Put it before ReadOnlyAdmin or ReferenceAdmin. It prints and exports only the rows that these let the user see.

    register     the code in exchange.registers; empty for a table without export and import
    lookup       the lookup from the register's rows to this table's, if they differ
    print_route  the URL name that prints one row, which is also the permission; empty for a table without a sheet
    paper_paths  the lookups from this table's rows to those of `get_printable`
    batch        prints many rows as the staff list does; else each row's `sheet` is printed, or its stored copy used
    """

    register = print_route = sheet = ""
    lookup = "pk"
    paper_paths = ["pk"]
    batch: Batch | None = None
    actions = ["print_sheets"]
    change_list_template = "admin/register_change_list.html"
    change_form_template = "admin/register_change_form.html"

    # Printing

    def has_print_permission(self, request: Any) -> bool:
        return bool(self.print_route) and rules.may(request.user, self.print_route)

    def get_printable(self, user: Any, rows: QuerySet[Any]) -> QuerySet[Any]:
        """Return the objects to print for `rows`, limited to those that `user` may print."""
        return rules.permitted(rows, user, self.print_route)

    def get_sheet_code(self, row: Any) -> str:
        return self.sheet

    def get_print_link(self, row: Any) -> tuple[str, str]:
        """Return the label and the URL of the link that prints the row."""
        return "様式を印刷", reverse(self.print_route, args=[row.pk])

    def get_print_links(self, user: User, rows: Sequence[Model]) -> dict[int, list[Link]]:
        if not self.print_route or not rules.may(user, self.print_route):
            return {}
        listed = self.model.objects.filter(pk__in=[row.pk for row in rows])
        printable = self.get_printable(user, listed).prefetch_related(None)
        if self.paper_paths == ["pk"]:  # the rows themselves are printed, and they are loaded already
            keys = set(printable.order_by().values_list("pk", flat=True))
            return {row.pk: [self.get_print_link(row)] for row in rows if row.pk in keys}
        links = {paper.pk: self.get_print_link(paper) for paper in printable}
        pairs: set[tuple[int, int]] = set()
        for path in self.paper_paths:
            pairs |= set(listed.filter(Q((f"{path}__in", list(links)))).values_list("pk", path))
        by_row = defaultdict(list)
        for row_pk, paper_pk in sorted(pairs):
            by_row[row_pk].append(links[paper_pk])
        return by_row

    @admin.action(description="様式を印刷", permissions=["print"])
    def print_sheets(self, request: Any, rows: QuerySet[Any]) -> HttpResponse | None:
        """Print the selected rows' sheets as one PDF, or start a background job for a long batch."""
        printable = self.get_printable(request.user, rows)
        try:
            if not (pks := list(printable.values_list("pk", flat=True))):
                raise DomainError("選択した行には、印刷できる様式や書類がありません。")
            if self.batch is not None:
                return print_rows(request, self.batch, pks, back=request.get_full_path())
            if len(pks) > AT_ONCE:
                raise DomainError(f"一度に印刷できるのは{AT_ONCE}件までです。選択する行を減らしてください。")
            return download(self._joined(printable), f"{self.sheet or self.opts.model_name}.pdf", "application/pdf")
        except DomainError as refusal:
            self.message_user(request, str(refusal), messages.ERROR)
            return None

    def _joined(self, rows: QuerySet[Any]) -> bytes:
        today, parts = timezone.localdate(), []
        for row in rows:
            sheet = sheets.get(self.get_sheet_code(row))
            try:
                parts.append(
                    pdf_concatenation.PdfPart(
                        sheet.label(row), output.print_one(sheet, row, today, allow_missing=False)
                    )
                )
            except DomainError as refusal:
                raise DomainError(
                    f"「{row}」：{refusal}　選択から除くか、その行のページから印刷してください。"
                ) from refusal
        with document_info.using(day=today):
            return parts[0].pdf if len(parts) == 1 else pdf_concatenation.join(parts, title=str(self.opts.verbose_name))

    def render_change_form(self, request: Any, context: dict[str, Any], *args: Any, **kwargs: Any) -> HttpResponse:
        """Render the change form, with links to the staff pages that print this row."""
        if (row := kwargs.get("obj")) is not None and self.has_print_permission(request):
            context["print_links"] = self.get_print_links(request.user, [row]).get(row.pk, [])
        return super().render_change_form(request, context, *args, **kwargs)

    # Export and import

    def has_export_permission(self, request: Any) -> bool:
        """Return whether the user may export, which requires access to both this admin list and the staff list."""
        if not self.register or not self.has_view_permission(request):
            return False
        return rules.may(request.user, registers.get(self.register).list_url)

    def get_entries(self, user: Any, rows: QuerySet[Any]) -> QuerySet[Any]:
        """Return the register's current entries among `rows` that the user may see, for export.

        Drafts and previous versions are left out, because an import would reject them.
        """
        entries = registers.get(self.register).resource().get_queryset()
        listed = entries.model.objects.filter(**{f"{self.lookup}__in": rows.order_by().values("pk")})
        entries = entries.filter(pk__in=listed.values("pk"))
        view = f"view_{entries.model._meta.model_name}"
        return rules.permitted(entries, user, view) if view in rules.RULES else entries

    def changelist_view(self, request: Any, extra_context: dict[str, Any] | None = None) -> HttpResponse:
        """Render the admin list with export and import links, or with `?export=` return the filtered rows as a file."""
        if list_exports.requested_format(request):
            return self._export(request)
        tools = []
        if self.has_export_permission(request):
            tools += [
                (f"出力：{words}", query_string_with(request.GET, export=code))
                for code, words in list_exports.FORMATS.items()
            ]
        if self.register and may_import(request.user, registers.get(self.register)):
            tools.append(("取込み", reverse("import_register", args=[self.register])))
        return super().changelist_view(request, {"register_tools": tools} | (extra_context or {}))

    def _export(self, request: Any) -> HttpResponse:
        if not self.has_export_permission(request):
            raise PermissionDenied
        listed = copy(request)
        listed.GET = request.GET.copy()
        del listed.GET["export"]  # the admin treats every parameter as a filter
        try:
            rows = self.get_changelist_instance(listed).queryset
        except IncorrectLookupParameters:
            return super().changelist_view(listed)
        register, entries = registers.get(self.register), self.get_entries(request.user, rows)
        export = list_exports.Export(
            register.label, *whole(register.resource, entries), timezone.localdate(), "すべての項目"
        )
        return list_exports.export_response(request, export, entries)
