"""運用状況の紙: the report of a year for screen and paper (domain §6.10); sheet code `annual-report`.

Of an issued report everything is frozen: figures, texts, and the wording of the layouts. Its 表6 is laid out as
`incidents.publication.sheets` says, so that no 「同上」 looks back over the edge of a page.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from functools import partial
from itertools import count, groupby
from typing import Any
from urllib.parse import urlencode

from django.utils.safestring import SafeString

from disclosures.statistics import comparing
from disclosures.statistics import printed as words
from incidents.models import YearlyTable
from incidents.publication import left_out
from incidents.publication import sheets as yearly_table
from nerima_core.common import fiscal_year, regime
from nerima_core.common.municipality import current
from nerima_core.common.wareki import format_date
from nerima_core.files import issued_pdfs
from nerima_core.organization import features
from nerima_core.printing import output, pdf, sheets
from nerima_core.printing.sheets import Sheet, register
from nerima_privacy.reports import survey_coverage
from nerima_privacy.reports.facts import Facts, draft_facts
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.provenance import CARRIED_OVER, PROVISIONAL, detail_mark, mark_in, marked, printed_mark
from nerima_privacy.reports.texts import BLOCKS, FIGURES, figure_words, pieces
from oversight.assessments.models import AssessmentPolicy
from oversight.assessments.reading import Reviewed, review_bodies

CODE = "annual-report"
TEMPLATE = "reports/_sheet_annual_report.html"
PLAIN = ("activities", "files", "outsourcings", "uses", "linkages")  # sections that are one paragraph
SECTIONS = ("requests", *PLAIN, "reviews", "incidents")  # each is a name that a module owns
# Not in the layouts: those that a municipality has stored know no carried-over figure.
_CARRIED_REVIEWS = "{{年度}}に実施した第三者点検は、{count}である。"
_CARRIED_INCIDENTS = "{{年度}}に発生した個人情報に係る事務処理ミスは、{count}である。"
_LAST_ON_PAPER = 2021  # reports up to 令和3年度 went out before the Act, and print as they always did
_NUMBER = re.compile("^表[0-9]+")


def values(report: AnnualReport) -> Mapping[str, Any]:
    """What the report says: as it was issued, else as the registers are now."""
    return report.printed["sheet"] if report.printed is not None else as_it_stands(report)


def as_it_stands(report: AnnualReport, facts: Facts | None = None) -> dict[str, Any]:
    """year, label, at_end, ward, review_body, texts, figures, appeals, tables, remark, reviews, incidents, note.

    And the keys of `Provenance.as_data`. Plain values, fit to be frozen; a figure or a table that nobody knows is None.
    From `facts` where they are read.
    """
    facts = facts or draft_facts(report.fiscal_year)
    asked, policy = facts.requests, AssessmentPolicy.objects.as_of(facts.last_day).first()
    is_under_the_act = regime.on(facts.last_day).regime == regime.Regime.ACT
    provenance = facts.with_figures_of_the_act() if is_under_the_act else facts.provenance
    figures = {code: provenance.number(code) for code, _ in FIGURES.values() if code in provenance.counted}
    return {
        "year": facts.year,
        "label": fiscal_year.label(facts.year),
        "at_end": format_date(facts.last_day).partition("月")[0] + "月末",
        "ward": current().name,
        "review_body": _review_body(policy, facts),
        "texts": dict(report.texts),
        "figures": figures,
        "appeals": _appeals(facts),
        "tables": [_table(one) for one in comparing.tables(asked, None, {})]
        if asked and features.is_on("requests")
        else [],
        "remark": words.remark(asked) if asked else "",
        "reviews": None if facts.reviews is None or not features.is_on("reviews") else _reviews(facts.reviews),
        "incidents": None if facts.incident_count is None else dict(facts.incidents),
        left_out.KEY: facts.kinds_left_out if features.is_on("incidents") else [],
        "note": report.remark,
        **({"omitted": off} if (off := [key for key in SECTIONS if not features.is_on(key)]) else {}),
        # What was issued without this key keeps its sentences.
        **({"counts_unknown": True} if None in figures.values() else {}),
        **({"is_plain": True} if provenance.carried or None in figures.values() else {}),
        **survey_coverage.gap_values(facts),
        **provenance.as_data(),
    }


def _review_body(policy: AssessmentPolicy | None, facts: Facts) -> str:
    """The policy's, else those that the reviews name; the sentence puts it between 「 and 」."""
    if policy and policy.review_body:
        return policy.review_body
    return "」、「".join(review_bodies(facts.year)) if facts.reviews else ""


