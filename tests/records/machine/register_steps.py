"""Steps of activities, files and misfits."""

from functools import partial

from django.utils import timezone

from registry.activities import corrections
from registry.activities import services as activities
from registry.activities.consistency import services as misfits
from registry.activities.models import ActivityTransfer
from registry.file_register.kinds import PublicRegister
from registry.file_register.services import drafting as file_drafting
from registry.file_register.services import publishing
from registry.file_register.services import steps as file_steps
from registry.file_register.services.corrections import FILES, correct_personal_file
from registry.file_register.services.steps import abolish_personal_file, register_personal_file, revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import correct_abolition, correct_day, undo_abolition, undo_registration
from registry.filing.states import UNDECIDED, FilingStatus
from tests.file_register.factories import VALUES as FILE
from tests.records.machine.steps import REASON, by, plain, result, step
from tests.records.machine.ward import TODAY
from tests.registry.factories import VALUES as ACTIVITY


def goes_on(rows, version):
    return rows.is_last(version) and version.valid_to is None


def is_abolished(rows, version):
    return rows.is_last(version) and version.valid_to is not None


def is_newest(rows, version):
    """But for the versions of transfers."""
    return version.valid_from and all(one.moved for one in rows.course(version) if one.valid_from > version.valid_from)


def can_change(rows, version):
    return is_newest(rows, version) and rows.course(version)[-1].valid_to is None


def department(version):
    return version.department


def some_activities(ward):
    known = list(dict.fromkeys(one.activity for one in ward.rows.activities if one.valid_from))
    return ward.random.sample(known, min(len(known), ward.one_of(0, 1, 1, 1, 2)))


def new_file(ward):
    return ward.mirrored("file", FILE | {"name": ward.word("ファイル")})


def moved_every_part(result):
    """Return whether the step that gave `result` wrote every part of its filing."""
    return len({one.history.latest().request_id for one in transitions.parts_of(result)}) == 1


def hand_on_again(row, result):
    """A submission also takes along the files that were drafted after the first one."""
    return partial(transitions.submit, row, to=row.status) if moved_every_part(result) else None


def why_abolished(row):
    return {"abolition_reason": getattr(row, "file", row).abolition_reason or REASON, "reason": REASON}


def other_end(ward, row):
    return {"on": ward.day(), **why_abolished(row)}


def shared_steps(table, create, register, revise, abolish, correct, its):
    """Both registers have these; `its` is the `Register`, which names the shared ones."""
    submitted, registered, abolished = [its.submit], [register.__name__], [abolish.__name__]

    def declare(service, values, name="", **options):
        step(table, name=name or service.__name__, **options)(
            lambda ward, row: partial(service, row, **values(ward, row))
        )

    def day(ward, row):
        return {"on": ward.day(), "reason": REASON}

    def words(ward, row):
        return {
            "values": ward.mirrored(row.REGISTER, {"name": ward.word("訂正した名称")}),
            "lock": row.lock,
            "reason": REASON,
        }

    def perhaps_alone(ward, row):
        return {"reason": REASON, "alone": ward.chance(0.3)}

    def old_day(row, result):
        return partial(correct_day, row, on=row.valid_from, registered_on=row.registered_on, reason=REASON)

    def old_end(row, result):
        """A later end may complete a transfer that the activity had missed; the way back begins with its undo."""
        missed = ActivityTransfer.objects.completed().filter(activity=getattr(row, "activity_id", 0))
        if missed.filter(on__gte=row.valid_to or result.valid_to, on__lt=result.valid_to).exists():
            return None
        return partial(correct_abolition, result, on=row.valid_to or result.valid_to, **why_abolished(row))

    def unregister(row, result):
        """A change that was registered after another than it was drafted from keeps what it took from that."""
        is_rebased = any(
            getattr(row, name, "") != getattr(result, name, "") for name in ("name", "purpose", "section_name")
        )
        is_orphaned = not row.department.exists_on(timezone.localdate())  # the undo hands it to the successor
        return None if row.ends_on or is_rebased or is_orphaned else partial(undo_registration, row, reason=REASON)

    def give_back(row, result):
        """A return also takes back the parts of its filing that were submitted before."""
        return partial(transitions.send_back, row, reason=REASON) if moved_every_part(result) else None

    plain(transitions.submit, table, name=its.submit, reason=False, weight=6, undo=give_back, after=[create])
    plain(transitions.send_back, table, name=its.send_back, weight=0.5, undo=hand_on_again, after=submitted)
    plain(transitions.withdraw, table, name=its.withdraw, weight=0.5, after=[create])
    declare(register, day, weight=6, undo=unregister, after=submitted)
    plain(revise, table, when=can_change, undo=by(transitions.withdraw, result))
    declare(abolish, day, when=can_change, weight=0.7, undo=by(undo_abolition, result, alone=True))
    declare(correct, words, weight=0.4)
    declare(correct_day, day, its.correct_day, when=lambda rows, row: not row.moved, weight=0.7, undo=old_day)
    declare(
        undo_registration,
        lambda ward, row: {"reason": REASON},
        its.undo_registration,
        when=lambda rows, row: is_newest(rows, row) and not row.moved,
        weight=0.8,
        after=registered,
    )
    declare(correct_abolition, other_end, its.correct_abolition, when=is_abolished, undo=old_end, after=abolished)
    declare(undo_abolition, perhaps_alone, its.undo_abolition, when=is_abolished, after=abolished)


