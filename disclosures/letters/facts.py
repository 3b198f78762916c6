"""通知書等の事実: what the places {…} of the layouts stand for, each as a text; empty is what nobody knows yet.

Everything here may be personal: it goes into the sealed words of a letter and nowhere else.
"""

from collections.abc import Iterable, Mapping
from copy import copy
from datetime import date

from disclosures.appeals import agents, letter_facts, recitals
from disclosures.appeals.current_decision import (
    Decision,
    decision_in_force,
    documents_of,
    parts_after,
    redecision_appealed,
    revision_during,
)
from disclosures.appeals.rules import objectors, parties_of
from disclosures.appeals.stays import Stay, last_day_to_apply, last_stay, stays_of
from disclosures.cases import prefetches
from disclosures.cases.current_subject import current_subject_text
from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans, is_outside_the_act
from disclosures.deadlines.notice_dates import TERMS
from disclosures.deadlines.services.deadlines import deadline_of, policy_of, unextended_deadline_of
from disclosures.deadlines.terms import application_deadline
from disclosures.decisions.outcomes import ACCEPTING, is_decided_in_full
from disclosures.decisions.services.documents import parts_of, undecided_rows
from disclosures.execution.corrections_and_suspensions import remedied_on
from disclosures.execution.recipients import corrected_on, untold
from disclosures.kinds import RequestKind
from disclosures.letters.costs import cost_facts
from disclosures.letters.date_extraction import section_of
from disclosures.letters.decision_texts import absent_line, decision_facts, hides_titles, without_repeats
from disclosures.letters.objection_period import execution_day, first_day, waits_since
from disclosures.letters.placeholders import PLACES
from disclosures.letters.revisions import citation
from disclosures.models import (
    ENDINGS,
    Appeal,
    AppealParty,
    DisclosureRequest,
    Document,
    EventKind,
    Ground,
    Letter,
    LetterKind,
    Method,
    Outcome,
    OutcomeKind,
    PartyRole,
    RequestStatus,
    SpecialBasis,
    ThirdParty,
    Withholding,
)
from disclosures.redaction.page_references import Paged, sheets_of, with_pages
from nerima_core.common import municipality
from nerima_core.common.regime import Body, Regime
from nerima_core.common.request_cache import request_cache_scope
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Assignment, Department, Role
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing.prose.paste_cleanup import BAR
from nerima_core.printing.prose.placeholders import TO_FILL

Facts = dict[str, str]
_ACT = "個人情報の保護に関する法律"
_DATA = {Regime.ORDINANCE: "自己情報", Regime.ACT: "保有個人情報"}
_HEARING_HEADS = {SpecialBasis.EXCEPTION: "同法第86条第2項第1号", SpecialBasis.DISCRETION: "同法第86条第2項第2号"}
# What the overturned decision said does not hold for the one that follows the ruling.
_OVERTURNED = dict.fromkeys(("reason", "withheld", "special", "special_reason", "decided_on"), "")


@request_cache_scope()
def facts_of(letter: Letter, person: Mapping[str, str], *, names_pages: bool = True) -> Facts:
    """Every one of PLACES for a letter on the day of its paper; `person`: PERSON of whoever asks."""
    case, holders = letter.case, ResponsibleOrgans(letter.case)
    for row in (letter.outcome, letter.correction, letter.third_party, letter.appeal, letter.party, letter.recipient):
        if row is not None:
            row.case = case
    paged = with_pages(letter) if names_pages else _without_pages
    return dict.fromkeys(PLACES, "") | {
        **_request(letter, person, holders),
        **senders_of(letter),
        **_times(letter),
        **_decision(letter, holders, paged),
        **_request_to_correct(letter),
        **_recipient(letter, person),
        **_third_party(letter),
        **_appeal(letter, person, holders),
        **_after_ruling(letter, paged),
        **_after_revision(letter, holders),
    }


