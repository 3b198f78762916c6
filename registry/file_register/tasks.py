"""The home page's tasks for personal files: filings to draft, approve or register, and legal duties (令第21条)."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.urls import reverse, reverse_lazy

from nerima_core.common import municipality
from nerima_core.common.municipality import localize
from nerima_core.history.result_cache import ResultCache
from nerima_core.organization import features, rules
from nerima_core.organization.models import Role
from nerima_core.web.tasks import Drafts, Priority, Task, TaskSource, register
from nerima_core.web.tasks.sources import RETURNED_FIRST
from registry.activities.entry_updates.queries import ids_covered_by_updates
from registry.file_register import duties
from registry.file_register.duties import Duty, DutyKind
from registry.file_register.duty_days import duty_arose_on, with_duty_days
from registry.file_register.entry_update_sources import SectionNames, TransferredNames
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.file_register.publication import Outcome
from registry.filing.states import FilingStatus

FileDuty = tuple[PersonalFileVersion, Duty]
_OWNERS: ResultCache[set[int]] = ResultCache(room=8)


class Files(TaskSource):
    counted_in: str | None = "personal_file_list"
    name, page, case_field = "{row.name}", "view_personalfile", "file"
    related = ["file", "department__parent"]
    ordering: Sequence[Any] = [RETURNED_FIRST[0], "pk"]
    queryset, end_verb = PersonalFileVersion.objects.all(), ""
    is_personal = False

    def task(self, row: Any) -> Task:
        verb = self.end_verb if row.ends_on else ""
        return self.line(row, detail=f"{row.filing_kind}　{row.department.full_name}", verb=verb)


class JudgedFiles(Files):
    """A task source whose rows follow from the decision to publish a file, which is costly to put into a query.

    Most departments have no such rows, and one query for the whole municipality says which.
    """

    def own_rows(self) -> QuerySet:
        if Role.OFFICE not in self.user.roles_today:
            owners = _OWNERS.get((self.memo, self.day, municipality.last_read()), self._owners, self.trail)
            if owners.isdisjoint(self.user.department_ids_today):
                return self.queryset.none()
        return super().own_rows()

    def _owners(self) -> set[int]:
        return set(self.rows().order_by().values_list("department", flat=True))


@register
class FileDuties(JudgedFiles):
    """Tasks to publish, correct, remove or rename a personal information file's entry in the public file register."""

    code, title, order = "file_duties", "個人情報ファイル", 90
    priority = Priority.PROMPT
    verb, button, assumed_days = "ファイル簿を更新する", "確認", 7
    actions = ("revise_personal_file",)
    is_computed, memo = True, code
    kept_with = code
    list_url: Any = reverse_lazy("personal_file_list", query={"duty": 1})

    def probe(self) -> QuerySet:
        return self.queryset.all()

    def rows(self) -> QuerySet:
        """Return only the versions of personal information files whose entry in the public register needs action.

        Usually there is none, and loading the details takes three times the SQL of counting.
        """
        return duties.with_facts(self.queryset.all(), self.day).filter(duties.waiting(self.day))

    def read(self, rows: QuerySet) -> list[FileDuty]:
        versions = super().read(with_duty_days(rows, self.day))
        owed = [(version, duty) for version in versions if (duty := duties.judged(version, day=self.day)[1])]
        # Drop the duties that an entry update covers: all entries outdated by one cause are a single task of the
        # office.
        for kind, source in ((DutyKind.RENAME, SectionNames), (DutyKind.CORRECT, TransferredNames)):
            if any(duty.kind == kind for _, duty in owed):
                together = ids_covered_by_updates(self.day, [source])
                owed = [(one, duty) for one, duty in owed if duty.kind != kind or one.file_id not in together]
        return owed

    def is_pressing(self, item: FileDuty) -> bool:
        return rules.may(self.user, item[1].kind.value)

    def task(self, row: FileDuty) -> Task:
        version, duty = row
        detail = f"{version.department.name}　{duty.words}"
        label, pk = duty.kind.label, version.pk if duty.kind == DutyKind.RENAME else version.file_id
        step = {"verb": f"ファイル簿の{label}を行う", "button": label, "step_url": reverse(duty.kind.value, args=[pk])}
        since = duty_arose_on(version, duty.kind, self.day)
        return self.line(version, detail=detail, state=("submitted", label), since=since, **step)


