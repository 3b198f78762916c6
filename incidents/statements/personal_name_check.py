"""Checks an incident document for personal names when it is issued.

A confirmed public explanation has already been checked, so the words cleared there are not flagged again.
"""

from collections.abc import Sequence

from incidents.external_documents.drafts import added_texts, versions_of
from incidents.models import Statement
from incidents.public_explanation.versions import PublicExplanation
from incidents.statements import form_items
from incidents.statements.checks import has_letterhead
from incidents.statements.staff_names import longer_words, require_no_staff_names
from nerima_core.files.likely_names import find_names
from nerima_core.history.errors import DomainError


class LooksLikeName(DomainError):
    def __init__(self, words: Sequence[str]) -> None:
        super().__init__(
            f"学校名・個人名と思われる語があります（{'、'.join(words)}）。"
            "文を改めるか、名前でない場合は、確認欄にチェックを入れてください。"
        )


def possible_names(paper: Statement) -> list[str]:
    """Return the document's words that may be names. The office must confirm that they are not."""
    places = _texts_to_check(paper)
    cleared = _cleared(paper)
    likely = [name for _place, text in places for name in find_names(text)] if paper.account_version_id else []
    likely += form_items.likely_names(paper, paper.sections.all()) if paper.law else []
    return [word for word in dict.fromkeys([*longer_words(places, cleared), *likely]) if word not in cleared]


def require_no_names(paper: Statement, *, names_checked: bool) -> None:
    """Check the document for names. Raises NamesStaff if it names a staff member.

    Raises LooksLikeName if it has words that may be names and `names_checked` is false.
    """
    doubtful = possible_names(paper)
    require_no_staff_names(_texts_to_check(paper), [*_cleared(paper), *doubtful])
    if doubtful and not names_checked:
        raise LooksLikeName(doubtful)


def _cleared(paper: Statement) -> list[str]:
    return [word for version in versions_of(paper) for word in PublicExplanation.of(version).no_names]


def _texts_to_check(paper: Statement) -> list[tuple[str, str]]:
    """Return the document's texts to check for names, as (location label, text) pairs.

    A statutory report's signer and contact section are skipped: the signing head is named, and the Commission requires
    a contact's name.
    """
    if not paper.law:
        return added_texts(paper)
    is_signed = has_letterhead(paper) and paper.issuer == form_items.signer(paper)
    places = [("件名", paper.title), ("発出者", "" if is_signed else paper.issuer)]
    told = [row for row in paper.sections.all() if row.key != "contact" and not row.is_removed]
    return places + [(f"「{row}」", f"{row.heading}\n{row.text}") for row in told]
