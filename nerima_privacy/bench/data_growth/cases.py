"""Runs one case of each kind through the services to completion, on one day.

Past years are filled with their copies.
"""

from datetime import date, time, timedelta
from typing import cast

from councils.agenda.services import agenda
from councils.meetings.services import attendance, meetings, outcomes
from councils.minutes.services import minutes
from councils.models import BlockKind, Meeting, Result, Term, Utterance
from disclosures.cases.services import closing
from disclosures.decisions.services import deciding, referring
from disclosures.decisions.services.documents import Found
from disclosures.demo.demo_samples import receive_sample
from disclosures.execution.services import executing
from disclosures.letters.services import drafts, issuance
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import (
    DisclosureRequest,
    IdentityProof,
    LetterKind,
    Method,
    OutcomeKind,
)
from disclosures.requesters.services.people import look_at_requester
from incidents.cases.figures import parse
from incidents.cases.services import reporting
from incidents.duties.services import duties
from incidents.duties.standing import duties_of
from incidents.models import DutyReply, Incident, IncidentKind, Publication, Reach, Recipient, StatementKind
from incidents.models.choices import Harm
from incidents.public_explanation.services import ExplanationInput, confirm_account
from incidents.public_explanation.versions import INVESTIGATED
from incidents.publication.services import publishing
from incidents.statements import services as statements
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import Law
from nerima_core.common.wareki import PartialDate
from nerima_core.dispatches.models import Way
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.files.forms import Upload
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from nerima_core.printing import pdf
from nerima_privacy.bench.requests import TEXTS
from nerima_privacy.bench.rows import written
from nerima_privacy.home.demo.registers import PROTECTION
from oversight.audits.models import Audit, AuditItem, AuditKind, Reply
from oversight.audits.services import findings, planning, results
from registry.activities.models import ActivityVersion
from registry.records.models import EndingAnswer, PeriodEnd, Proposal
from registry.records.proposals.services import drafting, settling, steps
from registry.records.sheets.kinds import OUTSOURCING
from registry.records.states import Route

TEXT = "見本：測定用の記載"
KEPT_YEARS = 30  # so that no request is due for erasure
_NUMBER = "見本第1号"
_LOOKS = 4


def closed_request(department: Department, day: date) -> DisclosureRequest:
    case = receive_sample(TEXTS, day)
    referring.refer_request(case, departments=[department], question=TEXT, due_on=day, on=day, actor=SYSTEM)
    referral = case.referrals.get()
    found = [Found(TEXT, 4, [])]
    referring.answer_referral(referral, is_held=True, found=found, opinion="", lock=referral.lock, on=day, actor=SYSTEM)
    for number in range(_LOOKS):
        look_at_requester(case, purpose=f"内容の確認（{number + 1}回目）", actor=SYSTEM)
    outcome = deciding.decide_request(
        case, kind=OutcomeKind.FULL, decided_on=day, scope=deciding.Scope(), reason="", on=day, actor=SYSTEM
    )
    _send_decision(DisclosureRequest.objects.get(pk=case.pk), day)
    values = {"method": Method.READING, "applied_on": day, "executed_on": day, "fee": 0}
    values["identity_proof"] = IdentityProof.OTHER
    documents = list(outcome.documents.all())
    executing.execute_disclosure(outcome, values=values, copy=None, documents=documents, on=day, actor=SYSTEM)
    return closing.close_request(case, retention_years=KEPT_YEARS, on=day, actor=SYSTEM)


def _send_decision(case: DisclosureRequest, day: date) -> None:
    about = next(subject.key for subject in subjects_of(case) if subject.kind == LetterKind.DECISION)
    draft = drafts.draft_letter(case, about=about, paper_day=day, actor=SYSTEM)
    words = decrypt_letter(draft)
    head = {name: words[name] for name in drafts.HEADER_FIELDS}
    texts = {section["key"]: section["text"] and _filled(section["text"]) for section in words["sections"]}
    draft = drafts.edit_letter(
        draft, number=_NUMBER, paper_day=day, head=head, texts=texts, lock=draft.lock, actor=SYSTEM
    )
    posted = IssueDetails(sent_on=day, way=Way.LETTER)
    issuance.issue_letter(draft, lock=draft.lock, particulars=posted, on=day, actor=SYSTEM)


