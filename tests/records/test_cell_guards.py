"""In all three registers, a cell or a reply never overwrites what its writer has not seen."""

from datetime import timedelta

import pytest

from nerima_core.organization.models import Role
from tests.organization.factories import person
from tests.records.registers import REGISTERS, SOON
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
LATER = SOON + timedelta(days=30)


@pytest.fixture(params=REGISTERS)
def entry(request):
    return request.param()


def save(entry, page, items):
    typed = {"items": items, "starts_on": str(LATER), "reason": "振込のため", **entry.categories}
    return entry.clerk.press(page, page.primary()[0], typed)


def compared(page):
    return [words_of(cell) for cell in page.root.xpath("//table[contains(@class, 'diff')]//tbody/tr[1]/td")]


def test_a_change_cannot_undo_one_that_is_accepted_for_an_earlier_day(entry):
    coming = entry.change_from_soon(items="氏名、所得", purpose="新しい目的")
    refused = save(entry, entry.clerk.open(entry.items_url), "氏名、口座番号")
    assert (refused.status, compared(refused)) == (422, ["氏名、所得", "氏名、口座番号"])
    assert not coming.replaced_by.exists()
    save(entry, refused, "氏名、所得、口座番号")
    draft = coming.replaced_by.get()
    assert (draft.items, draft.purpose) == ("氏名、所得、口座番号", "新しい目的")


def test_a_cell_that_was_opened_before_a_correction_shows_both_texts(entry):
    opened = entry.clerk.open(entry.items_url)
    why = {"reason": "記載漏れ", "actor": person(Role.OFFICE)}
    entry.correct(entry.version, values={"items": "氏名、所得"}, lock=entry.version.lock, **why)
    refused = save(entry, opened, "氏名、口座番号")
    assert (refused.status, compared(refused)) == (422, ["氏名、所得", "氏名、口座番号"])
    save(entry, refused, "氏名、所得、口座番号")
    assert entry.version.replaced_by.get().items == "氏名、所得、口座番号"


def test_a_reply_may_be_sent_twice_but_is_not_overwritten(entry):
    entry.hand_in()
    assert entry.return_with(Visitor(person(Role.OFFICE)), "対象も記載してください。").status == 200
    url = entry.url("check")
    sheet = entry.clerk.open(url)
    (button,) = [button for button in sheet.buttons() if words_of(button) == "回答を保存"]
    assert "data-guard" in sheet.form_of(button).attrib
    pages = [entry.clerk.press(sheet, button, {"reply": reply}) for reply in ("規則どおり", "規則どおり", "別の回答")]
    assert [page.status for page in pages] == [200, 200, 422]
    assert "別の回答" in pages[-1].response.text
    assert "規則どおり" in entry.clerk.open(url).response.text
