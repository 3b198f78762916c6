"""What the letters and forms of a request show of what was entered."""

from dataclasses import replace
from datetime import date

import pytest

from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.sheets.enclosures import enclosure_html
from disclosures.models import Erasure, FeeSchedule, Outcome, RecipientNotice, RequestCorrection, TermPolicy, ThirdParty
from nerima_core.common.regime import Regime
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import reference
from tests.disclosures.letters import own_layout, row
from tests.disclosures.steps import remedied
from tests.papers.declarations import Fields, Variant, sheet_html, sheet_of
from tests.papers.markers import check
from tests.papers.request_letters import (
    ADDRESSEE,
    BARE_CASE,
    CASE,
    CHOOSES,
    DECIDED_ON,
    DISCLOSED_DOCUMENT,
    DOCUMENT,
    INTERNAL,
    LATER,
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
    new_letter,
    reference_rows,
    request_rows,
)
from tests.wards import shared

ORDINANCE_DAY = date(2022, 6, 3)
DUE_ON = date(2024, 7, 12)
NO_FIELDS = {"layout:request-form-proxy": "the 委任状 is handed out blank"}


def build():
    period = {"valid_to": date(2023, 4, 1), "regime": Regime.ORDINANCE, "days": 15, "basis": "条例（見本）"}
    for kind in ("disclosure", "deletion", "stop_use", "stop_provision"):
        TermPolicy(kind=kind, **period).save_as(SYSTEM, action="load_demo")
    return reference_rows()


_rows, rows = shared(build)

WISHING_CASE = CASE.but(says={"wished_method": "ご希望の「写しの交付", "wished_on": "7月10日"})
REMEDY_CASE = CASE.but(shown="information")
OLD_CASE = CASE.but(says={"fiscal_year": "令和4年度"}, left_out={NOT_ASKED: "transferred_from transferred_on"})
WITH_ABSENT_PART = OUTCOME.but(shown="absent_part absent_reason")
DISCLOSING = WITH_ABSENT_PART.but(shown="is_as_wished")
TRANSFERRING = OUTCOME.but(shown="transferred_to")
REFUSED_PART = WITHHELD.but(left_out={"the whole document is withheld": "part"})
SPECIAL_BASIS = {"basis": "法第80条"}


def decision(name, result, given=None, **fields):
    usual = {"outcome": OUTCOME, "document": DOCUMENT, "withheld": UNNAMED_PART}
    return Variant(
        name,
        covers=f"kind:letter layout:letter-decision-{result.removeprefix('partly_')}",
        build=lambda _: decision_rows(result, **given or {}),
        render=letter_of("decision", "outcome"),
        fields=declared(**usual | fields),
    )


def further_decision(revision, result):
    def build_rows(_):
        rows = decision_rows(result, revision=revision)
        first_day = date(2024, 6, 10)
        earlier = row(Outcome, rows["case"], kind="absent", decided_on=first_day, notified_on=first_day)
        changed(rows["outcome"], earlier=earlier)
        return rows

    told = {"shown": "revision_reason", "says": {"earlier": "6月10日付けの「不存在」の決定"}}
    if result == "revoked":
        outcome = OUTCOME.but(**told).but(shown="decided_on", left_out={NOT_ASKED: "part reason"})
        fields = declared(outcome=outcome, document=UNNAMED_DOCUMENT)
    else:
        fields = declared(WISHING_CASE, outcome=DISCLOSING.but(**told), document=DISCLOSED_DOCUMENT, withheld=WITHHELD)
    return Variant(revision, "kind:letter", letter_of("decision", "outcome"), fields, build_rows)


