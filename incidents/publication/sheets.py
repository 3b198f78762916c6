"""事務処理ミスの年度の表 (表6 of the 運用状況; domain §5.1), for screen and paper: sheet code `incident-table`.

It is one table that flows over the pages under a repeated header. 「同上」 stands where the cause is that of the row
above, across kinds too, but not in the rows that the office named (`YearlyTable.breaks`) and never in the first row of
a page (`flowed`).
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from datetime import date
from difflib import SequenceMatcher
from itertools import pairwise, zip_longest
from typing import Any

from django.utils.safestring import SafeString

from incidents.ditto import DITTO, contract
from incidents.models import Publication, YearlyTable
from incidents.models.incidents import NO_LEAK
from incidents.public_explanation.versions import PublicExplanation
from incidents.publication import left_out, yearly
from nerima_core.common import fiscal_year
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.printing import output, pdf, sheets
from nerima_core.printing.sheets import Sheet, register

CODE = "incident-table"
TEMPLATE = "incidents/_sheet_yearly_table.html"
WITHHELD = "（内容は公表しない）"
UNCONFIRMED = "（対外説明が未確定）"
_NO_ROW = "（行なし）"
_UNKNOWN = "{year}に発生した個人情報に係る事務処理ミスの件数は不明である。"
_ROW, _DITTO = "row-", "ditto-"  # with its number the name of a row and of its 「同上」, by which their page is found
_NO_KIND = "no-kind-"  # likewise of an empty 種別 that must not begin a page
_LAST_ON_PAPER = 2021  # up to 令和3年度 the table prints as it was published
_MOST_HELD = 4
_MOST_LAYOUTS = 6


def values(table: YearlyTable) -> Mapping[str, Any]:
    """year (令和3年度), breaks (numbers), rows [{number, kind, month, actor, summary, figures, cause, departments}].

    Of an issued table what it said when it was issued, with its corrections [{on, reason}] since. With repeats_kind,
    the first row of every page names its kind; a table that was issued without that key stays as it was.
    """
    return table.printed if table.printed is not None else as_it_stands(table)


@request_cache_scope()
def as_it_stands(table: YearlyTable, lines: Sequence[yearly.Line] | None = None) -> dict[str, Any]:
    """As `values`, from the accounts of now (`lines`, where they are read already)."""
    found = yearly.lines(table.fiscal_year) if lines is None else lines
    return {
        "year": fiscal_year.label(table.fiscal_year),
        "breaks": table.break_numbers,
        "rows": [{"number": line.number, **_row_of(line, table)} for line in found],
        left_out.KEY: yearly.left_out(table.fiscal_year),
        **({"marks_doubts": True} if _marks_doubts(table) else {}),
        **({"repeats_kind": True} if table.fiscal_year > _LAST_ON_PAPER else {}),
    }


def _marks_doubts(table: YearlyTable) -> bool:
    """A table that was issued without ごろ and （推定） keeps its wording, so that only a change outdates it."""
    return table.printed is None or table.printed.get("marks_doubts", False)


def has_row(table: YearlyTable, account: PublicExplanation) -> bool:
    """Whether the issued table has these words in one of its rows."""
    cells = _cells(account, table)
    return any({"number": row["number"], **cells} == row for row in table.printed["rows"])


def changes(printed: Mapping[str, Any], now: Mapping[str, Any]) -> list[ChangedFact]:
    """Return how the table `now` differs from a published one. A row that only gets another number is no change.

    Show it only to those who may see every incident: what a case says now need not be public.
    """
    old, new = ([_in_words(row) for row in values["rows"]] for values in (printed, now))
    found = []
    for tag, old_from, old_to, new_from, new_to in SequenceMatcher(None, old, new, autojunk=False).get_opcodes():
        pairs = () if tag == "equal" else zip_longest(old[old_from:old_to], new[new_from:new_to])
        for offset, (before, after) in enumerate(pairs, 1):
            number = (new_from if after else old_from) + offset
            found.append(ChangedFact(f"{number}番", before or _NO_ROW, after or _NO_ROW))
    if yearly.differs(printed, now) and printed.get(left_out.KEY, []) != now[left_out.KEY]:
        texts = (left_out.counts_text(values.get(left_out.KEY, ())) or "（なし）" for values in (printed, now))
        found.append(ChangedFact(left_out.LABEL, *texts))
    return found


def _in_words(row: Mapping[str, Any]) -> str:
    cells = [row["kind"], told_of(row), *row["figures"], row["cause"], *row["departments"]]
    return "／".join(filter(None, cells))


def _row_of(line: yearly.Line, table: YearlyTable) -> dict[str, Any]:
    """The table says only that there is a case where it is kept back, or has no account yet."""
    is_withheld = line.incident.publication == Publication.WITHHELD
    if line.account and not is_withheld:
        return _cells(line.account, table)
    nothing = {"month": "", "actor": "", "figures": [], "cause": "", "departments": []}
    return {"kind": line.incident.kind.name, "summary": WITHHELD if is_withheld else UNCONFIRMED, **nothing}


def _cells(account: PublicExplanation, table: YearlyTable) -> dict[str, Any]:
    """Figures that were issued without their total keep that wording too."""
    marks_doubts = _marks_doubts(table)
    issued_rows = table.printed["rows"] if table.printed else ()
    figures: dict[str, Any] = {"figures": list(account.figures), "quantities": list(account.quantities)}
    if any("quantities" not in row and row["figures"] == list(account.figure_rows) for row in issued_rows):
        figures = {"figures": list(account.figure_rows)}
    as_of = f"（{account.state_month}時点）" if account.state_month else ""  # the table is issued months later
    return {
        "kind": account.kind,
        "month": account.table_month + (account.month_qualifier if marks_doubts else ""),
        "actor": "" if account.is_ward and not account.actor_note else account.actor,
        "summary": account.content + as_of + (NO_LEAK if account.is_harmless else ""),
        **figures,
        "cause": account.cause if marks_doubts else account.cause.removesuffix("（推定）"),
        "departments": list(account.departments),
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context: sheet, mark, lead, left_out, corrections, caption, labels, tables [{rows, groups}].

    Beside the keys of `values`: page_starts (rows that begin a page), in_full (every cause in words), `cautions`.
    """
    wording = layout["wording"]
    labels, phrases = wording["labels"], wording["phrases"]
    rows = values.get("rows", ())
    year = values.get("year", "")
    return {
        "sheet": {"code": layout["code"], "title": layout["title"]},
        "mark": values.get("mark", ""),
        "lead": (_UNKNOWN if values.get("is_unknown") else phrases["lead" if rows else "none"]).format(year=year),
        "left_out": left_out.sentence(values.get(left_out.KEY, ())),
        "corrections": [_correction_words(one) for one in values.get("corrections", ())],
        "caption": phrases["caption"],
        "labels": [(name, labels[name]) for name in ("number", "kind", "content", "cause", "departments")],
        "tables": _tables(values, phrases) if rows else [],
    }


