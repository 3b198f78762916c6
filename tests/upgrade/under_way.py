"""Half-done work for a release's backup, made through its services; `finishing.py` takes it to its end."""

import json
import re
from datetime import date, time, timedelta
from io import BytesIO

from django.db import transaction
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from lxml import html
from openpyxl import Workbook

from councils.agenda.presenter_matching import PresenterMatcher
from councils.agenda.services.agenda import add_block, add_item, remove_agenda_item
from councils.agenda.services.carry_overs import add_carried_items
from councils.meetings.services.attendance import record_all_present
from councils.meetings.services.meetings import cancel_meeting, close_meeting, open_meeting
from councils.meetings.services.outcomes import settle_items
from councils.minutes.services.minutes import begin_minutes
from councils.models import AgendaItem, BlockKind, Term
from councils.papers.services import add_paper
from disclosures.appeals.services.course import consult_appeal, file_appeal, report_appeal, rule_appeal
from disclosures.decisions.services.deciding import notify_outcome, remove_outcome
from disclosures.decisions.services.documents import Found
from disclosures.letters.objection_period import EXECUTION
from disclosures.letters.services.issuance import issue_letter
from disclosures.models import LetterKind, OutcomeKind, Ruling
from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import close_incident
from incidents.duties.services.tellings import edit_tellings
from incidents.models import Incident, Publication, Statement
from incidents.publication.services.postings import post_release
from incidents.publication.services.publishing import decide_publication, publish_incident
from incidents.statements.completeness import OPEN_KEYS
from incidents.statements.services import Words, draft_statement, edit_statement, issue_statement
from nerima_core.dispatches.models import Way
from nerima_core.dispatches.services.approvals import approve_dispatch, bundle_digest, return_dispatch, submit_paper
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.files.forms import Upload
from nerima_core.files.gate.services import WORKER_SECONDS, inspect_file
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.tasks import run_job, send_text
from nerima_core.organization.models import User
from nerima_core.organization.paper_approvals import PaperApproval
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.placeholders import TO_FILL
from nerima_core.web.tasks import reminders
from oversight.assessments.services.public_entries import show_assessment
from oversight.assessments.services.sheets import attach_assessment_sheet
from oversight.audits.models import AuditPaper
from oversight.audits.services.trail_checks import ask_for_check
from registry.activities.entry_updates import queries as copies
from registry.activities.entry_updates.services import update_entries
from registry.activities.models import ActivityVersion
from registry.activities.services import (
    create_activity,
    edit_activity,
    register_activity,
    request_activity_abolition,
    revise_activity,
)
from registry.activity_filing.cells import AnswerSheet
from registry.activity_filing.comment_services import reply_to_comment
from registry.filing.plan_changes.services import submit_plan_change
from registry.filing.procedure.transitions import submit
from registry.records.contracts.services.partners import create_partner
from registry.records.contracts.services.successions import succeed_partner
from registry.records.contracts.services.supervision import add_supervision
from registry.records.filings import services as filings
from registry.records.interview.question_definitions import page_url, questions
from registry.records.interview.services import answer_questions
from registry.records.papers.services.papers import create_paper
from registry.records.planning.procedures import Plan
from registry.records.planning.services.planning import start_proposal
from registry.records.proposals.services.drafting import add_records, create_proposal, edit_record
from registry.records.proposals.services.settling import accept_proposal
from registry.records.proposals.services.steps import (
    approve_proposal,
    request_approval,
    return_proposal,
    submit_proposal,
)
from registry.records.register.services.amending import revise_record
from registry.records.register.services.record_ends import end_record
from registry.records.review.commenting import places_of, reason_lines
from registry.records.review.services.comments import comment_on_proposal
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING
from registry.records.states import Route
from tests.assessments import factories as assessments
from tests.councils.factories import meeting_of
from tests.disclosures import letters, steps
from tests.disclosures.factories import received
from tests.file_register.factories import changed_file, registered_file
from tests.incidents.factories import answered, confirmed, edited, known, sent
from tests.interviews import served
from tests.organization.one_officer import choose_one_officer
from tests.records import factories as records
from tests.records.factories import LINKAGE_VALUES
from tests.registry.answers import return_filing
from tests.registry.factories import VALUES
from tests.registry.test_plans import plan_of
from tests.upgrade import finishing, restoring
from tests.upgrade.finishing import ANSWERED_COMMENT, COMMENT, DAYS_AHEAD, OUTSIDE, REPLY, UNSAVED

TODAY = timezone.localdate()
LATER = TODAY + timedelta(days=DAYS_AHEAD)
SOON = LATER.isoformat()


def user(name):
    return User.objects.get(username=name)


def department():
    return user("shuno-tanto").assignments_today[0].department


def awaiting_approval(number="見本第101号", wished_method="copy", postage=None, **requester):
    clerk, case = user("kokai-tanto"), received(TODAY, values={"wished_method": wished_method}, person=requester)
    (referral,) = steps.asked(case, department(), on=TODAY, due_on=TODAY)
    steps.answered(referral, on=TODAY)
    case.refresh_from_db()
    outcome = steps.decided(case, decided_on=TODAY, on=TODAY, actor=clerk)
    letter = letters.drafted(outcome.case, paper_day=TODAY, actor=clerk)
    texts = {}
    if postage:
        offer = letters.text(letter, EXECUTION)
        offer = re.sub(f"(送付に要する費用\\s*)({TO_FILL}|\\d+)", f"\\g<1>{postage}", offer)
        texts[EXECUTION] = offer.replace(TO_FILL, "見本")
    letter = letters.edited(letter, number=number, **texts)
    return case, outcome, submit_paper(letter.PAPER_KIND, letter, on=TODAY, actor=clerk)


