"""What is named after the municipality follows its new name."""

from datetime import timedelta

import pytest
from django.utils import timezone

from councils.models import Body
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import OrganHead, Ward
from nerima_core.organization.municipality import renewed_signature, signature
from nerima_core.organization.municipality_changes import with_name
from nerima_core.organization.services import add_department, save_ward

pytestmark = pytest.mark.django_db


def set_up(days_ago):
    ward = Ward(name="練馬区")
    ward._history_date = timezone.now() - timedelta(days=days_ago)
    save_ward(ward, actor=SYSTEM)
    organ = add_department(kind="organ", name="区長部局", actor=SYSTEM)
    office = add_department(kind="section", name="情報公開課", head_title="情報公開課長", parent=organ, actor=SYSTEM)
    OrganHead(organ=organ, title="区長", name="見本 一").save_as(SYSTEM, action="edit_organization")
    for key, name in enumerate(["練馬区審議会", "評価委員会", "練馬区審査会", "札幌市審査会"]):
        body = Body(key=f"b{key}", name=name, short_name="会", kind="council", office="総務部情報公開課")
        body.save_as(SYSTEM, action="edit_reference")
    return office


def change(**facts):
    ward = Ward.objects.get()
    vars(ward).update(facts)
    save_ward(ward, actor=SYSTEM)


def test_a_new_city_finds_its_council_its_office_and_its_head_renamed():
    office, today = set_up(days_ago=30), timezone.localdate()
    change(name="札幌市")
    change(office="行政情報課")
    office.refresh_from_db()
    assert (office.parent.name, office.name, office.head_title) == ("市長部局", "行政情報課", "行政情報課長")
    assert [body.name for body in Body.objects.all()] == ["札幌市審議会", "評価委員会", "練馬区審査会", "札幌市審査会"]
    assert Body.objects.first().office == "総務部行政情報課"
    assert signature(None, today) == renewed_signature("練馬区長", today) == "札幌市長　見本 一"
    assert renewed_signature("練馬区審議会会長　見本 二", today) == "札幌市審議会会長　見本 二"
    assert with_name("札幌市審議会", ["札幌"], "札幌市") == "札幌市審議会"


def test_a_later_change_of_the_office_leaves_its_department_to_a_reorganization():
    office = set_up(days_ago=30)
    change(office="行政情報課")
    office.refresh_from_db()
    assert (office.name, Body.objects.first().office) == ("情報公開課", "総務部情報公開課")