def _filled(text: str) -> str:
    return text.replace("（記入してください）", "なし").replace("調査中", "なし") or "なし"


def accepted_incident(department: Department, day: date, persons: int = 1) -> Incident:
    values = {
        **dict.fromkeys(("occurred_on", "noticed_on", "department_knew_on", "office_knew_on"), PartialDate.of(day)),
        **dict.fromkeys(("has_special_care", "has_my_number", "is_encrypted", "risks_property", "is_wrongful"), False),
        "title": "見本：案内状の誤送付",
        "summary": "見本：別人宛ての案内状を同封し、送付",
        "cause": "封入時の確認が不十分であったため",
        "data_items": "氏名、住所",
        "kind": IncidentKind.objects.get(name="誤送付"),
        "recipient": Recipient.OTHER_PERSON,
        "leakage": Harm.YES,
    }
    incident = reporting.report_incident(
        department=department, values=values, figures=parse(f"{persons}名分"), on=day, actor=SYSTEM
    )
    return reporting.accept_incident(incident, actor=SYSTEM)


def closed_incident(department: Department, day: date, persons: int = 1) -> Incident:
    """Create an incident affecting `persons` people, and take it through to publication and closing.

    The people get a notice, and the Commission gets its two reports if they are many.
    """
    incident = accepted_incident(department, day, persons)
    answers = {}
    for question in duties_of(incident, day).answerable:
        applies = question.suggestion.reply == DutyReply.YES
        answers[question.head.code] = (DutyReply.YES if applies else DutyReply.NO, TEXT)
    duties.answer_duties(incident, answers=answers, lock=incident.lock, on=day, actor=SYSTEM)
    incident.refresh_from_db()
    for deadline in duties_of(incident, day).running:
        _send_statement(incident, deadline.kind, Law.ACT, day)
    parts = dict.fromkeys(("summary", "data_items", "state", "cause", "contact"), TEXT)
    confirm_account(incident, wording=ExplanationInput(parts, damage=INVESTIGATED), on=day, actor=SYSTEM)
    _send_statement(incident, StatementKind.NOTICE, "", day)
    incident.refresh_from_db()
    incident = publishing.decide_publication(
        incident,
        publication=Publication.AT_ONCE,
        publication_ground=TEXT,
        lock=incident.lock,
        on=day,
        actor=SYSTEM,
    )
    publishing.publish_incident(incident, published_on=day, lock=incident.lock, on=day, actor=SYSTEM)
    return reporting.close_incident(incident, on=day, actor=SYSTEM)


def _send_statement(incident: Incident, kind: str, law: str, day: date) -> None:
    paper = statements.draft_statement(incident, kind=kind, law=law, paper_day=day, actor=SYSTEM)
    words = {section.key: statements.Words(section.heading, _filled(section.text)) for section in paper.sections.all()}
    paper = statements.edit_statement(
        paper,
        title=paper.title,
        issuer=paper.issuer,
        paper_day=day,
        words=words,
        lock=paper.lock,
        actor=SYSTEM,
        number=_NUMBER,
    )
    posted = IssueDetails(sent_on=day, way=Way.LETTER)
    statements.issue_statement(paper, lock=paper.lock, reach=Reach.OWED, particulars=posted, on=day, actor=SYSTEM)


