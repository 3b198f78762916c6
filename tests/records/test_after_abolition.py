"""An activity's abolition settles whether its records go on and whether its files stay, so nobody is asked again."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.organization.models import Role
from registry.activities.services import abolish_activity, request_activity_abolition
from registry.file_register.duties import DutyKind, with_facts
from registry.file_register.duty_days import duty_arose_on, with_duty_days
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.corrections import correct_personal_file
from registry.file_register.services.steps import abolish_personal_file
from registry.filing.plan_changes import services as plan_changes
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import undo_abolition
from registry.filing.timeline import timeline_of
from registry.records.contracts.yearly_contracts import contracts_of
from registry.records.register.services.endings import ending, run_out
from registry.records.review.checks.running import check_file
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import OUTSOURCING
from tests.file_register.factories import counted, published, registered_file
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import LAST, NEXT, TODAY
from tests.records.test_filings import press
from tests.records.test_one_change import accept
from tests.registry.factories import registered_activity
from tests.visiting import Visitor
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
WHY = "給付の終了"


@pytest.fixture
def ward():
    own = made.section("収納課")
    activity = registered_activity(own, number_as_printed="9004-06")
    users = {"clerk": person(Role.CLERK, own), "head": person(Role.HEAD, own), "office": person(Role.OFFICE)}
    return SimpleNamespace(own=own, activity=activity, **users)


def register(ward, request):
    request.refresh_from_db()
    if request.status == "awaiting_head":
        transitions.approve(request, actor=ward.head)
    transitions.register(request, on=request.ends_on, actor=ward.office)


def advice(ward):
    """Return the advice on files that the office's home gives once the activity is over."""
    return [task.detail for task in tasks(ward.office, "misfits", NEXT + timedelta(days=1))]


def test_a_request_asks_whether_the_file_is_kept_and_a_kept_file_stays_without_advice(ward):
    file = registered_file(ward.own, activities=[ward.activity.activity])
    clerk = Visitor(ward.clerk)
    page = clerk.open(reverse("request_activity_abolition", args=[ward.activity.pk]))
    page = press(clerk, page, "廃止を申請", on=str(NEXT), reason=WHY)
    assert list(page.response.context["form"].errors) == ["keeps_files"]
    press(clerk, page, "廃止を申請", keeps_files="True")
    register(ward, ward.activity.replaced_by.get())
    assert list(PersonalFileVersion.objects.as_of(NEXT)) == [file]
    assert advice(ward) == []


def test_an_activity_without_a_file_of_its_own_is_not_asked_about_files(ward):
    registered_file(ward.own, activities=[ward.activity.activity, registered_activity(ward.own).activity])
    page = Visitor(ward.clerk).open(reverse("request_activity_abolition", args=[ward.activity.pk]))
    assert "keeps_files" not in page.response.context["form"].fields


@pytest.mark.parametrize("keeps_files", [True, False])
def test_the_office_is_advised_to_abolish_only_a_file_that_is_not_kept(ward, keeps_files):
    registered_file(ward.own, activities=[ward.activity.activity])
    abolish_activity(ward.activity, on=NEXT, reason=WHY, keeps_files=keeps_files, actor=ward.office)
    assert len(advice(ward)) == (not keeps_files)


def test_a_file_whose_abolition_was_called_off_is_kept(ward):
    file = registered_file(ward.own, activities=[ward.activity.activity])
    register(ward, request_activity_abolition(ward.activity, on=NEXT, reason=WHY, actor=ward.clerk))
    (end,) = timeline_of(file).plans(timeline_of(file).versions(file), TODAY)
    change = plan_changes.submit_plan_change(end, on=None, chosen=(), reason="監査のため", actor=ward.head)
    plan_changes.accept_plan_change(change, actor=ward.office)
    assert list(PersonalFileVersion.objects.as_of(NEXT)) == [file]
    assert advice(ward) == []


@pytest.mark.parametrize(("days_left", "is_asked"), [(0, False), (30, True)])
def test_a_contract_is_renewed_only_if_its_activity_outlasts_it(ward, days_left, is_asked):
    values = {"activity_name": ward.activity.name, "activity_number": "9004-06", "continues_from": ""}
    values |= {"period_from": PartialDate.of(TODAY - timedelta(days=200)), "period_to": PartialDate.of(LAST)}
    accept(made.draft(OUTSOURCING, department=ward.own, contract_renewal="yearly", **values, **made.CONFIRMED))
    day = NEXT + timedelta(days=days_left)
    register(ward, request_activity_abolition(ward.activity, on=day, reason=WHY, actor=ward.clerk))
    asked = [contracts_of(ward.own, TODAY), ending(OUTSOURCING, TODAY, 90), run_out(OUTSOURCING, TODAY, NEXT)]
    assert [bool(rows) for rows in asked] == [is_asked] * 3


