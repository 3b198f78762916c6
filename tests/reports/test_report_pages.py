"""運用状況のページ: the words of a year, the years beside each other, and the answers to the Commission."""

import uuid
from datetime import date, timedelta
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from docx import Document
from lxml import html

from incidents.models import Statement, StatementKind
from nerima_core.common import fiscal_year
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.common.breach_rules import Law
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.errors import StaleEdit
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.rules import NotPermitted
from nerima_privacy.bench.timing import statements
from nerima_privacy.reports import trends
from nerima_privacy.reports.models import AnnualReport, CommissionMatter
from nerima_privacy.reports.services.matters import answer_matter, edit_matter
from tests.assessments.factories import assessed, work
from tests.disclosures.factories import received
from tests.exported import read_table
from tests.home.dashboards import listed
from tests.incidents.factories import reported
from tests.incidents.pages import boxes, signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.registry.factories import registered_activity
from tests.reports.factories import TODAY, declared, layouts, matter

pytestmark = pytest.mark.django_db
EDIT = "/reports/2024/edit/"


@pytest.fixture(autouse=True)
def wording():
    """The layouts of the sheets."""
    layouts()


def test_the_office_writes_a_block_in_other_words():
    office = signed_in(Role.OFFICE)
    typed = boxes(office, EDIT) | {"activities": "登録は{業務の登録数}。\r\n｛年度末｝の数。"}
    assert office.post(EDIT, typed).status_code == 303
    assert AnnualReport.objects.get().texts == {"activities": "登録は{業務の登録数}。\n｛年度末｝の数。"}
    page = office.get(f"{reverse('annual_report')}?year=2024").content.decode()
    assert "登録は不明。<br>令和7年3月末の数。" in page


@pytest.mark.parametrize(("typed", "wrong"), [("登録は{登録}。", "{登録}"), ("登録は{業務の登録数。", "{")])
def test_a_place_that_stands_for_nothing_is_refused_with_what_was_typed(typed, wrong):
    office = signed_in(Role.OFFICE)
    answer = office.post(EDIT, boxes(office, EDIT) | {"activities": typed})
    page = answer.content.decode()
    assert answer.status_code == 422
    assert f"{wrong}は、差込み項目にありません" in page
    assert f"{typed}</textarea>" in page
    assert not AnnualReport.objects.exists()


def test_a_paper_that_is_made_before_its_year_is_over_says_so():
    office, year = signed_in(Role.OFFICE), fiscal_year.of(timezone.localdate())

    def paragraphs(of):
        content = office.get(reverse("export_annual_report", args=[of])).content
        return [one.text for one in Document(BytesIO(content)).paragraphs]

    mark, _title, caution, *_ = paragraphs(year)
    assert mark == "下書き"
    assert caution.startswith(f"（{fiscal_year.label(year)}の途中のもの")
    assert "途中のもの" not in "".join(paragraphs(year - 1))


def test_the_years_stand_beside_each_other_with_the_change_and_unknown_years_apart():
    registered_activity(on=date(2023, 5, 1))
    registered_activity(on=date(2024, 5, 1), name="二つめの業務")
    received(date(2024, 6, 3))
    reported(occurred_on="R6.5.1")
    lines = {line.code: line for line in trends.lines([2022, 2023, 2024])}
    assert (lines["activities"].numbers, lines["activities"].change) == ([None, 1, 2], "+1")
    assert (lines["requests"].numbers, lines["requests"].change) == ([None, None, 1], "―")
    assert lines["incidents"].numbers == [None, None, 1]
    office = signed_in(Role.OFFICE)
    url = f"{reverse('annual_report_trends')}?year=2024"
    assert "<svg" in office.get(url).content.decode()
    table = read_table("a.csv", office.get(f"{url}&export=csv-utf8").content)
    assert list(table.columns[-2:]) == ["令和5年度", "令和6年度"]
    assert next(list(row.cells) for row in table.rows if row.cells[0] == "業務の登録数")[-2:] == ["1", "2"]


def test_the_change_against_the_year_before_is_read_only_when_its_fold_is_opened():
    registered_activity(on=date(2023, 5, 1))
    registered_activity(on=date(2024, 5, 1), name="二つめの業務")
    office, url = signed_in(Role.OFFICE), reverse("annual_report")
    (closed,) = html.fromstring(office.get(f"{url}?year=2024").text).xpath("//details[@id='change'][not(@open)]")
    assert not closed.xpath(".//table")
    (link,), (fetched,) = closed.xpath(".//a/@href"), closed.xpath(".//@hx-get")
    assert link == f"{fetched}#change"
    (row,) = html.fromstring(office.get(url + fetched).text).xpath("//details[@open]//tr[th='業務の登録数']")
    assert row.text_content().split() == ["業務の登録数", "1", "未確定", "+1", "未確定"]
    assert statements(lambda: office.get(f"{url}?year=2024")) < statements(lambda: office.get(url + fetched))


