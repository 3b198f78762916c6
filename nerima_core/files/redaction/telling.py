"""紙に出ない文字: what is read aloud, copied or listed in place of what a page shows, and says more than it does."""

import re
import unicodedata
from collections import Counter
from collections.abc import Iterable, Iterator
from typing import Any
from urllib.parse import unquote

import pikepdf

from nerima_core.files.redaction.findings import Finding, Hidden

# The key of a text, the key that must stand beside it for it to be one, and what people call it.
_TEXTS = (
    ("/ActualText", "", "コピーされる文字"),
    ("/Alt", "", "代替テキスト"),
    ("/E", "", "略語の説明"),
    ("/Title", "/Parent", "しおり"),
    ("/Contents", "/Subtype", "リンクなどの説明"),
)
_WORDS = re.compile(rb"[\x80-\xff]{4}|[)>\]]\s*T[jJ]")
# Chromium names a glyph by the radical that shares it, and gives the letter as ActualText.
_RADICALS = str.maketrans("⺒⺠⻁⻄⻑⻘⻝⻣⻤⻨⻩⻫⻭⻯⻲戶黑", "巳民虎西長青食骨鬼麦黄斉歯竜亀戸黒")
# What programs and web pages call the parts of a document.
_PARTS = re.compile(
    r"toc|ref|hlk|ole|link|back|doc|start|heading|bookmark|chapter|(sub)*section|page|figure|table|(foot)?note|cite|top"
    r"|main|contents?|header|footer|menu|navi?|skip|tmp|outline",
    re.IGNORECASE,
)
_Numbers = dict[tuple[int, int], int]


def unshown(pdf: pikepdf.Pdf, shown: str) -> Iterator[Finding]:
    """Texts that no page shows; `shown` is all that one reads in the document."""
    read = folded(shown)
    found = Counter((number, name) for number, name, text in _told(pdf) if not is_read(text, read))
    for (number, name), times in sorted(found.items()):
        yield Finding(Hidden.UNSHOWN, f"紙面に表示されない文字が残っています（{name}、{times}件）", number or None)


def judged_keys(item: Any) -> set[str]:
    """The keys of a dictionary whose texts `unshown` judges."""
    return {key for key, beside, _ in _TEXTS if not beside or beside in item}


def _told(pdf: pikepdf.Pdf) -> Iterator[tuple[int, str, str]]:
    """The page (0: of no one page), the kind and the words of each text."""
    numbers: _Numbers = {}
    for number, page in enumerate(pdf.pages, start=1):
        annotations = page.obj.get("/Annots", pikepdf.Array())
        numbers |= {item.objgen: number for item in (page.obj, annotations, *annotations) if item.is_indirect}
        yield from ((number, name, text) for name, text in _marked(page))
    for item in pdf.objects:
        yield from ((_number(item, numbers), name, text) for name, text in _texts(item))
        if isinstance(item, pikepdf.Stream) and item.get("/Subtype") == "/Form":
            yield from ((0, name, text) for name, text in _marked(item))


def _marked(stream: Any) -> Iterator[tuple[str, str]]:
    """Texts that stand among what is drawn."""
    for instruction in pikepdf.parse_content_stream(stream, "BDC DP"):
        for operand in instruction.operands:
            yield from _texts(operand)
    page = stream if isinstance(stream, pikepdf.Page) else pikepdf.Page(stream)
    comments = _Comments()
    contents = page.obj.get("/Contents", page.obj)
    parts = contents if isinstance(contents, pikepdf.Array) else [contents]
    if any(isinstance(one, pikepdf.Stream) and b"%" in one.read_bytes() for one in parts):
        page.get_filtered_contents(comments)
    yield from (("描画命令の中のコメント", text) for text in comments.found)


class _Comments(pikepdf.TokenFilter):
    """Comments that hold words or text operators; programs write harmless ones in ASCII."""

    def __init__(self) -> None:
        super().__init__()
        self.found: list[str] = []

    def handle_token(self, token: Any = None) -> None:
        if token.type_ == pikepdf.TokenType.comment and _WORDS.search(token.raw_value):
            self.found.append(token.raw_value.decode("latin-1"))


def _texts(item: Any) -> Iterator[tuple[str, str]]:
    """Those of an object and of what stands in it; an object with a number of its own comes by itself."""
    parts: Iterable[Any] = item if isinstance(item, pikepdf.Array) else ()
    if isinstance(item, pikepdf.Stream):
        item = item.stream_dict
    if isinstance(item, pikepdf.Dictionary):
        parts = item.values()
        for key, beside, name in _TEXTS:
            if isinstance(text := item.get(key), pikepdf.String) and (not beside or beside in item):
                yield name, str(text)
    for part in parts:
        if isinstance(part, pikepdf.Object) and not part.is_indirect:
            yield from _texts(part)


def _number(item: Any, numbers: _Numbers) -> int:
    """The page of an object: its own, that of a part of the text, or where a bookmark leads."""
    places = [item]
    if isinstance(item, pikepdf.Dictionary):
        action = item.get("/A")
        leads = [item.get("/Dest"), action.get("/D") if isinstance(action, pikepdf.Dictionary) else None]
        places += [item.get("/Pg"), *(lead[0] for lead in leads if isinstance(lead, pikepdf.Array) and len(lead))]
    pages = (numbers.get(one.objgen) for one in places if isinstance(one, pikepdf.Object))
    return next(filter(None, pages), 0)


def is_read(text: str, read: str) -> bool:
    """Whether each of its words is; a bookmark names together what stands apart on the page."""
    return all(folded(word) in read for word in text.split())


def has_unread_words(address: str, read: str) -> bool:
    """Whether an address or a name spells out words beyond ASCII, escaped or not, that no page shows."""
    words = re.findall(r"[^\0-\x7f]+", unquote(re.sub("#(?=[89A-F][0-9A-F]#)|(?<=#[89A-F][0-9A-F])#", "%", address)))
    # What is not UTF-8 cannot be compared with the page.
    return any(re.search("[\ud800-\udfff\ufffd]", word) or not is_read(word, read) for word in words)


def names_something(name: str, read: str) -> bool:
    """Whether the name of a destination says more than the pages. One word in ASCII is taken for a program's."""
    parts = re.findall(r"(?<![A-Za-z0-9])[A-Za-z]+(?=\d*(?![A-Za-z0-9]))", name)
    words = [word for part in parts for word in re.findall("[A-Z]{3,}|[A-Z]?[a-z]{3,}|[A-Z][a-z]{2}", part)]
    unread = [word for word in words if not _PARTS.fullmatch(word) and word.lower() not in read.lower()]
    return len(unread) > 1 or has_unread_words(name, read)


def folded(text: str) -> str:
    """Letters and digits alone, of one width."""
    return "".join(filter(str.isalnum, unicodedata.normalize("NFKC", text).translate(_RADICALS)))
