"""Cuts a PDF font down to some of its codes, each of which keeps its number."""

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
_SYMBOL_OFFSETS = (0, 0xF000, 0xF100, 0xF200)
_CMAP = """/CIDInit /ProcSet findresource begin 12 dict begin begincmap
/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def
/CMapName /Adobe-Identity-UCS def /CMapType 2 def
1 begincodespacerange <{first}> <{last}> endcodespacerange
{blocks}endcmap CMapName currentdict /CMap defineresource pop end end"""
_BLOCK = 100  # the most entries that the format allows


def subset(pdf: pikepdf.Pdf, spec: Object, letters: Mapping[int, str]) -> bool:
    """Keep the codes of `letters`, and say whether the glyphs of the others are gone too."""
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
        return True
    if _PROGRAMS.isdisjoint(font.get("/FontDescriptor", Dictionary()).keys()):
        return not isinstance(font.get("/Encoding"), Dictionary)  # which names each glyph
    if not (has_own_codes and _trim_program(pdf, font, letters)):
        return False
    _trim_widths(font, letters)
    return True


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
        for key in (_PROGRAMS | {"/W", "/W2", "/CIDToGIDMap"}) & part.keys():
            del part[key]
    _trim_widths(font, ())
    if isinstance(font.get("/Encoding"), Dictionary):
        font.Encoding = Dictionary(Differences=[])
    if "/CharProcs" in font:
        font.CharProcs = Dictionary()


def _trim_widths(font: Object, codes: Collection[int]) -> None:
    """The width of a Latin letter tells which one it is."""
    if "/Widths" in font:
        widths = enumerate(font.Widths.as_list(), int(font.get("/FirstChar", 0)))
        font.Widths = [width if code in codes else 0 for code, width in widths]
    if "/W" not in font:
        return
    kept: list[object] = []
    entries = iter(font.W.as_list())
    for first in entries:
        following = next(entries)
        if isinstance(following, pikepdf.Array):
            run = dict(enumerate(following.as_list(), int(first)))
        else:
            run = dict.fromkeys((code for code in codes if int(first) <= code <= int(following)), next(entries))
        for code in sorted(run.keys() & codes):
            kept += [code, [run[code]]]
    font.W = kept


def _trim_program(pdf: pikepdf.Pdf, font: Object, codes: Collection[int]) -> bool:
    """Only TrueType is understood, and only where a code leads straight to its glyph."""
    if "/FontFile2" not in font.FontDescriptor or "/Encoding" in font:
        return False
    output = BytesIO()
    try:
        program = TTFont(BytesIO(font.FontDescriptor.FontFile2.read_bytes()), recalcBBoxes=False, recalcTimestamp=False)
        program.setGlyphOrder([str(number) for number in range(program["maxp"].numGlyphs)])
        is_simple = font.Subtype == "/TrueType"
        numbers = _trim_cmap(program, codes) if is_simple else _glyph_numbers(font, codes)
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


def _trim_cmap(program: TTFont, codes: Collection[int]) -> dict[int, int]:
    wanted = {offset + code for code in codes for offset in _SYMBOL_OFFSETS}
    tables = program["cmap"].tables
    if not tables or any((table.platformID, table.platEncID) not in _SYMBOL_CMAPS for table in tables):
        raise LookupError("readers choose differently among these tables")
    for table in tables:
        table.cmap = {code: name for code, name in table.cmap.items() if code in wanted}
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
