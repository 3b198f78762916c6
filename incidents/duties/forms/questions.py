"""The form with the questions that decide an incident's reporting duties. It asks only what is open or needs review."""

from copy import copy
from typing import Any

from django.forms.boundfield import BoundField

from incidents.duties.facts import fact_for, facts_behind, suggest
from incidents.duties.standing import Duties
from incidents.models import DutyReply, Incident
from nerima_core.common import explicit_answers
from nerima_core.common.breach_rules import Law, ReportCriterion
from nerima_core.web.forms import OptimisticLockForm

_CHOICES = [(DutyReply.YES, "はい"), (DutyReply.NO, "いいえ"), (DutyReply.UNKNOWN, "確認中")]
_FACT_QUESTIONS = {
    "has_special_care": ("要配慮個人情報が含まれますか。", "病歴、障害、犯罪の経歴など"),
    "risks_property": ("財産的被害が生じるおそれがありますか。", "クレジットカード番号の不正な利用など"),
    "is_wrongful": ("不正の目的をもって行われたおそれがありますか。", "盗難、不正アクセス、不正な持出しなど"),
    "has_my_number": ("個人番号（マイナンバー）が含まれますか。", "含む場合は、1人分でも報告します。"),
}


class DutyQuestionsForm(OptimisticLockForm):
    """The form that asks for the facts still needed to judge an incident's reporting duties.

    Each fact is asked once, however many criteria (号) depend on it. A criterion is asked directly only if no fact can
    decide it.
    """

    def __init__(self, *args: Any, incident: Incident, duties: Duties, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.duties = duties
        self.doubted = _facts_to_recheck(incident, duties)
        incident = copy(incident)
        for name in self.doubted:
            setattr(incident, name, None)
        self.incident = incident
        self.asked_heads: dict[str, ReportCriterion] = {}
        self.suggested: dict[tuple[str, str], list[ReportCriterion]] = {}
        quantities = list(incident.quantities.filter(is_removed=False))
        with_my_number = copy(incident)
        with_my_number.has_my_number = True
        for question in duties.questions:
            head = question.head
            if head not in duties.undecided:
                continue
            reply, why = suggest(head, incident, quantities)
            if reply != DutyReply.UNKNOWN:
                self.suggested.setdefault((reply.label, why), []).append(head)
                continue
            own_fact = fact_for(head, with_my_number)
            for name in filter(None, [own_fact, fact_for(head, incident)]):
                self._ask(name, *_FACT_QUESTIONS[name])
            suggestion = suggest(head, with_my_number, quantities)
            if not own_fact and suggestion.reply == DutyReply.UNKNOWN:
                name = f"reply_{head.code}"
                self.asked_heads[name] = head
                self._ask(name, question.words, suggestion.why if head.more_than else head.article)

    def _ask(self, name: str, label: str, hint: str) -> None:
        is_needed = not self._follows_my_number(name) or self.data.get("has_my_number") == DutyReply.YES
        field = explicit_answers.question(label, _CHOICES, required=is_needed, help_text=hint)
        field.error_messages["required"] = f"「{label}」に回答してください。不明な場合は「確認中」を選択します。"
        self.fields[name] = field
        self.needed = self.needed | {name}

    def _follows_my_number(self, name: str) -> bool:
        head = self.asked_heads.get(name)
        return head is not None and head.law == Law.MY_NUMBER and self.incident.has_my_number is None

    def first_questions(self) -> list[BoundField]:
        return [field for field in self.visible_fields() if not self._follows_my_number(field.name)]

    def my_number_questions(self) -> list[BoundField]:
        return [field for field in self.visible_fields() if self._follows_my_number(field.name)]

    def arguments(self) -> dict[str, Any]:
        given = self.cleaned_data
        facts: dict[str, bool | None] = {name: None for name in self.doubted if name in self.fields}
        for name in _FACT_QUESTIONS:
            if given.get(name) in (DutyReply.YES, DutyReply.NO):
                facts[name] = given[name] == DutyReply.YES
        replies = {}
        for name, head in self.asked_heads.items():
            was_shown = facts.get("has_my_number") or not self._follows_my_number(name)
            if given[name] and was_shown:
                replies[head.code] = DutyReply(given[name])
        return {"facts": facts, "replies": replies, "lock": given["lock"]}


def _facts_to_recheck(incident: Incident, duties: Duties) -> list[str]:
    """Return the names of the yes/no facts that were answered "no" before more data items were added to
    the incident.
    """
    names = [name for question in duties.questions if question.new_items for name in facts_behind(question.head)]
    return [name for name in names if getattr(incident, name) is False]
