"""Everyday turns in a contract's life, read where they show later: the home, the partner's page, the year's figures."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate
from nerima_core.history import changes
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.web.linked_counts import WARD
from registry.records.contracts.inspection_status import inspection_status
from registry.records.contracts.services.contracts import record_contract
from registry.records.contracts.services.partners import create_partner, edit_partner
from registry.records.contracts.supervising import earlier_parts
from registry.records.register.services.record_ends import end_record
from registry.records.register.services.reversals import undo_contract, undoable_fields
from registry.records.review.checks.fields import field_of_problem
from registry.records.review.services.remarks import remarks
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.sheets.values import outsourcing_values
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.records import factories as made
from tests.records import test_company_periods as periods
from tests.records.test_company_periods import (
    APRIL,
    JUNE,
    MARCH,
    NEW,
    OLD,
    SECOND_SUBCONTRACT,
    SUBCONTRACT,
    accept,
    change,
    draft,
    supervise,
    text,
    url_of,
)
from tests.records.test_turn_of_the_year import renewed
from tests.registry.answers import dismiss_as_shown
from tests.visiting import Visitor

pytestmark = periods.pytestmark
_rows = periods.rows
built_ward = periods.built_ward
ward = periods.ward


def asked(ward, day):
    ward.travel(day)
    return "".join(task.detail for task in tasks(ward.clerk, "misfits", day))


def one_off(ward, subject, **values):
    period = {"period_from": "令和8年1月20日", "period_to": "令和8年3月10日", "contract_to": "令和8年3月10日"}
    return accept(draft(ward, subject=subject, **period | {"contract_renewal": "none"} | values))


def partner(name, **values):
    return create_partner(values={"name": name} | values, actor=SYSTEM)


def sign(ward, record, day):
    record.refresh_from_db()
    return record_contract(
        record, values={"clauses_signed_on": PartialDate.of(day)}, lock=record.lock, actor=ward.clerk
    )


def test_a_new_last_day_asks_for_that_of_the_contract(ward):
    sheet = change(ward, MARCH, one_off(ward, "入力"))
    assert remarks(sheet) == []
    for last_day in ("令和8年3月5日", "令和8年4月30日"):
        sheet = made.edited(sheet, period_to=last_day)
        assert [field_of_problem(sheet, words) for words in remarks(sheet)] == ["contract_to"]
    sheet = accept(sheet.proposal)
    assert "委託期間は令和8年4月30日まで" in asked(ward, date(2026, 3, 12))
    assert remarks(periods.correct(sheet, contract_to="令和8年4月30日")) == []


def test_each_ending_contract_is_asked_about_once_by_its_own_name(ward):
    one_off(ward, "東地区", partner_name=NEW)
    one_off(ward, "西地区", period_to="令和8年3月31日", contract_to="", contract_renewal="")
    (task,) = tasks(ward.clerk, "ending", timezone.localdate())
    assert (task.title, NEW in task.detail) == ("東地区", True)
    assert "西地区" in text(ward.clerk, reverse("renew_contracts"))
    assert "東地区" in text(ward.clerk, ward.new.get_absolute_url())


def test_a_move_that_is_entered_in_the_register_is_shown_on_the_sheets(ward):
    sheet = one_off(ward, "入力", partner_name="見本入力㈱")
    company = sheet.partner
    edit_partner(company, values={"address": "見本市新町2"}, lock=company.lock, on=MARCH, actor=person(Role.OFFICE))
    assert "見本市新町2" not in text(ward.clerk, sheet.get_absolute_url())
    ward.travel(MARCH)
    assert "の住所は「見本市新町2」" in text(ward.clerk, sheet.get_absolute_url())
    assert "記録票の住所：見本市旧町1" in text(ward.clerk, company.get_absolute_url())
    assert Notice.objects.filter(user=ward.clerk, text__contains="見本市新町2").count() == 1


def test_a_renewed_contract_is_asked_for_its_own_signature_and_consent(ward):
    sheet = renewed(ward, sign(ward, ward.record, date(2025, 4, 1)))
    assert [field_of_problem(sheet, words) for words in remarks(sheet)] == ["subcontracts"]
    assert ["特記事項の締結日" in asked(ward, day) for day in (MARCH, APRIL)] == [False, True]
    sign(ward, sheet, APRIL)
    assert "特記事項の締結日" not in asked(ward, APRIL)


def test_a_first_contract_is_asked_for_what_its_filing_promised(ward):
    period = {"period_from": "令和8年4月1日", "period_to": "令和9年3月31日", "contract_renewal": "none"}
    proposal = draft(ward, subject="入力", subcontracts=[SUBCONTRACT | {"permitted_on": ""}], **period)
    answers = {"terms": ["return", "clauses"], "subcontracting": ["with_consent"]}
    made.the_record(proposal).store_as(SYSTEM, action="edit_record", answers=answers)
    sheet = accept(proposal)

    def owed(day):
        return [words in asked(ward, day) for words in ("特記事項の締結日", "承諾日")]

    assert (owed(MARCH), owed(APRIL)) == ([False, False], [True, True])
    periods.correct(sign(ward, sheet, APRIL), subcontracts=[SUBCONTRACT])
    assert owed(APRIL) == [False, False]


def test_a_new_contract_that_is_filed_as_a_change_is_told_of_the_old_number(ward):
    sheet = change(ward, contract_from="令和8年4月1日", subcontracts=[])
    assert "「契約番号」は前の契約と同じ" in "".join(remarks(sheet))
    assert remarks(made.edited(sheet, contract_number="新第1号")) == []


def test_a_contract_that_is_cut_short_asks_whether_the_outsourcing_ends_too(ward):
    sheet = change(ward, contract_to="令和8年9月30日", contract_renewal="none", subcontracts=[])
    (remark,) = remarks(sheet)
    assert "令和8年9月30日に終わりますが" in remark
    assert field_of_problem(sheet, remark) == "period_to"
    assert remarks(made.edited(sheet, period_to="令和8年9月30日")) == []


@pytest.mark.both_engines
def test_a_replaced_subcontractor_keeps_its_past_and_owes_its_disposal(ward):
    sheet = accept(change(ward, MARCH, subcontracts=[SECOND_SUBCONTRACT]).proposal)
    assert "見本運送" not in asked(ward, date(2026, 2, 28))
    assert "「見本運送」への再委託は令和8年2月28日" in asked(ward, MARCH)
    leaver, successor = (partner(row["name"]).get_absolute_url() for row in (SUBCONTRACT, SECOND_SUBCONTRACT))
    assert "令和8年2月28日まで" in text(ward.clerk, leaver)
    assert "終了・証明書なし" in text(ward.clerk, f"{leaver}?as_of={MARCH}")
    assert f"委託先：{OLD}" in text(ward.clerk, successor)
    assert "終了・証明書なし" not in text(ward.clerk, successor)
    dismiss_as_shown(sheet, rule="left-subcontractor", reason="3月1日に証明書で確認", actor=ward.clerk)
    assert "見本運送" not in asked(ward, MARCH)


def test_the_year_counts_the_inspections_of_companies_that_left_in_it(ward):
    supervise(one_off(ward, "検査済"), kind="inspection", on=date(2026, 2, 2), text="適", by_whom="係長")
    one_off(ward, "未検査")
    accept(change(ward, MARCH, partner_name=NEW).proposal)
    ward.travel(JUNE)
    status = inspection_status(2025, JUNE)[WARD]
    for figure, count in ((status.due, 4), (status.done, 2), (status.overdue, 2)):
        rows = Visitor(ward.clerk).open(figure.url).root.xpath("//main//tbody/tr")
        assert (figure.count, len(rows)) == (count, count)
    assert inspection_status(2026, JUNE)[WARD].due.count == 0


def test_an_accepted_change_does_not_count_later_visits_as_its_review(ward):
    sheet = accept(change(ward).proposal)
    ward.travel(JUNE)
    supervise(sheet, kind="inspection", on=JUNE, text="適", by_whom="係長")
    (part,) = earlier_parts(ward.clerk, [sheet])
    assert dict(part.counts)["実地検査"] == 1
    assert "前回の効力発生日（令和7年4月1日）" in text(ward.clerk, sheet.proposal.get_absolute_url())


def test_a_demanded_return_is_asked_about_when_the_provision_is_over(ward):
    values = {
        "period_from": "令和8年2月1日",
        "period_to": "令和8年3月31日",
        "continues_from": "",
        "grounds": ["act_consent"],
    }
    for name, measures in (("見本大学", "利用の終了後に、返還または廃棄すること。"), ("見本協会", "再提供の禁止")):
        own = {"partner_name": name, "demanded_measures": measures}
        accept(made.draft(PROVISION, department=ward.department, **values | own | made.CONFIRMED))
    assert "見本大学" not in asked(ward, date(2026, 3, 31))
    assert [name in asked(ward, APRIL) for name in ("見本大学", "見本協会")] == [True, False]


@pytest.mark.parametrize("kind", [OUTSOURCING, PROVISION, OUT_OF_PURPOSE], ids=lambda kind: kind.code)
def test_the_history_calls_a_period_as_the_editor_does(kind):
    sheet = made.edited(made.the_record(made.draft(kind)), period_to="令和9年9月30日")
    labels = {changed.label for entry in changes.entries([sheet]) for changed in entry.changes}
    assert kind.label_of("period_to") in labels & kind.box_labels


def printed_consent(sheet):
    sheet.refresh_from_db()
    return outsourcing_values(sheet)["subcontracts"].split("配送　")[1]


def test_a_copied_consent_is_printed_as_the_former_contracts_until_the_new_one_is_entered(ward, client):
    copied = "令和7年4月10日（前の契約での承諾）"
    sheet = renewed(ward, ward.record)
    ward.travel(JUNE)
    later = change(ward, JUNE, sheet, volume="5,000人")
    assert [printed_consent(version) for version in (ward.record, sheet, later)] == ["令和7年4月10日", copied, copied]
    client.force_login(ward.clerk)
    url = url_of("record_contract", sheet)
    refused = client.post(url, {"lock": sheet.lock, "permitted_on_0": "R8.7.1"})
    assert list(refused.context["form"].errors) == ["permitted_on_0"]
    client.post(url, {"lock": sheet.lock, "permitted_on_0": "R8.3.25"})
    assert printed_consent(sheet) == printed_consent(later) == "令和8年3月25日"
    assert "permitted_on_0" not in client.get(url).text
    undo_contract(sheet, names=undoable_fields(sheet, "undo_contract"), reason="誤記", actor=ward.clerk)
    assert printed_consent(sheet) == copied


@pytest.mark.both_engines
def test_a_contract_that_was_signed_for_later_days_than_its_sheet_is_a_task(ward):
    one_off(ward, "予定どおり", contract_from="令和8年1月15日")
    assert "契約期間" not in asked(ward, MARCH)
    sheet = one_off(ward, "入力", contract_from="令和8年2月1日", contract_to="令和8年3月25日")
    assert "契約期間は令和8年2月1日から" in asked(ward, MARCH)
    assert "契約期間は令和8年3月25日まで" in asked(ward, MARCH)
    day = date(2026, 3, 11)
    ward.travel(day)
    page = text(ward.clerk, sheet.get_absolute_url())
    assert "契約期間は令和8年3月25日まで" in page
    assert "への委託は令和8年3月10日に終了" not in page
    accept(change(ward, day, sheet, period_to="令和8年3月25日").proposal)
    assert [words in asked(ward, day) for words in ("2月1日から", "3月25日まで")] == [True, False]
    periods.correct(sheet, contract_from="令和8年1月20日")
    assert "契約期間は" not in text(ward.clerk, sheet.get_absolute_url())


def test_going_on_opens_a_change_of_the_last_day_from_the_day_after_it(ward, client):
    page = Visitor(ward.clerk).open(url_of("answer_ending", one_off(ward, "入力")))
    (url,) = page.root.xpath("//a[contains(., '継続（変更を起案）')]/@href")
    client.force_login(ward.clerk)
    form = client.get(url).context["form"]
    assert (form.initial["period_from"], "period_to" in form.fields) == ("令和8年3月11日", True)


def test_a_company_that_wins_after_the_renewal_gets_its_term_and_the_past_year_is_reviewed(ward):
    ward.record.store_as(SYSTEM, action="edit_record", last_inspected_on=date(2025, 5, 21))
    renewal = renewed(ward, ward.record)
    sheet = change(ward, record=renewal, partner_name=NEW)
    (part,) = earlier_parts(ward.clerk, [sheet])
    assert (sheet.contract_from.start, sheet.contract_to.end) == (APRIL, date(2027, 3, 31))
    assert dict(part.counts)["実地検査"] == 2
    assert (sheet.contract_number, sheet.subcontracts) == ("", [])
    sheet = accept(sheet.proposal)
    (part,) = earlier_parts(ward.clerk, [sheet])
    assert dict(part.counts)["実地検査"] == 2
    ward.travel(JUNE)
    end = end_record(sheet, title="終了", ends_on=JUNE, reason="事業の終了", actor=ward.clerk)
    (part,) = earlier_parts(ward.clerk, end.records())
    assert (part.since, part.imported_visit) == (APRIL, None)


def test_a_company_that_takes_over_in_the_year_does_not_get_the_running_term(ward):
    sheet = change(ward, JUNE, renewed(ward, ward.record), partner_name=NEW)
    assert (sheet.contract_from.start, sheet.contract_to.end) == (None, None)


def test_a_renewal_that_was_replaced_from_its_first_day_is_not_called_in_force(ward):
    renewal = renewed(ward, ward.record)
    accept(change(ward, record=renewal, partner_name=NEW).proposal)
    ward.travel(JUNE)
    assert "効力あり" not in text(ward.clerk, renewal.proposal.get_absolute_url())
