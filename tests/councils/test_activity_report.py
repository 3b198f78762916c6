"""The 業務 that were registered, changed or abolished are reported once to a body that wants them."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.agenda import matters
from councils.agenda.services.agenda import refresh_agenda, remove_agenda_item
from councils.agenda.services.carry_overs import add_carried_items
from councils.agenda.services.matters import bring_matter
from councils.agenda.services.register_changes import report_register_changes
from councils.meetings.services.outcomes import record_outcome
from councils.models import MeetingStatus, Result
from councils.papers.packet import print_packet
from councils.papers.packet_digest import contents_digest
from councils.papers.services import distribute, require_distributable
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.activities.models import ActivityVersion
from registry.records.register_changes.events import changes_for
from registry.records.register_changes.periods import Period
from tests.councils.factories import meeting_of
from tests.councils.sittings import adjourned, sitting
from tests.organization.factories import DepartmentFactory, person
from tests.printing.papers import pages_of
from tests.registry.factories import (
    abolished_activity,
    activity_draft,
    registered_activity,
    written_activity,
    written_version,
)
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db


def meeting_with_events():
    seed_layouts(SYSTEM)
    meeting = sitting(held_on=date(2024, 1, 26))
    meeting.body.store_as(SYSTEM, action="edit_reference", hears_activities_from=date(2023, 10, 1))
    department = DepartmentFactory(name="収納課")
    registered_activity(department, on=date(2023, 11, 1), name="防犯カメラの業務")
    abolished_activity(department, on=date(2023, 12, 1), name="給付金の業務")
    activity_draft(department, name="下書きの業務")
    written_activity(department, date(2023, 11, 1), is_migrated=True)
    old = written_activity(department, date(2020, 4, 1))
    moved = written_version(old.activity, department, date(2023, 10, 2), replaces=old, moved=True)
    written_version(old.activity, department, date(2024, 1, 4), replaces=moved)
    return meeting


_rows, meeting = shared(meeting_with_events)


def offered(meeting):
    return matters.pending_matters_for(meeting, timezone.localdate())


def packet_text(meeting):
    return "".join("".join(pages_of(print_packet(meeting, timezone.localdate(), False))).split())


def test_each_event_is_in_the_packet_once_and_only_a_later_entry_comes_back(meeting, client):
    (matter,) = offered(meeting)
    assert not matter.is_task(date.min)
    client.force_login(person(Role.SECRETARIAT))
    for _ in range(2):
        assert client.post(reverse("bring_matter"), {"matter": matter.key, "meeting": meeting.pk}).status_code == 303
    assert offered(meeting) == []
    text = packet_text(meeting)
    for words in ("登録（1件）", "防犯カメラの業務収納課令和5年11月1日", "変更（1件）", "令和6年1月4日", "廃止（1件）"):
        assert text.count(words) == 1
    assert "給付金の業務収納課令和5年12月1日" in text
    assert "移管と組織改正は、変更に含みません" in text
    record_outcome(meeting.items.get(), result=Result.REPORTED, actor=SYSTEM)
    adjourned(meeting)
    assert offered(meeting) == []

    late = registered_activity(on=date(2023, 12, 15), name="遅れて登録した業務")
    (matter,) = offered(meeting)
    assert [event.version for event in matter.events] == [late]
    assert packet_text(meeting) == text


def test_a_report_that_was_not_heard_is_offered_again(meeting):
    (matter,) = offered(meeting)
    item = bring_matter(meeting, matter=matter, actor=SYSTEM)
    with rolled_back("put off"):
        record_outcome(item, result=Result.CONTINUED, actor=SYSTEM)
        assert [one.keys for one in offered(meeting)] == [matter.keys]
    item.refresh_from_db()
    remove_agenda_item(item, reason="延期のため", actor=SYSTEM)
    assert [one.keys for one in offered(meeting)] == [matter.keys]


def test_the_list_follows_the_facts_until_the_packet_is_settled(meeting):
    meeting.store_as(SYSTEM, action="undo_opening", reason="試験のため", status=MeetingStatus.PREPARING)
    (matter,) = offered(meeting)
    bring_matter(meeting, matter=matter, actor=SYSTEM)
    require_distributable(meeting)
    undone = ActivityVersion.objects.get(name="給付金の業務")
    undone.store_as(SYSTEM, action="load_demo", valid_to=None, abolished_on=None, abolition_reason="")
    registered_activity(on=date(2024, 1, 10), name="後から登録した業務")
    with pytest.raises(DomainError, match="対象の業務"):
        require_distributable(meeting)
    refresh_agenda(meeting, actor=SYSTEM)
    text = packet_text(meeting)
    assert "後から登録した業務" in text
    assert "給付金の業務" not in text
    distribute(
        meeting,
        print_packet(meeting, timezone.localdate(), False),
        source_digest=contents_digest(meeting),
        actor=SYSTEM,
    )
    registered_activity(on=date(2024, 1, 11), name="確定後の業務")
    require_distributable(meeting)


def test_a_body_that_does_not_want_it_is_not_offered_it(meeting):
    (matter,) = offered(meeting)
    other = sitting(members=0, held_on=date(2024, 1, 26))
    assert offered(other) == []
    with refused(DomainError, match="の会議に追加してください"):
        bring_matter(other, matter=matter, actor=SYSTEM)


def list_changes_of_2023(meeting):
    officer = person(Role.OFFICE)
    changes = changes_for(officer, Period(date(2023, 10, 1), date(2023, 12, 31)))
    return report_register_changes(meeting=meeting, title="台帳の異動", changes=changes, conditions=[], actor=officer)


def unreported(meeting):
    return [event.kind for matter in offered(meeting) for event in matter.events]


def test_what_was_heard_in_a_list_of_register_changes_is_reported(meeting):
    item = list_changes_of_2023(meeting)
    assert unreported(meeting) == ["new", "abolished", "changed"]
    record_outcome(item, result=Result.REPORTED, actor=SYSTEM)
    assert unreported(meeting) == ["changed"]


def test_a_deferred_list_of_register_changes_counts_once_it_is_heard(meeting):
    item = list_changes_of_2023(meeting)
    record_outcome(item, result=Result.CONTINUED, actor=SYSTEM)
    adjourned(meeting)
    assert unreported(meeting) == ["new", "abolished", "changed"]
    (carried,) = add_carried_items(meeting_of(meeting.term, held_on=date(2024, 3, 1)), actor=SYSTEM)
    assert len(carried.matter_keys) == 2


def test_a_finalized_packet_is_outdated_if_another_meeting_has_since_heard_its_activities(meeting):
    later = meeting_of(meeting.term, held_on=date(2024, 3, 1))
    (matter,) = offered(later)
    item = bring_matter(later, matter=matter, actor=SYSTEM)
    packet = print_packet(later, timezone.localdate(), False)
    distribute(later, packet, source_digest=contents_digest(later), actor=SYSTEM)
    record_outcome(list_changes_of_2023(meeting), result=Result.REPORTED, actor=SYSTEM)
    with pytest.raises(DomainError, match="対象の業務"):
        require_distributable(later)
    refresh_agenda(later, actor=SYSTEM)
    assert "防犯カメラの業務" not in item.papers.get().text
