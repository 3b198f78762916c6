"""個人情報ファイルのページ: the list, a file, its draft, its history and its sheet."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db.models import Exists, Func, OuterRef, Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common.limits import has_overlong_text
from nerima_core.common.paging import ListPage, page_of
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.templatetags.wording import wareki_plain
from nerima_core.common.views import requested_date
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.department_names import full_name_of, name_of
from nerima_core.web.batches import print_as_job
from nerima_core.web.columns import ASCENDING, NUMBER, Column, ColumnKind, field_columns
from nerima_core.web.filters import OWN, ChipFilter, LinkFilter, SearchFilter, count_each
from nerima_core.web.routes import link_to
from nerima_core.web.sheets import sheet_pdf
from nerima_core.web.version_columns import old_text_match_html, state_chips, state_text
from nerima_core.web.word import sheet_word
from registry.activities.consistency.queries import marks
from registry.activities.custom_fields.lists import with_custom_columns
from registry.activities.models import Activity
from registry.file_register import duties, listing, presenting, sheets
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFile, PersonalFileVersion
from registry.file_register.search import VERSIONS
from registry.filing.procedure.list_states import STATES, USUAL_STATE, state_conditions
from registry.filing.scheduled_lists import COMING, RegisterListView
from registry.filing.states import UNDECIDED, FilingStatus

# With what every page of a version names.
VERSION_ROWS = PersonalFileVersion.objects.select_related("file", "department__parent", "replaces")
_NO_SHEET = "この登録は令和5年3月31日までに終わっているため、単票はありません。"


def _count_cell(row: listing.Row) -> SafeString:
    if not row.version.count_text:
        return SafeString('<span class="muted">未記入</span>')
    return format_html('<span title="{}">{}</span>', wareki_plain(row.version.counted_on), row.version.count_text)


def _register_text(row: listing.Row) -> str:
    return f"{row.duty.chip} {row.register}".strip() if row.duty else row.register or "―"


def _register_cell(row: listing.Row) -> SafeString:
    if row.duty:
        return format_html("{} {}", chip(row.duty.chip, "warn", "alert"), row.register)
    return format_html("{}", _register_text(row))


class PersonalFileListView(RegisterListView):
    """The files in force on a day, or those under way that the user may see (file_register.listing)."""

    template_name = "file_register/personal_file_list.html"
    title = "個人情報ファイル"
    caption = "個人情報ファイル（{view.state}）、所管課の順、基準日 {day}"
    columns = [
        Column(
            "個人情報ファイルの名称", "version.name", link=link_to("view_personalfile", "version.file_id"),
            below=lambda row: old_text_match_html(row.old), expression="name",
        ),
        Column(
            "所管課", "version.holder_name", tooltip="version.holder_full_name", heading=ASCENDING,
            expression="holder_full_name", kind=ColumnKind.CHOICE, has_few_values=True,
        ),
        Column(
            "本人の数", lambda row: row.version.count_text or "未記入", NUMBER, html=_count_cell, expression="lowest",
            unknown=(None,),
        ),
        Column("掲載の要否", "decision.outcome.label", kind=ColumnKind.CHOICE, has_few_values=True),
        Column(
            "公表", _register_text, html=_register_cell, tooltip=lambda row: row.duty and row.duty.words,
            expression="entry_register", choices={**dict(PublicRegister.choices), None: "公表していない"},
        ),
        Column(
            "状態", lambda row: state_text(row.version, row.state), html=lambda row: state_chips(row.version, row.state)
        ),
        *field_columns(PersonalFileVersion, "has_sensitive", "has_ordinance_sensitive", "items", group="個人情報"),
        *field_columns(PersonalFileVersion, "purpose", "kind", "recipients", "valid_from"),
    ]  # fmt: skip
    filters = [
        SearchFilter(label="名称・利用目的・所管課・記録項目などで検索"),
        OWN,
        ChipFilter("state", choices=[one for one in STATES.items() if one[0] != USUAL_STATE]),
        ChipFilter("register", choices=listing.REGISTERS.items()),
        ChipFilter("duty", choices=[("1", "要対応")]),
        LinkFilter("activity", queryset=Activity.objects.all(), describe="業務 {}".format),
    ]
    queryset = PersonalFileVersion.objects.select_related("file", "department__parent")
    ordering = ["holder_name", "name", "pk"]
    has_as_of = True
    create = ("create_personal_file", "ファイルを登録")
    batch, list_route, print_route = sheets.BATCH, "personal_file_list", "print_file_entries"
    old_texts: Mapping[int, Any] = {}

    @cached_property
    def department(self) -> Func:  # type: ignore[override]
        return listing.holder_on(self.day, self.today)

    @property
    def state(self) -> str:
        return STATES[self.values.get("state", USUAL_STATE)]

    def filter_queryset(self, rows: QuerySet) -> QuerySet:
        """State and duty last: their chips count the rows that the other filters leave."""
        newer = PersonalFileVersion.objects.filter(replaces=OuterRef("pk")).exclude(status=FilingStatus.WITHDRAWN)
        rows = duties.with_facts(rows.annotate(has_newer=Exists(newer)), self.day)
        self.found = self.apply_filters(rows, without=("state", "duty"))
        states = state_conditions(self.day, abolished=Q(file__abolished_on__lte=self.day, has_newer=False))
        states[FilingStatus.WITHDRAWN] &= Q(is_published_copy=False)
        self.conditions = {("state", code): one for code, one in states.items()}
        self.conditions["duty", "1"] = duties.waiting(self.day)  # also of a file that is held no longer
        self.shown = ("duty", "1") if "duty" in self.values else ("state", self.values.get("state", USUAL_STATE))
        return self._versions(self.conditions[self.shown])

    def get_coming(self) -> QuerySet | None:
        if self.shown != ("state", USUAL_STATE) or self.counts.get(("state", COMING)) == 0:
            return None
        return self._versions(self.conditions["state", COMING])

    def describe_coming(self, version: PersonalFileVersion) -> tuple[str, str, str]:
        return version.name, reverse("view_personalfile", args=[version.file_id]), vars(version)["holder_name"]

    def _versions(self, shown: Q) -> QuerySet:
        changes = PersonalFileVersion.objects.filter(file=OuterRef("file"), status__in=UNDECIDED)
        in_sight = rules.permitted(changes, self.user, "view_personalfileversion")
        names = {"holder_name": name_of(self.department), "holder_full_name": full_name_of(self.department)}
        return self.found.filter(shown).annotate(is_changing=Exists(in_sight), **names)

    def filter_q(self, rows: QuerySet, text: str) -> QuerySet:
        return rows.filter(VERSIONS.matches(text))

    def filter_register(self, rows: QuerySet, register: str) -> QuerySet:
        return rows.filter(entry_register=None if register == "none" else register)

    def filter_activity(self, rows: QuerySet, activity: Activity) -> QuerySet:
        return rows.filter(pk__in=PersonalFileVersion.objects.serving(activity.pk).values("pk"))

    def paginate(self, rows: QuerySet) -> ListPage:
        self.counts = {} if self.query.conditions else count_each(self.found, self.conditions)
        page = page_of(self.request, rows.defer(*VERSIONS.long), total=self.counts.get(self.shown))
        self.old_texts = VERSIONS.other_texts(page.rows, self.values.get("q", ""), self.day)
        return page

    def present(self, rows: Iterable[Any]) -> Iterable[listing.Row]:
        return (listing.row(version, self.day, self.old_texts.get(version.pk)) for version in rows)

    def get_columns(self) -> list[Column]:
        return with_custom_columns(self.columns, PersonalFileVersion.REGISTER, "version.custom_values")

    def get_count(self, page: ListPage) -> str:
        return f"{self.state} {page.total:,}件"

    def get_empty(self) -> dict[str, str]:
        return self.empty_message_for_day("条件に該当する個人情報ファイルはありません")


def view_personalfile(request: HttpRequest, pk: int) -> HttpResponse:
    """個人情報ファイル: the version in force on a day, its sheet, the rule's answer, what may be done."""
    asked, today = requested_date(request), timezone.localdate()
    file = rules.find(PersonalFile.objects.all(), request.user, "view_personalfile", pk=pk)
    page = presenting.FilePage(request.user, file, asked.day, today, request.GET)
    context = page.context(request, asked) | {"misfits": marks(request.user, file, today)}
    return render(request, "file_register/personal_file.html", context)


def print_file_entry(request: HttpRequest, pk: int) -> HttpResponse:
    """単票の印刷: the official sheet as PDF; characters without a shape are asked about first."""
    version = rules.find(VERSION_ROWS, request.user, "print_file_entry", pk=pk)
    if not sheets.has_sheet(version):
        raise DomainError(_NO_SHEET)
    if has_overlong_text(version):
        return print_as_job(request, sheets.BATCH, [pk], back=version.get_absolute_url())
    return sheet_pdf(request, sheets.CODE, version, f"{sheets.CODE}-{version.pk}")


def export_file_entry(request: HttpRequest, pk: int) -> HttpResponse:
    """単票の出力（Word）: a file that the import reads again."""
    version = rules.find(VERSION_ROWS, request.user, "export_file_entry", pk=pk)
    if not sheets.has_sheet(version):
        raise DomainError(_NO_SHEET)
    name = f"{sheets.TITLE}_{version.name[:60]}"
    return sheet_word(sheets.CODE, version, name, title=f"{sheets.TITLE} {version.name}", author=version.organ_name)
