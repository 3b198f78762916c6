"""A contract goes to another company: what stays with the old one, and what the new one owes."""

from datetime import date, timedelta
from types import SimpleNamespace

import pytest
from django.urls import reverse
from django.utils import timezone

from incidents.cases.services.reporting import accept_incident
from incidents.models import Incident, StatementKind
from incidents.statements.services import draft_statement
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.consistency import queries
from registry.records.contracts.inspections import next_inspections
from registry.records.contracts.services.supervision import add_supervision
from registry.records.filings.links import question_url
from registry.records.models import OutsourcingVersion, Partner, SupervisionEntry
from registry.records.proposals.services import settling, steps
from registry.records.register.services import amending
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Route
from tests.home.dashboards import tasks
from tests.home.test_calendar_file import events
from tests.incidents.factories import IncidentKindFactory, answered, edited, known
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import texts
from tests.organization.factories import person
from tests.records import factories as made
from tests.registry.factories import registered_activity
from tests.reverses.running import clock
from tests.seeds import seed_layouts
from tests.visiting import Visitor, words_of
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db
OLD = "見本印刷サービス株式会社"
NEW = "株式会社見本データ"
VISITED = date(2025, 9, 10)
FEBRUARY = date(2026, 2, 2)
MARCH = date(2026, 3, 1)
APRIL = date(2026, 4, 1)
JUNE = date(2026, 6, 10)
SUBCONTRACT = {"name": "見本運送", "work": "配送", "permitted_on": "令和7年4月10日"}
SECOND_SUBCONTRACT = {"name": "見本倉庫", "work": "保管", "permitted_on": "令和8年2月1日"}
FAULT = {"item": "保管庫の施錠", "result": "unmet", "note": "鍵がない"}


def build():
    seed_layouts(SYSTEM)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(timezone, "now", clock(date(2025, 3, 3)))
        ward = ward_with_a_contract()
        patch.setattr(timezone, "now", clock(FEBRUARY))
        supervise(ward.record, kind="inspection", text="印刷工場を検査", by_whom="係長", checks=[FAULT])
        supervise(ward.record, kind="pledge", text="印刷工の誓約", count=3)
    return ward


def ward_with_a_contract():
    ward = SimpleNamespace()
    ward.department = made.section("収納課")
    ward.clerk = person(Role.CLERK, ward.department)
    ward.head = person(Role.HEAD, ward.department)
    ward.activity = registered_activity(ward.department, number_as_printed="0701-02")
    ward.old, ward.new = (
        Partner(name=name, token=made.token()).save_as(SYSTEM, action="create_partner") for name in (OLD, NEW)
    )
    ward.record = accept(draft(ward))
    return ward


rows, built_ward = shared(build)
REST = {"handover": "paper", "volume": "約9人", "sensitive_data": "no", "number_data": "none"}  # of the page


@pytest.fixture
def ward(built_ward, monkeypatch):
    """It is February. A yearly contract has a subcontractor, a pledge, and an inspection that found a fault."""
    built_ward.travel = lambda day: monkeypatch.setattr(timezone, "now", clock(day))
    # The clock starts each day at nine, and a test must not write before the shared rows were written.
    from_nine = clock(FEBRUARY)
    monkeypatch.setattr(timezone, "now", lambda: from_nine() + timedelta(hours=1))
    return built_ward


def draft(ward, **values):
    sheet = {
        "activity_number": ward.activity.activity.number,
        "partner_name": OLD,
        "partner_address": "見本市旧町1",
        "continues_from": "",
        "period_from": "令和7年4月1日",
        "period_to": "令和8年3月31日",
        "contract_renewal": "yearly",
        "contract_number": "旧第1号",
        "subcontracts": [SUBCONTRACT],
    }
    return made.draft(OUTSOURCING, department=ward.department, **sheet | made.CONFIRMED | values)


def accept(proposal):
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    settling.accept_proposal(proposal, routes=dict.fromkeys(proposal.records(), Route.NOTIFICATION), actor=SYSTEM)
    return made.the_record(proposal)


