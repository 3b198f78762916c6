"""必要な手続を調べる: from a few answers to one proposal, and to the other registers' procedures."""

from datetime import date
from urllib.parse import urlencode

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.meetings import cancel_meeting
from nerima_core.common.fields import parse_date_input
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.assessments.models import WorkDepartment
from registry.file_register.models import FileActivity
from registry.records.contracts.services.partners import create_partner
from registry.records.models import LeadTime, Partner, Proposal
from registry.records.planning.deadlines import Deadlines
from registry.records.planning.procedures import PERSONS, Plan, further_procedures
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.assessments.factories import work
from tests.councils.factories import TermFactory, internal_meeting, meeting_of
from tests.file_register.factories import file_draft
from tests.organization.factories import person
from tests.records.factories import section
from tests.registry.factories import registered_activity, withdrawn_activity

pytestmark = pytest.mark.django_db
NEW = {"activity": "new", "activity_name": "納付案内に関する業務", "makes_file": "no", "uses_numbers": "no"}
START = {"title": "納付案内の委託"}


@pytest.fixture
def department(client):
    department = section("収納課")
    client.force_login(person(Role.CLERK, department))
    return department


def result(**answers):
    return f"{reverse('find_procedures')}?{urlencode(answers | {'answered': 1}, doseq=True)}"


def test_the_answers_make_one_proposal_with_what_the_registers_know(client, department):
    own = registered_activity(department=department, name="収納に関する業務")
    other = registered_activity(department=section("税務課"), name="課税に関する業務")
    create_partner(values={"name": "見本株式会社", "address": "見本町1"}, actor=SYSTEM)
    answers = {"activity": own.pk, "providing_activity": other.pk, "partner_name": "見本㈱"}
    url = result(**NEW | answers, kind=["out-of-purpose", "linkage", "outsourcing"])
    assert "外部委託記録票" in client.get(url).text
    assert not Proposal.objects.exists()
    first = client.post(url, START)
    outsourcing, linkage, use = Proposal.objects.get().records()
    assert first["Location"] == reverse("resume_proposal", args=[outsourcing.proposal_id])
    assert {one.activity for one in (outsourcing, linkage, use)} == {own.activity}
    assert (linkage.partner_name, linkage.partner_address) == ("見本株式会社", "見本町1")
    assert (outsourcing.partner, outsourcing.subject) == (Partner.objects.get(), START["title"])
    assert (use.providing_activity, use.providing_department) == (other.activity, other.department)


def test_a_business_and_a_partner_may_both_be_new(client, department):
    preset = client.get(reverse("find_procedures"), {"kind": "provision"})
    assert preset.context["kind"].code == "provision"
    url = result(**NEW, kind="provision", partner_name="見本協会")
    assert reverse("create_activity") in client.get(url).text
    client.post(url, START)
    (record,) = Proposal.objects.get().records()
    assert (record.activity, record.activity_name, record.partner_name) == (None, NEW["activity_name"], "見本協会")


def test_a_result_page_loaded_again_creates_no_second_proposal(client, department):
    url = result(**NEW, kind="linkage")
    for _ in range(2):
        page = client.get(url)
        answer = client.post(url, START)
    assert "同じ業務の下書きの案件があります" in page.text
    assert f"同じ名称の下書き「{Proposal.objects.get().title}」が既にあります" in answer.text


def test_the_other_procedures_open_with_the_business(client, department):
    own = registered_activity(department=department, name="収納に関する業務")
    needs = {"kind": "linkage", "makes_file": "yes", "uses_numbers": "yes", "persons": "1000"}
    registration = client.get(result(**NEW)).context["procedures"][0]
    assert client.get(registration.url).context["form"]["name"].value() == NEW["activity_name"]
    client.post(result(**NEW | needs | {"activity": own.pk}), START)
    further = client.get(Proposal.objects.get().get_absolute_url()).context["further"]
    for one, name in zip(further, ("activities", "activity"), strict=True):
        field = client.get(one.url).context["form"][name]
        assert field.field.clean(field.value()) in (own.activity, [own.activity])


def test_the_proposal_names_what_was_registered_for_it_since_and_nothing_that_only_resembles_it(client, department):
    def noted():
        further = client.get(Proposal.objects.get().get_absolute_url()).context["further"]
        return [[(entry.name, entry.state[:6]) for entry in one.entries] for one in further]

    name = NEW["activity_name"]
    older = file_draft(department)
    client.post(result(**NEW | {"makes_file": "yes", "uses_numbers": "yes"}, kind="linkage", persons="1000"), START)
    registered_activity(department=section("税務課"), name=name)
    registered_activity(department=department, name=f"{name}（夜間）")
    withdrawn_activity(department=department, name=name)
    assert noted() == [[], [], []]
    activity = registered_activity(department=department, name=name).activity
    FileActivity(version=older, activity=activity).save_as(SYSTEM, action="edit_personal_file")
    file_draft(department, activities=[activity], name="納付案内ファイル")
    assessed = work()
    assessed.activity = activity
    assessed.save_as(SYSTEM, action="edit_assessed_work")
    WorkDepartment(work=assessed, department=department, name="収納").save_as(SYSTEM, action="edit_assessed_work")
    assert noted() == [
        [(name, "登録済")],
        [("納付案内ファイル", "下書き")],
        [(assessed.name, "事務の登録済")],
    ]


