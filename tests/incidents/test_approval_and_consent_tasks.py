"""The home page's tasks name all that an approval covers, and keep a subcontractor's consent past closing."""

import pytest
from django.urls import reverse

from incidents.cases.services.reporting import close_incident
from incidents.models import Incident, StatementKind
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from registry.records.sheets.kinds import OUTSOURCING
from tests.dispatches import desk as approval
from tests.incidents.desk_user import DeskUser
from tests.incidents.factories import answered, confirmed, edited, known, sent
from tests.incidents.pages import boxes
from tests.incidents.test_case_page import TODAY, _people, leak, press
from tests.incidents.test_follow_up_notices import FACTS
from tests.incidents.test_steps import CLEAR, listed
from tests.organization.factories import person
from tests.records.factories import decided, the_record
from tests.wards import shared

pytestmark = pytest.mark.django_db

PROMPT = StatementKind.PROMPT
_rows, people = shared(_people)


def test_the_heads_task_names_every_document_that_the_approval_covers_and_a_further_letters_readers(people):
    approval.choose()
    (office, head), incident = people, leak(**FACTS)
    sent(incident, PROMPT, TODAY, "act")
    confirmed(incident)
    sent(incident, StatementKind.NOTICE, TODAY)
    confirmed(edited(Incident.objects.get(), "180名分"))
    press(office, incident, "保存して決裁依頼", number="第2号", addressee="対象となる皆様", with_release="on")
    home = head.get("/").text
    assert ("併せて決裁：プレスリリース" in home, "未通知の本人" in home) == (True, True)


def test_a_subcontractors_missing_consent_is_named_at_closing_and_stays_a_task_until_it_is_answered(people):
    contract = the_record(decided(OUTSOURCING))
    at_subcontractor = {"actor": "subcontractor", "actor_note": "見本急便", "outsourcing": contract.outsourcing}
    incident = answered(known(str(TODAY), cause="確認不足", **CLEAR, **at_subcontractor), TODAY)
    assert "再委託の承諾の確認" in people[0].get(reverse("close_incident", args=[incident.pk])).text
    close_incident(incident, reason="手順は改定済み", on=TODAY, actor=SYSTEM)
    office = DeskUser(person(Role.OFFICE))
    assert "subcontract_consents" in approval.groups(office.user)
    url = listed(people[0], incident)["再委託の承諾の確認"].button.url
    assert people[0].post(url, boxes(people[0], url)).status_code == 422
    assert people[0].post(url, boxes(people[0], url) | {"consent": "missing"}).status_code == 303
    assert "subcontract_consents" not in approval.groups(office.user)
    assert "承諾していなかった" in listed(people[0], incident)["再委託の承諾の確認"].note
