"""Whoever may not open a filing reads what was accepted, and nothing that was said on the way."""

from datetime import date
from types import SimpleNamespace

import pytest
from django.urls import reverse

from nerima_core.organization.models import Role
from registry.activities import corrections
from registry.activities import services as activities
from registry.activities.collecting import FormEntry, edit_collecting_forms
from registry.activity_filing.comment_services import reply_to_comment
from registry.file_register.services.drafting import edit_personal_file
from registry.file_register.services.steps import register_personal_file, revise_personal_file
from registry.records.proposals.services import steps
from registry.records.review.services.comments import Place, comment_on_proposal
from tests.audits.sheet_history import test_records as records
from tests.audits.sheet_history.pages import history_of
from tests.audits.sheet_history.test_activities_and_files import approved
from tests.client import Client
from tests.file_register.factories import registered_file
from tests.organization.factories import person
from tests.registry.answers import return_filing
from tests.registry.factories import activity_draft

DAY = date(2025, 4, 1)
RETURNED, COMMENT, REASON, ACCEPTED = "督促を強める", "表現が不適切", "課内で再検討", "納付を案内する"
TALK = (RETURNED, COMMENT, REASON, "差戻し", "修正は不要")


def record(ward):
    draft = records.change(ward, records.accept(ward, records.drafted(ward)), purpose=RETURNED)
    proposal = records.submit(ward, draft)
    places = [Place("purpose", "目的", "")]
    comment_on_proposal(proposal, part=draft, places=places, texts={"purpose": COMMENT}, actor=ward.office)
    steps.return_proposal(proposal, reason=f"{REASON}\n目的：{COMMENT}", actor=ward.office)
    return records.accept(ward, records.edit(draft, ward.clerk, purpose=ACCEPTED))


def returned(ward, draft):
    line = SimpleNamespace(version=draft, key="purpose", label="目的", text=RETURNED)
    draft = return_filing(approved(ward, draft), reason=REASON, comments=[(line, COMMENT)], actor=ward.office)
    reply_to_comment(draft, comment=draft.comments.get().pk, reply="修正は不要", actor=ward.clerk)
    return draft


def activity(ward):
    draft = activity_draft(ward.department, purpose=RETURNED)
    edit_collecting_forms(draft, entries=[FormEntry(f"{RETURNED}申請書")], lock=draft.lock, actor=ward.clerk)
    draft.refresh_from_db()
    draft = returned(ward, draft)
    forms = [FormEntry("", pk=draft.collecting_forms.get().pk, remove=True), FormEntry("納付相談票")]
    edit_collecting_forms(draft, entries=forms, lock=draft.lock, actor=ward.clerk)
    draft.refresh_from_db()
    activities.edit_activity(draft, values={"purpose": ACCEPTED}, lock=draft.lock, actor=ward.clerk)
    return activities.register_activity(approved(ward, draft), on=DAY, actor=ward.office)


def file(ward):
    draft = revise_personal_file(registered_file(ward.department), reason="見直し", actor=ward.clerk)
    draft = edit_personal_file(draft, values={"purpose": RETURNED}, lock=draft.lock, actor=ward.clerk)
    draft = returned(ward, draft)
    draft = edit_personal_file(draft, values={"purpose": ACCEPTED}, lock=draft.lock, actor=ward.clerk)
    return register_personal_file(approved(ward, draft), on=DAY, actor=ward.office)


def everything_on(page):
    """Return the text of the page, of each step's panel and of the print."""
    queries = [link.get("href").partition("#")[0] for link in page.step_links] + ["?print=1"]
    return page.text + "".join(page.client.get(page.path + query).text for query in queries)


def admin_history(version, user):
    client = Client()
    client.force_login(user)
    return client.get(reverse(f"admin:{version._meta.db_table}_history", args=[version.pk])).text


@pytest.mark.parametrize("accepted", [record, activity, file])
def test_another_department_and_an_administrator_read_only_what_was_accepted(ward, travel, accepted):
    travel(DAY)
    version = accepted(ward)
    outside = history_of(version, ward.stranger).cell("purpose")
    assert [word for word in TALK if word in everything_on(outside)] == []
    assert outside.credit("purpose") == ("受理" if accepted is record else "登録", "審査者")
    assert ACCEPTED in "".join(outside.panel).replace(" ", "")
    assert "記録なし" not in outside.panel[0]
    assert [word for word in TALK if word in admin_history(version, person(Role.ADMIN))] == []
    assert REASON in admin_history(version, ward.office)
    for reader in (ward.clerk, ward.auditor):
        inside = everything_on(history_of(version, reader).cell("purpose"))
        assert [word for word in (RETURNED, COMMENT, REASON) if word not in inside] == []


def test_another_department_reads_the_accepted_forms_and_a_correction_with_its_reason(ward, travel):
    travel(DAY)
    version = activity(ward)
    corrections.correct_activity(
        version, values={"media": "台帳"}, reason="誤記のため", lock=version.lock, actor=ward.office
    )
    page = history_of(version, ward.stranger)
    assert [page.credit(key) for key in ("forms", "media")] == [("登録", "審査者"), ("訂正", "審査者")]
    assert "理由 誤記のため" in page.cell("media").panel[0]
    assert "誤記のため" in admin_history(version, person(Role.ADMIN))
