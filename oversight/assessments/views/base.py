"""Base views for forms about an assessed work (事務) and its assessments."""

from typing import Any

from django.contrib import messages
from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from nerima_core.organization import rules
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.steps import blocking_step
from oversight.assessments.models import AssessedWork
from oversight.assessments.services.rows import NotRunning
from oversight.assessments.standing import standings
from oversight.assessments.steps import GO_ON, SHEET, AssessmentProgress

_IN_A_ROW = ["count_assessed_work", "start_assessment", SHEET, "hear_assessment", "publish_assessment"]


class WorkFormView(ServiceFormView):
    """Base view for a form about an `AssessedWork` (事務): work that needs a My Number privacy impact assessment.

    The URL names the work. The form may also be about one of its related rows.
    """

    list_page = ("特定個人情報保護評価", "assessed_work_list")
    goes_on = True

    @cached_property
    def subject(self) -> Any:
        """The `AssessedWork` in the URL, against which the permission is checked; None if the URL names none."""
        return self.find(AssessedWork.objects.standing()) if self.kwargs else None

    def get_object(self) -> Any:
        """Return the `AssessedWork` in the URL. Subclasses override this to return one of its related rows."""
        return self.subject

    def get_next_url(self, result: Any) -> Any:
        """Return the URL to go to after saving: with `GO_ON` in the query, the form of the user's next step.

        Also flashes a warning if the assessment's schedule cannot be met.
        """
        work = self.subject or result
        for standing in standings(AssessedWork.objects.standing().filter(pk=work.pk), self.today):
            if standing.step and standing.step.warning:
                messages.warning(self.request, standing.step.warning)
            may = rules.allowed(self.user, _IN_A_ROW, work) if self.goes_on and GO_ON in self.request.GET else ()
            if (step := blocking_step(AssessmentProgress(standing, may, self.today).steps())) and step.button:
                url = step.button.url
                if url.startswith(self.request.path) and not standing.running:  # the same form again
                    messages.warning(self.request, f"続けて、{step.note}。")
                return url if GO_ON in url or standing.running else f"{url}{'&' if '?' in url else '?'}{GO_ON}=1"
        return super().get_next_url(result)

    def part_of_work(self, rows: Any) -> Any:
        """Return the object among `rows` whose id is the URL's `row`. Raises Http404 if it is missing or removed."""
        return get_object_or_404(rows.standing(), pk=self.kwargs["row"])


class AssessmentFormView(WorkFormView):
    """Base view for a form about one privacy impact assessment: the one in the URL, or else the one in progress."""

    def get_object(self) -> Any:
        """Return the assessment in the URL, or else the running one. Raises NotRunning if there is none."""
        rounds = self.subject.assessments
        found = self.part_of_work(rounds) if "row" in self.kwargs else rounds.running().first()
        if found is None:
            raise NotRunning
        return found
