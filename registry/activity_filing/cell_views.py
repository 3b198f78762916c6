"""The pages behind a cell's 変更: of a draft, and of an entry in force, whose change they begin."""

from typing import Any, cast

from django.contrib import messages
from django.forms import BaseForm, HiddenInput, IntegerField
from django.http import Http404

from nerima_core.common.forms import WardModelForm
from nerima_core.history import conflicts
from nerima_core.history.errors import DomainError
from nerima_core.web.forms import text_box
from registry.activities import impact_paper
from registry.activities.forms import ActivityForm
from registry.activities.impact_subjects import of_activity
from registry.activities.models import ActivityVersion
from registry.activity_filing import cell_forms, cells, services
from registry.activity_filing.comment_services import find_comment, reply_to_comment
from registry.activity_filing.facts import Version
from registry.activity_filing.question_views import VersionView
from registry.activity_filing.questions import ACTIVITY, FILE, awaited_url, drafts_of, kind_of, label_of, url_for
from registry.file_register.forms import PersonalFileForm
from registry.file_register.impact import of_file
from registry.filing.plan_changes.change_menu import change_menu
from registry.filing.procedure import transitions
from registry.filing.procedure.forms import add_start
from registry.filing.sheets.comment_base import Comment
from registry.filing.sheets.forms import take_lock_of
from registry.filing.sheets.overwrite_check import OtherVersion
from registry.filing.states import UNDECIDED, ActivityStatus
from registry.filing.views import review

CELL_PAGE = "file_register/cell_question.html"


class EditCellView(VersionView):
    """The question of one cell of a draft, under its comment."""

    template_name = CELL_PAGE
    service = services.answer_cell

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.filter(ends_on=None))
        self.key = self.kwargs["cell"]
        self.question = cells.find_question(version, self.key)
        return version

    def get_form(self, form_class: type[WardModelForm] | None = None) -> WardModelForm:
        form: WardModelForm = super().get_form(form_class)
        self.editor = cell_forms.CellEditor(form, self.object, self.question, self.user)
        self.blocks = self.editor.blocks
        return form

    def has_own_lock(self) -> bool:
        """The form's lock counts the saves of all cells."""
        return False

    def perform(self, form: BaseForm) -> None:
        followed = self.call_service(values=form.cleaned_data, followers=self.editor.followers)
        self.object.refresh_from_db()  # a file may now go with its activity
        _warn_of_separate_drafts(self, [self.object, *followed])

    def get_back_url(self) -> str:
        return cells.cell_url(self.object, self.key)

    def get_next_url(self, result: None) -> str:
        """On the way back lie the questions of a file that the answer has called for."""
        if self.key != "keeping":
            return self.get_back_url()
        return awaited_url(draft for draft in drafts_of(self.object) if kind_of(draft) is FILE) or self.get_back_url()

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        comments = [placed for placed in cells.placed_comments(self.object) if placed.field == self.key]
        context = {"editor": self.editor, "comments": [placed for placed in comments if placed.is_open]}
        return _page_context(self, self.question.label) | context


class ReplyView(review.ReplyView):
    object: Version
    kind = ACTIVITY
    service = reply_to_comment

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.all())
        comment = find_comment(version, self.kwargs["comment"])
        if comment is None:
            raise Http404
        self.comment = comment
        return version

    def get_comment(self) -> Comment:
        return self.comment

    def get_breadcrumbs(self) -> list[str]:
        return [self.object.name, self.get_back_url()]

    def get_back_url(self) -> str:
        return cells.cell_url(self.object, self.comment.cell)

    def perform(self, form: BaseForm) -> None:
        self.call_service(comment=self.comment.pk, reply=form.cleaned_data["reply"])


