"""Every page of the council and of the incidents, in a state in which somebody can open it."""

from datetime import date

from django.utils import timezone

from councils.agenda.services.agenda import add_block, add_item, give_number
from councils.announcements.services import announce_meeting
from councils.follow_ups.services import answer_followup, create_followup, drop_followup
from councils.meetings.services.attendance import call_members
from councils.meetings.services.meetings import cancel_meeting
from councils.members.services.members import hold_office
from councils.minutes.services.minutes import begin_minutes, send_minutes
from councils.minutes.services.minutes_corrections import republish_minutes
from councils.minutes.services.utterances import add_utterance
from councils.models import Amendment, Appointment, FollowUp, Minutes
from councils.papers.services import add_paper, attach
from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import accept_incident, cancel_incident
from incidents.duties.services.tellings import edit_tellings
from incidents.models import Incident, Statement, TimelineEvent
from incidents.publication.services.publishing import decide_publication
from incidents.spreading.addressees import Whom
from incidents.spreading.services.spread_answers import answer_spread
from incidents.spreading.services.spreading import close_spread
from incidents.statements.services import draft_statement
from incidents.timeline.chronicle_reading import read
from incidents.timeline.services import edit_timeline
from nerima_core.common.wareki import PartialDate
from nerima_core.files.gate.exposures import list_exposures
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from registry.records.proposals.services.conditions import fulfil_conditions
from registry.records.proposals.services.settling import decide_proposal
from tests.councils import letters as council_letters
from tests.councils.factories import an_amendment, meeting_of
from tests.councils.minutes import corrected, published_minutes
from tests.councils.sittings import adjourned, sitting, told
from tests.e2e.councils import a_meeting
from tests.e2e.page import Page
from tests.files.gate.uploads import distributed_without_gate, outside
from tests.incidents.factories import answered, known, reported, spread
from tests.incidents.factories import confirmed as confirmed_account
from tests.incidents.test_simple_cases import plain
from tests.records.factories import accepted, carry_on, withdrawn


def council():
    """審議会: a meeting with its agenda."""
    meeting = a_meeting()
    asked = add_block(meeting, kind="consultation", actor=SYSTEM)
    add_block(meeting, kind="report", actor=SYSTEM)
    seat = Appointment.objects.first()
    chair = hold_office(seat, office="chair", actor=SYSTEM)
    first, second = (add_item(asked, title=f"諮問する件{place}", actor=SYSTEM) for place in (1, 2))
    give_number(first, number=8, actor=SYSTEM)
    scheduled = carry_on(accepted(department=Department.objects.get(name="収納課")), "scheduled")
    announce_meeting(meeting, on=meeting.held_on, actor=SYSTEM)
    of_the_meeting = [
        "view_meeting",
        "run_meeting",
        "view_agenda",
        "add_agenda_block",
        "add_agenda_item",
        "meeting_results",
        "distribute_papers",
        "edit_meeting",
        "convene_meeting",
        "announce_meeting",
        "withdraw_announcement",
        "cancel_meeting",
        "meeting_attendance",
        "take_chair",
        "name_ward_side",
        "add_meeting_paper",
    ]
    return [
        Page("meeting_list", "shingikai"),
        Page("meeting_list", "shuno-tanto", query="?q=議題にない語"),
        Page("create_meeting", "shingikai"),
        Page("member_list", "shingikai"),
        Page("appoint_members", "shingikai"),
        Page("create_body", "shingikai"),
        Page("edit_member_categories", "shingikai"),
        Page("begin_term", "shingikai"),
        *[Page(name, "shingikai", [seat.pk]) for name in ("edit_appointment", "replace_member", "hold_office")],
        Page("public_meeting", "", [meeting.token]),
        Page("view_member", "shingikai", [seat.member_id]),
        Page("edit_office", "shingikai", [chair.pk]),
        *[Page(name, "shingikai", [meeting.pk]) for name in of_the_meeting],
        Page("view_agenda", "shuno-tanto", [meeting.pk]),
        Page("home", "shingikai"),
        Page("edit_agenda_block", "shingikai", [asked.pk]),
        Page("edit_agenda_item", "shingikai", [first.pk]),
        Page("remove_agenda_item", "shingikai", [first.pk]),
        Page("correct_consultation_number", "shingikai", [first.pk]),
        Page("number_consultation", "shingikai", [second.pk]),
        *[Page(name, "shingikai", [first.pk]) for name in ("consult_on_point", "withdraw_point", "choose_ground")],
        Page("add_to_paper", "shingikai", [scheduled.pk]),
        Page("strike_out_consultation", "shingikai", [first.consultation_id]),
        Page("strike_out_appointment", "shingikai", [seat.pk]),
        Page("strike_out_term", "shingikai", [meeting.term_id]),
        Page("strike_out_body", "shingikai", [meeting.body_id]),
        *_ways_back(meeting.term),
    ]


