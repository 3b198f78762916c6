"""The declaration of a master table, and the registry that each app fills from its `masters.py`."""

import dataclasses
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass
from datetime import date
from enum import Enum
from functools import cache
from typing import Any

from django import forms
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.module_loading import autodiscover_modules

from nerima_core.organization import features
from nerima_core.organization.edit_effects import Effects, on_referring_rows
from nerima_core.organization.models import AccessChange, User
from nerima_core.web.columns import Column


class Group(Enum):
    """The headings of the master data index page, in display order."""

    ORGANIZATION = "組織・利用者"
    REGISTERS = "台帳"
    DISCLOSURES = "開示等請求"
    INCIDENTS = "事故"
    COUNCILS = "審議会"
    AUDITS = "点検"
    PUBLICATION = "公表・様式"


# (row, the form's cleaned data, actor, reason) → the access change that awaits a second administrator, if any
Save = Callable[[Any, Mapping[str, Any], User, str], AccessChange | None]


@dataclass(frozen=True)
class Occasion:
    """A real-world event that calls for changing a setting, such as a new mayor taking office.

    The master data index lists occasions first, sorted by `order`.

    fields    the fields that the event concerns; the form collapses the others
    see_also  a dict from the code of another master to a description of what to change there
    """

    code: str
    title: str
    order: int
    fields: Sequence[str] = ()
    see_also: Mapping[str, str] = dataclasses.field(default_factory=dict)


@dataclass(frozen=True)
class Master:
    """The declaration of a master table, from which its list, detail, create, edit and end pages are generated.

    code         identifies the master in URLs
    description  a short text, shown on the index and above the form
    columns      field names or Columns for the list; the period is added if the model has one
    name         the title of the pages, instead of the model's verbose name
    form         a ModelForm with extra fields or validation; use the admin's form if there is one
    fields       the form's fields; by default those that `form` names, else all editable ones
    optional_notes  by field, the text shown instead of "optional" (任意) if some rows require the field
    action       the permission rule for writing, and the audit trail's action unless `save` is set
    search       the fields that the search box searches
    filters      fields with choices, each shown as a drop-down filter
    initial      returns the initial values for a new row
    save         saves a row, instead of `save_as`
    effects      describes how an edit affects stored rows, for the user to confirm
    note         a warning shown above the form of an existing row
    is_single    the table has at most one row, which `create_url` edits once it exists
    has_default  the single row's `initial` values apply until it is saved, so the index links to its form
    can_create   whether rows can be added on these pages
    can_end      False if rows are ended by another procedure
    create_page  the URL name of a page that creates more than the bare row, for users who may open it
    after_create returns the URL to redirect to after creating a row, instead of the list
    after_save   returns the URL to redirect the user to after a save that needs no approval, or "" for the usual one
    listed       narrows the QuerySet of the list
    links        returns (label, URL) pairs for a row's page
    series       the fields shared by all periods of one setting; empty if the whole table is one setting,
                 and None if its rows are independent items of a list
    can_change   False if a row cannot be succeeded by a changed copy, as when its name is unique or cases
                 are counted by it
    fallbacks    returns the texts that apply on a day in place of empty fields
    may_stay_undecided  whether the first row may leave its yes/no questions unanswered
    occasions    the events that call for changing this master
    natural_key  the fields that identify a row in any municipality; with them, the admin exports and imports the rows
    """

    code: str
    model: Any
    group: Group
    description: str
    columns: Sequence[str | Column]
    _: KW_ONLY
    name: str = ""
    form: type[forms.ModelForm] = forms.ModelForm
    fields: Sequence[str] = ()
    optional_notes: Mapping[str, str] | None = None
    action: str = "edit_reference"
    search: tuple[str, ...] = ()
    filters: Sequence[str] = ()
    initial: Callable[[], dict[str, Any]] = dict
    save: Save | None = None
    effects: Effects = on_referring_rows
    note: str = ""
    is_single: bool = False
    has_default: bool = False
    can_create: bool = True
    can_end: bool = True
    create_page: str = ""
    after_create: Callable[[Any], str] | None = None
    after_save: Callable[[User], str] | None = None
    listed: Callable[[QuerySet], QuerySet] = QuerySet.all
    links: Callable[[Any], Sequence[tuple[str, str]]] | None = None
    series: Sequence[str] | None = None
    can_change: bool = True
    fallbacks: Callable[[date], Mapping[str, str]] | None = None
    may_stay_undecided: bool = False
    occasions: Sequence[Occasion] = ()
    natural_key: Sequence[str] = ()

    @property
    def title(self) -> str:
        """The master's display name: `name` if set, else the model's verbose name."""
        return self.name or str(self.model._meta.verbose_name)

    @property
    def is_on(self) -> bool:
        """Whether the feature that owns this master, by its code or by its app, is switched on."""
        return features.is_on(self.code, self.model._meta.app_label)

    @property
    def has_period(self) -> bool:
        """Whether the master's model has a validity period: `valid_from` (inclusive) and `valid_to` (exclusive)."""
        return {"valid_from", "valid_to"} <= {field.name for field in self.model._meta.fields}

    @property
    def is_endable(self) -> bool:
        """Whether the master has a page that ends a row's validity."""
        return self.can_end and self.has_period

    @property
    def is_changeable(self) -> bool:
        """Whether the master has a page that changes a row from a given date onward."""
        return self.can_change and self.is_endable

    @property
    def is_one_setting(self) -> bool:
        return self.series is not None and not self.series

    @property
    def change_url(self) -> str:
        return reverse("change_master", args=[self.code])

    def occasion_url(self, occasion: Occasion) -> str:
        if self.is_single:
            return self.create_url
        return f"{self.change_url}?occasion={occasion.code}"

    @property
    def list_url(self) -> str:
        """The URL of the list of the master's rows."""
        return reverse("master_rows", args=[self.code])

    @property
    def admin_url(self) -> str:
        """The URL of the master's list in the admin."""
        return reverse(f"admin:{self.model._meta.app_label}_{self.model._meta.model_name}_changelist")

    @property
    def index_url(self) -> str:
        """The URL that the index links to for this master: its form if it has a default, else its list."""
        return self.create_url if self.has_default else self.list_url

    @property
    def create_url(self) -> str:
        """The URL of the form for a new row of the master."""
        return reverse("create_master", args=[self.code])


_MASTERS: dict[str, Master] = {}


def register(*masters: Master) -> None:
    """Add the masters to the registry. Each app calls this from its `masters.py`.

    Raises ValueError if a code is already taken.
    """
    for master in masters:
        if _MASTERS.setdefault(master.code, master) is not master:
            raise ValueError(f"two masters have the code {master.code!r}")


@cache
def all_masters() -> Mapping[str, Master]:
    """Return all registered masters by code, importing each app's `masters.py` on the first call.

    They are loaded after the apps' admins, because the declarations share forms with them.
    """
    autodiscover_modules("masters")
    return _MASTERS
