"""案件の歩みのページ: each step asks what it needs, refuses in words, and leads back to the file."""

from datetime import date
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.history.page_tokens import FIELD
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import OutOfPurposeUseVersion
from registry.records.papers.services.papers import remove_paper
from registry.records.proposals.services import drafting, steps
from registry.records.review.comparing import between
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Status
from tests.ending import end_transaction
from tests.organization.factories import person
from tests.records.factories import (
    change_of,
    decided,
    draft,
    files_in,
    proposal_in,
    provider_of,
    submitted,
    the_record,
)
from tests.records.paper_factories import paper_draft
from tests.visiting import Visitor
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


REASON = {"reason": "目的の書き方を直してください。"}


def send(client, name, row, typed=None):
    return client.post(reverse(name, args=[row.pk]), typed)


DECISION = {"council_date": "R4.2.1", "consultation_number": "5"}
STEPS = [
    ("request_approval", "draft", Role.CLERK, {}, Status.AWAITING_HEAD),
    ("approve_proposal", "awaiting_head", Role.HEAD, {}, Status.SUBMITTED),
    ("return_proposal", "submitted", Role.OFFICE, REASON, Status.DRAFT),
    ("withdraw_proposal", "submitted", Role.CLERK, REASON, Status.WITHDRAWN),
    ("decide_proposal", "accepted", Role.OFFICE, DECISION, Status.DECIDED),
]


_rows, files = shared(lambda: files_in("draft", "awaiting_head", "submitted", "accepted"))


@pytest.mark.parametrize(("step", "before", "role", "typed", "state"), STEPS)
def test_a_step_shows_the_sheets_that_it_is_about_is_taken_and_leads_back_to_the_file(
    client, step, before, role, typed, state, files
):
    proposal = files[before]
    client.force_login(person(role, proposal.department))
    address = reverse(step, args=[proposal.pk])
    page = Visitor(person(role, proposal.department)).open(address).response
    assert (page.status_code, page.text.count("data-sheet=")) == (200, 1)
    assert the_record(proposal).purpose in page.text
    answer = send(client, step, proposal, typed)
    proposal.refresh_from_db()
    assert (answer.status_code, answer.headers["Location"]) == (303, reverse("view_proposal", args=[proposal.pk]))
    assert proposal.status == state


@pytest.mark.parametrize("step", ["return_proposal", "withdraw_proposal"])
def test_a_reason_of_blanks_is_refused_beside_the_field(client, step, files):
    before, role = {name: (before, role) for name, before, role, *_ in STEPS}[step]
    proposal = files[before]
    client.force_login(person(role, proposal.department))
    answer = send(client, step, proposal, {"reason": "　 "})
    assert answer.status_code == 422
    assert "理由を入力してください。" in answer.text


def test_a_decision_needs_a_whole_date_and_a_number(client, files):
    proposal = files["accepted"]
    client.force_login(person(Role.OFFICE))
    for typed, message in [
        ({"council_date": "令和4年2月30日", "consultation_number": "5"}, "令和4年2月30日という日はありません。"),
        ({"council_date": "令和4年2月", "consultation_number": "5"}, "年月日まで入力してください"),
        ({"council_date": "R4.2.1", "consultation_number": ""}, "諮問番号を入力してください。"),
    ]:
        with rolled_back(typed):
            answer = send(client, "decide_proposal", proposal, typed)
            assert answer.status_code == 422
            assert message in answer.text
            assert typed["council_date"] in answer.text


def test_an_unfinished_sheet_keeps_the_file_in_the_department_and_is_named(client):
    proposal = draft(purpose="")
    client.force_login(person(Role.CLERK, proposal.department))
    answer = send(client, "request_approval", proposal)
    proposal.refresh_from_db()
    assert answer.status_code == 422
    assert "つぎの項目を入力してください" in answer.text
    assert proposal.status == Status.DRAFT


def test_the_reason_of_a_return_is_shown_to_the_clerk(client, files):
    proposal = files["submitted"]
    client.force_login(person(Role.OFFICE))
    send(client, "return_proposal", proposal, REASON)
    client.force_login(person(Role.CLERK, proposal.department))
    assert REASON["reason"] in client.get(reverse("view_proposal", args=[proposal.pk])).text


def test_under_the_act_the_office_chooses_the_route_of_each_sheet(client, files):
    proposal = steps.approve_proposal(files["awaiting_head"], actor=SYSTEM, on=date(2023, 4, 3))
    record = the_record(proposal)
    client.force_login(person(Role.OFFICE))
    send(client, "accept_proposal", proposal, {f"route_linkageversion_{record.pk}": "report"})
    record.refresh_from_db()
    assert (record.status, record.route, record.valid_from) == ("accepted", "report", date(2022, 6, 1))


def test_a_number_is_taken_in_any_spelling_and_kept_as_figures(client, files):
    proposal = files["accepted"]
    client.force_login(person(Role.OFFICE))
    for typed, kept in [("26", "26"), ("第２６号", "26"), (" 諮問第5号 ", "5")]:
        with rolled_back(typed):
            send(client, "decide_proposal", proposal, {"council_date": "R4.2.1", "consultation_number": typed})
            assert the_record(proposal).consultation_number == kept


