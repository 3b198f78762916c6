"""事故の書類の入力らん."""

import uuid
from collections.abc import Iterable, Sequence
from typing import Any

from django import forms
from django.utils import timezone

from common.formfields import WholeDateField
from common.validators import long_text
from common.wareki import format_date
from incidents.duties import owed_laws
from incidents.issuing import UNHEADED
from incidents.joint_releases import candidates
from incidents.models import LEAK_REPORTS, Incident, Statement, StatementKind, StatementSection, Style
from incidents.services.statement_checks import sections_to_edit
from incidents.services.statements import Words
from printing.letterhead import NO_SEAL, SEALS
from printing.prose.cleaning import clean
from web.forms import ECHO, CaseForm, area

_HINTS = {
    Style.TIMELINE: "1行に1つ、「日付｜内容」。日付を空けると上の行と同じ日、「｜」のない行は日の行になります。",
    Style.LIST: "1行に1つ。「・」や「（１）」も書きます。",
}
_HELP = {
    "finder": "例：職員、委託先、本人、本人以外の住民。氏名は入力しません。",
    "media": "例：紙、電子メール、USBメモリ",
    "events": "時系列で、1行に1つ入力します。",
}
_SHORT = {"basis", "report_type", "reporter", "heads", "occurred", "discovered", "finder", "contractor", "media"}
_ROWS = {Style.HEAD: 2, Style.LIST: 5, Style.PROSE: 6, Style.TIMELINE: 8}


class DraftStatementForm(CaseForm):
    """書類の作成."""

    kind = forms.ChoiceField(label="種類", choices=StatementKind)
    law = forms.ChoiceField(label="法律", required=False, help_text="漏えい等報告のときだけ選びます。")
    paper_day = WholeDateField(
        label="書類の日付",
        widget=forms.TextInput(attrs=ECHO),
        help_text="様式の版は、この日のものになります。この日までの事実から作ります。",
    )
    others = forms.ModelMultipleChoiceField(
        label="あわせて発表する事故",
        queryset=Incident.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        help_text="複数の事故を1つのプレスリリースで発表するときに選びます。",
    )
    token = forms.UUIDField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["law"].choices = [("", "（なし）"), *((law.value, law.label) for law in owed_laws(incident))]
        self.fields["paper_day"].initial = format_date(timezone.localdate())
        self.fields["token"].initial = uuid.uuid4
        others = self.fields["others"]
        others.queryset = candidates(incident, timezone.localdate())
        others.label_from_instance = lambda other: f"{other}（{other.occurred_on.text}）"
        if not self.is_bound and not others.queryset.exists():
            del self.fields["others"]

    def clean(self) -> dict[str, Any]:
        """A law for a 漏えい等報告, and for nothing else."""
        given = super().clean() or {}
        is_leak_report = given.get("kind") in LEAK_REPORTS
        if is_leak_report and not given.get("law") and "law" not in self.errors:
            self.add_error("law", self._no_law())
        if not is_leak_report:
            given["law"] = ""
        return given

    def _no_law(self) -> str:
        if len(self.fields["law"].choices) > 1:
            return "どの法律の報告か、選んでください。"
        return "報告の義務にあたる号がありません。さきに「報告の義務」で、あたる号を答えてください。"


class StatementForm(CaseForm):
    """書類の編集: the heading and the text of each section."""

    title = forms.CharField(label="件名", max_length=200)
    issuer = forms.CharField(label="発出者", max_length=200, required=False, help_text="連名は「／」で区切ります。")
    paper_day = WholeDateField(label="書類の日付", widget=forms.TextInput(attrs=ECHO))
    number = forms.CharField(label="文書番号", max_length=40, required=False, help_text="発出するまでに入力します。")
    seal = forms.ChoiceField(label="公印", choices=SEALS, required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, sections: Iterable[StatementSection], has_letterhead: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not has_letterhead:
            del self.fields["number"], self.fields["seal"]
        self.keys = []
        for section in sections:
            self.keys.append(section.key)
            name = section.heading or UNHEADED.get(section.key, "本文")
            self.fields[f"heading_{section.key}"] = forms.CharField(
                label=f"見出し（{name}）", max_length=120, required=False
            )
            self.fields[f"text_{section.key}"] = forms.CharField(
                label=name,
                required=False,
                widget=area(2 if section.key in _SHORT else _ROWS[Style(section.style)]),
                validators=[long_text],
                help_text=_HELP.get(section.key) or _HINTS.get(Style(section.style), ""),
            )

    @classmethod
    def of(cls, statement: Statement) -> dict[str, Any]:
        """What the boxes show."""
        shown = {name: getattr(statement, name) for name in ("title", "issuer", "number", "lock")}
        shown["seal"] = statement.seal or NO_SEAL
        shown["paper_day"] = format_date(statement.paper_day)
        for section in sections_to_edit(statement):
            shown[f"heading_{section.key}"] = section.heading
            shown[f"text_{section.key}"] = section.text
        return shown

    def arguments(self) -> dict[str, Any]:
        """The service's arguments; what was not sent at all stays as it is."""
        given = self.cleaned_data
        keys = [key for key in self.keys if f"text_{key}" in self.data]
        words = {key: Words(given[f"heading_{key}"], clean(given[f"text_{key}"])) for key in keys}
        sent = [name for name in ("number", "seal") if name in given and name in self.data]
        return {name: given[name] for name in ("title", "issuer", "paper_day", "lock", *sent)} | {"words": words}


class IssueForm(CaseForm):
    """書類の発出."""

    issued_on = WholeDateField(label="発出した日", widget=forms.TextInput(attrs=ECHO))
    allow_missing = forms.BooleanField(
        label="字体にない文字を〓で印刷する", required=False, help_text="字体にない文字があると言われたときだけ。"
    )
    facts_checked = forms.BooleanField(label="事実の変更を確かめた", required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, behind: Sequence[StatementSection], **kwargs: Any) -> None:
        """`behind`: the sections whose facts have changed since they were drafted."""
        super().__init__(*args, **kwargs)
        if behind:
            changed = "、".join(map(str, behind))
            self.fields["facts_checked"].help_text = f"作ったあとで、もとの事実が変わった節があります：{changed}"
        else:
            del self.fields["facts_checked"]

    @classmethod
    def of(cls, statement: Statement) -> dict[str, Any]:
        """What the boxes show when the page opens."""
        return {"issued_on": format_date(timezone.localdate()), "lock": statement.lock}
