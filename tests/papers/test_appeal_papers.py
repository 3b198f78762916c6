"""What the papers of an appeal show of what was entered, to the requester, a third party and the 審査会."""

from datetime import date

import pytest

from disclosures.models import Appeal, AppealEvent, AppealParty, NewWithholding, ThirdParty
from tests.disclosures.factories import ground
from tests.disclosures.letters import row
from tests.papers.declarations import Fields, Variant
from tests.papers.markers import check
from tests.papers.request_letters import (
    ADDRESSEE,
    BARE_CASE,
    CASE,
    CHOOSES,
    DECIDED_ON,
    DOCUMENT,
    INTERNAL,
    NOT_ASKED,
    OTHER_PAPER,
    OUTCOME,
    SECRET,
    TITLE_ONLY,
    UNNAMED,
    UNNAMED_DOCUMENT,
    UNNAMED_PART,
    WITHHELD,
    changed,
    decision_rows,
    declared,
    letter_of,
    reference_rows,
)
from tests.wards import shared

_rows, rows = shared(reference_rows)
FILED_ON = date(2024, 8, 5)
CONSULTED = {"consulted_on": date(2024, 9, 9)}
RULED = CONSULTED | {
    "reported_on": date(2024, 10, 7),
    "report_conclusion": "rejected",
    "ruled_on": date(2024, 11, 11),
    "ruling": "rejected",
}
PARTLY_UPHELD = RULED | {"ruling": "partly_upheld"}
STAGE = "it says how far the appeal has come"

APPEAL = Fields(
    says={"filed_on": "8月5日"},
    left_out={
        OTHER_PAPER: "claim grounds consultation_number report_number report_conclusion ruling_reason "
        "departure_reason new_reason",
        INTERNAL: "review_on follows_approval",
        "the 答申書 itself goes to the parties": "report_summary report_file",
        NOT_ASKED: "inaction_finding",
    },
    steers={
        CHOOSES: "outcome filed_against organ is_by_third_party",
        STAGE: "consulted_on reported_on board_told_on ruled_on ruling draft_ruling "
        "new_kind new_decided_on new_notified_on",
        "they are keys of the withheld parts": "report_parts ruling_parts",
    },
)
PARTY = Fields(
    shown="name address",
    left_out={INTERNAL: "joined_on reply_by"},
    steers={
        CHOOSES: "role third_party opposes",
        "the party has no 代理人": "agent_name agent_postcode agent_address",
        STAGE: "order_told_on defence_told_on stay_told_on stay_end_told_on conclusion_told_on change_told_on "
        "consultation_told_on ruling_told_on disclosure_told_on",
    },
)
EVENT = Fields(shown="note happened_on", left_out={NOT_ASKED: "due_on party"}, steers={CHOOSES: "kind"})
DEADLINE = EVENT.but(shown="due_on", left_out={"the letter's own date stands for it": "happened_on"})
CITED = OUTCOME.but(says={"decided_on": "6月24日"}, left_out={OTHER_PAPER: "part reason absent_part absent_reason"})
ARGUED = CITED.but(shown="reason absent_part absent_reason")
RULING = APPEAL.but(
    shown="claim grounds consultation_number report_number ruling_reason departure_reason",
    says={"consulted_on": "9月9日", "reported_on": "10月7日", "ruled_on": "11月11日", "report_conclusion": "「棄却」"},
)
NOTIFIED = ADDRESSEE.but(left_out={OTHER_PAPER: "principal_name"})
TO_THE_BOARD = ADDRESSEE.but(left_out={INTERNAL: "postcode"})


def appeal_rows(*events, **values):
    rows = decision_rows("partial", notified_on=DECIDED_ON)
    case = rows["case"]
    appeal = row(Appeal, case, filed_on=FILED_ON, **{"outcome": rows["outcome"]} | values)
    name = {"name": "見本法人"} if appeal.is_by_third_party else {}
    party = row(AppealParty, case, name, appeal=appeal, role="appellant")
    for place, kind in enumerate(events):
        days = {"happened_on": date(2024, 8, 13 + 3 * place), "due_on": date(2024, 9, 2)}
        rows[kind] = row(AppealEvent, case, appeal=appeal, kind=kind, **days)
    return rows | {"appeal": appeal, "party": party}


def represented():
    rows = appeal_rows("order", is_by_third_party=True)
    rows["party"].seal(agent_name="見本　太郎")
    changed(rows["party"])
    return rows


def refused_without_titles():
    rows = appeal_rows(**CONSULTED)
    changed(rows["outcome"], kind="refused", hides_titles=True)
    return rows


def stayed(*later_events):
    rows = appeal_rows("stay", *later_events, is_by_third_party=True)
    told_on = rows["stay"].happened_on
    requester = row(AppealParty, rows["case"], appeal=rows["appeal"], role="requester", stay_told_on=told_on)
    return rows | {"appellant": rows["party"], "party": requester}


def with_objector():
    rows = appeal_rows(**PARTLY_UPHELD)
    days = dict.fromkeys(("asked_on", "due_on", "answered_on", "told_on"), DECIDED_ON)
    heard = row(ThirdParty, rows["case"], {"name": "見本法人"}, document=rows["document"], opposes=True, **days)
    objector = row(AppealParty, rows["case"], appeal=rows["appeal"], role="objector", third_party=heard, opposes=True)
    return rows | {"party": objector}


