"""What the council's papers show of what was entered."""

from datetime import date

import pytest

from history.writing import SYSTEM
from tests.councils.factories import an_amendment
from tests.papers.declarations import Fields, Variant, sheet_of
from tests.papers.markers import check
from tests.seeds import seed_layouts
from tests.wards import shared


def build():
    seed_layouts(SYSTEM)
    amendment = an_amendment(effective_on=date(2024, 4, 1))
    return {"amendment": amendment, "provision": amendment.provisions.get()}


_rows, rows = shared(build)

AMENDMENT = Variant(
    "amendment",
    covers="layout:amendment",
    render=sheet_of("amendment", "amendment"),
    fields={
        "amendment": Fields(
            shown="ordinance title dated sender lead reason content effective comparison_note old_heading new_heading",
            left_out={
                "the paper words the day in `effective`": "effective_on",
                "it happens after the council has read the paper": "stage enacted_on filed_on filing_note",
                "it is the reader": "body",
            },
            steers={"it drops the provisions that do not change": "shortens"},
        ),
        "provision": Fields(shown="old_text new_text"),
    },
)
VARIANTS = [AMENDMENT]


@pytest.mark.only_on("sqlite")
@pytest.mark.parametrize("variant", VARIANTS, ids=str)
def test_each_field_is_printed_or_left_out_on_purpose(variant, rows):
    check(variant, rows)
