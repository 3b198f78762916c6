"""Find draft letters whose subject was cancelled, withdrawn or superseded."""

from collections.abc import Iterator

from django.db.models import QuerySet

from disclosures.cases import prefetches
from disclosures.deadlines.renewals import announces_renewal, renewals_of
from disclosures.letters.drafting import RECIPIENT
from disclosures.letters.subjects import subjects_of
from disclosures.letters.validation import why_barred
from disclosures.models import DisclosureRequest, Letter, LetterKind, RequestStatus
from nerima_core.dispatches.papers import PaperStatus


def orphans_among(letters: QuerySet[Letter]) -> Iterator[Letter]:
    """Yield the drafts among `letters` that no longer apply, because their disclosure request or their basis is gone.

    The request was withdrawn or has lapsed, or what the letter would notify, such as a decision, was cancelled or
    superseded. Takes one query if there is no draft.
    """
    drafts: dict[DisclosureRequest, list[Letter]] = {}
    for letter in letters.filter(status=PaperStatus.DRAFT, case__key__erased_at=None).select_related("case__key"):
        drafts.setdefault(letter.case, []).append(letter)
    for case, own in drafts.items():
        subjects = subjects_of(case)
        for letter in own:
            has_ended = case.status in (RequestStatus.WITHDRAWN, RequestStatus.DECEASED)
            is_about_case = letter.kind == LetterKind.OWN and letter.layout_code != RECIPIENT
            has_subject = is_about_case or any(one.is_told_by(letter) for one in subjects)
            if letter.kind == LetterKind.EXTENSION:
                has_subject &= letter.extension_round == len(case.earlier_extensions)
            if announces_renewal(letter):
                has_subject &= _is_still_asked(case, letter)
            if has_ended or why_barred(case, letter.kind) or not has_subject:
                yield letter


def _is_still_asked(case: DisclosureRequest, letter: Letter) -> bool:
    awaited = {row.pk: renewals_of(row) for row in prefetches.active_rows(case, "corrections") if not row.corrected_on}
    return bool(case.status == RequestStatus.OPEN and awaited.get(letter.correction_id) == letter.extension_round)
