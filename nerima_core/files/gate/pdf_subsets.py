"""Subsets a PDF font to some of its character codes, without renumbering them."""

import logging
from collections.abc import Collection, Mapping
from io import BytesIO

import pikepdf
from fontTools.ttLib import TTFont
from fontTools.ttLib.tables._g_l_y_f import Glyph
from pikepdf import Dictionary, Object

logging.getLogger("fontTools").setLevel(logging.ERROR)
_PROGRAMS = frozenset({"/FontFile", "/FontFile2", "/FontFile3"})
_DRAWING_TABLES = {"GlyphOrder", "head", "hhea", "hmtx", "maxp", "loca", "glyf", "cvt ", "fpgm", "prep", "OS/2", "name"}
_SYMBOL_CMAPS = {(1, 0), (3, 0)}
_UNICODE_CMAPS = {(0, 3), (3, 1)}
_ASCII = range(0x20, 0x7F)
_SYMBOL_OFFSETS = (0, 0xF000, 0xF100, 0xF200)
_CMAP = """/CIDInit /ProcSet findresource begin 12 dict begin begincmap
/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def
/CMapName /Adobe-Identity-UCS def /CMapType 2 def
1 begincodespacerange <{first}> <{last}> endcodespacerange
{blocks}endcmap CMapName currentdict /CMap defineresource pop end end"""
_BLOCK = 100  # the most entries that the format allows


def subset(pdf: pikepdf.Pdf, spec: Object, letters: Mapping[int, str]) -> bool:
    """Subset the font `spec` in place to the codes in `letters`, and return whether no trace of the others remains.

    That is certain only for a font that draws nothing, a font that is not embedded and has a standard encoding, and the
    TrueType fonts that `_trim_program` supports.
    """
    is_composite = "/DescendantFonts" in spec
    # Under another encoding, the table and `letters` do not have the same codes.
    has_own_codes = not is_composite or spec.get("/Encoding") in ("/Identity-H", "/Identity-V")
    if isinstance(spec.get("/ToUnicode"), pikepdf.Stream):
        del spec.ToUnicode
        if letters and has_own_codes:
            spec.ToUnicode = pdf.make_stream(_to_unicode(letters, 4 if is_composite else 2))
    # Fonts may share their parts, so each gets its own.
    font = spec
    if is_composite:
        font = pdf.make_indirect(Dictionary(dict(spec.DescendantFonts[0].items())))
        spec.DescendantFonts = [font]
    if "/FontDescriptor" in font:
        entries = {key: value for key, value in font.FontDescriptor.items() if key not in ("/CIDSet", "/CharSet")}
        font.FontDescriptor = pdf.make_indirect(Dictionary(entries))
    if not letters:
        _empty(font)
        if isinstance(spec.get("/Encoding"), pikepdf.Stream):
            spec.Encoding = pikepdf.Name("/Identity-H")
        return True
    if font.get("/Subtype") == "/Type3" or not isinstance(spec.get("/Encoding"), pikepdf.Name | None):
        return False  # an encoding of its own lists the glyphs
    _trim_widths(font, letters)
    if _PROGRAMS.isdisjoint(font.get("/FontDescriptor", Dictionary()).keys()):
        return not isinstance(font.get("/CIDToGIDMap"), pikepdf.Stream)
    return has_own_codes and _trim_program(pdf, font, letters)


def _to_unicode(letters: Mapping[int, str], digits: int) -> bytes:
    lines = [
        f"<{code:0{digits}x}> <{text.encode('utf-16-be', 'replace').hex()}>\n"
        for code, text in sorted(letters.items())
        if text not in ("", "\ufffd")
    ]
    blocks = (lines[start : start + _BLOCK] for start in range(0, len(lines), _BLOCK))
    text = "".join(f"{len(block)} beginbfchar\n{''.join(block)}endbfchar\n" for block in blocks)
    return _CMAP.format(first="0" * digits, last="f" * digits, blocks=text).encode()


def _empty(font: Object) -> None:
    for part in (font, font.get("/FontDescriptor", Dictionary())):
        for key in (_PROGRAMS | {"/W", "/W2", "/CIDToGIDMap", "/Resources"}) & part.keys():
            del part[key]
    _trim_widths(font, ())
    if isinstance(font.get("/Encoding"), Dictionary):
        font.Encoding = Dictionary(Differences=[])
    if "/CharProcs" in font:
        font.CharProcs = Dictionary()