def test_a_day_on_which_the_council_cannot_have_met_is_refused(client, files):
    proposal = files["accepted"]
    client.force_login(person(Role.OFFICE))
    for day, message in [("R99.2.1", "本日より後の日"), ("平成12年4月1日", "提出日（令和4年1月24日）より前")]:
        with rolled_back(day):
            answer = send(client, "decide_proposal", proposal, {"council_date": day, "consultation_number": "5"})
            assert answer.status_code == 422
            assert message in answer.text
            assert day in answer.text


def test_what_is_no_number_is_refused(client, files):
    proposal = files["accepted"]
    client.force_login(person(Role.OFFICE))
    answer = send(client, "decide_proposal", proposal, {"council_date": "R4.2.1", "consultation_number": "abc"})
    assert answer.status_code == 422
    assert "諮問番号は数字のみ入力してください" in answer.text


class TestASubmittedUse:
    _rows, proposal = shared(lambda: submitted(OUT_OF_PURPOSE), scope="class")

    def test_a_use_waits_for_its_provider_and_says_so(self, client, proposal):
        use = the_record(proposal)
        client.force_login(person(Role.OFFICE))
        routes = {f"route_outofpurposeuseversion_{use.pk}": "report"}
        answer = send(client, "accept_proposal", proposal, routes)
        assert answer.status_code == 422
        assert "提供する課の確認が済んでいません" in answer.text
        client.force_login(person(Role.HEAD, provider_of(proposal)))
        send(client, "confirm_provision", use, {"note": ""})
        client.force_login(person(Role.OFFICE))
        assert send(client, "accept_proposal", proposal, routes).status_code == 303

    def test_an_objection_needs_its_reason_and_reaches_the_office(self, client, proposal):
        use = the_record(proposal)
        client.force_login(person(Role.CLERK, provider_of(proposal)))
        assert send(client, "object_to_provision", use, {"reason": ""}).status_code == 422
        send(client, "object_to_provision", use, {"reason": "対象者が広すぎます。"})
        client.force_login(person(Role.OFFICE))
        assert "対象者が広すぎます。" in client.get(reverse("view_proposal", args=[proposal.pk])).text


def test_a_report_leaves_the_line_of_the_council_empty(client):
    proposal = proposal_in(Status.ACCEPTED, OUT_OF_PURPOSE)
    client.force_login(person(Role.OFFICE))
    send(client, "report_proposal", proposal, {"on": "令和4年1月24日"})
    use = OutOfPurposeUseVersion.objects.get()
    assert (use.status, use.reported_on) == ("reported", date(2022, 1, 24))
    assert (use.council_date.is_blank, use.consultation_number) == (True, "")


@pytest.mark.parametrize(("step", "before", "role", "typed", "state"), STEPS)
def test_the_second_click_is_refused_because_the_state_has_moved(client, step, before, role, typed, state, files):
    proposal = files[before]
    client.force_login(person(role, proposal.department))
    send(client, step, proposal, typed)
    lines = proposal.history.count()
    proposal.refresh_from_db()
    for answer in (send(client, step, proposal, typed), client.get(reverse(step, args=[proposal.pk]))):
        assert answer.status_code == 409
        assert f"この案件は、現在「{proposal.shown_state.label}」です。" in answer.text
        assert f'href="{reverse("view_proposal", args=[proposal.pk])}">案件に戻る' in answer.text
    assert typed.get("reason", "") in send(client, step, proposal, typed).text
    assert proposal.history.count() == lines


def test_who_has_no_part_in_a_step_is_refused_for_the_role_whatever_the_state(client, files):
    proposal = files["draft"]
    for role, step in ((Role.CLERK, "accept_proposal"), (Role.OFFICE, "approve_proposal")):
        client.force_login(person(role, proposal.department))
        assert client.get(reverse(step, args=[proposal.pk])).status_code == 403


def test_who_does_not_see_a_file_yet_hears_nothing_of_it(client, files):
    proposal = files["draft"]
    client.force_login(person(Role.SECRETARIAT))
    answer = client.get(reverse("decide_proposal", args=[proposal.pk]))
    assert (answer.status_code, proposal.title in answer.text) == (404, False)


@pytest.mark.parametrize(("step", "before", "role", "typed", "state"), STEPS)
def test_a_stranger_finds_no_such_file(client, step, before, role, typed, state, files):
    proposal = files[before]
    client.force_login(person(Role.CLERK if role == Role.OFFICE else role))
    assert send(client, step, proposal, typed).status_code in {403, 404}
    proposal.refresh_from_db()
    assert proposal.status == before


def version_on(response):
    return {FIELD: html.fromstring(response.text).get_element_by_id("review").fields[FIELD]}


