"""Models for safeguards (安全管理措置): the year's plan, the roster, courses, self-checks and log reviews."""

from oversight.safeguards.models.courses import Course, CourseAttendance
from oversight.safeguards.models.logs import LoggedSystem, LogReview
from oversight.safeguards.models.plans import Duty, SafeguardPlan, SafeguardReminder
from oversight.safeguards.models.roster import WARD_POSTS, Designation, DesignationKind
from oversight.safeguards.models.self_checks import CheckReply, CheckStatus, SelfCheck, SelfCheckAnswer, SelfCheckItem

__all__ = [
    "WARD_POSTS",
    "CheckReply",
    "CheckStatus",
    "Course",
    "CourseAttendance",
    "Designation",
    "DesignationKind",
    "Duty",
    "LogReview",
    "LoggedSystem",
    "SafeguardPlan",
    "SafeguardReminder",
    "SelfCheck",
    "SelfCheckAnswer",
    "SelfCheckItem",
]