def supervise(record, **values):
    return add_supervision(record, values={"on": VISITED} | values, actor=SYSTEM)


def change(ward, day=APRIL, record=None, **values):
    proposal = amending.revise_record(
        record or ward.record, title="変更", reason="見本", actor=ward.clerk, starts_on=day
    )
    period = {"period_to": "令和9年3月31日"} if day >= APRIL else {}
    return made.edited(made.the_record(proposal), **period | values)


def correct(record, **values):
    record.refresh_from_db()
    return amending.correct_record(
        record, values=values, reason="誤記", evidence="契約書", lock=record.lock, actor=person(Role.OFFICE)
    )


def submit(user, url, **typed):
    visitor = Visitor(user)
    page = visitor.open(url)
    return visitor.press(page, next(button for button in page.primary() if button.tag == "button"), typed)


def rename(user, url, answer, **typed):
    """Send a new name, and then the `answer` to the question that it brings up."""
    page = submit(user, url, **typed)
    if answer is None:
        return page
    assert (page.status, page.root.xpath("//input[@name='partner_change'][@checked]")) == (422, [])
    assert "まだ保存していません" in page.response.text
    button = next(button for button in page.primary() if button.tag == "button")
    return Visitor(user).press(page, button, {"partner_change": answer})


def text(user, url):
    page = Visitor(user).open(url)
    assert page.status == 200
    return words_of(page.root.xpath("//main")[0])


def url_of(route, record, *more):
    return reverse(route, args=[OUTSOURCING, record.pk, *more])


def findings():
    found = queries.of_departments(None, timezone.localdate(), SYSTEM)
    codes = ("certificate", "unmet-checks", "lapsed")
    return {(misfit.rule.code, misfit.row.partner_name) for misfit in found if misfit.rule.code in codes}


def last_inspected_on(day=JUNE):
    (inspection,) = next_inspections(OutsourcingVersion.objects.all(), day)
    return inspection.last_on


@pytest.mark.both_engines
@pytest.mark.parametrize("page", ["cell", "interview"])
def test_the_winner_of_the_tender_starts_with_nothing_of_the_old_company(ward, page):
    marks = {"choice_*": "change", "note_*": "入札のため", "contract_number_*": "新第1号"}
    head = Visitor(ward.head)
    table = head.open(reverse("renew_contracts"))
    head.press(table, table.root.xpath("//button[@name='open']")[0], marks)
    sheet = OutsourcingVersion.objects.get(replaces=ward.record)
    url = question_url(sheet, field="partner_name") if page == "cell" else url_of("answer_questions", sheet)
    saved = rename(ward.clerk, url, "another", partner_name=NEW, **REST)
    sheet = accept(sheet.proposal)
    assert (sheet.subcontracts, sheet.partner_address, sheet.contract_number) == ([], "", "新第1号")
    assert (sheet.items, "引き継ぎません" in saved.response.text) == (ward.record.items, True)
    assert findings() == {("unmet-checks", OLD)}
    assert last_inspected_on() is None


@pytest.mark.both_engines
def test_the_old_company_owes_its_certificate_and_the_new_one_has_not_been_inspected(ward):
    sheet = accept(change(ward, partner_name=NEW).proposal)
    ward.travel(JUNE)
    assert findings() == {("certificate", OLD)}
    assert "令和9年3月31日" in text(ward.clerk, url_of("supervision", sheet))
    for url in (reverse("inspection_list"), reverse("outsourcing_list", query={"columns": ["委託先", "実地検査"]})):
        (row,) = Visitor(ward.clerk).open(url).root.xpath("//main//tbody/tr")
        assert "未実施" in words_of(row)
        assert "実施済" not in words_of(row)
    shown = ["印刷工" in text(ward.clerk, url_of("supervision", record)) for record in (ward.record, sheet)]
    assert shown == [True, False]
    assert last_inspected_on(MARCH) == VISITED


