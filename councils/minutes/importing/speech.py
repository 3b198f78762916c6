"""Classifies the lines in the record of speech as speakers, speech, summaries or agenda item titles.

A question is raised where a line looks as if it could belong to a different speaker, or to nobody.
"""

import re
from collections import Counter

from councils.minutes.importing import agenda
from councils.minutes.importing.datatypes import (
    SENTENCE_ENDS,
    ImportIssue,
    ParsedAgendaItem,
    Severity,
    is_cut,
    is_prose,
    is_wrapped,
    width,
)
from councils.minutes.importing.headings import heading_of, is_title, match_procedural_line
from councils.minutes.importing.line_roles import SPEECH, LineRole, MinutesLine
from councils.minutes.importing.papers import first_paper_line
from councils.minutes.importing.speakers import PARTICLE, Speakers, Turn

MEMBER_NAMED = "委員の氏名です。そのまま取り込みます。公開の前に確認してください。"
UNLISTED = "出席者にない発言者です。"
UNLISTED_TITLE = "出席者にない職名または氏名です。"
_LABEL_WIDTH = 15
_MARKED = ("bracket", "tab", "bullet", "colon", "joined")
_DIRECTION = re.compile(r"[（(＜<〔【《].*[）)＞>〕】》]")  # A stage direction, such as "no objection" （異議なし）.
# Text that may be another speaker's: an answer, a bullet point, or an unknown label (（すずき）, 業者1：).
_FOREIGN = re.compile(r"[→⇒➡○〇◯◎●■□◆◇]|[（(【〔［][^\d\W][^（()）]{1,30}[）)】〕］].|[^\d\W][^\s。、]{0,15}\s*[：:\t]")
# Narration by the minute-taker, which no speaker would say.
_NARRATION = re.compile(
    r"(?:.{0,30}(?:審議|採決|協議)の(?:結果|うえ|上).*(?:した|れた|なった|承認|了承)"
    r"|.{0,60}(?:から|より|が).{0,60}(?:説明|報告)(?:した|があった|を行った|された|がなされた)"
    r"|.{0,30}原案(?:の?とおり|どおり|通り)(?:承認|了承|可決)(?:された|した)?)。?|(?:\d+\W*)?次回の?(?:開催)?(?:予定|日程|日時)(?:[\s：:].*)?"
)


