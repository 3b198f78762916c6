"""Assigns receipt numbers (受付番号) to incidents, counting within the fiscal year of their report."""

from django.db import IntegrityError, transaction
from django.db.models import Max

from incidents.models import Incident
from nerima_core.common import fiscal_year
from nerima_core.history.write_context import Actor


def save_numbered(incident: Incident, actor: Actor, action: str) -> Incident:
    """Save the locked `incident`, assigning the next receipt number if a department reported it and it has none yet."""
    if incident.receipt_year or incident.filed_on is None:
        return incident.save_as(actor, action=action)
    incident.receipt_year = fiscal_year.of(incident.filed_on)
    of_year = Incident.objects.filter(receipt_year=incident.receipt_year)
    while True:
        incident.receipt_serial = (of_year.aggregate(last=Max("receipt_serial"))["last"] or 0) + 1
        try:
            with transaction.atomic():
                return incident.save_as(actor, action=action)
        except IntegrityError:
            # retry only if another incident took the number
            if not of_year.filter(receipt_serial=incident.receipt_serial).exists():
                raise


def receipt_number_of(incident: Incident, actor: Actor, action: str) -> str:
    """Return the incident's receipt number (受付番号) to print on a document.

    If an earlier version of this application left a reported incident unnumbered, the number is assigned first.
    """
    if not incident.receipt_year and incident.filed_on:
        incident = Incident.objects.select_for_update().get(pk=incident.pk)
        if not incident.receipt_year:
            save_numbered(incident, actor, action)
    return incident.receipt_number
