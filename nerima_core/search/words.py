"""検索の語: how a text and what somebody typed become comparable, the same for both databases.

Both are folded (common.text.search_key) and cut into runs of word characters. A run is found wherever it stands inside
a run of the text, as LIKE would find it; that is what the index answers through pairs of characters.
"""

import re
from collections import Counter
from dataclasses import dataclass
from operator import add

from nerima_core.common.business_number import BusinessNumberError, parse_standard
from nerima_core.common.text import search_key
from nerima_core.common.wareki import DateTextError
from nerima_core.common.wareki import parse as parse_day

# The hyphen belongs to the run: it folds the prolonged sound of データ, and the dash of 1309-14.
_RUN = re.compile(r"[\w-]+")
_BLANK_IN_NAME = re.compile(r"(?<=[^ -~]) | (?=[^ -~])")  # between Latin words and figures a blank counts
_LONGEST_NAME = 100
# What stands short in one text and written out in another, folded: h23.12.26, 2011/12, r8-3 (a request), 諮問26 (not
# 諮問10件). What stands before is asked after the first character: a pattern that begins with characters is three times
# as quick, and every text that is written is looked through.
SHORT = re.compile(
    r"[mtshr](?<![0-9a-z].)[0-9]{1,2}(?:-[0-9]{1,5}(?![0-9-])|(?:[./][0-9]{1,2}){1,2}(?![./]?[0-9]))"
    r"|[12](?<![0-9a-z].)[0-9]{3}(?:[./][0-9]{1,2}){1,2}(?![./]?[0-9])"
    r"|諮問第?(?P<consultation>[0-9]{1,5})(?:号|(?![0-9a-z一-鿿-]))"
)
# A document's key is cut here: PostgreSQL takes no longer vector of words.
LONGEST_KEY = 100_000
LONGEST_QUERY, MOST_PHRASES = 200, 10


def key(*texts: str) -> str:
    """検索キー: the runs of all `texts`, one blank between two; those with something short also written out.

    A name with blanks in it is added without them, so that 見本一郎 finds 見本 一郎.
    """
    folded = search_key("\n".join(texts))
    runs = _RUN.findall(folded)
    if (long := SHORT.sub(written_out, folded)) != folded:
        runs += (Counter(_RUN.findall(long)) - Counter(runs)).elements()
    if " " in folded:
        runs += (run for text in texts for line in text.splitlines() for run in _joined_runs(line))
    return " ".join(runs)[:LONGEST_KEY]


def _joined_runs(line: str) -> list[str]:
    """Return the runs that arise if a line loses its blanks. A long line is prose, and would double the index."""
    if len(line) > _LONGEST_NAME or len(line.split()) < 2:
        return []
    folded = search_key(line)
    apart = _RUN.findall(folded)
    return [run for run in _RUN.findall(_BLANK_IN_NAME.sub("", folded)) if run not in apart]


def tokens(text_key: str) -> list[str]:
    """The words of the index: each pair of neighbours in a run, then its last character alone.

    So each character begins one word (one character is asked for as a beginning), and pairs of two runs never meet.
    """
    words: list[str] = []
    for run in text_key.split():
        words += map(add, run, run[1:], strict=False)
        words.append(run[-1])
    return words


def pairs(run: str) -> list[str]:
    """The pairs of neighbours: 保健課 → 保健, 健課; none for one character."""
    return [run[start : start + 2] for start in range(len(run) - 1)]


@dataclass(frozen=True)
class Query:
    """探すことば: what was typed, as runs that must all be there; `number` when it is a 業務登録番号.

    `is_cut`: more was typed than is looked for.
    """

    phrases: tuple[str, ...]
    number: str = ""
    is_cut: bool = False

    def __bool__(self) -> bool:
        return bool(self.phrases)


def understand(text: str) -> Query:
    """The words of `text`, also a number in any spelling; an empty query for nothing but blanks and signs."""
    if number := _number(text):
        return Query((number,), number)
    runs: list[str] = []
    for part in SHORT.sub(written_out, search_key(text[:LONGEST_QUERY])).split():
        runs += [_number(part)] if _number(part) else _RUN.findall(part)
    phrases = [run for run in dict.fromkeys(runs) if not any(run != other and run in other for other in runs)]
    is_cut = len(text) > LONGEST_QUERY or len(phrases) > MOST_PHRASES
    return Query(tuple(phrases[:MOST_PHRASES]), is_cut=is_cut)


def written_out(short: re.Match[str]) -> str:
    """令和4年4月1日, 令和8年度第3号, 諮問第26号; the text itself where it names no day."""
    if short["consultation"]:
        return f"諮問第{short['consultation']}号"
    day, _, request = short[0].partition("-")
    try:
        words = parse_day(f"{day}年度" if request else day).display().split("（")[0]
    except DateTextError:
        return short[0]
    return f"{words}第{int(request)}号" if request else words


def _number(text: str) -> str:
    """Numbers of other formats are found as words: 12 may as well be part of a day."""
    try:
        return parse_standard(text).number if len(text) <= LONGEST_QUERY else ""
    except BusinessNumberError:
        return ""
