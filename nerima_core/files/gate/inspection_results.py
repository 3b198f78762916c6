"""Stores the result of examining an upload for hidden content, and decides which stored results are outdated."""

from dataclasses import asdict

from django.db import transaction
from django.db.models import Exists, OuterRef
from django.utils import timezone

from nerima_core.files import purposes
from nerima_core.files import services as files
from nerima_core.files.gate.findings import UNTRIMMED_FONT, Result
from nerima_core.files.gate.models import EDITION, Clearance, Interim
from nerima_core.files.gate.queries import known_inspection
from nerima_core.files.gate.sent_uploads import add_to_review, all_sent
from nerima_core.files.kinds import FileType
from nerima_core.files.models import FileInspection, StoredFile
from nerima_core.history.write_context import SYSTEM

COPY_PURPOSE = "outgoing-copy"


def current_inspection(stored: StoredFile) -> FileInspection | None:
    """Return the file's stored inspection, or None if it has none or that is outdated."""
    inspection = known_inspection(stored)
    if inspection is None or _is_outdated(inspection):
        return None
    return inspection


def outdated_files() -> list[StoredFile]:
    """Return the uploads that an earlier edition of the hidden-content check examined, except discarded ones.

    They must be examined again.
    """
    earlier = FileInspection.objects.filter(digest=OuterRef("digest"), purpose=OuterRef("purpose"), edition__lt=EDITION)
    return list(StoredFile.objects.filter(Exists(earlier), discarded_at=None))


def _is_outdated(inspection: FileInspection) -> bool:
    return inspection.edition < EDITION or _has_lost_copy(inspection)


def _has_lost_copy(inspection: FileInspection) -> bool:
    return bool(inspection.copy and inspection.copy.discarded_at)


def _is_online(stored: StoredFile) -> bool:
    """Return whether the file's content is on the public pages now."""
    publications = purposes.get(stored.purpose).published()
    return any(sent.is_online and sent.stored.digest == stored.digest for sent in publications)


def _must_stay_held(earlier: FileInspection, stored: StoredFile) -> bool:
    """Return whether a withheld file must stay withheld after it is examined again.

    It must if it is on the public pages, or if a person has decided on it. Only the audit trail distinguishes a
    person's hold from no decision.
    """
    return earlier.is_held and (earlier.history.filter(action="clear_file").exists() or _is_online(stored))


@transaction.atomic
def record(stored: StoredFile, result: Result) -> FileInspection:
    """Store the result of examining a file for hidden content, and how the file is used until a person decides.

    An up-to-date inspection that already exists is returned unchanged.
    """
    key = {"digest": stored.digest, "purpose": stored.purpose}
    inspection = FileInspection.objects.select_for_update().filter(**key).first()
    if inspection and not _is_outdated(inspection):  # another process, or a person, was quicker
        return inspection
    if inspection and not _has_lost_copy(inspection):
        _renew(inspection, stored, result)
    else:
        inspection = inspection or FileInspection(**key)
        _start_afresh(inspection, stored, result)
    inspection.name = stored.name
    inspection.edition = EDITION
    return inspection.save_as(SYSTEM, action="inspect_file")


def _take_result(inspection: FileInspection, stored: StoredFile, result: Result) -> None:
    inspection.has_findings = bool(result.findings)
    inspection.findings = [asdict(finding) for finding in result.findings]
    inspection.copy_refusal = result.copy_refusal
    if inspection.copy_id:
        replaced = StoredFile.objects.filter(pk=inspection.copy_id, discarded_at=None)
        files.discard(replaced, action="inspect_file", actor=SYSTEM, at=timezone.now())
    inspection.copy = None
    if result.copy:
        name = copy_name(stored)
        inspection.copy = files.put(
            name, result.copy, kind=FileType.PDF, is_active=False, actor=SYSTEM, purpose=COPY_PURPOSE
        )


def _start_afresh(inspection: FileInspection, stored: StoredFile, result: Result) -> None:
    _take_result(inspection, stored, result)
    inspection.clearance = ""
    inspection.grounds = ""
    inspection.interim = ""
    # A file that is online before its first examination was published unchecked, and may be a leak.
    if result.copy and not _is_online(stored):
        inspection.interim = Interim.COPY
    elif inspection.is_unjudged and _is_online(stored):
        inspection.interim = Interim.ONLINE


def copy_name(stored: StoredFile) -> str:
    return files.plain_name(f"写し_{stored.name}")


def _renew(inspection: FileInspection, stored: StoredFile, result: Result) -> None:
    """Update a file's outdated inspection for hidden content with a new result. Does not save the inspection.

    Newly found content that has already been sent out is added to the privacy office's list of possible leaks. A file
    that must stay withheld does, and a person's decision stays while the new findings allow it. A file that was
    approved as it is but not yet sent out needs another decision if more hidden content is found.
    """
    stays_held = _must_stay_held(inspection, stored)
    if stays_held and not result.findings:
        return
    may_stay_online = stored.type == FileType.XLSX and (inspection.stays_online or not inspection.has_findings)
    new_findings = set(result.findings) - set(inspection.concealed)
    news = {str(finding) for finding in new_findings}
    sendings = [sent for sent in all_sent() if _is_same_upload(sent.stored, stored)] if news else []
    conceals_more = any(finding.what != UNTRIMMED_FONT for finding in new_findings)
    needs_decision = inspection.clearance == Clearance.AS_IS and conceals_more and not sendings
    _take_result(inspection, stored, result)
    if needs_decision or inspection.clearance not in inspection.possible_clearances:
        inspection.clearance = ""
        inspection.grounds = ""
    inspection.interim = ""
    if result.copy and not (stays_held or inspection.clearance):
        inspection.interim = Interim.COPY
    elif may_stay_online and Clearance.AS_IS in inspection.possible_clearances and _is_online(stored):
        inspection.interim = Interim.ONLINE
    exposures = [sent.exposure(sent.exposed_findings(inspection)) for sent in sendings]
    add_to_review([exposure for exposure in exposures if news.intersection(exposure.findings)])


def _is_same_upload(one: StoredFile, other: StoredFile) -> bool:
    return (one.digest, one.purpose) == (other.digest, other.purpose)
