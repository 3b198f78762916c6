"""Runs OCR (文字認識) with RapidOCR, on one thread and offline. Import it only in the resource-limited subprocess."""

import os

# Set before the libraries load. ONNX Runtime would otherwise send telemetry.
os.environ.update(ORT_DISABLE_TELEMETRY="1", OMP_NUM_THREADS="1", OPENBLAS_NUM_THREADS="1")

import unicodedata
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from statistics import median
from typing import Any, NamedTuple

import cv2
import numpy as np
import rapidocr
from cv2.typing import MatLike
from PIL import Image

from nerima_core.files.redaction_engine.characters import MOST_RULES, Character
from nerima_core.files.redaction_engine.geometry import Box, Rule
from nerima_core.files.redaction_engine.ink import Ink

cv2.setNumThreads(1)

DPI = 200
_DETECTION, _MOST_DETECTION = 0.55, 2048  # scale and maximum side of the image in which lines are detected
_SURE, _LEGIBLE = 0.8, 0.5  # thresholds for the recogniser's confidence
_SECOND_DETECTION = 0.8  # the scale for the second pass, over missed regions
_AGAIN, _PER_PLACE = 300_000, 30_000  # pixel budget of the second pass, and the fixed cost of each region
_AROUND = 16  # margin in pixels around a region in the second pass
_MOST_UNREAD = 40  # a page with more unread regions counts as illegible
_LIKELY = 0.55  # the ink of a letter with less confidence counts as unread
_RULE = 51  # pixels: longer than the strokes of letters
_MARGIN = 3  # pixels around the ink


@dataclass(frozen=True)
class _Line:
    """A line of text that the OCR detected.

    `corners` run clockwise, `strip` is the line's image, and `letters` pairs each letter with the x of its centre.
    """

    corners: Any
    strip: Any
    letters: Sequence[tuple[str, float]]
    confidence: float
    confidences: Sequence[float] = ()  # of each letter

    @property
    def is_writing(self) -> bool:
        """Whether the line looks like text. The detector also takes logos, QR codes and rows of dots for lines."""
        is_ornament = len(self.letters) > 2 and not any(text.isalnum() for text, _ in self.letters)
        return self.strip.shape[1] >= 1.5 * self.strip.shape[0] and not is_ornament


class Recognised(NamedTuple):
    """The OCR result for one page, with boxes in image pixels.

    `is_legible` is true if the page has text, nearly all lines were read with confidence, and at most 40 regions of ink
    are unread. `unread` lists those regions, up to the 40 largest.
    """

    characters: list[Character]
    is_legible: bool
    unread: list[Box]


@cache
def engine() -> Any:
    """Return the cached RapidOCR engine.

    The models are given by their paths in the package, because RapidOCR would otherwise download them.
    """
    models = Path(rapidocr.__file__).parent / "models"
    return rapidocr.RapidOCR(
        params={
            "Global.log_level": "critical",
            "Global.use_cls": False,
            "Global.use_preprocess_img": False,
            "EngineConfig.onnxruntime.intra_op_num_threads": 1,
            "EngineConfig.onnxruntime.inter_op_num_threads": 1,
            "Det.model_path": str(models / "PP-OCRv6_det_small.onnx"),
            "Det.limit_type": "max",
            "Det.limit_side_len": _MOST_DETECTION,
            "Rec.model_path": str(models / "PP-OCRv6_rec_small.onnx"),
        }
    )


def recognise(picture: Image.Image, drawn: Image.Image, text: Sequence[Box] = ()) -> Recognised:
    """Run OCR on a greyscale page image, and return the characters and the regions of ink left unread.

    `drawn` is the rendered page, and `picture` a copy with the PDF's own text erased; `text` gives that text's boxes.
    If the page has such text and no other writing, the rest is taken for an illustration and the page counts as
    legible, unless more than 40 regions are unread.
    """
    page, ink = np.asarray(picture), Ink(np.asarray(drawn))
    lines, is_over = _lines(page)
    legible = [line for line in lines if line.letters and line.confidence >= _LEGIBLE]
    read = [one for number, line in enumerate(legible) for one in _positioned_characters(line, number)]

    def unread_ink() -> list[Box]:
        likely, sure = ([one.box for one, confidence in read if confidence >= least] for least in (_LIKELY, _SURE))
        return ink.unread([*text, *likely], [*text, *sure])

    unread = unread_ink()
    for number, line in enumerate(_read_again(page, unread, is_over), len(legible)):
        there = [*text, *(one.box for one, _ in read)]
        read += [
            one
            for one in _positioned_characters(line, number)
            if not any(box.holds(*one[0].box.middle) for box in there)
        ]
    unread = sorted(unread and unread_ink(), key=lambda box: -box.width * box.height)
    writing = [line for line in lines if line.is_writing]
    doubtful = sum(line.strip.shape[1] for line in writing if line.confidence < _SURE)
    is_legible = bool(text or writing) and doubtful <= 0.15 * sum(line.strip.shape[1] for line in writing)
    return Recognised([one for one, _ in read], is_legible and len(unread) <= _MOST_UNREAD, unread[:_MOST_UNREAD])


