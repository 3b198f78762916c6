"""What is promised or decided in an incident stays somebody's task, also after its closing."""

from datetime import timedelta

import pytest
from django.db import connection
from django.urls import reverse

from incidents.cases.open_commitments import unknown_items
from incidents.cases.services import measures, reporting
from incidents.duties.services.duties import exempt_notice
from incidents.models import Incident, Measure, StatementKind
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.statements.completeness import states_a_fact
from incidents.upgrading import after_migrate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.home.dashboards import tasks
from tests.incidents.factories import answered, confirmed, known, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import KNOWN, TODAY, case, complete, drafted, edited, issued, judged
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory, person
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db

BY = {"on": TODAY, "actor": SYSTEM}
SOON = TODAY + timedelta(days=10)
TEXT = "宛先を2人で確認する。"


def _office_with_layouts():
    seed_layouts(SYSTEM)
    return signed_in(Role.OFFICE)


_rows, office = shared(_office_with_layouts)


def small_case():
    return answered(known(cause="確認不足", **CLEAR), KNOWN)


def final_report(incident, **words):
    paper = complete(drafted(Incident.objects.get(pk=incident.pk), StatementKind.FINAL, "act"))
    return issued(edited(paper, **words) if words else paper)


def closed(incident):
    return reporting.close_incident(incident, **BY)


def test_a_measure_is_its_departments_task_after_closing_until_it_is_reported_done(office):
    incident, other = small_case(), DepartmentFactory()
    own = measures.edit_measures(incident, values={"text": TEXT, "due_on": SOON}, **BY)
    typed = {"text": "送信を保留する設定にする。", "department": other.pk, "due_on": ""}
    url = reverse("edit_measures", args=[incident.pk])
    assert "due_on" in office.post(url, typed).context["form"].errors
    assert office.post(url, typed | {"due_on": str(SOON)}).status_code == 303
    closed(incident)
    clerk, neighbour, officer = person(Role.CLERK, incident.department), person(Role.CLERK, other), person(Role.OFFICE)
    assert [(one.title, one.day) for one in tasks(clerk, "measures")] == [(own.text, SOON)]
    assert [one.is_awaited for one in tasks(officer, "measures")] == [True, True]
    assert [one.is_awaited for one in tasks(officer, "measures", SOON + timedelta(days=9))] == [False, False]

    (task,) = tasks(neighbour, "measures")
    browser = signed_in(Role.CLERK, other)
    assert incident.title not in browser.get(task.url).text
    assert browser.get(reverse("report_measure", args=[own.pk])).status_code == 404
    assert browser.post(task.url, {"done_on": str(SOON)}).status_code == 422
    assert browser.post(task.url, {"done_on": str(TODAY)})["Location"] == reverse("home")
    assert (tasks(neighbour, "measures"), len(tasks(clerk, "measures"))) == ([], 1)


def test_a_stored_measure_is_the_reporting_departments_and_none_of_a_cancelled_or_imported_case_is_a_task():
    incident = known()
    clerk = person(Role.CLERK, incident.department)
    Measure(incident=incident, text=TEXT).save_as(SYSTEM, action="edit_measures")
    assert len(tasks(clerk, "measures")) == 1
    incident.store_as(SYSTEM, action="edit_incident", filed_on=None)
    assert tasks(clerk, "measures") == []
    incident.store_as(SYSTEM, action="edit_incident", filed_on=TODAY)
    reporting.cancel_incident(incident, reason="誤り", actor=SYSTEM)
    assert tasks(clerk, "measures") == []


