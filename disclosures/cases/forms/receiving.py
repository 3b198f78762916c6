"""請求書の入力らん: in the order of the paper that lies beside the screen."""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.db.models import Q
from django.forms.boundfield import BoundField
from django.utils import timezone

from disclosures.cases.forms.fields import EarlierRequestField
from disclosures.cases.services.receiving import EDITABLE, Received
from disclosures.decisions.forms.referring import ReferRequestForm
from disclosures.kinds import RequestKind, kinds_on
from disclosures.models import DisclosureRequest, Intake, Method, ProofKind, RequesterKind
from disclosures.requesters.forms import PersonFields
from disclosures.requesters.services.people import PERSON, Proof
from nerima_core.common.conditional_fields import AskingSelect, with_rare_help
from nerima_core.common.formfields import WholeDateField
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.row_fields import Column, RowsFormField
from nerima_core.common.validators import long_text
from nerima_core.common.wareki import format_date
from nerima_core.organization.features import is_on
from nerima_core.web.conditional_forms import ConditionalForm
from nerima_core.web.forms import ReasonForm, date_field, textarea_field

_RESIDENT = {"yes": True, "no": False}
_CHOOSE = "選択してください"
_SAME_PERSON = [("yes", "同一人の請求"), ("no", "別人の請求")]


class RequestForm(ConditionalForm):
    """請求書 without who asks: what one may put right later too."""

    SECTIONS: tuple[tuple[str, tuple[str, ...]], ...] = (
        ("訂正または利用停止の請求のとき", ("disclosed_on", "disclosure", "information")),
        ("開示の実施の希望があるとき", ("wished_method", "wished_on")),
        ("移送を受けた請求・情報連携の記録のとき", ("transferred_from", "transferred_on", "is_exchange_record")),
    )

    GROUPS: tuple[tuple[str, str, tuple[str, ...]], ...] = (("post", "", ()),)
    GROUP_HINTS = {"post": "郵送の請求には、本人確認書類のほかに、住民票の写し等も必要です。"}
    GROUP_AFTER = {"post": "proofs"}

    received_on = date_field("請求のあった日")
    intake = forms.ChoiceField(label="受付の方法", choices=[("", _CHOOSE), *Intake.choices], widget=AskingSelect)
    requester_kind = with_rare_help(
        forms.ModelChoiceField(
            label="請求者の区分", queryset=RequesterKind.objects.none(), empty_label=_CHOOSE, widget=AskingSelect
        ),
        "亡くなった方の情報の請求のとき",
        "法の対象は、生存する個人の情報です（法第2条第1項）。遺族は死者の代理人になれません。"
        "死者の情報が遺族自身の情報でもあるときは、「本人」として受け付けます。",
    )
    is_resident = forms.ChoiceField(
        label="住所による区分",
        help_text="年度の統計に使用します。",
        choices=[("", _CHOOSE), ("yes", localize_lazy("区民")), ("no", localize_lazy("区民以外"))],
    )
    subject = textarea_field(
        "請求する個人情報の内容", 2, validators=[long_text], help_text="請求書のとおりに入力します。"
    )
    disclosed_on = date_field("開示を受けた日", required=False)
    disclosure = EarlierRequestField(
        label="元の開示請求の番号",
        among={"kind": RequestKind.DISCLOSURE},
        help_text=localize_lazy("この区で受けた開示のとき。例：R6-12"),
    )
    information = textarea_field(
        "開示を受けた保有個人情報", 2, required=False, help_text="文書の件名など、情報を特定する事項です。"
    )
    wished_method = forms.ChoiceField(
        label="求める開示の実施の方法", required=False, choices=[("", "記載なし"), *Method.choices]
    )
    wished_on = date_field("開示の実施を希望する日", required=False)
    transferred_from = forms.CharField(
        label="移送元",
        required=False,
        max_length=100,
        help_text="期限は、移送元が受け付けた日から起算します。その日を「請求のあった日」に入力してください。",
    )
    transferred_on = date_field("移送を受けた日", required=False)
    is_exchange_record = forms.BooleanField(
        label="情報提供等記録（マイナンバーによる情報連携の記録）についての請求である", required=False
    )
    is_late_checked = forms.BooleanField(label="期限を経過していることを確認した", required=False)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        today = timezone.localdate()
        chosen = Q(pk=getattr(self.initial.get("requester_kind"), "pk", None))
        self.fields["requester_kind"].queryset = RequesterKind.objects.filter(
            chosen | Q(pk__in=RequesterKind.objects.as_of(today))
        )
        self.reveal("intake", "post", [Intake.POST])
        self.optional_notes = {"proofs": "窓口での請求は必須"}
        self._papers = {str(kind.pk): kind for kind in ProofKind.objects.all()}
        names = {key: kind.name for key, kind in self._papers.items()}
        expiring = [key for key, kind in self._papers.items() if kind.fresh_days is not None]
        columns = [
            Column("kind", "書類", needed=True, choices=names, asking=expiring),
            Column("seen_on", "確認した日", is_date=True, rare_case="別の日に確認"),
            Column("made_on", "書類の作成日", is_date=True, is_follow_up=True),
        ]
        self.fields["proofs"] = RowsFormField(label="確認した書類", columns=columns)

    ASKED_LATER: tuple[str, ...] = ("is_late_checked",)

    @property
    def first_fields(self) -> list[BoundField]:
        """The boxes in view; those that let something unusual in, only after it was refused."""
        later = [self[name] for name in self.ASKED_LATER]
        asked = [box for box in later if box.errors or (self.is_bound and box.data)]
        return [*asked, *(box for box in super().first_fields if box.name not in self.ASKED_LATER)]

    def clean(self) -> dict[str, Any]:
        """The papers as `Proof`, seen on the day of the request where nothing else is said."""
        given: dict[str, Any] = super().clean() or self.cleaned_data
        if "proofs" in given and given.get("received_on"):
            given["proofs"] = [self._proof(row) for row in given["proofs"]]
        return given

    def _proof(self, row: Mapping[str, str]) -> Proof | None:
        try:
            seen, made = (WholeDateField(required=False).clean(row[name]) for name in ("seen_on", "made_on"))
        except forms.ValidationError as refusal:
            self.add_error("proofs", refusal)
            return None
        return Proof(self._papers[row["kind"]], seen or self.cleaned_data["received_on"], made)

    def values(self) -> dict[str, Any]:
        """What a service takes of EDITABLE."""
        given = {name: value for name, value in self.cleaned_data.items() if name in EDITABLE}
        return given | {"is_resident": _RESIDENT[given["is_resident"]]}


