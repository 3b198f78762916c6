"""Proposes a role for each line of imported minutes.

A heading only says what is expected below it. A line that does not look like that is recognized on its own, or else is
guessed from its position or left out, normally with a question. A role chosen by the user is kept, and classification
of the following lines continues from it.
"""

import re
from collections import Counter
from collections.abc import Mapping

from councils.minutes.importing import agenda, attendees, papers, times
from councils.minutes.importing.datatypes import (
    BULLETS,
    NUMBERING,
    ImportIssue,
    ParsedAgendaItem,
    Severity,
    fold,
    is_prose,
)
from councils.minutes.importing.headings import Heading, heading_of, is_title, match_procedural_line, title_of
from councils.minutes.importing.line_roles import PEOPLE, SPEECH, LineRole, MinutesLine
from councils.minutes.importing.source import MinutesSource
from councils.minutes.importing.speakers import Speakers
from councils.minutes.importing.speech import SpeechReader
from nerima_core.common.plausibility.outliers import is_page_mark, running_header_key

_TOP = 20  # The number of leading lines searched for the title.
_MINUTES = re.compile(r"(?:会議|議事)(?:要?録|要旨|概要)\s*(?:[（(【][^（(【]*[)）】])?$")
_PAGE_MARK = "ページ番号またはページごとの標題として読みました。取り込みません。"
_TURN = re.compile(r"^[（(【○〇◎●]|[：:\t]|(?:長|委員|事務局)$")
_LABEL = re.compile(r"[^\t：:\d]{1,15}[\t：:]\s*")
_NUMBERED = re.compile(rf"{NUMBERING}(?![階号名人])")
_ROOM = re.compile(
    r"(?:室|ホール|庁舎|[県都道府]庁|役[所場]|館|センター|[0-9０-９]階|オンライン\w*|書面開催)\w{0,2}[）)」]?$"
)
_FITS = {
    LineRole.OBSERVERS: re.compile(r".*(?:\d\s*[名人]|なし|無し?|非公開).*|\d+"),
    LineRole.OPENNESS: re.compile(r".*公開.*|不?可|否"),
    LineRole.HANDOUT: re.compile(r".*(?:資料|次第|名簿|別紙|別添|諮問書).*"),
}


def classify_lines(
    source: MinutesSource, chosen: Mapping[int, LineRole], doubts: list[ImportIssue]
) -> list[MinutesLine]:
    """Classify each line of the minutes by role, and return the lines.

    `chosen` gives the roles set by the user. Issues are added to `doubts` for the text that the classifier omits and
    for its doubtful guesses.
    """
    lines = [
        MinutesLine(
            number, text, text, chosen.get(number, LineRole.LEFT_OUT), number in chosen, indent=source.indents[number]
        )
        for number, text in source.lines
    ]
    kept = [line for line in lines if not (line.is_chosen and line.role == LineRole.LEFT_OUT)]
    for line in kept:
        if line.is_chosen:
            line.value = _chosen_value(line)
    _LineClassifier(
        _without_page_marks(_without_title(_first_meeting(kept, doubts), doubts), lines, doubts), doubts
    ).read()
    return lines


def _chosen_value(line: MinutesLine) -> str:
    """Return the text of a line of imported minutes that the user classified by hand, without its heading.

    For most kinds of line, a leading label that is not a known heading is removed too.
    """
    heading = heading_of(line.text)
    if line.role in (*SPEECH, LineRole.PAPER):
        return heading.rest if heading and heading.role == LineRole.UTTERANCE and heading.rest else line.text
    if heading:
        return _value_under(heading)
    label = _LABEL.match(line.text) if line.role not in (LineRole.ITEM, LineRole.HANDOUT) else None
    return line.text[label.end() :] if label else line.text


def _value_under(heading: Heading) -> str:
    return f"{heading.words}：{heading.rest}" if heading.words.startswith(("非公開", "傍聴の可否")) else heading.rest


