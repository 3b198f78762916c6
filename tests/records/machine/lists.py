"""What the lists and the yearly counts say."""

from collections import Counter
from datetime import timedelta
from itertools import pairwise

from nerima_core.common import fiscal_year
from nerima_privacy.reports.facts import STOCKS, stocks
from nerima_privacy.reports.holdings import REGISTERS, holdings
from registry.activities.statistics import registration_status
from registry.records.models.linkages import LinkageVersion
from registry.records.models.renewals import RenewalChoice, RenewalLine
from tests.records.machine.rows import identity

COLUMNS = [
    "status", "name", "responsible", "department_id", "section_name", "valid_from", "valid_to", "abolished_on", "moved",
    "registered_on", "activity_id", "providing_department_id", "owner", "consent_ends_on", "ends_on",
    "council_date", "consultation_number", "change_consultation_number", "reported_on", "conditions",
    "report_conditions", "conditions_met_on", "deferred_on", "held_on", "lacked_quorum", "result", "successor_id",
    "published_on", "removed_on", "on", "purpose", "is_called_off",
]  # fmt: skip


def lines(rows):
    """Every line that some list shows; a version has no key here, since an undo may write a transfer's anew."""

    def line(row, key):
        return row._meta.model_name, key, *(f"{name}={getattr(row, name)}" for name in COLUMNS if hasattr(row, name))

    def is_listed(row):
        return getattr(row, "status", "") not in ("withdrawn", "cancelled") and not getattr(row, "is_undone", False)

    others = [*rows.proposals, *rows.meetings, *rows.items, *rows.outcomes, *rows.entries, *rows.partners]
    found = [line(one, identity(one)) for one in rows.versions if is_listed(one)]
    found += [line(one, one.pk) for one in [*others, *rows.transfers] if is_listed(one)]
    # This one is meant to follow an undo: the file of the same last day may have been abolished before the activity.
    misfits = [one for one in rows.misfits if one.rule.code != "undone-abolition"]
    return Counter([*found, *(("misfit", one.key, bool(one.dismissal)) for one in misfits)])


def periods(rows):
    """All that the counts follow from."""
    return [(identity(one), one.valid_from, one.valid_to, holder(one)) for one in rows.versions if one.valid_from]


def holder(version):
    return getattr(version, "department_id", None)


def in_force(rows, register, day):
    model = register.versions(day).model
    return [one for one in rows.versions if isinstance(one, model) and one.in_force(day)]


def is_a_change(version):
    """A move and an unchanged renewal are kinds of their own."""
    if isinstance(version, LinkageVersion):
        return not RenewalLine.objects.filter(proposal=version.proposal, choice=RenewalChoice.RENEW).exists()
    return not (getattr(version, "moved", False) or getattr(version, "is_renewal", False))


def movements(rows, register, year):
    """New, changed and ended: by comparing the list of each day of the year with that of the day before."""
    first, last = fiscal_year.first_day(year), fiscal_year.last_day(year)
    days = {day for _, *period, _ in periods(rows) for day in period if day and first <= day <= last}
    model, new, changed, ended = register.versions(last).model, 0, 0, 0
    versions = [one for one in rows.versions if isinstance(one, model)]
    lists = [
        {identity(one): one for one in versions if one.in_force(day)} for day in [first - timedelta(1), *sorted(days)]
    ]
    for before, after in pairwise(lists):
        new, ended = new + len(after.keys() - before), ended + len(before.keys() - after)
        changed += sum(before.get(key, one) != one and is_a_change(one) for key, one in after.items())
    return new, changed, ended


def the_yearly_counts_equal_the_lists(rows, year):
    last = fiscal_year.last_day(year)
    totals, status = stocks(year)[year], registration_status(year)
    for register, held in zip(REGISTERS, holdings(year, last), strict=True):
        listed = (len(in_force(rows, register, last)), *movements(rows, register, year))
        counted = (held.standing, held.new, held.changed, held.ended) if held else (0, 0, 0, 0)
        assert counted == listed, (register.code, year)
        for name, model in STOCKS.items():
            assert register.versions(last).model is not model or (totals[name] or 0) == listed[0], (name, year)
        if register.code == "activities":
            total = status.total
            assert (total.end, total.new, total.changed, total.abolished) == listed, year
    assert status.balanced, status
