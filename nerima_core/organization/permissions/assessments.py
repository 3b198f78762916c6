"""権限表の中身（特定個人情報保護評価）: departments write their 評価書, the office brings them out."""

from nerima_core.organization.permissions import irreversible_actions
from nerima_core.organization.permissions.grants import EDITS, Rule, own, ward
from nerima_core.organization.roles import Role

_OFFICE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
_OWN_OR_OFFICE = {Role.CLERK: own(), Role.HEAD: own(), **_OFFICE}
_SEE = {**_OWN_OR_OFFICE, Role.IT: ward(), Role.AUDITOR: ward()}

ASSESSMENTS: dict[str, Rule] = {
    "assessed_work_list": Rule("特定個人情報保護評価の一覧", _SEE),
    "assessment_plan": Rule("評価計画管理書", _SEE),
    "view_assessedwork": Rule("評価対象事務の閲覧", _SEE),
    "register_assessed_work": Rule("評価対象事務の登録", _OWN_OR_OFFICE, reverse="remove_assessed_work"),
    "edit_assessed_work": Rule("評価対象事務の編集", _OWN_OR_OFFICE, only=EDITS),
    "end_assessed_work": Rule("評価対象事務の終了", _OFFICE, only=EDITS),
    "remove_assessed_work": Rule(
        "評価対象事務の取消し",
        _OFFICE,
        needs_reason=True,
        reverse="register_assessed_work",
        caution=irreversible_actions.REMOVED,
    ),
    "count_assessed_work": Rule("対象人数・取扱者数の記入", _OWN_OR_OFFICE, reverse="remove_work_figure"),
    "remove_work_figure": Rule(
        "対象人数・取扱者数の取消し", _OWN_OR_OFFICE, needs_reason=True, reverse="count_assessed_work"
    ),
    "look_at_assessment": Rule("評価書の見直しの記入", _OWN_OR_OFFICE, reverse="remove_look"),
    "remove_look": Rule("評価書の見直しの取消し", _OWN_OR_OFFICE, needs_reason=True, reverse="look_at_assessment"),
    "start_assessment": Rule("しきい値判断と評価の開始", _OWN_OR_OFFICE, reverse="drop_assessment"),
    "attach_assessment_sheet": Rule("評価書の添付", _OWN_OR_OFFICE, reverse="remove_assessment_sheet"),
    "remove_assessment_sheet": Rule(
        "評価書の削除", _OWN_OR_OFFICE, needs_reason=True, reverse="attach_assessment_sheet"
    ),
    "hear_assessment": Rule("公示と意見聴取の記入", _OWN_OR_OFFICE, only=EDITS),
    "review_assessment": Rule("第三者点検の記入", _OFFICE, only=EDITS),
    "submit_assessment": Rule("評価書の提出の記入", _OFFICE, only=EDITS),
    "publish_assessment": Rule("評価書の公表の記入", _OFFICE, final=irreversible_actions.PUBLISHED),
    "show_assessment": Rule("評価の公表ページへの掲載", _OFFICE, only=EDITS),
    "drop_assessment": Rule(
        "評価の取りやめ", _OFFICE, needs_reason=True, reverse="start_assessment", caution=irreversible_actions.DROPPED
    ),
    "take_over_assessment": Rule("過去の評価の引継ぎ", _OFFICE, reverse="drop_assessment"),
    "correct_assessment": Rule("評価の記録の訂正", _OFFICE, needs_reason=True, only=EDITS),
}
