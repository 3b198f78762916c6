"""A finding names the field that settles it."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from lxml import html

from nerima_core.organization.models import Role
from registry.records.models import Attachment
from registry.records.proposals.services import steps
from registry.records.review.checks import RULES
from registry.records.review.checks.running import check_file
from registry.records.sheets.kinds import OUTSOURCING, kind_of
from tests.files.conftest import pdf
from tests.organization.factories import person
from tests.records.factories import (
    draft,
    edited,
    the_record,
)
from tests.wards import shared

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]

_rows, record = shared(lambda: the_record(draft(OUTSOURCING)))


@pytest.fixture
def clerk(record, client):
    user = person(Role.CLERK, record.proposal.department)
    client.force_login(user)
    return user


def address(name, record):
    return reverse(name, args=[kind_of(record), record.pk])


def after(client, url, data=None):
    """The page that a POST leads to."""
    return client.get(client.post(url, data)["Location"])


def test_the_request_for_approval_links_to_the_fields(client, clerk, record):
    edited(record, responsible="別の課長")
    page = client.get(reverse("request_approval", args=[record.proposal_id]))
    (url,) = [finding.url for finding in page.context["filing"].findings if finding.name == RULES["F9"].name]
    assert "responsible" in client.get(url).context["form"].fields
    assert url in html.fromstring(page.text).xpath("//a/@href")


def test_the_clauses_are_attached_without_a_paper_and_removed_again(client, clerk, record):
    url = address("attach_clauses", record)
    edited(record, protection="契約で定める。")
    steps.request_approval(record.proposal, actor=clerk)
    steps.send_back_proposal(record.proposal, reason="再考", actor=person(Role.HEAD, record.proposal.department))

    def asks_for_clauses():
        return check_file(record.proposal).reading.clauses_id is None

    assert asks_for_clauses()
    assert client.post(url, {"upload": SimpleUploadedFile("a.pdf", b"no PDF")}).status_code == 422
    assert not Attachment.objects.exists()
    for _ in range(2):
        client.post(url, {"upload": SimpleUploadedFile("特記事項.pdf", pdf())})
    attachment = Attachment.objects.get()
    assert not asks_for_clauses()
    for name in ("view_proposal", "request_approval"):
        assert attachment.get_absolute_url() in client.get(reverse(name, args=[record.proposal_id])).text
    assert "特記事項の添付" in client.get(reverse("proposal_history", args=[record.proposal_id])).text
    assert client.post(address("remove_clauses", record))["Location"] == address("open_sheet", record)
    assert asks_for_clauses()
    steps.request_approval(record.proposal, actor=clerk)
    assert client.post(url, {"upload": SimpleUploadedFile("特記事項.pdf", pdf())}).status_code == 409
