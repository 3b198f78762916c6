"""Makes the deciding officer confirm that no document title reveals withheld information, since notices
print titles.
"""

from collections.abc import Collection, Iterable

from django.core.exceptions import ValidationError

from disclosures.models import Appeal, Document, OutcomeKind
from disclosures.redaction.marks import keyed_digest


def title_key(document: Document) -> str:
    """Return a keyed hash of the document's title, so that a confirmation lapses when the title changes."""
    return str(keyed_digest(document.case.key, "title", document.opened("title")))


def needs_check(kind: str, *, hides_titles: bool) -> bool:
    return kind == OutcomeKind.PARTIAL or (kind == OutcomeKind.REFUSED and not hides_titles)


def with_unprinted_titles(appeal: Appeal, documents: Iterable[Document]) -> list[Document]:
    """Return the `documents` whose titles were not printed in the decision that the appeal overturned."""
    first = appeal.outcome
    if first is None or first.hides_titles or first.kind == OutcomeKind.EXISTENCE_REFUSED:
        return list(documents)
    return [document for document in documents if document.found_after_id]


def require_checked(documents: Iterable[Document], checked: Collection[str]) -> None:
    if any(title_key(document) not in checked for document in documents):
        message = (
            "通知書に記載する件名に、開示しない情報がないことを確認して、文書ごとにチェックを入れてください。"
            "あるときは、対象文書の件名を修正します。"
        )
        raise ValidationError({"checked_titles": message})
