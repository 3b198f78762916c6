"""Lists a record's (記録票) accepted changes and end that take effect on a future date."""

from collections.abc import Sequence
from datetime import date

from nerima_core.common.wareki import format_date
from nerima_core.history.conflicts import Difference
from registry.filing.scheduled_notes import ScheduledNote, scheduled_changes
from registry.records.models import RecordVersion
from registry.records.register.services.revisions import START_FIELDS
from registry.records.review.comparing import between


def scheduled_for(record: RecordVersion, versions: Sequence[RecordVersion], today: date) -> list[ScheduledNote]:
    """Return the record's accepted future changes and end. `versions` are its versions that the user may see."""
    url_of = RecordVersion.get_absolute_url
    found = scheduled_changes(record, versions, today, differences=_differences, url_of=url_of)
    for end in versions if record.valid_from else ():
        if end.has_effect and end.ends_on and end.ends_on >= today and not end.is_called_off:
            words = f"終了が登録されています。効力は、{format_date(end.ends_on)}までです。"
            found.append(ScheduledNote(words, url_of(end), "終了の記録票を表示"))
    return found


def _differences(before: RecordVersion, after: RecordVersion) -> list[Difference]:
    return [one for name, one in between(before, after).items() if name not in START_FIELDS]
