"""The form of the page on which the whole 会議要録 is edited."""

import hashlib
import uuid
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.http import QueryDict

from common.forms import WardForm
from common.validators import long_text, text_up_to
from councils.agenda import agenda
from councils.minutes.forms.minutes import SPEAKERS
from councils.minutes.services.minutes import HEADINGS
from councils.minutes.services.utterances import MemberNamed, SpeakerCheck
from councils.minutes.transcript import MAX_TRANSCRIPT, Transcript, read_transcript
from councils.models import Minutes, Utterance
from history.errors import DomainError
from web.forms import area, text_box

_PARTS = ("speaker", "text", "item", "remark")


@dataclass(frozen=True)
class Row:
    """One utterance with its fields; `items`: the options of its select."""

    number: int
    utterance: Utterance
    fields: dict[str, forms.BoundField]
    items: list[tuple[Any, str, bool]]


class MinutesEditorForm(WardForm):
    """Each row carries a digest of what it showed, so that only what this user changed is written or can conflict."""

    transcript = text_box(
        "発言の貼り付け",
        rows=4,
        required=False,
        validators=[text_up_to(MAX_TRANSCRIPT)],
        help_text="「（会長）開会します。」や「委員：…」のように、発言者から始まる文をまとめて貼り付けます。"
        "議題の件名だけの行があれば、議題ごとに振り分けます。",
    )
    after = forms.TypedChoiceField(label="挿入位置", required=False, coerce=int, empty_value=None)
    token = forms.UUIDField(widget=forms.HiddenInput, initial=uuid.uuid4)
    shown = forms.CharField(widget=forms.HiddenInput, max_length=64)

    def __init__(
        self, data: QueryDict | None = None, *, minutes: Minutes, utterances: Sequence[Utterance], first: int = 1
    ) -> None:
        super().__init__(None if data is None else data.copy())
        self.minutes, self.utterances, self.first = minutes, utterances, first
        self.lines = [line for part in agenda.read(minutes.meeting) for line in part.lines]
        self.items = {line.item.pk: line.item for line in self.lines}
        self.items |= {row.item.pk: row.item for row in utterances if row.item}  # also one taken off the agenda
        self.pasted = Transcript()
        self.fields |= forms.fields_for_model(Minutes, HEADINGS, widgets={"members": area(2), "ward_side": area(2)})
        self._show("shown", {name: getattr(minutes, name) for name in HEADINGS})
        places = [(row.pk, f"{at}の後：{row}{row.text[:20]}") for at, row in enumerate(utterances, first)]
        self.fields["after"].choices = [("", "議題ごと（件名の行がないときは末尾）"), *places]  # type: ignore[attr-defined]
        for number, row in enumerate(utterances, first):
            self._add_row(number, row)

    def _add_row(self, number: int, row: Utterance) -> None:
        choices = [("", "議題なし"), *((pk, item.title) for pk, item in self.items.items())]
        fields = {
            "speaker": forms.CharField(label=f"発言者{number}", max_length=60),
            "text": forms.CharField(label=f"発言{number}", validators=[long_text]),
            "item": forms.TypedChoiceField(label=f"議題{number}", choices=choices, required=False, coerce=int),
            "remark": forms.CharField(label=f"注記{number}", required=False, max_length=300),
            "remove": forms.BooleanField(label=f"削除{number}", required=False),
            "shown": forms.CharField(max_length=64, widget=forms.HiddenInput),
        }
        self.fields |= {f"{name}-{row.pk}": field for name, field in fields.items()}
        stored = (row.speaker, row.text, row.item_id or "", row.remark)
        self._show(f"shown-{row.pk}", {f"{name}-{row.pk}": value for name, value in zip(_PARTS, stored, strict=True)})

    def _show(self, key: str, stored: Mapping[str, Any]) -> None:
        """What was not touched, or was not on the page yet, follows what is stored now."""
        values = {**stored, key: _digest(stored.values())}
        self.initial.update(values)
        if self.is_bound and self.data.get(key) in (None, self._typed(stored)):
            for name, value in values.items():
                self.data[name] = value  # type: ignore[index]  # a copy

    def _typed(self, names: Iterable[str]) -> str:
        return _digest(self.data.get(name, "") for name in names)

    def _is_changed(self, key: str, names: Sequence[str]) -> bool:
        return self._typed(names) != self.initial[key]

    @property
    def heading_fields(self) -> list[forms.BoundField]:
        """標題, 日時, 場所 and who was there."""
        return [self[name] for name in HEADINGS]

    @property
    def has_heading_errors(self) -> bool:
        """Whether the folded headings must be open."""
        return any(field.errors for field in self.heading_fields)

    @property
    def speakers(self) -> list[str]:
        """What the speakers' fields suggest."""
        return list(dict.fromkeys([*SPEAKERS, *(row.speaker for row in self.utterances)]))

    def rows(self) -> list[Row]:
        """The utterances in their order."""
        found = []
        for number, row in enumerate(self.utterances, self.first):
            fields = {name: self[f"{name}-{row.pk}"] for name in (*_PARTS, "remove", "shown")}
            chosen = str(fields["item"].value())
            options = [(pk, title, str(pk) == chosen) for pk, title in fields["item"].field.choices]  # type: ignore[attr-defined]
            found.append(Row(number, row, fields, options))
        return found

    def clean(self) -> dict[str, Any]:
        """Conflicts, members' names and the transcript."""
        given = self.cleaned_data
        self._check_conflict("shown", HEADINGS, "title", "／".join(getattr(self.minutes, name) for name in HEADINGS))
        check = SpeakerCheck(self.minutes.meeting)
        for row in self.utterances:
            names = [f"{name}-{row.pk}" for name in _PARTS]
            if given.get(f"remove-{row.pk}"):
                for name in names:
                    self.errors.pop(name, None)
            elif self._is_changed(f"shown-{row.pk}", names):
                self._check_conflict(f"shown-{row.pk}", names, names[1], f"{row}{row.text}")
                if check.names_a_member(speaker := given.get(names[0], "")):
                    self.add_error(names[0], str(MemberNamed(speaker)))
        self._check_removed()
        if given.get("transcript"):
            self._read(given["transcript"], check)
        return given

    def _check_conflict(self, key: str, names: Sequence[str], at: str, stored: str) -> None:
        if self._is_changed(key, names) and self.data[key] != self.initial[key]:
            self.data[key] = self.initial[key]  # type: ignore[index]  # a copy
            words = f"他の職員が先に変更しました（現在の内容：{stored}）。上書きするには、再度保存してください。"
            self.add_error(at, words)

    def _check_removed(self) -> None:
        for key in [key for key in self.data if key.startswith("shown-") and key not in self.fields]:
            names = [key.replace("shown", name, 1) for name in _PARTS]
            if self._typed(names) != self.data[key]:
                typed = self.data.get(names[1], "")
                self.add_error(
                    None,
                    f"編集した発言は、他の職員が削除または移動しました（入力した内容：{typed}）。必要なら追加してください。",
                )

    def _read(self, text: str, check: SpeakerCheck) -> None:
        try:
            self.pasted = read_transcript(text, self.minutes.meeting, self.lines)
        except DomainError as refusal:
            self.add_error("transcript", str(refusal))
        for speaker in dict.fromkeys(speech.speaker for speech in self.pasted.speeches):
            if check.names_a_member(speaker):
                self.add_error("transcript", str(MemberNamed(speaker)))

    def arguments(self) -> dict[str, Any]:
        """The arguments of `save_minutes`."""
        given = self.cleaned_data
        removed = [row for row in self.utterances if given[f"remove-{row.pk}"]]
        edited = {}
        for row in self.utterances:
            if row not in removed and self._is_changed(f"shown-{row.pk}", [f"{name}-{row.pk}" for name in _PARTS]):
                values = {name: given[f"{name}-{row.pk}"] for name in _PARTS}
                edited[row] = values | {"item": self.items.get(values["item"])}
        return {
            "headings": {name: given[name] for name in HEADINGS} if self._is_changed("shown", HEADINGS) else None,
            "edited": edited,
            "removed": removed,
            "pasted": self.pasted.speeches,
            "after": next((row for row in self.utterances if row.pk == given["after"]), None),
            "token": given["token"],
        }


def _digest(values: Iterable[Any]) -> str:
    """Alike for a text as stored and as a browser sends it back."""
    texts = ["\n".join(str(value).strip().splitlines()) for value in values]
    return hashlib.sha256(repr(texts).encode()).hexdigest()[:16]
