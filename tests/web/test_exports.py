"""書き出し: every list gives away exactly what it shows, in the order and under the headings of its page."""

import re
from datetime import timedelta
from html.parser import HTMLParser
from urllib.parse import urlencode

import pytest
from django.urls import reverse
from django.utils import timezone
from django.utils.html import escape

from nerima_core.common import fiscal_year, list_exports, wareki
from nerima_core.organization.models import Role, User
from nerima_privacy.bench import rows
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.timing import statements
from nerima_privacy.bench.visitors import Visitor
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.records.models import OutOfPurposeUseVersion
from tests.audits.factories import found, planned, trained
from tests.exported import read_as_shown
from tests.file_register.factories import change_of, counted, published, registered_file
from tests.organization.factories import DepartmentFactory
from tests.wards import copy_ward, standing

LISTS = [
    "activity_list",
    "personal_file_list",
    "proposal_list",
    "linkage_list",
    "out_of_purpose_list",
    "outsourcing_list",
    "survey_list",
    "department_list",
    "people_list",
    "supervision_list",
    "inspection_list",
    "audit_list",
    "finding_list",
    "training_list",
    "disposal_list",
]
# Lists that the administrator does not open.
OFFICE_ONLY = {
    "proposal_list",
    "survey_list",
    "supervision_list",
    "inspection_list",
    "audit_list",
    "finding_list",
    "disposal_list",
}
# Columns with links to take a step, and the boxes that choose a row: nothing to read.
STEPS = {"操作", ""}
STATEMENTS = 7
RELEASED = {"効力発生日": "効力の始まった日", "手続区分": "経路"}
DAYS_AFTER = {"存続の最終日": "廃止日", "担当の最終日": "終了日"}

pytestmark = pytest.mark.django_db


class TableOfPage(HTMLParser):
    """The texts of a page's one table: its headings and its rows, blanks folded."""

    def __init__(self, page):
        super().__init__()
        self.rows, self._cell = [], None
        self.feed(page[page.index("<thead") : page.index("</table>")])

    def handle_starttag(self, tag, attrs):
        if tag == "tr":
            self.rows.append([])
        elif tag in {"th", "td"}:
            self._cell = []

    def handle_endtag(self, tag):
        if tag in {"th", "td"}:
            self.rows[-1].append(" ".join("".join(self._cell).split()))
            self._cell = None

    def handle_data(self, data):
        if self._cell is not None:
            self._cell.append(data)

    def without(self, labels):
        kept = [position for position, label in enumerate(self.rows[0]) if label not in labels]
        return [[row[position] for position in kept] for row in self.rows]


def hidden(page):
    """The places of the columns that the classes of the table hide, the boxes that choose rows left out."""
    classes = page[page.rindex("<table", 0, page.index("<thead")) : page.index("<thead")]
    return {int(number) - 1 for number in re.findall(r"\bno-(\d+)", classes)}


def shown(visitor, url):
    """Headings and rows of the page, of the columns that can be seen."""
    page = visitor.get(url).content.decode()
    table = TableOfPage(page).without(STEPS)
    unseen = hidden(page)
    return [[text for place, text in enumerate(row) if place not in unseen] for row in table]


def exported(visitor, url, kind):
    """Headings and rows of the file."""
    joint = "&" if "?" in url else "?"
    answer = visitor.get(f"{url}{joint}export={kind}")
    assert answer.headers["Content-Disposition"].startswith("attachment; filename*=utf-8''")
    table = read_as_shown("a.xlsx" if kind == "xlsx" else "a.csv", answer.content)
    return [table.columns, *[[" ".join(cell.split()) for cell in row.cells] for row in table.rows]]


def as_released(table):
    """Return the page's table as files have always had it: their headings, the day after a last day, a bare period."""
    headings, *lines = table
    released = [[(RELEASED | DAYS_AFTER).get(heading, heading) for heading in headings]]
    for line in lines:
        cells = zip(headings, [text.removesuffix("（変更後）") for text in line], strict=True)
        released.append([day_after(text) if text and heading in DAYS_AFTER else text for heading, text in cells])
    return released


def day_after(text):
    day = wareki.parse(text).start
    style = next(style for style in wareki.STYLES if wareki.format_date(day, style) == text)
    return wareki.format_date(day + timedelta(days=1), style)


@pytest.fixture(scope="module")
def ward(django_db_setup, django_db_blocker):
    """The demo ward, and files of every kind."""
    with standing(_load, django_db_blocker) as loaded:
        yield loaded


