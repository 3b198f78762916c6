"""What differs among the kinds of papers."""

from datetime import time, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from councils.meetings.services.convening import convene_meeting
from councils.minutes.services.minutes import publish_minutes
from incidents.duties.facts import persons_of
from incidents.duties.standing import duties_of
from incidents.models import Incident, Statement, StatementKind
from incidents.statements.services import issue_statement
from nerima_core.dispatches.errors import NotApproved, NotApprover
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.dispatches.services.after_issue import cancel_dispatch, correct_dispatch, record_return, record_sending
from nerima_core.dispatches.services.approvals import (
    record_approval,
    return_dispatch,
    submit_dispatch,
    submit_paper,
)
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.files.services import content_of
from nerima_core.history.fact_snapshots import FactsChanged
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.municipality import organ_name
from nerima_core.organization.rules import NotPermitted
from nerima_core.web.tasks.alerts import alerts_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import issue_annual_report
from tests.audits import test_audit_papers as audit_papers
from tests.audits.factories import AuditItemFactory, planned
from tests.audits.factories import settled as settled_audit
from tests.councils.factories import TermFactory, meeting_of
from tests.councils.sittings import post_previewed, sitting, told
from tests.disclosures.factories import received
from tests.dispatches.desk import (
    TODAY,
    approved,
    browser,
    choose,
    dispatch_of,
    groups,
    office,
    read_and_approve,
    submitted,
)
from tests.home.dashboards import tasks
from tests.incidents.pages import boxes
from tests.incidents.test_statements import KNOWN, complete, drafted, issued
from tests.incidents.test_steps import step
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import fold, text_of
from tests.public.test_minutes import settled
from tests.reports.factories import table_issued
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
AS_OFFERED = {"submit_for_approval": "as_offered"}
BY = {"on": TODAY, "actor": SYSTEM}


def _desk():
    seed_layouts(SYSTEM)
    choose()
    desk = office()
    desk.prompt = complete(drafted(kind=StatementKind.PROMPT, law="act"))
    return desk


_rows, desk = shared(_desk)


def test_a_prompt_report_may_go_first_and_is_approved_afterwards(desk):
    notice = complete(drafted(desk.prompt.incident, StatementKind.NOTICE))
    with refused(NotApproved):
        issued(notice)
    with rolled_back():
        return_dispatch(submitted(desk.prompt, desk), reason="件数を確認", actor=desk.head)
        with refused(NotApproved, "差し戻"):
            issued(desk.prompt)
    dispatch = dispatch_of(issued(desk.prompt))
    assert "事後決裁" in tasks(desk.head, "papers_to_approve")[0].detail
    submit_dispatch(return_dispatch(dispatch, reason="続報で補うこと", actor=desk.head), on=TODAY, actor=desk.clerk)
    assert read_and_approve(dispatch, on=TODAY, actor=desk.head).sent_on == KNOWN


def test_where_approvals_are_recorded_that_of_a_prompt_report_stays_a_task(desk):
    choose(Mode.RECORDED)
    dispatch = dispatch_of(issued(desk.prompt))
    assert tasks(desk.clerk, "papers_to_send")[0].button == "決裁を記録"
    with refused(ValidationError, "起案者"):
        record_approval(dispatch, approved_on=TODAY, approver=desk.clerk.name, on=TODAY, actor=desk.clerk)
    record_approval(dispatch, approved_on=TODAY, approver="情報公開課長", on=TODAY, actor=desk.clerk)
    assert tasks(desk.clerk, "papers_to_send") == []


def test_a_report_counts_from_its_sending(desk):
    def facts():
        incident = Incident.objects.get(pk=desk.prompt.incident_id)
        told = [(one.told_on.start, one.means) for one in incident.tellings.in_use()]
        return duties_of(incident, TODAY).deadlines[0].met_on, incident.reported_on.start, told

    approved(desk.prompt, desk, KNOWN)
    given = {"records_telling": True, "lock": desk.prompt.lock}
    prompt = issue_statement(desk.prompt, on=KNOWN, actor=SYSTEM, **given)
    dispatch = dispatch_of(prompt)
    assert facts() == (None, None, [])
    assert not Statement.objects.leak_reports_in(2024).exists()
    assert step(browser(desk.clerk), prompt.incident).button.url == reverse("record_sending", args=[dispatch.pk])
    for day, way in ((KNOWN + timedelta(2), "form"), (KNOWN + timedelta(6), "mail")):
        record_sending(dispatch, sent_on=day, way=way, **BY)
        assert facts() == (day, day, [(day, way)])
    assert duties_of(prompt.incident, TODAY).deadlines[0].is_late
    record_return(dispatch, returned_on=(day := KNOWN + timedelta(8)), **BY)
    assert facts() == (None, None, [])
    assert "返戻" in step(browser(desk.clerk), prompt.incident).note
    with refused(ValidationError, "返戻日"):
        record_sending(dispatch, sent_on=day - timedelta(1), way="form", **BY)
    assert record_sending(dispatch, sent_on=day, way="form", **BY).returned_days == [(KNOWN + timedelta(6), day)]
    assert facts() == (day, day, [(day, "form")])
    new = correct_dispatch(dispatch, **BY)
    assert "付け6練総情第12号の書面に誤り" in browser(desk.clerk).get(new.get_absolute_url()).text
    cancel_dispatch(dispatch, reason="別の事故の報告", **BY)
    assert facts() == (None, None, [])


