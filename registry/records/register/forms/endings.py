"""期間の終わりの入力らん."""

from typing import Any

from nerima_core.common.forms import WardForm
from nerima_core.web.forms import text_box
from registry.records.pairs.forms import offer_pair


class EndingForm(WardForm):
    """終了する: with a word of explanation, if there is one."""

    note = text_box("終了の説明", required=False, help_text="例：調査は今年度で終了する。")

    def __init__(self, *args: Any, other: Any = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer_pair(self, other, "終了する")
