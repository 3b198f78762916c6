"""The texts of a decision in a letter, apart from its tables: the entered reason, and the part not held (不存在)."""

import re

from disclosures.appeals import part_rulings
from disclosures.decisions.outcomes import SHOWING
from disclosures.models import Letter, LetterKind, Outcome, OutcomeKind, Ruling
from nerima_core.printing.prose.placeholders import alphanumerics

# Splits a reason's line about a withheld part into 「part」, article and reason.
_PART_LINE = re.compile(r"((?:「.*?」　)?)((?:[^\s。]*第\d+条[^\s。]*　)?)(.*)")
_SENTENCE = re.compile(r"[^。]+。?")


def decision_facts(letter: Letter, outcome: Outcome) -> dict[str, str]:
    """Return the letter's placeholder values for a decision's reason (`remarks`) and for data that is not held.

    The latter are `absent_part` and `absent_reason`. Values that do not apply are left out; a letter to a third party
    gets none.
    """
    if letter.is_to_third_party or _withholds_nothing_itself(letter, outcome):
        return {}
    facts = {}
    if letter.appeal and letter.follows_ruling:
        facts["remarks"] = letter.appeal.opened("new_reason")
    elif outcome.kind in SHOWING and not outcome.basis:
        facts["remarks"] = outcome.opened("reason")
    if outcome.absent_part and not _is_revoked_whole(letter):
        facts |= {name: outcome.opened(name) for name in ("absent_part", "absent_reason")}
    return facts


def absent_line(letter: Letter) -> str:
    """Return a reason line about the requested data that is not held (不存在), for an appeal's letters; "" if none."""
    if letter.outcome is None or not letter.outcome.absent_part:
        return ""
    return f"「{letter.outcome.opened('absent_part')}」　不存在　{letter.outcome.opened('absent_reason')}"


def hides_titles(letter: Letter) -> bool:
    """Return whether the letter must omit the titles of the requested documents.

    The review board (審査会) always gets them, and so does an appellant who has won disclosure.
    """
    if letter.outcome is None or letter.kind == LetterKind.CONSULTATION:
        return False
    if letter.appeal and letter.follows_ruling:
        # A ruling against a refusal to confirm existence (存否応答拒否) only requires saying whether the data exists.
        # Nobody has checked that the titles can be disclosed.
        return letter.outcome.kind == OutcomeKind.EXISTENCE_REFUSED and letter.appeal.new_kind == OutcomeKind.REFUSED
    return letter.outcome.hides_titles


def without_repeats(reason: str, own: str) -> str:
    """Return `reason` with sentences that repeat `own` removed from its lines about withheld parts.

    `own` is the decision's overall reason. Nothing is removed unless `reason` begins with it.
    """
    if not own or not reason.startswith(f"{own}\n"):
        return reason
    lines = [own]
    for line in reason.removeprefix(f"{own}\n").split("\n"):
        part, article, text = _PART_LINE.findall(line)[0]
        rest = "".join(
            sentence for sentence in _SENTENCE.findall(text) if alphanumerics(sentence) not in alphanumerics(own)
        )
        if part or rest or alphanumerics(article) not in alphanumerics(own):
            lines.append(f"{part}{article}{rest or '上記の理由による。'}")
    return "\n".join(lines)


def _withholds_nothing_itself(letter: Letter, outcome: Outcome) -> bool:
    """Return whether the letter is a full-disclosure notice within a partial disclosure (部分開示) shared by several
    organs.

    Only the organ (実施機関) that withholds something gives the reasons.
    """
    is_first_notice = letter.kind == LetterKind.DECISION and letter.appeal is None
    return is_first_notice and outcome.kind == OutcomeKind.PARTIAL and letter.layout_code.endswith(OutcomeKind.FULL)


def _is_revoked_whole(letter: Letter) -> bool:
    """Return whether the letter follows a ruling that revokes the whole decision.

    A ruling that discloses only named parts, or that a third party won, does not revoke the finding that some data is
    not held.
    """
    appeal = letter.appeal
    if appeal is None or not letter.follows_ruling or appeal.is_by_third_party:
        return False
    return appeal.ruling == Ruling.UPHELD and not part_rulings.disclosed_parts(appeal, part_rulings.RULED)
