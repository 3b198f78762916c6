"""監査員の指名: nobody audits the own department, whatever it was called; a person of another one may write."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Succession
from oversight.audits.independence import OwnDepartment
from oversight.audits.models import Auditor
from oversight.audits.services.planning import name_auditor, remove_auditor
from oversight.audits.services.results import settle_audit
from tests.audits.factories import TODAY, AuditItemFactory, answered, planned
from tests.client import Client
from tests.organization.factories import AssignmentFactory, DepartmentFactory, UserFactory, person

pytestmark = pytest.mark.django_db


def named(audit, *, user=None, department=None, name=""):
    return name_auditor(audit, user=user, department=department, name=name, actor=SYSTEM, on=TODAY)


def succeeds(before, after, on=date(2024, 4, 1)):
    """組織改正: `after` does the work of `before`."""
    return Succession(before=before, after=after, on=on).save_as(SYSTEM, action="reorganize", reason="組織改正")


def test_a_person_of_the_audited_department_is_refused():
    audit = planned(DepartmentFactory(name="税務課"))
    for given in (
        {"user": person(Role.CLERK, audit.department)},
        {"department": audit.department, "name": "税務課 主査"},
    ):
        with pytest.raises(OwnDepartment, match="監査対象（区民部 税務課）の職員のため"):
            named(audit, **given)
    assert audit.auditors.count() == 1


def test_a_second_charge_in_the_audited_department_is_enough_to_be_refused():
    audit = planned()
    user = person(Role.CLERK)
    AssignmentFactory(user=user, department=audit.department, role=Role.HEAD)
    with pytest.raises(OwnDepartment):
        named(audit, user=user)


@pytest.mark.parametrize("auditee_is_newer", [True, False])
def test_a_reorganisation_makes_no_stranger_of_a_department(auditee_is_newer):
    """課税課 became 税務課 through 市民税課: each is the same department for an audit, in both directions."""
    old, between, new = (DepartmentFactory(name=name) for name in ("課税課", "市民税課", "税務課"))
    succeeds(old, between, date(2020, 4, 1))
    succeeds(between, new)
    auditee, other = (new, old) if auditee_is_newer else (old, new)
    with pytest.raises(OwnDepartment):
        named(planned(auditee), department=other, name="主査")


def test_the_two_halves_of_a_split_may_audit_each_other():
    old, one, other = (DepartmentFactory(name=name) for name in ("税務課", "課税課", "納税課"))
    succeeds(old, one)
    succeeds(old, other)
    assert named(planned(one), department=other, name="納税課 主査").department == other


def test_an_expert_from_outside_needs_no_account():
    expert = named(planned(), name="情報セキュリティの専門家である事業者")
    assert (expert.user, expert.department, expert.place) == (None, None, "外部の専門家")


def test_two_clicks_name_one_auditor():
    audit = planned()
    assert named(audit, name="専門家") == named(audit, name="専門家")


def test_somebody_without_a_charge_is_no_auditor():
    with pytest.raises(DomainError, match="監査の日にどの課の担当でもありません"):
        named(planned(), user=UserFactory())


def test_the_database_itself_refuses_an_auditor_of_the_audited_department():
    audit = planned()
    row = Auditor(audit=audit, auditee=audit.department, department=audit.department, name="主査")
    with pytest.raises(ValidationError, match="監査対象の課の職員は、監査員になれません"):
        row.full_clean()


def test_an_auditor_who_moved_into_the_department_by_the_day_stops_the_result():
    """Named in spring by an office that knew nothing of the 異動 of July."""
    AuditItemFactory()
    audit = planned()
    user = UserFactory()
    AssignmentFactory(user=user, department=DepartmentFactory(name="別の課"), valid_to=date(2024, 7, 1))
    AssignmentFactory(user=user, department=audit.department, valid_from=date(2024, 7, 1))
    Auditor(
        audit=audit, auditee=audit.department, user=user, department=DepartmentFactory(name="もとの課"), name="主任"
    ).save_as(SYSTEM, action="name_auditor")
    with pytest.raises(OwnDepartment, match="主任"):
        settle_audit(answered(audit), actor=SYSTEM, on=TODAY)


def test_an_auditor_taken_out_twice_is_told_so():
    audit = planned()
    auditor = audit.auditors.get()
    remove_auditor(auditor, actor=SYSTEM)
    with pytest.raises(DomainError, match="別の画面で取り消されています"):
        remove_auditor(auditor, actor=SYSTEM)


def test_the_people_who_audit_see_the_audit_and_write_its_result_and_others_do_not():
    """相互監査: 税務課 audits 収納課."""
    audit = planned(DepartmentFactory(name="収納課"), kind="mutual")
    tax, stranger = DepartmentFactory(name="税務課"), person(Role.CLERK)
    clerk = person(Role.CLERK, tax)
    named(audit, user=clerk)
    answers = {}
    for who, user in {"auditor": clerk, "audited": person(Role.CLERK, audit.department), "other": stranger}.items():
        client = Client()
        client.force_login(user)
        pages = [reverse(name, args=[audit.pk]) for name in ("view_audit", "audit_precheck", "answer_audit")]
        answers[who] = [client.get(page).status_code for page in pages]
    assert answers == {"auditor": [200, 200, 200], "audited": [200, 200, 403], "other": [404, 404, 404]}


def test_the_page_says_why_somebody_is_no_auditor():
    audit = planned()
    client = Client()
    client.force_login(person(Role.OFFICE))
    page = reverse("name_auditor", args=[audit.pk])
    refused = client.post(page, {"user": person(Role.HEAD, audit.department).pk, "name": "", "department": ""})
    assert (refused.status_code, "監査対象" in refused.content.decode()) == (422, True)
    neither = client.post(page, {"user": "", "name": "", "department": ""})
    assert (neither.status_code, "いずれか一方" in neither.content.decode()) == (422, True)
    assert client.post(page, {"user": "", "name": "専門家", "department": ""}).status_code == 303
