"""期限の計算: by when a request is decided, under both regimes, with 補正, extension, 84条 and days off; and why."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from disclosures.deadlines.office_days import OfficeDays
from disclosures.deadlines.terms import (
    Correction,
    Facts,
    MassNotice,
    NoticeTooLate,
    TooLongAfterDisclosure,
    WrongTerm,
    application_deadline,
    decision_deadline,
    execution_earliest,
    require_soon_after_disclosure,
)
from disclosures.kinds import RequestKind, kinds_on
from disclosures.models import ClosedDay, TermPolicy
from nerima_core.common.working_days import is_closed

OLD = TermPolicy(regime="ordinance", kind="disclosure", days=15, article="旧条例", basis="旧条例")
OLD_STOP = TermPolicy(regime="ordinance", kind="stop_use", days=20, article="旧条例", basis="旧条例")
OLD_ROLLED = TermPolicy(regime="ordinance", kind="disclosure", days=15, article="旧条例", basis="旧条例", rolls=True)
ACT = TermPolicy(
    regime="act", kind="disclosure", days=30, article="法第83条第1項", extension_days=30,
    extension_article="法第83条第2項", mass_days=60, mass_article="法第84条", objection_days=14,
    objection_article="法第86条第3項", application_days=30, application_article="法第87条第4項", basis="法",
)  # fmt: skip
ACT_ROLLED = TermPolicy(
    regime="act", kind="disclosure", days=30, article="法第83条第1項", extension_days=30,
    extension_article="法第83条第2項", mass_days=60, mass_article="法第84条", basis="法", rolls=True,
)  # fmt: skip
CORRECTION = TermPolicy(
    regime="act", kind="correction", days=30, article="法第94条第1項", extension_days=30,
    extension_article="法第94条第2項", mass_article="法第95条", after_disclosure_days=90,
    after_disclosure_article="法第90条第3項", basis="法",
)  # fmt: skip
FROM_THE_DAY = TermPolicy(
    regime="act", kind="disclosure", days=14, article="条例", basis="条例", counts_first_day=True, rolls=True,
    extension_days=14, extension_article="条例",
)  # fmt: skip


def d(text):
    return date.fromisoformat(text)


def facts(received, corrections=(), extended=None, mass=None):
    pairs = [Correction(d(one[0]), d(one[1]) if one[1] else None) for one in corrections]
    return Facts(d(received), pairs, d(extended) if extended else None, MassNotice(*map(d, mass)) if mass else None)


# policy, received, what moved it, the last day; worked out by hand with a calendar.
DEADLINES = [
    (OLD, facts("2021-04-01"), "2021-04-16"),
    (OLD, facts("2021-04-16"), "2021-05-01"),  # a Saturday stays: the old rule is not known to roll
    (OLD, facts("2021-12-20"), "2022-01-04"),
    (OLD, facts("2022-02-14"), "2022-03-01"),
    (OLD, facts("2020-02-14"), "2020-02-29"),  # the leap day
    (OLD, facts("2021-06-01", [("2021-06-03", "2021-06-10")]), "2021-06-23"),  # seven days left out
    (OLD, facts("2021-06-01", [("2021-06-01", "2021-06-01")]), "2021-06-16"),  # put right the same day: none
    (OLD, facts("2021-06-01", [("2021-06-03", "2021-06-10"), ("2021-06-10", "2021-06-14")]), "2021-06-27"),
    (OLD, facts("2023-03-31"), "2023-04-15"),  # received on the last day of the ordinance
    (OLD_STOP, facts("2021-04-01"), "2021-04-21"),
    (OLD_STOP, facts("2021-09-10"), "2021-09-30"),
    (OLD_STOP, facts("2021-09-10", [("2021-09-20", "2021-10-04")]), "2021-10-14"),
    (OLD_ROLLED, facts("2021-04-16"), "2021-05-06"),  # Saturday May 1, Golden Week: 3, 4 and 5 are holidays
    (OLD_ROLLED, facts("2021-04-14"), "2021-04-30"),  # 昭和の日, a Thursday
    (OLD_ROLLED, facts("2021-12-14"), "2022-01-04"),  # Wednesday December 29 to January 3
    (OLD_ROLLED, facts("2021-12-19"), "2022-01-04"),  # Monday January 3
    (OLD_ROLLED, facts("2021-07-09"), "2021-07-26"),  # Saturday July 24 of the Olympic summer
    (OLD_ROLLED, facts("2021-09-05"), "2021-09-21"),  # 敬老の日
    (ACT, facts("2023-04-03"), "2023-05-03"),  # 憲法記念日 stays where nothing rolls
    (ACT_ROLLED, facts("2023-04-03"), "2023-05-08"),  # May 3 to 5, then a weekend
    (ACT, facts("2023-04-01"), "2023-05-01"),
    (ACT_ROLLED, facts("2023-11-29"), "2024-01-04"),  # Friday December 29
    (ACT_ROLLED, facts("2023-12-04"), "2024-01-04"),  # January 3
    (ACT_ROLLED, facts("2023-12-05"), "2024-01-04"),  # January 4 itself, a Thursday
    (ACT_ROLLED, facts("2024-01-30"), "2024-02-29"),  # the leap day, a Thursday
    (ACT, facts("2024-01-31"), "2024-03-01"),
    (ACT_ROLLED, facts("2024-07-13"), "2024-08-13"),  # Monday August 12, for 山の日 on the Sunday
    (ACT_ROLLED, facts("2026-08-23"), "2026-09-24"),  # 国民の休日 on September 22, 秋分の日 on 23
    (ACT_ROLLED, facts("2026-04-03"), "2026-05-07"),  # Sunday May 3 moves its holiday to May 6
    (ACT, facts("2024-06-03", extended="2024-07-03"), "2024-08-02"),  # told on the last day
    (ACT_ROLLED, facts("2024-06-05", extended="2024-06-20"), "2024-08-05"),  # Sunday August 4
    (ACT, facts("2024-06-03", [("2024-06-05", "2024-06-15")]), "2024-07-13"),
    (ACT_ROLLED, facts("2024-06-03", [("2024-06-05", "2024-06-15")]), "2024-07-16"),  # Saturday, 海の日 on Monday
    (ACT, facts("2024-06-03", [("2024-06-05", "2024-06-15")], "2024-07-13"), "2024-08-12"),
    (ACT, facts("2024-06-03", [("2024-07-10", "2024-07-20")], "2024-07-01"), "2024-08-12"),  # asked in the extension
    (ACT, facts("2024-06-03", [("2024-06-05", "2024-06-07"), ("2024-06-20", "2024-07-01")]), "2024-07-16"),
    (ACT, facts("2024-06-03", mass=("2024-07-03", "2024-12-27")), "2024-12-27"),
    (ACT_ROLLED, facts("2024-06-03", mass=("2024-06-10", "2025-03-31")), "2025-03-31"),
    (ACT, facts("2024-06-03", [("2024-06-05", "2024-06-15")], mass=("2024-07-13", "2024-10-01")), "2024-10-01"),
    (CORRECTION, facts("2024-06-03"), "2024-07-03"),
    (CORRECTION, facts("2024-06-03", extended="2024-06-28"), "2024-08-02"),
    (CORRECTION, facts("2024-06-03", mass=("2024-06-28", "2024-07-04")), "2024-07-04"),  # 95条: no part, any later day
    (FROM_THE_DAY, facts("2024-06-03"), "2024-06-17"),  # Sunday June 16
    (FROM_THE_DAY, facts("2024-06-03", extended="2024-06-16"), "2024-07-01"),  # Sunday June 30
    (FROM_THE_DAY, facts("2024-12-18"), "2025-01-06"),  # December 31, then a weekend behind January 3
]


@pytest.mark.parametrize(("policy", "given_facts", "last"), DEADLINES)
def test_the_last_day_is_the_one_worked_out_by_hand_and_the_last_step_says_so(policy, given_facts, last):
    found = decision_deadline(policy, given_facts)
    assert found.day == d(last)
    assert found.steps[-1].day == found.day


def test_the_table_has_more_than_forty_deadlines_of_both_regimes():
    assert len(DEADLINES) >= 40
    assert {policy.regime for policy, _, _ in DEADLINES} == {"ordinance", "act"}


def test_every_step_is_told_in_words_with_its_article():
    found = decision_deadline(ACT_ROLLED, facts("2024-06-05", [("2024-06-07", "2024-06-10")], "2024-06-20"))
    assert found.why.splitlines() == [
        "請求のあった日の翌日（令和6年6月6日（木））を1日目として30日目は令和6年7月5日（金）（法第83条第1項）",
        "6月7日（金）に求め、6月10日（月）に済んだ補正の3日を算入せず令和6年7月8日（月）（法第83条第1項）",
        "30日の延長で令和6年8月7日（水）（法第83条第2項）",
    ]
    rolled = decision_deadline(ACT_ROLLED, facts("2024-06-05", extended="2024-06-20"))
    assert rolled.steps[-1].words == "8月4日（日）は閉庁日のため翌開庁日の令和6年8月5日（月）"


def test_while_a_correction_is_open_the_clock_stands_still():
    found = decision_deadline(ACT, facts("2024-06-03", [("2024-06-05", "")]))
    assert (found.day, found.steps[-1].words) == (None, "令和6年6月5日に求めた補正を待っています")


def test_a_mass_of_documents_has_a_day_for_its_part_and_one_for_the_rest():
    plain = decision_deadline(ACT, facts("2024-06-03", mass=("2024-07-03", "2024-12-27")))
    assert (plain.part_by, plain.day) == (d("2024-08-02"), d("2024-12-27"))
    assert [step.article for step in plain.steps] == ["法第83条第1項", "法第84条", "法第84条"]
    moved = decision_deadline(
        ACT, facts("2024-06-03", [("2024-06-05", "2024-06-15")], mass=("2024-07-13", "2024-12-27"))
    )
    assert moved.part_by == d("2024-08-12")
    assert decision_deadline(CORRECTION, facts("2024-06-03", mass=("2024-06-28", "2024-07-04"))).part_by is None


@pytest.mark.parametrize(
    ("policy", "given_facts", "fault", "words"),
    [
        (ACT, facts("2024-06-03", extended="2024-07-04"), NoticeTooLate, "期限（令和6年7月3日（水））までに通知"),
        (ACT, facts("2024-06-03", extended="2024-06-02"), NoticeTooLate, "請求のあった日から"),
        (OLD, facts("2021-06-01", extended="2021-06-10"), WrongTerm, "延長の定めが登録されていません"),
        (OLD, facts("2021-06-01", mass=("2021-06-10", "2021-09-01")), WrongTerm, "期限の特例の定め"),
        (ACT, facts("2024-06-03", mass=("2024-07-04", "2024-12-27")), NoticeTooLate, "法第84条"),
        (ACT, facts("2024-06-03", mass=("2024-07-03", "2024-08-02")), NoticeTooLate, "残りの期限は、令和6年8月2日"),
        (
            ACT, facts("2024-06-03", extended="2024-06-10", mass=("2024-06-10", "2024-12-27")),
            WrongTerm, "延長しません",
        ),
        (ACT, facts("2024-06-03", [("2024-06-02", "2024-06-05")]), WrongTerm, "より前です"),
        (ACT, facts("2024-06-03", [("2024-06-05", "2024-06-04")]), WrongTerm, "求めた日より前です"),
        (
            ACT, facts("2024-06-03", [("2024-07-04", "2024-07-05")]),
            WrongTerm, "期限（令和6年7月3日（水））まで",
        ),
        (ACT, facts("2024-06-03", [("2024-06-05", ""), ("2024-06-07", "")]), WrongTerm, "前の補正"),
        (
            ACT, facts("2024-06-03", [("2024-06-05", "2024-06-10"), ("2024-06-09", "2024-06-12")]),
            WrongTerm, "前の補正",
        ),
    ],
)  # fmt: skip
def test_what_cannot_be_is_refused_in_words(policy, given_facts, fault, words):
    with pytest.raises(fault, match=words):
        decision_deadline(policy, given_facts)


def test_an_extension_in_time_only_because_of_a_later_correction_is_too_late():
    with pytest.raises(NoticeTooLate):
        decision_deadline(ACT, facts("2024-06-03", [("2024-07-03", "2024-07-20")], "2024-07-25"))
    in_time = facts("2024-06-03", [("2024-07-03", "2024-07-20")], "2024-07-20")
    assert decision_deadline(ACT, in_time).day == d("2024-08-19")


def test_a_correction_is_asked_for_within_ninety_days_of_the_disclosure():
    require_soon_after_disclosure(CORRECTION, d("2024-04-01"), d("2024-07-01"))  # the ninetieth is a Sunday
    with pytest.raises(TooLongAfterDisclosure, match="90日以内（令和6年7月1日（月）まで）です（法第90条第3項）"):
        require_soon_after_disclosure(CORRECTION, d("2024-04-01"), d("2024-07-02"))
    require_soon_after_disclosure(ACT, d("2020-04-01"), d("2024-07-01"))  # a disclosure follows nothing


def test_two_weeks_lie_between_a_decision_that_a_third_party_opposes_and_its_execution():
    assert execution_earliest(ACT, d("2024-06-03")) == d("2024-06-18")
    assert execution_earliest(CORRECTION, d("2024-06-03")) == d("2024-06-04")


@pytest.mark.parametrize(("days", "earliest"), [(7, "2024-06-18"), (21, "2024-06-25")])
def test_a_policy_can_lengthen_the_two_weeks_but_not_shorten_them(days, earliest):
    policy = TermPolicy(regime="act", kind="disclosure", days=30, objection_days=days)
    assert execution_earliest(policy, d("2024-06-03")) == d(earliest)


def test_a_day_that_one_row_opens_and_another_closes_is_closed():
    opens, closes = (ClosedDay(month=12, day=29, is_open=is_open) for is_open in (True, False))
    monday = d("2025-12-29")
    assert [OfficeDays(rows).is_closed(monday) for rows in ([opens], [opens, closes])] == [False, True]


def test_a_person_says_within_thirty_days_how_to_see_it():
    assert application_deadline(ACT, d("2024-06-03")) == d("2024-07-03")
    assert application_deadline(OLD, d("2021-06-03")) is None


@pytest.mark.parametrize(("day", "count"), [("2023-03-31", 5), ("2023-04-01", 3)])
def test_each_regime_knows_its_own_requests(day, count):
    known = kinds_on(d(day))
    assert len(known) == count
    assert (RequestKind.SUSPENSION in known) is (day == "2023-04-01")


DAYS = st.dates(min_value=date(2023, 4, 1), max_value=date(2040, 12, 31))


@given(DAYS, st.booleans())
def test_a_rolled_day_is_no_day_off_and_never_earlier(received, extended):
    given_facts = Facts(received, extended_on=received if extended else None)
    plain, moved = decision_deadline(ACT, given_facts).day, decision_deadline(ACT_ROLLED, given_facts).day
    assert not is_closed(moved)
    assert plain <= moved
    assert all(is_closed(plain + timedelta(days=gap)) for gap in range((moved - plain).days))


@given(DAYS, st.integers(0, 30), st.integers(0, 60))
def test_a_correction_leaves_out_exactly_its_days(received, after, length):
    asked = received + timedelta(days=after)
    plain = decision_deadline(ACT, Facts(received)).day
    moved = decision_deadline(ACT, Facts(received, [Correction(asked, asked + timedelta(days=length))])).day
    assert (moved - plain).days == length


@given(DAYS, st.integers(0, 30))
def test_an_extension_adds_exactly_its_days(received, after):
    plain = decision_deadline(ACT, Facts(received)).day
    told = received + timedelta(days=after)
    assert decision_deadline(ACT, Facts(received, extended_on=told)).day - plain == timedelta(days=30)
