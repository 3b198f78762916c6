"""Notifications about records that concern more than the department of one proposal."""

from collections.abc import Collection, Iterable
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import Actor
from nerima_core.notices.services import tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Department, Role
from registry.activities.models import ActivityVersion
from registry.records.models import Partner
from registry.records.models.record_versions import OWNER
from registry.records.register.current_names import (
    has_other_address,
    records_with_activities,
    records_with_partners,
    with_predecessors,
)
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE
from registry.records.states import UNDECIDED

_SHEETS_STAY = "記録票の記載は変わりません。"


def notify(departments: Iterable[Department], text: str, url: str, *, actor: Actor, office: bool = False) -> None:
    """Notify the clerks and heads of `departments`, and the office if `office` is true; each once, and
    never `actor`.
    """
    today = timezone.localdate()
    people = [user for one in departments for user in holders([Role.CLERK, Role.HEAD], today, one)]
    people += holders([Role.OFFICE], today) if office else []
    for user in dict.fromkeys(people):
        if user.pk != actor.pk:
            tell(user, text, url)


def notify_of_partner(partner: Partner, text: str, *, actor: Actor, also: Iterable[QuerySet] = ()) -> None:
    """Notify the departments whose current records name `partner` or a predecessor of it, or are in `also`."""
    partners = with_predecessors([partner])
    records = [records_with_partners(kind, partners) for kind in KINDS.values() if kind is not OUT_OF_PURPOSE]
    notify(_departments([*records, *also]), f"{text}{_SHEETS_STAY}", partner.get_absolute_url(), actor=actor)


def notify_of_partner_name(partner: Partner, before: str, *, actor: Actor) -> None:
    """Notify the departments whose current records name `partner`, if its name has changed from `before`."""
    if partner.name != before:
        notify_of_partner(partner, f"相手方「{before}」の名称が、「{partner}」に変更されました。", actor=actor)


def notify_of_partner_address(partner: Partner, before: str, *, actor: Actor) -> None:
    """Notify the departments whose current records name `partner`, if its address has changed from `before`."""
    if has_other_address(before, partner.address):
        text = f"相手方「{partner}」の住所が、「{partner.address}」に変更されました。一括反映までは、"
        notify_of_partner(partner, text, actor=actor)


def notify_of_activity(activity: int, text: str, *, actor: Actor) -> None:
    """Notify the departments whose current records name the activity, as their own or as the providing activity."""
    records = [records_with_activities(kind, [activity]) for kind in KINDS.values()]
    url = reverse("view_impact", args=["activity", activity])
    notify(_departments(records), f"{text}{_SHEETS_STAY}", url, actor=actor)


def is_renaming(version: ActivityVersion) -> bool:
    """Return whether the activity version is a change that renames the activity."""
    before: Any = version.replaces
    return before is not None and name_key(before.name) != name_key(version.name)


def notify_of_activity_name(version: ActivityVersion, actor: Actor, **kwargs: Any) -> None:
    """Handle `activity_registered`: if the version renames the activity, notify the departments whose
    records name it.
    """
    before: Any = version.replaces
    if version.valid_from and is_renaming(version):
        text = f"業務「{before.name}」の名称が、{format_date(version.valid_from)}から「{version.name}」になります。"
        notify_of_activity(version.activity_id, text, actor=actor)


def _departments(records: Collection[QuerySet[Any]]) -> QuerySet[Department]:
    """Return the departments that own any of `records` that is undecided, in force or yet to begin."""
    is_not_over = Q(valid_from__isnull=False) & ~Q(valid_to__lte=timezone.localdate())
    current = is_not_over | Q(valid_from=None, status__in=UNDECIDED)
    owners = Q(pk__in=[])
    for rows in records:
        owners |= Q(pk__in=rows.filter(current).order_by().values(owner=OWNER))
    return Department.objects.filter(owners)
