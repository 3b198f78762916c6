"""Notify the office when an assessment's next step becomes its responsibility.

Departments are notified through `permissions.notified_actions`.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from nerima_core.history.write_context import Actor
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import Notice
from nerima_core.notices.services import mark_read, tell
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role
from oversight.assessments import procedure
from oversight.assessments.models import Assessment, AssessmentPolicy

# No task source has this code. An assessment's task continues with the next step, so its notice is marked read here.
_STEP = "assessment_step"


@contextmanager
def notifying_office(row: Assessment, on: date, actor: Actor) -> Iterator[None]:
    """Wrap a write to an assessment or its report (評価書), and notify the office if it then has a new step to take.

    The actor is not notified, and nobody is if the system made the write.
    """
    before = _step_of_the_office(row.pk, on)
    yield
    if (step := _step_of_the_office(row.pk, on)) == before:
        return
    mark_read(Notice.objects.filter(tasks=Notice.task_key(_STEP, row)).values_list("pk", flat=True))
    for user in holders([Role.OFFICE], on) if step and actor.pk else ():
        if user.pk != actor.pk:
            tell(user, mailable(f"{row}のつぎの手順は、{step}です。"), row.work.get_absolute_url(), [(_STEP, row)])


def _step_of_the_office(pk: int, on: date) -> str:
    """Return the label of the next step of the privacy impact assessment `pk`, if the office must be told of it.

    That is the third-party review or the submission, once it is ready. Return "" otherwise.
    """
    if procedure.to_review(on).filter(pk=pk).exists():
        return procedure.REVIEW.label
    row = Assessment.objects.running().filter(pk=pk).first()
    step = row and procedure.next_step(row, AssessmentPolicy.objects.as_of(on).first(), on)
    is_ready = row and step and step.field == "submitted_on" and (row.reviewed_on or not procedure.missing_sheets(row))
    return step.label if step and is_ready else ""
