"""No kind of paper goes out on facts that have changed since it was made."""

import re
from datetime import time, timedelta
from functools import partial
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from councils.agenda.services.agenda import add_block, add_item, put_on_agenda
from councils.meetings.services.convening import convene_meeting
from councils.members.services.members import hold_office
from councils.minutes.services.minutes import publish_minutes, send_minutes, settle_minutes
from councils.models import BlockKind
from councils.papers.services import require_distributable
from disclosures.decisions.services.deciding import withdraw_request
from disclosures.letters.services.issuance import issue_letter
from incidents.models import StatementKind
from incidents.statements.services import issue_statement
from nerima_core.dispatches import kinds
from nerima_core.dispatches.errors import NotApproved
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.dispatches.services.after_issue import correct_dispatch
from nerima_core.dispatches.services.approvals import ApprovalState, lapse_if_changed, submit_paper
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import REFRESH, FactsChanged
from nerima_core.history.page_tokens import FIELD
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, Succession
from nerima_privacy.home.inbox import inbox_of
from nerima_privacy.reports.models import AnnualReport
from nerima_privacy.reports.services.annual import issue_annual_report
from oversight.audits.services.findings import add_finding
from registry.records.proposals.services.steps import withdraw_proposal
from tests.audits import test_audit_papers as audit_papers
from tests.audits.factories import AuditItemFactory, planned
from tests.audits.factories import settled as settled_audit
from tests.councils import letters as council_letters
from tests.councils.factories import AppointmentFactory, TermFactory, meeting_of
from tests.councils.sittings import sitting
from tests.disclosures import letters
from tests.disclosures.factories import received
from tests.dispatches.desk import TODAY, approved, browser, choose, office, read_and_approve, submitted
from tests.dispatches.test_present_facts import moved
from tests.ending import end_transaction
from tests.incidents import test_statements as statements
from tests.incidents.factories import confirmed, edited, ticked
from tests.incidents.pages import boxes
from tests.organization.factories import DepartmentFactory, person
from tests.public.test_minutes import settled
from tests.records.factories import proposal_in
from tests.reports.factories import table_issued
from tests.wards import shared
from tests.web.test_page_versions import version_in
from tests.writes import refused

pytestmark = pytest.mark.django_db
BY = {"on": TODAY, "actor": SYSTEM}


def _desk():
    letters.ward()
    choose()
    desk = office()
    desk.auditor = person(Role.AUDITOR)
    return desk


_rows, desk = shared(_desk)


def rename(department, name):
    department.valid_to = TODAY
    department.save_as(SYSTEM, action="reorganize", reason="組織改正")
    heir = DepartmentFactory(name=name, parent=department.parent, valid_from=TODAY)
    Succession(before=department, after=heir, on=TODAY).save_as(SYSTEM, action="reorganize", reason="組織改正")


def paper(row, change, issue, label, **options):
    return SimpleNamespace(row=row, change=change, issue=issue, label=label, options=options)


def letter():
    row = letters.edited(letters.drafted(letters.decided().case))
    return paper(row, partial(moved, row.case), lambda row: issue_letter(row, lock=row.lock, **BY), "宛先")


def statement():
    row = statements.complete(statements.drafted(kind=StatementKind.NOTICE))
    issue = partial(statements.issued, on=TODAY)
    return paper(row, partial(confirmed, row.incident, cause="設定の誤り"), issue, "原因")


def audit_paper():
    AuditItemFactory()
    settled_audit(planned(DepartmentFactory(name="住宅課")))
    drafter = DepartmentFactory(name="公開課")
    row = audit_papers.filled(audit_papers.drafted(person(Role.OFFICE, drafter)))
    return paper(row, partial(rename, drafter, "情報政策課"), audit_papers.issued, "発出者")


def convocation():
    row = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室", starts_at=time(10))
    issue = partial(convene_meeting, actor=SYSTEM)
    return paper(row, partial(AppointmentFactory, term=row.term), issue, "宛先の委員")


