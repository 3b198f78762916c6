"""終了と消去のページ: what is left to do is listed; afterwards number, days and outcomes stay."""

from datetime import date
from functools import partial

import pytest
from django.urls import reverse

from disclosures.cases.services.erasing import erase_request
from disclosures.models import Document
from nerima_core.files import issued_pdfs
from nerima_core.files.models import KeptPaper
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing import output, sheets
from tests.disclosures.factories import PERSON, SUBJECT, received
from tests.disclosures.standing import again, closed, decided, row_of
from tests.incidents.pages import boxes, signed_in
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db


_case, case = shared(decided)
_office, office = shared(partial(signed_in, Role.OFFICE))


def url(action, case):
    return reverse(action, args=[case.pk])


def test_what_is_left_to_do_is_listed_and_the_years_stay_typed(office, case):
    document = row_of(case, Document, {"title": "健康相談票"})
    page = office.get(url("close_request", case)).content.decode()
    assert "未決定の文書があります" in page
    refused = office.post(url("close_request", case), {"retention_years": "７"})
    assert refused.status_code == 422
    assert 'value="７"' in refused.content.decode()
    document.is_removed = True
    document.save_as(SYSTEM, action="load_demo")
    assert office.post(url("close_request", case), {"retention_years": "７"}).status_code == 303
    assert again(case).retention_years == 7
    assert boxes(office, url("close_request", received()))["retention_years"] == "7"


def test_it_is_opened_again_with_a_reason(office, case):
    case = closed(case)
    assert office.post(url("reopen_request", case), {"reason": ""}).status_code == 422
    assert office.post(url("reopen_request", case), {"reason": "審査請求があったため"}).status_code == 303


def test_too_early_an_erasure_is_refused_on_the_page(office, case):
    case = closed(case, years=99)
    assert office.post(url("erase_request", case), {"is_understood": ""}).status_code == 422
    refused = office.post(url("erase_request", case), {"is_understood": "on"})
    assert "保存年限が経過していません" in refused.content.decode()


def test_an_erased_request_shows_number_days_and_outcomes(office, case):
    case = closed(case, years=1)
    assert office.post(url("erase_request", case), {"is_understood": "on"}).status_code == 303
    page = office.get(case.get_absolute_url()).content.decode()
    for words in (case.number, "全部開示", "令和6年7月3日", "消去しました"):
        assert words in page
    assert SUBJECT not in page
    assert office.get(reverse("request_list")).status_code == 200
    assert office.post(url("look_at_requester", case), {"purpose": "確認"}).status_code == 422
    assert office.post(url("repeat_request", case)).status_code == 409


def test_the_certificate_says_what_when_by_whom_and_why(case):
    case, auditor = closed(case), signed_in(Role.AUDITOR)
    assert auditor.get(url("print_erasure", case)).status_code == 404
    case = erase_request(case, on=date(2030, 4, 1), actor=SYSTEM)
    seed_layouts(SYSTEM)
    sheet = sheets.get("erasure")
    layout = sheets.layout_for(sheet, case.erasure, today=date(2030, 4, 1))
    text = sheets.render_fragment(sheet, sheet.values(case.erasure), layout)
    for words in (case.number, "令和12年4月1日", "令和6年7月1日", "システム", "第66条", case.erasure.digest):
        assert words in text
    assert PERSON["name"] not in text
    pdf = auditor.get(url("print_erasure", case)).content
    assert pdf == issued_pdfs.content_of(KeptPaper.objects.get(sheet="erasure", row=case.erasure.pk))
    assert pdf == output.print_one(sheet, case.erasure, date(2031, 4, 1), allow_missing=False)
