"""Queries on the stored results of the check for hidden content. Nothing here examines a file."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Exists, OuterRef, QuerySet, Subquery, Value
from django.db.models.functions import Coalesce, NullIf
from django.urls import reverse

from nerima_core.files import purposes
from nerima_core.files.gate.findings import Concealment, pages_to_rasterize
from nerima_core.files.gate.models import EDITION
from nerima_core.files.kinds import FileType
from nerima_core.files.models import FileInspection, StoredFile

HELD = ""
# Images are not examined, because they are redrawn before they are sent out (records.papers.figures).
_EXAMINED_TYPES = (FileType.PDF, FileType.XLSX)


@dataclass(frozen=True)
class FlaggedFile:
    """An upload, with the inspection that found hidden content in it or content that a person must judge."""

    stored: StoredFile
    inspection: FileInspection

    @property
    def url(self) -> str:
        """The URL of the page that lists the file's findings."""
        return reverse("file_findings", args=[self.stored.pk])

    @property
    def summary(self) -> str:
        """A message that names the file and its first finding."""
        first, *others = self.inspection.concealed
        more = f"（ほか{len(others):,}件）" if others else ""
        if self.inspection.is_unjudged:
            return f"「{self.stored.name}」は、内容の確認が必要です。{first}{more}。"
        return f"「{self.stored.name}」に、非表示の内容の指摘があります。{first}{more}。"

    @property
    def is_workbook(self) -> bool:
        return self.stored.type == FileType.XLSX

    @property
    def advice(self) -> str:
        """A message that tells the user how to resolve a withheld file: replace it or, if possible,
        record a decision.
        """
        replacement = "指摘の内容を削除したファイル"
        if self.is_workbook:
            replacement = "ExcelでPDFとして保存したファイル"
        if self.inspection.possible_clearances:
            return f"{replacement}に差し替えるか、「検査の結果」で取扱いを登録する必要があります。"
        return f"{replacement}に差し替えてください。"

    @property
    def state(self) -> str:
        """A message on how the file is currently handled: copied, used as it is, left online or withheld.

        It has no subject, so that it can follow the file's name.
        """
        if self.inspection.uses_copy:
            return f"{self.copy_description}を配布・公表に使用します。"
        if self.inspection.is_passed:
            return "支障がないため、そのまま使用します。"
        if self.inspection.stays_online:
            return "再検査の結果、確認が必要です。掲載中のものは、取扱いの登録まで掲載を続けます。"
        if self.inspection.is_unjudged:
            return "非表示の内容の有無を判定できません。配布・公表を保留しています。"
        return f"非表示の内容の指摘が{len(self.inspection.findings):,}件あるため、配布・公表を保留しています。"

    @property
    def copy_description(self) -> str:
        """A description of the file's safe copy that says which pages are images in it."""
        concealed = self.inspection.concealed
        if any(finding.kind == Concealment.UNEXAMINED for finding in concealed):
            return "全ページを画像にした写し"
        numbers = pages_to_rasterize(concealed)
        if not numbers:
            return "非表示の内容を除いた写し（画像にしたページなし）"
        return f"{_ranges(numbers)}ページ目を画像にした写し"


def _ranges(numbers: list[int]) -> str:
    """Format sorted numbers as ranges: [1, 3, 4, 5] becomes 「1、3～5」."""
    firsts = [number for number in numbers if number - 1 not in numbers]
    lasts = [number for number in numbers if number + 1 not in numbers]
    runs = zip(firsts, lasts, strict=True)
    return "、".join(str(first) if first == last else f"{first}～{last}" for first, last in runs)


def needs_inspection(stored: StoredFile) -> bool:
    """Return whether the file is of a kind that must be examined for hidden content before it is sent out.

    It is false for a discarded file.
    """
    return stored.discarded_at is None and stored.type in _EXAMINED_TYPES and purposes.get(stored.purpose).is_gated


def known_inspection(stored: StoredFile) -> FileInspection | None:
    """Return the file's stored inspection, even if it is outdated, or None if the file has not been examined."""
    return FileInspection.objects.select_related("copy").filter(digest=stored.digest, purpose=stored.purpose).first()


def flagged_files(files: Iterable[StoredFile | None]) -> list[FlaggedFile]:
    """Return the files in which an inspection has found something, whether cleared or not. Takes at most one query.

    Discarded files are left out, and of several with the same content and purpose only the last is returned.
    """
    by_content = {(stored.digest, stored.purpose): stored for stored in files if stored and needs_inspection(stored)}
    rows = FileInspection.objects.filter(has_findings=True, digest__in=[digest for digest, _ in by_content])
    inspections = {(row.digest, row.purpose): row for row in rows}
    return [FlaggedFile(stored, inspections[key]) for key, stored in by_content.items() if key in inspections]


def clearance_of(path: str = "") -> Subquery:
    """Return a subquery for how an upload with hidden content is sent out, as `FileInspection.handling` gives it.

    The value is HELD if the file is withheld, and None if it has not been examined or nothing was found in it. `path`
    is the lookup prefix that leads to the file, such as "file__".
    """
    rows = FileInspection.objects.filter(digest=OuterRef(f"{path}digest"), purpose=OuterRef(f"{path}purpose"))
    handling = Coalesce(NullIf("clearance", Value("")), "interim")
    return Subquery(rows.filter(has_findings=True).annotate(handled=handling).values("handled"))


def withheld_files(files: QuerySet[StoredFile]) -> list[FlaggedFile]:
    """Return the uploads that may not be sent out because the check for hidden content flagged them.

    Those that a person has cleared, and those that are used provisionally until a person decides, are left out.
    """
    return flagged_files(files.alias(clearance=clearance_of()).filter(clearance=HELD).order_by("pk"))


def clean_keys(files: QuerySet[StoredFile]) -> set[int]:
    """Return the primary keys of the files in which the current edition of the hidden-content check found nothing."""
    clean = FileInspection.objects.filter(digest=OuterRef("digest"), purpose=OuterRef("purpose"), has_findings=False)
    clean = clean.filter(edition=EDITION)
    return set(files.filter(Exists(clean)).values_list("pk", flat=True))
