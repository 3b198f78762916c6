"""Saves the answers about an activity or a file, and carries changed facts over to related entries with
the same text.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from typing import Any, cast

from django.db import transaction
from django.utils import timezone

from nerima_core.common import regime
from nerima_core.common.wareki import BLANK, PartialDate
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from nerima_core.organization.models import Department
from registry.activities import services as activities
from registry.activities.models import Activity, ActivityVersion
from registry.activity_filing.facts import (
    KEEPING,
    Version,
    answers_of,
    current_versions,
    files_of,
    is_same,
    keeping_of,
    shared_facts_of,
    values_to_carry_over,
)
from registry.activity_filing.questions import QUESTIONS, companion_of, is_new, kind_of, label_of
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.counting import count_on, hold_count
from registry.file_register.services.drafting import create_personal_file, edit_personal_file
from registry.file_register.services.steps import revise_personal_file
from registry.filing.procedure import transitions
from registry.filing.sheets.overwrite_check import version_to_change
from registry.filing.states import UNNAMED, FilingStatus
from registry.filing.timeline import timeline_of

Facts = Mapping[str, Any]


def may_change(actor: Actor, version: Version) -> bool:
    """Return whether `actor` may edit this version of an activity or file, or draft a change if it is registered.

    Always False for a request for abolition (廃止).
    """
    verb = "revise" if version.status == FilingStatus.REGISTERED else "edit"
    return not version.ends_on and rules.may_on(actor, f"{verb}_{kind_of(version).code}", version)


@transaction.atomic
def start_file(
    *, department: Department, values: Mapping[str, Any], used_by: Sequence[Activity], actor: Actor
) -> PersonalFileVersion:
    """Create a personal file's draft, filling in blank shared facts from the first activity in `used_by`.

    `has_sensitive` is not copied if the activity answered it under another legal definition.
    """
    given = _with_kind(values)
    for activity in current_versions(ActivityVersion.objects.filter(activity__in=used_by[:1]), "activity_id"):
        facts = shared_facts_of(activity)
        if activity.sensitive_label != regime.on(timezone.localdate()).sensitive_data:
            del facts["has_sensitive"]  # the activity answered under another legal definition of sensitive data
        given = facts | {name: value for name, value in given.items() if value not in ("", None)}
    file = create_personal_file(department=department, values=given, activities=used_by, actor=actor)
    _count(file, given.get("persons", ""), actor)
    return file


@transaction.atomic
def answer_questions(
    version: Version,
    *,
    values: Mapping[str, Any],
    lock: int,
    actor: Actor,
    followers: Sequence[Version] | None = None,
) -> list[Version]:
    """Save form answers to the draft of an activity or a file, and copy changed shared values to related entries.

    `followers` are those entries; their changed drafts are returned. None means the activity's files that the actor may
    change, or none for a file. Raises what `edit_activity` and `edit_personal_file` raise.
    """
    before = shared_facts_of(version)
    if "starts_on" in values:
        _align_change_dates(version, values["starts_on"], actor)
    if isinstance(version, PersonalFileVersion):
        file = _save(version, values, lock, actor)
        return _carry_over(
            file, before, shared_facts_of(file), followers or [], f"{label_of(file)}の変更に伴う変更", actor
        )
    if followers is None:
        followers = [file for file in files_of([version.activity_id]) if may_change(actor, file)]
    former_start = version.started_on
    keeping = values.get("keeping", "")
    sentences = {code: one.sentence for code, one in QUESTIONS["keeping"].choices.items()}
    if sentences.get(keeping) and values.get("media", version.media) in sentences.values():
        values = {**values, "media": sentences[keeping]}
    saved = activities.edit_activity(version, values=dict(values), lock=lock, actor=actor)
    followed = _carry_over(
        saved, before, shared_facts_of(saved), followers, f"業務「{saved.name}」の変更に伴う変更", actor
    )
    if former_start and former_start != saved.started_on:
        _move_starts(saved, former_start, actor)
    if keeping:
        _apply_keeping(saved, keeping, actor)
    return followed


@transaction.atomic
def answer_page(
    version: Version,
    *,
    values: Mapping[str, Any],
    file_values: Facts | None,
    lock: int,
    actor: Actor,
) -> None:
    """Save a page of form answers to a draft, and `file_values` to the new personal file that is submitted with it.

    A blank value for a fact that the file shares with the activity takes the activity's value. If `file_values` is
    None, only the answers are saved.
    """
    answer_questions(version, values=values, lock=lock, actor=actor)
    version.refresh_from_db()
    if file_values is not None and (file := companion_of(version)):
        known = shared_facts_of(version) | {"name": file.name}
        if file.name == UNNAMED:
            known["name"] = _file_name(version)
            file_values = {"name": "", **file_values}
        filled = {name: known.get(name, value) if value in ("", None) else value for name, value in file_values.items()}
        _save(file, filled, file.lock, actor)


@transaction.atomic
def answer_cell(
    version: Version, *, values: Mapping[str, Any], followers: Sequence[Version], actor: Actor
) -> list[Version]:
    """Save one cell of a draft activity or file, even if other cells were saved meanwhile.

    Changed shared values are copied to the related entries in `followers`, whose changed drafts are returned.

    The caller checks this cell for edit conflicts. A file's activities are separate rows that the check cannot see, so
    they are rejected after any save since the `lock` in `values`.
    """
    version = lock_and_authorize(version, actor, f"edit_{kind_of(version).code}")
    lock = values["lock"] if "activities" in values else version.lock
    for follower in followers:
        follower.refresh_from_db()
    return answer_questions(version, values=values, lock=lock, followers=followers, actor=actor)


@transaction.atomic
def change_cell(
    version: Version,
    *,
    values: Mapping[str, Any],
    lock: int,
    followers: Sequence[Version],
    reason: str,
    actor: Actor,
    starts_on: date | None = None,
) -> tuple[Version, list[Version]]:
    """Draft a change to one cell of a registered activity or file, and to the `followers` that had the same value.

    `followers` are related activities and files. Return the draft and their drafts. If only a file's count of persons
    changes, not from a future date, and no follower is an activity, it is recorded directly and `(version, [])` is
    returned.

    `values` were entered over the text of `version`. Raises StaleEdit, or OtherVersion if the version in force on
    `starts_on` has other text there.
    """
    version = lock_and_authorize(version, actor, f"revise_{kind_of(version).code}")
    # these two are always answered again
    retyped = [name for name in values if name not in ("has_sensitive", "has_my_number")]
    version_to_change(version, lock=lock, starts_on=starts_on, read_cell=lambda read: answers_of(read, retyped))
    day = starts_on or version.valid_from
    followers = [timeline_of(one).base(one, max(day or date.min, timezone.localdate())) for one in followers]
    before = shared_facts_of(timeline_of(version).base(version, starts_on))
    if isinstance(version, PersonalFileVersion) and _is_plain_count(values, followers, starts_on):
        for file in cast(list[PersonalFileVersion], [version, *followers]):
            count_on(file.file, starts_on or timezone.localdate(), values["persons"], actor)
        return version, []
    draft = _change(version, values, reason, None, actor, starts_on)
    return draft, _carry_over(draft, before, shared_facts_of(draft), followers, reason, actor)


def _is_plain_count(values: Facts, followers: Sequence[Version], day: date | None) -> bool:
    """Return whether an edit changes only a personal file's count of persons, and so needs no formal change (変更).

    Returns False if `day` is in the future, or if `followers`, the entries to update with it, include an activity.
    """
    if values.keys() != {"persons"} or any(isinstance(follower, ActivityVersion) for follower in followers):
        return False
    return day is None or day <= timezone.localdate()


def _carry_over(
    source: Version, before: Facts, after: Facts, followers: Iterable[Version], reason: str, actor: Actor
) -> list[Version]:
    """Copy the values changed from `before` to `after` to related entries that had the old ones; return their drafts.

    `followers` are those activities and files. An activity must come before the files, whose changes are then submitted
    with it.
    """
    drafts = []
    lead = source if isinstance(source, ActivityVersion) else None
    for follower in followers:
        if values := values_to_carry_over(follower, before, after):
            if "items" in values and source.has_my_number is not None:  # the same items have the same categories
                values |= {"has_sensitive": source.has_sensitive, "has_my_number": source.has_my_number}
            if values.keys() == {"persons"} and not values["persons"]:
                continue  # a count is never emptied
            drafts.append(draft := _change(follower, values, reason, lead, actor, source.starts_on))
            if lead is None and isinstance(draft, ActivityVersion):
                lead = draft
    for file in (one for one in [source, *drafts] if isinstance(one, PersonalFileVersion)):
        if lead and file.status == FilingStatus.DRAFT and file.replaces_id and not file.filed_with_id:
            file.store_as(actor, action="edit_personal_file", filed_with=lead)
    return drafts


def _change(
    version: Version, values: Facts, reason: str, lead: ActivityVersion | None, actor: Actor, day: date | None
) -> Version:
    """Save `values` to a draft and return the draft. For a registered version, first create the draft of a change."""
    if version.status == FilingStatus.REGISTERED and isinstance(version, ActivityVersion):
        version = activities.revise_activity(version, reason=reason, actor=actor, starts_on=day)
    elif version.status == FilingStatus.REGISTERED and isinstance(version, PersonalFileVersion):
        version = revise_personal_file(version, reason=reason, filed_with=lead, actor=actor, starts_on=day)
    return _save(version, values, version.lock, actor) if values else version


def _save(draft: Version, values: Mapping[str, Any], lock: int, actor: Actor) -> Version:
    if isinstance(draft, ActivityVersion):
        return activities.edit_activity(draft, values=dict(values), lock=lock, actor=actor)
    used_by = values.get("activities")
    saved = edit_personal_file(draft, values=_with_kind(values), activities=used_by, lock=lock, actor=actor)
    _count(saved, values.get("persons", ""), actor)
    return saved


def _with_kind(values: Mapping[str, Any]) -> dict[str, Any]:
    if values.get("keeping") not in KEEPING:
        return dict(values)
    kind, has_twin = KEEPING[values["keeping"]]
    return {**values, "kind": kind, "has_manual_twin": has_twin}


def _count(file: PersonalFileVersion, text: str, actor: Actor) -> None:
    if not text or is_same(shared_facts_of(file)["persons"], text):
        return
    if is_new(file):
        count_on(file.file, timezone.localdate(), text, actor)
    else:
        hold_count(file, text, WriteContext(actor, "edit_personal_file", ""))


def _file_name(activity: Version) -> str:
    stem = activity.name.removesuffix("業務").removesuffix("事務").removesuffix("に関する")[:190]
    return UNNAMED if activity.name == UNNAMED else f"{stem}ファイル"


def _coming_start(activity: ActivityVersion) -> PartialDate:
    """Return the activity's start date if it is not in the past, or else a blank date.

    The start of an activity that is already running does not show since when a file has been held.
    """
    start: PartialDate = activity.started_on
    if start.end and start.end >= timezone.localdate():
        return start
    return BLANK


def _align_change_dates(version: Version, day: date | None, actor: Actor) -> None:
    """Set the start date of the other changes in the version's filing to `day`, since all take effect together.

    Those that `actor` may not edit are skipped.
    """
    for part in transitions.parts_of(version):
        if part != version and part.replaces_id and may_change(actor, part):
            _save(part, {"starts_on": day}, part.lock, actor)


def _move_starts(activity: ActivityVersion, former_start: PartialDate, actor: Actor) -> None:
    for file in files_of([activity.activity_id]):
        is_drafted_with_it = is_new(file) and file.filed_with_id == activity.pk
        if is_drafted_with_it and file.held_from == former_start and may_change(actor, file):
            _save(file, {"held_from": activity.started_on}, file.lock, actor)


def _apply_keeping(activity: ActivityVersion, keeping: str, actor: Actor) -> None:
    """Apply the answer on how an activity keeps its data (保有の方法) to its draft and its new personal files.

    If the data can be searched by person, draft a file if the activity uses none, or else update the kind of its first
    new file. If it cannot, withdraw the new files. The answer "unconfirmed" leaves the files alone.
    """
    is_searchable = None if keeping == "unconfirmed" else keeping in KEEPING
    if is_searchable != activity.is_searchable:
        activity.store_as(actor, action="edit_activity", is_searchable=is_searchable)
    used = files_of([activity.activity_id])
    own = [one for one in used if one.filed_with_id == activity.pk and not one.replaces_id]
    if is_searchable is False:
        for file in own:
            transitions.withdraw(file, reason="検索できる形では保有しないため", actor=actor)
    elif is_searchable and not used:
        values = {"name": _file_name(activity), "keeping": keeping, "held_from": _coming_start(activity)}
        start_file(department=activity.department, values=values, used_by=[activity.activity], actor=actor)
    elif is_searchable and own and keeping_of(own[0]) != keeping:
        _save(own[0], {"keeping": keeping}, own[0].lock, actor)
