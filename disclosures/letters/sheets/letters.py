"""通知書等の様式: every letter about a request, and the page with its addressee for a window envelope.

print_sheet codes `letter` and `address-page`. A letter prints from its own words alone; a layout only says what a new
one is made of. Who opens one is written down: a page does it before it prints, the command is told by `complete`.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.db.models import QuerySet

from disclosures.letters import drafting, execution_terms, guidance, layout_blanks, placeholder_scopes
from disclosures.letters.services.encrypted_texts import open_letter
from disclosures.letters.services.issuance import SHEET
from disclosures.letters.subjects import ABOUT
from disclosures.letters.visit_days import postponement_note
from disclosures.models import Letter
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files import issued_pdfs
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import typeset_blocks
from nerima_core.printing.sheets import Sheet, register

LETTER, ADDRESS = SHEET, "address-page"
_COPY = "copy"  # that a 裁決書 is a 謄本 stands beside the seal that attests it
_PART_LABELS = {
    "appeal": "教示", "execution": "開示の実施", "application": "開示の実施の申出", "contact": "問合せ先",
    "assembly_rule": "議会の通知書の根拠（条例の名称と条項）",
}  # fmt: skip
_ESSENTIALS = (
    "{appeal}", "審査請求", "訴え", "{reason}", "{withheld}", "{execution}", "{application}", "{apply_by}",
    "{due}", "{extension_days}", "{extension_reason}", "{mass_reason}", "{part_by}", "{rest_by}", "{whole_by}",
    "{information}", "{answer_by}", "{execute_on}", "{transferred_to}", "{ruling}", "{ruling_reason}",
    *execution_terms.ITEMS, "{wish_granted}", "{wish_refused}", "{wish_open}",
)  # fmt: skip


def values(letter: Letter) -> Mapping[str, Any]:
    """The words of a letter that was opened (disclosures.letters.drafting.draft), with `mark`, `number` and `day`."""
    is_issued = letter.status == PaperStatus.ISSUED
    return letter.opened_words | {
        "mark": "" if is_issued else letter.get_status_display(),
        "date_rule": postponement_note(letter, letter.opened_words) if letter.status == PaperStatus.DRAFT else "",
        "number": letter.number,
        "day": format_date(letter.paper_day),
    }


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """The template's context; without words of a letter those of the layout, so that one sees what it says."""
    wording = layout["wording"]
    empty = {
        "form_label": layout["form_label"],
        "title": layout["title"],
        "seal": wording["seal"],
        "lead": wording["lead"],
        "to_name": wording["to"],
        "sections": [{"is_numbered": one.get("number", True), "columns": (), **one} for one in wording["sections"]],
    }
    words = empty | dict(values)
    sections = [section for section in guidance.with_guidance(words) if section["text"].strip()]
    head = None
    if "receipt" in words:  # earlier letters print as they did, without the letterhead
        contact = [one["text"] for one in sections if one["key"] == drafting.CONTACT]
        head = words | {"contact": "\n".join([*contact, f"受付番号　{words['receipt']}"])}
        sections = [one for one in sections if one["key"] != drafting.CONTACT]
    return {
        **words,
        "code": layout["code"],
        "head": head,
        "attestation": "".join(one["text"] for one in sections if one["key"] == _COPY),
        "to_lines": [line for line in words.get("to_address", "").splitlines() if line],
        "sections": _sections(one for one in sections if one["key"] != _COPY),
    }


def _sections(given: Iterable[Mapping[str, Any]]) -> list[dict[str, Any]]:
    """Numbered headings; a text that is a table of the section's columns as their cells, any other as paragraphs."""
    found, number = [], 0
    for one in given:
        number += one["is_numbered"]
        blocks = typeset_blocks(clean(one["text"]))
        is_table = bool(one["columns"]) and all(block.kind == "table" for block in blocks)
        found.append(
            {
                "key": one["key"],
                "is_inline": one.get("is_inline", False),
                "heading": f"{number}　{one['heading']}" if one["is_numbered"] else one["heading"],
                "columns": one["columns"] if is_table else (),
                "rows": [row for block in blocks for row in block.cells] if is_table else [],
                "pieces": [] if is_table else blocks,
            }
        )
    return found


def address_context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: object = None) -> dict[str, Any]:
    """Post code, address and name, and the ward's word on where to fold."""
    return {
        "code": layout["code"],
        "title": layout["title"],
        "fold": layout["wording"]["fold"],
        "to_postcode": values.get("to_postcode", ""),
        "to_lines": [line for line in values.get("to_address", "").splitlines() if line],
        "to_name": values.get("to_name", ""),
        "cover": values.get("cover", "").splitlines(),
    }


def _rows() -> QuerySet[Letter]:
    rows = Letter.objects.exclude(status=PaperStatus.DROPPED)
    return rows.select_related("case__key", *ABOUT).order_by("pk")


def _open_unopened(rows: Sequence[Letter], today: date) -> None:
    """For the command: nobody has opened them yet."""
    for letter in rows:
        if not hasattr(letter, "opened_words"):
            letter.opened_words = open_letter(letter, purpose="PDFの作成", actor=SYSTEM)


def register_letters() -> None:
    """Called once, while the application starts."""
    shared = {
        "queryset": _rows,
        "values": values,
        "form_date": drafting.layout_day,
        "label": str,
        "complete": _open_unopened,
    }
    letter = Sheet(LETTER, "通知書等", "disclosures/_sheet_letter.html", context=context, **shared)
    editing: dict[str, Any] = {
        "sample": drafting.sample,
        "placeholders": placeholder_scopes.placeholders,
        "part_text": layout_blanks.with_names,
        "part_labels": _PART_LABELS,
        "part_fault": partial(placeholder_scopes.placeholder_error, essentials=_ESSENTIALS),
    }
    register(replace(letter, family=drafting.FAMILY, layout_code=drafting.code_of, essentials=_ESSENTIALS, **editing))
    issued_pdfs.register(LETTER, issued_on=lambda row: row.issued_on)
    register(Sheet(ADDRESS, "宛名", "disclosures/_sheet_address.html", context=address_context, **shared))
