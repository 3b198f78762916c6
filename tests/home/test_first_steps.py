"""初期設定: eight questions start a municipality, and what they leave open is a step on the home."""

from datetime import date

import pytest
from django.urls import reverse
from lxml import html

from disclosures.models import Ground, TermPolicy
from incidents.models import CauseCode, IncidentKind
from nerima_core.dispatches.models import ApprovalPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Department, DepartmentKind, Role, Ward
from nerima_core.printing.models import SheetLayout
from nerima_privacy.home.starting import enter_choices
from nerima_privacy.operations.backups import archives
from nerima_privacy.public.models import PublicPolicy
from tests.audits.factories import planned
from tests.home.dashboards import listed
from tests.incidents.factories import IncidentKindFactory, reported
from tests.organization.factories import OrganFactory, person
from tests.records.factories import section
from tests.registry.factories import activity_draft, registered_activity

pytestmark = pytest.mark.django_db
TOWN = {
    "name": "見本町", "kind": "町", "office": "総務課", "officers": "one", "approval": "recorded",
    "duties": ["requests"], "council": "none", "term": "unknown",
}  # fmt: skip


@pytest.fixture
def answer(client):
    client.force_login(person(Role.ADMIN, OrganFactory(kind=DepartmentKind.ORGAN, name="区長")))
    return lambda **changed: client.post(reverse("answer_first_questions"), TOWN | changed)


@pytest.mark.parametrize("role", [role for role in Role if role not in (Role.ADMIN, Role.SYSTEM)])
def test_only_the_administrator_answers(client, role):
    client.force_login(person(role))
    assert client.post(reverse("answer_first_questions"), TOWN).status_code == 403


def unconfirmed(client):
    return [setting.title for setting in client.get(reverse("first_steps")).context["settings"]]


def open_steps(client):
    outset = client.get(reverse("home")).context["outset"]
    return outset and [step.title for step in outset.steps if not step.is_done]


def test_a_new_ward_has_four_steps_which_the_facts_settle_and_nothing_is_red(client, answer, settings, tmp_path):
    settings.WATCH_OPERATION, settings.LAST_BACKUP = True, tmp_path / "last-backup"
    answer(duties=["activities"])
    home = client.get(reverse("home"))
    steps = ["組織と利用者を取り込む", "台帳を取り込む", "設定を確認する（2件）", "バックアップを始める"]
    assert open_steps(client) == steps
    noise = ("一度も実施", "bin/backup", "今後は表示しない")
    assert [words for words in noise if words in home.text] == []
    assert home.context["buttons"] == []
    assert "open_settings" not in listed(home)
    page = html.fromstring(home.text)
    assert [button.text for button in page.find_class("btn-p")] == ["組織を取り込む"]
    links = page.find_class("outset")[0].xpath(".//a/@href")
    assert {client.get(url).status_code for url in links} == {200}
    assert "bin/backup" in client.get(reverse("system_state")).text

    department = section("住民課")
    activity_draft(department)
    assert open_steps(client) == steps[1:]
    assert "2課、" in client.get(reverse("home")).text
    archives.note_made()
    registered_activity(department)
    assert open_steps(client) == [steps[2]]
    Ward.objects.get().store_as(SYSTEM, action="edit_organization", address="見本町1番地", telephone="000-0000")
    PublicPolicy(basis="見本の要綱").store_as(SYSTEM, action="edit_reference")
    assert open_steps(client) is None
    assert "今後は表示しない" in client.get(reverse("home")).text


def test_a_step_of_others_or_of_a_module_that_is_off_is_left_out(client, answer):
    answer()
    assert open_steps(client) == ["組織と利用者を取り込む", "設定を確認する（3件）"]
    office = Department.objects.get(name="総務課")
    for role, steps in ((Role.OFFICE, ["設定を確認する（2件）"]), (Role.CLERK, None)):
        client.force_login(person(role, office))
        assert open_steps(client) == steps


@pytest.mark.both_engines
def test_the_answers_are_set_once(client, answer):
    assert client.get(reverse("home")).context["first_steps"]
    assert answer(term="shorter", days="１５").status_code == 303
    assert "初期設定は完了しています" in answer(name="別の町").text
    ward = Ward.objects.get()
    assert (ward.name, ward.has_one_officer, ApprovalPolicy.objects.get().mode) == ("見本町", True, "recorded")
    assert ward.head_approves_filings
    assert {"council", "audits", "requests"} - set(ward.modules_off.split()) == {"requests"}
    office = Assignment.objects.get(role=Role.OFFICE).department
    assert (office.name, office.parent.name) == ("総務課", "町長")
    assert set(TermPolicy.objects.values_list("kind", "days", "is_confirmed")) == {
        ("disclosure", 15, True), ("correction", 30, False), ("suspension", 30, False),
    }  # fmt: skip
    assert not client.get(reverse("home")).context["first_steps"]


