"""Reads what the gate knows already. Nothing here examines a file."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.urls import reverse

from files import purposes
from files.kinds import FileType
from files.models import FileInspection, StoredFile

HELD = ""
# A picture is not among them: it goes out redrawn (records.papers.figures).
_EXAMINED_TYPES = (FileType.PDF, FileType.XLSX)


@dataclass(frozen=True)
class FlaggedFile:
    """Pairs an upload with the inspection that has found something in it."""

    stored: StoredFile
    inspection: FileInspection

    @property
    def url(self) -> str:
        """Return the URL of the page with all its findings."""
        return reverse("file_findings", args=[self.stored.pk])

    @property
    def summary(self) -> str:
        """Name the file and its first finding."""
        first, *others = self.inspection.concealed
        more = f"（ほか{len(others):,}件）" if others else ""
        return f"「{self.stored.name}」に、非表示の内容の指摘があります。{first}{more}。"


def needs_inspection(stored: StoredFile) -> bool:
    """Say whether the file must pass the gate before it goes out."""
    return stored.discarded_at is None and stored.type in _EXAMINED_TYPES and purposes.get(stored.purpose).is_gated


def known_inspection(stored: StoredFile) -> FileInspection | None:
    """Return None for a file that has not been examined yet."""
    return FileInspection.objects.select_related("copy").filter(digest=stored.digest, purpose=stored.purpose).first()


def flagged(files: Iterable[StoredFile | None]) -> list[FlaggedFile]:
    """Return those of `files` that have findings, cleared or not. It takes one query, and none without files."""
    by_content = {(stored.digest, stored.purpose): stored for stored in files if stored and needs_inspection(stored)}
    rows = FileInspection.objects.filter(has_findings=True, digest__in=[digest for digest, _ in by_content])
    inspections = {(row.digest, row.purpose): row for row in rows}
    return [FlaggedFile(stored, inspections[key]) for key, stored in by_content.items() if key in inspections]


def clearance_of(path: str = "") -> Subquery:
    """Give a file's Clearance, HELD, or None if it has no findings. `path` leads to the file, as "file__" does."""
    rows = FileInspection.objects.filter(digest=OuterRef(f"{path}digest"), purpose=OuterRef(f"{path}purpose"))
    return Subquery(rows.filter(has_findings=True).values("clearance"))


def held(files: QuerySet[StoredFile]) -> list[FlaggedFile]:
    """Return those of `files` whose findings wait for a decision."""
    return flagged(files.alias(clearance=clearance_of()).filter(clearance=HELD).order_by("pk"))


def clean_keys(files: QuerySet[StoredFile]) -> set[int]:
    """Return the keys of those of `files` that were examined and have no finding."""
    clean = FileInspection.objects.filter(digest=OuterRef("digest"), purpose=OuterRef("purpose"), has_findings=False)
    return set(files.filter(Exists(clean)).values_list("pk", flat=True))
