"""Excelからの貼付け: copied cells fill the rows as in a spreadsheet; it can be undone, and nothing is saved yet."""

from django.urls import reverse
from playwright.sync_api import expect

from registry.records.filings.links import question_url
from registry.records.sheets.kinds import PROVISION
from tests.e2e.drafts import sheet_draft
from tests.e2e.filing import unfolded
from tests.e2e.rows import add_row

# As Excel copies them: a cell with a line break in quotes, a line end behind the last row. 「丙」 is no choice,
# 「経　由」 is one in spite of the unseen mark before it.
COPIED = (
    '\u200e経　由\tＮＴＴデータ\t"預金の\n""照会"""\r\n最終提供先\t各金融機関\tR4.6から\r\n'
    "丙\t見本銀行\t\r\n最終提供先\t見本信用金庫\t\tはみ出す\r\n"
)
EMPTY = ["", "", ""]
PASTED = [
    ["via", "ＮＴＴデータ", '預金の "照会"'],
    ["final", "各金融機関", "R4.6から"],
    ["", "見本銀行", ""],
    ["final", "見本信用金庫", ""],
]


def paste(page, text):
    """Through the clipboard of the machine, as text and as the table that Excel puts beside it."""
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    kinds = {"text/plain": text, "text/html": "<table><tr><td>セル</td></tr></table>"}
    page.evaluate(
        """kinds => navigator.clipboard.write([new ClipboardItem(Object.fromEntries(
            Object.entries(kinds).map(([type, words]) => [type, new Blob([words], { type })])))])""",
        kinds,
    )
    page.keyboard.press("Control+V")


def test_copied_cells_fill_the_rows_and_can_be_taken_back(ward):
    record = sheet_draft(PROVISION)
    page = ward.window("shuno-tanto")
    page.goto(question_url(record, field="onward_partners"))
    table = page.locator("[data-rows]", has=page.locator('[name="onward_partners.role"]'))
    rows, said = table.locator("[data-row]:visible"), table.get_by_role("status")

    def typed():
        return rows.evaluate_all("rows => rows.map(row => [...row.querySelectorAll('.in')].map(box => box.value))")

    unfolded(table.get_by_label("区別").first).focus()
    paste(page, COPIED)
    assert typed() == PASTED
    expect(table.get_by_role("group", name="4行目")).to_be_visible()
    for words in ("4行を貼り付けました", "3行目の「区別」に、「丙」は入力できません", "右の1列は"):
        expect(said).to_contain_text(words)
    record.refresh_from_db()
    assert record.onward_partners == []

    said.get_by_role("button", name="元に戻す").click()
    assert typed() == [EMPTY]
    table.get_by_label("名称").first.focus()
    paste(page, "一社\r\n二社\r\n")
    assert typed() == [["", "一社", ""], ["", "二社", ""]]
    page.keyboard.press("Control+Z")
    assert typed() == [EMPTY]


def test_a_text_takes_a_copied_cell_once_without_quotes(ward):
    record = sheet_draft(PROVISION, purpose="")
    page = ward.window("shuno-tanto")
    page.goto(question_url(record, field="purpose"))
    page.locator('[name="purpose"]').focus()
    paste(page, '"見守りの\nため"\r\n')
    expect(page.locator('[name="purpose"]')).to_have_value("見守りの\nため")


def test_an_incidents_counts_take_more_rows_than_the_page_came_with(ward):
    page = ward.window("shuno-tanto")
    page.goto(reverse("report_incident"))
    unfolded(page.locator("[name=count_1_kind]")).focus()
    paste(page, "".join(f"ほかの単位\t通知書\t{number}\t通\r\n" for number in range(1, 9)))
    expect(page.locator(".count-row:visible")).to_have_count(8)
    expect(page.locator("[name=count_8_value]")).to_have_value("8")
    add_row(page, "内訳・単位")
    expect(page.locator("[name=count_9_kind]")).to_be_focused()
