"""Sample disclosure requests (開示等請求): finished ones from last year and this one, and an open one at each stage."""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from django.db.models import Max

from disclosures.cases.services import closing
from disclosures.deadlines.services import corrections
from disclosures.decisions.services import deciding, referring
from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.title_checks import title_key
from disclosures.demo.demo_requests import open_day, spread
from disclosures.demo.demo_samples import KEPT_YEARS, Sample, receive_sample, write_people, write_samples
from disclosures.execution.services import executing
from disclosures.kinds import RequestKind
from disclosures.letters.services import drafts, issuance
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.subjects import subjects_of
from disclosures.models import (
    DisclosureRequest,
    Ground,
    IdentityProof,
    LetterKind,
    Method,
    OutcomeKind,
    RequestStatus,
)
from nerima_core.common import fiscal_year
from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.dispatches.models import Way
from nerima_core.dispatches.services.issuance import IssueDetails
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_core.organization.models import Role
from nerima_privacy.home.demo.originals import attach_sample_original
from nerima_privacy.home.demo.scenario import Scenario, placeholder_letter
from nerima_privacy.home.demo.timeline import Story, Timeline, Turn
from registry.activities.demo import MARK

ADDRESS = {True: "練馬区見本町九丁目99番99号", False: "見本県見本市見本町99番99号"}
SUBJECTS = ("健康診査の記録", "相談の記録", "保育所入所の審査の記録", "住民票の写しの交付申請書", "課税の記録")


def finish_old_requests(scenario: Scenario) -> None:
    """Complete and close the unfinished sample requests that have fixed dates.

    Open corrections and referrals are answered. A decided request is then carried out, and any other is withdrawn.
    """
    running = [RequestStatus.OPEN, RequestStatus.DECIDED]
    for case in DisclosureRequest.objects.filter(status__in=running, received_on__lte=scenario.today).order_by("pk"):
        day = min(working_day_on_or_after(case.received_on + timedelta(days=25)), scenario.today)
        for correction in case.corrections.filter(corrected_on=None):
            corrections.settle_request_correction(correction, corrected_on=day, wording="", on=day, actor=SYSTEM)
        for referral in case.referrals.filter(answered_on=None):
            referring.answer_referral(
                referral, is_held=False, found=[], opinion="", lock=referral.lock, on=day, actor=SYSTEM
            )
        if outcome := case.outcomes.first():
            values = {"method": Method.READING, "applied_on": day, "executed_on": day, "fee": 0}
            values["identity_proof"] = IdentityProof.OTHER
            documents = list(outcome.documents.all())
            executing.execute_disclosure(outcome, values=values, copy=None, documents=documents, on=day, actor=SYSTEM)
        else:
            deciding.withdraw_request(case, withdrawn_on=day, on=day, actor=SYSTEM)
        closing.close_request(case, retention_years=KEPT_YEARS, on=day, actor=SYSTEM)


def load_finished_requests(scenario: Scenario) -> None:
    """Create finished sample requests, spread over last fiscal year and over this year until about 30 days ago."""
    outcomes = spread([(kind, count) for kind, count in scenario.data["requests_a_year"]])
    for year in (scenario.last_year, scenario.year):
        plan = []
        for place, outcome in enumerate(outcomes):
            taken = timedelta(days=5 + place * 7 % 11)
            received_on = open_day(year, place / len(outcomes), taken)
            if fiscal_year.of(received_on) == year and (year < scenario.year or received_on < scenario.ago(30)):
                plan.append((received_on, min(received_on + taken, scenario.today), outcome))
        samples = [
            Sample(RequestKind.DISCLOSURE, person, place % 4 > 0, received_on, outcome, decided_on, _texts(place))
            for place, ((received_on, decided_on, outcome), person) in enumerate(
                zip(sorted(plan), write_people(len(plan), SAMPLE), strict=True)
            )
        ]
        last = DisclosureRequest.objects.filter(fiscal_year=year).aggregate(last=Max("serial"))["last"] or 0
        for ending in write_samples(samples, SAMPLE, first_serial=last + 1):
            if ending.kind == OutcomeKind.WITHDRAWN:
                closing.close_request(ending.case, retention_years=KEPT_YEARS, on=ending.decided_on, actor=SYSTEM)


