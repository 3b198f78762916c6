"""Each audience is compared with what it was last told. A difference ends with a further paper or a reason."""

from datetime import timedelta

import pytest
from django.urls import reverse

from incidents import occurrence
from incidents.cases.services.reporting import close_incident
from incidents.duties.standing import duties_of
from incidents.follow_up_notices.updates import updates_of
from incidents.models import Incident, JointIncident, Statement, StatementKind
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from tests.dispatches.desk import dispatch_of
from tests.home.dashboards import tasks
from tests.incidents.factories import answered, confirmed, edited, known, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_published_state import public, published
from tests.incidents.test_statements import complete, drafted, issued, page, texts
from tests.incidents.test_steps import CLEAR, listed, press
from tests.organization.factories import person
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

LETTER = StatementKind.NOTICE
RELEASE = StatementKind.PRESS_RELEASE
FINAL = StatementKind.FINAL
FACTS = {"cause": "確認不足"}
_rows, people = shared(_people)


def told_to_all(figures="140名分", **values):
    incident = leak(figures, **FACTS | values)
    confirmed(incident)
    for kind, law in ((FINAL, "act"), (LETTER, ""), (RELEASE, "")):
        sent(incident, kind, TODAY, law)
    return incident


def change(incident, figures="140名分", **values):
    return edited(Incident.objects.get(pk=incident.pk), figures, reason="判明したため", **values)


def retold(incident, figures="140名分", **values):
    """Change the facts and confirm the account in their words. Everybody is to be told again."""
    incident = change(incident, figures, **values)
    confirmed(incident)
    return incident


def owed():
    """Return the keys of the audiences that the home's tasks list."""
    found = tasks(person(Role.OFFICE), "incident_updates")
    updates = [update for case in Incident.objects.all() for update in updates_of(case, duties_of(case, TODAY))]
    updates = [update for update in updates if update.is_task]
    assert bool(found) == bool(updates)
    is_held = any(update.key == "account" for update in updates)  # the others then wait for it
    assert is_held or all(sum(update.title in task.detail for task in found) == 1 for update in updates)
    return [update.key for update in updates]


def submit(client, route, incident, status=303, **typed):
    url = reverse(route, args=[incident.pk])
    response = client.post(url, boxes(client, url) | typed)
    assert response.status_code == status, response.context and response.context["form"].errors
    return response


def record_call(office, incident, **typed):
    call = {"audience": "persons", "told_on": str(TODAY), "means": "phone", "persons": 20, "reach": "owed"}
    submit(office, "edit_tellings", incident, **call | typed)


def send_next(office, incident, label):
    press(office, incident, label)
    paper = complete(Statement.objects.latest("pk"))
    url = page("issue_statement", paper)
    left = {"issuing": "left", "sent_on": TODAY, "means": "mail", "posts": "False"}
    assert office.post(url, boxes(office, url) | left).status_code == 303
    return paper


def test_items_that_the_department_finds_later_are_judged_and_told_to_everybody_once(people):
    office = people[0]
    officer = person(Role.OFFICE)
    incident = leak("140名分", leakage="yes", **FACTS)
    incident.store_as(SYSTEM, action="publish_incident", publication="at_once", published_on=str(TODAY))
    confirmed(incident)
    for kind, law in ((StatementKind.PROMPT, "act"), (LETTER, ""), (RELEASE, "")):
        sent(incident, kind, TODAY, law)
    clerk = signed_in(Role.CLERK, incident.department)
    assert "新しい事実を報告" in clerk.get(incident.get_absolute_url()).text
    submit(clerk, "send_new_facts", incident, found_on=str(TODAY), text="所得と口座番号も載っていた。")
    assert "追加の報告" in Notice.objects.filter(user=officer).latest("pk").text
    assert "追加の報告の確認" in office.get(incident.get_absolute_url()).text
    (task,) = tasks(officer, "new_facts")
    assert "所得と口座番号も" in office.get(task.step_url).text
    submit(
        office,
        "edit_incident",
        incident,
        data_items="氏名、住所、所得、口座番号",
        item_change="added",
        payment_means="account",
    )
    submit(office, "review_new_facts", incident)
    assert tasks(officer, "new_facts") == []
    assert owed() == ["account"]
    notice, duty, _final = tasks(officer, "incident_clocks")
    assert "再判定" in duty.detail
    assert "本人への通知" in notice.detail
    assert boxes(office, duty.step_url)["risks_property"] == ""
    submit(office, "answer_duties", incident, **{"reply_rule43-1": "no", "reply_rule43-2": "yes"})
    confirmed(incident)
    assert owed() == ["press"]

    letter = send_next(office, incident, "通知文を作成")
    assert "預貯金口座" in texts(letter)["advice"]
    release = send_next(office, incident, "プレスリリースを作成")
    final = send_next(office, incident, "確報を作成")
    for paper in (letter, release, final):
        printed = office.get(page("view_statement", paper)).context["fragment"]
        assert "続報" in printed
    assert "・個人情報の項目：氏名、住所、所得、口座番号" in texts(final)["changes"]
    assert texts(final)["person_response"].endswith("通知済み140名")
    assert "その他参考となる事項" not in office.get(page("view_statement", letter)).context["fragment"]
    assert letter.title.endswith("（続報）")
    assert owed() == []
    assert "本人への再通知" not in listed(office, incident)