def _first_meeting(lines: list[MinutesLine], doubts: list[ImportIssue]) -> list[MinutesLine]:
    """Return the lines of the first meeting, and add an issue if the file contains a second meeting.

    A later date heading (日時) starts another meeting if a title comes just before it, or a second attendee list
    (出席者) soon after it. Later lines whose role the user chose are kept too.
    """
    headings = [None if line.is_chosen else heading_of(line.text) for line in lines]
    roles = [heading.role if heading else None for heading in headings]
    dates = [at for at, role in enumerate(roles) if role == LineRole.DATE]
    for at in (at for at in dates[1:] if at > dates[0] + 2):
        values = [
            (place, (headings[place] or Heading(LineRole.TITLE, "", lines[place].text)).rest)
            for place in range(at)[-4:]
        ]
        above = [
            place
            for place, text in values
            if place > dates[0] and is_title(text) and title_of(text).session and (roles[place] or title_of(text).kind)
        ]
        if above or (LineRole.ATTENDEES in roles[at : at + 10] and LineRole.ATTENDEES in roles[:at]):
            first = lines[above[-1] if above else at]
            question = f"{first.number}行目から別の会議（{first.text[:60]}）があります。以降は取り込みません。"
            advice = "1回の会議ごとにファイルを分けてください。"
            doubts.append(ImportIssue(first.number, first.text, question + advice, Severity.RISKY))
            return [line for line in lines if line.number < first.number or line.is_chosen]
    return lines


def _without_title(lines: list[MinutesLine], doubts: list[ImportIssue]) -> list[MinutesLine]:
    """Mark the lines that form the minutes' title, and return the other lines.

    The most complete candidate comes first; one that repeats a part of the title is left out.
    """
    have = {
        part for line in lines if line.is_chosen and line.role == LineRole.TITLE for part in title_of(line.value).parts
    }
    taken = set()
    for group in sorted(_title_lines(lines[:_TOP]), key=lambda group: -len(title_of(_joined(group)).parts)):
        parts = title_of(_joined(group)).parts
        is_new = not parts & have
        have |= parts if is_new else set()
        for line in group:
            taken.add(line.number)
            if not line.value:
                line.role = LineRole.HEADING
            else:
                line.role = LineRole.TITLE if is_new else LineRole.LEFT_OUT
            if line.role == LineRole.LEFT_OUT:
                weight = Severity.NOTE if parts <= have else Severity.OPEN
                doubts.append(
                    ImportIssue(line.number, line.text, "標題が複数あります。この行は取り込みません。", weight)
                )
    return [line for line in lines if line.number not in taken]


def _title_lines(top: list[MinutesLine]) -> list[list[MinutesLine]]:
    """Return the groups of lines that may be the title or part of it.

    They are under a meeting name heading (会議名) or above the other headings. A wrapped name forms one group.
    """
    groups: list[list[MinutesLine]] = []
    is_above = True
    wrapped = list[MinutesLine]()
    for line in (line for line in top if not line.is_chosen):
        heading = heading_of(line.text)
        if heading and heading.role == LineRole.TITLE and not (groups and not is_above and not is_title(heading.rest)):
            line.value = heading.rest
            groups += [[line]] if heading.rest else []
            wrapped = [] if heading.rest else [line]
        elif (
            (is_above or wrapped)
            and (not heading or heading.role == LineRole.UTTERANCE)
            and is_title(_joined([*wrapped, line]))
        ):
            groups.append([*wrapped, line])
            wrapped = []
        else:
            is_above &= not (heading and heading.role != LineRole.LEFT_OUT) and not is_prose(line.text)
            is_cut = re.search(r"^第.{1,4}[期回]|年度|(?:および|及\u3073|・|[区市町村県])$", line.text)
            wrapped = [line] if is_above and is_cut and not heading else []
    return groups


def _joined(lines: list[MinutesLine]) -> str:
    return " ".join(line.value for line in lines)


