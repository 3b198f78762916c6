"""空欄の書式の引継ぎ: a bracket not filled in yet prints as the paper has it."""

import pytest

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.rules import NotPermitted
from registry.records.sheets.services.templates import keep_templates
from tests.records.cast import all_but, somebody
from tests.records.factories import carry_on, draft, in_each_state, the_record
from tests.wards import shared
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db


def call(proposal, actor, **templates):
    return keep_templates(proposal.records()[0], templates=templates or {"council_date": "年 月 日"}, actor=actor)


_rows, proposal = shared(draft)


def test_keeps_the_text_of_each_bracket_and_no_date(proposal):
    record = call(proposal, SYSTEM, council_date="令和 年 月 日", change_council_date="年 月 日")
    assert (record.council_date.text, record.change_council_date.text) == ("令和 年 月 日", "年 月 日")
    assert record.council_date.is_blank
    assert record.change_council_date.is_blank


def test_the_decision_takes_the_place_of_the_blank_in_its_bracket_only(proposal):
    call(proposal, SYSTEM, council_date="令和 年 月 日", change_council_date="年 月 日")
    record = the_record(carry_on(proposal, "decided"))
    assert (record.council_date.text, record.change_council_date.text) == ("令和4年2月1日", "年 月 日")


def test_a_date_is_no_template(proposal):
    with refused(DomainError, "」は空欄の書式ではありません"):
        call(proposal, SYSTEM, council_date="令和4年1月24日")


def test_is_refused_from_every_other_state(proposal):
    def check(file):
        with refused(NotPermitted):
            call(file, SYSTEM)

    in_each_state(proposal, check, but=["draft"])


def test_is_denied_to_everybody_of_the_ward(proposal):
    for who in all_but():
        with rolled_back(who):
            actor = somebody(who, proposal.department)
            with refused(NotPermitted):
                call(proposal, actor)


def test_changes_nothing_when_the_history_cannot_be_written(proposal):
    with trail_breaks():
        call(proposal, SYSTEM)
