"""For staff pages: where a published thing can be seen, or what keeps it from the public."""

from typing import Any

from django import template
from django.utils import timezone

from organization import modules, rules
from public.models import PublicPolicy
from public.policy_urls import publishing_url
from reports.models import AnnualReport

register = template.Library()


@register.inclusion_tag("public/_report_publication.html", takes_context=True)
def report_publication(context: template.Context, report: AnnualReport) -> dict[str, Any]:
    """`{% report_publication report %}`: issuing does not publish; the municipality's policy does."""
    policy = PublicPolicy.objects.as_of(timezone.localdate()).first()
    return {
        "report": report,
        "is_public": policy is not None and policy.publishes_reports,
        "settles_activities": policy is None and "activities" not in modules.codes_off(),
        "policy_url": publishing_url(report, policy) if rules.may(context["user"], "edit_reference") else "",
    }
