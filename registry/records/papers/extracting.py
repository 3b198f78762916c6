"""文からの読取り: the protective measures and the attachments that a paper's text names."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from nerima_core.printing.prose.parser import BlockKind, figure_names, read, words
from registry.records.models import Side
from registry.records.papers.layouts import measure_side


@dataclass(frozen=True)
class FoundAttachment:
    """添付 as the text has it: its name, whether below 「…と同一のため省略する」, whether as a figure in the text."""

    name: str
    is_omitted: bool
    in_text: bool = False


# A sentence that only leads to the measures.
_LEAD = re.compile(r"(?:つぎ|次)の.{0,12}(?:措置を講|とおり).{0,8}$|別紙.*のとおり。?$")
_ONLY_A_MARK = re.compile(r"[（(][0-9０-９]+[)）]|[⑴-⒇①-⑳・]")
_OMITTED = re.compile(r"同一のため.{0,6}省略")


def partner_measures(section: Mapping[str, Any], text: str) -> list[str]:
    """The measures of one section that bind the partner: its numbered items, or its sentences where it has none."""
    found = []
    group = ""
    for block in read(text):
        line = words(text, block.span)
        if block.kind is BlockKind.GROUP:
            group = line
        elif block.kind not in (BlockKind.GAP, BlockKind.FIGURE) and not (
            _LEAD.search(line) or _ONLY_A_MARK.fullmatch(line)
        ):
            wording = line[block.marker :].strip() if block.kind is BlockKind.ITEM else line
            if wording and measure_side(section, group) == Side.PARTNER:
                found.append(wording)
    return found


def attachments(text: str) -> list[FoundAttachment]:
    """The attachments of a section: a line each, with or without 「・」; remarks (※) are none."""
    found: dict[str, FoundAttachment] = {}
    omitted = False
    for block in read(text):
        line = words(text, block.span)
        omitted = omitted or bool(_OMITTED.search(line))
        name = line[block.marker :].strip() if block.kind is BlockKind.ITEM else line.strip()
        if name and block.kind is not BlockKind.FIGURE and not line.startswith("※"):
            found.setdefault(name[:200], FoundAttachment(name[:200], omitted))
    return list(found.values())


def figures(texts: Iterable[str]) -> list[FoundAttachment]:
    """The pictures that stand in the sections' texts."""
    return [FoundAttachment(name, False, in_text=True) for name in figure_names("\n".join(texts))]
