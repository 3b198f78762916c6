"""Services that correct (訂正) an activity registration or undo (取消し) its steps.

`registry.filing.procedure.corrections` describes what each does and what it rejects.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Model, QuerySet
from django.utils import timezone

from nerima_core.common.business_number import validate_business_number
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models import Department
from registry.activities import collecting, departments, services
from registry.activities.collecting import FormEntry
from registry.activities.consistency import dependent_rows
from registry.activities.custom_fields.registers import CustomFieldRegister
from registry.activities.models import ActivityTransfer, ActivityVersion, CollectingForm
from registry.activities.moving import retitled
from registry.activities.signals import activity_revived
from registry.filing.procedure import corrections
from registry.filing.procedure.undo_effects import Effect
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.timeline import CARRY, Content, Plan, version_on


class Activities(CustomFieldRegister):
    model, identity, noun, page = ActivityVersion, "activity", "業務", "view_activity"
    editable, parts_label, start_field, rank = services.EDITABLE, "帳票", "started_on", 0
    revise, endings = "revise_activity", ("request_activity_abolition", "abolish_activity")
    submit, approve = "submit_activity", "approve_activity"
    send_back, register = "return_activity", "register_activity"
    correct, correct_day = "correct_activity", "correct_activity_day"
    undo_registration = "undo_activity_registration"
    correct_abolition, undo_abolition = "correct_activity_abolition", "undo_activity_abolition"
    withdraw, undo_withdrawal = "withdraw_activity", "undo_activity_withdrawal"

    def required(self) -> Sequence[str]:
        return services.REQUIRED_TO_SUBMIT

    def enact(self, version: Any, **arguments: Any) -> Any:
        return services.register_activity(version, **arguments)

    def fill(self, version: Any, values: Mapping[str, Any], write: WriteContext) -> None:
        if str(values.get("number_as_printed", "")).strip():
            validate_business_number(values["number_as_printed"])
        services.fill(version, dict(values))
        services.give_number(version, write)

    def parts(self, version: Any) -> Any:
        return [(form.name, form.edition, form.items, form.notice) for form in version.collecting_forms.in_use()]

    def set_parts(self, version: Any, parts: Any, write: WriteContext) -> None:
        collecting.take_out_forms(version, actor=write.actor, reason=write.reason)
        for position, (name, edition, items, notice) in enumerate(parts):
            form = CollectingForm(version=version, position=position, name=name, edition=edition, items=items)
            form.notice = notice
            validate_and_save(form, write)

    def abolition(self, last: Any) -> tuple[date | None, str]:
        return last.abolished_on, last.abolition_reason

    def concerned(self, last: Any, on: date) -> list[Department]:
        return dependent_rows.affected_departments(last, on)

    def dependent_rows(self, last: ActivityVersion, on: date) -> list[Model]:
        return [row for _, row in dependent_rows.dependents_before_abolition(last.activity_id, on)]

    def set_abolition(self, last: Any, on: date | None, reason: str, write: WriteContext) -> None:
        validate_and_save(last, write, valid_to=on, abolished_on=on, abolition_reason=reason)

    def activities(self, version: Any) -> list[int]:
        return [version.activity_id]

    def of_activities(self, activities: Sequence[int]) -> QuerySet:
        return ActivityVersion.objects.filter(activity__in=activities)

    def adapt(self, taken: dict[str, Any], before: Any, version: Any, new: Content) -> dict[str, Any]:
        """Return the values (`taken`) that an activity's later `version` inherits from a change dated before it.

        The responsible person's job title (責任者) is adjusted. If the version began with a reorganization, the former
        department head's title becomes the successor's. If it began with a transfer (移管), the version keeps its own.
        """
        if not version.moved:
            return taken
        taken.pop("responsible", None)
        if not version.activity.transfers.standing().filter(on=version.valid_from).exists():
            taken["responsible"] = retitled(new["responsible"], before.department, version.department)
        return taken

    def supersede(self, version: Any, values: Content, write: WriteContext) -> None:
        super().supersede(version, values, write)
        for file in version.companions.all() if version.valid_from is None else ():
            validate_and_save(
                file, write, filed_with=self.versions(version).get(supersedes=version, valid_from__isnull=False)
            )

    def move(self, plan: Plan, on: date, write: WriteContext) -> None:
        """Move an activity's (業務) scheduled start or end to the day `on`.

        If a start moves across a reorganization or a transfer (移管), the version goes to the department responsible on
        its new day.
        """
        version, line, (first, last) = plan.version, self.line(plan.version), sorted([plan.day, on])
        passed = [one for one in line if one.moved and first <= one.valid_from <= last and not plan.is_end]
        then = version_on(line, on) if passed else version
        # it may earlier have been postponed past a change of department
        if on < plan.day and not (version.replaces_id or plan.is_end):
            then = version.history.filter(valid_from__lte=on).order_by("history_id").last() or version
        for move in passed:
            corrections.withdraw_moved_version(move, write)
        version.refresh_from_db()
        version.responsible = retitled(version.responsible, version.department, then.department)
        version.department = then.department
        super().move(plan, on, write)

    def follow_correction(self, plan: Plan, write: WriteContext) -> None:
        if plan.is_end:
            self.follow_corrected_end(plan.version, plan.day, write)

    def follow_corrected_end(self, last: ActivityVersion, ended: date, write: WriteContext) -> ActivityVersion:
        activity_revived.send(None, activity=last.activity_id, write=write)
        return last

    def before_new_start(self, version: Any, on: date) -> None:
        """Adjust an activity's version, in memory, before its effective date is corrected to `on`.

        A change that began on the day of a transfer or reorganization reverts to the previous department if it starts
        earlier. Raises ValidationError if a personal information file that was filed with it would start before `on`.
        """
        before, old = version.replaces, version.valid_from
        if file := version.companions.filter(valid_from__lt=on).first():
            raise ValidationError({"on": f"個人情報ファイル「{file.name}」の効力発生日も改める必要があります。"})
        if before is None or on >= old:
            return
        if ActivityTransfer.objects.standing().filter(activity=version.activity_id, on=old).exists():
            version.department, version.responsible = before.department, before.responsible
        elif before.department.valid_to == old:
            version.responsible = retitled(version.responsible, version.department, before.department)
            version.department = before.department

    def before_new_end(self, last: Any, on: date, write: WriteContext) -> Any:
        """Before an activity's abolition date is corrected to `on`, withdraw its changes of department from that day
        on.

        Return the version that the abolition then ends. Raises ValidationError if one of those changes is a completed
        transfer (移管), which has already moved other rows.
        """
        completed = ActivityTransfer.objects.standing().filter(activity=last.activity_id).exclude(completed_on=None)
        while last.moved and on <= last.valid_from:
            if completed.filter(on=last.valid_from).exists():
                raise ValidationError({"on": "実施済みの移管の日より後の日にするか、先に移管を取り消してください。"})
            corrections.withdraw_moved_version(last, write)
            last = self.last(last)
        return last

    def reassign_reopened_change(self, change: Any, write: WriteContext) -> None:
        """Give an activity's reopened change back to the department that submitted it.

        If that department is no longer responsible for the activity, the current one gets it.
        """
        rows = change.history.filter(status=change.status).exclude(action__in=[write.action, CARRY])
        before = rows.order_by("-history_id").first() or change
        lasting = list(departments.current_and_future_versions(change.activity_id, timezone.localdate())) or [
            self.last(change)
        ]
        owner = before if before.department_id in {one.department_id for one in lasting} else lasting[0]
        if owner.department_id != change.department_id:
            change.refresh_from_db()
            validate_and_save(change, write, department_id=owner.department_id, responsible=owner.responsible)

    def realign(self, version: Any, since: date, write: WriteContext) -> None:
        departments.realign(version.activity_id, since, write)


ACTIVITIES = Activities()


def transfers_in_the_way(version: ActivityVersion) -> Iterator[Effect]:
    """Yield the reason that blocks undoing an activity's first registration, if it has since been
    transferred (移管).
    """
    if version.is_first and version.activity.transfers.filter(is_undone=False).exists():
        yield Effect("この後に移管が登録されています。先に移管を取り消してください。")


@transaction.atomic
def correct_activity(
    version: ActivityVersion, *, values: Mapping[str, Any], lock: int, reason: str, actor: Actor
) -> ActivityVersion:
    """Correct a clerical error (誤記の訂正) in an activity registration, and return the version.

    An activity without a number may be given one, but a number once given stays.
    """
    return corrections.correct(
        ACTIVITIES, version, WriteContext(actor, ACTIVITIES.correct, reason), values=values, lock=lock
    )


@transaction.atomic
def correct_collecting_forms(
    version: ActivityVersion, *, entries: Iterable[FormEntry], lock: int, reason: str, actor: Actor
) -> ActivityVersion:
    """Correct a clerical error in a version's collecting forms (帳票). `entries` must be the complete list."""
    lines = [
        (line.name.strip(), line.edition.strip(), line.items.strip(), line.notice)
        for line in entries
        if not line.remove
    ]
    write = WriteContext(actor, "correct_collecting_forms", reason)
    return corrections.correct(ACTIVITIES, version, write, values={}, lock=lock, parts=lines)
