"""The fields of a report's form that ask what the office chooses to state."""

from collections.abc import Collection, Sequence

from django import forms

from incidents.audiences import sequels
from incidents.models import IncidentStatus, Statement, StatementKind, StatementSection
from incidents.models.incidents import INVESTIGABLE
from incidents.models.statements import CHANGES, OWN_WORDS
from incidents.statements import choices
from incidents.statements.form_items import PUBLICATIONS, REPORT_TYPES
from nerima_core.common.explicit_answers import ask, was_asked
from nerima_core.web.forms import CaseForm

_CHANGES = "change_rows"


class ChoicesForm(CaseForm):
    statement: Statement
    choice_names: Sequence[str] = ()

    def ask_choices(self, sections: Sequence[StatementSection], unknown: Collection[str]) -> None:
        """`unknown` are the keys of the sections whose fact the incident lacks."""
        before = set(self.fields)
        is_later = any(section.key == CHANGES for section in sections)
        self.changes = sequels.change_rows(self.statement, self.statement.incident) if is_later else []
        if self.changes:
            self._offer_changes()
        if self.statement.kind != StatementKind.FINAL:  # there an item is 未判明, with a day
            self._offer_marks(unknown)
        self.choice_names = [name for name in self.fields if name not in before]

    def choose_text(self, section: StatementSection) -> bool:
        """Offer 報告種別 or 公表 as a choice, if this section is one."""
        texts = {"report_type": REPORT_TYPES.get(self.statement.kind), "publication": PUBLICATIONS}.get(section.key)
        if not texts or "\n" in section.text:
            return False
        if self.statement.incident.status == IncidentStatus.CANCELLED:
            return False
        # What is stored says more than the bare choice, such as the day.
        stored = [text for text in (section.text, section.drafted) if text and "\n" not in text]
        others = [text for text in texts if not section.drafted.startswith(text)]
        options = [(text, text) for text in dict.fromkeys([*stored, *others])]
        if not section.text:
            options.insert(0, ("", "選択してください"))
        self.fields[f"text_{section.key}"] = forms.ChoiceField(label=section.heading, choices=options, required=False)
        return True

    def _offer_changes(self) -> None:
        field = forms.MultipleChoiceField(
            label="前回からの追加・変更として記載する内容",
            choices=[(row.key, row.line) for row in self.changes],
            initial=[row.key for row in self.changes if row.is_ticked],
            required=False,
            widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        )
        # The facts can change after the page was opened. Rows that it did not show must not count as declined.
        self.fields[_CHANGES] = ask(field)
        self.move_field(_CHANGES, after=f"text_{OWN_WORDS}")

    def _offer_marks(self, unknown: Collection[str]) -> None:
        for key, label in INVESTIGABLE.items():
            if key in unknown:
                is_marked = self.statement.incident.is_investigated(key)
                field = forms.BooleanField(label=f"{label}は「調査中」と記載する", required=False, initial=is_marked)
                self.fields[f"investigated_{key}"] = field
                self.move_field(f"investigated_{key}", after=f"text_{key}")

    def move_field(self, name: str, *, after: str) -> None:
        order = [other for other in self.fields if other != name]
        if after in order:
            order.insert(order.index(after) + 1, name)
            self.order_fields(order)

    def chosen(self) -> choices.Choices:
        """A preview calls it on a form with errors too."""
        given = self.cleaned_data
        marks = {key: f"investigated_{key}" for key in INVESTIGABLE}
        has_ticks = _CHANGES in given and was_asked(self, _CHANGES)
        return choices.Choices(
            investigated={key: given[name] for key, name in marks.items() if name in given},
            change_rows={row.key: row.key in given[_CHANGES] for row in self.changes if has_ticks},
        )
