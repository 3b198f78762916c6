"""Asks a user who corrects an incident's date whether the timeline (経緯) events on the old date should move too."""

from collections import defaultdict
from typing import Any

from django.utils.text import Truncator

from incidents import occurrence
from incidents.models import Incident
from incidents.timeline.chronicle import days_of, is_same_day
from nerima_core.common.conditional_fields import FollowUpField, require_answer
from nerima_core.common.wareki import PartialDate
from nerima_core.web.forms import TwoColumnForm

_DAYS = ("occurred_on", "noticed_on", "department_knew_on", "office_knew_on", "reported_on")
_MOVE = "move"
_CHOICES = [(_MOVE, "訂正後の日に移す"), ("stay", "そのままにする")]
_NO_DAY = "移す先の日が1つに決まりません。「そのままにする」を選択し、保存した後に経緯を編集してください。"


class MovedDaysForm(TwoColumnForm):
    """A form that asks whether timeline events move along with a corrected date.

    Call `ask_moved_days` to add the questions. After validation, `moves` lists the (old date, new date) pairs to move.
    """

    def ask_moved_days(self, incident: Incident) -> None:
        """Add a question for each of the incident's dates that has timeline events, on whether they move if it is
        corrected.

        Date fields with the same value share one question, placed after the last of them.
        """
        self.moves: list[tuple[PartialDate, PartialDate]] = []
        self._old_days: dict[str, tuple[PartialDate, list[str]]] = {}
        names_by_day = defaultdict(list)
        for name in _DAYS:
            if name in self.fields and (day := getattr(incident, name)):
                names_by_day[day.start, day.end].append(name)
        events = list(incident.events.in_use())
        order = list(self.fields)
        for names in names_by_day.values():
            old = getattr(incident, names[0])
            lines = [event.text for event, day in zip(events, days_of(events), strict=True) if is_same_day(day, old)]
            if lines:
                question = f"lines_of_{names[0]}"
                listed = "\n".join(f"・{Truncator(line).chars(40)}" for line in lines)
                self.fields[question] = FollowUpField(f"{old.told()}の経緯（{len(lines)}行）", _CHOICES, names, listed)
                self._old_days[question] = (old, names)
                order.insert(order.index(names[-1]) + 1, question)
        self.order_fields(order)

    def clean(self) -> dict[str, Any]:
        super().clean()
        for question, (old, names) in self._old_days.items():
            days = [self.cleaned_data.get(name, old) for name in names]
            new = {(day.start, day.end): day for day in days if not is_same_day(day, old)}
            if question not in self.fields or not new:
                continue
            require_answer(self, question, "日付を訂正しました。元の日の経緯も移しますか。")
            if self.cleaned_data.get(question) != _MOVE:
                continue
            day, *others = new.values()
            if others or not day or occurrence.is_unknown(day) or occurrence.ends_of(day):
                self.add_error(question, _NO_DAY)
            else:
                self.moves.append((old, day))
        return self.cleaned_data