def test_an_entry_belongs_to_the_company_that_was_named_whatever_its_day(ward):
    sheet = accept(change(ward, partner_name=NEW).proposal)
    add_url = url_of("add_supervision", sheet)
    submit(ward.clerk, add_url, kind="pledge", on="R8.2.2", count="2", text="開始前の誓約")
    ward.travel(JUNE)
    visit = {"kind": "inspection", "by_whom": "係長", "text": "消去の立会い"}
    assert "令和8年4月1日からです" in "".join(submit(ward.clerk, add_url, on="R8.2.1", **visit).complaints())
    submit(ward.clerk, add_url, on="R8.4.3", contract_version=str(ward.record.pk), **visit)
    pages = [text(ward.clerk, url_of("supervision", record)) for record in (ward.record, sheet)]
    assert [("消去の立会い" in page, "開始前の誓約" in page) for page in pages] == [(True, False), (False, True)]
    assert last_inspected_on() is None


@pytest.mark.parametrize("cause", ["spelling", "renaming", "merger", "erratum", "answer"])
def test_the_same_company_under_another_name_keeps_what_it_has(ward, cause):
    name = {"spelling": "見本印刷サービス㈱", "merger": NEW, "erratum": OLD}.get(cause, "見本プリント株式会社")
    if cause == "renaming":
        former_names = [{"name": OLD, "until": "令和8年2月1日"}]
        ward.old.store_as(SYSTEM, action="edit_partner", name=name, former_names=former_names)
    if cause == "merger":
        ward.old.store_as(SYSTEM, action="succeed_partner", reason="合併", successor=ward.new, succeeded_on=APRIL)
    sheet = change(ward, partner_name=name)
    if cause == "answer":
        submit(ward.clerk, question_url(sheet, field="partner_name"), partner_change="same")
    sheet = accept(sheet.proposal)
    if cause == "erratum":  # as release 0.7.0 stored it, without an answer
        ward.record.refresh_from_db()
        corrected = {"partner_name": "見本印刷サービセス株式会社", "partner": None}
        ward.record.store_as(SYSTEM, action="correct_record", reason="誤記", **corrected)
    ward.travel(JUNE)
    assert (sheet.subcontracts, last_inspected_on(), findings()) == ([SUBCONTRACT], VISITED, {("unmet-checks", name)})


@pytest.mark.parametrize(
    ("name", "answer", "inspected_on"), [(f"西{OLD}", "another", None), ("見本社", "same", VISITED)]
)
def test_an_erratum_keeps_the_company_by_the_answer_and_not_by_the_likeness(ward, name, answer, inspected_on):
    sheet = accept(change(ward).proposal)
    typed = {"partner_name": name, "reason": "誤記", "evidence": "契約書"}
    assert rename(person(Role.OFFICE), url_of("correct_record", sheet), answer, **typed).status == 200
    assert last_inspected_on() == inspected_on


def test_a_new_name_is_not_saved_without_that_answer(ward):
    sheet = change(ward)
    url = question_url(sheet, field="partner_name")
    with nothing_written():
        response = Visitor(ward.clerk).client.post(url, {"lock": sheet.lock, "partner_name": NEW})
    assert [*response.context["form"].errors] == ["partner_change"]


@pytest.mark.parametrize("is_change", [True, False])
def test_a_draft_keeps_the_company_by_the_answer_too(ward, is_change):
    east = {"partner_name": "東日本電信電話株式会社", "subcontracts": [SECOND_SUBCONTRACT]}
    sheet = change(ward, **east) if is_change else made.the_record(draft(ward, **east))
    url = url_of("answer_questions", sheet)
    for name, answer, left in [
        ("西日本電信電話株式会社", "another", []),
        ("NTT東日本", "respelt", [SECOND_SUBCONTRACT]),
    ]:
        with rolled_back():
            rename(ward.clerk, url, answer, partner_name=name, **REST)
            sheet.refresh_from_db()
            assert (sheet.partner_name, sheet.subcontracts) == (name, left)


