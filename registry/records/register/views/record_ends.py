"""終了のページ: begin the end of one record or of a business's records, and mend its day and reason."""

from datetime import timedelta
from typing import Any

from django.utils.functional import cached_property

from nerima_core.organization import rules
from nerima_core.web.filters import DayParameter
from nerima_core.web.service_views import ServiceFormView
from registry.activities.models import ActivityVersion
from registry.filing.states import UNDECIDED
from registry.filing.timeline import timeline_of
from registry.records.linked_contracts.sheets import paired_sheet_lasting_beyond
from registry.records.proposals.views.base import CommentedFormView, RecordFormView, records_of
from registry.records.register.forms.record_ends import EditEndForm, EndActivityRecordsForm, EndRecordForm
from registry.records.register.services import record_ends

FILED = "終了の案件を作成しました。内容を確認して、承認依頼を行ってください。"
FILED_FOR_ANOTHER = "終了の案件を、所管課の下書きとして作成し、所管課に通知しました。"


class EndRecordView(RecordFormView):
    form_class = EndRecordForm
    service = record_ends.end_record
    creates = True
    submit_label = "案件を作成"
    template_name = "records/end_record.html"
    success_message = FILED
    opens_result = True

    def form_options(self) -> dict[str, Any]:
        return {
            "other": paired_sheet_lasting_beyond(self.object, max(self.today, self.object.valid_from or self.today))
        }

    @property
    def entry_title(self) -> str:
        return timeline_of(self.object).title(self.object)

    def get_initial(self) -> dict[str, Any]:
        ends_on = DayParameter("ends_on").clean(self.request.GET.get("ends_on", ""), self)
        return {"title": f"{self.object.shown_title}の終了（{self.kwargs['kind'].short}）"[:200], "ends_on": ends_on}


class EndActivityRecordsView(ServiceFormView):
    form_class = EndActivityRecordsForm
    form_takes = {"records": "records"}
    service = record_ends.end_activity_records
    creates = True
    submit_label = "案件を作成"
    template_name = "records/end_activity_records.html"
    queryset = ActivityVersion.objects.select_related("activity", "department__parent")
    context_object_name = "activity"
    opens_result = True

    @cached_property
    def records(self) -> Any:
        return record_ends.records_of_activity(self.object, self.today, actor=self.user)

    def get_initial(self) -> dict[str, Any]:
        return _first_words(self.object)

    def get_success_message(self, result: Any) -> str:
        return FILED if rules.may_on(self.user, "edit_proposal", result) else FILED_FOR_ANOTHER

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"records": self.records, "department": record_ends.department_of(self.object, self.user)}


def _first_words(activity: ActivityVersion) -> dict[str, Any]:
    """A business that is abolished has its day already, as has a request for that: the records end the day before."""
    request = activity.activity.versions.filter(status__in=UNDECIDED).exclude(ends_on=None).first()
    return {
        "title": f"{activity.name}の廃止に伴う記録の終了"[:200],
        "ends_on": request.ends_on - timedelta(days=1) if request and request.ends_on else activity.last_day,
        "reason": request.end_reason if request else activity.abolition_reason or "業務の廃止",
    }


class EditEndView(CommentedFormView, RecordFormView):
    form_class = EditEndForm
    service = record_ends.edit_end
    template_name = "records/edit_end.html"
    success_message = "終了の内容を保存しました。"

    def get_object(self) -> Any:
        return self.find(records_of(self.kwargs["kind"]).filter(ends_on__isnull=False))

    @property
    def subject(self) -> Any:
        return self.object.proposal

    def get_initial(self) -> dict[str, Any]:
        return {"ends_on": self.object.ends_on, "reason": self.object.end_reason, "lock": self.object.lock}
