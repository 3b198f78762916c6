"""What the lists that answer questions must say: 情報の流れ, cross tables and 異動一覧, read as a user would."""

from collections import Counter
from datetime import timedelta
from itertools import product

from django.urls import reverse

from nerima_core.common.wareki import format_date
from nerima_core.organization import rules
from nerima_core.organization.models import Department
from nerima_privacy.reports.holdings import REGISTERS
from registry.records.sheets.kinds import KINDS
from tests.client import Client
from tests.records.machine.rows import identity

DAY = timedelta(days=1)


class Reader:
    """A signed-in user, with the versions that the permission table lets them open."""

    def __init__(self, user):
        self.user = user
        self.client = Client()
        self.client.force_login(user)

    def view(self, page, **query):
        response = self.client.get(reverse(page), query)
        assert response.status_code == 200, (page, query)
        return response.context["view"]

    def json(self, page, **query):
        return self.client.get(reverse(page), {**query, "format": "json"}).json()

    def may_open(self, register):
        model = register.model
        return rules.permitted(model.objects.all(), self.user, f"view_{model._meta.model_name}")

    def holders(self, register, day):
        """Return the department of each entry that is in force on `day`, as the register's own SQL has it."""
        versions = register.versions(day).as_of(day).filter(pk__in=self.may_open(register))
        return {identity(version)[1]: version.holder for version in versions}


def the_flows_are_the_rows_of_the_four_lists(reader, day):
    as_of = format_date(day, "short")
    flows = Counter((type(row), row.pk) for row in reader.view("flow_map", as_of=as_of).listed)
    listed = Counter(
        (kind.model, row.pk) for kind in KINDS.values() for row in reader.view(kind.list_page, as_of=as_of).listed
    )
    assert flows == listed, day


def the_flows_are_the_records_that_the_reader_may_open(reader, day):
    flows = Counter((type(row), row.pk) for row in reader.view("flow_map", as_of=format_date(day, "short")).listed)
    registers = [register for register in REGISTERS if register.code in KINDS]
    assert flows == Counter((type(row), row.pk) for one in registers for row in reader.may_open(one).as_of(day)), day


def a_cross_table_adds_up_to_its_list(reader, page, first, second, **query):
    """Each cell equals the rows that have its two values, and so do the totals."""
    rows = reader.json(page, **query)["rows"]
    tally = reader.json(page, **query, tally=first, across=second)["tally"]
    shown = Counter(
        {
            (label, heading): int(figure.replace(",", ""))
            for label, *figures in tally["rows"]
            for heading, figure in zip(tally["columns"][1:], figures, strict=True)
        }
    )
    counted = Counter(cell for row in rows for cell in product((row[first], "合計"), (row[second], "合計")))
    assert shown == counted, (page, first, second)


def the_changes_lead_from_the_opening_count_to_the_closing_one(reader, first, last):
    """In each register, and for each department with its transfers too."""
    period = {"from": format_date(first, "short"), "to": format_date(last, "short")}
    rows = reader.json("register_changes", **period, event="all")["rows"]
    names = {one.pk: one.full_name for one in Department.objects.select_related("parent")}
    for register in REGISTERS:
        own = [row for row in rows if row["台帳"] == register.label]
        events = Counter(row["区分"] for row in own)
        opening, closing = (reader.holders(register, day) for day in (first - DAY, last))
        assert len(opening) + events["新規"] - events["終了"] == len(closing), (register.code, first, last)
        held = Counter(names[holder] for holder in opening.values())
        for row in own:
            held[row["所管課"]] += {"新規": 1, "移管": 1, "終了": -1}.get(row["区分"], 0)
            if row["区分"] == "移管":
                held[row["変更前"]] -= 1
        assert held == Counter(names[holder] for holder in closing.values()), (register.code, first, last)


def no_change_is_of_an_entry_that_the_reader_may_not_open(reader, first, last):
    period = {"from": format_date(first, "short"), "to": format_date(last, "short")}
    changes = reader.view("register_changes", **period, event="all").listed
    for register in REGISTERS:
        own = [change for change in changes if change.register.code == register.code]
        shown = {key for change in own for key in (change.version.pk, change.former_version) if key}
        assert shown <= set(reader.may_open(register).values_list("pk", flat=True)), (reader.user, register.code)
    return changes
