"""要配慮個人情報, 特定個人情報 and the other facts that the lists of the registers are asked about."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from oversight.audits.trail import indexing, searching
from registry.records.contracts.inspection_status import inspection_status
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.importing.record_tables import LinkageResource
from registry.records.models import LinkageVersion
from registry.records.register.services.late_answers import confirm_data_categories
from registry.records.sheets.data_categories import suggestions
from registry.records.sheets.forms.by_kind import FORMS
from registry.records.sheets.kinds import KINDS, OUTSOURCING, PROVISION
from tests.ending import end_transaction
from tests.incidents.factories import reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import carry_on, migrated, submitted, the_record
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


def build():
    seed_layouts(SYSTEM)
    own, other = DepartmentFactory(name="収納課"), DepartmentFactory(name="保育課")
    first = migrated(OUTSOURCING, department=own, subject="甲", items="氏名、病歴", last_inspected_on=date(2024, 2, 29))
    business = ActivityReference(registered_activity(other).activity_id, "見本の業務")
    subcontracts = [{"name": "見本", "work": "封入", "permitted_on": ""}]
    second = migrated(OUTSOURCING, department=other, business=business, subject="乙", subcontracts=subcontracts)
    return the_record(first), the_record(second), signed_in(Role.CLERK, own), signed_in(Role.OFFICE)


_rows, ward = shared(build)


def listed(client, *columns, page="outsourcing_list", **query):
    answer = client.get(reverse(page), {"format": "json", "columns": columns, **query}).json()
    return sorted(tuple(row.values()) for row in answer["rows"])


def test_every_kind_asks_and_suggests_but_chooses_nothing():
    for kind in KINDS.values():
        form = FORMS[kind.code](instance=kind.model(proposal=the_record(submitted(kind)).proposal))
        for name in ("sensitive_data", "number_data"):
            assert (form.fields[name].choices[0], form[name].value() or "") == (("", "未確認"), "")
    assert suggestions(LinkageVersion(provided_items="氏名、個人番号カードの有無")) == {}
    activity = registered_activity(DepartmentFactory(), has_sensitive=True, items="氏名、マイナンバー").activity
    assert suggestions(LinkageVersion(activity=activity, received_items="健診結果")) == {
        "sensitive_data": "判定（参考）：含む（取り扱う項目に「健診」、業務に要注意情報があります）。",
        "number_data": "判定（参考）：含む（業務の記録項目に「マイナンバー」があります）。",
    }


def test_a_stored_record_is_unconfirmed_until_its_department_answers(ward):
    own, other, clerk, _ = ward
    url, foreign = (reverse("confirm_data_categories", args=[OUTSOURCING, one.pk]) for one in (own, other))
    assert url in clerk.get(own.get_absolute_url()).text
    assert "取り扱う項目に「病歴」" in clerk.get(url).text
    answers = {"sensitive_data": "yes", "number_data": "none", "lock": own.lock}
    assert [clerk.post(one, answers).status_code for one in (foreign, url, url)] == [403, 303, 422]
    assert listed(clerk, "要配慮個人情報", "特定個人情報") == [("乙", "未確認", "未確認"), ("甲", "あり", "なし")]


def test_an_answer_does_not_change_what_an_approved_sheet_prints():
    record, office = the_record(carry_on(submitted(PROVISION), "reported")), person(Role.OFFICE)
    with pytest.raises(ValidationError, match="変更の案件または正誤"):
        confirm_data_categories(record, sensitive_data="", number_data="specific", lock=record.lock, actor=office)
    saved = confirm_data_categories(record, sensitive_data="no", number_data="none", lock=record.lock, actor=office)
    assert not saved.has_number_data


def test_a_table_says_it_in_its_own_words():
    fields = LinkageResource.fields
    words = ("有", "〇", "なし", "×", "", "未確認")
    assert [fields["sensitive_data"].widget.clean(word) for word in words] == ["yes", "yes", "no", "no", "", ""]
    assert [fields["number_data"].widget.clean(word) for word in words[1:]] == ["specific", "none", "none", "", ""]


@pytest.mark.both_engines
def test_inspections_are_columns_for_those_who_may_see_them(ward):
    *_, clerk, office = ward
    inspected = ("甲", "記載なし", "未実施", "R6.2.29", "R7.2.28")  # that visit was in an earlier fiscal year
    columns = ("再委託", "実地検査", "前回の実地検査", "実地検査の期限")
    never, done = listed(office, *columns)
    assert (never[:4], bool(never[4]), done) == (("乙", "あり", "未実施", ""), True, inspected)
    assert listed(clerk, *columns) == [("乙", "あり", "", "", ""), inspected]
    asked = {"sort": "実地検査の期限", "f.実地検査の期限.from": "R7.1.1", "f.実地検査": "0", "pick": "all", "q": "甲"}
    assert [len(one.get(reverse("outsourcing_list"), asked).context["rows"]) for one in (office, clerk)] == [1, 1]
    assert [len(listed(one, **{"f.実地検査": "0"})) for one in (office, clerk)] == [2, 1]


@pytest.mark.parametrize(("day", "state"), [(date(2024, 3, 31), "実施済"), (date(2024, 4, 1), "未実施")])
def test_the_register_and_the_board_count_the_same_inspections_as_done(ward, day, state):
    *_, office = ward
    in_register = listed(office, "実地検査", as_of=day, **{"f.実地検査": "1"})
    assert len(in_register) == inspection_status(fiscal_year.of(day), day)[None].done.count == (state == "実施済")
    rows = listed(office, "実地検査", "年度内の確認", page="inspection_list", as_of=day)
    (row,) = [row for row in rows if row[0] == "甲"]
    assert (row[1], row[2] == "実施済") == (state, state == "実施済")


def test_a_departments_menu_begins_with_its_own_rows(ward):
    *_, clerk, office = ward
    link = f'href="{reverse("outsourcing_list")}?own=1"'
    assert [link in one.get(reverse("partner_list")).text for one in (clerk, office)] == [True, False]
    assert listed(clerk, "件名", own="1") == [("甲",)]
    for page in ("activity_list", "personal_file_list", *(kind.list_page for kind in KINDS.values())):
        assert "所管課：自課のみ" in clerk.get(reverse(page), {"own": "1"}).text


def test_activities_and_partners_count_what_the_user_may_see(ward):
    _, other, clerk, office = ward
    reported(other.proposal.department, activity=other.activity)
    asked = {"page": "activity_list", "f.事故.from": "1"}
    assert [[row[1:] for row in listed(one, "外部委託", "事故", **asked)] for one in (office, clerk)] == [
        [("1", "1")],
        [],
    ]
    assert sum(int(row[1]) for row in listed(office, "外部委託の件数", page="partner_list")) == 2


def test_the_auditor_finds_a_field_by_the_label_of_its_form(ward):
    end_transaction()
    indexing.complete()
    found = searching.found({"field": "委託先"})
    assert sorted(found.values_list("register", "record")) == [
        ("records.outsourcingversion", one.pk) for one in ward[:2]
    ]
    assert not searching.found({"field": "提供先の名称"}).exists()
