"""Several people enter the same report that has already left."""

import pytest

from incidents.models import Statement
from incidents.statements.backdated_drafts import draft_already_sent_report
from nerima_core.history.write_context import SYSTEM
from tests.incidents.test_case_page import TODAY, leak
from tests.records.test_at_once import all_at_once
from tests.seeds import seed_layouts

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.only_on("postgresql")]


def test_they_get_one_draft():
    seed_layouts(SYSTEM)
    incident = leak()
    given = {
        "kind": "leak-report-prompt",
        "law": "act",
        "sent_on": TODAY,
        "means": "form",
        "on": TODAY,
        "actor": SYSTEM,
    }
    results = all_at_once(lambda number: draft_already_sent_report(incident, **given))
    assert set(results) == {Statement.objects.get()}