OLD = {"day": ORDINANCE_DAY}
DECISIONS = [
    decision("full", "full", case=WISHING_CASE, outcome=DISCLOSING, document=DISCLOSED_DOCUMENT),
    decision(
        "discretion",
        "full",
        {"basis": "discretion"},
        case=WISHING_CASE,
        outcome=DISCLOSING.but(says=SPECIAL_BASIS),
        document=DISCLOSED_DOCUMENT,
    ),
    decision(
        "partial", "partial", case=WISHING_CASE, outcome=DISCLOSING, document=DISCLOSED_DOCUMENT, withheld=WITHHELD
    ),
    decision("refused", "refused", outcome=WITH_ABSENT_PART, withheld=REFUSED_PART),
    decision(
        "refused-without-titles",
        "refused",
        {"hides_titles": True},
        outcome=WITH_ABSENT_PART,
        document=UNNAMED_DOCUMENT,
        withheld=REFUSED_PART,
    ),
    *(decision(result, result, document=UNNAMED_DOCUMENT) for result in ("absent", "existence_refused")),
    *(
        decision(f"{kind}-dismissed", "dismissed", {"kind": kind}, case=REMEDY_CASE, document=UNNAMED_DOCUMENT)
        for kind in ("disclosure", "correction", "suspension")
    ),
    *(
        decision(
            f"{kind}-transferred",
            "transferred",
            {"kind": kind},
            case=REMEDY_CASE,
            outcome=TRANSFERRING.but(shown="decided_on"),
            document=UNNAMED_DOCUMENT,
        )
        for kind in ("disclosure", "correction")
    ),
    *(
        decision(f"{kind}-{result}", result, {"kind": kind}, case=REMEDY_CASE)
        for kind in ("correction", "suspension")
        for result in ("accepted", "partly_accepted", "declined")
    ),
    decision("ordinance-full", "full", OLD, case=OLD_CASE, outcome=WITH_ABSENT_PART),
    decision("ordinance-partial", "partial", OLD, case=OLD_CASE, outcome=WITH_ABSENT_PART, withheld=WITHHELD),
    decision("ordinance-refused", "refused", OLD, case=OLD_CASE, outcome=WITH_ABSENT_PART, withheld=REFUSED_PART),
    *(
        decision(f"ordinance-{result}", result, OLD, case=OLD_CASE, document=UNNAMED_DOCUMENT)
        for result in ("absent", "existence_refused")
    ),
    *(
        decision(f"ordinance-{result}", result, OLD | {"kind": "stop_use"}, case=OLD_CASE)
        for result in ("accepted", "declined")
    ),
    further_decision("change", "partial"),
    further_decision("supplement", "partial"),
    further_decision("revocation", "revoked"),
]


def with_correction(**values):
    rows = request_rows()
    days = {"asked_on": date(2024, 6, 6), "due_on": DUE_ON}
    return rows | {"correction": row(RequestCorrection, rows["case"], {"text": "年度"}, **days, **values)}


def narrowed(_):
    rows = request_rows(extended_on=DECIDED_ON, extension_reason="理由")
    return rows | {"withdrawal": row(Outcome, rows["case"], kind="withdrawn", decided_on=date(2024, 6, 10))}


def mended(_):
    own_layout()
    return with_correction(corrected_on=date(2024, 6, 10))


def with_third_party(_):
    rows = decision_rows("partial", basis="discretion")
    answer = {"asked_on": date(2024, 6, 6), "due_on": DUE_ON, "answered_on": date(2024, 6, 10), "opposes": True}
    party = row(ThirdParty, rows["case"], {"name": "見本法人"}, document=rows["document"], basis="discretion", **answer)
    return rows | {"third_party": party}


def with_recipient(_):
    rows = decision_rows("accepted", "correction", notified_on=DECIDED_ON)
    remedied(rows["case"], date(2024, 6, 26))
    return rows | {"recipient": row(RecipientNotice, rows["case"], name="隣の県知事")}


def erased(_):
    days = {"closed_on": date(2024, 7, 1), "erased_on": date(2030, 4, 2)}
    rows = request_rows()
    erasure = row(Erasure, rows["case"], texts=3, digest="0")
    changed(rows["case"], status="closed", retention_years=5, **days)
    return rows | {"erasure": erasure}


