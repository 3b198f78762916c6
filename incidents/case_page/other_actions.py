"""The actions outside an incident's usual steps, listed under "when circumstances change" (事情が変わったとき).

Each is labelled as a clerk would describe the situation. The permission table decides in which states it is offered.
"""

from collections.abc import Mapping
from typing import Any

from incidents.models import Audience, IncidentStatus, StatementKind
from incidents.publication.publishing import HELD
from nerima_core.dispatches.case_page import OtherAction
from nerima_core.organization.features import is_on


def _may_report_to_council(page: Mapping[str, Any]) -> bool:
    return is_on(StatementKind.COUNCIL_REPORT) and page["incident"].status != IncidentStatus.CANCELLED


OTHER_ACTIONS = (
    OtherAction("send_new_facts", "見つかった、人数や原因が分かったなど、新しい事実がある", "新しい事実を報告"),
    OtherAction("edit_incident", "見つかった、漏えいしていないと分かった", "漏えいの有無の編集", query="#id_leakage"),
    OtherAction(
        "edit_incident", "回収できた、削除を確認した、二次被害があった", "回収と二次被害の編集", query="#id_recovery"
    ),
    OtherAction("edit_incident", "人数、項目または原因が変わった", "事故の編集"),
    # Departments may edit an incident too, but only the office has this field.
    OtherAction("edit_incident", "同じ実施機関の他の課も関係していた", "所管の追加",
         lambda page: "report_related_incident" in page["may"], "#id_departments"),
    OtherAction(
        "report_related_incident", "他の実施機関（教育委員会など）の情報も含まれていた", "他の実施機関の事故の登録"
    ),
    OtherAction("link_related_incident", "他の実施機関の事故に、誤って関連付けた", "関連付けの変更",
         lambda page: bool(page["incident"].related_to_id)),
    OtherAction("edit_timeline", "新しい経過があった", "経緯の編集"),
    OtherAction("answer_duties", "報告が必要かどうかが変わった", "報告義務の判定",
         lambda page: not page.get("duties") or bool(page["duties"].answerable)),
    OtherAction("edit_tellings", "電話や訪問で知らせた、通知が戻ってきた", "報告・通知先の登録",
         query=f"?audience={Audience.PERSONS}"),
    OtherAction("exempt_notice", "本人に通知できない", "通知しない場合"),
    OtherAction("edit_measures", "再発防止策を追加する、担当課や期限を改める", "再発防止策"),
    OtherAction("confirm_account", "本人や一般に伝える文、問合せ先を改める", "対外説明"),
    OtherAction("decide_publication", "公表の方法や公表した内容を改める", "公表方法の決定"),
    OtherAction("decide_publication", "本人の安全や捜査のため、今は公表できない", "公表の保留",
         lambda page: page["incident"].published_on.is_blank, f"?publication={HELD}"),
    OtherAction(
        "draft_statement", "審議会に報告する", "審議会への報告", _may_report_to_council,
        f"?kind={StatementKind.COUNCIL_REPORT}"
    ),
    OtherAction("draft_statement", "続報や追加の通知を出す、他の事故と併せて発表する", "書類を作成"),
    OtherAction("open_spread", "他の課でも起きていないか確認する", "横展開の照会"),
    OtherAction("reopen_incident", "終了した後に新しい事実が分かった", "終了の取消し"),
    OtherAction("undo_incident_acceptance", "誤って受け付けた", "受付の取消し"),
    OtherAction("cancel_incident", "事故ではなかった、二重に報告された", "事故の取消し"),
    OtherAction("undo_incident_cancellation", "誤って取り消した", "事故を復元"),
)  # fmt: skip
