"""A sheet points to its partner. Another partner, and a new name or address, are each one rule for three kinds."""

from datetime import date, timedelta

import pytest
from django.db import models
from django.db.migrations.recorder import MigrationRecorder
from django.urls import reverse
from django.utils import timezone

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.write_context import SYSTEM, WriteContext, writing
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.activities.consistency import queries as misfits
from registry.activities.entry_updates import jobs, queries
from registry.activities.entry_updates.services import undo_entry_update, update_entries
from registry.activities.models import EntryUpdate
from registry.filing.timeline import Plan, timeline_of
from registry.records.filings.links import question_url
from registry.records.models import OutsourcingVersion, Partner
from registry.records.partners.periods import PARTNER_KINDS, company_periods
from registry.records.partners.upgrading import link_stored_partners
from registry.records.proposals.accepted_filing import filing_of
from registry.records.proposals.filing import filing
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.drafting import edit_record
from registry.records.register.services.amending import correct_record, revise_record
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, PROVISION, kind_of
from registry.records.states import Route
from registry.records.surveys.surveys import due_records
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.registers import SOON
from tests.records.test_filings import clerk_of, press
from tests.records.test_one_change import accept, change, printed, running
from tests.reverses.running import clock
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
each_kind = pytest.mark.parametrize("kind", PARTNER_KINDS, ids=lambda kind: kind.code)
OLD = {"partner_name": "見本ネット株式会社", "partner_address": "見本市旧町1"}
NEW_NAME = "見本クラウド株式会社"
OPEN = {"partner_name": "未定（入札による）", "partner_address": ""}
EVE = SOON - timedelta(days=1)


def main_of(user, url):
    return words_of(Visitor(user).open(url).root.xpath("//main")[0])


def sheet_on(record, day):
    return timeline_of(record).versions(record).as_of(day).get()


def review(**values):
    """Return a submitted contract, the office, and its review page."""
    proposal = made.draft(OUTSOURCING, continues_from="令和5年6月1日", **values)
    steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    office = Visitor(person(Role.OFFICE))
    return proposal, office, office.open(reverse("accept_proposal", args=[proposal.pk]))


def test_acceptance_registers_a_name_once_for_all_kinds_and_spellings():
    names = ["見本ネット株式会社", "見本ネット㈱", "見本ネット　株式会社"]
    sheets = [running(kind, partner_name=name) for kind, name in zip(PARTNER_KINDS, names, strict=True)]
    assert {sheet.partner for sheet in sheets} == {Partner.objects.get(name=names[0])}
    assert [sheet.partner_name for sheet in sheets] == names


@pytest.mark.parametrize("name", ["各医療機関", "見本株式会社、株式会社見本", "未定（入札による）", "本人の親族"])
def test_a_class_a_list_and_an_open_partner_get_no_row(name):
    assert (running(partner_name=name).partner, Partner.objects.exists()) == (None, False)


@pytest.mark.parametrize("is_known", [True, False])
def test_the_office_sees_the_row_and_may_choose_another_or_none(is_known):
    known = running(LINKAGE, **OLD).partner
    proposal, office, page = review(partner_name="見本ネツト")
    assert page.root.xpath("//select[@name='partner_1']//option[@selected]/@value") == ["new"]
    press(office, page, "受理", partner_1=str(known.pk) if is_known else "none")
    record = made.the_record(proposal)
    (later,) = accept(change(record, "purpose", purpose="別の理由")[0].proposal)
    assert [record.partner, later.partner] == [known if is_known else None] * 2
    assert (later.partner_name, Partner.objects.count()) == ("見本ネツト", 1)


