"""What a 答申 and a 裁決 say of each withheld part, and the parts that the next decision therefore withholds."""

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
from disclosures.appeals.rules import UPHOLDING
from disclosures.models import Appeal, Outcome, OutcomeKind, Ruling

# By `key_of` a part, what of it is disclosed; empty words for all of it. A part that stays withheld has no entry.
Opened = Mapping[str, str]
REPORTED, RULED = "report_parts", "ruling_parts"


def key_of(part: DecryptedPart) -> str:
    """The same through a 変更決定 that leaves the part as it is."""
    return f"{part.document and (part.document.current_id or part.document.pk)}:{part.part}"


def name_of(part: DecryptedPart) -> str:
    """「相談票の「所見の欄」」."""
    return f"{part.document.opened('title')}の「{part.part}」" if part.document else f"「{part.part}」"


def parts_at_issue(appeal: Appeal) -> list[DecryptedPart]:
    """What the requester's appeal can win. Of a 不開示 these are its documents, whichever parts its reasons name."""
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


def opened_in(appeal: Appeal, column: str) -> Opened | None:
    """By the 答申 (REPORTED) or the 裁決 (RULED); None where it was not entered part by part."""
    if not getattr(appeal, column):
        return None
    stored = json.loads(appeal.opened(column))
    return {key: stored[key] for key in map(key_of, parts_at_issue(appeal)) if key in stored}


def as_text(opened: Opened | None) -> str:
    """For such a column."""
    return "" if opened is None else json.dumps(opened, ensure_ascii=False, sort_keys=True)


def opened_names(appeal: Appeal, column: str) -> list[str]:
    """A line for each part that is disclosed."""
    opened = opened_in(appeal, column) or {}
    parts = {key_of(one): one for one in parts_at_issue(appeal)} if opened else {}
    return [name_of(one) + (opened[key] and f"のうち、{opened[key]}") for key, one in parts.items() if key in opened]


def parts_left(appeal: Appeal, opened: Opened) -> list[DecryptedPart]:
    """What stays withheld, on its former grounds."""
    return [
        one._replace(part=narrowed(one.part, words)) if (words := opened.get(key_of(one))) else one
        for one in parts_at_issue(appeal)
        if opened.get(key_of(one)) != ""
    ]


def conclusion_of(appeal: Appeal, opened: Opened | None, chosen: str, field: str) -> str:
    """`chosen`, or else what the parts amount to. Raises ValidationError for `field` where the two disagree.

    認容 fits any parts: an appeal may ask for some of them only, and a decision may be revoked for its procedure.
    """
    if opened is None:
        return chosen
    if not opened.keys() <= set(map(key_of, parts_at_issue(appeal))):
        raise ValidationError("開示しない部分が変更されています。ページを開き直して、入力してください。")
    is_left = bool(parts_left(appeal, opened))
    implied = Ruling.REJECTED if not opened else Ruling.PARTLY_UPHELD if is_left else Ruling.UPHELD
    if chosen and chosen not in (implied, Ruling.UPHELD) and (opened or chosen in UPHOLDING):
        message = f"部分ごとの判断では「{implied.label}」となります。結論か、部分ごとの判断を修正してください。"
        raise ValidationError({field: message})
    return chosen or implied