def _lines(page: MatLike) -> tuple[list[_Line], bool]:
    """Detect and read the page's lines. Return them, and whether the page is upside down."""
    found, is_over = _detect(page, _DETECTION), False
    # Read the longest lines both ways up to find the page's orientation.
    trial = sorted(range(len(found)), key=lambda at: -_sides(found[at])[0])[:3]
    tried = {at: _read(page, found[at]) for at in trial}
    if tried and (upright := median(one.confidence for one in tried.values())) < 0.95:
        over = {at: _read(page, np.roll(found[at], 2, axis=0)) for at in trial}
        if is_over := median(one.confidence for one in over.values()) > upright + 0.05:
            found, tried = [np.roll(corners, 2, axis=0) for corners in found], over
    return [tried.get(at) or _read(page, corners) for at, corners in enumerate(found)], is_over


def _read_again(page: MatLike, places: Sequence[Box], is_over: bool) -> Iterator[_Line]:
    """Run OCR again on the unread regions at a larger scale, within a pixel budget, and yield the confident lines."""
    allowance = _AGAIN
    # thin regions first, so that lines come before seals
    for place in sorted(places, key=lambda box: min(box.width, box.height)):
        left, top, right, bottom = (max(0, round(side)) for side in place.grown(_AROUND))
        part = page[top:bottom, left:right]
        if (cost := part.size + _PER_PLACE) <= allowance:
            allowance -= cost
            found = (one + np.array([left, top], "f") for one in _detect(part, _SECOND_DETECTION))
            lines = (_read(page, np.roll(corners, 2 * is_over, axis=0)) for corners in found)
            yield from (line for line in lines if line.confidence >= _SURE)


def rules(picture: Image.Image, dots: float) -> list[Rule]:
    """Return the long horizontal and vertical lines of a greyscale image, in points; `[]` if there are too many.

    `dots` is the number of pixels per point. The lines may be slightly skewed.
    """
    _, ink = cv2.threshold(np.asarray(picture), 0, 1, cv2.THRESH_BINARY_INV | cv2.THRESH_OTSU)
    found = []
    for is_upright in (False, True):
        thick = cv2.dilate(cv2.transpose(ink) if is_upright else ink, np.ones((2, 1), np.uint8))
        lines = cv2.morphologyEx(thick, cv2.MORPH_OPEN, np.ones((1, _RULE), np.uint8))
        for outline in cv2.findContours(lines, cv2.RETR_EXTERNAL, cv2.CHAIN_APPROX_SIMPLE)[0]:
            points = outline[:, 0]
            ends = points[[points[:, 0].argmin(), points[:, 0].argmax()], :: -1 if is_upright else 1]
            found.append(Rule(*(round(float(side) / dots, 1) for side in ends.ravel())))
    return found if len(found) <= MOST_RULES else []


def _detect(page: Any, scale: float) -> list[Any]:
    """Detect the lines of text, and return each line's corners from where it begins.

    A tall line is vertical writing.
    """
    scale = min(scale, _MOST_DETECTION / max(page.shape))
    if min(page.shape) * scale < 32:
        return []
    small = cv2.resize(page, None, fx=scale, fy=scale, interpolation=cv2.INTER_AREA)
    boxes = getattr(engine()(small, use_det=True, use_rec=False), "boxes", None)
    found = [] if boxes is None else [np.asarray(corners, np.float32) / np.float32(scale) for corners in boxes]
    return [np.roll(one, -1, axis=0) if _sides(one)[1] >= 1.5 * _sides(one)[0] else one for one in found]


def _sides(corners: Any) -> tuple[int, int]:
    length, height = (max(2, round(float(np.linalg.norm(corners[at] - corners[0])))) for at in (1, 3))
    return length, height


def _to_page(corners: Any) -> Any:
    length, height = _sides(corners)
    return cv2.getPerspectiveTransform(np.array([[0, 0], [length, 0], [length, height], [0, height]], "f"), corners)


