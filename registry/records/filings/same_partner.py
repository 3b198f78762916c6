"""The department's other sheets that still print a company's name or address which a change replaces."""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple

from django.db.models import Exists, OuterRef, Q
from django.utils import timezone

from nerima_core.history.approvals import change_reasons
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.contracts.company_values import changes_company
from registry.records.contracts.partner_names import partner_key
from registry.records.filings.links import question_url
from registry.records.models import RecordVersion
from registry.records.models.parts import WithPartner
from registry.records.sheets.kinds import KINDS, RecordKind, kind_of
from registry.records.states import Status

_FIELDS = ("partner_name", "partner_address")
_GIVEN_UP = (Status.WITHDRAWN, Status.REJECTED)


class LeftSheet(NamedTuple):
    """`url` opens its 変更 with the new name and address, for a user who may file it."""

    name: str
    url: str


def left_sheets(records: Sequence[RecordVersion], user: User) -> list[LeftSheet]:
    found = {}
    for change in records:
        if moved_values(change):
            for sheet in _printing_old(change):
                like = f"{kind_of(change).code}.{change.pk}"
                url = (
                    question_url(sheet, cell="partner", like=like) if rules.may_on(user, "revise_record", sheet) else ""
                )
                found[sheet] = LeftSheet(f"{kind_of(sheet).label}「{sheet.shown_title}」", url)
    return list(found.values())


def moved_values(change: RecordVersion) -> dict[str, str]:
    """Return the new name and address, as far as a change gives the same company another."""
    if not (isinstance(change, WithPartner) and change.is_change) or change.is_end or change.status in _GIVEN_UP:
        return {}
    values = {
        name: getattr(change, name) for name in _FIELDS if getattr(change, name) != getattr(change.replaces, name)
    }
    return {} if not values or change.is_called_off or changes_company(change) else values


def values_like(like: str, user: User) -> dict[str, object]:
    """Return what a 変更 takes from the change that `like` names, if the user may see that."""
    code, _, pk = like.partition(".")
    if code not in KINDS or not (pk.isascii() and pk.isdecimal() and len(pk) < 10):
        return {}
    kind = KINDS[code]
    change = rules.permitted(kind.model.objects.filter(pk=pk), user, kind.view_page).first()
    if change is None or not (values := moved_values(change)):
        return {}
    reasons = dict(change_reasons([change])) if rules.may_on(user, "view_proposal", change.proposal) else {}
    return {**values, "starts_on": kind.period(change)[0], "reason": reasons.get("変更の理由", "")}


def _printing_old(change: RecordVersion) -> Iterator[RecordVersion]:
    old = {name: getattr(change.replaces, name) for name in _FIELDS}
    is_renamed = "partner_name" in moved_values(change)
    day = max(kind_of(change).period(change)[0] or date.min, timezone.localdate())
    for kind in KINDS.values():
        if issubclass(kind.model, WithPartner):
            for sheet in _last_sheets(kind, change.owner.pk, day):
                is_same = partner_key(sheet.serializable_value("partner_name")) == partner_key(old["partner_name"])
                has_old_address = sheet.serializable_value("partner_address").split() == old["partner_address"].split()
                if is_same and (is_renamed or has_old_address):
                    yield sheet


def _last_sheets(kind: RecordKind, department: int, day: date) -> list[RecordVersion]:
    """Return those that last beyond `day`, and after which nothing has been filed."""
    versions = kind.model.objects
    later = versions.filter(Q(replaces=OuterRef("pk"), is_called_off=False)).exclude(status__in=_GIVEN_UP)
    changed = later.exclude(Q(partner_name=OuterRef("partner_name"), partner_address=OuterRef("partner_address")))
    lasting = versions.filter(Q(valid_to=None) | Q(valid_to__gt=day), valid_from__isnull=False, is_superseded=False)
    rows = lasting.filter(kind.model.owned_by([department]), ~Exists(changed), ~Exists(later.exclude(valid_from=None)))
    return list(rows.select_related("proposal").order_by("pk"))
