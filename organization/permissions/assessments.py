"""権限表の中身（特定個人情報保護評価）: departments write their 評価書, the office brings them out."""

from organization.permissions.grants import Rule, own, ward
from organization.roles import Role

_OFFICE = {Role.OFFICE: ward(), Role.SYSTEM: ward()}
_OWN_OR_OFFICE = {Role.CLERK: own(), Role.HEAD: own(), **_OFFICE}
_SEE = {**_OWN_OR_OFFICE, Role.IT: ward(), Role.AUDITOR: ward()}

ASSESSMENTS: dict[str, Rule] = {
    "assessed_work_list": Rule("特定個人情報保護評価の一覧", _SEE),
    "view_assessedwork": Rule("評価対象事務の閲覧", _SEE),
    "register_assessed_work": Rule("評価対象事務の登録", _OWN_OR_OFFICE),
    "edit_assessed_work": Rule("評価対象事務の編集", _OWN_OR_OFFICE),
    "end_assessed_work": Rule("評価対象事務の終了", _OFFICE),
    "remove_assessed_work": Rule("評価対象事務の取消し", _OFFICE, needs_reason=True),
    "count_assessed_work": Rule("対象人数・取扱者数の記入", _OWN_OR_OFFICE),
    "remove_work_figure": Rule("対象人数・取扱者数の取消し", _OWN_OR_OFFICE, needs_reason=True),
    "look_at_assessment": Rule("評価書の見直しの記入", _OWN_OR_OFFICE),
    "remove_look": Rule("評価書の見直しの取消し", _OWN_OR_OFFICE, needs_reason=True),
    "start_assessment": Rule("しきい値判断と評価の開始", _OWN_OR_OFFICE),
    "attach_assessment_sheet": Rule("評価書の添付", _OWN_OR_OFFICE),
    "remove_assessment_sheet": Rule("評価書の削除", _OWN_OR_OFFICE, needs_reason=True),
    "hear_assessment": Rule("公示と意見聴取の記入", _OWN_OR_OFFICE),
    "review_assessment": Rule("第三者点検の記入", _OFFICE),
    "submit_assessment": Rule("評価書の提出の記入", _OFFICE),
    "publish_assessment": Rule("評価書の公表の記入", _OFFICE),
    "drop_assessment": Rule("評価の取りやめ", _OFFICE, needs_reason=True),
    "take_over_assessment": Rule("過去の評価の引継ぎ", _OFFICE),
    "correct_assessment": Rule("評価の記録の訂正", _OFFICE, needs_reason=True),
}
