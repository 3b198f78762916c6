"""本人に通知しない場合: the ground with its measure, taken back as it was given."""

from datetime import date, timedelta
from functools import partial

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from incidents.cases.services.reporting import cancel_incident
from incidents.cases.step_helpers import tab_url
from incidents.duties.services.duties import exempt_notice
from incidents.duties.standing import duties_of
from incidents.models import Incident, NoticeExemption, StatementKind
from nerima_core.history.errors import DomainError, StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from tests.incidents.factories import answered, known, sent
from tests.incidents.pages import boxes, signed_in
from tests.incidents.test_statements import drafted, texts
from tests.organization.factories import person
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db

DAY = date(2024, 5, 10)
DIFFICULT = NoticeExemption.DIFFICULT


def owed():
    return answered(known(), DAY, rule43_1="yes")


def url(incident):
    return reverse("exempt_notice", args=[incident.pk])


def exempted(incident, actor=SYSTEM, **given):
    values = {"exemption": DIFFICULT, "measure": "ホームページで公表", "lock": incident.lock, "on": DAY} | given
    return exempt_notice(incident, actor=actor, **values)


_case, incident = shared(owed)
_office, office = shared(partial(signed_in, Role.OFFICE))


def test_the_office_excuses_the_notice_with_a_measure_and_takes_it_back(incident, office):
    given = {"exemption": "difficult", "measure": "ホームページで公表", "due_on": str(DAY)}
    assert office.post(url(incident), boxes(office, url(incident)) | given).status_code == 303
    page = office.get(tab_url(incident, "duties")).content.decode()
    assert ("本人に通知しない：" in page, "代替措置：ホームページで公表" in page) == (True, True)
    assert office.post(url(incident), boxes(office, url(incident)) | {"exemption": ""}).status_code == 303
    incident = Incident.objects.get()
    assert (incident.notice_exemption, incident.substitute_measure) == ("", "")
    assert "本人への通知が必要です" in office.get(tab_url(incident, "duties")).content.decode()
    assert [row.notice_exemption for row in incident.history.order_by("history_id")][-2:] == ["difficult", ""]


def test_a_difficult_notice_needs_its_measure(incident, office):
    refused = office.post(url(incident), boxes(office, url(incident)) | {"exemption": "difficult"})
    assert (refused.status_code, "通知に代わる措置を入力してください" in refused.content.decode()) == (422, True)
    with pytest.raises(ValidationError, match="代替措置が必要"):
        exempted(incident, measure="")
    assert Incident.objects.get().notice_exemption == ""


def test_what_is_not_owed_is_not_excused(office):
    incident = answered(known(), DAY)
    with pytest.raises(DomainError, match="該当する号がない"):
        exempted(incident)
    assert "本人への通知が必要です" not in office.get(tab_url(incident, "duties")).content.decode()


def test_the_notice_is_owed_under_each_law_until_it_went_out():
    incident = answered(known(has_my_number=True), DAY, rule43_1="yes", mynumber_1="yes")
    sent(incident, "incident-notice", date(2024, 5, 12))
    before, after = (duties_of(incident, date(2024, 5, day)).notice for day in (11, 12))
    assert before.articles == ["個人情報の保護に関する法律第68条第2項", "番号法第29条の4第2項"]
    assert (before.is_open, after.is_open, after.issued_on) == (True, False, date(2024, 5, 12))


def test_only_the_office_excuses_it_and_only_of_an_open_case(incident):
    for role in (Role.CLERK, Role.HEAD, Role.AUDITOR):
        with pytest.raises(NotPermitted):
            exempted(incident, actor=person(role, incident.department))
    with pytest.raises(StaleEdit):
        exempted(incident, lock=incident.lock - 1)
    cancelled = cancel_incident(incident, reason="誤り", actor=SYSTEM)
    with pytest.raises(NotPermitted):
        exempted(cancelled, actor=person(Role.OFFICE))


def test_on_an_earlier_day_the_notice_was_not_yet_excused_or_excused_otherwise(incident):
    incident = exempted(incident, on=date(2024, 5, 12))
    incident = exempted(incident, measure="掲示板でも公表", on=date(2024, 5, 14))
    incident = exempted(incident, exemption="", on=date(2024, 5, 20))
    stood = [duties_of(incident, date(2024, 5, day)).notice for day in (11, 12, 14, 20)]
    assert [(notice.is_open, notice.measure) for notice in stood] == [
        (True, ""),
        (False, "ホームページで公表"),
        (False, "掲示板でも公表"),
        (True, ""),
    ]


def test_a_measure_that_is_done_already_is_nobodys_task(incident, office):
    given = boxes(office, url(incident)) | {"exemption": "difficult", "measure": "掲示"}
    for day in ("R2.4.1", "2099-01-01"):
        assert "done_on" in office.post(url(incident), given | {"done_on": day}).context["form"].errors
    assert office.post(url(incident), given | {"done_on": str(DAY)}).status_code == 303
    again = boxes(office, url(incident))
    assert "due_on" in office.post(url(incident), again | {"measure": "掲載"}).context["form"].errors
    assert office.post(url(incident), again).status_code == 303
    assert incident.measures.values_list("due_on", "done_on").get() == (None, DAY)
    assert not incident.measures.promised().exists()


def test_a_report_says_that_the_measure_is_done_from_that_day_on(incident):
    seed_layouts(SYSTEM)
    done_on = DAY + timedelta(days=1)
    incident = exempted(incident, on=done_on, done_on=done_on)
    reports = [drafted(incident, StatementKind.FINAL, "act", day) for day in (DAY, done_on)]
    lines = [texts(report)["person_response"].splitlines()[-1] for report in reports]
    assert lines == ["ホームページで公表", "ホームページで公表（実施済み）"]