def _without_pages(document: Document | None, part: str, ground: Ground | None) -> str:
    return part


def apply_by(case: DisclosureRequest, day: date) -> str:
    """開示の実施の申出の期限 of a disclosure that is told on `day`; empty where nothing limits it."""
    return _day(last_day_to_apply_on(case, day))


def last_day_to_apply_on(case: DisclosureRequest, day: date) -> date | None:
    return application_deadline(policy_of(case), day) if case.kind == RequestKind.DISCLOSURE else None


def senders_of(letter: Letter) -> Facts:
    """`senders`, read once for a page."""
    key = letter.organ, letter.paper_day
    return prefetches.cached_read(letter.case, key, lambda: senders(*key))


def senders(organ: Organ, day: date) -> Facts:
    """The municipality, the 実施機関 that writes, and the office that answers questions."""
    ours, signed = municipality.current(), signature(organ, day)
    offices = Assignment.objects.as_of(day).filter(role=Role.OFFICE, stands_in_for=None)
    office = Department.objects.filter(assignments__in=offices).select_related("parent").order_by("pk").first()
    return {
        "ward": ours.name,
        "hall": ours.qualified(ours.hall),
        "issuer": organ_name(organ),
        "signature": signed,
        "ward_address": ours.address,
        "ward_telephone": ours.telephone,
        "office": office.full_name if office else ours.office,
    }


def _request(letter: Letter, person: Mapping[str, str], holders: ResponsibleOrgans) -> Facts:
    case = letter.case
    return {
        "name": person.get("name", ""),
        "postcode": person.get("postcode", ""),
        "address": person.get("address", ""),
        "requester": person.get("name", ""),
        "requester_address": person.get("address", ""),
        "requester_phone": person.get("phone", ""),
        "principal": person.get("principal_name", ""),  # of whom a representative speaks
        "receipt": case.number,
        "received_on": format_date(case.received_on),
        "kind": case.get_kind_display(),
        "act": case.get_kind_display().removesuffix("請求"),
        "data": _DATA[case.regime],
        "subject": current_subject_text(case, (letter.outcome and letter.outcome.notified_on) or date.max),
        "at_office": "事務所",
        "extent": _extent(letter, holders),
        "disclosed_information": case.opened("information"),
        "request_article": _suspension_article(letter, holders) if case.kind == RequestKind.SUSPENSION else "",
        "transferred_from": case.transferred_from,
        "transferred_on": _day(case.transferred_on),
    }


def _extent(letter: Letter, holders: ResponsibleOrgans) -> str:
    """A letter speaks only of its writer's share where another body has, or had, a part in the request."""
    outcomes = prefetches.active_rows(letter.case, "outcomes")
    is_transferred = letter.case.transferred_from or any(row.kind == OutcomeKind.TRANSFERRED for row in outcomes)
    if is_transferred or holders.of_notices() != [letter.organ]:
        return f"のうち、{organ_name(letter.organ)}が保有する情報について"
    return "について"


def _suspension_article(letter: Letter, holders: ResponsibleOrgans) -> str:
    bodies = {one.body for one in holders.departments() if holders.organ_of(one) == letter.organ} or {Body.ORDINARY}
    medical = f"{_ACT}第125条第3項の規定により読み替えて適用する同法第98条第1項"
    return "\n".join(sorted({medical if body == Body.MEDICAL else f"{_ACT}第98条第1項" for body in bodies}))


