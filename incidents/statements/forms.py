"""事故の書類の入力らん."""

import re
from typing import Any

from django import forms
from django.utils import timezone

from incidents.cases.forms.counts import CountForm
from incidents.cases.forms.facts import NOT_KNOWN
from incidents.cases.forms.items import ANSWER, ItemsForm
from incidents.ditto import is_ditto
from incidents.duties import owed_laws
from incidents.duties.applicable_laws import read_scope
from incidents.models import (
    LEAK_REPORTS,
    Incident,
    IncidentStatus,
    SecondaryDamage,
    Statement,
    StatementKind,
    StatementSection,
    Style,
)
from incidents.models.choices import MEDIA
from incidents.models.incidents import HARMS
from incidents.models.statements import CHANGES, NOT_STATED, OWN_WORDS, UNKNOWN_YET
from incidents.public_explanation.rewording_field import add_rewording_checkbox
from incidents.public_explanation.status import explanation_status
from incidents.public_explanation.text_suggestions import explained_facts
from incidents.statements.checks import has_letterhead, sections_to_edit
from incidents.statements.choice_forms import ChoicesForm
from incidents.statements.completeness import (
    is_item,
    is_named_gap,
    label_of,
    missing_parts,
    states_a_fact,
)
from incidents.statements.contacts import last_mail_address
from incidents.statements.form_items import DATED_AT_ISSUE, unreported
from incidents.statements.joint_releases import candidates
from incidents.statements.missing_facts import (
    COLUMNS,
    Counts,
    answered_since,
    event_lines,
    measure_lines,
    unknown_facts,
)
from incidents.statements.open_items import DAY, OpenItemsForm
from incidents.timeline.chronicle_reading import Line
from nerima_core.common.breach_rules import Law
from nerima_core.common.formfields import RowsChosenField, WholeDateField
from nerima_core.common.validators import long_text, reason_text
from nerima_core.common.values.dates import DateDirection
from nerima_core.common.wareki import format_date
from nerima_core.organization.features import is_on
from nerima_core.organization.models import User
from nerima_core.printing.letterhead import NO_SEAL, SEALS
from nerima_core.printing.prose.paste_cleanup import clean
from nerima_core.printing.prose.placeholders import TO_FILL, has_blank
from nerima_core.web.forms import ECHO, TwoColumnForm, date_field, textarea_field, textarea_widget

_HINTS = {
    Style.TIMELINE: "1行に1つ、「日付｜内容」。日付を空けると上の行と同じ日、「｜」のない行は日の行になります。",
    Style.LIST: "1行に1つ。「・」や「（１）」も入力します。",
}
_HELP = {
    "changes": "1行に1つ入力します。",
    OWN_WORDS: "前回の後に分かったことや行ったことを、文で入力します。この書類だけに記載します。",
    "finder": "例：職員、委託先、本人、本人以外の住民。氏名は入力しません。",
    "media": "例：紙、電子メール、USBメモリ",
    "contact": "他の課を問合せ先にする場合は、課名、所在地および電話番号を併せて変更します。",
    "other": "ない場合は「なし」と入力します。入力した事項は、後の報告にも記載します。",
    "events": "時系列で、1行に1つ入力します。",
}
_EVENTS_HELP = "1行に「日付 時刻 内容」。例：12月3日 午前10時 受信者から連絡"
_FACT_HELP = {"events": _EVENTS_HELP, "measures": "1行に1つ入力します。事故に登録し、後の報告にも記載します。"}
_GOES_OUT = "このまま個人情報保護委員会に報告します。氏名や内部のメモがあれば、除いてください。"
_OF_ROWS = (CHANGES, "events", "measures", "person_response")
_MEASURE_DAYS = {"measures_due_on": "再発防止策の実施期限", "measures_done_on": "再発防止策の完了日"}
_BLANK = re.compile(rf"(\S+)　{TO_FILL}")


