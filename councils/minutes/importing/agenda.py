"""Parses the agenda (議事および配布資料) of imported minutes: its blocks, items, presenters and papers."""

import re
from difflib import SequenceMatcher
from typing import NamedTuple

from councils.minutes.importing.datatypes import (
    BULLET,
    NUMBERING,
    Block,
    ImportIssue,
    Lines,
    ParsedAgendaItem,
    Severity,
    fold,
    is_cut,
    is_prose,
)
from councils.minutes.importing.line_roles import LineRole, MinutesLine
from councils.models import BlockKind

HEADING = "見出しとして読みました。発言には含めません。"
SUBTITLE = "上の議題の副題として読みました。議題には含めません。"
_MARKER = re.compile(
    rf"(?P<bullet>{BULLET}\s*)?"
    rf"(?:[【〔＜（(]?(?:議題|議事|議案|案件|日程|(?:報告|審議|協議|諮問)事項|報告)\s*(?:第?\s*\d{{1,2}}\s*号?|[（(]\d{{1,2}}[）)])"
    r"[】〕＞）)]?\s*[.．：:]?|\d{1,2}(?:[.．、)）](?!\d)|\s|$)|[ア-ン][.．\s]"
    rf"|[（(][ア-ン][）)]|(?!第?\d){NUMBERING})\s*"
)
_BLOCK = re.compile(
    r"(?:(?P<report>報告)|(?P<consultation>諮問|審議|付議)|協議|議事|議題|その他)(?:事項|案件)?(?:[（(]\d+件[）)])?"
)
_REPORT = re.compile(rf"{BULLET}?\s*[【〔＜（(]?報告")
_CONSULTATION = re.compile(
    r"[【〔［\[（(]?\s*諮問\s*(?:第\s*(\d{1,6})\s*号|(\d{1,6})\s*号)\s*[】〕］\]）)]?\s*[：:]?\s*"
)
_NUMBER = r"\d{1,3}(?:\s*[-－‐−ー]\s*\d{1,2})?"
_PAPERS = re.compile(
    rf"[（(【〔［\[]?\s*資料\s*(?:No\.?)?\s*(?P<list>{_NUMBER}(?:\s*[、，,・～〜~]\s*(?:資料)?\s*{_NUMBER})*)\s*[）)】〕］\]]?$"
)
_LEADER = "―ー─－-…‥・.．_ \u3000\t"
_UNIT = r"(?:[課室部局所係館会園校]|センター|担当)"
_PRESENTER = re.compile(rf"[（(【]([^（）()【】]+{_UNIT})[）)】]$|(?:^|\t)([^\sぁ-ん]+{_UNIT})$")
_ANY_PRESENTER = re.compile(r"（([^（）]+)）\s*[―ー─－-]{2,}\s*$")
_HANDOUT = re.compile(rf"[【（(]?資料\s*({_NUMBER})[】）)]?\s*[：:]?\s*(.*)")
_ABOUT = re.compile(r"(?:について|の件|に関すること)。?(?:[（(【][^（(【]*[）)】])*$")
_SET_OFF = re.compile(r"([～〜~―—─－-])[^。]*\w[^。]*\1|[（(][^（()）]+について[）)]")
# A symbol or a list number that `_MARKER` does not know, left at the start of a title.
_OTHER_MARKER = re.compile(
    r"[←-⇿①-⒛■-➿\ue000-\uf8ff]|[（(](?:\d{1,2}|[一二三四五六七八九十a-zａ-ｚ])[）)]|\d{1,2}[-－]\d{1,2}\s|[a-zａ-ｚ][.．)）]\s"
)
_SIMILAR = 0.7  # The minimum similarity for two titles with the same number to count as one item.


class Marker(NamedTuple):
    """The list number at the start of a line, and its style, such as (1), 1. or 議題1."""

    style: str
    number: int

    def follows(self, other: Marker) -> bool:
        """Return whether this list number comes directly after `other`, in the same style."""
        return self == (other.style, other.number + 1)


def marker_of(line: str) -> Marker | None:
    """Return the list number at the start of the line, or None if it has none.

    Roman numerals and kana do not count.
    """
    marker = _MARKER.match(line)
    if marker is None or (number := re.search(r"\d+", fold(marker[0]))) is None:
        return None
    words = marker[0].removeprefix(marker["bullet"] or "")
    style = "①" if "①" <= words[0] <= "⑳" else re.sub(r"[\d.:、]", "", fold(words))
    return Marker(f"・{style}" if marker["bullet"] else style, int(number[0]))


