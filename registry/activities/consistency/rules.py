"""The base class of consistency rules, the inconsistencies that they find, and the registry of all apps' rules."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from hashlib import sha256
from typing import Any, NamedTuple

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.module_loading import autodiscover_modules

from nerima_core.organization.models import Department
from registry.activities.models import Dismissal

OFFICE = "office"
CHANGE = "change"


@dataclass(frozen=True)
class Remedy:
    """A link to a page that resolves an inconsistency, shown to users who may take `action` on `row`."""

    label: str
    action: str
    row: Any
    url: str


def remedy(label: str, action: str, row: Any, *before: Any, query: str = "") -> Remedy:
    """Build a Remedy that links to the route `action`, whose arguments are `before` and then the row's primary key."""
    return Remedy(label, action, row, reverse(action, args=[*before, row.pk]) + query)


def is_in_force_on_or_after(version: Any, day: date) -> bool:
    """Return whether a version is in force on `day` or later."""
    return version.valid_from is not None and (version.valid_to or date.max) > day


class Cause(NamedTuple):
    """A common cause that groups the inconsistencies of several rows.

    `key` is a slug, and `title` describes the rows.
    """

    key: str
    title: str


@dataclass
class Inconsistency:
    """One row's violation of one consistency rule.

    fact          the plain values that it is based on; a dismissal lapses when they change
    since         its first day; None while the row has not taken effect, when it is only a warning on the page
    is_inherited  the row was already inconsistent when it was migrated (移行) from the previous register
    for_office    whether it is also the office's task, besides the row's departments'
    waits_for     who must act next if the row's departments cannot: the OFFICE, or the steps of a pending CHANGE
    is_blocking   whether it blocks a step of its case, which a dismissal would not unblock
    is_submitted  the filing that resolves it is with the office, which therefore has nobody to remind
    cause         inconsistencies with the same cause share one row on the home page
    needed_by     the last day for resolving it, if the usual time for that may be too long
    """

    rule: Rule
    row: Any
    words: str
    fact: Sequence[object]
    since: date | None
    remedies: Sequence[Remedy] = ()
    is_inherited: bool = False
    for_office: bool = False
    waits_for: str = ""
    is_blocking: bool = False
    dismissal: Dismissal | None = None
    cause: Cause | None = None
    is_submitted: bool = False
    needed_by: date | None = None

    @property
    def title(self) -> str:
        """The kind and name of the inconsistent row."""
        return self.rule.title_of(self.row)

    @property
    def url(self) -> str:
        """The URL of the inconsistent row's page."""
        return self.rule.url_of(self.row)

    @property
    def departments(self) -> list[Department]:
        """The departments whose task it is to resolve the inconsistency."""
        return self.rule.departments_of(self.row)

    @property
    def department_names(self) -> str:
        """The full names of the departments that must resolve the inconsistency, joined into one string."""
        return "、".join(department.full_name for department in self.departments)

    @property
    def is_visible(self) -> bool:
        """Whether the user for whom the inconsistency was looked up may see its row."""
        return bool(self.row.is_visible)

    @property
    def key(self) -> tuple[str, int, str]:
        """The key under which a user's "no action needed" (対応不要) for this inconsistency is stored.

        It is (rule code, pk of the row or of the entry that it is a version of, hash of `fact`).
        """
        digest = sha256("\n".join(map(str, self.fact)).encode()).hexdigest()
        return self.rule.code, self.row.serializable_value(self.rule.case_field), digest


