"""Four questions of a council member, each answered from the home in at most four page loads."""

from collections import Counter

import pytest
from django.utils import timezone
from playwright.sync_api import expect

from incidents.models import IncidentKind
from nerima_core.common import fiscal_year
from nerima_core.organization.models import Department
from nerima_core.web.linked_counts import DONE
from registry.file_register.models import PersonalFileVersion, PublicEntry
from registry.records.contracts.inspection_status import state_in_year
from registry.records.contracts.inspections import next_inspections
from registry.records.models import OutsourcingVersion
from registry.records.sheets.kinds import OUTSOURCING
from tests.e2e import access
from tests.e2e.filing import open_from_the_menu
from tests.e2e.leading import Walk, follow
from tests.file_register.factories import counted, published, registered_file
from tests.incidents.factories import reported
from tests.records.factories import migrated

pytestmark = pytest.mark.sweep


def ask(ward, label, conditions, *, tally="", **window):
    """`conditions`: by column, the box to tick, or the field and what is typed into it."""
    walk = Walk(ward.window("kokai-tanto", **window))
    page = walk.page
    open_from_the_menu(page, label)
    page.get_by_text("条件・表示・出力").click()
    page.get_by_role("link", name="条件を追加").click()
    expect(page.locator("#picker:not(.htmx-added, .htmx-settling)")).to_be_visible()
    for column, value in conditions.items():
        page.locator("#picker").get_by_text(column, exact=True).first.click()
        fields = page.get_by_role("group", name=column, exact=True).last
        if isinstance(value, str):
            fields.get_by_role("checkbox", name=value).first.check()
        else:
            fields.get_by_label(value[0]).fill(value[1])
    if tally:
        page.get_by_label("集計する項目").last.select_option(label=tally)
    follow(page.get_by_role("button", name="条件を適用"))
    assert walk.loads <= 4
    return page


def test_the_four_questions(ward):
    today, sections = timezone.localdate(), Department.objects.sections().as_of(timezone.localdate())
    year, tax = fiscal_year.of(today) - 1, sections.get(name="収納課")
    school = sections.filter(parent__parent__name="教育委員会").first()
    for department in (tax, tax, school):
        reported(department, kind=IncidentKind.objects.get(name="誤送付"), occurred_on=f"{year}/6/1")
        name = f"見本のファイル{PersonalFileVersion.objects.count()}"
        published(counted(registered_file(department, name=name, has_sensitive=True), "1,000人"))
    for number in range(7):
        values = {"partner_name": "見本データ株式会社", "sensitive_data": "yes" if number < 4 else "no"}
        migrated(
            OUTSOURCING, department=(tax, school)[number % 2], subject=f"見本：健診結果の入力委託{number}", **values
        )

    records = OutsourcingVersion.objects.as_of(today)
    inspections = next_inspections(records.filter(sensitive_data="yes"), today)
    undone = [inspection for inspection in inspections if state_in_year(inspection, today) != DONE]
    page = ask(ward, "外部委託", {"要配慮個人情報": "あり", "年度内の実地検査": "未実施"}, tally="部")
    expect(page.locator(".tally tr.is-total td").first).to_have_text(str(len(undone)))
    page.locator(".cond a").first.click()
    expect(page.locator("#picker [open] summary")).to_be_focused()
    assert access.findings_of_a_new_state(page, with_tree=True) == []
    follow(page.get_by_role("link", name="一覧", exact=True))
    page.get_by_text("条件・表示・出力").click()
    page.locator("summary", has_text="表示する項目").click()
    page.get_by_role("link", name="要配慮・実地検査等を表示").click()
    page.get_by_role("link", name="実地検査の期限").first.click()
    expect(page.locator("th[aria-sort=ascending]")).to_have_text("実地検査の期限")

    conditions = {"種別": "誤送付", "年度": fiscal_year.label(year)}
    page = ask(ward, "事故", conditions, tally="部", java_script_enabled=False)
    expect(page.locator(".tally tbody tr")).to_have_text([f"{tax.parent.name} 2", f"{school.parent.name} 1", "合計 3"])

    page = ask(
        ward, "個人情報ファイル", {"公表": "個人情報ファイル簿", "要配慮個人情報": "あり", "実施機関": "教育委員会"}
    )
    files = PersonalFileVersion.objects.as_of(today).filter(has_sensitive=True).select_related("department")
    public = files.filter(file__in=PublicEntry.objects.as_of(today).filter(register="act").values("file"))
    wanted = [one.name for one in public if one.department.lineage[-1].name == "教育委員会"]
    assert name in wanted
    assert sorted(page.locator("tbody th").all_inner_texts()) == sorted(wanted)

    many = sorted(name for name, count in Counter(records.values_list("partner__name", flat=True)).items() if count > 5)
    page = ask(ward, "相手方", {"外部委託の件数": ("以上", "6")})
    assert sorted(page.locator("tbody th").all_inner_texts()) == many != []
