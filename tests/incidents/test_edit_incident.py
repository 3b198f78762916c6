"""事故の事実: few boxes for the report, all of them for the office; the registers are named in words."""

import uuid
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.step_helpers import tab_url
from incidents.models import CauseCode, Counted, Incident, Part
from nerima_core.common.wareki import parse
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from registry.records.models import Partner
from registry.records.sheets.kinds import OUTSOURCING, PROVISION
from tests.councils.factories import ReferenceFactory
from tests.file_register.factories import registered_file
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_counts import row
from tests.organization.factories import DepartmentFactory, DivisionFactory, person
from tests.records.factories import accepted, decided, the_record
from tests.registry.factories import registered_activity
from tests.wards import shared

pytestmark = pytest.mark.django_db


class CauseCodeFactory(ReferenceFactory):
    """原因の分類."""

    class Meta:
        model = CauseCode

    name = "BCCの設定誤り"
    position = 0


_case, incident = shared(reported)
_office, office = shared(partial(signed_in, Role.OFFICE))


def edited(office, incident, **given):
    """The answer of the office's editing page, and the case as it stands then."""
    url = reverse("edit_incident", args=[incident.pk])
    answer = office.post(url, boxes(office, url) | given)
    incident.refresh_from_db()
    return answer


def figures(incident, counted):
    return [str(row) for row in incident.quantities.filter(is_removed=False, counted=counted)]


def test_what_was_handled_stands_beside_what_was_affected(office):
    incident = reported(figures="36名分")
    handled = row(1, "handled", "リーフレット", "276", "件") | row(2, "handled", "延べ", "300", "名分")
    assert edited(office, incident, **handled).status_code == 303
    assert figures(incident, Counted.HANDLED) == ["リーフレット276件", "延べ300名分"]
    assert figures(incident, Counted.AFFECTED) == ["36名分"]
    words = office.get(tab_url(incident, "facts")).content.decode()
    assert all(one in words for one in ("取扱数", "リーフレット276件", "延べ300名分", "36名分"))
    assert edited(office, incident).status_code == 303
    assert incident.quantities.count() == 3  # what stands already is not written again


def test_departments_carry_their_parts_in_the_order_of_a_joint_report(office):
    welfare = DivisionFactory(name="福祉部")
    supervises = DepartmentFactory(name="高齢社会対策課", parent=welfare)
    incident = reported(DepartmentFactory(name="介護保険課", parent=welfare))
    typed = "福祉部高齢社会対策課（指導監督）\r\n介護保険課（委託元）\r\n光が丘図書館"
    assert edited(office, incident, departments=typed).status_code == 303
    shares = list(incident.departments.filter(is_removed=False))
    assert [(share.name, share.part) for share in shares] == [
        ("福祉部高齢社会対策課", Part.SUPERVISES),
        ("介護保険課", Part.ENTRUSTED),
        ("光が丘図書館", Part.OCCURRED),
    ]
    assert shares[0].department == supervises
    shown = boxes(office, reverse("edit_incident", args=[incident.pk]))["departments"]
    assert shown.splitlines() == typed.splitlines()
    assert signed_in(Role.CLERK, supervises).get(incident.get_absolute_url()).status_code == 200
    assert "2つの役割" in edited(office, incident, departments="甲課\n甲課（委託元）").content.decode()


def test_the_case_is_tied_to_what_the_registers_hold_by_words(office, incident):
    business = registered_activity()
    outsourcing = the_record(decided(OUTSOURCING, subject="封入封かんの委託"))
    provision = the_record(accepted(PROVISION))
    personal_file = registered_file(name="就学援助ファイル")
    partner = Partner(name="株式会社印刷", token=uuid.uuid4()).save_as(SYSTEM, action="create_partner")
    given = {
        "activity": business.name,
        "outsourcing": "封かん",
        "provision": provision.activity_name,
        "personal_file": "就学援助",
        "partner": "㈱印刷",
    }
    assert "発生元を変更してください" in edited(office, incident, **given).text
    assert edited(office, incident, **given, actor="contractor").status_code == 303
    assert [edited(office, incident, actor=one).status_code for one in ("ward", "recipient")] == [422, 422]
    incident.actor = "ward"  # as an earlier release took it; it can still be edited
    incident.save_as(SYSTEM, action="edit_incident")
    assert incident.activity == business.activity
    assert incident.outsourcing == outsourcing.outsourcing
    assert incident.provision == provision.provision
    assert incident.personal_file == personal_file.file
    assert incident.partner == partner
    words = office.get(tab_url(incident, "facts")).content.decode()
    assert all(word in words for word in ("封入封かんの委託", "就学援助ファイル", "株式会社印刷"))
    assert edited(office, incident).status_code == 303  # what the boxes show of them is read back alike
    assert (incident.personal_file, incident.outsourcing) == (personal_file.file, outsourcing.outsourcing)


