"""A sheet's 業務 comes from a list, a text belongs to its box, and a filing has one 提出日."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.sheet_cells import read_sheet
from registry.activities.services import number_activity
from registry.records.filings.links import question_url
from registry.records.proposals.late_filings import MARK, late_filing
from registry.records.proposals.services import settling, steps
from registry.records.proposals.services.errors import RecordContradictory
from registry.records.review.services.contradictions import contradictions
from registry.records.sheets.kinds import KINDS, OUT_OF_PURPOSE, OUTSOURCING, PROVISION, kind_of
from registry.records.states import Status
from tests.organization.factories import person
from tests.records import factories as made
from tests.records.cells import send_cell, served
from tests.records.test_comments import signed_in
from tests.registry.factories import registered_activity
from tests.reverses.running import clock
from tests.writes import nothing_written

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("module_layouts")]


def drafted(kind, **values):
    record = made.the_record(made.draft(kind, **made.UNDER_THE_ACT.get(kind.code, {}) | values))
    return record, signed_in(person(Role.CLERK, record.proposal.department))


def printed(record):
    return "\n".join(cell.text for cell in read_sheet(kind_of(record).sheet_code, record, None).cells)


@pytest.mark.parametrize("kind", [PROVISION, OUT_OF_PURPOSE], ids=lambda kind: kind.code)
def test_a_rejected_statute_goes_with_its_box(kind):
    record, clerk = drafted(kind, ground_law="老人福祉法第5条")
    answer = send_cell(clerk, record, "grounds", grounds=["act_special"], ground_reason="本人の利益になるため")
    assert answer.status_code == 303
    sheet = printed(made.the_record(made.accepted_under_the_act(record.proposal)))
    assert "本人の利益になるため" in sheet
    assert "老人福祉法" not in sheet


def test_a_change_of_an_accepted_ground_drops_its_text_too():
    record, clerk = drafted(PROVISION, period_to="", period_from="", continues_from="R5.4.3")
    record = made.the_record(made.accepted_under_the_act(record.proposal))
    answer = send_cell(clerk, record, "grounds", grounds=["act_consent"], starts_on="R6.4.1", reason="根拠の変更")
    assert answer.status_code == 303
    assert record.replaced_by.get().ground_law == ""


def test_a_text_is_asked_anew_for_another_box_and_may_then_be_the_same():
    record, clerk = drafted(PROVISION, grounds=["act_public_body"], ground_law="", ground_reason="事務に必要なため")
    with nothing_written():
        asked = send_cell(clerk, record, "grounds", grounds=["act_special"])
    assert "これまでの内容：事務に必要なため" in asked.text
    again = served(asked)
    assert again["ground_reason"] == [""]
    url = question_url(record, field="grounds")
    assert clerk.post(url, again).status_code == 422
    assert clerk.post(url, again | {"ground_reason": "事務に必要なため"}).status_code == 303
    record.refresh_from_db()
    assert (record.grounds, record.ground_reason) == (["act_special"], "事務に必要なため")


@pytest.mark.parametrize(
    ("text", "ticked", "unticked"),
    [
        ("kinds_other", {"kinds": ["other"]}, {"kinds": ["family_register"]}),
        ("use_forms_other", {"use_forms": ["other"]}, {"use_forms": ["document"]}),
        ("ground_reason", {"grounds": ["act_special"]}, {"grounds": ["act_consent"]}),
        ("foreign_information", {"foreign_basis": "consent"}, {"foreign_basis": "equivalent"}),
    ],
)
def test_no_text_stays_or_is_taken_without_its_box(text, ticked, unticked):
    record, clerk = drafted(PROVISION, **ticked, **{text: "前の説明"})
    record = made.edited(record, **unticked)
    assert getattr(record, text) == ""
    answer = send_cell(clerk, record, text, **{text: "別の説明"})
    assert "選択した内容には使わない欄です" in answer.context["form"].errors[text][0]
    assert served(answer)[text] == ["別の説明"]


@pytest.mark.parametrize("kind", KINDS.values(), ids=KINDS)
def test_the_chosen_activity_gives_its_name_and_its_number(kind):
    record, clerk = drafted(kind)
    department = record.proposal.department
    numbered = registered_activity(department, name="番号のある業務", number_as_printed="9003-01")
    unnumbered = registered_activity(department, name="番号のない業務")
    foreign = registered_activity(name="他の課の業務")

    def choose(activity, **typed):
        assert send_cell(clerk, record, "activity_number", activity=activity, **typed).status_code == 303
        record.refresh_from_db()
        return record.activity, record.activity_number, record.activity_name

    assert "activity_number" not in served(clerk.get(question_url(record, field="activity_number")))
    assert send_cell(clerk, record, "activity_number", activity=foreign.activity_id).status_code == 422
    assert choose(numbered.activity_id) == (numbered.activity, "9003-01", "番号のある業務")
    assert choose("new", activity_name="新しい業務") == (None, "", "新しい業務")
    assert choose(unnumbered.activity_id) == (unnumbered.activity, "", "番号のない業務")
    number_activity(unnumbered, number="9003-02", actor=SYSTEM)
    record.refresh_from_db()
    assert record.activity_number == "9003-02"


@pytest.mark.parametrize("cell", ["providing_number", "providing_department", "providing_activity_name"])
def test_the_providing_activity_is_chosen_in_its_cells_too(cell):
    record, clerk = drafted(OUT_OF_PURPOSE)
    for number in ("9003-01", ""):
        chosen = registered_activity(made.section("税務課"), name=f"提供する業務{number}", number_as_printed=number)
        assert send_cell(clerk, record, cell, providing_activity=chosen.pk).status_code == 303
        record.refresh_from_db()
        assert (record.providing_activity, record.providing_department) == (chosen.activity, chosen.department)
        assert (record.providing_number, record.providing_activity_name) == (number, chosen.name)


def test_a_change_chooses_another_providing_activity():
    record, clerk = drafted(OUT_OF_PURPOSE, period_to="", period_from="", continues_from="R5.4.3")
    record = made.the_record(made.accepted_under_the_act(record.proposal))
    chosen = registered_activity(name="提供する業務")
    typed = {"providing_activity": chosen.pk, "starts_on": "R6.4.1", "reason": "提供元の変更"}
    assert send_cell(clerk, record, "providing_activity_name", **typed).status_code == 303
    change = record.replaced_by.get()
    assert (change.providing_activity, change.providing_department) == (chosen.activity, chosen.department)


def test_a_waiting_sheet_that_an_earlier_release_left_a_text_without_its_box_is_not_accepted():
    record, clerk = drafted(PROVISION)
    proposal = steps.request_approval(record.proposal, actor=SYSTEM)
    steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
    made.the_record(proposal).store_as(SYSTEM, action="load_demo", grounds=["act_consent"])
    with pytest.raises(RecordContradictory, match="「根拠法令等」は、選択した根拠には使わない欄です"):
        settling.accept_proposal(proposal, actor=SYSTEM)
    steps.return_proposal(proposal, reason="根拠を確認してください。", actor=person(Role.OFFICE))
    assert send_cell(clerk, made.the_record(proposal), "grounds", ground_law="").status_code == 303
    assert "老人福祉法" not in printed(made.the_record(made.accepted_under_the_act(record.proposal)))


def test_a_change_may_keep_the_text_that_an_accepted_sheet_has_without_its_box():
    record, _ = drafted(PROVISION, period_to="", period_from="", continues_from="R5.4.3")
    record = made.the_record(made.accepted_under_the_act(record.proposal))
    record.store_as(SYSTEM, action="load_demo", grounds=["act_consent"])
    change = made.the_record(made.change_of(record, continues_from="R6.4.1", purpose="別の目的"))
    assert (change.ground_law, contradictions(change), contradictions(record)) == ("老人福祉法", [], [])


def test_no_page_says_that_a_missing_number_holds_a_sheet_back():
    tomorrow = format_date(timezone.localdate() + timedelta(days=1))
    record, clerk = drafted(OUTSOURCING, continues_from=tomorrow)
    pages = [question_url(record, field="activity_number"), reverse("request_approval", args=[record.proposal_id])]
    for url in [*pages, record.proposal.get_absolute_url()]:
        page = clerk.get(url)
        assert page.status_code == 200
        assert "効力が生じるまでに" not in page.text


def test_a_return_keeps_the_day_of_the_first_submission(monkeypatch):
    today = timezone.localdate()
    record, _ = drafted(OUTSOURCING, continues_from=format_date(today + timedelta(days=1)))
    proposal = steps.approve_proposal(steps.request_approval(record.proposal, actor=SYSTEM), actor=SYSTEM, on=today)
    with monkeypatch.context() as later:
        later.setattr(timezone, "now", clock(today + timedelta(days=3)))
        proposal = steps.return_proposal(proposal, reason="件名を修正してください。", actor=person(Role.OFFICE))
        assert late_filing(proposal, proposal.records()) is None
        proposal = steps.request_approval(proposal, actor=SYSTEM)
        proposal = steps.approve_proposal(proposal, actor=SYSTEM, on=timezone.localdate())
        proposal = made.carry_on(proposal, Status.ACCEPTED)
        office = signed_in(person(Role.OFFICE))
        assert proposal.form_date == today
        for url in (proposal.get_absolute_url(), reverse("proposal_list"), reverse(OUTSOURCING.list_page)):
            assert MARK not in office.get(url).text