def test_a_visit_and_then_the_cause_leave_nothing_owed(people):
    office = people[0]
    incident = answered(known(str(TODAY), figures="1名分", data_items="氏名、住所、生年月日、負担割合", **CLEAR), TODAY)
    record_call(office, incident, means="visit", persons=1)
    incident = change(incident, "1名分", cause="封入時の確認不足", recovery="all")
    assert owed() == []
    assert "本人への再通知" not in listed(office, incident)
    close_incident(incident, on=TODAY, actor=SYSTEM)
    assert owed() == []
    assert tasks(person(Role.OFFICE), "incident_clocks") == []


def test_a_call_that_is_the_required_notice_is_owed_again_for_an_added_item(people):
    incident = leak("20名分", "rule43_1", has_special_care=True, cause="置き忘れ")
    record_call(people[0], incident)
    stolen = change(incident, "20名分", cause="盗難", is_wrongful=True)
    assert not duties_of(stolen, TODAY).notice.is_open
    assert duties_of(change(incident, "20名分", data_items="氏名、病名"), TODAY).notice.groups.owed == 20


def test_calls_to_all_its_readers_settle_an_outdated_letter(people):
    incident = leak("20名分", "rule43_1", has_special_care=True, cause="置き忘れ")
    confirmed(incident)
    sent(incident, LETTER, TODAY)
    record_call(people[0], incident, reach="told")
    retold(incident, "20名分", cause="盗難")
    assert "（原因）" in listed(people[0], incident)["本人への再通知"].note
    record_call(people[0], incident, persons=12, reach="told")
    assert owed() == ["persons"]
    record_call(people[0], incident, persons=8, reach="told")
    assert owed() == []


@pytest.mark.parametrize(
    ("items", "answer", "is_owed"),
    [
        ("氏名、口座番号と暗証番号", "added", True),
        ("名前、預金の番号", "reworded", False),
    ],
)
def test_the_answer_says_whether_an_item_was_added(people, items, answer, is_owed):
    incident = leak("140名分", data_items="氏名、口座番号", **FACTS)
    for kind, law in ((FINAL, "act"), (LETTER, "")):
        sent(incident, kind, TODAY, law)
    duties = duties_of(change(incident, data_items=items, item_change=answer), TODAY)
    assert duties.notice.groups.owed == (140 if is_owed else 0)
    assert [follow_up.words for follow_up in duties.follow_ups] == (["追加された項目"] if is_owed else [])
    assert bool(duties.undecided) is is_owed


def test_each_change_is_owed_to_those_who_read_it(people):
    incident = told_to_all(recovery="part", cause_certainty="presumed", recipient="other_person")
    everybody = ["act", "persons", "press"]
    for values, audiences in (
        ({"cause": "設定の誤り"}, everybody),
        ({"occurred_on": occurrence.parse("令和6年5月～令和6年7月")}, everybody),
        ({"department_knew_on": occurrence.parse(str(TODAY - timedelta(days=3)))}, everybody),
        ({"recovery": "none"}, everybody),
        ({"data_items": "氏名", "item_change": "removed"}, ["persons", "press"]),  # the 続報 is among the duties
        ({"figures": "130名分"}, ["press"]),
        ({"recipient": "unspecified"}, ["act"]),
        ({"is_wrongful": True, "finder": "職員"}, []),
        ({"recovery": "all"}, ["persons", "press"]),  # the Commission is not owed the progress
    ):
        with rolled_back(values):
            retold(incident, **values)
            assert owed() == audiences