def test_what_the_registers_do_not_hold_is_refused(office, incident):
    wrong = {
        "partner": ("どこにもない会社", "台帳にありません"),
        "outsourcing": ("どこにもない委託", "登録されていません"),
        "personal_file": ("［999］", "登録されていません"),
        "activity": ("どこにもない業務", "登録されていません"),
    }
    errors = edited(office, incident, **{name: typed for name, (typed, _) in wrong.items()}).context["form"].errors
    for name, (_, words) in wrong.items():
        assert words in errors[name][0], name


def test_of_several_with_the_words_each_is_offered_with_its_number(office, incident):
    files = [registered_file(DepartmentFactory(name=name), name="児童台帳") for name in ("保育課", "学務課")]
    told = edited(office, incident, personal_file="児童").context["form"].errors["personal_file"]
    assert f"児童台帳（区民部 学務課）［{files[1].file_id}］" in told
    edited(office, incident, personal_file=f"児童台帳（区民部 学務課）［{files[1].file_id}］")
    assert incident.personal_file == files[1].file


def test_causes_are_those_in_force_and_the_one_that_the_case_bears(office):
    former = CauseCodeFactory(name="以前の分類", valid_to="2020-04-01")
    CauseCodeFactory(valid_from="2020-04-01")
    incident = reported(cause_code=former)
    form = office.get(reverse("edit_incident", args=[incident.pk])).context["form"]
    assert {str(cause) for cause in form.fields["cause_code"].queryset} == {"以前の分類", "BCCの設定誤り"}
    fresh = signed_in(Role.CLERK).get(reverse("report_incident")).context["form"]
    assert [str(cause) for cause in fresh.fields["cause_code"].queryset] == ["BCCの設定誤り"]


def test_all_facts_are_kept_and_shown(office, incident):
    facts = {
        "channel": "mail_cc",
        "recipient": "other_person",
        "identifiability": "with_other_data",
        "is_encrypted": "no",
        "loss_record_kept": "yes",
        "secondary_damage": "feared",
        "secondary_damage_note": "迷惑メールのおそれ",
        "reported_on": "R6.6.1",
    }
    assert edited(office, incident, **facts).status_code == 303
    assert (incident.is_encrypted, incident.loss_record_kept, incident.has_my_number) == (False, True, None)
    words = office.get(tab_url(incident, "facts")).content.decode()
    for shown in ("メール（CCに設定）", "他の情報との照合により識別できる", "迷惑メールのおそれ", "令和6年6月1日"):
        assert shown in words


DAYS = [
    ("noticed_on", {"occurred_on": "R6.5.10"}),
    ("department_knew_on", {"occurred_on": "R6.5.10"}),
    ("department_knew_on", {"noticed_on": "R6.5.10"}),
    ("office_knew_on", {"occurred_on": "R6.5.10"}),
    ("office_knew_on", {"noticed_on": "R6.5.10"}),
    ("reported_on", {"occurred_on": "R6.5.10"}),
    ("reported_on", {"noticed_on": "R6.5.10"}),
    ("reported_on", {"department_knew_on": "R6.5.10"}),
    ("published_on", {"occurred_on": "R6.5.10"}),
    ("published_on", {"noticed_on": "R6.5.10"}),
    ("published_on", {"department_knew_on": "R6.5.10"}),
    ("reported_on", {"office_knew_on": "R6.5.10"}),
    ("published_on", {"office_knew_on": "R6.5.10"}),
]


@pytest.mark.parametrize(("later", "earlier"), DAYS)
def test_a_day_before_the_one_that_it_follows_is_refused_and_a_month_is_not_before_its_days(later, earlier):
    def on(day):
        given = {"occurred_on": "令和5年", **earlier, later: day}
        return Incident(title="誤送付", summary="送付", **{name: parse(text) for name, text in given.items()})

    for day in ("R6.5.9", "令和6年4月", "令和5年"):
        with pytest.raises(ValidationError) as refusal:
            on(day).clean()
        assert list(refusal.value.error_dict) == [later], day
    for day in ("R6.5.10", "令和6年5月", "令和6年"):
        on(day).clean()


def test_a_day_out_of_order_is_told_beside_its_box(office):
    answer = edited(office, reported(occurred_on="R6.5.10", noticed_on="R6.5.12"), reported_on="R6.5.11")
    assert "より前です" in answer.context["form"].errors["reported_on"][0]
    assert answer.context["form"]["reported_on"].value() == "R6.5.11"


def test_the_page_of_a_case_asks_the_same_however_much_is_known(office, incident):
    visitor = Visitor(person(Role.OFFICE))
    few = statements(lambda: visitor.get(incident.get_absolute_url()))
    more = row(1, "other", "", "3", "件") | row(2, "other", "", "4", "通") | row(3, "handled", "", "9", "件")
    more["departments"] = "甲課\n乙課（委託元）\n丙課"
    assert edited(office, incident, **more).status_code == 303
    assert statements(lambda: visitor.get(incident.get_absolute_url())) == few
