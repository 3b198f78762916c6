"""資料の様式の版: what the layouts offer to a ward on a day, and what they say about a paper's sections."""

import re
from collections.abc import Iterable, Mapping
from datetime import date
from typing import Any

from django.db.models import F

from nerima_core.common import municipality
from nerima_core.organization.models import Ward
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.paste_cleanup import clean
from registry.records.models import Checklist, Proposal, Side
from registry.records.papers.sheets import PAPER_FAMILY
from registry.records.sheets.regimes import is_under_act

Wording = Mapping[str, Any]
_REPEALED = re.compile(r"(?:^|。)[^旧。\n]*個人情報保護条例", re.MULTILINE)
EMPTY_ITEM = re.compile(r"[（(][1１][)）]\s*")
_EMPTY_LIST = re.compile(rf"^{EMPTY_ITEM.pattern}(?:^[【＜〔]|\Z)", re.MULTILINE)


def offered(day: date) -> list[SheetLayout]:
    """The kinds of papers that this ward writes on `day`, in the order of their titles' codes; two queries."""
    ward = Ward.objects.first()
    rows = SheetLayout.objects.as_of(day).filter(code__startswith=PAPER_FAMILY).order_by("code")
    return [row for row in rows if ward is None or row.wording.get("ward", ward.name) == ward.name]


def sections_of(wording: Wording, part: str) -> list[Mapping[str, Any]]:
    """The sections that play a part: "measures" or "attachments"."""
    return [section for section in wording["sections"] if section.get("part") == part]


def checklists_of(wording: Wording) -> list[str]:
    """The codes of the checklists that the sections point to."""
    return [code for section in wording["sections"] for code in section.get("checklists", [])]


def with_headings(wording: Wording, checklists: Iterable[Checklist]) -> list[tuple[Checklist, str]]:
    """Each checklist with the heading of the section that points to it."""
    headings = {code: section["heading"] for section in wording["sections"] for code in section.get("checklists", [])}
    return [(one, headings.get(one.layout_code, str(one))) for one in checklists]


def headings_of(codes: Iterable[str]) -> dict[tuple[str, str], str]:
    """(code of the layout, key of the section) → heading on one line, in any version of the layouts; one query."""
    return {
        (layout.code, section["key"]): (section["heading"] or "本文").replace("\n", "")
        for layout in SheetLayout.objects.filter(code__in=set(codes)).order_by(F("valid_from").asc(nulls_first=True))
        for section in layout.wording["sections"]
    }


def first_texts(wording: Wording, proposal: Proposal) -> dict[str, str]:
    """What a new paper says before anybody writes: the layout's usual words, and what the file knows."""
    return {section["key"]: _first_text(section, proposal) for section in wording["sections"]}


def with_current_defaults(texts: Mapping[str, str], earlier: Wording, current: Wording) -> dict[str, str]:
    """The texts of an earlier paper for the sections of `current`, with set phrases in their current wording.

    A copy would otherwise go on citing the law of its original.
    """
    before = {section["key"]: section.get("default", "") for section in earlier["sections"]}
    found = {}
    for section in current["sections"]:
        if (key := section["key"]) in texts:
            old, new = before.get(key, "").split("\n"), section.get("default", "").split("\n")
            reworded = dict(zip(old, new, strict=True)) if len(old) == len(new) and all([*old, *new]) else {}
            found[key] = "\n".join(reworded.get(line, line) for line in texts[key].split("\n"))
    return found


def citing_repealed(layout: SheetLayout, texts: Mapping[str, str]) -> list[str]:
    """The headings under which a paper of the Act's time cites the ordinance as if it still held."""
    if layout.valid_from is None or not is_under_act(layout.valid_from):
        return []
    sections = [one for one in layout.wording["sections"] if _REPEALED.search(texts.get(one["key"], ""))]
    return [one["heading"].replace("\n", "") or "本文" for one in sections]


def unfinished(wording: Wording, texts: Mapping[str, str]) -> list[str]:
    """The keys of the sections still to be written: empty, as the layout began them, or with an empty list."""
    return [
        section["key"]
        for section in wording["sections"]
        if not section.get("optional") and _is_unfinished(section, texts.get(section["key"], ""))
    ]


def has_empty_list(text: str) -> bool:
    """Return whether a list is still only the number (1) that the layout began it with."""
    return bool(_EMPTY_LIST.search(text))


def measure_side(section: Mapping[str, Any], group: str) -> str:
    """Which side a measure binds: as its heading says, else as its section does; the ward's own when neither says."""
    if group:
        ours = {"区", municipality.last_read().kind}
        return Side.WARD if ours & set(group.strip("【】＜＞〔〕")[:3]) else Side.PARTNER
    return Side.PARTNER if "受託" in section["heading"] or "相手" in section["heading"] else Side.WARD


def _first_text(section: Mapping[str, Any], proposal: Proposal) -> str:
    department = proposal.department
    known = {
        "title": proposal.title,
        "department": department.full_name.replace(" ", "\u3000"),
        "department-name": department.name,
        "department-charge": f"（担当部課：{department.full_name.replace(' ', '')}）",
    }
    return known.get(section.get("fill", ""), section.get("default") or section.get("starter") or "")


def _is_unfinished(section: Mapping[str, Any], text: str) -> bool:
    return not text.strip() or text == clean(section.get("starter", "")) or has_empty_list(text)
