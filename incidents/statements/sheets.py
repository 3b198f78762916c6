"""事故の書類の様式: press release, council report, notice to persons, 速報 and 確報 (domain §6.6, §6.9, §3.5).

print_sheet codes `press-release`, `incident-report`, `incident-notice`, `leak-report`. Headings and set words come from
the layouts; which layout it is follows from the day on the paper. What is typed in a section is what prints.
"""

from collections.abc import Iterable, Mapping
from dataclasses import replace
from itertools import takewhile
from operator import attrgetter
from typing import Any

from django.db.models import QuerySet

from incidents.models import LEAK_REPORTS, Statement, StatementKind, StatementSection, Style
from incidents.models.statements import CHANGES, OWN_WORDS
from incidents.statements.joint_sections import CASE, layout_key
from incidents.statements.measure_notes import NOTE
from incidents.timeline import printed_rows
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files import issued_pdfs
from nerima_core.printing.letterhead import NO_SEAL, Letterhead
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import TypesetBlock, typeset_blocks
from nerima_core.printing.sheets import Sheet, register

TEMPLATE = "incidents/_sheet_statement.html"
LEAK_REPORT, LEAK_FAMILY = "leak-report", "leak-report-"
NUMBERS = {"half": "1234567890", "full": "１２３４５６７８９", "kanji": "一二三四五六七八九"}


