"""様式の版の初期登録: the layouts that came with a new version of the application, into a database that is in use."""

from typing import Any

from nerima_core.common import municipality
from nerima_core.common.commands import ProjectCommand
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.layout_localization import MODEL_WARD, PLACEHOLDER
from nerima_core.printing.layouts import reword_layouts, seed_layouts


class Command(ProjectCommand):
    """様式の版を登録する。 Exit code 0: every sheet that the application knows has its layouts."""

    help = "新しい様式の版を登録します。自治体が編集した文言は変更しません。何度実行しても結果は同じです。"

    def handle(self, *args: Any, **options: Any) -> None:
        """Write what is missing, and name it."""
        ours = municipality.current()
        for layout in seed_layouts(SYSTEM, ours if ours.name else PLACEHOLDER):
            self.stdout.write(f"{layout.title}（{layout.code}）の版を登録しました。")
        if ours.name not in {"", MODEL_WARD}:  # earlier releases seeded 練馬区's words for everybody
            for layout in reword_layouts(SYSTEM, ours):
                self.stdout.write(f"{layout.title}（{layout.code}）の文言を{ours.name}に合わせました。")
