"""The setting of a municipality with one officer."""

from django.utils import timezone

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Ward
from nerima_core.organization.services import save_ward


def choose_one_officer(**values):
    ward = Ward.objects.first() or Ward(name="見本町")
    vars(ward).update({"has_one_officer": True} | values)
    save_ward(ward, actor=SYSTEM)


def assert_approved_on_paper(client, url, typed, row):
    """The step asks for the 決裁, is taken with it, and the row's history names it."""
    assert "決裁の記録" in client.post(url, typed).text
    approval = {"paper_approved_on": timezone.localdate(), "paper_approver": "紙の課長"}
    assert client.post(url, typed | approval).status_code == 303
    assert any("紙の課長決裁" in entry.history_change_reason for entry in row.history.all())
