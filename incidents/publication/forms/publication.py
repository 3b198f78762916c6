"""事故の公表の入力らん."""

from typing import Any

from django import forms
from django.utils import timezone

from common import municipality
from common.municipality import localize_lazy
from common.text import row_number
from common.validators import long_text
from common.wareki import Precision, format_date
from incidents.models import Incident, Publication
from incidents.publication import wording
from incidents.publication.publishing import names_in
from incidents.publication.services.publishing import is_published
from incidents.statements.facts import facts_of
from printing.prose.cleaning import clean
from web.forms import CaseForm, LockedForm, day_box, text_box

_TELEPHONE = "\n電話　"


class WordingForm(LockedForm):
    """対外的な件名と概要."""

    public_title = forms.CharField(
        label="対外的な件名", max_length=150, help_text="プレスリリースの件名です。本人への通知の表題には使いません。"
    )
    public_summary = text_box(
        "対外的な概要",
        4,
        validators=[long_text],
        help_text="です・ます体で入力します。日付と人数は、別に記載されます。本人の事情が分かる語は避けてください。",
    )
    contact = text_box("問合せ先", 2, help_text="本人への通知とプレスリリースに記載します。")
    telephone = forms.CharField(label="問合せ先の電話番号", max_length=100)
    names_checked = forms.BooleanField(label="学校名・個人名と思われる語は、名前ではないことを確認した", required=False)
    reason = text_box("訂正の理由", 2, required=False, help_text="公表済みの概要を変更する場合に入力します。")

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_published(incident):
            del self.fields["reason"]
        if not names_in(f"{self['public_title'].value()} {self['public_summary'].value()}"):
            del self.fields["names_checked"]

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """The office's wording, else the proposal; the contact is the first 所管 until another is named."""
        ours, names = municipality.current(), facts_of(incident, timezone.localdate()).departments
        contact, _, telephone = incident.contact.partition(_TELEPHONE)
        return {
            "public_title": incident.public_title or wording.proposed_title(incident),
            "public_summary": wording.public_words(incident),
            "contact": contact or f"{ours.name}　{names[0] if names else ours.office}\n{ours.address}".strip(),
            "telephone": telephone.replace("\n", "　"),
            "lock": incident.lock,
        }

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = dict(self.cleaned_data)
        given["contact"] = clean(given["contact"]) + _TELEPHONE + given.pop("telephone")
        return given | {"public_summary": clean(given["public_summary"])}


class DecidePublicationForm(LockedForm):
    """公表方法の決定."""

    publication = forms.ChoiceField(label="公表方法", choices=Publication, widget=forms.RadioSelect)
    publication_ground = text_box(
        "公表方法の理由",
        2,
        required=False,
        help_text=localize_lazy(
            "基準と異なる方法とする場合（区長の判断で直ちに公表する場合など）や、公表しない場合に入力します。"
        ),
    )
    public_summary = text_box(
        "公表する内容",
        5,
        required=False,
        validators=[long_text],
        help_text="一般に公開されます。個人の氏名、学校の名称、本人を識別できる事情は入力しないでください。本人への通知とプレスリリースにも記載します。",
    )
    names_checked = forms.BooleanField(label="学校名・個人名と思われる語は、名前ではないことを確認した", required=False)
    reason = text_box("訂正の理由", 2, required=False, help_text="公表済みの内容を訂正する場合に入力します。")
    published_on = day_box("公表日")
    field_order = ("publication", "publication_ground", "public_summary", "names_checked", "published_on", "reason")

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_published(incident):
            del self.fields["reason"], self.fields["published_on"]
        elif incident.published_on.precision != Precision.DAY:  # taken over from a table: it may stay a month
            self.fields["published_on"].required = False

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        day = incident.published_on
        shown = {"published_on": day.text if day.precision == Precision.DAY else ""}
        proposed = {} if incident.publication else {"public_summary": wording.public_words(incident)}
        return super().of(incident) | shown | proposed

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        return {"reason": "", "published_on": None} | self.cleaned_data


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
