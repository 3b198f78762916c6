"""A partner's history: its periods on each record, with the certificate of data return that closes a contract."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from datetime import date
from itertools import groupby

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.consistency import queries
from registry.records.consistency_rules import MissingCertificates
from registry.records.models import Partner
from registry.records.partners.periods import PARTNER_KINDS, CompanyPeriod, Sheet
from registry.records.register.current_names import records_with_partners, with_predecessors
from registry.records.register.responsible_departments import with_holders
from registry.records.sheets.kinds import OUTSOURCING, RecordKind


@dataclass
class PartnerPeriodRow:
    """A period during which an outside party, such as a contractor, was named on one record.

    `sheet` is the record's version within that period that is nearest to today.
    """

    kind: RecordKind
    period: CompanyPeriod
    sheet: Sheet
    is_over: bool
    owes_certificate: bool = False

    @property
    def certified_on(self) -> date | None:
        if self.kind is not OUTSOURCING:
            return None
        day: date | None = self.period.latest.return_certificate_on.start
        return day


def partner_history_rows(
    partner: Partner, user: User, day: date, among: Mapping[str, Collection[int]]
) -> list[PartnerPeriodRow]:
    """Return the periods of the partner and its predecessors on the records that `user` may view, newest first.

    `among` has the keys of the records to look at, by the code of their kind.
    """
    partners = with_predecessors([partner])
    lines = []
    for kind in (kind for kind in PARTNER_KINDS if among.get(kind.code)):
        accepted = records_with_partners(kind, partners).filter(valid_from__isnull=False, is_superseded=False)
        accepted = accepted.filter(**{f"{kind.identity}__in": among[kind.code]})
        rows = with_holders(rules.permitted(accepted, user, kind.view_page), day)
        for period in _periods(list(rows.order_by(f"{kind.identity}_id", "valid_from")), kind):
            is_over = (period.latest.valid_to or date.max) <= day
            lines.append(PartnerPeriodRow(kind, period, period.version_on(day), is_over))
    _mark_missing_certificates([line for line in lines if line.kind is OUTSOURCING and line.is_over], user, day)
    return sorted(lines, key=lambda line: line.period.first_day, reverse=True)


def _periods(versions: list[Sheet], kind: RecordKind) -> list[CompanyPeriod]:
    """Group a partner's versions into periods. Returning to a record after another partner starts a new period."""
    periods = []
    for _, (first, *later) in groupby(versions, lambda version: version.serializable_value(kind.identity)):
        periods.append(CompanyPeriod([first], set()))
        for version in later:
            last = periods[-1].latest
            if version.partner_turn != last.partner_turn and version.valid_from != last.valid_to:
                periods.append(CompanyPeriod([], set()))
            periods[-1].versions.append(version)
    return periods


def _mark_missing_certificates(lines: list[PartnerPeriodRow], user: User, day: date) -> None:
    if not lines:
        return
    rule = MissingCertificates(OUTSOURCING)
    found = queries.find([(rule, rule.rows(day).filter(pk__in=[line.period.latest.pk for line in lines]))], day, user)
    owing = {misfit.row.pk for misfit in found if misfit.dismissal is None}
    for line in lines:
        line.owes_certificate = line.period.latest.pk in owing
