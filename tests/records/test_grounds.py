"""The grounds that the law leaves open: 特定個人情報, recipients abroad, clinics and the assembly."""

from datetime import date

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.filings.links import question_url
from registry.records.importing.record_tables import ProvisionResource
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.proposals.services.steps import request_approval
from registry.records.register.services.amending import correct_record
from registry.records.review.checks.words import is_public_body
from registry.records.review.services.completeness import missing_fields
from registry.records.review.services.contradictions import contradictions
from registry.records.review.services.remarks import remarks
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION, kind_of
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.records.cells import send_cell
from tests.records.factories import UNDER_THE_ACT, accepted_under_the_act, draft, migrated, the_record
from tests.records.fragments import sheet_fragment

pytestmark = pytest.mark.django_db
STARTS = [date(2023, 4, 1), date(2026, 10, 1)]


def record_of(kind, **values):
    return the_record(draft(kind, **UNDER_THE_ACT[kind.code] | values))


def clinic():
    return DepartmentFactory(name="休日急患診療所", is_medical=True)


def assembly():
    return DepartmentFactory(name="議事課", parent=OrganFactory(name="議会", is_assembly=True))


def check(record, cases):
    """Each case is the values to try and words of the only refusal, or None; on two days under the Act."""
    stored = dict(vars(record))
    field = record._meta.get_field("period_from")
    for start in STARTS:
        for values, words in cases:
            period = {"period_from": start, "period_to": start.replace(month=12)}
            vars(record).update(stored | values | {name: field.to_python(str(day)) for name, day in period.items()})
            unused = [one.text for one in kind_of(record).explanations if not one.ticked(record)]
            vars(record).update(dict.fromkeys({"ground_law", "ground_reason"}.intersection(unused), ""))
            found = contradictions(record)
            assert [words in one for one in found] == [True] if words else found == [], (start, values, found)


def test_my_number_data_is_used_only_to_protect_life_and_exchange_logs_never():
    specific = {"number_data": "specific"}
    barred = [["act_law"], ["act_consent"], ["act_internal"], ["act_special"], ["number_life", "act_law"]]
    check(
        record_of(OUT_OF_PURPOSE),
        [
            *((specific | {"grounds": grounds}, "番号法第30条") for grounds in barred),
            (specific | {"grounds": ["number_life"]}, None),
            ({"number_data": "exchange_log", "grounds": ["number_life"]}, "番号法第31条第1項"),
            ({"grounds": ["number_life"]}, "特定個人情報を含むときだけ"),
        ],
    )


def test_my_number_data_is_provided_only_under_article_19_which_must_be_named():
    record = record_of(PROVISION, number_data="specific", grounds=["act_public_body"], ground_reason="事務のため")
    with pytest.raises(RecordContradictory, match="番号法第19条"):
        request_approval(record.proposal, actor=SYSTEM)
    check(record, [({"grounds": ["act_consent"]}, "番号法第19条"), ({"grounds": ["number_19"]}, None)])
    record.ground_law = ""
    assert missing_fields(record) == ["ground_law"]


def test_a_recipient_abroad_needs_an_informed_consent_unless_the_ground_or_its_system_suffices():
    abroad = {"foreign_country": "米国", "grounds": ["act_consent"]}
    check(
        record_of(PROVISION),
        [
            (abroad, "法第71条第1項"),
            (abroad | {"grounds": ["act_public_body"]}, "法第71条第1項"),
            (abroad | {"foreign_basis": "consent"}, "法第71条第2項"),
            (abroad | {"foreign_basis": "consent", "foreign_information": "制度と措置"}, None),
            *((abroad | {"foreign_basis": basis}, None) for basis in ("equivalent", "conforming")),
            *((abroad | {"grounds": [ground]}, None) for ground in ("act_law", "act_special")),
            ({"foreign_basis": "equivalent"}, "「提供先のある外国」が空欄"),
            ({"foreign_country": "日本"}, "国内にあるとき"),
        ],
    )


