"""What the forms about a 事務 and its assessments share."""

from typing import Any

from django.shortcuts import get_object_or_404
from django.utils.functional import cached_property

from assessments.models import AssessedWork
from assessments.services.rows import NotRunning
from web.editing import ServiceFormView


class WorkFormView(ServiceFormView):
    """A form about the 事務 of the URL, or about a row of it."""

    list_page = ("特定個人情報保護評価", "assessed_work_list")

    @cached_property
    def subject(self) -> Any:
        """The 事務, which the permission is asked about."""
        return self.find(AssessedWork.objects.standing()) if self.kwargs else None

    def get_object(self) -> Any:
        """The 事務 itself unless told."""
        return self.subject

    def part_of_work(self, rows: Any) -> Any:
        """The URL's `row` among `rows`, without those taken back."""
        return get_object_or_404(rows.standing(), pk=self.kwargs["row"])


class AssessmentFormView(WorkFormView):
    """A form about the assessment that the URL names, else about the one that runs."""

    def get_object(self) -> Any:
        """Raises NotRunning."""
        rounds = self.subject.assessments
        found = self.part_of_work(rounds) if "row" in self.kwargs else rounds.running().first()
        if found is None:
            raise NotRunning
        return found
