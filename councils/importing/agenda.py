"""The agenda (議事および配布資料): its blocks, their items, and who presents each with which papers."""

import re

from councils.importing.shapes import NUMBERING, Block, Doubt, Item, Lines, fold, is_cut
from councils.models import BlockKind

_MARKER = re.compile(
    rf"(?:(?:議題|議事|議案|報告事項|報告)\s*第?\s*\d{{1,2}}\s*号?\s*[.．：:]?|\d{{1,2}}(?:[.．、)）](?!\d)|\s|$)|[ア-ン][.．\s]"
    rf"|[（(][ア-ン][）)]|(?!第?\d){NUMBERING})\s*"
)
_BLOCK = re.compile(
    r"(?:(?P<report>報告)|(?P<consultation>諮問|審議|付議)|協議|議事|議題|その他)(?:事項|案件)?(?:[（(]\d+件[）)])?"
)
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
CEREMONY = re.compile(r"開会|閉会|開議|散会|休憩|再開|.{0,6}(?:あいさつ|挨拶)")


def without_marker(line: str) -> str:
    """The line without the number or bullet before it."""
    marker = _MARKER.match(line)
    return line[marker.end() :] if marker else line


def block_of(line: str) -> Block | None:
    """「Ⅰ 報告」, 「１ 諮問事項」, 「【審議事項】」."""
    words = "".join(without_marker(line).split()).strip("【】〔〕［］＜＞<>《》：:")
    found = _BLOCK.fullmatch(words)
    if found is None:
        return None
    return Block(BlockKind(found.lastgroup) if found.lastgroup else BlockKind.OTHER, words)


def read_item(number: int, text: str) -> Item:
    """An item from its whole text after the marker: 【諮問第８号】 title （課） ―――― 資料１."""
    item = Item(number, 0)
    if papers := _PAPERS.search(text):
        item.papers, text = _numbers(papers["list"]), text[: papers.start()]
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


def read_agenda(lines: Lines, handouts: Lines, doubts: list[Doubt]) -> list[Block]:
    """The blocks that have items; `handouts` are the lines under a heading 配布資料 of their own."""
    blocks: list[Block] = []
    headed = []
    listed = list(handouts)
    for number, text in _entries(lines):
        block = block_of(text) or _own_block(text)
        item = read_item(number, without_marker(text))
        if block is not None:
            blocks.append(block)
            headed.append((number, text, block))
        elif _HANDOUT.match(without_marker(text)):
            listed.append((number, text))
        elif (
            not item.title or CEREMONY.fullmatch(fold(item.title)) or (text.endswith("。") and not _MARKER.match(text))
        ):
            doubts.append(Doubt(number, text, "議題ではない行として読みました。取り込みません。"))
        else:
            _place(item, text, blocks, doubts)
    for number, text, block in headed:
        if not block.items and block.heading not in ("議事", "議題"):
            doubts.append(Doubt(number, text, "議題のない区分です。取り込みません。"))
    blocks = [block for block in blocks if block.items]
    _add_handouts(listed, [item for block in blocks for item in block.items], doubts)
    return blocks


def _own_block(text: str) -> Block | None:
    """A Roman numeral before a few words opens a block, whatever they are."""
    found = re.fullmatch(r"[Ⅰ-Ⅻ][.．]?\s*(\S.{0,11})", text)
    return Block(BlockKind.OTHER, found[1]) if found and "について" not in text else None


def _entries(lines: Lines) -> Lines:
    """The lines of one item joined: its number, 諮問番号, title and presenter may each have their own."""
    entries: Lines = []
    last = ""
    for number, line in lines:
        so_far = without_marker(entries[-1][1]) if entries else ""
        is_open = bool(entries) and not block_of(entries[-1][1]) and not _own_block(entries[-1][1])
        if is_open and not _PAPERS.search(so_far) and not block_of(line) and _continues(so_far, last, line):
            entries[-1] = (entries[-1][0], entries[-1][1] + ("\t" if _is_tail(line) or not so_far else "") + line)
        else:
            entries.append((number, line))
        last = line
    return entries


def _continues(so_far: str, last: str, line: str) -> bool:
    if _is_tail(line):
        return True
    if _MARKER.match(line) or _HANDOUT.match(line):
        return False
    if not so_far or _CONSULTATION.fullmatch(so_far):
        return True
    return is_cut(last) and not last.endswith("について") and not _CONSULTATION.match(line)


def _is_tail(line: str) -> bool:
    """Only a presenter, papers or both."""
    rest = _PAPERS.sub("", line).rstrip("―─－-…‥・. \u3000\t")
    return not rest or bool(_PRESENTER.fullmatch(rest) or _ANY_PRESENTER.fullmatch(_PAPERS.sub("", line)))


def _place(item: Item, text: str, blocks: list[Block], doubts: list[Doubt]) -> None:
    """In the current block, unless the item says itself that it is a 諮問 or a 報告."""
    is_report = text.startswith("報告") or item.title.startswith("報告第")
    kind = BlockKind.CONSULTATION if item.consultation else BlockKind.REPORT if is_report else None
    if kind and (not blocks or blocks[-1].kind != kind):
        if blocks and blocks[-1].kind == BlockKind.REPORT and item.consultation:
            doubts.append(Doubt(item.line, text, "諮問番号があるため、諮問として読みました。"))
        blocks.append(Block(kind, kind.label))
    elif not blocks:
        blocks.append(Block(BlockKind.OTHER, "議事"))
    printed = re.search(r"\d+", fold(text[: len(text) - len(without_marker(text))]))
    item.place = int(printed[0]) if printed else len(blocks[-1].items) + 1
    blocks[-1].items.append(item)


def _numbers(words: str) -> list[tuple[int, int]]:
    """「1、2-1～2-3」 as (number, branch)."""
    papers: list[tuple[int, int]] = []
    for until, figures, twig in re.findall(r"([〜~])?(?:資料)?(\d+)(?:[-‐−ー](\d+))?", fold(words)):
        number, branch = int(figures), int(twig or 0)
        if until and papers[-1][0] == number:
            papers += [(number, between) for between in range(papers[-1][1] + 1, branch)]
        elif until:
            papers += [(between, 0) for between in range(papers[-1][0] + 1, number)]
        papers.append((number, branch))
    return papers


def _add_handouts(lines: Lines, items: list[Item], doubts: list[Doubt]) -> None:
    """A listed paper goes to the one item with its title."""
    for number, line in sorted(lines):
        found = _HANDOUT.fullmatch(without_marker(line))
        named = [item for item in items if found and fold(found[2]) == fold(item.title)]
        if found and len(named) == 1:
            named[0].papers += [paper for paper in _numbers(found[1]) if paper not in named[0].papers]
        else:
            doubts.append(Doubt(number, line, "どの議題の資料か分かりません。取り込みません。"))
