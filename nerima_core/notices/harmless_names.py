"""The row names that are safe to use in mail and calendar files. A row of a model not listed here is not named."""

from collections.abc import Callable, Collection
from operator import attrgetter

from django.db.models import Model

CLOSED_ITEM = "非公開の議題"

# Format strings over `row`. Declare only numbers, dates and the names of activities, files, proposals, meetings and the
# organization: any other text that a user enters may identify a person.
_NAMES = {
    "assessments.AssessedWork": "{row}",
    "assessments.Assessment": "{row}",
    "audits.Audit": "{row}",
    "audits.AuditFinding": "{row.outside_name}",
    "complaints.Complaint": "{row}",
    "complaints.ComplaintReferral": "{row}",
    "councils.CouncilLetter": "{row}",
    "councils.Meeting": "{row}",
    "councils.Term": "{row.body.short_name}の第{row.number}期",
    "disclosures.Appeal": "{row}",
    "disclosures.DisclosureRequest": "{row}",
    "disclosures.Document": "{row}",
    "disposal.Disposal": "{row}",
    "file_register.PersonalFileVersion": "{row}",
    "incidents.Incident": "{row.outside_name}",
    "incidents.Measure": "{row.outside_name}",
    "incidents.Spread": "{row.outside_name}",
    "incidents.SpreadAnswer": "{row.outside_name}",
    "incidents.Statement": "{row.outside_name}",
    "records.LinkageVersion": "{row}",
    "records.OutOfPurposeUseVersion": "{row}",
    "records.OutsourcingVersion": "{row}",
    "records.Proposal": "{row}",
    "records.ProvisionVersion": "{row}",
    "records.RenewalBatch": "{row}",
    "records.Survey": "{row}",
    "records.SurveySheet": "{row.survey}",
    "registry.ActivityVersion": "{row}",
    "reports.AnnualReport": "{row}",
    "reports.CommissionMatter": "{row.outside_name}",
    "reports.VisitFinding": "{row.outside_name}",
    "safeguards.LogReview": "{row}",
    "safeguards.SafeguardPlan": "{row}",
    "safeguards.SelfCheck": "{row}",
}
# These rows take the name of the parent row that the attribute points to.
_PARENTS = {
    "councils.AgendaItem": "meeting",
    "councils.FollowUp": "meeting",
    "councils.Minutes": "meeting",
    "disclosures.RequestCorrection": "case",
    "disclosures.AppealEvent": "appeal",
    "disclosures.Referral": "case",
    "disposal.DisposalItem": "disposal",
    "records.Inquiry": "proposal",
    "reports.Erratum": "report",
}
_CLOSED: dict[str, Callable[[], Collection[int]]] = {}


def register_closed(model: type[Model], read_keys: Callable[[], Collection[int]]) -> None:
    """Register a function that returns the primary keys of the model's rows that the council hears in closed session.

    Mail and calendar files then withhold those rows' names.
    """
    _CLOSED[model._meta.label] = read_keys


class HarmlessNames:
    """Gives rows names without personal data, for mail and calendar files.

    An instance looks up each model's closed-session rows only once.
    """

    def __init__(self) -> None:
        self._closed: dict[str, Collection[int]] = {}

    def of(self, row: Model | None) -> str:
        """Return a name for `row` that is safe to use in mail, or "" if its model declares none."""
        if row is None:
            return ""
        label = row._meta.label
        if label in _PARENTS:
            return self.of(attrgetter(_PARENTS[label])(row))
        if self.is_closed(row):
            return CLOSED_ITEM
        return _NAMES.get(label, "").format(row=row)

    def is_closed(self, row: Model) -> bool:
        label = row._meta.label
        if label not in self._closed:
            self._closed[label] = _CLOSED[label]() if label in _CLOSED else ()
        return row.pk in self._closed[label]
