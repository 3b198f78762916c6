"""The utterances (発言内容): who said what, and where they end and the papers begin.

Wherever a line could belong to another speaker than the one who gets it, or to nobody, there is a doubt.
"""

import re
from collections import Counter

from councils.importing.agenda import CEREMONY, block_of, read_item, without_marker
from councils.importing.headings import title_of
from councils.importing.papers import first_paper_line
from councils.importing.shapes import ENDS, Doubt, Item, Lines, Said, fold, is_cut, is_wrapped, width
from councils.importing.speakers import Speakers, Turn

# A line of the right column holds some 32 characters; one so much shorter ends its paragraph.
_SHORT = 27
_LABEL_WIDTH = 15
HEADING = "見出しとして読みました。発言には含めません。"
MEMBER_NAMED = "委員の氏名です。そのまま取り込みます。公開の前に確認してください。"
_MARKED = ("bracket", "tab", "bullet", "colon", "joined")
_INLINE = re.compile(r"(?<=[。？！])\s*(?=[（(【○◎●])")
_PARTICLE = re.compile(r"が|の|を|に|と|から|より|[はも](?![いうし])")
# Lines that are often not the words of the speaker above: answers, stage directions, headings.
_FOREIGN = re.compile(r"[→⇒➡].*|[（(＜<〔【《].*[）)＞>〕】》]|[○〇◯◎●■□◆◇].*")
# What has the shape of a label, though its words are no speaker's that is known: （すずき）, 業者1：.
_LABELLED = re.compile(r"[（(【〔［][^\d\W][^（()）]{1,30}[）)】〕］]|[^\d\W][^\s。、]{0,15}\s*[：:\t]")


def read_utterances(
    lines: Lines, items: list[Item], speakers: Speakers, doubts: list[Doubt]
) -> tuple[list[Said], Lines]:
    """What was said, and the lines behind it."""
    lines = _split_inline(lines, speakers, doubts)
    turns = [speakers.turn_of(line) for _, line in lines]
    usual = _usual_style(turns)
    sure = [at for at, turn in enumerate(turns) if turn and turn.style == usual and turn.standing != "other"]
    known = [at for at in sure if (turn := turns[at]) and turn.standing == "known"]
    end = first_paper_line(lines, items, after=(known or sure or [-1])[-1])
    # An official who is not listed may still speak after an item's title; in a paper a title stands alone.
    if spoken := [at for at in sure if at > end and (turn := turns[at]) and turn.text.endswith("。")]:
        end = first_paper_line(lines, items, after=spoken[-1])
    # A summary's sentence without a full stop is not cut off if a speaker follows.
    lasts = {at - 1 for at in known if (turn := turns[at]) and not _PARTICLE.match(turn.text)}
    wrapped = is_wrapped(["" if at in lasts else line for at, (_, line) in enumerate(lines[:end])])
    reader = _Reader(items, speakers, usual, wrapped, doubts)
    for at, (number, line) in enumerate(lines[:end]):
        following = turns[at + 1] if at + 1 < end else None
        is_last = at + 1 == end or (following is not None and following.standing != "other")
        reader.read(number, line, turns[at], ends_turn=is_last or bool(reader.heading_of(lines[at + 1][1])))
    return reader.finish(), lines[end:]


def read_transcript_lines(lines: Lines, items: list[Item], speakers: Speakers, doubts: list[Doubt]) -> list[Said]:
    """What was said in a transcript: no papers follow it, and an item's title on a line of its own always divides."""
    lines = _split_inline(lines, speakers, doubts)
    turns = [speakers.turn_of(line) for _, line in lines]
    reader = _Reader(items, speakers, _usual_style(turns), False, doubts)
    headings = [reader.heading_of(line) for _, line in lines]
    lasts = [
        at + 1 == len(lines) or bool(headings[at + 1]) or bool((turn := turns[at + 1]) and turn.standing != "other")
        for at in range(len(lines))
    ]
    reader.wrapped = is_wrapped(["" if lasts[at] or headings[at] else line for at, (_, line) in enumerate(lines)])
    for at, (number, line) in enumerate(lines):
        is_title = isinstance(headings[at], Item)
        reader.mid_sentence &= not is_title
        reader.read(number, line, turns[at], ends_turn=is_title or lasts[at])
    return reader.finish()


def _usual_style(turns: list[Turn | None]) -> str:
    styles = Counter(turn.style for turn in turns if turn and turn.standing == "known")
    return styles.most_common(1)[0][0] if styles else "bracket"


def _split_inline(lines: Lines, speakers: Speakers, doubts: list[Doubt]) -> Lines:
    """「…です。（委員） 質問です。」: a line break that was lost."""
    split: Lines = []
    for number, line in lines:
        start = 0
        for gap in _INLINE.finditer(line):
            turn = speakers.turn_of(line[gap.end() : gap.end() + 80])
            if turn and turn.text and turn.standing != "other":
                doubts.append(Doubt(number, turn.label, "行の途中にあります。ここから別の発言として読みました。"))
                split.append((number, line[start : gap.start()]))
                start = gap.end()
        split.append((number, line[start:]))
    return split


