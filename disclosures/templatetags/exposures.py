"""The template tag that warns about withheld words that were already sent out."""

from django import template

from disclosures.models import DisclosureRequest
from disclosures.redaction.exposures import Exposures
from disclosures.redaction.services.exposures import SETTLE
from nerima_core.organization import rules

register = template.Library()


@register.inclusion_tag("disclosures/_exposures.html", takes_context=True)
def exposure_alert(context: template.Context, case: DisclosureRequest, *, has_link: bool = True) -> dict[str, object]:
    """Render a disclosure request's alert that withheld words appear in documents that were already sent.

    Only users who may resolve it see it. `has_link` adds a link to the form that resolves it.
    """
    if case.exposure_found_on is None or case.erased_on or not rules.may(context["user"], SETTLE):
        return {}
    return {"user": context["user"], "case": case, "lines": Exposures.of(case).describe_pending(), "has_link": has_link}
