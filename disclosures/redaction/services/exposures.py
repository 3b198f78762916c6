"""Record that a withheld word has already been sent out, and what the office did about it."""

from collections.abc import Collection, Iterable
from datetime import date

from django.core.exceptions import ValidationError
from django.db import models, transaction
from django.utils import timezone

from disclosures.cases.services.entries import enter, write
from disclosures.cases.services.rows import locked
from disclosures.models import CaseNote, DisclosureRequest, NoteKind
from disclosures.redaction.exposures import Exposure, Exposures, find_in_sent_letters
from nerima_core.files.redaction_engine.characters import folded
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor

SETTLE = "settle_exposures"


class Settlement(models.TextChoices):
    REPORTED = "reported", "事故として報告した"
    HARMLESS = "harmless", "漏えいに当たらないことを確認した"


def record_exposures(
    case: DisclosureRequest,
    actor: Actor,
    action: str,
    *,
    in_copies: Iterable[Exposure] = (),
    released: Collection[str] = (),
) -> None:
    """Record any new cases in which a withheld word was already sent out, in the request's letters or `in_copies`.

    The caller must have locked the request. An open case is dropped only if its word is among the `released` words,
    whose redaction box was just removed. Renaming the document or removing its original does not recall the letter.
    """
    stored = Exposures.of(case)
    kept = [entry for entry in stored.pending if not any(_is_part(entry.word, word) for word in released)]
    found = dict.fromkeys([*kept, *find_in_sent_letters(case), *in_copies])
    pending = [entry for entry in found if entry not in stored.settled]
    if set(pending) != set(stored.pending):
        day = (case.exposure_found_on or timezone.localdate()) if pending else None
        texts = {"exposures": stored._replace(pending=pending).to_json()}
        write(case, actor, action, {"exposure_found_on": day}, texts)


def _is_part(part: str, word: str) -> bool:
    return bool(part) and folded(part) in folded(word)


@transaction.atomic
def settle_exposures(
    case: DisclosureRequest, *, settlement: str, text: str, seen: int, on: date, actor: Actor
) -> DisclosureRequest:
    """Close the open cases of withheld words that were already sent out for a request, and note the action taken.

    The note is a case note (対応記録). `seen` is the number of such cases that the page showed. Raises DomainError or
    ValidationError.
    """
    case = locked(case, actor, SETTLE)
    stored = Exposures.of(case)
    if not stored.pending:
        raise DomainError("対応を登録する書類はありません。別の画面で登録されたか、墨塗りが解除されています。")
    if seen != len(stored.pending):
        raise DomainError("ページを表示した後に、対象の語句が変わりました。ページを開き直して、確認してください。")
    if not text.strip():
        raise ValidationError({"text": "事故の受付番号、または漏えいに当たらない理由を入力してください。"})
    note = f"送付・交付済みの書類にある不開示の情報について、{Settlement(settlement).label}。\n{text.strip()}"
    enter(CaseNote(case=case), actor, SETTLE, {"kind": NoteKind.OTHER, "happened_on": on}, {"text": note})
    settled = Exposures([], [*stored.settled, *stored.pending])
    write(case, actor, SETTLE, {"exposure_found_on": None}, {"exposures": settled.to_json()})
    return case