def _ways_back(term):
    """Undos, a council's conditions, 流会 and a written meeting."""
    today, department = timezone.localdate(), Department.objects.get(name="収納課")
    held, cancelled = sitting(term=term, members=2), cancel_meeting(meeting_of(term), reason="台風", actor=SYSTEM)
    written = meeting_of(term, today, replies_due_on=today)
    call_members(written, actor=SYSTEM)
    owed = create_followup(held, kind="request", task="確認", actor=SYSTEM)
    waiting, gone = accepted(department=department), withdrawn(department=department)
    unmet, met = (accepted(department=department, partner_name=name) for name in ("見本甲", "見本乙"))
    for proposal in (unmet, met):
        decide_proposal(proposal, council_date=today, consultation_number="5", conditions="点検すること", actor=SYSTEM)
    fulfil_conditions(met, met_on=today, report="点検した。", actor=SYSTEM)
    return [
        *[Page(name, "shingikai", [held.pk]) for name in ("undo_opening", "abandon_meeting")],
        Page("reopen_meeting", "shingikai", [adjourned(sitting(term=term, members=0)).pk]),
        Page("undo_cancellation", "shingikai", [cancelled.pk]),
        Page("record_replies", "shingikai", [written.pk]),
        Page("reopen_followup", "shingikai", [drop_followup(owed, reason="対応済み", actor=SYSTEM).pk]),
        Page("undo_acceptance", "kokai-tanto", [waiting.pk]),
        Page("reopen_proposal", "shuno-tanto", [waiting.pk]),
        Page("undo_withdrawal", "kokai-tanto", [gone.pk]),
        Page("fulfil_conditions", "shuno-tanto", [unmet.pk]),
        Page("undo_fulfilment", "shuno-tanto", [met.pk]),
    ]


