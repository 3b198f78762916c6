"""Finds text parsed as a new member's name that may be a sub-heading, a job title or part of a sentence."""

import re
from collections.abc import Iterator, Mapping, Sequence

from councils.minutes.importing.attendees import has_label
from councils.minutes.importing.datatypes import ImportIssue, Name, Severity, fold
from councils.minutes.importing.line_roles import LineRole, Value
from councils.minutes.importing.speakers import MEMBER_ROLES

# How or where somebody took part.
_WAYS = re.compile(
    r"対面|書面|会場|現地|来[場庁所]|参[加集]|[出欠]席|委任|遠隔|電話|会議|庁舎|部会|分科会"
    r"|オンライン|リモート|ウェブ(?!スター)|\b(?:web|online|zoom|teams|webex)\b",
    re.IGNORECASE,
)
# A particle after a kanji (例示と試験, but not 井の口), a leading particle, or a title that is not a known role.
_NOT_ONLY_A_NAME = re.compile(
    r"(?<=[一-鿿々])(?:[とはがもをやら]|(?<=..)の|ほか|など|より|から)(?:$|[一-鿿])|^[のとはがもを][一-鿿]{2}"
    r"|^(?:[副各両他等全計仮同]|ほか|ら|など)$|[各両副]$|以[上下]|全員|代[理行]|職務|顧問|参与|[理監幹]事|書記|臨時|名誉"
    r"|公募|推薦|[新再前後]任|退[席任]|遅[参刻]|早退|途中|欠員|傍聴|別[紙添表]|名簿|参照|省略|[のた]とおり"
)
# Bullets are excluded, because ◎ and ○ mark the chair among plain names.
_MARK = re.compile(r"[（(]?(?:\d{1,2}|[ア-ン])[）).．\s]|[⑴-⒇①-⑳Ⅰ-Ⅻ]")


def suspicious_name_issues(
    names: Sequence[Name], unknown: Sequence[Name], texts: Mapping[int, str]
) -> Iterator[ImportIssue]:
    """Yield a question for each name in `names` that is not on the roster and does not look like a name.

    `texts` maps line numbers to their text. A name entered by the user has no line, and is accepted as it is.
    """
    lines = [name.line for name in names]
    for name in names:
        if not name.line or name not in unknown:
            continue
        is_alone = lines.count(name.line) == 1
        below = next((texts[line] for line in lines if line > name.line), "")
        if _is_no_name(name) or (is_alone and _is_subheading_above(texts[name.line], below)):
            question = f"「{name}」は、名簿になく、見出しか番号のようです。委員の氏名であれば、このまま取り込みます。"
            others = (LineRole.HEADING,) if is_alone else ()  # A line with other names on it cannot be a heading.
            yield ImportIssue(name.line, str(name), question, Severity.RISKY, others, Value.ATTENDEES.label)
        elif _NOT_ONLY_A_NAME.search(name.surname) or _is_title(name.given_name):
            question = f"「{name}」は、名簿になく、氏名以外の語を含むようです。氏名であれば、このまま取り込みます。"
            yield ImportIssue(name.line, str(name), question, Severity.RISKY, column=Value.ATTENDEES.label)


def _is_title(given_name: str) -> bool:
    """Return whether a parsed given name is more likely a job title.

    A single character such as 等, or kana such as はな, counts as a normal name.
    """
    return len(given_name) > 1 and not re.search("[ぁ-ん]", given_name) and bool(_NOT_ONLY_A_NAME.search(given_name))


def _is_no_name(name: Name) -> bool:
    """Return whether a parsed name is really a mode of attendance or starts with a list number:
    「①対面」, 「ア 本館」.
    """
    words = f"{name.surname} {name.given_name}"
    return bool(_WAYS.search(fold(words)) or _MARK.match(words))


def _is_subheading_above(text: str, below: str) -> bool:
    """Return whether `text` is a numbered sub-heading above the unnumbered names in `below`.

    In a numbered list of names, every line would have a number.
    """
    if has_label(text) or re.search(MEMBER_ROLES, fold(text)):
        return False
    return bool(below and _MARK.match(text) and not _MARK.match(below))
