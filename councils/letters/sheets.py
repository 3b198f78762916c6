"""Printing of the consultation letter (諮問書) and the opinion (答申書).

Their print_sheet codes are `council-consultation` and `council-opinion`.
"""

import re
from collections.abc import Mapping

from django.db.models import Q
from django.urls import reverse

from councils.agenda.agenda import fullwidth
from councils.letters.letter_texts import SECTIONS
from councils.letters.queries import DECISIONS
from councils.models import CouncilLetter, LetterKind
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.files.gate.services import outgoing_content
from nerima_core.files.services import content_of
from nerima_core.printing import output
from nerima_core.printing.letterhead import NO_SEAL, SEAL
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.typesetting import typeset_blocks
from nerima_core.printing.sheets import Issued, Layout, Sheet, Values, register

_PLACEHOLDERS = {"addressee": "宛名", "title": "件名", "consultation": "諮問番号", "citation": "諮問書の日付と文書番号"}
# A board addressed without naming its chair takes the honorific for organizations (御中) instead of 様.
_BOARD_AS_PERSON = re.compile(r"((?:委員会|議会|審査会)\s*)様\Z")
# A layout that was stored before these sections existed lacks them.
_LATER_HEADINGS = {"opinion": "付帯意見"}
_PART_LABELS = {
    "subject": "件名",
    "notes": "記書きの見出し",
    "cited_lead": "本文（諮問書があるとき）",
    "approved": "結論の初期値（原案どおり承認）",
    "by_majority": "結論の初期値（賛成多数で承認）",
    "conditional": "結論の初期値（条件付承認）",
    "rejected": "結論の初期値（不承認）",
}


def values(letter: CouncilLetter) -> Values:
    """Return the values to print on a council letter.

    A letter uploaded as a PDF gets only a cover page, which links the approver to that PDF.
    """
    shared: dict[str, object] = {
        "mark": "" if letter.status == PaperStatus.ISSUED else letter.get_status_display(),
        "number": letter.document_number,
        "day": format_date(letter.paper_day),
        "title": letter.title,
        "consultation": f"諮問第{fullwidth(letter.consultation_number)}号",
        "correction_note": letter.correction_note,
    }
    if letter.upload is not None:
        return shared | {
            "upload_name": letter.upload.name,
            "upload_url": reverse("download_file", args=[letter.upload_id]),
        }
    texts = {name: getattr(letter, name) for name in ("addressee", "sender", "citation", *SECTIONS[letter.kind])}
    return shared | texts | {"seal": SEAL if letter.has_seal else NO_SEAL}


def context(values: Values, layout: Layout, baseline: object = None) -> dict[str, object]:
    phrases = layout["wording"]["phrases"]
    places = {name: values.get(name, "") for name in _PLACEHOLDERS}
    # Format both variants, so that the layout editor detects a wrong placeholder in either.
    lead = phrases["lead"].format(**places)
    cited_lead = phrases.get("cited_lead", "").format(**places)
    if places["citation"] and cited_lead:
        lead = cited_lead
    headings = _LATER_HEADINGS | layout["wording"]["headings"]
    filled = [name for name in _sections_of(layout) if values.get(name, "").strip()]
    return {
        **values,
        "sheet": layout,
        "head": {
            "number": values.get("number", ""),
            "day": values.get("day", ""),
            "to_name": _BOARD_AS_PERSON.sub(r"\1御中", phrases["to"].format(**places)),
            "issuer": values.get("sender", ""),
            "seal": values.get("seal", ""),
        },
        "subject": phrases["subject"].format(**places),
        "lead": lead,
        "notes": phrases["notes"],
        "sections": [
            {
                "heading": f"{fullwidth(number)}　{headings[name]}",
                "pieces": typeset_blocks(clean(values[name])),
            }
            for number, name in enumerate(filled, 1)
        ],
    }


def stored_pdf(letter: CouncilLetter, allow_missing: bool = False) -> bytes | None:
    """Return the letter's uploaded or issued PDF, or None if it has neither.

    An uploaded PDF goes through the check for outgoing files.
    """
    if letter.upload is not None:
        return outgoing_content(letter.upload)
    if letter.file is not None:
        return content_of(letter.file)
    return None


def _sections_of(layout: Layout) -> tuple[str, ...]:
    return SECTIONS[layout["code"].removeprefix("council-")]


def _placeholders(layout: Layout) -> Mapping[str, str]:
    if "cited_lead" in layout["wording"]["phrases"]:
        return _PLACEHOLDERS
    return {name: label for name, label in _PLACEHOLDERS.items() if name != "citation"}


def _layout_part_error(layout: Layout, path: tuple[str, ...], text: str) -> str:
    if path[-1] in DECISIONS:
        return "結論の初期値には、差込み項目を使えません。かっこを削除して、文字をそのまま入力してください。"
    return ""


def _sample(layout: Layout) -> Values:
    texts = dict.fromkeys(_sections_of(layout), "（見本の文）")
    return texts | {
        "number": "見本第2号",
        "day": "令和○年○月○日",
        "addressee": "（見本の宛名）",
        "sender": "（見本の発信者）",
        "seal": NO_SEAL,
        "title": "見本の指針の改定について",
        "consultation": "諮問第１号",
        "citation": "令和○年○月○日付け見本第1号",
        "conclusion": layout["wording"]["phrases"].get("conditional", ""),
    }


def register_letters() -> None:
    for kind in LetterKind:
        sheet = Sheet(
            code=f"council-{kind}",
            title=f"審議会の{kind.label}",
            template="councils/_sheet_letter.html",
            queryset=CouncilLetter.objects.standing().filter(kind=kind).select_related("upload").all,
            values=values,
            context=context,
            form_date=lambda letter: letter.paper_day,
            label=str,
            issued=Issued(CouncilLetter, Q(status=PaperStatus.ISSUED)),
            sample=_sample,
            placeholders=_placeholders,
            part_fault=_layout_part_error,
            part_labels=_PART_LABELS,
        )
        register(sheet)
        output.register_issued_pdf_source(sheet.code, stored_pdf)