def test_the_pages_ask_for_no_end_that_is_filed_and_mark_the_activity_of_a_kept_file(ward):
    file = registered_file(ward.own, activities=[ward.activity.activity])
    values = {"activity_name": ward.activity.name, "activity_number": "9004-06"}
    accept(made.draft(OUTSOURCING, department=ward.own, **values, **made.CONFIRMED))
    register(ward, request_activity_abolition(ward.activity, on=NEXT, reason=WHY, keeps_files=True, actor=ward.clerk))
    clerk = Visitor(ward.clerk)
    assert "終了の案件を作成" not in clerk.open(ward.activity.get_absolute_url()).response.text
    assert (
        "終了する記録票はありません"
        in clerk.open(reverse("end_activity_records", args=[ward.activity.pk])).response.text
    )
    (activities,) = clerk.open(file.get_absolute_url()).root.xpath("//*[@aria-labelledby='h-businesses']")
    assert f"{format_date(NEXT)}から廃止" in activities.text_content()


def test_a_decided_proposal_demands_no_correction_after_its_activity_is_abolished(ward):
    values = {"activity_name": ward.activity.name, "activity_number": "9004-06"}
    proposal = made.draft(OUTSOURCING, department=ward.own, **values, **made.CONFIRMED)
    accept(proposal)
    register(ward, request_activity_abolition(ward.activity, on=TODAY, reason=WHY, actor=ward.clerk))
    proposal.refresh_from_db()
    checks, clerk = check_file(proposal), Visitor(ward.clerk)
    assert (checks.stops, checks.open) == ([], [])
    assert "?number=1" not in clerk.open(proposal.get_absolute_url()).response.text
    assert "手続が終了した案件" in clerk.open(reverse("proposal_checks", args=[proposal.pk])).response.text
    assert contradictions(made.the_record(proposal)) == []  # these would block the correction of a typo


@pytest.fixture
def abolished_file(ward):
    """Return a published file that was abolished and unpublished by the registration that abolished its activity."""
    file = registered_file(ward.own, activities=[ward.activity.activity], name="給付のファイル")
    published(counted(file, "2,000人", file.valid_from), file.valid_from)
    request = request_activity_abolition(ward.activity, on=TODAY, reason=WHY, actor=ward.clerk)
    transitions.register(request, on=TODAY, actor=ward.office, publish=True)
    assert file.file.public_entries.get().removed_on == TODAY
    return file


def test_undoing_an_abolition_restores_and_publishes_the_file_that_was_abolished_with_it(ward, abolished_file):
    office = Visitor(ward.office)
    page = office.open(reverse("undo_activity_abolition", args=[ward.activity.pk]))
    assert all(words in page.response.text for words in ("「給付のファイル」", "再び公表します"))
    assert "取消しの後も残るもの" not in page.response.text
    press(office, page, "廃止を取消し", reason="誤りのため")
    (file,) = PersonalFileVersion.objects.as_of(TODAY)
    assert (file, file.file.abolished_on, file.file.public_entries.get().removed_on) == (abolished_file, None, None)


def test_a_file_stays_abolished_if_only_the_activity_is_restored_or_it_was_abolished_again(ward, abolished_file):
    why = {"reason": WHY, "actor": ward.office}
    with rolled_back("alone"):
        undo_abolition(ward.activity, alone=True, **why)
        assert not PersonalFileVersion.objects.as_of(TODAY)
        undo_abolition(abolish_activity(ward.activity, on=TODAY, **why), **why)
        assert not PersonalFileVersion.objects.as_of(TODAY)
    abolish_personal_file(undo_abolition(abolished_file, **why), on=TODAY, **why)
    page = Visitor(ward.office).open(reverse("undo_activity_abolition", args=[ward.activity.pk]))
    assert "給付のファイル" in page.root.xpath("string(//*[@aria-labelledby='h-remainders'])")
    undo_abolition(ward.activity, **why)
    assert not PersonalFileVersion.objects.as_of(TODAY)


def test_the_undo_page_says_that_a_file_which_may_not_be_published_stays_unpublished(ward, abolished_file):
    values, why = {"is_withheld": True, "withholding_reason": "見本の理由"}, {"reason": WHY, "actor": ward.office}
    abolished_file.refresh_from_db()
    correct_personal_file(abolished_file, values=values, lock=abolished_file.lock, **why)
    page = Visitor(ward.office).open(reverse("undo_activity_abolition", args=[ward.activity.pk]))
    assert "再び公表しません" in page.response.text
    undo_abolition(ward.activity, **why)
    assert PersonalFileVersion.objects.as_of(TODAY).get().file.public_entries.get().removed_on == TODAY


def test_the_duty_to_publish_again_counts_from_the_undo(ward, abolished_file):
    undo_abolition(abolished_file, alone=True, reason=WHY, actor=ward.office)
    version = with_duty_days(with_facts(PersonalFileVersion.objects.as_of(TODAY), TODAY), TODAY).get()
    assert duty_arose_on(version, DutyKind.PUBLISH, TODAY) == TODAY


def test_undoing_an_abolition_links_the_activity_to_a_shared_file_again(ward):
    both = {ward.activity.activity, registered_activity(ward.own).activity}
    registered_file(ward.own, activities=list(both))
    register(ward, request_activity_abolition(ward.activity, on=NEXT, reason=WHY, actor=ward.clerk))
    assert len(PersonalFileVersion.objects.as_of(NEXT).get().activities) == 1
    undo_abolition(ward.activity, reason=WHY, actor=ward.office)
    assert set(PersonalFileVersion.objects.as_of(NEXT).get().activities) == both
