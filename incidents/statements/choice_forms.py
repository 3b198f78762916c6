"""The fields of a paper's form that ask what the office chooses to state."""

from collections.abc import Collection, Sequence
from dataclasses import replace

from django import forms

from incidents.models import IncidentStatus, Statement, StatementKind, StatementSection
from incidents.models.incidents import INVESTIGABLE
from incidents.models.statements import OWN_WORDS
from incidents.statements import choices
from incidents.statements.completion import event_lines
from incidents.statements.form_items import PUBLICATIONS, REPORT_TYPES
from incidents.statements.joint_sections import layout_key
from incidents.statements.offered_lines import OfferedLinesForm
from incidents.statements.telling_lines import offered_line
from incidents.timeline.chronicle_reading import Line
from nerima_core.common.explicit_answers import ask, was_asked
from nerima_core.web.forms import Section, text_box

LINES_HEADING = "「対応」に記載する行（チェックを入れた行と、書き直した行のみ記載します）"
_CHANGES = "change_rows"
_RESPONSES = "more_responses"


class ChoicesForm(OfferedLinesForm):
    statement: Statement
    choice_names: Sequence[str] = ()
    line_names: Sequence[str] = ()

    @property
    def sections(self) -> list[Section]:
        return [replace(part, is_open=part.is_open or part.heading == LINES_HEADING) for part in super().sections]

    def ask_choices(self, sections: Sequence[StatementSection], unknown: Collection[str]) -> None:
        """`unknown` are the keys of the sections whose fact the incident lacks."""
        before = set(self.fields)
        keys = {layout_key(section.key) for section in sections}
        self._offer_changes(keys)
        if self.statement.kind != StatementKind.FINAL:  # there an item is 未判明, with a day
            self._offer_marks(unknown)
        if choices.RESPONSE in keys:
            self.line_names = self._offer_lines()
        self.choice_names = [name for name in self.fields if name not in before]

    def choose_text(self, section: StatementSection) -> bool:
        """Offer 報告種別 or 公表 as a choice, if this section is one."""
        texts = {"report_type": REPORT_TYPES.get(self.statement.kind), "publication": PUBLICATIONS}.get(section.key)
        if not (texts and self.statement.law) or "\n" in section.text:
            return False
        if self.statement.incident.status == IncidentStatus.CANCELLED:
            return False
        # What is stored says more than the bare choice, such as the day.
        stored = [text for text in (section.text, section.drafted) if text and "\n" not in text]
        others = [text for text in texts if not section.drafted.startswith(text)]
        options = [(text, text) for text in dict.fromkeys([*stored, *others])]
        if not section.text:
            options.insert(0, ("", "選択してください"))
        self.fields[f"text_{section.key}"] = forms.ChoiceField(label=section.heading, choices=options, required=False)
        return True

    def _offer_changes(self, keys: set[str]) -> None:
        self.changes = choices.offered_changes(self.statement, keys)
        if not self.changes:
            return
        field = forms.MultipleChoiceField(
            label="前回からの追加・変更として記載する内容",
            choices=[(row.key, row.line) for row in self.changes],
            initial=[row.key for row in self.changes if row.is_ticked],
            required=False,
            widget=forms.CheckboxSelectMultiple(attrs={"class": "boxes-v"}),
        )
        # The facts can change after the page was opened. Rows that it did not show must not count as declined.
        self.fields[_CHANGES] = ask(field)
        self.move_field(_CHANGES, after=f"text_{OWN_WORDS}")

    def _offer_marks(self, unknown: Collection[str]) -> None:
        for key, label in INVESTIGABLE.items():
            if key in unknown:
                is_marked = self.statement.incident.is_investigated(key)
                field = forms.BooleanField(label=f"{label}は「調査中」と記載する", required=False, initial=is_marked)
                self.fields[f"investigated_{key}"] = field
                self.move_field(f"investigated_{key}", after=f"text_{key}")

    def _offer_lines(self) -> list[str]:
        names = []
        for number, event in enumerate(choices.offered_events(self.statement), 1):
            title = f"対応{number}　{event.day.told()}　{event.time}".strip()
            confirmed = event.public_text if event.is_worded else ""
            names += self.offer_line(f"line_{event.pk}", title, f"所管課の記録：{event.text}", event.text, confirmed)
        tellings = choices.offered_tellings(self.statement)
        for number, row in enumerate(tellings, 1):
            entered = {"相手の名称": row.name, "内容": row.note, "実施者": row.by_whom}
            source = "／".join(f"{label}：{text}" for label, text in entered.items() if text)
            title = f"連絡{number}　{row.told_on.told()}"
            names += self.offer_line(f"telling_{row.pk}", title, source, offered_line(row, tellings), row.public_text)
        if self.statement.incident.status == IncidentStatus.OPEN:
            hint = "1行に「日付 内容」。例：12月1日 全校に注意喚起の通知を送付"
            self.fields[_RESPONSES] = text_box("対応の追加", 2, required=False, help_text=hint)
            names.append(_RESPONSES)
        return names

    def move_field(self, name: str, *, after: str) -> None:
        order = [other for other in self.fields if other != name]
        if after in order:
            order.insert(order.index(after) + 1, name)
            self.order_fields(order)

    def clean_more_responses(self) -> list[Line]:
        return event_lines(self.cleaned_data[_RESPONSES], self.statement.incident)

    def chosen(self) -> choices.Choices:
        """A preview calls it on a form with errors too."""
        given = self.cleaned_data
        marks = {key: f"investigated_{key}" for key in INVESTIGABLE}
        has_ticks = _CHANGES in given and was_asked(self, _CHANGES)
        return choices.Choices(
            investigated={key: given[name] for key, name in marks.items() if name in given},
            change_rows={row.key: row.key in given[_CHANGES] for row in self.changes if has_ticks},
            lines=self._lines("line_"),
            tellings=self._lines("telling_"),
            responses=given.get(_RESPONSES, ()),
        )

    def _lines(self, prefix: str) -> dict[int, str]:
        """Leave out a line that was added after the page was opened, so that it is offered again."""
        sent = [name for name in self.line_names if name in self.data and name in self.cleaned_data]
        return {int(name.removeprefix(prefix)): self.confirmed_line(name) for name in sent if name.startswith(prefix)}
