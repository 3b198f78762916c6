"""How a 個人情報ファイル stops fitting (`registry.misfits`). What the law asks of its entry is in `duties`."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, QuerySet, Subquery
from django.urls import reverse
from django.utils import timezone

from file_register.kinds import UNDECIDED
from file_register.models import FileActivity, PersonalFile, PersonalFileVersion, PublicEntry
from registry.misfits.leftovers import Leftovers
from registry.misfits.rules import Misfit, register, remedy
from registry.models import ActivityVersion


@register
class FilesOfAbolished(Leftovers):
    """The department changes the file's activities, or the office abolishes it."""

    code, noun, model, case_field = "abolished-file", "個人情報ファイル", PersonalFileVersion, "file"
    relation, advice = "利用する業務", "ファイルの廃止または変更が必要です。"
    related = ["department__parent"]

    def hanging_on(self, activities: Any, day: date) -> QuerySet:
        links = FileActivity.objects.filter(is_linked=True, activity__in=activities)
        return PersonalFileVersion.objects.as_of(day).filter(pk__in=links.values("version"))

    def read(self, rows: QuerySet) -> QuerySet:
        is_published = Exists(PublicEntry.objects.filter(file=OuterRef("file"), removed_on=None))
        is_being_changed = Exists(PersonalFileVersion.objects.filter(file=OuterRef("file"), status__in=UNDECIDED))
        trail = PersonalFileVersion.history.filter(id=OuterRef("pk")).order_by("history_id")
        entered_at = Subquery(trail.values("history_date")[:1])
        read = super().read(rows)
        return read.annotate(is_published=is_published, is_being_changed=is_being_changed, entered_at=entered_at)

    def links(self, rows: Sequence[Any]) -> Iterable[tuple[int, int]]:
        return FileActivity.objects.filter(is_linked=True, version__in=rows).values_list("version", "activity")

    def leftover(self, misfit: Misfit, abolished: ActivityVersion) -> None:
        misfit.for_office, version = True, misfit.row
        if version.is_migrated and version.entered_at and misfit.since:
            misfit.is_inherited = misfit.since < timezone.localdate(version.entered_at)
        if version.is_being_changed:
            misfit.words += "変更が手続中です。"
        elif version.valid_to is None:
            abolish = remedy("ファイルを廃止", "abolish_personal_file", version)
            misfit.remedies = [abolish, remedy("ファイルの変更を起案", "revise_personal_file", version)]

    def pages(self) -> Mapping[Any, str]:
        return {PersonalFile: "file"}

    def title_of(self, row: Any) -> str:
        return super().title_of(row) + ("（公表中）" if getattr(row, "is_published", False) else "")

    def url_of(self, row: Any) -> str:
        return reverse("view_personalfile", args=[row.file_id])
