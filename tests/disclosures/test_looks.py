"""閲覧履歴: whoever has the personal data of a request before them is written down, and 監査 finds it again."""

from functools import partial

import pytest
from django.urls import reverse

from disclosures.models import Look
from nerima_core.organization.models import Role
from tests.disclosures.factories import received
from tests.disclosures.standing import closed, decided
from tests.incidents.pages import signed_in
from tests.wards import shared

pytestmark = pytest.mark.django_db


_case, case = shared(received)
_office, office = shared(partial(signed_in, Role.OFFICE))


def test_who_reads_what_is_asked_is_written_down_once_a_day(case, office):
    for name in ("view_disclosurerequest", "view_disclosurerequest", "edit_request"):
        assert office.get(reverse(name, args=[case.pk])).status_code == 200
    look = case.looks.get()
    assert (look.what, look.purpose, look.history.get().action) == ("請求の内容", "", "read_request_subject")
    signed_in(Role.OFFICE).get(case.get_absolute_url())
    assert case.looks.count() == 2


def test_who_sees_numbers_and_days_alone_has_read_nothing(case):
    closed(decided(case))
    signed_in(Role.AUDITOR).get(case.get_absolute_url())
    assert not case.looks.exists()


def test_the_auditor_finds_a_look_by_number_person_purpose_and_kind(case, office):
    first, second = case, received()
    office.get(second.get_absolute_url())
    office.post(reverse("look_at_requester", args=[first.pk]), {"purpose": "電話での連絡"})
    by_name = Look.objects.at_names().get()
    auditor, page = signed_in(Role.AUDITOR), reverse("look_list")
    everything = {(row.case, row.what) for row in auditor.get(page).context["rows"]}
    assert everything == {(first, "氏名・住所"), (first, "請求の内容"), (second, "請求の内容")}
    for asked, cases in (
        ({"q": second.number}, [second]),
        ({"q": "電話"}, [first]),
        ({"q": by_name.user.name, "what": "names"}, [first]),
        ({"q": "だれでもない"}, []),
    ):
        assert [row.case for row in auditor.get(page, asked).context["rows"]] == cases
    assert "電話での連絡" in auditor.get(page, {"export": "csv-utf8"}).content.decode()
    assert signed_in(Role.OFFICE).get(page).status_code == 403