def council_letter():
    term = TermFactory()
    row = council_letters.drafted(council_letters.asked(meeting_of(term)), "consultation")
    elect = partial(hold_office, AppointmentFactory(term=term), office="chair", actor=SYSTEM)
    return paper(row, elect, council_letters.issued, "宛名")


def minutes():
    row = settled(sitting(members=3, present=3))

    def change():
        absent = row.meeting.attendances.first()
        absent.came = False
        absent.save_as(SYSTEM, action="record_presence")

    return paper(row, change, partial(publish_minutes, actor=SYSTEM), "出席者（委員）")


def annual_report():
    def issue(row, day=TODAY):
        return issue_annual_report(2024, issued_on=day, remark="注記", lock=row.lock, **BY)

    table_issued(2024)
    return paper(
        AnnualReport.objects.of_year(2024), partial(received, statements.KNOWN), issue, "請求件数", remark="注記"
    )


PAPERS = {
    "letter": letter,
    "statement": statement,
    "audit-paper": audit_paper,
    "convocation": convocation,
    "council-letter": council_letter,
    "minutes": minutes,
    "annual-report": annual_report,
}


OUTPUTS = {
    "statement": ["print_statement", "export_statement"],
    "audit-paper": ["print_audit_paper"],
    "council-letter": ["print_council_letter", "export_council_letter"],
}


def version(client, url):
    """What the page's form carries."""
    end_transaction()
    return {FIELD: re.search(f'name="{FIELD}" value="([^"]+)"', client.get(url).text)[1]}


def approve(code, row, desk, options):
    dispatch = submit_paper(code, row, options=options, on=TODAY, actor=desk.clerk)
    return read_and_approve(dispatch, on=TODAY, actor=desk.auditor if code == "audit-paper" else desk.head)


@pytest.mark.parametrize("kind", kinds.every(), ids=lambda kind: kind.code)
def test_no_kind_is_issued_when_its_addressee_has_changed_after_the_approval(desk, kind):
    """What has no addressee changes in a fact that it prints. The button takes it, and a new approval is needed."""
    one, clerk = PAPERS[kind.code](), browser(desk.clerk)
    dispatch = approve(kind.code, one.row, desk, one.options)
    assert ApprovalState.of(kind, kind.get(dispatch.row)).is_approved
    one.change()
    with refused(FactsChanged, one.label):
        one.issue(kind.get(dispatch.row))
    button = kind.refresh_url(one.row, dispatch)
    for url in (kind.url(dispatch), kind.issue_url(dispatch)):
        page = clerk.get(url).text
        assert (one.label in page, page.count(f'action="{button}"')) == (True, 1), url
    assert "決裁済みです" not in clerk.get(kind.url(dispatch)).text
    for route in OUTPUTS.get(kind.code, ()):
        assert clerk.get(kind.url(dispatch, route))["Location"] == kind.url(dispatch), route
    assert clerk.post(button).status_code == 303
    row = one.row.case.letters.get(status="draft") if kind.code == "letter" else kind.get(dispatch.row)
    assert not ApprovalState.of(kind, row).changes
    if kind.code == "minutes":
        assert row.members.endswith(f"欠席：{one.row.members.split('、')[0]}")
        row = settle_minutes(send_minutes(row, actor=SYSTEM), actor=SYSTEM)
    with refused(NotApproved):
        one.issue(row)


def test_an_old_window_responds_409_when_the_facts_have_changed(desk):
    clerk, head, one = browser(desk.clerk), browser(desk.head), letter()
    url = reverse("issue_letter", args=[one.row.case_id, one.row.pk])
    form = boxes(clerk, url) | version(clerk, url)
    one.change()
    for button in ({}, {"submit_for_approval": "1"}):
        response = clerk.post(url, form | button)
        assert (response.status_code, "現在：転居先" in response.text) == (409, True)
    prompt = statements.complete(statements.drafted(kind=StatementKind.PROMPT, law="act"))
    url = reverse("approve_dispatch", args=[submitted(prompt, desk).pk])
    form = version(head, url) | {"seen": head.get(url).context["seen"]}
    edited(prompt.incident, "1800名分")
    response = head.post(url, form)
    assert response.status_code == 409
    assert "1,800" in "".join(change.after for change in response.context["stale_page"].changes)


