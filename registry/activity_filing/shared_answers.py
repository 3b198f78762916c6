"""Finds the other sheets that an answer is copied to, so that its question can say so before it is saved."""

from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.web.interview import Question
from registry.activities.models import ActivityVersion
from registry.activity_filing.facts import SHARED_FIELDS, Version, is_same, related_to, shared_facts_of
from registry.activity_filing.questions import FILE, QUESTIONS, is_new, kind_of, label_of
from registry.activity_filing.services import may_change
from registry.file_register.models import PersonalFileVersion
from registry.filing.states import FilingStatus
from registry.filing.timeline import timeline_of


@dataclass(frozen=True)
class Follower:
    """A related activity or file whose registration sheet has the same answer as the one being edited.

    `label` names its cell with that answer, and `is_open` is whether the user may change it now.
    """

    version: Version
    label: str
    is_open: bool
    is_sibling: bool  # two files of one activity often have the same text but contain different data


def visible_relatives(version: Version, user: User) -> list[Version]:
    return [other for other in related_to(version) if rules.may_on(user, f"view_{other._meta.model_name}", other)]


def followers_of(version: Version, question: Question, user: User) -> list[Follower]:
    fact = shared_fact(version, question)
    if not fact:
        return []
    said = shared_facts_of(version)[fact]
    day = max(version.valid_from or date.min, timezone.localdate())
    followers = []
    for other in visible_relatives(version, user):
        name = fact if kind_of(other) is FILE else SHARED_FIELDS.get(fact)
        if name and is_same(shared_facts_of(timeline_of(other).base(other, day))[fact], said):
            asked = next(field.question for field in kind_of(other).fields if field.name == name)
            label = f"{label_of(other)}の「{QUESTIONS[asked].label}」"
            followers.append(Follower(other, label, may_change(user, other), kind_of(other) is kind_of(version)))
    return followers


def sharing_note(version: Version, question: Question, followers: list[Follower]) -> str:
    """Return a note for a question's field that names the related activities and files that its answer also updates.

    It also names those that cannot be updated now.
    """
    filled = [follower.label for follower in followers if follower.is_open and not follower.is_sibling]
    closed = [follower.label for follower in followers if not follower.is_open]
    note = _drafted_files_note(version, question)
    if filled:
        note += f"{'、'.join(filled)}にも反映します。"
    if closed:
        note += f"{'、'.join(closed)}は、手続中または他の課の所管のため、併せて変更できません。"
    return note


def shared_fact(version: Version, question: Question) -> str:
    """Return the name under which an activity and its files share this question's answer, or "" if it is not shared.

    The name is a key of `shared_facts_of`. A new file shares no answer unless its draft was returned.
    """
    if isinstance(version, ActivityVersion):
        names = SHARED_FIELDS | {"collection_method": "collected_from"}
        return next((fact for fact, name in names.items() if name in question.fields), "")
    # Edits to a new file only narrow what it copied from its activity. After a return they are fixes, which are shared.
    if is_new(version) and not version.return_reason:
        return ""
    return next((fact for fact in [*SHARED_FIELDS, "collection_method"] if fact in question.fields), "")


def _drafted_files_note(version: Version, question: Question) -> str:
    if isinstance(version, PersonalFileVersion) or question.key not in ("start", "keeping"):
        return ""
    files = list(version.companions.filter(status=FilingStatus.DRAFT, replaces=None).order_by("pk"))
    if files and question.key == "keeping":
        return f"{label_of(files[0])}の種別にも反映します。保有しない場合は、作成中のファイルを取り下げます。"
    moved = [label_of(file) for file in files if version.started_on and file.held_from == version.started_on]
    return f"{'、'.join(moved)}の「保有を始める年月日」にも反映します。" if moved else ""
