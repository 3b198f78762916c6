"""The names under which a letter stores its dates, times and amounts. A layout prints each as `{name}`."""

from enum import Enum, auto
from typing import NamedTuple


class BlankKind(Enum):
    DAY = auto()
    HOUR = auto()
    DAYS = auto()
    YEN = auto()


class NamedBlank(NamedTuple):
    """The definition of a date, time or amount that a letter stores by name.

    `section` is the key of the section that usually prints it. `setting` is the ExecutionPolicy field that has its
    default.
    """

    label: str
    kind: BlankKind
    section: str
    setting: str = ""


# The writer enters these for a notice that discloses (令第24条第1項).
OFFER = {
    "first_day": NamedBlank("事務所で実施できる日（開始日）", BlankKind.DAY, "execution", "first_day"),
    "last_day": NamedBlank("事務所で実施できる日（終了日）", BlankKind.DAY, "execution", "last_day"),
    "opens": NamedBlank("開始時刻", BlankKind.HOUR, "execution", "opens"),
    "closes": NamedBlank("終了時刻", BlankKind.HOUR, "execution", "closes"),
    "preparation_days": NamedBlank("写しの送付　準備に要する日数", BlankKind.DAYS, "execution", "preparation_days"),
    "postage": NamedBlank("送付に要する費用（円）", BlankKind.YEN, "execution", "postage"),
    "online_days": NamedBlank("電子データの提供　準備に要する日数", BlankKind.DAYS, "execution", "preparation_days"),
}
# A draft proposes these, and its writer may change them.
PROPOSED = {
    "execute_on": NamedBlank("第三者に知らせる実施日", BlankKind.DAY, "execute_on"),
    "rebut_by": NamedBlank("反論書の提出期限", BlankKind.DAY, "rebuttal"),
}
# These are changed in the request, never in the letter.
REGISTERED = {
    "apply_by": NamedBlank("開示の実施の申出の期限", BlankKind.DAY, "application"),
    "correct_by": NamedBlank("補正の期限", BlankKind.DAY, "correct_by"),
    "answer_by": NamedBlank("意見書の提出期限", BlankKind.DAY, "answer_by"),
    "order_by": NamedBlank("補正命令の期限", BlankKind.DAY, "order_by"),
}
EDITABLE = OFFER | PROPOSED
NAMED = EDITABLE | REGISTERED
