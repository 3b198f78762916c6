"""The report of an incident: the first hour, attacks, and contracts."""

import uuid

import pytest
from django.urls import reverse
from lxml import html

from incidents import models
from incidents.cases.services.reporting import cancel_incident
from incidents.duties.asking import likely
from incidents.models import CauseCode, Incident, IncidentKind
from incidents.publication import yearly
from nerima_core.common.breach_rules import BY_CODE
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from registry.records.models import Partner
from registry.records.sheets.kinds import OUTSOURCING
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import IncidentKindFactory, reported
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import case, drafted, judged, texts
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import decided, the_record
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db


def report(client, department, **typed):
    url = reverse("report_incident")
    facts = {"title": "督促状の誤送付", "summary": "別人に送付", "occurred_on": "R6.5.9", "noticed_on": "R6.5.10"}
    facts |= {"department": department.pk, "actor": "ward", "kind": typed.get("kind") or IncidentKindFactory().pk}
    page = client.get(client.post(url, boxes(client, url) | facts | typed)["Location"])
    return page, Incident.objects.latest("pk")


def test_the_page_draws_every_field_once_and_a_row_left_open_is_not_known():
    department, kind = DepartmentFactory(), IncidentKindFactory()
    clerk = DeskUser(person(Role.CLERK, department))
    clerk.page = clerk.open(reverse("report_incident"))
    drawn = [(box.name, box.get("value")) for box in clerk.page.root.xpath("//main//*[@name]")]
    fields = clerk.client.get(reverse("report_incident")).context["form"].fields
    assert (fields.keys() - dict(drawn).keys(), len(set(drawn))) == (set(), len(drawn))
    assert clerk.page.root.xpath("//main//*[@checked] | //main//details[@open] | //select[@name='department']") == []
    assert f"報告する課 {department.full_name}" in clerk.text
    typed = {"title": "誤送付", "summary": "別人に送付", "occurred_on": "R6.5.9", "noticed_on": "R6.5.10"}
    typed |= {"kind": kind.pk, "actor": "ward", "has_my_number": "no", "risks_property": "unknown"}
    clerk.click("情報公開課に報告", status=422, activity="9999-99", **typed)
    assert "という業務は登録されていません" in clerk.page.root.xpath("string(//details[@open])")
    clerk.click("情報公開課に報告", activity="")
    stored = Incident.objects.values_list("department", "has_special_care", "has_my_number", "risks_property")
    assert stored.get() == (department.pk, None, False, None)


def test_the_office_chooses_the_department_first_and_is_told_no_first_steps():
    DepartmentFactory()
    main = html.fromstring(signed_in(Role.OFFICE).get(reverse("report_incident")).text).find(".//main")
    (first, *_, last) = main.xpath(".//form//*[@name][not(@type='hidden')]")
    assert (first.name, first.value, last.name) == ("department", "", "accept")
    assert main.xpath("normalize-space(.//button[@type='submit'])") == "報告"
    assert "直ちに行うこと" not in main.text_content()


def test_the_clerk_sees_the_municipalitys_first_steps_and_the_head_is_told_at_once():
    department = DepartmentFactory()
    clerk, head, stranger = signed_in(Role.CLERK, department), person(Role.HEAD, department), person(Role.HEAD)
    above = clerk.get(reverse("report_incident")).text.partition('id="page-form"')[0]
    assert all(words in above for words in ("直ちに行うこと", "に電話", "削除", "証拠"))
    _, incident = report(clerk, department)
    notice = Notice.objects.get(user=head)
    assert (notice.url, incident.title in notice.text) == (incident.get_absolute_url(), False)
    assert not Notice.objects.filter(user=stranger).exists()
    own = models.ResponsePolicy(basis="要綱", telephone="内線1234", steps="部長に報告する。\n端末を隔離する。")
    own.save_as(SYSTEM, action="edit_reference")
    text = clerk.get(reverse("report_incident")).text
    assert ("内線1234" in text, "<li>端末を隔離する。</li>" in text, "証拠" in text) == (True, True, False)


def test_a_stored_municipality_gets_the_kinds_and_causes_of_attacks_once_through_the_trail():
    from incidents.upgrading import after_migrate

    with nothing_written():
        after_migrate("default")
    own = IncidentKindFactory(name="誤送付")
    after_migrate("default")
    first, attack, ransom = IncidentKind.objects.all()
    assert (first, attack.name, ransom.name, attack.history.count()) == (own, "不正アクセス", "ランサムウェア", 1)
    assert CauseCode.objects.filter(name__contains="ランサムウェア").exists()
    attack.store_as(SYSTEM, action="edit_reference", name="サイバー攻撃")
    with nothing_written():
        after_migrate("default")


