"""All that a file's change holds takes effect on its day, the count too."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activity_filing.services import answer_cell, change_cell
from registry.file_register import duties
from registry.file_register.duties import DutyKind
from registry.file_register.services.counting import count_personal_file
from registry.filing.plan_changes.services import accept_plan_change
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import undo_registration
from registry.filing.timeline import Plan
from tests.file_register.factories import registered_file
from tests.file_register.test_interview import change, send
from tests.organization.factories import person
from tests.records.test_import_records import bring, exported, outcomes
from tests.registry.answers import request_plan_change
from tests.registry.factories import registered_activity

pytestmark = pytest.mark.usefixtures("layouts")
DAY = timedelta(days=1)


@pytest.fixture
def today():
    return timezone.localdate()


@pytest.fixture
def file(department, today):
    activity = registered_activity(department, persons="600人")
    version = registered_file(department, activities=[activity.activity])
    count_personal_file(version.file, counted_on=today - 30 * DAY, text="600人", actor=SYSTEM)
    return version


def standing(file, day):
    """Return the count and the duty on that day."""
    row = duties.with_facts(file.file.versions.as_of(day), day).get()
    duty = duties.judged(row, day=day)[1]
    return row.count_text, duty and duty.kind


def drafted(version, day, **values):
    arguments = {"lock": version.lock, "followers": [], "reason": "対象の拡大"}
    return change_cell(
        version, values=values, starts_on=day, actor=person(Role.CLERK, version.department), **arguments
    )[0]


def registered(draft):
    transitions.submit(draft, actor=SYSTEM)
    return transitions.register(draft, on=draft.starts_on, actor=person(Role.OFFICE), publish=True)


@pytest.mark.both_engines
@pytest.mark.parametrize("way", ["with its activity", "alone", "after an item"])
def test_a_count_for_a_later_day_is_neither_owed_nor_published_before(file, department, sign_in, today, way):
    day = today + 29 * DAY
    if way == "after an item":
        draft = drafted(file, day, items="氏名、口座番号")
        answer_cell(draft, values={"persons": "2,400人"}, followers=[], actor=person(Role.CLERK, department))
    else:
        clerk = sign_in(person(Role.CLERK, department))
        alone = {"followers": []} if way == "alone" else {}
        page = change(clerk, file, "persons")
        draft = send(clerk, page, persons="2,400人", starts_on=str(day), reason="拡大", **alone).context["parts"][-1]
    assert standing(file, day) == ("600人", None)
    transitions.submit(draft, actor=SYSTEM)
    transitions.send_back(draft, reason="確認してください。", actor=person(Role.OFFICE))
    registered(draft)
    assert not file.file.public_entries.exists()
    assert standing(file, today) == standing(file, day - DAY) == ("600人", None)
    assert standing(file, day) == ("2,400人", DutyKind.PUBLISH)
    page = sign_in(person(Role.OFFICE)).get(reverse("view_personalfile", args=[file.file_id]))
    assert "変更の予定" in page.text
    assert "要訂正" not in page.text


def test_a_count_moves_and_lapses_with_its_change(file, today):
    day, later = today + 10 * DAY, today + 20 * DAY
    office = person(Role.OFFICE)
    version = registered(drafted(file, day, persons="2,400人"))
    accept_plan_change(request_plan_change(Plan(version, day), on=later, reason="延期", actor=office), actor=office)
    assert [standing(file, on)[0] for on in (day, later)] == ["600人", "2,400人"]
    undo_registration(version, reason="誤りのため", actor=office)
    assert standing(file, later) == ("600人", None)


@pytest.mark.parametrize("days", [5, 10], ids=["an earlier change", "a change of the same day"])
def test_a_coming_count_outlasts_another_change(file, today, days):
    day = today + 10 * DAY
    registered(drafted(file, day, persons="2,400人"))
    base = file.file.versions.as_of(today + days * DAY).get()
    registered(drafted(base, today + days * DAY, purpose="別の目的"))
    assert [standing(file, on)[0] for on in (day - DAY, day)] == ["600人", "2,400人"]


@pytest.mark.parametrize("days", [0, 10])
def test_an_export_with_the_count_of_a_change_comes_in_as_the_same(file, today, days):
    registered(drafted(file, today + days * DAY, persons="2,400人", purpose="別の目的"))
    header, *rows = exported("files")
    assert ("2,400人" in str(rows)) == (days == 0)
    assert outcomes(bring("files", header, *rows)) == ["same"] * len(rows) != []


def test_a_count_alone_keeps_its_past_day(file, today):
    drafted(file, today - 3 * DAY, persons="700人")
    assert [standing(file, today - days * DAY)[0] for days in (4, 3)] == ["600人", "700人"]


def test_registering_a_later_change_publishes_nothing_today(file, today):
    count_personal_file(file.file, counted_on=today, text="5,000人", actor=SYSTEM)
    registered(drafted(file, today + DAY, purpose="別の目的"))
    assert not file.file.public_entries.exists()


def test_the_source_of_a_collection_is_not_printed_under_another_box(department, sign_in):
    activity = registered_activity(department, collected_from=["others"], collection_note="東京都")
    clerk = sign_in(person(Role.CLERK, department))
    asked = send(clerk, change(clerk, activity, "collected_from"), collected_from=["person"], reason="見直し")
    assert "これまでの内容：東京都" in asked.text
    assert send(clerk, asked).context["lead"].collection_note == ""


def test_what_explains_a_withholding_goes_with_it(department, sign_in):
    withheld = {"withheld_parts": ["items"], "published_items": "氏名", "withholding_reason": "支障があるため"}
    clerk = sign_in(person(Role.CLERK, department))
    page = change(clerk, registered_file(department, **withheld), "withholding")
    draft = send(clerk, page, withheld_parts=[], reason="見直し").context["lead"]
    assert (draft.published_items, draft.withholding_reason) == ("", "")
