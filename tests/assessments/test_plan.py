"""評価書番号, and the 評価計画管理書 as a table."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.organization.models import Role
from tests.assessments.factories import assessed, work
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.writes import refused

pytestmark = pytest.mark.django_db


def test_each_organ_numbers_its_own_and_the_table_says_only_what_is_stored(client):
    care = work(name="保育料の決定事務", persons=5000, number="4005", systems="保育システム", network_use="no")
    assessed(care, published_on=date(2015, 1, 13))
    tax = work(name="個人住民税", persons=400_000)
    assessed(tax, AssessmentLevel.ALL, published_on=date(2024, 1, 10))
    department = DepartmentFactory()
    with refused(ValidationError, "他の事務で使用"):
        work(department, number="4005")
    work(DepartmentFactory(parent=OrganFactory(name="教育委員会")), name="放課後児童クラブ", number="4005")

    client.force_login(person(Role.OFFICE))
    sent = {"name": tax.name, "departments": "収納課", "number": "第１２号", "lock": 0}
    assert client.post(reverse("edit_assessed_work", args=[tax.pk]), sent).status_code == 303
    rows = client.get(reverse("assessment_plan"), {"format": "json"}).json()["rows"]
    assert ["|".join(row.values()) for row in rows] == [
        "12||個人住民税|||R6.1.10|R11.1.10|全項目評価|R6.1.10|R11.1.10||収納課|区長",
        "4005||保育料の決定事務|保育システム|実施しない|H27.1.13|R2.1.13|基礎項目評価||||収納課|区長",
        "4005||放課後児童クラブ|||||人数が未入力||||収納課|教育委員会",
    ]
