"""The documents of one 開示の実施, from which its sheets and their cost follow."""

from collections.abc import Iterable
from datetime import date

from django import forms
from django.core.exceptions import ValidationError

from disclosures.execution.handovers import Disclosed, disclosed_by
from disclosures.execution.services.fees import schedule_on
from disclosures.letters.defaults import notified_postage
from disclosures.models import Method, Outcome
from disclosures.redaction.forms import PreparedCopyMixin

_WITHOUT_PAPER = (Method.READING, Method.ONLINE)


class DocumentsMixin(PreparedCopyMixin):
    """`counted` and `postage` carry what the page proposed. A POST without `counted` names no documents."""

    counted = forms.IntegerField(required=False, min_value=0, widget=forms.HiddenInput)
    postage = forms.IntegerField(required=False, min_value=0, widget=forms.HiddenInput)
    leaves_some = False  # whether a document that is due is not preselected

    def offer_documents(self, outcome: Outcome, on: date) -> None:
        """Preselect those that are due; where some of them have an approved copy, only these."""
        self.disclosed = {str(one.document.pk): one for one in disclosed_by(outcome)}
        if not self.disclosed:
            return
        self.ready = {str(one.document.pk): one.copy for one in self.drafts if not one.why_not_deliverable()}
        in_work = {str(one.document.pk) for one in self.drafts}
        self.sheets_of = {key: one.document.pages for key, one in self.disclosed.items() if key not in in_work}
        self.sheets_of |= {key: copy.sheets for key, copy in self.ready.items() if copy}
        due = [key for key, one in self.disclosed.items() if one.is_left]
        due = due or [key for key, one in self.disclosed.items() if not one.is_copied]
        chosen = [key for key in due if key in self.ready] or due
        self.leaves_some = chosen != due
        self.fields["documents"] = forms.MultipleChoiceField(
            label="実施する文書",
            required=not self.is_bound or "counted" in self.data,
            choices=[(key, self._label(key, one)) for key, one in self.disclosed.items()],
            initial=chosen,
            widget=forms.CheckboxSelectMultiple,
        )
        if any(one.is_copied for one in self.disclosed.values()):
            self.fields["is_repeated"] = forms.BooleanField(label="交付済みの文書を再度交付する", required=False)
        self.order_fields(["documents", "is_repeated"])
        self.sheet_cost = schedule.sheet_cost if (schedule := schedule_on(on)) else 0
        total = 0 if outcome.case.wished_method == Method.READING else self._total(chosen)
        self.fields["counted"].initial, self.fields["sheets"].initial = total, total or None
        self.told_postage = notified_postage(outcome) if schedule else 0
        self.fields["postage"].initial = postage = self._postage(outcome.case.wished_method, total)
        if outcome.case.wished_method not in _WITHOUT_PAPER:
            self.fields["fee"].initial = total * self.sheet_cost + postage or None
        self.fields["sheets"].help_text = "選択した文書の合計。"
        if self.sheet_cost:
            told = f"（通知書では{self.told_postage:,}円）" if self.told_postage else ""
            self.fields["fee"].help_text = f"1枚{self.sheet_cost:,}円。送付に要する費用{told}を含む合計です。"

    def _postage(self, method: str, sheets: int) -> int:
        return self.told_postage if method == Method.SENDING and sheets else 0

    def _label(self, key: str, one: Disclosed) -> str:
        state = "交付済み" if one.is_copied else "閲覧済み" if one.methods else ""
        notes = [f"{sheets:,}枚" if (sheets := self.sheets_of.get(key)) else "枚数未定", state]
        return f"{one.name}　{one.document.opened('title')}（{'、'.join(filter(None, notes))}）"

    def _total(self, keys: Iterable[str]) -> int:
        """0 where any of them is not known."""
        counts = [self.sheets_of.get(key) or 0 for key in keys]
        return sum(counts) if all(counts) else 0

    def clean(self) -> dict[str, object]:
        """Proposed figures follow other documents or another method, and are shown before any money is recorded."""
        given = self.cleaned_data
        if self.errors or not given.get("documents"):
            return given
        is_reading = given["method"] == Method.READING
        counted, total = given["counted"], 0 if is_reading else self._total(given["documents"])
        if (offer := self.offers.get(given.get("prepared", ""))) and offer.copy.is_approved:
            self.offers[offer.copy.digest] = offer._replace(sheets=total)  # for an empty field
        if (given["sheets"] or 0) != counted:
            return given
        fee, postage = given["fee"] or 0, self._postage(given["method"], total)
        is_as_proposed = given["postage"] == fee - counted * self.sheet_cost  # a typed fee has its own postage
        more = postage - given["postage"] if is_as_proposed else 0
        if counted == total and not more:
            return given
        fee += more
        if given["method"] != Method.ONLINE:
            fee = max(fee + (total - counted) * self.sheet_cost, 0)
        self.data = data = self.data.copy()  # type: ignore[attr-defined]
        data["counted"], data["sheets"], data["fee"] = str(total), str(total or ""), str(fee or "")
        data["postage"] = str(postage)
        data["paid_on"] = data.get("paid_on", "") if fee else ""
        told = "枚数と費用を計算し直しました。確認して" if total or is_reading else "枚数と費用を入力して"
        raise ValidationError({"sheets": f"選択した文書と方法に合わせて{told}、もう一度登録してください。"})

    def chosen_documents(self) -> dict[str, object]:
        """The service's arguments."""
        chosen = [self.disclosed[key].document for key in self.cleaned_data.get("documents", ())]
        return {"documents": chosen or None, "is_repeated": self.cleaned_data.get("is_repeated", False)}
