"""監査の資料の様式: printed, the paper of 2013 says what its source says; the audits of the year draft what it told."""

import json
from datetime import date
from io import StringIO

import pytest
from django.core.management import call_command
from django.utils import timezone

from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from oversight.audits import drafting
from oversight.audits.models import Audit, AuditItem, AuditPaper
from tests.printing.papers import fold, fonts_of, pages_of, source, text_of
from tests.wards import standing_ward

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module", autouse=True)
def ward(django_db_setup, django_db_blocker):
    """The demo ward of Nerima."""
    with standing_ward("nerima", django_db_blocker):
        yield


@pytest.mark.quick
def test_the_paper_says_what_its_source_says():
    paper = AuditPaper.objects.get()
    pdf = output.print_rows(sheets.get("audit-paper"), [paper], today=timezone.localdate())
    assert fold(text_of(pdf)) == fold(source("audit-paper-2013"))
    assert {font.split("-")[0] for font in fonts_of(pdf)} <= {"BIZ", "BIZUDMincho", "NotoSerifCJKjp"}
    assert len(pages_of(pdf)) == 1


def test_the_audits_of_the_year_draft_what_the_paper_told():
    """But for its slip 運用情況, and for the 所見, which it tells of all departments together."""
    paper = AuditPaper.objects.get()
    wording = SheetLayout.objects.as_of(paper.paper_day).get(code="audit-paper").wording
    items = AuditItem.objects.as_of(date(2012, 8, 28))
    assert drafting.overview(wording, items) == paper.overview.replace("情況", "状況")
    audits = Audit.objects.in_fiscal_year(2012).prefetch_related("findings")
    assert drafting.results(wording, audits) == paper.results.partition("\n\n")[0]


def test_the_days_are_printed_without_a_year_and_stored_with_it():
    days = {audit.name: audit.held_on for audit in Audit.objects.in_fiscal_year(2012)}
    assert days == {
        "都市整備部 住宅課": date(2012, 8, 28),
        "区民部 戸籍住民課": date(2012, 8, 30),
        "福祉部 大泉総合福祉事務所": date(2012, 10, 10),
    }


def test_the_command_lists_and_prints_it(tmp_path):
    out = StringIO()
    call_command("print_sheet", "audit-paper", list=True, stdout=out)
    (row,) = json.loads(out.getvalue())
    call_command("print_sheet", "audit-paper", str(row["id"]), out=tmp_path / "x.pdf", stdout=StringIO())
    assert (tmp_path / "x.pdf").read_bytes().startswith(b"%PDF")
