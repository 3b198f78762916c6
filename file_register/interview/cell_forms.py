"""The form of one cell, and those of a return's comments."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from django import forms

from common.forms import WardModelForm
from file_register.interview.comment_services import CommentedCell
from file_register.interview.facts import Version, answers_of, is_same
from file_register.interview.forms import ask, inclusion_field, narrow
from file_register.interview.shared_answers import followers_of, sharing_note
from file_register.interview.steps import QUESTIONS, url_for
from file_register.kinds import WithheldPart
from organization.models import User
from web.forms import StepForm, text_box
from web.interview import Block, Question

# Asked afresh whenever the items change: by field, its question.
CATEGORIES = {"has_sensitive": QUESTIONS["sensitive"], "has_my_number": QUESTIONS["my_number"]}


def followers_field(labels: dict[Version, str], ticked: Sequence[Version]) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label="併せて変更するもの",
        choices=[(url_for("edit", version), label) for version, label in labels.items()],
        initial=[url_for("edit", version) for version in ticked],
        required=False,
        widget=forms.CheckboxSelectMultiple({"class": "boxes-v"}),
        help_text="この様式のみ変更する場合は、選択を外します。",
    )


def ticked_followers(form: forms.BaseForm, offered: Sequence[Version]) -> list[Version]:
    return [version for version in offered if url_for("edit", version) in form.cleaned_data.get("followers", [])]


def changed_values(form: forms.BaseForm, version: Version, blocks: Sequence[Block]) -> dict[str, object]:
    names = [field.name for block in blocks for field in block.all_fields]
    before = answers_of(version, names)
    return {name: form.cleaned_data[name] for name in names if not is_same(form.cleaned_data[name], before[name])}


class CellEditor:
    """Cuts an editor's `form` down to the question of one cell."""

    def __init__(self, form: WardModelForm, version: Version, question: Question, user: User) -> None:
        self.form = form
        self.version = version
        self.asks_items = "items" in question.fields
        asked = [question]
        if self.asks_items and "item_kinds" in form.fields:
            asked.append(QUESTIONS["item_kinds"])
        if self.asks_items and WithheldPart.ITEMS in getattr(version, "withheld_parts", []):
            asked.append(QUESTIONS["published_items"])
            form.fields["published_items"].required = True
        self.blocks = [replace(block, said="") for block in ask(form, version, asked, is_strict=True)]
        narrow(form, self.blocks, "lock")
        self.categories = self._ask_categories() if self.asks_items else []

        followers = followers_of(version, question, user)
        self.note = sharing_note(version, question, followers)
        self.offered = {follower.version: follower.label for follower in followers if follower.is_open}
        if self.offered:
            ticked = [follower.version for follower in followers if not follower.is_sibling]
            form.fields["followers"] = followers_field(self.offered, ticked)

    def _ask_categories(self) -> list[Block]:
        blocks = []
        for name, question in CATEGORIES.items():
            self.form.fields[name] = inclusion_field(question.label)
            self.form.initial[name] = None
            blocks.append(Block(question, question.word(self.form[name]), [self.form[name]], []))
        return blocks

    @property
    def followers(self) -> list[Version]:
        return ticked_followers(self.form, list(self.offered))

    def changes(self) -> dict[str, object]:
        """Return the answers that differ from the stored ones. Other items always bring their categories."""
        values = changed_values(self.form, self.version, self.blocks)
        if "items" in values:
            return values | {name: self.form.cleaned_data[name] for name in CATEGORIES}
        return values | changed_values(self.form, self.version, self.categories)


class ReturnForm(StepForm):
    """The released 差戻し: its reason, and a comment for each of `lines`, which go by their fields' names."""

    reason = text_box("理由", 4, required=False)

    optional_notes = {"reason": "欄にコメントしない場合は必須"}

    def __init__(self, *args: Any, lines: Mapping[str, CommentedCell], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.lines = lines
        for name, line in lines.items():
            self.fields[name] = text_box(f"{line.label}へのコメント", 2, required=False)

    def clean(self) -> None:
        if not (self.errors or any(self.cleaned_data.values())):
            self.add_error("reason", "理由を入力してください。")

    def arguments(self) -> dict[str, Any]:
        comments = [(line, self.cleaned_data[name]) for name, line in self.lines.items() if self.cleaned_data[name]]
        return {"reason": self.cleaned_data["reason"], "comments": comments}
