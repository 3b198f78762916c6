"""閲覧の記録: who read the personal data of a request, when and why; for 監査."""

from typing import Any

from django.db.models import Case, Q, Value, When
from django.db.models.functions import Coalesce

from disclosures.cases import narrowing
from disclosures.cases.numbers import read
from disclosures.cases.views.number_columns import number_options
from disclosures.models import Look
from nerima_core.common.word_search import contains_words, has_words
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.filters import ParameterFilter, SearchFilter, YearParameter
from nerima_core.web.lists import ListView
from nerima_core.web.routes import link_to

_WHATS = {"names": "氏名・住所", "contents": "請求の内容"}
_WHAT = Case(When(purpose="", then=Value("contents")), default=Value("names"))
_VIEWER = Coalesce("user__name", Value("システム"))


class LookListView(ListView):
    title = "閲覧履歴"
    caption = "個人情報の閲覧履歴。新しい順。"
    only = ["looked_at", "purpose", "sealed", "user__name", "case__key", "case__fiscal_year", "case__serial"]
    columns = [
        Column("閲覧日時", "looked_at", DATE, export_label="見た日時"),
        Column(
            "閲覧者",
            lambda row: row.user or "システム",
            export_label="見た人",
            expression=_VIEWER,
            kind=ColumnKind.CHOICE,
        ),
        Column(
            "開示等請求",
            "case.number",
            "nowrap",
            link=link_to("view_disclosurerequest", "case_id"),
            **number_options("case"),
        ),
        Column("閲覧対象", "what", "nowrap", export_label="見たもの", expression=_WHAT, choices=_WHATS),
        Column("目的", "shown_purpose", expression=False),
    ]
    filters = [
        SearchFilter(label="請求の番号、閲覧者、目的で検索"),
        ParameterFilter("what", "閲覧対象", _WHATS.items()),
        YearParameter(field="looked_at__date"),
    ]

    def get_queryset(self) -> Any:
        """Who may open the page sees every look."""
        return Look.objects.select_related("user", "case__key")

    def filter_q(self, rows: Any, typed: str) -> Any:
        """Those of a request where a number was typed, else of a person or a purpose."""
        if (number := read(typed)) is None:
            encrypted = rows.exclude(sealed="").filter(case__key__erased_at=None).only(*self.only)
            found = [look.pk for look in encrypted.iterator() if has_words(typed, look.user, look.shown_purpose)]
            in_clear = contains_words(typed, "user__name", lambda pattern: Q(sealed="", purpose__regex=pattern))
            return rows.filter(in_clear | Q(pk__in=found))
        return narrowing.of_number(rows, number, "case__")

    def filter_what(self, rows: Any, what: str) -> Any:
        return rows.at_names() if what == "names" else rows.at_contents()
