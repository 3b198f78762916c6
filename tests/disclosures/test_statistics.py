"""表1から表3: persons, requests and outcomes are three counts, whatever mix of requests a year brings."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from disclosures.deadlines.terms import Correction
from disclosures.kinds import KINDS, RequestKind
from disclosures.models import CountedBy, DayBand, OutcomeKind
from disclosures.statistics.checks import checks
from disclosures.statistics.counting import Case, Decided, as_one, days_taken
from disclosures.statistics.tables import figures
from disclosures.statistics.words import kind_words, listed
from nerima_core.common.regime import Regime

ON = date(2024, 6, 3)
FULL, PARTIAL, REFUSED, ABSENT, UNSAID, WITHDRAWN = (
    "full", "partial", "refused", "absent", "existence_refused", "withdrawn",
)  # fmt: skip
BANDS = [
    DayBand(code="within_1_week", label="1週間までに決定したもの", up_to=7),
    DayBand(code="within_2_weeks", label="2週間までに決定したもの", up_to=14),
    DayBand(code="took_15_days", label="15日かかったもの", up_to=15),
    DayBand(code="extended", label="決定期間を延長したもの", kind="extended"),
    DayBand(code="withdrawn", label="取り下げられたもの", kind="withdrawn"),
]


def case(*outcomes, person=1, days=10, kind=RequestKind.DISCLOSURE, is_resident=True, **given):
    """A request of ON with these outcomes after `days`."""
    decided = [Decided(outcome, ON + timedelta(days=days)) for outcome in outcomes]
    return Case(kind, person, is_resident, ON, decided=decided, **given)


def rows(found, kind=RequestKind.DISCLOSURE):
    """The rows of 表2 for a kind, {label: count}."""
    (group,) = (group for group in found.groups if group.kind == kind)
    return {row.label: row.count for row in group.rows}


def days(found):
    """表3 as {code: count}."""
    return {row.code: row.count for row in found.days}


def held(found):
    """Whether each rule holds."""
    return [check.holds for check in checks(found)]


def test_a_person_counts_once_a_year_in_the_group_of_the_first_request():
    cases = [case(FULL, person=1), case(FULL, person=2, is_resident=False), case(FULL, person=1, is_resident=False)]
    found = figures(2024, cases)
    assert found.requesters == (1, 1)
    assert found.requests == (1, 2)


def test_64_requests_may_have_89_decisions():
    cases = [case(FULL, PARTIAL, person=place) for place in range(25)]
    cases += [case(FULL, person=place) for place in range(25, 64)]
    found = figures(2024, cases, bands=BANDS)
    assert (found.requesters.total, found.requests.total, found.handled) == (64, 64, 89)
    assert held(found) == [True] * 3


def test_23_requests_with_24_outcomes_show_all_of_half():
    cases = [case(FULL, PARTIAL), *[case(FULL)] * 11, *[case(PARTIAL)] * 11]
    found = figures(2024, cases, bands=BANDS)
    assert (found.requests.total, found.handled, found.rate, found.full_rate) == (23, 24, 100.0, 50.0)


def test_absent_withdrawn_and_pending_stand_outside_of_the_rate_and_the_pending_ones_are_told():
    several = [case(FULL, PARTIAL)] * 24 + [case(FULL, ABSENT)]
    cases = [*several, *[case(FULL)] * 14, *[case(PARTIAL)] * 10, *[case(ABSENT)] * 2, *[case(WITHDRAWN)] * 10]
    cases += [case(is_open=True)] * 3
    found = figures(2024, cases, bands=BANDS)
    assert (found.requests.total, found.handled, found.rate) == (64, 89, 100.0)
    assert rows(found) == {
        "全部開示": 39, "部分開示": 34, "不開示": 0, "不存在": 3, "存否応答拒否": 0, "取下げ": 10, "処理中": 3,
    }  # fmt: skip
    assert (days(found)["pending"], days(found)["withdrawn"]) == (3, 10)
    assert held(found) == [True] * 3


def test_nothing_decided_on_its_content_has_no_rate():
    found = figures(2024, [case(ABSENT), case(WITHDRAWN)])
    assert (found.rate, found.full_rate) == (None, None)
    assert figures(2024, [case(REFUSED), case(UNSAID)]).rate == 0.0


def test_a_request_of_several_outcomes_is_one_where_the_ward_counts_requests():
    cases = [case(FULL, REFUSED), case(FULL, ABSENT), case(PARTIAL, is_open=True)]
    found = figures(2024, cases, bands=BANDS, counted_by=CountedBy.REQUEST)
    assert {label: count for label, count in rows(found).items() if count} == {
        "全部開示": 1,
        "部分開示": 1,
        "処理中": 1,
    }
    assert held(found) == [True] * 4
    assert figures(2024, cases, bands=BANDS).handled == 6


@pytest.mark.parametrize(
    ("outcomes", "one"),
    [
        ({FULL}, FULL), ({FULL, PARTIAL}, PARTIAL), ({FULL, UNSAID}, PARTIAL), ({FULL, ABSENT, WITHDRAWN}, FULL),
        ({REFUSED, ABSENT}, REFUSED), ({ABSENT, WITHDRAWN}, ABSENT), ({WITHDRAWN}, WITHDRAWN), ({PARTIAL}, PARTIAL),
        ({"accepted", "declined"}, "accepted"), ({"dismissed", WITHDRAWN}, "dismissed"),
    ],
)  # fmt: skip
def test_what_several_outcomes_are_as_one(outcomes, one):
    assert as_one(outcomes) == one


def test_the_days_of_a_correction_are_not_counted_and_an_open_one_only_up_to_the_decision():
    put_right = Correction(ON + timedelta(days=2), ON + timedelta(days=9))
    left_open = Correction(ON + timedelta(days=12))
    later = Correction(ON + timedelta(days=30), ON + timedelta(days=40))
    corrected = case(FULL, corrections=[put_right, left_open, later])
    assert days_taken(corrected, ON + timedelta(days=20)) == 20 - 7 - 8
    assert days_taken(case(FULL, counts_first_day=True), ON + timedelta(days=20)) == 21


@pytest.mark.parametrize(
    ("taken", "band"),
    [(0, "within_1_week"), (7, "within_1_week"), (8, "within_2_weeks"), (14, "within_2_weeks"), (15, "took_15_days")],
)
def test_a_band_ends_with_its_last_day(taken, band):
    assert days(figures(2024, [case(FULL, days=taken)], bands=BANDS))[band] == 1


def test_what_fits_no_band_has_a_row_of_its_own_and_only_then():
    found = figures(2024, [case(FULL, days=16), case(FULL, days=40, is_extended=True)], bands=BANDS)
    assert [(row.label, row.count) for row in found.days if row.count] == [
        ("決定期間を延長したもの", 1), ("16日以上かかったもの", 1),
    ]  # fmt: skip
    assert "longer" not in days(figures(2024, [case(FULL)], bands=BANDS))
    short = figures(2024, [case(WITHDRAWN), case(FULL, days=40, is_extended=True)], bands=BANDS[:3])
    assert {code: count for code, count in days(short).items() if count} == {"longer": 1, "withdrawn": 1}


def test_dismissed_and_transferred_have_rows_only_where_there_are_any():
    assert not {"却下", "移送", "処理中"} & set(rows(figures(2024, [case(FULL)])))
    found = rows(figures(2024, [case("dismissed"), case("transferred")]))
    assert (found["却下"], found["移送"]) == (1, 1)


def test_the_words_are_those_of_the_regime():
    stop = case("declined", kind=RequestKind.STOP_USE)
    old = figures(2021, [case(REFUSED), stop])
    assert rows(old)["非開示"] == 1
    assert rows(old, RequestKind.STOP_USE) == {"応じる": 0, "応じられない": 1}
    assert [group.label for group in old.asked] == ["開示請求", "目的外利用中止請求"]
    assert listed([group.label for group in old.not_asked]) == "訂正請求、削除請求および外部提供中止請求"
    new = figures(2024, [case(REFUSED), case("accepted", kind=RequestKind.CORRECTION)])
    assert rows(new)["不開示"] == 1
    assert rows(new, RequestKind.CORRECTION) == {"訂正する": 1, "訂正しない": 0}


def test_a_request_that_is_over_without_an_outcome_breaks_a_rule_instead_of_vanishing():
    found = figures(2024, [case(FULL), case()], bands=BANDS, counted_by=CountedBy.REQUEST)
    broken = [check.rule for check in checks(found) if not check.holds]
    assert broken == ["請求の件数は、処理の件数（処理中を含む）を超えない", "表1、表2および表3の件数の合計は同じ"]


def _outcomes(kind):
    own = [OutcomeKind.ACCEPTED, OutcomeKind.DECLINED]
    of_a_disclosure = [one for one in OutcomeKind if one not in (*own, OutcomeKind.REVOKED)]
    return of_a_disclosure if kind == RequestKind.DISCLOSURE else [*own, "dismissed", "transferred", WITHDRAWN]


@st.composite
def mixes(draw):
    """A year of any requests: each open, or with an outcome at least."""
    year = draw(st.sampled_from([2021, 2024]))
    cases = []
    for _ in range(draw(st.integers(0, 12))):
        kind = draw(st.sampled_from(KINDS[Regime.ORDINANCE if year == 2021 else Regime.ACT]))
        is_open = draw(st.booleans())
        outcomes = draw(st.lists(st.sampled_from(_outcomes(kind)), min_size=0 if is_open else 1, max_size=4))
        cases.append(
            case(
                *outcomes, kind=kind, is_open=is_open, person=draw(st.integers(1, 5)), days=draw(st.integers(0, 90)),
                is_resident=draw(st.booleans()), is_extended=draw(st.booleans()),
            )
        )  # fmt: skip
    return year, cases


@given(mixes(), st.sampled_from(CountedBy.values), st.integers(1, len(BANDS)))
def test_the_sums_hold_for_any_mix(mix, counted_by, band_count):
    year, cases = mix
    found = figures(year, cases, bands=BANDS[:band_count], counted_by=counted_by)
    assert all(held(found))
    assert found.handled == sum(row.count for row in found.days)
    outcomes = sum(len(one.decided) + one.is_open for one in cases)
    assert found.handled == (len(cases) if counted_by == CountedBy.REQUEST else outcomes)
    assert found.requests.total == len(cases)
    assert found.requesters.total == len({one.requester for one in cases})
    for rate in (found.rate, found.full_rate):
        assert rate is None or 0 <= rate <= 100


def test_the_table_shortens_the_names_of_requests_as_it_prints_them():
    assert [kind_words(kind) for kind in RequestKind][3:5] == ["目的外利用中止請求", "外部提供中止請求"]
    assert (listed([]), listed(["訂正請求"])) == ("", "訂正請求")


def test_a_rest_that_is_withdrawn_later_adds_no_days():
    decided = [Decided(FULL, ON + timedelta(days=4)), Decided(WITHDRAWN, ON + timedelta(days=17))]
    one = Case(RequestKind.DISCLOSURE, 1, True, ON, decided=decided)
    assert days(figures(2024, [one], bands=BANDS, counted_by=CountedBy.REQUEST))["within_1_week"] == 1


@pytest.mark.parametrize(("taken", "label"), [(20, "20日かかったもの"), (17, "16日から20日かかったもの")])
def test_a_band_that_is_named_for_its_last_day_says_when_it_counts_earlier_ones(taken, label):
    bands = [*BANDS, DayBand(code="took_20_days", label="20日かかったもの", up_to=20)]
    assert [row.label for row in figures(2024, [case(FULL, days=taken)], bands=bands).days if row.count] == [label]
