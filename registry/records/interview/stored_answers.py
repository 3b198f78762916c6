"""The storage format of answers to multiple-choice questions: {question key: [choice codes]}. It imports no model."""

from collections.abc import Mapping, Sequence

from django.db import models

from nerima_core.web.interview import fixture

Stored = Mapping[str, Sequence[str]]

OTHER = "other"
UNCONFIRMED = "unconfirmed"
OTHER_TEXT_PREFIX = f"{OTHER}:"  # prefix of the free text entered for "other"
LEFT_OPEN = "left_open"  # skipped: counts as unconfirmed (未確認), but no cell prints it
UNPRINTED = "unprinted"  # 未確認 that its cell does not print; earlier releases stored and printed UNCONFIRMED
UNKNOWN = frozenset({UNCONFIRMED, LEFT_OPEN, UNPRINTED})
CHOOSE = "選択してください。分からない場合は「未確認」を選択します。"
EXTRA_CHOICES = {OTHER: "その他", UNCONFIRMED: "未確認"}  # added to a question's own choices


def _code_of_label(key: str, label: str) -> str:
    """Return the code for a choice label stored by release 0.4.0. An unknown label becomes free text for "other"."""
    codes: dict[str, str] = fixture("interview-released")[key].get("choices", {}) | {"未確認": UNCONFIRMED}
    return codes.get(label, OTHER_TEXT_PREFIX + label)


def read(stored: Stored) -> dict[str, list[str]]:
    """Return stored answers as {question key: [choice codes]}, converting the labels that release 0.4.0 stored.

    Such a row keeps its labels until its next save, because it is tracked in the audit trail.
    """
    keys = {one["label"]: key for key, one in fixture("interview-released").items()}
    return {
        keys.get(name, name): [_code_of_label(keys[name], label) for label in answer] if name in keys else list(answer)
        for name, answer in stored.items()
    }


def words(key: str, answer: Sequence[str]) -> str:
    """Return the answer to the question `key` as display text."""
    labels = EXTRA_CHOICES | {
        code: one["label"] for code, one in fixture("interview")["questions"][key]["choices"].items()
    }
    labels |= dict.fromkeys(UNKNOWN, labels[UNCONFIRMED])
    return "、".join(labels.get(code) or code.removeprefix(OTHER_TEXT_PREFIX) for code in answer)


def inheritable_answers(stored: Stored) -> dict[str, list[str]]:
    """Return the stored answers that a change (変更) inherits: all except those that apply to one filing only."""
    questions = fixture("interview")["questions"]
    return {key: answer for key, answer in read(stored).items() if not questions[key].get("per_filing")}


def merged(own: Stored, old: Stored, new: Stored) -> dict[str, list[str]]:
    """Return the answers `own`, updated from `old` to `new` wherever they still equal `old`.

    Answers that apply to one filing only are not taken from `old` or `new`.
    """
    answers = read(own)
    before = inheritable_answers(old)
    after = inheritable_answers(new)
    taken = {key: after.get(key, []) for key in before | after if answers.get(key) == before.get(key)}
    return {key: answer for key, answer in (answers | taken).items() if answer or key not in taken}


class AnswersField(models.JSONField):
    """A JSONField for interview answers, which the audit trail shows as readable text.

    Migrations see a plain JSONField.
    """

    def in_words(self, stored: Stored) -> str:
        questions = fixture("interview")["questions"]
        return "\n".join(f"{questions[key]['label']}：{words(key, answer)}" for key, answer in read(stored).items())

    def deconstruct(self) -> tuple[str, str, Sequence[object], dict[str, object]]:
        name, _, args, kwargs = super().deconstruct()
        return name, "django.db.models.JSONField", args, kwargs
