"""The form for a public explanation, with suggested texts that one click copies into each field."""

from collections.abc import Sequence
from copy import copy
from datetime import date
from typing import Any, NamedTuple, Self

from django import forms
from django.forms.boundfield import BoundField

from incidents.follow_up_notices.questions import Question, possible_questions, questions_about
from incidents.follow_up_notices.sent_notices import logs_of
from incidents.models import AccountVersion, Audience, Incident, SecondaryDamage, StatementKind
from incidents.models.quantities import total_persons
from incidents.public_explanation.audience_texts import POSTING, PUBLIC
from incidents.public_explanation.checks import explanation_warnings
from incidents.public_explanation.facts import FIGURES, entered_count_labels, source_of
from incidents.public_explanation.services import Answer, ExplanationInput, checkbox_name, is_investigated, version_from
from incidents.public_explanation.status import explanation_status, stamp_of
from incidents.public_explanation.text_suggestions import opening_texts, suggested_texts
from incidents.public_explanation.versions import (
    HARMED,
    INVESTIGATED,
    LABELS,
    PARTS,
    UNDER_INVESTIGATION,
    PublicExplanation,
    required_parts,
)
from incidents.rereading.forms import ConfirmationsField
from incidents.rereading.topics import ACCOUNT_PARTS
from nerima_core.common.validators import long_text
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.placeholders import alphanumerics
from nerima_core.web.forms import StepForm, textarea_field

COPY = "copy"  # name of the buttons that copy a suggestion without JavaScript
_EMPTY_PARTS = "empty"  # the key of the copy button that fills every empty field
_OPENED_WITH = "opened_with"  # the ID of the version that the page was opened with, or 0
_IN_VIEW = ("summary", "state", "damage", "damage_note", "cause", "measures")
_INTERNAL = "所管課の記載（内部用）"
_PROPOSED = "文案"
_WITHOUT_TYPED_TEXT = ("title", "summary", "advice", "contact")
_LETTERS_IN_A_ROW = 32
_FILLED_IN = ("title", "contact")
_NOTES = {
    "summary": "各欄は、です・ます体で入力します。写した文も、そのまま記載されます。",
    "state": "回収した、ページを削除した、漏えいはなかった など",
    "cause": "不明の間は「調査中」",
    "measures": "通知文やプレスリリースに記載します。公表ページの概要には掲載しません。",
    "contact": "「電話」の後に、電話番号を入力します。",
}
_QUESTIONS: dict[str, tuple[str, str]] = {
    Audience.PERSONS: ("連絡済みの本人", "改めて伝える"),
    Audience.PRESS: ("報道機関", "続報を発表する"),
    PUBLIC: ("公表ページ", "訂正する"),
    POSTING: ("公表ページのプレスリリース", "続報に差し替える"),
}
_TAKES_RELEASE_DOWN = (
    "続報を掲載せずに訂正を公表すると、掲載中のプレスリリースは公表ページから削除されます。"
    "残す場合は、続報を発表して掲載してください。"
)


class SuggestedText(NamedTuple):
    """A text that the user can copy into a field of the public explanation. `key` is the value of its copy button."""

    key: str
    label: str
    text: str


class ExplanationField(NamedTuple):
    """One field of the public explanation form, with its suggested texts.

    `tick` is the checkbox that confirms an outdated text as still correct. `set_aside` is what this user entered while
    another user saved a different text.
    """

    field: BoundField
    offers: Sequence[SuggestedText]
    tick: BoundField | None
    set_aside: str