@each_kind
def test_another_partner_has_its_own_days_and_nothing_of_the_former(kind):
    abroad = {"foreign_country": "見本国"} if kind is PROVISION else {}
    via = [{"role": "via", "name": "見本回線", "note": ""}]
    record = running(kind, **OLD, onward_partners=via, **abroad)
    typed = {"partner_name": NEW_NAME, "partner_change": "another"}
    (sheet,) = accept(change(record, "partner", **typed)[0].proposal)
    assert (sheet.partner_address, sheet.onward_partners, getattr(sheet, "foreign_country", "")) == ("", [], "")
    assert format_date(SOON) + ("" if kind is LINKAGE else "以降継続") in printed(sheet)
    office = person(Role.OFFICE)
    assert f"{format_date(EVE)}まで" in main_of(office, record.partner.get_absolute_url())
    assert f"{format_date(SOON)}から" in main_of(office, sheet.partner.get_absolute_url())
    assert queries.waiting(timezone.localdate()) == {}
    if kind is LINKAGE:
        listed = main_of(office, reverse("linkage_list", query={"as_of": SOON.isoformat()}))
        assert f"この相手方との結合：R{SOON.year - 2018}.{SOON.month}.{SOON.day}から" in listed


def hand_over(record, day=SOON):
    return accept(change(record, "partner", day, partner_name=NEW_NAME, partner_change="another")[0].proposal)[0]


@each_kind
def test_the_filing_text_of_a_change_has_its_reason_and_former_partner_unless_an_earlier_release_accepted_it(kind):
    upgrade = MigrationRecorder.Migration.objects.filter(app="records")
    upgrade.update(applied=timezone.now() - timedelta(days=1))
    proposal = hand_over(running(kind, **OLD)).proposal
    proposal.refresh_from_db()
    parts = dict(filing_of(proposal, SOON).parts)
    assert parts["１　理由"] == ["見直しのため"]
    assert f"　　変更前の相手方：{OLD['partner_name']}" in parts["３　記録票"]
    upgrade.update(applied=timezone.now() + timedelta(days=1))
    earlier = filing_of(proposal, SOON)
    assert (dict(earlier.parts)["１　理由"], "変更前" in earlier.text) == (["（未記入）"], False)


def renew(record, day):
    last_day = {"linked_until" if kind_of(record) is LINKAGE else "period_to": PartialDate.of(day + timedelta(days=90))}
    proposal = revise_record(record, title="更新", reason="継続のため", starts_on=day, actor=SYSTEM)
    draft = made.the_record(proposal)
    edit_record(draft, values=last_day, lock=draft.lock, actor=SYSTEM)
    return accept(proposal)[0]


def until(kind, last_day):
    if kind is LINKAGE:
        return running(kind, **OLD, linked_on="令和5年6月1日", linked_until=PartialDate.of(last_day))
    return running(kind, **OLD, continues_from="", period_from="令和5年6月1日", period_to=PartialDate.of(last_day))


def tells_own_start(sheet, day=SOON):
    """A 第5号様式 keeps its 結合年月日. On the other sheets the former partner's first day stands nowhere."""
    if kind_of(sheet) is LINKAGE:
        return f"（この相手方との結合は、{format_date(day)}から）" in printed(sheet)
    text = printed(sheet)
    return format_date(day) in text and "令和5年6月1日" not in text and "当初" not in text


@each_kind
def test_every_later_version_of_another_partner_prints_that_partners_first_day(kind):
    days = [SOON + timedelta(days=number) for number in (5, 10, 20, 30)]
    first = hand_over(until(kind, days[2] - timedelta(days=1)))
    if kind is LINKAGE:
        assert f"結合変更年月日 {format_date(SOON)}" in printed(first)
    else:
        assert (f"（変更 {format_date(SOON)}）" in printed(first), "当初" in printed(first)) == (True, False)
    assert tells_own_start(first)
    (changed,) = accept(change(first, "responsible", days[0], responsible="別の課長")[0].proposal)
    draft, _ = change(changed, "partner", days[1], partner_name="見本データ株式会社", partner_change="same")
    assert tells_own_start(draft)
    (renamed,) = accept(draft.proposal)
    renewed = renew(renamed, days[2])
    assert [tells_own_start(sheet) for sheet in (changed, renamed, renewed)] == [True] * 3
    related = reverse("view_partner", args=[changed.partner_id], query={"as_of": days[0], "format": "json"})
    (row,) = Visitor(person(Role.OFFICE)).client.get(related).json()["rows"]
    assert row["期間"].startswith(format_date(SOON, "short"))
    typed = {"partner_name": OLD["partner_name"], "partner_change": "another"}
    (returned,) = accept(change(renewed, "partner", days[3], **typed)[0].proposal)
    assert format_date(SOON) not in printed(returned)