class _Reader:
    """Takes the lines in their order. `usual`: the style of label that most of the file has."""

    def __init__(self, items: list[Item], speakers: Speakers, usual: str, wrapped: bool, doubts: list[Doubt]) -> None:
        self.items, self.speakers, self.usual, self.wrapped, self.doubts = items, speakers, usual, wrapped, doubts
        self.said: list[Said] = []
        self.under: Item | None = None
        self.mid_sentence = False
        self.asked: set[str] = set()

    def read(self, number: int, line: str, turn: Turn | None, *, ends_turn: bool) -> None:
        """`ends_turn`: whether a speaker or a heading follows."""
        heading = None if turn and turn.standing == "known" else self.heading_of(line)
        if heading and not self.mid_sentence and (ends_turn or not self.said):
            self.under = heading if isinstance(heading, Item) else self.under
            self.doubts.append(Doubt(number, line, HEADING))
            self.mid_sentence = False
            return
        if turn and not heading and self._opens(number, line, turn):
            self.said.append(Said(number, turn.label, [turn.text] if turn.text else [], self.under, number))
        elif self.said:
            last = self.said[-1]
            if heading or self._is_doubtful(line, turn, ends_turn):
                self.doubts.append(Doubt(number, line, f"（{last.speaker}）の発言の続きとして読みました。"))
            last.paragraphs.append(line)
            last.last_line = number
        else:
            self.doubts.append(Doubt(number, line, "発言者のない文です。取り込みません。"))
        self.mid_sentence = line.endswith("、") or (self.wrapped and is_cut(line))

    def heading_of(self, line: str) -> Item | bool:
        """The item whose title the line is; True for another heading (２ 議事, 閉会)."""
        if len(line) > 400 or line.endswith("。"):
            return False
        read = read_item(0, without_marker(line))
        title = fold(read.title)
        for item in self.items:
            if title == fold(item.title) or (read.consultation and title == f"諮問第{item.consultation}号"):
                return item
        return bool(block_of(line) or CEREMONY.fullmatch(title.strip("()【】<>")))

    def _opens(self, number: int, line: str, turn: Turn) -> bool:
        """Whether the label opens an utterance; says so in a doubt unless that is certain."""
        is_usual = turn.style == self.usual
        is_tight = bool(turn.text) and not line.removesuffix(turn.text)[-1:].isspace()
        reads_on = is_tight and _PARTICLE.match(turn.text)
        if self.mid_sentence and (reads_on or turn.standing == "other" or (turn.style == "plain" and not is_usual)):
            return False
        if turn.standing == "other":
            is_alone = not turn.text and (turn.style == "plain" or not self.said or self.said[-1].line == number - 1)
            opens, question = is_usual and not is_alone, "出席者にない発言者です。"
        elif turn.standing == "official":
            opens = is_usual or turn.style in _MARKED
            question = "" if turn.label in self.asked else "出席者にない職名または氏名です。"
        else:
            opens = is_usual or turn.style in _MARKED or len(turn.label) > 1
            question = "" if is_usual else "ほかと書き方が異なりますが、発言者として読みました。"
        if not opens:
            return False
        if self.mid_sentence and (is_tight or turn.style == "plain"):
            question += "前の文が終わっていませんが、ここから別の発言として読みました。"
        if turn.label not in self.asked and self.speakers.names_a_member(turn.label):
            question += MEMBER_NAMED
        self.asked.add(turn.label)
        if question:
            self.doubts.append(Doubt(number, turn.label, question))
        return True

    def _is_doubtful(self, line: str, turn: Turn | None, ends_turn: bool) -> bool:
        if turn and (turn.standing != "other" or turn.style in _MARKED or (turn.text and not self.wrapped)):
            return True
        if line.isdigit() or _LABELLED.match(line):
            return True
        if self.mid_sentence:
            return False
        is_heading = (ends_turn or width(line) <= _LABEL_WIDTH) and not line.endswith((*ENDS, "、"))
        return is_heading or bool(_FOREIGN.fullmatch(line) or title_of(line))

    def finish(self) -> list[Said]:
        """The utterances, their lines joined to paragraphs."""
        for said in self.said:
            if not said.paragraphs:
                self.doubts.append(Doubt(said.line, said.speaker, "発言のない発言者です。取り込みません。"))
            elif self.wrapped:
                # The label stands in the first line, beside the words.
                said.paragraphs = _joined(said.paragraphs, first_indent=width(said.speaker) + 2)
        return [said for said in self.said if said.paragraphs]


def _joined(lines: list[str], *, first_indent: float) -> list[str]:
    """The paragraphs of wrapped lines: a short line that ends a sentence ends its paragraph, as does ―――."""
    paragraphs: list[str] = []
    goes_on = False
    indent = first_indent
    for line in lines:
        if goes_on:
            paragraphs[-1] += line
        else:
            paragraphs.append(line)
        goes_on = not line.endswith("―――") and (width(line) + indent >= _SHORT or not line.endswith(ENDS))
        indent = 0
    return paragraphs
