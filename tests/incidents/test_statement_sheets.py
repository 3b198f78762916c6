"""事故の書類の様式: printed, the four papers at hand say what the sources say."""

import json
import re
from datetime import date
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from incidents.cases.step_parts import tab_url
from incidents.models import Incident, Statement
from incidents.statements.comparison import compare
from incidents.statements.facts import facts_of
from nerima_core.organization.models import User
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from tests.client import Client
from tests.printing.papers import fold, fonts_of, source, text_of
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db

# The paper of each source: its code and its first words.
PAPERS = {
    "statement-press-release": ("press-release", "区立中学校"),
    "statement-report-2022": ("incident-report", "区立中学校"),
    "statement-report-2013-nursery": ("incident-report", "練馬区立上石神井保育園"),
    "statement-report-2013-map": ("incident-report", "社会福祉法人練馬区社会福祉事業団"),
}
OF_ONE_PAGE = ("statement-report-2022", "statement-report-2013-map")
# Where our paper differs on purpose from the sources' text:
CORRECTIONS = {
    # The list's marks became hyphens where the web page was turned into text.
    "statement-press-release": [(f"-{day}", f"・{day}") for day in ("11月30日当該", "12月1日", "12月2日")],
}


@pytest.fixture(scope="module", autouse=True)
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


def statement(name):
    kind, begins = PAPERS[name]
    return Statement.objects.get(kind=kind, title__startswith=begins)


def printed(name):
    sheet = sheets.get(PAPERS[name][0])
    return output.print_rows(sheet, [sheet.queryset().get(pk=statement(name).pk)], today=timezone.localdate())


@pytest.mark.parametrize("name", PAPERS)
def test_a_paper_says_what_its_source_says_and_one_of_one_page_fits_on_one(name):
    expected = fold(source(name))
    for old, new in CORRECTIONS.get(name, []):
        assert old in expected
        expected = expected.replace(old, new)
    pdf = printed(name)
    text = text_of(pdf)
    assert fold(text) == expected
    assert name not in OF_ONE_PAGE or text.count("\f") == 1
    assert {font.split("-")[0] for font in fonts_of(pdf)} <= {"BIZ", "BIZUDMincho", "NotoSerifCJKjp"}


def test_the_day_on_the_paper_chooses_the_layout():
    layouts = SheetLayout.objects.filter(code="incident-report")
    keys = {row.valid_from: [section["key"] for section in row.wording["sections"]] for row in layouts}
    (old, new) = keys[None], keys[layouts.exclude(valid_from=None).get().valid_from]
    assert (old, new) == (
        ["overview", "lost", "course", "usage", "measures"],
        ["overview", "course", "response", "attachment", "after"],
    )


def test_handled_and_affected_are_two_figures():
    facts = facts_of(statement("statement-report-2022").incident, timezone.localdate())
    assert facts.figures == {"affected": ["36名分"], "handled": ["提出されたリーフレット276名分"]}


def test_the_papers_of_2013_stand_outside_the_year_of_the_table():
    assert Incident.objects.in_fiscal_year(2021).count() == 28
    assert Incident.objects.in_fiscal_year(2012).count() == 2


def test_the_command_lists_and_prints_them(tmp_path):
    out = StringIO()
    call_command("print_sheet", "press-release", list=True, stdout=out)
    (row,) = json.loads(out.getvalue())
    call_command("print_sheet", "press-release", str(row["id"]), out=tmp_path / "x.pdf", stdout=StringIO())
    assert (tmp_path / "x.pdf").read_bytes().startswith(b"%PDF")


@pytest.fixture
def both():
    """The two papers of the SNS case."""
    return list(Statement.objects.filter(title__startswith="区立中学校").order_by("issued_on"))


def marked(html):
    return re.findall(r'<b class="chg">(.*?)</b>', html)


def side(sections, key, name):
    return getattr(next(one for one in sections if one.key == key), name)


class TestComparing:
    """書類の比較: what the press release of December 2021 and the report of January 2022 say differently."""

    def test_the_two_papers_stand_with_their_days(self, both):
        assert [row.issued_on for row in both] == [date(2021, 12, 3), date(2022, 1, 24)]

    def test_what_the_second_paper_says_more_is_marked_there(self, both):
        sections = compare(*both)
        course = " ".join(marked(side(sections, "course", "other").text))
        response = " ".join(marked(side(sections, "response", "other").text))
        assert "36名分" in course
        assert "パスワードの変更を依頼した" in course
        assert all(day in response for day in ("12月6日", "12月9日", "12月17日"))
        assert "276名" not in course

    def test_what_was_in_progress_and_what_was_done_is_marked_on_both_sides(self, both):
        sections = compare(*both)
        before, after = (" ".join(marked(side(sections, "after", name).text)) for name in ("one", "other"))
        assert {"します", "順次各家庭"} <= set(before.split())
        assert "を行っているため" in before
        assert "したため" in after
        assert "消除" in " ".join(marked(side(sections, "course", "one").text))
        assert "削除" in " ".join(marked(side(sections, "course", "other").text))

    def test_a_spelling_that_both_share_is_not_marked_and_stays_as_it_was_issued(self, both):
        for name in ("one", "other"):
            html = side(compare(*both), "after", name).text
            assert "漏洩" in html
            assert "漏洩" not in " ".join(marked(html))

    def test_what_one_paper_alone_has_is_shown_as_missing_in_the_other(self, both):
        sections = compare(*both)
        assert side(sections, "contact", "other").text == ""
        assert side(sections, "contact", "one").text != ""

    def test_the_page_shows_them_side_by_side(self, both):
        client = Client()
        client.force_login(User.objects.get(username="kansa"))
        incident = both[0].incident
        url = reverse("compare_statements", args=[incident.pk])
        said = client.get(url).content.decode()
        assert said.index("令和3年12月3日") < said.index("令和4年1月24日")
        assert '<b class="chg">' in said
        turned = client.get(url, {"one": both[1].pk, "other": both[0].pk})
        assert (turned.context["one"], turned.context["other"]) == (both[1], both[0])
        assert client.get(url, {"one": "x", "other": "999999"}).context["one"] == both[0]
        assert "比較" in client.get(tab_url(incident, "statements")).content.decode()

    def test_a_case_without_papers_has_nothing_to_compare(self):
        client = Client()
        client.force_login(User.objects.get(username="kansa"))
        url = reverse("compare_statements", args=[Incident.objects.filter(statements=None).first().pk])
        assert "比較する書類がありません" in client.get(url).content.decode()
