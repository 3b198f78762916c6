"""一括異動 in the browser: thirty people from the home page, and back again."""

from datetime import timedelta

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Assignment, Department, Role
from tests.e2e.access import axe_findings
from tests.e2e.filing import field
from tests.e2e.leading import Walk
from tests.organization.factories import DepartmentFactory, person

pytestmark = pytest.mark.sweep


def test_thirty_moves_take_at_most_five_page_loads(ward):
    on, old = timezone.localdate() + timedelta(days=90), Department.objects.get(name="収納課")
    new = DepartmentFactory(name="見本課", parent=old.parent, valid_from=on)
    people = [person(Role.CLERK, old, name=f"見本 第{number}") for number in range(30)]
    walk = Walk(ward.window("kanri"))
    page = walk.page
    walk.start("一括異動")
    field(page, "異動の日").fill(format_date(on))
    field(page, "理由").fill("人事異動")
    page.get_by_label("職員番号").first.fill(people[0].username)
    page.get_by_label("異動先").first.fill("見本課")
    rows = [f"{user.name}\t{user.username}\t収納課\t見本課\t主事" for user in people[1:]]
    field(page, "名簿の貼付け").fill("\n".join(["氏名\t職員番号\t旧所属\t新所属\t新職名", *rows]))
    assert axe_findings(page) == []
    walk.next("確認へ")
    expect(page.get_by_role("row", name="見本課")).to_have_count(30)
    expect(page.get_by_text("見本課は、課長が不在になります。")).to_be_visible()
    assert axe_findings(page) == []
    walk.next("この内容で登録")
    expect(page.get_by_text("ほか29人）を登録しました。")).to_be_visible()
    assert walk.loads == 4
    assert axe_findings(page) == []
    assert Assignment.objects.as_of(on).filter(user__in=people).filter(department=new).count() == 30

    page.get_by_role("link", name="取消し").click()
    field(page, "理由").fill("発令の延期")
    assert axe_findings(page) == []
    page.get_by_role("button", name="異動を取消し").click()
    expect(page.get_by_text("を取り消しました。")).to_be_visible()
    assert {row.department for row in Assignment.objects.as_of(on).filter(user__in=people)} == {old}