def has_item_label(line: str) -> bool:
    """Return whether the line explicitly labels itself as an agenda item, as in 「議題1 …」 or 「諮問第8号 …」."""
    marker, rest = marker_of(line), without_marker(line)
    consultation = _CONSULTATION.match(rest)
    if consultation and not re.match("[のをはがと]|に(?!ついて)", rest[consultation.end() :]):
        return True
    return bool(marker and re.search(r"\w", marker.style.replace("①", "")))


def is_heading_of_item(line: str) -> bool:
    """Return whether the line is phrased like an agenda item's title. Lines starting with ・ or ※ do not count."""
    if len(line) > 400 or is_prose(line) or line.startswith(("・", "※")):
        return False
    return has_item_label(line) or bool(_ABOUT.search(read_item(0, without_marker(line)).title))


def is_bulleted_title(line: str) -> bool:
    """Return whether the line is an agenda item's title after a bullet, as in 「・…について」.

    Such a line counts as an item only if the items are unnumbered.
    """
    return line.startswith("・") and is_heading_of_item(line[1:].lstrip())


def is_detail(bullet: str, above: str) -> bool:
    """Return whether the bulleted line is a detail of the numbered agenda item `above`, rather than a new item."""
    own = marker_of(bullet)
    upper = marker_of(above)
    if upper is None or (own and own.style == upper.style):
        return False
    return _may_belong_to(bullet, above)


def _may_belong_to(line: str, above: str) -> bool:
    rest = without_marker(line)
    is_its_own = block_of(line) or has_item_label(line) or _HANDOUT.match(rest) or is_presenter_or_papers(rest)
    return not (is_its_own or block_of(above) or _roman_numeral_block(above))


def is_styled_as_subtitle(line: str) -> bool:
    """Return whether the line is enclosed in dashes or brackets like a subtitle, as in 「～保存期間の見直し～」.

    Notes on the proceedings, such as 「―― 資料１に基づいて説明 ――」, do not count.
    """
    return bool(_SET_OFF.fullmatch(line)) and not re.search("説明|資料|省略|異議|質疑", line)


def may_be_subtitle(line: str, above: str) -> bool:
    """Return whether the line could be a subtitle of `above`.

    The line must be unnumbered and not a sentence, and `above` must be an agenda item rather than a block heading.
    """
    return not (_MARKER.match(line) or is_prose(line)) and _may_belong_to(line, above)


def may_be_heading(line: str, last: str) -> bool:
    """Return whether a line taken as an agenda item only by its position could instead be the next
    section's heading.
    """
    if _MARKER.match(line) or is_heading_of_item(line) or block_of(line) or (last and continues(last, line)):
        return False
    ends_agenda = bool(marker_of(last)) and fold(without_marker(last)) == "その他"
    return not _HANDOUT.match(line) and (ends_agenda or bool(re.search("[出欠]席|出欠|傍聴", line)))


def fits_list(line: str, last: str, *, is_next_heading: bool) -> bool:
    """Return whether the line continues an agenda list whose previous line is `last`."""
    if is_prose(line):
        return False
    if is_heading_of_item(line) or block_of(line) or _HANDOUT.match(line) or (last and continues(last, line)):
        return True
    if marker := marker_of(line):
        return not is_next_heading or bool((above := marker_of(last)) and marker.follows(above))
    is_plain_list = not marker_of(last) and not is_heading_of_item(last) and not is_presenter_or_papers(last)
    is_first = not last or bool(block_of(last))
    return bool(_roman_numeral_block(line) or _ABOUT.search(line)) or ("\t" not in line and (is_first or is_plain_list))


def item_named(line: str, items: list[ParsedAgendaItem], *, exactly: bool = False) -> ParsedAgendaItem | None:
    """Return the agenda item that the line refers to, or None.

    The line must repeat the item's title. If it has the item's consultation number (諮問番号) or list number, the title
    may be shortened, merely similar or, after a label such as 議題1, omitted. With `exactly`, only the whole title or a
    consultation number without a title matches.
    """
    if not items or len(line) > 400 or is_prose(line):
        return None
    read, marker = read_item(0, without_marker(line)), marker_of(line)
    title = _key(read.title.removeprefix(f"諮問第{read.consultation}号"))
    items = [item for item in items if not (read.consultation and item.consultation not in (None, read.consultation))]
    numbered = [item for item in items if read.consultation and item.consultation]
    numbered = numbered or [item for item in items if marker and not exactly and item.place == marker.number]
    if same := [item for item in (*numbered, *items) if title and _key(item.title) == title]:
        return same[0]
    if not title:
        return numbered[0] if len(numbered) == 1 and has_item_label(line) else None
    near = [item for item in numbered if _is_similar(title, _key(item.title))]
    return near[0] if len(near) == 1 and not exactly else None


def _is_similar(title: str, listed: str) -> bool:
    return (len(title) > 2 and title in listed) or SequenceMatcher(None, title, listed).ratio() >= _SIMILAR


