"""Finds the meeting papers (資料) appended after the utterances of imported minutes, by their items' titles."""

import re

from councils.minutes.importing.agenda import item_named, marker_of
from councils.minutes.importing.datatypes import ImportIssue, Lines, PaperText, ParsedAgendaItem, Severity, fold, is_cut

_DATE_LINE = re.compile(r"(?:(?:平成|令和)(?:\d+|元)|\d{4})年\d+月\d+日")
_STAMP = re.compile(r"[【(\[]?資料(\d+)(?:[-‐−ー](\d+))?[】)\]]?")
_CLOSING = re.compile(
    r"[(―-]?(?:以上|了)[)―。-]?|(?:会議録|議事録)?署名.{0,20}|上記.*(?:相違ない|署名).*|.*相違ない.*署名.*|[【(]?お?問い?合わ?せ先?.{0,40}"
)
_ABOVE = 4  # How many lines above its title a paper's date may be.


def is_closing(line: str) -> bool:
    """Return whether the line ends the minutes: "end" (以上), a signature or contact details."""
    return bool(_CLOSING.fullmatch(fold(line)))


def first_paper_line(lines: list[str], items: list[ParsedAgendaItem], *, after: int) -> int:
    """Return the index of the line at which the utterances end, or `len(lines)`.

    That is the first date, paper number, paper title or closing line after the index `after`. A line that continues a
    sentence does not count, nor does a date or paper number after which the minutes go on.
    """
    titles = {fold(item.title) for item in items if item.papers}
    for at in range(after + 1, len(lines)):
        before, line = lines[at - 1], fold(lines[at])
        following = fold(lines[at + 1]) if at + 1 < len(lines) else ""
        if before.endswith(("、", "は")) or (is_cut(before) and not is_closing(line)):
            continue
        if _CLOSING.fullmatch(line) or {line, line + following} & titles:
            return at
        # A summary can also have a date or paper number on its own line, but then another item follows.
        if (_DATE_LINE.fullmatch(line) or _STAMP.fullmatch(line)) and not _goes_on(lines[at - 1 :], items):
            return at
    return len(lines)


def _goes_on(lines: list[str], items: list[ParsedAgendaItem]) -> bool:
    titles = {fold(item.title) for item in items}
    if any(fold(line) in titles for line in lines[1 : 3 + _ABOVE]):
        return False
    return "次回" in lines[0] or any(marker_of(line) and item_named(line, items) for line in lines[:200])


def read_papers(lines: Lines, items: list[ParsedAgendaItem], doubts: list[ImportIssue]) -> list[PaperText]:
    """Split the lines after the utterances into meeting papers, finding each by its agenda item's title.

    A paper's date and senders precede its title; its number stamp may be anywhere.
    """
    keys = [fold(line) for _, line in lines]
    titles: dict[int, tuple[int, ParsedAgendaItem]] = {}  # index of the title → (index where the body begins, item)
    for item in items:
        found = _title_at(keys, fold(item.title), titles)
        if found is not None:
            titles[found[0]] = (found[1], item)
        elif item.paper:
            doubts.append(ImportIssue(item.line, item.title, f"資料{item.paper}の本文は、このファイルにありません。"))
    starts, floor = [], 0
    for at in sorted(titles):
        dates = [place for place in range(max(floor, at - _ABOVE), at) if _DATE_LINE.fullmatch(keys[place])]
        first = dates[-1] if dates else at
        starts.append((first - (first > floor and _is_stamp_of(keys[first - 1], titles[at][1])), at))
        floor = titles[at][0]
    ends = [*(first for first, _ in starts), len(lines)]
    question = "どの議題の資料か分かりません。取り込みません。資料の標題は、議題と同じにしてください。"
    doubts += [ImportIssue(number, line, question, Severity.OPEN) for number, line in lines[: ends[0]]]
    papers = []
    for (first, at), end in zip(starts, ends[1:], strict=True):
        begins, item = titles[at]
        _assign_paper_number(item, items, keys[first:end], lines[at][0], doubts)
        head, body = (
            [line for _, line in part if not _is_stamp_of(fold(line), item)]
            for part in (lines[first:at], lines[begins:end])
        )
        doubts += [
            ImportIssue(number, line, f"資料{item.paper}の本文の続きとして読みました。", Severity.RISKY)
            for number, line in lines[begins:end]
            if _STAMP.fullmatch(fold(line)) and line in body
        ]
        papers.append(PaperText(lines[first][0], item, head[0] if head else "", head[1:], item.title, body))
    return papers


def _assign_paper_number(
    item: ParsedAgendaItem, items: list[ParsedAgendaItem], keys: list[str], line: int, doubts: list[ImportIssue]
) -> None:
    """Assign a paper number (資料番号) to an agenda item that has none: the number on its paper, or the
    next free one.
    """
    if item.papers:
        return
    used = {paper for other in items for paper in other.papers}
    stamps = [(int(found[1]), int(found[2] or 0)) for key in keys if (found := _STAMP.fullmatch(key))]
    free = (max((number for number, _ in used), default=0) + 1, 0)
    item.papers = [next((stamp for stamp in stamps if stamp not in used), free)]
    doubts.append(ImportIssue(line, item.title, f"議事に資料番号がありません。資料{item.paper}として取り込みます。"))


def _is_stamp_of(key: str, item: ParsedAgendaItem) -> bool:
    found = _STAMP.fullmatch(key)
    return found is not None and (int(found[1]), int(found[2] or 0)) in item.papers[:1]


def _title_at(keys: list[str], title: str, taken: dict[int, tuple[int, ParsedAgendaItem]]) -> tuple[int, int] | None:
    """Return the (start, end) slice of the normalized lines `keys` that spells `title`, or None.

    The title may span two lines, and must not start at an index in `taken`.
    """
    for at, key in enumerate(keys):
        if at not in taken and title.startswith(key):
            for end in (at + 1, at + 2):
                if "".join(keys[at:end]) == title:
                    return at, end
    return None