def _correction_words(correction: Mapping[str, str]) -> str:
    """「令和5年6月1日訂正（1件は事故ではなかったため）」."""
    reason = f"（{correction['reason']}）" if correction["reason"] else ""
    return f"{format_date(date.fromisoformat(correction['on']))}訂正{reason}"


def _tables(values: Mapping[str, Any], phrases: Mapping[str, str]) -> list[dict[str, Any]]:
    """The parts of the table, each of which begins with a cause in words."""
    rows, breaks = values["rows"], values.get("breaks", ())
    begins = {*breaks, *values.get("page_starts", ())}
    counts, told = Counter(row["kind"] for row in rows), set()
    tables: list[dict[str, Any]] = []
    begun = [place for place, row in enumerate(rows) if values.get("in_full") or row["number"] in begins]
    causes = contract([row["cause"] for row in rows], begun)
    for row, cause in zip(rows, causes, strict=True):
        if not tables or row["number"] in begins:
            tables.append({"rows": []})
        is_first = row["kind"] not in told
        told.add(row["kind"])
        may_repeat = values.get("repeats_kind") and not is_first
        again = row["kind"] if may_repeat and row["number"] in values.get("page_starts", ()) else ""
        tables[-1]["rows"].append(
            {
                **row,
                "name": f"{_ROW}{row['number']}",
                "ditto_name": f"{_DITTO}{row['number']}" if cause != row["cause"] else "",
                "kind": phrases["counted"].format(kind=row["kind"], count=counts[row["kind"]]) if is_first else again,
                "kind_name": f"{_NO_KIND}{row['number']}" if may_repeat and not again else "",
                "content": _content(row, phrases),
                "figures": _figures(row["figures"], phrases),
                "cause": cause,
            }
        )
    # Who named the breaks has fixed the words, so a few 「同上」 rather move to the next page with their cause.
    return [table | {"groups": _groups(table["rows"], _MOST_HELD if breaks else 0)} for table in tables]


