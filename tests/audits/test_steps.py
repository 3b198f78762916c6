"""監査の手順: the primary button is the next thing that the services accept, for whoever may do it."""

import pytest

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from oversight.audits.services.findings import add_finding
from tests.audits.factories import TODAY, AuditItemFactory, answered, planned, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory

pytestmark = pytest.mark.django_db


@pytest.mark.quick
def test_the_steps_lead_from_the_result_to_the_confirmed_improvement():
    item, department = AuditItemFactory(), DepartmentFactory()
    audit = planned(department)
    office, clerk, insider = (
        signed_in(Role.OFFICE), signed_in(Role.CLERK, department), signed_in(Role.OFFICE, department),
    )  # fmt: skip

    def button(client):
        step = current_step(client.get(audit.get_absolute_url()).context["steps"])
        return step and step.button

    assert (button(office).label, button(clerk), button(insider)) == ("結果を入力", None, None)
    answered(audit, ア="unmet")
    assert button(office).url.endswith(f"/findings/new/?item={item.pk}")
    assert "結果をまとめ中" in office.get("/audits/?year=2024&export=csv-utf8").content.decode()
    finding = add_finding(audit, item=item, text="記録がない", due_on=None, actor=SYSTEM, on=TODAY)
    assert button(insider) is None
    office.post(button(office).url)
    assert (button(office), button(clerk).label) == (None, "改善を報告")
    reported(finding)
    assert (button(office).url, button(clerk)) == (finding.get_absolute_url(), None)
