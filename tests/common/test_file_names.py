"""No download's name has a path or an invisible character."""

from urllib.parse import unquote

import pytest
from django.urls import reverse

from nerima_core.common.views import download
from nerima_core.organization.models import Role
from nerima_core.printing.responses import pdf_response
from tests.organization.factories import person
from tests.records.factories import draft


def name_of(response):
    return unquote(response["Content-Disposition"].partition("filename*=utf-8''")[2])


@pytest.mark.parametrize(
    ("typed", "name"),
    [("案/../b", "案／..／b"), ("..\\案", "..＼案"), ("案\r\n\x00\u202e件", "案件"), ('案"1"', '案"1"')],
)
def test_a_download_and_a_pdf_have_a_plain_name(rf, typed, name):
    assert name_of(download(b"", f"{typed}.txt", "text/plain")) == f"{name}.txt"
    pdf = pdf_response(rf.get("/"), lambda allow_missing: b"", name=typed, record="", back="/")
    assert name_of(pdf) == f"{name}.pdf"


@pytest.mark.django_db
def test_the_filing_text_of_a_title_with_slashes_has_no_path(client):
    proposal = draft()
    proposal.store_as(person(Role.OFFICE), action="edit_proposal", title="見本/../案件")
    client.force_login(person(Role.OFFICE))
    assert name_of(client.get(reverse("export_filing_text", args=[proposal.pk]))) == "起案文_見本／..／案件.txt"