def incidents():
    """事故: those of the yearly table, and one that its department has just reported."""
    incident = reported(Department.objects.get(name="健康推進課"))
    closed = Incident.objects.exclude(pk=incident.pk).first()
    event, _ = edit_timeline(incident, lines=read("R6.5.10 午後4時40分 判明\n5/11 通知").lines, actor=SYSTEM)
    today = timezone.localdate()
    told = {"audience": "persons", "told_on": PartialDate.of(today), "persons": 2, "asked": "書類の返送"}
    telling = edit_tellings(incident, values=told, on=today, actor=SYSTEM)
    planned = {"text": "送付前に2人で確かめる", "by_whom": "健康推進課長", "due_on": today}
    measure = edit_measures(incident, values=planned, on=today, actor=SYSTEM)
    owed = answered(known("R6.5.10", figures="101名分", has_my_number=True), date(2024, 5, 10), rule43_4="yes")
    report = draft_statement(owed, kind="leak-report-prompt", law="act", paper_day=date(2024, 5, 13), actor=SYSTEM)
    waits, published = Incident.objects.filter(publication=""), Incident.objects.get(publication="at_once")
    waits = waits.exclude(pk__in=[incident.pk, closed.pk]).last()
    decide_publication(waits, publication="batch", publication_ground="", lock=waits.lock, on=today, actor=SYSTEM)
    opened, draft = a_draft()
    cancelled = cancel_incident(reported(opened.department), reason="重複して報告したため（見本）", actor=SYSTEM)
    told = Statement.objects.filter(kind="press-release", status="issued").get()
    return [
        Page("incident_list", "kokai-tanto"),
        Page("incident_list", "suishin-tanto", query="?q=どこにもない言葉"),
        Page("report_incident", "suishin-tanto"),
        Page("view_incident", "kokai-tanto", [incident.pk]),
        Page("view_incident", "kansa", [closed.pk]),
        Page("edit_incident", "kokai-tanto", [incident.pk]),
        Page("edit_incident", "kokai-tanto", [owed.pk], query="?only=closing"),
        Page("view_incident", "kokai-tanto", [owed.pk]),
        Page("answer_duties", "kokai-tanto", [owed.pk]),
        Page("waive_update", "kokai-tanto", [owed.pk]),
        Page("review_new_facts", "kokai-tanto", [owed.pk]),
        Page("send_new_facts", "suishin-tanto", [known(department=incident.department).pk]),
        Page("answer_duties", "kokai-tanto", [incident.pk], query="?only=open"),
        Page("report_related_incident", "kokai-tanto", [owed.pk]),
        Page("link_related_incident", "kokai-tanto", [owed.pk]),
        Page("review_knowing_day", "kokai-tanto", [owed.pk]),
        Page("check_subcontract", "kokai-tanto", [owed.pk]),
        Page("exempt_notice", "kokai-tanto", [owed.pk]),
        Page("limit_added_items", "kokai-tanto", [owed.pk]),
        Page("settle_severity", "kokai-tanto", [owed.pk]),
        *[Page(f"{name}_statement", "kokai-tanto", [owed.pk, report.pk]) for name in ("copy", "complete", "issue")],
        *[
            Page("view_incident", "kokai-tanto", [owed.pk], query=f"?tab={tab}")
            for tab in ("duties", "statements", "spreads")
        ],
        *[
            Page("view_incident", "kokai-tanto", [incident.pk], query=f"?tab={tab}")
            for tab in ("facts", "timeline", "tellings", "history")
        ],
        Page("cancel_incident", "kokai-tanto", [incident.pk]),
        Page("edit_timeline", "suishin-tanto", [incident.pk]),
        Page("edit_event", "suishin-tanto", [incident.pk, event.pk]),
        Page("edit_tellings", "suishin-tanto", [incident.pk]),
        *[Page(name, "kokai-tanto", [incident.pk, telling.pk]) for name in ("edit_telling", "remove_telling")],
        Page("edit_measures", "suishin-tanto", [incident.pk]),
        Page("edit_measure", "kokai-tanto", [incident.pk, measure.pk]),
        Page("remove_measure", "kokai-tanto", [incident.pk, measure.pk]),
        Page("report_measure", "suishin-tanto", [measure.pk]),
        Page("close_incident", "kokai-tanto", [owed.pk]),
        Page("settle_incident", "kokai-tanto", [plain().pk]),
        Page("reopen_incident", "kokai-tanto", [closed.pk]),
        Page("undo_incident_acceptance", "kokai-tanto", [owed.pk]),
        Page("undo_incident_cancellation", "kokai-tanto", [cancelled.pk]),
        Page("incident_list", "kokai-tanto", query="?year=2021&department=教育指導課"),
        Page("incident_year", "kokai-tanto", query="?year=2021"),
        Page("edit_yearly_table", "kokai-tanto", [2021]),
        *[Page(name, "kokai-tanto", [waits.pk]) for name in ("decide_publication", "publish_incident")],
        Page("view_incident", "kokai-tanto", [waits.pk]),
        Page("publish_batch", "kokai-tanto"),
        Page("public_register", "", ["incidents"]),
        Page("public_entry", "", ["incidents", published.token]),
        Page("public_incident_year", "", [2021]),
        Page("view_incident", "kokai-tanto", [told.incident_id]),
        Page("view_incident", "kokai-tanto", [opened.pk]),
        Page("draft_statement", "kokai-tanto", [opened.pk]),
        Page("confirm_account", "kokai-tanto", [opened.pk], query="?for=incident-notice"),
        Page("confirm_accounts", "kokai-tanto", query="?year=2024"),
        *[
            Page(f"{name}_statement", "kokai-tanto", [opened.pk, draft.pk])
            for name in ("view", "complete", "issue", "drop")
        ],
        *[Page(f"{name}_release", "kokai-tanto", [told.incident_id, told.pk]) for name in ("post", "take_down")],
        Page("view_statement", "kansa", [told.incident_id, told.pk]),
        *_spreads(owed, incident.department),
    ]


