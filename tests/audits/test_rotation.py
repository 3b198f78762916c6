"""The rotation: who is due when, and that each figure equals its list, also after a reorganisation."""

from dataclasses import fields
from datetime import date

import pytest
from django.urls import reverse

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.web.linked_counts import WARD
from oversight.audits.rotation import risk_factors, services
from oversight.audits.rotation.schedule import Schedule
from oversight.audits.rotation.status import audit_status
from tests.audits.factories import TODAY, found, planned
from tests.incidents.factories import reported
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import refused

pytestmark = pytest.mark.django_db


def six_sections():
    """Ａ was audited in 2024 with a finding, Ｆ had an incident; the factory adds 情報公開課."""
    first = DepartmentFactory(name="Ａ課")
    sections = [first, *(DepartmentFactory(name=f"{name}課", parent=first.parent) for name in "ＢＣＤＦ")]
    found(first)
    reported(sections[-1])
    return sections, person(Role.OFFICE, first)


_rows, ward = shared(six_sections)


def plan(**given):
    return services.plan_rotation(**{"first_year": 2024, "years": 3, "actor": SYSTEM, "on": TODAY} | given)


def states(year, day, sections):
    status = audit_status(year, day)
    return [status[one.pk].state for one in sections]


def test_nobody_is_due_without_a_plan_and_with_one_the_urgent_come_first(ward, monkeypatch):
    (a, b, c, d, f), _ = ward
    assert states(2024, TODAY, [a, b, f]) == ["open", "not_applicable", "not_applicable"]
    monkeypatch.setitem(risk_factors._SOURCES, "否", None)
    risk_factors.register("否", lambda year, day: {d.pk: 2, c.pk: 0})
    rotation = plan()
    turns = {line.department.name: (line.turn, line.concerns) for line in Schedule(TODAY).lines(with_concerns=True)}
    assert [turns[one.name] for one in (a, d, f)] == [(2024, {}), (2024, {"否": 2}), (2025, {"事故": 1})]
    assert sorted(turn for turn, _ in turns.values()) == [2024, 2024, 2025, 2025, 2026, 2026]
    assert states(2024, TODAY, [d, f]) == ["open", "not_applicable"]
    assert states(2024, date(2025, 4, 1), [d, f]) == ["overdue", "not_applicable"]
    assert states(2025, date(2025, 4, 1), [d, f]) == ["overdue", "open"]

    services.assign_turn(rotation, department=d, year=None, lock=0, reason="休止中", actor=SYSTEM)
    assert states(2025, date(2025, 4, 1), [d]) == ["not_applicable"]
    with refused(DomainError, "期間が重なります"):
        plan(first_year=2026)
    services.cancel_rotation(rotation, reason="誤り", actor=SYSTEM)
    assert states(2025, date(2025, 4, 1), [f]) == ["not_applicable"]
    services.restore_rotation(rotation, reason="誤り", actor=SYSTEM)
    assert states(2025, date(2025, 4, 1), [f]) == ["open"]


@pytest.mark.both_engines
def test_each_figure_is_its_list_after_a_merger_and_a_split(ward, client, django_assert_num_queries):
    (a, b, c, _, f), office = ward
    planned(b)
    plan()
    change = {"on": date(2024, 11, 1), "actor": SYSTEM, "reason": "組織改正"}
    (merged,) = reorganize([a, f], [NewDepartment("合併課", a.parent, "課長")], choices=None, **change)
    halves = reorganize([b], [NewDepartment(name, a.parent, "課長") for name in ("東課", "西課")], **change)
    day = date(2025, 1, 10)
    with django_assert_num_queries(6):
        status = audit_status(2024, day)
    assert a.pk not in status
    assert [status[one.pk].state for one in (merged, *halves, c)] == ["overdue", "open", "open", "not_applicable"]
    assert (status[merged.pk].overdue_findings.count, status[WARD].findings.count) == (1, 1)
    assert audit_status(2024, TODAY)[a.pk].audited.count == 1
    client.force_login(office)
    for key in (WARD, merged.pk, halves[0].pk):
        for figure in (getattr(status[key], one.name) for one in fields(status[key])):
            assert client.get(f"{figure.url}&format=json").json()["count"] == figure.count, figure.url


def test_a_department_sees_its_own_line_and_the_office_all_in_as_many_statements(
    ward, client, django_assert_max_num_queries
):
    (_, b, *_), office = ward
    client.force_login(person(Role.HEAD, b))
    assert [line.department for line in client.get(reverse("rotation_list")).context["rows"]] == [b]
    client.force_login(office)
    plan()
    with django_assert_max_num_queries(14):
        page = client.get(reverse("rotation_list"), {"as_of": TODAY})
    assert page.context["rows"][0].department.name == "Ｆ課"