def test_a_head_does_not_approve_what_was_changed_after_the_page_was_opened(client, files):
    proposal = files["awaiting_head"]
    head, clerk = person(Role.HEAD, proposal.department), person(Role.CLERK, proposal.department)
    client.force_login(head)
    end_transaction()
    seen = version_on(client.get(reverse("approve_proposal", args=[proposal.pk])))
    steps.send_back_proposal(proposal, reason="直してください", actor=head)
    record = the_record(proposal)
    drafting.edit_record(record, values={"purpose": "あとから変えた目的"}, lock=record.lock, actor=clerk)
    steps.request_approval(proposal, actor=clerk)
    end_transaction()
    answer = send(client, "approve_proposal", proposal, seen)
    proposal.refresh_from_db()
    assert (answer.status_code, proposal.status) == (409, Status.AWAITING_HEAD)
    assert "この画面を開いた後に" in answer.text
    assert "あとから変えた目的" in answer.text
    assert reverse("view_proposal", args=[proposal.pk]) in answer.text
    assert send(client, "approve_proposal", proposal, version_on(answer)).status_code == 303


def test_a_write_to_any_part_of_a_file_outdates_the_page_of_its_step(client):
    paper = paper_draft()
    proposal = paper.proposal
    record = the_record(proposal)
    clerk = person(Role.CLERK, proposal.department)
    client.force_login(clerk)
    end_transaction()
    seen = version_on(client.get(reverse("request_approval", args=[proposal.pk])))
    for number, write in enumerate(
        [
            partial(drafting.add_records, proposal, kind=OUT_OF_PURPOSE, activities=[]),
            partial(drafting.edit_record, record, values={"purpose": "目的"}, lock=record.lock),
            partial(drafting.remove_record, record),
            partial(drafting.edit_proposal, proposal, title="別の件名", filing_reason="", lock=proposal.lock),
            partial(remove_paper, paper),
        ]
    ):
        with rolled_back(number):
            write(actor=clerk)
            end_transaction()
            assert send(client, "request_approval", proposal, seen).status_code == 409


def test_a_reason_ends_at_two_thousand_characters(client, files):
    proposal = files["submitted"]
    client.force_login(person(Role.OFFICE))
    answer = send(client, "return_proposal", proposal, {"reason": "長" * 2_001})
    assert answer.status_code == 422
    assert "理由は2000文字以内で入力してください（現在2001文字です）。" in answer.text


def test_who_hands_on_a_change_sees_it_beside_what_was_approved(client):
    before = the_record(decided())
    change = change_of(before, changed_on="R9.4.1", provided_items=f"{before.provided_items}、予防接種履歴")
    client.force_login(person(Role.CLERK, change.department))
    shown = client.get(reverse("request_approval", args=[change.pk])).text
    assert "変更前：" in shown
    assert '<b class="chg">予防接種履歴</b>' in shown
    assert '<b class="chg">令和9年4月1日</b>' in shown


def test_what_a_change_changes_is_worded_without_asking_the_database(django_assert_num_queries):
    before = the_record(proposal_in(Status.DECIDED, OUTSOURCING))
    record = the_record(change_of(before, contract_renewal="yearly", work="申告書等の処理"))
    with django_assert_num_queries(0):
        found = {line.label: (line.before, line.after) for line in between(before, record).values()}
    assert found["契約の更新"] == ("", "年度ごとに契約する")
    assert set(found) == {"契約の更新", "委託内容"}


def test_a_reviewer_sees_what_was_mended_since_the_own_return_of_a_new_sheet(client, files):
    proposal = files["submitted"]
    head, office = person(Role.HEAD, proposal.department), person(Role.OFFICE)
    steps.return_proposal(proposal, reason="目的を直してください", actor=office)
    _write_and_hand_on(proposal, purpose="はじめに直した目的")
    steps.send_back_proposal(proposal, reason="項目も直してください", actor=head)
    _write_and_hand_on(proposal, provided_items="氏名")

    def shown(user, step):
        client.force_login(user)
        lines = client.get(reverse(step, args=[proposal.pk])).context["filing"].shown.lines
        return [line.key for line in lines if line.earlier]

    assert shown(head, "approve_proposal") == ["items"]
    steps.approve_proposal(proposal, actor=head, on=timezone.localdate())
    assert shown(office, "accept_proposal") == ["purpose", "items"]


def _write_and_hand_on(proposal, **values):
    record = the_record(proposal)
    drafting.edit_record(record, values=values, lock=record.lock, actor=SYSTEM)
    steps.request_approval(proposal, actor=SYSTEM)


def test_all_see_the_same_findings_and_a_reviewer_copies_one_into_a_comment(client, files):
    proposal = files["draft"]

    def findings(role, step):
        client.force_login(person(role, proposal.department))
        filing = client.get(reverse(step, args=[proposal.pk])).context["filing"]
        return [finding.name for finding in filing.findings]

    seen = findings(Role.CLERK, "request_approval")
    assert "業務登録" in seen
    steps.request_approval(proposal, actor=SYSTEM)
    assert findings(Role.HEAD, "approve_proposal") == seen
    steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
    assert findings(Role.OFFICE, "accept_proposal") == seen
    tokens = client.tokens_for(reverse("accept_proposal", args=[proposal.pk]))
    opened = client.post(reverse("review_proposal", args=[proposal.pk]), tokens | {"cell": "activity_number 1"})
    assert "業務登録" in client.get(opened["Location"]).context["review"]["comment"].value()
