"""Maps the column headings of an imported file to a register's columns."""

import difflib
import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from functools import cache, lru_cache

from nerima_core.common.text import name_key
from nerima_core.exchange.columns import Column
from nerima_core.exchange.importing.synonyms import normalize_synonyms
from nerima_core.exchange.rows import ASIDE, SUGGESTED, SourceColumn

CHOSEN, EXACT, SYNONYM, GUESSED, SERIAL = "chosen", "exact", "synonym", "guessed", "serial"
ALIKE = "alike"  # a differently worded heading of the register
# verdict → the label, kind and icon of its badge
VERDICTS = {
    CHOSEN: ("指定", "ok", "check"),
    EXACT: ("一致", "ok", "check"),
    SYNONYM: ("一致", "ok", "check"),
    ALIKE: ("類似", "ok", "check"),
    SUGGESTED: ("推定", "warn", "alert"),
    GUESSED: ("推定", "warn", "alert"),
    SERIAL: ("連番", "", ""),
    ASIDE: ("対応なし", "", ""),
}
_RANKS = [CHOSEN, EXACT, SYNONYM, ALIKE, GUESSED]
LONGEST = 120  # in characters; a longer text is a value, not a heading
_LONGEST_ALIKE = 30
_SPELLINGS = {"及ビ": "オヨビ", "又ハ": "マタハ", "政令": "令", "年月日": "日", "取リ扱ウ": "取扱", "取扱イ": "取扱"}
_ORNAMENTS = re.compile(
    r"^\(?\d{1,2}(?:[).](?=\D)|(?=[^\d年月日号.]))|^[【\[・■●◆○*※]|※.*|\((?:必須|任意|注\d*|\*\d*)\)|[】\]、,・:*.ノ]"
)
_BRACKETS = re.compile(r"\([^()]*\)$")
_SCALE = re.compile(r"\((?:単位)?[百千万][^()]?\)$")
_SERIALS = {"no", "番号", "連番", "通番", "項番", "通シ番号", "整理番号", "順番", "#", "項"}
_HOLDS, _USES = re.compile("保有|提供(?!先|を受)|させる|収集"), re.compile("利用|申請|依頼|提供先|を受")
_SENSITIVE = re.compile("要配慮|要注意|センシティブ|機微|病歴|障害|信条|犯罪|人種|社会的身分|診療|健康診断")


@lru_cache(maxsize=4096)
def heading_key(text: str) -> str:
    """Normalize a column heading for comparison.

    Character width, spaces, numbering, footnotes, の and spellings such as 及び/および are ignored.
    """
    key = name_key(re.sub(r"^\d{1,2}\s+(?=\D)", "", text))
    for spelling, usual in _SPELLINGS.items():
        key = key.replace(spelling, usual)
    return _ORNAMENTS.sub("", key)


def is_scaled(heading: str) -> bool:
    """Return whether a column heading says that its figures are in hundreds, thousands or ten thousands."""
    return bool(_SCALE.search(heading_key(heading)))


def looks_sensitive(heading: str) -> bool:
    """Return whether a column heading suggests sensitive personal information (要配慮個人情報)."""
    return bool(_SENSITIVE.search(heading))


