"""From an entry to how a request is made, and to its form."""

import pytest
from django.urls import reverse
from lxml import html

from disclosures.models import TermPolicy
from history.writing import SYSTEM
from tests.file_register.factories import published, registered_file

pytestmark = pytest.mark.django_db


def links(response):
    return html.fromstring(response.text).xpath("//main//a/@href")


def test_an_entry_leads_to_the_guide_with_the_offices_own_days_and_to_the_forms(client, department, open_ward):
    version = registered_file(department)
    published(version)
    term = TermPolicy(regime="act", kind="disclosure", days=14, article="条例第5条", basis="条例", is_confirmed=True)
    term.save_as(SYSTEM, action="edit_reference")
    guide, form = reverse("public_request_guide"), reverse("public_request_form_pdf", args=["disclosure"])
    assert {guide, form} <= set(links(client.get(reverse("public_entry", args=["files", version.file.token]))))
    page = client.get(guide)
    assert "開示請求：原則として請求があった日から14日以内</li>" in page.text
    assert [url.rsplit("/")[-1] for url in links(page) if url.endswith(".pdf")] == [
        "disclosure.pdf",
        "correction.pdf",
        "suspension.pdf",
        "proxy.pdf",
    ]
    assert client.get(form).content.startswith(b"%PDF")
    assert client.get(reverse("public_request_form_word", args=["proxy"])).content.startswith(b"PK")
    assert client.get(reverse("public_request_form_pdf", args=["deletion"])).status_code == 404
