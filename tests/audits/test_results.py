"""監査の計画と結果: planned for a year, written up, settled once nothing is missing."""

import uuid
from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from oversight.audits.independence import OwnDepartment
from oversight.audits.models import Audit, AuditItem, AuditStatus, Register
from oversight.audits.services.findings import add_finding
from oversight.audits.services.results import settle_audit
from oversight.audits.views.printouts import result_fragment
from tests.audits.factories import HELD_ON, TODAY, AuditItemFactory, answered, eight_items, picture, planned, settled
from tests.client import Client
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person

pytestmark = [pytest.mark.django_db, pytest.mark.quick]


@pytest.fixture
def office():
    return signed_in(Role.OFFICE, DepartmentFactory(name="情報公開課"))


def test_the_office_plans_an_audit_once_however_often_it_clicks(office):
    today, department = timezone.localdate(), DepartmentFactory(name="税務課")
    page = reverse("plan_audit")
    given = without_ticks(office, page) | {
        "department": department.pk,
        "planned_on": today.isoformat(),
        "kind": "office",
        "with_security": "on",
    }
    given |= office.tokens_for(page)
    assert [office.post(page, given).status_code for _ in range(2)] == [303, 303]
    audit = Audit.objects.get()
    assert (audit.fiscal_year, audit.name, audit.with_security) == (fiscal_year.of(today), "区民部 税務課", True)


def test_a_day_of_another_year_is_no_day_of_the_plan(office):
    page = reverse("plan_audit")
    next_year = fiscal_year.last_day(fiscal_year.of(timezone.localdate())) + timedelta(days=1)
    given = without_ticks(office, page) | {"department": DepartmentFactory().pk, "planned_on": next_year.isoformat()}
    refused = office.post(page, given | {"kind": "office"})
    assert (refused.status_code, "の日ではありません" in refused.content.decode()) == (422, True)
    assert not Audit.objects.exists()


def test_a_department_plans_no_audits():
    assert signed_in(Role.CLERK).get(reverse("plan_audit")).status_code == 403


def without_ticks(client, url):
    """A browser sends nothing for boxes that are not ticked."""
    return {name: value for name, value in boxes(client, url).items() if not name.startswith("faults_")}


def test_an_audit_is_written_up_and_settled_on_its_pages(office):
    """What the auditor saw, item by item; then the department is told."""
    items, today = eight_items(), timezone.localdate()
    audit = planned(fiscal_year=fiscal_year.of(today), planned_on=today)
    head = person(Role.HEAD, audit.department)
    page = reverse("answer_audit", args=[audit.pk])
    given = without_ticks(office, page) | {"held_on": today.isoformat(), "remarks": "施錠を徹底している。"}
    given |= {f"reply_{item.pk}": "met" for item in items} | {f"evidence_{item.pk}": "登録票" for item in items}
    assert office.post(page, given).status_code == 303
    to_attach = {"item": items[0].pk, "file": SimpleUploadedFile("登録票.png", picture().content)}
    assert office.post(reverse("attach_audit_evidence", args=[audit.pk]), to_attach).status_code == 303
    assert office.post(reverse("settle_audit", args=[audit.pk])).status_code == 303
    audit.refresh_from_db()
    assert (audit.status, audit.answers.count()) == (AuditStatus.SETTLED, 8)
    shown = office.get(reverse("audit_list")).content.decode()
    assert "なし" in shown
    assert Notice.objects.filter(user=head, text__contains="指摘事項はありません").exists()
    reader, stranger = Client(), signed_in(Role.CLERK)
    reader.force_login(head)
    copy = reverse("download_file", args=[audit.answers.get(item=items[0]).file_id])
    assert (reader.get(copy).status_code, stranger.get(copy).status_code) == (200, 404)


def test_what_is_said_needs_evidence(office):
    item, today = AuditItemFactory(), timezone.localdate()
    audit = planned(fiscal_year=fiscal_year.of(today), planned_on=today)
    page = reverse("answer_audit", args=[audit.pk])
    refused = office.post(page, without_ticks(office, page) | {f"reply_{item.pk}": "met"})
    assert (refused.status_code, "アの確認資料を、この欄か" in refused.content.decode()) == (422, True)


def test_an_old_page_does_not_overwrite_what_was_written_since(office):
    AuditItemFactory()
    today = timezone.localdate()
    audit = planned(fiscal_year=fiscal_year.of(today), planned_on=today)
    page = reverse("answer_audit", args=[audit.pk])
    old = without_ticks(office, page)
    assert office.post(page, old | {"remarks": "さきの所見"}).status_code == 303
    late = office.post(page, old | {"remarks": "あとの所見"})
    assert (late.status_code, "さきの所見" in late.content.decode()) == (422, True)


def test_a_day_to_come_is_no_day_on_which_it_was_held():
    with pytest.raises(ValidationError, match="本日以前の日"):
        answered(planned(), held_on=TODAY + timedelta(days=1))


def test_everything_that_is_missing_is_named_at_once():
    AuditItemFactory(mark="ア")
    AuditItemFactory(mark="イ", register=Register.FILES)
    audit = planned()
    with pytest.raises(DomainError, match="監査実施日が未入力です"):
        settle_audit(audit, actor=SYSTEM, on=TODAY)
    audit.auditors.get().save_as(SYSTEM, action="name_auditor")
    answered(audit, ア="unmet", イ="")
    with pytest.raises(DomainError, match="結果を確定できません") as refusal:
        settle_audit(audit, actor=SYSTEM, on=TODAY)
    assert "結果が未入力の監査項目があります（イ）" in str(refusal.value)
    assert "指摘事項がありません（ア）" in str(refusal.value)
    answered(audit, ア="unmet", イ="none")
    add_finding(audit, item=audit.answers.first().item, text="廃止の届出がない", due_on=None, actor=SYSTEM, on=TODAY)
    assert settle_audit(audit, actor=SYSTEM, on=TODAY).status == AuditStatus.SETTLED