def returned(number="見本第102号"):
    case, outcome, dispatch = awaiting_approval(number)
    return_dispatch(dispatch, reason="開示の範囲を確認してください。（見本）", actor=user("kokai-kacho"))
    return case, outcome


def cancelled_with_its_draft():
    case, outcome = returned("見本第103号")
    remove_outcome(outcome, reason="決定の内容を改めるため（見本）", actor=user("kokai-tanto"))
    return case


def interview_halfway(title="口座振替の電算結合（見本）", partner_name="見本株式会社"):
    clerk = user("shuno-tanto")
    activity = ActivityVersion.objects.as_of(TODAY).filter(department=department()).earliest("pk")
    plan = Plan(department(), [LINKAGE], activity, activity.name)
    proposal = start_proposal(plan, title=title, actor=clerk)
    typed = {"partner_name": partner_name, "provided_items": "氏名、口座番号", "received_items": "振替の結果"}
    typed |= {"purpose": "口座振替のため。（見本）", "linked_on": SOON}
    asked = [questions()[key] for key in ("cloud", "line", "frequency", "boundary", "outage")]
    answers = {one: [next(iter(one.choices))] for one in asked}
    answer_questions(proposal.records()[0], questions=asked, values=typed, answers=answers, lock=None, actor=clerk)
    return proposal


def drafted_activity(name, **values):
    values = VALUES | {"name": name, "responsible": "収納課長"} | values
    return create_activity(department=department(), values=values, actor=user("shuno-tanto"))


def submitted_activity(name="納付の相談に関する業務（見本）"):
    return submit(drafted_activity(name), actor=user("shuno-tanto"))


def incident(title, figures, values=None, **replies):
    case = known(TODAY.isoformat(), department=department(), title=title, figures=figures, **values or {})
    return answered(case, TODAY, **replies)


def prompt_report_in_draft():
    case = incident("督促状の誤送付（見本）", "150名分", rule43_4="yes")
    given = {"kind": "leak-report-prompt", "law": "act", "paper_day": TODAY}
    return draft_statement(case, **given, actor=user("kokai-tanto"))


def incident_with_measures():
    case = incident("納付書の誤封入（見本）", "1名分")
    done = {"text": "封入後に2人で宛名を照合する。（見本）", "done_on": TODAY}
    promised = {"text": "封入の手順書を改める。（見本）", "due_on": TODAY + timedelta(days=30)}
    for values in (done, promised):
        edit_measures(case, values=values | {"by_whom": "収納課"}, on=TODAY, actor=user("kokai-tanto"))
    return case


def approved_by_one_officer(approved_on=TODAY, partner_name="見本銀行"):
    """The setting goes back, because under it no paper waits for a head."""
    choose_one_officer()
    officer = user("kokai-tanto")
    approval = PaperApproval(approved_on, "収納課長")
    proposal = create_proposal(title="電算結合（見本）", department=department(), actor=officer)
    (record,) = add_records(proposal, kind=LINKAGE, activities=[], actor=officer)
    own = {"linked_on": SOON, "partner_name": partner_name, "partner_address": "練馬区見本町一丁目1番1号"}
    edit_record(record, values=LINKAGE_VALUES | own, lock=record.lock, actor=officer)
    submit_proposal(proposal, actor=officer, on_paper=approval, on=timezone.localdate())
    choose_one_officer(has_one_officer=False)
    return proposal


def ago(days):
    return TODAY - timedelta(days=days)


def accepted(proposal, **choices):
    proposal = approve_proposal(request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=TODAY)
    accept_proposal(proposal, actor=SYSTEM, routes=dict.fromkeys(proposal.records(), Route.NOTIFICATION), **choices)
    return records.the_record(proposal)


def record_in_force(kind, **values):
    proposal = create_proposal(title="収納課の案件（見本）", department=department(), actor=SYSTEM)
    (record,) = add_records(proposal, kind=kind, activities=[], actor=SYSTEM)
    records.edited(record, **records.VALUES[kind.code] | values)
    return records.the_record(records.accepted_under_the_act(proposal, Route.NOTIFICATION))


def accepted_change():
    record = record_in_force(LINKAGE, partner_name="見本信用金庫", linked_on="令和5年6月1日")
    given = {"title": "電算結合の変更（見本）", "reason": "項目を加えるため（見本）"}
    proposal = revise_record(record, **given, starts_on=LATER, actor=user("shuno-tanto"))
    records.edited(records.the_record(proposal), provided_items="氏名、住所、生年月日")
    return accepted(proposal)


def accepted_end():
    record = record_in_force(OUTSOURCING, partner_name="見本印刷株式会社", continues_from="令和5年6月1日")
    given = {"title": "外部委託の終了（見本）", "reason": "直営に戻すため（見本）"}
    accepted(end_record(record, **given, ends_on=LATER - timedelta(days=1), actor=user("shuno-tanto")))
    return record


