"""氏名のない記録: what is kept in clear beside a request does not say who asked."""

import pytest
from django.core.exceptions import ValidationError

from disclosures.services.entries import remove_row
from disclosures.services.names import refuse_names
from disclosures.services.people import look_at_requester, unlock_requester
from history.writing import SYSTEM
from organization.models import Role
from tests.disclosures.factories import PERSON, received
from tests.disclosures.steps import heard
from tests.organization.factories import person

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    "text",
    [
        "見本花子へ電話",
        "見本 さんへ電話",
        "花子様あて",
        "練馬区豊玉北九丁目99番99号へ発送",
        "０３－００００－００００へ連絡",
    ],
)
def test_a_name_an_address_and_a_number_are_refused(text):
    with pytest.raises(ValidationError, match="入力しないで"):
        refuse_names(received(), purpose=text)


@pytest.mark.parametrize("text", ["電話での連絡", "見本の様式を確認", "練馬区役所で受渡し", ""])
def test_other_words_are_taken(text):
    refuse_names(received(), purpose=text)


def test_no_reason_of_a_step_holds_the_name():
    case = received()
    third = heard(case, answers=False)
    with pytest.raises(ValidationError):
        look_at_requester(case, purpose=PERSON["name"], actor=person(Role.OFFICE))
    with pytest.raises(ValidationError):
        unlock_requester(case, reason=f"{PERSON['name']}の件", actor=person(Role.AUDITOR))
    with pytest.raises(ValidationError):
        remove_row(third, action="remove_third_party", reason=f"{PERSON['name']}の依頼", actor=SYSTEM)
    assert not case.looks.exists()
