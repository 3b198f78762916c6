"""見本の区の評価: what the yearly report of 令和3年度 prints, and each ward's own policy; nothing more."""

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.organization.models import User
from oversight.assessments.models import AssessedWork, Assessment, AssessmentPolicy
from oversight.assessments.reading import reviewed_in
from tests.incidents.pages import Client
from tests.wards import copy_ward

pytestmark = pytest.mark.django_db


def asks_more():
    policy = AssessmentPolicy.objects.as_of(timezone.localdate()).get()
    return policy.raises_priority, policy.reviews_priority


def test_nerima_has_its_policy_the_two_reviews_of_its_report_and_no_other_day():
    copy_ward("nerima")
    assert asks_more() == (False, True)
    assert [(one.kind, one.name, "／".join(one.departments), str(one.reviewed_on)) for one in reviewed_in(2021)] == [
        ("全項目再評価", "予防接種に関する事務", "保健予防課／住民接種担当課", "2021-11-17"),
        ("重点項目再評価", "健康増進法に基づく健康増進事業に関する事務", "健康推進課", "2022-03-29"),
    ]
    assert {(row.judged_on, row.submitted_on, row.published_on) for row in Assessment.objects.all()} == {(None,) * 3}
    client = Client()
    client.force_login(User.objects.get(username="kokai-tanto"))
    page = client.get(AssessedWork.objects.get(name="予防接種に関する事務").get_absolute_url()).content.decode()
    assert "第三者点検の日である令和3年11月17日から5年を経過する前" in page
    assert client.get(reverse("assessed_work_list")).context["list"]["count"] == "2件"


def test_shinjuku_raises_the_priority_items_and_has_them_not_reviewed():
    copy_ward("shinjuku")
    assert asks_more() == (True, False)
