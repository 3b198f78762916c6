"""時計を戻したとき: the trail keeps the order in which things were written, whatever time the clock tells."""

from datetime import timedelta

import pytest
from django.utils import timezone

from nerima_core.history.changes import entries
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM
from tests.organization.factories import OrganFactory

pytestmark = pytest.mark.both_engines


@pytest.mark.django_db(transaction=True)
def test_what_is_written_after_the_clock_was_set_back_an_hour_still_comes_last(monkeypatch):
    organ = OrganFactory(name="区長")
    now = timezone.now
    monkeypatch.setattr(timezone, "now", lambda: now() - timedelta(hours=1))
    for name in ("区長室", "区長部局"):
        organ.name = name
        organ.save_as(SYSTEM, action="edit_organization", reason="試験のため")
    told = [change.after for entry in entries([organ]) for change in entry.changes]
    assert told == ["区長部局", "区長室"]
    assert entries([organ])[-1].changes == []
    assert list(verify()) == []