def activity_in_force(name):
    values = VALUES | {"name": name, "responsible": "収納課長"}
    draft = create_activity(department=department(), values=values, actor=SYSTEM)
    return register_activity(submit(draft, actor=SYSTEM), on=ago(60), actor=SYSTEM)


def accepted_activity_change():
    version = activity_in_force("還付の案内に関する業務（見本）")
    draft = revise_activity(version, reason="名称を改めるため（見本）", actor=user("shuno-tanto"))
    draft = edit_activity(
        draft, values={"name": "還付に関する業務（見本）"}, lock=draft.lock, actor=user("shuno-tanto")
    )
    return register_activity(submit(draft, actor=SYSTEM), on=LATER, actor=SYSTEM)


def accepted_activity_end():
    version = activity_in_force("納付の催告に関する業務（見本）")
    registered_file(department(), on=ago(60), name="催告の対象者ファイル（見本）", activities=[version.activity])
    request = request_activity_abolition(
        version, on=LATER, reason="事業を終えるため（見本）", actor=user("shuno-kacho")
    )
    register_activity(request, on=LATER, actor=SYSTEM)
    return version


def accepted_file_change():
    version = registered_file(department(), on=ago(60), name="還付の対象者ファイル（見本）")
    return changed_file(version, LATER, name="還付金の受取人ファイル（見本）")


def appeal():
    case = received(ago(100), values={"wished_method": "copy"})
    case = steps.documented(case, Found(steps.TITLE, 3, [steps.name_withheld()]))
    outcome = steps.decided(case, OutcomeKind.PARTIAL, decided_on=ago(90), on=TODAY)
    outcome = notify_outcome(outcome, notified_on=ago(90), on=TODAY, actor=SYSTEM)
    texts = {"claim": "全部を開示するよう求める。（見本）", "grounds": "同席した人の氏名は、既に知っている。（見本）"}
    return file_appeal(outcome, filed_on=ago(60), **texts, on=TODAY, actor=user("kokai-tanto"))


def defence_in_draft():
    return letters.drafted(appeal().case, LetterKind.DEFENCE, TODAY, actor=user("kokai-tanto"))


def ruling_awaiting_approval():
    by = {"on": TODAY, "actor": user("kokai-tanto")}
    row = consult_appeal(appeal(), consulted_on=ago(50), number="見本諮問第1号", **by)
    row = report_appeal(row, reported_on=ago(10), number="見本答申第1号", conclusion=Ruling.REJECTED, **by)
    row = rule_appeal(row, ruled_on=TODAY, ruling=Ruling.REJECTED, reason="答申のとおり。（見本）", **by)
    letter = letters.drafted(row.case, LetterKind.RULING, TODAY, actor=by["actor"])
    letter = letters.edited(letter, number="見本第105号")
    submit_paper(letter.PAPER_KIND, letter, **by)
    return letter


def large_leak(title):
    values = {"cause": "宛名の確認が不十分であったため（見本）", "has_my_number": False}
    return incident(title, "3000名分", values, rule43_4="yes")


def published_incident():
    case, by = large_leak("催告書の誤送付（見本）"), {"on": TODAY, "actor": user("kokai-tanto")}
    confirmed(case, summary="3000名分の催告書を誤って送付しました。（見本）")
    way = {"publication": Publication.AT_ONCE, "publication_ground": "対象者が多いため（見本）"}
    case = decide_publication(case, **way, lock=case.lock, **by)
    return publish_incident(case, published_on=TODAY, lock=case.lock, **by)


def closed_without_publication():
    case = large_leak("還付通知の誤送付（見本）")
    for kind, law in (("leak-report-prompt", "act"), ("leak-report-final", "act"), ("incident-notice", "")):
        sent(case, kind, TODAY, law)
    case = close_incident(case, measures="宛名を2人で照合する。（見本）", due_on=LATER, on=TODAY, actor=SYSTEM)
    assert not case.publication
    return case


def full_assessment():
    work = assessments.work(department(), name="地方税の収納に関する事務（見本）", held_from=LATER + timedelta(days=60))
    work = assessments.counted(work, 350_000, 600, on=ago(45))
    return assessments.heard(assessments.started(work, judged_on=ago(40), on=TODAY), first=ago(35))


def changed_activity(version, day, **values):
    clerk = user("shuno-tanto")
    draft = revise_activity(version, reason="内容を改めるため（見本）", starts_on=day, actor=clerk)
    draft = edit_activity(draft, values=values, lock=draft.lock, actor=clerk)
    return register_activity(submit(draft, actor=SYSTEM), on=day, actor=SYSTEM)


def drafted_contract_change(record, day, **values):
    proposal = revise_record(
        record,
        title="外部委託の変更（見本）",
        reason="契約を改めるため（見本）",
        starts_on=day,
        actor=user("shuno-tanto"),
    )
    records.edited(records.the_record(proposal), **values)
    return proposal


def changed_contract(record, day, **values):
    return accepted(drafted_contract_change(record, day, **values))


def partner(name):
    return create_partner(values={"name": name}, actor=user("kokai-tanto"))


