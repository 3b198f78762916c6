"""Reads the versions of activities, files and the four kinds of record in one common shape."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import ClassVar, NamedTuple, cast

from django.db.models import BigIntegerField, Exists, Expression, F, Field, OuterRef, Q, QuerySet, Subquery, Value
from django.db.models.functions import Cast, Coalesce, NullIf, TruncDate
from django.urls import reverse

from nerima_core.history.changes import label_of
from nerima_core.history.versions import VersionModel
from registry.activities import services as activities
from registry.activities.models import ActivityVersion, CollectingForm
from registry.file_register.models import FileActivity, PersonalFileVersion
from registry.file_register.services import drafting as files
from registry.filing.states import FilingStatus
from registry.records.models.parts import ChangeKind
from registry.records.models.record_versions import end_in_effect
from registry.records.models.renewals import RenewalChoice, RenewalLine
from registry.records.proposals.late_filings import began_before_filing
from registry.records.register.services.revisions import START_FIELDS
from registry.records.register_changes.periods import Period
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, RecordKind

_DAY = timedelta(days=1)
_NO_KEY = Cast(Value(None), BigIntegerField())


class Version(NamedTuple):
    """The few columns of a version from which its register's changes are worked out."""

    pk: int
    entry: int  # the row that all versions of one activity, file or record point to
    valid_from: date
    valid_to: date | None
    name: str
    summary: str  # what the row of a new entry shows
    counterpart: str
    filer: int
    owner: int  # the department that it was transferred to, or else the filer
    activity: int | None  # the activity with which a record is transferred
    provider: int | None
    is_move: bool  # made by a transfer or a reorganization, not by a filing
    is_renewal: bool
    is_late: bool | None  # it took effect before it was submitted
    end_reason: str

    def in_force(self, day: date) -> bool:
        return self.valid_from <= day and (self.valid_to is None or day < self.valid_to)


class FiledEnd(NamedTuple):
    """An accepted request to end an entry. `day` is the first day without it, if the request settles that.

    `pk` is None if the office entered the end without a request. `filed_on` is then the day of that entry.
    """

    pk: int | None
    day: date | None
    filed_on: date | None


@dataclass(frozen=True, eq=False)
class Register:
    """One of the six registers. A subclass says how its table is read."""

    code: str
    label: str
    list_page: str
    model: type[VersionModel]
    identity: str
    view_page: str
    history_page: str
    summary_label: str
    corrections: Sequence[str]  # the actions in the audit trail that correct an accepted version

    parts_label: ClassVar[str] = ""  # names the rows that `parts` reads

    @property
    def view_permission(self) -> str:
        return f"view_{self.model._meta.model_name}"

    def field(self, name: str) -> Field:
        return cast(Field, self.model._meta.get_field(name))

    @property
    def rows(self) -> QuerySet:
        """All the versions of the register."""
        return self.model._default_manager.all()

    def versions(self, condition: Q) -> list[Version]:
        """Return the versions that are in force on some day and meet `condition`, in one query.

        `condition` may name the aliases `filer`, `owner` and `followed_activity`.
        """
        paths = {"pk": "pk", "entry": self.identity, "valid_from": "valid_from", "valid_to": "valid_to"}
        columns = {name: F(path) for name, path in paths.items()} | self.columns()
        rows = self.rows.filter(Q(valid_to=None) | Q(valid_to__gt=F("valid_from")))
        rows = rows.alias(filer=columns["filer"], owner=columns["owner"], followed_activity=columns["activity"])
        rows = rows.filter(condition, valid_from__isnull=False).order_by()
        named = {f"version_{name}": columns[name] for name in Version._fields}
        return list(map(Version._make, rows.annotate(**named).values_list(*named)))

    def columns(self) -> dict[str, Expression | F | Q]:
        """Return an expression for each field of `Version` from `name` on."""
        raise NotImplementedError

    def filed_ends(self, period: Period) -> dict[int, FiledEnd]:
        """Return, by entry, the accepted requests that may have ended it during the period."""
        raise NotImplementedError

    def compared_fields(self, *, is_correction: bool) -> dict[str, str]:
        """Return the labels of the fields that a change or a correction is described by, in the sheet's order."""
        raise NotImplementedError

    def parts(self, keys: Collection[int]) -> Mapping[int, list[str]]:
        """Return, by version, the lines for its rows in another table."""
        return {}

    def url(self, version: Version, *, marks_change: bool) -> str:
        """Return the URL of the version's page, which can highlight what differs from the version before."""
        raise NotImplementedError


