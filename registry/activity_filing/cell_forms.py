"""The form that edits one cell on the sheet of an activity or a file."""

from collections.abc import Sequence

from django import forms

from nerima_core.common.forms import ProjectModelForm
from nerima_core.history.conflicts import Difference, differing_fields
from nerima_core.organization.models import User
from nerima_core.web.interview import Block, Question
from registry.activity_filing.facts import Version, answers_of, is_same
from registry.activity_filing.forms import ask, inclusion_field, narrow
from registry.activity_filing.questions import QUESTIONS, kind_of, tab_of
from registry.activity_filing.shared_answers import followers_of, sharing_note
from registry.file_register.kinds import WithheldPart
from registry.filing.item_lists import adds_items

# The questions, by field name, that are asked again when an edit of the recorded items may change their answers.
CATEGORIES = {"has_sensitive": QUESTIONS["sensitive"], "has_my_number": QUESTIONS["my_number"]}


def _followers_field(labels: dict[Version, str], ticked: Sequence[Version]) -> forms.MultipleChoiceField:
    return forms.MultipleChoiceField(
        label="併せて変更するもの",
        choices=[(tab_of(version), label) for version, label in labels.items()],
        initial=[tab_of(version) for version in ticked],
        required=False,
        widget=forms.CheckboxSelectMultiple({"class": "boxes-v"}),
        help_text="この様式のみ変更する場合は、選択を外します。",
    )


def _changed_values(form: forms.BaseForm, version: Version, blocks: Sequence[Block]) -> dict[str, object]:
    names = [field.name for block in blocks for field in block.all_fields]
    before = answers_of(version, names)
    return {name: form.cleaned_data[name] for name in names if not is_same(form.cleaned_data[name], before[name])}


class CellEditor:
    """Reduces the edit form of an activity or personal data file to the fields behind one cell of its printed form."""

    def __init__(self, form: ProjectModelForm, version: Version, question: Question, user: User) -> None:
        self.form = form
        self.version = version
        self.label = question.label
        self.entry_kind = kind_of(version).short
        self.entry_name = version.name
        self.asks_items = "items" in question.fields
        asked = [question]
        if self.asks_items and "item_kinds" in form.fields:
            asked.append(QUESTIONS["item_kinds"])
        if self.asks_items and WithheldPart.ITEMS in getattr(version, "withheld_parts", []):
            asked.append(QUESTIONS["published_items"])
            form.fields["published_items"].required = True
        self.blocks = ask(form, version, asked, is_strict=True)
        narrow(form, self.blocks, "lock")
        self.categories = self._ask_categories() if self.asks_items else []

        followers = followers_of(version, question, user)
        self.note = sharing_note(version, question, followers)
        self.offered = {follower.version: follower.label for follower in followers if follower.is_open}
        if self.offered:
            ticked = [follower.version for follower in followers if not follower.is_sibling]
            form.fields["followers"] = _followers_field(self.offered, ticked)

    def _ask_categories(self) -> list[Block]:
        blocks = []
        for name, question in CATEGORIES.items():
            self.form.fields[name] = inclusion_field(question.label, required=False)
            edit = "変更" if getattr(self.version, name) else "追加"
            self.form.optional_notes = self.form.optional_notes | {name: f"項目を{edit}した場合は必須"}
            self.form.needed -= {name}
            self.form.initial[name] = None
            blocks.append(Block(question, question.word(self.form[name]), [self.form[name]], []))
        return blocks

    @property
    def followers(self) -> list[Version]:
        ticked = self.form.cleaned_data.get("followers", [])
        return [version for version in self.offered if tab_of(version) in ticked]

    def is_valid(self) -> bool:
        if self.form.is_bound and self.asks_items and "items" not in self.form.errors:
            self._require_categories()
        return self.form.is_valid()

    def _require_categories(self) -> None:
        """Require an answer if an item was added, or if one was removed from a list that had such data."""
        given = self.form.cleaned_data
        before = self.version.items
        is_changed = not is_same(given["items"], before)
        for name in CATEGORIES:
            is_asked = adds_items(before, given["items"]) or (is_changed and getattr(self.version, name))
            if is_asked and name in given and given[name] is None:
                self.form.add_error(name, f"変更後の項目が{CATEGORIES[name].label}を含むかどうかを選択してください。")

    def answers(self) -> dict[str, object]:
        """Return the validated answers. A category that was left blank is left out, so that its stored answer stays."""
        given = self.form.cleaned_data
        blank = {name for name in CATEGORIES if self.asks_items and given[name] is None}
        return {name: value for name, value in given.items() if name not in blank}

    def differences_from(self, version: Version) -> list[Difference]:
        return differing_fields(self.form, type(self.form)(instance=version))

    def changes(self) -> dict[str, object]:
        """Return the answers that differ from the stored values.

        If the recorded items changed, the given answers on sensitive and My Number data are always included.
        """
        values = _changed_values(self.form, self.version, self.blocks)
        answered = [block for block in self.categories if self.form.cleaned_data[block.fields[0].name] is not None]
        if "items" in values:
            return values | {block.fields[0].name: self.form.cleaned_data[block.fields[0].name] for block in answered}
        return values | _changed_values(self.form, self.version, answered)
