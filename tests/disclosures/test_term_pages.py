"""期限を動かすことのページ: a refusal in words, with what was typed still there."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.countdown import Countdown
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Role
from tests.disclosures.factories import received
from tests.disclosures.pages import whole_page
from tests.disclosures.standing import again
from tests.incidents.pages import boxes, signed_in

pytestmark = pytest.mark.django_db
SENT = {"sends_later": "False"}


@pytest.fixture
def case():
    return received(timezone.localdate())


@pytest.fixture
def office():
    return signed_in(Role.OFFICE)


def url(action, *keys):
    return reverse(action, args=keys)


def test_a_correction_is_asked_settled_and_taken_back(case, office):
    ask = url("ask_request_correction", case.pk)
    refused = office.post(ask, boxes(office, ask) | {"text": "日付が読めません", "asked_on": "R1.5.1"})
    assert refused.status_code == 422
    assert "日付が読めません" in refused.content.decode()
    assert office.post(ask, boxes(office, ask) | {"text": "日付が読めません"} | SENT).status_code == 303
    page = whole_page(office, case)
    assert "補正を待っています" in page
    row = case.corrections.get()
    settle = url("settle_request_correction", case.pk, row.pk)
    assert office.post(settle, boxes(office, settle)).status_code == 303
    assert again(case).due_on == case.due_on
    back = url("take_back_request_correction", case.pk, row.pk)
    assert office.post(back, {"reason": ""}).status_code == 422
    assert office.post(back, {"reason": "誤り", "is_false_entry": "on"}).status_code == 303
    assert office.get(back).status_code == 404


def test_an_extension_is_told_and_taken_back(case, office):
    extend = url("extend_request", case.pk)
    sent = boxes(office, extend) | {"extension_reason": "対象文書が多いため"}
    assert office.post(extend, sent).status_code == 303
    stale = office.post(extend, sent | {"extension_reason": "別の理由"})
    assert (stale.status_code, "別の理由" in stale.content.decode()) == (422, True)
    mass = url("notify_mass", case.pk)
    both = boxes(office, mass) | {"rest_by": "R20.3.31", "mass_reason": "大量"}
    assert "延長しません" in office.post(mass, both).content.decode()
    assert (
        office.post(url("take_back_extension", case.pk), {"reason": "誤り", "is_false_entry": "on"}).status_code == 303
    )
    both = boxes(office, mass) | {"rest_by": "R20.3.31", "mass_reason": "大量"}
    assert office.post(mass, both | SENT).status_code == 303
    page = whole_page(office, case)
    assert "相当の部分" in page
    assert "令和20年3月31日" in page


def test_a_day_is_shown_with_the_days_left(case, office):
    page = whole_page(office, case)
    assert f"あと<b>{Countdown.to(case.received_on + timedelta(days=30), case.received_on).days}</b>日" in page
    assert format_date(case.due_on, "weekday") in page
