"""The command that loads a new release's default layouts (様式の版) into an existing database."""

from typing import Any

from nerima_core.common import municipality
from nerima_core.common.commands import ProjectCommand
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.layout_localization import MODEL_WARD, PLACEHOLDER
from nerima_core.printing.layouts import reword_layouts, seed_layouts


class Command(ProjectCommand):
    """Loads the default layouts (様式) of printed forms and updates them.

    Exit code 0 means that every form has them.
    """

    help = "新しい様式の版を登録します。自治体が編集した文言は変更しません。何度実行しても結果は同じです。"

    def handle(self, *args: Any, **options: Any) -> None:
        ours = municipality.current()
        for layout in seed_layouts(SYSTEM, ours if ours.name else PLACEHOLDER):
            self.stdout.write(f"{layout.title}（{layout.code}）の版を登録しました。")
        if ours.name not in {"", MODEL_WARD}:  # earlier releases seeded Nerima's wording everywhere
            for layout in reword_layouts(SYSTEM, ours):
                self.stdout.write(f"{layout.title}（{layout.code}）の文言を{ours.name}に合わせました。")
