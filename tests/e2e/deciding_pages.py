"""開示等請求の照会から審査請求までのページ: requests in each state in which somebody works on them."""

from disclosures.appeals.services.course import consult_appeal, file_appeal, rule_appeal
from disclosures.appeals.services.hearing import record_appeal_event
from disclosures.appeals.services.parties import Person, join_appeal
from disclosures.decisions.services.documents import Found
from disclosures.decisions.services.revisions import revise_outcome
from disclosures.execution.recipients import Recipient
from disclosures.execution.services.applications import record_application
from disclosures.execution.services.payments import record_payment
from disclosures.execution.services.recipients import list_recipients
from disclosures.models import OutcomeKind
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.disclosures.factories import received
from tests.disclosures.steps import (
    ON,
    TITLE,
    answered,
    asked,
    correction,
    executed,
    heard,
    name_withheld,
    notified,
)
from tests.e2e.page import Page


def deciding():
    """開示等請求: one that departments look for, one that is carried out, one after a correction."""
    return [*_asked(), *_carried_out(), *_awaiting_money(), *_corrected()]


def _department(name):
    """The department of that name in which somebody works; an earlier one may have been called so too."""
    return Department.objects.filter(name=name, assignments__isnull=False).distinct().get()


def _asked():
    """収納課 has answered, 健康推進課 has not."""
    case = received()
    done, waiting = asked(case, *map(_department, ("収納課", "健康推進課")))
    answered(done, Found(TITLE, 3, [name_withheld()]), opinion="開示してよい。")
    third = heard(case, answers=False)
    of_the_case = ["refer_request", "edit_documents", "decide_request", "withdraw_request", "ask_third_party"]
    of_the_case += ["file_inaction_appeal", "report_authority_loss", "revoke_authority_loss"]
    return [
        *[Page("view_disclosurerequest", name, [case.pk]) for name in ("kokai-tanto", "kansa", "suishin-tanto")],
        *[Page(name, "kokai-tanto", [case.pk]) for name in of_the_case],
        Page("answer_third_party", "kokai-tanto", [case.pk, third.pk]),
        Page("reschedule_hearing", "kokai-tanto", [case.pk, third.pk]),
        Page("referral_list", "suishin-tanto"),
        *[Page(name, "suishin-tanto", [waiting.pk]) for name in ("view_referral", "answer_referral")],
        *[Page(f"{name}_referral", "kokai-tanto", [done.pk]) for name in ("view", "return", "remove")],
    ]


def _carried_out():
    """Two decisions, a copy whose fee is owed, and a complaint before the 審査会."""
    case = received()
    third = heard(case, opposes=False)
    outcome = notified(case, part="相談票", leaves_rest=True)
    refused = notified(case, kind=OutcomeKind.REFUSED, reason="見本の理由")
    execution = executed(outcome)
    appeal = file_appeal(refused, filed_on=ON, claim="開示を求める。", on=ON, actor=SYSTEM)
    consult_appeal(appeal, consulted_on=ON, number="第1号", on=ON, actor=SYSTEM)
    joined = join_appeal(appeal, person=Person(third), joined_on=ON, opposes=False, on=ON, actor=SYSTEM)
    event = record_appeal_event(appeal, kind="rebuttal", happened_on=ON, on=ON, actor=SYSTEM)
    won = file_appeal(refused, filed_on=ON, claim="全部の開示を求める。", on=ON, actor=SYSTEM)
    rule_appeal(won, ruled_on=ON, ruling="upheld", on=ON, actor=SYSTEM)
    revised = revise_outcome(notified(), revision="change", revision_reason="見本の理由", on=ON, actor=SYSTEM)
    rows = {
        event: ("remove_appeal_event",),
        won: ("redecide_appeal", "undo_appeal_ruling"),
        joined: (
            "notify_party",
            "remove_participant",
            "edit_party_address",
            "edit_party_agent",
            "begin_public_notice",
            "complete_public_notice",
        ),
        outcome: ("notify_outcome", "remove_outcome", "revise_outcome", "execute_disclosure", "file_appeal"),
        third: ("tell_third_party", "remove_third_party", "edit_third_party_address"),
        execution: ("remove_execution", "revoke_copy_return"),
        appeal: (
            "consult_appeal",
            "report_appeal",
            "rule_appeal",
            "remove_appeal",
            "join_appeal",
            "record_appeal_event",
            "stay_disclosure",
            "lift_stay",
            "decide_stay",
            "move_appeal_review",
            "withdraw_appeal",
            "withdraw_consultation",
        ),
    }
    return [
        Page("view_disclosurerequest", "kokai-tanto", [case.pk]),
        Page("view_disclosurerequest", "kokai-tanto", [case.pk], query="?tab=course"),
        Page("abandon_revision", "kokai-tanto", [revised.case_id, revised.pk]),
        *[Page(name, "kokai-tanto", [case.pk, row.pk]) for row, names in rows.items() for name in names],
    ]


def _awaiting_money():
    outcome = notified()
    application = record_application(
        outcome, method="sending", applied_on=ON, postage=110, copy_cost=30, on=ON, actor=SYSTEM
    )
    payment = record_payment(outcome, amount=30, paid_on=ON, seen=0, on=ON, actor=SYSTEM)
    rows = {
        "record_application": outcome,
        "record_payment": outcome,
        "tell_cost": outcome,
        "remove_application": application,
        "remove_payment": payment,
    }
    return [
        Page("view_disclosurerequest", "kokai-tanto", [outcome.case_id]),
        Page("record_request_return", "kokai-tanto", [executed(notified(), method="sending").case_id]),
        *[Page(name, "kokai-tanto", [outcome.case_id, row.pk]) for name, row in rows.items()],
    ]


def _corrected():
    case = correction()
    (referral,) = asked(case, _department("健康推進課"))
    answered(referral, Found("健康相談の記録（見本）", 1))
    notified(case, kind=OutcomeKind.ACCEPTED)
    list_recipients(case, recipients=[Recipient("東京都（見本）")], actor=SYSTEM)
    notice = case.recipient_notices.get()
    return [
        Page("view_disclosurerequest", "kokai-tanto", [case.pk]),
        *[Page(name, "kokai-tanto", [case.pk]) for name in ("list_recipients", "record_request_remedy")],
        *[Page(name, "suishin-tanto", [referral.pk]) for name in ("view_referral", "record_remedy")],
        *[Page(f"{name}_recipient", "kokai-tanto", [case.pk, notice.pk]) for name in ("tell", "remove")],
    ]
