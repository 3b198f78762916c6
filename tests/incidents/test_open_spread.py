"""横展開の照会: whom it reaches, what it tells them, and how it is reminded of, closed and given more time."""

from datetime import date, timedelta
from unittest.mock import patch

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from incidents.models import Incident, IncidentStatus, Spread, SpreadAnswer, SpreadStatus
from incidents.spreading.addressees import Whom, addressees, sections_on, units_of
from incidents.spreading.services import spreading
from incidents.spreading.services.spread_answers import answer_spread
from incidents.spreading.services.spreading import (
    close_spread,
    move_spread_due,
    remind_spread,
    reopen_spread,
)
from incidents.spreading.spread_drafts import draft
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Department, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from registry.records.contracts.services.partners import create_partner
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.surveys.services.campaigns import DuePassed
from tests.incidents.factories import IncidentKindFactory, known, reported, spread
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, OrganFactory, person
from tests.records.factories import decided, the_record
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

TODAY = date(2024, 6, 3)
DUE = date(2024, 6, 17)
REASON = "夏季休業のため"


def given(**changed):
    asked = {"title": "照会", "text": "確かめてください。", "due_on": DUE, "whom": Whom(all_departments=True)}
    return asked | {"actor": changed.get("actor") or person(Role.OFFICE), "on": TODAY} | changed


def names(whom, on=TODAY):
    return [one.name for one in addressees(whom, Incident(), on)]


def two_sections():
    division = DivisionFactory(name="区民部")
    return [DepartmentFactory(name=name, parent=division) for name in ("収納課", "税務課")]


def inquiry():
    """To all departments, of which these are two."""
    sections = two_sections()
    return spread(on=TODAY), sections


def test_every_other_department_in_force_is_asked_once_and_its_clerks_and_heads_are_told_without_a_word_of_the_case():
    incident = known(title="児童名簿の誤送信")
    first, _ = two_sections()
    DepartmentFactory(name="旧課", parent=first.parent, valid_to=TODAY)
    clerk, head = person(Role.CLERK, first), person(Role.HEAD, first)
    office = person(Role.OFFICE, DepartmentFactory(name="情報公開課"))
    made = spreading.open_spread(incident, **given() | {"title": "児童名簿について", "actor": office})
    sections = Department.objects.sections().as_of(TODAY).exclude(assignments__role=Role.OFFICE)
    assert {row.department for row in made.answers.all()} == {*sections} - {incident.department}
    assert (made.opened_on, made.status) == (TODAY, SpreadStatus.OPEN)
    row = made.answers.get(department=first)
    told = Notice.objects.filter(url=row.get_absolute_url())
    assert {notice.user for notice in told} == {clerk, head}
    assert {notice.text for notice in told} == {"横展開の照会があります。回答期限は令和6年6月17日です。"}


def test_departments_are_chosen_by_what_stands_above_them_and_schools_and_others_are_typed():
    first, second = two_sections()
    DepartmentFactory(name="学務課", parent=DivisionFactory(name="教育振興部"))
    whom = Whom(units={first.parent_id}, names=["第一小学校", "学務課", "区民部収納課"])
    assert names(whom) == ["区民部 収納課", "区民部 税務課", "第一小学校", "教育振興部 学務課"]
    asked = {one.name: one.department for one in addressees(whom, Incident(), TODAY)}
    assert (asked["区民部 税務課"], asked["第一小学校"]) == (second, None)


def test_a_name_that_two_departments_bear_is_refused_with_their_whole_names_and_both_are_asked_apart():
    for organ in ("区長", "教育委員会"):
        DepartmentFactory(name="総務課", parent=DivisionFactory(name="総務部", parent=OrganFactory(name=organ)))
    assert names(Whom(all_departments=True)) == ["区長 総務部 総務課", "教育委員会 総務部 総務課"]
    with pytest.raises(DomainError, match="「区長 総務部 総務課」、「教育委員会 総務部 総務課」"):
        addressees(Whom(names=["総務課"]), Incident(), TODAY)
    assert addressees(Whom(names=["教育委員会 総務部 総務課"]), Incident(), TODAY)[0].department is not None


def test_a_partner_is_tied_to_the_register_by_its_name_and_those_of_the_outsourcings_in_force_are_asked_together():
    partner = create_partner(values={"name": "見本データ株式会社", "address": "東京都"}, actor=SYSTEM)
    assert names(Whom(all_partners=True)) == []
    (typed,) = addressees(Whom(names=["見本データ株式会社"]), Incident(), TODAY)
    assert (typed.partner, typed.department) == (partner, None)
    the_record(decided(OUTSOURCING, partner_name="見本データ株式会社"))
    assert names(Whom(all_partners=True, names=["見本データ株式会社", "丙"])) == ["見本データ株式会社", "丙"]
    assert names(Whom(all_partners=True), on=date(2022, 3, 31)) == []


