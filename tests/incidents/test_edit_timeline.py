"""経緯: entered in seconds, put where its days belong, put right by two people at once."""

from functools import partial

import pytest
from django.urls import reverse
from lxml import html

from incidents.cases.services import reporting
from incidents.cases.services.rows import RowGone
from incidents.cases.step_helpers import tab_url
from incidents.models import TimelineEvent
from incidents.statements.missing_facts import event_lines
from incidents.timeline.chronicle_reading import read
from incidents.timeline.services import edit_event, edit_timeline, move_event, remove_event
from nerima_core.common.wareki import BLANK, parse
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.client import token_in
from tests.ending import end_transaction
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, served, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db


_case, incident = shared(
    lambda: reported(DepartmentFactory(name="教育指導課"), occurred_on="R3.11.19", department_knew_on="R3.11.30")
)
_office, office = shared(partial(signed_in, Role.OFFICE))


def enter(incident, text, actor=SYSTEM, **more):
    return edit_timeline(incident, lines=read(text, incident.occurred_on).lines, actor=actor, **more)


def texts(incident):
    return [event.text for event in incident.events.in_use()]


def page(incident, name="edit_timeline", *row):
    return reverse(name, args=[incident.pk, *row])


def test_a_clerk_types_the_course_checks_what_was_understood_and_saves_it(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    typed = {"lines": "R3.11.19 依頼\r\n11/30 午後4時40分 判明\r\n12/1 通知"}
    checked = clerk.post(page(incident), typed | {"do": "preview"})
    words = checked.content.decode()
    assert (checked.status_code, "令和3年11月30日（火）" in words, "この内容で保存" in words) == (200, True, True)
    assert not TimelineEvent.objects.exists()
    assert clerk.post(page(incident), typed | {"do": "save"}).status_code == 303
    assert texts(incident) == ["依頼", "判明", "通知"]
    words = clerk.get(tab_url(incident, "timeline")).content.decode()
    assert "知った日（1日目）" in words
    assert "12月1日（水）" in words


def test_a_line_added_on_the_page_of_the_case_is_saved_at_once_unless_its_day_is_in_doubt(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    quick = clerk.post(page(incident), {"lines": "12/1 通知", "do": "enter"})
    assert quick.headers["Location"] == tab_url(incident, "timeline")
    doubtful = clerk.post(page(incident), {"lines": "12/28 返却\n12/5 会議", "do": "enter"})
    assert "より前の日です" in doubtful.content.decode()
    assert texts(incident) == ["通知"]


def test_what_cannot_be_understood_is_named_by_its_line_and_stays_in_the_box(incident):
    clerk = signed_in(Role.CLERK, incident.department)
    answer = clerk.post(page(incident), {"lines": "R3.11.31 判明\nR3.12.1", "do": "save"})
    words = answer.content.decode()
    assert (answer.status_code, "1行目" in words, "2行目" in words, "R3.11.31 判明" in words) == (422, True, True, True)
    assert not TimelineEvent.objects.exists()


def test_a_forgotten_line_goes_where_its_day_belongs_and_behind_those_of_the_same_day(incident):
    enter(incident, "R3.11.19 依頼\n12/1 午後 通知\n12/3 謝罪文")
    enter(incident, "R3.12.1 午前 会議\nR3.11 配布")
    assert texts(incident) == ["依頼", "通知", "謝罪文", "会議", "配布"]  # typed against the days: as it was told
    remove_event(incident.events.get(text="会議"), actor=SYSTEM)
    remove_event(incident.events.get(text="配布"), actor=SYSTEM)
    enter(incident, "R3.11 配布\nR3.12.1 午前 会議")
    assert texts(incident) == ["配布", "依頼", "通知", "会議", "謝罪文"]


def test_a_papers_line_runs_across_new_year_and_a_corrected_day_takes_its_place(incident):
    assert event_lines("1月5日 指示", incident)[0].day.display(dense=True) == "R4.1.5"
    wrong, *_ = enter(incident, "R3.1.5 指示\nR3.12.1 通知\nR4.1.7 発表")
    edit_event(wrong, values={"day": parse("R4.1.5")}, actor=SYSTEM)
    assert texts(incident) == ["通知", "指示", "発表"]


def test_days_are_shown_in_one_spelling_however_they_were_typed(incident, office):
    typed = {"occurred_on": "2021-11-19", "department_knew_on": "2021/11/30"}
    incident.store_as(SYSTEM, action="edit_incident", **typed)
    for url in ("/", reverse("incident_list"), incident.get_absolute_url()):
        shown = html.fromstring(office.get(url, follow=True).text).text_content()
        assert "令和3年11月19日" in shown
        assert [text for text in typed.values() if text in shown] == []


def test_once_somebody_has_ordered_the_lines_otherwise_new_ones_go_to_the_end(incident):
    enter(incident, "R3.11.19 依頼\n12/1 通知")
    move_event(incident.events.get(text="通知"), up=True, actor=SYSTEM)
    enter(incident, "R3.11.30 判明")
    assert texts(incident) == ["通知", "依頼", "判明"]
    move_event(incident.events.get(text="通知"), up=True, actor=SYSTEM)
    assert texts(incident) == ["通知", "依頼", "判明"]


def test_a_line_without_a_day_keeps_that_of_the_line_above_when_they_part(incident):
    first, second = enter(incident, "R3.12.1 通知\n会議")
    second.day = BLANK
    second.save_as(SYSTEM, action="edit_event")
    remove_event(first, actor=SYSTEM)
    assert incident.events.in_use().get().day.text == "R3.12.1"


def test_two_clicks_enter_a_line_once(incident):
    enter(incident, "12/1 通知\n12/1 会議")
    assert enter(incident, "12/1 通知\n12/1 会議") == []
    assert texts(incident) == ["通知", "会議"]


def test_of_two_who_edit_a_line_the_second_sees_what_the_first_saved(incident, office):
    (event,) = enter(incident, "12/1 通知")
    clerk = signed_in(Role.CLERK, incident.department)
    url = page(incident, "edit_event", event.pk)
    mine, hers = served(clerk, url), served(office, url)
    assert office.post(url, hers | {"is_key": "", "text": "全校に通知"}).status_code == 303
    end_transaction()
    refused = clerk.post(url, mine | {"is_key": "on", "time": "午後７時30分頃から翌日"})
    assert (refused.status_code, "全校に通知" in refused.text) == (422, True)
    again = boxes_of(refused) | token_in(refused) | {"text": "全校に通知", "is_key": "on"}
    assert clerk.post(url, again).status_code == 303
    event.refresh_from_db()
    assert (event.text, event.time, event.is_key) == ("全校に通知", "午後７時30分頃から翌日", True)


def test_a_line_that_only_went_elsewhere_meanwhile_is_saved(incident, office):
    (event,) = enter(incident, "12/1 通知")
    url = page(incident, "edit_event", event.pk)
    given = boxes(office, url)
    enter(incident, "R3.11.30 判明")
    event.refresh_from_db()
    assert event.position == 1
    assert office.post(url, given | {"is_key": "", "text": "全校に通知"}).status_code == 303
    assert texts(incident) == ["判明", "全校に通知"]


def boxes_of(answer):
    form = answer.context["form"]
    return {name: form[name].value() or "" for name in form.fields}


def test_lines_are_moved_and_taken_out_on_the_page_and_the_trail_keeps_them(incident, office):
    enter(incident, "12/1 通知\n12/2 会議")
    later = incident.events.get(text="会議")
    office.post(page(incident, "move_event", later.pk), {"to": "up"})
    assert texts(incident) == ["会議", "通知"]
    office.post(page(incident, "remove_event", later.pk))
    assert texts(incident) == ["通知"]
    assert later.history.latest().action == "remove_event"
    assert office.get(page(incident, "edit_event", later.pk)).status_code == 404
    with pytest.raises(RowGone):
        move_event(later, up=True, actor=SYSTEM)


def test_others_and_later_states_are_refused(incident):
    (event,) = enter(incident, "12/1 通知")
    lines = read("R3.12.2 会議").lines
    for actor in (person(Role.CLERK, DepartmentFactory()), person(Role.AUDITOR)):
        with pytest.raises(NotPermitted):
            edit_timeline(incident, lines=lines, actor=actor)
    clerk = person(Role.CLERK, incident.department)
    edit_timeline(incident, lines=lines, actor=clerk)
    reporting.accept_incident(incident, actor=SYSTEM)
    edit_timeline(incident, lines=read("R3.12.3 返却").lines, actor=clerk)
    reporting.cancel_incident(incident, reason="誤り", actor=SYSTEM)
    for refused in (
        lambda: edit_timeline(incident, lines=lines, actor=SYSTEM),
        lambda: edit_event(event, values={}, actor=SYSTEM),
        lambda: move_event(event, up=True, actor=SYSTEM),
        lambda: remove_event(event, actor=SYSTEM),
    ):
        with pytest.raises(NotPermitted):
            refused()
    assert texts(incident) == ["通知", "会議", "返却"]


def test_lines_after_the_day_asked_are_plans_and_the_page_asks_as_much_for_many_as_for_few(incident):
    enter(incident, "12/1 通知")
    office = Visitor(person(Role.OFFICE))
    urls = [tab_url(incident, "timeline"), page(incident)]
    few = [statements(lambda url=url: office.get(url)) for url in urls]
    enter(incident, "\n".join(f"12/{number} 会議{number}" for number in range(2, 20)))
    assert [statements(lambda url=url: office.get(url)) for url in urls] == few
    answer = signed_in(Role.OFFICE).get(f"{incident.get_absolute_url()}?tab=timeline&as_of=R3.12.5")
    assert [line.is_plan for line in answer.context["timeline"]] == [False] * 5 + [True] * 14
