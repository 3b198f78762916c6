"""Validates a layout part by part, with error messages that say how to fix it."""

import re
from collections.abc import Collection, Mapping

from django.template.loader import render_to_string
from django.utils.safestring import SafeString

from nerima_core.history.errors import DomainError
from nerima_core.printing import layout_parts
from nerima_core.printing.catalog import Layout, Sheet, for_layout, problem_with
from nerima_core.printing.errors import UnknownSheet
from nerima_core.printing.layout_parts import PLACE, Path
from nerima_core.printing.part_names import label_of

# The exceptions that rendering raises when a layout has a wrong key, placeholder or type.
WORDING_ERRORS = (LookupError, TypeError, AttributeError, ValueError)
WHOLE: Path = ("wording",)
_BRACED = re.compile(r"[{｛]+[^{}｛｝\n]*[}｝]+")
_BRACE = re.compile(r"[{}｛｝]")
_BAD_STRUCTURE = "文言の組立てが、この様式に合いません。"
_PROBE = "〘見本〙"


def sample_fragment(layout: Layout) -> SafeString:
    """Render the layout's sheet as HTML with sample values.

    An invalid layout raises one of `WORDING_ERRORS` or DomainError.
    """
    sheet = for_layout(layout["code"])
    return render_to_string(sheet.template, sheet.context(sheet.sample(layout) if sheet.sample else {}, layout, None))


def try_sample(layout: Layout) -> SafeString | None:
    """Render the layout's sheet as HTML with sample values, or return None if the layout is invalid."""
    try:
        return sample_fragment(layout)
    except (*WORDING_ERRORS, DomainError):
        return None


def is_printed(layout: Layout, path: Path, value: object = _PROBE) -> bool:
    """Return whether the text at `path` in a print layout affects the output, by test-rendering `value` there."""
    return try_sample(layout_parts.with_texts(layout, {path: value})) != try_sample(layout)


def default_placeholders(code: str, path: Path | None = None) -> list[str]:
    """Return the placeholder names that the default layouts use at `path`, or anywhere if `path` is None."""
    defaults = layout_parts.default_leaves(code)
    texts = defaults.get(path, []) if path else [text for values in defaults.values() for text in values]
    return list(dict.fromkeys(name for text in texts if isinstance(text, str) for name in PLACE.findall(text)))


def placeholder_names(layout: Layout) -> list[str]:
    """Return the placeholder names that the layout's sheet declares, or else those that its defaults use."""
    sheet = for_layout(layout["code"])
    return list(sheet.placeholders(layout)) if sheet.placeholders else default_placeholders(layout["code"])


def layout_errors(layout: Layout) -> dict[Path, str]:
    """Validate a layout and return its error messages by path; {} if it can be printed.

    An error that belongs to no single part is under `WHOLE`.
    """
    if found := part_errors(layout):
        return found
    problem = problem_with(layout) or _problem_with_sample(layout)
    return {WHOLE: problem} if problem else {}


def part_errors(layout: Layout) -> dict[Path, str]:
    """Return the errors in a layout's individual texts, by path.

    This is fast if the texts with placeholders are unchanged from the defaults, because nothing is rendered.
    """
    try:
        return _of_parts(for_layout(layout["code"]), layout)
    except UnknownSheet as error:
        return {WHOLE: str(error)}
    except WORDING_ERRORS:  # the sheet cannot even list its placeholders
        return {WHOLE: _BAD_STRUCTURE}


def removed_essentials(stored: Layout, edited: Layout) -> dict[Path, str]:
    """Return error messages, by path, for the parts from which an edit removes legally required text.

    Text is required if any part of a default version has it. Moving it to another part is not an error.
    """
    defaults = layout_parts.default_leaves(stored["code"])
    kept = "\n".join(layout_parts.texts_of(edited).values())
    usual = "\n".join(str(value) for values in defaults.values() for value in values)
    gone = [words for words in for_layout(stored["code"]).essentials if words in usual and words not in kept]
    found = {}
    for path, text in layout_parts.texts_of(stored).items():
        if lost := [words for words in gone if words in text]:
            found[path] = f"「{'」「'.join(lost)}」は、通知に必要な事項のため削除できません。文の中に残してください。"
    return found