def test_answers_that_lead_nowhere_are_refused_by_name_and_write_nothing(client, department):
    own = registered_activity(department=department).pk
    foreign = registered_activity(department=section("税務課")).pk
    for answers, words in [
        ({"activity": ""}, "業務を選択してください。"),
        ({"activity": foreign}, "選択肢の中から"),
        ({"activity_name": ""}, "新しい業務の名称を入力してください。"),
        ({"makes_file": ""}, "「はい」か「いいえ」"),
        ({"uses_numbers": "yes"}, "人数を入力するか、規模を選択してください。"),
        ({"kind": "provision", "partner_name": "未定"}, "「未定」にできません"),
        ({"kind": "out-of-purpose", "activity": own, "providing_activity": own}, "同じ業務の中での利用"),
        ({"connects": "no"}, "どちらかの回答を修正してください。"),
        ({"start": "R9.2.30"}, "という日はありません"),
        ({"kind": []}, "案件は作成しません"),
    ]:
        answer = client.post(result(**NEW | {"kind": "linkage"} | answers), START)
        assert (answer.status_code, words in answer.text) == (422, True), words
    assert not Proposal.objects.exists()


def test_a_file_and_an_assessment_are_needed_from_a_thousand_persons(department):
    def verdicts(persons, **answers):
        plan = Plan(department, [], None, "業務", persons=PERSONS[persons], **answers)
        return further_procedures(plan, timezone.localdate())[1:]

    both = {"makes_file": True, "uses_numbers": True}
    for persons, is_needed in {"0": False, "1000": True, "unknown": None}.items():
        assert [one.is_needed for one in verdicts(persons, **both)] == [is_needed, is_needed]
    assert [one.is_needed for one in verdicts("300000")] == [False, False]
    assert "全項目評価" in verdicts("300000", **both)[1].reason


def test_a_cloud_service_and_a_connection_call_for_their_sheets_which_get_the_start(client, department):
    unsure = client.get(result(**NEW, uses_cloud="unknown", connects="no"))
    assert [label for label, _ in unsure.context["open_sheets"]] == ["外部委託記録票"]
    assert "記録票は不要です" not in unsure.text
    url = result(**NEW, uses_cloud="yes", connects="yes", start="R29.4", partner_name="見本クラウド")
    assert "提出期限を計算できません" in client.get(url).text
    LeadTime(days=30, basis="見本の要綱").save_as(SYSTEM, action="edit_reference")
    assert "<strong>令和29年3月1日（金）</strong>" in client.get(url).text
    client.post(url, START)
    outsourcing, linkage = Proposal.objects.get().records()
    assert outsourcing.period_from.start == linkage.linked_on.start == date(2047, 4, 1)
    assert (outsourcing.media, linkage.partner_name) == ("クラウドサービス", "見本クラウド")


def test_the_day_to_submit_comes_from_the_lead_times_and_the_meetings_or_is_not_given():
    today = date(2026, 12, 1)

    def deadline(start="R9.4.1", kind=OUTSOURCING):
        found = Deadlines(today).of([kind], parse_date_input(start))
        return found.day, found.is_missed, "".join(found.reasons)

    assert deadline("")[:2] == deadline()[:2] == deadline("R8.12")[:2] == (None, False)
    assert deadline("R8.11")[:2] == (None, True)
    meeting_of(TermFactory(), date(2027, 2, 1), papers_due_on=date(2027, 1, 15))
    day, _, reasons = deadline()
    assert (day, "資料の提出期限は令和9年1月15日" in reasons) == (None, True)  # a council is only told

    for values in ({"days": 11}, {"days": 30, "kind": "linkage"}, {"days": 90, "valid_to": today}):
        LeadTime(basis="見本の要綱", **values).save_as(SYSTEM, action="edit_reference")
    assert (deadline()[0], deadline(kind=LINKAGE)[0]) == (date(2027, 3, 19), date(2027, 3, 2))  # 3/21 is a Sunday
    assert deadline("R8.12.4")[:2] == (date(2026, 11, 20), True)

    term = TermFactory(body=internal_meeting())
    assert "開始前の会議は登録されていません" in deadline()[2]
    meetings = [meeting_of(term, date(2027, month, 10), papers_due_on=date(2027, month, 1)) for month in (2, 3, 4)]
    assert deadline()[0] == date(2027, 3, 1)
    cancel_meeting(meetings[1], reason="議題がないため", actor=SYSTEM)
    assert deadline()[0] == date(2027, 2, 1)