def test_what_cannot_go_out_is_refused_and_leaves_nothing():
    two_sections()
    incident = known()
    office = person(Role.OFFICE)
    cases = [
        ({"due_on": TODAY - timedelta(days=1)}, DuePassed),
        ({"whom": Whom()}, DomainError),
        ({"whom": Whom(units={0}, all_partners=True)}, DomainError),
        ({"text": ""}, ValidationError),
        ({"title": ""}, ValidationError),
    ]
    for changed, refusal in cases:
        with rolled_back(changed):
            with pytest.raises(refusal):
                spreading.open_spread(incident, **given(actor=office, **changed))
            assert not Spread.objects.exists()
            assert not Notice.objects.exists()


def test_an_inquiry_with_a_name_of_staff_does_not_go_out_and_what_was_typed_stays():
    two_sections()
    person(Role.CLERK, name="練馬 花子")
    incident, office = known(), signed_in(Role.OFFICE)
    url = reverse("open_spread", args=[incident.pk])
    typed = boxes(office, url) | {"all_departments": "on", "all_partners": "", "units": []}
    for where in ("title", "text"):
        with rolled_back(where):
            refused = office.post(url, typed | {where: "練馬花子が誤って送信"})
            words = refused.content.decode()
            assert (refused.status_code, "職員の氏名があります" in words, "誤って送信" in words) == (422, True, True)
            assert not Spread.objects.exists()
            assert office.post(url, typed | {where: "職員Ａが誤って送信"}).status_code == 303


def test_an_inquiry_of_which_one_row_fails_is_not_half_sent():
    incident = known()
    two_sections()
    with (
        patch.object(spreading, "tell_department", side_effect=[None, RuntimeError]),
        pytest.raises(RuntimeError),
    ):
        spreading.open_spread(incident, **given())
    assert not Spread.objects.exists()
    assert not SpreadAnswer.objects.exists()


def test_only_the_office_asks_and_only_about_a_case_that_it_has_accepted():
    department, incident = DepartmentFactory(), known()
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR, Role.IT, Role.SECRETARIAT, Role.ADMIN):
        with rolled_back(role), pytest.raises(NotPermitted):
            spreading.open_spread(incident, **given(actor=person(role, department)))
    with pytest.raises(NotPermitted):
        spreading.open_spread(reported(department), **given())


def test_many_departments_are_asked_in_statements_that_grow_by_the_department_alone():
    division = DivisionFactory()
    incident, office = known(), person(Role.OFFICE)
    for number in range(5):
        person(Role.CLERK, DepartmentFactory(name=f"第{number}課", parent=division))
    few = statements(lambda: spreading.open_spread(incident, **given(actor=office)))
    for number in range(5, 25):
        person(Role.CLERK, DepartmentFactory(name=f"第{number}課", parent=division))
    many = statements(lambda: spreading.open_spread(incident, **given(actor=office)))
    made = Spread.objects.first()
    assert made.answers.filter(name__startswith="区民部 第").count() == 25
    assert Notice.objects.filter(url__in=[row.get_absolute_url() for row in made.answers.all()]).count() == 25
    assert many - few <= 20 * 19


def test_a_reminder_goes_to_the_departments_that_have_not_answered_and_once_a_day():
    first, second = two_sections()
    made = spread(on=TODAY, due_on=DUE, whom=Whom(units={first.parent_id}, names=["第一小学校"]))
    waiting = person(Role.CLERK, second)
    person(Role.CLERK, first)
    answer_spread(made.answers.get(department=first), reply="none", note="", lock=0, actor=SYSTEM, on=TODAY)
    office, late = person(Role.OFFICE), DUE + timedelta(days=1)
    assert remind_spread(made, actor=office, on=late) == (1, [])
    assert [(one.user, "過ぎています" in one.text) for one in Notice.objects.all()] == [(waiting, True)]
    assert made.answers.get(department=second).reminded_on == late
    with pytest.raises(DomainError, match="督促する課がありません"):
        remind_spread(made, actor=office, on=late)
    assert remind_spread(made, actor=office, on=late + timedelta(days=1)) == (1, [])


def test_a_department_without_a_clerk_and_a_head_is_not_reminded_and_is_named():
    first, second = two_sections()
    made, office = spread(on=TODAY, whom=Whom(units={first.parent_id})), person(Role.OFFICE)
    with pytest.raises(DomainError, match="区民部 収納課、区民部 税務課"):
        remind_spread(made, actor=office, on=DUE)
    person(Role.HEAD, second)
    told = remind_spread(made, actor=office, on=DUE)
    assert str(told).startswith("1課に督促しました。担当も課長もいないため")
    assert (told.without, made.answers.get(department=first).reminded_on) == (["区民部 収納課"], None)