def contract_with(name, **values):
    return record_in_force(
        OUTSOURCING, partner=partner(name), partner_name=name, continues_from="令和5年6月1日", **values
    )


def move_awaiting_office():
    version = activity_in_force("分納の相談に関する業務（見本）")
    planned = changed_activity(version, LATER, purpose="分納の計画を立てるため（見本）")
    return submit_plan_change(
        plan_of(planned, LATER),
        on=LATER + timedelta(days=7),
        chosen=[],
        reason="準備が遅れたため（見本）",
        actor=user("shuno-kacho"),
    )


def call_off_awaiting_head():
    planned = changed_contract(contract_with("見本配送株式会社"), LATER, items="住所、氏名、電話番号")
    return submit_plan_change(
        plan_of(planned, LATER), on=None, chosen=[], reason="計画を改めたため（見本）", actor=user("shuno-tanto")
    )


def scheduled_entry_update():
    officer = user("kokai-tanto")
    recipient = partner("見本収納協会")
    registered_file(department(), on=ago(60), name="納付の案内先ファイル（見本）", recipients=recipient.name)
    succeed_partner(recipient, successor=partner("見本納付機構"), on=LATER, reason="合併のため（見本）", actor=officer)
    ((cause, entries),) = copies.waiting(TODAY).items()
    chosen = [entry.key for entry in entries]
    return update_entries(cause=cause.key, chosen=chosen, on=LATER, reason="合併のため（見本）", actor=officer)


def company_changed_after_inspection():
    """The former company has a subcontractor, a pledge, and an inspection that found a fault."""
    subcontract = {"name": "見本運輸株式会社", "work": "納付書の配送（見本）", "permitted_on": "令和5年6月1日"}
    record = contract_with("見本封入株式会社", subcontracts=[subcontract], contract_number="見本契約第1号")
    fault = {"item": "保管庫の施錠", "result": "unmet", "note": "施錠されていなかった。（見本）"}
    pledge = {"kind": "pledge", "on": ago(120), "count": 3, "text": "従事者から受領した。（見本）"}
    inspection = {"kind": "inspection", "on": ago(90), "by_whom": "収納課", "text": "作業場（見本）", "checks": [fault]}
    for values in (pledge, inspection):
        add_supervision(record, values=values, actor=user("shuno-tanto"))
    company = partner("見本メーリング株式会社")
    return changed_contract(record, ago(30), partner=company, partner_name=company.name)


def merged_contract():
    """Returns the later version, which its merged copy has superseded."""
    record = contract_with("見本データ入力株式会社")
    later = changed_contract(record, LATER, responsible="収納管理課長（見本）")
    changed_contract(record, TODAY + timedelta(days=30), purpose="先に変わる目的（見本）")
    return later


def merged_activity():
    """Returns the later version, which its merged copy has superseded."""
    version = activity_in_force("納付の証明に関する業務（見本）")
    later = changed_activity(version, LATER, responsible="収納管理課長（見本）")
    changed_activity(version, TODAY + timedelta(days=30), purpose="先に変わる目的（見本）")
    return later


def notified_before_execution():
    case, _, dispatch = awaiting_approval("見本第106号")
    approve_dispatch(dispatch, seen=bundle_digest(dispatch), on=TODAY, actor=user("kokai-kacho"))
    letter = case.letters.get()
    posted = IssueDetails(sent_on=TODAY, way=Way.LETTER)
    issue_letter(letter, lock=letter.lock, on=TODAY, particulars=posted, actor=user("kokai-tanto"))
    return case


def assessment_with(upload, name):
    """The upload is its 評価書, and is on the public pages."""
    officer = user("kokai-tanto")
    work = assessments.work(department(), name=name)
    work = assessments.counted(work, 5_000, 10, on=ago(45))
    assessment = assessments.started(work, judged_on=ago(40), on=TODAY)
    attach_assessment_sheet(
        assessment, level=assessment.level, dated_on=ago(30), note="", file=upload, on=TODAY, actor=officer
    )
    assessment = assessments.published(assessments.submitted(assessment, ago(20)), TODAY)
    return show_assessment(assessment, is_shown=True, actor=officer)


def approved_notice(number, wished_method="copy", postage=None, **requester):
    case, _, dispatch = awaiting_approval(number, wished_method, postage, **requester)
    approve_dispatch(dispatch, seen=bundle_digest(dispatch), on=TODAY, actor=user("kokai-kacho"))
    return case.letters.get()


def issued_and_unsent():
    letter = approved_notice("見本第107号")
    issue_letter(letter, lock=letter.lock, on=TODAY, actor=user("kokai-tanto"))
    return letter.case


def notice_with_postage():
    """The amount stands only in the letter's sentence."""
    letter = approved_notice("見本第108号", "sending", postage=180)
    posted = IssueDetails(sent_on=TODAY, way=Way.LETTER)
    issue_letter(letter, lock=letter.lock, on=TODAY, particulars=posted, actor=user("kokai-tanto"))
    return letter.case


