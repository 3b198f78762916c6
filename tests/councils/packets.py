"""資料一式, read back."""

from io import BytesIO

import pikepdf


def outline_of(content: bytes) -> list[tuple[str, list[str]]]:
    """The title of each part, with those below it."""
    with pikepdf.open(BytesIO(content)) as bound, bound.open_outline() as tree:
        return [(item.title, [child.title for child in item.children]) for item in tree.root]
