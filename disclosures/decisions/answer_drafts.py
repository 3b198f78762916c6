"""A department's saved draft (一時保存) of its answer to a referral, with its files. The office cannot see it."""

import json
from dataclasses import asdict, dataclass, field

from disclosures.models import Referral
from nerima_core.files.redaction_engine.geometry import Size


@dataclass(frozen=True)
class Upload:
    """An original that has just been uploaded and checked, for the document `number` in the answer form."""

    number: int
    name: str
    content: bytes
    sizes: list[Size]


@dataclass(frozen=True)
class KeptFile:
    """An upload kept with a draft answer until the answer is sent. `pk` identifies its StoredFile."""

    number: int
    name: str
    pk: int


@dataclass(frozen=True)
class AnswerDraft:
    """A department's unsent answer to a referral: its form values and uploaded files.

    `typed` maps field names to values. It is empty if only the files of an invalid form were kept.
    """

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
