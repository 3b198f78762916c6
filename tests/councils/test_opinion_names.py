"""A 答申書 is published, so a likely name in it needs a reason."""

import pytest

from councils.letters.blockers import member_names
from councils.meetings.services.outcomes import record_outcome
from councils.models import Result
from nerima_core.history.write_context import SYSTEM
from tests.councils import letters
from tests.councils.sittings import sitting
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db


def test_a_name_is_pointed_out_unless_the_open_items_title_has_it():
    seed_layouts(SYSTEM)
    item = letters.asked(sitting())
    item.store_as(SYSTEM, action="load_demo", title="石神井東保育園の運営の委託について")
    record_outcome(item, result=Result.APPROVED, opinion="石神井東保育園は、高橋花子様に説明すること。", actor=SYSTEM)
    assert "氏名や学校名と思われる語があります（高橋花子様）" in member_names(letters.drafted(item))
