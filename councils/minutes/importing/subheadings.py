"""Finds the sub-headings in a list of members, such as 「（１）対面」, which read like a name without a title."""

import re
from collections.abc import Iterator, Mapping, Sequence

from councils.minutes.importing.attendees import has_label
from councils.minutes.importing.roles import Role, Value
from councils.minutes.importing.shapes import Doubt, Name, Weight, fold
from councils.minutes.importing.speakers import MEMBER_ROLES

# How or where somebody took part.
_WAYS = re.compile(
    r"対面|書面|会場|現地|来[場庁所]|参[加集]|[出欠]席|委任|遠隔|電話|会議|庁舎|部会|分科会"
    r"|オンライン|リモート|ウェブ(?!スター)|\b(?:web|online|zoom|teams|webex)\b",
    re.IGNORECASE,
)
# Bullets are left out: ◎ and ○ mark the chair among plain names.
_MARK = re.compile(r"[（(]?(?:\d{1,2}|[ア-ン])[）).．\s]|[⑴-⒇①-⑳Ⅰ-Ⅻ]")


def subheadings(names: Sequence[Name], unknown: Sequence[Name], texts: Mapping[int, str]) -> Iterator[Doubt]:
    """Ask about each of one group's `names` that the roster lacks and that looks like a heading.

    `texts` are the lines by number. A name that the clerk typed has no line, and is taken as it is.
    """
    lines = [name.line for name in names]
    for name in names:
        if not name.line or name not in unknown:
            continue
        is_alone = lines.count(name.line) == 1
        below = next((texts[line] for line in lines if line > name.line), "")
        if _is_no_name(name) or (is_alone and _heads(texts[name.line], below)):
            question = f"「{name}」は、名簿になく、見出しか番号のようです。委員の氏名であれば、このまま取り込みます。"
            others = (Role.HEADING,) if is_alone else ()  # A line with other names is no heading as a whole.
            yield Doubt(name.line, str(name), question, Weight.RISKY, others, Value.ATTENDEES.label)


def _is_no_name(name: Name) -> bool:
    """Say whether it is a way of taking part, or begins with its line's number: 「①対面」, 「ア 本館」."""
    words = f"{name.surname} {name.given_name}"
    return bool(_WAYS.search(fold(words)) or _MARK.match(words))


def _heads(text: str, below: str) -> bool:
    """Say whether a marked line stands over unmarked names. In a numbered list of names, each line has a mark."""
    if has_label(text) or re.search(MEMBER_ROLES, fold(text)):
        return False
    return bool(below and _MARK.match(text) and not _MARK.match(below))
