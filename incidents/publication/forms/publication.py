"""事故の公表の入力らん."""

from copy import copy
from typing import Any

from django import forms
from django.utils import timezone

from incidents.duties.forms.tellings import MOST_PERSONS
from incidents.models import Channel, Incident, Publication, Recipient, Statement, Strand, TimelineEvent
from incidents.models.choices import PaymentMeans
from incidents.models.quantities import total_persons
from incidents.publication import wording
from incidents.publication.publishing import HELD, PUBLISHING, names_in, names_told, public_texts
from incidents.publication.services.publishing import is_published
from incidents.statements.checks import has_former_contact
from incidents.statements.contacts import contact_on, contact_unit, last_telephone
from incidents.statements.facts import facts_of, quantities_of
from incidents.statements.form_items import other_organ
from incidents.statements.offered_lines import OfferedLinesForm
from incidents.statements.particulars import may_have_leaked, warns_of_fraud
from nerima_core.common import municipality
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.text import row_number
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.values.dates import Side
from nerima_core.common.wareki import Precision, format_date
from nerima_core.history.actions import typed_reason
from nerima_core.printing.prose.cleaning import clean
from nerima_core.web.forms import CaseForm, LockedForm, day_box, text_box

_WORDING_FACTS = ("receivers", "telephone", "payment_means", "recovery_note")
_MAILS = (Channel.MAIL, *wording.OPEN_ADDRESSES)
_ADVICE = ("warns_of_fraud", "asks_deletion")
_WITHOUT_RECEIVERS = (Channel.MEDIUM, Channel.PAPER, Channel.INTRUSION, Channel.RANSOMWARE)


class SummaryForm(LockedForm):
    """While the incident has no summary for outsiders, it asks what one is built from."""

    optional_notes = {**dict.fromkeys(("what", "way"), "文を直接入力しない場合は必須"), "public_summary": ""}
    optional_notes["whom"] = "相手がいる場合は必須"

    what = forms.CharField(
        label="書類・データの種類",
        required=False,
        max_length=80,
        help_text="例：通知書、申請者の一覧。本人の事情が分かる語（滞納、生活保護など）は避けてください。",
    )
    way = forms.ChoiceField(
        label="事故の起き方",
        required=False,
        choices=[("", "選択してください"), *((key, label) for key, (label, _) in wording.WAYS.items())],
    )
    whom = forms.CharField(
        label="渡った相手の種類",
        required=False,
        max_length=80,
        help_text="例：別の世帯、事業者1社。氏名や名称は入力しません。",
    )
    names_checked = forms.BooleanField(label="学校名・個人名と思われる語は、名前ではないことを確認した", required=False)

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.incident = incident
        if not self.asks_what_happened():
            del self.fields["what"], self.fields["way"], self.fields["whom"]
            return
        summary = self.fields["public_summary"]
        summary.required, summary.help_text = False, f"空欄の場合は、上の3項目から作成します。{summary.help_text}"
        self.initial |= {
            "public_summary": "",
            "whom": wording.RECIPIENTS.get(incident.recipient),
        }

    def ask_about_names(self, names: list[str]) -> None:
        """Ask for the confirmation only where there are such words, and name them."""
        if names:
            words = "、".join(dict.fromkeys(names))
            self.fields["names_checked"].label = f"学校名・個人名と思われる語（{words}）は、名前ではないことを確認した"
        else:
            del self.fields["names_checked"]

    def asks_what_happened(self) -> bool:
        """Whether the three fields are shown."""
        return wording.is_bare(wording.public_words(self.incident))

    def build_summary(self) -> None:
        """For `clean`: where none was typed."""
        given = self.cleaned_data
        if "way" not in self.fields or self.errors.keys() & {"what", "way", "whom", "public_summary"}:
            return
        if given["public_summary"] and not wording.is_bare(given["public_summary"]):
            return
        needed = ["what", "way", *(["whom"] if given["way"] and "{whom}" in wording.WAYS[given["way"]][1] else [])]
        for name in (missing := [name for name in needed if not given[name]]):
            self.add_error(name, f"何があったかを伝えるため、{self.fields[name].label}を入力してください。")
        if not missing:
            given["public_summary"] = wording.built_summary(self.incident, given["way"], given["what"], given["whom"])

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = {name: value for name, value in self.cleaned_data.items() if name not in ("what", "way", "whom")}
        return {"names_checked": False} | given


