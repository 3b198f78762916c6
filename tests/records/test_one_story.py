"""Whatever happens to a record in whatever order, every page tells the same partner, 課 and period on each day.

The walk keeps its own account of what it has filed, and compares the pages with that. STORY_SEEDS=50 walks more.
"""

import csv
import os
import re
from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from random import Random

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from nerima_core.common import fiscal_year
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.web.sheet_cells import read_sheet
from nerima_privacy.reports.holdings import REGISTERS, holdings
from registry.activities.transfers.services import complete_due_transfers, transfer_activity
from registry.filing.plan_changes.services import accept_plan_change
from registry.filing.timeline import Plan
from registry.records.contracts.services import renewals
from registry.records.partners.names import partner_named
from registry.records.partners.replacements import PartnerChange
from registry.records.proposals.services import drafting, settling, steps
from registry.records.register.services import amending, record_ends
from registry.records.sheets.kinds import KINDS, LINKAGE, OUT_OF_PURPOSE, OUTSOURCING
from registry.records.states import Route
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.contracts import approve_as_shown
from tests.records.test_comments import signed_in
from tests.registry.answers import request_plan_change
from tests.registry.factories import registered_activity
from tests.reverses.running import clock

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]
DAY = timedelta(days=1)
SEEDS = range(int(os.environ.get("STORY_SEEDS", "1")))
STEPS = ("file", "change_partner", "rename", "renew", "move", "transfer", "end")
# By kind, the list's columns of the partner, the 課 and the period. A 目的外利用 has a providing activity instead.
COLUMNS = {
    "linkage": ("相手方", "所管課名", "結合年月日"),
    "out-of-purpose": ("提供する業務", "利用する課", "期間"),
    "outsourcing": ("委託先", "所管課名", "期間"),
    "provision": ("提供先", "提供する課", "期間"),
}


def days_in(text):
    found = re.findall(r"(?:R|令和)(\d+)[.年](\d+)[.月](\d+)", text)
    return [date(2018 + int(year), int(month), int(day)) for year, month, day in found]


def words(element):
    return " ".join(element.text_content().split())


@dataclass(frozen=True)
class Version:
    """What was filed from `day`. `company` is its partner's first name, and `first` begins the printed period."""

    day: date
    company: str
    name: str
    first: date
    last: date


@dataclass
class Entry:
    identity: int
    versions: list[Version] = field(default_factory=list)
    ends_on: date | None = None

    @property
    def last_day(self):
        return self.ends_on or self.versions[-1].last

    def on(self, day):
        begun = [version for version in self.versions if version.day <= day]
        return begun[-1] if begun and day <= self.last_day else None

    def days_of(self, company):
        """Return the first and the last day of that partner."""
        own = [version for version in self.versions if version.company == company]
        later = [version.day - DAY for version in self.versions if version.day > own[-1].day]
        return [own[0].day, min([*later, self.last_day])]


