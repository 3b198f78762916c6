"""Where staff choose what is public."""

from django.urls import reverse

from public.models import PublicPolicy
from reports.models import AnnualReport


def publishing_url(report: AnnualReport, policy: PublicPolicy | None) -> str:
    """The form of the policy in force, or of the first one, with 運用状況 ticked; it leads back to `report`."""
    query = {"tick": "publishes_reports", "next": report.get_absolute_url()}
    if policy is None:
        return reverse("create_master", args=["public-policies"], query=query)
    return reverse("edit_master", args=["public-policies", policy.pk], query=query)