def _times(letter: Letter) -> Facts:
    """The deadline as it stands, as it was without an extension, and by when a disclosure is applied for."""
    case = letter.case
    policy, deadline = policy_of(case), deadline_of(case, as_planned=letter.kind in TERMS)
    earlier_days = case.earlier_extensions[-1]["days"] if case.earlier_extensions else 0
    return {
        "due": _day(deadline.day),
        "first_due": _day(unextended_deadline_of(case).day),
        "extension_days": str((case.extension_days or policy.extension_days or 0) - earlier_days or ""),
        "extension_total": str(case.extension_days) if earlier_days else "",
        "extension_article": _in_full(policy.extension_article),
        "extension_reason": case.extension_reason,
        "mass_article": _in_full(policy.mass_article),
        "mass_reason": case.mass_reason,
        "part_by": _day(deadline.part_by),
        "rest_by": _day(case.rest_by),
        "whole_by": "" if deadline.part_by else _day(case.rest_by),
        "apply_article": _in_full(policy.application_article),
        **_execution(letter),
    }


def _execution(letter: Letter) -> Facts:
    """令第24条第2項 and 第26条第2項: whether it can be done as the request wished; then no 申出 is needed."""
    case = letter.case
    wish = "、".join(filter(None, [case.get_wished_method_display(), _day(case.wished_on)]))
    is_as_wished = letter.outcome.is_as_wished if wish and letter.outcome and not letter.follows_ruling else None
    last = TO_FILL if is_outside_the_act(case, letter.organ) else apply_by(case, letter.paper_day)
    wishes = {{True: "wish_granted", False: "wish_refused", None: "wish_open"}[is_as_wished]: wish}
    if letter.follows_ruling and letter.outcome and letter.outcome.is_as_wished:  # a wished day was for the first
        wishes = {"wish_again": case.get_wished_method_display()}
    return wishes | {
        "apply_by": "" if is_as_wished else last,
        "change_days": str(policy_of(case).application_days) if is_as_wished and last not in ("", TO_FILL) else "",
        "online": str(Method.ONLINE.label) if case.wished_method == Method.ONLINE else "",
    }


def _decision(letter: Letter, holders: ResponsibleOrgans, paged: Paged) -> Facts:
    """The writer's documents, what of them is withheld and why; a decision without a reason has theirs."""
    outcome, case = letter.outcome, letter.case
    if outcome is None:
        return {}
    documents = holders.documents_held(outcome, letter.organ, is_overturned=letter.follows_ruling)
    numbers = {document.pk: number for number, document in enumerate(documents, 1)}
    withheld = parts_of(case, documents)
    no_article = TO_FILL if is_outside_the_act(case, letter.organ) else ""
    by_key, sheets = {document.pk: document for document in documents}, sheets_of(documents)
    parts = {row.pk: paged(by_key[row.document_id], row.opened("part"), row.ground) for row in withheld}
    rows = [
        (numbers[row.document_id], parts[row.pk], _article(row) or no_article, row.opened("reason")) for row in withheld
    ]
    return {
        "decided_on": format_date(outcome.decided_on),
        "part": outcome.opened("part"),
        "rest": "" if letter.appeal else _rest(outcome),
        "reason": _reason(letter, outcome.kind, outcome.opened("reason"), rows),
        **cost_facts(letter, sheets),
        "documents": _table((numbers[row.pk], *_document_cells(row, count)) for row, count in sheets.items()),
        "withheld": _table(rows),
        **decision_facts(letter, outcome),
        "special": outcome.get_basis_display(),
        "special_reason": outcome.opened("reason") if outcome.basis else "",
        "transferred_to": outcome.transferred_to,
        "conferred_on": _day(outcome.conferred_on),
    }


def _document_cells(document: Document, sheets: int | None) -> tuple[str, str]:
    discs = f"（光ディスク{document.discs}枚）" if document.discs else ""
    return document.opened("title") + discs, f"{sheets}枚" if sheets else ""


