"""The public page of privacy impact assessments: calls for comments (意見募集) and assessment reports (評価書).

Each is shown as it was when the office posted it.
"""

from pathlib import Path
from typing import Any
from uuid import UUID

from django.db.models import OuterRef, QuerySet, Subquery
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.files.gate.models import Clearance
from nerima_core.files.gate.queries import HELD, clearance_of
from nerima_core.files.gate.services import outgoing_file
from nerima_privacy.public.entries import Event, Ref
from nerima_privacy.public.fields import ASSESSMENT_FIELDS
from nerima_privacy.public.framing import for_everybody, hides_file_names, show, stored_download, today
from nerima_privacy.public.setting import Setting
from oversight.assessments.models import Assessment, AssessmentSheet

KIND = "assessments"
TITLE = "特定個人情報保護評価"
SEARCH_WORDS = "特定個人情報保護評価書 マイナンバー 意見募集"


def newest(known: Setting, limit: int) -> list[Event]:
    """Return news events (新着情報) for up to `limit` assessments most recently posted on the public page."""
    postings = Assessment.history.filter(id=OuterRef("pk"), action="show_assessment").order_by("-history_id")
    sheets = AssessmentSheet.objects.standing().filter(assessment__in=Assessment.objects.on_site(known.today))
    dated: QuerySet = Assessment.objects.on_site(known.today).annotate(
        posted_at=Subquery(postings.values("history_date")[:1])
    )
    standing = set(sheets.values_list("pk", flat=True))
    events = []
    for row in dated.filter(posted_at__isnull=False).order_by("-posted_at")[:limit]:
        if standing.isdisjoint(row.shown["sheets"]):
            continue
        what = "意見募集" if row.shown.get("hearing") else "掲載"
        ref = Ref(KIND, UUID(int=row.pk), row.shown["name"], reverse("public_assessments"))
        events.append(Event(timezone.localdate(row.posted_at), what, ref, TITLE))
    return events


def entries(known: Setting) -> list[dict[str, Any]]:
    """Return a dict for each public assessment, with its `name`, `facts` (label, text) and `files` (URL, label).

    The URL is "" for a file that is held back (`HELD`). A report (評価書) that was struck out is omitted at once, and
    so is an assessment with no report left.
    """
    rows = Assessment.objects.on_site(known.today).select_related("work").order_by("-pk")
    found = []
    sheets = list(_sheets(rows))
    for row in rows:
        its = [one for one in sheets if one.pk in row.shown["sheets"]]
        facts = [(field.label, row.shown[field.key]) for field in ASSESSMENT_FIELDS if row.shown.get(field.key)]
        if row.work.ended_on and row.work.ended_on <= known.today:
            facts.append(("事務の終了", f"この事務は、{format_date(row.work.ended_on)}に終了しました。"))
        files = [("" if sheet.clearance == HELD else _url(sheet), _label(sheet)) for sheet in its]
        entry = {"name": row.shown["name"], "facts": facts[1:], "files": files}
        if copies := [sheet.pk for sheet in its if sheet.clearance == Clearance.COPY]:
            entry["copies"] = copies  # changes the digest, so that an export with the originals is outdated
        found += [entry] if its else []
    return found


def _sheets(rows: QuerySet) -> QuerySet:
    sheets = AssessmentSheet.objects.standing().filter(assessment__in=rows).select_related("file", "assessment")
    return sheets.annotate(clearance=clearance_of("file__"))


def _label(sheet: AssessmentSheet) -> str:
    return f"{sheet.get_level_display()}評価書（{sheet.file.get_type_display()}）"


def _url(sheet: AssessmentSheet) -> str:
    return reverse("public_assessment_file", args=[sheet.pk, sheet.file.type])


@for_everybody
def page(request: HttpRequest) -> HttpResponse:
    """Render the public page that lists all published assessments, newest first."""
    known = today()
    return show(request, "assessments", known, {"current": "assessments", "entries": entries(known)})


@for_everybody
@hides_file_names
def file(request: HttpRequest, pk: int, suffix: str) -> FileResponse:
    """Serve a published assessment report (評価書) under a generated file name, because the upload's name is not
    public.
    """
    sheet = _sheets(Assessment.objects.on_site(today().today)).filter(pk=pk, file__type=suffix).first()
    if sheet is None or sheet.pk not in sheet.assessment.shown["sheets"] or sheet.clearance == HELD:
        raise Http404
    # A public request never triggers an examination. `files.gate.exposures` inspects what an earlier release published.
    stored = outgoing_file(sheet.file) if sheet.clearance == Clearance.COPY else sheet.file
    return stored_download(stored, f"assessment-{Path(request.path).name}")
