"""運用状況の表の書出し: every figure of a report as a row, and 表6 with its words."""

from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple

from nerima_core.common.chart_tables import exported_label
from nerima_core.common.list_exports import Column
from nerima_core.common.tables.numeric_cells import FigureText
from nerima_privacy.reports.models import CARRIED_FIGURES
from nerima_privacy.reports.provenance import detail_mark, mark_in, marked
from nerima_privacy.reports.texts import FIGURES as PLACES
from nerima_privacy.reports.texts import UNKNOWN


class Figure(NamedTuple):
    """書き出す数の一行."""

    table: str
    part: str
    label: str
    unit: str
    number: str


FIGURES = [
    Column("表", lambda row: row.table),
    Column("区分", lambda row: row.part),
    Column("項目", lambda row: row.label),
    Column("単位", lambda row: row.unit),
    Column("数", lambda row: FigureText(row.number)),
]
INCIDENTS = [  # released
    Column("番号", lambda row: str(row["number"])),
    Column("種別", lambda row: row["kind"]),
    Column("発生した月", lambda row: row["month"]),
    Column("起こした者", lambda row: row["actor"]),
    Column("内容", lambda row: row["summary"]),
    Column("影響のあった数", lambda row: FigureText("、".join(row["figures"]))),
    Column("原因", lambda row: row["cause"]),
    Column("所管", lambda row: "、".join(row["departments"])),
]


def figure_rows(told: Mapping[str, Any], appeals: int | None) -> Iterator[Figure]:
    """表1から表3, the figures of the sentences with the 審査請求, and 第三者点検 with their days.

    A total that is carried over or provisional says so in 区分.
    """
    for number, table in enumerate(told["tables"], start=1):
        lines = [(part["heading"], line) for part in table["parts"] for line in part["lines"]]
        for part, line in (*lines, ("", table["total"])):
            for unit, (count, _) in zip(table["columns"], line["cells"], strict=True):
                heading = marked(f"表{number}　{table['heading']}", detail_mark(told, "requests"))
                yield Figure(heading, part, line["label"], unit, str(count))
    totals = [
        (name, code, unit, told["figures"][code]) for name, (code, unit) in PLACES.items() if code in told["figures"]
    ]
    totals.append((CARRIED_FIGURES["appeals"], "appeals", "件", appeals))
    carried = told.get("carried_over", {})
    codes = [code for code in ("reviews", "incidents") if code in carried]
    totals += [(exported_label(CARRIED_FIGURES[code]), code, "件", carried[code]) for code in codes]
    for name, code, unit, total in totals:
        yield Figure("", mark_in(told, code), name, unit, UNKNOWN if total is None else str(total))
    for table in told["reviews"] or ():
        kind = marked(table["kind"], detail_mark(told, "reviews"))
        for row in table["rows"]:
            yield Figure(kind, "、".join(row["departments"]), row["name"], "点検実施日", row["day"])
