"""評価の手順: the primary button is the next thing that the services accept."""

from datetime import timedelta

import pytest
from django.utils import timezone

from nerima_core.organization.models import Role
from nerima_core.web.steps import current_step
from oversight.assessments.models import Occasion
from tests.assessments.factories import assessed, counted, heard, reviewed, started, with_sheet, work
from tests.home.dashboards import groups
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory

pytestmark = pytest.mark.django_db


def next_button(client, row):
    """The dashboard names the same step."""
    page = client.get(row.get_absolute_url())
    step = current_step(page.context["steps"])
    if step:
        (group,) = groups(page.context["user"], only="assessments")
        (task,) = (task for task in group.rows if task.url == row.get_absolute_url())
        assert f"つぎの処理：{step.title}" in task.detail
    return step and step.button


@pytest.mark.quick
def test_the_steps_lead_from_the_figures_to_the_submission():
    department, today = DepartmentFactory(), timezone.localdate()
    row, office, clerk = work(department), signed_in(Role.OFFICE), signed_in(Role.CLERK, department)
    assert next_button(clerk, row).label == "人数を入力"
    assert clerk.get(next_button(clerk, row).url).content.decode().count("少なくとも一方は必須") == 2
    counted(row, 300_000, 10)
    form = clerk.get(next_button(clerk, row).url).context["form"]
    assert [value for value, _ in form.fields["occasion"].widget.choices] == [Occasion.FIRST]
    running = started(row)
    assert next_button(clerk, row).label == "評価書を添付"
    with_sheet(running)
    assert next_button(clerk, row).label == "意見聴取を登録"
    running = heard(running, today - timedelta(days=5))
    assert (next_button(clerk, row), next_button(office, row).label) == (None, "会議の次第に追加")
    running = heard(running, today - timedelta(days=40))
    assert (next_button(clerk, row), next_button(office, row).label) == (None, "点検結果を登録")
    reviewed(running, today)
    assert next_button(office, row).label == "提出日を登録"


def test_a_renewal_takes_the_primary_button_only_once_it_is_due():
    today, office = timezone.localdate(), signed_in(Role.OFFICE)
    recent, old = work(persons=1_000), work(persons=1_000, name="税の事務")
    assessed(recent, published_on=today - timedelta(days=30), on=today)
    assessed(old, published_on=today - timedelta(days=1_800), on=today)
    assert next_button(office, recent) is None
    assert office.get(next_button(office, old).url).context["form"]["occasion"].value() == Occasion.RENEWAL