def _read(page: Any, corners: Any) -> _Line:
    flags = cv2.INTER_CUBIC | cv2.WARP_INVERSE_MAP
    strip = cv2.warpPerspective(page, _to_page(corners), _sides(corners), flags=flags, borderMode=cv2.BORDER_REPLICATE)
    result = engine()(strip, use_det=False, use_rec=True, return_word_box=True)
    if not getattr(result, "txts", None) or not result.txts[0].strip():
        return _Line(corners, strip, [], 0.0)
    words = result.word_results[0]
    step = strip.shape[1] / words.line_txt_len
    middles = [(column + 0.5) * step for word in words.word_cols for column in word]
    letters = [letter for word in words.words for letter in word]
    confidences = [one for letter, one in zip(result.txts[0], words.confs, strict=False) if not letter.isspace()]
    return _Line(corners, strip, list(zip(letters, middles, strict=True)), result.scores[0], confidences)


def _positioned_characters(line: _Line, number: int) -> Iterator[tuple[Character, float]]:
    """Yield the line's characters with their confidence, skipping dashes and dots that have almost no ink.

    The recogniser gives only a rough position, so each box is fitted to the ink.
    """
    ink = _ink(line.strip)
    top, bottom = _vertical_extent(ink)
    em, columns, to_page = bottom - top, ink[top:bottom].sum(axis=0), _to_page(line.corners)
    widths = [em * (1 if unicodedata.east_asian_width(text) in "WFA" else 0.55) for text, _ in line.letters]
    middles = [middle for _, middle in line.letters]
    cuts = [0]
    for at in range(1, len(middles)):
        share = widths[at - 1] / (widths[at - 1] + widths[at])
        cuts.append(_cut(columns, middles[at - 1] + share * (middles[at] - middles[at - 1]), 0.25 * em))
    cuts.append(len(columns))
    for at, (text, middle) in enumerate(line.letters):
        if (
            text in "ー-一、・"
            and columns[max(0, round(middle - em / 3)) : round(middle + em / 3)].sum() < em * em / 90
        ):
            continue  # the OCR mistook a space or a speck for this letter
        start, end = max(cuts[at], round(middle - em)), min(cuts[at + 1], round(middle + em))
        inked = np.flatnonzero(columns[start:end]) + start
        left, right = (inked[0], inked[-1] + 1) if len(inked) else (middle, middle)
        lack = max(0.0, 0.85 * widths[at] - (right - left)) / 2  # widen a narrow letter's box so that it leaves no gap
        left, right = left - lack, right + lack
        corners = np.array([[[left, top], [right, top], [right, bottom], [left, bottom]]], "f")
        (points,) = cv2.perspectiveTransform(corners, to_page)
        box = Box(*map(float, (*points.min(axis=0), *points.max(axis=0)))).grown(_MARGIN)
        yield Character(text, box, number), (line.confidences[at] + line.confidence) / 2


def _ink(strip: Any) -> Any:
    """Return a mask of the ink in a line's image, without table lines, which are longer than any stroke."""
    _, ink = cv2.threshold(strip, 0, 1, cv2.THRESH_BINARY_INV | cv2.THRESH_OTSU)
    if ink.mean() > 0.6:  # white on black
        ink = 1 - ink
    height = strip.shape[0]
    level = cv2.morphologyEx(ink, cv2.MORPH_OPEN, np.ones((1, 2 * height + 1), np.uint8))
    ink[cv2.dilate(level, np.ones((3, 1), np.uint8)) > 0] = 0
    ink[:, ink.all(axis=0)] = 0
    return ink


def _vertical_extent(ink: Any) -> tuple[int, int]:
    """Return the top and bottom pixel rows of a line's ink, ignoring specks and parts of the adjacent lines."""
    rows = ink.sum(axis=1)
    inked = np.flatnonzero(rows > 0.02 * rows.max())
    if not len(inked):
        return 0, len(rows)
    bands = np.split(inked, np.flatnonzero(np.diff(inked) > 2) + 1)
    kept = [band for band in bands if rows[band].sum() >= 0.12 * rows.sum()] or bands
    return int(kept[0][0]), int(kept[-1][-1]) + 1


def _cut(columns: Any, near: float, reach: float) -> int:
    """Return the pixel column with the least ink within `reach` of `near`."""
    places = range(max(0, round(near - reach)), min(len(columns), round(near + reach) + 1))
    return min(places, key=lambda x: (columns[x], abs(x - near)), default=len(columns))
