"""決定と取下げの入力らん."""

from datetime import date
from typing import Any

from django import forms

from disclosures.forms.parts import day_box, phrases_of, text_box
from disclosures.models import DisclosureRequest, OutcomeKind
from disclosures.outcomes import REASONED, outcomes_of
from disclosures.services.deciding import Scope
from disclosures.services.documents import undecided
from web.forms import CaseForm

_PART_HELP = "文書ではなく言葉で分けるときに書きます。請求のすべてについてなら、文書も選ばず、空欄にします。"


class ScopeForm(CaseForm):
    """決定の対象: some of the documents, or a part in words."""

    documents = forms.MultipleChoiceField(
        label="対象の文書", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )
    part = text_box("対象の部分", 2, required=False, help_text=_PART_HELP)
    optional_notes = {"documents": "選ばないときはすべて", "part": "一部だけのとき"}

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.documents = {str(row.pk): row for row in undecided(case)}
        if self.documents:
            self.fields["documents"].choices = [(key, row.opened("title")) for key, row in self.documents.items()]
        else:
            del self.fields["documents"]

    @property
    def chosen(self) -> list[Any]:
        """The documents that were ticked."""
        return [self.documents[key] for key in self.cleaned_data.get("documents", [])]


class DecideRequestForm(ScopeForm):
    """開示決定等: the results are those that the request may have."""

    kind = forms.ChoiceField(label="決定", widget=forms.RadioSelect, choices=[])
    phrase = forms.ChoiceField(label="理由の文例", required=False, choices=[])
    reason = text_box("理由", required=False, help_text="通知書に書く理由です。移送のときは、移送先も書きます。")
    decided_on = day_box("決定した日")
    leaves_rest = forms.BooleanField(label="請求の残りは、あとで決定する", required=False)
    field_order = ("kind", "documents", "part", "leaves_rest", "phrase", "reason", "decided_on")

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, case=case, on=on, **kwargs)
        words = {kind: label for kind, label in outcomes_of(case).items() if kind != OutcomeKind.WITHDRAWN}
        self.fields["kind"].choices = list(words.items())
        needing = "、".join(label for kind, label in words.items() if kind in REASONED)
        self.optional_notes = ScopeForm.optional_notes | {"reason": f"{needing}のときは必須", "phrase": "任意"}
        self.phrases = {str(phrase.pk): phrase for phrase in phrases_of(case)}
        if self.phrases:
            rows = [(key, f"{one.ground.article}：{one.title}") for key, one in self.phrases.items()]
            self.fields["phrase"].choices = [("", "選ばない"), *rows]
        else:
            del self.fields["phrase"]
        self.fields["decided_on"].initial = on

    def arguments(self) -> dict[str, Any]:
        """The service's arguments; a phrase stands before what was typed."""
        given = self.cleaned_data
        phrase = self.phrases.get(given.get("phrase", ""))
        reasons = [f"{phrase.text}（{phrase.ground.article}）"] if phrase else []
        return {
            "kind": OutcomeKind(given["kind"]),
            "decided_on": given["decided_on"],
            "scope": Scope(self.chosen, given["part"], given["leaves_rest"]),
            "reason": "\n".join([*reasons, *filter(None, [given["reason"]])]),
        }


class WithdrawRequestForm(ScopeForm):
    """取下げ of the request, or of a part."""

    withdrawn_on = day_box("取り下げた日")
    field_order = ("withdrawn_on", "documents", "part")

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, case=case, on=on, **kwargs)
        self.fields["withdrawn_on"].initial = on

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {"withdrawn_on": given["withdrawn_on"], "documents": self.chosen, "part": given["part"]}
