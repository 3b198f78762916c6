"""Warn about names that the search and the comparison may miss on a scan, because the OCR cannot read a character."""

from collections.abc import Iterable, Iterator

from disclosures.models import DisclosureRequest, Reading
from disclosures.redaction.copy_status import RedactionState
from disclosures.redaction.marks import hidden_words
from disclosures.redaction.page_references import page_list
from nerima_core.files.redaction_engine.ocr_charset import unreadable_letters
from nerima_core.organization import rules
from nerima_core.organization.models import User

_LONGEST_NAME = 20  # characters; longer withheld passages are not quoted
_MOST_NAMES = 10


def warning_for_checker(draft: RedactionState, user: User) -> str:
    """Return the warning about characters that the OCR cannot read in any word that the request withholds, or "".

    A user who may not see the parties' names is shown only the characters.
    """
    return warning_about(draft, _withheld_names(draft.case), quotes=rules.may(user, "view_letter"))


def warning_about(draft: RedactionState, words: Iterable[str], *, quotes: bool = True) -> str:
    """Return a warning that the OCR cannot read some characters of `words` on the document's scanned pages.

    Return "" if there is no scan or no such character. With `quotes`, the affected words are listed.
    """
    scans = [leaf.number or 0 for leaf in draft.included.values() if leaf.reading != Reading.TEXT]
    if not scans:
        return ""
    affected = sorted({"".join(word.split()) for word in words if unreadable_letters(word)})
    if not affected:
        return ""
    letters = "".join(f"「{letter}」" for letter in unreadable_letters("".join(affected)))
    names = [word for word in affected if len(word) <= _LONGEST_NAME][:_MOST_NAMES]
    examples = f"（{'、'.join(names)}）" if names and quotes else ""
    return (
        f"{letters}は、文字認識で読み取れない文字です。この文字を含む氏名など{examples}は、検索や照合から漏れることがあります。"
        f"スキャンした{page_list(scans)}ページを、目視で確認してください。"
    )


def _withheld_names(case: DisclosureRequest) -> Iterator[str]:
    """Yield a disclosure request's blacked-out words and the names of its third parties and appeal parties.

    The parties' names are included because a redaction on a scan stores only the name as the OCR misread it.
    """
    yield from (word for word, _ in hidden_words(case))
    yield from (party.opened("name") for party in case.third_parties.standing())
    yield from (party.opened("name") for party in case.appeal_parties.standing())
