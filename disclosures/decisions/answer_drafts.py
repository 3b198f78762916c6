"""一時保存した回答: what a department has typed and attached before it answers. The office reads none of it."""

import json
from dataclasses import asdict, dataclass, field

from disclosures.models import Referral
from nerima_core.files.redaction_engine.geometry import Size


@dataclass(frozen=True)
class Upload:
    """An original that has just been sent and examined, for the form's document `number`."""

    number: int
    name: str
    content: bytes
    sizes: list[Size]


@dataclass(frozen=True)
class KeptFile:
    """An upload that waits for the answer, in the stored file `pk`."""

    number: int
    name: str
    pk: int


@dataclass(frozen=True)
class AnswerDraft:
    """`typed` has the form's values by their names. It is empty where only a refused form's files were kept."""

    typed: dict[str, str] = field(default_factory=dict)
    files: list[KeptFile] = field(default_factory=list)

    def to_json(self) -> str:
        return json.dumps(asdict(self))


def answer_draft_of(referral: Referral) -> AnswerDraft:
    text = referral.opened("draft")
    if not text:
        return AnswerDraft()
    stored = json.loads(text)
    return AnswerDraft(stored["typed"], [KeptFile(**file) for file in stored["files"]])
