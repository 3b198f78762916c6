"""Converts the text and inline elements of an HTML block to one Word paragraph."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from nerima_core.printing.word.blocks import LINE_HEIGHT, Font, Paragraph, Run
from nerima_core.printing.word.cascade import Node

_LEVELS = {"h1": 1, "h2": 2, "h3": 3}
_BLANKS = re.compile(r"[ \t\r\n]+")
_SOFT = "\r"  # stands for collapsible HTML whitespace, which is dropped at line ends and next to other whitespace
_GAP = "　"


def font_of(node: Node) -> Font:
    weight = node.get("font-weight")
    return Font(
        size=round(node.size * 2) / 2,  # Word counts half points
        is_bold=weight == "bold" or (weight.isdecimal() and int(weight) >= 600),
        is_underlined="underline" in node.get("text-decoration"),
        is_gothic="Gothic" in node.get("font-family").split(",")[0],
        spacing=node.length("letter-spacing"),
    )


def paragraph_of(block: Node, content: Sequence[Node | str]) -> Paragraph:
    """Build a Word paragraph from the inline `content` of `block`.

    It has no runs if the content is only whitespace that HTML collapses.
    """
    line_height = block.get("line-height")
    paragraph = Paragraph(
        font=font_of(block),
        level=_LEVELS.get(block.tag, 0),
        align=block.get("justify-content").removeprefix("flex-") or block.get("text-align"),
        first_line=block.length("text-indent"),
        line_height=float(line_height) if re.fullmatch(r"[\d.]+", line_height) else LINE_HEIGHT,
    )
    paragraph.runs = _tidied([run for one in content for run in _runs(one, block, paragraph)])
    return paragraph


def _runs(content: Node | str, parent: Node, paragraph: Paragraph) -> Iterator[Run]:
    font = font_of(parent)
    if isinstance(content, str):
        keeps_blanks = parent.get("white-space").startswith("pre")
        yield Run(content if keeps_blanks else _BLANKS.sub(_SOFT, content), font)
        return
    if content.tag == "br":
        yield Run("\n", font)
        return
    runs = [run for one in content.children for run in _runs(one, content, paragraph)]
    if content.length("margin-left") > 0:
        yield Run(_GAP, font)
    if content.border("top"):  # the box for a seal, with room to stamp it
        paragraph.before = paragraph.after = content.length("padding-top")
        yield Run(content.text.strip(), replace(font_of(content), is_boxed=True))
    elif width := content.length("width"):  # a label in a column of its own
        paragraph.tab = width
        yield from (*runs, Run("\t", font))
    else:
        yield from runs
    if content.length("margin-right") > 0:
        yield Run(_GAP, font)


def _tidied(runs: list[Run]) -> list[Run]:
    """Merge adjacent runs that have the same font, and collapse HTML whitespace to single spaces or drop it."""
    tidied: list[Run] = []
    is_pending, last = False, "\n"
    for run in runs:
        for at, words in enumerate(run.text.split(_SOFT)):
            is_pending = is_pending or at > 0
            if not words:
                continue
            if is_pending and not last.isspace() and not words[0].isspace():
                tidied[-1].text += " "
            if tidied and tidied[-1].font == run.font:
                tidied[-1].text += words
            else:
                tidied.append(Run(words, run.font))
            is_pending, last = False, words[-1]
    return tidied
