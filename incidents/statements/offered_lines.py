"""The fields by which the office ticks or rewrites a line for outsiders."""

from django import forms

from nerima_core.web.forms import CaseForm, text_box


class OfferedLinesForm(CaseForm):
    """A proposed line may name somebody or claim too much, so it is printed only once it is ticked or rewritten."""

    def offer_line(self, name: str, title: str, source: str, proposal: str, confirmed: str) -> list[str]:
        """Add the fields of one line, and return their names. `source` is what the department entered."""
        self.fields[name] = text_box(
            title, 2, required=False, initial=confirmed or proposal, show_hidden_initial=True, help_text=source
        )
        self.optional_notes = self.optional_notes | {name: "空欄の場合は記載しない" if confirmed else ""}
        if confirmed:
            return [name]
        self.fields[f"adopt_{name}"] = forms.BooleanField(label=f"{title.partition('　')[0]}を記載する", required=False)
        return [name, f"adopt_{name}"]

    def confirmed_line(self, name: str) -> str:
        """Return the text to store. Another page may have worded the line since this form was served."""
        text: str = self.cleaned_data[name]
        present: str = self.fields[name].initial
        served = self.data.get(self[name].html_initial_name, present)
        tick = f"adopt_{name}"
        if text.split() not in (present.split(), served.split()):
            return text
        if tick in self.fields:
            return text if self.cleaned_data[tick] else ""
        return text if forms.CheckboxInput().value_from_datadict(self.data, self.files, tick) else present
