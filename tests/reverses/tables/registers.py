"""業務登録 and 個人情報ファイル."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from nerima_core.files import scanning
from nerima_core.files.kinds import FileType
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.reorganizing import reorganize
from registry.activities import services as activities
from registry.activities.corrections import ACTIVITIES
from registry.activities.entry_updates import queries as copies
from registry.activities.entry_updates.services import undo_entry_update, update_entries
from registry.activities.scans import SCANS as ACTIVITY_SCANS
from registry.activities.transfers import services as transfers
from registry.file_register.scans import SCANS as FILE_SCANS
from registry.file_register.services import drafting
from registry.file_register.services.corrections import FILES
from registry.file_register.services.entry_days import correct_entry_days
from registry.file_register.services.publishing import remove_file_entry
from registry.file_register.services.renaming import rename_file_section
from registry.file_register.services.steps import (
    abolish_personal_file,
    register_personal_file,
    request_file_abolition,
    revise_personal_file,
)
from registry.filing.procedure import transitions
from registry.filing.procedure.corrections import undo_abolition, undo_registration
from registry.filing.procedure.withdrawals import undo_withdrawal
from registry.filing.states import FilingStatus
from registry.records.sheets.kinds import OUTSOURCING
from tests.file_register.factories import VALUES as FILE
from tests.file_register.factories import counted, policy, published, registered_file
from tests.files.conftest import SAMPLES
from tests.records.factories import migrated
from tests.registry.factories import VALUES as ACTIVITY
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.remains import STORED_FILE, attached_again, returned, withdrawn_first_version, withdrawn_version
from tests.reverses.running import clock
from tests.reverses.ward import DAY, business_of

SINCE = date(2024, 4, 1)
SCAN = {"name": "見本.pdf", "content": SAMPLES[FileType.PDF], "title": ""}


def create_activity(w):
    values = ACTIVITY | {"number_as_printed": "1303-01", "responsible": w.department.head_title}
    return activities.create_activity(department=w.department, values=values, actor=w.clerk)


def create_personal_file(w):
    return drafting.create_personal_file(department=w.department, values=FILE, actor=w.clerk)


def shared_pairs(model, create, its, scans, services, furnish, first_registration_leaves):
    """Both registers have these steps. Returns the start at which an entry is in force, and the pairs."""
    register, revise, abolish = services

    @start(on=DAY)
    def nothing(w):
        pass

    @start(nothing)
    def draft(w):
        w.version = create(w)

    @start(draft)
    def submitted(w):
        transitions.submit(w.version, actor=w.clerk)

    @start(submitted)
    def registered(w):
        w.version = register(w.version, on=SINCE, actor=w.office)
        furnish(w)

    @start(registered)
    def change_submitted(w):
        w.change = transitions.submit(revise(w.version, reason=REASON, actor=w.clerk), actor=w.clerk)

    def withdraw_result(w):
        transitions.withdraw(w.result, reason=REASON, actor=w.clerk)

    return registered, [
        Pair(create.__name__, nothing, create, withdraw_result, stays=withdrawn_first_version(model)),
        Pair(
            scans.attach,
            draft,
            lambda w: scanning.attach(scans, w.version, **SCAN, actor=w.clerk),
            lambda w: scanning.remove(scans, w.result, reason=REASON, actor=w.clerk),
            stays=STORED_FILE,
            stays_again=attached_again(f"{model}Scan"),
        ),
        Pair(
            its.submit,
            draft,
            lambda w: transitions.submit(w.version, actor=w.clerk),
            lambda w: transitions.send_back(w.version, reason=REASON, actor=w.office),
            stays=returned(f"{model}Version.return_reason: '' -> *", "task *_drafts of *差戻し*"),
        ),
        Pair(
            its.withdraw,
            submitted,
            lambda w: transitions.withdraw(w.version, reason=REASON, actor=w.clerk),
            lambda w: undo_withdrawal(w.version, reason=REASON, actor=w.clerk),
        ),
        Pair(
            register.__name__,
            submitted,
            lambda w: register(w.version, on=DAY, actor=w.office),
            lambda w: undo_registration(w.version, reason=REASON, actor=w.office),
            stays=first_registration_leaves,
        ),
        Pair(
            register.__name__,
            change_submitted,
            lambda w: register(w.change, on=DAY, reason=REASON, actor=w.office),
            lambda w: undo_registration(w.change, reason=REASON, actor=w.office),
        ),
        Pair(
            revise.__name__,
            registered,
            lambda w: revise(w.version, reason=REASON, actor=w.clerk),
            withdraw_result,
            stays=withdrawn_version(model),
        ),
        Pair(
            abolish.__name__,
            registered,
            lambda w: abolish(w.version, on=DAY, reason=REASON, actor=w.office),
            lambda w: undo_abolition(w.version, reason=REASON, actor=w.office),
        ),
    ]


def add_record(w):
    migrated(OUTSOURCING, department=w.department, business=business_of(w.version))


def publish(w):
    w.entry = published(counted(w.version, "2,000人", SINCE), SINCE)


activity, ACTIVITY_PAIRS = shared_pairs(
    "Activity",
    create_activity,
    ACTIVITIES,
    ACTIVITY_SCANS,
    [activities.register_activity, activities.revise_activity, activities.abolish_activity],
    add_record,
    {"Activity.number: None -> '1303-01'": "a number that was given out is never given to another business"},
)
file, FILE_PAIRS = shared_pairs(
    "PersonalFile",
    create_personal_file,
    FILES,
    FILE_SCANS,
    [register_personal_file, revise_personal_file, abolish_personal_file],
    publish,
    {},
)


def transfer(w):
    return transfers.transfer_activity(w.version, department=w.other_department, on=DAY, reason=REASON, actor=w.office)


def plan_and_complete_transfer(w):
    """The reverse takes back the plan too."""
    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(timezone, "now", clock(DAY - timedelta(days=7)))
        planned = transfer(w)
    return transfers.complete_activity_transfer(planned, actor=w.office)


def undo_transfer(w):
    transfers.undo_activity_transfer(w.result, reason=REASON, actor=w.office)


@start(file)
def department_merged(w):
    reorganize([w.department], [w.other_department], on=DAY, actor=SYSTEM, reason="組織改正のため")
    w.version = w.version.file.versions.latest("valid_from")


def rename_section(w):
    names = {"section_name": "", "organ_name": ""}
    return rename_file_section(w.version, department=w.other_department, on=DAY, **names, reason=REASON, actor=w.office)


def undo_renaming(w):
    """As every undone registration, the change waits for the office again, which withdraws it."""
    change = undo_registration(w.result, reason=REASON, actor=w.office)
    transitions.withdraw(change, reason=REASON, actor=w.office)


@start(on=DAY)
def counter_moved(w):
    """Of a file that is not published: tests/registry/test_entry_updates.py follows the further 修正 of one that is."""
    counted(registered_file(w.department, SINCE), "10人", SINCE)
    policy(publishes_small=False, request_office="見本の新しい窓口")


def update_all(w):
    ((cause, entries),) = copies.waiting(DAY).items()
    return update_entries(cause=cause.key, chosen=[one.key for one in entries], on=DAY, reason=REASON, actor=w.office)


def head_pairs(model, create, approve, request, registered):
    """With the head's approval, and the department's request for 廃止."""

    @start(on=DAY)
    def awaiting_head(w):
        w.version = transitions.submit(create(w), actor=w.clerk, to=FilingStatus.AWAITING_HEAD)

    def send_back(w):
        """The office's return leads to the draft, from which the clerk asks again."""
        transitions.send_back(w.version, reason=REASON, actor=w.office)
        transitions.submit(w.version, actor=w.clerk, to=FilingStatus.AWAITING_HEAD)

    return [
        Pair(approve, awaiting_head, lambda w: transitions.approve(w.version, actor=w.head), send_back),
        Pair(
            request.__name__,
            registered,
            lambda w: request(w.version, on=DAY, reason=REASON, actor=w.clerk),
            lambda w: transitions.withdraw(w.result, reason=REASON, actor=w.clerk),
            stays=withdrawn_version(model),
        ),
    ]


