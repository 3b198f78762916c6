"""決裁, 発出してPDFを作成 and 送付 are three steps, and only the second dates the paper."""

from datetime import timedelta

import pytest
from django.template import RequestContext, Template
from django.test import RequestFactory
from django.urls import reverse
from lxml import html

from nerima_core.common.wareki import format_date
from nerima_core.dispatches.models import Dispatch, Mode
from nerima_core.organization.models import Role
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.letters import decided, drafted, edited, ward
from tests.disclosures.pages import desk_form
from tests.dispatches.desk import TODAY, approved, browser, choose, dispatch_of, office, read_and_approve
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.printing.papers import fold, text_of
from tests.wards import shared
from tests.writes import nothing_written, rolled_back

pytestmark = pytest.mark.django_db


def _letter_and_desk():
    ward()
    desk = office()
    desk.letter = edited(drafted(decided().case))
    desk.browser = browser(desk.clerk)
    return desk


_rows, desk = shared(_letter_and_desk)


def opened(desk):
    return desk.browser.get(desk.letter.case.get_absolute_url(), {"letter": desk.letter.pk})


def asked(response):
    return set(html.fromstring(response.text).xpath("//form[@id='page-form']//input[@type!='hidden']/@name"))


def press(desk, **typed):
    url, served = desk_form(opened(desk))
    return desk.browser.post(url, served | typed)


def test_no_post_issues_and_sends_at_once_by_leaving_out_a_field(desk):
    url, served = desk_form(opened(desk))
    typed = served | {"sending": "now", "means": "letter", "sent_on": desk.letter.paper_day}
    without_field = {name: value for name, value in typed.items() if name != "issuing"}
    assert (desk.browser.post(url, without_field).status_code, desk.letter.stage) == (422, "draft")
    assert (desk.browser.post(url, typed).status_code, desk.letter.stage) == (303, "issued")


def test_issuing_asks_nothing_dates_the_letter_today_and_sends_nothing(desk):
    letter = desk.letter
    assert letter.paper_day < TODAY
    for mode in (Mode.NONE, Mode.IN_APPLICATION):
        with rolled_back():
            choose(mode)
            if mode == Mode.IN_APPLICATION:
                approved(letter, desk)
            page = opened(desk)
            assert asked(page) == set()
            assert format_date(TODAY) in page.context["paper"]
            url, served = desk_form(page)
            following = desk.browser.get(desk.browser.post(url, served)["Location"])
            dispatch = dispatch_of(letter)
            assert (dispatch.paper_day, dispatch.issued_on, dispatch.sent_on) == (TODAY, TODAY, None)
            assert asked(following) == {"way", "tracking_number", "sent_on"}
            assert tasks(desk.clerk, "papers_to_send")
            with nothing_written():
                desk.browser.post(url, served)
            (link,) = html.fromstring(following.text).xpath("//a[contains(., 'PDFを開いて印刷')]/@href")
            printed = fold(text_of(desk.browser.get(link).content))
            assert fold(format_date(TODAY)) in printed
            assert "下書き" not in printed


def test_the_sending_needs_a_way_and_a_day_since_the_letters_date(desk):
    press(desk)
    assert "送付の方法を選択してください" in press(desk).text
    assert "発出日（" in press(desk, way="letter", sent_on=TODAY - timedelta(1)).text
    assert press(desk, way="registered", tracking_number="123").status_code == 303
    dispatch = dispatch_of(desk.letter)
    assert (dispatch.sent_on, dispatch.way, dispatch.tracking_number) == (TODAY, "registered", "123")


def test_a_letter_that_has_left_bears_its_true_day_which_is_not_before_its_approval(desk):
    choose(Mode.RECORDED)
    day = desk.letter.paper_day + timedelta(2)
    (url,) = html.fromstring(opened(desk).text).xpath("//a[.='既に送付した書類を登録']/@href")
    _, served = desk_form(desk.browser.get(url))
    assert [served.get("sent_on"), served.get("means")] == [None, None]
    typed = served | {"sent_on": day, "means": "letter", "approver": "総務課長", "is_day_confirmed": "on"}
    assert "より前です" in desk.browser.post(url, typed | {"approved_on": day + timedelta(1)}).text
    assert desk.browser.post(url, typed | {"approved_on": day}).status_code == 303
    dispatch = dispatch_of(desk.letter)
    assert (dispatch.paper_day, dispatch.issued_on, dispatch.sent_on) == (day, day, day)


def test_the_tag_takes_a_notice_through_its_steps_and_returns_to_its_page(desk):
    choose()
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")
    secretary = person(Role.SECRETARIAT, desk.department)

    def shown():
        request = RequestFactory().get("/host/")
        request.user = secretary
        template = Template('{% load paper_steps %}{% present_step "convocation" meeting %}')
        return html.fromstring(template.render(RequestContext(request, {"meeting": meeting})))

    def press_only_button(label, **typed):
        (button,) = shown().xpath("//button")
        assert button.text == label
        form = next(button.iterancestors("form"))
        values = dict(form.form_values()) | typed
        if button.get("name"):
            values[button.get("name")] = button.get("value")
        assert browser(secretary).post(form.action, values)["Location"] == "/host/"

    press_only_button("決裁依頼")
    assert not shown().xpath("//button")
    read_and_approve(Dispatch.objects.latest("pk"), on=TODAY, actor=desk.head)
    press_only_button("発出してPDFを作成")
    assert shown().xpath("//a/@href") == [reverse("print_convocation", args=[meeting.pk])]
    press_only_button("送付を登録", way="mail")
    assert Dispatch.objects.latest("pk").sent_on == TODAY


def test_a_notice_that_has_left_bears_its_true_day(desk):
    meeting = meeting_of(TermFactory(), held_on=TODAY + timedelta(20), place="会議室")
    secretary = browser(person(Role.SECRETARIAT, desk.department))
    url = reverse("convene_meeting", args=[meeting.pk], query={"issuing": "left"})
    day = TODAY - timedelta(3)
    assert secretary.post(url, desk_form(secretary.get(url))[1] | {"sent_on": day, "means": "mail"}).status_code == 303
    meeting.refresh_from_db()
    dispatch = Dispatch.objects.latest("pk")
    assert (meeting.convened_on, dispatch.paper_day, dispatch.sent_on) == (day, day, day)