@dataclass(frozen=True, eq=False)
class FiledRegister(Register):
    """The register of activities or of files, whose versions are filed without a proposal."""

    editable: Sequence[str]
    end_reason: str

    def columns(self) -> dict[str, Expression | F | Q]:
        return {
            "name": F("name"),
            "summary": F("purpose"),
            "counterpart": Value(""),
            "filer": F("department"),
            "owner": F("department"),
            "activity": _NO_KEY,
            "provider": _NO_KEY,
            "is_move": F("moved"),
            "is_renewal": Value(False),
            "is_late": Q(valid_from__lt=self._first_submission()),
            "end_reason": F(self.end_reason),
        }

    def filed_ends(self, period: Period) -> dict[int, FiledEnd]:
        # A granted request is stored as withdrawn, so only the audit trail tells the two apart.
        granted = self.model.history.filter(id=OuterRef("pk"), action__startswith="register_")
        requests = self.rows.filter(Exists(granted), ends_on__isnull=False).order_by("pk")
        rows = requests.values_list(self.identity, "pk", self._first_submission())
        # The system only carries over old abolitions, whose day of filing is unknown.
        writes = self.model.history.filter(action__startswith="abolish_")
        entered = writes.exclude(history_user_id=None).order_by("history_id")
        days = entered.values_list(f"{self.identity}_id", TruncDate("history_date"))
        ends = {entry: FiledEnd(None, None, day) for entry, day in days}
        return ends | {entry: FiledEnd(pk, None, filed_on) for entry, pk, filed_on in rows}

    def compared_fields(self, *, is_correction: bool) -> dict[str, str]:
        names = [*self.editable, *(["valid_from", "valid_to"] if is_correction else [])]
        return {name: label_of(self.model, self.field(name)) for name in names}

    def url(self, version: Version, *, marks_change: bool) -> str:
        path = reverse(self.view_page, args=[version.entry])
        return f"{path}?as_of={version.valid_from.isoformat()}{'&changes=1' if marks_change else ''}"

    def _first_submission(self) -> Subquery:
        submissions: QuerySet = self.model.history.filter(id=OuterRef("pk"), status=FilingStatus.SUBMITTED)
        return Subquery(submissions.order_by("history_id").values(day=TruncDate("history_date"))[:1])


class ActivityRegister(FiledRegister):
    parts_label = "収集に用いる帳票"

    def parts(self, keys: Collection[int]) -> Mapping[int, list[str]]:
        lines: dict[int, list[str]] = defaultdict(list)
        for form in CollectingForm.objects.in_use().filter(version__in=keys):
            lines[form.version_id] += [form.line, *([form.notice_line] if any(form.notice) else [])]
        return lines


class FileRegister(FiledRegister):
    parts_label = "ファイルを利用する業務"

    def parts(self, keys: Collection[int]) -> Mapping[int, list[str]]:
        lines: dict[int, list[str]] = defaultdict(list)
        links = FileActivity.objects.filter(version__in=keys, is_linked=True).select_related("activity")
        for link in links.order_by("activity"):
            lines[link.version_id].append(str(link.activity))
        return lines


@dataclass(frozen=True, eq=False)
class RecordRegister(Register):
    """The register of one kind of record (記録票)."""

    kind: RecordKind

    def columns(self) -> dict[str, Expression | F | Q]:
        is_use = self.kind is OUT_OF_PURPOSE
        is_contract = self.kind is OUTSOURCING
        counterpart = F(_counterpart_field(self.kind))
        # A linkage has no mark of its own: it is renewed only with its contract.
        renewals = RenewalLine.objects.filter(choice=RenewalChoice.RENEW, proposal__isnull=False).values("proposal")
        return {
            "name": Coalesce(NullIf("subject", Value("")), "activity_name") if is_contract else F("activity_name"),
            "summary": counterpart,
            "counterpart": counterpart,
            "filer": F("proposal__department"),
            "owner": Coalesce("transferred_to", "proposal__department"),
            "activity": F("activity"),
            "provider": F("providing_department") if is_use else _NO_KEY,
            "is_move": Value(False),
            "is_renewal": Q(proposal__in=renewals) if self.kind is LINKAGE else Q(change_kind=ChangeKind.RENEWAL),
            "is_late": began_before_filing(self.kind),
            "end_reason": F("consent_end_reason") if is_use else Value(""),
        }

    def filed_ends(self, period: Period) -> dict[int, FiledEnd]:
        ends = self.kind.model.objects.filter(end_in_effect(), ends_on__range=(period.eve, period.last)).order_by()
        rows = ends.values_list(self.identity, "pk", "ends_on", "proposal__form_date")
        return {entry: FiledEnd(pk, last_day + _DAY, filed_on) for entry, pk, last_day, filed_on in rows}

    def compared_fields(self, *, is_correction: bool) -> dict[str, str]:
        # A change always has a first day of its own, which is the day of its row.
        left_out = set() if is_correction else {*START_FIELDS, *self.kind.not_copied}
        return {name: self.kind.label_of(name) for name in self.kind.editable if name not in left_out}

    def url(self, version: Version, *, marks_change: bool) -> str:
        return reverse(self.view_page, args=[version.pk]) + ("?changes=1" if marks_change else "")


def _counterpart_field(kind: RecordKind) -> str:
    return "providing_department_name" if kind is OUT_OF_PURPOSE else "partner_name"


def _record_register(kind: RecordKind) -> RecordRegister:
    return RecordRegister(
        code=kind.code,
        label=kind.short,
        list_page=kind.list_page,
        model=kind.model,
        identity=kind.identity,
        view_page=kind.view_page,
        history_page="record_history",
        summary_label=kind.label_of(_counterpart_field(kind)),
        corrections=["correct_record"],
        kind=kind,
    )


ACTIVITIES = ActivityRegister(
    code="activities",
    label="業務登録",
    list_page="activity_list",
    model=ActivityVersion,
    identity="activity",
    view_page="view_activity",
    history_page="activity_history",
    summary_label="業務の目的",
    corrections=["correct_activity", "correct_collecting_forms", "correct_activity_day", "correct_activity_abolition"],
    editable=activities.EDITABLE,
    end_reason="abolition_reason",
)
FILES = FileRegister(
    code="files",
    label="個人情報ファイル",
    list_page="personal_file_list",
    model=PersonalFileVersion,
    identity="file",
    view_page="view_personalfile",
    history_page="personal_file_history",
    summary_label="利用目的",
    corrections=["correct_personal_file", "correct_file_day", "correct_file_abolition"],
    editable=files.EDITABLE,
    end_reason="file__abolition_reason",
)
REGISTERS: Sequence[Register] = (ACTIVITIES, FILES, *map(_record_register, KINDS.values()))