class Rule:
    """The base class for a consistency rule: one way in which a register row can stop matching the facts.

    The task, the mark on the row's page, the line in an audit's precheck and the dismissal are all derived from the
    rule.
    """

    code: str  # in URLs and in stored dismissals, so it never changes
    label: str  # on a chip
    noun: str  # what its rows are called
    model: Any  # has `owned_by`, and a rule `view_<model>` in the permission table
    audited_in: str  # the register code of the audit item that shows its findings
    verb = ""  # the task's verb, if one action resolves it
    button = ""
    is_supervision = False  # only an audit item that is based on the Act checks it
    is_deadline = False  # it had to be resolved before `since`, so its task is overdue from then
    is_foreseen = False  # it can be known in advance, so it is due the day before `since`, even after that has passed
    is_legal_duty = False  # the public file register is wrong or incomplete meanwhile, so its task is never collapsed
    has_other_task = False  # the row's department already has another task for the same thing
    # what `may_apply` reads; including a status would invalidate the home pages' caches at each step
    columns: Sequence[str] = ()
    case_field = "pk"  # the foreign key to the entry that has the page, if the row is a version of one
    related: Sequence[str] = ()  # for `select_related`

    def may_apply(self, row: Any, day: date) -> bool:
        """Return False if the row's own fields show that it cannot violate this rule, so that no query is needed.

        The fields that it may read are listed in `columns`.
        """
        return True

    def rows(self, day: date) -> QuerySet:
        """Return the rows, of all departments, that may be inconsistent on `day`.

        An override may only filter, because the primary keys are read first.
        """
        raise NotImplementedError

    def read(self, rows: QuerySet) -> QuerySet:
        """Return `rows` with the related data that `misfits` and `departments_of` need."""
        return rows.select_related(*self.related) if self.related else rows

    def misfits(self, rows: Sequence[Any], day: date) -> Iterable[Inconsistency]:
        """Return the inconsistencies found in `rows`. The number of queries must not grow with the rows."""
        raise NotImplementedError

    def sift(self, rows: QuerySet, day: date) -> Mapping[int, Sequence[Any]]:
        """Preselect the `rows` that may be inconsistent, so that the home page need load only those in full.

        Return a dict from pk to whatever was already found for that row; by default all rows, with nothing found. Only
        a few columns are read, so that few writes invalidate the cached result.
        """
        return dict.fromkeys(rows.order_by().values_list("pk", flat=True), ())

    def sifted_misfits(
        self, rows: Sequence[Any], day: date, sifted: Mapping[int, Sequence[Any]]
    ) -> Iterable[Inconsistency]:
        """Return the inconsistencies in `rows`, which are the candidates that `sift` preselected for the home page.

        `sifted` is the result of `sift`, which an override may reuse.
        """
        return self.misfits(rows, day)

    def pages(self) -> Mapping[Any, str]:
        """Return a dict from each model whose page shows this rule's findings to the lookup from a row
        to that model.
        """
        return {self.model: "pk"}

    def shown_on(self, model: Any, key: Any) -> Q:
        """Return a Q for the rows whose inconsistencies are shown on the page of the `model` instance with the pk
        `key`.
        """
        return Q((self.pages()[model], key))

    def title_of(self, row: Any) -> str:
        """Return the row's title: its kind and its name."""
        return f"{self.noun}：{row}"

    def url_of(self, row: Any) -> str:
        """Return the URL of the row's page."""
        return str(row.get_absolute_url())

    def departments_of(self, row: Any) -> list[Department]:
        """Return the departments responsible for the row. They must agree with `model.owned_by`."""
        return [getattr(row, "owner", None) or row.department]

    def audit_registers(self, row: Any) -> Iterator[str]:
        """Yield the codes of the registers under which an audit lists this row's inconsistency: by default
        `audited_in`.
        """
        yield self.audited_in


_RULES: dict[str, Rule] = {}


def register[Declared: type[Rule]](rule: Declared, *arguments: Any) -> Declared:
    """Register a consistency rule class. Use it as a decorator, or call it once per set of constructor `arguments`."""
    declared = rule(*arguments)
    _RULES[declared.code] = declared
    return rule


@cache
def all_rules() -> Mapping[str, Rule]:
    """Return all consistency rules by code, importing the apps' rule modules on first use."""
    autodiscover_modules(
        "consistency_rules",
        "contracts.consistency_rules",
        "planning.consistency_rules",
        "register.consistency_rules",
        "review.consistency_rules",
        "surveys.consistency_rules",
    )
    return _RULES