def _spreads(incident, department):
    """横展開: one that is open, in which `department` found the same, and one that is closed."""
    today = timezone.localdate()
    asked = spread(incident, whom=Whom(all_departments=True, names=["照会先の学校（見本）"]))
    closed = close_spread(spread(incident), actor=SYSTEM, on=today)
    school = asked.answers.get(department=None)
    found = answer_spread(
        asked.answers.get(department=department), reply="found", note="1件あった。", lock=0, actor=SYSTEM, on=today
    )
    steps = ("view_spread", "remind_spread", "close_spread", "move_spread_due")
    return [
        Page("open_spread", "kokai-tanto", [incident.pk]),
        Page("spread_list", "kansa"),
        *[Page(name, "kokai-tanto", [incident.pk, asked.pk]) for name in steps],
        Page("reopen_spread", "kokai-tanto", [incident.pk, closed.pk]),
        Page("enter_spread_answer", "kokai-tanto", [school.pk]),
        Page("view_spreadanswer", "kansa", [found.pk]),
        Page("spread_answer_list", "suishin-tanto"),
        *[Page(name, "suishin-tanto", [found.pk]) for name in ("view_spreadanswer", "answer_spread", "report_found")],
        Page("link_found", "suishin-tanto", [found.pk]),
    ]


def a_draft():
    """書類: a case of the office with a press release whose facts have changed since."""
    incident = accept_incident(reported(Department.objects.get(name="健康推進課")), actor=SYSTEM)
    confirmed_account(incident)
    draft = draft_statement(incident, kind="press-release", law="", paper_day=date(2024, 5, 20), actor=SYSTEM)
    TimelineEvent(incident=incident, day="令和6年5月10日", text="判明").save_as(SYSTEM, action="edit_incident")
    return incident, draft


