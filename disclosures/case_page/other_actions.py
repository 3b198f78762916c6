"""The actions outside a request's usual steps, listed under 「事情が変わったとき」 and worded from the clerk's
viewpoint.

The permission table decides in which state each is allowed.
"""

from typing import cast

from django.db.models import Model
from django.urls import reverse

from disclosures.appeals import searches
from disclosures.appeals.rules import IN_THE_PROCEEDINGS, parties_of
from disclosures.appeals.stays import is_stayed
from disclosures.cases.steps.progress import RequestProgress
from disclosures.deadlines.notice_dates import date_if_sent
from disclosures.decisions.outcomes import is_decided_in_full, under_revision, words_of
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.services.returns import is_posted
from disclosures.kinds import RequestKind
from disclosures.models import ENDINGS, Appeal, AppealParty, Letter, LetterKind, Method, Outcome, OutcomeKind, Referral
from disclosures.requesters.services.representation import may_lose_authority
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.case_page import OtherAction
from nerima_core.dispatches.models import UNDELIVERED

# Actions on the decision deadline. A further decision has no deadline to extend or suspend.
DEADLINE_ACTIONS = {"extend_request", "extend_again", "notify_mass", "take_back_extension", "ask_request_correction"}


def _is_extended(now: RequestProgress) -> bool:
    return bool(now.case.extended_on or now.case.mass_notified_on)


def _may_extend(now: RequestProgress) -> bool:
    return not _is_extended(now) and now.today <= (now.case.due_on or now.today)


def _is_undecided(now: RequestProgress) -> bool:
    return now.is_open and (not is_decided_in_full(now.case) or now.outcomes[-1].kind == OutcomeKind.REVOKED)


def _answers(now: RequestProgress) -> list[Referral]:
    if appeal := searches.appeal_awaiting_redecision(now.case):
        return [referral for referral in searches.referrals_after(appeal) if referral.answered_on]
    decided = {one.referral_id for one in now.rows("documents") if one.outcome_id}
    return [one for one in now.rows("referrals") if one.answered_on and one.pk not in decided]


def _sent_letters(now: RequestProgress) -> list[Letter]:
    return [one for one in now.letters if one.sent_on or one.stage == UNDELIVERED]


def _removable_outcomes(now: RequestProgress) -> list[Outcome]:
    if not now.outcomes or now.case.lapsed_on:
        return []
    used = {one.outcome_id for one in (*now.rows("executions"), *now.appeals)}
    used |= {one.outcome_id for one in _sent_letters(now) if one.kind in (LetterKind.DECISION, LetterKind.TRANSFER)}
    is_free = under_revision(now.case) is None
    return [one for one in now.outcomes if one.pk not in used and (is_free or one.kind == OutcomeKind.REVOKED)]


def _unnotified_outcomes(now: RequestProgress) -> list[Outcome]:
    return [one for one in now.outcomes if not one.notified_on and one.kind not in ENDINGS]


def _pending(now: RequestProgress) -> list[Appeal]:
    return [one for one in now.appeals if one.ruled_on is None]


def _represented(now: RequestProgress) -> list[AppealParty]:
    return [party for appeal in _pending(now) for party in parties_of(appeal) if party.role in IN_THE_PROCEEDINGS]


def _has_postings(now: RequestProgress) -> bool:
    has_letters = any(letter.sent_on and letter.dispatch_key for letter in now.letters)
    return has_letters or any(map(is_posted, now.rows("executions")))


def _open_to_application(now: RequestProgress) -> list[Outcome]:
    plans = [HandoverPlan(outcome, now.today) for outcome in now.outcomes]
    return [plan.outcome for plan in plans if plan.is_offered and (plan.due_documents or not plan.documents)]


def _may_want_copies(now: RequestProgress) -> bool:
    return any(row.method == Method.READING for row in now.rows("executions")) and bool(_open_to_application(now))


def _revisable(now: RequestProgress) -> list[Outcome]:
    told = [one for one in now.outcomes if one.notified_on and one.kind != OutcomeKind.REVOKED]
    return [] if now.case.lapsed_on else [one for one in told if not (one.is_replaced or one.awaits)]