class WordingForm(SummaryForm, OfferedLinesForm):
    """対外的な件名と概要, and each line of the timeline that a press release prints."""

    opens_all = True
    field_order = ("what", "way", "whom", "receivers", "public_summary", "public_title", "contact", "telephone")

    public_title = forms.CharField(
        label="対外的な件名", max_length=150, help_text="プレスリリースの件名です。本人への通知の表題には使いません。"
    )
    public_summary = text_box(
        "対外的な概要",
        3,
        validators=[long_text],
        help_text="です・ます体で入力します。日付と人数は、別に記載されます。本人の事情が分かる語は避けてください。",
    )
    receivers = forms.IntegerField(
        label="受け取った方の人数",
        required=False,
        min_value=1,
        max_value=MOST_PERSONS,
        help_text="誤って受け取った人の数です。事業者の数は、ここには入力せず、概要に記載します。",
    )
    contact = text_box("問合せ先", 2, help_text="本人への通知とプレスリリースに記載します。")
    telephone = forms.CharField(label="問合せ先の電話番号", max_length=100)
    recovery_note = text_box(
        "回収・削除の経過",
        2,
        required=False,
        validators=[reason_text],
        help_text="本人への通知とプレスリリースに記載します。氏名や「Ａ宅」などの内部の表現は改めてください。",
    )
    payment_means = forms.ChoiceField(
        label="悪用のおそれがある支払手段",
        required=False,
        choices=[("", "選択してください"), *PaymentMeans.choices],
        help_text="身に覚えのない取引がないかを確認するよう、お願いする文に記載します。",
    )
    warns_of_fraud = forms.BooleanField(label="職員を名乗る不審な電話などへの注意を記載する", required=False)
    asks_deletion = forms.BooleanField(
        label="対象の方に、受信したメールの削除をお願いする",
        required=False,
        help_text="対象の方自身が、他の方のアドレスが見えるメールを受信した場合に選択します。",
    )

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, incident=incident, **kwargs)
        events = incident.events.in_use().exclude(strand=Strand.USAGE) if incident.has_private_note else ()
        self.lines = {f"line_{event.pk}": event for event in events}
        self.line_fields = [name for number, event in enumerate(events, 1) for name in self._offer_line(event, number)]
        if not (incident.telephone or incident.contact) and (telephone := last_telephone(incident)):
            self.initial["telephone"] = telephone
            self.fields["telephone"].help_text = "この課の前回の事故で入力した番号です。"
        self._ask_advice()
        self._ask_receivers()
        if not incident.recovery_note:
            del self.fields["recovery_note"]
        if incident.contact and not incident.telephone:
            self.fields["telephone"].required = False
            self.optional_notes = self.optional_notes | {"telephone": "問合せ先に記載がない場合に入力"}
        heading = "プレスリリースに記載する経緯（チェックを入れた行と、書き直した行のみ記載します）"
        self.SECTIONS = ((heading, tuple(self.line_fields)),)
        if has_former_contact(incident):
            note = "組織改正のため、課名を改めています。課名、係名、所在地および電話番号を確認してください。"
            self.fields["contact"].help_text = note
        texts = [str(field.value() or "") for field in self if field.name != "contact"]
        self.ask_about_names(names_in("\n".join(texts)))

    def _ask_receivers(self) -> None:
        incident = self.incident
        if incident.channel in _MAILS:
            return
        total = total_persons(quantities_of(incident))
        is_countless = incident.recipient in (Recipient.NOBODY, Recipient.UNSPECIFIED)
        is_needless = is_countless or incident.channel in _WITHOUT_RECEIVERS or (total and total.value == 1)
        if is_needless and not incident.receivers:
            del self.fields["receivers"]

    def _ask_advice(self) -> None:
        # The answer to 事故の起き方 can turn a plain mail into one with visible addresses.
        may_be_open = self.incident.channel == Channel.MAIL and "way" in self.fields
        if not (self.incident.channel in wording.OPEN_ADDRESSES or may_be_open or self.incident.asks_deletion):
            del self.fields["asks_deletion"]
        if not (may_have_leaked(self.incident) or self.incident.warns_of_fraud):
            del self.fields["warns_of_fraud"]
        if not (may_have_leaked(self.incident) and self.incident.risks_property):
            del self.fields["payment_means"]

    def _offer_line(self, event: TimelineEvent, number: int) -> list[str]:
        title = "　".join(filter(None, [f"経緯{number}", event.day.told(), event.time, event.text]))
        return self.offer_line(f"line_{event.pk}", title, "", event.text, event.public_text if event.is_worded else "")

    def _facts(self) -> dict[str, object]:
        facts = {name: self.cleaned_data[name] for name in (*_WORDING_FACTS, *_ADVICE) if name in self.fields}
        way = self.cleaned_data.get("way")
        if way in (Channel.MAIL, Channel.MAIL_CC) and self.incident.channel in ("", Channel.MAIL):
            facts["channel"] = way
        return facts

    def clean(self) -> None:
        """A summary that says what happened."""
        self.build_summary()

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """The office's wording, else the proposal; the contact is the first 所管 until another is named."""
        ours, names = municipality.current(), facts_of(incident, timezone.localdate()).departments
        contact = contact_on(incident.contact, timezone.localdate())
        organ = other_organ(Statement(incident=incident)) or ours.name
        unit = contact_unit(names or [ours.office])
        title = wording.proposed_title(incident)
        if department := wording.department_name(incident):
            title = f"{department}における{title}"
        return {
            "public_title": incident.public_title or title,
            "recovery_note": incident.recovery_note,
            "public_summary": wording.public_words(incident),
            "contact": contact or f"{f'{organ}　{unit}'.strip()}\n{ours.address}".strip(),
            "receivers": incident.receivers,
            "telephone": incident.telephone,
            "payment_means": incident.payment_means,
            "warns_of_fraud": warns_of_fraud(incident) if wording.is_worded(incident) else incident.warns_of_fraud,
            "asks_deletion": incident.asks_deletion,
            "lock": incident.lock,
        }

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        apart = {*self.line_fields, *_WORDING_FACTS, *_ADVICE}
        given = {name: value for name, value in super().arguments().items() if name not in apart}
        # A line that was added after the page was opened has not been seen, and is offered again.
        given["lines"] = {row.pk: self.confirmed_line(name) for name, row in self.lines.items() if name in self.data}
        given["facts"] = self._facts()
        given["contact"] = clean(given["contact"])
        return given | {"public_summary": clean(given["public_summary"])}


