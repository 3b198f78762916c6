"""The 利用目的 that a department has named reaches the notice, where the office can change it."""

import pytest

from disclosures.decisions.services.documents import Found
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import Letter
from tests.disclosures.test_case_page import BLANKS, SUBMIT, _office, answered_request, desk, named, press  # noqa: F401

pytestmark = pytest.mark.django_db


def printed_purpose():
    return next(
        section["text"] for section in decrypt_letter(Letter.objects.get())["sections"] if section["key"] == "purpose"
    )


@pytest.mark.parametrize("typed", ["", "課が改めた目的"])
def test_the_notice_has_each_purpose_once_unless_the_office_changes_it(desk, typed):  # noqa: F811
    case = answered_request(*(Found(f"記録{n}", 1, purpose=text) for n, text in enumerate(["相談", "給付", "相談"])))
    page = desk.clerk.get(case.get_absolute_url())
    assert "所管課の回答から" in page.text
    change = {named(page, "text_purpose"): typed} if typed else {}
    assert press(desk.clerk, page, **SUBMIT | BLANKS | change).status_code == 303
    assert printed_purpose() == (typed or "相談\n給付")


def test_the_office_is_asked_where_one_document_has_no_purpose(desk):  # noqa: F811
    case = answered_request(Found("記録", 1, purpose="相談"), Found("台帳", 1))
    page = desk.clerk.get(case.get_absolute_url())
    assert ("所管課の回答から" in page.text, "利用目的を転記する" in page.text) == (False, True)
