"""Recognizes speaker labels in minutes: （会長）, 【事務局】, ○山田委員, 会長：, or a table's first cell."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from councils.minutes.importing.datatypes import Name, fold

MEMBER_ROLES = (
    r"(?:(?:第[一二三\d]|筆頭)?副)?(?:会長|委員長|部会長|分科会長|座長|議長)(?:職務代[理行]者?|代理|代行)?"
    r"|職務代[理行]者?|(?:臨時|専門|特別)?委員"
)
_ROLE = re.compile(
    rf"(?:各|全|[A-Z])?(?:{MEMBER_ROLES})(?:[A-Z]|\d\d?|一同|全員)?|事務局|一同|全員|司会|説明[者員]|実施機関|[所主]管課|担当課"
    r"|[区市町村都道府県]側|質問|質疑|回答|答弁|意見|[QA問答]"
)
OFFICIAL = re.compile(r".*(?:長|主査|主事|主幹|主任|参事|理事|補佐|代理|知事|監|官|担当者?|職員|[課室係局部]|センター)")
_SPACED = re.compile(r"^(\W?\s*)(副\s*会\s*長|会\s+長|副?\s*委\s*員\s*長|委\s+員|副?\s*議\s*長|事\s*務\s*局)")
_NAMED = re.compile(rf"^(\W?\s*)((?:[一-鿿々]{{1,4}}\s){{1,2}}(?:{MEMBER_ROLES}))(?=[\s：:]|$)")  # e.g. 内田 太郎 会長
PARTICLE = re.compile(r"が|の|を|に|と|から|より|[はも](?![いうし])")
_ANY_LABEL = re.compile(r"\W?\s*([^\s：:）)】〕］「。]{1,30})(?:[\s：:）)】〕］]+|$|(?=「))(.*)")
_LABEL = r"[^\s（）()：:「」、。]{1,30}(?:[（(][^（）()]{1,20}[）)][^\s（）()：:「」、。]{0,6})?"
_BULLETS = "○〇◯◎●■□◆◇▽▼・"
_STYLES = {
    "bracket": re.compile(
        rf"[{_BULLETS}]?\s*(?:[（(]((?:[^（）()]|[（(][^（）()]{{1,20}}[）)]){{1,30}})[）)]"
        r"|[【〔［\[＜<《〈]([^】〕］\]＞>》〉]{1,30})[】〕］\]＞>》〉])\s*[：:]?\s*(.*)"
    ),
    "tab": re.compile(rf"[{_BULLETS}]?\s*([^\t。]{{1,30}}?)\s*[：:]?\t\s*(.*)"),
    "bullet": re.compile(rf"[{_BULLETS}]\s*({_LABEL})(?:\s*[：:]\s*|\s+|$|(?=「))(.*)"),
    "colon": re.compile(rf"({_LABEL})\s*[：:]\s*(.*)"),
    "plain": re.compile(rf"({_LABEL})(?:\s+|$|(?=「))(.*)"),
}
_JOINED = re.compile(rf"[{_BULLETS}]\s*([^\s、。ぁ-ん]{{0,10}}?(?:{MEMBER_ROLES}|事務局|[課係部]長))(?![会長])(.+)")
_BEHIND = re.compile(
    rf"([{_BULLETS}].+?|.+[。？?！])\s*[（(【]([^（）()【】]{{1,30}}(?:[（(].{{1,2}}[）)]委員)?)[）)】]。?"
)
# Bracketed text that is not a speaker: list numbers, references, sentences and stage directions.
_NO_LABEL = re.compile(
    r"[\d\W]+|[ア-ンa-zA-Z]|.*\d.*|.*[ぁ-ん]{2}.*|.*[ぁ-ん]|.*[、。?].*|拍手|休憩|再開|挙手|笑|中?略"
)


class Turn(NamedTuple):
    """A line that may start an utterance, split into its speaker label and text.

    `standing` classifies the label: "known", "official" (it looks like an official or a member, but is not recognized
    as a listed one) or "other".
    """

    label: str
    text: str
    style: str
    standing: str


def is_role(label: str) -> bool:
    """Return whether the text consists only of a recognized speaker label."""
    turn = Speakers().turn_of(label)
    return turn is not None and not turn.text and turn.standing != "other"


class Speakers:
    """Recognizes the speakers of one meeting: the standard roles, and the people that its minutes list."""

    def __init__(self, members: Iterable[Name] = (), officials: Iterable[str] = ()) -> None:
        self.members = {fold(text) for name in members for text in (name.surname, str(name))}
        self.officials = {fold(title) for title in officials}

    def turn_of(self, line: str) -> Turn | None:
        """Split the line into a leading speaker label and text, or return None if it has no plausible label."""
        for spaced in (_SPACED, _NAMED):
            line = spaced.sub(lambda found: found[1] + "".join(found[2].split()), line)
        for style, pattern in _STYLES.items():
            if found := pattern.fullmatch(line):
                *labels, text = found.groups()
                label = "".join(next(filter(None, labels)).split())
                if standing := self._standing(label):
                    return Turn(label, text, style, standing)
                if style == "bracket":
                    return None
        found = _JOINED.fullmatch(line)
        return Turn(found[1], found[2], "joined", "official") if found and not PARTICLE.match(found[2]) else None

    def trailing_speaker_turn(self, line: str) -> Turn | None:
        """Parse a line whose speaker label is at the end and not the start, or return None.

        Example: 「・…できないか。（山田委員）」.
        """
        found = _BEHIND.fullmatch(line) if len(line) < 2000 else None
        if found is None or ((first := self.turn_of(line)) and first.standing != "other"):
            return None
        label = "".join(found[2].split())
        is_member = re.fullmatch(rf"[^、。ぁ-ん]*(?:{MEMBER_ROLES})", label)
        return Turn(label, found[1], "behind", "known") if is_member or self._standing(label) == "known" else None

    def split(self, line: str) -> tuple[str, str]:
        """Split a line known to start an utterance into (speaker label, text).

        Any label is accepted; it is "" if none is found.
        """
        if turn := self.trailing_speaker_turn(line) or self.turn_of(line):
            return turn.label, turn.text
        found = _ANY_LABEL.fullmatch(line)
        return (found[1], found[2]) if found else ("", line)

    def names_a_member(self, label: str) -> bool:
        """Return whether the speaker label, apart from its role, is a listed council member's name.

        A label that is also a listed official's title does not count.
        """
        key = fold(label)
        bare = re.sub(MEMBER_ROLES, "", key)
        names = {bare, bare.strip("()"), bare.partition("(")[0]} - {""}
        # Match 鈴木委員 to 鈴木一郎, whose name is listed without a space.
        is_short = bare != key and any(member.startswith(tuple(names)) for member in self.members)
        return (is_short or bool(names & self.members)) and key not in self.officials

    def knows(self, label: str) -> bool:
        """Return whether the speaker label is a standard role or names a listed attendee."""
        return self._standing(label) == "known"

    def _standing(self, label: str) -> str:
        key = fold(label)
        base = re.sub(r"\(.*\)", "", key)
        if _ROLE.fullmatch(base) or {key, base} & self.officials or self.names_a_member(label):
            return "known"
        if OFFICIAL.fullmatch(base) or re.fullmatch(rf".+(?:{MEMBER_ROLES})", base):
            if len(base) > 2 and any(title.endswith(base) or base.endswith(title) for title in self.officials):
                return "official" if re.search("[ぁ-ん]{2}|[のをはと]", base) else "known"
            return "" if re.search("[、。]|[ぁ-ん]{5}", base) else "official"
        return "" if _NO_LABEL.fullmatch(base) or not base or len(base) > 15 else "other"