def enclosure_of(kind):
    def render(rows):
        letter = new_letter(rows, kind)
        return enclosure_html(letter, decrypt_letter(letter))

    return render


def address_page(rows):
    return sheet_html("address-page", new_letter(rows, "decision").save_as(SYSTEM, action="draft_letter"))


CORRECTION = Fields(
    shown="text due_on",
    left_out={INTERNAL: "asked_on is_notice_unsent"},
    steers={"once it is mended, the letters have the new wording": "corrected_on wording"},
)
EXTENDED_CASE = REMEDY_CASE.but(shown="extension_reason extension_days", values={"extension_days": [17]})
THIRD_PARTY = Fields(
    shown="name address basis basis_reason due_on",
    left_out={INTERNAL: "asked_on is_notice_unsent", LATER: "answered_on opposes opinion told_on"},
)
UNTOLD_OUTCOME = OUTCOME.but(left_out={SECRET: "part reason absent_part absent_reason"})
UNDATED_CASE = BARE_CASE.but(left_out={OTHER_PAPER: "received_on"})
HEARD = {"identity": UNNAMED, "outcome": UNTOLD_OUTCOME, "document": TITLE_ONLY, "withheld": UNNAMED_PART}
BY_HAND = "the sender writes it by hand"


def letter(kind, build_rows, **fields):
    return Variant(kind, f"layout:letter-{kind}", letter_of(kind), declared(**fields), build_rows)


LETTERS = [
    letter("extension", lambda _: request_rows(extended_on=DECIDED_ON, extension_reason="理由"), case=EXTENDED_CASE),
    replace(
        letter(
            "extension",
            narrowed,
            case=EXTENDED_CASE.but(left_out={"what is left takes its place": "subject"}),
            withdrawal=OUTCOME.but(shown="remaining decided_on", left_out={NOT_ASKED: "reason"}),
        ),
        name="after-a-partial-withdrawal",
    ),
    letter(
        "mass",
        lambda _: request_rows(mass_notified_on=DECIDED_ON, mass_reason="理由", rest_by=date(2024, 10, 1)),
        case=REMEDY_CASE.but(shown="mass_reason rest_by"),
    ),
    letter("correction", lambda _: with_correction(), case=REMEDY_CASE, correction=CORRECTION),
    letter(
        "own",
        mended,
        case=BARE_CASE,
        correction=CORRECTION.but(shown="wording corrected_on", left_out={OTHER_PAPER: "text due_on"}),
    ),
    letter(
        "transfer",
        lambda _: decision_rows("transferred", conferred_on=date(2024, 6, 10)),
        case=BARE_CASE.but(shown="subject information"),
        identity=ADDRESSEE.but(shown="phone", left_out={"the 請求書 is attached": "postcode principal_address"}),
        outcome=TRANSFERRING.but(shown="conferred_on"),
        document=DOCUMENT,
        withheld=UNNAMED_PART,
    ),
    letter("third-party", with_third_party, case=BARE_CASE, third_party=THIRD_PARTY, **HEARD),
    letter(
        "third-party-told",
        with_third_party,
        case=UNDATED_CASE,
        third_party=THIRD_PARTY.but(left_out={OTHER_PAPER: "basis basis_reason due_on"}, steers={CHOOSES: "opposes"}),
        **HEARD | {"outcome": UNTOLD_OUTCOME.but(shown="reason decided_on", says=SPECIAL_BASIS)},
    ),
    Variant(
        "recipient",
        covers="layout:letter-recipient",
        build=with_recipient,
        render=letter_of("own", "recipient"),
        fields=declared(
            UNDATED_CASE.but(shown="information", says={"remedied_on": "6月26日"}),
            UNNAMED.but(shown="principal_name"),
            referral=Fields(
                left_out={
                    INTERNAL: "department question asked_on due_on opinion return_reason draft answered_documents"
                },
                steers={"they say whose day of the correction counts": "answered_on is_held remedied_on"},
            ),
            outcome=UNTOLD_OUTCOME.but(shown="reason"),
            recipient=Fields(
                shown="name",
                left_out={INTERNAL: "provision linkage", LATER: "notified_on"},
                steers={CHOOSES: "needless_reason"},
            ),
        ),
    ),
    Variant(
        "costs",
        covers="layout:letter-texts",
        build=lambda _: (
            decision_rows("full")
            | {"fees": reference(FeeSchedule, sheet_cost=10, colour_cost=50, disc_cost=100, payment="窓口")}
        ),
        render=letter_of("decision"),
        fields={
            "document": DISCLOSED_DOCUMENT.but(
                says={"colour_pages": "カラー5枚"}, steers={CHOOSES: "case referral outcome"}
            ),
            "fees": Fields(
                shown="sheet_cost colour_cost disc_cost other_costs payment reduction",
                left_out={"it is paid with the request": "request_fee"},
                steers={"it selects the schedule": "valid_from valid_to"},
            ),
        },
    ),
]


