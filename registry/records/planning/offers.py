"""業務の廃止と記録: on the page of an abolition, the way to end all records of the business with one file."""

from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.safestring import SafeString, mark_safe

from nerima_core.organization import rules
from nerima_core.organization.models import User
from registry.activities.models import ActivityVersion
from registry.records.register.services.record_ends import records_of_activity


def offer_ends(user: User, version: ActivityVersion) -> SafeString:
    """The records in force of the business, and the page that ends them together; nothing where there is none."""
    if not rules.may_on(user, "end_activity_records", version):
        return mark_safe("")
    records = records_of_activity(version, timezone.localdate(), actor=user)
    if not records:
        return mark_safe("")
    return render_to_string("records/_offer_ends.html", {"version": version, "records": records})