def test_a_clinics_data_is_used_under_article_18_and_provided_under_27():
    unit = clinic()
    check(
        record_of(OUT_OF_PURPOSE, providing_department=unit),
        [({"grounds": ["act_internal"]}, "法第18条"), ({"grounds": ["m18_health"]}, None)],
    )
    check(
        record_of(PROVISION, department=unit),
        [
            ({"grounds": ["act_law"]}, "法第27条"),
            ({"grounds": ["m18_consent"]}, "法第27条"),
            ({"grounds": ["m27_life"], "foreign_country": "米国"}, None),
            ({"grounds": ["m27_consent"], "foreign_country": "米国"}, "法第28条第1項"),
        ],
    )
    check(record_of(PROVISION), [({"grounds": ["m27_life"]}, "法第69条の中から")])


def test_the_assembly_is_outside_the_act_as_a_holder_and_a_recipient_as_a_user():
    unit = assembly()
    check(
        record_of(PROVISION, department=unit),
        [({"grounds": ["act_law"]}, "法第2条第11項第2号"), ({"grounds": ["assembly_rule"]}, None)],
    )
    check(
        record_of(OUT_OF_PURPOSE, department=unit),
        [({"grounds": ["act_internal"]}, "同項第3号"), ({"grounds": ["act_public_body"]}, None)],
    )
    assert [is_public_body(name) for name in ("練馬区議会", "区議会事務局", "見守り協議会")] == [True, True, False]


def test_the_cell_offers_a_clinic_its_own_grounds_and_the_sheet_prints_them_alone(client, layouts):
    record = record_of(PROVISION, department=clinic(), grounds=[])
    client.force_login(person(Role.CLERK, record.proposal.department))
    assert "m27_consent" in client.get(question_url(record, field="grounds")).text
    assert send_cell(client, record, "grounds", grounds=["m27_consent"]).status_code == 303
    abroad = {"foreign_country": "英国", "foreign_basis": "equivalent"}
    assert send_cell(client, record, "foreign_country", **abroad).status_code == 303
    sheet = sheet_fragment(the_record(record.proposal))
    assert ("法第27条第1項" in sheet, "法第28条第1項" in sheet, "法第69条" in sheet) == (True, True, False)


def test_a_slip_is_corrected_in_a_clinics_record_that_was_accepted_on_article_69():
    proposal = accepted_under_the_act(record_of(PROVISION).proposal)
    unit = proposal.department
    unit.is_medical = True
    unit.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    record, office = the_record(proposal), person(Role.OFFICE)
    record = correct_record(record, values={"responsible": "所長"}, reason="誤記", lock=record.lock, actor=office)
    with pytest.raises(RecordContradictory, match="法第27条"):
        correct_record(
            record, values={"grounds": ["act_consent"]}, reason="誤記", evidence="資料", lock=record.lock, actor=office
        )


def test_a_migrated_record_comes_in_as_it_is_and_says_what_the_law_bars():
    start = PROVISION.model._meta.get_field("period_from").to_python("R6.4.1")
    record = the_record(migrated(PROVISION, start=start, number_data="specific", grounds=["act_consent"]))
    assert "番号法第19条" in remarks(record)[0]
    cell = ProvisionResource.fields["grounds"].widget
    assert cell.clean("法第27条第1項第2号、番号法19条") == ["m27_life", "number_19"]


def test_a_use_of_another_organs_data_is_told_that_the_holder_files_a_provision():
    board = DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))
    internal = {"grounds": ["act_internal"], "ground_law": "", "ground_reason": "事務のため"}
    assert remarks(record_of(OUT_OF_PURPOSE, **internal)) == []
    record = record_of(OUT_OF_PURPOSE, department=board, **internal)
    request_approval(record.proposal, actor=SYSTEM)
    assert "第3号" in "".join(remarks(the_record(record.proposal)))
    record.grounds = ["act_public_body"]
    assert ("保有する課が、外部提供記録票" in "".join(remarks(record)), contradictions(record)) == (True, [])


def test_a_provision_within_one_organ_is_told_that_it_is_a_use():
    DepartmentFactory(name="税務課")
    DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))
    record = record_of(PROVISION, grounds=["act_public_body"], ground_reason="事務のため")
    for name, is_told in [("税務課", True), ("区長　税務課", True), ("学務課", False), ("見本市税務課", False)]:
        record.partner_name = name
        assert ("目的外利用記録票" in "".join(remarks(record))) == is_told, name
