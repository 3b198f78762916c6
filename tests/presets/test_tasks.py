"""The page of every kind of task is opened when the task is due, with the steps that it leads to."""

import pytest

from tests.presets.inspector import Inspector
from tests.tasks.cases import CASES
from tests.tasks.driving import _tasks, faults_of
from tests.tasks.test_buttons import ward  # noqa: F401
from tests.visiting import Visitor


@pytest.mark.django_db
def test_the_untouched_form_of_a_task_records_only_what_its_button_says(ward):  # noqa: F811
    inspector = Inspector()

    def inspect(case, rows):
        user = getattr(rows, case.owner)
        for task in _tasks(case, user):
            inspector.inspect_steps(Visitor(user), task.step_url or task.url)
        return []

    inspector.faults.update(faults_of(CASES, ward, check=inspect))
    inspector.require_no_fault()
    assert len(inspector.shapes) > 40
