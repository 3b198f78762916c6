"""The audited 課 cannot stop or steer its audit, and the result credits only those who took part."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from oversight.audits import drafting
from oversight.audits.forms.audits import PlanAuditForm
from oversight.audits.models import Audit
from oversight.audits.plan_access import OwnAuditPlan
from oversight.audits.rotation import services as rotations
from oversight.audits.services import planning
from oversight.audits.services.findings import add_finding, move_finding_due
from oversight.audits.services.results import settle_audit
from oversight.audits.views.printouts import improvement_fragment, result_fragment
from tests.audits.factories import answered, found, planned
from tests.client import Client
from tests.ending import end_transaction
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import choose_one_officer

pytestmark = pytest.mark.django_db


def audit_of(department, kind="external", auditors_department=None):
    today = timezone.localdate()
    plan = {"fiscal_year": fiscal_year.of(today), "kind": kind, "with_security": False, "planned_on": None}
    audit = planning.plan_audit(department=department, actor=SYSTEM, **plan)
    planning.name_auditor(audit, user=None, department=auditors_department, name="主査", actor=SYSTEM, on=today)
    return audit


def steps_of(audit, **by):
    plan = {"kind": "mutual", "with_security": False, "planned_on": None, "lock": audit.lock}
    expert = {"user": None, "department": None, "name": "専門家", "on": timezone.localdate()}
    return [
        lambda: planning.edit_audit(audit, **plan, **by),
        lambda: planning.name_auditor(audit, **expert, **by),
        lambda: planning.remove_auditor(audit.auditors.first(), **by),
        lambda: planning.drop_audit(audit, **{"reason": ""} | by),
    ]


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def test_the_office_cannot_change_its_own_audit_while_somebody_outside_can():
    office = DepartmentFactory(name="情報公開課")
    officer, audit = person(Role.OFFICE, office), audit_of(office)
    person(Role.AUDITOR)
    for step in steps_of(audit, actor=officer, reason="多忙のため"):
        with pytest.raises(OwnAuditPlan):
            step()
    client = signed_in(officer)
    page = client.get(audit.get_absolute_url()).text
    for action in ("edit_audit", "name_auditor", "drop_audit"):
        url = reverse(action, args=[audit.pk])
        assert url not in page
        assert OwnAuditPlan.default_message in client.get(url).text


def test_without_anybody_outside_the_office_gives_a_reason_and_the_step_is_listed_as_unusual():
    office = DepartmentFactory(name="情報公開課")
    officer, audit = person(Role.OFFICE, office), audit_of(office)
    for step in steps_of(audit, actor=officer):
        with pytest.raises(ReasonRequired):
            step()
    client = signed_in(officer)
    for url in (audit.get_absolute_url(), reverse("edit_audit", args=[audit.pk])):
        assert 'name="reason"' in client.get(url).text
    named = client.post(reverse("name_auditor", args=[audit.pk]), {"name": "見本監査法人", "reason": "増員のため"})
    assert named.status_code == 303
    for step in steps_of(audit, actor=officer, reason="他に担当者がいないため"):
        step()
    end_transaction()
    page = signed_in(person(Role.AUDITOR)).get(reverse("unusual_changes")).text
    assert (page.count("他に担当者がいないため"), page.count("増員のため")) == (4, 1)


def test_an_auditors_own_planning_is_not_listed_as_unusual():
    auditor, audit = person(Role.AUDITOR), audit_of(DepartmentFactory())
    for step in steps_of(audit, actor=auditor)[:3]:
        step()
    end_transaction()
    assert "監査員の指名" not in signed_in(auditor).get(reverse("unusual_changes")).text


def test_whoever_works_on_an_audit_learns_of_its_cancellation_and_its_findings_lapse():
    team = DepartmentFactory()
    audit, auditor, member = (
        audit_of(DepartmentFactory(), "mutual", team),
        person(Role.AUDITOR),
        person(Role.CLERK, team),
    )
    today = timezone.localdate()
    finding = add_finding(audit, item=None, text="施錠の記録がない", due_on=today, actor=auditor, on=today)
    planning.drop_audit(audit, reason="延期のため", actor=person(Role.OFFICE))
    for user in (auditor, member):
        assert user.notices.get().text == f"{audit}は、取りやめになりました。"
    client = signed_in(auditor)
    for url in (audit.get_absolute_url(), finding.get_absolute_url()):
        assert "改善待ち" not in client.get(url).text
    audit.refresh_from_db()
    assert "改善待ち" not in result_fragment(audit)


@pytest.mark.parametrize(
    ("kind", "auditors", "printed"),
    [
        ("office", "情報公開課", "情報公開課による監査"),
        ("office", "監査事務局", None),
        ("office", None, None),
        ("auditor", "監査事務局", "監査担当部署による監査"),
        ("auditor", "情報公開課", None),
        ("external", None, "外部の専門家による監査"),
    ],
)
def test_the_result_credits_no_body_that_took_no_part(kind, auditors, printed):
    paper = result_fragment(audit_of(DepartmentFactory(), kind, auditors and DepartmentFactory(name=auditors)))
    assert printed in paper if printed else "による監査" not in paper


def test_the_plan_presets_no_method():
    assert not PlanAuditForm(year=2026)["kind"].value()


def plan_on_page(user, department, **typed):
    year = fiscal_year.of(timezone.localdate())
    data = {"fiscal_year": year, "department": department.pk, "kind": "external"} | typed
    return signed_in(user).post(reverse("plan_audit"), data)


def test_the_office_cannot_plan_or_postpone_its_own_audit_while_somebody_outside_can():
    office = DepartmentFactory(name="情報公開課")
    officer, auditor, today = person(Role.OFFICE, office), person(Role.AUDITOR), timezone.localdate()
    assert OwnAuditPlan.default_message in plan_on_page(officer, office).text
    assert not Audit.objects.exists()
    assert plan_on_page(auditor, office).status_code == 303
    rotation = rotations.plan_rotation(first_year=fiscal_year.of(today), years=3, on=today, actor=SYSTEM)
    lock = rotation.turns.get(department=office).lock
    with pytest.raises(OwnAuditPlan):
        rotations.assign_turn(rotation, department=office, year=None, lock=lock, reason="多忙", actor=officer)


def test_without_anybody_outside_the_office_plans_its_audit_with_a_reason_and_learns_who_is_needed():
    office = DepartmentFactory(name="情報公開課")
    officer = person(Role.OFFICE, office)
    assert 'name="reason"' in plan_on_page(officer, office).text
    assert plan_on_page(officer, office, reason="他に担当者がいないため").status_code == 303
    audit, today = Audit.objects.get(), timezone.localdate()
    planning.name_auditor(audit, user=None, department=None, name="専門家", actor=SYSTEM, on=today)
    client = signed_in(officer)
    assert "結果を確定できる利用者がいません" in client.get(audit.get_absolute_url()).text
    assert "監査の担当の登録を依頼する" in client.get(reverse("home")).text
    end_transaction()
    assert "他に担当者がいないため" in signed_in(person(Role.AUDITOR)).get(reverse("unusual_changes")).text
    assert "結果を確定できる利用者がいません" not in client.get(audit.get_absolute_url()).text


def test_the_only_officer_audits_the_sections_that_it_acts_for():
    officer, audit = person(Role.OFFICE), planned()
    choose_one_officer()
    assert answered(audit, actor=User.objects.get(pk=officer.pk)).held_on


def test_the_offices_staff_are_notified_of_their_own_audit():
    office = DepartmentFactory(name="情報公開課")
    officer = person(Role.OFFICE, office)
    auditor = person(Role.AUDITOR)
    finding = found(office)
    today = timezone.localdate()
    move_finding_due(finding, due_on=today, reason="延長のため", actor=auditor, on=today)
    assert plan_on_page(auditor, office).status_code == 303
    texts = officer.notices.order_by("pk").values_list("text", flat=True)
    for words, text in zip(("結果が確定しました", "改善の期限は", "が計画されました"), texts, strict=True):
        assert words in text


def test_the_audited_office_is_offered_only_the_report_of_an_improvement():
    office = DepartmentFactory(name="情報公開課")
    finding = found(office)
    page = signed_in(person(Role.OFFICE, office)).get(finding.get_absolute_url())
    assert page.context["may"] == {"report_improvement"}
    assert "期限の変更が必要な場合は" in page.text


def test_the_councils_paper_names_the_department_of_a_single_opinion():
    audit = found().audit
    audit.remarks = "おおむね適正である。"
    text = drafting.results({"texts": {"columns": [], "nothing": "なし"}}, [audit])
    assert text.endswith(f"【{audit.name}に対する所見】\nおおむね適正である。")


def test_a_printout_says_when_the_result_was_finalized_and_which_day_it_describes():
    finding = found()
    today = format_date(timezone.localdate())
    audit = settle_audit(answered(planned()), actor=person(Role.AUDITOR), on=timezone.localdate())
    assert f"結果の確定日</th><td>{today}" in result_fragment(audit)
    assert "結果の確定日" not in result_fragment(finding.audit)  # the system entered it, as for an audit on paper
    for printout in (result_fragment(finding.audit), improvement_fragment(finding)):
        assert f"出力日</th><td>{today}" in printout
