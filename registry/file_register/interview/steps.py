"""Which pages a filing is asked, and where a draft goes on."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from django.urls import reverse
from django.utils import timezone

from nerima_core.common.forms import WardModelForm
from nerima_core.organization import modules
from nerima_core.web.interview import Page, Question, read_pages, read_questions, resume_at
from registry.activities.custom_fields import values as custom_values
from registry.activities.forms import EditActivityForm
from registry.activities.models import ActivityStatus, ActivityVersion
from registry.activities.procedure import filings
from registry.activities.services import REQUIRED_TO_SUBMIT
from registry.activities.sheet_fields import ACTIVITY_FIELDS, EntryField
from registry.file_register.forms import EditPersonalFileForm
from registry.file_register.interview.facts import Version
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.steps import required_on
from registry.file_register.sheet_fields import FILE_FIELDS


@dataclass(frozen=True, eq=False)
class Kind:
    """`code` ends the names of its routes."""

    code: str
    short: str
    print_route: str
    model: Any
    pages: list[Page[Question]]
    fields: Sequence[EntryField]
    form: type[WardModelForm]  # of a draft


CUSTOM_PAGE = "custom"
QUESTIONS = read_questions("filing", Question)
_PAGES = read_pages("filing", QUESTIONS)
ACTIVITY = Kind(
    "activity", "業務", "print_activity", ActivityVersion, _PAGES["activity"], ACTIVITY_FIELDS, EditActivityForm
)
FILE = Kind(
    "personal_file",
    "個人情報ファイル",
    "print_file_entry",
    PersonalFileVersion,
    _PAGES["personal_file"],
    FILE_FIELDS,
    EditPersonalFileForm,
)


def kind_of(version: Version) -> Kind:
    return ACTIVITY if isinstance(version, ActivityVersion) else FILE


def custom_questions(version: Version) -> list[Question]:
    fields = custom_values.fields_of(version)
    return [Question(field.name, field.label, fields=[field.name], label=field.label) for field in fields]


def pages_of(version: Version) -> list[Page[Question]]:
    """The municipality's custom fields are asked on a last page."""
    pages = kind_of(version).pages
    questions = custom_questions(version)
    if not questions:
        return pages
    return [*pages, Page(CUSTOM_PAGE, "独自項目", "つぎの項目も入力してください", questions)]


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
    return is_unsaid and is_new(version) and modules.is_on("files")


@dataclass(frozen=True)
class Step:
    """A page of one sheet."""

    record: Version
    page: Page[Question]

    @property
    def kind(self) -> Kind:
        return kind_of(self.record)

    @property
    def url(self) -> str:
        return url_for("answer", self.record, self.page.slug)

    @property
    def place(self) -> tuple[int, int]:
        slugs = [*(page.slug for page in self.kind.pages), CUSTOM_PAGE]
        return self.record.pk if self.kind is FILE else 0, slugs.index(self.page.slug)

    @property
    def is_awaited(self) -> bool:
        if self.page.slug == CUSTOM_PAGE:
            return bool(custom_values.missing_labels(self.record))
        return not self.is_done

    @property
    def is_done(self) -> bool:
        if not self.record.pk:
            return False
        if self.page.slug == CUSTOM_PAGE:
            return bool(self.record.custom_values) and not self.is_awaited
        if self.page.slug == "keeping":
            return not lacks_keeping(self.record) or len(filings.parts_of(self.record)) > 1
        if self.page.slug == "entry" and not (self.record.lock or self.record.replaces_id):  # drafted, and never seen
            return False
        needed = {*needed_of(self.record)} & {name for one in self.page.questions for name in one.fields}
        return all(getattr(self.record, name) not in (None, "", []) for name in needed)


def steps_of(version: Version) -> list[Step]:
    """Those of its whole filing. The 業務 has answered the first page of its files."""
    parts = filings.parts_of(version) if version.pk else [version]
    return [
        Step(part, page)
        for part in parts
        if part.status == ActivityStatus.DRAFT
        for page in pages_of(part)
        if page.slug != "file" or kind_of(parts[0]) is FILE
    ]


def check_url(version: Version) -> str:
    """Of 回答の確認."""
    drafts = (one for one in filings.parts_of(version) if one.status == ActivityStatus.DRAFT)
    return url_for("submit", next(drafts, version))


def resume_url(version: Version) -> str:
    """The first page that is not done, else 回答の確認, where a returned draft, a change and a 廃止 open."""
    is_asked = not (version.return_reason or version.replaces_id)
    return resume_at(steps_of(version) if is_asked else [], lambda: check_url(version))