def reported_proposal(department: Department, day: date) -> Proposal:
    """Create a proposal for an outsourcing, and take it through to its report to the council.

    The outsourcing lasts a month, so past years add nothing to what is in force.
    """
    activity = ActivityVersion.objects.as_of(day).filter(department=department).earliest("pk")
    proposal = drafting.create_proposal(title=TEXT, department=department, actor=SYSTEM)
    (record,) = drafting.add_records(proposal, kind=OUTSOURCING, activities=[activity], actor=SYSTEM)
    values = {
        **dict.fromkeys(("subject", "purpose", "work", "partner_name"), TEXT),
        "items": "氏名、住所",
        "protection": PROTECTION,
        "period_from": PartialDate.of(day),
        "period_to": PartialDate.of(day + timedelta(days=30)),
    }
    drafting.edit_record(record, values=values, lock=record.lock, actor=SYSTEM)
    steps.request_approval(proposal, actor=SYSTEM)
    steps.approve_proposal(proposal, actor=SYSTEM, on=day)
    settling.accept_proposal(proposal, actor=SYSTEM, routes={record: Route.REPORT})
    settling.report_proposal(proposal, on=day, actor=SYSTEM)
    record.refresh_from_db()
    record.store_as(SYSTEM, action="record_contract", return_certificate_on=record.valid_to)
    written([PeriodEnd(outsourcingversion_id=record.pk, until=cast(date, record.valid_to), answer=EndingAnswer.ENDS)])
    return proposal


def published_meeting(department: Department, day: date) -> Meeting:
    """Create a closed council meeting with published minutes, whose utterances are copied from the
    demo's real minutes.
    """
    speeches = list(Utterance.objects.order_by("position").values("speaker", "text"))
    term = Term.objects.filter(body__key="council").earliest("pk")
    meeting = meetings.create_meeting(
        body=term.body, term=term, held_on=day, starts_at=time(14), place=TEXT, actor=SYSTEM
    )
    block = agenda.add_block(meeting, kind=BlockKind.REPORT, actor=SYSTEM)
    item = agenda.add_item(block, title=TEXT, departments=[department], actor=SYSTEM)
    meeting = meetings.open_meeting(meeting, actor=SYSTEM)
    for member in meeting.attendances.all():
        attendance.record_presence(member, came=True, actor=SYSTEM)
    outcomes.record_outcome(item, result=Result.REPORTED, actor=SYSTEM)
    meetings.close_meeting(meeting, starts_at=time(14), ends_at=time(16), actor=SYSTEM, observers=0)
    draft = minutes.begin_minutes(meeting, actor=SYSTEM)
    numbered = enumerate(speeches, draft.utterances.count())
    written([Utterance(minutes=draft, item=item, position=position, **speech) for position, speech in numbered])
    minutes.send_minutes(draft, actor=SYSTEM)
    minutes.settle_minutes(draft, actor=SYSTEM, reason=TEXT, ward_side=[department.head_title])
    minutes.publish_minutes(draft, actor=SYSTEM)
    return meeting


def finished_audit(department: Department, day: date) -> Audit:
    audit = planning.plan_audit(
        fiscal_year=fiscal_year.of(day),
        department=department,
        kind=AuditKind.OFFICE,
        with_security=False,
        planned_on=day,
        actor=SYSTEM,
    )
    office = Department.objects.exclude(pk=department.pk).latest("pk")
    planning.name_auditor(audit, user=None, department=office, name=TEXT, actor=SYSTEM, on=day)
    unmet, *met = AuditItem.objects.as_of(day)
    answers = dict.fromkeys(met, results.Said(Reply.MET, TEXT)) | {unmet: results.Said(Reply.UNMET, TEXT)}
    results.answer_audit(audit, held_on=day, answers=answers, remarks="", lock=audit.lock, actor=SYSTEM, on=day)
    finding = findings.add_finding(audit, item=unmet, text=TEXT, due_on=day, actor=SYSTEM, on=day)
    results.settle_audit(audit, actor=SYSTEM, on=day)
    finding.refresh_from_db()
    proof = Upload("見本.pdf", pdf.render([f"<p>{TEXT}</p>"], title=TEXT))
    findings.report_improvement(
        finding, improvement=TEXT, improved_on=day, proof=proof, lock=finding.lock, actor=SYSTEM, on=day
    )
    findings.confirm_improvement(finding, actor=SYSTEM, on=day)
    return audit
