"""The page of questions by which a new activity, with its file, or a new file is filed."""

from collections.abc import Collection, Mapping, Sequence
from copy import copy
from dataclasses import replace
from typing import Any

from django.db.models import QuerySet
from django.forms import BaseForm, BoundField, HiddenInput
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.views import View
from django.views.decorators.http import require_safe

from nerima_core.common.forms import ProjectModelForm
from nerima_core.common.views import htmx_redirect, render_form
from nerima_core.history.conflicts import Difference
from nerima_core.history.errors import StaleEdit
from nerima_core.history.form_merge import merge_saved_changes
from nerima_core.organization import features, rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import Department, Role
from nerima_core.web import menu_counts
from nerima_core.web.base import PageMixin
from nerima_core.web.interview import (
    Block,
    Group,
    Question,
    buffer_unsaved_input,
    choose_source,
    columns,
    copy_source,
    goes_on,
    remember_created_draft,
    route_after_pause,
    unsaved_input_for,
)
from nerima_core.web.service_views import ServiceFormView
from registry.activities.forms import CreateActivityForm
from registry.activities.services import create_activity
from registry.activity_filing import cells, forms, services
from registry.activity_filing.facts import KEEPING, Version, answers_of, current_versions, is_same
from registry.activity_filing.questions import (
    ACTIVITY,
    FILE,
    QUESTIONS,
    check_url,
    companion_of,
    drafts_of,
    groups_of,
    label_of,
    lacks_answers,
    open_questions_url,
    resume_url,
    url_for,
)
from registry.file_register.defaults import request_office
from registry.file_register.forms import CreatePersonalFileForm, PersonalFileForm
from registry.file_register.models import PersonalFileVersion
from registry.filing.procedure import transitions
from registry.filing.states import UNNAMED

_INHERITED_FROM_ACTIVITY = ("purpose", "scope", "items", "has_sensitive", "collection_method")
_NOT_COPIED = {
    *("department", "responsible", "request_office", "number_as_printed", "activities"),
    *("started_on", "held_from", "persons", "has_sensitive", "has_ordinance_sensitive", "exclusions"),
    "invites_proposals",
}


class QuestionsView(ServiceFormView):
    """Base view that shows the registration form of an activity (業務) or a personal information file as questions."""

    kind = ACTIVITY
    success_message = ""
    blocks: list[Block]


