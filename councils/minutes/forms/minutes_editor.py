"""The form for editing a meeting's entire minutes (会議要録) on one page."""

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.http import QueryDict

from councils.minutes.absentees import absentees
from councils.minutes.attendee_suggestions import titles_in
from councils.minutes.changes import live_headings
from councils.minutes.drafting import explanation_of
from councils.minutes.forms.attending_officials import SpeakerFieldsForm
from councils.minutes.forms.minutes import SPEAKERS
from councils.minutes.ordering import OPENING, Section, agenda_lines, ordered_utterances, printed_content, sections_of
from councils.minutes.services.minutes import HEADINGS
from councils.minutes.services.utterances import MemberNamed, SpeakerCheck
from councils.minutes.transcript import MAX_TRANSCRIPT, Transcript, read_transcript
from councils.models import Minutes, Office, Utterance
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text, text_up_to
from nerima_core.history.errors import DomainError
from nerima_core.web.forms import textarea_field, textarea_widget

PER_PAGE = 500  # Each utterance has six fields, which must fit in DATA_UPLOAD_MAX_NUMBER_FIELDS.
_PARTS = ("speaker", "text", "item", "remark")
_DIVIDE = (
    "非公開の議題があるため、各議題の最初の発言の前に件名だけの行を、閉会の発言の前に「閉会」だけの行を入れてください。"
    "各議題の「発言の追加」に分けて貼り付けることもできます。"
)


@dataclass(frozen=True)
class UtteranceRow:
    """One speaker's statement in a meeting's minutes, with its bound fields in the editor.

    `items` holds the options of its agenda item select.
    """

    number: int
    utterance: Utterance
    fields: dict[str, forms.BoundField]
    items: list[tuple[Any, str, bool]]
    is_absent: bool


