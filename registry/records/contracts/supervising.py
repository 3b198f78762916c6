"""監督の見せかた: 前回承認分の検証 on the page of a 変更, and the list of what has no review yet."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, cast

from django.db.models import CharField, Max, OuterRef, Q, QuerySet, Subquery, Value
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.common.templatetags.wording import wareki_dense
from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.records.contracts.inspections import INSPECTION, of_current_companies
from registry.records.contracts.services.supervision import SUPERVISED, decided_on, is_supervised
from registry.records.models import SUPERVISION_KINDS, RecordVersion, SupervisionEntry
from registry.records.models.supervision import REVIEW
from registry.records.partners.periods import CompanyPeriod, company_periods, period_containing, period_of_fact
from registry.records.register.responsible_departments import holder_name
from registry.records.sheets.kinds import KINDS, OUTSOURCING, RecordKind, kind_of


@dataclass(frozen=True)
class EarlierPart:
    """前回承認分の検証: what happened to the record that a sheet changes, since the decision about it."""

    record: RecordVersion
    kind: RecordKind
    since: date | None
    entries: list[SupervisionEntry]
    until: date | None = None

    @property
    def since_label(self) -> str:
        former = _reviewed(self.record)
        if self.since == former.valid_from:
            return "前回の効力発生日"
        return "前回の報告" if self.since == former.reported_on else "前回の決定"

    @property
    def imported_visit(self) -> date | None:
        """Return the day of the former register's last inspection, unless an entry repeats it."""
        former = _reviewed(self.record)
        if former.partner_name != cast(RecordVersion, self.record.replaces).partner_name:
            return None
        day: date | None = getattr(former, "last_inspected_on", None)
        return None if any(entry.kind == INSPECTION and entry.on == day for entry in self.entries) else day

    @property
    def counts(self) -> list[tuple[str, int]]:
        """How many entries of each kind, also those without any."""
        codes = [entry.kind for entry in self.entries]
        if self.imported_visit and self.imported_visit >= (self.since or date.min):
            codes.append(INSPECTION)
        return [(kind.label, codes.count(kind.code)) for kind in SUPERVISION_KINDS.values()]

    @property
    def url(self) -> str:
        """All entries of the record."""
        return reverse("supervision", args=[self.kind, self.record.replaces_id])


def earlier_parts(user: User, records: Iterable[RecordVersion]) -> list[EarlierPart]:
    """For each 変更 among the sheets of a file; no query for who may see none."""
    changes = [record for record in records if record.is_change and is_supervised(record)]
    if not changes or not rules.may(user, "view_supervisionentry"):
        return []
    identities = [_identity(record) for record in changes]
    about = Q(pk__in=[])
    for name in {name for identity in identities for name in identity}:
        about |= Q((f"{name}__in", [identity[name] for identity in identities if name in identity]))
    found = list(rules.permitted(SupervisionEntry.objects.in_use().filter(about), user, "view_supervisionentry"))
    periods = company_periods(entry.outsourcing_id for entry in found)
    return [_part(record, found, periods.get(getattr(record, "outsourcing_id", 0), [])) for record in changes]


def review_start(record: RecordVersion) -> date | None:
    """Return the day from which the next 変更 reviews a version. A report often comes months after its first day."""
    return min(filter(None, (decided_on(record), record.valid_from)), default=None)


def _reviewed(change: RecordVersion) -> RecordVersion:
    """A version that is replaced from its first day, or is about to be, has no time to be reviewed."""
    former = cast(RecordVersion, change.replaces)
    # An end copies the period of the version that it ends, but does not replace it from its first day.
    first_day = date.max if change.is_end else change.valid_from or kind_of(change).period(change)[0]
    if former.is_change and (former.is_superseded or former.valid_from == first_day):
        return _reviewed(former)
    return former


def _part(record: RecordVersion, entries: Iterable[SupervisionEntry], periods: list[CompanyPeriod]) -> EarlierPart:
    name, pk = next(iter(_identity(record).items()))
    since = review_start(_reviewed(record))
    until = decided_on(record) if record.valid_from else None
    own = [entry for entry in entries if getattr(entry, name) == pk and (since is None or entry.on >= since)]
    company = period_containing(periods, record.replaces_id)
    own = [entry for entry in own if period_of_fact(periods, entry.contract_version_id, entry.on) is company]
    own = [entry for entry in own if entry.on <= (until or date.max)]
    return EarlierPart(record, kind_of(record), since, own, until)


def _identity(record: RecordVersion) -> dict[str, Any]:
    name = f"{kind_of(record).identity}_id"
    return {name: getattr(record, name)}


# --- 検証が未実施の委託・結合


def without_review(day: date) -> QuerySet:
    """The outsourcings and linkages in force on `day` without a review in its fiscal year by then; as values.

    One statement for both kinds, in the order of departments and businesses.
    """
    first, *rest = (_without_review(kind, day) for kind in SUPERVISED)
    return first.union(*rest, all=True).order_by("holder_name", "activity_name", "kind_code", "pk")


def _without_review(kind: RecordKind, day: date) -> QuerySet:
    reviews = SupervisionEntry.objects.as_of(day).filter(kind=REVIEW)
    if kind is OUTSOURCING:
        reviews = of_current_companies(reviews, company_periods(), day)
    reviews = reviews.filter(**{kind.identity: OuterRef(kind.identity)})
    newest = reviews.order_by().values(kind.identity).annotate(newest=Max("on")).values("newest")
    rows = kind.model.objects.as_of(day).order_by().annotate(last_review=Subquery(newest))
    year_begins = fiscal_year.first_day(fiscal_year.of(day))
    # The reviews up to the year of a migration are in the former register.
    rows = rows.exclude(proposal__migrated_on__gte=year_begins)
    waiting = rows.filter(Q(last_review__isnull=True) | Q(last_review__lt=year_begins))
    return waiting.values(
        "pk",
        "activity_name",
        "partner_name",
        "valid_from",
        "last_review",
        holder_name=holder_name(day),
        kind_code=Value(kind.code, output_field=CharField()),
    )


@dataclass(frozen=True)
class WaitingRow:
    """検証がまだの記録."""

    kind: str
    title: str
    url: str
    department: str
    partner: str
    since: str
    last_review: str
    since_on: date | None = None
    last_review_on: date | None = None


def waiting_row(found: Mapping[str, Any]) -> WaitingRow:
    """A row of `without_review` as the list shows it."""
    kind = KINDS[found["kind_code"]]
    return WaitingRow(
        kind=kind.short,
        title=found["activity_name"],
        url=reverse("supervision", args=[kind, found["pk"]]),
        department=found["holder_name"],
        partner=found["partner_name"],
        since=wareki_dense(found["valid_from"]),
        last_review=wareki_dense(found["last_review"]) or "なし",
        since_on=found["valid_from"],
        last_review_on=found["last_review"],
    )