@pytest.mark.parametrize("of", ["enforcement", "my_number"])
def test_the_yearly_questions_are_answered_from_the_registers(of):
    declared(requests=2024)
    received(date(2024, 6, 3))
    office = signed_in(Role.OFFICE)
    url = f"{reverse('commission_answers')}?year=2024&of={of}"
    shown = {(row.part, row.question): row.text for row in office.get(url).context["rows"]}
    if of == "enforcement":
        assert (shown["開示等請求", "請求"], shown["開示請求", "処理中"]) == ("1件", "1件")
        assert shown["個人情報ファイル", "年度末に保有しているもの"] == "不明"
    else:
        assert shown["特定個人情報ファイル", "年度末に取り扱っている事務"] == "不明"
    assert len(read_table("a.csv", office.get(f"{url}&export=csv-utf8").content).rows) == len(shown)
    assert office.get(url.replace("2024", "2022")).context["is_before_the_act"] == (of == "enforcement")


def told_the_commission(incident, on, law=Law.ACT):
    """The 速報 of a case, as it went out on a day."""
    words = {"kind": StatementKind.PROMPT, "law": law, "status": PaperStatus.ISSUED, "title": "漏えい等報告"}
    row = Statement(incident=incident, paper_day=on, issued_on=on, token=uuid.uuid4(), **words)
    return row.save_as(SYSTEM, action="issue_statement")


def test_what_the_commission_was_told_leads_to_those_cases_alone():
    office = signed_in(Role.OFFICE)
    url = f"{reverse('commission_answers')}?year=2024&of="

    def told(of):
        return next(row for row in office.get(url + of).context["rows"] if row.question == "委員会へ報告したもの")

    assert told("enforcement").text == "不明"
    first, _ = reported(occurred_on="R6.5.1"), reported(occurred_on="R6.5.2")
    assert told("enforcement").text == "未確定（登録済み0件）"
    declared(incidents=2024)
    assert told("enforcement").text == "0件"
    told_the_commission(first, date(2024, 5, 7))
    assert (told("enforcement").text, told("my_number").text) == ("1件", "0件")
    assert [row.pk for row in office.get(told("enforcement").url).context["rows"]] == [first.pk]
    assert office.get(told("my_number").url).context["rows"] == []


def test_what_the_commission_asks_stands_on_the_first_page_until_it_is_answered():
    today, office = timezone.localdate(), signed_in(Role.OFFICE)
    new = reverse("record_matter")
    typed = boxes(office, new) | {"kind": "materials", "subject": "資料の提出の求め", "received_on": str(today)}
    typed["due_on"] = str(today + timedelta(days=10))
    typed |= office.tokens_for(new)
    assert office.post(new, typed).status_code == 303
    assert office.post(new, typed).status_code == 303  # the second click lands on the first's page
    row = CommissionMatter.objects.get()
    tasks = listed(office.get(reverse("home")))["matters"]
    assert [(one.title, (one.day - today).days) for one in tasks] == [("資料の提出の求め", 10)]
    url = reverse("answer_matter", args=[row.pk])
    assert office.post(url, boxes(office, url) | {"answer": ""}).status_code == 422
    assert office.post(url, boxes(office, url) | {"answer": "資料を提出した。"}).status_code == 303
    assert "matters" not in listed(office.get(reverse("home")))
    assert "回答済" in office.get(row.get_absolute_url()).content.decode()


@pytest.mark.both_engines
def test_a_matter_is_put_right_and_answered_by_the_office_alone():
    row = matter()
    auditor = person(Role.AUDITOR, DepartmentFactory())
    given = {"answered_on": TODAY, "answer": "回答した。", "lock": row.lock, "on": TODAY}
    with pytest.raises(NotPermitted):
        answer_matter(row, actor=auditor, **given)
    with pytest.raises(StaleEdit):
        answer_matter(row, actor=SYSTEM, **given | {"lock": row.lock + 1})
    edited = edit_matter(row, values={"subject": "照会"}, lock=row.lock, on=TODAY, actor=SYSTEM)
    assert answer_matter(edited, actor=SYSTEM, **given | {"lock": edited.lock}).shown_state.label == "回答済"
    assert signed_in(Role.AUDITOR).get(reverse("matter_list")).status_code == 200
    assert signed_in(Role.CLERK).get(reverse("matter_list")).status_code == 403


def test_what_has_to_be_answered_first_is_on_top():
    late, none, soon = (
        matter(due_on=TODAY + timedelta(days=20)), matter(needs_answer=False), matter(due_on=TODAY + timedelta(days=2)),
    )  # fmt: skip
    assert list(CommissionMatter.objects.by_urgency()) == [soon, late, none]


def test_a_review_entered_without_names_to_print_is_named_from_its_work():
    row = work(DepartmentFactory(name="税務課"), name="税の事務")
    assessed(row, AssessmentLevel.ALL, date(2024, 6, 1), reviewed_on=date(2024, 5, 1), review_body="点検委員会")
    paper = signed_in(Role.OFFICE).get("/reports/?year=2024").context["fragment"]
    assert [word for word in ("「点検委員会」", "税の事務", "税務課") if word not in paper] == []
