"""What a letter tells of a decision beside its tables: the typed reason, and the part that is not held."""

import re

from disclosures.appeals import part_rulings
from disclosures.decisions.outcomes import SHOWING
from disclosures.models import Letter, LetterKind, Outcome, OutcomeKind, Ruling
from nerima_core.printing.prose.placeholders import alphanumerics

# A withheld part as a line of a reason: 「部分」　条文　理由.
_PART_LINE = re.compile(r"((?:「.*?」　)?)((?:[^\s。]*第\d+条[^\s。]*　)?)(.*)")
_SENTENCE = re.compile(r"[^。]+。?")


def decision_facts(letter: Letter, outcome: Outcome) -> dict[str, str]:
    """Return `remarks`, `absent_part` and `absent_reason`, as far as this letter's reader gets them."""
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
    """Return the part that is not held as a line of the reason, for the papers of an appeal."""
    if letter.outcome is None or not letter.outcome.absent_part:
        return ""
    return f"「{letter.outcome.opened('absent_part')}」　不存在　{letter.outcome.opened('absent_reason')}"


def hides_titles(letter: Letter) -> bool:
    """Return whether the reader must not learn the titles. The 審査会 gets them, and so does who has won."""
    if letter.outcome is None or letter.kind == LetterKind.CONSULTATION:
        return False
    if letter.appeal and letter.follows_ruling:
        # A ruling against a 存否応答拒否 says only that the existence must be told. Nobody has cleared the titles.
        return letter.outcome.kind == OutcomeKind.EXISTENCE_REFUSED and letter.appeal.new_kind == OutcomeKind.REFUSED
    return letter.outcome.hides_titles


def without_repeats(reason: str, own: str) -> str:
    """Drop from the parts' lines in `reason` the sentences of `own`, the decision's own reason, which begins it."""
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
    """The reasons of a shared 部分開示 are given by the 実施機関 that withholds something."""
    is_first_notice = letter.kind == LetterKind.DECISION and letter.appeal is None
    return is_first_notice and outcome.kind == OutcomeKind.PARTIAL and letter.layout_code.endswith(OutcomeKind.FULL)


def _is_revoked_whole(letter: Letter) -> bool:
    """A ruling that opens named parts, or is won by a third party, leaves standing that another part is not held."""
    appeal = letter.appeal
    if appeal is None or not letter.follows_ruling or appeal.is_by_third_party:
        return False
    return appeal.ruling == Ruling.UPHELD and not part_rulings.opened_in(appeal, part_rulings.RULED)