def request_form(kind, case, **given):
    identity = ADDRESSEE.but(shown=" ".join(ADDRESSEE.names()))
    if given:
        identity = identity.but(left_out={"the ordinance's form has no such box": "birth_date"})

    def build_rows(_):
        rows = request_rows(kind, **given)
        return rows | {"proof": rows["case"].proofs.first()}

    return Variant(
        f"form-{kind}",
        covers=f"layout:request-form-{kind}",
        build=build_rows,
        render=sheet_of("request-form", "case"),
        fields=declared(
            case.but(shown="requester_kind", left_out={OTHER_PAPER: "transferred_from transferred_on"}),
            identity,
            proof=Fields(shown="kind seen_on", left_out={INTERNAL: "made_on"}),
        ),
    )


FORMS = [
    request_form("disclosure", CASE.but(shown="wished_method wished_on")),
    *(request_form(kind, REMEDY_CASE.but(shown="disclosed_on")) for kind in ("correction", "suspension")),
    *(request_form(kind, OLD_CASE, **OLD) for kind in ("deletion", "stop_use", "stop_provision")),
    Variant(
        "application",
        covers="layout:request-form-application",
        build=lambda _: decision_rows("partial"),
        render=enclosure_of("decision"),
        fields=declared(
            UNDATED_CASE,
            ADDRESSEE.but(left_out={BY_HAND: " ".join(ADDRESSEE.names())}),
            outcome=OUTCOME.but(left_out={OTHER_PAPER: "part reason"}, steers={CHOOSES: "is_as_wished"}),
            document=TITLE_ONLY.but(shown="discs"),
        ),
    ),
    Variant(
        "opinion",
        covers="layout:request-form-opinion",
        build=with_third_party,
        render=enclosure_of("third-party"),
        fields=declared(
            UNDATED_CASE,
            third_party=THIRD_PARTY.but(left_out={BY_HAND: "name address", OTHER_PAPER: "basis basis_reason"}),
            **HEARD,
        ),
    ),
    Variant(
        "address",
        covers="layout:address-page",
        build=lambda _: decision_rows("absent"),
        render=address_page,
        fields=declared(
            UNDATED_CASE.but(left_out={SECRET: "fiscal_year serial"}),
            ADDRESSEE.but(left_out={SECRET: "principal_name"}),
        ),
    ),
    Variant(
        "erasure",
        covers="layout:erasure",
        build=erased,
        render=sheet_of("erasure", "erasure"),
        fields=declared(
            BARE_CASE.but(shown="closed_on retention_years erased_on"),
            UNNAMED,
            erasure=Fields(shown="items remains digest", left_out={"`items` gives the count by kind": "texts"}),
        ),
    ),
]
VARIANTS = [*DECISIONS, *LETTERS, *FORMS]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