class ExplanationFormBase(StepForm):
    """A base form for editing parts of a public explanation, with checkboxes to confirm the warnings about their text.

    Subclasses call `add_explanation_fields` to add the fields.
    """

    def add_explanation_fields(
        self, incident: Incident, day: date, names: Sequence[str], purposes: Sequence[str] = ()
    ) -> None:
        self.source = source_of(incident)
        self.standing = explanation_status(incident)
        self.purposes = purposes
        self._proposed = suggested_texts(self.source, day)
        self._stored, labels = opening_texts(self.source, self.standing.last)
        self._words = {f"label_{number}": word for number, word in enumerate(entered_count_labels(self.source.counts))}
        self.needed = frozenset(required_parts(purposes, incident.secondary_damage))
        others = set(self.fields)  # the closing form has its own `measures` field
        self._add_parts(names)
        self._parts = self.fields.keys() - others
        for name, word in self._words.items():
            self.fields[name] = forms.CharField(label=f"件数・人数の名称（{word}）", required=False, max_length=40)
            self.initial[name] = labels.get(word, "")
        self.fields[_OPENED_WITH] = forms.IntegerField(widget=forms.HiddenInput, required=False)
        self.initial[_OPENED_WITH] = self.standing.last.pk if self.standing.last else 0
        self._set_aside: dict[str, str] = {}
        self._ticks: dict[str, str] = {}
        self._copied: list[str] = []
        if self.is_bound:
            self._take_saved_texts()
            self._take_copy()
        self._fit_text_fields()

    def _take_saved_texts(self) -> None:
        """Replace each submitted text that another user has changed since the page was opened with the saved one.

        This keeps words that they removed from coming back. This user's own edit is set aside to be shown.
        """
        opened_with = str(self[_OPENED_WITH].data or "")
        if opened_with in ("", str(self.initial[_OPENED_WITH])):
            return
        shown = next((row for row in self.standing.rows if str(row.pk) == opened_with), None)
        parts, labels = opening_texts(self.source, shown)
        before = parts | {name: labels.get(word, "") for name, word in self._words.items()}
        saved = self._stored | {name: self.initial[name] for name in self._words}
        merged: Any = copy(self.data)
        for name in before.keys() & {*self._parts, *self._words}:
            if saved[name].split() != before[name].split():
                typed = self._typed(name)
                merged[self.add_prefix(name)] = saved[name]
                if alphanumerics(typed) not in ("", alphanumerics(before[name]), alphanumerics(saved[name])):
                    self._set_aside[name] = typed
        merged[self.add_prefix(_OPENED_WITH)] = self.initial[_OPENED_WITH]
        self.data = merged

    def renew(self) -> None:
        """Replace the submitted `seen` and `lock` values, which detect edit conflicts, so that the form can be sent
        again.
        """
        renewed: Any = copy(self.data)
        for name in self.fields.keys() & {"seen", "lock"}:
            renewed[self.add_prefix(name)] = self.initial[name]
        self.data = renewed

    def _add_parts(self, names: Sequence[str]) -> None:
        incident = self.source.incident
        unused = {"actor_note": not incident.actor_note, "damage_note": incident.secondary_damage not in HARMED}
        for name in names:
            if name == "damage_note" and StatementKind.NOTICE in self.purposes and not incident.secondary_damage:
                choices = [*SecondaryDamage.choices, (INVESTIGATED, "調査中")]
                self.fields["damage"] = _choice("二次被害", choices)
                if is_investigated(incident, self.standing.last):
                    self.optional_notes = self.optional_notes | {"damage": "現在は調査中。判明した場合に選択"}
                else:
                    self.needed |= {"damage"}
            elif unused.get(name) and not (self._stored[name] or self._proposed[name]):
                continue
            if most := getattr(AccountVersion, name).field.max_length:
                self.fields[name] = forms.CharField(label=LABELS[name], required=False, max_length=most)
            else:
                self.fields[name] = textarea_field(LABELS[name], 2, required=False, validators=[long_text])
            self.fields[name].widget.attrs |= (
                {"placeholder": " "} if name == "damage_note" else {}
            )  # lets CSS hide the field while it is empty
            self.fields[name].help_text = _NOTES.get(name, "")
            is_proposed = name in self.needed or (name == "title" and not self.standing.last)
            self.initial[name] = self._stored[name] or (
                self._proposed[name] if is_proposed and name in _FILLED_IN else ""
            )

    def _take_copy(self) -> None:
        pressed = self.data.get(COPY)
        names = (*self._parts, *self._words)
        texts = {name: offer.text for name in names for offer in self._offers(name) if offer.key == pressed}
        if pressed == self.fill_key:
            texts = self.empty_part_offers
        if texts:
            typed: Any = copy(self.data)
            for name, text in texts.items():
                typed[self.add_prefix(name)] = text
            self.data = typed
            self._copied = list(texts)

    @property
    def fill_key(self) -> str:
        return self.add_prefix(_EMPTY_PARTS)

    @property
    def empty_part_offers(self) -> dict[str, str]:
        """The first suggested text of each empty field that has one, by field name."""
        empty = [name for name in (*self._parts, *self._words) if not self._typed(name)]
        return {name: offers[0].text for name in empty if (offers := self._offers(name))}

    def _fit_text_fields(self) -> None:
        """Make each text field tall enough for its text, for browsers that do not resize it by themselves."""
        for name in self._parts:
            widget = self.fields[name].widget
            if isinstance(widget, forms.Textarea):
                # A bound field would cache its initial value, which a subclass may still change.
                text = self.data.get(self.add_prefix(name), self.initial[name])
                lines = sum(1 + len(line) // _LETTERS_IN_A_ROW for line in text.splitlines())
                widget.attrs["rows"] = max(2, lines)

    def add_warning_checkboxes(self) -> None:
        """Add checkboxes to confirm each warning about the explanation's text.

        Call this after adding all other fields.
        """
        doubts = explanation_warnings(self.account, self.source, self.standing)
        for part in dict.fromkeys(doubt.part for doubt in doubts):
            choices = [(doubt.key, doubt.sentence) for doubt in doubts if doubt.part == part]
            quoted = f"現在の文：{self._stored[part]}" if part and part not in self._parts else ""
            name = self._ticks[part] = checkbox_name(part)
            self.fields[name] = ConfirmationsField("読み直しが必要な文" if part else "確認が必要な語", choices, quoted)
            if part:
                self.optional_notes = self.optional_notes | {name: "文を改めない場合にチェック"}
            else:
                self.needed |= {name}

    def unchecked(self) -> Self:
        """Clear the form's errors and return it, for a copy or preview request in which missing input is
        not an error.
        """
        self.errors.clear()
        return self

    def _typed(self, name: str) -> str:
        """Return a field's current text without validating the form, or "" if there is no such field.

        The preview and the warnings need the texts before the form is valid.
        """
        return str(clean(self[name].value() or "")).strip() if name in self.fields else ""

    def wording(self, **more: Any) -> ExplanationInput:
        parts = self._stored | {name: self._typed(name) for name in PARTS if name in self._parts}
        labels = {word: self._typed(name) for name, word in self._words.items()}
        damage = self._typed("damage") if self._typed("damage") in (*SecondaryDamage.values, INVESTIGATED) else ""
        checked = [key for name in self._ticks.values() for key in self[name].value() or ()]
        return ExplanationInput(parts, labels, damage, self.purposes, checked, **more)

    @property
    def account(self) -> PublicExplanation:
        return PublicExplanation.of(version_from(self.wording(), self.source, self.standing))

    def _offers(self, name: str) -> list[SuggestedText]:
        texts = [(_PROPOSED if name in _WITHOUT_TYPED_TEXT else _INTERNAL, self._proposed.get(name, ""))]
        if name == "summary":
            texts.append((_INTERNAL, self.source.incident.summary))
        elif name in self._words:
            texts.append((_INTERNAL, self._words[name]))
        key = self.add_prefix(name)
        return [SuggestedText(f"{key}-{number}", label, text) for number, (label, text) in enumerate(texts) if text]

    def _boxes(self, names: Sequence[str]) -> list[ExplanationField]:
        ticks = {part: self[name] for part, name in self._ticks.items()}
        return [
            ExplanationField(self[name], self._offers(name), ticks.get(name), self._set_aside.get(name, ""))
            for name in names
            if name in (*self._parts, *self._words)
        ]

    @property
    def other_ticks(self) -> list[BoundField]:
        """The confirmation checkboxes that are not attached to any text field on this page."""
        return [self[name] for part, name in self._ticks.items() if part not in self._parts]

    @property
    def boxes(self) -> list[ExplanationField]:
        return self._boxes(_IN_VIEW)

    @property
    def folded_boxes(self) -> list[ExplanationField]:
        return self._boxes([*(name for name in PARTS if name not in _IN_VIEW), *self._words])

    @property
    def fold_label(self) -> str:
        return "、".join(dict.fromkeys(str(box.field.label).partition("（")[0] for box in self.folded_boxes))

    @property
    def is_unfolded(self) -> bool:
        changed = {change.label for change in self.standing.changes}
        for field, offers, tick, set_aside in self.folded_boxes:
            concerned = (FIGURES,) if field.name in self._words else ACCOUNT_PARTS[field.name].facts
            is_new = field.name in self.needed and not self._stored[field.name]
            is_copied = field.name in self._copied
            had_advice = self.standing.last and self.standing.last.advice
            is_baseless = field.name == "advice" and changed and had_advice and not offers
            is_marked = tick is not None or set_aside or field.errors
            if is_new or is_copied or is_baseless or is_marked or changed & set(concerned):
                return True
        return False


class ExplanationForm(ExplanationFormBase):
    """The form for an incident's whole public explanation.

    It asks whether to send an update to those already informed.
    """

    seen = forms.CharField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, incident: Incident, day: date, purposes: Sequence[str] = (), **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.add_explanation_fields(incident, day, PARTS, purposes)
        self.initial["seen"] = stamp_of(self.source, self.standing)
        asked = questions_about(incident, self.account, self.standing, day)
        possible = possible_questions(incident, self.account, self.standing, day)
        self._questions = {question.update.key: question for question in (*possible, *asked)}
        for key, question in self._questions.items():
            self._add_question(key, question, is_asked=question in asked)
        self.add_warning_checkboxes()

    def _add_question(self, key: str, question: Question, *, is_asked: bool) -> None:
        whom, deed = _QUESTIONS[key]
        if question.update.persons:
            whom += f"（{question.update.persons:,}名）"
        self.fields[f"tells_{key}"] = _choice(whom, [("yes", deed), ("no", "行わない")])
        total = total_persons(self.source.counts)
        if total and total.value and question.update.persons > total.value:
            self.fields[f"tells_{key}"].help_text = "対象から外れた方を含みます。その方への連絡も判断してください。"
        if key == Audience.PERSONS and self.source.incident.cause and UNDER_INVESTIGATION in self._typed("cause"):
            self.fields[f"tells_{key}"].help_text += "事故の原因は入力済みですが、「原因」は「調査中」のままです。"
        incident = self.source.incident
        if key == PUBLIC and any(message.is_posted for message in logs_of((incident.pk,))[incident.pk].messages):
            self.fields[f"tells_{key}"].help_text += _TAKES_RELEASE_DOWN
        self.fields[f"reason_{key}"] = textarea_field(f"行わない理由（{_QUESTIONS[key][0]}）", 1, required=False)
        reason = "公開しません" if key in (PUBLIC, POSTING) else "経過が加わったのみの場合は不要"
        self.optional_notes = self.optional_notes | {f"tells_{key}": "文を改めた場合に選択", f"reason_{key}": reason}
        if is_asked:
            self.needed |= {f"tells_{key}"}

    @property
    def questions(self) -> list[tuple[BoundField, BoundField]]:
        return [(self[f"tells_{key}"], self[f"reason_{key}"]) for key in self._questions]

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        answered = [key for key in self._questions if given[f"tells_{key}"]]
        answers = {key: Answer(given[f"tells_{key}"] == "yes", given[f"reason_{key}"]) for key in answered}
        return {"wording": self.wording(answers=answers, seen=given["seen"])}


def _choice(label: str, choices: Sequence[tuple[str, Any]]) -> forms.ChoiceField:
    return forms.ChoiceField(label=label, choices=choices, widget=forms.RadioSelect, required=False)
