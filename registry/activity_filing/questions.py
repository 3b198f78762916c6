"""What the page of a 業務 or a file asks, and where a draft goes on."""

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
from registry.filing.states import UNNAMED, ActivityStatus


@dataclass(frozen=True, eq=False)
class RegisterKind:
    """`code` ends the names of its routes."""

    code: str
    short: str
    sheet: str
    heading: str  # of its page of questions
    print_route: str
    model: Any
    fields: Sequence[EntryField]
    form: type[ProjectModelForm]  # of a draft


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
    """The municipality's custom fields come last. `key` names other groups than those of its kind."""
    kind = kind_of(version)
    groups = GROUPS[key or kind.code]
    return [*groups, Group(f"{kind.short}の独自項目", custom_questions(version), column=2, opens=groups[-1].opens)]


def url_for(verb: str, version: Version, *args: str) -> str:
    """Of the route that does `verb` to this kind."""
    return reverse(f"{verb}_{kind_of(version).code}", args=[version.pk, *args])


def tab_of(version: Version) -> str:
    return f"{kind_of(version).code}-{version.pk}"


def label_of(version: Version) -> str:
    return f"{kind_of(version).short}「{version.name}」"


def is_new(version: Version) -> bool:
    """Whether it is a first draft."""
    return version.status != ActivityStatus.REGISTERED and not version.replaces_id


def needed_of(version: Version) -> list[str]:
    """The fields without which a page is not left. A new 業務 must say what its file is drafted from."""
    custom = [field.name for field in custom_values.required_fields(version)]
    if kind_of(version) is FILE:
        return [*required_on(timezone.localdate()), *custom]
    return [*REQUIRED_TO_SUBMIT, *custom, *(["items", "has_sensitive", "collected_from"] if is_new(version) else [])]


def lacks_keeping(version: Version) -> bool:
    """Whether nobody has said yet if this new 業務 has a file."""
    is_unsaid = isinstance(version, ActivityVersion) and version.is_searchable is None
    return is_unsaid and is_new(version) and features.is_on("files")


def drafts_of(version: Version) -> list[Version]:
    return [part for part in transitions.parts_of(version) if part.status == ActivityStatus.DRAFT]


def companion_of(version: Version) -> PersonalFileVersion | None:
    """Return the new file that is asked about on the page of this 業務."""
    parts = drafts_of(version) if version.pk and kind_of(version) is ACTIVITY else []
    return next((part for part in parts if isinstance(part, PersonalFileVersion) and is_new(part)), None)


def lacks_answers(version: Version) -> bool:
    questions = [question for group in GROUPS[kind_of(version).code] for question in group.questions]
    own = {name for question in questions for name in question.fields}.intersection(needed_of(version))
    is_open = any(getattr(version, name) in (None, "", [], UNNAMED) for name in own)
    return is_open or bool(custom_values.missing_labels(version))


def _is_awaited(version: Version) -> bool:
    if isinstance(version, PersonalFileVersion):
        is_unseen = version.filed_with_id is not None and not (version.lock or version.replaces_id)
        return is_unseen or lacks_answers(version)
    return lacks_answers(version) or (lacks_keeping(version) and len(transitions.parts_of(version)) == 1)


def awaited_url(drafts: Iterable[Version]) -> str:
    """Return the page of the first draft with open questions, if any."""
    return next((url_for("answer", draft) for draft in drafts if _is_awaited(draft)), "")


def check_url(version: Version) -> str:
    """Of 回答の確認."""
    return url_for("submit", next(iter(drafts_of(version)), version))


def resume_url(version: Version) -> str:
    """The page with open questions, else 回答の確認, where a returned draft, a change and a 廃止 open."""
    drafts = [] if version.return_reason or version.replaces_id else drafts_of(version)
    if drafts and (file := companion_of(drafts[0])) and _is_awaited(file):
        return url_for("answer", drafts[0])
    return awaited_url(drafts) or check_url(version)
