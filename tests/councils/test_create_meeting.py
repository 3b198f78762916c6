"""会議の登録: how meetings are numbered."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError

from councils.meetings.errors import NoBodyRule
from councils.meetings.services.meetings import create_meeting
from councils.models import Restart
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from tests.councils.factories import BodyFactory, BodyRuleFactory, TermFactory, meeting_of

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


def test_a_meeting_counts_within_its_term():
    term = TermFactory(number=7)
    meeting_of(term, number=6)
    meeting = meeting_of(term)
    assert str(meeting) == "第7期第7回審議会"
    assert str(meeting_of(TermFactory(body=term.body, number=8))) == "第8期第1回審議会"


def test_a_meeting_counts_within_its_fiscal_year_where_the_body_does_so():
    body = BodyRuleFactory(session_restart=Restart.FISCAL_YEAR, body__short_name="会議").body
    meeting = create_meeting(body=body, held_on=date(2016, 3, 1), number=8, actor=SYSTEM)
    assert str(meeting) == "平成27年度第8回会議"


def test_the_number_of_a_meeting_is_given_once():
    term = TermFactory()
    meeting_of(term, number=7)
    with pytest.raises(ValidationError, match="この回の会議は既にあります"):
        meeting_of(term, number=7)


def test_a_body_that_counts_within_its_term_needs_one():
    body = BodyRuleFactory().body
    with pytest.raises(DomainError, match="期を選択してください"):
        create_meeting(body=body, held_on=date(2013, 1, 17), actor=SYSTEM)


def test_a_body_without_a_rule_holds_no_meeting():
    with pytest.raises(NoBodyRule):
        create_meeting(body=BodyFactory(), held_on=date(2013, 1, 17), actor=SYSTEM)
