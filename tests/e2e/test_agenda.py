"""The secretariat puts two accepted files on the agenda and brings them into order, with the keyboard alone."""

from datetime import date

import pytest
from playwright.sync_api import expect

from councils.agenda import agenda
from nerima_core.history.write_context import SYSTEM
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from tests.e2e.councils import a_meeting
from tests.records.factories import accepted

pytestmark = pytest.mark.sweep


def press(page, role, words):
    """Press the link or button with the keyboard; hidden words, which name the item, count as its own."""
    page.get_by_role(role).filter(has_text=words).focus()
    page.keyboard.press("Enter")


def titles(meeting):
    return [line.item.title for part in agenda.read(meeting) for line in part.lines]


def test_a_meeting_is_built_from_two_accepted_files_with_the_keyboard(ward):
    first, second = accepted(LINKAGE), accepted(OUTSOURCING)
    for proposal, title in ((first, "先に出た案件"), (second, "後に出た案件")):
        proposal.title = title
        proposal.save_as(SYSTEM, action="edit_proposal")
    meeting = a_meeting(date(2022, 12, 1))  # since April 2023 files are no 諮問
    page = ward.window("shingikai")
    page.goto("/council/meetings/")
    press(page, "link", str(meeting))
    expect(page.get_by_text("議題はありません")).to_be_visible()
    for proposal in (first, second):
        press(page, "button", f"次第に追加：{proposal.title}")
        expect(page.get_by_text(f"「{proposal.title}」を次第に追加しました。")).to_be_visible()
    ward.settle()
    row = page.get_by_role("row", name="後に出た案件")
    number = second.agenda_items.get().consultation
    row.locator("summary", has_text="操作").press("Enter")
    row.get_by_role("button", name="上へ移動").press("Enter")
    expect(page.get_by_text("次第を並べ替えました")).to_be_visible()
    expect(row).to_contain_text(str(number))
    ward.settle()
    assert titles(meeting) == ["後に出た案件", "先に出た案件"]
