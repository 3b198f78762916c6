"""The services that correct (訂正) and undo (取消し) a personal file's registration.

`registry.filing.procedure.corrections` describes each.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from functools import partial
from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.models import Department
from registry.activities.corrections import ACTIVITIES
from registry.activities.custom_fields.registers import CustomFieldRegister
from registry.activities.models import Activity, ActivityVersion
from registry.activities.transfers.services import apply_missed_transfers, remove_from_transfer_log
from registry.file_register import duties
from registry.file_register.models import FileActivity, PersonalFile, PersonalFileVersion
from registry.file_register.services import steps
from registry.file_register.services.counting import inherit_counts
from registry.file_register.services.drafting import COPIED, EDITABLE, follow_split, link_activities
from registry.file_register.services.published_copies import preserve_published_text
from registry.file_register.services.publishing import record_due
from registry.filing.procedure import corrections, transitions, undo_effects
from registry.filing.procedure.undo_effects import Effect, named
from registry.filing.procedure.version_writes import row_rewriting, validate_and_save
from registry.filing.states import UNDECIDED, FilingStatus
from registry.filing.timeline import TIMELINES, Plan


class Files(CustomFieldRegister):
    model, identity, noun, page = PersonalFileVersion, "file", "個人情報ファイル", "view_personalfile"
    editable, parts_label, start_field, rank = EDITABLE, "利用する業務", "held_from", 1
    revise, endings = "revise_personal_file", ("request_file_abolition", "abolish_personal_file")
    submit, approve = "submit_personal_file", "approve_personal_file"
    send_back, register = "return_personal_file", "register_personal_file"
    correct, correct_day = "correct_personal_file", "correct_file_day"
    undo_registration = "undo_file_registration"
    correct_abolition, undo_abolition = "correct_file_abolition", "undo_file_abolition"
    withdraw, undo_withdrawal = "withdraw_personal_file", "undo_file_withdrawal"

    def required(self) -> Sequence[str]:
        return steps.required_on(timezone.localdate())

    def enact(self, version: Any, **arguments: Any) -> Any:
        return steps.register_personal_file(version, **arguments)

    def supersede(self, version: PersonalFileVersion, values: Mapping[str, object], write: WriteContext) -> None:
        super().supersede(version, values, write)
        inherit_counts(version.file_id, write)

    def abolition_obstacle(self, activity: int, actor: Actor) -> str:
        busy = steps.files_to_follow(activity, actor).filter(file__versions__status__in=UNDECIDED)
        return f"ファイル{named(busy)}の変更が手続中です。登録または取下げの後に申請してください。" if busy else ""

    def names_used_only_by(self, activity: ActivityVersion) -> list[str]:
        files = steps.files_without_end(activity.activity_id).filter(department=activity.department_id)
        return list(files.filter(~steps.serves_another(activity.activity_id)).values_list("name", flat=True))

    def follow_abolition(self, request: Any, actor: Actor) -> None:
        steps.follow_abolition(request, actor)

    def publish(self, version: Any, actor: Actor) -> None:
        record_due(PersonalFile.objects.get(pk=version.file_id), actor=actor)

    def parts(self, version: Any) -> Any:
        return set(version.activities)

    def set_parts(self, version: Any, parts: Any, write: WriteContext) -> None:
        link_activities(version, parts, actor=write.actor, action=write.action, reason=write.reason)

    def abolition(self, last: Any) -> tuple[date | None, str]:
        return last.file.abolished_on, last.file.abolition_reason

    def set_abolition(self, last: Any, on: date | None, reason: str, write: WriteContext) -> None:
        validate_and_save(last, write, valid_to=on)
        validate_and_save(last.file, write, abolished_on=on, abolition_reason=reason)

    def department_after(self, change: Any, base: Any) -> Department:
        """Return the department that will own the file once `change` is registered on top of the version `base`.

        That is the department of `base`, unless a successor department filed the change and so takes over the file.
        """
        return self.department(base if change.department_id == change.replaces.department_id else change)

    def activities(self, version: Any) -> list[int]:
        return [one.pk for one in version.activities]

    def of_activities(self, activities: Sequence[int]) -> QuerySet:
        links = FileActivity.objects.filter(activity__in=activities, is_linked=True)
        belongs = Q(pk__in=links.values("version")) | Q(filed_with__activity__in=activities)
        return PersonalFileVersion.objects.filter(belongs).select_related("file", "filed_with")

    def plans(self, versions: Iterable[Any], today: date) -> Iterator[Plan]:
        for plan in super().plans(versions, today):
            lead = None if plan.is_end else plan.version.filed_with
            yield replace(plan, follows_end=bool(lead and lead.ends_on))

    def call_off(self, plan: Plan, write: WriteContext) -> None:
        """Cancel the file's planned abolition, or restore its link to an activity whose planned
        abolition is canceled.
        """
        if plan.is_end:
            super().call_off(plan, write)
        if plan.follows_end:
            self.relink(plan.version, write)

    def relink(self, change: Any, write: WriteContext) -> None:
        """Link the activity whose abolition `change` was filed with to that change and to every later version."""
        for version in [change, *self.followers(change)]:
            self.set_parts(version, {*version.activities, change.filed_with.activity}, write)

    def end_again(self, version: Any, day: date, write: WriteContext) -> None:
        if version.valid_from != day:
            super().end_again(version, day, write)
        for one in [version, *self.followers(version)] if version.valid_from == day else ():
            self.set_parts(one, {*one.activities} - {version.filed_with.activity}, write)

    def unpublish(self, version: Any, write: WriteContext) -> None:
        """Mark the file's open public entries as removed today.

        They are not deleted, since the publication did happen.
        """
        for entry in version.file.public_entries.filter(removed_on=None):
            validate_and_save(entry, write, removed_on=timezone.localdate())

    def follow_correction(self, plan: Plan, write: WriteContext) -> None:
        if plan.is_end:
            self.follow_corrected_end(self.last(plan.version), plan.day, write)
        elif not self.versions(plan.version).filter(valid_from__lte=timezone.localdate()).exists():
            self.unpublish(plan.version, write)

    def follow_corrected_end(self, last: PersonalFileVersion, ended: date, write: WriteContext) -> PersonalFileVersion:
        apply_missed_transfers(self.versions(last), last.activities, ended, write)
        follow_split(last, write)
        if (moved := self.last(last)) != last:
            self.notify(moved, f"は、業務の移管により{moved.department.full_name}の所管になりました。", write.actor)
        return moved

    def check_corrected_day(self, version: PersonalFileVersion, on: date) -> None:
        """Raise ValidationError if `on` would postpone the file's first version to after its first publication."""
        first = version.file.public_entries.order_by("published_on").first()
        if version.replaces_id is None and first and on > max(first.published_on, version.valid_from or on):
            day = format_date(first.published_on)
            raise ValidationError({"on": f"{day}に公表しています。その日以前にするか、先に公表日を訂正してください。"})

    def before_new_start(self, version: Any, on: date) -> None:
        steps.refuse_before_activity(version, on)

    def before_new_end(self, last: Any, on: date, write: WriteContext) -> Any:
        """Withdraw a file's last versions that a transfer or the like created on or after its new end date `on`.

        Return the new last version. A file that was no longer held on the date of a transfer did not move with it.
        """
        while last.moved and on <= last.valid_from:
            remove_from_transfer_log(last, last.valid_from, write)
            before = last.replaces
            validate_and_save(last, write, status=FilingStatus.WITHDRAWN, valid_from=None, valid_to=None, replaces=None)
            for draft in last.replaced_by.exclude(status=FilingStatus.WITHDRAWN):
                validate_and_save(draft, write, replaces=before)
            last = self.last(last)
        return last


