"""事前点検: of each 監査項目 it finds the one fault that was planted, and nothing else."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role, Succession
from nerima_privacy.bench.timing import statements
from oversight.audits.models import AuditItem, Register
from oversight.audits.precheck import precheck
from registry.records.models import Partner
from registry.records.models.record_versions import GROUND_DOCUMENTS
from registry.records.proposals.services import settling
from registry.records.register.services import endings
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION
from registry.records.states import Route
from registry.records.surveys.services import answering, surveying
from tests.audits.factories import AuditItemFactory, eight_items, trained
from tests.file_register.factories import counted, published, registered_file
from tests.incidents.factories import answered, known, reported
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import CONFIRMED, accepted_under_the_act, draft, the_record, token
from tests.records.survey_factories import answered as answered_sheet
from tests.registry.factories import registered_activity, written_abolition
from tests.wards import shared

pytestmark = pytest.mark.django_db

DAY = date(2024, 6, 3)
LAST_YEAR = {"period_from": "令和5年4月3日", "period_to": "令和6年3月31日"}
BY_LAW = {"grounds": ["act_law"], "ground_law": "児童福祉法"}
DOCUMENT = {
    "ground_documents": [{column.name: "" for column in GROUND_DOCUMENTS} | {"subject": "照会", "issued_by": "東京都"}]
}


def in_force(kind, department, *, route=Route.NOTIFICATION, **values):
    """A record of the department under the Act."""
    if kind is OUT_OF_PURPOSE:
        values = {"criterion_article": None, "criterion_type": None, "applied_on": ""} | BY_LAW | values
    proposal = accepted_under_the_act(draft(kind, department=department, **CONFIRMED | values), route)
    return the_record(proposal)


def linked(department, **values):
    """A linkage of its own partner: two of one business with the same would be one."""
    return in_force(LINKAGE, department, linked_on="令和5年5月1日", **values)


def plant_record_on_abolished_activity(department):
    """ア."""
    activity = registered_activity(department, number_as_printed="1303-02")
    record = linked(department, activity_number="1303-02", activity_name="廃止された業務", partner_name="甲社")
    written_abolition(activity, date(2024, 4, 1))
    return record


def plant_file_without_entry(department):
    """イ."""
    return counted(registered_file(department, name="千人のファイル"), "1,000人").file


def plant_outsourcing_past_its_term(department):
    """ウ."""
    period = LAST_YEAR | {"continues_from": ""}
    return in_force(OUTSOURCING, department, subject="期間の過ぎた委託", **period)


def plant_use_past_its_period(department):
    """エ."""
    return in_force(OUT_OF_PURPOSE, department, activity_name="期間の過ぎた利用", **LAST_YEAR)


def plant_provision_without_document(department):
    """オ."""
    period = {"period_from": "令和6年4月1日", "period_to": "令和7年3月31日"}
    return in_force(PROVISION, department, activity_name="文書のない提供", **BY_LAW | period)


def plant_unanswered_survey(department):
    """カ: about a use by law that was said to end, so that nothing else is wrong with it."""
    use = in_force(OUT_OF_PURPOSE, department, activity_name="終わった利用", **LAST_YEAR)
    survey = surveying.open_survey(year=2023, due_on=date(2024, 5, 10), actor=SYSTEM, on=date(2024, 4, 10))
    said_to_end(use)
    return survey.sheets.get(department=department)


def plant_linkage_untold(department):
    """キ."""
    return linked(department, route=Route.REPORT, activity_name="報告のない結合", partner_name="乙社")


def said_to_end(record):
    """The department answered, on the last day, that its business ends."""
    clerk = person(Role.CLERK, record.proposal.department)
    endings.answer_ending(record, note="", day=record.last_day, actor=clerk)


PLANTS = {
    "ア": plant_record_on_abolished_activity,
    "イ": plant_file_without_entry,
    "ウ": plant_outsourcing_past_its_term,
    "エ": plant_use_past_its_period,
    "オ": plant_provision_without_document,
    "カ": plant_unanswered_survey,
    "キ": plant_linkage_untold,
}


def department_in_order():
    """A department that has everything in order, with the items of an audit."""
    eight_items()
    department = DepartmentFactory(name="収納課")
    period = {"period_from": "令和6年4月1日", "period_to": "令和7年3月31日"}
    linked(department, activity_name="届け出た結合", partner_name="丙社")
    published(counted(registered_file(department, name="公表したファイル"), "5,000人"))
    counted(registered_file(department, name="小さいファイル"), "999人")
    in_force(OUTSOURCING, department, subject="続いている委託", continues_from="令和5年4月3日")
    in_force(OUT_OF_PURPOSE, department, activity_name="期間内の利用", **period)
    in_force(PROVISION, department, activity_name="文書のある提供", **BY_LAW | DOCUMENT | period)
    return department


_rows, department = shared(department_in_order)


def faults(department, day=DAY, reader=SYSTEM):
    """(mark, address) of all that is found."""
    return [(one.item.mark, fault.url) for one in precheck(department, day, reader) for fault in one.faults]


def no_training(department):
    return "ク", f"{reverse('training_list')}?department={department.pk}"


def address(row):
    """The page of what was planted."""
    if hasattr(row, "get_absolute_url"):
        return row.get_absolute_url()
    return reverse("view_personalfile", args=[row.pk])


def all_planted():
    """(mark, address) of a fault for each item, beside what the department has in order."""
    department = Department.objects.filter(name="収納課").earliest("pk")
    return [(mark, address(plant(department))) for mark, plant in PLANTS.items()]


class TestWithEveryFault:
    _rows, planted = shared(all_planted, scope="class")

    def test_each_of_eight_planted_faults_is_found_and_nothing_else(self, department, planted):
        assert faults(department) == [*planted, no_training(department)]

    def test_the_statements_do_not_grow_with_the_rows(self, department):
        few = statements(lambda: faults(department))
        in_force(OUT_OF_PURPOSE, department, activity_name="もう一つの利用", **LAST_YEAR)
        counted(registered_file(department, name="もう一つのファイル"), "2,000人")
        linked(department, route=Route.REPORT, activity_name="もう一つの結合", partner_name="丁社")
        assert statements(lambda: faults(department)) == few


def test_nothing_is_found_where_everything_is_in_order(department):
    trained(department, date(2024, 5, 1))
    assert faults(department) == []


def test_a_fault_of_another_department_is_not_this_one_s(department):
    trained(department, date(2024, 5, 1))
    other = DepartmentFactory(name="別の課")
    for plant in PLANTS.values():
        plant(other)
    assert faults(department) == []


def test_a_fault_goes_once_it_is_mended(department):
    trained(department, date(2024, 5, 1))
    published(plant_file_without_entry(department).versions.get())
    said_to_end(plant_outsourcing_past_its_term(department))
    said_to_end(plant_use_past_its_period(department))
    settling.report_proposal(plant_linkage_untold(department).proposal, on=date(2024, 6, 3), actor=SYSTEM)
    answering.submit_survey(answered_sheet(plant_unanswered_survey(department)), actor=SYSTEM, on=DAY)
    assert faults(department) == []


def test_the_day_that_is_asked_counts(department):
    """On April 15 the survey was not due yet, the file was missing already; before the Act there was no 簿."""
    trained(department, date(2023, 12, 1))
    plant_unanswered_survey(department)
    file = plant_file_without_entry(department)
    assert faults(department, date(2024, 4, 15)) == [("イ", address(file))]
    assert [mark for mark, _ in faults(department, date(2023, 3, 31))] == ["ク"]


def test_a_contract_that_is_over_is_found_while_its_record_goes_on(department):
    trained(department, date(2024, 5, 1))
    over = {"continues_from": "令和5年4月3日", "contract_from": "令和5年4月3日", "contract_to": "令和6年3月31日"}
    record = in_force(OUTSOURCING, department, subject="契約の終わった委託", **over)
    in_force(OUTSOURCING, department, subject="年度ごとの委託", contract_renewal="yearly", **over)
    assert faults(department) == [("ウ", address(record))]


def test_an_item_of_the_act_asks_for_the_yearly_inspection(department):
    AuditItemFactory(mark="ケ", register="outsourcings", valid_from=date(2023, 4, 1))
    (fault,) = next(one.faults for one in precheck(department, DAY, SYSTEM) if one.item.mark == "ケ")
    assert (fault.title, "令和6年4月3日" in fault.words) == ("続いている委託", True)


def test_a_contractor_whom_only_an_incident_knows_is_found(department):
    trained(department, date(2024, 5, 1))
    partner = Partner(name="記録票のない会社", token=token()).save_as(SYSTEM, action="create_partner")
    of_a_contractor = {"actor": "contractor", "partner": partner, "occurred_on": "令和6年5月"}
    case = reported(department, **of_a_contractor)
    reported(DepartmentFactory(name="別の課"), **of_a_contractor)
    assert faults(department) == [("ウ", address(case))]
    in_force(
        OUTSOURCING, department, subject="その会社への委託", partner_name=partner.name, continues_from="令和5年4月3日"
    )
    assert faults(department) == []


def test_what_a_department_took_over_is_its_own(department):
    """組織改正: the records stay with the old department, and the new one answers for them."""
    planted = plant_use_past_its_period(department)
    heir = DepartmentFactory(name="納税課")
    Succession(before=department, after=heir, on=date(2024, 4, 1)).save_as(
        SYSTEM, action="reorganize", reason="組織改正のため"
    )
    trained(department, date(2024, 3, 1))
    assert faults(heir) == [("エ", address(planted))]


def test_a_page_that_the_reader_may_not_open_is_named_without_a_link(department):
    trained(department, date(2024, 5, 1))
    plant_unanswered_survey(department)
    assert faults(department, reader=person(Role.CLERK, DepartmentFactory(name="監査する課"))) == [("カ", "")]


def test_a_leak_report_that_is_late_or_owed_is_found_and_the_cases_read_are_counted(department):
    def checked(reader=SYSTEM):
        (one,) = precheck(department, DAY, reader, [AuditItem(register=Register.LEAK_REPORTS)])
        return one

    assert (checked().faults, "：0件" in checked().notes[0]) == ([], True)
    answered(known(department=department), DAY)
    case = answered(known(department=department), DAY, rule43_1="yes")
    known(department=DepartmentFactory(name="別の課"))
    (fault,) = checked().faults
    assert (fault.url, "：2件" in checked().notes[0]) == (address(case), True)
    assert ("速報" in fault.words.partition("過ぎました")[0], "本人への通知" in fault.words) == (True, True)
    (hidden,) = checked(person(Role.CLERK, DepartmentFactory(name="監査する課"))).faults
    assert (hidden.title, hidden.url) == ("事故", "")
