"""決定と取下げの入力らん."""

from collections.abc import Iterable
from dataclasses import fields, replace
from datetime import date
from typing import Any

from django import forms

from disclosures.cases import prefetches
from disclosures.cases.forms.parts import RemoveActForm, phrases_of
from disclosures.cases.special_rules import is_barred
from disclosures.decisions.forms.titles import CheckedTitlesField
from disclosures.decisions.outcomes import REASONED, SHOWING, WITHHOLDING, outcomes_of, under_revision
from disclosures.decisions.services.deciding import Particulars, Scope
from disclosures.decisions.services.documents import PARTIAL_NEEDS_PARTS, grounds_of, parts_of, undecided_rows
from disclosures.kinds import RequestKind
from disclosures.letters.refusal_reasons import phrase_for, reason_lines
from disclosures.models import (
    DisclosureRequest,
    LetterKind,
    Outcome,
    OutcomeKind,
    Phrase,
    Revision,
    SpecialBasis,
    Unheard,
)
from nerima_core.common.conditional_fields import AskingRadios, AskingSelect
from nerima_core.common.regime import Regime
from nerima_core.common.wareki import format_date
from nerima_core.organization.models import Department, DepartmentKind
from nerima_core.web.conditional_forms import ConditionalForm
from nerima_core.web.forms import Section, TwoColumnForm, date_field, textarea_field

_PART_HELP = "文書の単位で区分できないときに入力します。請求の全部が対象のときは、文書を選択せず、空欄にします。"
ABSENT_FIELDS = ("absent_part", "absent_reason")
ABSENT_SECTION = ("一部を保有していないとき（廃棄済み、未作成など）", ABSENT_FIELDS)


class ScopeForm(TwoColumnForm):
    """決定の対象: some of the documents, or a part in words."""

    documents = forms.MultipleChoiceField(
        label="対象の文書", required=False, widget=forms.CheckboxSelectMultiple, choices=[]
    )
    part = textarea_field("対象の部分", 2, required=False, help_text=_PART_HELP)
    optional_notes = {"documents": "未選択のときは全部", "part": "一部のみのとき"}

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.documents = {str(row.pk): row for row in undecided_rows(case)}
        if self.documents:
            self.fields["documents"].choices = [(key, row.opened("title")) for key, row in self.documents.items()]
        else:
            del self.fields["documents"]

    @property
    def chosen(self) -> list[Any]:
        """The documents that were ticked."""
        return [self.documents[key] for key in self.cleaned_data.get("documents", [])]


