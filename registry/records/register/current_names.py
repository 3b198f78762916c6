"""Looks up the current names of a record's activities and partner. The record keeps the names it was filed with."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Sequence
from datetime import date
from typing import Any

from django.db.models import Case, F, OuterRef, Q, QuerySet, Subquery, Value, When
from django.utils import timezone

from nerima_core.common.text import name_key
from nerima_core.common.wareki import format_date
from registry.activities.models import ActivityVersion
from registry.records.models import Partner, RecordVersion
from registry.records.models.partners import name_on
from registry.records.partners.names import PartnerIndex, is_same_name, partner_key
from registry.records.register.last_days import versions_with_same_partner
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, RecordKind
from registry.records.states import Status

ACTIVITY_NAMES, PARTNER_NAMES = "activity_names", "partner_names"
_GIVEN_UP = (Status.WITHDRAWN, Status.REJECTED)


def activity_link_fields(kind: RecordKind) -> tuple[str, ...]:
    """Return the names of the record kind's foreign keys to activities. Each has its printed name in `<field>_name`."""
    return ("activity", "providing_activity") if kind is OUT_OF_PURPOSE else ("activity",)


def with_current_names(rows: QuerySet[Any], kind: RecordKind, day: date) -> QuerySet[Any]:
    """Annotate the records with the names on `day` that `renamed_activity` and `renamed_partner` read."""
    begun = ActivityVersion.objects.filter(valid_from__lte=day).order_by("-valid_from")
    names: dict[str, Any] = {
        f"{field}_now": Subquery(begun.filter(activity=OuterRef(field)).values("name")[:1])
        for field in activity_link_fields(kind)
    }
    if kind is not OUT_OF_PURPOSE:
        names |= {
            "partner_now": F("partner__name"),
            "partner_former_names": F("partner__former_names"),
            "successor_name": F("partner__successor__name"),
            "named_on": Value(day),
        }
    turn = versions_with_same_partner(kind)
    if kind is LINKAGE:  # A linkage's start date (結合年月日) stays that of its first partner.
        first_day = turn.order_by("valid_from").values("valid_from")[:1]
        names["partner_since"] = Case(When(partner_turn__gt=0, then=Subquery(first_day)))
    names["turn_ends"] = Subquery(turn.order_by("-valid_from", "-pk").values("valid_to")[:1])
    annotated: QuerySet[Any] = rows.annotate(**names)
    return annotated


def renamed_activity(record: Any, field: str = "activity") -> str:
    """Return the current name of the record's activity, or "" if the record already shows that name."""
    now = getattr(record, f"{field}_now", None) or ""
    printed = getattr(record, f"{field}_name", "")
    return "" if now == printed or name_key(now) == name_key(printed) else now


def renamed_partner(record: Any) -> str:
    """Return the current name of the record's partner if the record shows a former one, otherwise ""."""
    return _newer_name(record.partner_name, record.partner_now, record.partner_former_names or [], record.named_on)


def _newer_name(printed: str, latest: str, former_names: list[dict[str, str]], day: date) -> str:
    """Return a partner's name on `day` if the name `printed` on a record is a different, former one; otherwise "".

    So a record is not reported as outdated merely because the office linked it to a partner with another name.
    """
    now = name_on(latest, former_names, day)
    is_former = any(is_same_name(printed, row["name"]) for row in former_names)
    return now if is_former and not is_same_name(printed, now) else ""


def name_changes(record: Any) -> list[str]:
    """Return a sentence for each outdated name or address on the record, and for each successor of its partner.

    `record` must be annotated by `with_current_names`.
    """
    found = [
        f"{words}「{getattr(record, f'{field}_name')}」の現在の名称は、「{now}」です。"
        for field, words in (("activity", "業務"), ("providing_activity", "提供する業務"))
        if (now := renamed_activity(record, field))
    ]
    if not getattr(record, "partner_name", ""):
        return found
    # A record written before its partner was registered has only the name, and no link.
    partner = record.partner or PartnerIndex().find(record.partner_name)
    if partner is None:
        return found
    today = timezone.localdate()
    if now := _newer_name(record.partner_name, partner.name, partner.former_names, today):
        found.append(f"相手方「{record.partner_name}」の現在の名称は、「{now}」です。")
    address = partner.address_on(max(today, record.valid_from or today))
    is_old = address and name_key(address) == name_key(getattr(record.replaces, "partner_address", ""))
    if has_other_address(record.partner_address, address) and not is_old:
        found.append(f"相手方の台帳では、「{partner.name_on(today)}」の住所は「{address}」です。")
    return found + [succession_text(one) for one in with_successors(partner) if one.successor_id]


def has_other_address(printed: str, address: str) -> bool:
    return bool(printed and address) and name_key(printed) != name_key(address)


def succession_text(partner: Any) -> str:
    """Return a sentence that names the partner's successor and the date of the succession."""
    return f"相手方「{partner}」の承継先は、「{partner.successor}」です（{format_date(partner.succeeded_on)}から）。"


def with_successors(partner: Partner | None, book: PartnerIndex | None = None) -> Iterator[Partner]:
    """Yield `partner`, its successor, that one's successor, and so on. Each costs a query unless `book` is given."""
    seen = set()
    while partner is not None and partner.pk not in seen:
        seen.add(partner.pk)
        yield partner
        partner = book.by_pk.get(partner.successor_id or 0) if book else partner.successor