def _trim_widths(font: Object, codes: Collection[int]) -> None:
    """Remove the font's glyph widths except for `codes`, because the width of a Latin letter reveals
    which one it is.
    """
    if "/Widths" in font:
        widths = enumerate(font.Widths.as_list(), int(font.get("/FirstChar", 0)))
        font.Widths = [width if code in codes else 0 for code, width in widths]
    if "/W" in font:
        font.W = _metrics_of(codes, font.W, 1)
    if "/W2" in font:
        font.W2 = _metrics_of(codes, font.W2, 3)


def _metrics_of(codes: Collection[int], table: Object, size: int) -> list[object]:
    """Return the entries for `codes` from a font's /W or /W2 metrics array, which has `size` numbers per glyph."""
    kept: list[object] = []
    entries = iter(table.as_list())
    for first in entries:
        following = next(entries)
        if isinstance(following, pikepdf.Array):
            numbers = list(following.as_list())
            run = {int(first) + start // size: numbers[start : start + size] for start in range(0, len(numbers), size)}
        else:
            shared = [next(entries) for _ in range(size)]
            run = {code: shared for code in codes if int(first) <= code <= int(following)}
        for code in sorted(run.keys() & codes):
            kept += [code, run[code]]
    return kept


def _trim_program(pdf: pikepdf.Pdf, font: Object, codes: Collection[int]) -> bool:
    """Blank the embedded font program's glyphs except those of `codes`, and return whether that succeeded.

    Only TrueType is supported, and only where a code maps directly to its glyph.
    """
    if _PROGRAMS & font.FontDescriptor.keys() != {"/FontFile2"}:
        return False
    # Word encodes Latin letters this way. For ASCII, this encoding, Unicode and the Macintosh's have the same codes.
    is_ascii = font.get("/Encoding") == "/WinAnsiEncoding" and all(code in _ASCII for code in codes)
    if "/Encoding" in font and not is_ascii:
        return False
    output = BytesIO()
    try:
        program = TTFont(BytesIO(font.FontDescriptor.FontFile2.read_bytes()), recalcBBoxes=False, recalcTimestamp=False)
        program.setGlyphOrder([str(number) for number in range(program["maxp"].numGlyphs)])
        is_simple = font.Subtype == "/TrueType"
        numbers = _trim_cmap(program, codes, is_ascii) if is_simple else _glyph_numbers(font, codes)
        _blank_others(program, {"0", *map(str, numbers.values())})
        for tag in set(program.keys()) - _DRAWING_TABLES - ({"cmap"} if is_simple else set()):
            del program[tag]
        program.save(output)
    except Exception:  # fontTools has no common class for what a damaged font raises
        return False
    font.FontDescriptor.FontFile2 = pdf.make_stream(output.getvalue(), Length1=output.tell())
    if isinstance(font.get("/CIDToGIDMap"), pikepdf.Stream):
        font.CIDToGIDMap = pdf.make_stream(b"".join(numbers.get(code, 0).to_bytes(2) for code in range(max(codes) + 1)))
    return True


def _glyph_numbers(font: Object, codes: Collection[int]) -> dict[int, int]:
    if not isinstance(font.get("/CIDToGIDMap"), pikepdf.Stream):
        return {code: code for code in codes}
    table = font.CIDToGIDMap.read_bytes()
    return {code: int.from_bytes(table[2 * code : 2 * code + 2]) for code in codes}


def _trim_cmap(program: TTFont, codes: Collection[int], is_ascii: bool) -> dict[int, int]:
    known = _SYMBOL_CMAPS | _UNICODE_CMAPS if is_ascii else _SYMBOL_CMAPS
    wanted = {offset + code for code in codes for offset in _SYMBOL_OFFSETS}
    tables = program["cmap"].tables
    if not tables or any((table.platformID, table.platEncID) not in known for table in tables):
        raise LookupError("readers choose differently among these tables")
    for table in tables:
        table.cmap = {code: name for code, name in table.cmap.items() if code in wanted}
    if is_ascii and not set(codes) <= {code for table in tables for code in table.cmap}:
        raise LookupError("readers would look for the glyph by its name")
    return dict(enumerate(int(name) for table in tables for name in table.cmap.values()))


def _blank_others(program: TTFont, kept: set[str]) -> None:
    glyphs = program["glyf"]
    waiting = [name for name in kept if name in glyphs]
    while waiting:
        parts = set(glyphs.glyphs[waiting.pop()].getComponentNames(glyphs)) - kept
        kept |= parts
        waiting += parts
    for name in set(program.getGlyphOrder()) - kept:
        glyphs[name] = Glyph()
        program["hmtx"][name] = (0, 0)
