"""報告期限の進み: on any day after the case was known; nothing is counted from today."""

from datetime import date, timedelta
from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.duties.clocks import deadlines
from incidents.models import Statement, StatementKind
from nerima_core.common.breach_rules import BY_CODE, Law, clocks, deadlines_under
from nerima_core.common.working_days import is_closed

PROMPT, FINAL = StatementKind.PROMPT, StatementKind.FINAL
KNOWN = st.dates(min_value=date(2023, 4, 1), max_value=date(2030, 12, 31))
HEADS = st.sets(st.sampled_from(sorted(BY_CODE)), min_size=1)
GAPS = st.integers(min_value=0, max_value=90)


def standing(known_on, day, sent=(), heads=("rule43-1",)):
    (clock,) = clocks(known_on, [BY_CODE[code] for code in heads])
    issued = [Statement(kind=kind, law=Law.ACT, issued_on=on) for kind, on in sent if on <= day]
    return deadlines(clock, known_on, issued, day)


def test_a_clock_tells_its_days_and_why_the_last_one_moved():
    prompt, final = standing(date(2023, 11, 30), date(2023, 12, 3))
    assert prompt.period == "12月2日（土）から12月4日（月）まで"
    assert (prompt.day_number, prompt.days_left, prompt.percent, prompt.is_pressing) == (4, 1, 80, True)
    assert final.period == "令和6年1月4日（木）まで"
    assert (final.rule, final.moved) == ("30日以内", "30日目の12月29日（金）は閉庁日のため翌開庁日")
    assert (final.days_left, final.is_pressing, final.is_met) == (32, False, False)


def test_the_case_of_the_mockup_before_the_law_counts_the_same_days():
    clock = deadlines_under(date(2021, 11, 30), Law.ACT, [])
    assert clock.prompt_by == (date(2021, 12, 2), date(2021, 12, 4))
    assert (clock.final_by, clock.final_reason) == (date(2022, 1, 4), "30日目の12月29日（水）は閉庁日のため翌開庁日")


@pytest.mark.parametrize(
    ("day", "is_met", "is_late"),
    [("2023-12-04", False, False), ("2023-12-05", True, False), ("2023-12-09", True, False)],
)
def test_a_report_is_out_from_the_day_on_which_it_was_issued(day, is_met, is_late):
    known_on, issued = date(2023, 12, 1), date(2023, 12, 5)
    prompt, final = standing(known_on, date.fromisoformat(day), [(PROMPT, issued)])
    assert (prompt.is_met, prompt.is_late, final.is_met) == (is_met, is_late, False)


def test_a_report_after_its_last_day_is_late_for_good_and_one_that_is_missing_is_late_meanwhile():
    known_on, sent = date(2023, 12, 1), [(PROMPT, date(2023, 12, 6)), (FINAL, date(2024, 1, 5))]
    assert [one.is_late for one in standing(known_on, date(2024, 1, 31), sent)] == [True, True]
    assert not standing(known_on, date(2024, 1, 31), sent)[0].is_met_by_final
    assert [one.is_late for one in standing(known_on, date(2024, 1, 4))] == [True, False]


@pytest.mark.parametrize(
    ("known_on", "final_on", "is_late"),
    [
        (date(2026, 12, 1), date(2026, 12, 3), False),
        (date(2024, 5, 10), date(2024, 5, 14), False),
        (date(2024, 5, 10), date(2024, 5, 15), True),
    ],
)
def test_row_37_a_final_report_that_comes_first_is_the_prompt_one_too(known_on, final_on, is_late):
    prompt, final = standing(known_on, known_on + timedelta(days=24), [(FINAL, final_on)])
    assert (prompt.met_on, prompt.is_met_by_final, prompt.is_late, final.is_met) == (final_on, True, is_late, True)


@given(KNOWN, HEADS, GAPS)
def test_the_last_days_follow_from_the_day_of_knowing_alone(known_on, codes, gap):
    day = known_on + timedelta(days=gap)
    for clock in clocks(known_on, [BY_CODE[code] for code in codes]):
        prompt, final = deadlines(clock, known_on, [], day)
        assert (prompt.first, prompt.last) == (known_on + timedelta(days=2), known_on + timedelta(days=4))
        assert not is_closed(final.last)
        assert bool(final.moved) == is_closed(known_on + timedelta(days=clock.days - 1))
        assert final.days_left + final.day_number - 1 == (final.last - known_on).days
        assert prompt.last <= final.last


@given(KNOWN, GAPS, GAPS, st.sampled_from([PROMPT, FINAL]))
def test_what_had_happened_by_a_day_has_happened_on_every_later_one(known_on, gap, sent_after, kind):
    sent = [(kind, known_on + timedelta(days=sent_after))]
    days = [known_on + timedelta(days=gap + later) for later in (0, 1, 7)]
    states = [standing(known_on, day, sent) for day in days]
    for before, after in pairwise(states):
        for one, other in zip(before, after, strict=True):
            assert other.last == one.last
            assert other.is_met >= one.is_met
            assert other.percent >= one.percent
            assert other.is_late >= one.is_late or other.is_met
