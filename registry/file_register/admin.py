"""個人情報ファイル in the admin: read-only."""

from typing import Any

from django.contrib import admin
from django.db.models import OuterRef, QuerySet

from nerima_core.organization import rules
from nerima_core.web.columns import Column
from nerima_core.web.list_admin import ListAdmin, VersionAdmin, choice_fields
from nerima_core.web.register_admin import RegisterAdminMixin
from nerima_core.web.version_admin import RegisterVersionAdmin
from registry.activities.custom_fields.lists import CustomFieldsAdmin
from registry.file_register.forms import SECTIONS
from registry.file_register.models import (
    FileCount,
    PersonalFile,
    PersonalFileScan,
    PersonalFileVersion,
    PublicEntry,
    PublishedState,
)
from registry.file_register.sheets import BATCH


@admin.register(PersonalFileVersion)
class PersonalFileVersionAdmin(RegisterAdminMixin, CustomFieldsAdmin, RegisterVersionAdmin, VersionAdmin):
    """個人情報ファイルの登録."""

    register, batch, print_route = "files", BATCH, BATCH.action
    identity = "file"
    lookup = "file__versions"
    list_display = ["name", "department", "status", "valid_from", "valid_to"]
    list_filter = ["status", *choice_fields(PersonalFileVersion, [name for _, names in SECTIONS for name in names])]
    search_fields = ["department__name"]
    sections, exclude = SECTIONS, ["file"]
    staff_page = ("view_personalfile", "file_id")


@admin.register(PublicEntry)
class PublicEntryAdmin(RegisterAdminMixin, ListAdmin):
    """公表した記載."""

    batch, print_route = BATCH, BATCH.action
    list_display = ["version", "register", "published_on", "corrected_on", "removed_on"]
    search_fields = ["version__name"]
    staff_page = ("view_personalfile", "file_id")
    department_path = "version__department"
    paper_paths = ["version"]

    def get_printable(self, user: Any, rows: QuerySet) -> QuerySet:
        """The versions that they publish."""
        return super().get_printable(user, PersonalFileVersion.objects.filter(pk__in=rows.values("version")))


admin.site.register(
    PersonalFileScan,
    ListAdmin,
    view_action="view_personalfileversion",  # the same people, by the version that it hangs on
    staff_page=("view_personalfile", "version.file_id"),
    list_display=["title", "version", "file", "is_removed"],
    list_filter=["is_removed"],
)
admin.site.register(
    PublishedState,
    ListAdmin,
    list_display=["version", "since"],
    exclude=["entry"],
    search_fields=["version__name"],
    staff_page=("view_personalfile", "version.file_id"),
    department_path="version__department",
)


@admin.register(FileCount)
class FileCountAdmin(ListAdmin):
    """A count is seen by those who see its file."""

    named_by = PersonalFileVersion.objects.filter(file=OuterRef("file"))
    columns = [Column("個人情報ファイル", "row_name")]
    list_display = ["counted_on", "text"]
    search_fields = ["file__versions__name"]
    staff_page = ("view_personalfile", "file_id")
    department_path = "file__versions__department"

    def get_queryset(self, request: Any) -> QuerySet:
        files = rules.permitted(PersonalFile.objects.all(), request.user, "view_personalfile")
        return super().get_queryset(request).filter(file__in=files, pk__in=FileCount.objects.dated().values("pk"))
