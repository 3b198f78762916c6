"""The day of a role as docs/manual.md tells it, from signing in to signing out.

The secretariat's: test_lead_councils; the auditor's: test_auditors_desk; the administrator's: test_administrators_day;
anybody's: test_public.
"""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from registry.records.proposals.services import steps
from tests.councils.sittings import told
from tests.e2e import test_incident_case as incident
from tests.e2e import test_request_case as request
from tests.e2e.councils import a_meeting
from tests.e2e.drafts import FILLED, collection_draft, person, provision_in_force, send_to_the_office
from tests.e2e.filing import (
    COLLECTION_TITLE,
    PURPOSE,
    accept_for_the_council,
    create_proposal,
    mend_purpose,
    open_from_the_menu,
    open_waiting,
    sign_in,
    sign_out,
    state,
    take_step,
    task_row,
)

REASON = "電算結合の目的の「及び」は「および」と書いてください。"


@pytest.mark.sweep
def test_the_clerk_mends_a_returned_file_answers_for_a_period_reports_an_incident_and_begins_a_file(ward):
    returned = collection_draft(**FILLED | {"purpose": PURPOSE.replace("および", "及び")})
    send_to_the_office(returned)
    steps.return_proposal(returned.proposal, reason=REASON, actor=person("kokai-tanto"))
    ending, last_day = provision_in_force(), timezone.localdate() + timedelta(days=30)
    ending.period_from, ending.period_to = PartialDate.of(ending.valid_from), PartialDate.of(last_day)
    ending.continues_from, ending.valid_to = "", last_day + timedelta(days=1)
    ending.save_as(SYSTEM, action="load_demo")
    page = ward.window()
    sign_in(page, "shuno-tanto")

    open_waiting(page, COLLECTION_TITLE)
    expect(page.get_by_text(REASON)).to_be_visible()
    mend_purpose(page, PURPOSE)

    open_from_the_menu(page, "ホーム")
    folded = task_row(page, "事業の継続を回答する").locator("summary")  # behind an older finding of 台帳の点検
    expect(folded).to_contain_text("期限 あと")
    folded.click()
    page.get_by_role("link", name="事業の継続を回答する").click()
    with page.expect_navigation():
        page.get_by_role("button", name="終了する").click()
    incident.report(page, "2")
    create_proposal(page, "あすつづきを書く案件")

    open_from_the_menu(page, "ホーム")
    expect(page.get_by_role("region", name="要対応")).to_contain_text("あすつづき")
    expect(page.get_by_text("期間が満了する記録票")).to_have_count(0)
    sign_out(page)


@pytest.mark.sweep
def test_the_head_sends_a_file_back_approves_it_when_it_comes_again_and_looks_ahead(ward):
    proposal = collection_draft(**FILLED).proposal
    steps.request_approval(proposal, actor=person("shuno-tanto"))
    page = ward.window()
    sign_in(page, "shuno-kacho")
    waiting = task_row(page, COLLECTION_TITLE).filter(has_text="案件を承認する")
    expect(waiting.get_by_role("link").last).to_have_accessible_name(f"承認 ：{COLLECTION_TITLE}")

    open_waiting(page, COLLECTION_TITLE)
    page.get_by_role("link", name="軽自動車税に関する業務", exact=True).click()
    expect(page.locator("#cell-purpose .cell-value")).to_have_text(FILLED["purpose"])
    open_waiting(page, COLLECTION_TITLE)
    take_step(page, "差戻し", texts={"差戻しの理由": "結合年月日を相手方に確かめてください。"})
    ward.settle()
    steps.request_approval(proposal, actor=person("shuno-tanto"))

    open_from_the_menu(page, "ホーム")
    waiting.get_by_role("link").last.click()
    expect(page.get_by_role("button", name="差戻し")).to_be_visible()
    page.get_by_role("button", name="承認").click()
    expect(state(page)).to_have_text("提出済")
    open_from_the_menu(page, "期限カレンダー")
    open_from_the_menu(page, "ホーム")
    expect(waiting).to_have_count(0)
    sign_out(page)


@pytest.mark.sweep
def test_the_office_starts_two_clocks_accepts_a_file_and_looks_at_meeting_calendar_and_year(ward):
    send_to_the_office(collection_draft(**FILLED))
    told(a_meeting())
    incident.report(ward.window("suishin-tanto"), "101")
    page = ward.window()
    sign_in(page, "kokai-tanto")

    incident.take_over(page)
    incident.answer(page, "101")
    _, title = request.receive(page)
    request.refer(page)
    open_from_the_menu(page, "ホーム")
    expect(page.get_by_role("region", name="要対応")).to_contain_text(incident.TITLE)
    expect(page.get_by_role("link", name=title)).to_have_count(0)  # the department has it
    page.get_by_text("他の課などの対応待ち").click()
    expect(page.get_by_role("link", name=title)).to_be_visible()

    open_waiting(page, COLLECTION_TITLE)
    accept_for_the_council(page)
    expect(state(page)).to_have_text("受理")

    open_from_the_menu(page, "期限カレンダー")
    open_from_the_menu(page, "運用状況")
    sign_out(page)


@pytest.mark.main_flow
def test_the_systems_department_reads_a_submitted_sheet_and_looks_at_flows_and_server(ward):
    record = collection_draft(**FILLED)
    send_to_the_office(record)
    page = ward.window()
    sign_in(page, "joho-tanto")
    open_from_the_menu(page, "案件")
    page.locator(f'a[href="/proposals/{record.proposal_id}/"]').click()
    page.get_by_role("link", name="軽自動車税に関する業務", exact=True).click()
    expect(page.locator("#cell-purpose .cell-value")).to_have_text(FILLED["purpose"])
    open_from_the_menu(page, "情報の流れ")
    open_from_the_menu(page, "稼働状況")
    expect(page.locator(".nav [aria-current=page]")).to_be_in_viewport()
    sign_out(page)