OTHER_ACTIONS = (
    OtherAction("extend_request", "期限までに決定できない", "期限の延長", _may_extend),
    OtherAction("notify_mass", "文書が著しく大量である", "期限の特例", _may_extend),
    OtherAction("extend_again", "延長した期限までにも決定できない", "期限の再延長",
         lambda now: bool(date_if_sent(now.case, "extended_on"))),
    OtherAction("extend_request", "延長の内容を修正する", "延長の編集", lambda now: bool(now.case.extended_on)),
    OtherAction("notify_mass", "特例の内容を修正する", "期限の特例の編集", lambda now: bool(now.case.mass_notified_on)),
    OtherAction("take_back_extension", "延長や特例を誤って登録した", "延長・期限の特例の取消し", _is_extended),
    OtherAction("ask_request_correction", "請求書や本人確認の書類に不備がある", "補正の求め",
         lambda now: all(one.corrected_on for one in now.rows("corrections"))),
    OtherAction("ask_third_party", "第三者の情報が含まれている", "第三者への意見照会",
         lambda now: now.case.kind == RequestKind.DISCLOSURE),
    OtherAction("refer_request", "他の課にも文書がある", "照会先の追加",
         lambda now: now.is_open and bool(now.rows("referrals"))),
    OtherAction("refer_request", "裁決を受けて、文書を改めて探す", "所管課への照会", lambda now: not now.is_open),
    OtherAction("edit_documents", "回答を待たずに、文書を入力する", "対象文書の入力",
         lambda now: now.is_open and bool(now.rows("referrals")) and not now.rows("documents")),
    OtherAction("edit_documents", "裁決の後に、文書が見つかった", "対象文書の追加", lambda now: not now.is_open),
    OtherAction("return_referral", "所管課の回答が不十分である", "回答の差戻し", _answers),
    OtherAction("decide_request", "移送をする、通知書を別に作成する", "決定のみの登録"),
    OtherAction("notify_outcome", "決定を別の方法で通知した", "通知日の登録", _unnotified_outcomes),
    OtherAction("withdraw_request", "請求者が請求を取り下げた", "取下げ", lambda now: not under_revision(now.case)),
    OtherAction("remove_outcome", "通知する前に、取下げまたは延長が必要になった", "未送付の決定の取消し",
         lambda now: [one for one in _removable_outcomes(now) if one in _unnotified_outcomes(now)]),
    OtherAction("look_at_requester", "請求者が転居した、氏名や住所を誤って入力した", "請求者の氏名・住所の編集",
         lambda now: "edit_requester" in now.may, "?for=edit"),
    OtherAction(
        "report_authority_loss", "代理人が資格を失った", "資格喪失の届出", lambda now: may_lose_authority(now.case)
    ),
    OtherAction("record_death", "本人が死亡した", "本人の死亡の登録", lambda now: not now.case.lapsed_on),
    OtherAction(
        "revoke_death", "死亡を誤って登録した", "死亡の登録の取消し", lambda now: bool(now.case.death_known_on)
    ),
    OtherAction("revise_outcome", "通知した決定を改める、文書が後から見つかった", "決定の見直し", _revisable),
    OtherAction("abandon_revision", "決定の見直しが不要になった", "見直しの取りやめ",
         lambda now: [one for one in now.outcomes if one.awaits]),
    OtherAction("record_request_return", "送付した書類や写しが戻ってきた", "返戻の登録", _has_postings),
    OtherAction("record_application", "実施の方法や日の申出があった", "申出の登録", _open_to_application),
    OtherAction("strike_out_request", "同じ請求を二重に入力した", "受付の取消し",
         lambda now: not (_sent_letters(now) or now.appeals or any(one.notified_on for one in now.outcomes))),
    OtherAction("correct_request_day", "請求のあった日を誤って入力した", "請求のあった日の訂正"),
    OtherAction("edit_request", "受付の内容を誤って入力した", "受付票の編集"),
    OtherAction("remove_outcome", "決定や取下げを誤って登録した", "登録の取消し",
         lambda now: [one for one in _removable_outcomes(now) if one not in _unnotified_outcomes(now)]),
    OtherAction("file_appeal", "決定に審査請求があった", "審査請求の受付",
         lambda now: [one for one in now.outcomes if one.notified_on]),
    OtherAction("file_inaction_appeal", "決定しないことに審査請求があった", "不作為の審査請求", _is_undecided),
    OtherAction("record_appeal_event", "執行停止の申立てがあった", "執行停止の申立て",
         lambda now: [appeal for appeal in _pending(now) if not is_stayed(appeal)], "?kind=stay_asked"),
    OtherAction("stay_disclosure", "第三者の審査請求により、開示を停止する", "執行停止",
         lambda now: [one for one in _pending(now) if one.is_by_third_party and not is_stayed(one)]),
    OtherAction(
        "lift_stay", "審理中に、開示の停止を解除する", "執行停止の解除", lambda now: filter(is_stayed, now.appeals)
    ),
    OtherAction("edit_party_agent", "審査請求の代理人が付いた、代わった", "代理人の登録", _represented),
    OtherAction("withdraw_appeal", "審査請求人が審査請求を取り下げた", "審査請求の取下げ", _pending),
    OtherAction("reopen_request", "閲覧の後に、写しの申出があった", "終了を取り消してから申出の登録", _may_want_copies),
    OtherAction("reopen_request", "終了した請求の処理を再開する", "終了の取消し"),
)  # fmt: skip


def link_to(action: str, row: Model) -> tuple[str, str]:
    """Return the label and URL of the link that applies `action` to a referral, party, appeal or decision."""
    if isinstance(row, Referral):
        return row.department.name, reverse(action, args=[row.pk])
    if isinstance(row, AppealParty):
        return row.get_role_display(), reverse(action, args=[row.case_id, row.pk])
    name = f"{format_date(row.filed_on)}受付" if isinstance(row, Appeal) else words_of(cast(Outcome, row))
    return name, reverse(action, args=[row.case_id, row.pk])  # type: ignore[attr-defined]
