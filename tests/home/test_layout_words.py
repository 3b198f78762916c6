"""様式の文言: a municipality other than 練馬区 gets the layouts in its own words."""

import json
import re
from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.municipality import Municipality
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, Role
from nerima_core.printing.layout_localization import localized_seeds
from nerima_core.printing.layouts import read_seeds, reword_layouts
from nerima_core.printing.models import SheetLayout
from registry.records.papers.layouts import offered
from tests.organization.factories import OrganFactory, person

LEFT = re.compile(r"練馬|豊玉|条例第\d|条関係|(?<![{宿])区(?! ?分)")


def test_the_model_ward_keeps_its_seeds_and_a_town_has_none_of_its_words():
    seeds = read_seeds()
    assert localized_seeds(seeds, Municipality("練馬区")) == seeds
    for_town = [
        seed for seed in localized_seeds(seeds, Municipality("余市町", "町")) if seed["wording"].get("ward") != "新宿区"
    ]
    text = json.dumps(for_town, ensure_ascii=False, default=str)
    assert LEFT.findall(text) == []
    assert "余市町プレスリリース" in text


@pytest.mark.django_db
def test_the_layouts_follow_the_set_up_and_later_changes_leave_the_past_and_own_words(client):
    today = timezone.localdate()
    client.force_login(person(Role.ADMIN, OrganFactory()))
    call_command("seed_layouts", stdout=StringIO())
    release = SheetLayout.objects.get(code="press-release")
    release.wording["phrases"]["end"] = "中央区の区民へ"
    release.save_as(SYSTEM, action="edit_reference")
    url = reverse("admin:organization_ward_add")
    assert "種類を選択してください" in client.post(url, {"name": "札幌"}).text

    assert client.post(url, {"name": "札幌市", "address": "見本1-1"}).status_code == 302

    assert Department.objects.get().name == "市長"
    assert "電算結合の資料" in [layout.title for layout in offered(today)]
    release.refresh_from_db()
    assert release.wording["phrases"]["top"].startswith("札幌市プレスリリース")
    assert release.wording["phrases"]["end"] == "中央区の区民へ"

    before, renamed = (Municipality(name, "市", "見本1-1") for name in ("札幌市", "見本市"))
    reword_layouts(SYSTEM, renamed, [before], since=today)
    releases = SheetLayout.objects.filter(code="press-release")
    tops = [releases.as_of(day).get().wording["phrases"]["top"] for day in (today - timedelta(1), today)]
    assert [top.split()[0] for top in tops] == ["札幌市プレスリリース", "見本市プレスリリース"]