def values(statement: Statement, sections: Iterable[StatementSection] | None = None) -> Mapping[str, Any]:
    """mark (下書き, 取りやめ, none of what went out), day, title, number, receipt_number, seal, issuers [line] and

    sections [{key, heading, style, text}] in their order. `sections`: unsaved ones, for a preview.
    """
    return {
        "mark": "" if statement.status == PaperStatus.ISSUED else statement.get_status_display(),
        "day": statement.paper_day,
        "title": statement.title,
        "number": statement.number,
        "receipt_number": statement.receipt_number,
        "seal": statement.seal,
        "is_dense": statement.has_particulars,
        "issuers": [line for line in statement.issuer.split("／") if line],
        "sections": [
            {"key": row.key, "heading": row.heading, "style": row.style, "text": row.printed_text}
            for row in (statement.sections.all() if sections is None else sections)
            if not row.is_removed and (statement.status != PaperStatus.DRAFT or not row.is_left_out)
        ],
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context (keys of `values`: see above).

    A section without a text is left out, unless the layout `keeps_empty`: items that the law numbers keep their place.
    """
    wording = layout["wording"]
    phrases, day = wording["phrases"], values.get("day")
    dated = format_date(day, wording["date"]) if day else ""
    given = [one for one in values.get("sections", ()) if one["text"].strip() or wording["keeps_empty"]]
    if wording.get("omits_no_remarks"):
        given = [
            section for section in given if section["key"] != "other" or section["text"].strip() not in ("", "なし")
        ]
    heads = [one for one in given if one["style"] == Style.HEAD]
    top = phrases["top"].replace("{date}", dated)
    found = {
        "sheet": {"code": layout["code"], "title": layout["title"], "form_label": layout["form_label"]},
        "mark": values.get("mark", ""),
        "arrangement": wording["arrangement"],
        "is_dense": values.get("is_dense", False),
        "top": top,
        "dated": "" if "{date}" in phrases["top"] else dated,
        "addressees": [line for one in heads if not one["heading"] for line in one["text"].splitlines()],
        "issuers": values.get("issuers", ()) if wording["shows_issuer"] else (),
        "title": values.get("title", ""),
        "heads": [(one["heading"], one["text"]) for one in heads if one["heading"]],
        "sections": _sections([one for one in given if one["style"] != Style.HEAD], wording),
        "is_ruled": wording["arrangement"] == "release",
        "has_days": wording["rows"] == "day_lines",
        "end": phrases["end"],
        "anchor": values.get("anchor", ""),
    }
    return found | _as_letter(found, values) if wording.get("letterhead") else found


def _as_letter(plain: Mapping[str, Any], values: Mapping[str, Any]) -> dict[str, Any]:
    """With the letterhead: the leading sections without a heading stand before 記, and the contact at the end."""
    contact = next((one["text"] for one in values.get("sections", ()) if one["key"] == "contact"), "")
    sections = [one for one in plain["sections"] if one["key"] != "contact"]
    leads = list(takewhile(lambda one: not one["heading"], sections))
    receipt = values.get("receipt_number")
    head = Letterhead(
        number=values.get("number", ""),
        day=plain["dated"],
        to_postcode="",
        to_address="",
        to_name="\n".join(plain["addressees"]),
        issuer="　".join(plain["issuers"]),
        seal=values.get("seal") or NO_SEAL,
        contact="\n".join(filter(None, [contact, f"受付番号　{receipt}" if receipt else ""])),
    )
    items = [one | {"pieces": [_flush(piece) for piece in one["pieces"]]} for one in sections[len(leads) :]]
    return {"head": head, "leads": [one for one in leads if one["pieces"]], "sections": items}


def _flush(piece: TypesetBlock) -> TypesetBlock:
    """Below 記 sentences and bare words alternate, and all begin at one edge."""
    return replace(piece, kind="line") if piece.kind == "prose" else piece


def _sections(given: Iterable[Mapping[str, str]], wording: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Heading with its number, and the text as rows or as paragraphs."""
    numbers, found, count = NUMBERS.get(wording["numbering"], ""), [], 0
    unnumbered = {spec["key"] for spec in wording["sections"] if not spec.get("number", True)} | {CHANGES, OWN_WORDS}
    for one in given:
        heading = one["heading"]
        if heading and layout_key(one["key"]) != CASE:
            is_counted = bool(numbers) and one["key"] not in unnumbered
            count += is_counted
            number = numbers[count - 1] if is_counted and count <= len(numbers) else ""
            heading = wording["phrases"]["heading"].replace("{number}", number).replace("{heading}", heading).strip()
        is_table = one["style"] == Style.TIMELINE
        found.append(
            {
                "key": one["key"],
                "heading": heading,
                "rows": printed_rows.read(one["text"]) if is_table else [],
                "pieces": [] if is_table else [_as_sentence(piece) for piece in typeset_blocks(clean(one["text"]))],
            }
        )
    return found


def _as_sentence(piece: TypesetBlock) -> TypesetBlock:
    """A short sentence of a sheet is indented as a long one is."""
    text = NOTE.sub("", "".join(run.text for run in piece.runs))
    is_sentence = piece.kind == "line" and text.endswith("。")
    return replace(piece, kind="prose") if is_sentence else piece


def rows_of(*kinds: StatementKind) -> QuerySet[Statement]:
    """The statements of some kinds that were neither dropped nor destroyed, with their sections."""
    rows = Statement.objects.standing().with_disposal().filter(kind__in=kinds, is_destroyed=False)
    return rows.select_related("incident", "key").prefetch_related("sections").order_by("pk")


def register_statements() -> None:
    """Called once, while the application starts."""
    for kind in (StatementKind.PRESS_RELEASE, StatementKind.COUNCIL_REPORT, StatementKind.NOTICE):
        register(_sheet(kind.value, str(kind.label), kind))
    leak = _sheet(LEAK_REPORT, "漏えい等報告", *LEAK_REPORTS)
    register(replace(leak, family=LEAK_FAMILY, layout_code=lambda statement: statement.kind))
    for code in {code_of(Statement(kind=kind)) for kind in StatementKind.values}:
        issued_pdfs.register_stored(code, file=lambda statement: statement.file)


def _sheet(code: str, title: str, *kinds: StatementKind) -> Sheet:
    return Sheet(
        code=code,
        title=title,
        template=TEMPLATE,
        queryset=lambda: rows_of(*kinds),
        values=values,
        context=context,
        form_date=lambda statement: statement.paper_day,
        label=attrgetter("title"),
        part_labels={"law": "根拠となる法令の条項", "harm": "漏えい、滅失または毀損の文"},
    )


def code_of(statement: Statement) -> str:
    """The sheet on which a statement is printed."""
    return LEAK_REPORT if statement.kind in LEAK_REPORTS else statement.kind
