"""In all three registers, a cell or a reply never overwrites what its writer has not seen."""

from datetime import timedelta
from functools import partial

import pytest
from django.utils import timezone

from common.wareki import PartialDate
from file_register.interview.cells import cell_url, tab_of
from file_register.interview.steps import url_for
from file_register.services.corrections import correct_personal_file
from history.writing import SYSTEM
from organization.models import Role
from records.filings.links import question_url, sheet_url
from records.register.services.amending import correct_record
from records.states import Route
from registry import services as activities
from registry.corrections import correct_activity
from registry.procedure import filings
from tests.file_register import factories as files
from tests.organization.factories import person
from tests.records import factories as records
from tests.records.test_filings import CATEGORIES, contract, give_back
from tests.registry import factories as made
from tests.visiting import Visitor, words_of

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
SOON = timezone.localdate() + timedelta(days=30)
LATER = SOON + timedelta(days=30)


class Record:
    categories = CATEGORIES
    correct = staticmethod(partial(correct_record, evidence="届出の原本"))

    def __init__(self):
        self.version = contract()
        self.clerk = Visitor(person(Role.CLERK, self.version.proposal.department))
        self.items_url = question_url(self.version, cell="items")

    def change_from_soon(self, **values):
        change = records.change_of(self.version, continues_from=PartialDate.of(SOON), **values)
        return records.the_record(records.accepted_under_the_act(change, Route.NOTIFICATION))

    def returned_sheet_url(self):
        draft = records.the_record(
            records.change_of(self.version, continues_from=PartialDate.of(SOON), purpose="別の目的")
        )
        give_back(draft.proposal, {draft: ["purpose"]})
        return sheet_url(draft)


class Activity:
    categories = {"has_sensitive": "False", "has_my_number": "False"}
    correct = staticmethod(correct_activity)
    register = staticmethod(made.registered_activity)

    def __init__(self):
        department = records.section("収納課")
        self.version = self.register(department, items="氏名")
        self.clerk = Visitor(person(Role.CLERK, department))
        self.items_url = url_for("revise", self.version) + "?cell=items"

    def change_from_soon(self, **values):
        return activities.register_activity(made.submitted_change_of(self.version, **values), on=SOON, actor=SYSTEM)

    def draft(self):
        return made.change_of(self.version, purpose="別の目的")

    def returned_sheet_url(self):
        draft = filings.submit(self.draft(), actor=SYSTEM)
        comment = {f"comment-{tab_of(draft)}-purpose": "対象も記載してください。"}
        Visitor(person(Role.OFFICE)).client.post(url_for("return", draft), comment)
        return cell_url(draft, "purpose")


class File(Activity):
    correct = staticmethod(correct_personal_file)
    register = staticmethod(files.registered_file)

    def change_from_soon(self, **values):
        return files.changed_file(self.version, SOON, **values)

    def draft(self):
        return files.change_of(self.version, purpose="別の目的")


@pytest.fixture(params=[Record, Activity, File])
def entry(request):
    return request.param()


def save(entry, page, items):
    typed = {"items": items, "starts_on": str(LATER), "reason": "振込のため", **entry.categories}
    return entry.clerk.press(page, page.primary()[0], typed)


def compared(page):
    return [words_of(cell) for cell in page.root.xpath("//table[contains(@class, 'diff')]//tbody/tr[1]/td")]


def test_s1_a_change_cannot_undo_one_that_is_accepted_for_an_earlier_day(entry):
    coming = entry.change_from_soon(items="氏名、所得", purpose="新しい目的")
    refused = save(entry, entry.clerk.open(entry.items_url), "氏名、口座番号")
    assert (refused.status, compared(refused)) == (422, ["氏名、所得", "氏名、口座番号"])
    assert not coming.replaced_by.exists()
    save(entry, refused, "氏名、所得、口座番号")
    draft = coming.replaced_by.get()
    assert (draft.items, draft.purpose) == ("氏名、所得、口座番号", "新しい目的")


def test_s2_a_cell_that_was_opened_before_a_correction_shows_both_texts(entry):
    opened = entry.clerk.open(entry.items_url)
    why = {"reason": "記載漏れ", "actor": person(Role.OFFICE)}
    entry.correct(entry.version, values={"items": "氏名、所得"}, lock=entry.version.lock, **why)
    refused = save(entry, opened, "氏名、口座番号")
    assert (refused.status, compared(refused)) == (422, ["氏名、所得", "氏名、口座番号"])
    save(entry, refused, "氏名、所得、口座番号")
    assert entry.version.replaced_by.get().items == "氏名、所得、口座番号"


def test_a_reply_may_be_sent_twice_but_is_not_overwritten(entry):
    url = entry.returned_sheet_url()
    sheet = entry.clerk.open(url)
    (button,) = [button for button in sheet.buttons() if words_of(button) == "回答を保存"]
    assert "data-guard" in sheet.form_of(button).attrib
    pages = [entry.clerk.press(sheet, button, {"reply": reply}) for reply in ("規則どおり", "規則どおり", "別の回答")]
    assert [page.status for page in pages] == [200, 200, 422]
    assert "別の回答" in pages[-1].response.text
    assert "規則どおり" in entry.clerk.open(url).response.text
