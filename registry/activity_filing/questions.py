"""The questions for filing an activity or a file, and the page on which work on a draft continues."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.forms import ProjectModelForm
from nerima_core.organization import features
from nerima_core.web.interview import Group, Question, read_groups, read_questions
from registry.activities.custom_fields import values as custom_values
from registry.activities.forms import EditActivityForm
from registry.activities.models import ActivityVersion
from registry.activities.services import REQUIRED_TO_SUBMIT
from registry.activities.sheet_fields import ACTIVITY_FIELDS, EntryField
from registry.activity_filing.facts import Version
from registry.file_register.forms import EditPersonalFileForm
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.steps import required_on
from registry.file_register.sheet_fields import FILE_FIELDS
from registry.filing.procedure import transitions
from registry.filing.states import UNNAMED, FilingStatus


@dataclass(frozen=True, eq=False)
class RegisterKind:
    """The settings of the filing pages that differ between activities and files.

    `code` is the suffix of their URL names.
    """

    code: str
    short: str
    sheet: str
    heading: str  # the heading of its page of questions
    print_route: str
    model: Any
    fields: Sequence[EntryField]
    form: type[ProjectModelForm]  # the form that edits a draft


QUESTIONS = read_questions("filing", Question)
GROUPS = read_groups("filing", QUESTIONS)
ACTIVITY = RegisterKind(
    "activity",
    "業務",
    "登録票",
    "個人情報を扱う業務を始める",
    "print_activity",
    ActivityVersion,
    ACTIVITY_FIELDS,
    EditActivityForm,
)
FILE = RegisterKind(
    "personal_file",
    "個人情報ファイル",
    "単票",
    "名簿やデータベースを作る",
    "print_file_entry",
    PersonalFileVersion,
    FILE_FIELDS,
    EditPersonalFileForm,
)


def kind_of(version: Version) -> RegisterKind:
    return ACTIVITY if isinstance(version, ActivityVersion) else FILE


def custom_questions(version: Version) -> list[Question]:
    fields = custom_values.fields_of(version)
    return [Question(field.name, field.label, fields=[field.name], label=field.label) for field in fields]


def groups_of(version: Version, key: str = "") -> list[Group[Question]]:
    """Return the question groups for filing an activity or a file, with the municipality's custom fields last.

    `key` names an entry of `GROUPS` to use instead of the one for the version's kind.
    """
    kind = kind_of(version)
    groups = GROUPS[key or kind.code]
    return [*groups, Group(f"{kind.short}の独自項目", custom_questions(version), column=2, opens=groups[-1].opens)]


def url_for(verb: str, version: Version, *args: str) -> str:
    """Return the URL of the route `<verb>_activity` or `<verb>_personal_file` for the version."""
    return reverse(f"{verb}_{kind_of(version).code}", args=[version.pk, *args])


def tab_of(version: Version) -> str:
    return f"{kind_of(version).code}-{version.pk}"


def label_of(version: Version) -> str:
    return f"{kind_of(version).short}「{version.name}」"


def is_new(version: Version) -> bool:
    """Return whether the version is an entry's first and is not registered yet."""
    return version.status != FilingStatus.REGISTERED and not version.replaces_id


def needed_field_names(version: Version) -> list[str]:
    """Return the names of the fields that must be filled in before the user can continue from the page of questions.

    A new activity also needs the fields from which its file is drafted.
    """
    custom = [field.name for field in custom_values.required_fields(version)]
    if kind_of(version) is FILE:
        return [*required_on(timezone.localdate()), *custom]
    return [*REQUIRED_TO_SUBMIT, *custom, *(["items", "has_sensitive", "collected_from"] if is_new(version) else [])]


def is_file_question_unanswered(version: Version) -> bool:
    """Return whether the version is a new activity and nobody has yet said whether it keeps a personal data file.

    Always False if the file register is switched off.
    """
    is_unsaid = isinstance(version, ActivityVersion) and version.is_searchable is None
    return is_unsaid and is_new(version) and features.is_on("files")


def drafts_of(version: Version) -> list[Version]:
    return [part for part in transitions.parts_of(version) if part.status == FilingStatus.DRAFT]


def companion_of(version: Version) -> PersonalFileVersion | None:
    """Return the draft of the new file whose questions are on this activity's page, or None."""
    parts = drafts_of(version) if version.pk and kind_of(version) is ACTIVITY else []
    return next((part for part in parts if isinstance(part, PersonalFileVersion) and is_new(part)), None)


def lacks_answers(version: Version) -> bool:
    questions = [question for group in GROUPS[kind_of(version).code] for question in group.questions]
    own = {name for question in questions for name in question.fields}.intersection(needed_field_names(version))
    is_open = any(getattr(version, name) in (None, "", [], UNNAMED) for name in own)
    return is_open or bool(custom_values.missing_labels(version))


def _needs_answers(version: Version) -> bool:
    if isinstance(version, PersonalFileVersion):
        is_unseen = version.filed_with_id is not None and not (version.lock or version.replaces_id)
        return is_unseen or lacks_answers(version)
    return lacks_answers(version) or (is_file_question_unanswered(version) and len(transitions.parts_of(version)) == 1)


def open_questions_url(drafts: Iterable[Version]) -> str:
    """Return the URL of the questions of the first draft that still needs answers, or ""."""
    return next((url_for("answer", draft) for draft in drafts if _needs_answers(draft)), "")


def check_url(version: Version) -> str:
    """Return the URL of the page on which the filing's answers are checked and submitted (回答の確認)."""
    return url_for("submit", next(iter(drafts_of(version)), version))


def resume_url(version: Version) -> str:
    """Return the URL at which work on the draft resumes: the first page with open questions, else the confirmation
    page.

    A returned draft, a change and an abolition (廃止) always open on the confirmation page (回答の確認).
    """
    drafts = [] if version.return_reason or version.replaces_id else drafts_of(version)
    if drafts and (file := companion_of(drafts[0])) and _needs_answers(file):
        return url_for("answer", drafts[0])
    return open_questions_url(drafts) or check_url(version)
