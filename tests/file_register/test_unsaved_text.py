"""Text that was left in the former editors of all fields is shown to its owner on the sheet."""

import json
from datetime import timedelta

import pytest
from django.utils import timezone

from nerima_core.organization.models import Role
from nerima_core.signin import buffering
from nerima_core.signin.models import FormBuffer
from registry.activity_filing.questions import url_for
from tests.file_register.factories import file_draft
from tests.organization.factories import person
from tests.registry.factories import activity_draft
from tests.visiting import Visitor, words_of

pytestmark = pytest.mark.usefixtures("layouts")
TYPED = "保存していない<b>目的</b>"


def leave_text(user, register, draft, *, opening="1", days_ago=0):
    fields = [
        {"key": "name=#1", "label": "名称", "value": draft.name},
        {"key": "purpose=#1", "label": "目的", "value": TYPED},
        {"key": "has_sensitive=True#1", "label": "あり", "value": False},
    ]
    at = timezone.now() - timedelta(days=days_ago)
    buffering.keep(user, f"/{register}/versions/{draft.pk}/edit/#0", opening, json.dumps({"fields": fields}), at=at)


def unsaved(page):
    return [words_of(element) for element in page.root.xpath("//*[@id='unsaved']//*[self::dt or self::dd]")]


@pytest.mark.parametrize(("register", "make"), [("activities", activity_draft), ("personal-files", file_draft)])
def test_only_its_owner_sees_and_discards_it(department, register, make):
    draft = make(department)
    user = person(Role.CLERK, department)
    leave_text(user, register, draft)
    colleague = Visitor(person(Role.CLERK, department))
    assert unsaved(colleague.open(url_for("submit", draft))) == []
    colleague.client.post(url_for("discard_buffer_of", draft))

    owner = Visitor(user)
    page = owner.open(url_for("submit", draft))
    assert unsaved(page) == ["目的", TYPED]
    (button,) = page.root.xpath("//*[@id='unsaved']//button")
    page = owner.press(page, button)
    assert (page.status, unsaved(page), FormBuffer.objects.exists()) == (200, [], False)
    draft.refresh_from_db()
    assert draft.purpose != TYPED


def test_the_sheet_of_an_activity_shows_that_of_its_file_for_seven_days(department):
    activity = activity_draft(department)
    file = file_draft(department, activities=[activity.activity], name="名簿")
    user = person(Role.CLERK, department)
    leave_text(user, "activities", activity, opening="1", days_ago=8)
    leave_text(user, "personal-files", file, opening="2", days_ago=6)
    assert unsaved(Visitor(user).open(url_for("submit", activity))) == ["個人情報ファイル「名簿」：目的", TYPED]


def test_an_owner_who_has_left_the_department_is_not_shown_it(department):
    draft = activity_draft(department)
    user = person(Role.CLERK)
    leave_text(user, "activities", draft)
    page = Visitor(user).open(url_for("submit", draft))
    assert (page.status, unsaved(page)) == (404, [])
