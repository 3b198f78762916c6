"""Whoever approves, approves what they saw: a POST from an older page responds 409 with the differences."""

import re
from html import unescape
from pathlib import Path
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.conf import settings
from django.urls import get_resolver, reverse
from django.utils import timezone

from incidents.cases.services.reporting import accept_incident
from incidents.cases.views.case import AcceptIncidentView
from incidents.models import YearlyTable
from nerima_core.history.page_tokens import FIELD
from nerima_core.history.related_objects import Relation
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.organization.permissions.version_checked_actions import VERSION_CHECKED_PARTS
from nerima_core.web.service_views import ServiceView
from registry.activities import services as activities
from registry.file_register.services.drafting import edit_personal_file
from registry.filing.procedure import transitions
from registry.records.proposals.services import drafting, steps
from registry.records.proposals.views.step_base import ProposalStep
from tests.audits import factories as audits
from tests.disclosures import letters
from tests.dispatches import desk as dispatches
from tests.dispatches.desk import browser
from tests.ending import end_transaction
from tests.file_register.factories import submitted_file
from tests.incidents import factories as incidents
from tests.incidents import test_publication as publication
from tests.incidents.factories import confirmed
from tests.incidents.pages import boxes
from tests.organization.factories import person
from tests.records.factories import proposal_in, the_record
from tests.registry.factories import submitted_activity
from tests.reports import factories as reports
from tests.seeds import seed_layouts
from tests.writes import nothing_written

BY_NAME = re.compile("(^|_)(approve|accept|register|(re)?publish|issue|confirm|settle)(_|$)")
BY_LABEL = re.compile("(承認|決裁|受理|受付|登録|公表|公開|発出|発行|確認|確定)$")
EXCEPTIONS = {
    "it stores what the user types, and approves nobody's words": """
        create_partner record_contract succeed_partner answer_ending submit_renewal create_meeting create_body
        begin_term take_chair name_ward_side create_followup drop_followup create_amendment edit_tellings edit_measures
        exempt_notice receive_request report_authority_loss answer_third_party file_appeal file_inaction_appeal
        join_appeal record_appeal_event list_recipients repeat_request record_request_fee record_sending
        receive_complaint answer_complaint register_assessed_work record_carried_over record_matter add_visit_finding
        record_attendance import_register record_death record_return reschedule_correction reschedule_hearing
        record_application record_payment record_request_return
        record_own_wish report_related_incident withhold_opinion check_subcontract""",
    "it edits a draft, which approve_copy approves": "accept_marks edit_original_page",
    "its form carries the digest of the one file that was shown": "approve_copy confirm_findings",
    "its form carries the digest of the documents that were listed": "confirm_disposal",
    "its form carries the number of the words that were shown": "settle_exposures",
    "its form carries the fact that was shown": "dismiss_misfit review_knowing_day review_new_facts",
    "its form carries the digest of the facts and the version that were shown": "confirm_account confirm_accounts",
    "its form carries the lock of the incident whose facts were compared": "waive_update",
    "its URL names one stored file, whose content never changes": "clear_file",
    "it reads an uploaded file, which never changes": "check_import confirm_import confirm_minutes_import",
    "it publishes issued reports, which never change": "publish_reports",
    "it dates the sending of one stored packet, which never changes": "record_distribution",
    "it drafts a paper, which the secretariat reads before it is final": "report_register_changes",
    "it installs the defaults": "starting_choices seed_sheet_layout",
    "it concerns a password, a second factor or the user's own notifications": """
        issue_first_passwords mfa_activate_totp mfa_generate_recovery_codes mfa_add_webauthn read_notice
        read_all_notices""",
}
REASON = {"reason": "目的を直してください。"}


def views(patterns=None):
    for one in get_resolver().url_patterns if patterns is None else patterns:
        if hasattr(one, "url_patterns"):
            yield from views(one.url_patterns)
        else:
            yield one.name, getattr(one.callback, "view_class", one.callback)


def test_every_action_that_approves_is_declared_or_an_exception():
    writing = {name: rule for name, rule in RULES.items() if rule.reverse or rule.final or rule.only}
    approving = {
        name
        for name, rule in writing.items()
        if (BY_NAME.search(name) or BY_LABEL.search(rule.label)) and (not rule.only or rule.only.name == "EDITS")
    }
    assert approving - VERSION_CHECKED_PARTS.keys() == set(" ".join(EXCEPTIONS.values()).split())
    assert {
        name for name, view in views() if isinstance(view, type) and issubclass(view, ProposalStep)
    } <= VERSION_CHECKED_PARTS.keys()


