"""The pages of questions by which a new activity or file is filed."""

from copy import copy
from dataclasses import replace
from functools import cached_property
from typing import Any

from django.forms import BaseForm, HiddenInput
from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views import View
from django.views.decorators.http import require_safe

from nerima_core.common.forms import WardModelForm
from nerima_core.common.views import answer_form, go_to
from nerima_core.organization import modules, rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.organization.models import Department, Role
from nerima_core.web import menu_counts
from nerima_core.web.base import PageMixin
from nerima_core.web.editing import ServiceFormView
from nerima_core.web.interview import Block, Question, find_page, goes_on, next_url, paused
from registry.activities.duplicates import near_duplicates
from registry.activities.forms import CreateActivityForm
from registry.activities.procedure import filings
from registry.activities.services import create_activity
from registry.file_register import duties
from registry.file_register.forms import CreatePersonalFileForm
from registry.file_register.interview import cells, forms, services
from registry.file_register.interview.facts import Version
from registry.file_register.interview.shared_answers import Follower, followers_of, shared_fact, sharing_note
from registry.file_register.interview.steps import (
    ACTIVITY,
    FILE,
    Step,
    check_url,
    label_of,
    pages_of,
    resume_url,
    steps_of,
)
from registry.file_register.models import PersonalFileVersion


class QuestionsView(ServiceFormView):
    """A form that is drawn as questions."""

    kind = ACTIVITY
    template_name = "file_register/interview_page.html"
    success_message = ""
    blocks: list[Block]

    @property
    def is_strict(self) -> bool:
        return goes_on(self.request)

    def noted_blocks(self) -> list[tuple[Block, str]]:
        """Return each question with the line that stands under it."""
        return [(block, "") for block in self.blocks]


class CreateActivityView(QuestionsView):
    """The first page, which creates the draft."""

    form_class: Any = CreateActivityForm
    form_takes = {"actor": "user"}
    service: Any = create_activity
    creates = True
    draft_name = "name"

    def get_initial(self) -> dict[str, Any]:
        given = ("name", "department", "activities", "activity")
        initial = {name: self.request.GET[name] for name in given if name in self.request.GET}
        sections = Department.objects.sections().as_of(self.today)
        self.own = list(rules.permitted(sections, self.user, f"create_{self.kind.code}")[:2])
        return initial | {"department": self.own[0].pk} if len(self.own) == 1 else initial

    def get_form(self, form_class: type[WardModelForm] | None = None) -> WardModelForm:
        form: WardModelForm = super().get_form(form_class)
        if len(self.own) == 1 and Role.OFFICE not in self.user.roles_today:  # which may add a 課 here
            form.fields["department"].widget = HiddenInput()
            form.initial["responsible"] = form.initial.get("responsible") or self.own[0].head_title
        if self.kind is FILE:
            form.fields["activity"] = forms.activity_field(self.user)
        self.blocks = forms.ask(form, self.kind.model(), self.kind.pages[0].questions, is_strict=self.is_strict)
        forms.narrow(form, self.blocks, "department")
        return form

    def perform(self, form: BaseForm) -> Version:
        given = form.cleaned_data
        return self.call_service(department=given["department"], values=given)

    def get_next_url(self, result: Version) -> str:
        return paused(self.request) or Step(result, self.kind.pages[1]).url

    def get_back_url(self) -> str:
        return super().get_back_url() if self.object else reverse(f"{self.kind.code}_list")

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        steps, asked = steps_of(self.kind.model()), {field.name for one in self.blocks for field in one.all_fields}
        unasked = [field for field in form.visible_fields() if field.name not in asked]
        return {"steps": steps, "current": steps[0], "unasked": unasked, "takes_files": modules.is_on("files")}


class CreatePersonalFileView(CreateActivityView):
    kind = FILE
    form_class = CreatePersonalFileForm
    service = services.start_file

    def perform(self, form: BaseForm) -> Version:
        given = form.cleaned_data
        used_by = [*([given["activity"].activity] if given.get("activity") else []), *given.get("activities", [])]
        return self.call_service(department=given["department"], values=given, used_by=used_by)