@pytest.mark.parametrize(("winner", "inspected_on"), [(NEW, None), (OLD, VISITED)])
def test_naming_an_open_company_starts_no_further_period(ward, winner, inspected_on):
    undecided = accept(change(ward, partner_name="未定（入札による）", contract_number="新第1号").proposal)
    ward.travel(date(2026, 4, 6))
    supervise(undecided, kind="pledge", on=APRIL, text="4月の誓約", count=1)
    named = accept(change(ward, date(2026, 4, 6), undecided, partner_name=winner).proposal)
    assert (named.contract_number, last_inspected_on()) == ("新第1号", inspected_on)
    assert "4月の誓約" in text(ward.clerk, url_of("supervision", named))
    assert (("certificate", OLD) in findings()) == (winner == NEW)


def test_an_earlier_change_gives_the_next_company_its_items_and_nothing_of_the_old_one(ward):
    correct(ward.record, subcontracts=[])
    accept(change(ward, partner_name=NEW).proposal)
    accept(change(ward, MARCH, items="氏名、電話番号", subcontracts=[SECOND_SUBCONTRACT]).proposal)
    sheet = OutsourcingVersion.objects.as_of(APRIL).get()
    assert (sheet.partner_name, sheet.items, sheet.subcontracts) == (NEW, "氏名、電話番号", [])


def test_a_renewal_that_takes_a_new_company_from_an_earlier_change_loses_the_old_ones_values(ward):
    accept(change(ward, contract_number="旧第2号", subcontracts=[SUBCONTRACT, SECOND_SUBCONTRACT]).proposal)
    accept(change(ward, MARCH, partner_name=NEW).proposal)
    sheet = OutsourcingVersion.objects.as_of(APRIL).get()
    assert (sheet.partner_name, sheet.contract_number, sheet.subcontracts) == (NEW, "", [])


def test_a_correction_of_the_old_companys_sheet_does_not_reach_the_new_one(ward):
    correct(ward.record, subcontracts=[])
    sheet = change(ward, partner_name=NEW)
    correct(ward.record, subcontracts=[SUBCONTRACT], clauses_signed_on="令和7年4月1日")
    sheet = accept(sheet.proposal)
    assert (sheet.subcontracts, sheet.clauses_signed_on.is_blank) == ([], True)


def test_a_leak_of_last_years_company_names_that_company_everywhere(ward):
    sheet = accept(change(ward, partner_name=NEW).proposal)
    ward.travel(JUNE)
    typed = {"title": "消去漏れ", "kind": IncidentKindFactory().pk, "occurred_on": "R8.6.1", "summary": "流出した。"}
    typed |= {"actor": "contractor", "outsourcing": sheet.subject, "noticed_on": "R8.6.9"}
    typed |= {"persons": "200", "persons_certainty": "exact"}
    visitor = Visitor(ward.clerk)
    page = visitor.open(reverse("report_incident"))
    page = visitor.press(page, page.primary()[0], typed)
    assert (page.status, page.root.xpath("//input[@name='contract_version'][@checked]")) == (422, [])
    visitor.press(page, page.primary()[0], {"contract_version": str(ward.record.pk)})
    incident = Incident.objects.get()

    def is_listed(record):
        urls = [record.get_absolute_url(), record.partner.get_absolute_url()]
        return {incident.title in text(ward.clerk, url) for url in urls}

    assert (is_listed(ward.record), is_listed(sheet)) == ({True}, {False})
    incident = answered(accept_incident(incident, actor=SYSTEM), JUNE, rule43_4="yes")
    report = draft_statement(incident, kind=StatementKind.PROMPT, law="act", paper_day=JUNE, actor=SYSTEM)
    assert OLD in texts(report)["contractor"]
    submit(person(Role.OFFICE), reverse("edit_incident", args=[incident.pk]), contract_version=str(sheet.pk))
    assert (is_listed(ward.record), is_listed(sheet)) == ({False}, {True})


