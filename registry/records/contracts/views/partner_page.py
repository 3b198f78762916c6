"""A partner's page: the records by which the company holds the ward's data, and below them its history."""

from collections import Counter, defaultdict
from collections.abc import Collection
from copy import copy
from datetime import date
from typing import Any

from django.db.models import Value
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.common import column_selection, list_exports
from nerima_core.common.paging import ListPage
from nerima_core.common.templatetags.ui import chip
from nerima_core.common.text import control_character_error
from nerima_core.common.views import query_string_with
from nerima_core.history import changes
from nerima_core.web.columns import Column, ColumnKind
from nerima_core.web.facets.definitions import EMPTY
from nerima_core.web.filters import SearchFilter
from nerima_core.web.unions import Union
from registry.records.contracts.services import successions
from registry.records.contracts.subcontractors import past_subcontracts
from registry.records.models import Partner
from registry.records.partners.names import is_same_name, partner_named
from registry.records.partners.partner_history import partner_history_rows
from registry.records.proposals.presenting import row_tables
from registry.records.register import companies
from registry.records.register.companies import DIRECT_ROLES, UNCERTIFIED, Company, PartnerRole
from registry.records.register.views.flow_columns import PERIOD, Row, second_line
from registry.records.register.views.flows import MixedRecordListView
from registry.records.sheets.kinds import kind_of

_STATES = {"in_force": "有効", UNCERTIFIED: "終了（返還・廃棄の証明書なし）"}
_CATEGORIES = {"要配慮個人情報": "要配慮あり", "特定個人情報": "マイナンバーあり"}
_NOTE = (
    "再委託先、経由、最終提供先は、名称の表記が一致するものを表示しています。"
    "件数・人数は、同じ人が重複するため合計しません。"
)


class CompanyView(MixedRecordListView):
    """Shows what is at stake at a company that only records name, such as a subcontractor."""

    template_name = "records/company.html"
    caption = "{day}に{view.name}が取り扱う個人情報。役割の順。"
    kinds = companies.EXPOSURE_KINDS
    on_screen = {
        "役割", "件名・システム", "所管課名", "個人情報の項目", "要配慮個人情報", "特定個人情報", "件数・人数", PERIOD,
    }  # fmt: skip
    ordering = ["place", "activity__number"]
    filters = [SearchFilter(label="取り扱う情報、目的などで検索")]

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        if "name" in kwargs and control_character_error(self.name):
            raise Http404
        if "name" in kwargs and (partner := partner_named(self.name)):
            return HttpResponseRedirect(partner.get_absolute_url() + query_string_with(request.GET).rstrip("?"))
        return super().get(request, **kwargs)

    @property
    def name(self) -> str:
        return str(self.kwargs["name"])

    @property
    def title(self) -> str:  # type: ignore[override]
        return f"{self.name}が取り扱う個人情報"

    @cached_property
    def company(self) -> Company:
        return companies.company_of(self.name)

    def get_queryset(self) -> Union:
        return companies.exposure(self.company, self.user, self.day)

    def get_file_columns(self) -> list[Column]:
        states = {part: Value(UNCERTIFIED if part == UNCERTIFIED else "in_force") for part in self.kinds}
        return [
            Column(
                "役割", lambda row: PartnerRole(row.role).label, html=self._role_cell, expression="role",
                choices=dict(PartnerRole.choices), has_only_choices=True,
            ),
            Column(
                "状態", lambda row: _STATES[states[row.part].value], expression=states, kind=ColumnKind.CHOICE,
                choices=_STATES, has_only_choices=True,
            ),
            *super().get_file_columns(),
        ]  # fmt: skip

    def _role_cell(self, row: Row) -> SafeString:
        direct = DIRECT_ROLES[kind_of(row).code]
        note = ""
        if row.role != direct:
            note = f"{direct.label}：{row.partner_name}"
        elif not is_same_name(row.partner_name, self.name):
            note = f"記録票の記載：{row.partner_name}"
        ended = format_html("<br>{}", chip("終了・証明書なし", "warn", "alert")) if row.part == UNCERTIFIED else ""
        return format_html("<strong>{}</strong>{}{}", PartnerRole(row.role).label, ended, second_line(note))

    def get_first_columns(self) -> Collection[str] | None:
        """Add to the PDF what the screen shows as second lines, and where the data is kept."""
        if list_exports.requested_format(self.request) == "pdf" and column_selection.NAME not in self.request.GET:
            return {*self.on_screen, "状態", "相手方", "クラウドへの保存", "保存先"}
        return super().get_first_columns()

    def get_conditions(self) -> list[tuple[str, str]]:
        return [*super().get_conditions(), ("注", _NOTE)]

    def get_empty(self) -> dict[str, str]:
        return {"title": "該当する記録票はありません" if self.request.GET else "効力のある記録はありません"}

    def page_context(self, page: ListPage) -> dict[str, Any]:
        return {
            "name": self.name,
            "company": self.company,
            "note": _NOTE,
            "past_subcontracts": past_subcontracts(self.company, self.user, self.today),
            "file_urls": {code: query_string_with(self.request.GET, export=code) for code in ("pdf", "xlsx")},
            **self._count_figures(),
        }

    def _count_figures(self) -> dict[str, Any]:
        """Return the figures above the table. They ignore the table's conditions, which they link to."""
        names = ["所管課名", "状態", *_CATEGORIES]
        counts = {name: Counter[str]() for name in names}
        for tokens, count in self.query.groups(*names, conditions={}).items():
            for name, token in zip(names, tokens, strict=True):
                counts[name][token] += count

        def figure(name: str, token: str) -> dict[str, object]:
            key, text = (f"f.{name}", token) if token else (f"f.{name}.empty", "1")
            kept = self.request.GET.copy()
            for other in kept.keys() - {"as_of", "q"}:
                del kept[other]
            return {"count": counts[name][token], "url": query_string_with(kept, **{key: text})}

        return {
            "departments": [name.split("\u3000")[-1] for name, _ in counts["所管課名"].most_common()],
            "total": counts["状態"].total(),
            "uncertified": figure("状態", UNCERTIFIED),
            "categories": [(label, figure(name, "1"), figure(name, EMPTY)) for name, label in _CATEGORIES.items()],
        }


