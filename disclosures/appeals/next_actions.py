"""Words the office's next action in an appeal for task lists, using prefetched rows."""

from collections.abc import Sequence
from typing import Any

from disclosures.appeals import rules
from disclosures.appeals.approval_bundles import LEADS
from disclosures.appeals.notices import required_notices
from disclosures.appeals.procedure_warnings import open_oral_hearing, open_order, owes_forwarding, why_moot
from disclosures.appeals.stays import needs_stay_answer
from disclosures.cases import prefetches
from disclosures.models import Appeal, DisclosureRequest, RequestStatus
from nerima_core.common.regime import Regime
from nerima_core.dispatches.models import Approval, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.web.tasks.keys import paper_key

_CONSULT = "審査会に諮問する"
_NOTICES = {
    rules.STAY_TOLD: "執行停止を通知する",
    rules.ORDER_TOLD: "補正命令書を送付する",
    rules.DEFENCE_TOLD: "弁明書を作成して送付する",
    rules.CONSULTATION_TOLD: "諮問をした旨を通知する",
    rules.CONCLUSION_TOLD: "審理手続の終結を通知する",
    rules.RULING_TOLD: "裁決書を送付する",
    rules.CHANGE_TOLD: "決定の取消しまたは変更を通知する",
    rules.DISCLOSURE_TOLD: "裁決により開示する旨を通知する",
    rules.STAY_END_TOLD: "執行停止の終了を通知する",
}


def first_action_label(case: DisclosureRequest) -> str:
    if case.status == RequestStatus.OPEN:
        return "請求について改めて決定する"
    return _NOTICES[rules.DEFENCE_TOLD] if case.regime == Regime.ACT else _CONSULT


def next_action_label(appeal: Appeal) -> str:
    if appeal.ruled_on:
        return _owed_notice(appeal) or "裁決に基づく決定をして通知する"
    if needs_stay_answer(appeal):
        return "執行停止の申立ての結果を通知する"
    if why_moot(appeal) or (appeal.draft_ruling and not appeal.reported_on):
        return _ruling(appeal)
    return _owed_notice(appeal) or _hearing_duty(appeal) or (_ruling(appeal) if appeal.consulted_on else _CONSULT)


def _ruling(appeal: Appeal) -> str:
    return "裁決書を作成する" if appeal.draft_ruling else "裁決を入力する"


def _hearing_duty(appeal: Appeal) -> str:
    if owes_forwarding(appeal):
        return "反論書・意見書を他の関係人に送付する"
    hearing = open_oral_hearing(prefetches.of(appeal, "appeal_events"))
    return "口頭意見陳述の期日を指定する" if hearing and not hearing.due_on else ""


def _owed_notice(appeal: Appeal) -> str:
    unsent = unsent_notices(appeal)
    return next((deed for name, deed in _NOTICES.items() if name in unsent), "")


def unsent_notices(appeal: Appeal) -> set[str]:
    """Return which notices to the appeal's parties are due but unsent, as the names of AppealParty date fields."""
    unsent = {
        name for party in rules.parties_of(appeal) for name in required_notices(party) if getattr(party, name) is None
    }
    unsent.discard(rules.DEFENCE_TOLD if open_order(prefetches.of(appeal, "appeal_events")) else rules.ORDER_TOLD)
    if appeal.consulted_on:
        unsent.discard(rules.DEFENCE_TOLD)
    if not appeal.reported_on:
        unsent.discard(rules.CONCLUSION_TOLD)
    return unsent


def letter_task_fields(case: DisclosureRequest, appeals: Sequence[Appeal]) -> dict[str, Any]:
    """Return the Task fields for the next action on a letter of these appeals, or {} if there is none.

    For an approved, returned or issued letter they include the key of its own task, so that the home page lists the
    action once.
    """
    keys = {appeal.pk for appeal in appeals}
    letters = [letter for letter in prefetches.all_rows(case, "letters") if letter.appeal_id in keys]
    for letter in sorted(letters, key=lambda letter: letter.kind in LEADS):
        name = letter.get_kind_display()
        desk = f"{case.get_absolute_url()}?letter={letter.pk}"
        key = paper_key(letter.dispatch_key)
        if letter.stage == Approval.APPROVED:
            return {"verb": f"{name}を発出する", "button": "発出", "step_url": desk, "key": key}
        if letter.stage == Approval.RETURNED:
            return {"verb": f"{name}を見直す", "step_url": desk, "state": ("returned", "差戻し"), "key": key}
        if letter.stage == Status.ISSUED:
            return {"verb": f"{name}を送付する", "button": "送付を登録", "step_url": desk, "key": key}
    drafts = [letter for letter in letters if letter.stage == PaperStatus.DRAFT]
    return {"verb": f"{min(drafts, key=lambda draft: draft.pk).get_kind_display()}を作成する"} if drafts else {}