class PageView(QuestionsView):
    """Base view for a page with all questions of a sheet. An activity's page may have a second form for its file."""

    template_name = "file_register/interview_page.html"
    groups: list[Group[Question]]
    copy_note = ""
    file_form: ProjectModelForm | None = None
    file_blocks: Sequence[Block] = ()
    # input that the last "save and pause" (保存して中断) could not store in the drafts
    restored: Mapping[str, object] = {}
    faulty: Sequence[BoundField] = ()
    unread: Sequence[BoundField] = ()

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "earlier" not in request.GET:
            return super().get(request, *args, **kwargs)
        sheets = current_versions(
            self.sources().select_related("department"), "file_id" if self.kind is FILE else "activity_id"
        )
        return choose_source(request, [(sheet.pk, sheet.name, sheet.department.name) for sheet in sheets])

    def departments(self) -> QuerySet[Department]:
        return rules.permitted(Department.objects.sections().as_of(self.today), self.user, f"create_{self.kind.code}")

    def sources(self) -> QuerySet[Version]:
        sheets = self.kind.model.objects.filter(department__in=self.departments())
        return rules.permitted(sheets, self.user, f"view_{self.kind.model._meta.model_name}")

    def ask(self, form: ProjectModelForm, version: Version, known: Collection[str] = ()) -> None:
        self.groups = groups_of(version)
        asked = [question for group in self.groups for question in group.questions]
        if "department" not in form.fields or form["department"].is_hidden:
            asked.remove(QUESTIONS["department"])
        self.blocks = forms.ask(form, version, asked, is_strict=goes_on(self.request), in_rows=True, known=known)
        forms.narrow(form, self.blocks, "department", "lock")
        if source := copy_source(self.request, self.sources()):
            self.copy_note = f"{label_of(source)}から写しました。"
            self.blocks = [self._copied(form, block, source) for block in self.blocks]
        if self.kind is ACTIVITY and "keeping" in form.fields:
            self._ask_about_file(companion_of(version))

    def _copied(self, form: ProjectModelForm, block: Block, source: Version) -> Block:
        said = answers_of(source, [field.name for field in block.all_fields if field.name not in _NOT_COPIED])
        values = {name: value for name, value in said.items() if value not in (None, "", [])}
        form.initial.update(values)
        return replace(block, origins=dict.fromkeys(values, self.copy_note))

    def _ask_about_file(self, file: PersonalFileVersion | None) -> None:
        file = copy(file) if file else PersonalFileVersion(request_office=request_office(self.today))
        self.file_form = form = PersonalFileForm(self.request.POST or None, instance=file, prefix="file")
        groups = groups_of(file, "companion")
        asked = [question for group in groups for question in group.questions]
        is_strict = goes_on(self.request) and self.has_file
        known = [*_INHERITED_FROM_ACTIVITY, "name"]
        self.file_blocks = forms.ask(form, file, asked, is_strict=is_strict, in_rows=True, known=known)
        forms.narrow(form, self.file_blocks)
        form.fields["name"].required = False
        for field in form.fields.values():
            field.show_hidden_initial = True  # only what was entered on this page replaces an answer of the file
        self.groups += groups

    @property
    def has_file(self) -> bool:
        return self.request.POST.get("keeping") in KEEPING

    def validate(self, form: BaseForm) -> bool:
        saved = [form, self.file_form] if self.file_form and self.has_file else [form]
        if not goes_on(self.request):
            self.faulty = [field for one in saved for field in forms.clear_field_errors(one)]
            self.unread = [*self.faulty, *(field for one in saved for field in forms.unstorable_fields(one))]
            if self.file_form and not self.has_file:
                self.unread += self._entered_file_fields(self.file_form)
            if not form.cleaned_data.get("name", not self.creates):
                form.cleaned_data["name"] = UNNAMED
                self.draft_name = ""  # two unnamed drafts do not count as having the same name
        return all(one.is_valid() for one in saved)

    def _entered_file_fields(self, form: BaseForm) -> list[BoundField]:
        changed = [form[name] for name in form.changed_data]
        typed = [field for field in changed if not is_same(field.data, form.data.get(field.html_initial_name))]
        return [field for field in form if field in typed or field.html_name in self.restored]

    def file_values(self) -> dict[str, Any] | None:
        if not (self.file_form and self.has_file):
            return None
        given = self.file_form.cleaned_data
        names = [field.name for field in self._entered_file_fields(self.file_form)]
        typed = {name: given[name] for name in names if name in given}
        return typed if typed or goes_on(self.request) else None

    def following_url(self, version: Version) -> str:
        """Remember the input that could not be saved, and return the URL to go to after saving the page of questions.

        That is the home page after "save and pause" (保存して中断). Otherwise it is the version's own questions if
        answers are missing (a personal information file may lack some that its activity does not supply), then the
        questions of another of the activity's files that needs answers, then the confirmation page.
        """
        unread = {field.html_name: field.data for field in self.unread}
        if unread or self.restored:
            buffer_unsaved_input(
                self.request, url_for("answer", version), unread, [str(field.label) for field in self.faulty]
            )
        if home := route_after_pause(self.request):
            return home
        if lacks_answers(version):
            return url_for("answer", version)
        answered = [version, companion_of(version)]
        drafts = drafts_of(version) if self.kind is ACTIVITY else []
        return open_questions_url(draft for draft in drafts if draft not in answered) or check_url(version)

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return {
            "columns": columns(self.groups, [*self.blocks, *self.file_blocks]),
            "second_form": self.file_form,
            "creates": self.creates,
            "copy_note": self.copy_note,
        }


