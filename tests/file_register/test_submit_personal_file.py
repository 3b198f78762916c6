"""個人情報ファイルの提出: complete by the rules of the day, then out of the department's hands."""

from datetime import date
from unittest.mock import patch

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.filing.procedure import transitions
from tests.file_register.factories import file_draft, submitted_file
from tests.organization.factories import DepartmentFactory, person
from tests.reverses.running import clock
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.quick]
ACT, ORDINANCE = date(2023, 4, 1), date(2023, 3, 31)
_rows, department = shared(DepartmentFactory)


def submit_on(day, version):
    with patch.object(timezone, "now", clock(day)):
        return transitions.submit(version, actor=SYSTEM)


def test_hands_the_draft_to_the_office_and_clears_the_reason_of_an_earlier_return(department):
    returned = transitions.send_back(submitted_file(department), reason="記入もれ", actor=person(Role.OFFICE))
    version = transitions.submit(returned, actor=person(Role.CLERK, department))
    assert (version.status, version.return_reason) == ("submitted", "")


@pytest.mark.parametrize("name", ["purpose", "items", "scope"])
def test_needs_the_four_items_of_the_ordinance_on_every_day(name, department):
    version = file_draft(department, **{name: " "})
    for day in [ACT, ORDINANCE]:
        with rolled_back(day):
            with refused(DomainError, "提出するには") as caught:
                submit_on(day, version)
            assert str(version._meta.get_field(name).verbose_name) in str(caught.value)


@pytest.mark.parametrize(
    ("name", "empty"),
    [("organ_name", ""), ("section_name", ""), ("collection_method", ""), ("has_sensitive", None), ("kind", ""),
     ("request_office", "")],
)  # fmt: skip
def test_needs_the_items_of_the_law_since_the_law_only(name, empty, department):
    version = file_draft(department, **{name: empty})
    with refused(DomainError, "提出するには"):
        submit_on(ACT, version)
    assert submit_on(ORDINANCE, version).status == "submitted"


def test_page_of_an_incomplete_draft_says_what_is_missing(department, sign_in):
    version = file_draft(department, kind="")
    url = reverse("submit_personal_file", args=[version.pk])
    answer = sign_in(person(Role.CLERK, department)).post(url)
    assert answer.status_code == 422
    assert "個人情報ファイルの種別の入力が必要です" in answer.content.decode()