def _rest(outcome: Outcome) -> str:
    """What became or becomes of the other parts of a request that is decided in parts."""
    case = outcome.case
    if outcome.earlier_id:
        return ""
    others = [
        one for one in prefetches.active_rows(case, "outcomes") if one.pk != outcome.pk and one.kind not in ENDINGS
    ]
    days = dict.fromkeys(_day(one.decided_on) for one in others if not one.earlier_id)
    lines = [f"請求のうち{'、'.join(days)}に決定した部分は、別の通知書のとおりです。"] if days else []
    is_left = case.status == RequestStatus.OPEN and not is_decided_in_full(case)
    if outcome.is_draft:
        is_left = outcome.draft_scope["leaves_rest"] or not all(map(outcome.covers, undecided_rows(case)))
    if is_left:
        until = f"{_day(last)}までに" if (last := deadline_of(case).day) else ""
        lines.append(f"この決定は、請求の一部についてのものです。残りの部分は、{until}決定し、別に通知します。")
    return "\n".join(lines)


def _reason(letter: Letter, kind: str, own: str, rows: Iterable[tuple[int, str, str, str]]) -> str:
    """The letter of a 不開示 and the papers of an appeal have no table of parts, so the grounds follow the reason.

    A 弁明書 says what was decided (行政不服審査法第29条第3項), so there each part is named; but not to a third party.
    """
    names_parts = letter.appeal is not None and not (letter.follows_ruling or letter.is_to_third_party)
    said = (f"{f'「{part}」　' if names_parts else ''}{article}　{reason}".strip() for _, part, article, reason in rows)
    of_parts = "\n".join(dict.fromkeys(said))
    if not (names_parts or kind == OutcomeKind.REFUSED):
        return own or of_parts
    lines = [own, of_parts, absent_line(letter) if names_parts else ""]
    return without_repeats("\n".join(filter(None, lines)), own)


def _after_ruling(letter: Letter, paged: Paged) -> Facts:
    """What takes the place of the first decision's facts: in the notices of a new one, and in an appeal against it."""
    if letter.appeal is None:
        return {}
    if letter.follows_ruling:
        return _OVERTURNED | _new_decision(letter, letter.appeal, paged)
    if letter.kind == LetterKind.RULING_TOLD and letter.layout_code.endswith(LetterKind.THIRD_PARTY_TOLD):
        return _OVERTURNED | {"decided_on": _day(waits_since(letter))}
    if (decision := redecision_appealed(letter.appeal)) and decision.appeal:
        return _OVERTURNED | _new_decision(letter, decision.appeal, paged) | {"decided_on": _day(decision.decided_on)}
    return {}


def _after_revision(letter: Letter, holders: ResponsibleOrgans) -> Facts:
    """The papers of an appeal give the reasons of the decision that holds now. Only a 裁決書 recites it elsewhere."""
    if (
        letter.appeal is None
        or letter.kind not in letter_facts.ARGUING
        or not (revision := revision_during(letter.appeal))
    ):
        return {}
    revised = copy(letter)
    revised.outcome = revision
    reason = _decision(revised, holders, _without_pages)["reason"]
    if letter.kind == LetterKind.RULING:
        return {"reason": reason}
    recital = recitals.later_decisions(letter.appeal, names_parts=not letter.is_to_third_party)
    return {"reason": f"{recital}\n見直し後の決定の理由は、つぎのとおりである。\n{reason}" if reason else recital}


def _new_decision(letter: Letter, appeal: Appeal, paged: Paged) -> Facts:
    """What the decision after its ruling withholds and why; nothing where it was not entered."""
    no_article = TO_FILL if is_outside_the_act(letter.case, letter.organ) else ""
    numbers = {document: number for number, document in enumerate(documents_of(appeal), 1)}
    rows = [
        (numbers.get(one.document, 1), paged(*one[:3]), one.ground.article if one.ground else no_article, one.reason)
        for one in parts_after(appeal)
    ]
    return {"withheld": _table(rows), "reason": _reason(letter, appeal.new_kind, appeal.opened("new_reason"), rows)}


def _article(row: Withholding) -> str:
    return row.ground.article if row.ground else ""


def _request_to_correct(letter: Letter) -> Facts:
    row = letter.correction
    return {"correction": row.opened("text"), "correct_by": _day(row.due_on)} if row else {}


