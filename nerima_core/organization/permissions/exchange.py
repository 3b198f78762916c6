"""Rules for importing registers."""

from nerima_core.organization.permissions.grants import EDITS, Rule, page, ward
from nerima_core.organization.roles import Role

# Importing registers from files. `exchange.registers` declares any further requirements of each register.
_IMPORT = {role: ward() for role in (Role.OFFICE, Role.ADMIN, Role.SYSTEM)}
# An import stuck in "applying" may be checked again once its process has died. The service verifies that.
_CHECK = {
    role: ward("uploaded", "ready", "asking", "wrong", "refused", "applying") for role in (Role.OFFICE, Role.ADMIN)
}
_MATCH = {role: ward("uploaded", "ready", "asking", "wrong", "refused") for role in (Role.OFFICE, Role.ADMIN)}
EXCHANGE = {
    "import_list": page("取込みの一覧", Role.OFFICE, Role.ADMIN),
    "import_register": Rule("台帳の取込み", _IMPORT, needs_reason=True, reverse="cancel_import"),
    "blank_table": Rule("取込みのひな形", _IMPORT),
    "view_importrun": Rule("取込みの内容の閲覧", _IMPORT),
    "view_import": Rule("取込みの内容", _IMPORT),
    "import_errors": Rule("取込みの誤りの一覧", _IMPORT),
    "check_import": Rule("取込みの確認", _CHECK, only=EDITS),
    "import_columns": Rule("取込みの列の対応", _MATCH, only=EDITS),
    "import_values": Rule("取込みの値の対応", _MATCH, only=EDITS),
    "operate_on_import": Rule("取込みの表の操作", _MATCH, only=EDITS),
    "target_import_columns": Rule("取込みの取込先の変更", _MATCH, only=EDITS),
    "answer_import_question": Rule("取込みの確認事項への回答", _MATCH, only=EDITS),
    "correct_import_value": Rule("取込みの値の修正", _MATCH, only=EDITS),
    "step_back_import": Rule("取込みの指定を元に戻す", _MATCH, only=EDITS),
    "confirm_import": Rule(
        "取込みの確定",
        {role: ward("ready") for role in (Role.OFFICE, Role.ADMIN, Role.SYSTEM)},
        final="取込みの単位では戻せません。誤りは、行ごとに訂正します。",
    ),
    "cancel_import": Rule(
        "取込みの取りやめ",
        {
            role: ward("uploaded", "ready", "asking", "wrong", "refused", "applying")
            for role in (Role.OFFICE, Role.ADMIN)
        },
        reverse="import_register",
    ),
}