def test_a_measure_that_was_reported_outside_is_changed_or_removed_only_with_a_reason(office):
    incident = judged(case())
    told = measures.edit_measures(incident, values={"text": TEXT, "due_on": SOON}, **BY)
    final_report(incident)
    untold = measures.edit_measures(incident, values={"text": "研修を行う。"}, **BY)
    edit, remove = (reverse(name, args=[incident.pk, told.pk]) for name in ("edit_measure", "remove_measure"))
    for url, change in ((edit, {"text": "注意する。"}), (edit, {"due_on": str(SOON + timedelta(1))}), (remove, {})):
        typed = boxes(office, url) | change
        with nothing_written():
            assert "reason" in office.post(url, typed).context["form"].errors
    assert office.post(edit, boxes(office, edit) | {"done_on": str(TODAY)}).status_code == 303
    assert office.post(edit, boxes(office, edit) | {"text": "注意する。", "reason": "見直し"}).status_code == 303
    assert office.post(remove).status_code == 422
    assert office.post(remove, {"reason": "統合したため"}).status_code == 303
    assert office.post(reverse("remove_measure", args=[incident.pk, untold.pk])).status_code == 303
    assert not incident.measures.in_use().exists()


def test_what_a_final_report_left_unknown_is_a_task_until_a_further_one_tells_it(office):
    incident, officer = judged(case()), person(Role.OFFICE)
    final_report(incident, cause="不明（理由：事業者が解析しているため）")
    sent(incident, StatementKind.NOTICE, KNOWN)
    assert "追完" in office.get(incident.get_absolute_url()).text
    assert "追完" in office.get(reverse("close_incident", args=[incident.pk])).text
    closed(incident)
    (task,) = tasks(officer, "open_reports")
    assert "原因" in task.detail
    assert "追完" in office.get(task.url).text
    reporting.reopen_incident(incident, reason="原因が判明したため", actor=SYSTEM)
    final_report(incident)
    assert tasks(officer, "open_reports") == []


@pytest.mark.both_engines
def test_an_unknown_in_other_words_is_a_task_too_and_no_fact_of_the_incident(office):
    final = final_report(judged(case()))
    whole = ["不明【理由：解析しているため】", "不明（記録がないため）", "現在確認中です。", "未定（協議しているため）"]
    in_part = ["原因は不明。", "件数不明", "（１）研修を行う。\n（２）他の対策は検討中", "流出の有無は判明していない。"]
    answers = [
        "未定の様式を用いたため",
        "宛先の確認中に送信した。",
        "書類の所在が不明。",
        "住所不明（3名）",
        "特定できない。",
    ]
    for text in (*whole, *in_part, *answers):
        with connection.cursor() as cursor:  # an issued paper is frozen, and each issue would print a PDF
            cursor.execute("UPDATE incidents_statementsection SET text = %s WHERE key IN ('cause', 'events')", [text])
        assert [one.key for one in unknown_items().filter(statement=final)] == ["cause"] * (text not in answers), text
        assert states_a_fact(text) == (text not in whole), text


def test_a_decided_publication_is_a_task_until_it_is_carried_out(office):
    incident, officer = small_case(), person(Role.OFFICE)
    decide_publication(incident, publication="at_once", publication_ground="理由", lock=incident.lock, **BY)
    assert "直ちに公表" in office.get(reverse("close_incident", args=[incident.pk])).text
    incident = closed(incident)
    assert [one.is_awaited for one in tasks(officer, "publications")] == [False]
    confirmed(incident)
    publish_incident(incident, published_on=TODAY, lock=incident.lock, **BY)
    assert tasks(officer, "publications") == []


def test_what_is_done_in_place_of_the_notice_is_a_task_but_no_measure_against_repetition():
    incident = case()
    clerk = person(Role.CLERK, incident.department)
    for exemption, measure in (("difficult", "掲示する"), ("difficult", "ホームページに掲載する"), ("", "")):
        incident = exempt_notice(incident, exemption=exemption, measure=measure, lock=incident.lock, **BY)
        assert [one.title for one in tasks(clerk, "measures")] == [measure] * bool(measure)
        assert not incident.measures.in_use().exists()