class CreateActivityView(PageView):
    """The page of questions that creates the draft of a new activity."""

    form_class: Any = CreateActivityForm
    form_takes = {"actor": "user"}
    service: Any = create_activity
    creates = True
    draft_name = "name"

    def get_initial(self) -> dict[str, Any]:
        given = ("name", "department", "activities", "activity")
        initial = {name: self.request.GET[name] for name in given if name in self.request.GET}
        if self.kind is FILE:
            initial["request_office"] = request_office(self.today)
        self.own = list(self.departments()[:2])
        return initial | {"department": self.own[0].pk} if len(self.own) == 1 else initial

    def get_form(self, form_class: type[ProjectModelForm] | None = None) -> ProjectModelForm:
        form: ProjectModelForm = super().get_form(form_class)
        # the office may add a section here, so it needs the field
        if len(self.own) == 1 and Role.OFFICE not in self.user.roles_today:
            form.fields["department"].widget = HiddenInput()
            form.initial["responsible"] = form.initial.get("responsible") or self.own[0].head_title
        has_activity = False
        if self.kind is FILE and features.is_on("activities"):
            form.fields["activity"] = forms.activity_field(self.user)
            has_activity = not form.is_bound or any(form.data.get(name) for name in ("activity", "activities"))
        self.ask(form, self.kind.model(), _INHERITED_FROM_ACTIVITY if has_activity else ())
        return form

    def perform(self, form: BaseForm) -> Version:
        given = form.cleaned_data
        version: Version = self.call_service(department=given["department"], values=given)
        if given.get("keeping"):
            values = {"keeping": given["keeping"]}
            file_values = self.file_values()
            services.answer_page(version, values=values, file_values=file_values, lock=version.lock, actor=self.user)
        return version

    def get_next_url(self, result: Version) -> str:
        remember_created_draft(self.request, url_for("answer", result))
        return self.following_url(result)


class CreatePersonalFileView(CreateActivityView):
    kind = FILE
    form_class = CreatePersonalFileForm
    service = services.start_file

    def perform(self, form: BaseForm) -> Version:
        given = form.cleaned_data
        used_by = [*([given["activity"].activity] if given.get("activity") else []), *given.get("activities", [])]
        return self.call_service(department=given["department"], values=given, used_by=used_by)


class VersionView(QuestionsView):
    """Base view for questions that edit a saved version of an activity's or a personal information file's entry.

    Its form edits a copy, so that a page with errors still shows the stored values.
    """

    object: Version

    def get_form_class(self) -> type[BaseForm]:
        return self.kind.form

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object)}


class AnswerView(PageView, VersionView):
    """The page of questions that edits the draft registration of an activity (業務) or a personal information file."""

    service = services.answer_page

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.filter(ends_on=None))
        return version

    def get_form(self, form_class: type[ProjectModelForm] | None = None) -> ProjectModelForm:
        form: ProjectModelForm = super().get_form(form_class)
        self.ask(form, self.object)
        self.merge = merge_saved_changes(
            form, self.object, self._unbound_form, fields_without_history=("activities", "keeping")
        )
        url = url_for("answer", self.object)
        self.restored = unsaved_input_for(self.request, url).get(url, {})
        for one in filter(None, [form, self.file_form]):
            forms.restore(one, self.restored)
        return form

    def _unbound_form(self, version: Version) -> BaseForm:
        form = self.kind.form(instance=copy(version))
        forms.ask(form, version, [block.question for block in self.blocks], is_strict=False, in_rows=True)
        return form

    def compare(self, form: BaseForm, conflict: StaleEdit) -> list[Difference]:
        differences = super().compare(form, conflict)
        return self.merge.conflicts or differences

    def perform(self, form: BaseForm) -> None:
        given = form.cleaned_data
        self.call_service(values=given, file_values=self.file_values(), lock=given["lock"])
        menu_counts.mark_no_task_completed(self.request)

    def get_next_url(self, result: None) -> str:
        return self.following_url(self.object)


class ResumeView(PageMixin, View):
    """Redirects to where work on a draft resumes, or to the entry's own page if the user cannot submit the draft."""

    kind = ACTIVITY

    def get(self, request: SignedInRequest, pk: int) -> HttpResponse:
        version = self.find(self.kind.model.objects.all())
        if not rules.may_on(request.user, f"submit_{self.kind.code}", version):
            return htmx_redirect(request, transitions.page_of(version))
        paused_pages = unsaved_input_for(request, *(url_for("answer", draft) for draft in drafts_of(version)))
        return htmx_redirect(
            request, next(iter(paused_pages), "") or cells.first_comment_url(version) or resume_url(version)
        )


@require_safe
def choose_change(request: SignedInRequest) -> HttpResponse:
    """Let the user choose which activity, file or record to change (変更する), and redirect to its change page."""
    form = forms.ChooseChangeForm(request.GET or None, request.user)
    if form.is_valid():
        return redirect(form.cleaned_data["subject"])
    return render_form(request, "file_register/choose_change.html", {"form": form}, invalid=form.is_bound)