def drafted_minutes():
    officer = user("kokai-tanto")
    meeting = meeting_of(Term.objects.latest("pk"), TODAY, place="見本会議室", starts_at=time(0, 0))
    block = add_block(meeting, kind=BlockKind.REPORT, actor=officer)
    item = add_item(block, title="研修の実施について（見本）", departments=[department()], actor=officer)
    open_meeting(meeting, actor=officer)
    record_all_present(meeting, actor=officer)
    settle_items(meeting, [item], result="reported", method="none", actor=officer)
    close_meeting(meeting, starts_at=time(0, 0), ends_at=time(1, 0), actor=officer)
    return begin_minutes(meeting, actor=officer)


def visited_before_its_cause():
    """The cause was entered after the visit, for which 0.7.0 asks for a 再通知."""
    case = incident("負担割合証の誤封入（見本）", "1名分")
    visit = {"audience": "persons", "told_on": str(TODAY), "means": "visit", "persons": 1, "reach": "owed"}
    edit_tellings(case, values=visit, on=TODAY, actor=user("shuno-tanto"))
    case.refresh_from_db()
    return edited(case, "1名分", cause="封入時の照合が不十分であったため（見本）", actor=user("kokai-tanto"))


def drafted_linkage(partner_name):
    proposal = create_proposal(title=f"{partner_name}との電算結合（見本）", department=department(), actor=SYSTEM)
    (record,) = add_records(proposal, kind=LINKAGE, activities=[], actor=SYSTEM)
    values = {"linked_on": SOON, "partner_name": partner_name, "provided_items": "氏名、住所、電話番号"}
    records.edited(record, **LINKAGE_VALUES | values)
    return proposal


def returned_record(partner_name="見本農業協同組合"):
    """The reason is filled with the comments, as the page does it. One of the two has a reply."""
    officer = user("kokai-tanto")
    proposal = request_approval(drafted_linkage(partner_name), actor=user("shuno-tanto"))
    proposal = approve_proposal(proposal, actor=user("shuno-kacho"), on=TODAY)
    record = records.the_record(proposal)
    texts = {"purpose": COMMENT, "provided_items": ANSWERED_COMMENT}
    places = [place for place in places_of(record) if place.name in texts]
    comment_on_proposal(proposal, part=record, places=places, texts=texts, actor=officer)
    proposal = return_proposal(proposal, reason=reason_lines(proposal.comments.all()), actor=officer)
    comment = proposal.comments.get(text=ANSWERED_COMMENT)
    filings.reply_to_comment(proposal, comment=comment.pk, reply=REPLY, actor=user("shuno-tanto"))
    return proposal


def accepted_after_return():
    """Other departments can open its entry, whose trail holds the comments and the returned wording."""
    proposal = returned_record("見本労働金庫")
    records.edited(records.the_record(proposal), purpose="滞納者の預金をオンラインで照会する。（見本）")
    return accepted(proposal).proposal


def returned_activity():
    version = submitted_activity("納付の猶予に関する業務（見本）")
    lines = {line.key: line for line in AnswerSheet(version).lines}
    comments = [(lines["purpose"], COMMENT), (lines["items"], ANSWERED_COMMENT)]
    version = return_filing(version, reason="", comments=comments, actor=user("kokai-tanto"))
    reply_to_comment(version, comment=version.comments.get(cell="items").pk, reply=REPLY, actor=user("shuno-tanto"))
    return version


def unsaved_paper():
    proposal = drafted_linkage("見本ネット銀行")
    layout = SheetLayout.objects.as_of(TODAY).get(code="paper-linkage")
    paper = create_paper(proposal, layout=layout, actor=user("shuno-tanto"))
    client, _ = finishing.signed_in("shuno-tanto")
    page = html.fromstring(client.get(reverse("edit_paper", args=[paper.pk])).text)
    (form,) = page.xpath("//form[@data-autosave-url]")
    typed = dict(form.form_values()) | {"text_outline": UNSAVED}
    assert client.post(form.get("data-autosave-url"), typed).status_code == 200
    client.logout()
    return paper


def contract_with_linkage():
    """Both sheets were filed in one 案件, with the same partner and 業務, for the present fiscal year."""
    activity = activity_in_force("口座の照会に関する業務（見本）")
    company = partner("見本照会サービス株式会社")
    proposal = create_proposal(title="口座照会の委託と電算結合（見本）", department=department(), actor=SYSTEM)
    period = {"continues_from": "", "period_from": "令和8年4月1日", "period_to": "令和9年3月31日"}
    own = {OUTSOURCING: period, LINKAGE: {"linked_on": "令和8年4月1日", "linked_until": "令和9年3月31日"}}
    for kind, values in own.items():
        (record,) = add_records(proposal, kind=kind, activities=[activity], actor=SYSTEM)
        named = {"activity_name": activity.name, "department_name": "区民部　収納課"}
        named |= {"partner": company, "partner_name": company.name}
        records.edited(record, **records.VALUES[kind.code] | records.CONFIRMED | named | values)
    proposal = approve_proposal(request_approval(proposal, actor=SYSTEM), actor=SYSTEM, on=TODAY)
    return accept_proposal(proposal, actor=SYSTEM, routes=dict.fromkeys(proposal.records(), Route.NOTIFICATION))


def contract_of_this_year(name):
    period = {"continues_from": "", "period_from": "令和8年4月1日", "period_to": "令和9年3月31日"}
    return record_in_force(OUTSOURCING, partner=partner(name), partner_name=name, **period, **records.CONFIRMED)


