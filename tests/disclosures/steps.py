"""Steps on a request for tests, each with what it usually says; `given` replaces it."""

from datetime import date, timedelta

from disclosures.decisions.services.deciding import Scope, decide_request, notify_outcome
from disclosures.decisions.services.documents import Found, Held, edit_documents
from disclosures.decisions.services.referring import answer_referral, refer_request
from disclosures.decisions.title_checks import title_key
from disclosures.execution.corrections_and_suspensions import remedies_of
from disclosures.execution.handovers import disclosed_by
from disclosures.execution.payment_balances import Account
from disclosures.execution.services.executing import execute_disclosure
from disclosures.execution.services.payments import record_payment
from disclosures.execution.services.recipients import record_remedy
from disclosures.execution.services.third_parties import answer_third_party, ask_third_party
from disclosures.kinds import RequestKind
from disclosures.models import AT_THE_COUNTER, Outcome, OutcomeKind
from nerima_core.history.write_context import SYSTEM
from tests.disclosures.factories import RECEIVED_ON, ground, received, terms
from tests.organization.factories import DepartmentFactory

ON = RECEIVED_ON + timedelta(days=10)
TITLE = "健康相談票（令和5年9月4日）"
REASON = "ほかの人の氏名であるため。"


def name_withheld(part="相談に同席した人の氏名"):
    """An 不開示部分 on a ground of the Act."""
    return Held(part, REASON, ground())


def asked(case, *departments, **given):
    """The referrals of `departments`, else of one."""
    departments = departments or (DepartmentFactory(name="健康推進課"),)
    given = {"question": "", "due_on": ON + timedelta(days=7), "on": ON, "actor": SYSTEM} | given
    refer_request(case, departments=departments, **given)
    return list(case.referrals.standing().filter(department__in=departments))


def answered(referral, *found, **given):
    """The department holds it: one document, unless others are `found`."""
    found = found or (Found(TITLE, 3),)
    given = {"is_held": True, "opinion": "", "lock": referral.lock, "on": ON, "actor": SYSTEM} | given
    return answer_referral(referral, found=found, **given)


def documented(case, *found, actor=SYSTEM):
    """The request with exactly these documents."""
    return edit_documents(case, found=found, lock=case.lock, actor=actor)


def all_titles(case):
    """What an officer confirms who finds nothing withheld in any title."""
    return [] if case.erased_on else [title_key(document) for document in case.documents.all()]


def decided(case, kind=OutcomeKind.FULL, documents=(), part="", leaves_rest=False, **given):
    """A result on the whole request, unless the rest says something else."""
    given = {"decided_on": ON, "reason": "", "on": ON, "actor": SYSTEM} | given
    scope = Scope(documents, part, leaves_rest, checked_titles=all_titles(case))
    return decide_request(case, kind=kind, scope=scope, **given)


def notified(case=None, on=ON, **given):
    """A decision that shows something and was told."""
    outcome = decided(case or received(), on=max(on, ON), **given)
    return notify_outcome(outcome, notified_on=on, on=on, actor=SYSTEM)


def correction(**given):
    """A 訂正請求 after a disclosure."""
    terms(RequestKind.CORRECTION, after_disclosure_days=90, after_disclosure_article="法第90条第3項")
    values = {"disclosed_on": date(2024, 5, 20)}
    return received(kind=RequestKind.CORRECTION, values=values, **given)


def heard(case, opposes=True, answers=True, name="見本　次郎", on=ON, sends_later=False):
    """A third party that was asked, and has answered unless `answers` says no."""
    given = {"document": None, "name": name, "address": "", "asked_on": on, "due_on": on + timedelta(days=14)}
    row = ask_third_party(case, sends_later=sends_later, **given, on=on, actor=SYSTEM)
    if not answers:
        return row
    return answer_third_party(row, answered_on=ON, opposes=opposes, opinion="", on=ON, actor=SYSTEM)


def executed(
    outcome, copy=None, on=ON, actor=SYSTEM, is_late_excused=False, documents=None, is_repeated=False, **values
):
    """A copy handed out at the counter, its fee still owed unless it was `paid_on` a day.

    Without `documents` it is of all, also of those that were handed out before.
    """
    usual = {"method": "copy", "applied_on": None, "executed_on": on, "sheets": 3, "fee": 30}
    if values.get("method", "copy") in AT_THE_COUNTER:
        usual["identity_proof"] = "licence"
    if documents is None:
        stored = Outcome.objects.select_related("case__key").get(pk=outcome.pk)
        documents = [row.document for row in disclosed_by(stored)]
        is_repeated = True
    paid_on = values.pop("paid_on", None)
    given = {"copy": copy, "is_late_excused": is_late_excused, "payment": paid_on and ("received", paid_on)}
    given |= {"despite_appeal": values.pop("despite_appeal", False), "is_repeated": is_repeated}
    return execute_disclosure(outcome, values=usual | values, documents=documents, on=on, actor=actor, **given)


def paid(outcome, amount, on=ON, **given):
    """A payment from a page that has shown all the earlier ones."""
    seen = len(Account(Outcome.objects.get(pk=outcome.pk)).payments)
    return record_payment(outcome, amount=amount, seen=seen, on=on, **{"paid_on": on, "actor": SYSTEM} | given)


def remedied(case, on=ON):
    """Every holder has done what was granted."""
    for remedy in remedies_of(case):
        record_remedy(remedy.holder, day=on, on=on, actor=SYSTEM)
    return case
