"""Every default layout, sheet, kind of outgoing paper and public page is declared by a subject in this folder."""

from importlib import import_module
from pathlib import Path

from django.conf import settings

from nerima_core.dispatches import kinds
from nerima_core.printing import sheets
from nerima_core.printing.layouts import read_seeds
from nerima_privacy.public.urls import urlpatterns


def declared():
    names = set()
    for path in Path(__file__).parent.glob("test_*_papers.py"):
        subject = import_module(f"{__package__}.{path.stem}")
        names.update(getattr(subject, "NO_FIELDS", ()))
        for variant in subject.VARIANTS:
            names.update(variant.covers.split())
    return names


def templates_without_sheet():
    folder = settings.BASE_DIR / "templates"
    papers = [path for path in folder.rglob("*.html") if '<article class="sheet' in path.read_text()]
    return {str(path.relative_to(folder)) for path in papers} - {sheet.template for sheet in sheets.all_sheets()}


def existing():
    layouts = {seed["code"] for seed in read_seeds()}
    sheets_with_layout = {sheets.for_layout(code).code for code in layouts}
    return {
        *(f"layout:{code}" for code in layouts),
        *(f"sheet:{sheet.code}" for sheet in sheets.all_sheets() if sheet.code not in sheets_with_layout),
        *(f"template:{name}" for name in templates_without_sheet()),
        *(f"kind:{kind.code}" for kind in kinds.every()),
        *(f"page:{pattern.name}" for pattern in urlpatterns),
    }


def test_every_paper_and_public_page_is_declared():
    missing = " ".join(sorted(existing() - declared()))
    assert not missing, f"Add a Variant that `covers` each of these to a tests/papers/test_*_papers.py: {missing}"


def test_nothing_is_declared_that_does_not_exist():
    assert declared() - existing() == set()
