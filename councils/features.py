"""Declares council meetings as a feature that a municipality can switch off."""

from councils.models import Meeting, MeetingStatus
from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS

_SHEETS = (
    "agenda",
    "amendment",
    "convocation",
    "council-consultation",
    "council-opinion",
    "meeting-paper",
    "minutes",
    "packet",
)
_NAMES = {"councils", "secretariat_day", *_SHEETS}
_OPEN = [MeetingStatus.PREPARING, MeetingStatus.CONVENED, MeetingStatus.OPEN]

register(
    Module(
        "meetings", "審議会（会議の運営）", 31, {*PARTS["councils"], *_NAMES}, ("council",),
        words="会議 審議会事務局 審議体 開催通知 条例改正 要対応事項",
        open_cases=lambda: [Meeting.objects.filter(status__in=_OPEN)],
    )
)  # fmt: skip
