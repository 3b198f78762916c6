"""速報, 確報 and 本人通知 are complete papers: letterhead, the Commission's details, preview and copy page."""

from datetime import date
from functools import partial
from io import BytesIO

import docx
import pytest
from django.utils.html import strip_tags

from incidents.models import StatementKind
from incidents.statements import checks, services
from incidents.statements.sheets import code_of
from nerima_core.common import municipality
from nerima_core.files.services import content_of
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import OrganHead, Role, Ward
from nerima_core.organization.services import name_ward
from nerima_core.printing import output, sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.web.sheets import sheet_html
from tests.incidents import pages
from tests.incidents.factories import CONTACT, answered, known
from tests.incidents.test_laws_by_body import clinic
from tests.incidents.test_statements import (
    KNOWN,
    boxes,
    case,
    complete,
    drafted,
    edited,
    event,
    issued,
    judged,
    page,
    texts,
)
from tests.organization.factories import DepartmentFactory, OrganFactory, person
from tests.printing.papers import fold, pages_of
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

PROMPT, FINAL, NOTICE = StatementKind.PROMPT, StatementKind.FINAL, StatementKind.NOTICE


def _case_of_a_city():
    seed_layouts(SYSTEM)
    name_ward("札幌市", actor=SYSTEM)
    ward = Ward.objects.get()
    ward.address, ward.telephone = "見本町1-1", "000-000-0000"
    ward.save_as(SYSTEM, action="load_demo")
    return of_the_board()


def of_the_board():
    board = OrganFactory(name="教育委員会")
    for name, period in (("前任", {"valid_to": date(2024, 5, 15)}), ("後任", {"valid_from": date(2024, 5, 15)})):
        OrganHead(organ=board, title="教育委員会教育長", name=f"見本 {name}", **period).save_as(
            SYSTEM, action="load_demo"
        )
    return case(DepartmentFactory(name="学務課", parent=board), channel="mail_to")


_case, incident = shared(_case_of_a_city)
_office, office = shared(partial(pages.signed_in, Role.OFFICE))


@pytest.fixture(autouse=True)
def _words_of_the_city(db):
    """Each test begins with the usual words, and modules that build their rows after it expect them too."""
    municipality.current()
    yield
    municipality.remember(municipality.Municipality())


def printed(statement):
    return fold(strip_tags(sheet_html(code_of(statement), statement)))


def assert_in_order(text, *parts):
    at = 0
    for part in parts:
        assert fold(part) in text[at:]
        at = text.index(fold(part), at) + len(fold(part))


def test_a_report_names_who_reports_and_what_the_commissions_form_asks(incident):
    event(incident, "令和6年5月10日", "全校に注意喚起", strand="response")
    event(incident, "令和6年5月9日", "メールを送信")
    said = printed(edited(drafted(incident, PROMPT, "act")))
    assert_in_order(
        said, "6練総情第12号", "令和6年5月10日", "個人情報保護委員会　御中", "札幌市教育委員会教育長　見本 前任",
        "（公印省略）", "第68条第1項に基づき", "記", "新規・速報", "札幌市教育委員会所在地見本町1-1", "規則第43条第4号",
        "発生日令和6年5月9日", "発覚日所管課が知った日：令和6年5月10日", "発見者（記載なし）", "委託先なし",
        "媒体（記載なし）", "メールを送信",
        "全校に注意喚起", "一概要", "九その他", "問合せ先", "000-000-0000", "担当者", "メール",
    )  # fmt: skip
    assert "仮" not in said


def test_a_notice_cites_the_laws_that_ask_for_it_and_none_where_none_does(incident):
    said = printed(edited(drafted(incident, NOTICE)))
    assert_in_order(
        said, "6練総情第12号", "皆様", "教育長", "お詫び申し上げます", "第68条第2項に基づく", "記", "1概要",
        "発生日:令和6年5月9日", "以上", CONTACT,
    )  # fmt: skip
    assert "仮" not in said
    assert "基づく" not in printed(drafted(answered(known(), KNOWN), NOTICE))


def test_the_next_report_names_the_earlier_one_and_keeps_what_was_typed_there(incident):
    assert texts(drafted(incident, FINAL, "act"))["report_type"] == "新規・確報（速報を兼ねる）"
    for name in ("見本 前任", "見本 担当者"):  # those who sign and answer are users, and may be named
        person(Role.OFFICE, name=name)
    prompt = issued(edited(drafted(incident, PROMPT, "act"), finder="本人", contact="担当者　見本 担当者"))
    final = texts(drafted(incident, FINAL, "act", day=date(2024, 6, 3)))
    assert final["report_type"] == "続報・確報（前回の報告：令和6年5月10日の速報）"
    assert (final["finder"], final["contact"]) == ("本人", "担当者　見本 担当者")
    assert checks.behind_the_facts(prompt) == []
    again = output.print_one(sheets.get("leak-report"), prompt, date(2026, 1, 5), allow_missing=False)
    assert again == content_of(prompt.file)


def test_a_report_under_no_head_and_that_of_a_clinic_cite_their_own_basis():
    small = drafted(answered(known(has_my_number=True), KNOWN), FINAL, "mynumber")
    assert_in_order(printed(small), "特定個人情報の漏えい等報告", "別添2 3Bに基づき", "該当しない漏えい等事案")
    medical = drafted(answered(known(department=clinic()), KNOWN, rule7_1="yes"), PROMPT, "medical")
    assert_in_order(
        printed(medical), "個人データの漏えい等報告", "第26条第1項に基づき", "施設休日急患診療所", "施行規則第7条第1号"
    )


