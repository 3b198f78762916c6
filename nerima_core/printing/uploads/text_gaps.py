"""Replaces removed PDF text with a gap of the same width, so that the following text keeps its position."""

from collections.abc import Iterator, Sequence
from contextlib import suppress

from pdfminer.pdffont import PDFFont
from pikepdf import Array, ContentStreamInstruction, Dictionary, Object, Operator, String

from nerima_core.printing.uploads.fonts import codes_of, read_font

TEXT_OPERATORS = frozenset({"Tj", "TJ", "'", '"'})
_EM = 1000  # the unit of the numbers in a TJ


class TextState:
    """Tracks the current font and text spacing through one PDF content stream."""

    def __init__(self, resources: Object) -> None:
        self._specs = resources.get("/Font", Dictionary())
        self._fonts: dict[str, PDFFont] = {}
        self._settings: dict[str, Sequence[Object]] = {}
        self._saved: list[dict[str, Sequence[Object]]] = []

    def follow(self, instruction: ContentStreamInstruction) -> None:
        """Update the tracked font and spacing from `instruction`.

        Call this for every instruction, even a removed one.
        """
        operator = str(instruction.operator)
        if operator in ("Tf", "Tc", "Tw"):
            self._settings[operator] = list(instruction.operands)
        elif operator == '"':
            operands = list(instruction.operands)
            self._settings.update(Tw=operands[:1], Tc=operands[1:2])
        elif operator == "q":
            self._saved.append(dict(self._settings))
        elif operator == "Q" and self._saved:
            self._settings = self._saved.pop()

    def gap_for(self, instruction: ContentStreamInstruction) -> Iterator[ContentStreamInstruction]:
        """Yield instructions that advance the text position as `instruction` does, but without any of
        its characters.
        """
        operator = str(instruction.operator)
        if operator == '"':
            for spacing in ("Tw", "Tc"):
                yield ContentStreamInstruction(self._settings[spacing], Operator(spacing))
        if operator in ("'", '"'):
            yield ContentStreamInstruction([], Operator("T*"))
        # A viewer does not advance either for text without a readable font or a size.
        with suppress(LookupError, ValueError, ZeroDivisionError):
            text = instruction.operands[-1]
            parts = list(text) if isinstance(text, Array) else [text]
            advance = sum(self._advance(part) for part in parts)
            yield ContentStreamInstruction([Array([-advance])], Operator("TJ"))

    def _advance(self, part: Object) -> float:
        if not isinstance(part, String):
            return -float(part)
        name, size = self._settings["Tf"]
        font = self._font(str(name))
        codes = codes_of(font, bytes(part))
        spaces = 0 if font.is_multibyte() else codes.count(ord(" "))
        spacing = len(codes) * self._spacing("Tc") + spaces * self._spacing("Tw")
        return _EM * (sum(map(font.char_width, codes)) + spacing / float(size))

    def _spacing(self, operator: str) -> float:
        return float(self._settings[operator][0]) if operator in self._settings else 0.0

    def _font(self, name: str) -> PDFFont:
        if name not in self._fonts:
            self._fonts[name] = read_font(self._specs[name])
        return self._fonts[name]