def accepted_change_within_period():
    record = contract_of_this_year("見本コールセンター株式会社")
    return changed_contract(record, date(2026, 12, 1), items="住所、氏名、生年月日、電話番号")


def drafted_change_within_period():
    record = contract_of_this_year("見本収納代行株式会社")
    return drafted_contract_change(record, date(2027, 2, 1), items="住所、氏名、生年月日、電話番号")


APOLOGIZED = "口座振替の通知の誤送付（見本）"
ANNOUNCED = "納税通知書の誤送付（見本）"
RECOUNTED = "USBメモリの紛失（見本）"


def completed_statement(kind, law="", number=None, title=APOLOGIZED):
    """Its words are those that were composed. Only what the paper cannot leave without is typed, or left open."""
    officer = user("kokai-tanto")
    case = Incident.objects.get(title=title)
    row = draft_statement(case, kind=kind, law=law, paper_day=TODAY, actor=officer)
    words = {}
    follow_ups = {}
    for section in row.sections.all():
        words[section.key] = Words(section.heading, section.text.replace(TO_FILL, "見本"))
        if kind == "leak-report-final" and section.key in OPEN_KEYS and not section.text:
            follow_ups[section.key] = TODAY + timedelta(days=30)
    head = {"title": row.title, "issuer": row.issuer, "paper_day": TODAY, "number": number}
    return edit_statement(row, **head, words=words, follow_ups=follow_ups, lock=row.lock, actor=officer)


def approved_statement(kind, number, law="act", title=APOLOGIZED):
    row = completed_statement(kind, law, number, title)
    dispatch = submit_paper(row.PAPER_KIND, row, on=TODAY, actor=user("kokai-tanto"))
    approve_dispatch(dispatch, seen=bundle_digest(dispatch), on=TODAY, actor=user("kokai-kacho"))
    row.refresh_from_db()
    return row


def incident_with_apology():
    """The call is no notice, and no measure is entered. The cause and the count change after the 速報.

    The next two cases are papers of this incident.
    """
    officer = user("kokai-tanto")
    facts = {
        "has_private_note": True,  # as the page stores a report; the factory's default is that of an early release
        "data_items": "氏名、住所、口座番号",
        "has_my_number": False,
        "recovery": "part",
        "recovery_note": "残りは1月23日に訪問して回収",
        "finder": "通知を受け取った区民（見本）",
        "leakage": "yes",
        "media": "紙",
    }
    case = incident(APOLOGIZED, "150名分", facts, rule43_4="yes")
    call = {"audience": "persons", "told_on": str(TODAY), "means": "phone", "persons": 2, "reach": ""}
    call |= {"by_whom": "収納課長", "note": "電話でおわびした。（見本）"}
    edit_tellings(case, values=call, on=TODAY, actor=user("shuno-tanto"))
    report = approved_statement("leak-report-prompt", "見本第109号")
    posted = IssueDetails(sent_on=TODAY, way=Way.LETTER)
    issue_statement(report, lock=report.lock, on=TODAY, actor=officer, records_telling=True, particulars=posted)
    case.refresh_from_db()
    case = edited(case, "160名分", cause="宛名と中身の照合漏れ（見本）", actor=officer)
    confirmed(
        case, title=APOLOGIZED, summary="口座振替の通知を、別の方の封筒に入れて送付しました。（見本）", tells=False
    )
    return case


def announced_incident():
    """It is published in the office's words, which are not the department's. Its release is on its public page.

    The next two cases are papers of this incident.
    """
    by = {"on": TODAY, "actor": user("kokai-tanto")}
    facts = {
        "has_private_note": True,
        "summary": "封入機の設定を誤り、別の方の通知書を同封した。人事の担当に連絡済み。（見本）",
        "cause": "封入機の設定を1人で変更したため（見本）",
        "data_items": "氏名、住所、税額",
        "has_my_number": False,
        "recovery": "part",
        "recovery_note": "残りは返信用の封筒で回収（見本）",
        "leakage": "yes",
        "secondary_damage": "none",
        "media": "紙",
    }
    case = incident(ANNOUNCED, "1200名分", facts, rule43_4="yes")
    summary = "納税通知書を、別の方の通知書と同じ封筒に入れて送付しました。（見本）"
    confirmed(case, title=ANNOUNCED, summary=summary)
    way = {"publication": Publication.AT_ONCE, "publication_ground": "対象者が多いため（見本）"}
    case = decide_publication(case, **way, lock=case.lock, **by)
    case = publish_incident(case, published_on=TODAY, lock=case.lock, **by)
    release = approved_statement("press-release", None, "", ANNOUNCED)
    posted = IssueDetails(sent_on=TODAY, way=Way.LETTER)
    release = issue_statement(release, lock=release.lock, particulars=posted, **by)
    post_release(release, names_checked=True, **by)
    return case


def queued_mail():
    queued = send_text.enqueue(finishing.MAIL_ADDRESS, "更新前のメール（見本）", "更新の後に届きます。（見本）")
    return DBTaskResult.objects.get(pk=queued.id)


def queued_job():
    job = ask_for_check(actor=user("kokai-tanto"))
    return DBTaskResult.objects.get(task_path=run_job.module_path, args_kwargs__args__0=job.pk)