def _key(title: str) -> str:
    return _ABOUT.sub("", fold(title)).strip("「」【】")


def without_marker(line: str) -> str:
    """Return the line without its leading number or bullet."""
    marker = _MARKER.match(line)
    return line[marker.end() :] if marker else line


def block_of(line: str) -> Block | None:
    """Return a Block if the line is an agenda block's heading, such as 「Ⅰ 報告」 or 「【審議事項】」, or else None."""
    words = "".join(without_marker(line).split()).strip("【】〔〕［］＜＞<>《》：:")
    found = _BLOCK.fullmatch(words)
    if found is None:
        return None
    return Block(BlockKind(found.lastgroup) if found.lastgroup else BlockKind.OTHER, words)


def read_item(number: int, text: str) -> ParsedAgendaItem:
    """Parse an agenda item's text into its consultation number, title, presenter and paper numbers.

    `number` is the line number. `text` has no list marker, as in 「【諮問第８号】 title （課） ―――― 資料１」.
    """
    item = ParsedAgendaItem(number, 0)
    if papers := _PAPERS.search(text):
        item.papers, text = _paper_numbers(papers["list"]), text[: papers.start()]
        if presenter := _ANY_PRESENTER.search(text):
            item.presenter, text = presenter[1], text[: presenter.start()]
        text = re.sub(f"(?<![ァ-ン])[{re.escape(_LEADER)}]+$", "", text)
    if not item.presenter and (presenter := _PRESENTER.search(text)) and presenter.start():
        item.presenter, text = presenter[1] or presenter[2], text[: presenter.start()]
    if found := _CONSULTATION.match(text) or re.search(f"(?=[【（(]){_CONSULTATION.pattern}$", text.rstrip()):
        item.consultation = int(found[1] or found[2])
        text = text[: found.start()] + text[found.end() :]
    item.title = text.replace("\t", " ").strip() or (f"諮問第{item.consultation}号" if item.consultation else "")
    return item


def read_agenda(
    lines: list[MinutesLine], doubts: list[ImportIssue]
) -> tuple[list[Block], dict[int, ParsedAgendaItem | None]]:
    """Parse the agenda, and return its non-empty blocks and a dict from line number to the item on that line.

    The value is None for a block heading. An item is positioned where it first appears, whether in a list or above its
    discussion.
    """
    blocks: list[Block] = []
    titles: dict[int, ParsedAgendaItem | None] = {}
    headed = []
    listed = [(line.number, line.value) for line in lines if line.role == LineRole.HANDOUT]
    by_number = {line.number: line for line in lines}
    for run in _runs(lines):
        earlier = [item for block in blocks for item in block.items]
        for number, text in _entries(run):
            item = read_item(number, without_marker(text))
            if block := block_of(text) or _roman_numeral_block(text):
                blocks.append(block)
                headed.append((number, text, block))
                titles[number] = None
            elif _HANDOUT.match(without_marker(text)):
                listed.append((number, text))
            elif named := item_named(text, earlier):
                titles[number], by_number[number].stored = named, f"{named.line}行目の議題"
                _add_repeated(named, item, text, doubts)
            elif item.title:
                _add_to_block(item, text, blocks, doubts)
                titles[number], by_number[number].stored = item, f"{blocks[-1].heading}：{item.title}"
            else:
                doubts.append(ImportIssue(number, text, "議題の件名がありません。取り込みません。", Severity.OPEN))
    blocks = [block for block in blocks if block.items]
    for number, text, block in headed:
        if block.heading not in ("議事", "議題", *(one.heading for one in blocks)):
            doubts.append(ImportIssue(number, text, "議題のない区分です。取り込みません。"))
    _add_handouts(listed, [item for block in blocks for item in block.items], doubts)
    return blocks, titles


def _runs(lines: list[MinutesLine]) -> list[Lines]:
    """Group the agenda item lines into runs of consecutive lines."""
    runs: list[Lines] = [[]]
    for line in lines:
        if line.role == LineRole.ITEM:
            runs[-1].append((line.number, line.value))
        elif runs[-1] and line.role != LineRole.LEFT_OUT:
            runs.append([])
    return [run for run in runs if run]


def _add_repeated(item: ParsedAgendaItem, again: ParsedAgendaItem, text: str, doubts: list[ImportIssue]) -> None:
    item.presenter, item.papers = item.presenter or again.presenter, item.papers or again.papers
    if _key(again.title) not in ("", _key(item.title), f"諮問第{item.consultation}号"):
        question = f"件名が異なりますが、議題「{item.title}」の見出しとして読みました。"
        doubts.append(ImportIssue(again.line, text, question, Severity.OPEN))


