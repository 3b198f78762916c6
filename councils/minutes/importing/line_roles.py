"""The role of each line of minutes, and the clerk's answers, which overrule the reader."""

from dataclasses import dataclass, field
from typing import Any, Self

from django.db import models


class LineRole(models.TextChoices):
    """行の扱い. Only its role decides where a line's text is stored."""

    TITLE = "title", "標題"
    DATE = "date", "日時"
    PLACE = "place", "場所"
    ATTENDEES = "attendees", "出席委員"
    ABSENT = "absent", "欠席委員"
    OFFICIALS = "officials", "出席職員"
    OBSERVERS = "observers", "傍聴人"
    OPENNESS = "openness", "公開の別"
    ITEM = "item", "議題"
    HANDOUT = "handout", "配布資料"
    SPEAKER = "speaker", "発言者"
    UTTERANCE = "utterance", "発言の続き"
    SUMMARY = "summary", "要旨"
    PAPER = "paper", "資料の本文"
    HEADING = "heading", "見出し"
    LEFT_OUT = "left_out", "除外"


PEOPLE = (LineRole.ATTENDEES, LineRole.ABSENT, LineRole.OFFICIALS)
SPEECH = (LineRole.SPEAKER, LineRole.UTTERANCE, LineRole.SUMMARY)


class Value(models.TextChoices):
    """What can be typed in place of the file's value; the page and `--set` name it by its label."""

    TITLE = "title", "標題"
    BODY = "body", "審議体"
    TERM = "term", "期"
    SESSION = "session", "回"
    DATE = "date", "日時"
    PLACE = "place", "場所"
    ATTENDEES = "attendees", "出席委員"
    ABSENT = "absent", "欠席委員"
    OFFICIALS = "officials", "出席職員"
    OBSERVERS = "observers", "傍聴人"
    CLOSED_GROUND = "closed_ground", "非公開の理由"


@dataclass
class MinutesLine:
    """A line that is not blank. `value`: its text without the heading; `stored`: what became of it, for the page."""

    number: int
    text: str
    value: str
    role: LineRole = LineRole.LEFT_OUT
    is_chosen: bool = False
    stored: str = ""
    indent: float = 0


@dataclass
class Answers:
    """`roles` and `texts` by the number of the line, `values` by `Value`.

    `accepted` names the questions whose proposal stands: by key, by line, by column, or "all".
    """

    roles: dict[int, LineRole] = field(default_factory=dict)
    texts: dict[int, str] = field(default_factory=dict)
    values: dict[str, str] = field(default_factory=dict)
    accepted: set[str] = field(default_factory=set)

    def as_json(self) -> dict[str, Any]:
        """For a session."""
        return vars(self) | {"accepted": sorted(self.accepted)}

    @classmethod
    def from_json(cls, kept: dict[str, Any]) -> Self:
        """The reverse of `as_json`; an empty dictionary is no answers."""
        return cls(
            {int(number): LineRole(role) for number, role in kept.get("roles", {}).items()},
            {int(number): text for number, text in kept.get("texts", {}).items()},
            dict(kept.get("values", {})),
            set(kept.get("accepted", ())),
        )

    @property
    def corrections(self) -> str:
        """What differs from the file, for the audit trail; the old text stays in the stored file alone."""
        lines = len(self.roles.keys() | self.texts.keys())
        return "、".join([*(Value(name).label for name in self.values), *([f"{lines}行"] if lines else [])])