def _appeals(facts: Facts) -> str:
    """The sentence on 審査請求; what they were about only where the register has all of them."""
    if facts.requests and not facts.provenance.differs("appeals"):
        return words.appeals(facts.requests)
    number = facts.provenance.number("appeals")
    return f"また、審査請求が{number:,}件あった。" if number else ""


def _table(table: comparing.Table) -> dict[str, Any]:
    """表1から表3 as plain values; `cells` are (count, key of what is counted)."""

    def line(one: comparing.Line) -> dict[str, Any]:
        return {
            "label": one.label,
            "cells": [[cell.count, cell.figure.key if cell.figure else ""] for cell in one.cells],
        }

    return {
        "heading": table.heading,
        "columns": list(table.columns),
        "parts": [{"heading": part.heading, "lines": [line(one) for one in part.lines]} for part in table.parts],
        "total": line(table.total),
    }


def _reviews(reviews: Iterable[Reviewed]) -> list[dict[str, Any]]:
    """A table for each kind."""
    return [
        {
            "kind": kind,
            "rows": [
                {"name": one.name, "departments": list(one.departments), "day": format_date(one.reviewed_on)}
                for one in rows
            ],
        }
        for kind, rows in groupby(reviews, key=lambda one: one.kind)
    ]


def wording_of(report: AnnualReport) -> dict[str, Any]:
    """The layouts of the report and of its 表6 on the last day of the year; of an issued one as they were."""
    if report.printed is not None:
        return report.printed["layouts"]
    day = fiscal_year.last_day(report.fiscal_year)
    rows = {CODE: report, yearly_table.CODE: YearlyTable()}
    return {code: dict(sheets.layout_for(sheets.get(code), row, today=day).as_mapping()) for code, row in rows.items()}


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context: sheet, mark, unfinished, lead, tables, remark, sections, reviews, incidents, leaks,
    left_out, legend, note, anchor.

    Beside the keys of `as_it_stands`: `incident_layout`, `links` (for a screen), and what the layout of 表6 asks for.
    """
    wording = layout["wording"]
    labels, phrases = wording["labels"], wording["phrases"]
    texts = {**{key: phrases[key] for key in BLOCKS}, **values.get("texts", {})}
    links, numbers = values.get("links", {}), count(1)
    say = partial(pieces, values=values, links=links)

    def caption(heading: str, code: str) -> str:
        return marked(phrases["table"].format(number=next(numbers), heading=heading), detail_mark(values, code))

    headings = [key for key in SECTIONS if key not in values.get("omitted", ())]
    heads = {key: f"{place} {labels[key]}" for place, key in enumerate(headings, start=1)}
    return {
        "sheet": {"code": layout["code"], "title": layout["title"]},
        "labels": labels,
        "heads": heads,
        "mark": values.get("mark", ""),
        "unfinished": values.get("unfinished", ""),
        "lead": say(texts["lead"]),
        "asked": say(texts["requests"]),
        "tables": [
            _shown(table, links) | {"caption": caption(table["heading"], "requests"), "division": division}
            for table, division in zip(values.get("tables", ()), wording["divisions"], strict=False)
        ],
        "remark": marked(values.get("remark", ""), detail_mark(values, "requests")),
        "sections": [(key, heads[key], say(texts[key])) for key in PLAIN if key in heads],
        "survey_note": survey_coverage.note(values.get(survey_coverage.KEY)),
        "reviewed": say(texts["reviews"] if values.get("reviews") else _no_reviews(values, phrases)),
        "reviews": [
            {
                "caption": caption(
                    phrases["review_table"].format(kind=table["kind"], count=len(table["rows"])), "reviews"
                ),
                "rows": [row | {"url": _named(links.get("reviews", ""), row["name"])} for row in table["rows"]],
            }
            for table in values.get("reviews") or ()
        ],
        "left_out": left_out.sentence(values.get(left_out.KEY, ())),
        "leaks": say(texts["leaks"]),
        "incidents": _incidents(values, caption, say(_no_incidents(values, phrases))),
        "legend": legend(values),
        "note": values.get("note", ""),
        "anchor": values.get("anchor", ""),
        "explains_anchor": values.get("explains_anchor"),
    }


def legend(values: Mapping[str, Any]) -> list[str]:
    """What the marks of a report mean; nothing where it has none."""
    lines = []
    source = values.get("carried_over_source")
    if values.get("is_plain"):
        lines += [f"数の出典：{source}"] if source else []
    elif values.get("carried_over"):
        source = f"（出典：{source}）" if source else ""
        lines.append(f"「{CARRIED_OVER}」は、台帳の移行前に集計した数を引き継いだものである{source}。")
    if values.get("provisional"):
        lines.append(f"「{PROVISIONAL}」は、台帳の登録が完了しておらず、登録済みの分だけを数えたものである。")
    return lines


def _no_reviews(values: Mapping[str, Any], phrases: Mapping[str, str]) -> str:
    if number := values.get("carried_over", {}).get("reviews"):
        return _CARRIED_REVIEWS.format(count=figure_words(number, "件", printed_mark(values, "reviews")))
    mark = mark_in(values, "reviews")
    if mark == CARRIED_OVER:
        return marked(phrases["no_reviews"], printed_mark(values, "reviews"))
    return phrases["unknown_reviews" if mark or values.get("reviews") is None else "no_reviews"]


def _no_incidents(values: Mapping[str, Any], phrases: Mapping[str, str]) -> str:
    number = values.get("carried_over", {}).get("incidents")
    if number is None:
        return phrases["unknown_incidents"]
    return _CARRIED_INCIDENTS.format(count=figure_words(number, "件", printed_mark(values, "incidents")))


def _shown(table: Mapping[str, Any], links: Mapping[str, str]) -> dict[str, Any]:
    """A table with the address of each figure; none on paper."""
    counted = links.get("counted", "")

    def line(one: Mapping[str, Any]) -> dict[str, Any]:
        return {
            "label": one["label"],
            "cells": [(number, counted and f"{counted}{code}") for number, code in one["cells"]],
        }

    parts = [{"heading": part["heading"], "lines": [line(one) for one in part["lines"]]} for part in table["parts"]]
    return {**table, "parts": parts, "total": line(table["total"])}


def _named(url: str, name: str) -> str:
    return f"{url}&{urlencode({'q': name})}" if url else ""


def _incidents(values: Mapping[str, Any], caption: Any, unknown: Sequence[Any]) -> dict[str, Any]:
    """The context of 表6, under its number in this report."""
    told = values.get("incidents")
    if "incident_layout" not in values or told is None or (not told["rows"] and mark_in(values, "incidents")):
        return {"lead": "".join(piece.text for piece in unknown), "tables": []}
    found = yearly_table.context({**told, **values.get("paging", {})}, values["incident_layout"])
    return {**found, "caption": caption(_NUMBER.sub("", found["caption"]).strip(), "incidents")}


def _unfinished(report: AnnualReport, today: date) -> str:
    """What a paper says first that is made before its year is over: its sentences speak of March 31."""
    if fiscal_year.last_day(report.fiscal_year) < today:
        return ""
    label = fiscal_year.label(report.fiscal_year)
    return f"（{label}の途中のものである。数は、{format_date(today)}現在の登録による。）"


def _cautions(report: AnnualReport, today: date) -> dict[str, str]:
    """What a file says of itself while it is not the issued report."""
    is_draft = report.issued_on is None and report.fiscal_year > _LAST_ON_PAPER
    return {"mark": "下書き" if is_draft else "", "unfinished": _unfinished(report, today)}


def unpaged(report: AnnualReport, today: date) -> SafeString:
    """The report for a file whose reader makes the pages, so with every cause in words."""
    return fragment(report, values(report), paging={"in_full": True}, **_cautions(report, today))


def fragment(report: AnnualReport, told: Mapping[str, Any], **more: Any) -> SafeString:
    """`told` (see `values`) as HTML; `links` make the figures of a screen, `paging` the pages of 表6."""
    layouts = wording_of(report)
    given = {**told, "incident_layout": layouts[yearly_table.CODE], **more}
    return sheets.render_fragment(sheets.get(CODE), given, layouts[CODE])


def printed(report: AnnualReport, today: date, allow_missing: bool, told: Mapping[str, Any] | None = None) -> bytes:
    """The report as PDF, saying `told` (None: its `values`); an issued one gives the same on every day.

    Raises MissingGlyphs unless `allow_missing`.
    """
    told, title = told or values(report), str(report)
    more = {key: (report.printed or {}).get(key, "") for key in ("anchor", "explains_anchor")} | _cautions(
        report, today
    )

    def paged(paging: Mapping[str, Any]) -> list[str]:
        return output.checked([fragment(report, told, paging=paging, **more)], allow_missing=allow_missing)

    return pdf.render(yearly_table.flowed(paged), title=title)


def register_annual_report() -> None:
    """Called once, while the application starts."""
    register(
        Sheet(
            code=CODE,
            title="個人情報保護制度の運用状況",
            template=TEMPLATE,
            queryset=AnnualReport.objects.order_by("fiscal_year").all,
            values=values,
            context=context,
            form_date=lambda report: fiscal_year.last_day(report.fiscal_year),
            label=str,
            bound=printed,
        )
    )
    issued_pdfs.register(CODE, issued_on=lambda report: report.issued_on)