def test_the_successor_is_reminded_in_place_of_a_department_that_is_gone():
    organ = OrganFactory()
    section = DepartmentFactory(name="収納課", parent=organ)
    made = spread(on=TODAY)
    (new,) = reorganize([section], [NewDepartment("納税課", organ)], on=DUE, actor=SYSTEM, reason="組織改正のため")
    clerk = person(Role.CLERK, new)
    remind_spread(made, actor=SYSTEM, on=DUE)
    assert Notice.objects.filter(user=clerk).count() == 1
    assert made.answers.get(department=section).name == "収納課"


def test_the_draft_holds_what_is_coded_of_the_case_and_nothing_that_was_typed():
    incident = known(
        kind=IncidentKindFactory(name="誤送信"),
        title="旭丘中学校の名簿",
        summary="旭丘中学校の甲野が送信",
        cause="甲野が確認を怠ったため",
        channel="mail_cc",
    )
    title, text = draft(incident)
    assert title == "誤送信についての横展開の照会"
    assert ("種別：誤送信" in text, incident.get_channel_display() in text) == (True, True)
    assert [word for word in ("旭丘", "甲野", "名簿") if word in title + text] == []


def test_two_units_of_one_name_are_told_apart_where_they_are_chosen():
    organs = [OrganFactory(name=name) for name in ("区長", "教育委員会")]
    units = [DivisionFactory(name="総務部", parent=organ) for organ in organs]
    for unit in units:
        DepartmentFactory(name="総務課", parent=unit)
    DepartmentFactory(name="人事課", parent=units[0])
    shown = dict(units_of(sections_on(TODAY)))
    assert shown == {units[0]: "区長 総務部（2課）", units[1]: "教育委員会 総務部（1課）"}


@pytest.mark.both_engines
def test_a_case_about_which_others_are_still_asked_is_not_cancelled():
    two_sections()
    asked = spread(on=TODAY)
    with pytest.raises(DomainError, match="回答待ちです"):
        cancel_incident(asked.incident, reason="事故ではない", actor=SYSTEM)
    close_spread(asked, actor=SYSTEM, on=TODAY)
    assert cancel_incident(asked.incident, reason="事故ではない", actor=SYSTEM).status == IncidentStatus.CANCELLED


class TestAnOpenInquiry:
    _inquiry, asked = shared(inquiry, scope="class")

    def test_what_is_not_answered_when_it_is_closed_stays_so(self, asked):
        made, _ = asked
        office = person(Role.OFFICE)
        made = close_spread(made, actor=office, on=DUE)
        assert (made.status, made.closed_on) == (SpreadStatus.CLOSED, DUE)
        row = made.answers.first()
        assert (row.reply, row.shown_state.label) == ("", "未回答のまま締切")
        assert not SpreadAnswer.objects.waiting().exists()
        for step in (close_spread, remind_spread):
            with pytest.raises(NotPermitted):
                step(made, actor=office, on=DUE)

    def test_the_day_is_moved_while_it_is_open_and_a_closing_is_taken_back_with_a_reason_that_no_notice_tells(
        self, asked
    ):
        made, (first, _) = asked
        clerk, office = person(Role.CLERK, first), person(Role.OFFICE)
        moved = {"due_on": date(2024, 7, 1), "reason": REASON, "actor": office, "on": DUE}
        assert move_spread_due(made, **moved).due_on == date(2024, 7, 1)
        with pytest.raises(NotPermitted):
            reopen_spread(made, **moved)
        close_spread(made, actor=office, on=DUE)
        with pytest.raises(NotPermitted):
            move_spread_due(made, **moved)
        with pytest.raises(ReasonRequired):
            reopen_spread(made, **moved | {"reason": ""})
        with pytest.raises(DuePassed):
            reopen_spread(made, **moved | {"due_on": TODAY})
        assert Spread.objects.get().status == SpreadStatus.CLOSED
        made = reopen_spread(made, **moved | {"due_on": date(2024, 7, 8)})
        assert (made.status, made.closed_on, made.due_on) == (SpreadStatus.OPEN, None, date(2024, 7, 8))
        told = [notice.text for notice in Notice.objects.filter(user=clerk).order_by("pk")]
        assert told == [
            "横展開の照会の回答期限は、令和6年7月1日になりました。",
            "横展開の照会の回答期限は、令和6年7月8日になりました。",
        ]

    @pytest.mark.parametrize("step", [remind_spread, close_spread])
    def test_steps_are_the_offices_alone(self, step, asked):
        made, (first, _) = asked
        for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
            with pytest.raises(NotPermitted):
                step(made, actor=person(role, first), on=DUE)

    def test_a_department_that_was_abolished_while_it_was_asked_leaves_its_answer_to_the_office(self, asked):
        made, (first, second) = asked
        clerk = person(Role.CLERK, first)
        first.valid_to = DUE
        first.save_as(SYSTEM, action="edit_organization", reason="廃止")
        with pytest.raises(DomainError, match="収納課"):
            remind_spread(made, actor=person(Role.OFFICE), on=DUE)
        assert not Notice.objects.filter(user=clerk).exists()
        assert made.answers.waiting().filter(department__in=[first, second]).count() == 2
