"""docs/security.md and asvs.md: each test that they name is there, so no protection can lose its test unseen."""

import re
from pathlib import Path

from django.conf import settings

ROOT = Path(settings.BASE_DIR)
NAMED = re.compile(r"`(tests/[\w/]+\.py)(?:::(\w+))?`")


def test_every_test_that_the_document_names_exists():
    pages = [(ROOT / "docs" / name).read_text(encoding="utf-8") for name in ("security.md", "asvs.md")]
    named = set(NAMED.findall("".join(pages)))
    assert len(named) > 50
    missing = [
        f"{path}::{name}"
        for path, name in sorted(named)
        if not (ROOT / path).exists() or (name and f"\ndef {name}(" not in (ROOT / path).read_text(encoding="utf-8"))
    ]
    assert missing == []
