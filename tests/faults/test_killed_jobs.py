"""A disposal or a 一括反映 that is killed leaves each case whole, says how far it is, and goes on."""

import pytest
from django.db import connection
from django.urls import reverse

from disclosures.models import Appeal, Erasure
from nerima_core.files.models import KeptPaper
from nerima_core.history import verification
from nerima_core.history.errors import DomainError
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, JobState, Notice
from registry.activities.entry_updates import views as update_views
from registry.activities.models import EntryUpdate, EntryUpdateStep
from registry.disposal import views as disposal_views
from registry.disposal.models import DisposalItem, DisposalStatus, ItemStatus
from registry.disposal.running_out import is_run_out
from registry.disposal.services import jobs as disposal_jobs
from registry.disposal.services.deciding import seal_of
from registry.disposal.services.extending import extend_retention
from registry.disposal.sheets import values
from registry.file_register.models import PublicEntry
from tests.disclosures.standing import again, closed, row_of
from tests.disposal.lists import confirmed_list
from tests.disposal.test_disposal import ON, one_ran_out
from tests.faults.workers import empty_queue, kill_amid
from tests.papers.rows import stored
from tests.registry.test_entry_updates import NEW, OLD, REASON, file_of, held, move_counter, said, travel, w, waiting
from tests.visiting import Visitor

__all__ = ["travel", "w"]
pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]


def erasure_of(case):
    """Return the four signs of an erasure, which must agree."""
    case = again(case)
    is_listed = DisposalItem.objects.filter(kind="request", document=case.pk, status="disposed").exists()
    return {case.key.secret is None, case.erased_on is not None, Erasure.objects.filter(case=case).exists(), is_listed}


@pytest.mark.sweep
@pytest.mark.parametrize("has_job", [True, False], ids=["by its job", "by the chore"])
def test_a_killed_disposal_goes_on_and_spares_what_came_into_use(client, travel, monkeypatch, has_job):
    monkeypatch.setattr(disposal_views, "AT_ONCE", 1)
    clerk, head, _, _ = one_ran_out()
    cases = [closed(years=5) for _ in range(3)]
    travel(ON)
    disposal = confirmed_list(ON, clerk)
    order = list(disposal.items.all())
    done = order.index(disposal.items.get(kind="request", document=cases[1].pk))
    client.force_login(head)
    sent = {"seen": seal_of(order), "is_understood": "on"}
    response = client.post(reverse("decide_disposal", args=[disposal.pk]), sent)
    job = Job.objects.get()
    assert response["Location"] == reverse("view_job", args=[job.pk])
    assert not Erasure.objects.exists()

    kill_amid(job, DisposalItem, at_write=done + 1)
    assert [erasure_of(case) for case in cases] == [{True}, {False}, {False}]
    assert again(cases[1]).opened("subject")
    assert "続きから" in job.message
    for url in (response["Location"], disposal.get_absolute_url()):
        assert f"4件中{done}件" in client.get(url).text
    with pytest.raises(DomainError, match="は、廃棄を決定済みのため変更できません"):
        extend_retention(order[done], years=1, reason="使用中", actor=clerk)

    row_of(cases[2], Appeal, outcome=cases[2].outcomes.get(), filed_on=ON)
    if not has_job:
        Job.objects.update(state=JobState.FAILED, finished_at=job.created_at)
    empty_queue()
    disposal.refresh_from_db()
    assert [erasure_of(case) for case in cases] == [{True}, {True}, {False}]
    assert (disposal.status, values(disposal)["count"]) == (DisposalStatus.DECIDED, "3件")
    assert head.name in values(disposal)["by"]
    assert KeptPaper.objects.get(sheet="disposal").file
    assert list(verification.verify()) == []
    assert cases[2].number in client.get(disposal.get_absolute_url()).text
    assert "1件あります" in Notice.objects.filter(user=head, text__contains="文書の廃棄").latest("pk").text
    if has_job:
        job.refresh_from_db()
        assert (job.state, job.done, job.total) == (JobState.DONE, 3, 3)
        assert [cases[2].number in failure["item"] for failure in job.failures] == [True]


