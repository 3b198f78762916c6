"""The choice of 条文・文例 for a withheld part, which the department's answer and the office's forms share."""

from dataclasses import dataclass

from django.core.exceptions import ValidationError

from disclosures.cases.forms.parts import phrases_of
from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.decisions.services.documents import Held, grounds_of
from disclosures.letters.refusal_reasons import phrase_for, worded
from disclosures.models import DisclosureRequest
from nerima_core.common.conditional_fields import MOST_FOLLOW_UPS
from nerima_core.common.regime import Body
from nerima_core.printing.prose.placeholders import TO_FILL


@dataclass(frozen=True)
class PhraseHint:
    """A phrase's `sentence`, and the `facts` that it asks to be followed by. Its choice reveals it by `number`."""

    key: str
    number: int
    title: str
    sentence: str
    facts: str


class GroundChoices:
    """The grounds and phrases of one request, by the values that a form posts for them."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case
        self.has_assembly = Body.ASSEMBLY in ResponsibleOrgans(case).bodies()
        self.grounds = {str(ground.pk): ground for ground in grounds_of(case)}
        self.phrases = {f"{phrase.ground_id}-{phrase.pk}": phrase for phrase in phrases_of(case)}

    @property
    def labels(self) -> dict[str, str]:
        """Return each ground, and behind it its phrases."""
        labels = {}
        for key, ground in self.grounds.items():
            labels[key] = str(ground)
            for code, phrase in self.phrases.items():
                if phrase.ground_id == ground.pk:
                    labels[code] = f"　文例：{phrase.title}"
        return labels

    def hints(self) -> list[PhraseHint]:
        """Return a hint for each phrase. Those beyond the stylesheet's numbers are revealed together."""
        hints = []
        for number, (key, phrase) in enumerate(self.phrases.items(), start=1):
            *lines, last = worded(phrase_for(self.case, phrase.text), "")
            if lines:
                sentence = "".join(lines)
                facts = last.replace(TO_FILL, "").strip()
            else:
                sentence = last.replace(TO_FILL, "［「理由」の入力］")
                facts = ""
            hints.append(PhraseHint(key, min(number, MOST_FOLLOW_UPS), phrase.title, sentence, facts))
        return hints

    def held(self, part: str, chosen: str, reason: str) -> Held:
        """A phrase brings its ground, and its words unless they were typed too. Raises ValidationError."""
        phrase = self.phrases.get(chosen)
        ground = phrase.ground if phrase else self.grounds.get(chosen)
        if phrase and phrase_for(self.case, phrase.text) not in reason:
            reason = "".join(worded(phrase_for(self.case, phrase.text), reason))
        if not reason:
            raise ValidationError("「理由」を入力するか、文例を選択してください。")
        return Held(part, reason, ground)
