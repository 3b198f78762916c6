"""Requests that wait while their entry changes, and paperwork that arrives after its day, through the pages."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.versions import in_force_on
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_privacy.reports.holdings import holdings
from oversight.audits.trail import indexing
from registry.activities import services
from registry.activities.models import PlanChange
from registry.activities.transfers.services import transfer_activity, undo_activity_transfer
from registry.file_register.services.publishing import publish_file_entry
from registry.filing.plan_changes import services as plans
from registry.filing.plan_changes.plan_references import PlanGone
from registry.filing.timeline import timeline_of
from registry.records.consistency_rules import MissingCertificates
from registry.records.models import SurveyRow
from registry.records.proposals.services import settling, steps
from registry.records.register.services.amending import correct_record
from registry.records.sheets.kinds import KINDS, LINKAGE, OUTSOURCING, PROVISION
from registry.records.states import Route
from registry.records.surveys.services.surveying import close_survey, open_survey
from tests.audits.sheet_history.pages import history_of
from tests.ending import end_transaction
from tests.file_register import factories as files
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import contracts
from tests.records import factories as made
from tests.records.contracts import approve_as_shown
from tests.registry.factories import registered_activity, submitted_activity
from tests.registry.test_plans import (
    APRIL,
    BEGAN,
    DAY,
    FEBRUARY,
    MARCH,
    MAY,
    TODAY,
    WHY,
    build,
    change,
    coming_activity,
    end,
    entry,
    in_force,
    on,
    plan_of,
    press,
    replan,
    send,
    take_task,
    text,
)
from tests.registry.test_relations import sheet
from tests.reverses.running import clock
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.postgresql_sweep]
_rows, ward = shared(build)


def page_of(visitor, row):
    return visitor.open(timeline_of(row).url(row))


def ask(user, row, answer, **typed):
    visitor = Visitor(user)
    return visitor, send(visitor, press(visitor, page_of(visitor, row), answer), reason=WHY, **typed)


def notices(user):
    return "".join(Notice.objects.filter(user=user).values_list("text", flat=True))


def counts(code, day):
    found = [held for held in holdings(fiscal_year.of(day), day) if held and held.register.code == code]
    return [(held.standing, held.new, held.ended) for held in found]


@pytest.mark.parametrize("code", ["activity", "file", "linkage"])
def test_a_call_off_never_withdraws_a_second_change_of_the_same_day(ward, code):
    row = entry(ward, code)
    change(ward, row, MARCH, purpose="最初の変更")
    ask(ward.head, row, "変更しないことになった")
    office, opened_before = take_task(ward.office, "plan_changes_to_accept")
    second = change(ward, row, MARCH, purpose="二つ目の変更")
    page = office.press(opened_before, opened_before.primary()[-1])
    assert on(MARCH, row) == second
    assert "申請の後に" in text(page)
    send(office, send(office, page))
    assert (PlanChange.objects.get().status, on(MARCH, row)) == ("withdrawn", second)
    assert "申請の後に" in notices(ward.clerk)


def test_a_request_of_an_earlier_release_is_compared_with_the_trail(ward):
    for code in ("activity", "file", "linkage"):
        row = entry(ward, code)
        end(ward, row, MAY)
        asked = plans.submit_plan_change(plan_of(row, MAY), on=APRIL, reason=WHY, actor=ward.head, chosen=[])
        released = [{name: member[name] for name in ("key", "version", "title", "url")} for member in asked.members]
        asked.store_as(SYSTEM, action="submit_plan_change", members=released)
        with rolled_back(code):
            plans.accept_plan_change(asked, actor=ward.office)
            assert on(APRIL, row) is None
        change(ward, row, MARCH, purpose="三月の目的")
        with refused(PlanGone):
            plans.accept_plan_change(asked, actor=ward.office)


def test_a_request_lapses_with_a_transfer_and_both_departments_are_told(ward):
    end(ward, ward.version, APRIL)
    ask(ward.head, ward.version, "廃止の日", on=format_date(FEBRUARY))
    target = made.section("国保課")
    new_head = person(Role.HEAD, target)
    transfer_activity(ward.version, department=target, on=TODAY, reason=WHY, actor=ward.office)
    assert not tasks(ward.office, "plan_changes_to_accept")
    assert on(MARCH, ward.version).department == target
    for user in (ward.head, new_head):
        notice = Notice.objects.get(user=user, text__contains="失効")
        assert Visitor(user).open(notice.url).status == 200
    ask(new_head, ward.version, "廃止の日", on=format_date(MARCH))
    send(*take_task(ward.office, "plan_changes_to_accept"))
    assert on(MARCH, ward.version) is None


@pytest.mark.parametrize(
    ("code", "status", "day"),
    [("activity", "submitted", FEBRUARY), ("linkage", "awaiting_head", TODAY)],
    ids=["coming", "completed"],
)
def test_a_request_that_lapsed_with_a_transfer_waits_again_after_its_undo(ward, code, status, day):
    row = entry(ward, code)
    end(ward, row, APRIL)
    plans.submit_plan_change(plan_of(row, APRIL), on=MARCH, reason=WHY, actor=ward.clerk, chosen=[])
    transfer = transfer_activity(ward.version, department=made.section("国保課"), on=day, reason=WHY, actor=ward.office)
    assert PlanChange.objects.get().status == "withdrawn"
    undo_activity_transfer(transfer, reason=WHY, actor=ward.office)
    assert PlanChange.objects.values_list("status", "return_reason").get() == (status, "")
    assert "失効を取り消しました" in notices(ward.clerk)


def test_a_start_that_passes_the_end_of_its_contract_asks_for_the_new_end(ward):
    lead = registered_activity(ward.department, FEBRUARY, name="新しい業務", number_as_printed="1303-04")
    period = {"continues_from": "", "period_from": format_date(FEBRUARY), "period_to": format_date(APRIL - DAY)}
    contract = in_force(ward, OUTSOURCING, of=lead, **period, continuing_clause="", contract_to=period["period_to"])
    end_transaction()
    clerk = Visitor(ward.clerk)
    page = press(clerk, page_of(clerk, lead), "開始の日")
    page = clerk.press(page, page.primary()[-1], {"on": format_date(APRIL), "reason": WHY})
    (field,) = page.root.xpath("//input[@aria-invalid='true']/@name")
    request_page = send(clerk, page, **{field: format_date(MAY)})
    assert format_date(MAY) in text(request_page)
    for user in (ward.head, ward.office):
        visitor = Visitor(user)
        send(visitor, send(visitor, visitor.open(request_page.url)))
    assert [on(day, contract) for day in (APRIL - DAY, APRIL, MAY, MAY + DAY)] == [None, contract, contract, None]
    assert on(MAY, contract).contract_to.end == MAY
    plans.undo_plan_change(PlanChange.objects.get(), reason=WHY, actor=ward.office)
    assert on(FEBRUARY, contract).last_day == APRIL - DAY


def test_a_reported_contract_that_never_began_is_called_off_after_its_day(ward, monkeypatch):
    draft = sheet(ward, OUTSOURCING, starts=APRIL, partner_name="未定（入札による）")
    proposal = settling.report_proposal(made.accepted_under_the_act(draft.proposal), on=TODAY, actor=SYSTEM)
    contract = made.the_record(proposal)
    ask(ward.head, contract, "開始しないことになった")
    monkeypatch.setattr(timezone, "now", clock(APRIL + DAY))
    before = timezone.now()
    assert PlanChange.objects.get().title in text(page_of(Visitor(ward.clerk), contract))
    office, page = take_task(ward.office, "plan_changes_to_accept")
    assert words_of(page.primary()[-1]) == "遡って受理"
    send(office, page)
    assert (on(APRIL, contract), counts("outsourcing", APRIL)) == (None, [])
    assert not MissingCertificates(OUTSOURCING).rows(MAY)
    assert made.the_record(proposal).reported_on == TODAY
    assert OUTSOURCING.model.history.as_of(before).filter(in_force_on(APRIL)).count() == 1
    indexing.complete()
    assert "遡っての取りやめ" in text(Visitor(person(Role.AUDITOR)).open(reverse("unusual_changes")))


def test_only_the_office_begins_a_correction_of_the_past(ward):
    contract = in_force(ward, OUTSOURCING)
    clerk = Visitor(ward.clerk)
    assert "開始しなかった" not in text(page_of(clerk, contract))
    for what in ("cancel", "duplicate", "start"):
        url = reverse("submit_plan_change", args=["outsourcing", contract.pk, what])
        response = clerk.client.post(url, {"reason": WHY, "on": format_date(APRIL)})
        assert (response.status_code, "情報公開課が行います" in response.text) == (422, True)
    send(*ask(ward.office, contract, "開始の日", on="R5.5.1"))
    assert on(TODAY, contract).valid_from == date(2023, 5, 1)
    send(*ask(ward.office, contract, "開始しなかった"))
    assert on(TODAY, contract) is None


def test_a_provision_that_was_filed_twice_is_warned_of_and_counted_once(ward):
    first = in_force(ward, PROVISION, partner_name="東京都後期高齢者医療広域連合")
    proposal = sheet(ward, PROVISION, partner_name="後期高齢者医療広域連合").proposal
    other = sheet(ward, PROVISION, partner_name="東京都水道局").proposal

    def warned_of(user, route, filing):
        return Visitor(user).open(reverse(route, args=[filing.pk])).root.xpath("//*[@data-duplicates]//a/@href")

    assert warned_of(ward.clerk, "request_approval", proposal) == [first.get_absolute_url()]
    assert warned_of(ward.clerk, "request_approval", other) == []
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    assert warned_of(ward.office, "accept_proposal", proposal) == [first.get_absolute_url()]
    settling.accept_proposal(proposal, actor=SYSTEM, routes={made.the_record(proposal): Route.REPORT})
    double = made.the_record(settling.report_proposal(proposal, on=TODAY, actor=SYSTEM))
    survey = open_survey(year=2023, due_on=TODAY, actor=ward.office, on=TODAY)
    close_survey(survey, actor=ward.office, on=TODAY)
    send(*ask(ward.office, double, "重複して登録"))
    assert counts("provision", date(2024, 3, 31)) == [(1, 1, 0)]
    assert [row.provision for row in SurveyRow.objects.filter(in_scope=True)] == [first.provision]
    assert made.the_record(proposal).status == "reported"
    assert "重複した登録の取消し" in text(page_of(Visitor(ward.clerk), double))


def test_an_activity_and_a_file_with_nearly_the_same_name_are_warned_of(ward):
    office = Visitor(ward.office)
    for filing, expected in [
        (submitted_activity(ward.department, name="収納に関する事務"), [ward.version]),
        (submitted_activity(ward.department, name="課税の業務"), []),
        (files.submitted_file(ward.department, name="収納ファイル"), [ward.file]),
    ]:
        timeline = timeline_of(filing)
        page = office.open(timeline.url(filing, timeline.register))
        assert page.root.xpath("//*[@data-duplicates]//a/@href") == [timeline.url(row) for row in expected]


# The four kinds of records share this code.
@pytest.mark.parametrize("code", ["activity", "file", "out-of-purpose"])
def test_a_duplicate_goes_with_its_changes_and_its_end(ward, code):
    row = ward.other if code == "activity" else entry(ward, code)
    change(ward, row, APRIL, **{"responsible" if code in KINDS else "name": "四月の内容"})
    change(ward, row, FEBRUARY, purpose="二月の目的")
    end(ward, on(APRIL, row), MAY, Route.REPORT)
    send(*ask(ward.office, row, "重複して登録"))
    assert not timeline_of(row).line(row)
    assert [page_of(Visitor(user), row).status for user in (ward.clerk, ward.office)] == [200, 200]


def test_a_published_file_that_was_not_held_leaves_the_public_register(ward):
    options = {"register": "act", "on": BEGAN, "confirmed": True, "reason": WHY}
    publish_file_entry(ward.file.file, actor=ward.office, **options)
    for answer in ("開始しなかった", "開始の日"):
        with rolled_back(answer):
            send(*ask(ward.office, ward.file, answer, on=format_date(APRIL)))
            assert (on(TODAY, ward.file), ward.file.file.public_entries.get().removed_on) == (None, TODAY)


def test_a_start_that_was_changed_from_its_first_day_is_called_off_for_good(ward):
    rows = coming_activity(ward)
    change(ward, rows[0], FEBRUARY, purpose="初日からの目的")
    change(ward, rows[2], FEBRUARY, purpose="初日からの目的")
    replan(ward, rows[0], FEBRUARY, None)
    assert [on(FEBRUARY, row) for row in rows] == [None] * 3


def test_a_merged_renewal_can_be_called_off(ward):
    contract = in_force(ward, OUTSOURCING)
    april = change(ward, contract, APRIL, responsible="四月の課長")
    february = change(ward, contract, FEBRUARY, purpose="二月の目的")
    replan(ward, contract, APRIL, None)
    assert (on(MAY, contract), made.the_record(april.proposal).is_called_off) == (february, True)


def test_the_steps_of_a_renewal_lead_to_the_sheet_that_replaced_it(ward):
    running = in_force(
        ward, OUTSOURCING, contract_renewal="yearly", contract_to=format_date(contracts.LAST), items="氏名"
    )
    approve_as_shown(contracts.requested(ward.department, ward.clerk), actor=ward.head)
    renewal = on(contracts.NEXT, running)
    clerk = Visitor(ward.clerk)
    old_form = press(clerk, clerk.open(renewal.get_absolute_url()), "契約内容を登録")
    change(ward, running, FEBRUARY, items="氏名、電話番号")
    merged = on(contracts.NEXT, running)
    typed = {"clauses_signed_on": format_date(TODAY)}
    assert "置き換え" in "".join(clerk.press(old_form, old_form.primary()[-1], typed).complaints())
    with refused(DomainError, "置き換え"):
        correct_record(renewal, values={"responsible": "別の課長"}, reason=WHY, lock=renewal.lock, actor=ward.office)
    for url in (renewal.proposal.get_absolute_url(), renewal.get_absolute_url()):
        links = clerk.open(url).root.xpath("//main//a/@href")
        assert merged.get_absolute_url() in links
        assert not [link for link in links if link.startswith(old_form.url)]
    send(clerk, clerk.open(old_form.url), **typed)
    (printed,) = clerk.open(merged.get_absolute_url()).root.xpath("//*[@data-sheet]")
    assert "電話番号" in words_of(printed)
    assert on(contracts.NEXT, running).clauses_signed_on.start == TODAY


def test_the_history_shows_for_each_filing_what_it_changed(ward):
    for row in (ward.version, in_force(ward, LINKAGE)):
        change(ward, row, APRIL, responsible="四月の課長")
        change(ward, row, FEBRUARY, purpose="二月の目的")
        page = history_of(on(APRIL, row), ward.office)
        assert [page.credit(cell)[0] for cell in ("purpose", "responsible")] == ["第2版の編集", "第3版の編集"]
        assert "取下げ" not in page.text


def test_an_abolition_that_the_former_owner_asked_for_goes_back_to_the_new_one(ward):
    services.request_activity_abolition(ward.other, on=APRIL, reason=WHY, actor=ward.head)
    transfer_activity(ward.other, department=made.section("国保課"), on=TODAY, reason=WHY, actor=ward.office)
    _, page = take_task(ward.office, "to_register")
    assert "所管課が変わっています" in text(page)
    assert [words_of(button) for button in page.primary()] == ["差戻し"]
