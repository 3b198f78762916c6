"""System check of the programs that the redaction check (墨塗りの検査) runs."""

import shutil
from pathlib import Path
from typing import Any

from django.core.checks import CheckMessage, register

from nerima_core.common.system_packages import MissingPackage

TAG = "redaction"
CHARACTER_MAPS = Path("/usr/share/poppler/cMap")


@register(TAG)
def check_poppler(app_configs: Any, **kwargs: Any) -> list[CheckMessage]:
    """Report an error for each missing Poppler package, poppler-utils or poppler-data.

    Without the character maps in poppler-data, Poppler draws no text in a Japanese font that the PDF does not embed.
    """
    installed = {"poppler-utils": shutil.which("pdftoppm") is not None, "poppler-data": CHARACTER_MAPS.is_dir()}
    return [
        MissingPackage(f"墨塗りの検査に必要な {package} が入っていません。", [package], id="files.E001")
        for package, is_installed in installed.items()
        if not is_installed
    ]
