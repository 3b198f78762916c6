"""Pasted and imported texts are stored as they look, and a save that changes nothing writes no history."""

import uuid
from functools import partial

import pytest
from django.urls import reverse

from incidents.models import Incident, Part
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.models import Partner
from tests.incidents.factories import reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory
from tests.pasted import FOLDER, PASTED, as_opened
from tests.wards import shared
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
_case, incident = shared(reported)
_office, office = shared(partial(signed_in, Role.OFFICE))


def edit(office, incident, **typed):
    url = reverse("edit_incident", args=[incident.pk])
    answer = office.post(url, as_opened(office, url) | typed)
    incident.refresh_from_db()
    return answer


def add_partner(office, name):
    return office.post(reverse("create_partner"), {"name": name, "lock": 0}).status_code


def test_names_that_look_alike_are_one_partner(office):
    assert [add_partner(office, name) for name in reversed(PASTED["partner_names"])] == [303, 422, 422]
    assert Partner.objects.get().name == "株式会社見本データ"


def test_a_name_that_was_stored_with_an_invisible_character_is_the_same_name(office):
    Partner(name=PASTED["partner_names"][1], token=uuid.uuid4()).save_as(SYSTEM, action="create_partner")
    assert add_partner(office, PASTED["partner_names"][0]) == 422


def test_a_required_text_that_shows_nothing_is_asked_for(office, incident):
    answer = edit(office, incident, summary=PASTED["incident_summary_blank"])
    assert answer.context["form"].errors == {"summary": ["内容を入力してください。"]}


def test_a_soft_break_is_a_line_break_and_in_a_field_of_one_line_a_blank(office, incident):
    edit(office, incident, summary=PASTED["incident_summary_soft_break"], title=PASTED["activity_purpose"])
    assert (incident.summary, incident.title) == ("一行目\n二行目", "申請の受付 と審査")


def test_a_line_break_counts_once(office, incident):
    text = (FOLDER / "ten-thousand-characters.txt").read_text(encoding="utf-8")
    assert edit(office, incident, summary=text.replace("\n", "\r\n")).status_code == 303
    assert len(incident.summary) == 10_000
    assert "10001文字" in edit(office, incident, summary=f"あ{text}").text


def test_the_example_of_two_departments_is_two_departments(office, incident):
    help_text = office.get(reverse("edit_incident", args=[incident.pk])).context["form"]["departments"].help_text
    edit(office, incident, departments=help_text.partition("例：")[2].partition("。")[0])
    assert [(one.name, one.part) for one in incident.departments.filter(is_removed=False)] == [
        ("福祉部高齢社会対策課", Part.SUPERVISES),
        ("健康推進課", Part.ENTRUSTED),
    ]


def test_a_save_that_changes_nothing_writes_nothing(office, incident):
    incident.store_as(SYSTEM, action="edit_incident", summary="一行目\r\n二\u200b行目\u2028三行目")
    with nothing_written():
        answer = edit(office, incident)
    assert "変更はありません。" in office.get(answer["Location"]).text


def test_a_text_that_is_left_alone_is_not_rewritten(office, incident):
    incident.store_as(SYSTEM, action="edit_incident", summary=(stored := "一行目\r\n二\u200b行目"))
    edit(office, incident, title="見本の件名")
    assert (incident.title, incident.summary) == ("見本の件名", stored)


def test_a_change_of_a_figure_alone_is_a_change_of_the_incident(office, incident):
    lock, entries = incident.lock, incident.history.count()
    edit(office, incident, persons="77")
    assert (incident.lock, incident.history.count()) == (lock + 1, entries + 1)


QUALIFIED = [
    "about 2名",
    "Approx 2件",
    "up to 5名",
    "少なくとも3件",
    "児童推定3名",
    "たぶん2名",
    "＞10名",
    "≒20件",
]


def test_an_import_asks_about_words_before_a_count(run):
    DepartmentFactory(name="見本課")
    given, before = (FOLDER / "incidents-word-before-count.csv").read_text(encoding="utf-8"), Incident.objects.count()
    given = given.replace("収納課", "見本課")  # the shared rows have several of that name
    for text in ("about 2", "およそで2", "総勢２", *QUALIFIED):
        answer, code = run(given.replace("about 2", text))
        asked = [one["column"] for one in answer["questions"] if "数の前に語句" in one["message"]]
        assert (asked, code, Incident.objects.count()) == (["人数"], 1, before), text
    for text in ("2", "約2", "延べ 2", "計2名", "児童2名"):
        assert run(given.replace("about 2", text), "--dry-run")[0]["questions"] == [], text