def _without_page_marks(
    lines: list[MinutesLine], everything: list[MinutesLine], doubts: list[ImportIssue]
) -> list[MinutesLine]:
    """Return the lines without page numbers, repeats of the title, and running headers or footers.

    A line whose role the user chose is always kept.
    """
    title = _joined([line for line in everything if line.role == LineRole.TITLE])
    folded = fold(title)
    session = title_of(title).session
    short = {at: line.text for at, line in enumerate(lines) if len(line.text) < 80 and not is_prose(line.text)}
    named = {at for at, text in short.items() if _MINUTES.search(text) and not heading_of(text)}
    pages = {at for at, text in short.items() if is_page_mark(text) or (text.isdecimal() and {at - 1, at + 1} & named)}
    beside = {at + step for at in pages for step in (-2, -1, 1, 2)}
    keys = {
        at: running_header_key(text) for at, text in short.items() if at in named or (pages and not _TURN.search(text))
    }
    everywhere = Counter(keys.values())
    at_pages = Counter(key for at, key in keys.items() if at in beside)
    kept = []
    for at, line in enumerate(lines):
        key = keys.get(at, "")
        is_near = at in beside
        is_title_again = at in named and session is not None and title_of(line.text).session == session
        is_running = is_near and key and (at_pages[key] >= max(2, everywhere[key] - 1) or is_title(line.text))
        if line.is_chosen:
            kept.append(line)
        elif at in pages or is_title_again or fold(line.text) == folded:
            doubts.append(ImportIssue(line.number, line.text, _PAGE_MARK))
        elif is_running and not _NUMBERED.match(line.text):
            question = "ページごとの見出しとして読みました。取り込みません。"
            doubts.append(ImportIssue(line.number, line.text, question, Severity.RISKY, (LineRole.UTTERANCE,)))
        else:
            kept.append(line)
    return kept


