"""事実から見た号: what the figures and kinds of data suggest, and never answer."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.duties.asking import QUESTIONS
from incidents.duties.facts import persons_of, suggest
from incidents.models import Certainty, Counted, DutyReply, Incident, Quantity
from nerima_core.common.breach_rules import BY_CODE, REPORT_CRITERIA

YES, NO, UNKNOWN = DutyReply.YES, DutyReply.NO, DutyReply.UNKNOWN


def case(*, care=None, number=None, encrypted=None):
    return Incident(has_special_care=care, has_my_number=number, is_encrypted=encrypted)


def persons(value, **given):
    return Quantity(value=value, **{"unit": "名分"} | given)


def by_number(*quantities):
    return suggest(BY_CODE["rule43-4"], case(), quantities).reply


@pytest.mark.parametrize(
    ("quantities", "reply"),
    [
        ([persons(100)], NO),
        ([persons(101)], YES),
        ([persons(60), persons(41)], YES),
        ([persons(60, of_what="児童"), persons(41, of_what="保護者")], UNKNOWN),  # the same persons, perhaps
        ([persons(100, certainty=Certainty.ABOUT)], UNKNOWN),
        ([persons(36, certainty=Certainty.ABOUT)], NO),
        ([persons(200, certainty=Certainty.ABOUT)], YES),
        ([persons(100, certainty=Certainty.AT_LEAST)], UNKNOWN),
        ([persons(5, certainty=Certainty.AT_LEAST)], UNKNOWN),
        ([persons(101, certainty=Certainty.AT_LEAST)], YES),
        ([persons(101, certainty=Certainty.AT_MOST)], YES),
        ([persons(100, certainty=Certainty.AT_MOST)], NO),
        ([persons(90, certainty=Certainty.AT_MOST_ABOUT)], UNKNOWN),
        ([persons(60, is_breakdown=False), persons(60, of_what="児童", is_breakdown=True)], NO),
        ([persons(60), persons(60, of_what="うち児童")], NO),
        ([persons(60, of_what="児童", is_breakdown=False), persons(41, of_what="保護者", is_breakdown=False)], YES),
        ([persons(1, is_breakdown=False), persons(1, unit="通", is_breakdown=False)], NO),  # entered as the total
        ([persons(276, counted=Counted.HANDLED), persons(36)], NO),
        ([persons(150, is_gross=True)], UNKNOWN),
        ([persons(150, unit="件")], UNKNOWN),
        ([persons(60, unit="世帯"), persons(50)], UNKNOWN),  # a household may be of several persons
        ([persons(1, unit="件"), persons(101)], YES),
        ([persons(276, unit="枚", counted=Counted.HANDLED), persons(36)], NO),
        ([], UNKNOWN),
    ],
)
def test_more_than_a_hundred_persons_are_read_from_the_affected_persons_alone(quantities, reply):
    assert by_number(*quantities) == reply


@given(st.lists(st.tuples(st.integers(1, 500), st.sampled_from(Certainty)), min_size=1, max_size=4))
def test_no_figure_that_may_be_above_a_hundred_is_called_below_it(figures):
    quantities = [persons(value, certainty=certainty) for value, certainty in figures]
    found, total = persons_of(quantities), sum(value for value, _ in figures)
    assert found.least <= total
    assert found.most is None or found.most >= total
    if by_number(*quantities) == NO:
        assert total <= 100
    if all(certainty == Certainty.EXACT for _, certainty in figures):
        assert by_number(*quantities) == (YES if total > 100 else NO)


@pytest.mark.parametrize(
    ("facts", "reply"),
    [
        ({"care": True}, YES),
        ({"care": True, "encrypted": False}, YES),
        ({"care": True, "encrypted": True}, NO),
        ({"care": False}, NO),
        ({}, UNKNOWN),
    ],
)
def test_special_care_counts_unless_it_is_encrypted(facts, reply):
    assert suggest(BY_CODE["rule43-1"], case(**facts), []).reply == reply


def test_whether_somebody_meant_harm_is_for_people_to_judge():
    for code in ("rule43-2", "rule43-3", "rule43-5"):
        assert suggest(BY_CODE[code], case(care=True), [persons(500)]).reply == UNKNOWN


def test_the_heads_of_my_number_follow_from_my_number():
    heads = [head for head in REPORT_CRITERIA if head.code.startswith("mynumber")]
    assert {suggest(head, case(number=False), [persons(500)]).reply for head in heads} == {NO}
    assert {suggest(head, case(), [persons(500)]).reply for head in heads} == {UNKNOWN}
    assert [suggest(head, case(number=True), [persons(101)]).reply for head in heads] == [UNKNOWN] * 3 + [YES]


def test_what_is_encrypted_well_falls_under_no_head_of_either_law():
    for head in REPORT_CRITERIA:
        told = suggest(head, case(care=True, number=True, encrypted=True), [persons(500)])
        assert (told.reply, "第1号かっこ書" in told.why) == (NO, True)


def test_each_head_of_the_law_has_its_question():
    assert list(QUESTIONS) == list(BY_CODE)
