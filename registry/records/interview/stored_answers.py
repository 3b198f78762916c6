"""How the answers to choices are stored: {key of the question: [codes]}. It imports no model."""

from collections.abc import Mapping, Sequence

from django.db import models

from nerima_core.web.interview import fixture

Stored = Mapping[str, Sequence[str]]

OTHER, UNCONFIRMED = "other", "unconfirmed"
OWN = f"{OTHER}:"  # leads the clerk's own words
LEFT_OPEN = "left_open"  # counts as 未確認, but nobody chose that, so no cell prints it
UNPRINTED = "unprinted"  # 未確認 of a choice with its own cell, where earlier releases printed UNCONFIRMED
UNKNOWN = frozenset({UNCONFIRMED, LEFT_OPEN, UNPRINTED})
CHOOSE = "選択してください。分からない場合は「未確認」を選択します。"
ADDED = {OTHER: "その他", UNCONFIRMED: "未確認"}  # to the choices of every question


def _coded(key: str, label: str) -> str:
    """Return the code of a label that release 0.4.0 stored; any other text is the clerk's own."""
    codes: dict[str, str] = fixture("interview-released")[key].get("choices", {}) | {"未確認": UNCONFIRMED}
    return codes.get(label, OWN + label)


def read(stored: Stored) -> dict[str, list[str]]:
    """Also of a row that release 0.4.0 wrote: it is tracked, so it keeps its labels until its next save."""
    keys = {one["label"]: key for key, one in fixture("interview-released").items()}
    return {
        keys.get(name, name): [_coded(keys[name], label) for label in answer] if name in keys else list(answer)
        for name, answer in stored.items()
    }


def words(key: str, answer: Sequence[str]) -> str:
    """An answer as a person reads it."""
    labels = ADDED | {code: one["label"] for code, one in fixture("interview")["questions"][key]["choices"].items()}
    labels |= dict.fromkeys(UNKNOWN, labels[UNCONFIRMED])
    return "、".join(labels.get(code) or code.removeprefix(OWN) for code in answer)


def lasting(stored: Stored) -> dict[str, list[str]]:
    """The answers that a 変更 takes over."""
    questions = fixture("interview")["questions"]
    return {key: answer for key, answer in read(stored).items() if not questions[key].get("per_filing")}


def merged(own: Stored, old: Stored, new: Stored) -> dict[str, list[str]]:
    """`own`, with the `new` answer to each lasting question that it still answers as `old` does."""
    answers, before, after = read(own), lasting(old), lasting(new)
    taken = {key: after.get(key, []) for key in before | after if answers.get(key) == before.get(key)}
    return {key: answer for key, answer in (answers | taken).items() if answer or key not in taken}


class AnswersField(models.JSONField):
    """The audit trail shows it in words. To migrations it is a plain JSONField."""

    def in_words(self, stored: Stored) -> str:
        questions = fixture("interview")["questions"]
        return "\n".join(f"{questions[key]['label']}：{words(key, answer)}" for key, answer in read(stored).items())

    def deconstruct(self) -> tuple[str, str, Sequence[object], dict[str, object]]:
        name, _, args, kwargs = super().deconstruct()
        return name, "django.db.models.JSONField", args, kwargs
