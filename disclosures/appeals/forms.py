"""Forms of an appeal (審査請求), from its filing to the notices after the ruling."""

from datetime import date
from typing import Any, cast

from django import forms
from django.utils import timezone

from disclosures.appeals import part_rulings, searches
from disclosures.appeals.agents import Agent
from disclosures.appeals.board_opinions import MAX_REPORT, check_board_opinion
from disclosures.appeals.current_decision import (
    DecryptedPart,
    decision_in_force,
    documents_of,
    drafted_on,
    parts_after,
    parts_before,
)
from disclosures.appeals.event_labels import EVENT_LABELS
from disclosures.appeals.notices import required_notices
from disclosures.appeals.rules import NOTICES, as_ruled, results_allowed
from disclosures.appeals.services.parties import Person
from disclosures.cases.responsible_organs import Organ, ResponsibleOrgans
from disclosures.decisions.forms.documents import DocumentsForm
from disclosures.decisions.forms.titles import CheckedTitlesField
from disclosures.decisions.outcomes import SHOWING, outcomes_of
from disclosures.decisions.title_checks import with_unprinted_titles
from disclosures.models import (
    Appeal,
    AppealParty,
    DisclosureRequest,
    Document,
    EventKind,
    Finding,
    Outcome,
    OutcomeKind,
    Ruling,
)
from nerima_core.common.explicit_answers import question
from nerima_core.dispatches.models import Mode, approval_mode
from nerima_core.files.errors import FileRefused
from nerima_core.organization.municipality import organ_name
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_AGENT_FIELDS = ("agent_name", "agent_postcode", "agent_address")
_OTHER = "other"
_REQUESTER = "requester"
_AS_ADVISED = "as_advised"
_GRANTED = "granted"
_RULINGS = [one for one in Ruling.choices if one[0] != Ruling.WITHDRAWN]
_KEPT, _OPENED, _NARROWED = "kept", "opened", "narrowed"
_VERDICTS = {_KEPT: "不開示のままとする", _OPENED: "開示する", _NARROWED: "一部を開示する"}
_UNCONTESTED_HELP = (
    "争われた部分を全て開示するときは、他の部分が不開示のままでも「認容」です。"
    "争われていない部分は、「不開示のままとする」を選択します。"
)


class PersonForm(TwoColumnForm):
    """A base form for choosing who appeals or joins: the requester, a third party who was heard, or another person."""

    who = question("審査請求人", ())
    name = forms.CharField(label="氏名または名称", required=False, max_length=200)
    address = forms.CharField(label="住所または所在地", required=False, max_length=400)
    optional_notes = {
        "name": "その他の第三者のとき",
        "address": "その他の第三者のとき",
    }

    def set_person_choices(self, case: DisclosureRequest) -> None:
        """Set the choices of `who` to the requester, the request's third parties and "another third party"."""
        self.heard = {str(row.pk): row for row in case.third_parties.standing()}
        named = [(key, row.opened("name")) for key, row in self.heard.items()]
        cast(forms.ChoiceField, self.fields["who"]).choices = [
            (_REQUESTER, "請求者"),
            *named,
            (_OTHER, "その他の第三者"),
        ]

    def clean_who(self) -> str:
        """Return the key of the person chosen as appellant or participant, or "" if it is the requester."""
        who: str = self.cleaned_data["who"]
        return "" if who == _REQUESTER else who

    def clean(self) -> dict[str, Any]:
        """Require a name if "another third party" (その他の第三者) is chosen in `who`.

        For anyone else, reject a name, and an address that would be ignored.
        """
        given = self.cleaned_data
        if given.get("who") == _OTHER and given.get("name") == "":
            self.add_error("name", "氏名または名称を入力してください。")
        elif given.get("who", _OTHER) != _OTHER and (given.get("name") or self.has_stray_address()):
            self.add_error("who", "氏名や住所を入力するときは、「その他の第三者」を選択してください。")
        return given

    def has_stray_address(self) -> bool:
        """Return whether an address was entered that would be ignored for the person chosen in `who`."""
        return bool(self.cleaned_data.get("address"))

    @property
    def person(self) -> Person:
        """The chosen or entered person, built from the cleaned data."""
        given = self.cleaned_data
        heard = self.heard.get(given["who"]) if "who" in given else None
        return Person(heard, given.get("name", ""), given["address"], given.get("postcode", ""))


