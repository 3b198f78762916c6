"""事故の公表の入力らん."""

from typing import Any

from django import forms
from django.utils import timezone

from incidents.models import Incident, Publication
from incidents.publication.publishing import HELD, is_published
from incidents.statements.facts import facts_of
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.text import parse_pk
from nerima_core.common.values.dates import DateDirection
from nerima_core.common.wareki import Precision, format_date
from nerima_core.web.forms import TwoColumnForm, TwoColumnLockForm, date_field, textarea_field


class DecidePublicationForm(TwoColumnLockForm):
    """公表方法の決定."""

    optional_notes = {
        "publication_ground": "基準と異なる場合と保留する場合に入力",
        "held_until": "保留する場合は必須",
    }

    publication = forms.ChoiceField(
        label="公表方法", choices=[*Publication.choices, (HELD, "公表を保留する")], widget=forms.RadioSelect
    )
    held_until = date_field(
        "保留を見直す日",
        required=False,
        side=DateDirection.FUTURE,
        help_text="事故を終了した後も、この日に要対応に表示します。",
    )
    publication_ground = textarea_field(
        "公表方法の理由",
        2,
        required=False,
        help_text=localize_lazy(
            "基準と異なる方法とする場合（区長の判断で直ちに公表する場合など）や、公表しない場合、保留する場合に入力します。"
            "氏名は入力しないでください。"
        ),
    )
    reason = textarea_field("訂正の理由", 2, help_text="公開しません。公表ページには、訂正した日を表示します。")
    published_on = date_field("公表日")
    field_order = ("publication", "publication_ground", "held_until")

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not is_published(incident):
            del self.fields["reason"], self.fields["published_on"]
            return
        del self.fields["held_until"]
        self.fields["published_on"].required = incident.published_on.precision == Precision.DAY  # a table's may not be
        for name in ("publication", "publication_ground"):
            self.fields[name].widget = forms.HiddenInput()

    def clean(self) -> None:
        """A hold needs its reason and its day."""
        if self.cleaned_data.get("publication") == HELD:
            for name, label in (("publication_ground", "保留する理由"), ("held_until", "保留を見直す日")):
                if name in self.cleaned_data and not self.cleaned_data[name]:
                    self.add_error(name, f"{label}を入力してください。")

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        day = incident.published_on
        shown = {"published_on": day.text if day.precision == Precision.DAY else ""}
        if incident.held_until:  # it is decided anew, and the hold's reason is no ground for that
            shown |= {"publication": "", "publication_ground": ""}
        return super().of(incident) | shown

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = {"reason": "", "published_on": None} | super().arguments()
        if given["publication"] == HELD:
            return given | {"publication": Publication.WITHHELD}
        return given | {"held_until": None}


class PublishForm(TwoColumnForm):
    """事故の公表."""

    published_on = date_field("公表日")
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @classmethod
    def of(cls, incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        today = timezone.localdate()
        return {
            "lock": incident.lock,
            "published_on": format_date(min([*facts_of(incident, today).released_on, today])),
        }


class PublishBatchForm(TwoColumnForm):
    """一括公表."""

    published_on = date_field("公表日")
    # The cases that the page showed: nobody publishes one that they have not seen.
    incidents = forms.TypedMultipleChoiceField(coerce=int, widget=forms.MultipleHiddenInput)

    def __init__(self, *args: Any, waiting: list[Incident], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        shown = [str(value) for value in self.data.getlist("incidents")] if self.is_bound else []
        keys = [row.pk for row in waiting]
        # What was shown and waits no more is refused by the service, which says why.
        self.fields["incidents"].choices = [(key, key) for key in {*keys, *filter(None, map(parse_pk, shown))}]
        self.fields["incidents"].initial = keys
        self.fields["published_on"].initial = format_date(timezone.localdate())
