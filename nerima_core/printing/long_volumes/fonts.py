"""Shares one embedded copy of each font among a volume's sheets. A sheet's own font subset is 80% of its size.

WeasyPrint keeps a font's glyph numbers in its subsets, so the subsets of one font can be merged glyph by glyph.
"""

from io import BytesIO

import pikepdf
from fontTools.ttLib import TTFont

from nerima_core.printing.long_volumes.object_file import Copier, ObjectFile

_TABLES_BY_GLYPH = ("glyf", "hmtx", "vmtx")


class SharedFonts:
    """Merges the font subsets of many PDFs into one embedded copy per font.

    Only TrueType fonts are shared. Any other font stays with its sheet.
    """

    def __init__(self, target: ObjectFile) -> None:
        self._target = target
        self._unions: dict[tuple[str, bytes], _Union] = {}

    def take_from(self, copier: Copier) -> None:
        """Merge the TrueType subsets of the copier's pages into the shared fonts, and point the pages at those."""
        fonts = {font.objgen: font for page in copier.source.pages for _, font in page.Resources.Font.items()}
        for font in fonts.values():
            if "/DescendantFonts" in font and "/FontFile2" in font.DescendantFonts[0].FontDescriptor:
                self._take(font.DescendantFonts[0], copier)

    def write(self) -> None:
        for union in self._unions.values():
            program = BytesIO()
            union.font.save(program)
            self._target.add_compressed(union.number, b"/Length1 %d" % program.tell(), program.getvalue())

    def _take(self, font: pikepdf.Object, copier: Copier) -> None:
        program = BytesIO(font.FontDescriptor.FontFile2.read_bytes())
        subset = TTFont(program, recalcBBoxes=False, recalcTimestamp=False)
        # The name table has the font's version. A sheet may predate a font update that renumbered the glyphs.
        identity = (str(font.BaseFont), subset.getTableData("name"))
        if identity in self._unions:
            self._unions[identity].add(subset, _used_glyphs(font))
        else:
            self._unions[identity] = _Union(self._target.reserve(), subset, _used_glyphs(font))
        font.FontDescriptor.FontFile2 = copier.reference(self._unions[identity].number)


class _Union:
    def __init__(self, number: int, subset: TTFont, glyphs: set[int]) -> None:
        self.number = number
        self.font = _named_by_number(subset)
        self._glyphs = glyphs

    def add(self, subset: TTFont, glyphs: set[int]) -> None:
        if glyphs <= self._glyphs:
            return
        subset = _named_by_number(subset)
        # A subset ends with its last glyph, so only the longer one has room for both.
        if subset["maxp"].numGlyphs > self.font["maxp"].numGlyphs:
            _copy_glyphs(self._glyphs, self.font, subset)
            self.font = subset
        else:
            _copy_glyphs(glyphs - self._glyphs, subset, self.font)
        self._glyphs |= glyphs


def _named_by_number(font: TTFont) -> TTFont:
    font.setGlyphOrder([str(number) for number in range(font["maxp"].numGlyphs)])
    return font


def _copy_glyphs(numbers: set[int], source: TTFont, target: TTFont) -> None:
    names = [str(number) for number in numbers if number < source["maxp"].numGlyphs]
    while names:
        name = names.pop()
        names += source["glyf"][name].getComponentNames(source["glyf"])
        for table in _TABLES_BY_GLYPH:
            if table in source:
                target[table][name] = source[table][name]


def _used_glyphs(font: pikepdf.Object) -> set[int]:
    """Return the glyph numbers in a font's /W array, which lists pairs of a first glyph and the widths
    from there on.
    """
    runs = list(font.W.as_list())
    pairs = zip(runs[::2], runs[1::2], strict=True)
    return {int(first) + step for first, widths in pairs for step in range(len(widths))}
