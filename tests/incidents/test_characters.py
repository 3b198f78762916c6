"""CP932にない文字: kept as typed, told on the form of the case, and reported when the log goes out in CP932."""

from functools import partial

import pytest
from django.urls import reverse

from incidents.models import Incident
from nerima_core.organization.models import Role
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db
# 一齐送信 is spelt so in the ward's own table.
SUMMARY = "運営ボランティアにメールを一齐送信する際、𠮷田~〜さんのメールアドレスが漏えい"


_office, office = shared(partial(signed_in, Role.OFFICE))


def test_they_are_kept_as_typed_and_the_page_tells_which_a_cp932_file_replaces(office):
    case = reported(summary=SUMMARY)
    url = reverse("edit_incident", args=[case.pk])
    typed = boxes(office, url) | {"summary": f"{SUMMARY}（齐）", "cause": "⑴確認不足"}
    assert office.post(url, typed).status_code == 303
    assert Incident.objects.get(pk=case.pk).summary == f"{SUMMARY}（齐）"
    assert "CP932のCSVでは〓に置き換わる文字：齐、𠮷、⑴（" in office.get(url).text
    refused = office.post(url, typed | {"occurred_on": "R6.13"})
    assert refused.status_code == 422
    assert "CP932のCSVでは〓に置き換わる文字：齐、𠮷、⑴（" in refused.content.decode()


def test_a_case_that_a_cp932_file_can_hold_says_nothing(office):
    case = reported(summary="一斉送信〜")
    assert "CP932" not in office.get(reverse("edit_incident", args=[case.pk])).content.decode()


def test_the_log_in_cp932_reports_what_it_replaces_before_the_file(office):
    reported(title="一齐送信の誤り", summary=SUMMARY)
    url = reverse("incident_list")
    for items in ("", "all"):
        with rolled_back(items):
            page = office.get(url, {"export": "csv-cp932", "items": items})
            assert page.headers["Content-Type"].startswith("text/html")
            assert {each.character for each in page.context["replaced"]} == ({"齐", "𠮷"} if items else {"齐"})
            file = office.get(url, {"export": "csv-cp932-replaced", "items": items}).content.decode("cp932")
            assert ("一〓送信" in file, "齐" in file) == (True, False)
            assert "U+9F50" in office.get(url, {"export": "csv-cp932-report", "items": items}).content.decode()
            assert "一齐送信" in office.get(url, {"export": "csv-utf8", "items": items}).content.decode("utf-8-sig")
