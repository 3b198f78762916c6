"""閲覧の記録: who read the personal data of a request, when and why; for 監査."""

from typing import Any

from django.db.models import Q
from django.utils import timezone

from common import fiscal_year
from disclosures import narrowing
from disclosures.models import Look
from disclosures.numbers import read
from web.columns import DATE, Column
from web.filters import SearchFilter, SelectFilter
from web.lists import ListView
from web.routes import link_to


class LookListView(ListView):
    title = "閲覧履歴"
    caption = "個人情報の閲覧履歴。新しい順。"
    keyset = True
    only = ["looked_at", "purpose", "sealed", "user__name", "case__key", "case__fiscal_year", "case__serial"]
    columns = [
        Column("閲覧日時", "looked_at", DATE, export_label="見た日時"),
        Column("閲覧者", lambda row: row.user or "システム", export_label="見た人"),
        Column("開示等請求", "case.number", "nowrap", link=link_to("view_disclosurerequest", "case_id")),
        Column("閲覧対象", "what", "nowrap", export_label="見たもの"),
        Column("目的", "shown_purpose"),
    ]
    filters = [
        SearchFilter(label="請求の番号、閲覧者、目的で検索"),
        SelectFilter("what", "閲覧対象", [("names", "氏名・住所"), ("contents", "請求の内容")]),
        SelectFilter("year", "年度"),
    ]

    def get_queryset(self) -> Any:
        """Who may open the page sees every look."""
        return Look.objects.select_related("user", "case__key")

    def filter_q(self, rows: Any, typed: str) -> Any:
        """Those of a request where a number was typed, else of a person or a purpose."""
        if (number := read(typed)) is None:
            encrypted = rows.exclude(sealed="").filter(case__key__erased_at=None).only(*self.only)
            found = [look.pk for look in encrypted.iterator() if typed in look.shown_purpose]
            return rows.filter(Q(user__name__contains=typed) | Q(sealed="", purpose__contains=typed) | Q(pk__in=found))
        return narrowing.of_number(rows, number, "case__")

    def filter_what(self, rows: Any, what: str) -> Any:
        return rows.at_names() if what == "names" else rows.at_contents()

    def filter_year(self, rows: Any, year: str) -> Any:
        return rows.filter(looked_at__date__range=(fiscal_year.first_day(int(year)), fiscal_year.last_day(int(year))))

    def year_choices(self) -> list[tuple[str, str]]:
        oldest = Look.objects.order_by("looked_at").values_list("looked_at", flat=True).first()
        return narrowing.years(oldest and fiscal_year.of(timezone.localdate(oldest)), self.today)
