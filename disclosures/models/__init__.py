"""開示等請求の表."""

from disclosures.models.afterwards import Appeal, AppealParty, Execution, RecipientNotice, ThirdParty
from disclosures.models.appeals import AppealEvent, EventKind, NewWithholding
from disclosures.models.choices import (
    AT_THE_COUNTER,
    ENDINGS,
    Finding,
    IdentityProof,
    Intake,
    Method,
    OutcomeKind,
    PartyRole,
    RequestStatus,
    Revision,
    Ruling,
    SpecialBasis,
    Unheard,
)
from disclosures.models.ends import EndReminder, EndStep, Erasure
from disclosures.models.handling import Document, Outcome, Referral, RequestCorrection, Withholding
from disclosures.models.handovers import Handover
from disclosures.models.letters import Letter, LetterKind
from disclosures.models.name_searches import NameSearch
from disclosures.models.notes import WISH_NOTES, CaseNote, NoteKind
from disclosures.models.ordinances import ClosedDay, ExecutionPolicy, FeeSchedule
from disclosures.models.payments import Application, Payment, PaymentKind
from disclosures.models.people import Look, RequesterIdentity, SeenProof
from disclosures.models.policies import TermPolicy
from disclosures.models.redaction import (
    Copy,
    CopyPolicy,
    CopyState,
    Mark,
    MarkState,
    Original,
    OriginalPage,
    Reading,
    RedactionEdit,
    Tone,
)
from disclosures.models.reference import (
    BandKind,
    CountedBy,
    CountingPolicy,
    DayBand,
    Ground,
    Phrase,
    ProofKind,
    Proves,
    RequesterKind,
)
from disclosures.models.requests import DisclosureRequest, Requester

__all__ = [
    "AT_THE_COUNTER",
    "ENDINGS",
    "WISH_NOTES",
    "Appeal",
    "AppealEvent",
    "AppealParty",
    "Application",
    "BandKind",
    "CaseNote",
    "ClosedDay",
    "Copy",
    "CopyPolicy",
    "CopyState",
    "CountedBy",
    "CountingPolicy",
    "DayBand",
    "DisclosureRequest",
    "Document",
    "EndReminder",
    "EndStep",
    "Erasure",
    "EventKind",
    "Execution",
    "ExecutionPolicy",
    "FeeSchedule",
    "Finding",
    "Ground",
    "Handover",
    "IdentityProof",
    "Intake",
    "Letter",
    "LetterKind",
    "Look",
    "Mark",
    "MarkState",
    "Method",
    "NameSearch",
    "NewWithholding",
    "NoteKind",
    "Original",
    "OriginalPage",
    "Outcome",
    "OutcomeKind",
    "PartyRole",
    "Payment",
    "PaymentKind",
    "Phrase",
    "ProofKind",
    "Proves",
    "Reading",
    "RecipientNotice",
    "RedactionEdit",
    "Referral",
    "RequestCorrection",
    "RequestStatus",
    "Requester",
    "RequesterIdentity",
    "RequesterKind",
    "Revision",
    "Ruling",
    "SeenProof",
    "SpecialBasis",
    "TermPolicy",
    "ThirdParty",
    "Tone",
    "Unheard",
    "Withholding",
]