def _recipient(letter: Letter, person: Mapping[str, str]) -> Facts:
    """What is told of a correction (法第97条): neither what was refused, nor why."""
    case = letter.case
    if letter.kind != LetterKind.OWN or corrected_on(case) is None:
        return {}
    owed = [letter.recipient] if letter.recipient else case.recipient_notices.standing().filter(untold())
    names, notices = {one.name for one in owed}, case.letters.issued().filter(kind=LetterKind.DECISION)
    granted = [one for one in prefetches.active_rows(case, "outcomes") if one.kind in ACCEPTING and not one.is_replaced]
    titles = [row.opened("title") for one in granted for row in ResponsibleOrgans(case).documents(one)]
    whole = [one.opened("reason") for one in granted if one.kind == OutcomeKind.ACCEPTED]
    whole += [one.opened("new_reason") for one in prefetches.active_rows(case, "appeals") if one.new_kind in ACCEPTING]
    data = case.opened("information") or "、".join(titles)
    return {
        "recipient": names.pop() if len(names) == 1 else "",
        "corrected_information": data and f"{person.get('principal_name') or person.get('name', '')}様に係る{data}",
        "corrected": "\n".join(filter(None, [section_of(notices.last(), "granted"), *whole])),
        "remedied_on": _day(remedied_on(case)),
    }


def _third_party(letter: Letter) -> Facts:
    """What of somebody else stands in the document, and the days of the 意見書 and of the showing (法第86条)."""
    party, case = letter.third_party or (letter.party.third_party if letter.party else None), letter.case
    if party is None:
        return {}
    party.case = case
    if party.document is not None:
        party.document.case = case
    decided_on = letter.outcome.decided_on if letter.outcome else None
    return {
        "name": party.opened("name"),
        "postcode": "",
        "address": party.opened("address"),
        "information": party.document.opened("title") if party.document else _asked_about(letter, party),
        "hearing_article": "第86条第2項" if party.basis else "第86条第1項",
        "hearing_head": _HEARING_HEADS.get(party.basis, ""),
        "hearing_reason": party.opened("basis_reason"),
        "answer_by": format_date(party.due_on),
        "execute_on": _day(execution_day(letter, decided_on)),
    }


def _asked_about(letter: Letter, party: ThirdParty) -> str:
    """As their 意見照会書 named it; the titles of all documents would tell them more."""
    asked = prefetches.last_issued(letter.case, LetterKind.THIRD_PARTY, third_party=party)
    return "" if letter.kind == LetterKind.THIRD_PARTY else section_of(asked, "information")


def _appeal(letter: Letter, person: Mapping[str, str], holders: ResponsibleOrgans) -> Facts:
    appeal, case = letter.appeal, letter.case
    if appeal is None:
        return {}
    parties = parties_of(appeal)
    named = {role: "\n".join(_named(one, person) for one in parties if one.role == role) for role in PartyRole}
    documents = []
    if letter.outcome:
        is_overturned = bool(redecision_appealed(appeal))
        documents = holders.documents_held(letter.outcome, letter.organ, is_overturned=is_overturned)
    if hides_titles(letter):
        documents = []
    asked_for = current_subject_text(case)
    if letter.is_to_third_party:  # who learns only of the document that they were heard about
        heard = letter.party.third_party
        documents, asked_for = (
            [one for one in documents if heard and heard.document_id == (one.current_id or one.pk)],
            "",
        )
    facts = {
        "appellant": named[PartyRole.APPELLANT] or _named(AppealParty(case=case), person),
        "participants": named[PartyRole.PARTICIPANT],
        "appealed": _appealed(letter),
        "appealed_information": "\n".join(row.opened("title") for row in documents) or asked_for,
        "filed_on": format_date(appeal.filed_on),
        "claim": appeal.opened("claim"),
        "grounds": appeal.opened("grounds"),
        "attachments": _attachments(appeal),
        "consulted_on": _day(appeal.consulted_on),
        "consultation_number": appeal.consultation_number,
        "reported_on": _day(appeal.reported_on),
        "ruled_on": letter_facts.ruling_day(appeal),
        "ruling_reason": appeal.opened("ruling_reason"),
        "execute_on": _day(execution_day(letter, waits_since(letter))),
    }
    facts |= letter_facts.facts_of(letter, appeal, person) | {
        "ruling": letter_facts.main_text(appeal, facts["appealed"])
    }
    if stay := last_stay(appeal):
        facts |= _stay(letter, appeal, stay)
    if letter.party is not None and letter.party.name:
        facts |= {"name": letter.party.opened("name"), "postcode": "", "address": letter.party.opened("address")}
    if letter.party is not None and letter.party.agent_name:
        facts |= agents.addressee(letter.party, person)
    return facts