def without_braces(layout: Layout, paths: Collection[Path]) -> Layout:
    """Return a copy of `layout` with the braces removed at `paths`, which turns those placeholders into plain text."""
    texts = layout_parts.texts_of(layout)
    return layout_parts.with_texts(layout, {path: _BRACE.sub("", texts[path]) for path in paths if path in texts})


def in_words(layout: Layout, faults: Mapping[Path, str]) -> list[str]:
    """Return the error messages as a list, each prefixed with the label of its layout part, if it has one."""
    return [
        fault if path == WHOLE else f"{label_of(for_layout(layout['code']), layout, path)}：{fault}"
        for path, fault in faults.items()
    ]


def _of_parts(sheet: Sheet, layout: Layout) -> dict[Path, str]:
    defaults = layout_parts.default_leaves(layout["code"])
    found = {
        path: "文字を入力してください。"
        for path, value in layout_parts.leaves(layout)
        if not isinstance(value, str) and isinstance(defaults.get(path, [None])[0], str)
    }
    braced = {path: text for path, text in layout_parts.texts_of(layout).items() if _BRACE.search(text)}
    unusual = {path: text for path, text in braced.items() if text not in defaults.get(path, ())}
    if unusual:
        # Test each placeholder in a layout where no other part can cause a failure.
        plain = without_braces(layout, unusual)
        known = {*placeholder_names(plain), *_sample_names(sheet, plain)}
        found |= {
            path: fault
            for path, text in unusual.items()
            if (fault := _placeholder_error(sheet, plain, path, text, known))
        }
    return found


def _sample_names(sheet: Sheet, layout: Layout) -> Collection[str]:
    """Return the names in the sheet's sample values, or () if it declares its placeholders or has no sample.

    A sheet may support more placeholders than the current defaults use, such as those of an earlier release.
    """
    return () if sheet.placeholders or not sheet.sample else sheet.sample(layout).keys()


def _placeholder_error(sheet: Sheet, plain: Layout, path: Path, text: str, known: Collection[str]) -> str:
    if sheet.part_fault and (fault := sheet.part_fault(plain, path, text)):
        return fault
    usual = default_placeholders(plain["code"], path)
    for braced in dict.fromkeys(_BRACED.findall(text)):
        name = braced.strip("{}｛｝ 　")
        if name not in usual and name not in known:
            return f"「{braced}」という差込み項目はありません。{_fix_hint(sheet, usual)}"
        if name not in usual and not _is_filled(sheet, plain, path, name):
            return f"「{braced}」は、この欄では使えません。{_fix_hint(sheet, usual, is_listed=True)}"
        if braced != f"{{{name}}}":
            return f"「{braced}」は、半角のかっこ一組で、空白を入れずに「{{{name}}}」と入力してください。"
    if lone := _BRACE.search(_BRACED.sub("", text)):
        return (
            f"かっこ「{lone[0]}」が対になっていません。差込み項目は「{{」と「}}」で囲み、"
            "文の中のかっこには（ ）や〔 〕を使ってください。"
        )
    return ""


def _is_filled(sheet: Sheet, plain: Layout, path: Path, name: str) -> bool:
    """Return whether the placeholder `name`, put at `path` in a print layout, gets a value in a sample rendering.

    If the form (`sheet`) declares no placeholders, the text at `path` must also be visible in the sample.
    """
    shown = try_sample(layout_parts.with_texts(plain, {path: f"{_PROBE}{{{name}}}"}))
    return shown is not None and f"{_PROBE}{{" not in shown and (sheet.placeholders is not None or _PROBE in shown)


def _fix_hint(sheet: Sheet, usual: Collection[str], *, is_listed: bool = False) -> str:
    if sheet.placeholders and not is_listed:
        return "「差込み項目の一覧」にある項目に修正するか、かっこを削除して文字をそのまま入力してください。"
    if not usual:
        return "この欄には、かっこを削除して文字をそのまま入力してください。"
    names = "、".join(f"{{{name}}}" for name in usual)
    return f"この欄で使える{names}に修正するか、かっこを削除して文字をそのまま入力してください。"


def _problem_with_sample(layout: Layout) -> str:
    try:
        sample_fragment(layout)
    except KeyError as error:
        return f"文言に「{error.args[0]}」がありません。"
    except WORDING_ERRORS:
        return _BAD_STRUCTURE
    except DomainError as refusal:
        return str(refusal)
    return ""
