"""長い一覧の奥のページ: 次 and 前 go on from a row, and show what the page's number shows."""

import pytest
from django.urls import reverse

from disclosures.models import DisclosureRequest
from nerima_core.common import paging
from nerima_core.organization.models import User
from nerima_privacy.bench import rows
from nerima_privacy.bench.pages import rows_a_page
from nerima_privacy.bench.visitors import Visitor
from tests.wards import copy_ward

pytestmark = pytest.mark.django_db
LONG = [
    "activity_list", "incident_list", "linkage_list", "look_list", "out_of_purpose_list", "outsourcing_list",
    "personal_file_list", "proposal_list", "request_list",
]  # fmt: skip


@pytest.mark.sweep
def test_each_long_list_is_walked_from_row_to_row_both_ways(monkeypatch):
    copy_ward("nerima")
    rows.add(8)
    office, auditor = (Visitor(User.objects.get(username=name)) for name in ("kokai-tanto", "kansa"))
    for request in DisclosureRequest.objects.all()[:8]:
        office.get(request.get_absolute_url())  # is written down as a look
    monkeypatch.setattr(paging, "COUNTED_PAGES", 1)

    def page(name, address):
        return auditor.get(reverse(name) + address).context["list"]["pager"]

    with rows_a_page(2):
        for name in LONG:
            second, third = page(name, "?page=2"), page(name, "?page=3")
            assert ("-after-" in second.next, "-before-" in third.previous) == (True, True), name
            assert (page(name, second.next), page(name, third.previous)) == (third, second), name
