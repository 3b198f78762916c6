"""取込みのページ: upload, look at every row, confirm."""

from collections.abc import Iterable, Sequence
from io import BytesIO
from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.utils.functional import cached_property
from django.views.decorators.http import require_GET, require_POST

from nerima_core.common.paging import ListPage
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.tables.writer import xlsx_bytes
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.views import download, htmx_redirect
from nerima_core.exchange import presenting, registers, services
from nerima_core.exchange.applying import report_of
from nerima_core.exchange.columns import Column as RegisterColumn
from nerima_core.exchange.forms import ColumnsForm, UploadForm, ValuesForm
from nerima_core.exchange.models import ImportRun, RunState
from nerima_core.exchange.options import Options
from nerima_core.exchange.registers import Register
from nerima_core.files.kinds import MEDIA_TYPES, FileType
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.web.columns import NUMBER, Column
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to
from nerima_core.web.service_views import ServiceFormView


class ImportListView(ListView):
    """Of the registers that the user may bring files into."""

    template_name = "exchange/import_list.html"
    title = "取込み"
    caption = "台帳に取り込んだファイル、新しい順"
    ordering = ["-pk"]
    columns = [
        Column("ファイル", "file_name", link=link_to("view_import")),
        Column("台帳", "register_label"),
        Column("受付", "uploaded_at", "num"),
        Column("実行者", "owner_name"),
        Column("新規", "new", NUMBER),
        Column("変更", "changed", NUMBER),
        Column("誤り", "wrong", NUMBER),
        Column("状態", "get_status_display", html=lambda run: chip(*presenting.look_of(run))),
    ]
    exportable = False

    def get_queryset(self) -> Any:
        return visible_runs(self.request)

    def get_empty(self) -> dict[str, str]:
        return {"title": "取り込んだファイルはありません"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {"registers": presenting.open_registers(self.user)}


class ImportRegisterView(ServiceFormView):
    form_class = UploadForm
    service = services.begin_import
    template_name = "exchange/import_register.html"
    context_object_name = "register"
    success_message = ""
    error_fields = {DomainError: "file"}

    def get_object(self) -> Register:
        return _register(self.user, self.kwargs["code"])

    def perform(self, form: Any) -> ImportRun:
        (name, content), *more = [(upload.name, upload.read()) for upload in form.cleaned_data["file"]]
        return services.look(self.call_service(name=name, content=content, more=more), actor=self.user)

    def succeed(self, result: ImportRun) -> HttpResponse:
        return go_on(self.request, result)

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"columns": self.object.resource().columns}


class ImportValuesView(ServiceFormView):
    """値の対応."""

    form_class = ValuesForm
    form_takes = {"report": "report", "options": "said", "columns": "answered_columns"}
    service = services.match
    template_name = "exchange/import_values.html"
    context_object_name = "run"
    success_message = ""

    def get_object(self) -> ImportRun:
        return self.find(visible_runs(self.request))

    @cached_property
    def report(self) -> dict[str, Any]:
        return report_of(self.object)

    @property
    def columns(self) -> list[Any]:
        return registers.get(self.object.register).resource().columns

    @property
    def answered_columns(self) -> Sequence[RegisterColumn]:
        """Only an answer needs them, and reading them costs queries."""
        return self.columns if self.request.method == "POST" else ()

    @property
    def said(self) -> Options:
        return Options(**self.object.options)

    def succeed(self, result: ImportRun) -> HttpResponse:
        return go_on(self.request, result)

    def page_context(self, form: Any) -> dict[str, Any]:
        return presenting.reading_page(self.report) | {"may": ["import_columns"]}