def test_what_is_done_in_place_of_the_notice_needs_a_day_that_can_be_changed(office):
    incident = case()
    url, typed = reverse("exempt_notice", args=[incident.pk]), {"exemption": "difficult", "measure": "掲示する"}
    for day in ("", "R2.4.1"):
        with nothing_written():
            assert "due_on" in office.post(url, boxes(office, url) | typed | {"due_on": day}).context["form"].errors
    for given, day in (
        (typed | {"due_on": str(TODAY)}, TODAY),
        ({"due_on": str(SOON)}, SOON),
        ({"measure": "掲載する"}, SOON),
    ):
        assert office.post(url, boxes(office, url) | given).status_code == 303
        assert [one.day for one in tasks(person(Role.CLERK, incident.department), "measures")] == [day]


def test_an_upgrade_makes_a_stored_substitute_a_task_and_closing_asks_for_its_day(office):
    incident = small_case()
    incident.store_as(
        SYSTEM,
        action="exempt_notice",
        notice_exemption="difficult",
        substitute_measure="掲示する",
        exemption_decided_on=KNOWN,
    )
    after_migrate("default")
    url, clerk = reverse("close_incident", args=[incident.pk]), person(Role.CLERK, incident.department)
    typed = boxes(office, url) | {"reason": "郵便局の誤配のため"}
    assert "due_on" in office.post(url, typed).context["form"].errors
    assert office.post(url, typed | {"due_on": str(SOON)}).status_code == 303
    assert [(one.title, one.day) for one in tasks(clerk, "measures")] == [("掲示する", SOON)]
    measures.report_measure(incident.measures.get(), done_on=TODAY, **BY)
    with nothing_written():
        after_migrate("default")


def test_closing_asks_for_measures_where_there_are_none(office):
    incident = small_case()
    url = reverse("close_incident", args=[incident.pk])
    typed = boxes(office, url)
    with nothing_written():
        assert "measures" in office.post(url, typed).context["form"].errors
        assert "due_on" in office.post(url, typed | {"measures": TEXT}).context["form"].errors
    assert office.post(url, typed | {"measures": f"{TEXT}\n\n研修を行う。", "due_on": str(SOON)}).status_code == 303
    assert [(one.department, one.due_on) for one in incident.measures.all()] == [(incident.department, SOON)] * 2
    assert Incident.objects.get(pk=incident.pk).status == "closed"


def test_closing_takes_a_reason_for_no_measures_and_a_day_for_undated_ones(office):
    without, undated = small_case(), small_case()
    url = reverse("close_incident", args=[without.pk])
    assert office.post(url, boxes(office, url) | {"reason": "郵便局の誤配のため"}).status_code == 303
    assert "郵便局の誤配のため" in office.get(f"{without.get_absolute_url()}?tab=history").text
    measures.edit_measures(undated, values={"text": TEXT}, **BY)
    url = reverse("close_incident", args=[undated.pk])
    assert TEXT in office.post(url, boxes(office, url)).text
    assert "発生日以降" in office.post(url, boxes(office, url) | {"due_on": "R2.4.1"}).text
    assert office.post(url, boxes(office, url) | {"due_on": str(SOON)}).status_code == 303
    assert undated.measures.get().due_on == SOON


def test_a_measure_that_is_done_needs_no_deadline_at_the_closing(office):
    incident = small_case()
    measures.edit_measures(incident, values={"text": TEXT}, **BY)
    substitute = Measure(incident=incident, text="掲示する", is_substitute=True).save_as(SYSTEM, action="exempt_notice")
    url = reverse("close_incident", args=[incident.pk])
    done = boxes(office, url) | {"done_on": str(KNOWN)}
    assert list(office.post(url, done).context["form"].errors) == ["due_on"]  # of the substitute
    assert office.post(url, done | {"due_on": str(SOON)}).status_code == 303
    assert incident.measures.in_use().values_list("due_on", "done_on").get() == (None, KNOWN)
    assert list(incident.measures.promised().filter(due_on=SOON)) == [substitute]


def test_a_post_without_fields_does_not_close_an_incident_that_has_no_measure(office):
    refusal = office.post(reverse("close_incident", args=[small_case().pk]))
    assert list(refusal.context["form"].errors) == ["measures"]
    assert Incident.objects.get().status == "open"
