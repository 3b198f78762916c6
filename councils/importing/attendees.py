"""Who attended (出席者): the members present and absent, and the officials by their titles."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from councils.importing.shapes import NUMBERING, Doubt, Lines, Name, fold, is_cut
from councils.importing.speakers import MEMBER_ROLES, OFFICIAL
from councils.naming import joined_name

_GROUPS = {
    "absent": r"欠\s*席(?:\s*者|\s*委\s*員)?",
    "officials": (
        r"(?:[区市町村都道府県]|行政|執行機関)\s*側(?:出席者)?|事\s*務\s*局(?:職員|出席者)?|説\s*明\s*[員者]|(?:出席|関係)?職\s*員"
        r"|実施機関|[所主]管課|担当課|理事者|幹事|オブザーバー|参考人|その他|[区市町村]"
    ),
    "members": r"(?:出\s*席\s*)?委\s*員|出\s*席(?:\s*者)?",
}
_ANY = "|".join(f"(?P<{key}>{words})" for key, words in _GROUPS.items())
_CLOSE = r"[】〕］\]＞>》）)]"
_FIRST = re.compile(rf"{NUMBERING}?\s*[【〔［\[＜<《（(]?\s*(?:{_ANY})(?:\s*{_CLOSE}\s*[：:]?|\s*[：:]|\s|$|(?=[（(]))")
# Within a line a label needs its colon or its brackets; 委員 there is the end of a name.
_WITHIN = re.compile(
    rf"(?<=[\s、])(?=[（(](?:{_GROUPS['officials']})[）)])|"
    rf"(?<=[\s、。員）)])(?=[【〔［＜（(]?(?:{_GROUPS['absent']}|{_GROUPS['officials']})\s*[：:】〕］＞])|(?<=\S)(?=[（(]欠席\w*[：:])"
)
_SEPARATOR = re.compile(r"(?:[、，,；;／/\t]|(?<![ァ-ー])・|・(?![ァ-ー]))(?![^（()）]*[）)])")
_NOTE = re.compile(r"[（(]([^（）()]*)[）)]")
_NO_NAME = re.compile(
    r"(?:以上|計|全|ほか|他)?\s*\d+\s*[名人](?:中\s*\d+\s*[名人])?|※?敬称略|五十音順|順不同|^(?:なし|無し?)$|^\d+$"
)
_COLUMN = re.compile(r"氏名|役職名?|職名|区分|所属|備考|出欠")
_ROLES = re.compile(rf"({MEMBER_ROLES})(?!会)")
_FLAGS = {
    "出席": "members",
    "出": "members",
    "○": "members",
    "〇": "members",
    "欠席": "absent",
    "欠": "absent",
    "×": "absent",
}


@dataclass
class Attendees:
    """`printed`: all that is said of the members, as it stands in the file."""

    members: list[Name] = field(default_factory=list)
    absent: list[Name] = field(default_factory=list)
    officials: list[str] = field(default_factory=list)
    printed: str = ""


def read_attendees(lines: Lines, doubts: list[Doubt]) -> Attendees:
    """The lines under 出席者, 欠席者, 事務局 and the like."""
    found = Attendees()
    printed: dict[str, list[str]] = {"members": [], "absent": []}
    for number, group, text in _groups(lines):
        if group != "officials":
            printed[group].append(text.replace("\t", "\u3000").strip("、"))
        for part in filter(None, (part.strip() for part in _SEPARATOR.split(text))):
            if group == "officials":
                found.officials += _titles(part)
            elif fold(part) in _FLAGS:
                if _FLAGS[fold(part)] == "absent" and found.members:
                    found.absent.append(found.members.pop())
            elif _is_official(part):
                found.officials += _titles(part)
                doubts.append(Doubt(number, part, "委員ではなく、職員の職名として読みました。"))
            else:
                is_absent = group == "absent" or bool(re.search("[（(]欠席?[）)]", part))
                _add(found, _names(part, number, doubts), is_absent, number, doubts)
    absent = "、".join(printed["absent"])
    found.printed = "、".join(printed["members"]) + (f"\u3000欠席：{absent}" if absent else "")
    return found


def _groups(lines: Lines) -> Iterator[tuple[int, str, str]]:
    """Each stretch of text with the group that its label names; lines of a page are joined first."""
    joined: Lines = []
    goes_on = False
    for number, line in lines:
        if goes_on and not _FIRST.match(line):
            joined[-1] = (joined[-1][0], joined[-1][1] + line)
        else:
            joined.append((number, line))
        is_whole = line.endswith(("、", "委員", "長")) or "\t" in line
        goes_on = (is_cut(line) and not is_whole) or line.endswith("委")
    group = "members"
    for number, line in joined:
        for text in _WITHIN.split(line):
            rest = text.strip()
            while label := _FIRST.match(rest):
                # 委員 under 欠席者 is a member's role, not the start of those present.
                is_role = group == "absent" and fold(label["members"] or "") == "委員"
                group = group if is_role else str(label.lastgroup)
                rest = rest[label.end() :].strip()
                if rest.startswith(("（", "(")) and _NOTE.fullmatch(rest):
                    rest = rest[1:-1]
            if rest.count("）") > rest.count("（"):
                rest = rest.removesuffix("）")
            if rest:
                yield number, group, rest


def _is_official(part: str) -> bool:
    bare = _NOTE.sub("", part)
    return not _ROLES.search(bare) and bool(
        re.search("[課部係室局所次]長|主[査事幹任]|参事|補佐|副?[区市町村]長$", bare)
    )


def _titles(part: str) -> list[str]:
    words = part.split()
    return words if all(OFFICIAL.fullmatch(word) and not word.endswith(("部", "課")) for word in words) else [part]


def _add(found: Attendees, names: list[Name], is_absent: bool, number: int, doubts: list[Doubt]) -> None:
    for name in names:
        if name in found.members or name in found.absent:
            doubts.append(Doubt(number, str(name), "同じ氏名が二度あります。一人として読みました。"))
        else:
            (found.absent if is_absent else found.members).append(name)


def _names(part: str, number: int, doubts: list[Doubt]) -> list[Name]:
    """「山田会長」, 「会長 山田 太郎」, 「中村（三）委員」, or several with blanks between them."""
    text = re.sub(r"副\s*会\s*長|会\s+長|委\s+員", lambda found: "".join(found[0].split()), part)
    text = _NOTE.sub(lambda note: note[0] if _is_distinction(note[1]) else " ", text)
    names = []
    for words in _ROLES.split(_NO_NAME.sub(" ", text))[::2]:
        for one in _apart(words.strip(" \u3000：:◎○〇※。")):
            mark = _NOTE.search(one)
            surname, _, given = joined_name(re.sub("(?<=..)[氏様]$", "", _NOTE.sub("", one))).partition("\u3000")
            if _COLUMN.fullmatch(surname + given):
                continue
            if re.fullmatch(r"[^\W\d]{1,10}|[ァ-ー・]+", surname) and not re.search("大学|[協士議]会|教授|弁護士", one):
                names.append(Name(surname, mark[1] if mark else "", given))
            else:
                doubts.append(Doubt(number, one, "委員の名として読めません。"))
    return names


def _is_distinction(note: str) -> bool:
    return bool(re.fullmatch(r"[^\W\d]{1,2}", note)) and not _ROLES.fullmatch(note) and note not in (*_FLAGS, "公募")


def _apart(words: str) -> list[str]:
    """Two words are one name, as are characters spaced out; more are several, parted at the widest gaps."""
    parts = words.split()
    if len(parts) <= 2 or (len(parts) <= 6 and sum(len(part) == 1 for part in parts) >= len(parts) - 1):
        return [words] if words else []
    gaps = re.findall(r"\s+", words)
    return [part.strip() for part in words.split(max(gaps, key=lambda gap: len(gap.replace("\u3000", "  "))))]
