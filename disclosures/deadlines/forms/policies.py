"""期限の方針の入力らん: a policy under which standing requests could not be counted is refused."""

from django import forms

from disclosures.deadlines.services.deadlines import deadline_of, received_under
from disclosures.deadlines.terms import WrongTerm
from disclosures.models import TermPolicy


class TermPolicyForm(forms.ModelForm):
    """期限の方針; the admin says which boxes there are."""

    instance: TermPolicy

    def full_clean(self) -> None:
        """As Django's; then each request of its days is counted by it."""
        super().full_clean()
        if not self.is_bound or self.errors:
            return
        for case in received_under(self.instance):
            try:
                deadline_of(case, self.instance, as_planned=True)
            except WrongTerm as refusal:
                self.add_error(None, f"{case.number}の期限を計算できなくなります。{refusal}")