class MinutesEditorForm(SpeakerFieldsForm):
    """A form for editing the header and the speakers' statements in a meeting's minutes, and pasting a transcript.

    The header and each statement carry a digest of their displayed values, so only what this user changed is saved or
    can conflict.
    """

    transcript = textarea_field(
        "反訳の全文",
        rows=6,
        required=False,
        validators=[text_up_to(MAX_TRANSCRIPT)],
        help_text="議題の件名だけの行と「閉会」だけの行で、振り分けます。件名の行がなければ、末尾に入ります。",
    )
    shown = forms.CharField(widget=forms.HiddenInput, max_length=64)
    seen = forms.CharField(widget=forms.HiddenInput)  # A digest of the whole minutes as displayed.

    def __init__(self, data: QueryDict | None = None, *, minutes: Minutes, page: str | None = None) -> None:
        super().__init__(None if data is None else data.copy())
        vars(minutes).update(live_headings(minutes))  # Like a ModelForm, update the instance without saving it.
        self.minutes = minutes
        self.lines = agenda_lines(minutes.meeting)
        rows = ordered_utterances(minutes, self.lines)
        self.initial["seen"] = _digest([*(getattr(minutes, name) for name in HEADINGS), *map(printed_content, rows)])
        self.sections = sections_of(rows, self.lines)
        self.absent = absentees(minutes, rows)
        self.page = Paginator([row for row in rows if not row.kind], PER_PAGE).get_page(page)
        self.utterances = list(self.page)
        self.items = {line.item.pk: line.item for line in self.lines}
        # Also include items since removed from the agenda.
        self.items |= {row.item.pk: row.item for row in self.utterances if row.item}
        self.has_closed_item = any(line.item.is_closed for line in self.lines)
        if self.has_closed_item:
            self.fields["transcript"].help_text = _DIVIDE
        self.pasted = Transcript()
        self.strayed: list[str] = []
        self._add_headings()
        for section in self.sections:
            if section.key:
                label = f"発言の追加：{section.title}"
                validators = [text_up_to(MAX_TRANSCRIPT)]
                self.fields[f"said-{section.key}"] = textarea_field(label, required=False, validators=validators)
        for number, row in enumerate(self.utterances, self.page.start_index()):
            self._add_row(number, row)

    def _add_headings(self) -> None:
        minutes = self.minutes
        self.fields |= forms.fields_for_model(
            Minutes,
            HEADINGS,
            widgets={"members": textarea_widget(2), "ward_side": textarea_widget(1)},
            labels={"ward_side": localize_lazy("区側の出席者")},
        )
        self._show("shown", {name: getattr(minutes, name) for name in HEADINGS})
        if not minutes.meeting.is_written:
            # Imported minutes list their own attendees, so no department head is suggested.
            items = [] if minutes.imported_from_id else [line.item for line in self.lines]
            speakers = [label for label in self.absent if label not in Office.labels]
            self.add_attendee_suggestions(minutes.meeting, items, titles_in(minutes.ward_side), speakers=speakers)
            if minutes.follows_record:
                self.add_explainers(items)

    def _add_row(self, number: int, row: Utterance) -> None:
        choices = [("", "議題なし"), *((pk, item.title) for pk, item in self.items.items())]
        fields = {
            "speaker": forms.CharField(label=f"発言者{number}", max_length=60),
            "text": textarea_field(f"発言{number}", validators=[long_text]),
            "item": forms.TypedChoiceField(label=f"議題{number}", choices=choices, required=False, coerce=int),
            "remark": forms.CharField(label=f"注記{number}", required=False, max_length=300),
            "remove": forms.BooleanField(label=f"削除{number}", required=False),
            "shown": forms.CharField(max_length=64, widget=forms.HiddenInput),
        }
        self.fields |= {f"{name}-{row.pk}": field for name, field in fields.items()}
        stored = (row.speaker, row.text, row.item_id or "", row.remark)
        self._show(f"shown-{row.pk}", {f"{name}-{row.pk}": value for name, value in zip(_PARTS, stored, strict=True)})

    def _show(self, key: str, stored: Mapping[str, Any]) -> None:
        """Set the initial values of a group of fields, with their digest in the hidden field `key`.

        If the user left the group unchanged, or it was not on the page, its submitted data is replaced by the stored
        values.
        """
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
    def is_outdated(self) -> bool:
        """Whether another user or the meeting's record has changed the minutes since the page was opened."""
        return bool(self.cleaned_data["seen"] != self.initial["seen"])

    @property
    def heading_fields(self) -> list[forms.BoundField]:
        """The bound fields of the minutes' header that the editor shows in its collapsed section.

        Left out are the attending officials (区側), unless the meeting was held in writing, and the observers while
        they are missing.
        """
        in_view = {"ward_side": not self.minutes.meeting.is_written, "observers": self.minutes.lacks_observers}
        return [self[name] for name in HEADINGS if not in_view.get(name)]

    @property
    def has_heading_errors(self) -> bool:
        """Whether a collapsed header field has an error, so that its section must be expanded."""
        return any(field.errors for field in self.heading_fields)

    @property
    def speakers(self) -> list[str]:
        """The autocomplete suggestions for who made a statement in the minutes."""
        return list(
            dict.fromkeys([*SPEAKERS, *titles_in(self.minutes.ward_side), *(row.speaker for row in self.utterances)])
        )

    def parts(self) -> list[dict[str, Any]]:
        """Return template data for each section of a meeting's minutes, such as the opening or an agenda item.

        Each has the `rows` that edit its speakers' statements on this page. Where they apply, it also has a text `box`
        for adding statements, and the `explainer` fields, which name the official who explained the agenda item.
        """
        numbers = {row.pk: number for number, row in enumerate(self.utterances, self.page.start_index())}
        explanations = {line.item: explanation_of(line) for line in self.lines}
        found = []
        for section in self.sections:
            item = section.item if section.key and section.item in self.explained else None
            found.append(
                {
                    "section": section,
                    "explainer": item and self.explainer_fields(item) | {"line": explanations[item]},
                    "absent": [title for title in titles_in(item.explainer) if title in self.absent] if item else [],
                    "rows": [self._row(numbers[row.pk], row) for row in section.speech if row.pk in numbers],
                    "box": self[f"said-{section.key}"] if section.key else None,
                }
            )
        return found

    def _row(self, number: int, row: Utterance) -> UtteranceRow:
        fields = {name: self[f"{name}-{row.pk}"] for name in (*_PARTS, "remove", "shown")}
        chosen = str(fields["item"].value())
        options = [(pk, title, str(pk) == chosen) for pk, title in fields["item"].field.choices]  # type: ignore[attr-defined]
        return UtteranceRow(number, row, fields, options, any(title in self.absent for title in titles_in(row.speaker)))

    def clean_observers(self) -> str:
        """Append the counter for people (名) to a newly entered number of observers, as in the generated header."""
        typed: str = self.cleaned_data["observers"]
        return f"{int(typed)}名" if typed.isdecimal() and typed != self.minutes.observers else typed

    def clean(self) -> dict[str, Any]:
        """Reject edit conflicts and speaker labels that name a council member, and parse any pasted text."""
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
        self.clean_speakers("ward_side")
        for section in self.sections:
            if given.get(f"said-{section.key}"):
                self._read_under(section, check)
        if given.get("transcript"):
            read = self._read("transcript", check)
            self.pasted.heard = read.heard
            missing = read.missing
            # Otherwise closed speech could be published, or public speech withheld.
            if missing and self.has_closed_item:
                self.add_error("transcript", f"「{'」「'.join(missing)}」の行がないため、発言を振り分けられません。")
        return given

    def _check_conflict(self, key: str, names: Sequence[str], at: str, stored: str) -> None:
        if self._is_changed(key, names) and self.data[key] != self.initial[key]:
            self.data[key] = self.initial[key]  # type: ignore[index]  # a copy
            words = f"別の画面で先に変更されました（現在の内容：{stored}）。上書きするには、再度保存してください。"
            self.add_error(at, words)

    def _check_removed(self) -> None:
        for key in [key for key in self.data if key.startswith("shown-") and key not in self.fields]:
            names = [key.replace("shown", name, 1) for name in _PARTS]
            if self._typed(names) != self.data[key]:
                typed = self.data.get(names[1], "")
                self.add_error(
                    None,
                    f"編集した発言は、別の画面で削除または移動されました（入力した内容：{typed}）。必要なら追加してください。",
                )

    def _read(self, name: str, check: SpeakerCheck) -> Transcript:
        try:
            read = read_transcript(self.cleaned_data[name], self.minutes.meeting, self.lines)
        except DomainError as refusal:
            self.add_error(name, str(refusal))
            return Transcript()
        for speaker in dict.fromkeys(speech.speaker for speech in read.speeches):
            if check.names_a_member(speaker):
                self.add_error(name, str(MemberNamed(speaker)))
        if not read.speeches:
            self.add_error(name, "発言がありません。「（会長）開会します。」のように入力するか、空欄にしてください。")
        self.pasted.speeches += read.speeches
        self.pasted.notes += read.notes
        self.pasted.warnings += read.warnings
        return read

    def _read_under(self, section: Section, check: SpeakerCheck) -> None:
        """Parse the text pasted into a section of a meeting's minutes, and put all its statements in that section.

        Text under another agenda item's title causes a warning, or an error if that item is closed to the public.
        """
        name = f"said-{section.key}"
        speeches = self._read(name, check).speeches
        for item in dict.fromkeys(speech.item for speech in speeches):
            if item and item != section.item and item.is_closed:
                self.add_error(name, f"非公開の議題「{item}」の発言は、その議題の「発言の追加」に入力してください。")
        for speech in speeches:
            if speech.item not in (None, section.item):
                self.strayed.append(f"「{speech.item}」の件名に続く発言も、入力した欄「{section.title}」に入れました。")
            speech.item = section.item
            speech.opens = section.key == OPENING

    def arguments(self) -> dict[str, Any]:
        """Return the keyword arguments for `save_minutes`."""
        given = self.cleaned_data
        removed = [row for row in self.utterances if given[f"remove-{row.pk}"]]
        edited = {}
        for row in self.utterances:
            if row not in removed and self._is_changed(f"shown-{row.pk}", [f"{name}-{row.pk}" for name in _PARTS]):
                values = {name: given[f"{name}-{row.pk}"] for name in _PARTS}
                edited[row] = values | {"item": self.items.get(values["item"])}
        stored = {name: getattr(self.minutes, name) for name in HEADINGS}
        typed = {name: given[name] for name in HEADINGS} if self._is_changed("shown", HEADINGS) else stored
        headings = typed | {"ward_side": stored["ward_side"]}  # `ward_side` is saved through the meeting.
        return {
            "headings": None if headings == stored else headings,
            "ward_side": None if self.titles == titles_in(stored["ward_side"]) else self.titles,
            "explainers": self.explainers,
            "edited": edited,
            "removed": removed,
            "pasted": self.pasted.speeches,
            "heard": self.pasted.heard,
        }


def _digest(values: Iterable[Any]) -> str:
    """Return a short hash of the values, ignoring surrounding whitespace and the browser's line endings."""
    texts = ["\n".join(str(value).strip().splitlines()) for value in values]
    return hashlib.sha256(repr(texts).encode()).hexdigest()[:16]
