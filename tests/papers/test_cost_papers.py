"""The slip about the cost of copies and the receipt show what was entered."""

import pytest

from disclosures.execution.services.applications import record_application
from disclosures.execution.services.payments import record_payment
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.letters import ward
from tests.disclosures.steps import ON, notified
from tests.papers import markers
from tests.papers.declarations import Fields, Variant, sheet_of

VARIANTS = [
    Variant(
        "slip about the cost",
        "layout:cost-notice",
        sheet_of("cost-notice", "outcome"),
        {
            "application": Fields(
                shown="method postage copy_cost",
                left_out={"the slip is about money alone": "applied_on wished_on"},
                steers={"it names the decision": "case outcome appeal"},
            )
        },
    ),
    Variant(
        "receipt",
        "layout:cost-receipt",
        sheet_of("cost-receipt", "payment"),
        {
            "payment": Fields(
                shown="amount paid_on",
                says={
                    "postage": "うち送付の費用110円",
                    "sheets": "白黒2枚",
                    "colour_sheets": "カラー1枚",
                    "discs": "光ディスク1枚",
                },
                steers={"it names what was paid for": "case outcome execution", "only money has a receipt": "kind"},
            )
        },
    ),
]


@pytest.mark.django_db
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_a_slip_shows_its_fields(variant):
    ward()
    outcome = notified()
    by = {"on": ON, "actor": SYSTEM}
    application = record_application(outcome, method="sending", applied_on=ON, postage=110, copy_cost=30, **by)
    payment = record_payment(outcome, amount=140, paid_on=ON, seen=0, **by)
    payment.store_as(SYSTEM, action="record_payment", sheets=3, colour_sheets=1, discs=1)
    markers.check(variant, {"outcome": outcome, "application": application, "payment": payment})