@register
class FileDutiesOfTheOffice(FileDuties):
    """Shows a department which of its personal information files await the privacy office's update of the public list.

    Such an update publishes, corrects, removes or renames the file's entry in the public file register (ファイル簿).
    """

    code, order, except_roles = "files_at_the_office", 91, [Role.OFFICE]
    counted_in = None
    list_url = ""

    def is_pressing(self, item: FileDuty) -> bool:
        return not super().is_pressing(item)

    def task(self, row: FileDuty) -> Task:
        version, duty = row
        detail = f"{localize('情報公開課が個人情報ファイル簿の')}{duty.kind.label}を行います。"
        since = duty_arose_on(version, duty.kind, self.day)
        return self.line(version, detail=detail, state=("accepted", f"{duty.kind.label}待ち"), since=since)


@register
class FilesToCount(JudgedFiles):
    """Tasks for the files with an unknown count of persons, without which nobody knows whether they must
    be published.
    """

    code, title, order = "uncounted_files", "本人の数が不明の個人情報ファイル", 91
    priority = Priority.HOUSEKEEPING
    verb, button = "本人の数を入力する", "人数を入力"
    actions, memo, ordering = ("count_personal_file",), code, ["pk"]
    kept_with = FileDuties.kept_with
    list_url = reverse_lazy("personal_file_list", query={"f.掲載の要否": Outcome.UNDECIDED.label})

    def rows(self) -> QuerySet:
        return duties.of_unknown_size(self.queryset, self.day)

    def task(self, row: PersonalFileVersion) -> Task:
        detail = f"{row.department.full_name}　本人の数が分からないため、公表の要否を判断できません。"
        url = reverse("count_personal_file", args=[row.file_id])
        return self.line(row, detail=detail, state=("waiting", "要否不明"), step_url=url)


@register
class FilesWithoutActivity(Files):
    """Tasks for the files that are linked to no activity, and so appear on no registration sheet (業務登録票)."""

    code, title, order = "unlinked_files", "業務のない個人情報ファイル", 91
    priority = Priority.HOUSEKEEPING
    verb, button, form = "ファイルを業務に関連付ける", "関連付け", "link_file_activity"
    actions = ("link_file_activity",)

    def is_offered(self) -> bool:
        return features.is_on("activities") and super().is_offered()

    def rows(self) -> QuerySet:
        links = FileActivity.objects.filter(version=OuterRef("pk"), is_linked=True)
        return PersonalFileVersion.objects.as_of(self.day).filter(~Exists(links), file__abolished_on=None)

    def task(self, row: PersonalFileVersion) -> Task:
        return self.line(row, detail=f"{row.department.full_name}　利用する業務が登録されていません。")


class FiledFiles(Files):
    """Base class for tasks about submitting and reviewing a personal information file.

    A file that is filed with an activity's registration, and has the same status, has no task of its own.
    """

    queryset = PersonalFileVersion.objects.filter(Q(filed_with=None) | ~Q(filed_with__status=F("status")))


@register
class FilesToApprove(FiledFiles):
    code, title, order = "files_to_approve", "承認待ちの個人情報ファイル", 92
    priority = Priority.REVIEW
    verb = "ファイルを承認する"
    button = "承認"
    form = "approve_personal_file"
    assumed_days = 7
    actions, can_return, end_verb = ("approve_personal_file",), True, "ファイルの廃止を承認する"
    list_url = reverse_lazy("personal_file_list", query={"state": FilingStatus.AWAITING_HEAD})


@register
class FilesToRegister(FiledFiles):
    code, title, order = "files_to_register", "審査待ちの個人情報ファイル", 92
    priority = Priority.REVIEW
    verb, button, form, assumed_days = "ファイルを審査する", "審査", "register_personal_file", 14
    actions, can_return, end_verb = ("register_personal_file",), True, "ファイルの廃止を審査する"
    list_url = reverse_lazy("personal_file_list", query={"state": FilingStatus.SUBMITTED})


@register
class FileDrafts(FiledFiles, Drafts):
    code, title, order = "file_drafts", "作成中の個人情報ファイル", 93
    verb, button, form = "ファイルを作成して提出する", "再開", "resume_personal_file"
    actions = ("submit_personal_file",)
    list_url = reverse_lazy("personal_file_list", query={"state": FilingStatus.DRAFT})