class Walk:
    """Each step returns the days that it concerns, or None where it cannot be taken now."""

    def __init__(self, kind, seed, monkeypatch):
        self.kind = kind
        self.random = Random(f"{kind.code}-{seed}")
        self.monkeypatch = monkeypatch
        self.today = timezone.localdate()
        self.departments = [made.section(name) for name in ("収納課", "税務課")]
        self.clerks = {department: person(Role.CLERK, department) for department in self.departments}
        self.heads = {department: person(Role.HEAD, department) for department in self.departments}
        self.officer = person(Role.OFFICE)
        self.office = signed_in(self.officer)
        self.activity = registered_activity(self.departments[0], number_as_printed="0701-02")
        self.provider = made.section("区立中学校")
        self.owners = {date.min: self.departments[0]}
        self.entries = []
        self.names = (f"見本第{number}株式会社" for number in range(1, 100))

    def owner_on(self, day):
        return self.owners[max(since for since in self.owners if since <= day)]

    def go_to(self, day):
        if day > self.today:
            self.today = day
            self.monkeypatch.setattr(timezone, "now", clock(day))
            complete_due_transfers(day)
            self.office.force_login(self.officer)

    def sheets(self, entry):
        return self.kind.model.objects.filter(**{self.kind.identity: entry.identity})

    def newest(self, entry):
        return self.sheets(entry).as_of(entry.versions[-1].day).get()

    def pick(self, fits=lambda entry: True):
        """Return a record that goes on for some more days."""
        going_on = [entry for entry in self.entries if not entry.ends_on and entry.last_day > self.free_day(entry)]
        fitting = list(filter(fits, going_on))
        return self.random.choice(fitting) if fitting else None

    def free_day(self, entry):
        return max(self.today, entry.versions[-1].day) + DAY

    def day_within(self, entry):
        first = self.free_day(entry)
        return min(first + self.random.randrange(12) * DAY, entry.last_day - DAY)

    def accept(self, proposal):
        proposal = steps.approve_proposal(steps.request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=self.today)
        for use in proposal.outofpurposeuseversions.filter(ends_on=None):
            steps.confirm_provision(use, actor=SYSTEM)
        records = proposal.records()
        routes = dict.fromkeys(records, Route.NOTIFICATION)
        settling.accept_proposal(proposal, routes=routes, partner_updates=dict.fromkeys(records, True), actor=SYSTEM)

    def change(self, entry, version, values, answer=""):
        clerk = self.clerks[self.owner_on(self.today)]
        arguments = {"title": "変更", "reason": "見本", "starts_on": version.day}
        draft = made.the_record(amending.revise_record(self.newest(entry), actor=clerk, **arguments))
        drafting.edit_record(draft, values=values, lock=draft.lock, actor=clerk, partner_change=answer)
        self.accept(draft.proposal)
        entry.versions.append(version)
        return [version.day]

    @property
    def name_field(self):
        return "providing_activity_name" if self.kind is OUT_OF_PURPOSE else "partner_name"

    @property
    def last_day_field(self):
        return "linked_until" if self.kind is LINKAGE else "period_to"

    def file(self):
        first = self.today + self.random.randrange(20, 30) * DAY
        last = first + self.random.randrange(60, 80) * DAY
        name = next(self.names)
        owner = self.owner_on(first)
        values = made.UNDER_THE_ACT.get(self.kind.code, {}) | made.CONFIRMED
        values |= {"activity_number": "0701-02", "activity_name": self.activity.name, self.name_field: name}
        values |= {"department_name": owner.sheet_name, "responsible": owner.head_title or "課長"}
        values |= {"linked_on": format_date(first), "period_from": format_date(first), "continues_from": ""}
        values |= {self.last_day_field: format_date(last), "contract_renewal": "yearly"}
        values |= {"providing_department": self.provider, "demanded_measures": "再提供しないこと"}
        proposal = made.draft(self.kind, department=self.owner_on(self.today), **values)
        self.accept(proposal)
        identity = made.the_record(proposal).serializable_value(self.kind.identity)
        self.entries.append(Entry(identity, [Version(first, name, name, first, last)]))
        return [first, last]

    def change_partner(self):
        entry = self.pick()
        if entry is None or self.kind is OUT_OF_PURPOSE:
            return None
        day = self.day_within(entry)
        name = next(self.names)
        version = Version(day, name, name, day, entry.last_day)
        values = {"partner_name": name, "demanded_measures": f"{name}は、再提供しないこと"}
        return self.change(entry, version, values, PartnerChange.ANOTHER)

    def rename(self):
        if (entry := self.pick()) is None:
            return None
        version = replace(entry.versions[-1], day=self.day_within(entry), name=next(self.names))
        return self.change(entry, version, {self.name_field: version.name}, PartnerChange.SAME)

    def renew(self):
        if (entry := self.pick(lambda entry: entry.last_day < self.today + 118 * DAY)) is None:
            return None
        first = entry.last_day + DAY
        version = replace(entry.versions[-1], day=first, first=first, last=first + 70 * DAY)
        if self.kind is not OUTSOURCING:
            return self.change(entry, version, {self.last_day_field: format_date(version.last)})
        owner = self.owner_on(self.today)
        marks = {self.newest(entry).pk: renewals.RenewalInput("renew", "新第1号", first, version.last, "")}
        batch = renewals.renew_contracts(owner, marks=marks, lock=0, actor=self.clerks[owner])
        approve_as_shown(renewals.request_renewal(batch, actor=self.clerks[owner]), actor=self.heads[owner])
        entry.versions.append(version)
        return [first]

    def move(self):
        """Put off a coming start or a change within its period. A renewal begins when the last period ends."""

        def is_movable(entry):
            *earlier, newest = entry.versions
            is_renewal = earlier and newest.day > earlier[-1].last
            return newest.day > self.today and not is_renewal

        if (entry := self.pick(is_movable)) is None:
            return None
        old = entry.versions[-1]
        day = self.day_within(entry)
        plan = Plan(self.newest(entry), old.day)
        accept_plan_change(request_plan_change(plan, on=day, reason="延期", actor=self.officer), actor=self.officer)
        entry.versions[-1] = replace(old, day=day, first=day if old.first == old.day else old.first)
        return [old.day, day]

    def transfer(self):
        if max(self.owners) > self.today:
            return None
        day = self.today + self.random.randrange(5, 40) * DAY
        target = next(department for department in self.departments if department != self.owner_on(day))
        transfer_activity(self.activity, department=target, on=day, reason="見本", actor=self.officer)
        self.owners[day] = target
        return [day]

    def end(self):
        if (entry := self.pick()) is None:
            return None
        day = self.day_within(entry)
        clerk = self.clerks[self.owner_on(self.today)]
        self.accept(record_ends.end_record(self.newest(entry), title="終了", ends_on=day, reason="見本", actor=clerk))
        entry.ends_on = day
        return [day + DAY]

    def check(self, day):
        """What is read for the 基準日 `day`."""
        standing = {entry.identity: version for entry in self.entries if (version := entry.on(day))}
        self.check_sheets(standing, day)
        owner = self.owner_on(day)
        wanted = sorted(
            (version.name, owner.full_name, self.listed_days(identity, version))
            for identity, version in standing.items()
        )
        assert self.listed(day) == wanted, "the list"
        assert self.exported(day) == wanted, "the export"
        held = holdings(fiscal_year.of(day), day)[[register.code for register in REGISTERS].index(self.kind.code)]
        counted = held.divisions if held else {}
        assert counted == Counter(owner.parent for _ in standing), "the year's count"
        year = fiscal_year.first_day(fiscal_year.of(day))
        new = [entry for entry in self.entries if year <= entry.versions[0].day <= day]
        assert (held.new if held else 0) == len(new), "the year's new records"

    def listed_days(self, identity, version):
        """A linkage keeps its 結合年月日 through every change. An end or another partner cuts a period short."""
        entry = next(entry for entry in self.entries if entry.identity == identity)
        if self.kind is LINKAGE:
            return [entry.versions[0].day]
        return [version.first, min(version.last, entry.days_of(version.company)[1])]

    def check_sheets(self, standing, day):
        in_force = self.kind.model.objects.as_of(day)
        sheets = {sheet.serializable_value(self.kind.identity): sheet for sheet in in_force}
        assert sheets.keys() == standing.keys(), "in force"
        for identity, version in standing.items():
            cells = {cell.key: cell.text for cell in read_sheet(self.kind.sheet_code, sheets[identity], None).cells}
            assert version.name in cells.get("partner", cells.get(self.name_field)), "the sheet's partner"
            if self.kind is LINKAGE:
                first, *_ = wanted = [*self.listed_days(identity, version), version.last]
                assert days_in(cells["linked_on"]) == wanted, "the sheet's period"
                since, _ = next(entry for entry in self.entries if entry.identity == identity).days_of(version.company)
                changes = [day for day in (version.day, since) if day != first]
                assert days_in(cells["changed_on"]) == changes, "its change, and its partner's first day"
            else:
                assert days_in(cells["period_from"]) == [version.first, version.last], "the sheet's period"

    def read_rows(self, header, rows):
        places = [next(at for at, label in enumerate(header) if label == column) for column in COLUMNS[self.kind.code]]
        cells = ([row[at] for at in places] for row in rows)
        return sorted((name, " ".join(owner.split()), days_in(period)) for name, owner, period in cells)

    def listed(self, day):
        page = html.fromstring(self.office.get(reverse(self.kind.list_page), {"as_of": str(day)}).text)
        for table in page.xpath("//table[contains(caption, 'の一覧（有効）')]"):
            header, *rows = ([words(cell) for cell in row] for row in table.xpath(".//tr"))
            return self.read_rows(header, rows)
        return []

    def exported(self, day):
        file = self.office.get(reverse(self.kind.list_page), {"as_of": str(day), "export": "csv-utf8"})
        header, *rows = csv.reader(file.content.decode("utf-8-sig").splitlines())
        return self.read_rows(header, rows)

    def check_today(self):
        """What has no 基準日: who may change a record, and the pages of the partners."""
        owner = self.owner_on(self.today)
        for entry in self.entries:
            if entry.last_day >= self.today:
                may = {
                    one
                    for one, clerk in self.clerks.items()
                    if rules.may_on(clerk, "revise_record", self.newest(entry))
                }
                assert may == {owner}, "who may change it"
            if self.kind is not OUT_OF_PURPOSE:
                for company in dict.fromkeys(version.company for version in entry.versions):
                    self.check_partner(entry, company)

    def check_partner(self, entry, company):
        partner = partner_named(company)
        names = {version.name for version in entry.versions if version.company == company}
        assert {partner_named(name) for name in names} == {partner} != {None}, "one row for each company"
        page = html.fromstring(self.office.get(partner.get_absolute_url()).text)
        (row,) = page.xpath(f"//tr[td[1] = '{self.kind.short}']")
        _, title, owner, period, certificate = map(words, row)
        first, last = entry.days_of(company)
        assert days_in(period) == [first, last], "the partner's period"
        assert owner == self.owner_on(max(self.today, first)).full_name, "the partner's 課"
        assert ("開始前" in period) == (self.today < first), "begun"
        assert last < self.today or not certificate, "a certificate before its day"
        if (version := entry.on(self.today)) and version.company == company:
            assert words(page.xpath("//h1")[0]) == version.name, "the partner's name"
            assert "記録票の記載" not in title


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_all_pages_agree_before_on_and_after_each_step(kind, seed, monkeypatch):
    walk = Walk(kind, seed, monkeypatch)
    waiting = walk.random.sample(STEPS, len(STEPS)) + walk.random.choices(STEPS, k=2)
    if kind is OUT_OF_PURPOSE:
        waiting = [step for step in waiting if step != "change_partner"]
    marked = set()
    while waiting:
        step = waiting.pop(0)
        if (days := getattr(walk, step)()) is None:
            # It waits for a new record, or for the day of the last transfer.
            walk.go_to(max(walk.owners) if step == "transfer" else walk.today)
            waiting[:0] = [step] if step == "transfer" else ["file", step]
            continue
        print(walk.today, step, *days)
        marked.update(days)
        for day in (days[0] - DAY, days[0], days[-1] + DAY):
            walk.check(day)
        walk.go_to(walk.today + walk.random.choice([0, 1, 10]) * DAY)
    for day in sorted(marked | {day - DAY for day in marked}):
        print("on", day)
        walk.go_to(day)
        walk.check_today()
        if day in marked:
            walk.check(day)
