"""Parses the attendees (出席者) of imported minutes: members present and absent, and officials by job title."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field, replace

from councils.members.naming import joined_name
from councils.minutes.importing import attendance_remarks as remarks
from councils.minutes.importing.datatypes import NUMBERING, PASTED_BULLETS, ImportIssue, Name, Severity, fold, is_cut
from councils.minutes.importing.line_roles import PEOPLE, LineRole, MinutesLine
from councils.minutes.importing.speakers import MEMBER_ROLES, OFFICIAL

_GROUPS = {
    "absent": r"欠\s*席(?:\s*者|\s*委\s*員)?",
    "officials": (
        r"(?:[区市町村都道府県]|行政|執行機関)\s*側(?:出席者)?|事\s*務\s*局(?:職員|出席者)?|説\s*明\s*[員者]|(?:出席|関係)?職\s*員"
        r"|実施機関|[所主]管課|担当課|理事者|幹事|オブザーバー|参考人|その他|[区市町村]"
    ),
    "attendees": r"(?:出\s*席\s*)?委\s*員|出\s*席(?:\s*者)?",
}
_AND = "及び|および|並びに|ならびに"
_MEMBERS = rf"(?:出席|審[議査]会)?(?:{MEMBER_ROLES})"
_JOINER = rf"\s*(?:{_AND}|[・、])\s*"
# A label may name several kinds of one group: 委員及び専門委員, 事務局・説明員.
_LABELS = _GROUPS | {
    "officials": rf"(?:{_GROUPS['officials']})(?:(?:{_AND}|・)(?:{_GROUPS['officials']})){{0,3}}",
    "attendees": rf"{_MEMBERS}(?:{_JOINER}{_MEMBERS}){{1,4}}|審[議査]会委員|{_GROUPS['attendees']}",
}
_ANY = "|".join(f"(?P<{key}>{words})等?" for key, words in _LABELS.items())
_CLOSE = r"[】〕］\]＞>》）)]"
_FIRST = re.compile(rf"{NUMBERING}?\s*[【〔［\[＜<《（(]?\s*(?:{_ANY})(?:\s*{_CLOSE}\s*[：:]?|\s*[：:]|\s|$|(?=[（(]))")
# In the middle of a line, a label needs a colon or brackets; 委員 there is the suffix of a name.
_WITHIN = re.compile(
    rf"(?<=[\s、])(?=[（(](?:{_GROUPS['officials']})[）)])|"
    rf"(?<=[\s、。員）)])(?=[【〔［＜（(]?(?:{_GROUPS['absent']}|{_GROUPS['officials']})\s*[：:】〕］＞])|(?<=\S)(?=[（(]欠席\w*[：:])"
)
# This mark follows a name, so it does not start a group.
_ABSENCE_MARK = re.compile(r"(?<=\w)[【〔]欠席[】〕](?=、|$)")
_SEPARATOR = re.compile(rf"(?:{_AND}|[、，,；;／/\t]|(?<![ァ-ー])・|・(?![ァ-ー]))(?![^（()）【】]*[）)】])")
_NOTE = re.compile(r"[（(【〔]([^（）()【】〔〕]*)[）)】〕]")
_COUNT = re.compile(r"(?:\d+\s*[名人]中\s*)?(\d+)\s*[名人]")
_COUNT_AND_NAMES = re.compile(r"^(?:委員)?\s*(\d+\s*[名人])\s*[（(](.{2,})[）)]$")
_NO_NAME = re.compile(
    r"(?:以上|計|全|ほか|他)?\s*\d+\s*[名人](?:中\s*\d+\s*[名人])?|※?敬称略|五十音順|順不同|^(?:なし|無し?)$|^\d+$"
)
_COLUMN = re.compile(r"氏名|役職名?|職名|区分|所属|備考|出欠")
_AFFILIATION = re.compile("大学|[協士議合治内]会|教授|弁護士|公募|学識|代表|[区市町村]民|議員|会社|法人")
_ROLES = re.compile(rf"({MEMBER_ROLES})(?!会)")
_SPACED_ROLE = re.compile(r"副\s*(?:[会議座]|委\s*員)\s*長|[会議座]\s+長|委\s+員(?:\s+長(?!\S))?")
_TWO_FULL_NAMES = re.compile(r"[一-鿿々]{2}\w+\s+[一-鿿々]{4,}")  # The second word is too long for a given name.
_ABSENCES = ("欠席", "欠", "×")
_FLAGS = ("出席", "出", "○", "〇", *_ABSENCES)


@dataclass
class Attendees:
    """The people listed in imported minutes. `printed` is the text listing the members present and absent."""

    members: list[Name] = field(default_factory=list)
    absent: list[Name] = field(default_factory=list)
    officials: list[str] = field(default_factory=list)
    printed: str = ""


def has_label(text: str) -> bool:
    """Return whether the line starts with the label of an attendee group, such as absent (欠席) or secretariat
    (事務局).
    """
    return bool(_FIRST.match(text))


def is_list(text: str) -> bool:
    """Return whether the line is recognizable as a list of council members without a heading above it."""
    label = _FIRST.match(text)
    return bool(label and label["attendees"]) or len(_ROLES.findall(text)) > 1


def is_row(cells: list[str]) -> bool:
    """Return whether the table cells are a row of a member list, with a role first or an attendance mark last."""
    return bool(_ROLES.fullmatch(fold(cells[0]))) or fold(cells[-1]) in (*_FLAGS, "出欠")


def fits(text: str, group: LineRole, last: str) -> bool:
    """Return whether the text continues a list of attendees whose previous line is `last`."""
    if "について" in text:
        return False
    if "\t" in text:  # Either a row of the attendee table, or the next row of the surrounding form.
        first = text.partition("\t")[0]
        is_listed = is_row(text.split("\t")) or has_label(text) or _is_official(first) or _COLUMN.fullmatch(fold(first))
        return bool(is_listed or _AFFILIATION.search(text) or _ROLES.fullmatch(fold(text.rpartition("\t")[2])))
    if _AFFILIATION.search(text) and last and len(text) <= 30:
        return True
    if (
        has_label(text)
        or _ROLES.search(text)
        or _is_official(text)
        or not _NO_NAME.sub("", _NOTE.sub("", text)).strip()
    ):
        return True
    if re.search("[：:]", text) or re.match(r"\d", text):
        return False
    if not last or last.endswith(("、", "，")) or is_cut(last) or fold(text) in _FLAGS or _COLUMN.fullmatch(fold(text)):
        return True
    # A bare name: lists put one on each line, or write each with a space in it.
    is_alike = bool(_SEPARATOR.search(text)) == bool(_SEPARATOR.search(last)) and not _ROLES.search(last)
    is_title = group == LineRole.OFFICIALS and OFFICIAL.fullmatch(text)
    return bool(is_title or "、" in text or re.fullmatch(r"\w{1,4}(?:\s+\w{1,4})+\W*.*", text)) or (
        is_alike and group != LineRole.OFFICIALS and len(text) <= 8
    )


def groups_of(text: str, group: LineRole, *, is_chosen: bool) -> tuple[LineRole, LineRole]:
    """Return which attendee list (present, absent or officials) a line of minutes is in at its start and at its end.

    `group` is the list in effect above the line. `is_chosen` means that the user chose it, so a label at the start of
    the line does not override it.
    """
    found = [one for one, _ in _labelled_segments(text, group, is_chosen=is_chosen)]
    # A bracketed absence ends at its closing bracket.
    is_aside = len(found) > 1 and re.search(r"[（(]欠席\w*[：:][^（(]*[）)]$", text)
    return found[0], found[-2 if is_aside else -1]


def read_attendees(
    lines: list[MinutesLine], doubts: list[ImportIssue], typed: Mapping[str, str] | None = None
) -> Attendees:
    """Parse the attendee lines into members present, members absent and officials.

    `typed` maps a group to text entered by the user. It replaces that whole group, and a member named in it is removed
    from the other group of members.
    """
    own: list[ImportIssue] = []
    found = _read(list(_groups(lines, own)), own)
    texts = {group: text for group in PEOPLE if (text := (typed or {}).get(group)) is not None}
    if LineRole.OFFICIALS in texts:
        found.officials = [part.strip() for part in re.split("[、\n]", texts.pop(LineRole.OFFICIALS)) if part.strip()]
    if not texts:
        doubts += own
        return found
    given = _read([(0, group, line) for group, text in texts.items() for line in text.splitlines()], doubts)
    for group, names, read in (
        (LineRole.ATTENDEES, given.members, found.members),
        (LineRole.ABSENT, given.absent, found.absent),
    ):
        if group not in texts:
            names += [name for name in read if name not in (*given.members, *given.absent)]
    printed = _printed([name.listed for name in given.members], [name.listed for name in given.absent])
    return Attendees(given.members, given.absent, found.officials + given.officials, printed)


def _read(stretches: list[tuple[int, LineRole, str]], doubts: list[ImportIssue]) -> Attendees:
    found = Attendees()
    printed: dict[LineRole, list[str]] = {group: [] for group in PEOPLE}
    unused: list[tuple[int, str]] = []
    remarked: list[Name] = []
    for number, group, whole in stretches:
        printed[group].append(whole.replace("\t", "\u3000").strip("、"))
        text, absences = remarks.split_absences(whole)
        remarked += [name for part in _parts("、".join(absences)) for name in _names(part, number, doubts)]
        for part in _parts(text):
            if group == LineRole.OFFICIALS:
                found.officials += _titles(part)
            elif fold(part) in _FLAGS:
                if fold(part) in _ABSENCES and found.members:
                    found.absent.append(found.members.pop())
            elif _is_official(part):
                found.officials += _titles(part)
                doubts.append(ImportIssue(number, part, "委員ではなく、職員の職名として読みました。"))
            else:
                is_absent = group == LineRole.ABSENT or remarks.is_marked_absent(part)
                _add(found, _names(part, number, doubts), is_absent, number, doubts)
                unused += [(number, note) for note in _NOTE.findall(part) if _is_remark(note)]
    found.members = [name for name in found.members if name not in remarked]
    found.absent = list(dict.fromkeys([*found.absent, *remarked]))
    doubts += remarks.remark_issues(unused, [*found.members, *found.absent])
    found.printed = _printed(printed[LineRole.ATTENDEES], printed[LineRole.ABSENT])
    counts = [int(count) for text in printed[LineRole.ATTENDEES] for count in _COUNT.findall(text)]
    if counts and found.members and not {len(found.members), len(found.members) + len(found.officials)} & {*counts}:
        question = f"記載された人数と、読み取れた委員の数（{len(found.members)}名）が合いません。"
        doubts.append(
            ImportIssue(stretches[0][0], found.printed, question, Severity.RISKY, column=LineRole.ATTENDEES.label)
        )
    return found


def _parts(text: str) -> list[str]:
    return [part.strip() for part in _SEPARATOR.split(text) if part.strip()]


def _is_remark(note: str) -> bool:
    """Return whether a bracketed note is something other than a role, count, absence or namesake distinction."""
    words = fold(note)
    if _is_distinction(note) or _ROLES.fullmatch(words) or words in _FLAGS or remarks.is_marked_absent(f"（{note}）"):
        return False
    return bool(_NO_NAME.sub("", words).strip("、・"))


def _printed(members: list[str], absent: list[str]) -> str:
    return "、".join(members) + (f"\u3000欠席：{'、'.join(absent)}" if absent else "")


def _groups(lines: list[MinutesLine], doubts: list[ImportIssue]) -> Iterator[tuple[int, LineRole, str]]:
    """Yield (line number, attendee group, text) for each segment of the attendee lines.

    Wrapped lines are joined first, but never across a heading.
    """
    joined: list[MinutesLine] = []
    goes_on = False
    for line in lines:
        if line.role not in PEOPLE:
            goes_on = goes_on and line.role == LineRole.LEFT_OUT  # Skip a page number.
            continue
        is_rest = goes_on and line.value == line.text and not line.is_chosen and not has_label(line.value)
        if is_rest and line.role != LineRole.OFFICIALS and _breaks_between_names(joined[-1].value, line.value):
            question = "上の行の最後の氏名とは、別の委員として読みました。続きであれば、氏名を修正してください。"
            doubts.append(ImportIssue(line.number, line.text, question, Severity.RISKY, column=line.role.label))
            is_rest = False
        if is_rest:
            joined[-1] = replace(joined[-1], value=joined[-1].value + line.value)
        else:
            joined.append(line)
        is_whole = line.value.endswith(("、", "委員", "長", "名")) or "\t" in line.text
        goes_on = (is_cut(line.text) and "、" in line.value and not is_whole) or line.value.endswith("委")
    for line in joined:
        stretches = _labelled_segments(line.value, line.role, is_chosen=line.is_chosen)
        yield from ((line.number, group, text) for group, text in stretches if text)


def _breaks_between_names(above: str, below: str) -> bool:
    """Return whether a line break in a list falls between two names rather than inside one.

    It does if the text on each side is at least as long as the shortest other name on the upper line.
    """
    *others, last = (_bare(part) for part in _SEPARATOR.split(above))
    first = _bare(_SEPARATOR.split(below)[0])
    shortest = min((len(name) for name in others if name), default=0)
    return 1 < shortest <= min(len(last), len(first))


def _bare(part: str) -> str:
    return _ROLES.sub("", fold(_NOTE.sub("", part)))


def _labelled_segments(line: str, group: LineRole, *, is_chosen: bool) -> Iterator[tuple[LineRole, str]]:
    """Split a line at its attendee group labels, and yield (group, text) for each segment.

    A label at the start of the line does not override a role chosen by the user (`is_chosen`).
    """
    for at, text in enumerate(_WITHIN.split(_ABSENCE_MARK.sub("（欠席）", line))):
        rest = text.strip()
        is_headed = has_label(rest) or group == LineRole.OFFICIALS or "、" in rest
        while label := _FIRST.match(rest):
            # Under "absent" (欠席者), 委員 is a member's role and does not start the list of those present.
            is_role = group == LineRole.ABSENT and fold(label["attendees"] or "") == "委員"
            group = group if is_role or (is_chosen and not at) else LineRole(str(label.lastgroup))
            rest = rest[label.end() :].strip()
        rest = _COUNT_AND_NAMES.sub(r"\1、\2", rest)
        if is_headed and (note := _NOTE.fullmatch(rest)) and not remarks.split_absences(rest)[1]:
            rest = note[1]
        yield group, rest.removesuffix("）") if rest.count("）") > rest.count("（") else rest


def _is_official(part: str) -> bool:
    bare = _NOTE.sub("", part)
    return not _ROLES.search(bare) and bool(
        re.search("[課部係室局所次]長|主[査事幹任]|参事|補佐|副?[区市町村]長$", bare)
    )


def _titles(part: str) -> list[str]:
    words = part.split()
    return words if all(OFFICIAL.fullmatch(word) and not word.endswith(("部", "課")) for word in words) else [part]


def _add(found: Attendees, names: list[Name], is_absent: bool, number: int, doubts: list[ImportIssue]) -> None:
    for name in names:
        if name in found.members or name in found.absent:
            doubts.append(ImportIssue(number, str(name), "同じ氏名が二度あります。一人として読みました。"))
        else:
            (found.absent if is_absent else found.members).append(name)


def _names(part: str, number: int, doubts: list[ImportIssue]) -> list[Name]:
    """Parse the member names in one list entry, such as 「山田会長」, 「会長 山田 太郎」 or 「中村（三）委員」.

    An entry may contain several names separated by spaces.
    """
    text = _SPACED_ROLE.sub(lambda found: "".join(found[0].split()), part)
    text = _NOTE.sub(lambda note: note[0] if _is_distinction(note[1]) else " ", text)
    names = []
    for words in _ROLES.split(_NO_NAME.sub(" ", remarks.without_closing_words(text.strip())))[::2]:
        for written in _split_names(words.strip(f" \u3000：:◎○〇※。{PASTED_BULLETS}")):
            mark = _NOTE.search(written)
            surname, _, given = joined_name(re.sub("(?<=..)[氏様]$", "", _NOTE.sub("", written))).partition("\u3000")
            if _COLUMN.fullmatch(surname + given) or _AFFILIATION.fullmatch(surname + given):
                continue
            if re.fullmatch(r"[^\W\d]{1,10}|[ァ-ー・]+", surname) and not _AFFILIATION.search(written):
                names.append(Name(surname, mark[1] if mark else "", given, number))
            else:  # An affiliation on its own contains no name, so it only gets a note.
                is_sure = _AFFILIATION.search(written) and len(written.split()) == 1
                doubts.append(
                    ImportIssue(
                        number, written, "委員の名として読めません。", Severity.NOTE if is_sure else Severity.OPEN
                    )
                )
    return names


def _is_distinction(note: str) -> bool:
    return (
        bool(re.fullmatch(r"[^\W\d]{1,2}", note))
        and not _ROLES.fullmatch(note)
        and note not in (*_FLAGS, "公募", "病欠", "公欠")
    )


def _split_names(words: str) -> list[str]:
    """Split space-separated text into individual names.

    Two words, or spaced-out characters, are normally one name. Longer text is split at its widest gaps.
    """
    parts = words.split()
    if _TWO_FULL_NAMES.fullmatch(words):
        return parts
    if len(parts) <= 2 or (len(parts) <= 6 and sum(len(part) == 1 for part in parts) >= len(parts) - 1):
        return [words] if words else []
    gaps = re.findall(r"\s+", words)
    return [part.strip() for part in words.split(max(gaps, key=lambda gap: len(gap.replace("\u3000", "  "))))]