class _LineClassifier:
    """A state machine that assigns a role to each line of imported minutes, in order.

    `section` is the role currently expected; UTTERANCE covers the whole record of speech.
    """

    def __init__(self, lines: list[MinutesLine], doubts: list[ImportIssue]) -> None:
        self.lines = lines
        self.doubts = doubts
        self.headings = [heading_of(line.text) for line in lines]
        self.section: LineRole | None = None
        self.seen = {line.role for line in lines if line.is_chosen}
        self.outline: agenda.Marker | None = None  # The list number of the last heading.
        self.speakers = Speakers()
        self.people: list[MinutesLine] = []
        self.speech: SpeechReader | None = None
        self.paper_from: int | None = None
        front = next((at for at in range(len(lines)) if self._speaks(at)), len(lines))
        # The first position of each heading before the speech begins. A role that has an explicit heading is not
        # guessed.
        self.named = {found.role: at for at, found in reversed(list(enumerate(self.headings[:front]))) if found}

    def read(self) -> None:
        for at, line in enumerate(self.lines):
            heading = self.headings[at]
            if line.is_chosen:
                self._follow(at, line)
            elif self.paper_from is not None and line.number >= self.paper_from:
                line.role = LineRole.PAPER
            elif self.section in PEOPLE and self._is_next_subheading(at):
                self._take(line, self.section)
            elif heading and self._is_heading(at, heading):
                self._open(at, line, heading)
            elif self.section == LineRole.UTTERANCE:
                self._say(at)
            elif self.section == LineRole.ITEM and self._is_detail(at):
                question = "上の議題の細目として読みました。議題には含めません。"
                self.doubts.append(ImportIssue(line.number, line.text, question, Severity.OPEN, (LineRole.ITEM,)))
            elif self.section == LineRole.ITEM and (item := self._subtitled(at)):
                self._read_subtitle(at, item)
            elif self._speaks(at) or not (self._continues(at, line) or self._recognizes(at, line)):
                self._say(at) if self._begins_speech(at) else self._leave_open(line)

    def _follow(self, at: int, line: MinutesLine) -> None:
        """Update the classifier's state from a line whose role the user chose.

        Within the record of speech, a single line with another role does not end that section.
        """
        if line.role in SPEECH or self.section == LineRole.UTTERANCE:
            self._enter_speech(at).follow(at)
        elif line.role == LineRole.HEADING and self.section in PEOPLE and not self.headings[at]:
            return  # The attendee list continues under this sub-heading.
        elif line.role != LineRole.TITLE:
            heading = self.headings[at]
            self._take(line, line.role)
            if line.role == LineRole.HEADING:
                self.section = heading.role if heading and heading.role != LineRole.UTTERANCE else None

    def _take(self, line: MinutesLine, role: LineRole) -> None:
        self.section = role
        if role in PEOPLE:
            first, self.section = attendees.groups_of(line.value, role, is_chosen=line.is_chosen)
            role = first
            self.people.append(line)
        line.role = role if line.value or line.is_chosen else LineRole.HEADING
        self.seen.add(role)

    def _is_next_subheading(self, at: int) -> bool:
        """Return whether line `at` is the next numbered sub-heading in an attendee list, such as
        「（２）オンライン」.
        """
        text = self.lines[at].text
        heading = self.headings[at]
        marker = agenda.marker_of(text)
        if marker is None or (heading and heading.role != LineRole.PLACE) or agenda.is_heading_of_item(text):
            return False
        if self.outline and marker.follows(self.outline):
            return False
        listed = (line for line in self.lines[:at] if line.role in PEOPLE or line.is_chosen)
        above = (agenda.marker_of(line.value) for line in listed)
        return any(earlier and marker.follows(earlier) for earlier in above)

    def _is_ahead(self, at: int, *roles: LineRole) -> bool:
        return any(self.named.get(role, -1) > at for role in roles)

    def _is_heading(self, at: int, heading: Heading) -> bool:
        """Return whether `heading` really is a section heading on line `at`, rather than a speaker, item or speech."""
        role = heading.role
        line = self.lines[at]
        is_said = self.speech is not None and self.speech.has_begun
        is_marked = bool(_NUMBERED.match(line.text)) or "\t" in line.text
        if role == LineRole.TITLE or (role == LineRole.HANDOUT and heading.rest[:1].isdigit() and not is_marked):
            return False
        if role == LineRole.UTTERANCE:
            return self.section != LineRole.UTTERANCE
        if self.section == LineRole.HANDOUT and role in self.seen and _FITS[LineRole.HANDOUT].fullmatch(line.text):
            return False  # The agenda (次第) can itself be listed as a handout.
        if self._speaks(at) or (role not in (LineRole.ITEM, LineRole.OPENNESS) and is_said and is_prose(heading.rest)):
            return False
        if self.speech and is_said:
            is_over = at > self.speech.last_speaker and not self.speech.mid_sentence
            is_new = role not in (*self.seen, LineRole.ITEM, LineRole.OFFICIALS) and (is_marked or is_over)
            is_group = role in (LineRole.OFFICIALS, LineRole.ABSENT) and self.section in PEOPLE
            return is_over if role == LineRole.LEFT_OUT else is_new or is_group
        if role == LineRole.OFFICIALS and self.section in (LineRole.ITEM, LineRole.UTTERANCE):
            return bool(heading.rest) and not line.text.startswith(("（", "(")) and not is_prose(heading.rest)
        if role == LineRole.LEFT_OUT and self.section in PEOPLE:
            # A department's name, with no person.
            is_in_charge = re.fullmatch(r"[^、，,長]*[課室係]", heading.rest.strip())
            return not attendees.has_label(line.text) or "電話" in line.text or bool(is_in_charge)
        return role not in self.seen or role not in (LineRole.PLACE, LineRole.OBSERVERS)

    def _open(self, at: int, line: MinutesLine, heading: Heading) -> None:
        role, line.value = heading.role, _value_under(heading)
        self.outline = agenda.marker_of(line.text)
        is_contact = role == LineRole.OFFICIALS and (
            "電話" in line.text or (not self.people and self._is_ahead(at, LineRole.ATTENDEES))
        )
        if role == LineRole.LEFT_OUT or (is_contact and heading.rest):
            self.section = None
            if self.speech and self.speech.has_begun:
                self.speech.end = min(self.speech.end, at)
            self.doubts.append(
                ImportIssue(line.number, line.text, f"「{heading.words}」は、取込みの項目にありません。")
            )
        elif role != LineRole.UTTERANCE:
            if self.speech and self.speech.has_begun and role in (LineRole.DATE, LineRole.PLACE):
                self._ask(line, f"発言の後にあります。この会議の{role.label}として読みました。", LineRole.UTTERANCE)
            self._take(line, role)
        elif heading.rest and not heading_of(heading.rest):
            self._say(at)
        else:
            line.role = LineRole.HEADING
            self.section = None
            if not self._is_ahead(at, LineRole.DATE, LineRole.ATTENDEES):
                self._enter_speech(at + 1)

    def _speaks(self, at: int) -> bool:
        """Return whether line `at` has a speaker label followed by a sentence, on the same line or the next."""
        text = self.lines[at].text
        following = self.lines[at + 1].text if at + 1 < len(self.lines) else ""
        is_answered = is_prose(following) and not following.startswith(("※", "（", "("))
        if not is_prose(text) and not is_answered:
            return False
        turn = self.speakers.turn_of(text)
        if turn is None or turn.standing == "other":
            return False
        if turn.text:
            return is_prose(turn.text)
        after = self.speakers.turn_of(following)
        is_presenter = (
            self.section == LineRole.ITEM and turn.standing != "known" and agenda.is_presenter_or_papers(text)
        )
        return is_answered and not is_presenter and not (after and after.standing != "other")

    def _is_detail(self, at: int) -> bool:
        """Return whether line `at` is a bullet point under a numbered agenda item."""
        text = self.lines[at].text
        if not text.startswith(BULLETS) or is_prose(text) or self._is_turn(text):
            return False
        above = self._numbered_above(at)
        return above is not None and agenda.is_detail(text, above.value)

    def _numbered_above(self, at: int) -> MinutesLine | None:
        items = (line for line in reversed(self.lines[:at]) if line.role == LineRole.ITEM)
        return next((item for item in items if agenda.marker_of(item.value) or agenda.block_of(item.value)), None)

    def _subtitled(self, at: int) -> MinutesLine | None:
        """Return the line of the agenda item that line `at` may be a subtitle of, or None.

        In an unnumbered list, only indentation or styling can suggest a subtitle.
        """
        text = self.lines[at].text
        above = self.lines[at - 1]
        item = self._numbered_above(at)
        last = above.value if above.role == LineRole.ITEM else ""
        if item is None or agenda.block_of(item.value):
            is_set_in = self.lines[at].indent > above.indent or agenda.is_styled_as_subtitle(text)
            item = above if last and is_set_in else None
        if item is None or not agenda.may_be_subtitle(text, item.value) or self._is_turn(text) or self._speaks(at):
            return None
        if (
            (last and agenda.continues(last, text))
            or match_procedural_line(text)
            or agenda.item_named(text, self._items(at))
        ):
            return None
        return (
            item if agenda.is_styled_as_subtitle(text) or agenda.fits_list(text, last, is_next_heading=False) else None
        )

    def _read_subtitle(self, at: int, item: MinutesLine) -> None:
        """Classify line `at` as a subtitle of `item` or as a new agenda item, and add a question either way.

        It is a subtitle if styled as one, or if it is a single line that is indented further than `item` or lies
        between consecutively numbered items.
        """
        line = self.lines[at]
        below = self.lines[min(at + 1, len(self.lines) - 1)]
        number = agenda.marker_of(item.value)
        following = agenda.marker_of(below.text)
        is_between = bool(number and following and following.follows(number))
        beside = [other for other in (self.lines[at - 1], below) if other not in (item, line)]
        is_alone = not any(
            other.indent == line.indent and agenda.may_be_subtitle(other.text, item.value) for other in beside
        )
        if agenda.is_styled_as_subtitle(line.text) or (is_alone and (is_between or line.indent > item.indent)):
            self.doubts.append(ImportIssue(line.number, line.text, agenda.SUBTITLE, Severity.OPEN, (LineRole.ITEM,)))
            return
        self._take(line, LineRole.ITEM)
        question = "番号がありませんが、議題として読みました。上の議題の副題であれば、除外してください。"
        self.doubts.append(ImportIssue(line.number, line.text, question, Severity.OPEN, (LineRole.LEFT_OUT,)))

    def _continues(self, at: int, line: MinutesLine) -> bool:
        """Assign the line to the current section if it looks like that section's content, and return
        whether it does.
        """
        text = line.text
        section = self.section
        above = self.lines[at - 1]
        last = above.value if at and above.role not in (LineRole.HEADING, LineRole.LEFT_OUT) else ""
        marker = agenda.marker_of(text)
        is_next_heading = bool(marker and self.outline and marker.follows(self.outline))
        if section is None or (match_procedural_line(text) and not (section == LineRole.DATE and times.has_time(text))):
            return False
        if section == LineRole.ITEM:
            fits = self._fits_agenda(line, last, is_next_heading=is_next_heading)
        elif section == LineRole.OPENNESS and last.endswith("理由："):
            fits = not is_next_heading and not _LABEL.match(text)
        elif is_prose(text) or (is_next_heading and section != LineRole.HANDOUT):
            fits = False
        elif section in PEOPLE:
            fits = attendees.fits(text, section, last)
        elif section == LineRole.DATE:
            fits = not times.has_day(last) if times.has_day(text) else times.has_time(text)
        elif section == LineRole.PLACE:
            fits = not _LABEL.match(text) and (not last or bool(_ROOM.search(text) or re.fullmatch("[（(].*", text)))
            fits = fits and not agenda.is_heading_of_item(text) and not agenda.block_of(text)
            if fits and not last and not _ROOM.search(re.sub("[（(].*", "", text)):
                self._ask(line, "見出しの下にあるため、場所として読みました。", LineRole.LEFT_OUT)
        else:
            fits = (
                section in _FITS
                and bool(_FITS[section].fullmatch(text))
                and (not last or section != LineRole.OBSERVERS)
            )
            is_listed = (
                section == LineRole.HANDOUT
                and not self.speech
                and self._is_ahead(at, LineRole.ITEM, LineRole.UTTERANCE)
            )
            fits = fits or (is_listed and not is_next_heading and bool(_NUMBERED.match(text)))
        if fits:
            self._take(line, section)
        return fits

    def _fits_agenda(self, line: MinutesLine, last: str, *, is_next_heading: bool) -> bool:
        if not agenda.fits_list(line.text, last, is_next_heading=is_next_heading) or self._is_turn(line.text):
            return False
        if agenda.may_be_heading(line.text, last):
            self._ask(
                line, "番号がありませんが、議題として読みました。見出しであれば、変更してください。", LineRole.HEADING
            )
        return True

    def _is_turn(self, text: str) -> bool:
        turn = self.speakers.turn_of(text)
        return turn is not None and turn.standing == "known" and not agenda.is_presenter_or_papers(text)

    def _recognizes(self, at: int, line: MinutesLine) -> bool:
        """Try to assign the line a role from its text alone, without a heading, and return whether that succeeded."""
        text = line.text
        unnamed = set(LineRole) - self.seen - self.named.keys()
        if self.speech:
            return False
        if match_procedural_line(text):
            line.role = LineRole.HEADING
            self.section = LineRole.ITEM if self.section == LineRole.ITEM else None
            self.doubts.append(ImportIssue(line.number, text, agenda.HEADING))
            return True
        value = text[label.end() :] if (label := _LABEL.match(text)) else text
        if "非公開" in text and LineRole.OPENNESS in unnamed and not agenda.is_heading_of_item(text):
            self._ask(line, "「非公開」とあるため、公開の別として読みました。", LineRole.LEFT_OUT)
            role = LineRole.OPENNESS
            value = text
        elif is_prose(text):
            return False
        elif LineRole.DATE in unnamed and times.begins_with_day(value):
            role = LineRole.DATE
            if not times.has_time(value) and "開催" not in text:
                self._ask(line, "見出しのない日付です。開催日として読みました。", LineRole.LEFT_OUT)
        elif LineRole.PLACE in unnamed and LineRole.DATE in self.seen and _ROOM.search(value):
            role = LineRole.PLACE
            value = re.sub(r"^於[：:\s]*", "", value)
        elif LineRole.ATTENDEES in unnamed and attendees.is_list(value):
            role = LineRole.ATTENDEES
        elif LineRole.ITEM in unnamed and (agenda.block_of(text) or agenda.is_heading_of_item(text)):
            role = LineRole.ITEM
            value = text
        else:
            return False
        line.value = value
        self._take(line, role)
        return True

    def _begins_speech(self, at: int) -> bool:
        text = self.lines[at].text
        if self._speaks(at) or (self.speech and not _LABEL.match(text) and self.section not in PEOPLE):
            return True
        if self.section == LineRole.ITEM and (is_prose(text) or self._is_turn(text)):
            return True
        if self._is_ahead(at, LineRole.DATE, LineRole.ATTENDEES, LineRole.ITEM, LineRole.UTTERANCE) or text.startswith(
            "※"
        ):
            return False
        return is_prose(text) or self.section == LineRole.ITEM or agenda.is_heading_of_item(text)

    def _enter_speech(self, at: int) -> SpeechReader:
        self.section = LineRole.UTTERANCE
        if self.speech is None:
            people = attendees.read_attendees(self.lines[:at], [])
            self.speakers = Speakers([*people.members, *people.absent], people.officials)
            self.speech = SpeechReader(self.lines, at, self._items(at), self.speakers, self.doubts)
        return self.speech

    def _items(self, at: int) -> list[ParsedAgendaItem]:
        return [item for block in agenda.read_agenda(self.lines[:at], [])[0] for item in block.items]

    def _say(self, at: int) -> None:
        speech = self._enter_speech(at)
        line = self.lines[at]
        if at < speech.end:
            speech.read(at)
            return
        if self.paper_from is None:
            rest = [(one.number, one.text) for one in self.lines[at:]]
            found = papers.read_papers(rest, self._items(at), [])
            self.paper_from = found[0].line if found else self.lines[-1].number + 1
        if line.number >= self.paper_from:
            line.role = LineRole.PAPER
        elif papers.is_closing(line.text):
            self.doubts.append(ImportIssue(line.number, line.text, "結びの行として読みました。取り込みません。"))
        else:
            self._leave_open(line, "発言の後にあり、どの議題の資料か分かりません。取り込みません。")

    def _leave_open(self, line: MinutesLine, question: str = "どの項目の内容か分かりません。取り込みません。") -> None:
        self.doubts.append(ImportIssue(line.number, line.text, question, Severity.OPEN, (LineRole.SUMMARY,)))
        marker = agenda.marker_of(line.text)
        if marker and self.outline and marker.follows(self.outline):  # An unrecognized heading.
            self.outline = marker
            self.section = None
        elif self.section not in (LineRole.ITEM, LineRole.UTTERANCE):
            self.section = None

    def _ask(self, line: MinutesLine, question: str, other: LineRole) -> None:
        self.doubts.append(ImportIssue(line.number, line.text, question, Severity.RISKY, (other,)))