def test_an_audit_paper_is_approved_within_the_audit(desk):
    AuditItemFactory()
    audited = DepartmentFactory(name="住宅課")
    settled_audit(planned(audited))
    paper, concerned = audit_papers.filled(audit_papers.drafted()), person(Role.AUDITOR, audited)
    with refused(NotApprover, "監査"):
        submitted(paper, desk)
    auditor, dispatch = person(Role.AUDITOR), submitted(paper, desk)
    for user, refusal in ((desk.head, NotPermitted), (concerned, NotApprover)):
        with refused(refusal):
            read_and_approve(dispatch, on=TODAY, actor=user)
    with rolled_back():
        choose(Mode.RECORDED)
        with refused(ValidationError, "監査対象"):
            audit_papers.issued(paper, particulars=IssueDetails(approved_on=paper.paper_day, approver="住宅課長"))
    assert approve_on_the_page(auditor).status_code == 303
    assert audit_papers.issued(paper, on=TODAY).stage == "sent"


def approve_on_the_page(approver):
    client = browser(approver)
    url = tasks(approver, "papers_to_approve")[0].url
    assert client.post(url).status_code == 409  # without the digest of the page that was read
    return client.post(url, {"seen": client.get(url).context["seen"]})


def test_an_audit_paper_is_submitted_from_its_own_page_and_its_page_of_issue_opened_once(desk):
    AuditItemFactory()
    settled_audit(planned(DepartmentFactory(name="住宅課")))
    paper, auditor, clerk = audit_papers.filled(audit_papers.drafted()), person(Role.AUDITOR), browser(desk.clerk)
    url = reverse("issue_audit_paper", args=[paper.pk])
    assert 'value="as_offered"' in clerk.get(paper.get_absolute_url()).text
    assert clerk.post(url, AS_OFFERED)["Location"] == paper.get_absolute_url()
    assert "監査の担当者に決裁を依頼しました" in clerk.get(paper.get_absolute_url()).text
    assert approve_on_the_page(auditor).status_code == 303
    assert tasks(desk.clerk, "papers_to_send")[0].url == url
    assert clerk.post(url, boxes(clerk, url))["Location"] == reverse("record_sending", args=[paper.dispatch_key])
    assert (dispatch_of(paper).status, dispatch_of(paper).paper_day) == ("issued", TODAY)


def test_a_convocation_is_approved_as_typed_and_a_second_one_names_the_first(desk):
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")
    secretary, url = browser(person(Role.SECRETARIAT, desk.department)), reverse("convene_meeting", args=[meeting.pk])
    typed = {"text": "資料は後日送付します。", "reply_by": str(TODAY + timedelta(10))}
    typed["previewed"] = secretary.get(url).context["previewed"]
    assert secretary.post(url, boxes(secretary, url) | typed | {"submit_for_approval": "1"}).status_code == 303
    dispatch = read_and_approve(Dispatch.objects.latest("pk"), on=TODAY, actor=desk.head)
    form = boxes(secretary, url) | {"has_seal": "", "allow_missing": ""}
    assert "内容が変わりました" in post_previewed(secretary, url, form | {"text": "別の文"}).text
    with rolled_back():
        meeting.place = "別の会議室"
        meeting.save_as(SYSTEM, action="edit_meeting")
        previewed = secretary.get(url).context["previewed"]
        assert secretary.post(url, form | {"previewed": previewed}).status_code == 409  # the approval has just lapsed
        assert Dispatch.objects.get(pk=dispatch.pk).status == "draft"
    assert post_previewed(secretary, url, form).status_code == 303
    with rolled_back():
        meeting.refresh_from_db()
        meeting.store_as(SYSTEM, action="edit_meeting", place="別の会議室")
        colleague = person(Role.SECRETARIAT, desk.department)
        assert tasks(colleague, "meetings")[0].button == "再発出"
        assert secretary.post(url, boxes(secretary, url) | {"submit_for_approval": "1"}).status_code == 303
        assert tasks(colleague, "meetings")[0].button != "再発出"
        assert tasks(colleague, "papers_to_send") == []
        read_and_approve(Dispatch.objects.latest("pk"), on=TODAY, actor=desk.head)
        assert [one.button for one in tasks(colleague, "papers_to_send")] == ["発出"]
    choose(Mode.NONE)
    second = convene_meeting(meeting, actor=SYSTEM).convocation
    dispatch.refresh_from_db()
    assert dispatch.status == "replaced"
    assert fold(f"{dispatch.citation}の通知に代わる") in fold(text_of(content_of(second.file)))


