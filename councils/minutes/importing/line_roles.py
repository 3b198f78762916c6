"""The roles of lines in imported minutes, and the user's answers that override the parser."""

from dataclasses import dataclass, field
from typing import Any, Self

from django.db import models


class LineRole(models.TextChoices):
    """The role of a line in imported minutes (行の扱い): what its text is imported as, if anything."""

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
    """The meeting details (title, date, attendees…) that the user can override when importing minutes.

    The review page and the command's `--set` option refer to each by its label.
    """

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
    """A non-blank line of imported minutes, with its role.

    `value` is its text without the heading. `stored` describes, for the review page, what the line was imported as.
    """

    number: int
    text: str
    value: str
    role: LineRole = LineRole.LEFT_OUT
    is_chosen: bool = False
    stored: str = ""
    indent: float = 0


@dataclass
class Answers:
    """The user's corrections and answers for a minutes import.

    `roles` and `texts` are keyed by line number, and `values` by `Value`. `accepted` identifies the questions whose
    suggestion was accepted: by key, line, column, or "all".
    """

    roles: dict[int, LineRole] = field(default_factory=dict)
    texts: dict[int, str] = field(default_factory=dict)
    values: dict[str, str] = field(default_factory=dict)
    accepted: set[str] = field(default_factory=set)

    def as_json(self) -> dict[str, Any]:
        """Return the answers as a JSON-serializable dict, for storing in the session."""
        return vars(self) | {"accepted": sorted(self.accepted)}

    @classmethod
    def from_json(cls, kept: dict[str, Any]) -> Self:
        """Build Answers from the output of `as_json`; an empty dict gives no answers."""
        return cls(
            {int(number): LineRole(role) for number, role in kept.get("roles", {}).items()},
            {int(number): text for number, text in kept.get("texts", {}).items()},
            dict(kept.get("values", {})),
            set(kept.get("accepted", ())),
        )

    @property
    def corrections(self) -> str:
        """A summary for the audit trail of which values, and how many lines, the user changed from the file.

        The original text is kept only in the stored file.
        """
        lines = len(self.roles.keys() | self.texts.keys())
        return "、".join([*(Value(name).label for name in self.values), *([f"{lines}行"] if lines else [])])
