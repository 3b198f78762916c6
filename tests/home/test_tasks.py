"""要対応 and the ways to start: one table of what waits, whose numbers the menu repeats on every page."""

import pytest
from django.urls import reverse
from django.utils import timezone

from common import fiscal_year
from history.writing import SYSTEM
from home import shortcuts
from home.tasks import by_list, pressing, table
from home.waiting import Group, Row
from organization.models import Role
from reports.models import AnnualReport
from tests.ending import end_transaction
from tests.organization.factories import AssignmentFactory, person
from tests.records import factories as files
from tests.registry.factories import activity_draft, registered_activity, submitted_activity


def group(code, days, total=0):
    rows = [Row(f"{code}{left}", f"/{code}/{place}/", "", "", "", days_left=left) for place, left in enumerate(days)]
    return Group(code, "", "", "", rows, total or len(rows))


def test_the_nearest_deadline_comes_first_and_a_long_group_hides_no_other():
    found = table([group("drafts", [None]), group("inspections", range(-9, 0), 30), group("referrals", [2])], room=5)
    assert [row.days_left for _, row in found.shown] == [-9, -8, -7, 2, None]
    assert (len(found.folded), [one.code for one in found.cut], found.total) == (6, ["inspections"], 32)


def test_a_case_that_waits_in_two_ways_is_one_and_rows_that_are_not_shown_count():
    case = Row("誤送付", "/incidents/1/", "", "", "")
    groups = [Group(code, "", "", "", [case], total) for code, total in (("incident_clocks", 1), ("own_incidents", 4))]
    assert by_list([*groups, group("scheduled", [None])]) == {"incident_list": 4}
    assert table(groups, room=7).total == 4


def test_a_case_keeps_its_deadline_and_legal_deadlines_within_a_week_are_tasks():
    reported, owed = (Row("誤送付", "/incidents/1/", "", "", "", days_left=left) for left in (None, 3))
    incidents = [
        Group("incidents_to_accept", "", "", "", [reported], 1),
        Group("incident_clocks", "", "", "", [owed], 1),
    ]
    found = table([*incidents, pressing(group("requests", [7, 8, None], 20))], room=7)
    assert ([row.days_left for _, row in found.shown], found.total) == ([3, 7], 2)


@pytest.mark.django_db
def test_other_pages_fetch_the_counts_of_the_home_page_for_one_query(client, django_assert_num_queries):
    department = files.section("収納課")
    business = registered_activity(department).activity
    for make in (files.draft, files.submitted, files.accepted):
        make(department=department, activity=business)
    submitted_activity(department)
    url = reverse("menu_counts")
    for role, counts in ((Role.OFFICE, {"proposal_list": 1, "activity_list": 1}), (Role.CLERK, {"proposal_list": 1})):
        client.force_login(person(role, department))
        end_transaction()
        home = client.get(reverse("home"))
        assert ("案件（要対応 1件）" in home.text, url in home.text) == (True, False)
        assert client.get(url).json() == counts
        assert home.context["to_do"].total == sum(counts.values())
        with django_assert_num_queries(4):  # three say who is signed in
            client.get(url)
    activity_draft(department)
    end_transaction()
    assert client.get(url).json() == {"proposal_list": 1, "activity_list": 1}
    assert f'data-counts="{url}"' in client.get(reverse("activity_list")).text


@pytest.mark.django_db
def test_each_role_finds_its_ways_to_start_and_at_most_one_primary_button(client):
    def buttons(user):
        client.force_login(user)
        return {one.label: one.css for one in client.get(reverse("home")).context["buttons"]}

    clerk, office = person(Role.CLERK), person(Role.OFFICE)
    assert buttons(clerk) == {"事故を報告": "btn-d"}
    assert [tile.url for tile in shortcuts.tiles(clerk)][1:] == [
        *(
            f"{reverse('find_procedures')}?kind={code}"
            for code in ("outsourcing", "linkage", "out-of-purpose", "provision")
        ),
        reverse("find_procedures"),
    ]
    assert shortcuts.tiles(office) == []
    assert buttons(person(Role.SECRETARIAT)) == {"会議を登録": "btn-p"}
    assert buttons(office) == {"運用状況を作成": "btn-n", "事故を報告": "btn-d", "請求を受付": "btn-p"}
    today = timezone.localdate()
    issued = AnnualReport(
        fiscal_year=fiscal_year.of(today) - 1, status="issued", issued_on=today, printed={"sheet": {}}
    )
    issued.save_as(SYSTEM, action="issue_annual_report")
    assert list(buttons(office)) == ["事故を報告", "請求を受付"]


@pytest.mark.django_db
def test_a_role_that_was_given_today_shows_on_the_next_visit(client):
    department = files.section("収納課")
    files.submitted(department=department)
    user = person(Role.AUDITOR, department)
    client.force_login(user)
    assert client.get(reverse("home")).context["to_do"].total == 0
    AssignmentFactory(user=user, department=department, role=Role.OFFICE)
    assert client.get(reverse("home")).context["to_do"].total == 1
