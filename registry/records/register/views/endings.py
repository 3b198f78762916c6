"""期間の終わりのページ: 「事業は継続しますか」."""

from typing import Any

from nerima_core.common.countdown import Countdown
from nerima_core.organization import rules
from registry.records.contracts import yearly_contracts
from registry.records.proposals.presenting import facts
from registry.records.proposals.views.base import RecordFormView
from registry.records.register.forms.endings import EndingForm
from registry.records.register.services import endings
from registry.records.sheets.kinds import OUTSOURCING


class AnswerEndingView(RecordFormView):
    form_class = EndingForm
    service = endings.answer_ending
    template_name = "records/answer_ending.html"
    success_message = "「終了する」と回答しました。期間の末日まで効力があります。"

    def form_options(self) -> dict[str, Any]:
        return {"other": endings.ending_with(self.object)}

    def perform(self, form: Any) -> Any:
        return self.call_service(day=self.today, **form.cleaned_data)

    def page_context(self, form: Any) -> dict[str, Any]:
        record, in_force = self.object, self.object.in_force(self.today)
        return {
            "facts": facts(record),
            "days_left": Countdown.to(record.last_day, self.today) if in_force and record.last_day else None,
            "is_due": self.kwargs["kind"] is OUTSOURCING
            and yearly_contracts.due(yearly_contracts.renewal_candidates(self.today).filter(pk=record.pk), self.today),
            "answer": endings.answer_of(record),
            "may_revise": in_force and rules.may_on(self.user, "revise_record", record),
        }
