"""What waits of 個人情報ファイル: what was submitted or returned, and what the law still asks for (令第21条)."""

from typing import Any

from django.db.models import QuerySet
from django.urls import reverse, reverse_lazy

from common.municipality import localize
from file_register import duties
from file_register.duties import Duty
from file_register.kinds import FileStatus
from file_register.models import PersonalFileVersion
from organization import rules
from organization.models import Role
from web.tasks import Task, TaskSource, register
from web.tasks.sources import RETURNED_FIRST

Owed = tuple[PersonalFileVersion, Duty]


class Files(TaskSource):
    counted_in: str | None = "personal_file_list"
    related, ordering, case_field = ["file", "department__parent"], [RETURNED_FIRST[0], "pk"], "file"

    def rows(self) -> QuerySet:
        return PersonalFileVersion.objects.all()

    def task(self, row: Any) -> Task:
        return self.file_line(
            row,
            detail=f"{'変更' if row.replaces_id else '新規'}　{row.department.full_name}",
            state=row.status,
            state_words=row.get_status_display(),
            return_reason=row.return_reason if row.status == FileStatus.DRAFT else "",
        )

    def file_line(self, row: PersonalFileVersion, **fields: Any) -> Task:
        """With the version's name, and the URL of its file."""
        return self.line(row, title=row.name, url=reverse("view_personalfile", args=[row.file_id]), **fields)


@register
class FileDuties(Files):
    """Those that the user can do."""

    code, title, order = "file_duties", "個人情報ファイル", 90
    actions, button = ("revise_personal_file",), "確認"
    is_computed, memo = True, code
    list_url: Any = reverse_lazy("personal_file_list", query={"duty": 1})

    def read(self, rows: QuerySet) -> list[Owed]:
        versions = super().read(duties.with_facts(rows, self.day).filter(duties.waiting(self.day)))
        return [(version, duty) for version in versions if (duty := duties.judged(version, day=self.day)[1])]

    def key(self, item: Owed) -> int:
        return item[0].file_id

    def is_pressing(self, item: Owed) -> bool:
        return rules.may(self.user, item[1].kind.value)

    def task(self, row: Owed) -> Task:
        version, duty = row
        detail = f"{version.department.full_name}　{duty.words}"
        return self.file_line(version, detail=detail, state="submitted", state_words=duty.kind.label)


@register
class FileDutiesOfTheOffice(FileDuties):
    """For a department, those of its files that wait for the office."""

    code, order, except_roles = "files_at_the_office", 91, [Role.OFFICE]
    counted_in, button, list_url = None, "開く", ""

    def is_pressing(self, item: Owed) -> bool:
        return not super().is_pressing(item)

    def task(self, row: Owed) -> Task:
        version, duty = row
        detail = f"{localize('情報公開課が個人情報ファイル簿の')}{duty.kind.label}を行います。"
        return self.file_line(version, detail=detail, state="accepted", state_words=f"{duty.kind.label}待ち")


@register
class FilesToRegister(Files):
    code, title, order = "files_to_register", "審査待ちの個人情報ファイル", 92
    actions, button, can_return = ("register_personal_file",), "審査", True
    list_url = reverse_lazy("personal_file_list", query={"state": FileStatus.SUBMITTED})


@register
class FileDrafts(Files):
    code, title, order = "file_drafts", "作成中の個人情報ファイル", 93
    actions, button, assumed_days, can_return = ("submit_personal_file",), "編集", 90, True
    list_url = reverse_lazy("personal_file_list", query={"state": FileStatus.DRAFT})

    def own_rows(self) -> QuerySet:
        """The office may submit the drafts of others, but they do not wait for it."""
        return super().own_rows().filter(PersonalFileVersion.owned_by(self.user.department_ids_today))