def test_an_attack_is_asked_what_befell_the_data_and_is_no_slip():
    seed_layouts(SYSTEM)
    department, office = DepartmentFactory(), signed_in(Role.OFFICE)
    slip, clerk = reported(occurred_on="R6.5.1"), signed_in(Role.CLERK, department)
    _, attack = report(clerk, department, kind=IncidentKindFactory(is_attack=True).pk, leakage="feared", damage="yes")
    assert (attack.harm_words, attack.is_wrongful) == ("漏えいのおそれ、毀損", True)
    report(clerk, department, kind=slip.kind_id, channel="intrusion")
    assert [line.incident for line in yearly.lines(2024)] == [slip]
    page = office.get(f"{reverse('incident_year')}?year=2024")
    assert page.context["count"] == 1


def test_a_contract_is_offered_fills_in_contractor_and_activity_and_shows_the_incident():
    seed_layouts(SYSTEM)
    partner = Partner(name="株式会社印刷", token=uuid.uuid4()).save_as(SYSTEM, action="create_partner")
    contract, activity = the_record(decided(OUTSOURCING, subject="封入封かんの委託")), registered_activity().activity
    contract.partner, contract.activity = partner, activity
    contract.save_as(SYSTEM, action="load_demo")
    clerk, stranger = signed_in(Role.CLERK, contract.owner), signed_in(Role.CLERK)
    offered = f"封入封かんの委託（{contract.owner.sheet_name}）［{contract.outsourcing_id}］"
    assert [offered in one.get(reverse("report_incident")).text for one in (clerk, stranger)] == [True, False]
    url = reverse("report_incident")
    assert (
        "「発生元」で選択した内容には使わない欄です"
        in clerk.post(url, boxes(clerk, url) | {"outsourcing": offered, "actor": "ward"}).text
    )
    _, incident = report(clerk, contract.owner, outsourcing=offered, actor="contractor")
    assert (incident.partner, incident.activity) == (partner, activity)
    pages = [
        contract.get_absolute_url(),
        reverse("supervision", args=[OUTSOURCING, contract.pk]),
        partner.get_absolute_url(),
        reverse("view_activity", args=[activity.pk]),
        reverse("view_impact", args=["activity", activity.pk]),
    ]

    def shown(client):
        return [incident.title in client.get(url).text for url in pages]

    assert (shown(clerk), shown(stranger)) == ([True] * 5, [False] * 5)
    incident.store_as(SYSTEM, action="edit_incident", partner=None, activity=None)  # as an earlier release stored it
    assert shown(clerk) == [True] * 5
    cancel_incident(incident, reason="誤り", actor=SYSTEM)
    assert shown(clerk) == [False] * 5


def test_a_contractor_that_the_register_of_partners_lacks_is_named_from_the_contract():
    seed_layouts(SYSTEM)
    contract = the_record(decided(OUTSOURCING))
    contract.partner, contract.partner_name = None, "台帳にない株式会社"
    contract.save_as(SYSTEM, action="load_demo")
    incident = judged(case(actor="contractor", outsourcing=contract.outsourcing))
    assert "台帳にない株式会社" in texts(drafted(incident, models.StatementKind.PROMPT, "act"))["contractor"]
    incident = case(actor="subcontractor", actor_note="見本印刷", outsourcing=contract.outsourcing)
    told = texts(drafted(incident, models.StatementKind.PROMPT, "act"))["contractor"]
    assert told == "あり：再委託先（見本印刷）\n再委託元（委託先）：台帳にない株式会社"


@pytest.mark.parametrize(("persons", "heads"), [("100", []), ("101", ["mynumber-4"])])
def test_unlawful_use_of_my_numbers_without_a_leak_falls_under_their_own_law_alone(persons, heads):
    department = DepartmentFactory()
    facts = {"leakage": "no", "loss": "no", "damage": "no", "has_my_number": "yes", "has_special_care": "yes"}
    office = signed_in(Role.OFFICE)
    _, incident = report(office, department, persons=persons, persons_certainty="exact", accept="on", **facts)
    assert likely(incident) == [BY_CODE[code] for code in heads]
    assert "漏えい等がなくても" in office.get(reverse("answer_duties", args=[incident.pk])).text