FILES = Files()


@transaction.atomic
def correct_personal_file(
    version: PersonalFileVersion,
    *,
    values: Mapping[str, Any],
    lock: int,
    reason: str,
    actor: Actor,
    activities: Iterable[Activity] | None = None,
) -> PersonalFileVersion:
    """Correct a mistake in a registered version of a personal file (誤記の訂正).

    If `activities` is None, the links stay unchanged. The public entry shows the correction only after its amendment
    (修正).
    """
    write = WriteContext(actor, FILES.correct, reason)
    parts = None if activities is None else set(activities)
    return follow_split(corrections.correct(FILES, version, write, values=values, lock=lock, parts=parts), write)


def register_effects() -> None:
    """Plug personal files into the shared filing workflow, and register how undos affect them. Called once, at startup.

    Also connects the receiver that preserves a file's published text before its version is overwritten.
    """
    transitions.REGISTERS[FILES.model] = TIMELINES[FILES.identity] = FILES
    undo_effects.register(FILES.undo_registration, _registration_undo_effects)
    undo_effects.register(FILES.undo_abolition, _abolition_undo_effects)
    undo_effects.register(ACTIVITIES.undo_registration, _activity_undo_effects)
    undo_effects.register(ACTIVITIES.undo_abolition, _activity_abolition_undo_effects)
    row_rewriting.connect(_before_rewrite, sender=PersonalFileVersion)


def _before_rewrite(row: PersonalFileVersion, write: WriteContext, **kwargs: Any) -> None:
    preserve_published_text(row, write, COPIED)


