"""The choice of a legal ground or standard phrase (条文・文例) for a withheld part, shared by department and office
forms.
"""

from dataclasses import dataclass

from django.core.exceptions import ValidationError

from disclosures.cases.forms.parts import phrases_of
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.decisions.services.documents import Held, grounds_of
from disclosures.letters.refusal_reasons import phrase_for, reason_lines
from disclosures.models import DisclosureRequest
from nerima_core.common.conditional_fields import MOST_FOLLOW_UPS
from nerima_core.common.regime import Body
from nerima_core.printing.prose.placeholders import TO_FILL


@dataclass(frozen=True)
class PhraseHint:
    """The hint shown when a standard reason for withholding is chosen: its `sentence`, and the `facts` to add to it.

    `number` ties the hint to the choice that reveals it.
    """

    key: str
    number: int
    title: str
    sentence: str
    facts: str


class GroundChoices:
    """The legal grounds and standard reasons (文例) for withholding information on one request, keyed by form value."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case
        self.has_assembly = Body.ASSEMBLY in ResponsibleOrgans(case).bodies()
        self.grounds = {str(ground.pk): ground for ground in grounds_of(case)}
        self.phrases = {f"{phrase.ground_id}-{phrase.pk}": phrase for phrase in phrases_of(case)}

    @property
    def labels(self) -> dict[str, str]:
        """A dict from form value to label, listing each legal ground for withholding and then its standard reasons."""
        labels = {}
        for key, ground in self.grounds.items():
            labels[key] = str(ground)
            for code, phrase in self.phrases.items():
                if phrase.ground_id == ground.pk:
                    labels[code] = f"　文例：{phrase.title}"
        return labels

    def hints(self) -> list[PhraseHint]:
        """Return a hint for each standard phrase (文例) that gives a reason for withholding part of a document.

        CSS reveals a hint when its phrase is chosen. Hints beyond the number that the stylesheet supports are revealed
        together.
        """
        hints = []
        for number, (key, phrase) in enumerate(self.phrases.items(), start=1):
            *lines, last = reason_lines(phrase_for(self.case, phrase.text), "")
            if lines:
                sentence = "".join(lines)
                facts = last.replace(TO_FILL, "").strip()
            else:
                sentence = last.replace(TO_FILL, "［「理由」の入力］")
                facts = ""
            hints.append(PhraseHint(key, min(number, MOST_FOLLOW_UPS), phrase.title, sentence, facts))
        return hints

    def held(self, part: str, chosen: str, reason: str) -> Held:
        """Build a withheld part of a document from the form's values. Raises ValidationError if it has no reason.

        `chosen` is the key of a legal ground or of a standard reason (文例). The latter supplies its ground, and its
        text unless `reason` already contains it.
        """
        phrase = self.phrases.get(chosen)
        ground = phrase.ground if phrase else self.grounds.get(chosen)
        if phrase and phrase_for(self.case, phrase.text) not in reason:
            reason = "".join(reason_lines(phrase_for(self.case, phrase.text), reason))
        if not reason:
            raise ValidationError("「理由」を入力するか、文例を選択してください。")
        return Held(part, reason, ground)
