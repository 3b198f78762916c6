"""Detects imported rows and values that differ from their neighbors: totals, page headers and outliers."""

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
# After other text, 4/1 is a date and 2ページ is a reference, not a page number.
_BESIDE_WORDS = re.compile(
    rf"\s(?!\d+\s*(?:[/／]\s*\d+$|ページ|頁))(?:{PAGE_NUMBER})$"
    r"|次(?:頁|ページ)[へに]続く|^(?:印刷|出力)日時?[\s：:]+\S*\d|\d日\s*(?:印刷|出力)$"
)
_FIGURE = re.compile(r"[\d,.]+\D{0,4}|=.*|[-ー―]")
_NO_WORDS = re.compile(r"(?:[RHS]|令和|平成)?\d+(?:[-－./年月]\d+){2}日?|[\d,]+[件人名円]")
_WORDS = re.compile(r"(?![令平昭約])[ぁ-鿿]{2}")
_FEWEST = 4  # a column needs this many values for one to be an outlier


def is_page_mark(text: str) -> bool:
    """Return whether a line is page furniture: a page number (alone or after a title), "continued", or a print date."""
    return len(text) < 80 and bool(_PAGE_NUMBER.fullmatch(text) or ("。" not in text and _BESIDE_WORDS.search(text)))


def running_header_key(text: str) -> str:
    """Return a key that is equal for a running header on every page, ignoring page numbers and "continued" (続き)."""
    return re.sub(r"\(?続キ\)?|\(?ツヅキ\)?", "", name_key(_PAGE_NUMBER.sub("", text)))


def is_total(texts: Sequence[str]) -> bool:
    """Return whether a row is a totals row: one cell such as 合計 (total) or 全2社, and otherwise only numbers."""
    if not any(re.search("[計件全総]|以上|(?i:total)", text) for text in texts[:3]):
        return False
    words = (key for key in map(name_key, texts) if _TOTAL.fullmatch(key) or not _FIGURE.fullmatch(key))
    return bool(_TOTAL.fullmatch(next(words, ""))) and next(words, None) is None


def stray_figures(texts: Sequence[str]) -> set[str]:
    """Return the dates, counts and phone numbers in a column that is mostly words, which suggest shifted cells."""
    is_of_words = sum(not _WORDS.match(text) for text in texts) * _FEWEST <= len(texts)
    return set(filter(_NO_WORDS.fullmatch, texts)) if is_of_words else set()


def outliers(values: Sequence[float], gap: float) -> set[float]:
    """Return the few highest or lowest values that are separated from the rest by a large gap.

    The gap must be at least `gap`, and at least the spread of the bulk of the values.
    """
    ordered, found = sorted(values), set[float]()
    most = min(len(ordered) // _FEWEST, 2 + len(ordered) // 20)
    for few in range(1, most + 1):
        if ordered[-few] - ordered[-few - 1] >= max(gap, ordered[-most - 1] - ordered[most - 1]):
            found.update(ordered[-few:])
        if ordered[few] - ordered[few - 1] >= max(gap, ordered[-most] - ordered[most]):
            found.update(ordered[:few])
    return found