class ChangeView(VersionView):
    """変更する: the sheet in force, and with `?cell=` that cell's question, the day and the reason."""

    submit_label = "次へ"
    other_version: Version | None = None

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.all())
        self.key = self.request.GET.get("cell", "")
        self.shows_sheet = not self.key and self.request.method != "POST"
        self.question = None if self.shows_sheet else cells.find_question(version, self.key)
        return version

    def get_template_names(self) -> list[str]:
        return ["file_register/change.html" if self.shows_sheet else CELL_PAGE]

    def get_form_class(self) -> type[BaseForm]:
        return ActivityForm if self.kind is ACTIVITY else PersonalFileForm

    def get_form(self, form_class: type[WardModelForm] | None = None) -> WardModelForm:
        form: WardModelForm = super().get_form(form_class)
        if self.question:
            self.editor = cell_forms.CellEditor(form, self.object, self.question, self.user)
            self.blocks = self.editor.blocks
        add_start(form, self.object)
        form.fields["reason"] = text_box("変更の理由", 2)
        form.fields["lock"] = IntegerField(widget=HiddenInput, initial=self.object.lock)
        return form

    def has_own_lock(self) -> bool:
        """The form's lock is that of the version in force, while a colleague's change is in the draft."""
        return False

    def _changes(self) -> dict[str, object]:
        values = self.editor.changes()
        if self.key != "forms" and values.keys() <= {"has_my_number"}:
            raise DomainError("現在の内容と同じです。変更後の内容を入力してください。")
        return values

    def perform(self, form: BaseForm) -> Version:
        try:
            draft, followed = services.change_cell(
                self.object,
                values=self._changes(),
                lock=form.cleaned_data["lock"],
                followers=self.editor.followers,
                reason=form.cleaned_data["reason"],
                actor=self.user,
                starts_on=form.cleaned_data.get("starts_on"),
            )
        except OtherVersion as refusal:
            self.other_version = cast(Version, refusal.version)
            take_lock_of(form, refusal.version, self.request.POST)
            raise
        drafts = [version for version in [draft, *followed] if version.status == ActivityStatus.DRAFT] or [draft]
        _warn_of_separate_drafts(self, drafts)
        return drafts[0]

    def get_back_url(self) -> str:
        return cells.cell_url(self.object, self.key) if self.key else super().get_back_url()

    def get_next_url(self, result: Version) -> str:
        if result.status != ActivityStatus.DRAFT:
            messages.success(self.request, "本人の数を登録しました。")
            return transitions.page_of(result)
        if self.key == "forms":
            return cells.forms_url(result)
        return cells.cell_url(result, self.key)

    def _other_wording(self, form: BaseForm) -> dict[str, Any]:
        """Show the other version's wording beside what was typed, and send the form to it next time."""
        version = self.other_version
        if version is None:
            return {}
        fresh = self.get_form_class()(instance=version)  # type: ignore[call-arg]
        return {
            "action": f"{url_for('revise', version)}?{self.request.GET.urlencode()}",
            "other_wording": conflicts.differing_fields(form, fresh),
        }

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        if self.question:
            return _page_context(self, self.question.label) | {"editor": self.editor} | self._other_wording(form)
        version = self.object
        if isinstance(version, ActivityVersion):
            touched = of_activity(version.activity, version.name)
        else:
            touched = of_file(version.file, version.name, self.today)
        register = transitions.register_of(version)
        is_busy = register.versions(version).filter(status__in=UNDECIDED).exists()
        menu = change_menu(self.user, register.line(version), self.today, is_busy=is_busy)
        return {
            "shown": cells.AnswerSheet(version, editor=None if is_busy else self.user),
            "impact": impact_paper.notice_for(self.user, touched, self.today),
            "others": [option for option in menu.options if option.url != self.request.path],
        }


def _page_context(view: VersionView, label: str) -> dict[str, Any]:
    """Return what registry/cells/question.html shows around the form."""
    return {
        "label": label,
        "entry_kind": view.kind.short,
        "entry_name": view.object.name,
        "back_url": view.get_back_url(),
    }


def _warn_of_separate_drafts(view: VersionView, versions: list[Version]) -> None:
    together = transitions.parts_of(versions[0])
    apart = [label_of(other) for other in versions if other.status == ActivityStatus.DRAFT and other not in together]
    if apart:
        messages.warning(
            view.request, f"{'、'.join(apart)}の変更は、別の手続です。ホームの要対応から提出してください。"
        )
