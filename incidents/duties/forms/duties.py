"""報告義務の判定と、本人に通知しない場合の入力欄."""

from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from django import forms
from django.forms.boundfield import BoundField

from incidents.duties.asking import Question
from incidents.duties.forms.tellings import MOST_PERSONS
from incidents.duties.standing import Duties
from incidents.models import DutyReply, Incident, NoticeExemption
from nerima_core.common.municipality import localize_lazy
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field

_STRAY = "「該当」と判定されていますが、この発覚日と所管では対象外の号です。事故または判定を修正してください。"
_NO_MY_NUMBER = "特定個人情報を含まないため、いずれの号も「非該当」とします。含む場合は、先に事故を編集してください。"


class Part(NamedTuple):
    """問いのまとまり: its heading, what is said before the questions, and (reply, reason) of each."""

    key: str
    heading: str
    words: str
    boxes: list[tuple[BoundField, BoundField]]


class AnswerDutiesForm(TwoColumnForm):
    """報告義務の判定: each head a question, beside what the facts suggest; what is left open stays open."""

    reportable_on = date_field("報告の対象と知った日", required=False, help_text="報告期限を、この日から起算します。")
    reportable_reason = textarea_field("後から報告の対象と知った理由", 2, required=False)
    lock = forms.IntegerField(widget=forms.HiddenInput)

    def __init__(self, *args: Any, duties: Duties, for_office: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.duties = duties
        self.optional_notes = {"reportable_reason": "日を入力する場合は必須"}
        if not for_office:
            del self.fields["reportable_on"], self.fields["reportable_reason"]
        self.unasked = list(duties.ruled_out)
        self.asked = [question for question in duties.answerable if question not in self.unasked]
        for question in self.asked:
            article, code = question.head.article, question.head.code
            self.fields[f"reply_{code}"] = forms.ChoiceField(
                label=f"{article}　{question.words}",
                choices=DutyReply,
                required=False,
                widget=forms.RadioSelect,
                help_text=f"判定（参考）：{question.suggestion.reply.label}　{question.suggestion.why}",
            )
            self.fields[f"reason_{code}"] = textarea_field(f"{article}の理由", 2, required=False)
            self.optional_notes |= {f"reply_{code}": "", f"reason_{code}": _need(question)}
            if question.new_items:
                self.initial[f"reply_{code}"] = None
                self.fields[f"reply_{code}"].help_text = question.contradiction

    @staticmethod
    def of(incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        shown: dict[str, Any] = {
            name: getattr(incident, name) for name in ("lock", "reportable_on", "reportable_reason")
        }
        for row in incident.duty_answers.all():
            shown |= {f"reply_{row.head}": row.reply, f"reason_{row.head}": row.reason}
        return shown

    def parts(self) -> Iterator[Part]:
        """The questions of each law, and behind them what was found to apply though it is not asked."""
        for law in self.duties.laws:
            words = _NO_MY_NUMBER if law.is_ruled_out else law.not_asked
            yield Part(law.law, law.heading, words, self._boxes(law.questions))
        if self.duties.strays:
            yield Part("strays", "対象外の号", _STRAY, self._boxes(self.duties.strays))

    def _boxes(self, questions: Iterable[Question]) -> list[tuple[BoundField, BoundField]]:
        codes = [question.head.code for question in questions if question in self.asked]
        return [(self[f"reply_{code}"], self[f"reason_{code}"]) for code in codes]

    def clean(self) -> dict[str, Any]:
        """A reason for each 「非該当」 (that of the facts, where they say so, too), and a reply for each reason."""
        given: dict[str, Any] = super().clean() or self.cleaned_data
        for question in self.asked:
            code, article = question.head.code, question.head.article
            reply, reason = given.get(f"reply_{code}"), given.get(f"reason_{code}")
            if reply and question.answer and reply != question.answer.reply and reason == question.answer.reason:
                # The reason of the former answer is none for this one.
                reason = given[f"reason_{code}"] = question.suggestion.why if reply == question.suggestion.reply else ""
            if reply == DutyReply.NO and reason == "" and question.suggestion.reply == DutyReply.NO:
                given[f"reason_{code}"] = question.suggestion.why
            elif reply == DutyReply.NO and reason == "":
                self.add_error(f"reason_{code}", f"{article}に該当しない理由を入力してください。")
            if reply == "" and reason:
                self.add_error(f"reply_{code}", f"{article}に該当するかどうかを選択してください。")
        return given

    def arguments(self) -> dict[str, Any]:
        """The service's arguments."""
        given = self.cleaned_data
        answers = {
            code: (DutyReply(given[f"reply_{code}"]), given[f"reason_{code}"])
            for code in (question.head.code for question in self.asked)
            if given[f"reply_{code}"]
        }
        answers |= {question.head.code: question.suggestion for question in self.unasked if not question.is_settled}
        reportable = (given["reportable_on"], given["reportable_reason"]) if "reportable_on" in given else None
        return {"answers": answers, "lock": given["lock"], "reportable": reportable}


def _need(question: Question) -> str:
    if question.suggestion.reply == DutyReply.NO:
        return "判定（参考）のとおりであれば不要"
    return "「非該当」の場合は必須"


class ExemptNoticeForm(TwoColumnForm):
    """本人に通知しない場合; 「本人に通知する」 takes it back."""

    optional_notes = {"due_on": "未実施の措置がある場合は必須", "done_on": "実施済みの場合に入力"}

    exemption = forms.ChoiceField(
        label="本人への通知",
        choices=[("", "本人に通知する"), *NoticeExemption.choices],
        required=False,
        widget=forms.RadioSelect(attrs={"class": "boxes-v"}),
        help_text="個人情報の保護に関する法律第68条第2項ただし書の各号です。番号法第29条の4第2項の通知と、"
        "病院・診療所の通知（法第26条第2項）は、第2号では省略できません。",
    )
    persons = forms.IntegerField(
        label="通知しない本人の数",
        required=False,
        min_value=1,
        max_value=MOST_PERSONS,
        help_text="住所が不明な本人など、一部の本人に通知しない場合に、その合計を入力します。空欄の場合は、通知していない全員が対象です。",
    )
    measure = textarea_field(
        "本人への通知に代わる措置",
        required=False,
        help_text=localize_lazy("例：区のホームページに事故の概要と問合せ先を掲載する"),
    )
    due_on = date_field("措置の期限", required=False)
    # It opens empty, so that another measure does not inherit the day.
    done_on = date_field("措置を実施した日", required=False, help_text="空欄の場合、登録済みの日は変わりません。")
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @staticmethod
    def of(incident: Incident) -> dict[str, Any]:
        """What the boxes show."""
        task = incident.measures.filter(is_substitute=True, is_removed=False, text=incident.substitute_measure).first()
        return {
            "due_on": task and task.due_on,
            "done_measure": task and task.done_on and task.text,
            "exemption": incident.notice_exemption,
            "persons": incident.exempt_persons,
            "measure": incident.substitute_measure,
            "lock": incident.lock,
        }

    def clean_measure(self) -> str:
        """A measure where the notice is difficult."""
        measure: str = self.cleaned_data["measure"]
        if self.cleaned_data.get("exemption") == NoticeExemption.DIFFICULT and not measure:
            raise forms.ValidationError("通知に代わる措置を入力してください。")
        return measure

    def clean(self) -> None:
        """A day for a measure that is not done."""
        given = self.cleaned_data
        is_done = self.data.get("done_on") or given.get("measure") == self.initial.get("done_measure")
        is_to_do = given.get("exemption") and given.get("measure") and not is_done
        if is_to_do and not given.get("due_on", True):
            self.add_error("due_on", "通知に代わる措置の期限か、実施した日を入力してください。")


class SettleSeverityForm(TwoColumnForm):
    """重大事故の判定."""

    is_serious = forms.TypedChoiceField(
        label="特定個人情報に関する重大事故",
        choices=[("yes", "該当する"), ("no", "該当しない")],
        coerce=lambda reply: reply == "yes",
        widget=forms.RadioSelect,
    )
    reason = textarea_field("理由", help_text="特定個人情報保護評価指針の「重大事故」の定義に照らして入力します。")
    lock = forms.IntegerField(widget=forms.HiddenInput)

    @staticmethod
    def of(incident: Incident) -> dict[str, Any]:
        """The initial values."""
        reply = {True: "yes", False: "no", None: ""}[incident.is_serious]
        return {"is_serious": reply, "reason": incident.serious_reason, "lock": incident.lock}
