"""Stores the result of an examination, and says which stored results no longer count."""

from dataclasses import asdict

from django.db import transaction
from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from files import services as files
from files.gate.findings import Result
from files.gate.models import EDITION, Clearance, Interim
from files.gate.queries import known_inspection
from files.gate.sent_uploads import add_to_review, is_online, publications_of
from files.kinds import FileType
from files.models import FileInspection, StoredFile
from history.writing import SYSTEM

COPY_PURPOSE = "outgoing-copy"


def current_inspection(stored: StoredFile) -> FileInspection | None:
    """Return None for a file that must be examined, for the first time or again."""
    inspection = known_inspection(stored)
    if inspection is None or _is_outdated(inspection, stored):
        return None
    return inspection


def outdated_files() -> list[StoredFile]:
    """Return the uploads whose verdict an earlier edition gave, and which must be examined again."""
    earlier = FileInspection.objects.filter(digest=OuterRef("digest"), purpose=OuterRef("purpose"), edition__lt=EDITION)
    undecided = earlier.filter(has_findings=True, clearance="")
    candidates = StoredFile.objects.filter(Q(Exists(earlier), type=FileType.XLSX) | Q(Exists(undecided)))
    return [stored for stored in candidates.filter(discarded_at=None) if current_inspection(stored) is None]


def _is_outdated(inspection: FileInspection, stored: StoredFile) -> bool:
    if inspection.copy and inspection.copy.discarded_at:
        return True
    if inspection.edition == EDITION:
        return False
    if stored.type == FileType.XLSX:
        return True
    return inspection.is_held and not _must_stay_held(inspection, stored)


def _must_stay_held(earlier: FileInspection, stored: StoredFile) -> bool:
    """The first edition stored a person's hold just as it stored no decision, so only the trail tells them apart."""
    return earlier.is_held and (earlier.history.filter(action="clear_file").exists() or is_online(stored))


@transaction.atomic
def record(stored: StoredFile, result: Result) -> FileInspection:
    """Store the result, and how the file goes out until a person decides."""
    key = {"digest": stored.digest, "purpose": stored.purpose}
    inspection = FileInspection.objects.select_for_update().filter(**key).first()
    if inspection and not _is_outdated(inspection, stored):  # another process, or a person, was quicker
        return inspection
    if inspection and stored.type == FileType.XLSX:
        _renew_workbook(inspection, stored, result)
    else:
        inspection = inspection or FileInspection(**key)
        _start_afresh(inspection, stored, result)
    inspection.name = stored.name
    inspection.edition = EDITION
    return inspection.save_as(SYSTEM, action="inspect_file")


def _take_findings(inspection: FileInspection, result: Result) -> None:
    inspection.has_findings = bool(result.findings)
    inspection.findings = [asdict(finding) for finding in result.findings]


def _start_afresh(inspection: FileInspection, stored: StoredFile, result: Result) -> None:
    _take_findings(inspection, result)
    inspection.copy_refusal = result.copy_refusal
    inspection.clearance = ""
    inspection.grounds = ""
    inspection.interim = ""
    if inspection.copy_id:
        replaced = StoredFile.objects.filter(pk=inspection.copy_id, discarded_at=None)
        files.discard(replaced, action="inspect_file", actor=SYSTEM, at=timezone.now())
    inspection.copy = None
    if result.copy:
        name = copy_name(stored)
        inspection.copy = files.put(
            name, result.copy, kind=FileType.PDF, is_active=False, actor=SYSTEM, purpose=COPY_PURPOSE
        )
    # A file that is online before its first examination went up without the gate, and may be a leak.
    if result.copy and not is_online(stored):
        inspection.interim = Interim.COPY
    elif inspection.is_unjudged and is_online(stored):
        inspection.interim = Interim.ONLINE


def copy_name(stored: StoredFile) -> str:
    return files.plain_name(f"写し_{stored.name}")


def _renew_workbook(inspection: FileInspection, stored: StoredFile, result: Result) -> None:
    """What was online stays so, and what was withheld too. Only a workbook that can never pass loses its decision."""
    if not result.findings and _must_stay_held(inspection, stored):
        return
    was_clean = not inspection.has_findings
    has_news = not set(result.findings) <= set(inspection.concealed)
    _take_findings(inspection, result)
    if Clearance.AS_IS not in inspection.possible_clearances:
        inspection.clearance = ""
        inspection.grounds = ""
    elif was_clean and is_online(stored):
        inspection.interim = Interim.ONLINE
    if has_news:
        findings = [str(finding) for finding in result.findings]
        add_to_review([sent.exposure(findings) for sent in publications_of(stored)])
