"""What is accepted for a later day is found in each of the six lists, apart from their counts and files."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.organization.models import Role
from registry.records.importing.activity_lookup import ActivityReference
from registry.records.sheets.kinds import KINDS
from tests.file_register.factories import registered_file
from tests.organization.factories import person
from tests.records.factories import migrated
from tests.registry.factories import registered_activity
from tests.visiting import Visitor, words_of

pytestmark = pytest.mark.django_db
NAME = "来月からの給付"
RECORD_LISTS = {kind.list_page: kind for kind in KINDS.values()}


@pytest.mark.both_engines
@pytest.mark.parametrize("route", ["activity_list", "personal_file_list", *RECORD_LISTS])
def test_an_entry_for_next_month_is_found_marked_and_not_counted(route):
    day = timezone.localdate() + timedelta(days=30)
    if route in RECORD_LISTS:
        migrated(RECORD_LISTS[route], business=ActivityReference(None, NAME), start=PartialDate.of(day))
    else:
        (registered_activity if route == "activity_list" else registered_file)(name=NAME, on=day)
    visitor = Visitor(person(Role.CLERK))

    def coming(**query):
        page = visitor.open(reverse(route, query=query))
        assert page.response.context["list"]["pager"].total == 0
        return "".join(map(words_of, page.root.xpath("//section[@aria-labelledby='coming']")))

    for shown in (coming(), coming(q="給付"), coming(state="all")):
        assert all(words in shown for words in (NAME, "効力発生前 1件", format_date(day)))
    assert coming(q="清掃") == coming(own="1") == coming(**{"f.部": "ない部"}) == ""
    assert NAME not in str(visitor.client.get(reverse(route), {"format": "json"}).getvalue(), "utf-8")
    (row,) = visitor.open(reverse(route, query={"state": "coming"})).root.xpath("//main//tbody/tr")
    assert NAME in words_of(row)