class SpeechReader:
    """Classifies each line of the discussion in imported minutes as a speaker, speech, a title and so on.

    The discussion begins at index `start`, and `items` is the agenda as known so far. With `is_transcript`, the reader
    expects no meeting papers, no new agenda items, and no summaries after the first speaker.
    """

    def __init__(
        self,
        lines: list[MinutesLine],
        start: int,
        items: list[ParsedAgendaItem],
        speakers: Speakers,
        doubts: list[ImportIssue],
        *,
        is_transcript: bool = False,
    ) -> None:
        self.lines, self.items, self.speakers, self.doubts = lines, list(items), speakers, doubts
        self.is_transcript = is_transcript
        self.turns = {at: turn for at in range(start, len(lines)) if (turn := speakers.turn_of(lines[at].value))}
        styles = Counter(turn.style for turn in self.turns.values() if turn.standing == "known")
        styles = styles or Counter(turn.style for turn in self.turns.values() if _is_sure(turn))
        self.usual = styles.most_common(1)[0][0] if styles else "bracket" if is_transcript else ""
        self.last_speaker, self.end = self._last_speaker_and_end(start)
        # A line without a full stop does not count as wrapped if a speaker or an item follows it.
        texts = ["" if self._is_boundary(at + 1) else lines[at].value for at in range(start, self.end)]
        self.wrapped = is_wrapped(texts)
        self.current: LineRole | None = None  # SPEAKER or SUMMARY while its text continues.
        self.speaker = ""
        self.has_begun = self.mid_sentence = self.has_bulleted_items = False
        self.is_under_block = bool(start and agenda.block_of(lines[start - 1].value))
        self.asked: set[str] = set()
        is_reached = len(items) == 1 and lines[start - 1].role == LineRole.ITEM
        self.waiting = [] if is_reached else list(items)  # Items listed in the agenda but not reached yet.
        listed = (
            agenda.marker_of(line.value) for line in lines[:start] if line.role in (LineRole.ITEM, LineRole.HEADING)
        )
        self.markers = {marker.style: marker for marker in listed if marker}  # The last list number of each style.
        self.point: agenda.Marker | None = None  # The last number of a list within the current text.

    def _last_speaker_and_end(self, start: int) -> tuple[int, int]:
        sure = [at for at, turn in self.turns.items() if turn.style == self.usual and turn.standing != "other"]
        known = [at for at in sure if self.turns[at].standing == "known"]
        chosen = [at for at, line in enumerate(self.lines) if line.is_chosen and line.role in SPEECH]
        last = max([(known or sure or [start])[-1], *chosen])
        if self.is_transcript:
            return last, len(self.lines)
        texts = [line.value for line in self.lines]
        end = first_paper_line(texts, self.items, after=last)
        # An unlisted official may still speak after an item's title; in a paper, a job title would be alone on its
        # line.
        if spoken := [at for at in sure if at > end and self.turns[at].text.endswith("。")]:
            return spoken[-1], first_paper_line(texts, self.items, after=spoken[-1])
        return last, end

    def _is_boundary(self, at: int) -> bool:
        """Return whether line `at` starts a new speaker, agenda item or heading, or is past the end of the speech."""
        if at >= self.end:
            return True
        turn, text = self.turns.get(at), self.lines[at].value
        if turn and turn.standing != "other":
            return not PARTICLE.match(turn.text)
        return bool(_is_heading(text) or agenda.block_of(text) or self._listed(text) or agenda.is_heading_of_item(text))

    def _listed(self, text: str) -> ParsedAgendaItem | None:
        return agenda.item_named(text, self.items, exactly=self.is_transcript)

    def read(self, at: int) -> None:
        """Assign a role to the line at index `at`."""
        line = self.lines[at]
        if signed := self._trailing_speaker(at):
            named = MEMBER_NAMED if self.speakers.names_a_member(signed.label) else ""
            self._ask(
                line, f"行末の（{signed.label}）を、この行だけの発言者として読みました。{named}", LineRole.UTTERANCE
            )
            line.role = LineRole.SPEAKER
            self.follow(at)
            self.current = None  # Text after a trailing name no longer belongs to that speaker.
            return
        turn = self.turns.get(at) if line.value == line.text else self.speakers.turn_of(line.value)
        is_known = turn is not None and turn.standing == "known"
        line.role = (
            self._heading(at, line, turn)
            or (None if is_known else self._item(at, line))
            or (LineRole.SPEAKER if turn and self._opens(at, line, turn) else self._text(at, line, turn))
        )
        self.follow(at)

    def _trailing_speaker(self, at: int) -> Turn | None:
        turn = None if self.is_transcript else self.speakers.trailing_speaker_turn(self.lines[at].value)
        return None if turn is None or agenda.is_heading_of_item(agenda.without_marker(turn.text)) else turn

    def follow(self, at: int) -> None:
        """Update the reader's state from the role already assigned to line `at`."""
        line = self.lines[at]
        marker = agenda.marker_of(line.value)
        self.is_under_block = line.role == LineRole.ITEM and bool(agenda.block_of(line.value))
        if line.role in SPEECH:
            self.has_begun, self.point = True, marker or (None if line.role == LineRole.SPEAKER else self.point)
            self.current = line.role if line.role != LineRole.UTTERANCE else LineRole.SPEAKER
            self.speaker = self.speakers.split(line.value)[0] if line.role == LineRole.SPEAKER else self.speaker
            self.mid_sentence = line.value.endswith("、") or (self.wrapped and is_cut(line.value))
        elif line.role in (LineRole.ITEM, LineRole.HEADING):
            self.current, self.point, self.mid_sentence = None, None, False
            self.markers |= {marker.style: marker} if marker else {}
            if line.role == LineRole.ITEM and (item := self._listed(line.value)):
                self.waiting = [one for one in self.waiting if one is not item]
            elif (
                line.role == LineRole.ITEM
                and not agenda.block_of(line.value)
                and not agenda.is_presenter_or_papers(line.value)
            ):
                self.items.append(agenda.read_item(line.number, agenda.without_marker(line.value)))
                self.items[-1].place = marker.number if marker else 0

    def _heading(self, at: int, line: MinutesLine, turn: Turn | None) -> LineRole | None:
        heading = heading_of(line.value)
        if self.mid_sentence and not agenda.marker_of(line.value):
            return None
        if heading and heading.role == LineRole.ITEM and heading.rest and not self.is_transcript:
            line.value = heading.rest if not is_prose(heading.rest) else line.value
            return None if is_prose(heading.rest) else LineRole.ITEM
        is_caption = turn and turn.label in ("質疑", "意見") and not turn.text and self._is_boundary(at + 1)
        is_block = agenda.block_of(line.value) and (
            self.current is None or self._is_boundary(at + 1) or self._follows(line)
        )
        if is_block and not self.is_transcript and not _is_heading(line.value):
            return LineRole.ITEM
        if is_block or is_caption or _is_heading(line.value):
            self.doubts.append(ImportIssue(line.number, line.text, agenda.HEADING))
            return LineRole.HEADING
        return None

    def _follows(self, line: MinutesLine) -> bool:
        """Return whether the line's number continues the agenda's numbering, rather than a list within an utterance."""
        marker = agenda.marker_of(line.value)
        if marker is None or (self.point and marker.follows(self.point)):
            return False
        if marker.number == 1 and self.is_under_block:
            return True
        return marker.follows(self.markers[marker.style]) if marker.style in self.markers else self.current is None

    def _item(self, at: int, line: MinutesLine) -> LineRole | None:
        text, above = line.value, self.lines[at - 1]
        marker, stands_apart = agenda.marker_of(text), self.current is None or self._is_boundary(at + 1)
        if self._listed(text) and (marker or self.is_transcript or not self.mid_sentence):
            if not marker and not stands_apart and not self.is_transcript:
                self._ask(line, "議題の見出しとして読みました。", LineRole.UTTERANCE)
            return LineRole.ITEM
        if self.is_transcript or is_prose(text) or (self.mid_sentence and not marker):
            return None
        if at and above.role == LineRole.ITEM and agenda.continues(above.value, text):
            return LineRole.ITEM
        if at and above.role == LineRole.ITEM and self._is_subtitle(at):
            self.doubts.append(ImportIssue(line.number, line.text, agenda.SUBTITLE, Severity.OPEN, (LineRole.ITEM,)))
            return LineRole.HEADING
        is_first = not self.items and self.current is None and not re.search("意見|質疑", above.text)
        if (is_first or self.has_bulleted_items) and agenda.is_bulleted_title(text):
            self.has_bulleted_items = True
            return LineRole.ITEM
        return self._new_item(at, line, marker, stands_apart=stands_apart)

    def _is_subtitle(self, at: int) -> bool:
        """Return whether line `at` is a subtitle of the agenda item above it.

        It must be indented under the item's title, or repeat a line already left out of the agenda.
        """
        line = self.lines[at]
        above = self.lines[at - 1]
        if not agenda.may_be_subtitle(line.value, above.value):
            return False
        is_repeated = any(
            earlier.role == LineRole.LEFT_OUT and earlier.text == line.text for earlier in self.lines[:at]
        )
        return is_repeated or (line.indent > above.indent and agenda.is_heading_of_item(line.value))

    def _new_item(
        self, at: int, line: MinutesLine, marker: agenda.Marker | None, *, stands_apart: bool
    ) -> LineRole | None:
        text, above = line.value, self.lines[at - 1]
        follows, is_named = self._follows(line), agenda.is_heading_of_item(text)
        if marker and self.point and marker.follows(self.point) and not agenda.has_item_label(text):
            return None
        if not (agenda.has_item_label(text) or (is_named and (follows or stands_apart))):
            is_outer = bool(marker and (marker.style in self.markers or not self.items))
            if not (follows and stands_apart and is_outer) or (is_cut(text) and not self._is_boundary(at + 1)):
                return None
        is_like_the_others = not marker and not any(
            one.role == LineRole.ITEM and agenda.marker_of(one.value) for one in self.lines[:at]
        )
        is_sure = follows or above.role == LineRole.HEADING or agenda.has_item_label(text) or not self.items
        may_be_listed = any(not marker or item.place == marker.number for item in self.waiting)
        if may_be_listed or not (is_sure or is_like_the_others):
            self._ask(line, "次第にない議題として読みました。", LineRole.HEADING, LineRole.UTTERANCE)
        return LineRole.ITEM

    def _opens(self, at: int, line: MinutesLine, turn: Turn) -> bool:
        """Return whether the line's speaker label starts a new utterance, and add an issue if that is uncertain."""
        is_usual = turn.style == self.usual
        is_tight = bool(turn.text) and not line.value.removesuffix(turn.text)[-1:].isspace()
        reads_on = is_tight and PARTICLE.match(turn.text)
        if self.mid_sentence and (reads_on or turn.standing == "other" or (turn.style == "plain" and not is_usual)):
            return False
        weight = Severity.NOTE
        if turn.standing == "other":
            is_alone = not turn.text and (turn.style == "plain" or self._is_boundary(at + 1) or not self.speaker)
            opens = is_usual and not is_alone and not heading_of(line.value)
            question = UNLISTED
            weight = Severity.RISKY
        elif turn.standing == "official":
            opens = is_usual or turn.style in _MARKED
            question = "" if turn.label in self.asked else UNLISTED_TITLE
        else:
            opens = is_usual or turn.style in _MARKED or len(turn.label) > 1
            question = "" if is_usual else "ほかと書き方が異なりますが、発言者として読みました。"
        if not opens:
            return False
        if self.mid_sentence and (is_tight or turn.style == "plain") and not (is_usual and not turn.text):
            question = question + "前の文が終わっていませんが、ここから別の発言として読みました。"
            weight = Severity.RISKY
        if turn.label not in self.asked and self.speakers.names_a_member(turn.label):
            question += MEMBER_NAMED
        self.asked.add(turn.label)
        if question:
            self.doubts.append(ImportIssue(line.number, turn.label, question, weight, (LineRole.UTTERANCE,)))
        return True

    def _text(self, at: int, line: MinutesLine, turn: Turn | None) -> LineRole:
        text = line.value
        is_first = (
            bool(at)
            and self.lines[at - 1].role == LineRole.SPEAKER
            and not self.speakers.split(self.lines[at - 1].value)[1]
        )
        is_narrated = not (self.mid_sentence or is_first or self.is_transcript) and bool(
            _NARRATION.fullmatch(text) or ((heading := heading_of(text)) and heading.role == LineRole.UTTERANCE)
        )
        if (self.current == LineRole.SPEAKER and not is_narrated) or (self.is_transcript and self.speaker):
            weight = (
                Severity.RISKY
                if self.current is None
                else self._continuation_severity(at, text, turn, is_first=is_first)
            )
            if weight is not None:
                question = f"（{self.speaker}）の発言の続きとして読みました。"
                self.doubts.append(
                    ImportIssue(line.number, text, question, weight, (LineRole.SUMMARY, LineRole.LEFT_OUT))
                )
            return LineRole.UTTERANCE
        if self.current != LineRole.SUMMARY:
            question = "発言者のない文です。要旨として取り込みます。"
            others = (LineRole.UTTERANCE, LineRole.LEFT_OUT)
            self.doubts.append(
                ImportIssue(line.number, text, question, Severity.OPEN if self.usual else Severity.NOTE, others)
            )
        if not self.mid_sentence and agenda.is_heading_of_item(text):
            self._ask(line, "議題の見出しではなく、要旨として読みました。", LineRole.ITEM)
        return LineRole.SUMMARY

    def _continuation_severity(self, at: int, text: str, turn: Turn | None, *, is_first: bool) -> Severity | None:
        if not self.mid_sentence and _DIRECTION.fullmatch(text):
            return Severity.NOTE if self._is_boundary(at + 1) else Severity.RISKY
        if turn and (turn.standing != "other" or turn.style in _MARKED or (turn.text and not self.wrapped)):
            return Severity.RISKY
        if self.mid_sentence or is_first:
            return Severity.RISKY if text.isdigit() else None
        is_open = not text.endswith((*SENTENCE_ENDS, "、")) and not is_prose(text) and not text.startswith("・")
        is_heading = is_open and (self._is_boundary(at + 1) or width(text) <= _LABEL_WIDTH)
        is_item = agenda.is_heading_of_item(text) and not is_cut(text)
        return Severity.RISKY if is_heading or is_item or _FOREIGN.match(text) or is_title(text) else None

    def _ask(self, line: MinutesLine, question: str, *others: LineRole) -> None:
        self.doubts.append(ImportIssue(line.number, line.text, question, Severity.RISKY, others))


def _is_sure(turn: Turn) -> bool:
    return turn.standing == "official" and (turn.style != "plain" or is_prose(turn.text) or not turn.text)


def _is_heading(text: str) -> bool:
    """Return whether the text is a procedural line such as the opening (開会), or a bare heading such as 議事 or
    質疑応答.
    """
    heading = heading_of(text)
    is_bare = heading is not None and (not heading.rest or heading.words.startswith("発言者"))
    return bool(
        match_procedural_line(text) or (heading and is_bare and heading.role in (LineRole.ITEM, LineRole.UTTERANCE))
    )
