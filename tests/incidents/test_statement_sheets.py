"""事故の書類の様式: printed, the four papers at hand say what the sources say."""

import json
from io import StringIO

import pytest
from django.core.management import call_command
from django.utils import timezone

from incidents.models import Incident, Statement
from incidents.statements.facts import facts_of
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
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
