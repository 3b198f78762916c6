"""Detect texts that were entered in a request for its letters but are missing from a draft."""

from collections.abc import Iterator

from disclosures.letters import drafting, guidance
from disclosures.letters.drafting import Words
from disclosures.letters.facts import facts_of
from disclosures.letters.placeholders import PLACES
from disclosures.letters.redraft_merge import FACTS
from disclosures.models import Letter
from disclosures.requesters.services.people import person_of
from nerima_core.dispatches.kinds import LayoutUse
from nerima_core.dispatches.layout_omissions import lines_in, quoted
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.printing import layout_parts
from nerima_core.printing.catalog import Layout
from nerima_core.printing.prose.placeholders import alphanumerics

# Placeholders for the municipality's own details and for statutory wording, which nobody enters for a letter.
_STANDARD = {
    "kind", "act", "data", "article", "request_article", "extension_article", "mass_article", "apply_article",
    "hearing_article", "ward", "hall", "issuer", "signature", "ward_address", "ward_telephone", "office", "apply_by",
    "execute_on", "attachments", "extent", "at_office", *guidance.PLACES,
}  # fmt: skip
_ENTERED = [name for name in PLACES if name not in _STANDARD]


def layout_use(letter: Letter) -> LayoutUse | None:
    if letter.status != PaperStatus.DRAFT or letter.case.key.erased_at:
        return None

    def render(layout: Layout) -> str:
        return _text_of(drafting.draft(letter, person_of(letter.case), layout))

    layout = drafting.layout_of(letter).as_mapping()
    return LayoutUse(layout, drafting.layout_day(letter), lambda: _values(letter, _ENTERED), render)


def missing_text_warnings(letter: Letter, words: Words) -> Iterator[str]:
    """Yield a warning if the draft lacks entered text whose placeholder was added to the layout after drafting.

    A layout gains placeholders through an edit or an upgrade.
    """
    if FACTS not in words:
        return
    sections = drafting.layout_of(letter).wording["sections"]
    placed = {name for section in sections for name in layout_parts.PLACE.findall(section["text"])}
    added = [name for name in _ENTERED if name in placed and name not in words[FACTS]]
    if not added:
        return
    written = alphanumerics(_text_of(words))
    if missing := [line for line in lines_in(_values(letter, added)) if alphanumerics(line) not in written]:
        yield f"入力した{quoted(missing)}が、この下書きにありません。下書きを再作成すると、記載されます。"


def _values(letter: Letter, names: list[str]) -> list[str]:
    facts = facts_of(letter, person_of(letter.case))
    return [facts[name] for name in names]


def _text_of(words: Words) -> str:
    return "\n".join(
        [words["title"], words["to_name"], words["lead"], *(section["text"] for section in words["sections"])]
    )
