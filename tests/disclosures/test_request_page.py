"""開示等請求のページ: who works on a request sees it, nobody else learns that it exists."""

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from tests.disclosures.factories import PERSON, received
from tests.disclosures.pages import whole_page
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db


_case, case = shared(received)


def test_only_who_has_to_do_with_it_opens_it(case):
    department = DepartmentFactory()
    cases = [
        (Role.OFFICE, 200), (Role.AUDITOR, 200), (Role.CLERK, 404), (Role.HEAD, 404), (Role.IT, 404),
        (Role.SECRETARIAT, 403), (Role.ADMIN, 403),
    ]  # fmt: skip
    for role, status in cases:
        with rolled_back(role):
            assert (
                signed_in(role, department).get(reverse("view_disclosurerequest", args=[case.pk])).status_code == status
            )


def test_it_says_by_when_and_why_and_names_nobody(case):
    page = whole_page(signed_in(Role.OFFICE), case)
    assert "令和6年7月3日" in page
    assert "法第83条第1項" in page
    assert not [text for text in PERSON.values() if text in page]
