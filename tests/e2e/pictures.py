"""The pictures of docs/manual.md: `PICTURES=docs/images` keeps them, a run without it takes none."""

import os
from pathlib import Path

from PIL import Image

COLOURS = 64  # of a picture of screens and papers nobody sees a difference


def folder() -> Path | None:
    """Where pictures are to be kept, if they are."""
    named = os.environ.get("PICTURES")
    return Path(named) if named else None


def lighten(path: Path) -> None:
    """Fewer colours, for the manual shows the picture on a page of the application; a light one stays as it is."""
    with Image.open(path) as picture:
        if picture.mode == "P":
            return
        light = picture.convert("RGB").quantize(COLOURS, Image.Quantize.MAXCOVERAGE, kmeans=1, dither=Image.Dither.NONE)
    light.save(path, optimize=True, lossless=True)  # as PNG or WebP, by its name
