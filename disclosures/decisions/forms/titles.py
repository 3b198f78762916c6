"""The checkboxes with which the deciding officer confirms that document titles reveal no withheld information."""

from collections.abc import Iterable

from django import forms
from django.utils.html import format_html

from disclosures.decisions.title_checks import title_key
from disclosures.models import Document
from disclosures.redaction.leak_check import found_names, names_in
from disclosures.redaction.title_names import likely_names_in_title

_MOST_NAMES = 10


class CheckedTitlesField(forms.MultipleChoiceField):
    """Checkboxes that confirm, per document, that its title reveals nothing withheld from the disclosure requester.

    The service, not this field, enforces which must be checked.
    """

    def __init__(self) -> None:
        super().__init__(
            label="件名に、開示しない情報がないことの確認",
            required=False,
            widget=forms.CheckboxSelectMultiple,
            help_text="件名は、通知書に記載されます。氏名などがあるときは、対象文書の件名を修正します。",
        )

    def offer(self, documents: Iterable[Document]) -> None:
        self.choices = [(title_key(document), _label(document)) for document in documents]

    def valid_value(self, value: str) -> bool:
        """Accept any value. A tick for a document title that was edited since is no error; it just confirms nothing."""
        return True


def _label(document: Document) -> str:
    title = document.opened("title")
    notes = []
    if quoted := names_in(document.case, title):
        notes.append(f"件名に「{'」「'.join(quoted)}」が含まれています。")
    if likely := likely_names_in_title(document.case, title, quoted):
        notes.append(f"件名に、氏名や学校名と思われる語（{'、'.join(likely)}）があります。")
    if names := found_names(document.case).get(document.pk):
        rest = len(names) - _MOST_NAMES
        notes.append(f"原本にある氏名：{'、'.join(names[:_MOST_NAMES])}" + (f"、ほか{rest}件" if rest > 0 else ""))
    if not notes:
        return title
    return format_html('<span>{}<span class="two">{}</span></span>', title, "".join(notes))
