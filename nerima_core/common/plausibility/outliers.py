"""What is unlike its neighbours: a total or a page's header among rows, a value far from the others of its column."""

import re
from collections.abc import Sequence

from nerima_core.common.text import name_key

_DASH = "[-－―‐ー–—]"
PAGE_NUMBER = (
    rf"{_DASH}\s*\d{{1,3}}\s*{_DASH}|[（(第]?\d{{1,3}}\s*(?:[/／]\s*\d{{1,3}}\s*(?:ページ|頁)?|ページ|頁)[)）]?"
    r"|(?i:p\.|page|ページ)\s*\d{1,3}(?:\s*(?:/|of)\s*\d{1,3})?"
)
_COUNT = r"[\d,]+[^\d課部局所室]{0,4}"
_SUM = r"\S{0,10}(?:[合小総累課部]計|[課部]分)|計|件数|総数|total"
TOTAL = rf"[【(]?(?:(?:{_SUM})[】)]?:?(?:{_COUNT})?|(?:全|以上、?){_COUNT})"
_PAGE_NUMBER, _TOTAL = re.compile(PAGE_NUMBER), re.compile(TOTAL)
# Behind words, 4/1 is a day and 2ページ a reference.
_BESIDE_WORDS = re.compile(
    rf"\s(?!\d+\s*(?:[/／]\s*\d+$|ページ|頁))(?:{PAGE_NUMBER})$"
    r"|次(?:頁|ページ)[へに]続く|^(?:印刷|出力)日時?[\s：:]+\S*\d|\d日\s*(?:印刷|出力)$"
)
_FIGURE = re.compile(r"[\d,.]+\D{0,4}|=.*|[-ー―]")
_NO_WORDS = re.compile(r"(?:[RHS]|令和|平成)?\d+(?:[-－./年月]\d+){2}日?|[\d,]+[件人名円]")
_WORDS = re.compile(r"(?![令平昭約])[ぁ-鿿]{2}")
_FEWEST = 4  # values of a column, among which one can stand out


def is_page_mark(text: str) -> bool:
    """Whether a line is a page's number, alone or behind a running title, or the day of printing."""
    return len(text) < 80 and bool(_PAGE_NUMBER.fullmatch(text) or ("。" not in text and _BESIDE_WORDS.search(text)))


def running_key(text: str) -> str:
    """The same for a header on each of its pages."""
    return re.sub(r"\(?続キ\)?|\(?ツヅキ\)?", "", name_key(_PAGE_NUMBER.sub("", text)))


def is_total(texts: Sequence[str]) -> bool:
    """Whether the cells of a row are a word such as 合計 or 全2社, and otherwise figures."""
    if not any(re.search("[計件全総]|以上|(?i:total)", text) for text in texts[:3]):
        return False
    words = (key for key in map(name_key, texts) if _TOTAL.fullmatch(key) or not _FIGURE.fullmatch(key))
    return bool(_TOTAL.fullmatch(next(words, ""))) and next(words, None) is None


def stray_figures(texts: Sequence[str]) -> set[str]:
    """The few days, counts or telephone numbers in a column of words, as a shifted cell leaves them."""
    is_of_words = sum(not _WORDS.match(text) for text in texts) * _FEWEST <= len(texts)
    return set(filter(_NO_WORDS.fullmatch, texts)) if is_of_words else set()


def outliers(values: Sequence[float], gap: float) -> set[float]:
    """The few values at either end that lie `gap` from all others, and further than the bulk spreads."""
    ordered, found = sorted(values), set[float]()
    most = min(len(ordered) // _FEWEST, 2 + len(ordered) // 20)
    for few in range(1, most + 1):
        if ordered[-few] - ordered[-few - 1] >= max(gap, ordered[-most - 1] - ordered[most - 1]):
            found.update(ordered[-few:])
        if ordered[few] - ordered[few - 1] >= max(gap, ordered[-most] - ordered[most]):
            found.update(ordered[:few])
    return found
