"""The consistency check's rules for personal files (see `registry.activities.consistency`).

What the law requires of a file's public entry is in `duties`.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet, Subquery
from django.utils import timezone

from nerima_core.common import regime
from nerima_core.common.municipality import localize
from registry.activities.consistency.dependent_rows import LeftoverRowsRule
from registry.activities.consistency.relation_types import Among, Implies, SensitiveItems, Within
from registry.activities.consistency.relations import FiledRelation
from registry.activities.consistency.rules import CHANGE, OFFICE, Inconsistency, Rule, register, remedy
from registry.activities.consistency.sources import RelatedVersions
from registry.activities.models import ActivityVersion
from registry.file_register.models import FileActivity, PersonalFile, PersonalFileVersion, PublicEntry
from registry.filing.plan_changes.services import CALL_OFF
from registry.filing.states import UNDECIDED
from registry.filing.timeline import LATE_CALL_OFF

# Before the Act, the registers recorded 要注意情報, which is defined differently from sensitive information.
SENSITIVE_SINCE = next(one.first for one in regime.TABLE if one.regime is regime.Regime.ACT) or date.min
ACTIVITIES_OF_FILE = RelatedVersions(
    "業務",
    ActivityVersion,
    "activity",
    here="pk",
    there="activity__file_links__version",
    condition=Q(activity__file_links__is_linked=True),
)
FILES_OF_ACTIVITY = RelatedVersions(
    "個人情報ファイル",
    PersonalFileVersion,
    "file",
    here="activity",
    there="activity_links__activity",
    condition=Q(activity_links__is_linked=True),
)


class FileRule(Rule):
    """Base class for a consistency rule about a file's version, whose findings are shown on the file's page."""

    noun, model, case_field = "個人情報ファイル", PersonalFileVersion, "file"
    related = ["department__parent"]
    is_legal_duty = True

    def pages(self) -> Mapping[Any, str]:
        return {PersonalFile: "file"}


@register
class FilesOfAbolished(FileRule, LeftoverRowsRule):
    """Finds the files that are still linked to an abolished activity.

    The office abolishes a file that no activity uses any more, unless it is kept on purpose. Any other file is changed
    by its department.
    """

    code, relation, advice = "abolished-file", "利用する業務", ""

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        links = FileActivity.objects.filter(is_linked=True, activity__in=activities)
        return PersonalFileVersion.objects.as_of(day).filter(pk__in=links.values("version"))

    def rows(self, day: date) -> QuerySet:
        return super().rows(day).filter(self._is_still_used() | ~self._is_kept())

    def _is_still_used(self) -> Exists:
        abolished = ActivityVersion.objects.filter(abolished_on__isnull=False).values("activity")
        links = FileActivity.objects.filter(version=OuterRef("pk"), is_linked=True)
        return Exists(links.exclude(activity__in=abolished))

    def _is_kept(self) -> Q:
        """Return a filter for files that were kept with an abolition, or whose own was called off afterwards."""
        is_linked = Q(activity__file_links__version=OuterRef("pk"), activity__file_links__is_linked=True)
        # The answer is about the files that the activity's department held, wherever they have moved since.
        holders = PersonalFileVersion.objects.filter(file=OuterRef(OuterRef("file"))).values("department")
        kept = ActivityVersion.objects.filter(
            is_linked, abolished_on__isnull=False, keeps_files=True, department__in=holders
        )
        links = FileActivity.objects.filter(version=OuterRef(OuterRef(OuterRef("pk"))), is_linked=True)
        abolished_later = ActivityVersion.history.filter(
            activity__in=links.values("activity"), action="abolish_activity", history_date__gt=OuterRef("history_date")
        )
        called_off = PersonalFile.history.filter(
            ~Exists(abolished_later), id=OuterRef("file"), action__in=[CALL_OFF, LATE_CALL_OFF]
        )
        return Q(Exists(kept)) | Q(Exists(called_off))

    def read(self, rows: QuerySet) -> QuerySet:
        is_published = Exists(PublicEntry.objects.filter(file=OuterRef("file"), removed_on=None))
        is_being_changed = Exists(PersonalFileVersion.objects.filter(file=OuterRef("file"), status__in=UNDECIDED))
        trail = PersonalFileVersion.history.filter(id=OuterRef("pk")).order_by("history_id")
        entered_at = Subquery(trail.values("history_date")[:1])
        read = super().read(rows).annotate(is_still_used=self._is_still_used())
        return read.annotate(is_published=is_published, is_being_changed=is_being_changed, entered_at=entered_at)

    def links(self, rows: Sequence[Any]) -> Iterable[tuple[int, int]]:
        return FileActivity.objects.filter(is_linked=True, version__in=rows).values_list("version", "activity")

    def leftover(self, misfit: Inconsistency, abolished: ActivityVersion) -> None:
        version = misfit.row
        misfit.for_office = not version.is_still_used
        if version.is_migrated and version.entered_at and misfit.since:
            misfit.is_inherited = misfit.since < timezone.localdate(version.entered_at)
        if version.is_being_changed:
            misfit.words += "ファイルの変更が手続中です。"
            misfit.waits_for = CHANGE
            return
        if version.is_still_used:
            misfit.words += "ファイルの変更を起案し、利用する業務から外してください。"
        else:
            misfit.words += localize("ファイルは、情報公開課が廃止します。利用を続ける場合は、変更を起案してください。")
            misfit.waits_for = OFFICE
        if version.valid_to is None:
            abolish = remedy("ファイルを廃止", "abolish_personal_file", version)
            misfit.remedies = [
                abolish,
                remedy("ファイルの変更を起案", "revise_personal_file", version, query="?cell=business"),
            ]

    def title_of(self, row: Any) -> str:
        return super().title_of(row) + ("（公表中）" if getattr(row, "is_published", False) else "")


@register
class FilesLeftAbolished(FileRule):
    """Finds the files that are still abolished although the abolition of their activity was undone.

    A file counts if it was abolished with the activity: on the same date, or while that abolition was in effect.
    """

    code, label, audited_in = "undone-abolition", "業務の廃止の取消し", "activities"

    def rows(self, day: date) -> QuerySet:
        last = PersonalFileVersion.objects.filter(valid_from__isnull=False, valid_to=F("file__abolished_on"))
        return last.filter(Exists(self._undos()))

    def read(self, rows: QuerySet) -> QuerySet:
        undos = self._undos().order_by("history_id")[:1]
        return super().read(rows).annotate(revived=undos.values("name"), revived_at=undos.values("history_date"))

    def misfits(self, rows: Sequence[Any], day: date) -> Iterator[Inconsistency]:
        for row in rows:
            words = f"業務「{row.revived}」の廃止は取り消されましたが、このファイルは廃止されたままです。"
            undo = remedy("ファイルの廃止を取消し", "undo_file_abolition", row)
            since = timezone.localdate(row.revived_at)
            yield Inconsistency(self, row, words, [row.valid_to], since, [undo], for_office=True, waits_for=OFFICE)

    def _undos(self) -> QuerySet:
        """Return a subquery of the history rows that restored an abolished activity of the outer query's personal data
        file.

        An abolition counts only if the file was abolished along with it.
        """
        version, trail = OuterRef(OuterRef("pk")), ActivityVersion.history.all()
        entered = PersonalFileVersion.history.filter(id=version, action="abolish_personal_file").order_by("-history_id")
        abolition = trail.filter(
            activity=OuterRef("activity"), action="abolish_activity", history_id__lt=OuterRef("history_id")
        ).order_by("-history_id")[:1]
        undos: QuerySet = trail.filter(
            ~Exists(ActivityVersion.objects.filter(activity=OuterRef("activity"), abolished_on__isnull=False)),
            activity__in=FileActivity.objects.filter(is_linked=True, version=version).values("activity"),
            action="undo_activity_abolition",
        ).alias(
            file_at=entered.values("history_date")[:1],
            at=abolition.values("history_date"),
            on=abolition.values("abolished_on"),
        )
        return undos.filter(Q(at__lt=F("file_at")) | Q(on=OuterRef("valid_to")), history_date__gt=F("file_at"))


class FileRelation(FiledRelation, FileRule):
    """A consistency rule that compares a file with related entries or fields, and reports on the file's page."""

    identity = "file"


_ITSELF = RelatedVersions("個人情報ファイル", PersonalFileVersion, "file", here="file", there="file")
register(FileRelation, "within-activity-file", Within(ACTIVITIES_OF_FILE))
register(FileRelation, "among-items-file", Among(["items"], ACTIVITIES_OF_FILE, "items"))
register(FileRelation, "among-published-file", Among(["published_items"], _ITSELF, "items"))
register(FileRelation, "implies-sensitive-file", Implies([SensitiveItems()], "has_sensitive", "含む", SENSITIVE_SINCE))
