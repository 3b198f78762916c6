"""資料の下見: the paper as it would print, from what stands in the form, right or wrong."""

from collections.abc import Mapping
from typing import Any

from nerima_core.common.text import parse_pk
from nerima_core.common.validators import MAX_TEXT
from nerima_core.printing import sheets
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.prose.paste_cleanup import clean
from registry.records.models import Paper
from registry.records.papers.figures import figures_on_screen
from registry.records.papers.forms.papers import PaperForm
from registry.records.papers.layouts import unfinished
from registry.records.papers.sheets import PAPER, paper_values


def preview(form: PaperForm, paper: Paper, layout: SheetLayout) -> dict[str, Any]:
    """What the editor and the answer to an autosave both show.

    The paper with everything that stands in `form`, when bound; with a text that no paper can hold, as saved.
    """
    too_long = form.is_bound and any(len(text) > MAX_TEXT for _, text in typed_texts(form))
    values = paper_values(paper)
    if form.is_bound and not too_long:
        typed = _typed(form, values)
        values = {**values, **typed, "figures": figures_on_screen(paper, typed["sections"])}
    missing = unfinished(layout.wording, {key: clean(text) for key, text in values["sections"].items()})
    return {
        "fragment": sheets.render_fragment(sheets.get(PAPER), values, layout),
        "missing": missing,
        "missing_boxes": " ".join(missing),
        "missing_links": [(form[f"text_{key}"].id_for_label, form[f"text_{key}"].label) for key in missing],
        "missing_words": "未入力",
        "too_long": too_long,
    }


def typed_texts(form: PaperForm) -> list[tuple[str, str]]:
    """Label and text of every text field, in the order of the form."""
    names = [name for name in form.fields if name.startswith(("title", "text_", "old_", "baseline_name"))]
    found = [(str(form[name].label), str(form[name].value() or "")) for name in names]
    return [(label, text) for label, text in found if text]


def _typed(form: PaperForm, saved: Mapping[str, Any]) -> dict[str, Any]:
    marks = bool(form["marks_changes"].value())
    old = _starting(form, "old_")
    if marks and not old:
        old = saved["baseline"] or {}
    return {
        "title": form["title"].value() if "title" in form.fields else "",
        "baseline_name": form["baseline_name"].value() if "baseline_name" in form.fields else "",
        "choices": {key: parse_pk(str(value)) or 0 for key, value in _starting(form, "choice_").items()},
        "sections": _starting(form, "text_"),
        # Without a field for what stood before, there is nothing to compare with yet.
        "baseline": old if marks and old else None,
    }


def _starting(form: PaperForm, prefix: str) -> dict[str, Any]:
    names = [name for name in form.fields if name.startswith(prefix)]
    return {name.removeprefix(prefix): form[name].value() or "" for name in names}