def held_upload():
    """A paper of a coming meeting has a hidden layer, and nobody has decided how it goes out."""
    officer = user("kokai-tanto")
    meeting = meeting_of(Term.objects.latest("pk"), TODAY + timedelta(days=75), place="見本会議室")
    block = add_block(meeting, kind=BlockKind.REPORT, actor=officer)
    item = add_item(block, title="点検の結果について（見本）", departments=[department()], actor=officer)
    path = OUTSIDE / "hidden-layer.pdf"
    paper = add_paper(
        item, title="点検の結果（見本）", content=path.read_bytes(), file_name=path.name, is_ready=True, actor=officer
    )
    inspect_file(paper.file, seconds=WORKER_SECONDS)
    return paper


def published_workbook():
    """Its 評価書 passed the gate without a finding."""
    book = Workbook()
    book.active.append(["評価書名", "納付の証明に関する事務（見本）"])
    content = BytesIO()
    book.save(content)
    return assessment_with(Upload("plain.xlsx", content.getvalue()), "納付の証明に関する事務（見本）")


def account_to_review():
    """Publish an incident, and then change the count and the recovery that its account still states."""
    by = {"on": TODAY, "actor": user("kokai-tanto")}
    facts = {
        "has_private_note": True,
        "summary": "150名分の納付者データを入れたUSBメモリを紛失した。（見本）",
        "cause": "持出しの記録を付けていなかったため（見本）",
        "data_items": "氏名、住所、税額",
        "has_my_number": False,
        "recovery": "part",
        "recovery_note": "2本のうち1本を回収（見本）",
        "leakage": "yes",
        "secondary_damage": "none",
        "media": "USBメモリ",
    }
    case = incident(RECOUNTED, "150名分", facts, rule43_4="yes")
    summary = "150名分の納付者データを入れたUSBメモリを紛失しました。（見本）"
    confirmed(case, title=RECOUNTED, summary=summary, state="USBメモリの一部は、回収できていません。（見本）")
    way = {"publication": Publication.AT_ONCE, "publication_ground": "対象者が多いため（見本）"}
    case = decide_publication(case, **way, lock=case.lock, **by)
    case = publish_incident(case, published_on=TODAY, lock=case.lock, **by)
    completed_statement("leak-report-prompt", "act", "見本第112号", RECOUNTED)
    case.refresh_from_db()
    return edited(case, "180名分", recovery="all", actor=by["actor"])


def drafted_rename(record, name):
    """Draft a 変更 whose clerk answers that the same partner has a new name."""
    proposal = drafted_contract_change(record, ago(3))
    draft = records.the_record(proposal)
    edit_record(draft, values={"partner_name": name}, lock=draft.lock, partner_change="same", actor=user("shuno-tanto"))
    return proposal


def renamed_partner():
    """Rename a partner through its contract, and return its 電算結合, which waits for the 一括反映."""
    contract = contract_with(finishing.FORMER_NAME)
    named = {"partner": contract.partner, "partner_name": finishing.FORMER_NAME}
    linkage = record_in_force(LINKAGE, **named, linked_on="令和5年6月1日")
    proposal = drafted_rename(contract, finishing.NEW_NAME)
    accepted(proposal, partner_updates=dict.fromkeys(proposal.records(), True))
    return linkage


def submitted_rename():
    proposal = drafted_rename(contract_with("見本帳票株式会社"), "見本フォーム株式会社")
    proposal = request_approval(proposal, actor=user("shuno-tanto"))
    return approve_proposal(proposal, actor=user("shuno-kacho"), on=TODAY)


def report_block(held_on, **values):
    meeting = meeting_of(Term.objects.latest("pk"), held_on, place="見本会議室", **values)
    return add_block(meeting, kind=BlockKind.REPORT, actor=user("kokai-tanto"))


def hold(meeting, items, result):
    officer = user("kokai-tanto")
    open_meeting(meeting, actor=officer)
    record_all_present(meeting, actor=officer)
    settle_items(meeting, items, result=result, method="none", actor=officer)
    close_meeting(meeting, starts_at=time(0, 0), ends_at=time(1, 0), actor=officer)


def add_presented_items(block, subject):
    """Add an item for each way of typing 説明担当課, linked as an upgrade links it. Only the first is open."""
    items = []
    matcher = PresenterMatcher()
    for number, presenter in enumerate(finishing.PRESENTERS, start=1):
        closed = {"is_public": False, "closed_ground": "個人に関する情報を含むため（見本）"} if items else {}
        title = f"{subject}その{number}について（見本）"
        linked = matcher.match(presenter, block.meeting.held_on, is_closed=bool(closed))
        items.append(
            add_item(block, title=title, presenter=presenter, presenters=linked, **closed, actor=user("kokai-tanto"))
        )
    return items


def held_with_presenters():
    block = report_block(TODAY, starts_at=time(0, 0))
    hold(block.meeting, add_presented_items(block, "窓口の点検"), "reported")
    return block.meeting


def coming_with_presenters():
    block = report_block(TODAY + timedelta(days=45))
    add_presented_items(block, "書庫の点検")
    return block.meeting


