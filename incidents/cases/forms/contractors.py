"""Adds a company field to an incident's form if its outsourcing contract has had several companies."""

from django.core.exceptions import ValidationError

from incidents.cases.contractors import period_of_incident
from incidents.cases.forms.facts import IncidentForm
from incidents.models import Incident
from registry.records.contracts.forms.companies import COMPANY, CompanyField
from registry.records.partners.periods import periods_of

_CONTRACT = "outsourcing"


def add_company_field(form: IncidentForm, incident: Incident | None = None) -> None:
    """Add a required company field after the contract field, if the selected contract has had several companies."""
    periods = periods_of(_contract_key(form, incident))
    if len(periods) < 2:
        return
    names = list(form.fields)
    form.fields[COMPANY] = CompanyField(periods, required=True)
    form.order_fields([*names[: names.index(_CONTRACT) + 1], COMPANY])
    if incident and (stored := period_of_incident(incident, periods)):
        form.initial[COMPANY] = stored.latest


def _contract_key(form: IncidentForm, incident: Incident | None) -> int | None:
    if not form.is_bound:
        return incident.outsourcing_id if incident else None
    try:
        contract = form.fields[_CONTRACT].clean(form.data.get(_CONTRACT, ""))
    except ValidationError:
        return None  # the field reports the error itself
    return contract.pk if contract else None