class ImportColumnsView(ImportValuesView):
    """列の対応."""

    form_class = ColumnsForm
    form_takes = {"report": "report", "options": "said", "columns": "columns", "can_keep": "can_keep"}
    template_name = "exchange/import_columns.html"

    @property
    def can_keep(self) -> bool:
        return bool(registers.get(self.object.register).resource.custom_kinds)

    def perform(self, form: ColumnsForm) -> ImportRun:
        kinds = form.kept_columns()
        if not kinds:
            return self.call_service(**form.arguments())
        run = services.keep_columns(self.object, actor=self.user, kinds=kinds, **form.arguments())
        announce_custom_fields(self.request, kinds)
        return run

    def succeed(self, result: ImportRun) -> HttpResponse:
        page = "import_values" if report_of(result).get("unknown") else "view_import"
        return go_on(self.request, result, page)


@require_GET
def blank_table(request: HttpRequest, code: str) -> FileResponse:
    """ひな型: an Excel book with the headings of a register, to be filled in."""
    register = _register(request.user, code)
    columns = [column for column in register.resource().columns if column.exported and not column.readonly]
    counts = [column.label for column in columns if column.kind is ValueKind.COUNT]
    book = BytesIO(xlsx_bytes([column.label for column in columns], [], register.label, figure_columns=counts))
    name = f"{register.label}.xlsx"
    return FileResponse(book, as_attachment=True, filename=name, content_type=MEDIA_TYPES[FileType.XLSX])


@require_POST
def check_import(request: HttpRequest, pk: int) -> HttpResponse:
    """もう一度の確認: against the register of now; nothing is uploaded again."""
    return go_on(request, services.look(_run(request, pk, "check_import"), actor=request.user))


@require_POST
def confirm_import(request: HttpRequest, pk: int) -> HttpResponse:
    """取込みの確定."""
    try:
        run = services.confirm_import(_run(request, pk, "confirm_import"), actor=request.user)
    except DomainError as refusal:
        if ImportRun.objects.filter(pk=pk, status=RunState.APPLIED).exists():  # the button was pressed twice
            messages.info(request, "既に取り込まれています。")
        else:
            messages.error(request, str(refusal))
        return htmx_redirect(request, "view_import", pk=pk)
    if run.job is None:
        messages.success(request, f"{run.file_name}を取り込みました（新規{run.new:,}件、変更{run.changed:,}件）。")
    return go_on(request, run)


@require_POST
def cancel_import(request: HttpRequest, pk: int) -> HttpResponse:
    """取込みの取りやめ."""
    run = services.cancel_import(_run(request, pk, "cancel_import"), actor=request.user)
    messages.success(request, f"{run.file_name}の取込みを中止しました。")
    return htmx_redirect(request, "import_list")


@require_GET
def import_errors(request: HttpRequest, pk: int) -> HttpResponse:
    """取込みの誤りの一覧, as CSV."""
    run = _run(request, pk, "view_importrun")
    return download(presenting.errors_csv(run), f"import-errors-{run.pk}.csv", "text/csv; charset=utf-8")


def _register(user: Any, code: str) -> Register:
    if code not in registers.codes():
        raise Http404(code)
    services.require(user, register := registers.get(code))
    return register


def visible_runs(request: HttpRequest) -> QuerySet[ImportRun]:
    """The imports into registers that the person may bring files into; every other one does not exist for them."""
    codes = [entry.code for entry in presenting.open_registers(request.user)]
    return ImportRun.objects.filter(register__in=codes).select_related("owner", "job", "file")


def _run(request: HttpRequest, pk: int, action: str) -> ImportRun:
    return rules.find(visible_runs(request), request.user, action, pk=pk)


def announce_custom_fields(request: HttpRequest, headings: Iterable[str]) -> None:
    names = "」「".join(headings)
    messages.success(
        request,
        f"「{names}」を、公表しない独自項目として追加しました。"
        "公表する場合は、マスタ管理の「独自項目」で、この項目の「公表する」を選択してください。",
    )


def go_on(request: HttpRequest, run: ImportRun, page: str = "view_import") -> HttpResponse:
    """To the progress of what is long, else to `page`."""
    if run.job is not None and run.job.is_unfinished:
        return htmx_redirect(request, "view_job", pk=run.job.pk)
    return htmx_redirect(request, page, pk=run.pk)
