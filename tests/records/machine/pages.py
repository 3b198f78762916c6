"""The pages at the end of a walk: each opens, and each list has the rows that were counted."""

from django.urls import reverse

from nerima_privacy.reports.holdings import REGISTERS
from tests.client import Client
from tests.records.machine.lists import in_force


def the_pages_open_and_list_what_is_in_force(ward):
    rows, client = ward.rows, Client()
    client.force_login(ward.office)
    for register in REGISTERS:
        listed = client.get(reverse(register.list_page)).context["list"]["pager"].total
        assert listed == len(in_force(rows, register, ward.today)), register.code
    urls = {reverse("home"), reverse("misfit_list")}
    urls |= {reverse("view_activity", args=[one.activity_id]) for one in rows.activities}
    urls |= {reverse("view_personalfile", args=[one.pk]) for one in rows.personal_files}
    urls |= {reverse(page, args=[one.pk]) for one in rows.meetings for page in ("view_meeting", "run_meeting")}
    urls |= {one.get_absolute_url() for one in [*rows.proposals, *rows.records]}
    for url in sorted(urls):
        assert client.get(url).status_code == 200, url