def test_papers_cite_by_official_titles():
    incident = answered(known(has_my_number=True), KNOWN, mynumber_2="yes", mynumber_4="yes")
    report, notice = texts(drafted(incident, PROMPT, "mynumber")), texts(drafted(incident, NOTICE))
    assert "番号の利用等に関する法律第29条の4第1項に基づき" in report["lead"]
    assert "番号の利用等に関する法律第29条の4第2項に基づく" in notice["basis"]
    assert_in_order(fold(report["heads"]), "報告等に関する規則第2条第2号", "同規則第2条第4号")


def test_the_contact_of_a_report_never_stands_on_a_page_alone():
    incident = answered(known(has_my_number=True), KNOWN, mynumber_2="yes", mynumber_4="yes")
    draft = complete(drafted(incident, PROMPT, "mynumber"))
    for lines in range(2, 20):  # until it just spills
        with rolled_back(lines):
            report = issued(edited(draft, cause="原因の行\n" * lines))
            printed = pages_of(content_of(report.file))
        if len(printed) > 1:
            break
    _first, last = map(fold, printed)
    assert_in_order(last, "九その他", "問合せ先", "6練総情第12号")


def test_the_short_form_changes_the_contact_with_or_without_blanks_in_it(office, incident):
    ours = "札幌市　学務課\n電話　内線200"
    notice, report = drafted(incident, NOTICE), drafted(incident, PROMPT, "act")
    assert "学務課" not in texts(notice)["contact"]
    blanks = {"blank_contact_3": "見本", "blank_contact_4": "なし"}
    for row, typed in (
        (notice, {"text_contact": ours, "addressee": "対象となる皆様"}),
        (report, {"contact_lines": ours, **blanks}),
    ):
        url = page("complete_statement", row)
        shown = pages.boxes(office, url)
        assert typed.keys() - {"addressee"} <= shown.keys()
        assert office.post(url, shown | typed).status_code == 303
    assert (texts(notice)["contact"], texts(report)["contact"]) == (ours, f"{ours}\n担当者　見本\nメール　なし")


def test_the_issuer_follows_the_day_to_the_next_head(incident):
    row = drafted(incident, NOTICE)
    given = {"title": row.title, "issuer": row.issuer, "words": {}, "lock": row.lock, "actor": SYSTEM}
    assert services.edit_statement(row, paper_day=date(2024, 5, 15), **given).issuer.endswith("見本 後任")


def test_issuing_shows_the_finished_page_and_is_refused_with_links_while_a_part_is_missing(office, incident):
    statement = complete(drafted(judged(incident), kind=FINAL, law="act"))
    edit, issue = page("complete_statement", statement), page("issue_statement", statement)
    whole = boxes(office, statement)
    assert office.post(edit, whole | {"number": "", "text_finder": "調査中"}).status_code == 303
    refused = office.post(issue, {"issuing": "print", "lock": statement.lock + 1})
    said = refused.content.decode()
    assert (refused.status_code, f'{edit}#id_number"' in said, f'{edit}#id_text_finder"' in said) == (422, True, True)
    assert office.post(edit, whole | {"number": " ", "lock": statement.lock + 1}).status_code == 303
    with pytest.raises(DomainError, match="文書番号"):
        issued(statement)
    assert office.post(edit, whole | {"seal": "公印", "lock": statement.lock}).status_code == 303
    said = office.get(issue).content.decode()
    assert ("6練総情第12号" in said, "letterhead-seal" in said) == (True, True)
    assert ('class="statement-mark">下書き' in said, "#id_" in said) == (True, False)


def test_a_draft_of_the_earlier_layout_gains_the_new_sections_when_it_is_edited(office, incident):
    old, new = SheetLayout.objects.filter(code=PROMPT)
    wording, new.wording = new.wording, old.wording
    new.save_as(SYSTEM, action="load_demo")
    statement = complete(drafted(incident, kind=PROMPT, law="act"))
    new.wording = wording
    new.save_as(SYSTEM, action="load_demo")
    with pytest.raises(DomainError, match="報告種別"):
        issued(statement)
    assert office.post(page("complete_statement", statement), boxes(office, statement)).status_code == 303
    assert list(texts(statement)) == [spec["key"] for spec in wording["sections"]]


def test_a_paper_dated_before_the_act_keeps_its_wording():
    incident = answered(known("R5.3.1", has_my_number=True), KNOWN, mynumber_4="yes")
    said = printed(drafted(incident, PROMPT, "mynumber", day=date(2023, 3, 31)))
    assert ("仮" in said, "報告種別" in said, "公印" in said) == (False, False, False)


def test_each_item_of_a_report_is_offered_for_copying(office):
    incident = case(summary="<b>誤送付</b>")
    said = office.get(page("copy_statement", drafted(incident, PROMPT, "act"))).content.decode()
    assert said.count("data-copy=") == 19
    assert "readonly>&lt;b&gt;誤送付&lt;/b&gt;</textarea>" in said
    assert office.get(page("copy_statement", drafted(incident))).status_code == 404


def test_a_notice_comes_as_a_word_file_by_its_organ(office, incident):
    response = office.get(page("export_statement", edited(drafted(incident, NOTICE))))
    document = docx.Document(BytesIO(response.content))
    assert document.core_properties.author == "札幌市教育委員会"
    assert_in_order(fold("".join(one.text for one in document.paragraphs)), "6練総情第12号", "記", "1概要")
