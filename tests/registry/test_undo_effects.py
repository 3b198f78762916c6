"""What correcting or undoing a business's steps does to its number, its reorganisations, and the rows of other apps."""

from datetime import date, timedelta

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from registry.activities import corrections, services
from registry.activities.collecting import FormEntry
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_day, undo_abolition, undo_registration
from registry.filing.procedure.undo_effects import UndoBlocked
from registry.records.planning.services import linking
from registry.records.register.services.record_ends import end_activity_records
from registry.records.sheets.kinds import LINKAGE
from registry.records.states import Route, Status
from tests.assessments.factories import work
from tests.audits.sheet_history.pages import history_of
from tests.file_register.factories import file_draft
from tests.organization.factories import person
from tests.records import factories as records
from tests.registry.factories import STARTS, VALUES, registered_activity, submitted_change_of
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
WHY = {"reason": "入力の誤りのため", "actor": SYSTEM}
NUMBER, ENDED = "9004-06", date(2025, 4, 1)
SOON, MOVE = (timezone.localdate() + timedelta(days=days) for days in (30, 120))


@pytest.fixture
def business(department):
    return registered_activity(department, number_as_printed=NUMBER)


def course(version):
    rows = version.activity.versions.exclude(valid_from=None).order_by("valid_from")
    return [(row.name, row.department.name, row.valid_from, row.valid_to) for row in rows]


def split(business, on=MOVE):
    after = [NewDepartment(name, business.department.parent) for name in ("第一課", "第二課")]
    choices = {f"registry.ActivityVersion.department:{business.activity_id}": 1}
    reorganize([business.department], after, on=on, choices=choices, **WHY)


def register(version, on):
    return services.register_activity(version, on=on, actor=SYSTEM)


def test_the_number_outlasts_every_undo_and_correction(business):
    undo_abolition(services.abolish_activity(business, on=ENDED, **WHY), **WHY)
    business = register(undo_registration(business, **WHY), ENDED)
    assert business.activity.number == NUMBER
    told = [line.split()[1] for line in history_of(business, person(Role.AUDITOR)).steps]
    assert told[:5] == ["登録", "業務の登録の取消し", "業務の廃止の取消し", "業務の廃止", "登録"]
    with refused(ValidationError, "番号は変更できません"):
        corrections.correct_activity(business, values={"number_as_printed": "9004-07"}, lock=business.lock, **WHY)


def test_a_correction_gives_a_missing_number_unless_it_is_taken(business, department):
    other = registered_activity(department)
    with refused(services.NumberTaken):
        corrections.correct_activity(other, values={"number_as_printed": NUMBER}, lock=other.lock, **WHY)
    other = corrections.correct_activity(other, values={"number_as_printed": "9004-07"}, lock=other.lock, **WHY)
    assert other.activity.number == "9004-07"


def test_each_undo_brings_back_the_reorganisation_that_its_step_had_touched(business):
    split(business)
    before = course(business)
    for on in (SOON, MOVE):
        with rolled_back(on):
            undo_abolition(services.abolish_activity(business, on=on, **WHY), **WHY)
            assert course(business) == before
            undo_registration(register(submitted_change_of(business, name="誤り"), on), **WHY)
            assert course(business) == before
    register(undo_registration(business, **WHY), STARTS)
    assert course(business) == before


def test_a_change_that_began_with_a_reorganisation_is_split_at_it_when_its_day_is_corrected(business):
    split(business)
    change = register(submitted_change_of(business, name="新"), MOVE)
    correct_day(change, on=SOON, **WHY)
    old = business.department.name
    assert course(business) == [
        (business.name, old, STARTS, SOON),
        ("新", old, SOON, MOVE),
        ("新", "第二課", MOVE, None),
    ]


def test_collecting_forms_are_corrected_on_both_sides_of_a_reorganisation(business, sign_in):
    split(business)
    moved = business.replaced_by.get()
    corrections.correct_collecting_forms(moved, entries=[FormEntry("申清書")], lock=moved.lock, **WHY)
    business.refresh_from_db()
    sent = {
        "lock": business.lock,
        "reason": "誤字",
        "form-TOTAL_FORMS": 1,
        "form-INITIAL_FORMS": 0,
        "form-0-name": "申請書",
    }
    url = reverse("correct_collecting_forms", args=[business.pk])
    office = sign_in(person(Role.OFFICE))
    assert (office.get(url).status_code, office.post(url, sent).status_code) == (200, 303)
    assert [[form.name for form in one.forms_in_use] for one in (business, moved)] == [["申請書"]] * 2


def test_sheets_that_waited_for_the_registration_wait_again(department):
    proposal = records.draft(department=department, activity_name=VALUES["name"])
    draft = linking.start_registration(
        proposal, department=department, values=VALUES | {"number_as_printed": NUMBER},
        actor=person(Role.CLERK, department),
    )  # fmt: skip
    records.carry_on(proposal, Status.ACCEPTED)
    version, office = transitions.submit(draft, actor=SYSTEM), person(Role.OFFICE)
    for _ in range(2):
        services.register_activity(version, on=STARTS, actor=office)
        assert records.the_record(proposal).activity_number == NUMBER
        undo_registration(version, **WHY)
        sheet = records.the_record(proposal)
        assert (sheet.activity, sheet.activity_number) == (None, "")


def test_a_first_registration_is_not_undone_under_what_names_the_business(business, department):
    for words, build in [
        ("収納課の案件", lambda: records.decided(department=department, activity_number=NUMBER)),
        ("不登校実態調査ファイル", lambda: file_draft(department, [business.activity])),
        ("予防接種に関する事務", lambda: work(department, activity=business.activity)),
    ]:
        with rolled_back(words):
            build()
            with refused(UndoBlocked, words):
                undo_registration(business, **WHY)


@pytest.fixture
def ending(business, department):
    """A record in force, and the draft of its 終了 from the page of the abolition."""
    record = records.the_record(records.decided(LINKAGE, department=department, activity_number=NUMBER))
    proposal = end_activity_records(
        business, records=[record], title="終了の案件", ends_on=ENDED - timedelta(days=1), reason="廃止のため",
        actor=person(Role.OFFICE),
    )  # fmt: skip
    return record, proposal


def test_records_that_were_ended_in_bulk_go_on_after_the_abolition_is_undone(business, ending):
    record, proposal = ending
    for route in (None, Route.NOTIFICATION, Route.REPORT):
        with rolled_back(route):
            if route:
                records.accepted_under_the_act(proposal, route)
                assert type(record).objects.get(pk=record.pk).valid_to == ENDED
            services.abolish_activity(business, on=ENDED, **WHY)
            undo_abolition(business, **WHY)
            assert type(record).objects.get(pk=record.pk).valid_to is None
            end = records.the_record(proposal)
            assert (end.status, end.proposal.status) == (Status.WITHDRAWN, Status.WITHDRAWN)


def test_an_end_that_is_before_the_council_holds_the_undo_back_unless_it_shall_stay(business, ending):
    record, proposal = ending
    records.carry_on(records.accepted_under_the_act(proposal), Status.SCHEDULED)
    services.abolish_activity(business, on=ENDED, **WHY)
    with refused(UndoBlocked, "審議会に付議されています"):
        undo_abolition(business, **WHY)
    assert undo_abolition(business, alone=True, **WHY).valid_to is None
    record.refresh_from_db()
    assert record.valid_to == ENDED
