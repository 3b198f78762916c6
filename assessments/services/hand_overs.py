"""The office is notified when a round's next step becomes its own; the departments by `permissions.outcomes`."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from assessments import procedure
from assessments.models import Assessment, AssessmentPolicy
from history.writing import Actor
from notices.models import Notice
from notices.services import mark_read, tell
from organization.charge_holders import holders
from organization.models import Role


@contextmanager
def handing_on(row: Assessment, on: date, actor: Actor) -> Iterator[None]:
    """Around a write to the round or to its 評価書."""
    before = _step_of_the_office(row.pk, on)
    yield
    if (step := _step_of_the_office(row.pk, on)) == before:
        return
    url = row.work.get_absolute_url()
    # Its task goes on with the next step, so the notice of the last one would not be read by itself.
    mark_read(
        Notice.objects.filter(url=url, text__endswith=f"つぎの手順は、{before}です。").values_list("pk", flat=True)
    )
    for user in holders([Role.OFFICE], on) if step and actor.pk else ():
        if user.pk != actor.pk:
            tell(user, f"{row}のつぎの手順は、{step}です。", url)


def _step_of_the_office(pk: int, on: date) -> str:
    """By the stored round."""
    if procedure.to_review(on).filter(pk=pk).exists():
        return procedure.REVIEW.label
    row = Assessment.objects.running().filter(pk=pk).first()
    step = row and procedure.next_step(row, AssessmentPolicy.objects.as_of(on).first(), on)
    is_ready = row and step and step.field == "submitted_on" and (row.reviewed_on or not procedure.missing_sheets(row))
    return step.label if step and is_ready else ""
