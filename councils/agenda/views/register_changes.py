"""The page on which the secretariat chooses the meeting that hears a list of register changes (異動一覧)."""

from functools import cached_property

from django import forms
from django.urls import reverse

from councils.agenda.matters import AHEAD
from councils.agenda.services.register_changes import report_register_changes
from councils.models import AgendaItem, Meeting
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError
from nerima_core.web.forms import StepForm
from nerima_core.web.service_views import ServiceFormView
from registry.records.register_changes.views import RegisterChangesView


class MeetingChoiceField(forms.ModelChoiceField):
    def label_from_instance(self, obj: Meeting) -> str:  # type: ignore[override]
        return f"{obj}（{format_date(obj.held_on)}）"


class ReportChangesForm(StepForm):
    meeting = MeetingChoiceField(
        Meeting.objects.filter(status__in=AHEAD).select_related("body").order_by("held_on", "pk"),
        label="会議",
        empty_label="選択してください",
        error_messages={"required": "会議を選択してください。会議がない場合は、先に会議を登録してください。"},
    )
    title = AgendaItem._meta.get_field("title").formfield(label="議題", required=True)


class ReportRegisterChangesView(ServiceFormView):
    """Adds the list of changes to an agenda.

    The query string is that of the list, so the paper has the rows that the secretariat was looking at.
    """

    form_class = ReportChangesForm
    heading = "異動一覧を審議会の次第に追加"
    submit_label = "次第に追加"
    list_page = ("異動一覧", "register_changes")
    creates = True
    is_replaced = False

    @cached_property
    def change_list(self) -> RegisterChangesView:
        view = RegisterChangesView()
        view.setup(self.request)
        view.check_period()
        return view

    @property
    def conditions(self) -> list[str]:
        return [text for label, text in self.change_list.get_conditions() if label == "条件"]

    @property
    def warning(self) -> str:
        """The messages on the query parameters that the list did not understand."""
        return "".join(self.change_list.query.errors.values())

    def get_explanation(self) -> str:
        rows = f"{len(self.change_list.listed):,}件の異動（{'／'.join(self.conditions)}）"
        return (
            f"{rows}を、報告の資料にします。追加した後に台帳が変わっても、資料は変わりません。"
            "同じ期間と条件の未確定の資料が会議にある場合は、その資料を差し替えます。本文に加えた修正は、残りません。"
        )

    def get_initial(self) -> dict[str, object]:
        return {"title": f"台帳の異動について（{self.change_list.period}）"}

    def get_back_url(self) -> str:
        return reverse("register_changes", query=self.request.GET)

    def perform(self, form: ReportChangesForm) -> AgendaItem:
        if self.warning:
            raise DomainError("適用していない条件があります。異動一覧で、条件を指定し直してください。")
        changes = self.change_list.listed
        earlier = set(form.cleaned_data["meeting"].items.values_list("pk", flat=True))
        item = report_register_changes(
            changes=changes, conditions=self.conditions, actor=self.user, **form.cleaned_data
        )
        self.is_replaced = item.pk in earlier
        return item

    def get_success_message(self, result: AgendaItem) -> str:
        added = f"「{result}」を、{result.meeting}の次第に追加しました。"
        replaced = f"{result.meeting}の「{result}」の資料を、差し替えました。"
        return f"{replaced if self.is_replaced else added}資料の内容を確認して、確定してください。"

    def get_next_url(self, result: AgendaItem) -> str:
        return reverse("view_agenda", args=[result.meeting_id])