def test_an_officer_of_the_audited_department_writes_no_result_of_it():
    """情報公開課 is audited by others."""
    AuditItemFactory()
    disclosure = DepartmentFactory(name="開示の課")
    audit = planned(disclosure)
    with pytest.raises(OwnDepartment):
        answered(audit, actor=person(Role.OFFICE, disclosure))
    assert answered(audit, actor=person(Role.AUDITOR)).held_on == HELD_ON


def test_a_settled_result_is_changed_only_after_it_was_reopened_with_a_reason(office):
    AuditItemFactory()
    audit = settled()
    with pytest.raises(rules.NotPermitted):
        answered(audit)
    page = reverse("reopen_audit", args=[audit.pk])
    assert office.post(page, {"reason": ""}).status_code == 422
    assert office.post(page, {"reason": "項目アの確認の誤り"}).status_code == 303
    assert answered(audit).status == AuditStatus.PLANNED


def test_a_dropped_audit_leaves_the_plan_and_keeps_its_reason(office):
    audit = planned()
    assert office.post(reverse("drop_audit", args=[audit.pk]), {"reason": "災害対応のため"}).status_code == 303
    assert not Audit.objects.in_fiscal_year(2024).exists()
    assert "災害対応のため" in office.get(audit.get_absolute_url()).content.decode()


def test_an_item_holds_on_its_days_and_two_of_one_mark_never_meet():
    old = AuditItemFactory(valid_to=date(2023, 4, 1))
    new = AuditItemFactory(valid_from=date(2023, 4, 1))
    assert [list(type(old).objects.as_of(day)) for day in (date(2023, 3, 31), date(2023, 4, 1))] == [[old], [new]]
    with pytest.raises(ValidationError, match="重複しています"):
        AuditItemFactory(valid_from=date(2024, 4, 1))


def test_the_list_of_a_year_asks_the_same_statements_with_any_number_of_audits(office, django_assert_max_num_queries):
    year = fiscal_year.of(timezone.localdate())
    for number in range(12):
        audit = Audit(
            fiscal_year=year,
            department=DepartmentFactory(name=f"第{number}課"),
            name=f"第{number}課",
            token=uuid.uuid4(),
        )
        audit.save_as(SYSTEM, action="plan_audit")
    with django_assert_max_num_queries(14):
        assert len(office.get(reverse("audit_list")).context["rows"]) == 12


@pytest.mark.parametrize("role", [Role.CLERK, Role.OFFICE])
def test_the_audited_department_sees_only_the_plan_until_the_result_is_settled(client, role):
    AuditItemFactory()
    department = DepartmentFactory()
    audit = answered(planned(department), ア="unmet")
    finding = add_finding(audit, item=AuditItem.objects.get(), text="施錠がない", due_on=None, actor=SYSTEM, on=TODAY)
    client.force_login(person(role, department))
    closed = [("view_auditfinding", finding), ("print_improvement", finding), ("print_audit", audit)]

    page = client.get(audit.get_absolute_url()).text
    assert "監査予定日" in page
    assert [words for words in ("施錠がない", "登録票を確認", ">行っていない", "1件") if words in page] == []
    for name, row in [*closed, ("edit_finding", finding), ("withdraw_finding", finding), ("answer_audit", audit)]:
        assert client.get(reverse(name, args=[row.pk])).status_code in (403, 404), name
    settle_audit(audit, actor=SYSTEM, on=TODAY)
    assert "施錠がない" in client.get(audit.get_absolute_url()).text
    assert [client.get(reverse(name, args=[row.pk])).status_code for name, row in closed] == [200] * 3


@pytest.mark.parametrize("reply", ["met", "none"])
def test_an_item_with_a_finding_is_settled_only_as_unmet(office, reply):
    item, audit = AuditItemFactory(), planned()
    add_finding(audit, item=item, text="施錠の記録がない", due_on=None, actor=SYSTEM, on=TODAY)
    audit = answered(audit, ア=reply)
    with pytest.raises(DomainError, match="「行っていない」ではありません（ア）"):
        settle_audit(audit, actor=SYSTEM, on=TODAY)
    assert "指摘事項のある監査項目（ア）" in office.get(audit.get_absolute_url()).text
    assert "（指摘事項あり）" in result_fragment(audit)
    assert "（指摘事項あり）" not in result_fragment(settle_audit(answered(audit, ア="unmet"), actor=SYSTEM, on=TODAY))


def test_a_plan_offers_the_sections_of_its_own_year(office):
    year = fiscal_year.of(timezone.localdate()) + 1
    april, october = date(year, 4, 1), date(year, 10, 1)
    old = DepartmentFactory(name="旧課", valid_to=april)
    new = DepartmentFactory(name="新課", valid_from=april, valid_to=october)
    page = reverse("plan_audit", query={"year": year})
    assert [
        ("旧課" in text, "新課" in text) for text in (office.get(url).text for url in (reverse("plan_audit"), page))
    ] == [
        (True, False),
        (False, True),
    ]
    for department, day, status in ((old, "", 422), (new, october, 422), (new, april, 303)):
        given = without_ticks(office, page) | {"department": department.pk, "kind": "office", "planned_on": day}
        assert office.post(page, given).status_code == status
    assert Audit.objects.get().fiscal_year == year