@pytest.mark.parametrize(("choice", "left"), [("renew", "unmet-checks"), ("end", "certificate")])
def test_a_forgotten_renewal_asks_first_whether_the_contract_went_on(ward, choice, left):
    ward.travel(date(2026, 5, 11))
    assert findings() == {("lapsed", OLD)}
    for url in (ward.record.get_absolute_url(), reverse("misfit_list")):
        assert "その後も委託は続いていますか" in text(ward.clerk, url)
    submit(ward.head, reverse("renew_contracts"), **{"choice_*": choice, "late_reason": "失念のため"})
    assert findings() == {(left, OLD)}
    assert OutsourcingVersion.objects.as_of(APRIL).count() == (choice == "renew")


def test_a_designated_manager_is_named_so_and_inspected_each_year(ward):
    assert "指定管理" in text(ward.clerk, reverse("find_procedures", query={"kind": "outsourcing"}))
    values = {"subject": "見本会館の運営", "period_to": "令和12年3月31日", "contract_renewal": "", "partner_name": NEW}
    sheet = made.the_record(draft(ward, **values))
    submit(ward.clerk, url_of("answer_questions", sheet), arrangement="designation", **REST)
    sheet = accept(sheet.proposal)
    (paper,) = Visitor(ward.clerk).open(sheet.get_absolute_url()).root.find_class("desk")
    assert "指定管理" in words_of(paper)
    assert sheet.subject in text(ward.clerk, reverse("outsourcing_list", query={"q": "指定管理"}))
    assert sheet.subject not in text(ward.clerk, reverse("renew_contracts"))

    supervise(sheet, kind="inspection", text="会館を検査", by_whom="係長", checks=[FAULT])
    assert ("unmet-checks", NEW) in findings()
    report = {"kind": "report", "on": "R8.2.2", "text": "改善を確認"}
    submit(ward.clerk, url_of("add_supervision", sheet), **report)
    assert SupervisionEntry.objects.latest("pk").checks == []
    submit(ward.clerk, url_of("add_supervision", sheet), **report, **{"rest_met_*": True})
    assert ("unmet-checks", NEW) not in findings()
    days = [date(2026, 7, 1), date(2026, 8, 20), date(2026, 9, 11)]
    states = [[task.state[1] for task in tasks(ward.clerk, "inspections", day)] for day in days]
    assert states == [[], ["期限間近"], ["期限超過"]]


def test_an_inspection_keeps_its_uid_in_the_calendar_file_when_the_record_changes(ward):
    (before,) = events(ward.clerk, "?sort=inspections")
    accept(change(ward).proposal)
    ward.travel(JUNE)
    (after,) = events(person(Role.CLERK, ward.department), "?sort=inspections")
    assert after["url"] != before["url"]
    assert after["uid"] == before["uid"]


@pytest.mark.parametrize(
    ("day", "company", "departments", "is_listed"),
    [
        ("R8.1.9", "old", "戸籍住民課\n収納課", True),
        ("R8.1.9", "old", "戸籍住民課", False),
        ("R8.1.9", "new", "戸籍住民課\n収納課", False),
        ("R7.1.9", "old", "戸籍住民課\n収納課", False),
    ],
)
def test_a_contract_lists_its_departments_incident_at_its_contractor(ward, day, company, departments, is_listed):
    incident = known(day, department=made.section("戸籍住民課"), actor="contractor", partner=getattr(ward, company))
    edited(incident, "2名分", departments=departments)
    page = signed_in(Role.OFFICE).get(ward.record.get_absolute_url()).text
    assert (incident.title in page, "この委託が対象かどうか" in page) == (is_listed, is_listed)


def test_a_partners_page_opens_an_incident_report_with_its_name(ward):
    clerk, url = signed_in(Role.CLERK, ward.department), reverse("report_incident", query={"partner": OLD})
    assert url in clerk.get(ward.old.get_absolute_url()).text
    assert boxes(clerk, url)["partner"] == OLD
    assert url not in signed_in(Role.AUDITOR).get(ward.old.get_absolute_url()).text