def _load():
    copy_ward("nerima")
    ward = rows.prepare()
    department = ward.draft.proposal.department
    published(counted(registered_file(department, name="公表したファイル"), "1,000人"))
    counted(registered_file(department, name="掲載すべきファイル"), "約2,000人")
    change_of(registered_file(department, name="変更中のファイル"))
    today = timezone.localdate()
    planned(department, fiscal_year=fiscal_year.of(today), planned_on=today)
    found(department)
    trained(department)
    draw_up_disposal(due_on=today, on=today, actor=User.objects.get(username="kokai-tanto"))
    return ward


def visitor_of(role):
    return Visitor(User.objects.filter(assignments__role=role).earliest("pk"))


@pytest.mark.sweep
def test_the_file_has_the_headings_and_rows_of_the_whole_list(ward):
    officer, administrator = visitor_of(Role.OFFICE), visitor_of(Role.ADMIN)
    rows.add(2)
    seen = [(officer, name) for name in LISTS] + [(administrator, name) for name in LISTS if name not in OFFICE_ONLY]
    for visitor, name in seen:
        with rows_a_page(10_000):
            page = shown(visitor, reverse(name))
        assert len(page) > 1
        for kind in ("csv-utf8", "xlsx"):
            with rows_a_page(1):
                assert exported(visitor, reverse(name), kind) == as_released(page)


def test_the_file_keeps_the_filters_of_the_address(ward):
    officer = visitor_of(Role.OFFICE)
    use = OutOfPurposeUseVersion.objects.filter(valid_from__isnull=False).earliest("pk")
    rows.add(2)
    queries = [
        ("activity_list", "as_of=R3.4.1&q=税"),
        ("personal_file_list", "duty=1"),
        ("personal_file_list", "register=act&page=7"),
        ("proposal_list", "status=draft"),
        ("linkage_list", f"activity={ward.linkage.activity_id}"),
        ("out_of_purpose_list", f"activity={use.activity_id}&as_of={use.valid_from}"),
        ("department_list", "q=区民部"),
        ("people_list", "q=収納課"),
    ]
    for name, query in queries:
        url = f"{reverse(name)}?{query}"
        page = shown(officer, url)
        assert 1 < len(page) < len(shown(officer, reverse(name)))
        assert exported(officer, url, "csv-utf8") == as_released(page)


def test_page_and_file_show_the_columns_of_the_address_and_always_what_a_row_is(ward):
    officer = visitor_of(Role.OFFICE)
    for name in LISTS:
        every, *_ = shown(officer, reverse(name))
        main = "業務の名称" if name == "activity_list" else every[0]
        url = f"{reverse(name)}?{urlencode({'columns': every[2]})}"
        page = shown(officer, url)
        assert page[0] == [label for label in every if label in {main, every[2]}]
        assert exported(officer, url, "csv-utf8")[: len(page)] == page
        assert len(exported(officer, f"{reverse(name)}?columns=ない項目", "csv-utf8")[0]) == len(every)


def test_the_columns_chosen_stay_with_other_filters_and_in_a_kept_list(ward):
    officer = visitor_of(Role.OFFICE)
    chosen = urlencode({"columns": ["件名", "状態"]}, doseq=True)
    page = officer.get(f"{reverse('proposal_list')}?{chosen}").content.decode()
    assert f'href="?status=draft&amp;{escape(chosen)}"' in page
    assert f'value="{reverse("proposal_list")}?{escape(chosen)}"' in page  # この条件を保存


def test_a_day_that_is_none_is_told_on_the_page_and_no_file_is_made(ward):
    answer = visitor_of(Role.OFFICE).get(f"{reverse('activity_list')}?as_of=R4.2.30&export=csv-utf8")
    assert answer.headers["Content-Type"].startswith("text/html")
    assert 'aria-invalid="true"' in answer.content.decode()


def test_a_list_offers_its_files_with_its_filters_and_without_the_page(ward):
    officer = visitor_of(Role.OFFICE)
    for name in LISTS:
        day = "R6.6.1" if name == "inspection_list" else "R4.6.1"  # none was owed before the Act
        page = officer.get(f"{reverse(name)}?as_of={day}&page=2").content.decode()
        for kind in list_exports.FORMATS:
            assert f'href="?as_of={day}&amp;export={kind}"' in page


def test_a_file_is_asked_for_in_the_same_statements_however_many_rows(ward):
    officer = visitor_of(Role.OFFICE)
    files = [f"{reverse(name)}?export=csv-utf8" for name in LISTS]
    few = [statements(lambda url=url: officer.get(url)) for url in files]
    assert max(few) <= STATEMENTS
    rows.add(2)
    for number in range(2):
        counted(registered_file(DepartmentFactory(name=f"第{number}課")), "1,000人")
    assert [statements(lambda url=url: officer.get(url)) for url in files] == few