shared_steps(
    "activities", "create_activity", activities.register_activity, activities.revise_activity,
    activities.abolish_activity, corrections.correct_activity, corrections.ACTIVITIES,
)  # fmt: skip
shared_steps(
    "files", "create_personal_file", register_personal_file, revise_personal_file, abolish_personal_file,
    correct_personal_file, FILES,
)  # fmt: skip


@step("activities", asked=department, weight=0.3, undo=by(transitions.withdraw, result))
def create_activity(ward, beside):
    values = {"name": ward.word("業務"), "number_as_printed": f"1304-{ward.random.randrange(1, 100):02}"}
    values["responsible"] = beside.department.head_title
    return partial(
        activities.create_activity,
        department=beside.department,
        values=ward.mirrored("activity", ACTIVITY | values),
    )


@step("activities", weight=2, after=["create_activity"])
def edit_activity(ward, version):
    return partial(
        activities.edit_activity,
        version,
        values=ward.mirrored("activity", {"name": ward.word("業務")}),
        lock=version.lock,
    )


@step("activities", asked=department, weight=0.3, undo=by(transitions.withdraw, result))
def create_personal_file(ward, beside):
    values = {"values": new_file(ward), "activities": [beside.activity]}
    return partial(file_drafting.create_personal_file, department=beside.department, **values)


@step("files", weight=2, after=["create_personal_file"])
def edit_personal_file(ward, version):
    values = {"recipients": ward.one_of("", *(one.name for one in ward.rows.partners))}
    linked = some_activities(ward) if ward.chance(0.5) else None
    return partial(file_drafting.edit_personal_file, version, values=values, activities=linked, lock=version.lock)


def is_new(rows, version):
    return version.replaces_id is None and version.status in UNDECIDED


@step("activities", action="create_personal_file", when=is_new, asked=department, weight=3, after=["create_activity"])
def file_together(ward, draft):
    values = {"values": new_file(ward), "activities": [draft.activity]}
    return partial(file_drafting.create_personal_file, department=draft.department, **values)


def change_beside(rows, file):
    """The draft of a change of one of its activities."""
    named = {link.activity_id for link in rows.links if link.version_id == file.pk}
    drafts = (one for one in rows.activities if one.status == "draft" and one.replaces_id and not one.ends_on)
    return next((one for one in drafts if one.activity_id in named), None)


@step(
    "files",
    action="revise_personal_file",
    when=lambda rows, file: can_change(rows, file) and change_beside(rows, file),
    after=["revise_activity"],
)
def revise_together(ward, file):
    return partial(revise_personal_file, file, reason=REASON, filed_with=change_beside(ward.rows, file))


@step("activities", action="submit_activity", after=["create_activity", "file_together"])
def ask_head(ward, draft):
    return partial(transitions.submit, draft, to=FilingStatus.AWAITING_HEAD)


@step("activities", weight=4, after=["ask_head"])
def approve_activity(ward, version):
    return partial(transitions.approve, version)


@step("activities", action="register_activity", weight=3, after=["approve_activity"])
def register_and_publish(ward, version):
    return partial(transitions.register, version, on=ward.day(), publish=True)


@step("activities", when=can_change, weight=0.5, undo=by(transitions.withdraw, result))
def request_activity_abolition(ward, version):
    return partial(activities.request_activity_abolition, version, on=ward.day(), reason=REASON)


@step("files", when=can_change, weight=0.5, undo=by(transitions.withdraw, result))
def request_file_abolition(ward, version):
    return partial(file_steps.request_file_abolition, version, on=ward.day(), reason=REASON)


def is_published(rows, file):
    return any(entry.file_id == file.pk and entry.removed_on is None for entry in rows.entries)


@step("personal_files", when=lambda rows, file: not is_published(rows, file))
def publish_file_entry(ward, file):
    values = {"register": PublicRegister.ACT, "on": ward.day(-7, 0, 0), "confirmed": True, "reason": REASON}
    return partial(publishing.publish_file_entry, file, **values)


def is_outdated(rows, file):
    held = [one.pk for one in rows.files if one.file_id == file.pk and one.in_force(rows.today)]
    return held and any(
        one.file_id == file.pk and not one.removed_on and one.version_id not in held for one in rows.entries
    )


@step(
    "personal_files",
    when=is_outdated,
    weight=3,
    after=["publish_file_entry", "revise_personal_file", "submit_personal_file", "register_personal_file"],
    wishes=[TODAY],
)
def correct_file_entry(ward, file):
    return partial(publishing.correct_file_entry, file, on=ward.today)


@step("personal_files", when=is_published, weight=0.4, after=["publish_file_entry"])
def remove_file_entry(ward, file):
    return partial(publishing.remove_file_entry, file, on=ward.today, reason=REASON)


def undismiss(misfit, dismissal):
    return partial(misfits.undo_dismissal, misfit.row, rule=misfit.rule.code, reason=REASON)


@step(
    "misfits",
    when=lambda rows, misfit: not (misfit.dismissal or misfit.is_blocking),
    asked=lambda misfit: misfit.row,
    undo=undismiss,
    after=["abolish_activity"],
    wishes=[TODAY],
)
def dismiss_misfit(ward, misfit):
    return partial(misfits.dismiss_misfit, misfit.row, rule=misfit.rule.code, fact=misfit.key[-1], reason=REASON)


@step(
    "misfits",
    when=lambda rows, misfit: misfit.dismissal,
    asked=lambda misfit: misfit.row,
    weight=0.5,
    after=["dismiss_misfit"],
)
def undo_dismissal(ward, misfit):
    return undismiss(misfit, None)