class Headings:
    """A matcher from a file's column headings to one register's columns, which includes the user's own mappings."""

    def __init__(self, columns: Sequence[Column], chosen: Mapping[str, str]) -> None:
        self.columns = {column.label: column for column in columns}
        self.required = {column.label for column in columns if column.required}
        self.ignored = {column.label for column in columns if column.readonly}
        self.known = {heading_key(word): (one.label, ALIKE) for one in columns for word in one.fallbacks}
        self.known |= {heading_key(word): (one.label, SYNONYM) for one in columns for word in one.also}
        self.known |= {heading_key(label): (label, EXACT) for label in self.columns}
        labels = defaultdict(set)
        for key, (label, _) in self.known.items():
            labels[normalize_synonyms(key)].add(label)
        self.alike = {key: same.pop() for key, same in labels.items() if len(same) == 1 and key}
        self._nearest = cache(self._find_nearest)  # cached, because a header may be repeated on each printed page
        self.chosen = {}
        for heading, label in chosen.items():
            if not label or label in self.columns:
                self.chosen[name_key(heading)] = label
            elif heading_key(label) in self.known:  # the custom field was renamed after the user chose it
                self.chosen[name_key(heading)] = self.known[heading_key(label)][0]

    def label_of(self, text: str) -> str:
        """Return the register heading that a single cell's text matches, or "" if there is none."""
        return self.find((text,))[0]

    def find(self, parts: Sequence[str], suffix: str = "") -> tuple[str, str]:
        """Return the register heading that matches a file heading ("" if none does), and the verdict on how it matched.

        `parts` has the heading's text from each header row.
        """
        if not parts or max(map(len, parts)) > LONGEST:
            return "", ASIDE
        for text in ("／".join(parts), parts[-1]):
            if self.chosen and (key := name_key(text + suffix)) in self.chosen:
                return self.chosen[key], CHOSEN
        if parts[-1] in self.columns and len(parts) == 1:
            return parts[-1], EXACT
        keys = [heading_key(part) for part in parts]
        together = ["".join(keys), "".join(reversed(keys))]
        # Try exact matches first: 「開示請求等を受理する組織／名称」 is the organization's name, not the file's.
        alone = [key for key in reversed(keys) if self.known.get(key, ("", ""))[1] == EXACT]
        alone += keys[::-1]
        if _SCALE.search(keys[-1]):
            return "", ASIDE  # scaled figures would be read too small, e.g. by a factor of 1,000
        tried = dict.fromkeys((*together, *alone, *(_BRACKETS.sub("", key) for key in alone)))
        for key in tried:
            if key in self.known:
                return self.known[key]
        if keys[-1] in _SERIALS:
            return "", SERIAL
        label = next(filter(None, (self._find_alike(key) for key in tried if len(key) < _LONGEST_ALIKE)), "")
        return label, ALIKE if label else ASIDE

    def _find_alike(self, key: str) -> str:
        named = self.known.get(key.removesuffix("名称").removesuffix("名"))
        return named[0] if named else self.alike.get(normalize_synonyms(key), "")

    def label_by_values(self, texts: Sequence[str]) -> str:
        """Return the register heading whose value pattern (years, for example) matches all `texts`, or "".

        This identifies a column that has no heading.
        """
        telling = [(label, one.widget.pattern) for label, one in self.columns.items() if one.widget.pattern]
        return next((label for label, pattern in telling if texts and all(map(pattern.fullmatch, texts))), "")

    def label_by_both(self, heading: str, texts: Sequence[str]) -> str:
        """Return the register column that an imported column matches by its vague heading (「対象」) and its values.

        A register column's `hint` has a pattern for `heading` and one for all `texts`. Return "" if none matches both.
        """
        for label, column in self.columns.items():
            if column.hint and column.hint[0].search(heading) and texts and all(map(column.hint[1].fullmatch, texts)):
                return label
        return ""

    def score(self, headings: Iterable[Sequence[str]]) -> int:
        """Return how many different register columns the given file headings match."""
        return len({self.find(parts)[0] for parts in headings} - {""})

    def match(self, sources: Sequence[SourceColumn]) -> None:
        """Map each file column to a register column, setting its `target`, `verdict` and `suggestion` in place."""
        rivals: dict[str, list[SourceColumn]] = defaultdict(list)
        for source in sources:
            source.target, source.verdict = self.find(source.parts, source.suffix)
            source.suggestion, source.is_ignored = "", source.target in self.ignored
            rivals[source.target].append(source)
        for label, same in list(rivals.items()):
            if label and (other := self.columns[label].counterpart) and other not in rivals and len(same) == 2:
                rivals[other] = _reassign_holder_column(same, other)
            if label:
                _keep_best_match(same)
        free = [label for label, column in self.columns.items() if label not in rivals and not column.readonly]
        for source in sources:
            if (
                source.verdict == ASIDE
                and not is_scaled(source.heading)
                and (label := self._nearest(source.heading, tuple(free)))
            ):
                source.suggestion, source.verdict = label, SUGGESTED
                free.remove(label)

    def twice(self, sources: Sequence[SourceColumn]) -> list[str]:
        """Return an error message for each mapped heading that occurs more than once, unless the user has mapped it."""
        counts = Counter((one.parts, one.target) for one in sources if one.target and one.verdict != CHOSEN)
        words = "見出し「{}」が{}列あります。取り込まない列を除外してください。"
        return [words.format("／".join(parts), count) for (parts, _), count in counts.items() if count > 1]

    def _find_nearest(self, heading: str, free: Sequence[str]) -> str:
        keys = {key: label for key, (label, _) in self.known.items() if label in free and label != "管理番号"}
        close = difflib.get_close_matches(heading_key(heading), keys, n=1, cutoff=0.7)
        return keys[close[0]] if close else ""


def _reassign_holder_column(pair: list[SourceColumn], other: str) -> list[SourceColumn]:
    """Reassign one of two columns with the same target to the counterpart `other`, and return it in a list.

    Of two department or activity columns, one is for the user of the data and one for its holder. The holder's column
    is removed from `pair`; it is a guess if the headings do not say which it is. Return [] if no column is reassigned.
    """
    free = [source for source in pair if source.verdict != CHOSEN]
    holders = [source for source in free if _HOLDS.search(source.heading)]
    holders = holders or [source for source in free if not _USES.search(source.heading)]
    if not holders or (pair[0].parts[0] == pair[1].parts[0] and len(holders) > 1 and pair[0].parts != pair[1].parts):
        return []  # such as division (部) and section (課) under one shared heading
    holder = holders[-1]
    holder.target, holder.verdict = other, SYNONYM if len(holders) == 1 else GUESSED
    pair[:] = [source for source in pair if source is not holder]
    return [holder]


def _keep_best_match(rivals: list[SourceColumn]) -> None:
    """Keep the best of several file columns that map to the same target, and unmap the others.

    Columns that the user chose, or that share the best one's top-level heading, are kept too.
    """
    best = min(rivals, key=lambda source: _RANKS.index(source.verdict))
    for source in rivals:
        if source is not best and source.verdict != CHOSEN and source.parts[0] != best.parts[0]:
            source.target, source.verdict = "", ASIDE
