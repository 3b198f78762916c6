"""Which documents need a copy made in the application."""

import pytest

from disclosures.decisions.services.documents import Found
from disclosures.execution.services.applications import record_application
from disclosures.models import Method
from disclosures.redaction.requirements import is_delivered_as_file
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import received
from tests.disclosures.redaction.records import fresh
from tests.disclosures.standing import again
from tests.disclosures.steps import ON, documented, notified

pytestmark = pytest.mark.django_db


def test_each_document_is_delivered_as_applied_for_under_its_own_decision() -> None:
    case = documented(received(), Found("相談票", 2), Found("面接記録", 3))
    first, second = case.documents.order_by("pk")
    earlier = notified(again(case), documents=[first], leaves_rest=True)
    later = notified(again(case), documents=[second])
    record_application(earlier, method=Method.ONLINE, applied_on=ON, on=ON, actor=SYSTEM)
    record_application(later, method=Method.READING, applied_on=ON, on=ON, actor=SYSTEM)
    assert [is_delivered_as_file(fresh(document)) for document in (first, second)] == [True, False]