def carried_items():
    """Put off two items and carry one of them over. Then cancel a meeting from which one item was removed before."""
    officer = user("kokai-tanto")

    def add(block, title):
        return add_item(block, title=title, departments=[department()], actor=officer)

    held = report_block(TODAY, starts_at=time(0, 0))
    carried = add(held, finishing.CARRIED)
    hold(held.meeting, [carried, add(held, finishing.PUT_OFF)], "continued")
    cancelled = report_block(TODAY + timedelta(days=50))
    add(cancelled, finishing.DROPPED)
    remove_agenda_item(add(cancelled, finishing.REMOVED), reason="報告が不要になったため（見本）", actor=officer)
    cancel_meeting(cancelled.meeting, reason="会場を使えないため（見本）", actor=officer)
    coming = report_block(TODAY + timedelta(days=60)).meeting
    add_carried_items(coming, only=[carried.pk], actor=officer)
    assert AgendaItem.objects.filter(carried_from=carried).exists()
    return coming


def paused_page():
    """Press 保存して中断 on a page of questions with a day that the sheet cannot hold."""
    proposal = interview_halfway("還付の照会の電算結合（見本）", "見本決済株式会社")
    client, _ = finishing.signed_in("shuno-tanto")
    url = page_url(proposal.records()[0])
    typed = served(client.get(url)) | {"linked_on": finishing.UNREADABLE_DAY, "then": "pause"}
    assert client.post(url, typed).status_code == 303
    client.logout()
    return proposal


CASES = {
    "awaiting_approval": lambda: awaiting_approval()[0],
    "returned": lambda: returned()[0],
    "cancelled_with_its_draft": cancelled_with_its_draft,
    "interview_halfway": interview_halfway,
    "submitted_activity": submitted_activity,
    "prompt_report_in_draft": prompt_report_in_draft,
    "incident_with_measures": incident_with_measures,
    "approved_by_one_officer": approved_by_one_officer,
    "accepted_change": accepted_change,
    "accepted_end": accepted_end,
    "accepted_activity_change": accepted_activity_change,
    "accepted_activity_end": accepted_activity_end,
    "accepted_file_change": accepted_file_change,
    "defence_in_draft": defence_in_draft,
    "ruling_awaiting_approval": ruling_awaiting_approval,
    "published_incident": published_incident,
    "closed_without_publication": closed_without_publication,
    "full_assessment": full_assessment,
    "move_awaiting_office": move_awaiting_office,
    "call_off_awaiting_head": call_off_awaiting_head,
    "scheduled_entry_update": scheduled_entry_update,
    "company_changed_after_inspection": company_changed_after_inspection,
    "merged_contract": merged_contract,
    "merged_activity": merged_activity,
    "notified_before_execution": notified_before_execution,
    "issued_and_unsent": issued_and_unsent,
    "notice_with_postage": notice_with_postage,
    "drafted_minutes": drafted_minutes,
    "visited_before_its_cause": visited_before_its_cause,
    "held_upload": held_upload,
    "published_workbook": published_workbook,
    "accepted_change_within_period": accepted_change_within_period,
    "drafted_change_within_period": drafted_change_within_period,
    "returned_record": returned_record,
    "returned_activity": returned_activity,
    "accepted_after_return": accepted_after_return,
    "unsaved_paper": unsaved_paper,
    "contract_with_linkage": contract_with_linkage,
    "paused_interview": lambda: interview_halfway("収納の照会の電算結合（見本）"),
    "incident_with_apology": incident_with_apology,
    "approved_final_report": lambda: approved_statement("leak-report-final", "見本第110号"),
    "drafted_release": lambda: completed_statement("press-release"),
    "announced_incident": announced_incident,
    "posted_release": lambda: Statement.objects.get(incident__title=ANNOUNCED, kind="press-release"),
    "approved_letter": lambda: approved_statement("incident-notice", "見本第111号", "", ANNOUNCED),
    "account_to_review": account_to_review,
    "report_with_former_count": lambda: Statement.objects.get(incident__title=RECOUNTED),
    "renamed_partner": renamed_partner,
    "submitted_rename": submitted_rename,
    "held_with_presenters": held_with_presenters,
    "coming_with_presenters": coming_with_presenters,
    "carried_items": carried_items,
    "paused_page": paused_page,
    "approved_on_paper": lambda: approved_by_one_officer(ago(5), "見本信託銀行"),
    "issued_audit_paper": lambda: AuditPaper.objects.exclude(file=None).latest("pk"),
    "marked_postcode": lambda: approved_notice("見本第113号", postcode="〒176-0012"),
    "queued_mail": queued_mail,
    "queued_job": queued_job,
}


def add_cases():
    """Prints the moment, each case's key, and the words that must last and the outdated copies, as JSON."""
    keys = {}
    words = {}
    for name, make in CASES.items():
        with transaction.atomic():
            row = make()
        keys[name] = row.pk
        if name in finishing.WORDS:
            words[name] = finishing.WORDS[name](type(row).objects.get(pk=row.pk))
    reminders.send_all(TODAY)  # as in a ward in use, so that a later notice of a new task is due to the upgrade
    recorded = {
        "moment": timezone.now().isoformat(),
        "keys": keys,
        "words": words,
        "outdated": restoring.outdated_copies(),
    }
    print(json.dumps(recorded, ensure_ascii=False, indent=1, default=str))
