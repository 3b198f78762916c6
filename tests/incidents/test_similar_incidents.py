"""類似の事故: how often the same happened, and in which incidents, as far as the reader may see them."""

from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from incidents.cases.repeats import months_before, repeats
from incidents.cases.services.reporting import cancel_incident
from incidents.models import CauseCode
from nerima_core.common.wareki import parse
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.incidents.factories import IncidentKindFactory, edited, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def cause(name="BCCの設定誤り"):
    return CauseCode.objects.filter(name=name).first() or CauseCode(name=name, position=1).save_as(
        SYSTEM, action="load_demo"
    )


def case(title, department, **values):
    """One that is alike in nothing but what is given."""
    given = {"title": title, "kind": values.get("kind") or IncidentKindFactory(), "summary": f"{title}のこと"} | values
    return reported(department, **given)


def alike(incident, user=SYSTEM):
    shares = list(incident.departments.filter(is_removed=False))
    return [str(row) for row in repeats(incident, shares, user).others]


def times(incident, user=SYSTEM):
    shares = list(incident.departments.filter(is_removed=False))
    return list(repeats(incident, shares, user).lines)


def shared_with(incident, departments):
    return edited(incident, departments=departments)


_departments, departments = shared(lambda: [DepartmentFactory(name=name) for name in ("国保年金課", "収納課")])


def test_of_two_alike_the_one_that_occurred_later_comes_first(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    for day in ("R5.1.1", "R6.1.1", "R4.1.1"):
        case(day, departments[1], cause_code=cause(), occurred_on=day)
    assert alike(incident) == ["R6.1.1", "R5.1.1"]


def test_two_departments_of_one_name_are_two_and_one_that_followed_the_other_is_the_same():
    organs = [OrganFactory(name=name) for name in ("区長", "教育委員会")]
    mine, other = (DepartmentFactory(name="総務課", parent=organ, valid_from=date(2024, 4, 1)) for organ in organs)
    before = DepartmentFactory(name="総務課", parent=organs[0], valid_to=date(2024, 4, 1))
    kind = IncidentKindFactory(name="紛失")
    incident = case("一つめ", mine, kind=kind)
    case("ほかの総務課", other, kind=kind)
    case("改正の前", before, kind=kind, occurred_on="R6.3.1")
    assert alike(incident) == ["改正の前"]
    assert times(incident) == ["紛失（総務課）：24か月で2回目"]


def test_nobody_is_shown_or_counted_a_case_out_of_their_sight(departments):
    mine, other = departments
    kind = IncidentKindFactory(name="誤送信")
    incident = case("一つめ", mine, cause_code=cause(), kind=kind)
    case("自課の", mine, cause_code=cause(), kind=kind)
    case("他課の秘密", other, cause_code=cause(), kind=kind)
    clerk, auditor = person(Role.CLERK, mine), person(Role.AUDITOR)
    assert alike(incident, clerk) == ["自課の"]
    assert times(incident, clerk) == ["BCCの設定誤り：24か月で2回目", "誤送信（国保年金課）：24か月で2回目"]
    assert alike(incident, auditor) == ["他課の秘密", "自課の"]
    assert times(incident, auditor)[0] == "BCCの設定誤り：24か月で3回目"
    page = signed_in(Role.CLERK, mine).get(incident.get_absolute_url()).text
    assert ("自課の" in page, "他課の秘密" in page) == (True, False)


def test_a_cancelled_case_is_neither_alike_nor_counted_and_counts_nothing(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    gone = case("取り消した", departments[0], cause_code=cause())
    cancel_incident(gone, reason="事故ではなかった", actor=SYSTEM)
    assert alike(incident) == []
    assert times(incident) == []
    gone.refresh_from_db()
    assert times(gone) == []


def test_what_occurred_in_the_months_up_to_a_case_is_counted_with_it(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    second = case("二つめ", departments[1], cause_code=cause())
    cases = [
        ("R6.5.10", "R6.5.10", True),
        ("R6.5.10", "R6.5.11", False),
        ("R6.5.10", "R4.5.11", True),
        ("R6.5.10", "R4.5.10", False),
        ("令和6年5月", "R6.5.31", True),
        ("令和6年5月", "R4.6.1", True),
        ("令和6年5月", "R4.5.31", False),
        ("R6.5.10", "令和6年5月", True),
        ("R6.2.29", "R4.3.1", True),
        ("R6.2.29", "R4.2.28", False),
    ]
    for occurred, other, is_counted in cases:
        with rolled_back((occurred, other)):
            for row, day in ((incident, occurred), (second, other)):
                row.occurred_on = parse(day)
                row.save_as(SYSTEM, action="edit_incident")
            assert times(incident) == ["BCCの設定誤り：24か月で2回目"] * is_counted


def test_the_same_kind_counts_in_the_department_where_it_occurred_not_where_it_was_supervised(departments):
    kind = IncidentKindFactory(name="漏えい")
    incident = shared_with(case("一つめ", departments[0], kind=kind), "国保年金課\n指導室（指導監督）")
    shared_with(case("二つめ", departments[1], kind=kind), "収納課\n指導室（指導監督）")
    assert times(incident) == []


def test_a_case_without_a_cause_and_without_departments_has_nothing_to_count(departments):
    incident = case("一つめ", departments[0])
    assert not repeats(incident, [], SYSTEM).lines


@given(st.dates(date(1900, 1, 1), date(2100, 12, 31)), st.integers(0, 120), st.integers(0, 120))
def test_months_go_back_by_whole_months_and_never_past_the_end_of_one(day, months, more):
    found = months_before(day, months)
    assert (day.year - found.year) * 12 + day.month - found.month == months
    assert found.day == day.day or (found.day < day.day and months_before(found.replace(day=1), 0).month == found.month)
    assert months_before(day, months + more) <= found


def test_the_panel_counts_all_and_lists_five(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    for number in range(6):
        case(f"{number}件め", departments[1], cause_code=cause())
    page = signed_in(Role.OFFICE).get(incident.get_absolute_url()).text
    assert ("BCCの設定誤り：24か月で7回目" in page, page.count("件め</a>")) == (True, 5)


def test_a_clerk_is_not_told_that_there_is_none_where_another_department_had_one(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    case("二つめ", departments[1], cause_code=cause())
    assert "類似の事故" not in signed_in(Role.CLERK, departments[0]).get(incident.get_absolute_url()).text