@each_kind
@pytest.mark.parametrize("is_renewal", [True, False])
def test_so_does_a_version_that_was_planned_before_the_partner_changed(kind, is_renewal):
    day = SOON + timedelta(days=20)
    record = until(kind, day + timedelta(days=-1 if is_renewal else 30))
    if is_renewal:
        renew(record, day)
    else:
        accept(change(record, "responsible", day, responsible="別の課長")[0].proposal)
    values = {"partner_name": NEW_NAME}
    draft = made.the_record(revise_record(record, title="切替え", reason="切替えのため", starts_on=SOON, actor=SYSTEM))
    edit_record(draft, values=values, lock=draft.lock, actor=SYSTEM, partner_change="another")
    accept(draft.proposal)
    planned = sheet_on(record, day)
    assert (planned.partner_name, tells_own_start(planned)) == (NEW_NAME, True), printed(planned)


@each_kind
def test_a_sheet_of_an_earlier_release_keeps_its_words_and_the_next_one_has_the_partners_day(kind):
    day = SOON + timedelta(days=20)
    first = hand_over(until(kind, day - timedelta(days=1)))
    stored = renew(first, day)
    with writing(WriteContext(SYSTEM, "load_demo", "1.0.0")):
        models.QuerySet(kind.model).update(prints_partner_start=False)
    first.refresh_from_db()
    assert "この相手方との結合" not in printed(first)
    stored.refresh_from_db()
    assert (format_date(SOON) in printed(stored), "令和5年6月1日" in printed(stored)) == (False, True)
    assert tells_own_start(renew(stored, day + timedelta(days=91)))


@pytest.mark.parametrize(("answer", "method"), [("another", ""), ("same", "競争入札")])
def test_how_a_contractor_was_chosen_holds_for_that_one_alone(answer, method):
    record = running(**OLD, contract_method="競争入札")
    draft, _ = change(record, "partner", partner_name=NEW_NAME, partner_change=answer)
    assert (draft.contract_method, "競争入札" in printed(draft)) == (method, bool(method))


def chosen_by_tender():
    record = running(**OLD, contract_method="競争入札")
    return record.store_as(SYSTEM, action="load_demo", answers={**record.answers, "method": ["tender"]})


def test_the_answer_on_how_it_was_chosen_goes_and_returns_with_its_value():
    draft, page = change(chosen_by_tender(), "partner", partner_name=NEW_NAME, partner_change="another")
    assert "method" not in draft.answers
    assert [words in page.response.text for words in ("選定の方法", "書き換えられています")] == [True, False]
    draft = edit_record(draft, values={"partner_name": OLD["partner_name"]}, lock=draft.lock, actor=SYSTEM)
    assert (draft.contract_method, draft.answers["method"]) == ("競争入札", ["tender"])


def test_a_planned_version_loses_its_own_answer_with_its_contractor():
    record = chosen_by_tender()
    day = SOON + timedelta(days=20)
    draft, _ = change(record, "responsible", day, responsible="別の課長")
    answers = {**draft.answers, "method": ["negotiated"]}
    edit_record(draft, values={"contract_method": "随意契約"}, answers=answers, lock=draft.lock, actor=SYSTEM)
    accept(draft.proposal)
    draft = made.the_record(revise_record(record, title="切替え", reason="切替えのため", starts_on=SOON, actor=SYSTEM))
    edit_record(draft, values={"partner_name": NEW_NAME}, lock=draft.lock, actor=SYSTEM, partner_change="another")
    accept(draft.proposal)
    planned = sheet_on(record, day)
    assert (planned.partner_name, planned.contract_method, planned.answers.get("method")) == (NEW_NAME, "", None)


@each_kind
@pytest.mark.parametrize("answer", ["another", "same"])
def test_a_change_of_partner_without_a_paper_asks_for_no_written_review_of_the_past(kind, answer):
    draft, page = change(running(kind, **OLD), "partner", partner_name=NEW_NAME, partner_change=answer)
    assert "事故や苦情の有無" not in page.response.text
    assert "前回分の検証" in page.response.text  # an optional question instead
    assert "K11" not in [result.rule.code for result in check_file(draft.proposal).found]


