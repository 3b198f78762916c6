"""Views for the roster of designated staff, training courses and attendance."""

from typing import Any

from django.contrib import messages
from django.db import transaction
from django.db.models import F
from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.utils.safestring import SafeString

from nerima_core.administration.views.imports import go_on
from nerima_core.common import fiscal_year
from nerima_core.common.paging import ListPage
from nerima_core.exchange import registers
from nerima_core.exchange.services import begin_import, look
from nerima_core.history.errors import DomainError
from nerima_core.organization import rules
from nerima_core.organization.department_names import full_name_of
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import with_predecessors
from nerima_core.web.columns import DATE, Column, ColumnKind
from nerima_core.web.error_handling import errors_to_form
from nerima_core.web.filters import ChipFilter, SearchFilter
from nerima_core.web.forms import ReasonForm
from nerima_core.web.last_day_columns import last_day_column
from nerima_core.web.linked_counts import NOT_APPLICABLE, OPEN, OVERDUE, SECTION
from nerima_core.web.routes import link_to
from oversight.safeguards import attendance
from oversight.safeguards.board import evidence
from oversight.safeguards.board.evidence import Trainee
from oversight.safeguards.board.scopes import permitted_department_ids
from oversight.safeguards.forms import people as forms
from oversight.safeguards.models import Course, CourseAttendance, Designation, DesignationKind
from oversight.safeguards.services import courses, roster
from oversight.safeguards.views.base import (
    SHOW,
    STATE,
    YEAR,
    CancelView,
    EvidenceListView,
    SafeguardFormView,
    YearListView,
    YearMixin,
)
from oversight.safeguards.views.board import PlanFormView


class RosterView(YearListView):
    """The list of the designations in force on a day. Its export can be imported again."""

    template_name = "safeguards/roster.html"
    title = "責任者・担当者の名簿"
    caption = "{day}の責任者・担当者の名簿。所管課、事務、職員番号の順。"
    queryset = Designation.objects.select_related("department__parent")
    ordering = [F("department").asc(nulls_first=True), "work_name", "number", "pk"]
    filters = [
        SearchFilter(label="氏名・職員番号・事務で検索", fields=("name", "number", "work_name")),
        SECTION,
        ChipFilter("kind", choices=DesignationKind.choices),
        ChipFilter("later", choices=[("1", "基準日より後の指定を含む")]),
    ]
    has_as_of = True

    @cached_property
    def year(self) -> int:
        return min(fiscal_year.of(self.day), fiscal_year.of(self.today))

    def get_columns(self) -> list[Column]:
        return [
            Column("氏名", "name", link=rules.may(self.user, "edit_designation") and link_to("edit_designation")),
            Column("職員番号", "number", "nowrap"),
            Column("職名", "post"),
            Column("区分", "get_kind_display", "nowrap"),
            Column("事務", "work_name"),
            Column(
                "所管課",
                lambda row: row.department and row.department.full_name,
                expression=full_name_of("department"),
                kind=ColumnKind.CHOICE,
            ),
            Column("指定日", "valid_from", DATE),
            last_day_column(Designation),
        ]

    def get_queryset(self) -> Any:
        rows = super().get_queryset()
        return rows.lasting(self.day) if "later" in self.values else rows.as_of(self.day)

    def filter_later(self, rows: Any, value: str) -> Any:
        return rows

    def filter_section(self, rows: Any, section: Department) -> Any:
        return rows.filter(department__in=with_predecessors([section.pk], day=self.day))

    def page_context(self, page: ListPage) -> dict[str, Any]:
        works = evidence.works(self.scope) if "section" in self.values else []
        unstaffed = list(dict.fromkeys(one.name for one in works if not one.has_handlers))
        return {"unstaffed": unstaffed, "may_designate": rules.may(self.user, "designate_staff")}


class DesignateView(YearMixin, SafeguardFormView):
    form_class = forms.DesignateForm
    form_takes = {"actor": "user"}
    service = roster.designate_staff
    heading, submit_label = "名簿への登録", "登録"
    template_name = "safeguards/designate.html"
    success_message = "{result.saved:,}件を登録しました。"

    def perform(self, form: Any) -> Any:
        result, table = super().perform(form), form.cleaned_data["file"]
        return result._replace(notes=[*result.notes, *(table.notes if table else ())])

    def succeed(self, result: Any) -> HttpResponse:
        response = super().succeed(result)
        for note in result.notes:
            messages.warning(self.request, note)
        return response

    def form_valid(self, form: Any) -> HttpResponse:
        """Save the designations, but first show a preview of an uploaded file's rows.

        The preview is shown again until its suspicious names and staff numbers are confirmed.
        """
        is_asking = form.add_confirmation_checkboxes()
        is_fresh = "file" in self.request.FILES
        if not (is_fresh or is_asking):
            return super().form_valid(form)
        with errors_to_form(form), transaction.atomic():
            _, notes, token = self.perform(form)
            rows = list(Designation.objects.filter(token=token).select_related("department"))
            transaction.set_rollback(True)
        if form.errors:
            return self.form_invalid(form)
        form.store_previewed_rows()
        if not is_fresh:
            form.add_error("confirmed_names", "内容を確認して選択するか、修正したファイルを添付してください。")
        context = self.get_context_data(form=form, preview={"rows": rows, "notes": notes})
        return render(self.request, self.template_name, context, status=200 if is_fresh else 422)

    def get_initial(self) -> dict[str, Any]:
        """Preselect the section and its first work (事務) without handlers, if the page covers only one section."""
        if len(self.scope.lines) != 1:
            return {}
        missing = [one.name for one in evidence.works(self.scope) if not one.has_handlers]
        return {"department": self.section, "work": next(iter(missing), "")}

    def get_next_url(self, result: Any) -> str:
        if len(self.scope.lines) == 1 and self.scope.plan.pk:
            return self.scope.url("safeguard_department", self.section)
        return f"{reverse('designation_list')}?later=1"