def test_a_reason_ends_one_task_until_that_audience_would_read_something_else_again(people):
    office = people[0]
    incident = retold(told_to_all(), cause="設定の誤り")
    submit(office, "waive_update", incident, 422, audience="press")
    submit(office, "waive_update", incident, 422, audience="public", reason="軽微なため")
    submit(office, "waive_update", incident, audience="press", reason="軽微なため")
    assert owed() == ["act", "persons"]
    assert "軽微なため" in listed(office, incident)["プレスリリースの訂正・続報"].note
    change(incident, "130名分")
    submit(office, "waive_update", incident, 422, audience="account", reason="軽微なため")
    confirmed(incident)
    assert "press" in owed()


def test_a_reason_ends_a_further_report_on_figures(people):
    incident = change(told_to_all(), "139名分")
    assert duties_of(incident, TODAY).follow_ups
    submit(people[0], "waive_update", incident, audience="act", reason="委員会から不要と連絡があったため")
    assert not duties_of(Incident.objects.get(), TODAY).follow_ups
    assert duties_of(change(incident, "138名分"), TODAY).follow_ups


def test_a_reason_leaves_the_public_page_as_it_is(people, client):
    incident = published()
    before = public(client, incident)
    retold(incident, "120名分", cause="確認の不足")
    submit(people[0], "waive_update", incident, audience="public", reason="表記のみのため")
    assert owed() == []
    assert public(client, incident) == before
    history = people[0].get(incident.get_absolute_url(), {"tab": "history"}).text
    assert "表記のみのため" in history
    assert "{&#x27;" not in history


def test_the_tasks_outlive_the_closing_but_not_that_of_an_earlier_release(people):
    incident = retold(told_to_all(), cause="設定の誤り")
    with rolled_back():
        close_incident(incident, on=TODAY, actor=SYSTEM)
        assert owed() == ["act", "persons", "press"]
    incident.store_as(SYSTEM, action="close_incident", status="closed", closed_under="act,mynumber", ended_on=TODAY)
    assert owed() == []
    assert "本人への再通知" not in listed(people[0], incident)


def test_a_letter_to_added_persons_is_no_sequel_and_tells_the_others_nothing(people):
    incident = change(told_to_all(), "150名分")
    letter = drafted(incident, LETTER, day=TODAY)
    assert "続報" not in f"{letter.title}{texts(letter)}"
    record_call(people[0], retold(incident, "150名分", cause="盗難"), persons=10)
    assert "persons" in owed()


def test_a_joint_release_tells_of_each_of_its_incidents(people):
    other = leak(**FACTS)
    release = drafted(leak(**FACTS), RELEASE, day=TODAY)
    JointIncident(statement=release, incident=other, account_version=confirmed(other)).save_as(
        SYSTEM, action="draft_statement"
    )
    issued(complete(release), TODAY, facts_checked=True)
    retold(other)
    assert owed() == ["press"]


def test_a_correction_has_the_new_facts_and_ends_the_task(people):
    release = issued(complete(drafted(leak(**FACTS), RELEASE, day=TODAY)), TODAY)
    retold(release.incident)
    correction = issued(correct_dispatch(dispatch_of(release), on=TODAY, actor=SYSTEM), TODAY, facts_checked=True)
    assert texts(correction)["persons"] == "140名分"
    assert owed() == []


def test_a_line_that_the_department_adds_is_not_confirmed_unseen(people):
    office = people[0]
    incident = leak()
    url = reverse("review_new_facts", args=[incident.pk])
    shown = boxes(office, url)
    submit(office, "edit_timeline", incident, lines=f"{TODAY} 聞き取り", do="save")
    assert tasks(person(Role.OFFICE), "new_facts") == []
    submit(signed_in(Role.CLERK, incident.department), "edit_timeline", incident, lines=f"{TODAY} 盗難", do="save")
    assert office.post(url, shown).status_code == 409
    assert len(tasks(person(Role.OFFICE), "new_facts")) == 1
