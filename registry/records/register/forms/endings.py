"""期間の終わりの入力らん."""

from nerima_core.common.forms import WardForm
from nerima_core.web.forms import text_box


class EndingForm(WardForm):
    """終了する: with a word of explanation, if there is one."""

    note = text_box("終了の説明", required=False, help_text="例：調査は今年度で終了する。")
