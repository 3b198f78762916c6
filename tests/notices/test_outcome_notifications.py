"""Whoever asked hears the outcome, and a 課 what is planned or published about it; nobody hears of their own act."""

import ast
import re
from datetime import date
from functools import partial
from uuid import uuid4

import pytest
from django.apps import apps
from django.urls import reverse

from disclosures.decisions.services import referring
from incidents.cases.services.reporting import accept_incident
from nerima_core.history.write_context import request_id
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.notified_actions import OUTCOMES
from oversight.audits.services.planning import drop_audit, plan_audit
from oversight.safeguards.services.plans import send_self_checks
from registry.activities.services import register_activity, request_activity_abolition
from registry.file_register.services.drafting import create_personal_file
from registry.filing.procedure import transitions, withdrawals
from registry.records.proposals.services.steps import withdraw_proposal
from registry.records.proposals.services.undoing import undo_withdrawal
from registry.records.sheets.kinds import OUT_OF_PURPOSE
from tests.disclosures.factories import RECEIVED_ON, received
from tests.file_register.factories import VALUES
from tests.incidents.factories import reported
from tests.layers import source_folders
from tests.organization.factories import AssignmentFactory, DepartmentFactory, person
from tests.records import factories as proposals
from tests.registry.factories import activity_draft
from tests.safeguards import factories as safeguards

ANSWERS = re.compile(r"(accept|approve|close|confirm|decide|plan|publish|register|reject|return|settle)_")
NOT_IN_THE_TABLE = {
    "it calls accept_incident and close_incident, which have theirs": "settle_incident",
    "its service notifies, in words or of persons that the row does not give": (
        "approve_access_change reject_access_change approve_copy return_copy approve_dispatch return_dispatch "
        "approve_renewal return_renewal decide_proposal reject_proposal return_minutes settle_minutes return_referral "
        "return_survey settle_audit confirm_publication publish_minutes"
    ),
    "whoever asked does it": "close_inquiry close_spread close_survey confirm_import confirm_minutes_import",
    "a resident asked, and gets a letter": "close_request decide_request decide_stay settle_request_correction",
    "it is about no one 課": (
        "close_meeting close_safeguards plan_course plan_rotation publish_errata publish_yearly_table decide_disposal"
    ),
    "nobody asked for it": "register_assessed_work confirm_opinion publish_opinion",
}


def test_every_action_that_answers_somebody_has_an_outcome_or_a_reason():
    answers = {action for action, rule in RULES.items() if ANSWERS.match(action) and (rule.reverse or rule.final)}
    assert answers - OUTCOMES.keys() - set(" ".join(NOT_IN_THE_TABLE.values()).split()) == set()
    for action, outcome in OUTCOMES.items():
        model = apps.get_model(outcome.subject.model)
        assert {action, outcome.subject.request} - {""} <= RULES.keys()
        paths = [*outcome.subject.departments, *outcome.facts.values(), outcome.changes]
        assert all(hasattr(model, path.partition(".")[0]) for path in paths if path), action


def heard(user):
    return list(Notice.objects.filter(user=user).order_by("pk").values_list("text", flat=True))


@pytest.fixture
def section(db):
    return DepartmentFactory()


def test_a_return_and_a_registration_reach_the_department_and_whoever_submitted_for_it(section):
    clerk, stranger = person(Role.CLERK, section), person(Role.CLERK)
    asker, officer = person(Role.OFFICE), person(Role.OFFICE)
    version = transitions.submit(activity_draft(section, name="収納"), actor=asker)
    transitions.send_back(version, reason="不備", actor=officer)
    transitions.submit(version, actor=asker)
    register_activity(version, on=date(2025, 4, 1), number="0301-12", actor=officer)
    assert heard(clerk) == heard(asker)
    assert heard(clerk) == [
        "業務「収納」が差し戻されました。",
        "業務「収納」が登録されました。業務登録番号：0301-12　効力発生日：令和7年4月1日",
    ]
    assert heard(officer) == heard(stranger) == []
    assert Notice.objects.first().url == reverse("view_activity", args=[version.activity_id])


def test_a_file_that_takes_a_step_with_its_activity_is_no_second_notice(section):
    clerk, officer = person(Role.CLERK, section), person(Role.OFFICE)
    lead = activity_draft(section, name="収納")
    given = {"department": section, "values": VALUES, "activities": [lead.activity]}
    file = create_personal_file(**given, actor=clerk)
    for step in (partial(transitions.send_back, reason="不備"), partial(transitions.register, on=date(2025, 4, 1))):
        transitions.submit(lead, actor=clerk)
        with request_id(uuid4().hex):
            step(lead, actor=officer)
    file.refresh_from_db()
    assert (file.status, [text[:6] for text in heard(clerk)]) == ("registered", ["業務「収納」"] * 2)
    lead.refresh_from_db()
    request = request_activity_abolition(lead, on=date(2025, 10, 1), reason="終了", actor=clerk)
    transitions.register(request, on=request.ends_on, actor=officer)
    file.refresh_from_db()
    assert (file.valid_to, [text[:9] for text in heard(clerk)[2:]]) == (request.ends_on, ["業務「収納」の廃止"])


