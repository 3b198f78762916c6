"""事故の表."""

from incidents.models.accounts import AccountVersion
from incidents.models.choices import (
    ActorKind,
    CauseCertainty,
    Channel,
    Identifiability,
    IncidentStatus,
    NoticeExemption,
    Publication,
    Recipient,
    Recovery,
    SecondaryDamage,
)
from incidents.models.departments import IncidentDepartment, Part
from incidents.models.duties import DutyAnswer, DutyReply, LeakPolicy, PublicationPolicy, ResponsePolicy
from incidents.models.fact_records import FactRecord
from incidents.models.incidents import Incident
from incidents.models.kinds import CauseCode, IncidentKind
from incidents.models.postings import ReleasePosting
from incidents.models.quantities import Certainty, Counted, Quantity
from incidents.models.spreading import Spread, SpreadAnswer, SpreadReply, SpreadStatus
from incidents.models.statements import (
    LEAK_REPORTS,
    JointIncident,
    Statement,
    StatementKind,
    StatementSection,
    Style,
    YearlyTable,
)
from incidents.models.tellings import Audience, Means, Reach, Telling
from incidents.models.timeline import Measure, Strand, TimelineEvent

__all__ = [
    "LEAK_REPORTS",
    "AccountVersion",
    "ActorKind",
    "Audience",
    "CauseCertainty",
    "CauseCode",
    "Certainty",
    "Channel",
    "Counted",
    "DutyAnswer",
    "DutyReply",
    "FactRecord",
    "Identifiability",
    "Incident",
    "IncidentDepartment",
    "IncidentKind",
    "IncidentStatus",
    "JointIncident",
    "LeakPolicy",
    "Means",
    "Measure",
    "NoticeExemption",
    "Part",
    "Publication",
    "PublicationPolicy",
    "Quantity",
    "Reach",
    "Recipient",
    "Recovery",
    "ReleasePosting",
    "ResponsePolicy",
    "SecondaryDamage",
    "Spread",
    "SpreadAnswer",
    "SpreadReply",
    "SpreadStatus",
    "Statement",
    "StatementKind",
    "StatementSection",
    "Strand",
    "Style",
    "Telling",
    "TimelineEvent",
    "YearlyTable",
]