def names_of(partner: Partner) -> list[str]:
    """Return the partner's current name followed by its former names."""
    return [partner.name, *(row["name"] for row in partner.former_names)]


def other_names(kind: RecordKind, records: Sequence[Any]) -> dict[int, dict[str, str]]:
    """Return a dict from record pk to the other names, earlier or later, of its activities and its partner.

    Each value maps ACTIVITY_NAMES, and PARTNER_NAMES if the kind has a partner, to the names that the record does not
    show, one per line. It takes at most two queries.
    """
    fields = activity_link_fields(kind)
    keys = {getattr(record, f"{field}_id") for record in records for field in fields} - {None}
    registered: dict[int, list[str]] = defaultdict(list)
    versions = ActivityVersion.objects.filter(activity__in=keys, valid_from__isnull=False).order_by("-valid_from")
    for activity, name in versions.values_list("activity", "name"):
        registered[activity].append(name)
    book = _partner_index({record.partner_id for record in records}) if records and kind is not OUT_OF_PURPOSE else None
    found = {}
    for record in records:
        businesses = [name for field in fields for name in registered[getattr(record, f"{field}_id")]]
        found[record.pk] = {ACTIVITY_NAMES: _lines(businesses, [getattr(record, f"{one}_name") for one in fields])}
        if book is not None:
            partner = book.by_pk.get(record.partner_id) or book.find(record.partner_name)
            names = [name for one in with_successors(partner, book) for name in names_of(one)]
            found[record.pk][PARTNER_NAMES] = _lines(names, [record.partner_name])
    return found


def _lines(names: Iterable[str], on_sheet: Collection[str]) -> str:
    return "\n".join(name for name in dict.fromkeys(names) if name not in on_sheet)


def _partner_index(keys: Collection[int | None]) -> PartnerIndex:
    """Return a `PartnerIndex` of the partners in `keys` and of all that were renamed or are part of a succession."""
    successors = Partner.objects.filter(successor__isnull=False).values("successor")
    changed = ~Q(former_names=[]) | Q(successor__isnull=False) | Q(pk__in=successors)
    return PartnerIndex(among=changed | Q(pk__in=[key for key in keys if key]))


def with_predecessors(partners: Iterable[Partner]) -> list[Partner]:
    """Return `partners` and all their direct and indirect predecessors, in one query."""
    found = {partner.pk: partner for partner in partners}
    succeeded = list(Partner.objects.filter(successor__isnull=False)) if found else []
    while more := {one.pk: one for one in succeeded if one.successor_id in found and one.pk not in found}:
        found |= more
    return list(found.values())


def related_partners(partner: Partner) -> list[Partner]:
    """Return the partner and all whose chains of successors, as after a merger, end in the same partner as its own."""
    book = _partner_index([partner.pk])
    last = book.last_successor(book.by_pk[partner.pk])
    return [candidate for candidate in book.by_pk.values() if last in with_successors(candidate, book)]


def records_with_partners(kind: RecordKind, partners: Collection[Partner]) -> QuerySet[Any]:
    """Return the records of `kind` that are linked to one of `partners`, or are unlinked and have one of
    their names.
    """
    model: Any = kind.model
    keys = {partner_key(name) for partner in partners for name in names_of(partner)}
    unlinked = model.objects.filter(partner=None).order_by().values_list("partner_name", flat=True).distinct()
    spelt = [name for name in unlinked if partner_key(name) in keys] if keys else []
    rows: QuerySet[Any] = model.objects.filter(Q(partner__in=partners) | Q(partner=None, partner_name__in=spelt))
    return rows


def records_moved_to_successors(partner: Partner) -> list[QuerySet[RecordVersion]]:
    """Return the records that switched from `partner` to a company that succeeded it.

    There is one QuerySet per record kind that has a partner. The record itself, or the version that it replaces, named
    `partner` before. Withdrawn and rejected versions and ends (終了) are left out.
    """
    later, found = [one for one in with_successors(partner) if one != partner], []
    for kind in (one for one in KINDS.values() if one is not OUT_OF_PURPOSE):
        had = kind.model.history.filter(partner=partner).values("id")
        rows: QuerySet = kind.model.objects.filter(
            Q(pk__in=had) | Q(replaces__in=records_with_partners(kind, [partner]))
        )
        rows = rows.exclude(status__in=_GIVEN_UP)
        found.append(rows.filter(partner__in=later, ends_on=None))
    return found


def records_with_current_name(partner: Partner) -> list[QuerySet[RecordVersion]]:
    """Return the records that show the partner's current name, in any spelling.

    There is one QuerySet per record kind that has a partner. Withdrawn and rejected versions and ends (終了) are left
    out.
    """
    found = []
    for kind in (one for one in KINDS.values() if one is not OUT_OF_PURPOSE):
        rows = records_with_partners(kind, [partner]).filter(ends_on=None).exclude(status__in=_GIVEN_UP)
        names = set(rows.values_list("partner_name", flat=True))
        found.append(
            rows.filter(partner_name__in=[one for one in names if partner_key(one) == partner_key(partner.name)])
        )
    return found


def records_with_activities(kind: RecordKind, activities: Collection[int]) -> QuerySet[Any]:
    """Return the records of `kind` whose own or providing activity is one of `activities`."""
    on_a_side = Q()
    for field in activity_link_fields(kind):
        on_a_side |= Q((f"{field}__in", activities))
    rows: QuerySet[Any] = kind.model.objects.filter(on_a_side)
    return rows
