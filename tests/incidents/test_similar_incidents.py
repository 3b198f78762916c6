"""類似の事故: the likest first, with the reasons, only what the reader may see; and how often the same happened."""

import uuid
from datetime import date

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from incidents.cases.repeats import months_before, repeats
from incidents.cases.services.reporting import cancel_incident
from incidents.cases.similar import similar_to
from incidents.cases.views.answering import with_parts
from incidents.models import CauseCode
from nerima_core.common.paging import PER_PAGE
from nerima_core.common.wareki import parse
from nerima_core.history.writing import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.incidents import add
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from registry.records.models import Partner
from tests.ending import end_transaction
from tests.incidents.factories import IncidentKindFactory, edited, reported
from tests.incidents.pages import as_released, signed_in
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.wards import shared
from tests.web.test_exports import exported, shown
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


def cause(name="BCCの設定誤り"):
    return CauseCode.objects.filter(name=name).first() or CauseCode(name=name, position=1).save_as(
        SYSTEM, action="load_demo"
    )


def partner(name):
    return Partner(name=name, token=uuid.uuid4()).save_as(SYSTEM, action="load_demo")


def case(title, department, **values):
    """One that is alike in nothing but what is given."""
    given = {"title": title, "kind": values.get("kind") or IncidentKindFactory(), "summary": f"{title}のこと"} | values
    return reported(department, **given)


def alike(incident, user=SYSTEM):
    shares = list(incident.departments.filter(is_removed=False))
    found = similar_to(incident, shares, user)
    return [(str(row), found.reasons(row)) for row in with_parts(found.rows)]


def times(incident, user=SYSTEM, **asked):
    shares = list(incident.departments.filter(is_removed=False))
    return [str(one) for one in repeats(incident, shares, user, **asked)]


def shared_with(incident, departments):
    return edited(incident, departments=departments)


_departments, departments = shared(lambda: [DepartmentFactory(name=name) for name in ("国保年金課", "収納課")])


def test_cases_are_ranked_by_what_they_share_and_the_reasons_are_told(departments):
    mine, other = departments
    kind, maker = IncidentKindFactory(name="誤送信"), partner("株式会社ためし印刷")
    incident = case("一つめ", mine, kind=kind, cause_code=cause(), partner=maker, summary="電子証明書を渡した")
    case("何も同じでない", other)
    case("種別だけ", other, kind=kind)
    case("ことば", other, summary="別の電子証明書を交付")
    case("課だけ", mine)
    case("相手方", other, partner=maker)
    case("原因", other, cause_code=cause())
    case("課と原因", mine, cause_code=cause())
    assert alike(incident) == [
        ("課と原因", "同じ課・同じ原因"),
        ("原因", "同じ原因"),
        ("相手方", "同じ相手方"),
        ("課だけ", "同じ課"),
        ("ことば", "同じ語句（電子証明書）"),
        ("種別だけ", "同じ種別"),
    ]