class ReceiveRequestForm(PersonFields, RequestForm):
    """請求の受付."""

    GROUPS = (
        ("principal", "本人（代理人による請求）", ("principal_name", "principal_address")),
        ("disclosed", "請求の対象となる開示", ("disclosed_on", "disclosure", "information")),
        ("wishes", "", ("wished_method", "wished_on")),
        *RequestForm.GROUPS,
    )
    GROUP_AFTER = {"principal": "is_resident"}
    is_intake = True  # it has the page's whole width
    SECTIONS = RequestForm.SECTIONS[-1:]
    needed = frozenset({"principal_name", "disclosed_on"})

    ASKED_LATER = ("is_same", *RequestForm.ASKED_LATER)

    kind = forms.ChoiceField(label="請求の種類", initial=RequestKind.DISCLOSURE, widget=AskingSelect)
    is_same = forms.ChoiceField(
        label="以前の請求との関係", required=False, choices=_SAME_PERSON, widget=forms.RadioSelect
    )
    field_order = (
        "received_on", "intake", "kind", "requester_kind", "name", "kana", "birth_date", "phone",
        "postcode", "address", "is_resident", "subject", "proofs", "department",
    )  # fmt: skip

    def __init__(self, *args: Any, same_as: DisclosureRequest | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self._same_as = same_as
        today = timezone.localdate()
        self.fields["received_on"].initial = today
        self.fields["kind"].choices = _kinds(today)
        _hide_unused_kinds(self)
        self.reveal("kind", "wishes", [RequestKind.DISCLOSURE])
        self.reveal("kind", "disclosed", [RequestKind.CORRECTION, RequestKind.SUSPENSION])
        who = self.fields["requester_kind"]
        kinds = list(who.queryset)
        self.reveal("requester_kind", "principal", [kind.pk for kind in kinds if kind.is_representative])
        who.initial = next((one.pk for one in kinds if not one.is_representative), None)
        self.fields["department"] = asked = ReferRequestForm(on=today).fields["first"]
        asked.label, asked.required, asked.help_text = "照会する課", False, "選択すると、受付と同時に照会します。"
        self.order_fields(self.field_order)

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        received = Received(
            kind=RequestKind(given["kind"]),
            values=self.values(),
            subject=given["subject"],
            person={name: given[name] for name in PERSON},
            proofs=given["proofs"],
            same_as=self._same_as,
            information=given["information"],
        )
        return {
            "received": received,
            "is_same": {"yes": True, "no": False}.get(given["is_same"]),
            "is_late_checked": given["is_late_checked"],
        }


class EditRequestForm(RequestForm):
    """受付票の編集; who asks is put right where it was looked at."""

    opens_all = True

    kind = forms.ChoiceField(label="請求の種類", choices=lambda: _kinds(timezone.localdate()))
    lock = forms.IntegerField(widget=forms.HiddenInput)
    field_order = ("received_on", "intake", "kind")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        _hide_unused_kinds(self)

    @classmethod
    def of(cls, case: DisclosureRequest) -> dict[str, Any]:
        """What the boxes show."""
        shown = {name: getattr(case, name) for name in (*EDITABLE, "kind", "lock")}
        proofs = [
            {
                "kind": str(row.kind_id),
                "seen_on": format_date(row.seen_on),
                "made_on": format_date(row.made_on) if row.made_on else "",
            }
            for row in case.proofs.standing()
        ]
        return shown | {
            "is_resident": "yes" if case.is_resident else "no",
            "subject": case.opened("subject"),
            "information": case.opened("information"),
            "disclosure": case.disclosure.number if case.disclosure else "",
            "proofs": proofs,
        }

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        return {"values": self.values()} | {
            name: given[name] for name in ("kind", "subject", "information", "proofs", "lock", "is_late_checked")
        }


class RequestDayForm(ReasonForm):
    """請求のあった日の訂正."""

    received_on = date_field("請求のあった日", help_text="年度が変わるときは、その年度の受付番号を付け直します。")
    field_order = ("received_on",)


def _hide_unused_kinds(form: forms.BaseForm) -> None:
    """The kinds of earlier days are offered only where they are switched on, or the request has one."""
    *present, (_, earlier) = _kinds(timezone.localdate())
    if not any(is_on(f"kind={kind}") or kind == form.initial.get("kind") for kind, _ in earlier):
        form.fields["kind"].choices = present


def _kinds(today: Any) -> list[Any]:
    """請求の種類 of today, and apart from them those of earlier days, for papers that are entered late."""
    present = kinds_on(today)
    earlier = [(kind.value, kind.label) for kind in RequestKind if kind not in present]
    return [*((kind.value, kind.label) for kind in present), ("旧条例による請求", earlier)]