def test_every_declared_action_has_a_view_that_checks_and_a_form_that_carries_the_version():
    routed = [(name, view) for name, view in views() if name in VERSION_CHECKED_PARTS]
    assert {name for name, _ in routed} == VERSION_CHECKED_PARTS.keys()
    for name, view in routed:
        for label, _, key in (part.rpartition(".") for part in VERSION_CHECKED_PARTS[name]):
            assert Relation(apps.get_model(label), key).target.history, name
        if name != "publish_batch":  # a function, tested below
            assert view.check_version is ServiceView.check_version, name
    for path in Path(settings.BASE_DIR, "templates").rglob("*.html"):
        for name, form in re.findall(r"""<form[^>]*action="{% url '(\w+)'(.*?)</form>""", path.read_text(), re.S):
            assert name not in VERSION_CHECKED_PARTS or re.search(r"{% csrf_token \w", form), path


def version_in(response, url):
    """The field of the form that posts to `url`."""
    forms = re.findall(r'<form([^>]*method="post"[^>]*)>(.*?)</form>', response.text, re.S)
    is_here = response.request["PATH_INFO"] == url.partition("?")[0]
    form = next(
        body
        for tag, body in forms
        if re.search(rf'action="{re.escape(url)}[?"]', tag) or (is_here and "action=" not in tag)
    )
    return {FIELD: unescape(re.search(f'name="{FIELD}" value="(.+?)"', form)[1])}


def opened(client, url, page=None):
    end_transaction()
    return version_in(client.get(page or url), url)


def refusal(client, url, data):
    end_transaction()
    with nothing_written():
        response = client.post(url, data)
    assert response.status_code == 409
    return response


def differences(response):
    return {one.label: (one.before, one.after) for one in response.context["stale_page"].changes}


def activity():
    version = submitted_activity(purpose="最初の目的")

    def change():
        clerk = person(Role.CLERK, version.department)
        draft = transitions.send_back(version, actor=person(Role.OFFICE), **REASON)
        draft = activities.edit_activity(draft, values={"purpose": "別の目的"}, lock=draft.lock, actor=clerk)
        transitions.submit(draft, actor=SYSTEM)

    return SimpleNamespace(action="register_activity", row=version, change=change, typed={"on": "R8.4.1"})


def personal_file():
    version = submitted_file(purpose="最初の目的")

    def change():
        draft = transitions.send_back(version, actor=person(Role.OFFICE), **REASON)
        draft = edit_personal_file(draft, values={"purpose": "別の目的"}, lock=draft.lock, actor=SYSTEM)
        transitions.submit(draft, actor=SYSTEM)

    return SimpleNamespace(action="register_personal_file", row=version, change=change, typed={"on": "R8.4.1"})


