"""横展開のページ: the office asks and sees who has not answered; a department sees the question and its own answer."""

from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.step_helpers import tab_url
from incidents.models import Incident, Spread, SpreadAnswer
from incidents.spreading.addressees import Whom
from incidents.spreading.services.spread_answers import answer_spread
from incidents.spreading.services.spreading import close_spread
from nerima_core.history import bulk
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from tests.incidents.factories import IncidentKindFactory, known, spread
from tests.incidents.pages import as_released, boxes, signed_in
from tests.organization.factories import DepartmentFactory, DivisionFactory, person
from tests.wards import shared
from tests.web.test_exports import exported, shown
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


_department, department = shared(lambda: DepartmentFactory(name="税務課", parent=DivisionFactory(name="区民部")))
_case, incident = shared(known)
_office, office = shared(partial(signed_in, Role.OFFICE))


def url(name, *arguments):
    return reverse(name, args=arguments)


def text(client, address):
    answer = client.get(address)
    assert answer.status_code == 200
    return answer.content.decode()


def found(row, note="1件"):
    return answer_spread(row, reply="found", note=note, lock=row.lock, actor=SYSTEM, on=timezone.localdate())


def test_the_office_asks_from_the_cases_page_and_two_clicks_make_one_inquiry(department, office, incident):
    assert url("open_spread", incident.pk) in text(office, incident.get_absolute_url())
    given = boxes(office, url("open_spread", incident.pk))
    given |= {"all_departments": "on", "all_partners": "", "units": [], "names": "第一小学校\r\n\r\n第一小学校"}
    given |= office.tokens_for(url("open_spread", incident.pk))
    answers = [office.post(url("open_spread", incident.pk), given) for _click in range(2)]
    made = Spread.objects.get()
    assert [answer.headers["Location"] for answer in answers] == [made.get_absolute_url()] * 2
    assert made.answers.filter(name="第一小学校").count() == 1
    assert made.answers.filter(department=department).count() == 1
    assert f"未回答 {made.answers.count()}" in text(office, tab_url(incident, "spreads"))


def test_what_cannot_go_out_is_told_and_what_was_typed_stays(office, incident):
    given = boxes(office, url("open_spread", incident.pk)) | {"all_departments": "", "all_partners": "", "units": []}
    given |= {"title": "わたしの件名", "names": "第一小学校"}
    cases = [
        ({"text": ""}, "本文を入力してください"),
        ({"title": ""}, "件名を入力してください"),
        ({"due_on": "R3.1.1"}, "本日以降の日にしてください"),
        ({"due_on": ""}, "回答期限を入力してください"),
        ({"names": ""}, "照会先がありません"),
        ({"names": "あ" * 201}, "200文字以内"),
        ({"units": ["999999"]}, "選択肢の中から"),
        ({"text": "<b>見て</b>"}, "HTMLのタグ"),
    ]
    for changed, words in cases:
        with rolled_back(changed):
            answer = office.post(url("open_spread", incident.pk), given | changed)
            page = answer.content.decode()
            assert (answer.status_code, words in page) == (422, True)
            assert "わたしの件名" in page or changed.get("title") == ""
            assert not Spread.objects.exists()


def test_a_department_answers_on_its_own_page_which_shows_nothing_of_the_case(department):
    incident = known(title="児童名簿の誤送信", summary="名簿を送信")
    row = spread(incident).answers.get(department=department)
    clerk = signed_in(Role.CLERK, department)
    address = row.get_absolute_url()
    pages = [text(clerk, one) for one in (address, url("answer_spread", row.pk), url("spread_answer_list"))]
    assert [("児童名簿" in page, incident.get_absolute_url() in page) for page in pages] == [(False, False)] * 3
    assert "同様の事態がないかを確認してください。" in pages[0]
    assert clerk.get(incident.get_absolute_url()).status_code == 404
    assert clerk.get(row.spread.get_absolute_url()).status_code == 403
    given = boxes(clerk, url("answer_spread", row.pk))
    refused = clerk.post(url("answer_spread", row.pk), given | {"reply": "found", "note": ""})
    assert (refused.status_code, "確認内容を入力してください" in refused.content.decode()) == (422, True)
    assert clerk.post(url("answer_spread", row.pk), given | {"reply": ""}).status_code == 422
    saved = clerk.post(url("answer_spread", row.pk), given | {"reply": "none"})
    assert saved.headers["Location"] == address
    assert "回答を修正" in text(clerk, address)


