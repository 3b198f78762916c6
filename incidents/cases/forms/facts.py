"""事故の事実の入力らん: what a department and the office write alike."""

from typing import Any

from django import forms
from django.db.models import Q
from django.urls import reverse_lazy
from django.utils import timezone

from incidents import occurrence
from incidents.cases.forms.counts import CountForm
from incidents.cases.forms.registered import registered_fields
from incidents.cases.services.reporting import EDITABLE
from incidents.models import (
    ActorKind,
    CauseCertainty,
    CauseCode,
    Channel,
    Identifiability,
    IncidentKind,
    Recipient,
    Recovery,
    SecondaryDamage,
)
from incidents.models.choices import Harm, PaymentMeans
from incidents.models.incidents import HARMS
from incidents.publication import told
from nerima_core.common.fields import PartialDateFormField
from nerima_core.common.municipality import localize_lazy
from nerima_core.common.validators import long_text
from nerima_core.common.values import Read
from nerima_core.common.values.dates import Around
from nerima_core.common.wareki import PartialDate, Precision, era_of
from nerima_core.organization.feature_fields import hide_links
from nerima_core.web.forms import ECHO, textarea_field

IS_REPORTED = "個人情報保護委員会への報告にも記載します。氏名や内部のメモは入力しないでください。"
ONE_DAY = "one_day"  # query parameter of the echo: the field takes neither a range nor 不明
NOT_KNOWN = ("", "（未確認）")
STATE = (*HARMS, "recovery", "recovery_note", "secondary_damage", "secondary_damage_note")  # what became of the data
UNKNOWN = "unknown"  # of a radio button, which would open chosen if its value were empty
_KNOWN = {"": None, UNKNOWN: None, "yes": True, "no": False}
# What may be true, false or not known yet, and how one says each.
OPEN_QUESTIONS = {
    "has_special_care": ("要配慮個人情報", "含む", "含まない"),
    "has_my_number": ("特定個人情報", "含む", "含まない"),
    "risks_property": ("財産的被害のおそれ", "あり", "なし"),
    "is_wrongful": ("不正の目的のおそれ", "あり", "なし"),
    "is_encrypted": ("高度な暗号化等", "あり", "なし"),
    "loss_record_kept": ("持出し・使用の記録", "あり", "なし"),
}
_EXAMPLES = {
    "has_special_care": "病歴、障害、犯罪の経歴など",
    "has_my_number": "個人番号（マイナンバー）を含む個人情報",
    "risks_property": "クレジットカード番号などが不正に利用されるおそれ",
    "is_wrongful": "盗難、不正アクセス、不正な持出しなど",
    "is_encrypted": "第三者が読めないように暗号化し、その鍵も漏れていない",
}


class PastDayField(PartialDateFormField):
    """A day, a month or a year that is not after today."""

    def read(self, text: str) -> Read[PartialDate]:
        """Parse the text. The form and the echo both call this, so they refuse the same days."""
        found = super().read(text)
        today = timezone.localdate()
        if occurrence.is_after(found.value, today):
            raise forms.ValidationError(occurrence.not_yet_message(found.value, today))
        return found


class OccurrenceField(PastDayField):
    """発生日: a date, a range, or 不明."""

    def parse(self, text: str, around: Around) -> PartialDate:
        """Raises ValueError."""
        return occurrence.parse(text, around=around)

    def understood(self, day: PartialDate) -> dict[str, str]:
        """As for every date, with 期間 and what 不明 means."""
        if occurrence.is_unknown(day):
            return {"understood": occurrence.display(day), "precision": "" if day else "発覚日の年度に計上します"}
        precision = str(day.precision.label) if day and day.precision != Precision.DAY else ""
        return {
            "understood": occurrence.display(day),
            "precision": "期間" if occurrence.ends_of(day) else precision,
            "era": era_of(day.start).name if day.start and told.lacks_era(day.text) else "",
        }

    def validate(self, value: PartialDate) -> None:
        """不明 is an answer."""
        if not occurrence.is_unknown(value):
            super().validate(value)


def day_box(label: str, *, required: bool = False, help_text: str = "") -> PartialDateFormField:
    """A day, a month or a year, with an echo of what was understood."""
    return PartialDateFormField(label=label, required=required, help_text=help_text, widget=forms.TextInput(attrs=ECHO))


def past_day_box(label: str, *, help_text: str = "") -> PastDayField:
    """Return an optional field for a day on which something has already happened, with its echo."""
    echo = ECHO | {"data-date-echo": reverse_lazy("occurrence_echo", query={ONE_DAY: 1})}
    return PastDayField(label=label, required=False, help_text=help_text, widget=forms.TextInput(attrs=echo))


def choice(label: str, choices: type, **options: Any) -> forms.ChoiceField:
    """One of a few answers, or none yet."""
    return forms.ChoiceField(label=label, choices=[NOT_KNOWN, *choices.choices], required=False, **options)  # type: ignore[attr-defined]