def test_an_appeal_just_before_the_lock_spares_its_request(travel, monkeypatch):
    clerk, head, _, _ = one_ran_out()
    case = closed(years=5)
    travel(ON)
    disposal = confirmed_list(ON, clerk)
    job = disposal_jobs.start_disposal(disposal, seen=seal_of(disposal.items.due()), on=ON, actor=head)

    def check_then_appeal(item):
        answer = is_run_out(item)
        if answer and item.kind == "request":
            assert not connection.in_atomic_block
            row_of(case, Appeal, outcome=case.outcomes.get(), filed_on=ON)
        return answer

    monkeypatch.setattr(disposal_jobs, "is_run_out", check_then_appeal)
    jobs.run(job.pk)
    job.refresh_from_db()
    assert erasure_of(case) == {False}
    assert disposal.items.values_list("status", "files").get(kind="request") == (ItemStatus.OUT, 0)
    assert job.state == JobState.DONE
    assert [failure["reason"] for failure in job.failures] == [disposal_jobs.SPARED]


def press(w, url):
    office = Visitor(w.office)
    page = office.open(url)
    office.press(page, page.primary()[0], {"reason": REASON})
    return Job.objects.latest("pk")


def counters(w):
    """Return what each file says in the register and in public, which must agree."""
    return [{held(file).request_office, said(file).request_office} for file in (w.first, w.second, w.third)]


@pytest.fixture
def killed_update(w, monkeypatch):
    monkeypatch.setattr(update_views, "AT_ONCE", 1)
    w.third = file_of(w, "還付簿")
    move_counter()
    job = press(w, reverse("update_entries"))
    kill_amid(job, PublicEntry, at_write=3)
    return job


@pytest.mark.sweep
def test_a_killed_update_goes_on_and_notifies_once(w, killed_update):
    assert counters(w) == [{NEW}, {NEW}, {OLD}]
    assert (killed_update.done, killed_update.total) == (2, 3)
    assert "反映の処理中です（3件中2件）" in Visitor(w.office).open(reverse("entry_update_list")).response.text
    assert waiting() == {}
    empty_queue()
    assert counters(w) == [{NEW}] * 3
    assert Job.objects.values_list("state", "done", "message").get() == (JobState.DONE, 3, "3件に反映しました。")
    assert Notice.objects.filter(user=w.clerk, text__contains="反映しました").count() == 1
    assert list(verification.verify()) == []


@pytest.mark.sweep
def test_a_half_finished_update_is_undone_although_the_undo_is_killed_too(w, killed_update):
    undo = press(w, reverse("undo_entry_update", args=[EntryUpdate.objects.get().pk]))
    kill_amid(undo, PublicEntry, at_write=2)
    assert counters(w) == [{OLD}, {NEW}, {OLD}]
    assert EntryUpdate.objects.get().outcome == "取消しの処理中です（2件中1件）。"
    empty_queue()
    assert counters(w) == [{OLD}] * 3
    assert len(waiting()["窓口の変更"]) == 3
    assert set(Job.objects.values_list("state", flat=True)) == {JobState.DONE}
    assert not EntryUpdateStep.objects.exists()
    assert list(verification.verify()) == []


@pytest.mark.sweep
def test_the_chore_that_finishes_an_undo_names_what_it_left(w, killed_update):
    undo = press(w, reverse("undo_entry_update", args=[EntryUpdate.objects.get().pk]))
    stored(held(w.second), request_office="別の窓口")
    Job.objects.update(state=JobState.FAILED, finished_at=undo.created_at)
    empty_queue()
    assert held(w.first).request_office == OLD
    assert held(w.second).name in Notice.objects.get(user=w.office, text__contains="処理できなかった").text