class PartnerView(CompanyView):
    """Shows what is at stake at a registered partner, with its details, its periods and its history."""

    template_name = "records/partner.html"

    @cached_property
    def partner(self) -> Partner:
        return self.find(Partner.objects.select_related("successor"))

    @property
    def name(self) -> str:
        return self.partner.name_on(self.today)

    @cached_property
    def company(self) -> Company:
        return companies.company_of(self.partner)

    def page_context(self, page: ListPage) -> dict[str, Any]:
        partner = self.partner
        today = self.today
        periods = partner_history_rows(partner, self.user, today, self._records_with_periods(page))
        as_of_today = copy(partner)
        as_of_today.former_names = partner.former_names_on(today)
        return super().page_context(page) | {
            "partner": partner,
            "predecessors": partner.predecessors.all(),
            "is_renamed": bool(successions.previous_name(partner)),
            "former_names": [row["name"] for row in as_of_today.former_names],
            "row_tables": row_tables(as_of_today),
            "label": partner.label_on(today),
            "address": partner.address_on(today),
            "shows_contact": companies.may_read_contact(self.user, partner),
            "today": today,
            "current": [line for line in periods if not line.is_over],
            "past": [line for line in periods if line.is_over],
            "entries": changes.entries([partner]),
        }

    def _records_with_periods(self, page: ListPage) -> dict[str, set[int]]:
        """Return the records whose periods stand below the table. A table of several pages does not repeat its own."""
        direct = [mention for mention in self.company.mentions if mention.is_direct]
        elsewhere = set()
        if page.total > len(page.rows):
            in_force = (
                mention for mention in direct if mention.valid_from <= self.today < (mention.valid_to or date.max)
            )
            elsewhere = {(mention.kind, mention.record) for mention in in_force}
        found = defaultdict(set)
        for kind, record in {(mention.kind, mention.record) for mention in direct} - elsewhere:
            found[kind].add(record)
        return found