def test_a_convocation_that_is_submitted_from_its_step_is_approved_as_its_page_opens(desk):
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室", starts_at=time(10))
    secretary, url = browser(person(Role.SECRETARIAT, desk.department)), reverse("convene_meeting", args=[meeting.pk])
    told(meeting)
    assert 'value="as_offered"' in secretary.get(meeting.get_absolute_url()).text
    assert secretary.post(url, AS_OFFERED)["Location"] == meeting.get_absolute_url()
    desk.department.store_as(SYSTEM, action="edit_organization", head_title="見本課長")
    dispatch = read_and_approve(Dispatch.objects.latest("pk"), on=TODAY, actor=desk.head)
    assert dispatch.approver == f"{desk.head.name}　見本課長"
    assert (
        post_previewed(secretary, url, boxes(secretary, url) | {"has_seal": "", "allow_missing": ""}).status_code == 303
    )
    assert Dispatch.objects.latest("pk").status == "issued"


def test_the_approver_of_a_notice_reads_to_how_many_it_goes(desk):
    notice = complete(drafted(desk.prompt.incident, StatementKind.NOTICE))
    page = browser(desk.head).get(reverse("approve_dispatch", args=[submitted(notice, desk).pk]))
    assert f"この通知の対象は{persons_of(notice.incident.quantities.all()).least:,}人です" in page.text


def test_minutes_are_published_after_their_approval(desk):
    minutes, clerk = settled(sitting()), browser(desk.clerk)
    with refused(NotApproved):
        publish_minutes(minutes, actor=SYSTEM)
    url = reverse("confirm_publication", args=[minutes.pk])
    assert url in clerk.get(minutes.get_absolute_url()).text
    assert clerk.post(url, AS_OFFERED)["Location"] == reverse("meeting_minutes", args=[minutes.meeting_id])
    read_and_approve(Dispatch.objects.latest("pk"), on=TODAY, actor=desk.head)
    assert tasks(desk.clerk, "papers_to_send")[0].url == url
    assert tasks(desk.clerk, "papers_to_send")[0].verb == "書類を公開する"
    assert {"minutes", "papers_to_send"} & set(groups(person(Role.SECRETARIAT, desk.department))) == {"papers_to_send"}
    assert clerk.post(url).status_code == 303
    minutes.refresh_from_db()
    assert minutes.published_on == TODAY


def test_a_figure_that_changes_voids_the_approval_of_the_annual_report(desk):
    def issue(remark="注記"):
        return issue_annual_report(2024, issued_on=TODAY, remark=remark, lock=0, **BY)

    table_issued(2024)
    report = AnnualReport.objects.of_year(2024)
    dispatch = submit_paper("annual-report", report, options={"remark": "注記"}, on=TODAY, actor=desk.clerk)
    assert browser(desk.head).get(dispatch.get_absolute_url()).status_code == 200
    read_and_approve(dispatch, on=TODAY, actor=desk.head)
    with refused(NotApproved, "変わりました"):
        issue("別の注記")
    with rolled_back():
        received(KNOWN)
        with refused(FactsChanged, "請求件数"):
            issue()
    assert issue().issued_on == TODAY


def test_mail_about_an_incidents_paper_has_its_number_and_leads_to_its_desk(desk):
    incident, dispatch = desk.prompt.incident, submitted(desk.prompt, desk)
    reminded = [str(alert) for _, alert in alerts_of(desk.head, TODAY, lambda one: one.code == "papers_to_approve")]
    return_dispatch(dispatch, reason="件数を確認", actor=desk.head)
    notices = Notice.objects.filter(text__contains=desk.prompt.get_kind_display())
    assert {(one.user, one.url) for one in notices} == {
        (user, f"{incident.get_absolute_url()}?paper={desk.prompt.pk}") for user in (desk.head, desk.clerk)
    }
    assert [incident.title in text for text in (*reminded, *(one.text for one in notices))] == [False] * 3


def test_an_incidents_paper_shows_the_last_number_beside_its_empty_field(desk):
    Dispatch(kind="letter", row=0, title="通知", organ=organ_name(), paper_day=TODAY, number="見本第6号").store_as(
        SYSTEM, action="issue_letter", status="sent"
    )
    desk.prompt.store_as(SYSTEM, action="edit_statement", number="")
    page = browser(desk.clerk).get(reverse("complete_statement", args=[desk.prompt.incident_id, desk.prompt.pk]))
    assert "最後に使用した番号は、見本第6号" in page.text
    notice = complete(drafted(desk.prompt.incident, StatementKind.NOTICE, day=TODAY))
    submitted(notice.store_as(SYSTEM, action="edit_statement", number="見本第7号"), desk)  # its number is encrypted
    assert "最後に使用した番号は、見本第7号" in browser(desk.clerk).get(page.request["PATH_INFO"]).text