@pytest.mark.django_db
class TestStalePosts:
    @pytest.mark.both_engines
    @pytest.mark.parametrize("make", [activity, personal_file])
    def test_words_that_were_returned_changed_and_resubmitted_are_shown_before_they_are_registered(self, make):
        case, office = make(), browser(person(Role.OFFICE))
        url = reverse(case.action, args=[case.row.pk])
        seen = opened(office, url)
        case.change()
        response = refusal(office, url, case.typed | seen)
        assert ("最初の目的", "別の目的") in differences(response).values()
        assert ('<span class="chg">別の目的</span>' in response.text, 'value="R8.4.1"' in response.text) == (True, True)
        assert refusal(office, url, {"on": "日付でない"} | seen)
        assert office.post(url, case.typed | version_in(response, url)).status_code == 303

    def test_a_resubmitted_proposal_names_the_changed_field_of_its_sheet(self):
        seed_layouts(SYSTEM)
        proposal = proposal_in("submitted")
        officer, clerk = person(Role.OFFICE), person(Role.CLERK, proposal.department)
        office, url = browser(officer), reverse("accept_proposal", args=[proposal.pk])
        seen = opened(office, url)
        steps.return_proposal(proposal, actor=officer, **REASON)
        record = the_record(proposal)
        drafting.edit_record(record, values={"purpose": "別の目的"}, lock=record.lock, actor=clerk)
        steps.request_approval(proposal, actor=clerk)
        steps.approve_proposal(proposal, actor=person(Role.HEAD, proposal.department), on=timezone.localdate())
        response = refusal(office, url, seen)
        assert (record.purpose, "別の目的") in differences(response).values()
        assert office.post(url, boxes(office, url) | version_in(response, url)).status_code != 409

    def test_a_change_of_another_row_refuses_nothing_but_a_token_of_another_page_or_user_does(self):
        case, other, office = activity(), activity(), browser(person(Role.OFFICE))
        url, other_url = (reverse(case.action, args=[one.row.pk]) for one in (case, other))
        seen = opened(office, url)
        other.change()
        for borrowed in (seen, office.tokens_for(reverse("home"))):
            response = refusal(office, other_url, case.typed | borrowed)
            assert (differences(response), 'value="R8.4.1"' in response.text) == ({}, True)
        colleagues = browser(person(Role.OFFICE)).tokens_for(other_url)[FIELD]
        for invented in ("", "0", colleagues, seen[FIELD].replace(":", "x:")):
            with nothing_written():
                assert office.post(other_url, case.typed | {FIELD: invented}).status_code == 400
        assert office.post(url, case.typed | seen).status_code == 303

    def test_a_button_among_the_steps_is_offered_again_under_the_differences(self):
        incident, office = incidents.reported(title="誤送付"), browser(person(Role.OFFICE))
        url = reverse("accept_incident", args=[incident.pk])
        seen = opened(office, url, incident.get_absolute_url())
        incidents.edited(incident, figures="30名分", title="紛失")
        response = refusal(office, url, seen)
        assert differences(response)["事故　件名"] == ("誤送付", "紛失")
        assert differences(response)["件数・人数（追加）　数"] == ("", "30")
        office.post(url, version_in(response, url))
        incident.refresh_from_db()
        assert incident.receipt_serial

    @pytest.mark.both_engines
    def test_a_write_just_before_the_service_has_its_lock_rolls_the_service_back(self, monkeypatch):
        incident, office = incidents.reported(title="誤送付"), browser(person(Role.OFFICE))
        url = reverse("accept_incident", args=[incident.pk])
        seen = opened(office, url, incident.get_absolute_url())
        incidents.edited(incident, figures="2名分", title="紛失")
        monkeypatch.setattr(AcceptIncidentView, "check_version", lambda view: None)  # as if it had come too early
        assert differences(refusal(office, url, seen))["事故　件名"] == ("誤送付", "紛失")

    def test_the_annual_report_does_not_publish_an_incident_that_was_reworded_since(self):
        reports.layouts()
        incident = accept_incident(incidents.reported(occurred_on="R6.5.1"), actor=SYSTEM)
        confirmed(incident, state="")
        office, url = browser(person(Role.OFFICE)), reverse("issue_annual_report", args=[2024])
        seen = opened(office, url)
        confirmed(incident, state="", summary="通知書を別の世帯に送付しました。")
        typed = {"lock": 0, "issuing": "print"}
        response = refusal(office, url, typed | seen)
        assert "通知書を別の世帯に送付しました。" in [after for _, after in differences(response).values()]
        assert office.post(url, typed | version_in(response, url)).status_code == 303
        assert YearlyTable.objects.of_year(2024).issued_on

    def test_a_part_that_was_added_is_shown(self):
        audits.eight_items()
        audit, office = audits.answered(audits.planned()), browser(person(Role.OFFICE))
        url = reverse("settle_audit", args=[audit.pk])
        seen = opened(office, url, audit.get_absolute_url())
        audits.add_finding(audit, item=None, text="施錠の記録がない", due_on=None, actor=SYSTEM, on=audits.TODAY)
        found = differences(refusal(office, url, seen))
        assert [label[:8] for label, both in found.items() if both == ("", "施錠の記録がない")] == ["指摘事項（追加）"]

    def test_a_batch_of_incidents_is_not_published_in_words_that_changed(self):
        publication.criteria()
        incident, office = publication.decided(publication.opened(occurred_on="R6.5.1")), browser(person(Role.OFFICE))
        url = f"{reverse('publish_batch')}?period=2024-09"
        data = {"published_on": "R6.11.1", "incidents": [incident.pk]}
        seen = opened(office, url)
        confirmed(incident, summary="別の公表文")
        response = refusal(office, url, data | seen)
        assert "別の公表文" in str(differences(response))
        assert office.post(url, data | version_in(response, url)).status_code == 303

    def test_of_a_letter_the_difference_says_only_that_encrypted_words_changed(self):
        letters.ward()
        desk, letter = dispatches.office(), letters.edited(letters.drafted(letters.decided().case))
        clerk, head = browser(desk.clerk), browser(desk.head)
        issue = reverse("issue_letter", args=[letter.case_id, letter.pk])
        to_issue = opened(clerk, issue) | boxes(clerk, issue)
        dispatches.choose()
        approve = reverse("approve_dispatch", args=[dispatches.submitted(letter, desk).pk])
        to_approve = opened(head, approve) | {"seen": head.get(approve).context["seen"], "reason": "了解"}
        letter = letters.edited(letter, **{letters.decrypt_letter(letter)["sections"][0]["key"]: "別の文面"})
        dispatches.submitted(letter, desk)
        end_transaction()
        for client, url, data in [(clerk, issue, to_issue), (head, approve, to_approve)]:
            response = client.post(url, data)  # the look at the letter is logged
            assert response.status_code == 409
            assert ("（暗号化した内容）", "変更あり（暗号化した内容）") in differences(response).values()
            assert "別の文面" not in str(differences(response))
        assert "了解</textarea>" in response.text
        again = version_in(response, approve) | {"seen": response.context["seen"]}
        assert head.post(approve, again).status_code == 303
