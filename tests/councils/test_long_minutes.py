"""Whoever settles long minutes does not wait for their PDF."""

import pytest

from councils.minutes import pdf_storage
from councils.minutes.services import minutes as services
from councils.minutes.services.utterances import add_utterance
from nerima_core.files import issued_pdfs
from nerima_core.files.models import KeptPaper
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, JobState
from nerima_core.organization.models import Role
from tests.councils.sittings import adjourned, sitting
from tests.organization.factories import person
from tests.printing.papers import pages_of
from tests.seeds import seed_layouts


@pytest.mark.django_db
def test_a_job_prints_them_and_an_utterance_runs_on_over_the_pages(monkeypatch, django_capture_on_commit_callbacks):
    monkeypatch.setattr(pdf_storage, "PRINTED_AT_ONCE", 3000)
    seed_layouts(SYSTEM)
    staff, minutes = person(Role.SECRETARIAT), services.begin_minutes(adjourned(sitting()), actor=SYSTEM)
    add_utterance(minutes, speaker="委員", text="住所の話です。" * 500, item=None, actor=SYSTEM)
    with django_capture_on_commit_callbacks(execute=True):
        services.settle_minutes(services.send_minutes(minutes, actor=SYSTEM), actor=staff)
    assert KeptPaper.objects.get().file is None
    jobs.run(Job.objects.get(owner=staff).pk)
    assert Job.objects.get().state == JobState.DONE
    counts = [page.count("話") for page in pages_of(issued_pdfs.content_of(KeptPaper.objects.get()))]
    assert len(counts) > 1
    assert sum(counts) == 500
