"""From an entry to how a request is made, and to its form."""

from datetime import date
from io import BytesIO
from uuid import uuid4
from zipfile import ZipFile

import pytest
from django.urls import reverse
from lxml import html

from disclosures.models import FeeSchedule, TermPolicy
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.public.models import PublicPolicy
from tests.disclosures.factories import reference
from tests.file_register.factories import published, registered_file
from tests.printing.papers import fold, pages_of

pytestmark = pytest.mark.django_db


def links(response):
    return html.fromstring(response.text).xpath("//main//a/@href")


def test_an_entry_leads_to_the_guide_with_the_offices_own_days_and_to_the_forms(client, department, open_ward):
    version = registered_file(department)
    published(version)
    term = TermPolicy(regime="act", kind="disclosure", days=14, article="条例第5条", basis="条例", is_confirmed=True)
    term.save_as(SYSTEM, action="edit_reference")
    guide, form = reverse("public_request_guide"), reverse("public_request_form_pdf", args=["disclosure"])
    named = f"?files={version.file.token}"
    assert {guide + named, form + named} <= set(
        links(client.get(reverse("public_entry", args=["files", version.file.token])))
    )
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


def test_the_guide_tells_todays_fees_the_hours_and_how_to_ask_by_post(client, open_ward):
    guide = reverse("public_request_guide")
    page = client.get(guide).text
    assert all(words in page for words in ("手数料と写しの費用は、窓口に", "受付時間：窓口に", "住民票の写し等"))
    reference(FeeSchedule, request_fee=1200, sheet_cost=0, payment="納付書", reduction="生活保護の受給者は免除")
    reference(FeeSchedule, request_fee=999, sheet_cost=10, payment="窓口", valid_from=date(2999, 4, 1))
    policy = PublicPolicy.objects.first() or PublicPolicy(basis="要綱")
    policy.request_hours, policy.postal_guide = "平日の9時から17時まで", "〒100-0000 <郵送係>"
    policy.save_as(SYSTEM, action="edit_reference")
    page = client.get(guide).text
    told = ("1件につき1,200円", "写しの費用：無料", "納付書", "受給者は免除", "9時から17時", "&lt;郵送係&gt;")
    assert [words for words in told if words not in page] == []


def test_the_forms_bear_the_name_of_a_published_file_and_of_no_other(client, department, open_ward):
    version, hidden = registered_file(department, name="健診ファイル"), registered_file(department, name="内部ファイル")
    published(version)

    def word(kind, key):
        content = client.get(reverse("public_request_form_word", args=[kind]), {"files": key}).content
        return ZipFile(BytesIO(content)).read("word/document.xml").decode()

    page = client.get(reverse("public_request_guide"), {"files": version.file.token})
    (page,) = pages_of(client.get(next(url for url in links(page) if "disclosure.pdf" in url)).content)
    assert all(fold(words) in fold(page) for words in ("個人情報ファイルの名称：健診ファイル", "本人の生年月日"))
    assert "健診ファイル" in word("correction", version.file.token)
    assert "ファイルの名称" not in word("disclosure", hidden.file.token)
    for key in (hidden.file.token, uuid4(), "内部ファイル", ""):
        page = client.get(reverse("public_request_guide"), {"files": key}).text
        assert ("現在公表していません" in page, "内部ファイル" in page) == (True, False)
