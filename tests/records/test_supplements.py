"""Papers after the acceptance: requested from the department, or added by the secretariat."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization import rules
from nerima_core.organization.models import Role
from nerima_core.web.sheets import sheet_html
from registry.records.models import Attachment, Paper
from registry.records.papers.services import papers, supplements
from registry.records.states import Status
from tests.organization.factories import person
from tests.records.factories import accepted, carry_on
from tests.records.paper_factories import TEXTS, layout, paper_draft

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def write(paper, actor, **texts):
    entry = papers.PaperEntry(title="追加の資料", texts=TEXTS | texts)
    return papers.edit_paper(paper, layout=layout(), entry=entry, lock=paper.lock, actor=actor)


def test_a_department_writes_a_paper_from_the_request_until_it_submits(client):
    proposal, today = accepted(), timezone.localdate()
    secretary, clerk = person(Role.SECRETARIAT), person(Role.CLERK, proposal.department)
    assert not rules.may_on(clerk, "supplement_paper", proposal)
    client.force_login(secretary)
    url = reverse("request_paper", args=[proposal.pk])
    refused = client.post(url, {"due_on": today - timedelta(days=1), "text": "構成図も"})
    assert (refused.status_code, "本日以降" in refused.text, "構成図も" in refused.text) == (422, True, True)
    assert client.post(url, {"due_on": today, "text": "構成図も"}).status_code == 303
    assert "提出依頼" in Notice.objects.filter(user=clerk).get().text
    assert not rules.may_on(person(Role.CLERK), "supplement_paper", proposal)

    client.force_login(clerk)
    assert "資料を提出する" in client.get(reverse("home")).text
    assert "構成図も" in client.get(proposal.get_absolute_url()).text
    with pytest.raises(DomainError, match="提出する資料がありません"):
        supplements.submit_papers(proposal, actor=clerk)
    client.post(reverse("supplement_paper", args=[proposal.pk]), {"layout": "paper-linkage"})
    paper = Paper.objects.get()
    assert (paper.is_supplement, paper.made_on) == (True, today)
    with pytest.raises(DomainError, match=r"現行処理.*「\(1\)」までを削除"):
        supplements.submit_papers(proposal, actor=clerk)
    write(paper, clerk)
    assert client.post(reverse("submit_papers", args=[proposal.pk])).status_code == 303
    assert "提出されました" in Notice.objects.filter(user=secretary).get().text
    assert not rules.may_on(clerk, "edit_paper", paper)


def test_a_supplement_takes_a_wording_that_is_newer_than_the_submission():
    proposal, current = accepted(), layout()
    current.wording["subtitle"], current.revised_at = "（改めた副題）", timezone.now()
    current.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    paper = supplements.supplement_paper(proposal, layout=current, actor=SYSTEM)
    assert "（改めた副題）" in sheet_html("paper", paper)


def test_only_what_was_added_after_the_acceptance_is_edited_and_only_until_the_decision():
    approved = paper_draft()
    proposal = carry_on(approved.proposal, Status.ACCEPTED)
    secretary, clerk = person(Role.SECRETARIAT), person(Role.CLERK, proposal.department)
    supplements.request_paper(proposal, due_on=timezone.localdate(), actor=secretary)
    added = supplements.supplement_paper(proposal, layout=layout(), actor=secretary)
    write(added, secretary, attachments="・システム構成図\n・契約書の写し")
    shared, own = (Attachment.objects.get(name=name) for name in ("システム構成図", "契約書の写し"))
    asked = [("edit_paper", added), ("edit_attachment", own), ("edit_paper", approved), ("edit_attachment", shared)]

    def allowed(actor):
        return [rules.may_on(actor, action, row) for action, row in asked]

    assert allowed(secretary) == allowed(clerk) == [True, True, False, False]
    supplements.cancel_paper_request(proposal, actor=SYSTEM)
    assert not any(allowed(clerk))
    carry_on(proposal, Status.DECIDED)
    assert not any(allowed(secretary))
