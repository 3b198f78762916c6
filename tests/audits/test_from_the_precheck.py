"""An audit's result begins from its 事前点検, and ends in papers that the department can print."""

import subprocess
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from oversight.audits.models import Audit, AuditFinding, AuditItem, FindingStatus, Reply
from oversight.audits.services.results import Said, answer_audit
from oversight.audits.standard_items import standard_items
from tests.audits.factories import AuditItemFactory, planned
from tests.files.conftest import pdf
from tests.organization.factories import DepartmentFactory, person
from tests.visiting import Visitor, words_of
from tests.walking import Walk

pytestmark = pytest.mark.django_db


def text_of(response):
    read = subprocess.run(["pdftotext", "-raw", "-", "-"], input=response.content, capture_output=True, check=True)
    return "".join(read.stdout.decode().split())


def test_from_the_plan_to_the_confirmed_improvement_in_24_page_loads():
    items, today, walk = [AuditItemFactory(**one) for one in standard_items()], timezone.localdate(), Walk()
    department = DepartmentFactory(name="税務課")
    office, clerk = person(Role.OFFICE, DepartmentFactory(name="情報公開課")), person(Role.CLERK, department)
    training = next(one for one in items if one.register == "trainings")
    walk.home(office)
    walk.page = walk.visitor.open(reverse("audit_list"))
    walk.loads += ["the menu's entry", walk.page.url]
    walk.press("監査を計画")
    walk.press("登録", department=department.pk, kind="office", planned_on=str(today))
    walk.press("監査員を指名*")
    walk.press("指名", user=office.pk)
    page = walk.press("結果を入力*")
    assert "研修の記録がありません" in page.response.text
    replies = {f"reply_{one.pk}": "met" for one in items if one != training} | {"held_on": f"{today:%Y.%m.%d}"}
    refused = walk.visitor.press(page, page.primary()[0], replies)
    assert list(refused.response.context["form"].errors) == ["evidence"]
    due_on = today + timedelta(days=30)
    walk.press("保存", evidence="課長への聞き取り", due_on=str(due_on), **replies, **{f"faults_{training.pk}": True})
    walk.press("結果を確定*")

    walk.home(clerk)
    walk.press("報告*")
    proof = SimpleUploadedFile("記録.pdf", pdf())
    walk.press("報告", improvement="課内研修を行った。", improved_on=f"{today:%Y/%m/%d}", proof=proof)
    walk.home(office)
    walk.press("報告を確認*研修の記録*")
    walk.press("改善を確認*")
    walk.check(24)
    assert Notice.objects.get(user=clerk, text__contains="改善を報告してください").read_at

    audit, finding = Audit.objects.get(), AuditFinding.objects.get()
    assert (finding.status, finding.item, finding.due_on) == (FindingStatus.DONE, training, due_on)
    assert audit.answers.get(item=training).reply == Reply.UNMET
    client, other = Visitor(clerk).client, Visitor(person(Role.CLERK)).client
    for page, row, words in [("print_audit", audit, "課長への聞き取り"), ("print_improvement", finding, "課内研修を")]:
        url = reverse(page, args=[row.pk])
        assert url in client.get(row.get_absolute_url()).text
        text = text_of(client.get(url))
        assert (words in text, "研修の記録がありません" in text, other.get(url).status_code) == (True, True, 404)


def test_one_press_on_the_precheck_makes_a_finding_but_not_for_the_audited():
    AuditItemFactory(register="trainings")
    today, department = timezone.localdate(), DepartmentFactory()
    audit = planned(department, fiscal_year=fiscal_year.of(today), planned_on=today)
    url, auditor = reverse("audit_precheck", args=[audit.pk]), Visitor(person(Role.AUDITOR))

    def buttons(page):
        return [one for one in page.buttons() if words_of(one).startswith("指摘事項にする")]

    assert buttons(Visitor(person(Role.CLERK, department)).open(url)) == []
    page = auditor.open(url)
    auditor.press(page, buttons(page)[0])
    assert AuditFinding.objects.get(item=AuditItem.objects.get()).text.startswith(department.full_name)
    assert buttons(auditor.open(url)) == []
    answers = {AuditItem.objects.get(): Said("unmet", "台帳")}
    answer_audit(audit, held_on=today, answers=answers, remarks="", lock=audit.lock, on=today, actor=SYSTEM)
    assert "改善の期限がない指摘事項が1件" in auditor.open(audit.get_absolute_url()).response.text


def test_the_auditor_sees_who_held_which_role_on_a_day():
    today, former = timezone.localdate(), person(Role.HEAD, name="見本 前任")
    former.assignments.get().store_as(SYSTEM, action="edit_organization", valid_to=today - timedelta(days=9))
    client, url = Visitor(person(Role.AUDITOR)).client, reverse("role_list")
    assert "見本 前任" not in client.get(url).text
    assert "見本 前任" in client.get(url, {"as_of": str(today - timedelta(days=10))}).text
    assert Visitor(person(Role.CLERK)).client.get(url).status_code == 403