def test_only_the_choice_of_another_partner_says_that_nothing_is_passed_on():
    record = running(**OLD)
    page = clerk_of(record.proposal).open(question_url(record, cell="partner"))
    (label,) = page.root.xpath("//label[.//input[@value='another']]")
    assert ("引き継" in words_of(label), words_of(page.root.xpath("//main")[0]).count("引き継")) == (True, 1)


def test_the_survey_asks_once_and_names_each_recipient_with_its_days():
    day = date(2024, 2, 15)
    record = running(PROVISION, **OLD)
    accept(change(record, "partner", day, partner_name=NEW_NAME, partner_change="another")[0].proposal)
    (due,) = due_records(fiscal_year.of(day))
    assert due.texts()["counterpart"] == (
        f"見本ネット株式会社（令和5年6月1日から令和6年2月14日まで）、{NEW_NAME}（令和6年2月15日から）"
    )
    assert [due.texts()["counterpart"] for due in due_records(2024)] == [NEW_NAME]


@pytest.mark.parametrize(("answer", "words"), [("another", "とは別の相手方です"), ("same", "の名称の変更です")])
def test_the_office_reads_what_the_department_said_of_a_new_name(answer, words):
    draft, _ = change(running(LINKAGE, **OLD), "partner", partner_name=NEW_NAME, partner_change=answer)
    steps.approve_proposal(steps.request_approval(draft.proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
    assert words in main_of(person(Role.OFFICE), reverse("accept_proposal", args=[draft.proposal_id]))


def test_another_partner_needs_another_name():
    record = running(LINKAGE, **OLD)
    clerk = clerk_of(record.proposal)
    typed = {"partner_change": "another", "partner_address": "見本市新町1", "starts_on": str(SOON), "reason": "切替え"}
    page = press(clerk, clerk.open(question_url(record, cell="partner")), "変更の案件を作成", **typed)
    assert (page.status, record.replaced_by.exists()) == (422, False)


@pytest.mark.parametrize(("answer", "names"), [("same", [NEW_NAME]), ("another", [OLD["partner_name"], NEW_NAME])])
def test_a_corrected_name_mends_its_row_or_gets_another(answer, names):
    record = running(LINKAGE, **OLD)
    given = {"reason": "誤記", "evidence": "契約書", "lock": record.lock, "actor": person(Role.OFFICE)}
    record = correct_record(record, values={"partner_name": NEW_NAME}, partner_change=answer, **given)
    assert (record.partner.name, [row.name for row in Partner.objects.order_by("pk")]) == (NEW_NAME, names)


def rename(record, day=SOON):
    typed = {"partner_name": NEW_NAME, "partner_address": "見本市新町1", "partner_change": "same"}
    draft, _ = change(record, "partner", day, **typed)
    return accept(draft.proposal, partner_updates={draft: True})[0]


@pytest.mark.both_engines
@each_kind
def test_a_new_name_reaches_the_other_department_in_one_step_from_its_day(kind, monkeypatch):
    record = running(**OLD)
    other = running(kind, department=made.section("税務課"), **OLD)
    clerk = person(Role.CLERK, other.owner)
    renamed = rename(record)
    assert (renamed.partner, renamed.first_day) == (record.partner, record.first_day)
    office = Visitor(person(Role.OFFICE))
    page = office.open(reverse("update_entries"))
    assert (len(page.root.xpath("//input[@name='chosen'][@checked]")), "税務課" in page.response.text) == (1, True)
    press(office, page, "一括反映", reason="商号の変更")
    assert "現在の名称" not in main_of(clerk, other.get_absolute_url())

    monkeypatch.setattr(timezone, "now", clock(SOON))
    jobs.finish_without_job(timezone.now())
    sheet = sheet_on(other, SOON)
    assert (sheet.partner_name, sheet.partner_address, sheet_on(other, EVE)) == (NEW_NAME, "見本市新町1", other)
    assert ("令和4年6月" if kind is LINKAGE else "令和5年6月1日以降継続") in printed(sheet)
    assert Notice.objects.filter(user=clerk, url=sheet.get_absolute_url()).exists()
    assert queries.waiting(SOON) == {}
    assert not [found for found in misfits.of_departments(None, SOON, SYSTEM) if found.rule.code == "certificate"]
    for name in (OLD["partner_name"], NEW_NAME):
        assert "税務課" in main_of(clerk, reverse(kind.list_page, query={"q": name}))

    undo_entry_update(EntryUpdate.objects.get(), reason="誤り", actor=person(Role.OFFICE))
    assert sheet_on(other, SOON) == other


def test_a_step_that_was_ordered_in_time_is_no_late_filing_however_late_it_runs(monkeypatch):
    other = running(department=made.section("税務課"), **OLD)
    rename(running(**OLD))
    user = person(Role.OFFICE)
    office = Visitor(user)
    ordered_on = timezone.localdate()
    press(office, office.open(reverse("update_entries")), "一括反映")
    assert EntryUpdate.objects.get().reason == "相手方「見本ネット株式会社」の名称の変更"
    monkeypatch.setattr(timezone, "now", clock(SOON + timedelta(days=18)))
    jobs.finish_without_job(timezone.now())
    proposal = sheet_on(other, SOON).proposal
    page = main_of(person(Role.CLERK, other.owner), proposal.get_absolute_url())
    assert (proposal.form_date, proposal.late_reason, "事後届出" in page) == (ordered_on, "", False)
    assert f"{format_date(ordered_on)}に{user}が登録" in page
    assert [step for step in ("記録票の入力", "承認依頼", "課長の承認", "の受理", "紙から登録") if step in page] == []
    assert "起案者　　（なし）" in filing(proposal, proposal.records(), day=SOON).head


def test_the_task_to_apply_a_new_name_is_due_by_its_day():
    running(department=made.section("税務課"), **OLD)
    rename(running(**OLD))
    (task,) = tasks(person(Role.OFFICE), "outdated_copies")
    assert SOON - timedelta(days=7) < task.target <= SOON


def test_a_name_is_a_former_one_only_from_the_day_of_the_next(monkeypatch):
    url = rename(running(**OLD)).partner.get_absolute_url()

    def headings():
        return Visitor(person(Role.OFFICE)).open(url).root.xpath("//main//h2/text()")

    assert "旧名称" not in headings()
    assert f"{OLD['partner_name']}（{format_date(SOON)}から{NEW_NAME}）" in main_of(person(Role.OFFICE), url)
    monkeypatch.setattr(timezone, "now", clock(SOON))
    assert "旧名称" in headings()


def test_the_register_shows_a_coming_name_with_its_day_and_no_key_of_a_sheet(monkeypatch):
    sheet = rename(running(**OLD))

    def listed():
        page = Visitor(person(Role.OFFICE)).open(reverse("partner_list", query={"q": "見本ネット"}))
        return words_of(page.root.xpath("//main//tbody/tr")[0])

    assert listed().startswith(f"見本ネット株式会社 {format_date(SOON)}から{NEW_NAME}見本市旧町1")
    assert f"記録票{sheet.pk}" not in main_of(person(Role.OFFICE), sheet.partner.get_absolute_url())
    monkeypatch.setattr(timezone, "now", clock(SOON))
    assert listed().startswith(f"{NEW_NAME}見本市新町1")


def test_that_step_keeps_what_is_planned_and_under_way():
    other = running(department=made.section("税務課"), **OLD)
    accept(change(other, "purpose", SOON, purpose="予定の理由")[0].proposal)
    draft, _ = change(sheet_on(other, SOON), "work", SOON + timedelta(days=9), work="予定の作業")
    today = timezone.localdate()
    rename(running(**OLD), today)
    ((cause, entries),) = queries.waiting(today).items()
    chosen = [entry.key for entry in entries]
    update_entries(cause=cause.key, chosen=chosen, on=today, reason="商号の変更", actor=person(Role.OFFICE))
    accept(draft.proposal)
    line = [(sheet.partner_name, sheet.valid_from) for sheet in timeline_of(other).line(other)]
    days = [today, SOON, SOON + timedelta(days=9)]
    assert line == [(OLD["partner_name"], other.valid_from), *((NEW_NAME, day) for day in days)]


def test_the_new_name_moves_with_its_filing_and_goes_when_that_is_called_off():
    sheet = rename(running(**OLD))
    write = WriteContext(SYSTEM, "move_day", "延期")
    later = SOON + timedelta(days=5)
    timeline_of(sheet).move(Plan(sheet, SOON), later, write)
    assert [Partner.objects.get().name_on(day) for day in (SOON, later)] == [OLD["partner_name"], NEW_NAME]
    sheet.refresh_from_db()
    timeline_of(sheet).call_off(Plan(sheet, later), write)
    partner = Partner.objects.get()
    assert (partner.name, partner.address, partner.former_names) == (*OLD.values(), [])


@pytest.mark.parametrize("kind", [OUTSOURCING, LINKAGE], ids=lambda kind: kind.code)
def test_the_clerk_names_an_open_partner_and_the_office_hears_of_it(kind):
    office = person(Role.OFFICE)
    record = running(kind, **OPEN)
    clerk = clerk_of(record.proposal)
    form = press(clerk, clerk.open(record.get_absolute_url()), "相手方を登録")
    assert press(clerk, form, "契約内容を登録", partner_name="未定").status == 422
    press(clerk, form, "契約内容を登録", **OLD)
    record.refresh_from_db()
    assert (record.partner.name, record.partner_address, record.replaced_by.exists()) == (*OLD.values(), False)
    assert Notice.objects.filter(user=office, text__contains=OLD["partner_name"]).count() == 1


def test_a_reserved_name_needs_a_change():
    proposal, office, page = review(**OPEN)
    press(office, page, "受理", reserves_partner=True)
    record = made.the_record(proposal)
    clerk = clerk_of(proposal)
    clerk.client.post(reverse("record_contract", args=[OUTSOURCING, record.pk]), {"lock": record.lock, **OLD})
    record.refresh_from_db()
    assert record.partner_is_open
    assert "変更の案件を作成してください" in clerk.open(record.get_absolute_url()).response.text


def test_naming_a_contractor_names_its_linkage_too():
    proposal = made.draft(OUTSOURCING, continues_from="令和5年6月1日", **OPEN)
    made.add_sheet(proposal, LINKAGE, **OPEN, activity_name=made.OUTSOURCING_VALUES["activity_name"])
    contract, _ = accept(proposal)
    clerk = clerk_of(proposal)
    press(clerk, clerk.open(reverse("record_contract", args=[OUTSOURCING, contract.pk])), "契約内容を登録", **OLD)
    assert [sheet.partner for sheet in proposal.records()] == [Partner.objects.get()] * 2


@pytest.mark.both_engines
def test_the_upgrade_keeps_each_period_and_gives_one_company_one_row():
    sheets = [running(**OLD)]
    for month, name in enumerate(["見本ネットワークス株式会社", "未定", NEW_NAME, "見本クラウド"], start=7):
        proposal = made.change_of(sheets[-1], continues_from=PartialDate.of(date(2023, month, 1)), partner_name=name)
        steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=timezone.localdate())
        settling.accept_proposal(proposal, actor=SYSTEM, routes=dict.fromkeys(proposal.records(), Route.NOTIFICATION))
        sheets += proposal.records()
    others = [running(LINKAGE, **OLD), running(PROVISION, partner_name="各医療機関")]
    with writing(WriteContext(SYSTEM, "load_demo", "1.0.0")):
        for kind in PARTNER_KINDS:
            unset = {"may_name_partner": False, "prints_partner_start": False}
            models.QuerySet(kind.model).update(partner=None, partner_turn=None, **unset)
        models.QuerySet(OutsourcingVersion).filter(pk=sheets[1].pk).update(answers={"company": ["same"]})
        models.QuerySet(Partner)._raw_delete("default")

    def stored():
        return [kind_of(sheet).model.objects.get(pk=sheet.pk) for sheet in (*sheets, *others)]

    before = list(map(printed, stored()))
    link_stored_partners()
    (periods,) = company_periods().values()
    assert [period.versions for period in periods] == [sheets[:2], sheets[2:]]
    first = "見本ネットワークス株式会社"
    rows = [first, first, None, "見本クラウド", "見本クラウド", first, None]
    assert [sheet.partner and sheet.partner.name for sheet in stored()] == rows
    assert (list(map(printed, stored())), queries.waiting(timezone.localdate())) == (before, {})
    writes = OutsourcingVersion.history.count()
    link_stored_partners()
    assert OutsourcingVersion.history.count() == writes
