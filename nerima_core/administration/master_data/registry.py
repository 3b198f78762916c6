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
    """The headings of the index, in its order."""

    ORGANIZATION = "組織・利用者"
    REGISTERS = "台帳"
    DISCLOSURES = "開示等請求"
    INCIDENTS = "事故"
    COUNCILS = "審議会"
    AUDITS = "点検"
    PUBLICATION = "公表・様式"


# (row, the form's cleaned data, actor, reason) → the request that waits for a second administrator, if any
Save = Callable[[Any, Mapping[str, Any], User, str], AccessChange | None]


@dataclass(frozen=True)
class Occasion:
    """Something that happens in an office and calls for a setting. The index lists these first, by `order`.

    fields    those that it concerns; the form folds the others away
    see_also  other masters by code, each with what must be changed there
    """

    code: str
    title: str
    order: int
    fields: Sequence[str] = ()
    see_also: Mapping[str, str] = dataclasses.field(default_factory=dict)


@dataclass(frozen=True)
class Master:
    """A tracked table with pages for its list, a row, a new row, an edit and the end of a row's validity.

    code         in the URLs
    description  one sentence on the index and above the form
    columns      fields' names or columns; the period is added where the model has `valid_to`
    name         on its pages, in place of the model's
    form         a model form with further fields or checks; the admin's, where that has one
    fields       those of the form, where neither it names them nor all editable ones are meant
    optional_notes  what stands in place of 「任意」 behind a field that some rows require
    action       the rule that allows writing, and the name of the write in the trail
    search       the fields of the search box
    filters      fields with choices, each a drop-down
    initial      what the form of a new row opens with
    save         in place of `save_as`
    effects      what an edit changes in stored rows, which is then asked about
    note         a caution above the form of a stored row
    is_single    at most one row, which `create_url` opens once it exists
    has_default  a single row's `initial` holds until it is saved, so the index leads straight to its form
    can_create   whether rows are added here
    can_end      False where another procedure ends a row
    create_page  a route that creates more than the bare row, for those who may open it
    after_create where a new row leads, in place of the list
    after_save   where any save leads the user, unless it gives an empty URL
    listed       narrows the rows of its list
    links        labels and URLs on a row's page
    series       the fields that the periods of one setting share; empty where the table is one setting, and None
                 where its rows are items of a list
    can_change   False where a row cannot be followed by a changed copy, as when its name is unique or cases are
                 counted by it
    fallbacks    what holds on a day for the fields that are empty
    may_stay_undecided  whether a first row can leave its questions open
    occasions    what leads an office to it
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

    @property
    def title(self) -> str:
        """Return its own name, or else that of its model."""
        return self.name or str(self.model._meta.verbose_name)

    @property
    def is_on(self) -> bool:
        """Whether its module is; a module owns a master by its code, or by its app."""
        return features.is_on(self.code, self.model._meta.app_label)

    @property
    def has_period(self) -> bool:
        """Whether a row holds from `valid_from` until before `valid_to`."""
        return {"valid_from", "valid_to"} <= {field.name for field in self.model._meta.fields}

    @property
    def is_endable(self) -> bool:
        """Whether it has the page that ends a row's validity."""
        return self.can_end and self.has_period

    @property
    def is_changeable(self) -> bool:
        """Say whether it has the page that changes a row from a day on."""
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
        """Of its rows."""
        return reverse("master_rows", args=[self.code])

    @property
    def index_url(self) -> str:
        """Where the index leads."""
        return self.create_url if self.has_default else self.list_url

    @property
    def create_url(self) -> str:
        """Of the form for a new row."""
        return reverse("create_master", args=[self.code])


_MASTERS: dict[str, Master] = {}


def register(*masters: Master) -> None:
    """Called by an app's `masters.py`."""
    for master in masters:
        if _MASTERS.setdefault(master.code, master) is not master:
            raise ValueError(f"two masters have the code {master.code!r}")


@cache
def all_masters() -> Mapping[str, Master]:
    """By code. Loaded after the apps' admins, with which the declarations share forms."""
    autodiscover_modules("masters")
    return _MASTERS