class AgentForm(TwoColumnForm):
    agent_name = forms.CharField(
        label="代理人の氏名", required=False, max_length=100, help_text="宛名になります。例：弁護士　見本　太郎"
    )
    agent_postcode = forms.CharField(label="代理人の郵便番号", required=False, max_length=10)
    agent_address = forms.CharField(label="代理人の住所または事務所", required=False, max_length=400)

    def arguments(self) -> dict[str, Any]:
        return {"agent": Agent(**{name: self.cleaned_data[name] for name in _AGENT_FIELDS})}


class PartyAgentForm(AgentForm):
    @staticmethod
    def of(party: AppealParty) -> dict[str, Any]:
        return {name: party.opened(name) for name in _AGENT_FIELDS}


class FileInactionAppealForm(AgentForm):
    """A form for receiving an appeal against inaction (不作為についての審査請求)."""

    SECTIONS: tuple[tuple[str, tuple[str, ...]], ...] = (("代理人（弁護士など）による審査請求のとき", _AGENT_FIELDS),)

    filed_on = date_field("審査請求のあった日", initial=timezone.localdate)
    organ = forms.ChoiceField(label="審査庁", help_text="審査請求書の宛先の実施機関を選択します。")
    claim = textarea_field("審査請求の趣旨", required=False)
    grounds = textarea_field("審査請求の理由", required=False)

    def __init__(self, *args: Any, about: DisclosureRequest | Outcome, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        organs = (
            ResponsibleOrgans(about.case).of_outcome(about)
            if isinstance(about, Outcome)
            else ResponsibleOrgans(about).of_notices()
        )
        self.organs: dict[str, Organ] = {str(organ.pk): organ for organ in organs if organ}
        if len(self.organs) > 1:
            named = [(key, organ_name(organ)) for key, organ in self.organs.items()]
            cast(forms.ChoiceField, self.fields["organ"]).choices = [("", "選択してください"), *named]
            self.fields["organ"].required = isinstance(about, Outcome) or len(ResponsibleOrgans(about).of_case()) > 1
        else:
            del self.fields["organ"]

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        organ = self.organs.get(given.get("organ", ""))
        return super().arguments() | {name: given[name] for name in ("filed_on", "claim", "grounds")} | {"organ": organ}


class FileAppealForm(PersonForm, FileInactionAppealForm):
    """A form for receiving an appeal (審査請求) against a decision.

    A third party can appeal only against a disclosure.
    """

    postcode = forms.CharField(label="郵便番号", required=False, max_length=10)
    asks_stay = forms.BooleanField(label="執行停止の申立ても、同じ日にあった", required=False)
    optional_notes = PersonForm.optional_notes | {
        "address": "請求者の住所が変わったとき、その他の第三者のとき",
        "postcode": "請求者の住所が変わったとき",
    }

    def __init__(self, *args: Any, about: Outcome, **kwargs: Any) -> None:
        super().__init__(*args, about=about, **kwargs)
        if about.kind in SHOWING or decision_in_force(about).discloses:
            self.set_person_choices(about.case)
        else:
            del self.fields["who"], self.fields["name"], self.fields["asks_stay"]
            self.optional_notes = self.optional_notes | {"address": self.optional_notes["postcode"]}

    def has_stray_address(self) -> bool:
        # The requester may have moved, so an address is allowed for them.
        return bool(self.cleaned_data["who"]) and super().has_stray_address()

    def clean(self) -> dict[str, Any]:
        """Reject a postcode unless it comes with the requester's new address."""
        given = super().clean()
        if given.get("postcode") and (given.get("who") or given.get("address") == ""):
            self.add_error("postcode", "郵便番号は、請求者の新しい住所とともに入力してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        return super().arguments() | {"appellant": self.person}


class JoinAppealForm(PersonForm):
    """A form for adding a participant (参加人) to an appeal."""

    joined_on = date_field("参加した日")
    opposes = forms.BooleanField(label="自己に関する情報の開示に反対している", required=False)

    def __init__(self, *args: Any, case: DisclosureRequest, on: date, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.set_person_choices(case)
        self.fields["who"].label = "参加人"
        self.fields["joined_on"].initial = on

    def arguments(self) -> dict[str, Any]:
        return {name: self.cleaned_data[name] for name in ("joined_on", "opposes")} | {"person": self.person}


class ConsultAppealForm(TwoColumnForm):
    """A form for recording the consultation (諮問) of the review board."""

    consulted_on = date_field("諮問した日")
    number = forms.CharField(label="諮問番号", max_length=20)

    @staticmethod
    def of(appeal: Appeal) -> dict[str, Any]:
        """Return the initial date and number of the appeal's consultation of the review board.

        The date defaults to today. It is already stored if the consultation letter (諮問書) is recorded as sent.
        """
        return {"consulted_on": appeal.consulted_on or timezone.localdate(), "number": appeal.consultation_number}


class ReviewDayForm(TwoColumnForm):
    review_on = date_field("答申を待つ期限", help_text="この日を過ぎると、状況の確認を要対応に表示します。")


def _verdict_on(words: str | None) -> str:
    if words is None:
        return _KEPT
    return _NARROWED if words else _OPENED


class VerdictsForm(TwoColumnForm):
    """A base form with a verdict field for each withheld part, placed after the field named by `parts_follow`."""

    parts_follow: str
    parts_note: str

    def implied_parts(self) -> part_rulings.Opened | None:
        """Return {} (disclose nothing) if the chosen conclusion rejects the appeal or finds it inadmissible.

        Otherwise return None: the user must choose for each withheld part.
        """
        return {} if self.cleaned_data.get(self.parts_follow) in (Ruling.REJECTED, Ruling.INADMISSIBLE) else None

    def add_part_fields(self, appeal: Appeal, opened: part_rulings.Opened | None) -> None:
        """Add fields for choosing whether to disclose each withheld part of the appealed decision.

        `opened` has the parts that were earlier chosen for disclosure; with None, nothing is preselected.
        """
        self.parts = {part_rulings.key_of(one): one for one in part_rulings.parts_at_issue(appeal)}
        if self.parts:
            self.fields[self.parts_follow].help_text = _UNCONTESTED_HELP
        order, self.optional_notes = list(self.fields), dict(self.optional_notes)
        for number, (key, part) in enumerate(self.parts.items()):
            words = (opened or {}).get(key)
            article = part.ground.article if part.ground else ""
            field = question(part_rulings.name_of(part), _VERDICTS, required=False, help_text=article)
            field.initial = None if opened is None else _verdict_on(words)
            self.fields[f"part_{number}"] = field
            self.fields[f"opens_{number}"] = forms.CharField(
                label=f"「{part.part}」のうち開示する箇所", required=False, max_length=400, initial=words
            )
            self.optional_notes[f"part_{number}"] = self.parts_note
            self.optional_notes[f"opens_{number}"] = "一部を開示するとき"
        self.order_fields([*order[: order.index(self.parts_follow) + 1], *list(self.fields)[len(order) :]])

    def clean(self) -> dict[str, Any]:
        """Validate the choice made for each withheld part, and replace those fields in the cleaned data with `opened`.

        It maps the key of each part to be disclosed to the portion that is disclosed, or to "" for all of it.
        """
        given, opened = self.cleaned_data, {}
        answers = [(given.pop(f"part_{at}", ""), given.pop(f"opens_{at}", "")) for at in range(len(self.parts))]
        if not any(verdict or words for verdict, words in answers):
            if not self.parts:
                return given
            if (implied := self.implied_parts()) is not None:
                return given | {"opened": implied}
        for number, (key, (verdict, words)) in enumerate(zip(self.parts, answers, strict=True)):
            if not verdict or (words and verdict != _NARROWED):
                self.add_error(f"part_{number}", "判断を選択してください。箇所を入力したときは「一部を開示する」です。")
            elif verdict == _NARROWED and not words:
                self.add_error(f"opens_{number}", "この部分のうち、開示する箇所を入力してください。")
            elif verdict != _KEPT:
                opened[key] = words
        return given | {"opened": opened}


class RuleAppealForm(VerdictsForm):
    """A form for the ruling (裁決) on an appeal, drafted from the review board's opinion (答申)."""

    ruling = forms.ChoiceField(
        label="裁決", choices=_RULINGS, widget=forms.RadioSelect(attrs={"class": "boxes choice-cards"})
    )
    grants_all = forms.BooleanField(
        label="請求の全部に応じる（全部開示、訂正または利用停止）こととする", required=False
    )
    finding = forms.ChoiceField(
        label="不作為についての宣言", required=False, choices=[("", "選択してください"), *Finding.choices]
    )
    reason = textarea_field("理由", 5, required=False, help_text="裁決書に記載されます。")
    departure_reason = textarea_field("答申と異なる理由", required=False)
    ruled_on = date_field("裁決した日", initial=timezone.localdate)
    optional_notes = {
        "finding": "認容するときに選択",
        "departure_reason": "答申と異なるときは必須",
        "ruled_on": "空欄のときは、裁決書の決裁の日",
    }
    parts_follow = "ruling"
    parts_note = "認容、一部認容を選択したときは必須"
    advised_parts: part_rulings.Opened | None = None

    def __init__(self, *args: Any, appeal: Appeal, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if appeal.outcome_id is not None:
            del self.fields["grants_all"], self.fields["finding"]
        if approval_mode() != Mode.NONE:
            self.fields["ruled_on"].required, self.fields["ruled_on"].initial = False, None
            self.SECTIONS = (("裁決書を別に作成し、決裁済みのとき", ("ruled_on",)),)
        if appeal.reported_on is None:
            del self.fields["departure_reason"]
            self.parts = {}
        else:
            self.add_part_fields(
                appeal, part_rulings.disclosed_parts(appeal, part_rulings.RULED) if appeal.draft_ruling else None
            )
            self._show_board_opinion(appeal)

    def _show_board_opinion(self, appeal: Appeal) -> None:
        """Show the review board's opinion (答申) beside each part, and add a choice that adopts the whole opinion."""
        self.advised = appeal.report_conclusion
        self.advised_parts = part_rulings.disclosed_parts(appeal, part_rulings.REPORTED)
        if self.advised:
            adoption = (_AS_ADVISED, f"答申のとおり（{appeal.get_report_conclusion_display()}）")
            cast(forms.ChoiceField, self.fields["ruling"]).choices = [adoption, *_RULINGS]
        if self.advised_parts is None:
            return
        for number, key in enumerate(self.parts):
            words = self.advised_parts.get(key)
            field = self.fields[f"part_{number}"]
            extent = f"（{words}）" if words else ""
            field.help_text = f"答申：{_VERDICTS[_verdict_on(words)]}{extent}　{field.help_text}"

    def implied_parts(self) -> part_rulings.Opened | None:
        return self.advised_parts if self.cleaned_data.get("ruling") == _AS_ADVISED else super().implied_parts()

    def clean(self) -> dict[str, Any]:
        given = super().clean()
        if given.get("ruling") != _AS_ADVISED:
            return given
        if not self.errors and self.advised_parts not in (None, given.setdefault("opened", self.advised_parts)):
            self.add_error("ruling", "部分ごとの判断が、答申と異なります。判断を改めるか、他の結論を選択してください。")
        return given | {"ruling": self.advised}

    @staticmethod
    def of(appeal: Appeal) -> dict[str, Any]:
        """Return the form's initial values from the draft ruling.

        Without a draft, only the reasons are suggested, from the review board's opinion (答申).
        """
        summary = appeal.opened("report_summary")
        advised = (
            summary and f"審査会の判断の要旨は、つぎのとおりである。\n{summary}\n以上を踏まえ、主文のとおり裁決する。"
        )
        return {
            "ruling": appeal.draft_ruling,
            "grants_all": appeal.draft_ruling == Ruling.UPHELD and not appeal.reported_on,
            "finding": appeal.inaction_finding,
            "reason": appeal.opened("ruling_reason") if appeal.draft_ruling else advised,
            "departure_reason": appeal.opened("departure_reason") if appeal.draft_ruling else "",
        }


class StayForm(TwoColumnForm):
    """A form for ordering or lifting a stay of execution (執行停止)."""

    happened_on = date_field("決定した日", initial=timezone.localdate)
    note = textarea_field(
        "理由", required=False, help_text="請求者への通知書に記載されます。第三者の氏名は入力しないでください。"
    )


class StayDecisionForm(StayForm):
    result = question("申立てに対する決定", [(_GRANTED, "執行停止をする"), ("refused", "執行停止をしない")])
    note = textarea_field(
        "理由",
        required=False,
        help_text="執行停止をするときは、請求者への通知書に記載されます。第三者の氏名は入力しないでください。",
    )
    field_order = ["result"]
    optional_notes = {"note": "執行停止をしないときは必須"}

    def arguments(self) -> dict[str, Any]:
        given = super().arguments()
        given["is_granted"] = given.pop("result") == _GRANTED
        return given


class PublicNoticeForm(TwoColumnForm):
    happened_on = date_field("公示を始めた日", initial=timezone.localdate)
    note = textarea_field(
        "送付できない理由と公示の方法", help_text="所在の調査の結果と、掲示や掲載の場所を入力します。"
    )


class NotifyPartyForm(TwoColumnForm):
    """A form with a date field for each notice that a party to the appeal is entitled to."""

    def __init__(self, *args: Any, party: AppealParty, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in required_notices(party):
            self.fields[name] = date_field(f"{NOTICES[name]}の日", required=False, initial=getattr(party, name))

    def arguments(self) -> dict[str, Any]:
        return {"days": {name: day for name, day in self.cleaned_data.items() if day}}


class AppealEventForm(TwoColumnForm):
    """A form for recording an event in an appeal's hearing (審理の経過)."""

    kind = forms.ChoiceField(
        label="手続", choices=[(kind, EventKind(kind).label) for kind in EVENT_LABELS], widget=forms.RadioSelect
    )
    happened_on = date_field("手続の日", initial=timezone.localdate)
    due_on = date_field("期限", required=False)
    note = textarea_field(
        "内容",
        required=False,
        help_text="補正を命ずる事項は、補正命令書に記載されます。補正、反論、意見および陳述の内容は、裁決書の下書きに記載されます。",
    )
    optional_notes = {"due_on": "補正命令、提出期限の設定、期日の指定では必須", "note": "補正命令では必須"}

    def narrow_to(self, kind: str) -> None:
        """Restrict the form to one kind of event, with that event's labels and required fields."""
        words = EVENT_LABELS[kind]
        self.optional_notes = {}
        self.fields["kind"].widget = forms.HiddenInput()
        self.fields["kind"].initial = kind
        self.fields["happened_on"].label = words.day
        self.fields["note"] = textarea_field(words.note, required=kind == EventKind.ORDER, help_text=words.note_help)
        if words.due:
            self.fields["due_on"].label = words.due
            self.fields["due_on"].required = True
        else:
            del self.fields["due_on"]


class ReportAppealForm(VerdictsForm):
    """A form for recording the review board's opinion (答申)."""

    reported_on = date_field("答申のあった日", initial=timezone.localdate)
    number = forms.CharField(label="答申番号", max_length=20, required=False)
    conclusion = forms.ChoiceField(label="答申の結論", choices=[("", "選択してください"), *_RULINGS])
    summary = textarea_field("答申の要旨", required=False, help_text="裁決書の理由の下書きになります。")
    pdf = forms.FileField(
        label="答申書（PDF）",
        required=False,
        widget=forms.FileInput(attrs={"data-limit": MAX_REPORT}),
        help_text="暗号化して保管します。",
    )
    parts_follow = "conclusion"
    parts_note = "結論が棄却、却下のときを除き必須"

    def __init__(self, *args: Any, appeal: Appeal, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.add_part_fields(appeal, part_rulings.disclosed_parts(appeal, part_rulings.REPORTED))

    def clean_pdf(self) -> bytes:
        """Return the uploaded PDF's validated content, or b"" without an upload, which keeps the stored file."""
        if not (upload := self.cleaned_data["pdf"]):
            return b""
        content: bytes = upload.read()
        try:
            check_board_opinion(upload.name, content)
        except FileRefused as refusal:
            raise forms.ValidationError(str(refusal)) from None
        return content

    @staticmethod
    def of(appeal: Appeal) -> dict[str, Any]:
        """Return the form's initial values from the stored opinion, so that it can be corrected."""
        return {
            "reported_on": appeal.reported_on or timezone.localdate(),
            "number": appeal.report_number,
            "conclusion": appeal.report_conclusion,
            "summary": appeal.opened("report_summary"),
        }


class RedecideForm(DocumentsForm):
    """A form for the new decision after a ruling (裁決に基づく決定).

    It edits the withheld parts, but not the documents.
    """

    decided_on = date_field("決定した日")
    reason = textarea_field("理由", required=False)
    notified_on = date_field("通知した日", required=False)
    optional_notes = DocumentsForm.optional_notes | {
        "reason": "請求に応じないときは必須",
        **dict.fromkeys(("decided_on", "notified_on"), "通知書を別に作成したときのみ"),
    }

    def __init__(self, *args: Any, appeal: Appeal, **kwargs: Any) -> None:
        super().__init__(*args, case=appeal.case, **kwargs)
        results = results_allowed(as_ruled(appeal))
        self.documents = documents_of(appeal)
        choices = [(one.value, outcomes_of(appeal.case)[one]) for one in results]
        self.fields["kind"] = forms.ChoiceField(label="決定", widget=forms.RadioSelect, choices=choices)
        del self.fields["lock"], self.fields["documents"]
        if OutcomeKind.PARTIAL not in results:
            self.fields.pop("withheld", None)
        else:
            titles = "、".join(f"{number}　{one.opened('title')}" for number, one in enumerate(self.documents, 1))
            numbers = f"「文書の行」には、つぎの番号を入力します：{titles}" if titles else ""
            opening = "新たに開示する部分は、その行を空欄にします。" if parts_before(appeal) else ""
            self.fields["withheld"].help_text = opening + (numbers if len(self.documents) > 1 else "")
        if approval_mode() != Mode.NONE:
            self.fields["decided_on"].required = False
            self.fields["decided_on"].help_text = "空欄のときは、通知書の決裁の日が、決定した日になります。"
        if appeal.draft_ruling:  # the approval (決裁) sets the dates
            del self.fields["decided_on"], self.fields["notified_on"]
        if untold := with_unprinted_titles(appeal, self.documents):
            self.fields["checked_titles"] = checked_titles = CheckedTitlesField()
            checked_titles.offer(untold)
            self.optional_notes = self.optional_notes | {"checked_titles": "開示しない部分があるときは必須"}
        self.order_fields(["kind", "withheld", "checked_titles", "reason", "decided_on", "notified_on"])

    @staticmethod
    def of(appeal: Appeal) -> dict[str, Any]:
        """Return the form's initial values from the new decision that follows the appeal's ruling.

        Before one is entered, the withheld parts come from the overturned decision, less what the ruling discloses.
        """
        numbers: dict[Any, str] = {one: str(number) for number, one in enumerate(documents_of(appeal), 1)}
        typed = None if drafted_on(appeal) else appeal.new_decided_on
        opened = part_rulings.disclosed_parts(appeal, part_rulings.RULED)
        parts = parts_after(appeal)
        if not appeal.new_kind:  # the parts of a draft are kept when further documents are found
            parts = parts or (part_rulings.parts_still_withheld(appeal, opened) if opened else parts_before(appeal))
            entered = {(part.document, part.part) for part in parts}
            parts += [part for part in searches.proposed_parts(appeal) if (part.document, part.part) not in entered]
        return {
            "kind": appeal.new_kind,
            "decided_on": typed or (timezone.localdate() if approval_mode() == Mode.NONE else None),
            "reason": appeal.opened("new_reason"),
            "notified_on": appeal.new_notified_on,
            "withheld": [
                {
                    "document": numbers.get(part.document, ""),
                    "part": part.part,
                    "ground": str(part.ground.pk) if part.ground else "",
                    "reason": part.reason,
                }
                for part in parts
                if part.document is None or part.document in numbers
            ],
        }

    def clean(self) -> dict[str, Any]:
        """Add `parts` to the cleaned data: the withheld rows as the DecryptedPart values that the service takes."""
        given = self.cleaned_data
        documents: list[Document | None] = [*self.documents] if self.documents else [None]
        found = self._found([{"title": "", "pages": ""}] * len(documents), given.get("withheld", []))
        given["parts"] = [
            DecryptedPart(document, held.part, held.ground, held.reason)
            for document, one in zip(documents, found, strict=True)
            for held in one.withheld
        ]
        return given

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        names = ("kind", "decided_on", "reason", "notified_on")
        about_documents = {"withheld": given["parts"], "checked_titles": given.get("checked_titles", ())}
        return {name: given.get(name) for name in names} | about_documents
