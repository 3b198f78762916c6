"""The verdicts of the board's opinion (答申) and the ruling (裁決) on each withheld part, and what stays withheld."""

import json
from collections.abc import Mapping
from copy import copy

from django.core.exceptions import ValidationError

from disclosures.appeals.current_decision import (
    DecryptedPart,
    documents_of,
    kind_before,
    last_revision,
    narrowed,
    parts_before,
)
from disclosures.models import Appeal, Outcome, OutcomeKind, Ruling

# Maps a part's `key_of` to the portion that is disclosed, or to "" for all of it. A part that stays withheld has no
# entry.
Opened = Mapping[str, str]
REPORTED, RULED = "report_parts", "ruling_parts"


def key_of(part: DecryptedPart) -> str:
    """Return a key for the withheld part that stays the same if a revised decision (変更決定) leaves the part
    unchanged.
    """
    return f"{part.document and (part.document.current_id or part.document.pk)}:{part.part}"


def name_of(part: DecryptedPart) -> str:
    """Return the withheld part's display name with its document's title, such as 相談票の「所見の欄」."""
    return f"{part.document.opened('title')}の「{part.part}」" if part.document else f"「{part.part}」"


def parts_at_issue(appeal: Appeal) -> list[DecryptedPart]:
    """Return every withheld part of the appealed decision, contested or not; [] for a third party's appeal.

    For a full refusal (不開示) these are whole documents, whichever parts its reasons mention.
    """
    if appeal.outcome is None or appeal.is_by_third_party:
        return []
    outcome: Outcome = appeal.outcome
    appeal, outcome.case = copy(appeal), appeal.case
    appeal.outcome = outcome = last_revision(outcome)
    parts, kind = parts_before(appeal), kind_before(appeal)
    if kind != OutcomeKind.REFUSED:
        return parts if kind == OutcomeKind.PARTIAL else []
    unnamed = [one for one in documents_of(appeal) if all(part.document != one for part in parts)]
    parts += [DecryptedPart(one, "", None, outcome.opened("reason")) for one in unnamed]
    return [one._replace(part="全部") for one in parts if one.document]


def disclosed_parts(appeal: Appeal, column: str) -> Opened | None:
    """Return the parts disclosed by the board's opinion (`REPORTED`) or by the ruling (`RULED`), as `column` selects.

    Returns None if the verdicts were not entered part by part.
    """
    if not getattr(appeal, column):
        return None
    stored = json.loads(appeal.opened(column))
    return {key: stored[key] for key in map(key_of, parts_at_issue(appeal)) if key in stored}


def as_text(opened: Opened | None) -> str:
    """Serialize an appeal's mapping of the withheld parts to disclose as JSON. None becomes "".

    The result is stored in `report_parts` or `ruling_parts`.
    """
    return "" if opened is None else json.dumps(opened, ensure_ascii=False, sort_keys=True)


def disclosed_part_names(appeal: Appeal, column: str) -> list[str]:
    """Return a line naming each withheld part of a document that an appeal found should be disclosed.

    `column` selects whose finding: the review board's opinion (`REPORTED`) or the ruling (`RULED`).
    """
    opened = disclosed_parts(appeal, column) or {}
    parts = {key_of(one): one for one in parts_at_issue(appeal)} if opened else {}
    return [name_of(one) + (opened[key] and f"のうち、{opened[key]}") for key, one in parts.items() if key in opened]


def parts_still_withheld(appeal: Appeal, opened: Opened) -> list[DecryptedPart]:
    """Return the parts of documents that stay withheld after an appeal, on their previous grounds.

    `opened` maps the key of each part to be disclosed to the portion that is disclosed, or to "" for all of it.
    """
    return [
        one._replace(part=narrowed(one.part, words)) if (words := opened.get(key_of(one))) else one
        for one in parts_at_issue(appeal)
        if opened.get(key_of(one)) != ""
    ]


def check_conclusion(appeal: Appeal, opened: Opened | None, chosen: str, field: str) -> None:
    """Raise ValidationError for `field` if the `chosen` conclusion contradicts the parts to disclose, `opened`.

    The parts never determine the conclusion. Upholding (認容) fits any `opened`: an appeal may contest only some
    withheld parts, and a decision may be revoked on procedural grounds.
    """
    if opened is None:
        return
    if not opened.keys() <= set(map(key_of, parts_at_issue(appeal))):
        raise ValidationError("開示しない部分が変更されています。ページを開き直して、入力してください。")
    if chosen == Ruling.PARTLY_UPHELD:
        fits = bool(opened and parts_still_withheld(appeal, opened))
    else:
        fits = not opened or chosen not in (Ruling.REJECTED, Ruling.INADMISSIBLE)
    if not fits:
        message = (
            f"「{Ruling(chosen).label}」は、部分ごとの判断と合いません。結論か、部分ごとの判断を修正してください。"
        )
        raise ValidationError({field: message})