def test_of_two_alike_the_one_that_occurred_later_comes_first(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    for day in ("R5.1.1", "R6.1.1", "R4.1.1"):
        case(day, departments[1], cause_code=cause(), occurred_on=day)
    assert [title for title, _ in alike(incident)] == ["R6.1.1", "R5.1.1", "R4.1.1"]


def test_a_word_that_many_cases_hold_says_nothing_and_neither_does_the_name_of_the_kind(departments):
    kind = IncidentKindFactory(name="誤送付")
    incident = case(
        "誤送付について", departments[0], kind=kind, summary="個人情報を銀行口座へ送った。医療費通知の封入誤り"
    )
    for number in range(4):
        case(f"{number}件め", departments[1], summary="個人情報と銀行口座。誤送付ではない")
    case("一件だけ", departments[1], summary="医療費通知の個人情報を渡した")
    assert alike(incident) == [("一件だけ", "同じ語句（医療費通知）")]


def test_a_shared_department_counts_by_its_printed_name_too(departments):
    incident = shared_with(case("一つめ", departments[0]), "国保年金課\n指導室（指導監督）")
    shared_with(case("二つめ", departments[1]), "収納課\n指導室（指導監督）")
    assert alike(incident) == [("二つめ", "同じ課")]


def test_two_departments_of_one_name_are_two_and_one_that_followed_the_other_is_the_same():
    organs = [OrganFactory(name=name) for name in ("区長", "教育委員会")]
    mine, other = (DepartmentFactory(name="総務課", parent=organ, valid_from=date(2024, 4, 1)) for organ in organs)
    before = DepartmentFactory(name="総務課", parent=organs[0], valid_to=date(2024, 4, 1))
    kind = IncidentKindFactory(name="紛失")
    incident = case("一つめ", mine, kind=kind)
    case("ほかの総務課", other, kind=kind)
    case("改正の前", before, kind=kind, occurred_on="R6.3.1")
    assert alike(incident) == [("改正の前", "同じ課・同じ種別"), ("ほかの総務課", "同じ種別")]
    assert times(incident) == ["紛失（総務課）：24か月で2回目"]


def test_nobody_is_shown_or_counted_a_case_out_of_their_sight(departments):
    mine, other = departments
    kind = IncidentKindFactory(name="誤送信")
    incident = case("一つめ", mine, cause_code=cause(), kind=kind)
    case("自課の", mine, cause_code=cause(), kind=kind)
    case("他課の秘密", other, cause_code=cause(), kind=kind)
    clerk, auditor = person(Role.CLERK, mine), person(Role.AUDITOR)
    assert [title for title, _ in alike(incident, clerk)] == ["自課の"]
    assert times(incident, clerk) == ["BCCの設定誤り：24か月で2回目", "誤送信（国保年金課）：24か月で2回目"]
    assert [title for title, _ in alike(incident, auditor)] == ["自課の", "他課の秘密"]
    assert times(incident, auditor)[0] == "BCCの設定誤り：24か月で3回目"
    client = signed_in(Role.CLERK, mine)
    page = reverse("similar_incident_list", args=[incident.pk])
    for url in (incident.get_absolute_url(), page, f"{page}?export=csv-utf8"):
        answer = client.get(url)
        words = b"".join(answer.streaming_content) if answer.streaming else answer.content
        assert ("自課の" in words.decode(), "他課の秘密" in words.decode()) == (True, False)
    assert signed_in(Role.CLERK, other).get(page).status_code == 404
    assert signed_in(Role.IT).get(page).status_code in {403, 404}


def test_a_cancelled_case_is_neither_alike_nor_counted_and_counts_nothing(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    gone = case("取り消した", departments[0], cause_code=cause())
    cancel_incident(gone, reason="事故ではなかった", actor=SYSTEM)
    assert alike(incident) == []
    assert times(incident)[0] == "BCCの設定誤り：24か月で1回目"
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
            assert times(incident)[0] == f"BCCの設定誤り：24か月で{1 + is_counted}回目"


def test_the_same_kind_counts_in_the_department_where_it_occurred_not_where_it_was_supervised(departments):
    kind = IncidentKindFactory(name="漏えい")
    incident = shared_with(case("一つめ", departments[0], kind=kind), "国保年金課\n指導室（指導監督）")
    shared_with(case("二つめ", departments[1], kind=kind), "収納課\n指導室（指導監督）")
    assert times(incident) == ["漏えい（国保年金課）：24か月で1回目"]


def test_a_case_without_a_cause_and_without_departments_has_nothing_to_count(departments):
    incident = case("一つめ", departments[0])
    assert repeats(incident, [], SYSTEM) == []


@given(st.dates(date(1900, 1, 1), date(2100, 12, 31)), st.integers(0, 120), st.integers(0, 120))
def test_months_go_back_by_whole_months_and_never_past_the_end_of_one(day, months, more):
    found = months_before(day, months)
    assert (day.year - found.year) * 12 + day.month - found.month == months
    assert found.day == day.day or (found.day < day.day and months_before(found.replace(day=1), 0).month == found.month)
    assert months_before(day, months + more) <= found


def test_the_panel_shows_three_and_how_many_more_and_leads_to_the_whole_list(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    for number in range(5):
        case(f"{number}件め", departments[1], cause_code=cause())
    office = signed_in(Role.OFFICE)
    answer = office.get(incident.get_absolute_url())
    words = answer.content.decode()
    assert (len(answer.context["similar"]), "ほか2件" in words, "同じ原因" in words) == (3, True, True)
    assert "BCCの設定誤り：24か月で6回目" in words
    page = office.get(reverse("similar_incident_list", args=[incident.pk]))
    assert len(page.context["rows"]) == 5


def test_the_months_are_those_asked_for_else_the_usual_ones(departments):
    incident = case("一つめ", departments[0], cause_code=cause())
    case("二つめ", departments[0], cause_code=cause(), occurred_on="R5.2.1")
    office = signed_in(Role.OFFICE)
    for typed, months in (("12", 12), ("", 24), ("0", 24), ("999", 24), ("二", 24), ("²", 24)):
        with rolled_back(typed):
            page = office.get(reverse("similar_incident_list", args=[incident.pk]), {"months": typed})
            assert f"BCCの設定誤り：{months}か月で{1 if months == 12 else 2}回目" in page.content.decode()


def test_pages_and_files_agree_and_ask_the_same_for_many_as_for_few(departments):
    mine, other = departments
    office, kind = Visitor(person(Role.OFFICE)), IncidentKindFactory(name="誤送信")
    words = "電子証明書、医療費通知、ボランティア"
    # `add` gives every case of a table an account, and a desk takes more queries with one.
    incident = case("一つめ", mine, cause_code=cause(), kind=kind, summary=words, has_private_note=True)
    case("二つめ", other, cause_code=cause(), kind=kind, summary=words)
    page = reverse("similar_incident_list", args=[incident.pk])
    urls = [page, f"{page}?months=12", f"{page}?export=csv-utf8", incident.get_absolute_url()]
    end_transaction()
    few = [statements(lambda url=url: office.get(url)) for url in urls]
    for number in range(5):
        case(f"{number}件め", other, cause_code=cause(), kind=kind, summary=words)
    add(50)  # of the same cause: more than a page
    end_transaction()
    assert [statements(lambda url=url: office.get(url)) for url in urls] == few
    assert max(few[:3]) <= 15  # three of them: what is known of the case itself
    rows = shown(office, page)
    assert len(rows) == 1 + PER_PAGE
    assert exported(office, page, "csv-utf8")[: len(rows)] == as_released(rows)