def test_an_unanswered_legal_choice_counts_by_the_act_and_is_listed_until_it_is_confirmed(client, answer):
    answer()
    assert TermPolicy.objects.at_statutory_maximum().count() == 3
    assert unconfirmed(client) == ["開示等請求の期限", "手数料と写しの費用", "所在地と電話番号"]
    Ward.objects.get().store_as(SYSTEM, action="edit_organization", address="見本町1番地", telephone="000-0000")
    fees = {"request_fee": 0, "sheet_cost": 10, "payment": "窓口", "position": 1, "lock": 0}
    assert client.post(reverse("create_master", args=["fee-schedules"]), fees).status_code == 303
    assert unconfirmed(client) == ["開示等請求の期限"]


def test_only_the_head_of_the_office_settles_the_task_to_register_one(client, answer):
    answer(approval="in_application")
    for department, is_open in ((section("住民課"), True), (Department.objects.get(name="総務課"), False)):
        person(Role.HEAD, department)
        assert ("決裁する課長" in unconfirmed(client)) == is_open


def test_a_large_office_is_told_whom_to_register_and_each_open_setting_has_its_page(client, answer):
    duties = ["files", "requests", "incidents", "activities", "audits"]
    answer(officers="many", approval="in_application", duties=duties, council="meetings")
    assert not Assignment.objects.filter(role=Role.OFFICE).exists()
    assert unconfirmed(client)[:3] == ["担当者", "決裁する課長", "監査の担当者"]
    settings = client.get(reverse("first_steps")).context["settings"]
    assert [client.get(one.url).status_code for one in settings] == [200] * 11


@pytest.mark.parametrize(
    ("changed", "words"),
    [
        ({"kind": "市"}, "名称の末尾が、種類（市）と異なります"),
        ({"term": "shorter", "days": "30"}, "1～29の数字"),
        ({"term": "shorter"}, "1～29の数字"),
        ({"days": "15"}, "「条例で短縮」を選択"),
        ({"duties": ["records"]}, "「業務登録」が必要です"),
        ({"preview": "1"}, "「町長」「町民」"),
    ],
)
def test_a_refusal_or_a_preview_keeps_what_was_typed_and_saves_nothing(answer, changed, words):
    page = answer(**changed).text
    assert words in page
    assert 'value="総務課"' in page
    assert (Ward.objects.count(), Department.objects.get().name) == (0, "区長")


def test_a_municipality_that_was_set_up_without_the_questions_is_not_asked_and_has_no_new_task(client, answer):
    enter_choices(person(Role.OFFICE))
    assert "form" not in client.get(reverse("first_steps")).context
    assert (answer().status_code, open_steps(client)) == (422, None)


@pytest.mark.parametrize("work", [registered_activity, planned, lambda department: reported(department=department)])
def test_a_municipality_whose_officer_has_work_is_not_asked_though_it_has_no_terms(client, answer, work):
    office = section("総務課")
    person(Role.OFFICE, office)
    assert "form" in client.get(reverse("first_steps")).context
    work(office)
    assert not TermPolicy.objects.exists()
    assert "form" not in client.get(reverse("first_steps")).context
    assert "初期設定は完了しています" in answer().text


@pytest.mark.both_engines
def test_one_button_gives_the_forms_their_choices_once_and_leaves_the_wards_own(client):
    officer, own = person(Role.OFFICE), IncidentKindFactory()
    client.force_login(officer)
    for _click in range(2):
        assert client.post(reverse("starting_choices")).status_code == 303
    assert set(TermPolicy.objects.values_list("days", "extension_days", "valid_from")) == {(30, 30, date(2023, 4, 1))}
    assert list(IncidentKind.objects.all()) == [own]
    assert Ground.objects.filter(code="78-1-2").count() == 1
    assert CauseCode.objects.first().source_note.startswith("見本")
    assert "個人番号カード" in client.get(reverse("receive_request")).text


def test_a_database_that_was_only_migrated_gets_the_standard_forms(answer):
    answer()
    assert "町が講じる" in str(SheetLayout.objects.as_of(date(2026, 4, 1)).get(code="paper-linkage").wording)


def test_the_head_is_registered_for_the_office_and_the_way_leads_back(client, answer):
    answer(approval="in_application", council="meetings")
    setting = client.get(reverse("first_steps")).context["settings"][0]
    saved = client.post(setting.url, {"username": "kacho", "name": "総務一郎", "is_active": "on", "lock": 0})
    page = client.get(saved["Location"])
    form = page.context["form"]
    assert (form["role"].value(), form["department"].value()) == (Role.HEAD, Department.objects.get(name="総務課").pk)
    assert page.context["view"].get_back_url() == reverse("first_steps")
    client.force_login(person(Role.SECRETARIAT))
    (step,) = client.get(reverse("home")).context["outset"].steps
    assert (step.note, step.button.url) == ("審議会の定めが未確認です。", reverse("create_body"))
