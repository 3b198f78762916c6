"""通知書等の事実: what the places {…} of the layouts stand for, each as a text; empty is what nobody knows yet.

Everything here may be personal: it goes into the sealed words of a letter and nowhere else.
"""

from collections.abc import Iterable, Mapping
from copy import copy
from datetime import date

from common import municipality
from common.regime import Regime
from common.wareki import format_date
from disclosures.kinds import RequestKind
from disclosures.models import DisclosureRequest, Letter, Withholding
from disclosures.services.deadlines import deadline_of, policy_of
from disclosures.terms import application_deadline, execution_earliest
from organization.models import Assignment, Department, Role
from organization.municipality import organ_name, signature
from printing.prose.cleaning import BAR

Facts = dict[str, str]
_ACT = "個人情報の保護に関する法律"
_DATA = {Regime.ORDINANCE: "自己情報", Regime.ACT: "保有個人情報"}


def facts_of(letter: Letter, person: Mapping[str, str]) -> Facts:
    """All that is known for a letter on the day of its paper; `person`: PERSON of whoever asks."""
    case = letter.case
    return {
        "name": person.get("name", ""),
        "postcode": person.get("postcode", ""),
        "address": person.get("address", ""),
        "principal": person.get("principal_name", ""),  # of whom a representative speaks
        "received_on": format_date(case.received_on),
        "kind": case.get_kind_display(),
        "act": case.get_kind_display().removesuffix("請求"),
        "data": _DATA[case.regime],
        "subject": case.opened("subject"),
        "article": "",  # the layouts have it, by kind of request
        **_senders(case, letter.paper_day),
        **_times(case, letter.paper_day),
        **_decision(letter),
        **_request_to_correct(letter),
        **_third_party(letter),
        **_complaint(letter),
    }


def apply_by(case: DisclosureRequest, day: date) -> str:
    """開示の実施の申出の期限 of a disclosure that is told on `day`; empty where nothing limits it."""
    if case.kind != RequestKind.DISCLOSURE:
        return ""
    return _day(application_deadline(policy_of(case), day))


def _senders(case: DisclosureRequest, day: date) -> Facts:
    """The ward, who decides (the 実施機関 of the departments asked, else the mayor), and the office that answers."""
    ours = municipality.current()
    referrals = case.referrals.standing().select_related("department__parent__parent")
    organs = {referral.department.lineage[-1] for referral in referrals}
    organ = organs.pop() if len(organs) == 1 else None
    offices = Assignment.objects.as_of(day).filter(role=Role.OFFICE, stands_in_for=None)
    office = Department.objects.filter(assignments__in=offices).select_related("parent").order_by("pk").first()
    return {
        "ward": ours.name,
        "issuer": organ_name(organ),
        "signature": signature(organ, day),
        "ward_address": ours.address,
        "ward_telephone": ours.telephone,
        "office": office.full_name if office else "",
    }


def _times(case: DisclosureRequest, day: date) -> Facts:
    """The deadline as it stands, as it was without an extension, and by when a disclosure is applied for."""
    policy, deadline = policy_of(case), deadline_of(case)
    before = copy(case)
    before.extended_on = None
    return {
        "due": _day(deadline.day),
        "first_due": _day(deadline_of(before).day),
        "extension_days": str(policy.extension_days or ""),
        "extension_article": _in_full(policy.extension_article),
        "extension_reason": case.extension_reason,
        "mass_article": _in_full(policy.mass_article),
        "mass_reason": case.mass_reason,
        "part_by": _day(deadline.part_by),
        "rest_by": _day(case.rest_by),
        "whole_by": "" if deadline.part_by else _day(case.rest_by),
        "apply_by": apply_by(case, day),
        "apply_article": _in_full(policy.application_article),
    }


def _decision(letter: Letter) -> Facts:
    """Which documents, what of them is withheld, on which ground and why; a decision without a reason has theirs."""
    outcome, case = letter.outcome, letter.case
    if outcome is None:
        return dict.fromkeys(("decided_on", "part", "reason", "documents", "withheld"), "")
    outcome.case = case
    documents = list(case.documents.standing().filter(outcome=outcome))
    numbers = {document.pk: number for number, document in enumerate(documents, 1)}
    withheld = list(case.withholdings.standing().filter(document__in=documents).select_related("ground"))
    withheld.sort(key=lambda row: (numbers[row.document_id], row.position, row.pk))
    for row in (*documents, *withheld):
        row.case = case
    return {
        "decided_on": format_date(outcome.decided_on),
        "part": outcome.opened("part"),
        "reason": outcome.opened("reason") or _reasons(withheld),
        "documents": _table(
            (numbers[row.pk], row.opened("title"), f"{row.pages}枚" if row.pages else "") for row in documents
        ),
        "withheld": _table(
            (numbers[row.document_id], row.opened("part"), _article(row), row.opened("reason")) for row in withheld
        ),
    }


def _reasons(withheld: Iterable[Withholding]) -> str:
    """Each ground with its reason, once."""
    said = (f"{_article(row)}　{row.opened('reason')}".strip() for row in withheld)
    return "\n".join(dict.fromkeys(said))


def _article(row: Withholding) -> str:
    return row.ground.article if row.ground else ""


def _request_to_correct(letter: Letter) -> Facts:
    row = letter.correction
    if row is None:
        return {"correction": "", "correct_by": ""}
    row.case = letter.case
    return {"correction": row.opened("text"), "correct_by": _day(row.due_on)}


def _third_party(letter: Letter) -> Facts:
    """What of somebody else stands in the document, and the days of the 意見書 and of the showing (法第86条)."""
    party, case = letter.third_party, letter.case
    if party is None:
        return dict.fromkeys(("information", "answer_by", "execute_on"), "")
    if party.document is not None:
        party.document.case = case
    decided_on = letter.outcome.decided_on if letter.outcome else None
    return {
        "information": party.document.opened("title") if party.document else "",
        "answer_by": format_date(party.due_on),
        "execute_on": _day(execution_earliest(policy_of(case), decided_on) if decided_on else None),
    }


def _complaint(letter: Letter) -> Facts:
    appeal = letter.appeal
    if appeal is None:
        return {"filed_on": "", "claim": ""}
    appeal.case = letter.case
    return {"filed_on": format_date(appeal.filed_on), "claim": appeal.opened("claim")}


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
