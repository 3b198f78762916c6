"""The fields by which the office ticks or rewrites a line for outsiders."""

from django import forms

from web.forms import CaseForm, text_box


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
        text: str = self.cleaned_data[name]
        # The proposal that was served may be an older one than today's.
        proposals = (self.fields[name].initial, self.data.get(self[name].html_initial_name, ""))
        is_untouched = any(text.split() == proposal.split() for proposal in proposals)
        return "" if is_untouched and not self.cleaned_data.get(f"adopt_{name}", True) else text