class EditDesignationView(SafeguardFormView):
    queryset = Designation.objects.select_related("department")
    form_class = forms.DesignationForm
    service = roster.edit_designation
    heading = "指定の編集・解除"
    explanation = (
        "担当を外れた場合は、指定の最終日を入力します。職員番号、区分または事務の誤りは、取り消してから登録し直します。"
    )
    template_name = "safeguards/designation_form.html"

    def succeed(self, result: Designation) -> HttpResponse:
        response = super().succeed(result)
        for warning in roster.overlap_warnings([result]):
            messages.warning(self.request, warning)
        return response


class CancelDesignationView(CancelView):
    queryset = Designation.objects.all()
    service = roster.cancel_designation
    heading = "指定の取消し"


class TraineeListView(EvidenceListView):
    template_name = "safeguards/trainees.html"
    title, unit = "研修の受講状況", "人"
    caption = "{view.year_label}の研修の対象者。未受講、研修、所管課の順。"
    filters = [YEAR, SECTION, ChipFilter("show", choices=[*SHOW.choices, (NOT_APPLICABLE, "免除")])]

    @cached_property
    def courses(self) -> list[Course]:
        return evidence.courses(self.scope)

    def get_lines(self) -> list[Trainee]:
        return evidence.trainees(self.scope, self.courses)

    def get_columns(self) -> list[Column]:
        return [
            Column("氏名", "name", kind=ColumnKind.TEXT),
            Column("職員番号", "number", "nowrap", kind=ColumnKind.TEXT),
            self.department_column(),
            Column("研修", "course.title", kind=ColumnKind.CHOICE),
            Column("受講状況", "result", "nowrap", kind=ColumnKind.CHOICE),
            Column("受講した日", "attended_on", DATE, below=self._cancel_link, kind=ColumnKind.DATE),
            STATE,
        ]

    @cached_property
    def _may_cancel(self) -> set[int] | None:
        return permitted_department_ids(self.user, "cancel_attendance")

    def _cancel_link(self, line: Trainee) -> SafeString:
        if not line.attendance or (self._may_cancel is not None and line.recorded_by not in self._may_cancel):
            return SafeString()
        url = link_to("cancel_attendance", "attendance")(line)
        return format_html('　<a href="{}">取消し<span class="vh">：{}</span></a>', url, line.name)

    def page_context(self, page: ListPage) -> dict[str, Any]:
        first = next((one.course for one in self.lines if one.state in (OPEN, OVERDUE)), None)
        may_record = rules.may(self.user, "record_attendance")
        return {"plan": self.scope.plan, "courses": self.courses, "first": first, "may_record": may_record}


class PlanCourseView(PlanFormView):
    form_class = forms.CourseForm
    service = courses.plan_course
    heading, submit_label = "{object.year_label}の研修の計画", "登録"
    explanation = "対象者は、責任者・担当者の名簿から決まります。名簿が変わると、対象者も変わります。"


class CourseFormView(SafeguardFormView):
    queryset = Course.objects.select_related("plan")


class EditCourseView(CourseFormView):
    form_class = forms.EditCourseForm
    service = courses.edit_course
    heading = "研修の計画の編集"


class CancelCourseView(CourseFormView):
    form_class = ReasonForm
    service = courses.cancel_course
    heading, submit_label, is_destructive = "研修の計画の取消し", "取消し", True
    explanation = "この研修の受講記録は、集計されなくなります。"


class ImportAttendanceView(CourseFormView):
    """The view that uploads a course's attendance list and continues to the standard import review."""

    form_class = forms.ImportAttendanceForm
    heading, submit_label = "受講記録の取込み", "内容を確認"
    explanation = "「{object}」の受講者を、名簿の職員番号と照合します。つぎの画面で確定するまで、登録されません。"
    error_fields = {DomainError: "file"}

    def perform(self, form: Any) -> Any:
        given, register = form.cleaned_data, registers.get(attendance.CODE)
        options = attendance.options_for(self.object, given["attended_on"])
        (name, content), *more = [(upload.name, upload.read()) for upload in given["file"]]
        run = begin_import(register, name=name, content=content, more=more, options=options, actor=self.user)
        return look(run, actor=self.user)

    def succeed(self, result: Any) -> HttpResponse:
        return go_on(self.request, result)


class RecordAttendanceView(YearMixin, SafeguardFormView):
    form_class = forms.TickAttendanceForm
    service = courses.record_attendance
    submit_label = "受講を登録"
    success_message = "{result:,}件を登録しました。"
    template_name = "safeguards/wide_form.html"

    @property
    def title(self) -> str:
        return f"受講の登録（{self.section.name}）"

    def form_options(self) -> dict[str, Any]:
        return {"trainees": evidence.trainees(self.section_scope, evidence.courses(self.section_scope))}

    def page_context(self, form: Any) -> dict[str, Any]:
        return {"explanation": "受講した職員を選択してください。" if form.courses else "未受講の職員はいません。"}

    def get_next_url(self, result: Any) -> str:
        return self.scope.url("safeguard_department", self.section)


class CancelAttendanceView(CancelView):
    queryset = CourseAttendance.objects.select_related("course__plan")
    service = courses.cancel_attendance
    heading = "受講記録の取消し"
