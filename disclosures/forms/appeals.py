"""Forms of an appeal (審査請求), from its filing to the notices after the ruling."""

from datetime import date
from typing import Any, cast

from django import forms
from django.utils import timezone

from disclosures.appeal_rules import NOTICES, owed
from disclosures.forms.parts import day_box, text_box
from disclosures.holders import Holders, Organ
from disclosures.models import Appeal, AppealParty, DisclosureRequest, Outcome, Ruling
from disclosures.outcomes import SHOWING
from disclosures.services.appeal_parties import Person
from organization.municipality import organ_name
from web.forms import CaseForm

_OTHER = "other"


class PersonForm(CaseForm):
    """Who appeals or joins: the requester, a third party who was heard, or someone else by name."""

    who = forms.ChoiceField(label="審査請求人", required=False)
    name = forms.CharField(label="氏名または名称", required=False, max_length=200)
    address = forms.CharField(label="住所または所在地", required=False, max_length=400)
    optional_notes = {
        "who": "請求者以外のときに選択",
        "name": "その他の第三者のとき",
        "address": "その他の第三者のとき",
    }

    def offer_persons(self, case: DisclosureRequest) -> None:
        """Fill the choices."""
        self.heard = {str(row.pk): row for row in case.third_parties.standing()}
        named = [(key, row.opened("name")) for key, row in self.heard.items()]
        cast(forms.ChoiceField, self.fields["who"]).choices = [("", "請求者"), *named, (_OTHER, "その他の第三者")]

    def clean(self) -> dict[str, Any]:
        """A name belongs to 「その他の第三者」, and only to it."""
        given = self.cleaned_data
        if given.get("who") == _OTHER and given.get("name") == "":
            self.add_error("name", "氏名または名称を入力してください。")
        elif given.get("who", _OTHER) != _OTHER and (given.get("name") or given.get("address")):
            self.add_error("who", "氏名や住所を入力するときは、「その他の第三者」を選択してください。")
        return given

    @property
    def person(self) -> Person:
        """The one who was chosen."""
        given = self.cleaned_data
        return Person(self.heard.get(given["who"]), given["name"], given["address"]) if "who" in given else Person()


class FileInactionAppealForm(CaseForm):
    """不作為についての審査請求の受付."""

    filed_on = day_box("審査請求のあった日", initial=timezone.localdate)
    organ = forms.ChoiceField(label="審査庁", help_text="情報を保有する実施機関が複数あります。")
    claim = text_box("審査請求の趣旨", required=False)
    grounds = text_box("審査請求の理由", required=False)

    def __init__(self, *args: Any, about: DisclosureRequest | Outcome, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        organs = Holders(about.case).of_outcome(about) if isinstance(about, Outcome) else Holders(about).of_case()
        self.organs: dict[str, Organ] = {str(organ.pk): organ for organ in organs if organ}
        if len(self.organs) > 1:
            named = [(key, organ_name(organ)) for key, organ in self.organs.items()]
            cast(forms.ChoiceField, self.fields["organ"]).choices = [("", "選択してください"), *named]
        else:
            del self.fields["organ"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        organ = self.organs.get(given.get("organ", ""))
        return {name: given[name] for name in ("filed_on", "claim", "grounds")} | {"organ": organ}


class FileAppealForm(PersonForm, FileInactionAppealForm):
    """審査請求の受付; a third party appeals only against a disclosure."""

    def __init__(self, *args: Any, about: Outcome, **kwargs: Any) -> None:
        super().__init__(*args, about=about, **kwargs)
        if about.kind in SHOWING:
            self.offer_persons(about.case)
        else:
            del self.fields["who"], self.fields["name"], self.fields["address"]

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return super().arguments() | {"appellant": self.person}


class JoinAppealForm(PersonForm):
    """参加人の登録."""

    joined_on = day_box("参加した日")
    opposes = forms.BooleanField(label="自己に関する情報の開示に反対している", required=False)

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.offer_persons(case)
        self.fields["who"].label = "参加人"
        self.optional_notes = PersonForm.optional_notes | {"who": "一覧から選択"}
        self.fields["joined_on"].initial = on

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {name: self.cleaned_data[name] for name in ("joined_on", "opposes")} | {"person": self.person}


class ConsultAppealForm(CaseForm):
    """審査会への諮問."""

    consulted_on = day_box("諮問した日")
    number = forms.CharField(label="諮問番号", max_length=20)

    @staticmethod
    def of(appeal: Appeal) -> dict[str, Any]:
        """An issued 諮問書 has registered its day already."""
        return {"consulted_on": appeal.consulted_on or timezone.localdate(), "number": appeal.consultation_number}


class RuleAppealForm(CaseForm):
    """裁決."""

    ruled_on = day_box("裁決した日", initial=timezone.localdate)
    ruling = forms.ChoiceField(label="裁決", choices=Ruling, widget=forms.RadioSelect)
    grants_all = forms.BooleanField(
        label="請求の全部に応じる（全部開示、訂正または利用停止）こととする", required=False
    )
    reason = text_box("理由", 5, required=False, help_text="裁決書に記載されます。")

    def __init__(self, *args: Any, appeal: Appeal, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if appeal.outcome_id is not None:
            del self.fields["grants_all"]


class NotifyPartyForm(CaseForm):
    """関係人への通知: a day for each notice that the party is owed."""

    def __init__(self, *args: Any, party: AppealParty, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in owed(party):
            self.fields[name] = day_box(f"{NOTICES[name]}の日", required=False, initial=getattr(party, name))

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"days": {name: day for name, day in self.cleaned_data.items() if day}}
