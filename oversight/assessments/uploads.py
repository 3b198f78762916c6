"""List the uploaded assessment reports (評価書) that are, or once were, on the public pages."""

from collections.abc import Iterator, Sequence
from datetime import date, datetime

from nerima_core.files.gate.sent_uploads import SentUpload
from nerima_core.files.models import StoredFile
from oversight.assessments.models import Assessment, AssessmentSheet


def current_files(row: Assessment, sheets: Sequence[AssessmentSheet]) -> list[StoredFile]:
    """Return the files of the latest assessment report (評価書) of each level, and of those on the public pages."""
    last = {sheet.level: sheet.pk for sheet in sheets}
    keys = {*last.values(), *(row.shown or {}).get("sheets", ())}
    return [sheet.file for sheet in sheets if sheet.pk in keys]


def files_on_site(day: date) -> list[StoredFile]:
    """Return the files of the assessment reports that are on the public pages on `day`."""
    keys = [key for row in Assessment.objects.on_site(day) for key in row.shown["sheets"]]
    return [sheet.file for sheet in AssessmentSheet.objects.standing().filter(pk__in=keys).select_related("file")]


def published_uploads() -> Iterator[SentUpload]:
    """Yield every assessment report (評価書) that was ever on the public pages.

    They are read from the audit trail, because a report may have been taken down since.
    """
    first_shown: dict[int, datetime] = {}
    versions = Assessment.history.filter(shown__isnull=False).order_by("history_id")
    for shown, at in versions.values_list("shown", "history_date"):
        for key in shown["sheets"]:
            first_shown.setdefault(key, at)
    for sheet in AssessmentSheet.objects.filter(pk__in=first_shown).select_related("file", "assessment__work"):
        work = sheet.assessment.work
        is_online = not sheet.is_removed and sheet.pk in (sheet.assessment.shown or {}).get("sheets", ())
        yield SentUpload(
            sheet.file,
            f"{work}の{sheet}",
            work.get_absolute_url(),
            first_shown[sheet.pk],
            is_whole=True,
            is_online=is_online,
        )
