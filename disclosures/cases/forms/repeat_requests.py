"""The form for a second request from the same visit, which can reuse the first one's intake method and
identity proofs.
"""

from typing import Any

from django import forms
from django.utils import timezone

from disclosures.cases.forms.receiving import ReceiveRequestForm
from disclosures.models import DisclosureRequest
from disclosures.requesters.services.people import Proof, person_of
from nerima_core.web.conditional_forms import AskingRadios

_SAME = "same"
_OTHER = "other"
_PROVEN = ("name", "address", "principal_name", "principal_address")


class RepeatRequestForm(ReceiveRequestForm):
    def __init__(self, *args: Any, same_as: DisclosureRequest, **kwargs: Any) -> None:
        self.earlier = same_as
        self.earlier_proofs = list(same_as.proofs.standing().select_related("kind"))
        self.offers_visit = bool(self.earlier_proofs) and _was_received_or_entered_today(same_as)
        if self.offers_visit:
            self.GROUPS = (("visit", "", ("intake", "proofs")), *self.GROUPS)
            self.GROUP_AFTER = {**self.GROUP_AFTER, "visit": "visit", "post": "visit"}
        super().__init__(*args, same_as=same_as, **kwargs)
        if self.offers_visit:
            self._offer_visit()

    def _offer_visit(self) -> None:
        papers = "、".join(proof.kind.name for proof in self.earlier_proofs)
        same = f"{self.earlier.number}と同じ（{self.earlier.get_intake_display()}、{papers}）"
        choices = [(_SAME, same), (_OTHER, "異なる")]
        self.fields["visit"] = forms.ChoiceField(
            label="受付の方法と確認した書類",
            choices=choices,
            widget=AskingRadios,
            error_messages={"required": "前の請求と同じかどうかを選択してください。"},
        )
        self.needed = self.needed | {"intake"}
        self.reveal("visit", "visit", [_OTHER])
        self.order_fields(["visit"])
        self.fields["received_on"].initial = self.earlier.received_on
        self.fields["intake"].required = self["visit"].data == _OTHER

    def clean(self) -> dict[str, Any]:
        given = super().clean()
        if given.get("visit") == _SAME:
            self._take_visit(given)
        return given

    def _take_visit(self, given: dict[str, Any]) -> None:
        if self.errors:
            return
        person = person_of(self.earlier)
        is_same_person = all(given[name].split() == person[name].split() for name in _PROVEN)
        if not is_same_person or given["requester_kind"] != self.earlier.requester_kind:
            self._refuse("請求者または本人")
        elif given["received_on"] != self.earlier.received_on:
            self._refuse("請求のあった日")
        elif given["proofs"] or given["intake"] not in ("", self.earlier.intake):
            self._refuse("入力した受付の方法または書類")
        else:
            given["intake"] = self.earlier.intake
            given["proofs"] = [Proof(proof.kind, proof.seen_on, proof.made_on) for proof in self.earlier_proofs]

    def _refuse(self, what: str) -> None:
        self.add_error("visit", f"{what}が、前の請求と異なります。「異なる」を選択し、確認した書類を入力してください。")


def _was_received_or_entered_today(case: DisclosureRequest) -> bool:
    """Return whether the request was received or first entered today.

    Two requests that came in one envelope may be entered on a later day.
    """
    today = timezone.localdate()
    return bool(case.received_on == today or timezone.localdate(case.history.earliest().history_date) == today)