def minutes():
    """会議要録: published, being checked, being written; and a file on its way in."""
    published = Minutes.objects.get()
    stored = published.imported_from
    enacted, drafted = Amendment.objects.get(), an_amendment()
    spoken = published.utterances.first()
    owed, other = FollowUp.objects.filter(status="open")[:2]
    answered = answer_followup(other, answer="検討しました。", lock=other.lock, actor=SYSTEM)
    term = a_meeting().term
    held = sitting(term=term)
    paper = add_paper(told(held), title="監査について", text="１ 実施概要", actor=SYSTEM)
    concealing = attach(
        paper, name="別紙", content=outside("hidden-layer.pdf"), file_name="別紙.pdf", actor=SYSTEM
    ).file
    packet = distributed_without_gate(held)
    list_exposures.call()
    written = begin_minutes(sitting(term=term), actor=SYSTEM)
    said = add_utterance(written, speaker="委員", text="（場所名？）について伺います。", actor=SYSTEM)
    checked = begin_minutes(sitting(term=term), actor=SYSTEM)
    add_utterance(checked, speaker="会長", text="開会します。", actor=SYSTEM)
    checked = send_minutes(checked, actor=SYSTEM)
    first = republish_minutes(
        corrected(published_minutes(sitting(term=term))), note="誤記を訂正しました。", actor=SYSTEM
    )
    again = corrected(first, "再度の訂正です。")
    return [
        Page("public_minutes_list", "shingikai"),
        Page("followup_list", "shingikai"),
        Page("amendment_list", "shingikai"),
        Page("precedent_list", "shingikai", query="?q=守秘義務"),
        Page("choose_meeting", "shingikai", [published.meeting.items.get(consultation__number=9).proposal_id]),
        Page("register_changes", "shingikai", query="?year=2021&event=all"),
        Page("register_changes", "shuno-tanto", query="?from=R3.4.1&to=R4.3.31"),
        Page("report_register_changes", "shingikai", query="?year=2021&event=changed"),
        Page("create_amendment", "shingikai"),
        *[Page(f"{name}_amendment", "shingikai", [enacted.pk]) for name in ("view", "file")],
        *[Page(name, "shingikai", [enacted.pk]) for name in ("correct_enactment", "undo_enactment")],
        *[Page(name, "shingikai", [drafted.pk]) for name in ("edit_amendment", "strike_out_amendment")],
        Page("strike_out_meeting", "shingikai", [published.meeting_id]),
        Page("create_followup", "shingikai", [published.meeting_id], query=f"?utterance={spoken.pk}"),
        *[Page(f"{name}_followup", "shingikai", [owed.pk]) for name in ("view", "edit", "answer", "drop")],
        *[Page(name, "shingikai", [answered.pk]) for name in ("report_followup", "undo_followup_answer")],
        Page("public_minutes", "shingikai", [published.meeting.token]),
        Page("view_meeting", "shingikai", [published.meeting_id]),
        Page("meeting_attendance", "shingikai", [published.meeting_id]),
        Page("view_minutes", "shuno-tanto", [published.pk]),
        Page("view_agenda", "shingikai", [published.meeting_id]),
        Page("view_agenda", "shingikai", [held.pk]),
        Page("record_distribution", "shingikai", [packet.pk]),
        Page("file_findings", "shingikai", [concealing.pk]),
        Page("review_exposures", "kokai-tanto"),
        Page("edit_meeting_paper", "shingikai", [paper.pk]),
        Page("attach_to_paper", "shingikai", [paper.pk]),
        Page("view_minutes", "shingikai", [written.pk]),
        Page("add_utterance", "shingikai", [written.pk], query=f"?after={said.pk}"),
        Page("settle_minutes", "shingikai", [checked.pk]),
        Page("return_minutes", "shingikai", [checked.pk]),
        *[Page(name, "shingikai", [published.pk]) for name in ("correct_minutes", "unpublish_minutes")],
        *[
            Page(name, "shingikai", [again.pk])
            for name in ("view_minutes", "republish_minutes", "abandon_minutes_correction")
        ],
        Page("edit_correction_note", "shingikai", [again.pk, again.corrections.first().pk]),
        Page("public_minutes", "shingikai", [again.meeting.token]),
        Page("import_minutes", "shingikai"),
        Page("confirm_minutes_import", "shingikai", [stored.pk]),
    ]


def letters():
    """Return the pages of a 諮問書 and a 答申書, from the draft to the public page."""
    meeting = sitting(members=1, term=a_meeting().term, held_on=timezone.localdate())
    item = council_letters.decided(council_letters.asked(meeting))
    draft = council_letters.opinion_draft(meeting)
    request = council_letters.drafted(draft.item, "consultation")
    confirmed = council_letters.confirmed(council_letters.opinion_draft(meeting))
    issued = council_letters.issued(council_letters.opinion_draft(meeting))
    public = council_letters.published(council_letters.opinion_draft(meeting))
    return [
        *[Page(name, "shingikai", [meeting.pk]) for name in ("view_agenda", "view_meeting", "meeting_results")],
        Page("draft_consultation_letter", "shingikai", [item.pk]),
        Page("draft_opinion", "shingikai", [item.pk]),
        *[Page("view_councilletter", "shingikai", [letter.pk]) for letter in (request, draft, public)],
        *[
            Page(name, "shingikai", [draft.pk])
            for name in ("edit_council_letter", "confirm_opinion", "drop_council_letter")
        ],
        *[Page(name, "shingikai", [confirmed.pk]) for name in ("undo_opinion_confirmation", "issue_council_letter")],
        Page("publish_opinion", "shingikai", [issued.pk]),
        Page("withhold_opinion", "shingikai", [public.pk]),
        Page("public_opinion", "", [public.publication.key]),
    ]
