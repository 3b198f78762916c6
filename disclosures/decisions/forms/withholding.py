"""The choice of 条文・文例 for a withheld part, which the department's answer and the office's forms share."""

from django.core.exceptions import ValidationError

from common.regime import Body
from disclosures.cases.forms.parts import phrases_of
from disclosures.cases.holders import Holders
from disclosures.decisions.services.documents import Held, grounds_of
from disclosures.letters.reasons import phrase_for, worded
from disclosures.models import DisclosureRequest


class GroundChoices:
    """The grounds and phrases of one request, by the values that a form posts for them."""

    def __init__(self, case: DisclosureRequest) -> None:
        self.case = case
        self.has_assembly = Body.ASSEMBLY in Holders(case).bodies()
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

    def held(self, part: str, chosen: str, reason: str) -> Held:
        """A phrase brings its ground, and its words unless they were typed too. Raises ValidationError."""
        phrase = self.phrases.get(chosen)
        ground = phrase.ground if phrase else self.grounds.get(chosen)
        if phrase and phrase_for(self.case, phrase.text) not in reason:
            reason = "".join(worded(phrase_for(self.case, phrase.text), reason))
        if not reason:
            raise ValidationError("「理由」を入力するか、文例を選択してください。")
        return Held(part, reason, ground)