def test_a_department_hears_of_its_self_check_but_not_its_member_who_asked_for_it(section):
    clerk, planner = person(Role.CLERK, section), person(Role.OFFICE, section)
    AssignmentFactory(user=planner, department=section, role=Role.CLERK)
    plan = safeguards.plan(self_check=False)
    plan.self_check = True
    send_self_checks(plan, actor=planner, on=plan.self_check_due_on)
    assert (len(heard(clerk)), heard(planner)) == (1, [])


def test_a_department_hears_of_its_audit_but_not_its_member_who_planned_it(section):
    head, planner = person(Role.HEAD, section), person(Role.OFFICE, section)
    AssignmentFactory(user=planner, department=section, role=Role.CLERK)
    planned = {"fiscal_year": 2026, "kind": "office", "with_security": False, "reason": "他に担当者がいないため"}
    audit = plan_audit(department=section, planned_on=date(2026, 9, 1), actor=planner, **planned)
    drop_audit(audit, reason="延期", actor=planner)
    assert heard(head) == [f"{audit}が計画されました。予定日：令和8年9月1日", f"{audit}は、取りやめになりました。"]
    assert heard(planner) == []


def test_an_accepted_incident_is_named_by_its_number_alone(section):
    clerk = person(Role.CLERK, section)
    incident = accept_incident(reported(section), actor=person(Role.OFFICE))
    assert heard(clerk) == [f"事故{incident.receipt_number}の報告を、情報公開課が受け付けました。"]


def test_an_officer_who_also_serves_the_department_is_not_told_of_their_own_referral(section):
    clerk, officer = person(Role.CLERK, section), person(Role.OFFICE, section)
    AssignmentFactory(user=officer, department=section, role=Role.CLERK)
    case, given = received(), {"on": RECEIVED_ON, "actor": officer}
    referring.refer_request(case, departments=[section], question="", due_on=RECEIVED_ON, **given)
    asked = case.referrals.get()
    referring.answer_referral(asked, is_held=False, found=[], opinion="保有なし", lock=asked.lock, **given)
    referring.return_referral(case.referrals.get(), reason="再確認", due_on=RECEIVED_ON, **given)
    referring.remove_referral(case.referrals.get(), reason="誤り", **given)
    assert (len(heard(clerk)), heard(officer)) == (3, [])


def test_no_service_notifies_a_department_without_naming_the_actor():
    calls = [
        (path.name, node)
        for folder in source_folders()
        for path in folder.rglob("*.py")
        if "tell_department(" in (source := path.read_text())
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Call) and ast.unparse(node.func) == "tell_department"
    ]
    assert calls
    assert [(name, call.lineno) for name, call in calls if "actor" not in ast.unparse(call)] == []


def test_whoever_had_a_task_on_it_hears_of_a_withdrawal(section):
    officer, proposal = person(Role.OFFICE), proposals.submitted(OUT_OF_PURPOSE)
    provider = person(Role.CLERK, proposals.the_record(proposal).providing_department)
    for one in (proposal, proposals.draft(department=section)):
        withdraw_proposal(one, reason="中止", actor=person(Role.CLERK, one.department))
    assert heard(officer) == heard(provider) == [f"案件「{proposal.title}」が取り下げられました。"]
    version = transitions.submit(activity_draft(section, name="収納"), actor=officer)
    transitions.withdraw(version, reason="中止", actor=person(Role.CLERK, section))
    assert [text[:6] for text in heard(officer)[1:] if "取り下げ" in text] == ["業務「収納」"]


def test_whoever_heard_of_a_proposals_withdrawal_hears_of_its_undo(db):
    officer, secretary = person(Role.OFFICE), person(Role.SECRETARIAT)
    submitted, accepted = proposals.submitted(OUT_OF_PURPOSE), proposals.accepted()
    provider = person(Role.CLERK, proposals.the_record(submitted).providing_department)
    Notice.objects.all().delete()
    for proposal in (submitted, accepted):
        head = person(Role.HEAD, proposal.department)
        actor = head if proposal is submitted else person(Role.OFFICE)
        undo_withdrawal(withdraw_proposal(proposal, reason="中止", actor=actor), reason="誤り", actor=actor)

    def both(proposal):
        return [
            f"案件「{proposal.title}」{words}" for words in ("が取り下げられました。", "の取下げが取り消されました。")
        ]

    assert heard(provider) == both(submitted)
    assert heard(secretary) == both(accepted)
    assert heard(officer) == both(submitted) + both(accepted)


def test_the_office_hears_once_that_a_withdrawn_filing_is_back(section):
    clerk, head, officer = person(Role.CLERK, section), person(Role.HEAD, section), person(Role.OFFICE)
    lead = activity_draft(section, name="収納")
    create_personal_file(department=section, values=VALUES, activities=[lead.activity], actor=clerk)
    lead = transitions.withdraw(transitions.submit(lead, actor=clerk), reason="中止", actor=clerk)
    Notice.objects.all().delete()
    with request_id(uuid4().hex):
        withdrawals.undo_withdrawal(lead, reason="誤り", actor=clerk)
    assert heard(officer) == heard(head) == ["業務「収納」の取下げが取り消されました。"]