class DecideRequestForm(ScopeForm, ConditionalForm):
    """開示決定等: the results are those that the request may have."""

    kind = forms.ChoiceField(label="決定", widget=AskingRadios, choices=[])
    phrase = forms.ChoiceField(label="理由の文例", required=False, choices=[])
    reason = textarea_field(
        "理由", required=False, help_text="この請求の具体的な事実を入力します。文例に続けて通知書に記載されます。"
    )
    absent_part = textarea_field("保有していない部分", 2, required=False, help_text="例：令和3年度以前の申請書")
    absent_reason = textarea_field(
        "保有していない理由", 2, required=False, help_text="部分開示または不開示の通知書に、不存在として記載されます。"
    )
    names_titles = forms.BooleanField(
        label="対象文書の件名と枚数を通知書に記載する",
        required=False,
        help_text="件名や枚数から不開示情報が分からないことを確認して、選択します。",
    )
    checked_titles = CheckedTitlesField()
    decided_on = date_field("決定した日")
    leaves_rest = forms.BooleanField(label="残りの部分は後日決定する", required=False)
    is_as_wished = forms.TypedChoiceField(
        label="請求者の希望どおりの実施",
        required=False,
        choices=[("yes", "できる（申出は不要）"), ("no", "できない")],
        coerce=lambda value: value == "yes",
        empty_value=None,
        widget=forms.RadioSelect,
    )
    organ = forms.ModelChoiceField(
        label="実施機関",
        required=False,
        queryset=Department.objects.filter(kind=DepartmentKind.ORGAN),
        empty_label="所管課の回答のとおり",
        help_text="照会をせずに決定するときなど、保有する実施機関が回答から特定できないときに選択します。",
    )
    basis = forms.ChoiceField(
        label="開示の根拠",
        required=False,
        choices=[("", "該当しない"), *SpecialBasis.choices],
        widget=AskingSelect,
        help_text="先に第三者への意見照会が必要です（法第86条第2項）。",
    )
    unheard = forms.ChoiceField(
        label="意見照会をしない理由", required=False, choices=[("", "照会した"), *Unheard.choices]
    )
    transferred_to = forms.CharField(label="移送先", required=False, max_length=100, help_text="例：○○県知事")
    conferred_on = date_field("移送の協議をした日", required=False)
    field_order = ("kind", "documents", "part", "leaves_rest", "phrase", "reason", "decided_on")

    GROUPS: tuple[tuple[str, str, tuple[str, ...]], ...] = (
        ("reason", "", ("phrase", "reason")),
        ("titles", "開示しない文書", ("names_titles",)),
        ("checked", "", ("checked_titles",)),
        ("wishes", "開示の実施", ("is_as_wished",)),
        ("transfer", "移送", ("transferred_to", "conferred_on")),
    )
    SECTIONS = (
        ABSENT_SECTION,
        ("請求の一部のみを決定するとき", ("documents", "part", "leaves_rest")),
        ("実施機関を指定するとき", ("organ",)),
        ("裁量的開示などのとき", ("basis", "unheard")),
    )

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, case=case, on=on, **kwargs)
        words = {kind: label for kind, label in outcomes_of(case).items() if kind != OutcomeKind.WITHDRAWN}
        self.fields["kind"].choices = list(words.items())
        barred = {kind for kind in words if is_barred(case, kind)}
        self.case = case
        self.parts = parts_of(case, self.documents.values())
        if OutcomeKind.PARTIAL in words and not self.documents:
            barred.add(OutcomeKind.PARTIAL)
        self.partial_needs = PARTIAL_NEEDS_PARTS if OutcomeKind.PARTIAL in words and not self.parts else ""
        self.fields["kind"].widget.barred = frozenset(barred)
        self._fold_rare_kinds(words)
        self.reveal("kind", "wishes", SHOWING)
        self.reveal("kind", "reason", words.keys() - SHOWING)
        self.reveal("basis", "reason", SpecialBasis.values)  # it stands behind the group, so request.css shows that
        self.reveal("kind", "titles", [OutcomeKind.REFUSED])
        self.reveal("kind", "checked", [OutcomeKind.PARTIAL, OutcomeKind.REFUSED])
        self.reveal("kind", "absent", WITHHOLDING)
        self.reveal("kind", "transfer", [OutcomeKind.TRANSFERRED])
        needing = "、".join(label for kind, label in words.items() if kind in REASONED)
        self.optional_notes = ScopeForm.optional_notes | {"reason": f"{needing}のときは必須"}
        self.optional_notes |= dict.fromkeys(("transferred_to", "conferred_on"), "移送書に記載")
        self.optional_notes |= dict.fromkeys(ABSENT_FIELDS, "該当するときは両方を入力")
        self.optional_notes["checked_titles"] = "件名を記載するときは必須"
        self.fields["checked_titles"].offer(self.documents.values())
        self.phrases = {str(phrase.pk): phrase for phrase in phrases_of(case)}
        worded_grounds = {phrase.ground_id for phrase in self.phrases.values()}
        for ground in (one for one in grounds_of(case) if one.pk not in worded_grounds):
            self.phrases[f"ground-{ground.pk}"] = Phrase(ground=ground, title=ground.words, text=ground.words)
        if self.phrases:
            rows = [(key, f"{one.ground.article}：{one.title}") for key, one in self.phrases.items()]
            self.fields["phrase"].choices = [("", "選択しない"), *rows]
        else:
            del self.fields["phrase"]
        self.fields["decided_on"].initial = on
        if earlier := under_revision(case):
            self._start_from(earlier)
        self.wished_on, self.on = case.wished_on, on
        if wish := "、".join(
            filter(None, [case.get_wished_method_display(), case.wished_on and format_date(case.wished_on)])
        ):
            self.fields["is_as_wished"].help_text = f"希望：{wish}"
            self.optional_notes["is_as_wished"] = "開示するときは必須"
        else:
            del self.fields["is_as_wished"]
        if case.kind != RequestKind.DISCLOSURE or case.regime != Regime.ACT:
            del self.fields["basis"], self.fields["unheard"]
        if OutcomeKind.TRANSFERRED not in words:
            del self.fields["transferred_to"], self.fields["conferred_on"]
        if case.kind != RequestKind.DISCLOSURE:
            for name in (*ABSENT_FIELDS, "names_titles", "checked_titles"):
                del self.fields[name]

    def _fold_rare_kinds(self, kinds: Iterable[OutcomeKind]) -> None:
        if self.case.kind != RequestKind.DISCLOSURE:
            return
        usual = SHOWING | {OutcomeKind.REFUSED}
        if not self.documents:
            usual |= {OutcomeKind.ABSENT}
        self.fields["kind"].widget.fold(set(kinds) - usual)

    def _shows_absent_part(self) -> bool:
        """The part that is not held is in view once it is typed, or when only some departments hold anything."""
        answers = {referral.is_held for referral in prefetches.active_rows(self.case, "referrals")}
        fields = [self[name] for name in ABSENT_FIELDS if name in self.fields]
        return any(field.value() or field.errors for field in fields) or answers >= {True, False}

    def is_folded(self, key: str) -> bool:
        return key == "absent" and not self._shows_absent_part()

    @property
    def sections(self) -> list[Section]:
        sections = super().sections
        for place, section in enumerate(sections):
            if section.fields[0].name in ABSENT_FIELDS:
                sections[place] = replace(section, is_open=self._shows_absent_part())
        return sections

    def _start_from(self, earlier: Outcome) -> None:
        """A decision that replaces another is about the same."""
        if earlier.is_replaced:
            own = [str(pk) for pk in earlier.documents.exclude(current=None).values_list("current", flat=True)]
            given = {"documents": own if earlier.leaves_rest else [], "part": earlier.opened("part")}
            given |= {name: earlier.opened(name) for name in ABSENT_FIELDS}
            self.initial = given | {"leaves_rest": earlier.leaves_rest, "organ": earlier.organ_id} | self.initial

    def clean(self) -> dict[str, Any]:
        """A decision that discloses answers the requester's wish (令第24条第2項)."""
        given = self.cleaned_data
        if "is_as_wished" in given and given.get("kind") in SHOWING:
            if given["is_as_wished"] is None:
                self.add_error("is_as_wished", "希望どおりに実施できるかどうかを選択してください。")
            elif given["is_as_wished"] and (self.wished_on or date.max) < given.get("decided_on", self.on):
                self.add_error("is_as_wished", "希望する日が、決定した日より前です。「できない」を選択してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments; a phrase stands before what was typed."""
        given = self.cleaned_data
        phrase = self.phrases.get(given.get("phrase", ""))
        reasons = [given["reason"]]
        if phrase:
            reasons = reason_lines(phrase_for(self.case, phrase.text), given["reason"], phrase.ground.article)
        absent = {name: given.get(name, "") for name in ABSENT_FIELDS}
        checked = given.get("checked_titles", ())
        return {
            "kind": OutcomeKind(given["kind"]),
            "decided_on": given.get("decided_on"),
            "scope": Scope(self.chosen, given["part"], given["leaves_rest"], checked_titles=checked, **absent),
            "reason": "\n".join(reasons),
            "particulars": Particulars(
                hides_titles=given["kind"] == OutcomeKind.REFUSED and not given.get("names_titles"),
                **{field.name: given[field.name] for field in fields(Particulars) if field.name in given},
            ),
        }


class ReviseOutcomeForm(TwoColumnForm):
    """決定の見直し."""

    revision = forms.ChoiceField(
        label="見直しの種類",
        widget=forms.RadioSelect,
        choices=[
            (Revision.CHANGE, "変更決定（開示する範囲、結果または理由を改める）"),
            (Revision.SUPPLEMENT, "追加の決定（ほかにも対象の文書が見つかった）"),
            (Revision.REVOCATION, "職権取消し（先に取消しを通知し、後日改めて決定する）"),
        ],
    )
    revision_reason = textarea_field("理由", help_text="何を、なぜ改めるかを入力します。通知書に記載されます。")
    decided_on = date_field("職権取消しを決定した日", required=False, help_text="空欄のときは本日です。")
    optional_notes = {"decided_on": "職権取消しのとき"}


class RemoveOutcomeForm(RemoveActForm):
    """A decision that was notified by mistake is revised, so only a false entry is erased."""

    is_false_entry = forms.BooleanField(label="この決定は、実際には通知していない（誤って登録した）", required=False)
    refusal = "通知した決定は、取り消せません。「決定の見直し」から改めてください。"

    def __init__(self, *args: Any, outcome: Outcome, **kwargs: Any) -> None:
        issued = outcome.letters.filter(kind=LetterKind.DECISION, issued_on__isnull=False)  # cancelled ones too
        has_left = outcome.notified_on or issued.with_dispatch().filter(dispatch_is_unsent=False).exists()
        super().__init__(*args, is_unsent=not has_left, **kwargs)


class WithdrawRequestForm(ScopeForm):
    """取下げ of the request, or of a part."""

    withdrawn_on = date_field("取り下げた日")
    remaining = textarea_field(
        "取下げ後の請求の内容",
        required=False,
        help_text="一部の取下げのときに入力します。通知書には、当初の内容に代えて記載します。",
    )
    field_order = ("withdrawn_on", "documents", "part")

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, case=case, on=on, **kwargs)
        self.fields["withdrawn_on"].initial = on

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {name: given[name] for name in ("withdrawn_on", "part", "remaining")} | {"documents": self.chosen}
