"""Lets whoever edits an incident's text say that only its wording changed, so that the explanation needs no review."""

import re
import unicodedata
from collections.abc import Mapping

from django.core.exceptions import ValidationError

from incidents.models import Incident
from incidents.public_explanation.facts import CAUSE, PRESUMED, facts_of
from incidents.public_explanation.versions import UNDER_INVESTIGATION
from incidents.rereading.account_marks import facts_known_to
from nerima_core.history.write_context import Actor

FIELD = "is_rewording"
# Maps each field of an incident that can be reworded to the label of its fact.
TEXT_FIELDS = {
    "summary": "内容",
    "cause": CAUSE,
    "recovery_note": "回収・削除の経過",
    "secondary_damage_note": "二次被害の内容",
}
_NUMBER = re.compile(r"\d+")


def accept_rewording(incident: Incident, label: str, before: str, after: str, *, actor: Actor, action: str) -> None:
    """Replace the lines `before` with `after` in the fact `label` that the explanation's versions have stored.

    Call it with the incident locked and before the edit is saved. A text that is filled or emptied is news, and is left
    to the review. Raises ValidationError if the new text cannot mean the same.
    """
    if before == after or not (before.strip() and after.strip()):
        return
    _require_same_meaning(label, before, after)
    now = facts_of(incident)
    lines = re.compile(rf"^{re.escape(before)}(?=(?:{PRESUMED})?$)", re.MULTILINE)
    for version in incident.accounts.all():
        known = facts_known_to(version, now).get(label, "")
        if match := lines.search(known):
            reworded = known[: match.start()] + after + known[match.end() :]
            version.store_as(actor, action=action, facts=version.facts | {label: reworded})


def accept_reworded_fields(incident: Incident, values: Mapping[str, object], *, actor: Actor, action: str) -> None:
    """Call `accept_rewording` for each of the incident's own texts that `values` is about to replace."""
    for name, label in TEXT_FIELDS.items():
        if name in values:
            accept_rewording(incident, label, getattr(incident, name), str(values[name]), actor=actor, action=action)


def _require_same_meaning(label: str, before: str, after: str) -> None:
    if _numbers_in(after) - _numbers_in(before):
        change = "変更前にない数字があります"
    elif (UNDER_INVESTIGATION in before) != (UNDER_INVESTIGATION in after):
        change = f"「{UNDER_INVESTIGATION}」の記載の変更があります"
    else:
        return
    raise ValidationError({FIELD: f"{label}に、{change}。表現のみの変更にはできないため、チェックを外してください。"})


def _numbers_in(text: str) -> set[str]:
    return set(_NUMBER.findall(unicodedata.normalize("NFKC", text).replace(",", "")))