PAIRS = [
    *head_pairs("Activity", create_activity, "approve_activity", activities.request_activity_abolition, activity),
    *head_pairs("PersonalFile", create_personal_file, "approve_personal_file", request_file_abolition, file),
    *ACTIVITY_PAIRS,
    Pair("transfer_activity", activity, transfer, undo_transfer, stays=withdrawn_version("Activity")),
    Pair(
        "complete_activity_transfer",
        activity,
        plan_and_complete_transfer,
        undo_transfer,
        stays=withdrawn_version("Activity"),
    ),
    *FILE_PAIRS,
    Pair(
        "rename_file_section",
        department_merged,
        rename_section,
        undo_renaming,
        stays=withdrawn_version("PersonalFile"),
    ),
    Pair(
        "update_entries",
        counter_moved,
        update_all,
        lambda w: undo_entry_update(w.result, reason=REASON, actor=w.office),
        stays=withdrawn_version("PersonalFile"),
        stays_again={"EntryUpdate * cause=counter *": "its undo log names the keys of its own versions"},
    ),
    Pair(
        "remove_file_entry",
        file,
        lambda w: remove_file_entry(w.version.file, on=DAY, reason=REASON, actor=w.office),
        lambda w: correct_entry_days(w.entry, published_on=SINCE, removed_on=None, reason=REASON, actor=w.office),
    ),
]
