"""監査の資料: drafted from what the audits found, edited, issued; then it never changes."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from incidents.statements.checks import Unfilled, WrongPaperDay
from incidents.statements.staff_names import NamesStaff
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import NoLongerDraft
from nerima_core.dispatches.models import Approval
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.dispatches.services.locks import dispatch_for_draft
from nerima_core.history.errors import DomainError, IssuedIsFrozen
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_privacy.home.worklist.rows import row_for
from oversight.audits.models import AuditPaper
from oversight.audits.services.findings import add_finding
from oversight.audits.services.papers import (
    draft_audit_paper,
    drop_audit_paper,
    edit_audit_paper,
    issue_audit_paper,
)
from tests.audits.factories import TODAY, AuditItemFactory, planned, settled
from tests.home.dashboards import groups
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import text_of
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def layouts_and_an_item():
    seed_layouts(SYSTEM)
    AuditItemFactory()


_rows, _ = shared(layouts_and_an_item)


def drafted(actor=SYSTEM):
    return draft_audit_paper(fiscal_year=2024, paper_day=TODAY, actor=actor)


def filled(paper, **given):
    """The draft with every blank filled in."""
    texts = {name: getattr(paper, name).replace("（記入してください）", "手引") for name in ("overview", "results")}
    said = {name: getattr(paper, name) for name in ("title", "issuer", "paper_day", "lock")}
    return edit_audit_paper(paper, actor=SYSTEM, **said | texts | given)


def issued(paper, on=TODAY, **given):
    given = {"particulars": IssueDetails(sent_on=on), "lock": paper.lock, "actor": SYSTEM} | given
    return issue_audit_paper(paper, on=on, **given)


def test_it_tells_each_finding_and_leaves_open_what_is_not_settled():
    first = planned(DepartmentFactory(name="住宅課"))
    for text in ("施錠の記録が\nない", "台帳｜帳票の区別がない"):
        add_finding(first, item=None, text=text, due_on=None, actor=SYSTEM, on=TODAY)
    settled(first)
    settled(planned(DepartmentFactory(name="税務課")))
    planned(DepartmentFactory(name="収納課"), planned_on=date(2024, 12, 2))
    assert drafted().results.splitlines() == [
        "監査対象｜監査実施日｜指摘事項",
        "区民部 住宅課｜９月１０日｜施錠の記録が ない",
        "｜｜台帳／帳票の区別がない",
        "区民部 税務課｜９月１０日｜なし",
        "区民部 収納課｜（記入してください）｜（記入してください）",
    ]


def test_the_approver_is_told_how_the_table_differs_from_the_results():
    audit = planned(DepartmentFactory(name="住宅課"))
    for text in ("施錠の記録がない", "USBメモリ(2本)の台帳がない"):
        add_finding(audit, item=None, text=text, due_on=None, actor=SYSTEM, on=TODAY)
    settled(audit)
    settled(planned(DepartmentFactory(name="税務課")))
    paper = drafted()
    header, first, second, other = paper.results.splitlines()

    def cautions(*lines):
        paper.results = clean("\n".join(lines))
        return "".join(kinds.get(paper.PAPER_KIND).cautions(paper))

    assert cautions("結果は、次のとおりです。", header, other, first, second, "", "以上") == ""
    assert "表にない行：「区民部 住宅課｜９月１０日｜USBメモリ" in cautions(header, first, other)
    assert "結果にない行：「区民部 税務課｜９月１０日｜USBメモリ" in cautions(header, first, other, second)
    assert "｜施錠の記録がある」" in cautions(header, first.replace("ない", "ある"), second, other)


class TestAfterAnAudit:
    _audit, _ = shared(settled, scope="class")

    def test_it_bears_the_department_of_who_drafts_it(self):
        assert drafted(person(Role.OFFICE, DepartmentFactory(name="公開課"))).issuer == "区民部公開課"

    def test_nothing_goes_out_with_a_blank_or_on_a_wrong_day(self):
        paper = drafted()
        with pytest.raises(Unfilled, match="実施概要"):
            issued(paper)
        paper = filled(paper)
        with pytest.raises(ValidationError, match="送付した日"):
            issued(paper, particulars=IssueDetails(sent_on=TODAY + timedelta(days=1)))
        with pytest.raises(WrongPaperDay):
            issued(paper, on=TODAY - timedelta(days=1))
        assert AuditPaper.objects.get().status == PaperStatus.DRAFT

    def test_no_name_of_the_staff_goes_out(self):
        person(Role.CLERK, name="練馬 花子")
        paper = filled(drafted(), results="練馬主任が鍵を管理している。")
        with pytest.raises(NamesStaff, match="結果概要の「練馬主任」"):
            issued(paper)

    def test_what_was_issued_stays_whatever_asks_for_a_change(self):
        paper = issued(filled(drafted()))
        for step in (lambda: filled(paper), lambda: drop_audit_paper(paper, reason="誤り", actor=SYSTEM)):
            with pytest.raises(NoLongerDraft, match="発出済"):
                step()
        paper.title = "別の件名"
        with pytest.raises(IssuedIsFrozen):
            paper.save_as(SYSTEM, action="edit_audit_paper")

    def test_the_office_drafts_edits_and_issues_it_on_its_pages(self):
        office = signed_in(Role.OFFICE)
        paper = drafted()
        page = reverse("edit_audit_paper", args=[paper.pk])
        given = boxes(office, page)
        given |= {name: given[name].replace("（記入してください）", "手引") for name in ("overview", "results")}
        assert office.post(page, given | {"title": "監査について"}).status_code == 303
        shown = office.get(paper.get_absolute_url()).content.decode()
        assert "下書き" in shown
        assert "監査について" in shown
        page = reverse("issue_audit_paper", args=[paper.pk])
        assert office.post(page, boxes(office, page)).status_code == 303
        paper.refresh_from_db()
        went_out = office.get(reverse("print_audit_paper", args=[paper.pk])).headers["Location"]
        assert "監査について" in text_of(b"".join(office.get(went_out)))
        readers = {
            role: signed_in(role).get(paper.get_absolute_url()).status_code for role in Role if role != Role.SYSTEM
        }
        assert {role for role, status in readers.items() if status == 200} == {
            Role.OFFICE,
            Role.SECRETARIAT,
            Role.AUDITOR,
        }

    def test_the_task_to_issue_it_is_not_due_before_its_date(self):
        office, day = person(Role.OFFICE), timezone.localdate() + timedelta(days=60)
        paper = filled(drafted(), paper_day=day)

        def target(code):
            (group,) = groups(office, only=code)
            return row_for(group.source, group.rows[0], 0).target

        assert target("audit_papers") == day
        dispatch = dispatch_for_draft(kinds.get(paper.PAPER_KIND), paper)
        dispatch.store_as(SYSTEM, action="approve_dispatch", approval=Approval.APPROVED, paper_day=day)
        assert target("papers_to_send") == day

    def test_a_draft_is_dropped_with_its_reason(self):
        office, paper = signed_in(Role.OFFICE), drafted()
        page = reverse("drop_audit_paper", args=[paper.pk])
        assert [office.post(page, {"reason": reason}).status_code for reason in ("", "二重に作ったため")] == [422, 303]
        assert not AuditPaper.objects.standing().exists()


def test_a_year_without_an_audit_has_no_paper():
    with pytest.raises(DomainError, match="令和6年度"):
        drafted()
