"""The form that starts recording a report to the Commission that was already made outside this system."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from incidents.duties.standing import duties_of
from incidents.models import Incident, Statement
from incidents.statements.paper_kind import STATEMENTS
from incidents.statements.report_contacts import owed_laws_of, report_contacts
from nerima_core.common.breach_rules import Law
from nerima_core.common.explicit_answers import question
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.forms import already_sent_fields
from nerima_core.web.forms import StepForm


class AlreadySentReportForm(StepForm):
    """The form for the law, date and means of a report that was already sent to the Commission.

    The page's `query` may give the law, and a contact whose date and means become the initial values.
    """

    def __init__(self, *args: Any, incident: Incident, kind: str, query: Mapping[str, Any], on: date) -> None:
        super().__init__(*args)
        self.given = {"kind": kind, "law": query.get("law", "")}
        if not self.given["law"]:
            duties = duties_of(incident, on)
            laws = owed_laws_of(incident, duties, kind) or duties.scope.laws
            self.fields["law"] = question("どの法律の報告ですか", [(law, Law(law).label) for law in laws])
        self.fields |= already_sent_fields(STATEMENTS.ways_of(Statement(kind=kind)))
        for contact in report_contacts().filter(incident=incident):
            if str(contact.pk) == query.get("contact"):
                self.initial["means"] = contact.means
                if contact.told_on.start and contact.told_on.start == contact.told_on.end:
                    self.initial["sent_on"] = format_date(contact.told_on.start)

    def arguments(self) -> dict[str, Any]:
        return self.given | super().arguments()
