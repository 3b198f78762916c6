"""What waits of 個人情報ファイル: what was submitted or returned, and what the law still asks for (令第21条)."""

from collections.abc import Sequence
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse_lazy

from common.municipality import localize
from file_register import duties
from file_register.duties import Duty
from file_register.kinds import FileStatus
from file_register.models import PersonalFileVersion
from organization import rules
from organization.models import Role
from web.tasks import Drafts, Task, TaskSource, register
from web.tasks.sources import RETURNED_FIRST

Owed = tuple[PersonalFileVersion, Duty]


class Files(TaskSource):
    counted_in: str | None = "personal_file_list"
    name, page, case_field = "{row.name}", "view_personalfile", "file"
    related = ["file", "department__parent"]
    ordering: Sequence[Any] = [RETURNED_FIRST[0], "pk"]
    queryset = PersonalFileVersion.objects.all()

    def task(self, row: Any) -> Task:
        return self.line(row, detail=f"{'変更' if row.replaces_id else '新規'}　{row.department.full_name}")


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
        return self.line(version, detail=detail, state=("submitted", duty.kind.label))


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
        return self.line(version, detail=detail, state=("accepted", f"{duty.kind.label}待ち"))


@register
class FilesToRegister(Files):
    code, title, order = "files_to_register", "審査待ちの個人情報ファイル", 92
    actions, button, can_return = ("register_personal_file",), "審査", True
    list_url = reverse_lazy("personal_file_list", query={"state": FileStatus.SUBMITTED})


@register
class FileDrafts(Files, Drafts):
    code, title, order = "file_drafts", "作成中の個人情報ファイル", 93
    actions = ("submit_personal_file",)
    list_url = reverse_lazy("personal_file_list", query={"state": FileStatus.DRAFT})