class IncidentForm(CountForm):
    """事故: what a department knows in the first minutes, and behind it what is found out later."""

    SECTIONS = (
        ("情報の状態と回収", (*STATE, "channel", "recipient", "receivers")),
        ("委員会への報告に記載する事項", ("finder", "media", "remarks")),
        (
            "個人情報",
            (
                "data_items", "item_change", "identifiability", "has_special_care", "has_my_number", "risks_property",
                "payment_means", "is_wrongful", "is_encrypted", "loss_record_kept",
            ),
        ),
        ("原因", ("cause_code", "cause", "cause_certainty")),
        (
            "相手方と台帳",
            ("actor_note", "partner", "activity", "outsourcing", "contract_version", "provision", "personal_file"),
        ),
    )  # fmt: skip

    title = forms.CharField(label="件名", max_length=200, help_text="例：就学援助の通知の誤送付")
    kind = forms.ModelChoiceField(label="種別", queryset=IncidentKind.objects.none(), empty_label="選択してください")
    occurred_on = OccurrenceField(
        label="発生日",
        widget=forms.TextInput(attrs={"data-date-echo": reverse_lazy("occurrence_echo")}),
        help_text="判明している範囲で入力します。例：令和3年11月30日、令和3年11月、令和3年5月～7月、不明",
    )
    noticed_on = past_day_box(
        "発覚日",
        help_text=localize_lazy(
            "区または委託先などが最初に事態を知った日。区直営の事故では、報告期限をこの日から数えます。"
        ),
    )
    department_knew_on = past_day_box(
        "所管課が知った日", help_text="委託先などの事故では、連絡を受けた日。報告期限は、この日から数えます。"
    )
    summary = textarea_field(
        "内容",
        5,
        validators=[long_text],
        help_text=f"日時、場所、対象、漏えい先を入力します。{IS_REPORTED}",
    )
    channel = choice("発生経路", Channel)
    leakage = choice(
        "漏えい",
        Harm,
        help_text="外部に流出した、または閲覧された。特定個人情報の違法な利用・提供は、「なし」でも報告します。",
    )
    loss = choice("滅失", Harm, help_text="誤廃棄、紛失などで、内容が失われた。見つかった場合は「なし」")
    damage = choice("毀損", Harm, help_text="改ざん、暗号化などで、利用できなくなった")
    recipient = choice("漏えい先", Recipient)
    recovery = choice("回収の状況", Recovery)
    recovery_note = textarea_field(
        "回収・削除の経過", 2, required=False, help_text=f"例：ページを削除した。{IS_REPORTED}"
    )
    secondary_damage = choice("二次被害", SecondaryDamage)
    secondary_damage_note = textarea_field("二次被害の内容", 2, required=False, help_text=IS_REPORTED)
    data_items = textarea_field("個人情報の項目", 2, required=False, help_text="例：氏名、住所")
    payment_means = choice("悪用のおそれがある支払手段", PaymentMeans)
    identifiability = choice("本人の識別", Identifiability, help_text="漏れた情報から、誰のものかが分かるか")
    cause_code = forms.ModelChoiceField(
        label="原因の分類", queryset=CauseCode.objects.none(), required=False, empty_label=NOT_KNOWN[1]
    )
    cause = textarea_field("原因", 3, required=False, help_text=IS_REPORTED)
    cause_certainty = choice("原因の確度", CauseCertainty, help_text="原因がどこまで確かか")
    actor = forms.ChoiceField(label="発生元", choices=[("", "選択してください"), *ActorKind.choices])
    actor_note = forms.CharField(
        label="発生元の補足", required=False, max_length=80, help_text=localize_lazy(f"例：区内病院。{IS_REPORTED}")
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name, (label, yes, no) in OPEN_QUESTIONS.items():
            answers = [NOT_KNOWN, ("yes", yes), ("no", no)]
            self.fields[name] = forms.ChoiceField(
                label=label, choices=answers, required=False, help_text=_EXAMPLES.get(name, "")
            )
        self.fields |= (links := registered_fields())
        hide_links(self, *links)
        today = timezone.localdate()
        # What the case bears already stays a choice when the ward no longer distinguishes it.
        for name, model in (("kind", IncidentKind), ("cause_code", CauseCode)):
            standing = Q(pk__in=model.objects.as_of(today)) | Q(pk=getattr(self.initial.get(name), "pk", None))
            self.fields[name].queryset = model.objects.filter(standing)

    def values(self) -> dict[str, Any]:
        """What a service takes of EDITABLE."""
        given = {name: value for name, value in self.cleaned_data.items() if name in EDITABLE}
        return given | {name: _KNOWN[given[name]] for name in OPEN_QUESTIONS if name in given}
