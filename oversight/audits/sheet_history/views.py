"""Views for one entry's change history (変更履歴).

`?as_of=` or `?version=` selects the sheet, and `?cell=` or `?step=` selects the panel. `?print=1` gives a print layout
with the panels of all changed cells.
"""

from datetime import date

from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.utils import timezone

from nerima_core.common.views import requested_date
from nerima_core.history.versions import VersionModel
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from oversight.audits.sheet_history.page import SheetHistory
from oversight.audits.sheet_history.registers.activities import ActivityEntry
from oversight.audits.sheet_history.registers.base import RegisterEntry
from oversight.audits.sheet_history.registers.personal_files import FileEntry
from oversight.audits.sheet_history.registers.records import RecordEntry
from oversight.audits.sheet_history.verification import verdict_on
from registry.activities.models import Activity
from registry.file_register import presenting as files
from registry.file_register.models import PersonalFile
from registry.records.register.record_history import visible_versions
from registry.records.sheets.kinds import RecordKind


def record_history(request: SignedInRequest, kind: RecordKind, pk: int) -> HttpResponse:
    versions = visible_versions(request.user, kind, pk, timezone.localdate())
    if pk not in versions:
        raise Http404
    return _render(request, RecordEntry(kind, list(versions.values()), request.user), versions[pk])


def activity_history(request: SignedInRequest, pk: int) -> HttpResponse:
    activity = rules.find(Activity.objects.all(), request.user, "activity_history", pk=pk)
    entry = ActivityEntry(activity.pk, request.user)
    return _render(request, entry, _current_version(entry))


def personal_file_history(request: SignedInRequest, pk: int) -> HttpResponse:
    file = rules.find(PersonalFile.objects.all(), request.user, "personal_file_history", pk=pk)
    entry = FileEntry(pk, list(files.visible_versions(request.user, file)), request.user)
    return _render(request, entry, _current_version(entry))


def _in_force[Version: VersionModel](entry: RegisterEntry[Version], day: date) -> Version | None:
    return next((version for version in entry.versions if version.in_force(day)), None)


def _current_version[Version: VersionModel](entry: RegisterEntry[Version]) -> Version:
    if not entry.versions:
        raise Http404
    registered = [version for version in entry.versions if version.valid_from]
    return _in_force(entry, timezone.localdate()) or (registered or entry.versions)[-1]


def _render[Version: VersionModel](
    request: SignedInRequest, entry: RegisterEntry[Version], default: Version
) -> HttpResponse:
    today = timezone.localdate()
    asked = requested_date(request)
    has_day = bool(request.GET.get("as_of")) and not asked.error
    shown = {str(version.pk): version for version in entry.versions}.get(request.GET.get("version", ""), default)
    if has_day:
        shown = _in_force(entry, asked.day) or shown
    history = SheetHistory(entry, shown, today)
    context: dict[str, object] = {
        "history": history,
        "title": entry.title(shown),
        "proposal": entry.proposal(shown),
        "content_url": _on_day(entry.content_url(shown), asked.day) if has_day else entry.content_url(shown),
        "chapter": history.chapters.get(shown.pk),
        "model": shown._meta.label_lower,
        "as_of": asked,
        "today": today,
        "has_day": has_day,
        "is_in_force": shown.in_force(asked.day),
        "verdict": verdict_on(history.writes, today) if rules.may(request.user, "trail_check_list") else None,
    }
    if request.GET.get("print"):
        return render(request, "audits/sheet_history/print.html", context | {"is_print": True, "opens_unprinted": True})
    return render(request, "audits/sheet_history/page.html", context | _selection(request, history))


def _on_day(url: str, day: date) -> str:
    return f"{url.partition('?')[0]}?as_of={day}"


def _selection[Version: VersionModel](request: SignedInRequest, history: SheetHistory[Version]) -> dict[str, object]:
    if step := history.step_of(request.GET.get("step", "")):
        return {"panel": history.step_panel(step), "chosen": history.keys_of(step), "chosen_step": step.first.key}
    if line := history.line_of(request.GET.get("cell", "")) or history.latest_line():
        return {
            "panel": history.cell_panel(line),
            "chosen": {line.key},
            "opens_unprinted": line.cell is None,
            "back_to": line.key if line.cell and "cell" in request.GET else "",
        }
    return {}