def test_a_report_that_differs_offers_nothing_to_copy(desk):
    def offered():
        page = clerk.get(statements.page("copy_statement", prompt)).text
        return "data-copy=" in page, "現在：" in page, f'action="{button}"' in page

    choose(Mode.NONE)
    prompt = statements.complete(statements.drafted(kind=StatementKind.PROMPT, law="act"))
    clerk, button = browser(desk.clerk), statements.page("redraft_section", prompt)
    incident = edited(prompt.incident, "1800名分")
    assert offered() == (False, True, True)
    clerk.post(button)
    assert offered() == (False, False, False)  # its 概要 is older than the count
    prompt.refresh_from_db()
    ticked(prompt)
    assert offered() == (True, False, False)
    prompt.refresh_from_db()
    issue_statement(prompt, lock=prompt.lock, **BY)
    assert offered() == (True, False, False)
    edited(incident, "1900名分")
    assert offered() == (False, True, False)
    for url in (prompt.get_absolute_url(), reverse("record_sending", args=[prompt.dispatch_key])):
        assert "作成した後に" in clerk.get(url).text


def test_an_annual_report_names_the_cells_that_changed(desk):
    case, report = received(statements.KNOWN), annual_report()
    approve("annual-report", report.row, desk, report.options)
    withdraw_request(case, withdrawn_on=statements.KNOWN, **BY)
    found = ApprovalState.of(kinds.get("annual-report"), report.row).changes
    assert "1" in {one.after for one in found if "取下げ" in one.label}


def test_a_paper_is_dated_at_its_issue_and_never_before_its_approval(desk):
    release = statements.complete(statements.drafted(kind=StatementKind.PRESS_RELEASE))
    before = statements.texts(release)
    approved(release, desk)
    release = issue_statement(release, lock=release.lock, **BY)
    assert (release.paper_day, release.issued_on) == (TODAY, TODAY)
    assert {key for key, text in statements.texts(release).items() if text != before[key]} == {"when"}
    report = annual_report()
    approve("annual-report", report.row, desk, report.options)
    with refused(ValidationError, "決裁日"):
        report.issue(report.row, TODAY - timedelta(1))


def test_a_statement_that_is_made_anew_is_issued_by_the_successor(desk):
    report = statements.drafted()
    rename(report.incident.department, "後継課")
    browser(desk.clerk).post(statements.page("redraft_section", report))
    report.refresh_from_db()
    assert (report.issuer.endswith("後継課"), report.paper_day) == (True, TODAY)


def test_an_audit_paper_takes_a_new_finding_and_keeps_what_was_typed(desk):
    choose(Mode.NONE)
    AuditItemFactory()
    audit = planned(DepartmentFactory(name="住宅課"))
    row = audit_papers.drafted()
    row = audit_papers.filled(row, results=f"{row.results}\n手で書いた所見")
    add_finding(audit, item=None, text="施錠の記録がない", due_on=None, **BY)
    settled_audit(audit)
    browser(desk.clerk).post(reverse("refresh_dispatch", args=[row.dispatch_key]))
    row.refresh_from_db()
    assert row.results.splitlines()[1:] == ["区民部 住宅課｜９月１０日｜施錠の記録がない", "手で書いた所見"]
    audit_papers.issued(row)
    planned(DepartmentFactory(name="税務課"))
    correction = correct_dispatch(Dispatch.objects.get(pk=row.dispatch_key), **BY)
    with refused(FactsChanged, "結果概要"):
        audit_papers.issued(correction, on=TODAY)


