"""What today's program makes of a restored ward with issued papers and the appeal of `issue_and_appeal.py`, as JSON.

All in one process, because a start costs about as much as the checks.
"""

import json

import django

from tests.upgrade import kept_pdfs, printed


def rule_on_the_appeal():
    """The office reads the request's page, and enters the 答申 and the 裁決."""
    from django.urls import reverse
    from django.utils.html import strip_tags

    from disclosures.models import Appeal
    from nerima_core.organization.models import Assignment, Role
    from tests.client import Client

    appeal = Appeal.objects.latest("pk")
    client = Client()
    client.force_login(Assignment.objects.filter(role=Role.OFFICE).earliest("pk").user)
    page = client.get(appeal.case.get_absolute_url(), {"tab": "course"})
    steps = {
        "report_appeal": {"reported_on": "R6.10.1", "conclusion": "rejected"},
        "rule_appeal": {"ruled_on": "R6.10.15", "ruling": "rejected", "reason": "答申のとおり。（見本）"},
    }
    answers = [client.post(reverse(name, args=[appeal.case_id, appeal.pk]), data) for name, data in steps.items()]
    appeal = Appeal.objects.get(pk=appeal.pk)
    stored = {name: appeal.opened(name) for name in ("grounds", "ruling_reason")}
    stored |= {name: str(getattr(appeal, name)) for name in ("reported_on", "ruled_on", "ruling")}
    return {"page": strip_tags(page.text), "statuses": [answer.status_code for answer in answers], "stored": stored}


if __name__ == "__main__":
    django.setup()
    print(json.dumps({"pdfs": kept_pdfs.digests(), "texts": printed.texts(), "appeal": rule_on_the_appeal()}))
