"""The choice fields of a report's form: "under investigation" checkboxes and the publication status."""

from collections.abc import Collection, Sequence

from django import forms

from incidents.models import IncidentStatus, Statement, StatementKind, StatementSection
from incidents.models.incidents import INVESTIGABLE
from incidents.statements.form_items import PUBLICATIONS
from nerima_core.web.forms import TwoColumnForm


class ChoicesForm(TwoColumnForm):
    statement: Statement
    choice_names: Sequence[str] = ()

    def add_investigated_checkboxes(self, unknown: Collection[str]) -> None:
        """Add an "under investigation" (調査中) checkbox for each eligible section in `unknown`, except in a final
        report.

        `unknown` has the keys of the sections whose fact the incident lacks.
        """
        if self.statement.kind == StatementKind.FINAL:  # a final report marks an item as unknown (未判明), with a date
            return
        for key, label in INVESTIGABLE.items():
            if key in unknown:
                is_marked = self.statement.incident.is_investigated(key)
                field = forms.BooleanField(label=f"{label}は「調査中」と記載する", required=False, initial=is_marked)
                self.fields[f"investigated_{key}"] = field
                self.move_field(f"investigated_{key}", after=f"text_{key}")
                self.choice_names = [*self.choice_names, f"investigated_{key}"]

    def choose_text(self, section: StatementSection) -> bool:
        """Add a choice field for the publication (公表) section, and return whether it did.

        No field is added if the section's text has several lines, or if the incident was cancelled.
        """
        if section.key != "publication" or "\n" in section.text:
            return False
        if self.statement.incident.status == IncidentStatus.CANCELLED:
            return False
        # Offer the stored text as a choice, because it may say more than the bare option, such as the date.
        stored = [text for text in (section.text, section.drafted) if text and "\n" not in text]
        others = [text for text in PUBLICATIONS if not section.drafted.startswith(text)]
        options = [(text, text) for text in dict.fromkeys([*stored, *others])]
        if not section.text:
            options.insert(0, ("", "選択してください"))
        self.fields[f"text_{section.key}"] = forms.ChoiceField(label=section.heading, choices=options, required=False)
        return True

    def move_field(self, name: str, *, after: str) -> None:
        order = [other for other in self.fields if other != name]
        if after in order:
            order.insert(order.index(after) + 1, name)
            self.order_fields(order)

    def marks(self) -> str:
        """Return the comma-separated keys of the items marked "under investigation", for the incident's `investigated`
        field.

        The preview calls this even if the form has errors.
        """
        is_marked = self.statement.incident.is_investigated
        return ",".join(key for key in INVESTIGABLE if self.cleaned_data.get(f"investigated_{key}", is_marked(key)))
