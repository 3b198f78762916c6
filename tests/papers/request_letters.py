"""The rows of a request's letters, and what a letter that knows nothing of them does with their fields."""

from datetime import timedelta

from disclosures.letters.paper_kind import LETTERS
from disclosures.letters.services.drafts import preview_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import Document, Outcome, Proves, Withholding
from disclosures.requesters.services.people import Proof, person_of
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import RECEIVED_ON, ground, proof_kind, requester_kind, terms
from tests.disclosures.letters import asked, row, ward
from tests.papers.declarations import Fields

INTERNAL = "it is the office's own record"
OTHER_PAPER = "another paper of the request tells it"
SECRET = "this reader must not learn it"
NOT_ASKED = "the form does not take it for this kind"
LATER = "it happens after this paper"
CHOOSES = "it selects the paper or its writer"
DECIDED_ON = RECEIVED_ON + timedelta(days=21)
PAPER_DAY = RECEIVED_ON + timedelta(days=25)

CASE = Fields(
    shown="subject transferred_from",
    says={"fiscal_year": "令和6年度", "serial": "年度第1号", "received_on": "6月3日", "transferred_on": "6月5日"},
    left_out={
        INTERNAL: "requester requester_kind is_resident intake is_exchange_record term_entered_on due_on "
        "request_fee fee_waived waiver_reason fee_paid_on told_cost is_notice_unsent",
        OTHER_PAPER: "disclosed_on disclosure wished_method wished_on extension_days extension_reason rest_by "
        "mass_reason",
        NOT_ASKED: "information",
        LATER: "remedied_on closed_on retention_years exposures exposure_found_on",
    },
    steers={
        CHOOSES: "kind status extended_on mass_notified_on earlier_extensions",
        "no letter is written after it": "authority_lost_on death_known_on erased_on",
    },
)
BARE_CASE = CASE.but(left_out={OTHER_PAPER: "subject transferred_from transferred_on"})
ADDRESSEE = Fields(
    shown="name postcode address principal_name",
    left_out={INTERNAL: "kana phone birth_date", SECRET: "principal_address"},
    values={"birth_date": ["平成24年5月6日"]},
)
UNNAMED = ADDRESSEE.but(left_out={SECRET: " ".join(ADDRESSEE.names())})
REFERRAL = Fields(
    left_out={
        INTERNAL: "department question asked_on due_on answered_on is_held opinion return_reason draft remedied_on "
        "answered_documents"
    }
)
OUTCOME = Fields(
    shown="part reason",
    left_out={
        "the letter's own date stands for it": "decided_on",
        LATER: "notified_on awaits_reason",
        INTERNAL: "unheard",
        NOT_ASKED: "absent_part absent_reason remaining transferred_to conferred_on revision_reason is_as_wished",
    },
    steers={
        CHOOSES: "kind organ basis hides_titles earlier revision",
        "it is a state of the procedure": "awaits leaves_rest is_replaced is_draft draft_scope follows_approval",
    },
)
DOCUMENT = Fields(
    shown="title",
    says={"pages": "47枚", "discs": "光ディスク2枚"},
    left_out={
        "it counts in the cost only": "colour_pages",
        "only a notice that discloses under the Act names it": "purpose",
    },
    steers={CHOOSES: "current found_after"},
)
DISCLOSED_DOCUMENT = DOCUMENT.but(shown="purpose")
UNNAMED_DOCUMENT = DOCUMENT.but(left_out={SECRET: "title pages discs"})
TITLE_ONLY = DOCUMENT.but(left_out={OTHER_PAPER: "pages discs"})
WITHHELD = Fields(shown="part reason", says={"ground": "法第78条第1項第2号"})
UNNAMED_PART = Fields(left_out={SECRET: "part reason ground"})


def reference_rows():
    ward()
    for kind in ("correction", "suspension"):
        terms(kind)
    return {}


def changed(changing, **values):
    for name, value in values.items():
        setattr(changing, name, value)
    return changing.save_as(SYSTEM, action="load_demo")


def request_rows(kind="disclosure", day=RECEIVED_ON, **values):
    """Return a representative's request that another body has transferred."""
    proofs = [Proof(proof_kind(), day), Proof(proof_kind(Proves.AUTHORITY), day, day)]
    agent = {"requester_kind": requester_kind("任意代理人", is_representative=True)}
    case = asked(kind, day, values=agent, person={"principal_name": "見本　一郎"}, proofs=proofs)
    changed(case, transferred_from="隣の市長", transferred_on=day + timedelta(days=2), **values)
    return {"case": case, "identity": case.identity, "referral": case.referrals.get()}


def decision_rows(result, kind="disclosure", day=RECEIVED_ON, **values):
    rows = request_rows(kind, day, status="decided", wished_method="copy", wished_on=day + timedelta(days=37))
    case = rows["case"]
    outcome = row(Outcome, case, kind=result, decided_on=day + timedelta(days=21), **values)
    document = row(
        Document,
        case,
        {"title": "相談票"},
        pages=47,
        colour_pages=5,
        discs=2,
        outcome=outcome,
        referral=rows["referral"],
    )
    withheld = row(Withholding, case, {"part": "氏名", "reason": "理由"}, document=document, ground=ground())
    return rows | {"outcome": outcome, "document": document, "withheld": withheld}


def new_letter(rows, kind, about=()):
    """Return the last letter of this kind that is about the rows with the names `about`, unsaved."""
    case = rows["case"]
    subjects = [subject for subject in subjects_of(case) if subject.kind == kind]
    keys = [subject.key for subject in subjects if all(subject.rows[name] == rows[name] for name in about)]
    return preview_letter(case, keys[-1], person_of(case), PAPER_DAY)


def letter_of(kind, *about):
    return lambda rows: LETTERS.page(new_letter(rows, kind, about), {})


def declared(case=CASE, identity=ADDRESSEE, **others):
    return {"case": case, "identity": identity, "referral": REFERRAL, **others}