def _roman_numeral_block(text: str) -> Block | None:
    """Return a Block if the text is a Roman numeral followed by a short heading, or else None.

    Text with 「について」 is an item's title, so it does not count.
    """
    found = re.fullmatch(r"[Ⅰ-Ⅻ][.．]?\s*(\S.{0,11})", text)
    return Block(BlockKind.OTHER, found[1]) if found and "について" not in text else None


def _entries(lines: Lines) -> Lines:
    """Join the lines that make up one agenda item, and return one (line number, text) pair for each item.

    An item's list number, consultation number (諮問番号), title and presenter may each be on a separate line.
    """
    entries: Lines = []
    last = ""
    for number, line in lines:
        so_far = without_marker(entries[-1][1]) if entries else ""
        if entries and continues(last, line):
            entries[-1] = (
                entries[-1][0],
                entries[-1][1] + ("\t" if is_presenter_or_papers(line) or not so_far else "") + line,
            )
        else:
            entries.append((number, line))
        last = line
    return entries


def continues(last: str, line: str) -> bool:
    """Return whether `line` continues the agenda item on the previous line, `last`."""
    so_far = without_marker(last)
    if block_of(last) or _roman_numeral_block(last) or _PAPERS.search(so_far) or block_of(line):
        return False
    if is_presenter_or_papers(line):
        return True
    if _MARKER.match(line) or _HANDOUT.match(line):
        return False
    if not so_far or _CONSULTATION.fullmatch(so_far):
        return True
    is_whole = is_cut(line) or _ABOUT.search(read_item(0, last + line).title) or re.search("[ぁ-ん、・]$", last)
    return is_cut(last) and not last.endswith("について") and not _CONSULTATION.match(line) and bool(is_whole)


def is_presenter_or_papers(line: str) -> bool:
    """Return whether the line contains only a presenting department, paper numbers, or both."""
    rest = _PAPERS.sub("", line).rstrip("―─－-…‥・. \u3000\t")
    return not rest or bool(_PRESENTER.fullmatch(rest) or _ANY_PRESENTER.fullmatch(_PAPERS.sub("", line)))


def _add_to_block(item: ParsedAgendaItem, text: str, blocks: list[Block], doubts: list[ImportIssue]) -> None:
    """Append the item to the current agenda block, starting a new block if its kind differs.

    An item's own text can mark it as a consultation (諮問) or a report (報告). A title that still begins with a
    symbol or a list number adds a question to `doubts`.
    """
    if _OTHER_MARKER.match(item.title):
        question = "件名の先頭に、記号か番号があります。件名の一部でなければ、修正してください。"
        doubts.append(ImportIssue(item.line, text, question, Severity.RISKY))
    is_report = _REPORT.match(text) or re.search(r"^報告第|[（(]報告[）)]$", item.title)
    kind = BlockKind.CONSULTATION if item.consultation else BlockKind.REPORT if is_report else None
    if kind and (not blocks or blocks[-1].kind != kind):
        if blocks and blocks[-1].kind == BlockKind.REPORT and item.consultation:
            doubts.append(ImportIssue(item.line, text, "諮問番号があるため、諮問として読みました。"))
        blocks.append(Block(kind, kind.label, is_implied=True))
    elif not blocks or (not kind and blocks[-1].is_implied):
        blocks.append(Block(BlockKind.OTHER, "議事"))
    item.place = marker.number if (marker := marker_of(text)) else len(blocks[-1].items) + 1
    blocks[-1].items.append(item)


def _paper_numbers(words: str) -> list[tuple[int, int]]:
    """Parse paper numbers such as 「1、2-1～2-3」 into (number, branch) pairs, expanding ranges."""
    papers: list[tuple[int, int]] = []
    for until, figures, twig in re.findall(r"([〜~])?(?:資料)?(\d+)(?:[-‐−ー](\d+))?", fold(words)):
        number, branch = int(figures), int(twig or 0)
        if until and papers[-1][0] == number:
            papers += [(number, between) for between in range(papers[-1][1] + 1, branch)]
        elif until:
            papers += [(between, 0) for between in range(papers[-1][0] + 1, number)]
        papers.append((number, branch))
    return papers


def _add_handouts(lines: Lines, items: list[ParsedAgendaItem], doubts: list[ImportIssue]) -> None:
    """Assign each listed handout to the only agenda item with the same title, or else add a note to `doubts`."""
    for number, line in sorted(lines):
        found = _HANDOUT.fullmatch(without_marker(line))
        named = [item for item in items if found and fold(found[2]) == fold(item.title)]
        if found and len(named) == 1:
            named[0].papers += [paper for paper in _paper_numbers(found[1]) if paper not in named[0].papers]
        else:
            doubts.append(ImportIssue(number, line, "どの議題の資料か分かりません。取り込みません。"))
