"""The import and export columns for the answers of the interview, one for each question."""

from collections.abc import Sequence

from nerima_core.common.text import name_key
from nerima_core.exchange.cells import Choices, Name, plain
from nerima_core.exchange.columns import Column
from registry.records.interview import answer_columns, late_answers
from registry.records.interview.question_definitions import Question
from registry.records.interview.stored_answers import EXTRA_CHOICES, OTHER, OTHER_TEXT_PREFIX
from registry.records.sheets.kinds import RecordKind

_OTHER = EXTRA_CHOICES[OTHER]
_NO_ANSWER = {"", "未確認", "不明", answer_columns.NOT_ASKED_LABEL}


class SystemName(Name):
    def clean(self, value: object, row: object = None, **kwargs: object) -> str:
        name = super().clean(value, row, **kwargs)
        return "" if name in _NO_ANSWER else name


class AnswerCell(Choices):
    """A question's stored codes as the labels of its choices. Free text is written 「その他：…」."""

    def __init__(self, question: Question) -> None:
        synonyms = {"有": "yes", "あり": "yes", "無": "no", "なし": "no"} if "yes" in question.choices else {}
        super().__init__({code: choice.label for code, choice in question.choices.items()}, synonyms)
        self.question = question
        self.joint = "\n"

    @property
    def takes_parts(self) -> bool:  # type: ignore[override]
        return self.question.multiple

    def clean(self, value: object, row: object = None, **kwargs: object) -> list[str]:
        text = plain(value)
        parts = [part for line in text.split("\n") for part in self._parts(line.strip())]
        codes = dict.fromkeys(self._code(part, kwargs.get("draft")) for part in parts if part not in _NO_ANSWER)
        if len(codes) > 1 and not self.question.multiple:
            raise ValueError("1つのみ記入してください。")
        return self._in_order(codes)

    def _parts(self, line: str) -> list[str]:
        if not self.question.multiple or self._own_words(line):
            return [line]
        return [part.strip() for part in line.split("、")]

    def _own_words(self, text: str) -> str:
        is_other = self.question.has_other and text.startswith((f"{_OTHER}：", f"{_OTHER}:"))
        return text[len(_OTHER) + 1 :].strip() if is_other else ""

    def _code(self, text: str, draft: object) -> str:
        # 人数 is often a figure, and a list's own export shows その他 without its text.
        is_free = not self.knows(text) and (
            self.question.key == "persons" or (self.question.has_other and text == _OTHER)
        )
        if words := self._own_words(text) or (text if is_free else ""):
            if len(words) > self.question.longest_other:
                raise ValueError(f"「{_OTHER}」の内容は、{self.question.longest_other}文字以内にしてください。")
            return OTHER_TEXT_PREFIX + words
        return str(self.code_of(self.known_word(text, self.knows, draft)))

    def render(self, value: Sequence[str] | None, obj: object = None, **kwargs: object) -> str:
        codes = self._in_order(value or ())
        return self.joint.join(
            self.labels.get(code) or code.replace(OTHER_TEXT_PREFIX, f"{_OTHER}：", 1) for code in codes
        )

    def same(self, old: Sequence[str] | None, new: Sequence[str]) -> bool:
        stored = list(old or ())
        if (bare := OTHER_TEXT_PREFIX + _OTHER) in new:
            stored = [bare if code.startswith(OTHER_TEXT_PREFIX) else code for code in stored]
        return sorted(map(name_key, stored)) == sorted(map(name_key, new))


def answer_columns_of(kind: RecordKind) -> list[Column]:
    columns = []
    if answer_columns.SYSTEM_NAME in kind.editable:
        label = kind.label_of(answer_columns.SYSTEM_NAME)
        columns.append(Column(answer_columns.SYSTEM_NAME, label, SystemName(), also=("システム名",)))
    for question in answer_columns.lasting_questions(kind):
        offered = "".join(f"「{choice.label}」" for choice in question.choices.values())
        how = "から、1行に1つずつ記入します" if question.multiple else "のいずれか"
        other = f"ほかの内容は「{_OTHER}：内容」。" if question.has_other else ""
        note = f"{offered}{how}。{other}空欄は未確認"
        columns.append(Column(late_answers.name_of(question), question.heading, AnswerCell(question), note=note))
    return columns
