"""Parses the text other than names in a list of members: closing phrases, and remarks about absences."""

import re
from collections.abc import Iterator, Sequence

from councils.minutes.importing.datatypes import ImportIssue, Name, Severity, fold
from councils.minutes.importing.speakers import MEMBER_ROLES

_ROLE = rf"(?:{MEMBER_ROLES})(?!会)"
_NUMBER = r"(?:\d{1,3}|[二三四五六七八九十]{1,3})"
_TOTAL = r"(?:以上|合?計)"
# Matches the words between a name and its role in 試験の各委員, 試験両副会長 and 試験の3名の委員. A bare kanji numeral
# may end a given name, so it counts only after の or 以上.
_BEFORE_ROLE = re.compile(
    rf"(?:の?\s?[各両]|(?:の|{_TOTAL})\s?{_NUMBER}\s?(?:[名人]の?)?|(?<![第\d])\d{{1,3}}\s?(?:[名人]の)?)\s?(?={_ROLE})"
)
_AT_END = re.compile(
    rf"の?\s?[各両諸]氏|の(?=\s?{_TOTAL}?\s?\d{{1,3}}\s?[名人]$)|(?:^|\s)以上$"
    r"|(?:(?<=委員)|(?<=[会員座議]長))\s?(?:ほか|他|等|ら|など|各位|以上|の皆(?:様|さん))$"
    r"|(?<=[員長名氏])\s?[がは]出席(?:した)?$"
)
_REASON = rf"(?:本日|当日|(?:(?!{_ROLE})[^、。（）()\s]){{1,10}}?(?:のため|により|につき))?[、\s]?"
_ABSENT = r"ご?欠席(?:した|しました|された|です|でした)?。?"
_NAMES = rf"[^（）()※。]{{1,200}}?{_ROLE}"
_ABSENCE_REMARK = re.compile(
    rf"(?:[（(]\s?※?|※|(?:^|。|\s)なお)(?:なお)?[、\s]?"
    rf"(?:(?P<before>{_NAMES})[はが]?[、\s]?{_REASON}{_ABSENT}|欠席(?:者|委員)?[は、\s]+(?P<after>{_NAMES}))\s?(?:[）)]|$)"
)
_OWN_ABSENCE = re.compile(
    rf"[（(【〔](?![^）)】〕]*{_ROLE})(?:欠|{_REASON}欠席|(?:公務|病気|都合|所用)欠席|病欠|公欠)[）)】〕]"
)
_NO_WHOLE_ABSENCE = re.compile(r"欠席(?:者|委員)?[:は]?(?:なし|無|\d+[名人])|(?:途中|一部|以[降後]|から|まで).*欠席")
_ABOUT_A_MEMBER = re.compile(rf"(?P<name>.+?){_ROLE}[はがも]")
_LONGEST = 2000  # Characters; longer text cannot be a list of names.


def without_closing_words(part: str) -> str:
    """Return an entry of a member list without closing phrases such as 「の各」 and 「以上」."""
    return _BEFORE_ROLE.sub(" ", _AT_END.sub(" ", part.rstrip("。")))


def split_absences(text: str) -> tuple[str, list[str]]:
    """Return the text without absence remarks such as 「（仮設委員は欠席）」, and the names listed in each remark."""
    if "欠席" not in text or len(text) > _LONGEST:
        return text, []
    names = [found["before"] or found["after"] for found in _ABSENCE_REMARK.finditer(text)]
    return _ABSENCE_REMARK.sub("", text).strip(), names


def is_marked_absent(part: str) -> bool:
    """Return whether a name has a bracketed note that the member was absent, such as 「（当日欠席）」."""
    return "欠" in part and bool(_OWN_ABSENCE.search(part[:_LONGEST]))


def remark_issues(remarks: Sequence[tuple[int, str]], listed: Sequence[Name]) -> Iterator[ImportIssue]:
    """Yield an ImportIssue for each bracketed remark that was left unparsed in the minutes' list of members.

    `remarks` are (line number, text) pairs. The issue needs the user's answer if the remark may affect attendance;
    otherwise it is only a note.
    """
    for line, remark in remarks:
        words = fold(remark)[:_LONGEST]
        about = _ABOUT_A_MEMBER.match(words)
        is_unlisted = about and not any(name.surname in about["name"] for name in listed)
        if is_unlisted or (re.search("欠席|不参加", words) and not _NO_WHOLE_ABSENCE.search(words)):
            question = "括弧内の出欠を読み取れません。必要であれば、出席委員と欠席委員を修正してください。"
            yield ImportIssue(line, remark, question, Severity.RISKY)
        else:
            yield ImportIssue(line, remark, "括弧内の記載は、氏名と出欠には反映しません。")