def redecided():
    rows = appeal_rows(**PARTLY_UPHELD, new_kind="partial", new_decided_on=RULED["ruled_on"])
    about = {"appeal": rows["appeal"], "document": rows["document"], "ground": ground()}
    return rows | {"new_part": row(NewWithholding, rows["case"], {"part": "姓", "reason": "理由"}, **about)}


def paper(kind, build, reader="", **fields):
    usual = {
        "case": BARE_CASE,
        "identity": NOTIFIED,
        "outcome": CITED,
        "document": UNNAMED_DOCUMENT,
        "withheld": UNNAMED_PART,
        "appeal": APPEAL,
    }
    about = "appeal" if kind in ("consultation", "consultation-dropped", "decision") else "party"
    covers = "kind:letter" if kind == "decision" else f"layout:letter-{kind}"
    return Variant(
        f"{kind} {reader}".strip(), covers, letter_of(kind, about), declared(**usual | fields), lambda _: build()
    )


ARGUING = {"identity": ADDRESSEE, "outcome": ARGUED, "withheld": WITHHELD}
TO_THIRD_PARTY = {"identity": UNNAMED, "party": PARTY}
TOLD_CONSULTATION = APPEAL.but(shown="consultation_number consulted_on")
NO_FILING_DAY = {OTHER_PAPER: "filed_on"}
VARIANTS = [
    paper("order", lambda: appeal_rows("order"), order=DEADLINE),
    paper(
        "order",
        represented,
        "to a 代理人",
        order=DEADLINE,
        identity=UNNAMED,
        party=PARTY.but(shown="agent_name agent_postcode agent_address", left_out={OTHER_PAPER: "address"}),
    ),
    paper("defence", lambda: appeal_rows("period"), period=DEADLINE.but(left_out={INTERNAL: "note"}), **ARGUING),
    paper(
        "defence",
        lambda: appeal_rows(is_by_third_party=True),
        "to a third party",
        outcome=CITED.but(shown="reason"),
        **TO_THIRD_PARTY,
    ),
    paper(
        "consultation",
        appeal_rows,
        appeal=APPEAL.but(shown="claim grounds consultation_number"),
        document=TITLE_ONLY,
        **ARGUING | {"identity": TO_THE_BOARD},
    ),
    paper("consultation-told", lambda: appeal_rows(**CONSULTED), appeal=TOLD_CONSULTATION, document=TITLE_ONLY),
    paper(
        "consultation-told",
        refused_without_titles,
        "without titles",
        appeal=TOLD_CONSULTATION,
        case=BARE_CASE.but(shown="subject"),
    ),
    paper(
        "consultation-dropped",
        lambda: appeal_rows(**CONSULTED, ruled_on=RULED["ruled_on"], ruling="withdrawn"),
        appeal=TOLD_CONSULTATION.but(shown="ruled_on", left_out=NO_FILING_DAY),
        identity=TO_THE_BOARD.but(left_out={OTHER_PAPER: "principal_name"}),
    ),
    paper("conclusion", appeal_rows),
    paper(
        "ruling",
        lambda: appeal_rows("rebuttal", "opinion", "oral_held", **RULED),
        appeal=RULING.but(shown="ruling", values={"ruling": ["upheld", "partly_upheld", "inadmissible"]}),
        **ARGUING,
        **dict.fromkeys(("rebuttal", "opinion", "oral_held"), EVENT),
    ),
    paper(
        "ruling",
        lambda: appeal_rows(outcome=None, **RULED | {"ruling": "upheld"}),
        "on inaction",
        appeal=RULING.but(shown="inaction_finding"),
        identity=ADDRESSEE,
    ),
    paper(
        "ruling-told",
        lambda: appeal_rows(is_by_third_party=True, **RULED),
        case=BARE_CASE.but(left_out={OTHER_PAPER: "received_on"}),
        outcome=CITED.but(left_out={OTHER_PAPER: "decided_on"}),
        appeal=APPEAL.but(shown="ruling_reason ruled_on"),
        **TO_THIRD_PARTY,
    ),
    paper(
        "change-told",
        with_objector,
        identity=UNNAMED,
        document=TITLE_ONLY,
        appeal=APPEAL.but(shown="ruled_on", left_out=NO_FILING_DAY),
    ),
    paper("stay", stayed, stay=EVENT, appellant=PARTY.but(left_out={SECRET: "name address"})),
    paper(
        "stay-ended",
        lambda: stayed("stay_lifted"),
        appeal=APPEAL.but(left_out=NO_FILING_DAY),
        stay=EVENT.but(left_out={OTHER_PAPER: "note"}),
        stay_lifted=EVENT,
    ),
    paper(
        "decision",
        redecided,
        "after a ruling",
        case=CASE.but(shown="wished_method wished_on"),
        identity=ADDRESSEE,
        outcome=OUTCOME.but(
            shown="absent_part absent_reason",
            left_out={"the ruling has overturned it": "reason"},
            steers={"it words the wish": "is_as_wished"},
        ),
        document=DOCUMENT.but(shown="purpose"),
        withheld=WITHHELD.but(left_out={"the ruling has overturned it": "reason"}),
        appeal=APPEAL.but(shown="new_reason ruled_on", left_out=NO_FILING_DAY),
        new_part=WITHHELD,
    ),
]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