class VersionView(QuestionsView):
    """The questions about a stored version. Its form edits a copy, so that a refused page shows what is stored."""

    object: Version

    def get_form_class(self) -> type[BaseForm]:
        return self.kind.form

    def form_options(self) -> dict[str, Any]:
        return {"instance": copy(self.object)}

    def get_back_url(self) -> str:
        return filings.page_of(self.object)


class AnswerView(VersionView):
    """One page of a draft."""

    service = services.answer_questions

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.filter(ends_on=None))
        self.step = Step(version, find_page(pages_of(version), self.kwargs["slug"]))
        return version

    def get_form(self, form_class: type[WardModelForm] | None = None) -> WardModelForm:
        form: WardModelForm = super().get_form(form_class)
        self.blocks = forms.ask(form, self.object, self.step.page.questions, is_strict=self.is_strict)
        forms.narrow(form, self.blocks, "lock")
        return form

    def perform(self, form: BaseForm) -> None:
        alone = [shared_fact(self.object, question) for question in self.answered_alone()]
        self.call_service(values=form.cleaned_data, lock=form.cleaned_data["lock"], alone=alone)
        menu_counts.keep(self.request)

    def get_next_url(self, result: None) -> str:
        return next_url(self.request, self.step, steps_of(self.object), lambda: check_url(self.object))

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        decision = None
        if isinstance(self.object, PersonalFileVersion) and self.step.page.slug == "entry":
            decision = duties.judged(duties.as_filed(self.object, self.today), day=self.today)[0]
        context = {"steps": steps_of(self.object), "current": self.step, "decision": decision}
        # The name is known from the first page on.
        return context | {"duplicates": near_duplicates([self.object]) if self.step.page == self.kind.pages[1] else []}

    @cached_property
    def followers(self) -> dict[str, list[Follower]]:
        """By the key of each question, the files that say the same. Nothing follows a file's own pages."""
        blocks = [] if self.kind is FILE else self.blocks
        return {block.question.key: followers_of(self.object, block.question, self.user) for block in blocks}

    def _filled_by(self, block: Block) -> list[Follower]:
        return [follower for follower in self.followers.get(block.question.key, []) if follower.is_open]

    def noted_blocks(self) -> list[tuple[Block, str]]:
        """The files that an answer fills are named once, by `shared_sheets`."""
        if self.kind is FILE:
            return super().noted_blocks()
        noted = []
        for block in self.blocks:
            closed = [follower for follower in self.followers[block.question.key] if not follower.is_open]
            noted.append((block, sharing_note(self.object, block.question, closed)))
        return noted

    def shared_sheets(self) -> list[str]:
        names = [label_of(follower.version) for block in self.blocks for follower in self._filled_by(block)]
        return list(dict.fromkeys(names))

    def shared_blocks(self) -> list[Block]:
        alone = self.answered_alone()
        return [
            replace(block, shared="、".join(cells), is_alone=block.question in alone)
            for block in self.blocks
            if (cells := [follower.label for follower in self._filled_by(block)])
        ]

    def answered_alone(self) -> list[Question]:
        return [question for question in self.step.page.questions if question.key in self.request.POST.getlist("alone")]


class ResumeView(PageMixin, View):
    """To where the draft goes on; to its page for those who cannot edit it now."""

    kind = ACTIVITY

    def get(self, request: SignedInRequest, pk: int) -> HttpResponse:
        version = self.find(self.kind.model.objects.all())
        if not rules.may_on(request.user, f"submit_{self.kind.code}", version):
            return go_to(request, filings.page_of(version))
        return go_to(request, cells.first_comment_url(version) or resume_url(version))


@require_safe
def choose_change(request: SignedInRequest) -> HttpResponse:
    """変更する, from the home."""
    form = forms.SubjectForm(request.GET or None, request.user)
    if form.is_valid():
        return redirect(form.cleaned_data["subject"])
    return answer_form(request, "file_register/choose_change.html", {"form": form}, invalid=form.is_bound)
