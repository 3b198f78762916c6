"""審議会の表."""

from councils.models.agenda import AgendaBlock, AgendaItem, BlockKind, Consultation, Subject
from councils.models.amendments import Amendment, AmendmentStage, ComparedProvision
from councils.models.announcements import Announcement
from councils.models.bodies import Body, BodyKind, BodyRule, Quorum, Restart, Term
from councils.models.categories import Category, MemberCategory
from councils.models.follow_ups import FollowUp, FollowUpKind, FollowUpStatus
from councils.models.letters import CouncilLetter, LetterKind, OpinionPublication
from councils.models.meetings import (
    Answer,
    Attendance,
    Chairing,
    Convocation,
    Meeting,
    MeetingStatus,
    OfMeeting,
    Presence,
    WardAttendee,
)
from councils.models.members import Appointment, Member, Office, OfficeHolding
from councils.models.minutes import Minutes, MinutesStatus, Utterance
from councils.models.minutes_corrections import CorrectionStatus, MinutesCorrection
from councils.models.papers import Distribution, MeetingAttachment, MeetingPaper
from councils.models.presenters import Presenter
from councils.models.votes import APPROVALS, Extent, Method, Outcome, OutcomePhrase, Result, Vote

__all__ = [
    "APPROVALS",
    "AgendaBlock",
    "AgendaItem",
    "Amendment",
    "AmendmentStage",
    "Announcement",
    "Answer",
    "Appointment",
    "Attendance",
    "BlockKind",
    "Body",
    "BodyKind",
    "BodyRule",
    "Category",
    "Chairing",
    "ComparedProvision",
    "Consultation",
    "Convocation",
    "CorrectionStatus",
    "CouncilLetter",
    "Distribution",
    "Extent",
    "FollowUp",
    "FollowUpKind",
    "FollowUpStatus",
    "LetterKind",
    "Meeting",
    "MeetingAttachment",
    "MeetingPaper",
    "MeetingStatus",
    "Member",
    "MemberCategory",
    "Method",
    "Minutes",
    "MinutesCorrection",
    "MinutesStatus",
    "OfMeeting",
    "Office",
    "OfficeHolding",
    "OpinionPublication",
    "Outcome",
    "OutcomePhrase",
    "Presence",
    "Presenter",
    "Quorum",
    "Restart",
    "Result",
    "Subject",
    "Term",
    "Utterance",
    "Vote",
    "WardAttendee",
]