def _groups(rows: Sequence[Mapping[str, Any]], most_held: int) -> list[dict[str, Any]]:
    """Each cause with its 「同上」; with up to `most_held` of them it stays on one page."""
    starts = [place for place, row in enumerate(rows) if not place or row["cause"] != DITTO]
    runs = [rows[start:end] for start, end in pairwise([*starts, len(rows)])]
    return [{"rows": run, "is_whole": 0 < len(run) - 1 <= most_held} for run in runs]


def told_of(row: Mapping[str, Any]) -> str:
    """「3年5月 委託事業者 …を紛失」: a row by what it says, whatever the layout."""
    return " ".join(filter(None, (row["month"], row["actor"], row["summary"])))


def _content(row: Mapping[str, Any], phrases: Mapping[str, str]) -> str:
    """「【3年5月】 （委託事業者）…を紛失」, as far as there is something to say."""
    month = phrases["month"].format(month=row["month"]) if row["month"] else ""
    actor = phrases["actor"].format(actor=row["actor"]) if row["actor"] else ""
    return f"{month}{actor}{row['summary']}"


def _figures(figures: Sequence[str], phrases: Mapping[str, str]) -> str:
    """「（1名分）」."""
    return phrases["figures"].format(figures=phrases["between"].join(figures)) if figures else ""


def fragment(table: YearlyTable, told: Mapping[str, Any], today: date) -> SafeString:
    """`told` (see `values`) as HTML."""
    sheet = sheets.get(CODE)
    return sheets.render_fragment(sheet, told, sheets.layout_for(sheet, table, today=today))


def draft_mark(table: YearlyTable) -> str:
    """What a file says of itself while it is not the published table."""
    return "下書き" if table.issued_on is None and table.fiscal_year > _LAST_ON_PAPER else ""


def cautions(table: YearlyTable) -> dict[str, Any]:
    """What a file says beside the table's `values`."""
    return {"mark": draft_mark(table), "is_unknown": table.issued_on is None and yearly.is_unknown(table.fiscal_year)}


def printed(table: YearlyTable, today: date, allow_missing: bool) -> bytes:
    """The table as PDF. Raises MissingGlyphs unless `allow_missing`, NoLayout."""
    told = {**values(table), **cautions(table)}

    def paged(paging: Mapping[str, Any]) -> list[str]:
        return output.checked([fragment(table, {**told, **paging}, today)], allow_missing=allow_missing)

    return pdf.render(flowed(paged), title=str(table))


def flowed(paged: Callable[[Mapping[str, Any]], list[str]]) -> list[str]:
    """The fragments that `paged` gives once no page begins with 「同上」 or an empty 種別.

    `paged` takes more keys for `context`.
    A cause that is put into words may push rows to the next page, so the pages are laid out again until they hold.
    """
    starts: list[int] = []
    for _ in range(_MOST_LAYOUTS):
        fragments = paged({"page_starts": starts})
        if not any(f'id="{name}' in one for one in fragments for name in (_DITTO, _NO_KIND)):
            return fragments
        found = _dittos_on_top(pdf.lay_out(fragments, title=CODE).document.pages)
        if not found:
            return fragments
        starts = [*starts, *found]
    return paged({"in_full": True})


def _dittos_on_top(pages: Sequence[Any]) -> list[int]:
    """The numbers of the rows that begin a page with 「同上」 or an empty 種別."""
    numbers = []
    for page in pages:
        rows = [int(name.removeprefix(_ROW)) for name in page.anchors if name.startswith(_ROW)]
        if rows and any(f"{name}{min(rows)}" in page.anchors for name in (_DITTO, _NO_KIND)):
            numbers.append(min(rows))
    return numbers


def register_yearly_table() -> None:
    """Called once, while the application starts."""
    register(
        Sheet(
            code=CODE,
            title="事故の年度別一覧",
            template=TEMPLATE,
            queryset=YearlyTable.objects.order_by("fiscal_year").all,
            values=values,
            context=context,
            form_date=lambda table: table.issued_on,
            label=str,
            bound=printed,
        )
    )
    issued_pdfs.register(CODE, issued_on=lambda table: table.issued_on, numbers_unkept=True)
