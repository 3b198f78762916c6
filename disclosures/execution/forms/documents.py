"""A form mixin for choosing the documents of one handover (開示の実施), from which the sheet counts and cost are
derived.
"""

from collections.abc import Iterable
from dataclasses import asdict

from django import forms
from django.core.exceptions import ValidationError

from disclosures.execution.copy_prices import Quantity, cost_of, price_lines, total_of
from disclosures.execution.handover_plans import HandoverPlan
from disclosures.execution.handovers import DisclosedDocument
from disclosures.models import Method
from disclosures.redaction.forms import PreparedCopyMixin

# Maps each number field to the hidden field that has the total for the chosen documents.
_COUNTED = {"sheets": "counted", "colour_sheets": "counted_colour", "discs": "counted_discs"}


def _carried() -> forms.IntegerField:
    return forms.IntegerField(required=False, min_value=0, widget=forms.HiddenInput)


class DocumentsMixin(PreparedCopyMixin):
    """A mixin for the handover form that selects documents and calculates their sheets and cost.

    Its hidden fields carry the figures that the page suggested, so that the user's changes can be detected.
    """

    counted = _carried()
    counted_colour = _carried()
    counted_discs = _carried()
    priced = forms.IntegerField(min_value=0, widget=forms.HiddenInput)
    postage = _carried()
    plan: HandoverPlan
    leaves_some = False  # whether some due document is not preselected

    def offer_documents(self, method: str) -> None:
        """Add a checkbox for each disclosed document, preselect those due for handover, and suggest counts and cost.

        If some of the due documents have an approved copy, only those and the recordings on disc are preselected.
        """
        self.disclosed = {str(row.document.pk): row for row in self.plan.documents}
        ready = {str(draft.document.pk) for draft in self.drafts if not draft.why_not_deliverable()}
        due = [str(row.document.pk) for row in self.plan.due_documents]
        chosen = due
        if ready.intersection(due):
            chosen = [key for key in due if key in ready or self._quantity_of(key).discs]
        self.leaves_some = chosen != due
        if self.disclosed:
            self.fields["documents"] = forms.MultipleChoiceField(
                label="実施する文書",
                choices=[(key, self._label(key, row)) for key, row in self.disclosed.items()],
                initial=chosen,
                widget=forms.CheckboxSelectMultiple,
            )
        if any(row.is_copied for row in self.plan.documents):
            self.fields["is_repeated"] = forms.BooleanField(label="交付済みの文書を再度交付する", required=False)
        self._propose(chosen, method)

    def _propose(self, chosen: list[str], method: str) -> None:
        quantity = self._total(chosen, method)
        cost = self._cost(chosen, method, quantity)
        postage = self.plan.postage(method)
        for name, number in asdict(quantity).items():
            self.fields[name].initial = number or None
            self.fields[_COUNTED[name]].initial = number
        self.fields["priced"].initial = cost or 0
        self.fields["postage"].initial = postage
        if cost is not None and postage is not None:
            self.fields["fee"].initial = cost + postage
        lines = price_lines(Quantity(sheets=2, colour_sheets=1, discs=1), self.plan.schedule)
        prices = [f"{line.medium}1枚{line.price:,}円。" for line in lines if line.price is not None]
        if cost and cost == cost_of(quantity, self.plan.schedule, Method.COPY):
            self.fields["sheets"].help_text = "枚数を変えると、費用も単価により変わります。"
            unit_prices = ",".join("" if line.price is None else str(line.price) for line in lines)
            self.fields["fee"].widget.attrs |= {"data-prices": unit_prices, "data-credit": self.plan.account.credit}
        included = "送付に要する費用と、受領済みの額" if method == Method.SENDING else "受領済みの額"
        self.fields["fee"].help_text = f"{''.join(prices)}{included}を含む合計です。"

    def _quantity_of(self, key: str) -> Quantity:
        return self.plan.quantities[int(key)]

    def _label(self, key: str, row: DisclosedDocument) -> str:
        state = "閲覧済み" if row.methods else ""
        if row.is_copied:
            state = "交付済み"
        notes = [str(self._quantity_of(key)) or "枚数未定", "返戻" if row.is_returned else state]
        return f"{row.name}　{row.document.opened('title')}（{'、'.join(filter(None, notes))}）"

    def _total(self, keys: Iterable[str], method: str) -> Quantity:
        if method == Method.READING or self.plan.is_for_some_sheets:
            return Quantity()
        if self.plan.returned:
            return self.plan.quantity([self.disclosed[key] for key in keys])
        return total_of(map(self._quantity_of, keys))

    def _cost(self, keys: Iterable[str], method: str, quantity: Quantity) -> int | None:
        return self.plan.copy_cost(method, [self.disclosed[key] for key in keys], quantity)

    def recount(self) -> None:
        """Recalculate the sheet counts and fee for handing over copies, after the documents, numbers or method changed.

        Raises ValidationError if the new figures must be shown to the user before saving.
        """
        given = self.cleaned_data
        keys = given.get("documents", [])
        method = given["method"]
        total = self._total(keys, method)
        if (offer := self.offers.get(given.get("prepared", ""))) and offer.copy.is_approved:
            self.offers[offer.copy.digest] = offer._replace(sheets=total.sheets)  # used if the field is empty
        typed = Quantity(**{name: given[name] or 0 for name in _COUNTED})
        counted = Quantity(**{name: given[hidden] or 0 for name, hidden in _COUNTED.items()})
        quantity = total if typed == counted else typed
        cost = self._cost(keys, method, quantity)
        fee = self._fee(cost, is_recounted=quantity != typed) if quantity or typed == counted else given["fee"]
        if (quantity, fee or 0) == (typed, given["fee"] or 0):
            given["fee"] = fee
            return
        figures = {name: number or None for name, number in asdict(quantity).items()} | {"fee": fee}
        if method == Method.READING and not fee:
            given.update(figures)
            return
        # The user expects the price to follow the sheets they entered. A change caused by other documents or postage is
        # shown for confirmation first.
        is_expected = quantity == typed != counted and self.plan.postage(method) == given["postage"]
        figures |= {_COUNTED[name]: number for name, number in asdict(total).items()}
        figures |= {"priced": cost or 0, "postage": self.plan.postage(method)}
        data = self.data.copy()  # type: ignore[attr-defined]
        for name, number in figures.items():
            data[name] = "" if number is None else str(number)
        self.data = data
        if is_expected and fee is not None:
            given["fee"] = fee
            return
        told = "枚数と費用を入力して" if fee is None else "枚数と費用を計算し直しました。確認して"
        raise ValidationError({"sheets": f"選択した文書と方法に合わせて{told}、もう一度登録してください。"})

    def _fee(self, cost: int | None, *, is_recounted: bool) -> int | None:
        """Return the fee in yen, updated for the new copy `cost`, or None if the user must enter it.

        A fee that the user entered includes its own postage, and changes only by the difference in the documents' cost.
        """
        given = self.cleaned_data
        fee: int | None = given["fee"]
        priced: int = given["priced"]
        postage = self.plan.postage(given["method"])
        is_as_proposed = (fee or 0) == priced + (given["postage"] or 0) or (fee is None and not priced)
        if cost is None:
            return None if is_as_proposed and priced else fee
        if is_as_proposed and postage is None:  # prompt for the total, unless it was entered for posting
            return fee if given["postage"] is None else None
        if is_as_proposed and postage is not None:
            return cost + postage
        return max((fee or 0) + cost - priced, 0) if is_recounted and priced else fee

    def chosen_documents(self) -> dict[str, object]:
        """Return the `documents` to hand over, and `is_repeated` (some are handed over again), as keyword arguments."""
        chosen = [self.disclosed[key].document for key in self.cleaned_data.get("documents", ())]
        return {"documents": chosen, "is_repeated": self.cleaned_data.get("is_repeated", False)}
