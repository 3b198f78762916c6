"""決定の前後のページ: third parties, the execution with its fee, and who is told of a correction."""

from typing import Any

from disclosures.appeals.current_decision import decision_in_force
from disclosures.appeals.services import parties
from disclosures.appeals.stays import stays_of
from disclosures.cases.forms.parts import RemoveActForm
from disclosures.cases.views.answering import AsksByDayView, RequestFormView
from disclosures.cases.views.rows import DayFormView, RemovalView, RowFormView
from disclosures.decisions.views.referring import ReferralFormView
from disclosures.execution.forms import afterwards as forms
from disclosures.execution.forms.events import RemoveExecutionForm
from disclosures.execution.forms.handover import ACTS, ExecuteDisclosureForm
from disclosures.execution.recipients import corrected_on
from disclosures.execution.services import executing, payments, recipients, third_parties
from disclosures.letters.fact_snapshots import new_figures
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.models import Execution
from disclosures.redaction.handover import why_unchecked
from disclosures.requesters.views.reading import opened


class AskThirdPartyView(AsksByDayView):
    form_class = forms.AskThirdPartyForm
    form_takes = {"case": "object", "on": "today"}
    service = third_parties.ask_third_party
    heading = "第三者への意見照会"
    submit_label = "意見照会を登録"


class AnswerThirdPartyView(RowFormView):
    form_class = forms.AnswerThirdPartyForm
    service = third_parties.answer_third_party
    heading = "第三者の意見"
    submit_label = "意見書の受付を登録"
    rows = "third_parties"


class TellThirdPartyView(DayFormView, RowFormView):
    service = third_parties.tell_third_party
    heading = "第三者への開示決定の通知"
    submit_label = "通知した日を登録"
    rows = "third_parties"
    day_field = ("told_on", "通知した日")


class AddressView(RowFormView):
    form_class = forms.AddressForm
    service = parties.edit_address
    heading = "住所の訂正"
    submit_label = "住所を訂正"
    explanation = "作成済みの下書きは、最新の内容にするまで発出できません。"
    rows = "third_parties"

    def get_initial(self) -> dict[str, str]:
        return {"address": opened(getattr(self.object, "third_party", None) or self.object, "address", reads=True)}


class PartyAddressView(AddressView):
    rows = "appeal_parties"


class RemoveThirdPartyView(RemovalView):
    form_class, form_takes = RemoveActForm, {"is_unsent": "object.is_notice_unsent"}
    heading = "第三者への意見照会の取消し"
    rows = "third_parties"


class ExecuteDisclosureView(RowFormView):
    """What a copy still hides is shown with its places, and nothing is saved."""

    form_class = ExecuteDisclosureForm
    form_takes = {"outcome": "object", "on": "today", "actor": "user", "method": "method"}
    service = executing.execute_disclosure
    heading = "開示の実施"
    rows = "outcomes"
    template_name = "disclosures/execute_disclosure.html"
    error_fields = {executing.LateApplication: "is_late_excused"}

    @property
    def method(self) -> str:
        """Return the method that the pressed button has named."""
        named = str(self.url_query.get("method", ""))
        return named if named in ACTS else ""

    def get_success_message(self, result: Execution) -> str:
        cost = f"費用は{result.fee:,}円です。" if result.fee else ""
        return f"{ACTS[result.method]}を登録しました。{cost}"

    def page_context(self, form: Any) -> dict[str, Any]:
        self.submit_label = f"{ACTS.get(form['method'].value(), '実施')}を登録"
        letters = self.subject.letters.issued().filter(
            outcome=self.object, appeal=decision_in_force(self.object).appeal
        )
        figures = (
            [one for letter in letters for one in new_figures(letter, decrypt_letter(letter))] if form.drafts else []
        )
        stayed = any(one.holds_on(self.today) for one in stays_of(self.object))
        why = executing.why_not_executable(self.object, self.today) if stayed else why_unchecked(self.object)
        return {"earliest": executing.earliest(self.object), "new_figures": figures, "refusal": why}


class RemoveExecutionView(RowFormView):
    form_class = RemoveExecutionForm
    form_takes = {"execution": "object"}
    service = payments.remove_execution
    heading = "開示の実施の取消し"
    explanation = "誤って登録した実施を取り消します。届かずに戻った写しは、「事情が変わったとき」で返戻を登録します。"
    submit_label = "取消しを確定"
    rows = "executions"
    is_confidential = False


class RecordRequestRemedyView(RequestFormView):
    form_class = forms.RemedyForm
    service = recipients.record_remedy
    heading = "訂正・利用停止の実施"
    submit_label = "実施した日を登録"

    def get_initial(self) -> dict[str, object]:
        return {"day": self.object.remedied_on or self.today}


class RecordRemedyView(RecordRequestRemedyView, ReferralFormView):
    def get_back_url(self) -> str:
        return str(self.object.get_absolute_url())


class ListRecipientsView(RequestFormView):
    form_class = forms.ListRecipientsForm
    service = recipients.list_recipients
    heading = "訂正した情報の提供先"
    submit_label = "追加"

    def form_options(self) -> dict[str, Any]:
        """Those in force on the day of the decision are proposed."""
        return {"case": self.object, "day": corrected_on(self.object) or self.today}


class TellRecipientView(RowFormView):
    form_class = forms.TellRecipientForm
    service = recipients.tell_recipient
    heading = "提供先への通知（{object.name}）"
    submit_label = "通知の結果を登録"
    rows = "recipient_notices"


class RemoveRecipientView(RemovalView):
    heading = "提供先の取消し"
    rows = "recipient_notices"
