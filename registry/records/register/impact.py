"""関連記録一覧のうち、四つの記録票."""

from collections.abc import Iterable, Sequence
from datetime import date, timedelta
from functools import partial
from typing import Any, cast

from django.db.models import Exists, OuterRef, Q, QuerySet

from nerima_core.common.municipality import localize_lazy
from nerima_core.common.wareki import format_date
from registry.activities.impact import (
    Entry,
    Group,
    Source,
    Subject,
    named,
    place,
    register_source,
    shortened,
)
from registry.records.models import LinkageVersion, OutOfPurposeUseVersion, RecordVersion
from registry.records.partners.periods import Sheet, handover_of
from registry.records.register.responsible_departments import with_holders
from registry.records.sheets.kinds import LINKAGE, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, RecordKind, kind_of

PROVIDED = Group(
    "uses-providing",
    "目的外利用（提供側）",
    "他の業務が、この情報を目的外に利用しています。",
    frozenset({"activity", "department", "file"}),
    20,
)
USED = Group(
    "uses-using",
    "この{label}が利用している他の業務の情報",
    "他の業務の情報を、目的外に利用しています（利用側）。",
    frozenset({"activity", "department"}),
    91,
    is_use=False,
)
LINKAGES = Group(
    "linkages",
    "電算結合",
    "相手方の電子計算機と結合しています。",
    frozenset({"activity", "department", "file"}),
    40,
)
OUTSOURCED = Group(
    "outsourcings",
    "外部委託",
    "委託先が、個人情報を取り扱っています。",
    frozenset({"activity", "department", "file"}),
    30,
)
GIVEN = Group(
    "provisions",
    "外部提供",
    localize_lazy("区の外部に、個人情報を提供しています。"),
    frozenset({"activity", "department", "file"}),
    31,
)


_PARTNER_KINDS = (LINKAGE, OUTSOURCING, PROVISION)


def register_impact() -> None:
    """Called once, while the application starts."""
    register_source(Source("uses", (PROVIDED, USED), _uses, "view_outofpurposeuseversion", _use_entries))
    for kind, group in zip(_PARTNER_KINDS, (LINKAGES, OUTSOURCED, GIVEN), strict=True):
        entries = _linkage_entries if kind is LINKAGE else partial(_partner_entries, group)
        register_source(Source(group.code, (group,), partial(_with_partner, kind), kind.view_page, entries))


def _in_force(kind: RecordKind, day: date) -> QuerySet:
    """Each with `goes_on`: whether a change within its period follows it."""
    is_same_linkage = Q(linked_on=OuterRef("linked_on"), partner_turn=OuterRef("partner_turn"))
    is_within = is_same_linkage if kind is LINKAGE else ~Q(period_began__start="")
    following = Q(replaces=OuterRef("pk"), valid_from=OuterRef("valid_to"))
    rows = with_holders(kind.model.objects.as_of(day), day)
    return rows.annotate(goes_on=Exists(kind.model.objects.filter(following, is_within)))


def _period(record: RecordVersion) -> str:
    """A change neither ends the period nor begins another, unless it brings another partner."""
    began = record.linked_on if isinstance(record, LinkageVersion) else record.serializable_value("period_began")
    first = (record.is_change and began.start) or record.valid_from
    if isinstance(record, LinkageVersion) and (handover := handover_of(cast(Sheet, record))):
        first = handover.valid_from
    end = kind_of(record).period(record)[1] if vars(record)["goes_on"] else record.valid_to
    last = f"{format_date(end - timedelta(days=1))}まで" if end else ""
    changed = f"（{format_date(record.valid_from)}変更）" if first != record.valid_from else ""
    return f"{format_date(first)}から{last}{changed}"


def _uses(subject: Subject, day: date) -> QuerySet:
    """In force, with one of the businesses or departments meant on either side; of a file's businesses as provider."""
    providing = Q(providing_activity__in=subject.activities) | Q(providing_department__in=subject.departments)
    using = Q(activity__in=subject.activities) | OutOfPurposeUseVersion.owned_by(subject.departments)
    wanted = providing if subject.kind == "file" else providing | using
    rows = _in_force(OUT_OF_PURPOSE, day).annotate(is_providing=providing, is_using=using)
    return rows.filter(wanted).select_related("activity", "providing_activity").order_by("activity__number", "pk")


def _use_entries(rows: Sequence[Any], subject: Subject, day: date) -> Iterable[Sequence[Entry]]:
    """On both sides of a use stands one 組織 alone: then it is no use by others."""
    for use in rows:
        uses_itself = use.is_using and subject.kind in USED.subjects
        sides = [(PROVIDED, use.is_providing and not uses_itself), (USED, uses_itself)]
        yield [_use_entry(use, group) for group, is_on_it in sides if is_on_it]


def _use_entry(use: OutOfPurposeUseVersion, group: Group) -> Entry:
    words = OutOfPurposeUseVersion.CODE_LISTS["kinds"]
    kinds = [words[code] for code in words if code in use.kinds]
    return Entry(
        group=group.code,
        who=place(vars(use)["holder_name"]),
        business=named(use.activity_number, use.activity_name),
        source=named(use.providing_number, use.providing_activity_name),
        source_place=place(vars(use)["provider_name"]),
        data=shortened("、".join([*kinds, use.kinds_other] if use.kinds_other else kinds)),
        period=_period(use),
        url=use.get_absolute_url(),
    )


def _with_partner(kind: RecordKind, subject: Subject, day: date) -> QuerySet:
    wanted = Q(activity__in=subject.activities) | kind.model.owned_by(subject.departments)
    rows = _in_force(kind, day).filter(wanted)
    return rows.select_related("activity").order_by("activity__number", "pk")


def _partner_entries(group: Group, rows: Sequence[Any], subject: Subject, day: date) -> Iterable[Sequence[Entry]]:
    for record in rows:
        business = named(record.activity_number, record.activity_name)
        yield [
            Entry(
                group=group.code,
                who=record.partner_name,
                business=getattr(record, "subject", ""),
                source="　".join(part for part in (record.holder_name, business) if part),
                data=shortened(record.items),
                period=_period(record),
                url=record.get_absolute_url(),
            )
        ]


def _linkage_entries(rows: Sequence[Any], subject: Subject, day: date) -> Iterable[Sequence[Entry]]:
    for linkage in rows:
        yield [_linkage_entry(linkage)]


def _linkage_entry(linkage: LinkageVersion) -> Entry:
    """The partner uses what is provided; what the ward receives stands beside it."""
    given = [("提供する", linkage.provided_items), ("提供を受ける", linkage.received_items)]
    return Entry(
        group=LINKAGES.code,
        who=linkage.partner_name,
        business="",
        source=named(linkage.activity_number, linkage.activity_name),
        source_place=place(vars(linkage)["holder_name"]),
        leads_to_source=True,
        data="／".join(f"{side}：{shortened(items)}" for side, items in given if items.strip()),
        period=_period(linkage),
        url=linkage.get_absolute_url(),
    )