def test_found_leads_to_the_report_of_the_case_and_the_answer_is_tied_to_it(department, office, incident):
    row = found(spread(incident).answers.get(department=department))
    clerk = signed_in(Role.CLERK, department)
    address = url("report_found", row.pk)
    assert address in text(clerk, row.get_absolute_url())
    facts = {
        "title": "同様の誤送付",
        "kind": IncidentKindFactory().pk,
        "occurred_on": "R6.5.10",
        "noticed_on": "R6.5.10",
        "actor": "ward",
        "summary": "別人に送付",
    }
    given = boxes(clerk, address) | facts | {"department": department.pk, "persons": "1", "persons_certainty": "exact"}
    saved = clerk.post(address, given)
    incident = Incident.objects.latest("pk")
    assert saved.headers["Location"] == incident.get_absolute_url()
    page = text(clerk, row.get_absolute_url())
    assert (incident.get_absolute_url() in page, address in page) == (True, False)
    assert incident.get_absolute_url() in text(office, row.spread.get_absolute_url())


def test_whoever_answers_second_sees_what_the_first_saved(department, incident):
    row = spread(incident).answers.get(department=department)
    clerk, head = signed_in(Role.CLERK, department), signed_in(Role.HEAD, department)
    address = url("answer_spread", row.pk)
    first, second = boxes(clerk, address), boxes(head, address)
    clerk.post(address, first | {"reply": "none", "note": "台帳を見た"})
    refused = head.post(address, second | {"reply": "found", "note": "1件あった"})
    page = refused.content.decode()
    assert (refused.status_code, "台帳を見た" in page, "1件あった" in page) == (422, True, True)
    assert SpreadAnswer.objects.get(pk=row.pk).reply == "none"


def test_the_office_enters_a_schools_answer_and_closes_and_opens_again(office, incident):
    made = spread(incident, whom=Whom(names=["第一小学校"]))
    row = made.answers.get()
    address = url("enter_spread_answer", row.pk)
    given = boxes(office, address)
    assert office.post(address, given | {"reply": "none", "answered_on": "R1.5.1"}).status_code == 422
    saved = office.post(address, given | {"reply": "none", "answered_on": ""})
    assert saved.headers["Location"] == made.get_absolute_url()
    steps = {name: url(f"{name}_spread", made.incident_id, made.pk) for name in ("remind", "close", "reopen")}
    told = office.post(steps["remind"])
    assert (told.status_code, "督促する課がありません" in told.content.decode()) == (422, True)
    assert office.post(steps["close"]).status_code == 303
    assert office.get(address).status_code == 409
    assert office.post(steps["reopen"], {"due_on": "R1.5.1", "reason": "追加のため"}).status_code == 422
    today = timezone.localdate()
    assert office.post(steps["reopen"], {"due_on": f"{today:%Y-%m-%d}", "reason": "追加のため"}).status_code == 303
    moved = url("move_spread_due", made.incident_id, made.pk)
    assert office.post(moved, {"due_on": f"{today:%Y-%m-%d}", "reason": ""}).status_code == 422