def _texts(place: int) -> dict[str, str]:
    subject = SUBJECTS[place % len(SUBJECTS)]
    return {
        "name": f"見本　{placeholder_letter(place)}",
        "address": ADDRESS[place % 4 > 0],
        "subject": f"{MARK}{subject}",
    }


def load_open_requests(scenario: Scenario, timeline: Timeline) -> None:
    """Create the open sample requests, oldest first, and advance each to its stage in the fixture."""
    for place, item in enumerate(sorted(scenario.data["open_requests"], key=lambda item: -item["days"])):
        day = scenario.ago(item["days"])
        texts = {
            "name": f"見本　{placeholder_letter(place)}",
            "address": ADDRESS[True],
            "subject": f"{MARK}{item['subject']}",
        }
        case = receive_sample(texts, day, SAMPLE)
        if item["stage"] == "correcting":
            text = f"{MARK}対象となる年度を記入してください。"
            due_on = scenario.ahead(10)
            corrections.ask_request_correction(
                case, text=text, asked_on=day, due_on=due_on, sends_later=True, on=day, actor=SYSTEM
            )
            timeline.add(_send_correction(case, day))
        elif item["stage"] != "received":
            _refer(scenario, case, item, day)


def _send_correction(case: DisclosureRequest, day: date) -> Story:
    """Have the office draft and issue the letter that asks the requester to correct the request (補正).

    The ward does not require approval (決裁) yet, so the issue is listed as an unusual change (要確認操作).
    """
    about = next(one.key for one in subjects_of(case) if one.kind == LetterKind.CORRECTION)
    officer = yield Turn(Role.OFFICE, day, hour=15)
    draft = drafts.draft_letter(case, about=about, paper_day=day, actor=officer)
    words = decrypt_letter(draft)
    head = {name: words[name] for name in drafts.HEADER_FIELDS}
    texts = {section["key"]: section["text"] for section in words["sections"]}
    draft = drafts.edit_letter(
        draft, number="見本第1号", paper_day=day, head=head, texts=texts, lock=draft.lock, actor=officer
    )
    posted = IssueDetails(sent_on=day, way=Way.LETTER)
    issuance.issue_letter(draft, lock=draft.lock, particulars=posted, on=day, actor=officer)


def _refer(scenario: Scenario, case: DisclosureRequest, item: Mapping[str, Any], day: date) -> None:
    referring.refer_request(
        case,
        departments=[scenario.departments[item["department"]]],
        question=f"{MARK}{item['subject']}の有無と、不開示とすべき部分を回答してください。",
        due_on=working_day_on_or_after(day + timedelta(days=14)),
        on=day,
        actor=SYSTEM,
    )
    if item["stage"] == "referred":
        return
    referral, day = case.referrals.get(), scenario.ago(item["days"] - 12)
    ground = Ground.objects.get(code="78-1-2")
    reason = f"{MARK}相談に同席した方の氏名であり、開示すると、請求者以外の特定の個人が識別されるため"
    found = Found(f"{MARK}{item['subject']}", 4, [Held(f"{MARK}同席者の氏名", reason, ground)])
    referring.answer_referral(
        referral, is_held=True, found=[found], opinion="", lock=referral.lock, on=day, actor=SYSTEM
    )
    if item["stage"] == "answered":
        attach_sample_original(case.documents.get(), case.identity.opened("name"), day)
    if item["stage"] in ("decided", "notified"):
        day = scenario.ago(1)
        scope = deciding.Scope(checked_titles=[title_key(case.documents.get())])
        outcome = deciding.decide_request(
            case, kind=OutcomeKind.PARTIAL, decided_on=day, scope=scope, reason="", on=day, actor=SYSTEM
        )
        if item["stage"] == "notified":
            deciding.notify_outcome(outcome, notified_on=day, on=day, actor=SYSTEM)
