"""期間の終わりの入力らん."""

from typing import Any

from nerima_core.common.forms import ProjectForm
from nerima_core.web.forms import textarea_field
from registry.records.linked_contracts.forms import offer_pair


class EndingForm(ProjectForm):
    """終了する: with a word of explanation, if there is one."""

    note = textarea_field("終了の説明", required=False, help_text="例：調査は今年度で終了する。")

    def __init__(self, *args: Any, other: Any = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        offer_pair(self, other, "終了する")