def test_the_answers_stand_open_first_with_their_counts_and_are_narrowed_and_exported(department, incident):
    other = DepartmentFactory(name="納税課", parent=department.parent)
    made = spread(incident, whom=Whom(units={department.parent_id}, names=["第一小学校"]))
    found(made.answers.get(department=other))
    none = made.answers.get(department=department)
    answer_spread(none, reply="none", note="", lock=0, actor=SYSTEM, on=timezone.localdate())
    for role in (Role.OFFICE, Role.AUDITOR):
        page = signed_in(role).get(made.get_absolute_url())
        assert [row.name for row in page.context["rows"]] == ["第一小学校", "区民部 納税課", "区民部 税務課"]
        inquiry = page.context["spread"]
        assert (inquiry.none_count, inquiry.found_count, inquiry.open_count) == (1, 1, 1)
    office = Visitor(person(Role.OFFICE))
    for query, rows in (("", 3), ("?reply=open", 1), ("?reply=found", 1), ("?reply=none", 1), ("?reply=x", 3)):
        table = shown(office, made.get_absolute_url() + query)
        assert len(table) == rows + 1
        assert exported(office, made.get_absolute_url() + query, "csv-utf8") == as_released(table)


def test_a_list_asks_the_same_for_many_as_for_few_and_is_paged(department, incident):
    clerk, office = Visitor(person(Role.CLERK, department)), Visitor(person(Role.OFFICE))
    DepartmentFactory(name="アカウントのない課", parent=department.parent)  # whose answer is the office's task
    made = spread(incident)
    seen = [(clerk, url("spread_answer_list")), (office, url("spread_list")), (office, made.get_absolute_url())]
    seen += [(who, f"{address}?export=csv-utf8") for who, address in seen]
    seen += [(office, tab_url(incident, "spreads")), (office, url("home")), (clerk, url("home"))]
    few = [statements(lambda who=who, address=address: who.get(address)) for who, address in seen]
    for number in range(3):
        DepartmentFactory(name=f"第{number}課", parent=department.parent)
    for _spread in range(3):
        spread(incident)
    for row in made.answers.filter(department=department):
        found(row)
    schools = [SpreadAnswer(spread=made, name=f"第{number}小学校", position=number) for number in range(60)]
    bulk.create_all_as(schools, SYSTEM, action="open_spread")
    assert [statements(lambda who=who, address=address: who.get(address)) for who, address in seen] == few
    assert max(few[:6]) <= 8
    with rows_a_page(10):
        page = office.get(f"{made.get_absolute_url()}?page=2").context["list"]["pager"]
    assert len(page.rows) == 10
    table = shown(clerk, url("spread_answer_list"))
    assert exported(clerk, url("spread_answer_list"), "csv-utf8") == as_released(table)
    listed = shown(office, url("spread_list"))
    assert exported(office, url("spread_list"), "csv-utf8") == as_released(listed)
    assert len(listed) == 5


def test_the_list_of_a_department_holds_what_waits_first(department, incident):
    first, second = (spread(incident, title=title).answers.get(department=department) for title in ("一つめ", "二つめ"))
    found(second)
    rows = signed_in(Role.HEAD, department).get(url("spread_answer_list")).context["rows"]
    assert rows == [first, second]
    close_spread(first.spread, actor=SYSTEM, on=timezone.localdate())
    assert "未回答のまま締切" in text(signed_in(Role.HEAD, department), url("spread_answer_list"))


def test_others_see_neither_the_inquiry_nor_an_answer(department, incident):
    row = spread(incident).answers.get(department=department)
    for role in (Role.SECRETARIAT, Role.ADMIN):  # the IT section answers for its own 課
        with rolled_back(role):
            client = signed_in(role, None if role == Role.IT else department)  # its own 課's it answers
            addresses = [row.get_absolute_url(), row.spread.get_absolute_url()]
            assert {client.get(address).status_code for address in addresses} <= {403, 404}
            assert client.get(url("open_spread", row.spread.incident_id)).status_code in {403, 404}


def test_the_cases_own_department_does_not_see_whom_the_office_asked(department, incident):
    made = spread(incident)
    clerk = signed_in(Role.CLERK, incident.department)
    assert made.title not in text(clerk, tab_url(incident, "spreads"))


def test_an_address_with_another_case_leads_nowhere(office, incident):
    made, other = spread(incident, whom=Whom(names=["第一小学校"])), known()
    assert office.get(url("view_spread", other.pk, made.pk)).status_code == 404
