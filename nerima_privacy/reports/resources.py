"""Import and export of the carried-over figures (移行値の表), with one row per fiscal year."""

import re
from collections.abc import Iterator, Sequence
from copy import copy
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import QuerySet
from tablib import Dataset

from nerima_core.common import fiscal_year
from nerima_core.common.plausibility.kinds import ValueKind
from nerima_core.common.year_input import parse_year
from nerima_core.exchange import registers
from nerima_core.exchange.cells import Value, plain
from nerima_core.exchange.columns import Column, model_column
from nerima_core.exchange.drafts import Draft, Remark
from nerima_core.exchange.resources import RegisterResource, Step, no_step
from nerima_core.history.bulk import create_all_as, save_all_as
from nerima_core.history.write_context import Actor
from nerima_privacy.reports.counts import parse_count
from nerima_privacy.reports.models import CARRIED_FIGURES, AnnualReport, CarriedOverYear, ReportStatus
from nerima_privacy.reports.services.carry_over import carried_over_errors

CODE = "yearly_figures"
YEAR = "年度"
ISSUED = "この年度の運用状況は発行済みです。発行した内容は変わらず、違いは正誤に表示されます。"
_NAMES = ("fiscal_year", *CARRIED_FIGURES, "source")
Faults = dict[str, list[str]]


class Count(Value):
    """The import widget for a count of cases or persons. An empty cell gives None."""

    kind = ValueKind.COUNT

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> int | None:
        return parse_count(plain(value))


class Year(Count):
    """The import and export widget for a fiscal year, written as in 「令和3年度」."""

    kind = ValueKind.NAME
    pattern = re.compile(r"\s*(?:(?:令和|平成|昭和|[RHSＲＨＳ])?\s*(?:\d+|元)\s*年度|[RHSＲＨＳ](?:\d+|元))\s*")

    def clean(self, value: Any, row: Any = None, **kwargs: Any) -> int:
        """Parse a cell's fiscal year into the calendar year in which it begins."""
        if not plain(value):
            raise ValueError("年度を入力してください（例：令和3年度、2021）。")
        return parse_year(plain(value))

    def render(self, value: Any, obj: Any = None, **kwargs: Any) -> str:
        """Return the fiscal year's label, such as 「令和3年度」, or "" for no value."""
        return fiscal_year.label(value) if value else ""


def _figure(code: str, *also: str, note: str = "", released: str = "") -> Column:
    return model_column(CarriedOverYear, code, Count(), released, also=also, note=note)


class CarriedOverResource(RegisterResource):
    """Imports and exports the yearly totals that were counted before this system was introduced (移行値の表).

    There is one row per fiscal year.
    """

    fiscal_year = Column(
        "fiscal_year",
        YEAR,
        Year(),
        required=True,
        also=("対象年度", "年", "項目", "区分"),
        note="例：令和3年度、2021。1年度を1行または1列にします",
    )
    requests = _figure(
        "requests", "開示等請求件数", "請求件数", "開示等請求", "開示請求", "開示請求件数", "自己情報開示請求"
    )
    requesters = _figure("requesters", "請求者数", "開示等請求者数")
    appeals = _figure(
        "appeals", "審査請求件数", "審査請求", "不服申立て件数", "不服申立て", "不服申立", "不服申立件数", "異議申立て"
    )
    activities = _figure(
        "activities",
        "業務登録数",
        "業務登録",
        "業務登録件数",
        "個人情報取扱事務",
        "個人情報取扱事務登録数",
        note="年度末の数",
    )
    files = _figure("files", "ファイルの登録数", "個人情報ファイル数", "個人情報ファイル", note="年度末の数")
    published_files = _figure("published_files", "個人情報ファイル簿", note="令和5年度以降の報告に載ります")
    outsourcings = _figure("outsourcings", "委託の業務数", "外部委託", "外部委託件数", "委託件数", note="年度末の数")
    out_of_purpose_persons = _figure("out_of_purpose_persons", "目的外利用延べ人数")
    provision_persons = _figure("provision_persons", "外部提供延べ人数")
    linkages = _figure("linkages", "結合件数", "電算結合", "電算結合件数", "オンライン結合", note="年度末の数")
    reviews = _figure("reviews", "第三者点検", "第三者点検件数")
    incidents = _figure(  # released
        "incidents", "事務処理ミス", "事務処理ミス件数", "事故件数", released="事務処理ミスの件数"
    )
    leak_reports = _figure("leak_reports", "漏えい等報告", "漏えい等報告件数", note="令和5年度以降の報告に載ります")
    source = model_column(CarriedOverYear, "source")

    def get_queryset(self) -> QuerySet:
        return CarriedOverYear.objects.all()

    def iter_queryset(self, queryset: QuerySet) -> Iterator[dict[str, Any]]:
        """Return an iterator over the rows as dicts of their field values."""
        return map(_state, queryset)

    def open_book(self, dataset: Dataset) -> None:
        """Load the stored carried-over figures, and the years whose report was issued, before the rows are checked."""
        rows = self.get_queryset().select_for_update() if self.locking else self.get_queryset()
        self.stored = {row.fiscal_year: row for row in rows}
        self.issued = set(AnnualReport.objects.filter(status=ReportStatus.ISSUED).values_list("fiscal_year", flat=True))
        self.lines_by_year: dict[int, int] = {}

    def find(self, draft: Draft, row: Any) -> Faults:
        """Attach the stored figures of the row's fiscal year to `draft`, and return an error if the file repeats the
        year.
        """
        try:
            year = parse_year(plain(row[YEAR]))
        except ValueError:
            return {}  # the cell's widget reports it
        if year in self.stored:
            draft.standing, draft.state = self.stored[year], _state(self.stored[year])
        first = self.lines_by_year.setdefault(year, draft.line)
        return {} if first == draft.line else {"fiscal_year": [f"{first}行目と同じ年度です。1行にまとめてください。"]}

    def title_of(self, draft: Draft, row: Any) -> str:
        """Return the label of the draft's fiscal year, such as 「令和3年度」."""
        return Year().render(draft.target("fiscal_year"))

    def faults_of(self, draft: Draft) -> Faults:
        """Validate the draft's figures as the edit page does, and return the errors by field."""
        row = _row(draft)
        try:
            row.clean_fields()
        except ValidationError as error:
            return error.message_dict
        return carried_over_errors(row, self.today)

    def check_together(self) -> None:
        """Warn on each imported row that adds or changes a year whose annual report is issued, and so
        will not change.
        """
        for draft in self.drafts:
            if (draft.is_new or draft.changes) and draft.target("fiscal_year") in self.issued:
                draft.remarks.append(Remark(YEAR, ISSUED))

    def kind_of(self, draft: Draft) -> str:
        """Return the label for what the import does with the row: 新規 (new) or 訂正 (correction)."""
        return "新規" if draft.is_new else "訂正"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Create the new years and save the changed years in bulk."""
        create_all_as([_row(one) for one in drafts if one.is_new], actor, action="import_register", reason=reason)
        save_all_as([_row(one) for one in drafts if not one.is_new], actor, action="import_register", reason=reason)


def _state(row: CarriedOverYear) -> dict[str, Any]:
    return {name: getattr(row, name) for name in _NAMES}


def _row(draft: Draft) -> CarriedOverYear:
    row = CarriedOverYear() if draft.is_new else copy(draft.standing)
    for name, value in draft.values.items():
        setattr(row, name, value)
    row.lock += 1
    return row


CARRIED_OVER = registers.Register(
    CODE, "移行値（過年度の数）", CarriedOverResource, "carried_over_list", also="edit_carried_over"
)
