"""The fields of a report's form that ask what the office chooses to state."""

from collections.abc import Collection, Sequence

from django import forms

from incidents.models import IncidentStatus, Statement, StatementKind, StatementSection
from incidents.models.incidents import INVESTIGABLE
from incidents.statements.form_items import PUBLICATIONS, REPORT_TYPES
from nerima_core.web.forms import TwoColumnForm


class ChoicesForm(TwoColumnForm):
    statement: Statement
    choice_names: Sequence[str] = ()

    def ask_marks(self, unknown: Collection[str]) -> None:
        """`unknown` are the keys of the sections whose fact the incident lacks."""
        if self.statement.kind == StatementKind.FINAL:  # there an item is 未判明, with a day
            return
        for key, label in INVESTIGABLE.items():
            if key in unknown:
                is_marked = self.statement.incident.is_investigated(key)
                field = forms.BooleanField(label=f"{label}は「調査中」と記載する", required=False, initial=is_marked)
                self.fields[f"investigated_{key}"] = field
                self.move_field(f"investigated_{key}", after=f"text_{key}")
                self.choice_names = [*self.choice_names, f"investigated_{key}"]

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

    def move_field(self, name: str, *, after: str) -> None:
        order = [other for other in self.fields if other != name]
        if after in order:
            order.insert(order.index(after) + 1, name)
            self.order_fields(order)

    def marks(self) -> str:
        """Return the incident's `investigated`. A preview calls it on a form with errors too."""
        is_marked = self.statement.incident.is_investigated
        return ",".join(key for key in INVESTIGABLE if self.cleaned_data.get(f"investigated_{key}", is_marked(key)))