def _registration_undo_effects(version: PersonalFileVersion) -> Iterator[Effect]:
    # Versions written by an entry update (一括反映) are undone with the registration. If one is still needed, it
    # becomes the office's task again.
    later = FILES.versions(version).filter(valid_from__gt=version.valid_from, moved=True)
    if PersonalFileVersion.history.filter(id__in=later, history_type="+").exclude(action="update_entries").exists():
        yield Effect("この後に、業務とともに移管されています。先に業務の移管を取り消してください。")
    if version.is_first and version.file.public_entries.open_on(timezone.localdate()).exists():
        yield Effect("このファイルは公表中です。先に消除を記録してください。")


def _abolition_undo_effects(last: PersonalFileVersion) -> Iterator[Effect]:
    """Yield the effect of undoing a file's abolition: restoring the public entry that was removed because of it.

    If the file may not be published today, the effect only says that the entry stays removed.
    """
    file, today = last.file, timezone.localdate()
    entry = file.public_entries.order_by("published_on", "pk").last()
    entered = file.history.filter(action="abolish_personal_file").order_by("history_id").last()
    days = [file.abolished_on]
    if entered:  # the abolition's date may have been corrected since the public entry was removed
        days += [entered.abolished_on, timezone.localdate(entered.history_date)]
    since = min(filter(None, days))
    if entry is None or entry.removed_on is None or entry.removed_on < since:
        return
    facts = duties.with_facts(PersonalFileVersion.objects.filter(pk=last.pk), today).get()
    removal = f"{entry.get_register_display()}からの消除（{format_date(entry.removed_on)}）"
    if duties.judged(facts, day=today)[0].forbids:
        yield Effect(f"掲載しないファイルに当たるため、{removal}は残り、再び公表しません。", lambda write: None)
    else:
        text = f"{removal}を取り消し、再び公表します。"
        yield Effect(text, partial(validate_and_save, entry, removed_on=None), [entry])


def _activity_abolition_undo_effects(last: ActivityVersion) -> Iterator[Effect]:
    """Yield the effects on the files that were abolished, or lost the activity, together with the activity's abolition.

    A file that was abolished by a step of its own is not restored. The undo's page lists it as a remainder.
    """
    trail = ActivityVersion.history.filter(activity=last.activity_id, action="abolish_activity")
    since = trail.order_by("-history_id").values("history_date")[:1]
    requests = ActivityVersion.objects.filter(activity=last.activity_id, ends_on__isnull=False)
    registered = PersonalFileVersion.history.filter(action=FILES.register, history_date__gte=since)
    keys = set(registered.filter(filed_with__in=requests.values("pk")).values_list("id", flat=True))
    for part in PersonalFileVersion.objects.filter(pk__in=keys).order_by("pk"):
        subject = f"個人情報ファイル「{part.name}」："
        if part.ends_on is None:
            if part.valid_from and last.activity not in part.activities:
                yield Effect(f"{subject}「利用する業務」に、この業務を戻します。", partial(FILES.relink, part), [part])
            continue
        abolitions = part.file.history.filter(action="abolish_personal_file", history_date__gte=since)
        if part.file.abolished_on and abolitions.count() == 1:
            file = FILES.last(part)
            effects = corrections.abolition_effects(FILES, file)
            rows = [part, file, file.file, *(row for effect in effects for row in effect.rows)]
            yield Effect(subject + "".join(effect.text for effect in effects), partial(_undo_abolition, file), rows)


def _undo_abolition(last: PersonalFileVersion, write: WriteContext) -> None:
    corrections.undo_abolition(last, reason=write.reason, actor=write.actor)


def _activity_undo_effects(version: ActivityVersion) -> Iterator[Effect]:
    """Yield the effects on files of undoing an activity's registration.

    Files registered with the activity are undone with it. Any other file that uses the activity blocks the undo of its
    first version, unless it is still being filed and was drafted before that registration.
    """
    for file in version.companions.filter(status=FilingStatus.REGISTERED):
        for effect in corrections.registration_effects(FILES, file):
            yield replace(effect, text=f"個人情報ファイル「{file.name}」：{effect.text}")
    files = PersonalFileVersion.objects.all().serving(version.activity_id).exclude(status=FilingStatus.WITHDRAWN)
    # A file that was already being filed before the registration does not depend on it.
    since = version.history.filter(status=version.status).order_by("history_id").values("history_date")[:1]
    earlier = PersonalFileVersion.history.filter(history_date__lt=since).values("id")
    files = files.exclude(valid_from=None, pk__in=earlier)
    if version.is_first and (names := named(one.name for one in files.exclude(filed_with=version))):
        yield Effect(f"個人情報ファイル{names}が、この業務を利用しています。先にファイルから業務を外してください。")
