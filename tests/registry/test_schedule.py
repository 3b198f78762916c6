"""What the top of an entry's page announces."""

from datetime import date

from registry.activities.models import ActivityVersion
from registry.filing.scheduled_notes import scheduled_changes


def test_a_coming_change_is_announced_on_the_version_in_force_and_not_on_one_that_has_ended():
    february, march, april = (date(2027, month, 1) for month in (2, 3, 4))
    ended = ActivityVersion(valid_from=february, valid_to=march)
    present = ActivityVersion(valid_from=march, valid_to=april)
    versions = [ended, present, ActivityVersion(valid_from=april)]

    def links(shown):
        return [note.link for note in scheduled_changes(shown, versions, march, differences=lambda *_: [])]

    assert (links(present), links(ended)) == (["令和9年4月1日からの内容を表示"], [])