class DecidePublicationForm(SummaryForm):
    """公表方法の決定."""

    optional_notes = SummaryForm.optional_notes | {
        "publication_ground": "基準と異なる場合と保留する場合に入力",
        "held_until": "保留する場合は必須",
    }

    publication = forms.ChoiceField(
        label="公表方法", choices=[*Publication.choices, (HELD, "公表を保留する")], widget=forms.RadioSelect
    )
    held_until = day_box(
        "保留を見直す日", required=False, side=Side.FUTURE, help_text="事故を終了した後も、この日に要対応に表示します。"
    )
    publication_ground = text_box(
        "公表方法の理由",
        2,
        required=False,
        help_text=localize_lazy(
            "基準と異なる方法とする場合（区長の判断で直ちに公表する場合など）や、公表しない場合、保留する場合に入力します。"
            "氏名は入力しないでください。"
        ),
    )
    public_summary = text_box(
        "公表する内容",
        5,
        required=False,
        validators=[long_text],
        help_text="一般に公開されます。個人の氏名、学校の名称、本人を識別できる事情は入力しないでください。本人への通知とプレスリリースにも記載します。",
    )
    reason = text_box("訂正の理由", 2, help_text="公開しません。公表ページには、訂正した日を表示します。")
    published_on = day_box("公表日")
    field_order = (
        "publication",
        "publication_ground",
        "held_until",
        "what",
        "way",
        "whom",
        "public_summary",
        "names_checked",
    )

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, incident=incident, **kwargs)
        worded = copy(incident)
        typed = [self[name].value() or "" for name in ("public_summary", "what", "whom") if name in self.fields]
        worded.public_summary = "\n".join(filter(None, typed))
        self.ask_about_names(names_told(public_texts(worded)))
        if not is_published(incident):
            del self.fields["reason"], self.fields["published_on"]
            return
        del self.fields["held_until"]
        self.fields["published_on"].required = incident.published_on.precision == Precision.DAY  # a table's may not be
        for name in ("publication", "publication_ground"):
            self.fields[name].widget = forms.HiddenInput()

    def asks_what_happened(self) -> bool:
        """A correction begins from what is published."""
        return super().asks_what_happened() and not is_published(self.incident)

    def clean(self) -> None:
        """The desk's one click decides 直ちに公表 alone. The words are asked before it is published."""
        is_one_click = self.cleaned_data.get("publication") == Publication.AT_ONCE and "way" not in self.data
        if self.cleaned_data.get("publication") in PUBLISHING and not is_one_click:
            self.build_summary()
        if self.cleaned_data.get("publication") == HELD:
            for name, label in (("publication_ground", "保留する理由"), ("held_until", "保留を見直す日")):
                if name in self.cleaned_data and not self.cleaned_data[name]:
                    self.add_error(name, f"{label}を入力してください。")

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        day = incident.published_on
        shown = {"published_on": day.text if day.precision == Precision.DAY else ""}
        proposed = {"public_summary": wording.public_words(incident)}
        if incident.held_until:  # it is decided anew, and the hold's reason is no ground for that
            shown |= {"publication": "", "publication_ground": ""}
        if incident.published_facts:  # typed with the edit
            edits = incident.history.filter(action="edit_incident", published_facts__isnull=False)
            reasons = edits.order_by("-history_id").values_list("action", "action_label", "history_change_reason")
            shown["reason"] = next(filter(None, (typed_reason(*edit) for edit in reasons)), "")
        return super().of(incident) | shown | proposed

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = {"reason": "", "published_on": None} | super().arguments()
        if given["publication"] == HELD:
            return given | {"publication": Publication.WITHHELD}
        return given | {"held_until": None}


class PublishForm(CaseForm):
    """事故の公表."""

    published_on = day_box("公表日")
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        today = timezone.localdate()
        return {
            "lock": incident.lock,
            "published_on": format_date(min([*facts_of(incident, today).released_on, today])),
        }


class PublishBatchForm(CaseForm):
    """一括公表."""

    published_on = day_box("公表日")
    # The cases that the page showed: nobody publishes one that they have not seen.
    incidents = forms.TypedMultipleChoiceField(coerce=int, widget=forms.MultipleHiddenInput)

    def __init__(self, *args: Any, waiting: list[Incident], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        shown = [str(value) for value in self.data.getlist("incidents")] if self.is_bound else []
        keys = [row.pk for row in waiting]
        # What was shown and waits no more is refused by the service, which says why.
        self.fields["incidents"].choices = [(key, key) for key in {*keys, *filter(None, map(row_number, shown))}]
        self.fields["incidents"].initial = keys
        self.fields["published_on"].initial = format_date(timezone.localdate())
