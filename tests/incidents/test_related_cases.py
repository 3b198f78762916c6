"""Each 実施機関 has its own incident, and a case can be linked to an incident that is reported already."""

from datetime import date

import pytest
from django.utils import timezone

from incidents.duties.standing import duties_of
from incidents.models import Incident, StatementKind
from incidents.spreading.services.spread_answers import answer_spread
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.complaints.factories import complaint
from tests.home.dashboards import tasks
from tests.incidents.desk_user import DeskUser, officer_with_policy
from tests.incidents.factories import answered, known, reported, sent, spread
from tests.incidents.test_statements import drafted, texts
from tests.incidents.test_steps import CLEAR
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.wards import shared

pytestmark = pytest.mark.django_db

TODAY = timezone.localdate()


_rows, officer = shared(officer_with_policy)


LINK = "報告済みの事故に関連付け"
SAVE_LINK = "関連付けを保存"


def schools():
    return DepartmentFactory(name="学務課", parent=OrganFactory(name="教育委員会"))


def ransomware():
    facts = CLEAR | {"is_wrongful": True, "actor": "contractor", "channel": "ransomware", "cause": "機器の脆弱性"}
    return answered(known("R6.5.10", figures="2000名分", **facts), TODAY, rule43_3="yes", rule43_4="yes")


def test_a_second_organ_gets_its_own_incident_with_its_own_clock_and_papers(officer):
    first = ransomware()
    sent(first, StatementKind.PROMPT, date(2024, 5, 13), law="act")
    schools()
    desk = DeskUser(officer).visit(first).click("人数、項目または原因が変わった")
    desk.click("保存", status=422, departments="収納課、学務課", persons="2400")
    households = {"count_1_kind": "other", "count_1_value": "400", "count_1_unit": "世帯"}
    desk.click("別の事故として登録").click("別の事故として登録", status=422, **households)
    desk.click("別の事故として登録", noticed_on="R6.5.20")
    desk.click("この判定で確定", **{"has_*": "no", "risks_property": "no", "reply_rule43-4": "yes"})

    second = Incident.objects.get(related_to=first)
    duties = duties_of(second, TODAY)
    assert [deadline.last for deadline in duties.running] == [date(2024, 5, 24), date(2024, 7, 18)]
    assert (duties.notice.is_open, second.cause) == (True, first.cause)
    assert "教育委員会" in drafted(second, StatementKind.NOTICE, day=TODAY).issuer
    for incident, organ, count in ((first, "区長", "2,000"), (second, "教育委員会", "400")):
        final = drafted(Incident.objects.get(pk=incident.pk), StatementKind.FINAL, "act", TODAY)
        assert (organ in final.issuer, count in texts(final)["persons"]) == (True, True)
    assert desk.click("他の実施機関の事故：").page.url == first.get_absolute_url()
    assert "学務課" not in DeskUser(person(Role.CLERK, first.department)).visit(first).text


def test_an_incident_of_two_organs_is_pointed_out_until_the_other_is_linked(officer):
    first = ransomware()
    own = known(department=first.department)
    other = known(department=schools())
    desk = DeskUser(officer).visit(first).click("事故を編集")
    desk.click("保存", status=422, departments="収納課、学務課").click("保存", is_one_holder=True)
    desk.click("別の事故として登録")
    desk.click("別の事故として登録", status=422, department=first.department_id, noticed_on="R6.5.20")
    desk.click(LINK).click(SAVE_LINK, status=422, incident=own.pk).click(SAVE_LINK, incident=other.pk)
    assert "他の実施機関の報告と通知" not in desk.text
    assert "他の実施機関の事故：" in desk.visit(other).text


def complaint_and_later_report():
    facts = CLEAR | {"has_special_care": True, "occurred_on": "R7.5.28", "noticed_on": "R7.6.8"}
    incident = known("R7.6.8", figures="1名分", **facts)
    return complaint(topic="security", received_on=date(2025, 6, 2), department=incident.department), incident


def test_a_complaint_is_linked_to_the_departments_report_and_its_day_starts_the_clock(officer):
    received, incident = complaint_and_later_report()
    desk = DeskUser(officer).visit(received)
    assert incident.title in desk.text
    desk.click(LINK).click(SAVE_LINK, status=422).click(SAVE_LINK, incident=incident.pk)
    assert "苦情の受付日（令和7年6月2日）は、この事故を知った日（令和7年6月8日）より前です" in desk.text
    assert "苦情" not in DeskUser(person(Role.CLERK, incident.department)).visit(incident).text
    desk.click("起算日を確定", status=422).click("起算日を確定", adopts="yes").click("この判定で確定")

    assert duties_of(Incident.objects.get(), TODAY).running[0].last == date(2025, 6, 6)
    assert (desk.present_step, "豊玉 花子" in desk.text) == ("個人情報保護委員会への速報", False)
    assert not tasks(officer, "complaint_leaks")
    assert len(tasks(officer, "complaints") + tasks(officer, "complaints_to_refer")) == 1
    assert "報告不要" not in desk.click(str(received)).text


def test_an_earlier_day_is_dismissed_with_a_reason_and_a_mistaken_link_is_removed(officer):
    received, incident = complaint_and_later_report()
    desk = DeskUser(officer).visit(received).click(LINK).click(SAVE_LINK, incident=incident.pk)
    desk.click("起算日を確定", status=422, adopts="no").click("起算日を確定", reason="区の書類とは分からなかった")
    assert desk.present_step == "報告義務の判定"
    assert duties_of(Incident.objects.get(), TODAY).knowing.day == date(2025, 6, 8)
    desk.visit(received).click("事故との関連付けを変更").click(SAVE_LINK, incident="none")
    assert tasks(officer, "complaint_leaks")


def test_a_dismissed_day_hides_no_other_earlier_day(officer):
    first, incident = complaint_and_later_report()
    second = complaint(topic="security", received_on=date(2025, 6, 4), department=incident.department)
    desk = DeskUser(officer)
    for received in (first, second):
        desk.visit(received).click(LINK).click(SAVE_LINK, incident=incident.pk)
        assert f"苦情の受付日（令和7年6月{received.received_on.day}日）" in desk.text
        desk.click("起算日を確定", adopts="no", reason="区の書類とは分からなかった")
    assert desk.present_step == "報告義務の判定"


def test_a_department_links_its_answer_only_to_an_incident_of_its_own(officer):
    own = reported(DepartmentFactory(name="税務課"))
    inquiry = spread()
    answer = inquiry.answers.get(department=own.department)
    answer_spread(answer, reply="found", note="1件", lock=answer.lock, on=TODAY, actor=SYSTEM)
    clerk = DeskUser(person(Role.CLERK, own.department)).visit(answer).click(LINK)
    clerk.click(SAVE_LINK, status=422, incident=inquiry.incident_id).click(SAVE_LINK, incident=own.pk)
    assert list(own.found_by.all()) == [answer]
