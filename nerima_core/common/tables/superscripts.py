"""Converts superscript and subscript runs to plain text that cannot be mistaken for part of a number or a name."""

import re
import unicodedata
from collections.abc import Sequence
from itertools import groupby

UP, DOWN = "superscript", "subscript"  # as Office names them
_SUPERSCRIPTS = str.maketrans("0123456789()", "⁰¹²³⁴⁵⁶⁷⁸⁹⁽⁾")
_MARK = re.compile(r"\(?(?:[※*†]+|注)\d*\)?")


def to_plain_text(runs: Sequence[tuple[str, str]]) -> tuple[list[str], str]:
    """Return the plain text of each run, and any superscript or subscript text whose meaning was not recognized.

    Each run is (text, level), where the level is UP, DOWN or anything else for normal text. 850 with a superscript 1
    becomes 850¹. Unrecognized text is kept, in brackets. If all the text is on one level, it is returned unchanged.
    """
    texts, unread = [text for text, _ in runs], ""
    levels = [level if level in (UP, DOWN) else "" for _, level in runs]
    if not any(levels) or len({level for text, level in zip(texts, levels, strict=True) if text.strip()}) < 2:
        return texts, ""
    for level, group in groupby(range(len(runs)), levels.__getitem__):
        first, *rest = group
        words = "".join(texts[at] for at in (first, *rest))
        folded = unicodedata.normalize("NFKC", words).strip()
        is_formula = level == DOWN and first > 0 and re.search(r"[A-Za-z]\Z", texts[first - 1])  # as in CO₂
        if not level or is_formula or folded in ("", "st", "nd", "rd", "th", "TM", "®"):
            continue
        if level == UP and re.fullmatch(r"\(?[0-9]{1,2}\)?", folded):
            words = folded.translate(_SUPERSCRIPTS)
        else:
            unread += "" if _MARK.fullmatch(folded) else words
            words = f"（{words.strip('()（）')}）"
        texts[first : first + 1 + len(rest)] = [words, *[""] * len(rest)]
    return texts, unread
