"""A paper or a page states no contact, place or answer that nobody gave."""

from copy import deepcopy

import pytest
from django.template.loader import render_to_string

from incidents.models import Incident, StatementKind
from incidents.public_explanation.facts import source_of
from incidents.public_explanation.text_suggestions import suggested_texts
from nerima_core.common import municipality
from nerima_core.history.fact_snapshots import ChangedFact
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.services import name_ward
from nerima_core.printing import layouts
from nerima_core.printing.models import SheetLayout
from tests.incidents.factories import confirmed, known
from tests.incidents.test_case_page import TODAY
from tests.incidents.test_statements import drafted, texts
from tests.organization.factories import DepartmentFactory, OrganFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def units():
    name_ward("練馬区", actor=SYSTEM)
    board = OrganFactory(name="教育委員会")
    return {
        "school": DepartmentFactory(name="見本小学校", parent=board),
        "board": DepartmentFactory(name="学務課", parent=board),
        "mayor": DepartmentFactory(name="総務課", parent=OrganFactory(name="区長")),
    }


def incident_of(reporter, *holders):
    incident = known(department=reporter)
    for share in incident.departments.all():
        share.store_as(SYSTEM, action="edit_incident", is_removed=True)
    for holder in holders:
        share = incident.departments.model(incident=incident, department=holder, name=holder.name)
        share.save_as(SYSTEM, action="edit_incident")
    return Incident.objects.get(pk=incident.pk)


def offered_contact(incident):
    return suggested_texts(source_of(incident), TODAY)["contact"].splitlines()[0]


@pytest.mark.parametrize(
    ("reporter", "holders", "contact"),
    [
        ("school", ["school", "board"], "練馬区教育委員会　学務課"),
        ("mayor", ["board"], "練馬区教育委員会　学務課"),
        ("board", ["mayor"], "練馬区　総務課"),
        ("mayor", ["school"], "練馬区　総務課"),
        ("school", ["school"], "練馬区　情報公開課"),
    ],
)
def test_a_contact_takes_its_organ_and_its_unit_from_one_department(units, reporter, holders, contact):
    assert offered_contact(incident_of(units[reporter], *(units[key] for key in holders))) == contact


def test_a_stored_contact_that_put_the_office_under_another_organ_is_not_offered_again(units):
    confirmed(incident_of(units["school"], units["board"]), contact="練馬区教育委員会　情報公開課\n電話　03-0000-0000")
    assert offered_contact(incident_of(units["school"], units["board"])) == "練馬区教育委員会　学務課"


def test_a_contact_that_was_entered_for_one_school_is_offered_for_the_next_and_for_their_section(units):
    contact = "練馬区教育委員会　学務課\n電話　03-0000-0000"
    confirmed(incident_of(units["school"], units["board"]), contact=contact)
    other_school = DepartmentFactory(name="見本中学校", parent=units["board"].parent)
    for reporter in (other_school, units["board"]):
        assert suggested_texts(source_of(incident_of(reporter, units["board"])), TODAY)["contact"] == contact
    assert "03-0000-0000" not in suggested_texts(source_of(incident_of(units["mayor"])), TODAY)["contact"]


def test_an_empty_fact_reads_as_not_entered_and_differs_from_the_answer_none():
    changes = [ChangedFact("二次被害", "", "なし"), ChangedFact("原因", "確認不足", "")]
    page = render_to_string("web/_changed_facts.html", {"changes": changes})
    assert [words in page for words in ("作成時：（未入力）", "現在：なし", "現在：（未入力）")] == [True] * 3


@pytest.mark.parametrize("own_place", ["", "見本会館"])
def test_after_an_upgrade_a_release_has_only_a_place_that_the_ward_entered(units, monkeypatch, own_place):
    def place_in(wording):
        return next(section for section in wording["sections"] if section["key"] == "where")

    earlier = deepcopy([seed for seed in layouts.read_seeds() if seed["code"] == "press-release"])
    earlier[0]["seed_digest"] = "earlier"
    place_in(earlier[0]["wording"])["text"] = "練馬区役所（豊玉北6-12-1）"
    with monkeypatch.context() as patch:
        patch.setattr(layouts, "read_seeds", lambda: earlier)
        layouts.seed_layouts(SYSTEM, municipality.current())
    if own_place:
        layout = SheetLayout.objects.get(code="press-release")
        place_in(layout.wording)["text"] = own_place
        layout.save_as(SYSTEM, action="edit_reference")

    layouts.seed_layouts(SYSTEM)

    release = drafted(incident_of(units["mayor"], units["mayor"]), StatementKind.PRESS_RELEASE, day=TODAY)
    assert texts(release)["where"] == own_place