def _stay(letter: Letter, appeal: Appeal, stay: Stay) -> Facts:
    facts = {"stayed_on": _day(stay.order.happened_on), "stay_reason": stay.order.opened("note")}
    if stay.ended_on and appeal.outcome:
        lifted = f"{_day(stay.ended_on)}に執行停止を解除したため。"
        facts["stay_end"] = lifted if stay.is_lifted else letter_facts.why_ended(appeal)
        if all(one.ended_on for one in stays_of(appeal.outcome)):  # another third party's stay may still hold
            facts["resume_on"] = _day(max(stay.ended_on, first_day(letter) or date.min))
        last = None if letter.is_to_third_party else last_day_to_apply(appeal.outcome, stay.ended_on)
        facts["stay_apply_by"] = _day(last)
    return facts


def _named(party: AppealParty, person: Mapping[str, str]) -> str:
    """「氏名（住所）」."""
    row = party.third_party or party
    name, address = (person[key] if party.is_requester else row.opened(key) for key in ("name", "address"))
    return agents.with_agent(f"{name}（{address}）" if address else name, party)


def _appealed(letter: Letter) -> str:
    """The decision with the number of its letter, or the 不作為."""
    case, outcome = letter.case, letter.outcome
    request = f"{format_date(case.received_on)}付けの{_DATA[case.regime]}の{case.get_kind_display()}"
    if outcome is None:
        return f"{request}に係る不作為"
    decision = redecision_appealed(letter.appeal) or Decision(outcome, outcome.kind, outcome.decided_on, None)
    first = letter.appeal.filed_against
    changed = f"{citation(decision_in_force(first), letter.organ)}を変更した" if first else ""
    return f"{request}に対する{changed}{citation(decision, letter.organ)}"


def _attachments(appeal: Appeal) -> str:
    names = ["審査請求書", f"{appeal.case.get_kind_display()}書"]
    names += ["決定通知書"] if appeal.outcome_id else []
    names += ["反対意見書"] if objectors(appeal) else []
    names += ["弁明書"] if any(one.defence_told_on for one in parties_of(appeal)) else []
    received = {one.kind for one in prefetches.of(appeal, "appeal_events")}
    names += [
        name for kind, name in ((EventKind.REBUTTAL, "反論書"), (EventKind.OPINION, "意見書")) if kind in received
    ]
    return "\n".join(f"・{name}の写し" for name in names)


def _day(day: date | None) -> str:
    return format_date(day) if day else ""


def _in_full(article: str) -> str:
    """「法第83条第2項」 with the name of the Act."""
    return f"{_ACT}{article.removeprefix('法')}" if article.startswith("法第") else article


def _table(rows: Iterable[Iterable[object]]) -> str:
    """Rows as lines with a bar between the cells, whatever bars and line ends the cells had (printing.prose)."""
    return "\n".join(BAR.join(_cell(str(cell)) for cell in row) for row in rows)


def _cell(text: str) -> str:
    return "　".join(text.replace(BAR, "／").replace("|", "／").split("\n"))