class DraftStatementForm(TwoColumnForm):
    """書類の作成."""

    optional_notes = {"law": "委員会への報告では必須"}

    kind = forms.ChoiceField(label="種類", choices=lambda: [one for one in StatementKind.choices if is_on(one[0])])
    law = forms.ChoiceField(label="法律", required=False, help_text="漏えい等報告の場合に選択します。")
    is_voluntary = forms.BooleanField(
        label="任意の報告",
        required=False,
        help_text="報告義務のない事故を、個人情報保護委員会に報告する場合に選択します。",
    )
    paper_day = date_field("書類の日付", help_text=f"この日の様式で作成します。{DATED_AT_ISSUE}")
    others = RowsChosenField(
        label="併せて発表する事故",
        queryset=Incident.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        help_text="複数の事故を1つのプレスリリースで発表するときに選択します。",
    )

    def __init__(self, *args: Any, incident: Incident, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        laws = {*read_scope(incident, is_answered=True).laws, *incident.statements.values_list("law", flat=True)}
        self.fields["law"].choices = [("", "（なし）"), *(choice for choice in Law.choices if choice[0] in laws)]
        if len(owed := owed_laws(incident)) == 1 and not self.initial.get("law"):
            self.initial["law"] = owed[0].value
        self.fields["paper_day"].initial = format_date(timezone.localdate())
        others = self.fields["others"]
        others.queryset = candidates(incident, timezone.localdate())
        others.label_from_instance = lambda other: f"{other}（{other.occurred_words}）"
        if not self.is_bound and not others.queryset.exists():
            del self.fields["others"]

    def clean(self) -> dict[str, Any]:
        """A law for a 漏えい等報告, and for nothing else."""
        given = super().clean() or {}
        is_leak_report = given.get("kind") in LEAK_REPORTS
        if is_leak_report and not given.get("law") and "law" not in self.errors:
            self.add_error("law", "報告の根拠となる法律を選択してください。")
        if not is_leak_report:
            given["law"] = ""
        return given


def _has_labelled_blanks(section: StatementSection) -> bool:
    """Whether it has blanks, and each is a line like 「電話　（記入してください）」."""
    blanks = [line for line in section.text.split("\n") if has_blank(line)]
    return bool(section.heading and blanks) and all(map(_BLANK.fullmatch, blanks))


class CompleteStatementForm(ItemsForm, CountForm, OpenItemsForm, ChoicesForm):
    """必要事項の入力: what a draft, saved or not, still lacks. What may stay unknown, or is known, is folded away."""

    number = forms.CharField(label="文書番号", max_length=40, required=False)
    seal = forms.ChoiceField(label="公印", choices=SEALS, required=False)
    issuer = forms.CharField(label="発出者", max_length=200, required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, statement: Statement, actor: User, is_whole: bool = False, **kwargs: Any) -> None:
        """The desk asks only for what is lacking. On its own page the form `is_whole`, with every other text."""
        super().__init__(*args, **kwargs)
        self.optional_notes = {"measures_due_on": "未実施の場合に入力", "measures_done_on": "実施済みの場合に入力"}
        self.templates: dict[str, list[str]] = {}  # by key, the lines of a section whose blanks are asked one by one
        self.statement, sections, is_headed = statement, sections_to_edit(statement), has_letterhead(statement)
        self.needed = frozenset(one.field for one in missing_parts(statement, sections, has_letterhead=is_headed))
        if not is_headed:
            del self.fields["number"], self.fields["seal"]
        if "issuer" not in self.needed and not is_whole:
            del self.fields["issuer"]
        self.unknown = unknown_facts(statement)
        self.gaps: dict[str, str] = {}  # by key, what stands in a section whose field is left empty
        first = set(self.fields) | self._ask_sections(sections, actor, is_headed=is_headed)
        self.reviewed = self._show_unreported(sections)
        self.add_investigated_checkboxes(self.unknown)
        first |= {*self.choice_names, *self.reviewed}
        if "text_secondary_damage" in self.needed and "secondary_damage" in self.fields:
            self.needed = self.needed - {"text_secondary_damage"} | {"secondary_damage"}
            first.add("text_secondary_damage")
        self.proposed = self._propose_texts()
        if "text_measures" in first:
            first |= set(_MEASURE_DAYS)
        folded = tuple(name for name in self.fields if name not in {*first, *self.needed, *self.count_names[1:]})
        known = self._offer_facts({section.key for section in sections})
        self.ask_item_change(statement.incident, "fact_data_items")
        add_rewording_checkbox(self, statement.incident, "内容、原因などの文", after="fact_summary")
        is_withdrawal = statement.incident.status == IncidentStatus.CANCELLED
        if not is_withdrawal or any(row.follow_up_on for row in sections):
            self.add_open_item_fields(statement.kind, sections)
        asked = {name.removeprefix("text_") for name in self.fields if name.startswith("text_") or name == "persons"}
        answered = [row.key for row in sections if not (row.follow_up_on or row.key in asked)]
        self.SECTIONS = (
            ("未入力の項目（判明している場合に入力）", folded),
            ("入力済みの内容の変更、経緯の追加", ("is_rewording", *known)),
            ("入力済みの項目に、未判明の点がある場合", tuple(f"open_{key}" for key in answered)),
            ("件名、日付、報告の文の変更", self._offer_texts(sections) if is_whole else ()),
        )

    @staticmethod
    def of(statement: Statement) -> dict[str, Any]:
        shown = {name: getattr(statement, name) for name in ("title", "issuer", "number", "lock")}
        shown |= {"seal": statement.seal or NO_SEAL, "paper_day": format_date(statement.paper_day)}
        return shown | {f"text_{section.key}": section.text for section in sections_to_edit(statement)}

    def _offer_texts(self, sections: list[StatementSection]) -> tuple[str, ...]:
        """Add a field for each text that has none yet, and return the names of those to fold away."""
        self.fields["title"] = forms.CharField(label="件名", max_length=200, required=False)
        self.fields["paper_day"] = date_field("書類の日付", required=False, help_text=DATED_AT_ISSUE)
        names = []
        for section in sections:
            name = f"text_{section.key}"
            is_count = section.key == "persons" and section.key in self.unknown
            if not (name in self.fields or section.key in self.templates or is_count):
                self._ask(section, is_fact=False)
                self.fields[name].show_hidden_initial = True
                names.append(name)
        self.reviewed += names
        return ("title", "paper_day", *(() if "issuer" in self.needed else ("issuer",)), *names)

    def _propose_texts(self) -> dict[str, str]:
        """Fill in, by key of section, the likely answers to what must be answered. These fields are in view."""
        likely = {"other": "なし", "media": MEDIA.get(self.statement.incident.channel, "")}
        if self.statement.kind == StatementKind.FINAL:
            likely |= {
                key: text for key, text in explained_facts(self.statement.incident).items() if key in self.unknown
            }
        names = {key: f"text_{key}" for key in likely}
        texts = {key: likely[key] for key, name in names.items() if name in self.needed and not self.initial.get(name)}
        self.initial |= {names[key]: text for key, text in texts.items()}
        blanks = {key: "\n".join(lines) for key, lines in self.templates.items()}
        return texts | {key: text.replace(TO_FILL, self._left_blank(key)) for key, text in blanks.items()}

    def _ask_sections(self, sections: list[StatementSection], actor: User, *, is_headed: bool) -> set[str]:
        """A field for each gap; the names of those that stay in view, though the paper can leave without them."""
        statement, first = self.statement, set()
        for section in self._still_to_ask(sections):
            key = section.key
            is_fact = key in self.unknown
            is_gap = section.text in ("", UNKNOWN_YET)
            is_open = is_gap and (is_fact or is_item(statement.kind, section))
            is_own = key == OWN_WORDS
            is_asked = f"text_{key}" in self.needed or is_open or section.follow_up_on or is_own
            # A 速報 often leaves before the notice, and only the office knows what is planned.
            is_plan = key == "person_response" and is_open
            if is_own or is_plan or self.choose_text(section):
                first.add(f"text_{key}")
            if is_asked and key == "persons" and is_fact:
                self._ask_persons()
                if section.follow_up_on or statement.kind != StatementKind.PROMPT:
                    first.add("persons")
            elif _has_labelled_blanks(section):
                self._ask_blanks(section, actor)
                first |= {name for name in self.fields if name.startswith(f"blank_{key}_")}
            elif is_asked and f"text_{key}" not in self.fields:
                self._ask(section, is_fact=is_fact)
            if key == "events" or section.follow_up_on or (is_fact and statement.kind != StatementKind.PROMPT):
                first.add(f"text_{key}")
            if key == "discovered" and "text_discovered" in self.fields:
                first.add(self._ask_day_of_discovery())
            if is_headed and key == "contact":
                first.add(self._offer_contact(section))
        return first

    def _show_unreported(self, sections: list[StatementSection]) -> list[str]:
        """Put in view the sections that are made of a department's lines, until a report has printed them."""
        names = []
        for section in sections:
            name = f"text_{section.key}"
            is_of_rows = section.key in _OF_ROWS and section.key not in self.unknown
            if is_of_rows and name not in self.fields and unreported(self.statement, section.text):
                self._ask(section, is_fact=False)
                is_carried = section.key != CHANGES
                self.fields[name].help_text = _GOES_OUT + "ここで改めた文は、後の報告にも記載します。" * is_carried
                self.fields[name].show_hidden_initial = True
                names.append(name)
        return names

    def _ask_persons(self) -> None:
        """The count goes to the incident as a number, and the paper prints it from there."""
        incident = self.statement.incident
        self.add_count_fields(incident.quantities.filter(is_removed=False))
        if "text_persons" in self.needed:
            self.needed = self.needed - {"text_persons"} | {"persons"}

    def _still_to_ask(self, sections: list[StatementSection]) -> list[StatementSection]:
        """Leave out the gaps that the case has filled since, unless an answer to one was sent all the same."""
        sent = {re.sub(r"^(text|blank)_|_\d+$", "", name) for name in self.data}
        answered = answered_since(self.statement, sections) - sent
        return [section for section in sections if section.key not in answered or section.follow_up_on]

    def _offer_facts(self, keys: set[str]) -> tuple[str, ...]:
        """Fields for the case's own values that the paper prints; the names of those to fold away."""
        incident = self.statement.incident
        if incident.status != IncidentStatus.OPEN:
            return ()
        columns = [name for key, name in COLUMNS.items() if key in keys and f"text_{key}" not in self.fields]
        if "text_secondary_damage" not in self.fields:
            columns += ["secondary_damage", "secondary_damage_note"]
        if incident.actor_note and "contractor" in keys:
            columns.append("actor_note")
        folded = [f"fact_{name}" for name in columns]
        if incident.recovery:
            folded = ["fact_recovery", "fact_recovery_note", *folded]
        if "data_items" in columns:
            folded.insert(folded.index("fact_data_items") + 1, ANSWER)
        columns.append("summary")  # in view: only the Commission reads the department's own words
        for name in (*HARMS, "recovery", "recovery_note", *columns):
            column = Incident._meta.get_field(name)
            options: dict[str, Any] = {"widget": textarea_widget(2), "validators": column.validators}
            if column.max_length:
                del options["widget"]
            if column.choices:
                options = {"choices": [NOT_KNOWN, *column.choices]}
            self.fields[f"fact_{name}"] = column.formfield(
                initial=getattr(incident, name), show_hidden_initial=True, required=False, **options
            )
        self.fields["fact_recovery_note"].help_text = "例：受信者に削除を依頼し、削除を確認しました。"
        unread = self._point_out_texts([name for name in ("recovery_note", *columns) if name != "secondary_damage"])
        if "events" in keys and "events" not in self.unknown:
            self.fields["more_events"] = textarea_field("経緯の追加", 2, required=False, help_text=_EVENTS_HELP)
        return (*(name for name in folded if name not in unread), "more_events")

    def _point_out_texts(self, columns: list[str]) -> list[str]:
        """Return the fields of those that no report has printed yet. The account's cause stands beside the cause."""
        incident = self.statement.incident
        names = [f"fact_{name}" for name in columns if unreported(self.statement, getattr(incident, name))]
        for name in names:
            self.fields[name].help_text = _GOES_OUT
        account = explanation_status(incident).account if "cause" in columns else None
        if account and account.cause != incident.cause:
            self.fields["fact_cause"].help_text += f"対外説明の原因：{account.cause}"
        return names

    def clean_text_events(self) -> str:
        """Refuse a line that cannot be read."""
        if "events" in self.unknown:
            event_lines(self.cleaned_data["text_events"], self.statement.incident)
        return self.cleaned_data["text_events"]

    def clean_more_events(self) -> list[Line]:
        """As read."""
        return event_lines(self.cleaned_data["more_events"], self.statement.incident)

    def clean(self) -> dict[str, Any]:
        """Measures without a day."""
        given = super().clean()
        if (done_on := given.get("measures_done_on")) and done_on > timezone.localdate():
            self.add_error("measures_done_on", "完了日が未来の日付です。未実施の場合は、実施期限に入力してください。")
        is_dated = done_on or given.get("open_measures")
        if "measures_due_on" in given and not is_dated:
            typed = given.get("text_measures", "")
            day, occurred_on = self.cleaned_data["measures_due_on"], self.statement.incident.occurred_on.start
            if states_a_fact("\n".join(measure_lines(typed))) and not (day and day >= (occurred_on or day)):
                self.add_error(
                    "measures_due_on", "再発防止策の期限（事故の発生日以降の日）か、完了日を入力してください。"
                )
        return self.cleaned_data

    def _ask_day_of_discovery(self) -> str:
        """The name of its field, which takes a date and is never folded away: the deadlines count from that day."""
        field = self.fields["text_discovered"]
        field.widget = forms.TextInput(attrs=ECHO)
        field.help_text = f"報告期限の起算日です。年月日まで入力します。{field.help_text}"
        return "text_discovered"

    def _offer_contact(self, section: StatementSection) -> str:
        """The name of the field in which the contact can be changed; its blanks keep their own fields."""
        if section.key not in self.templates:
            self._ask(section, is_fact=False)
            return "text_contact"
        lines = [line for line in self.templates[section.key] if not has_blank(line)]
        self.fields["contact_lines"] = textarea_field(
            section.heading,
            max(2, len(lines)),
            required=False,
            initial="\n".join(lines),
            validators=[long_text],
            help_text=_HELP["contact"],
        )
        return "contact_lines"

    def _ask_blanks(self, section: StatementSection, actor: User) -> None:
        lines = self.templates[section.key] = section.text.split("\n")
        for place, line in enumerate(lines):
            if blank := _BLANK.fullmatch(line):
                name = f"blank_{section.key}_{place}"
                self.fields[name] = forms.CharField(
                    label=f"{section.heading}の{blank[1]}",
                    max_length=200,
                    required=False,
                    initial=actor.name if blank[1] == "担当者" else None,
                )
                if blank[1] == "メール" and (address := last_mail_address()):
                    self.fields[name].initial = address
                    self.fields[name].help_text = "前回の報告で入力したアドレスです。"
                if self._left_blank(section.key) == TO_FILL:
                    self.needed |= {name}

    def _left_blank(self, key: str) -> str:
        """A contractor that nobody can name yet holds up no 速報."""
        return NOT_STATED if (self.statement.kind, key) == (StatementKind.PROMPT, "contractor") else TO_FILL

    def _ask(self, section: StatementSection, *, is_fact: bool) -> None:
        name = label_of(section)
        hint = _HELP.get(section.key) or _HINTS.get(Style(section.style), "")
        if is_fact:
            hint = f"{_FACT_HELP.get(section.key) or _HELP.get(section.key, '')}"
        if is_fact and section.key == "secondary_damage":
            self.fields["secondary_damage"] = forms.ChoiceField(
                label="二次被害", choices=SecondaryDamage, required=False, widget=forms.RadioSelect
            )
            name = "二次被害の内容"
        self.fields[f"text_{section.key}"] = textarea_field(
            name,
            max(2, section.text.count("\n") + 1),
            required=False,
            validators=[reason_text if is_fact else long_text],
            help_text=hint,
        )
        if is_fact and section.key == "measures":
            self.fields |= {name: date_field(label, required=False) for name, label in _MEASURE_DAYS.items()}
        if is_fact and section.text == section.drafted == UNKNOWN_YET:  # the mark beside the field prints that
            self.initial[f"text_{section.key}"] = ""
        if is_fact and section.drafted == UNKNOWN_YET:
            self.gaps[section.key] = UNKNOWN_YET

    def clean_text_discovered(self) -> str:
        """A whole date, or words that say that it is not known."""
        text: str = self.cleaned_data["text_discovered"]
        if "discovered" not in self.unknown or text in ("", UNKNOWN_YET) or is_named_gap(text):
            return text
        return format_date(WholeDateField(side=DateDirection.PAST).clean(text))

    def clean_text_cause(self) -> str:
        """The case refuses 「同上」 as its cause."""
        cause: str = self.cleaned_data["text_cause"]
        if is_ditto(cause):
            raise forms.ValidationError("「同上」ではなく、この事故の原因を入力してください。")
        return cause

    def arguments(self) -> dict[str, Any]:
        """The service's arguments. A gap that opened after the page was served has no field there, and stays."""
        apart = {*self.count_names, "quantities", "handled", *self.choice_names}
        apart |= {name for name in self.reviewed if name not in self.changed_data}
        given = {name: value for name, value in self.cleaned_data.items() if name in self.data and name not in apart}
        if self.has_new_counts:
            given["counts"] = Counts(self.cleaned_data["quantities"], self.cleaned_data["handled"])
        texts = {name.removeprefix("text_"): clean(given.pop(name)) for name in list(given) if name.startswith("text_")}
        texts |= {key: gap for key, gap in self.gaps.items() if texts.get(key) == ""}
        for key, lines in self.templates.items():
            filled = [given.pop(f"blank_{key}_{place}", "") or self._left_blank(key) for place in range(len(lines))]
            texts[key] = "\n".join(line.replace(TO_FILL, words) for line, words in zip(lines, filled, strict=True))
        if (contact := given.pop("contact_lines", None)) is not None and "contact_lines" in self.changed_data:
            pairs = zip(self.templates["contact"], texts["contact"].split("\n"), strict=False)
            blanks = [line for template, line in pairs if has_blank(template)]
            texts["contact"] = "\n".join(filter(None, [clean(contact), *blanks]))
        if given.get("secondary_damage") and texts.get("secondary_damage") == UNKNOWN_YET:
            texts["secondary_damage"] = ""
        account = {name: given.pop(name) for name in list(given) if name.startswith("fact_")}
        values = {name.removeprefix("fact_"): one for name, one in account.items() if name in self.changed_data}
        events = given.pop("more_events", [])
        given = {name: one for name, one in given.items() if name != DAY and not name.startswith("open_")}
        given["follow_ups"] = self.follow_ups()
        given["investigated"] = self.marks()
        given["paper_day"] = given.get("paper_day") or self.statement.paper_day
        given["title"] = given.get("title") or self.statement.title
        return {"issuer": self.statement.issuer, **given, "texts": texts, "values": values, "events": events}