def test_no_notice_or_packet_names_a_withdrawn_proposal_and_the_home_tells_of_the_lapse(desk):
    meeting, proposal, clerk = convocation().row, proposal_in("accepted", linked_on="R29.4.1"), browser(desk.clerk)
    item = put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=SYSTEM)
    secretary = person(Role.SECRETARIAT, desk.department)
    dispatch = read_and_approve(
        submit_paper("convocation", meeting, on=TODAY, actor=secretary), on=TODAY, actor=desk.head
    )
    packet = reverse("distribute_papers", args=[meeting.pk])
    end_transaction()
    old_page = version_in(browser(secretary).get(packet), packet)
    withdraw_proposal(proposal, reason="取りやめのため", actor=desk.clerk)
    with refused(FactsChanged, "の案件"):
        convene_meeting(meeting, actor=SYSTEM)
    with pytest.raises(DomainError, match=REFRESH):
        require_distributable(meeting)
    lapse_if_changed(dispatch)
    (row,) = [row for row in inbox_of(secretary, TODAY).own.rows if row.task.url == meeting.get_absolute_url()]
    assert {(deed.task.verb, "改めて依頼が必要" in deed.task.detail) for deed in (row, *row.following)} == {
        ("書類を見直す", True),
        ("会議を準備する" if meeting.held_on > TODAY else "会議の結果を記録する", False),
    }
    assert clerk.post(reverse("refresh_dispatch", args=[dispatch.pk])).status_code == 303
    item.refresh_from_db()
    assert item.is_removed
    end_transaction()
    assert browser(secretary).post(packet, old_page).status_code == 409


def test_an_agenda_follows_its_proposals_and_the_organization(desk):
    choose(Mode.NONE)
    meeting, proposal = convocation().row, proposal_in("accepted")
    copied = put_on_agenda(meeting, proposal, kind=BlockKind.REPORT, actor=SYSTEM)
    block = add_block(meeting, kind=BlockKind.OTHER, actor=SYSTEM)
    typed = add_item(
        block, title="手で書いた議題", departments=[proposal.department], outside_body="事務局", actor=SYSTEM
    )
    proposal.refresh_from_db()
    proposal.title = "新しい件名"
    proposal.save_as(SYSTEM, action="edit_proposal")
    rename(proposal.department, "後継課")
    with refused(FactsChanged, "説明担当課"):
        convene_meeting(meeting, actor=SYSTEM)
    with pytest.raises(DomainError, match=REFRESH):
        require_distributable(meeting)
    clerk, button = browser(desk.clerk), reverse("refresh_agenda", args=[meeting.pk])
    page = clerk.get(reverse("view_agenda", args=[meeting.pk])).text
    assert ("現在：新しい件名" in page, button in page) == (True, True)
    for route in ("print_agenda", "print_convocation", "print_packet"):
        assert clerk.get(reverse(route, args=[meeting.pk])).status_code == 303, route
    assert "説明担当課" in clerk.get(reverse("view_agenda", args=[meeting.pk])).text
    assert clerk.get(meeting.get_absolute_url()).context["notice"].step.button is None
    assert clerk.post(button).status_code == 303
    assert {one.pk: (one.title, one.presenter) for one in meeting.items.all()} == {
        copied.pk: ("新しい件名", "後継課"),
        typed.pk: ("手で書いた議題", "後継課・事務局"),
    }


def test_a_statement_of_an_earlier_release_is_outdated_only_by_what_its_sections_prove(desk, monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr("nerima_core.dispatches.services.approvals.store_fact_snapshot", lambda *args, **kwargs: None)
        report = statements.drafted(kind=StatementKind.PROMPT, law="act")
    clerk, button = browser(desk.clerk), statements.page("redraft_section", report)
    assert (report.dispatch_key, button in clerk.get(report.get_absolute_url()).text) == (None, False)
    edited(report.incident, "101名分", summary="後で分かった概要")
    assert button in clerk.get(report.get_absolute_url()).text
    clerk.post(button)
    assert statements.texts(report)["overview"] == "後で分かった概要"
