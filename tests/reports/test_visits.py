"""A visit of the Commission, as 目黒区 had one in 令和5年度: two grounds, three 課, three findings, then the report."""

from datetime import date

import pytest
from django.urls import reverse

from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_privacy.reports.models import CommissionMatter, MatterKind
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.reports.factories import matter

pytestmark = pytest.mark.django_db


def test_a_visit_from_its_notice_to_the_report(client):
    sections = [
        DepartmentFactory(name=name) for name in ("戸籍住民課", "子ども家庭支援センター", "行政情報マネジメント課")
    ]
    office, clerk, keys = person(Role.OFFICE), person(Role.CLERK, sections[0]), [one.pk for one in sections]
    visit = matter(date(2023, 9, 1), kind=MatterKind.VISIT)

    def post(name, row, **data):
        response = client.post(reverse(name, args=[row.pk]), data)
        return list(response.context["form"].errors) if response.status_code == 422 else response.status_code

    client.force_login(office)
    details = {"visited_on": "R5.10.2", "is_survey": "on", "is_inspection": "on", "departments": keys}
    assert post("edit_visit", visit, departments=keys, lock=0) == ["is_survey"]
    assert post("edit_visit", visit, **details, lock=0) == 303
    for key, text in ((keys[0], "ログの分析"), (keys[0], "ログの分析"), (keys[1], "研修"), ("", "監査")):
        assert post("add_visit_finding", visit, department=key, text=text, due_on="R6.1.31") == 303
    own, other, _ = visit.findings.all()
    assert post("edit_visit", visit, **details | {"departments": keys[1:]}, lock=1) == ["departments"]
    assert post("edit_matter", visit, kind="other", subject="調査", received_on="R5.9.1", lock=1) == ["kind"]
    page = client.get(visit.get_absolute_url()).text
    assert all(words in page for words in ("法第156条", "番号法第35条第1項", *(one.name for one in sections)))

    client.force_login(clerk)
    assert (Notice.objects.count(), bool(groups(clerk, only="visit_"))) == (1, True)
    assert post("improve_visit_finding", other, improvement="実施", lock=0) == 404
    assert post("improve_visit_finding", own, improvement="毎月分析する", improved_on="R5.12.1", lock=0) == 303
    assert not groups(clerk, only="visit_")

    client.force_login(office)
    assert post("edit_visit_finding", other, text="研修", is_removed="on", reason="誤り", lock=0) == 303
    draft = client.get(reverse("answer_matter", args=[visit.pk])).context["form"]["answer"].value()
    assert draft.splitlines() == [
        "1　指摘事項（区民部 戸籍住民課）：ログの分析",
        "　改善状況（令和5年12月1日改善済）：毎月分析する",
        "",
        "2　指摘事項（全体）：監査",
        "　改善状況（対応中）：（未入力）",
    ]
    assert post("answer_matter", visit, answered_on="R6.1.31", answer=draft, lock=1) == 303
    assert not CommissionMatter.objects.waiting().exists()
