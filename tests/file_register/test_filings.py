"""A 業務 and its files take each step as one."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role, User
from nerima_core.organization.paper_approvals import SKIPPED, PaperApproval, PaperApprovalMissing
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.services import choose_modules
from registry.activities import links
from registry.activities import services as activities
from registry.activities.numbering import next_number
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.drafting import create_personal_file
from registry.file_register.services.steps import register_personal_file, request_file_abolition, revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_day, undo_registration
from registry.filing.procedure.withdrawals import undo_withdrawal
from tests.dispatches.desk import browser
from tests.file_register.factories import VALUES, counted, published, registered_file, submitted_file
from tests.home.dashboards import groups, tasks
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import choose_one_officer
from tests.organization.test_one_officer import typed_into
from tests.registry.custom_fields.factories import served
from tests.registry.factories import activity_draft, registered_activity
from tests.writes import refused

pytestmark = pytest.mark.django_db
REASON = {"reason": "見本の理由"}


def file_with(activity, **values):
    given = {"values": VALUES | values, "activities": [activity.activity], "actor": SYSTEM}
    return counted(create_personal_file(department=activity.department, **given), "12,000人")


@pytest.fixture
def w(department, layouts):
    choose_one_officer(has_one_officer=False, head_approves_filings=True)
    activity = activity_draft(department)
    staff = {"clerk": person(Role.CLERK, department), "head": person(Role.HEAD, department)}
    return SimpleNamespace(activity=activity, file=file_with(activity), office=person(Role.OFFICE), **staff)


def states(*versions):
    return [type(one).objects.get(pk=one.pk).status for one in versions]


def waiting(user):
    return [
        group.code
        for group in groups(user)
        if "activit" in group.code or "file" in group.code or "to_reg" in group.code
    ]


def has_files(activity, day):
    return links.boxes([activity.activity_id], day)[activity.activity_id]["files"]


def to_the_office(w):
    transitions.approve(transitions.hand_on(w.file, actor=w.clerk), actor=w.head)


def test_goes_from_the_clerk_through_the_head_to_the_public_register_as_one_task_each(w):
    registered_activity(w.activity.department, name="他の業務", number_as_printed="1309-14")
    assert waiting(w.clerk) == ["activity_drafts"]
    browser(w.clerk).post(reverse("submit_activity", args=[w.activity.pk]))
    assert (states(w.activity, w.file), waiting(w.office)) == (["awaiting_head"] * 2, [])
    with refused(NotPermitted):
        transitions.approve(w.file, actor=w.clerk)
    assert waiting(w.head) == ["activities_to_approve"]
    head, url = browser(w.head), tasks(w.head, "activities_to_approve")[0].step_url
    assert w.file.name in head.get(url).text
    head.post(url, typed_into(head, url))
    assert waiting(w.office) == ["to_register"]
    office, url = browser(w.office), tasks(w.office, "to_register")[0].step_url
    answer = office.post(url, typed_into(office, url))
    assert answer["Location"] == reverse("view_personalfile", args=[w.file.file_id])
    w.activity.activity.refresh_from_db()
    today = timezone.localdate()
    assert (w.activity.activity.number, has_files(w.activity, today)) == ("1309-15", True)
    assert (w.file.file.public_entries.get().published_on, waiting(w.office)) == (today, [])


def test_a_heads_own_filing_and_one_without_the_choice_go_straight_to_the_office(w):
    assert states(transitions.hand_on(w.activity, actor=w.head), w.file) == ["submitted"] * 2
    choose_one_officer(has_one_officer=False, head_approves_filings=False)
    assert transitions.hand_on(activity_draft(w.activity.department), actor=w.clerk).status == "submitted"


def test_an_incomplete_file_holds_all_back_and_is_named(w):
    file_with(w.activity, name="未完成", scope="")
    with refused(DomainError, match="個人情報ファイル「未完成」の記録範囲"):
        transitions.hand_on(w.activity, actor=w.clerk)


def test_is_returned_withdrawn_and_revived_as_one_but_a_draft_file_is_dropped_alone(w):
    dropped = transitions.withdraw(file_with(w.activity), actor=w.clerk, **REASON)
    transitions.hand_on(w.activity, actor=w.clerk)
    transitions.send_back(w.file, actor=w.head, **REASON)
    assert states(w.activity, w.file) == ["draft"] * 2
    assert Notice.objects.filter(user=w.clerk, text__contains="差し戻されました").exists()
    to_the_office(w)
    transitions.send_back(w.activity, actor=w.office, **REASON)
    assert states(w.activity, w.file) == ["draft"] * 2
    to_the_office(w)
    transitions.withdraw(w.file, actor=w.clerk, **REASON)
    assert states(w.activity, w.file) == ["withdrawn"] * 2
    undo_withdrawal(w.file, actor=w.clerk, **REASON)
    assert states(w.activity, w.file, dropped) == ["submitted", "submitted", "withdrawn"]


def test_no_file_takes_effect_before_its_activity(w):
    to_the_office(w)
    late, on = file_with(w.activity), date(2025, 4, 1)
    with refused(DomainError, match="業務と合わせて"):
        register_personal_file(w.file, on=on, actor=w.office)
    activities.register_activity(w.activity, on=on, actor=w.office)
    assert states(w.activity, w.file, late) == ["registered", "registered", "draft"]
    transitions.submit(late, actor=SYSTEM)
    for too_early in (
        lambda: transitions.register(late, on=on - timedelta(1), actor=w.office),
        lambda: correct_day(w.file, on=on - timedelta(1), actor=w.office, **REASON),
        lambda: correct_day(w.activity, on=on + timedelta(1), actor=w.office, **REASON),
    ):
        with refused(ValidationError):
            too_early()
    undo_registration(w.activity, actor=w.office, **REASON)
    assert states(w.activity, w.file) == ["submitted"] * 2


def test_a_later_first_day_leaves_the_publication_to_that_day(w):
    to_the_office(w)
    on = timezone.localdate() + timedelta(7)
    transitions.register(w.file, on=on, actor=w.office, publish=True)
    assert (w.file.file.public_entries.exists(), len(tasks(w.office, "file_duties", on))) == (False, 1)


def test_the_only_officer_completes_it_in_one_call_with_a_decision_on_paper(w):
    choose_one_officer()
    officer, today = User.objects.get(pk=w.office.pk), timezone.localdate()
    with refused(PaperApprovalMissing):
        transitions.complete(w.file, on=today, actor=officer, on_paper=None)
    approval = PaperApproval(today, "総務課長")
    transitions.complete(w.file, on=today, actor=officer, on_paper=approval, number="0001-01", publish=True)
    assert all(SKIPPED in one.history.latest().history_change_reason for one in (w.activity, w.file))
    assert w.file.file.public_entries.count() == 1


def test_the_cell_of_a_file_takes_the_name_of_its_own_departments_unregistered_activity(w):
    clerk, url = browser(w.clerk), reverse("edit_cell_of_personal_file", args=[w.file.pk, "business"])
    other, foreign = activity_draft(w.activity.department, name="別の業務"), activity_draft(name="他課の業務")
    typed = served(clerk.get(url))
    assert typed["activities"][0].strip() == w.activity.name
    assert "登録されていません" in clerk.post(url, typed | {"activities": foreign.name}).text
    assert "1件のみ" in clerk.post(url, typed | {"activities": f"{other.name}\n{w.activity.name}"}).text
    clerk.post(url, typed | {"activities": other.name})
    assert PersonalFileVersion.objects.get(pk=w.file.pk).filed_with == other


def test_a_change_of_both_corrects_the_public_entry(w):
    activity = registered_activity(w.activity.department)
    file = counted(registered_file(activity.department, activities=[activity.activity]), "2,000人")
    entry = published(file)
    change = activities.revise_activity(activity, actor=w.clerk, **REASON)
    file_change = revise_personal_file(file, filed_with=change, actor=w.clerk, **REASON)
    transitions.register(
        transitions.hand_on(change, actor=w.head), on=timezone.localdate(), actor=w.office, publish=True
    )
    entry.refresh_from_db()
    assert entry.version == file_change


def test_a_department_asks_for_the_end_of_an_activity_with_what_hangs_on_it(w):
    department, today = w.activity.department, timezone.localdate()
    ending, lasting = registered_activity(department), registered_activity(department)
    own = counted(registered_file(department, activities=[ending.activity]), "2,000人")
    shared = registered_file(department, activities=[ending.activity, lasting.activity])
    entry, clerk = published(own), browser(w.clerk)
    url = reverse("request_activity_abolition", args=[ending.pk])
    assert url in clerk.get(transitions.page_of(ending)).text
    answers = REASON | {"keeps_files": "False"}
    assert own.name in clerk.post(url, {"on": "R4.4.1", **answers}).context["form"].errors["on"][0]
    clerk.post(url, {"on": today, **answers})
    request = ending.replaced_by.get()
    assert "手続中の廃止" in clerk.get(transitions.page_of(own)).text
    transitions.send_back(request, actor=w.head, **REASON)
    with refused(DomainError, match="編集できません"):
        activities.edit_activity(request, values={}, lock=request.lock, actor=w.clerk)
    transitions.hand_on(request, actor=w.head)
    office, url = browser(w.office), reverse("register_activity", args=[request.pk])
    assert office.post(url, typed_into(office, url)).status_code == 303
    for row in (ending, own.file, entry):
        row.refresh_from_db()
    assert [ending.abolished_on, own.file.abolished_on, entry.removed_on] == [today] * 3
    assert (ending.abolition_reason, shared.replaced_by.get().activities) == (REASON["reason"], [lasting.activity])
    assert (has_files(ending, today), tasks(w.office, "misfits")) == (False, [])


def test_a_department_asks_for_the_end_of_a_file_alone(w):
    file, on = registered_file(w.activity.department), date(2025, 4, 1)
    stranger = person(Role.CLERK)
    with refused(NotPermitted):
        request_file_abolition(file, on=on, actor=stranger, **REASON)
    request = request_file_abolition(file, on=on, actor=w.clerk, **REASON)
    assert tasks(w.head, "files_to_approve")[0].detail.startswith("廃止")
    transitions.register(transitions.approve(request, actor=w.head), on=on, actor=w.office)
    assert PersonalFileVersion.objects.get(pk=file.pk).file.abolished_on == on


def test_a_file_without_an_activity_is_the_offices_task_while_that_register_is_on(w):
    activity, file = registered_activity(w.activity.department), registered_file(w.activity.department)
    (task,) = tasks(w.office, "unlinked_files")
    browser(w.office).post(task.step_url, {"activity": activity.activity_id})
    assert (has_files(activity, file.valid_from), tasks(w.office, "unlinked_files")) == (True, [])
    url = reverse("register_personal_file", args=[submitted_file().pk])
    assert "利用する業務が選択されていません" in browser(w.office).get(url).text
    registered_file()
    choose_modules(used=["files"], actor=SYSTEM)
    assert tasks(User.objects.get(pk=w.office.pk), "unlinked_files") == []


@pytest.mark.parametrize(
    ("number_format", "own", "others", "proposed"),
    [
        ("9999-99", [], [], "0001-01"),
        ("9999-99", ["1309-14"], ["1309-15", "2000-03"], "1309-16"),
        ("9999-99", [], ["2000-03"], "2001-01"),
        ("9999-99", ["1309-99"], [], ""),
        ("A-999", [], ["B-009"], "B-010"),
        ("", ["9", "10"], [], "11"),
        ("", [""], [], ""),
    ],
)
def test_proposes_the_next_free_number(number_format, own, others, proposed, department):
    choose_one_officer(has_one_officer=False, number_format=number_format)
    for owner, numbers in ((department, own), (DepartmentFactory(), others)):
        for number in numbers:
            registered_activity(owner, number_as_printed=number)
    assert next_number(department) == proposed


def test_a_number_is_given_once_and_never_twice(w):
    registered_activity(number_as_printed="1309-14")
    version = registered_activity(w.activity.department)
    office, url = browser(w.office), reverse("number_activity", args=[version.pk])
    for number in ("1309-14", "x"):
        assert list(office.post(url, {"number": number}).context["form"].errors) == ["number"]
    assert office.post(url, {"number": "1309-20"}).status_code == 303
    assert "変更できません" in office.post(url, {"number": "1309-21"}).text
    assert version.activity.versions.get().number_as_printed == "1309-20"
