"""The check itself notices each way in which a paper can differ from its declaration."""

from dataclasses import replace
from datetime import date

import pytest

from nerima_core.history.write_context import SYSTEM
from tests.councils.factories import an_amendment
from tests.papers.markers import faults
from tests.papers.test_council_papers import AMENDMENT
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.only_on("sqlite")
FIELDS = AMENDMENT.fields["amendment"]


def build():
    seed_layouts(SYSTEM)
    return {"amendment": an_amendment(effective_on=date(2024, 4, 30))}


_rows, rows = shared(build)


@pytest.mark.parametrize(
    ("fields", "added", "expected"),
    [
        (replace(FIELDS, steers={}), "", "undeclared fields: shortens"),
        (FIELDS.but(shown="colour"), "", "no such field"),
        (FIELDS.but(shown="filing_note"), "", "is not printed"),
        (FIELDS.but(shown="filed_on"), "", "gives the same paper"),
        (FIELDS.but(shown="body"), "", "is not printed"),
        (FIELDS.but(says={"stage": "見本の段階"}), "", "「見本の段階」 is missing"),
        (FIELDS.but(shown="effective_on"), "{0.effective_on.month}月", "not printed in full: 「5月1日」"),
        (FIELDS.but(left_out={"a secret": "title"}), "", "left out, but is printed"),
        (FIELDS, '<p title="{0.filing_note}">', "left out, but is printed"),
        (FIELDS, "{0.stage}", "amendment.stage (段階) is declared as left out, but changes the paper"),
    ],
)
def test_a_difference_is_named(rows, fields, added, expected):
    def render(fresh):
        return AMENDMENT.render(fresh) + added.format(fresh["amendment"])

    (fault,) = faults(replace(AMENDMENT, fields={"amendment": fields}, render=render), rows)
    assert expected in fault
