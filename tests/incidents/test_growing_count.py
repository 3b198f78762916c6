"""A count that grows after the notice and the press release is put right in few screens."""

import pytest

from incidents.duties.standing import duties_of
from incidents.models import Incident, StatementKind
from tests.dispatches import desk as approval
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import confirmed, sent
from tests.incidents.test_case_page import TODAY, _people, leak
from tests.incidents.test_follow_up_notices import FACTS

pytestmark = pytest.mark.django_db


class CountingUser(DeskUser):
    screens = 0

    def visit(self, case):
        self.screens += 2  # the home page, then the incident
        return super().visit(case)

    def follow(self, label):
        self.screens += 1
        self.page = self.open(self.page.root.xpath(f"//main//a[normalize-space()='{label}']/@href")[0])
        return self

    def click(self, label, status=200, **typed):
        self.screens += 1
        return super().click(label, status, **typed)


def tell_the_persons_and_the_press(office, head, incident, number):
    office.click("保存して決裁依頼", number=number, addressee="対象となる皆様", with_release="on")
    head.visit(incident).click("2件を決裁")
    office.visit(incident).click("発出してPDFを作成").click("送付を登録", way="letter")
    office.click("発出して送付を登録", means="web", posts="True")


def test_a_count_that_grows_adds_twelve_screens():
    _people()
    approval.choose()
    desk = approval.office()
    office, head = CountingUser(desk.clerk), CountingUser(desk.head)
    incident = leak(**FACTS)
    sent(incident, StatementKind.PROMPT, TODAY, "act")
    confirmed(incident)
    tell_the_persons_and_the_press(office.visit(incident), head, incident, "第1号")
    office.screens = head.screens = 0
    office.follow("事故を編集").click("保存", persons="180")
    checkboxes = office.page.root.xpath("//input[starts-with(@name, 'checked_')]")
    ticks = {box.name: box.get("value", "on") for box in checkboxes}
    answers = {"tells_persons": "no", "reason_persons": "人数のみのため", "tells_press": "yes", "tells_public": "yes"}
    office.click("この内容で確定", **ticks, **answers)
    tell_the_persons_and_the_press(office, head, incident, "第2号")
    assert not duties_of(Incident.objects.get(), TODAY).notice.is_open
    assert (office.present_step, office.screens + head.screens) == ("個人情報保護委員会への確報", 12)
