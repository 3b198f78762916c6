"""The declaration of a rule, what it finds, and the rules of all apps."""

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

OFFICE, CHANGE = "office", "change"


@dataclass(frozen=True)
class Remedy:
    """A page on which a misfit is settled; offered to whoever may do `action` on `row`."""

    label: str
    action: str
    row: Any
    url: str


def remedy(label: str, action: str, row: Any, *before: Any, query: str = "") -> Remedy:
    """For a route whose arguments are `before` and the row's key."""
    return Remedy(label, action, row, reverse(action, args=[*before, row.pk]) + query)


def lasts(version: Any, day: date) -> bool:
    """Return whether a version is in force on `day` or later."""
    return version.valid_from is not None and (version.valid_to or date.max) > day


class Cause(NamedTuple):
    """What the misfits of several rows have in common. `key` is a slug, and `title` names those rows."""

    key: str
    title: str


@dataclass
class Inconsistency:
    """One row that breaks one rule.

    fact          what it rests on, in plain values; a dismissal lapses when they change
    since         its first day; None while the row has not taken effect, when it is only a warning on the page
    is_inherited  it came in so from the former register (移行)
    for_office    whether it is a task of the office too, beside the row's departments
    waits_for     who must act next, where the row's departments cannot: the OFFICE, or the steps of a CHANGE under way
    is_blocking   whether it bars a step of its case, which no dismissal would lift
    is_submitted  the filing that settles it is with the office, which therefore has nobody to remind
    cause         the misfits that share it are one row of the home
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

    @property
    def title(self) -> str:
        """The row's kind and name."""
        return self.rule.title_of(self.row)

    @property
    def url(self) -> str:
        """The row's page."""
        return self.rule.url_of(self.row)

    @property
    def departments(self) -> list[Department]:
        """Whose task it is."""
        return self.rule.departments_of(self.row)

    @property
    def department_names(self) -> str:
        """The same in words."""
        return "、".join(department.full_name for department in self.departments)

    @property
    def is_visible(self) -> bool:
        """Whether the reader for whom it was found may see the row."""
        return bool(self.row.is_visible)

    @property
    def key(self) -> tuple[str, int, str]:
        """`rule`, `case` and `fact` of its dismissal."""
        digest = sha256("\n".join(map(str, self.fact)).encode()).hexdigest()
        return self.rule.code, self.row.serializable_value(self.rule.case_field), digest


class Rule:
    """One way in which a row can stop fitting.

    Its task, its mark on the row's page, its line in an audit's precheck and its dismissal follow from this.
    """

    code: str  # in URLs and in stored dismissals, so it never changes
    label: str  # on a chip
    noun: str  # what its rows are called
    model: Any  # has `owned_by`, and a rule `view_<model>` in the permission table
    audited_in: str  # the `audits.models.Register` whose item shows it
    verb = ""  # of its task, where one deed settles it
    button = ""
    is_supervision = False  # only an audit item worded under the Act asks for it
    is_deadline = False  # it had to be settled before `since`, so its task is overdue from then
    is_foreseen = False  # it can be known before `since`, so the day before is its day, also once that has passed
    is_legal_duty = False  # the ファイル簿 is wrong or lacks an entry meanwhile, so its task is never folded
    has_other_task = False  # the home of the row's department asks for the same already
    columns: Sequence[str] = ()  # that `may_apply` reads; a status among them would renew the homes at each step
    case_field = "pk"  # the foreign key to what has the page, where the row is a version of that
    related: Sequence[str] = ()  # for `select_related`

    def may_apply(self, row: Any, day: date) -> bool:
        """Return False where the row's own `columns` rule a misfit out, which spares its page and its 課 a query."""
        return True

    def rows(self, day: date) -> QuerySet:
        """The rows that may not fit on `day`, whoever's they are. Filters only: their keys are read first."""
        raise NotImplementedError

    def read(self, rows: QuerySet) -> QuerySet:
        """`rows` with all that `misfits` and `departments_of` need."""
        return rows.select_related(*self.related) if self.related else rows

    def misfits(self, rows: Sequence[Any], day: date) -> Iterable[Inconsistency]:
        """Of those rows that do not fit. Its queries must not grow with the rows."""
        raise NotImplementedError

    def sift(self, rows: QuerySet, day: date) -> Mapping[int, Sequence[Any]]:
        """The keys of the rows that a home must read whole, each with what is already known of its misfits.

        It reads few columns, so that few writes renew it.
        """
        return dict.fromkeys(rows.order_by().values_list("pk", flat=True), ())

    def sifted_misfits(
        self, rows: Sequence[Any], day: date, sifted: Mapping[int, Sequence[Any]]
    ) -> Iterable[Inconsistency]:
        """As `misfits`, of rows that `sift` has returned."""
        return self.misfits(rows, day)

    def pages(self) -> Mapping[Any, str]:
        """The models whose pages show its mark, each with the lookup that leads there from a row."""
        return {self.model: "pk"}

    def shown_on(self, model: Any, key: Any) -> Q:
        """The rows whose mark stands on the page of that row of `model`."""
        return Q((self.pages()[model], key))

    def title_of(self, row: Any) -> str:
        """Its kind and name."""
        return f"{self.noun}：{row}"

    def url_of(self, row: Any) -> str:
        """Its page."""
        return str(row.get_absolute_url())

    def departments_of(self, row: Any) -> list[Department]:
        """Those by which `model.owned_by` finds it."""
        return [getattr(row, "owner", None) or row.department]

    def audit_registers(self, row: Any) -> Iterator[str]:
        """Where they depend on the row."""
        yield self.audited_in


_RULES: dict[str, Rule] = {}


def register[Declared: type[Rule]](rule: Declared, *arguments: Any) -> Declared:
    """A class decorator. Called with `arguments` for its constructor, it registers one class several times."""
    declared = rule(*arguments)
    _RULES[declared.code] = declared
    return rule


@cache
def all_rules() -> Mapping[str, Rule]:
    """By code; found on first use, as the task sources are."""
    autodiscover_modules(
        "consistency_rules",
        "contracts.consistency_rules",
        "planning.consistency_rules",
        "register.consistency_rules",
        "review.consistency_rules",
        "surveys.consistency_rules",
    )
    return _RULES
