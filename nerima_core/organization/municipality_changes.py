"""Renames the dependent rows when the municipality's name, type or privacy office changes."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Q
from django.dispatch import Signal
from django.utils import timezone

from nerima_core.common.municipality import Municipality
from nerima_core.history.write_context import Actor
from nerima_core.organization.models import Department, DepartmentKind, OrganHead, Ward

# Sent with `renaming` inside the transaction of the change, so that higher-level apps can rename their own rows.
ward_renamed = Signal()


@dataclass(frozen=True)
class Renaming:
    """A change to the municipality's name, type or privacy office.

    `renames_office` is true if it corrects the office's name during set-up; later only a reorganization (組織改正)
    changes that.
    """

    before: Municipality
    after: Municipality
    renames_office: bool
    actor: Actor
    reason: str


def rename_dependent_rows(before: Municipality, after: Municipality, *, actor: Actor, reason: str) -> None:
    """Rename the departments and head's titles that still use the municipality's old names.

    Rows that were given other names are unchanged, and the privacy office is renamed only during set-up. Sends
    `ward_renamed` if the municipality or that office was renamed.
    """
    renames_office = before.office != after.office and _was_named_today()
    renaming = Renaming(before, after, renames_office, actor, reason)
    # `create_admin` names the head's organ (実施機関) 区長 while the municipality has no name.
    for head in dict.fromkeys([before.head, "区長"]):
        for suffix in ("", "部局"):
            _rename(DepartmentKind.ORGAN, head + suffix, after.head + suffix, renaming)
    if before.head != after.head:
        _retitle_heads(renaming)
    if renames_office:
        _rename(DepartmentKind.SECTION, before.office, after.office, renaming)
    if renames_office or before.name != after.name:
        ward_renamed.send(Ward, renaming=renaming)


def with_name(text: str, former: Iterable[str], name: str) -> str:
    """Return `text` with `name` in place of one of the `former` names, if it begins with one."""
    # The longest, because a corrected name may begin with the wrong one: 札幌, 札幌市.
    begins = max((one for one in (*former, name) if text.startswith(one)), key=len, default="")
    return name + text.removeprefix(begins) if begins else text


def _was_named_today() -> bool:
    trail = list(Ward.history.order_by("-history_id").values_list("name", "history_date"))
    today = timezone.localdate()
    earlier = [name for name, written in trail if timezone.localdate(written) < today]
    return not earlier or earlier[0] != trail[0][0]


def _rename(kind: str, old: str, new: str, renaming: Renaming) -> None:
    """Rename the current department of this kind from `old` to `new`.

    Does nothing if one called `new` already exists, or if several are called `old`.
    """
    if old == new:
        return
    found = list(Department.objects.as_of(timezone.localdate()).filter(kind=kind, name__in=[old, new]))
    if [one.name for one in found] != [old]:
        return
    (department,) = found
    department.name = new
    if department.head_title == f"{old}長":
        department.head_title = f"{new}長"
    department.save_as(renaming.actor, action="edit_organization", reason=renaming.reason)


def _retitle_heads(renaming: Renaming) -> None:
    """Update the titles of current and future heads to the municipality's new type, so that a city does not sign as
    区長.

    Heads who have left office keep their title.
    """
    old, new = renaming.before.head, renaming.after.head
    in_office = Q(valid_to=None) | Q(valid_to__gt=timezone.localdate())
    for head in OrganHead.objects.filter(in_office, title__startswith=old):
        head.title = head.title.replace(old, new)
        head.save_as(renaming.actor, action="edit_organization", reason=renaming.reason)
