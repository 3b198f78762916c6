"""The pages behind a cell's 変更 link, which edit a draft or start a change of a registered activity or file."""

from typing import Any, cast

from django.contrib import messages
from django.forms import BaseForm, HiddenInput, IntegerField
from django.http import Http404

from nerima_core.common.forms import ProjectModelForm
from nerima_core.history.errors import DomainError
from nerima_core.web.forms import textarea_field
from registry.activities import impact_paper
from registry.activities.forms import ActivityForm
from registry.activities.impact_subjects import of_activity
from registry.activities.models import ActivityVersion
from registry.activity_filing import cell_forms, cells, services
from registry.activity_filing.comment_services import find_comment, reply_to_comment
from registry.activity_filing.facts import Version
from registry.activity_filing.question_views import VersionView
from registry.activity_filing.questions import ACTIVITY, FILE, drafts_of, kind_of, label_of, open_questions_url
from registry.file_register.forms import PersonalFileForm
from registry.file_register.impact import of_file
from registry.filing.plan_changes.change_menu import change_menu
from registry.filing.procedure import transitions
from registry.filing.procedure.forms import add_change_date_field
from registry.filing.sheets.comment_base import Comment
from registry.filing.sheets.lines import PlacedComment
from registry.filing.states import UNDECIDED, FilingStatus
from registry.filing.views import replies
from registry.filing.views.cells import CellView, ChangeView


class EntryCellView(VersionView, CellView[Version]):
    """Base view that shows the question for the cell `key` of an activity or a file."""

    template_name = "file_register/cell_question.html"
    key: str
    question: cell_forms.CellEditor

    def get_question(self) -> cell_forms.CellEditor:
        # before the form, so that the form's copy of the object has what this call loads
        asked = cells.find_question(self.object, self.key)
        form = cast(ProjectModelForm, self.get_form_class()(**self.get_form_kwargs()))
        return cell_forms.CellEditor(form, self.object, asked, self.user)

    def has_own_lock(self) -> bool:
        """Return False, because the version's `lock` (its count of saves) cannot detect a conflict in a single cell.

        A draft's lock counts the saves of all cells, and that of a version in force counts none.
        """
        return False

    def get_back_url(self) -> str:
        return cells.cell_url(self.object, self.key) if self.key else super().get_back_url()

    def page_context(self, form: BaseForm) -> dict[str, Any]:
        return super().page_context(form) | {"editor": self.question}


class EditCellView(EntryCellView):
    """The page that edits one cell of a draft, below the reviewer's comments on that cell."""

    service = services.answer_cell

    def get_object(self) -> Version:
        self.key = self.kwargs["cell"]
        version: Version = self.find(self.kind.model.objects.filter(ends_on=None))
        return version

    def get_comments(self) -> list[PlacedComment]:
        return [placed for placed in cells.placed_comments(self.object) if placed.field == self.key]

    def perform(self, form: BaseForm) -> None:
        followed = self.call_service(values=self.question.answers(), followers=self.question.followers)
        self.object.refresh_from_db()  # a file may have become part of its activity's filing
        _warn_of_separate_drafts(self, [self.object, *followed])

    def get_next_url(self, result: None) -> str:
        """Return the URL back to the sheet, or that of a draft personal file's unanswered questions.

        The latter applies only after the answer on how the activity keeps its data, which may have drafted a file.
        """
        if self.key != "keeping":
            return self.get_back_url()
        return (
            open_questions_url(draft for draft in drafts_of(self.object) if kind_of(draft) is FILE)
            or self.get_back_url()
        )


class ReplyOnEntryView(replies.ReplyView):
    object: Version
    kind = ACTIVITY
    service = reply_to_comment

    def get_object(self) -> Version:
        version: Version = self.find(self.kind.model.objects.all())
        comment = find_comment(version, self.get_comment_id())
        if comment is None:
            raise Http404
        self.comment = comment
        return version

    def get_comment_id(self) -> int:
        return int(self.kwargs["comment"])

    def get_comment(self) -> Comment:
        return self.comment

    def get_breadcrumbs(self) -> list[str]:
        return [self.object.name, self.get_back_url()]

    def get_back_url(self) -> str:
        return cells.cell_url(self.object, self.comment.cell)


class ReviseEntryView(EntryCellView, ChangeView[Version]):
    """The page that starts a change of a registered activity or file, at the cell named by `?cell=`."""

    sheet_template_name = "file_register/change.html"
    submit_label = "次へ"

    def get_object(self) -> Version:
        self.key = self.request.GET.get("cell", "")
        version: Version = self.find(self.kind.model.objects.all())
        return version

    def has_question(self) -> bool:
        return bool(self.key) or self.request.method == "POST"

    def get_form_class(self) -> type[BaseForm]:
        return ActivityForm if self.kind is ACTIVITY else PersonalFileForm

    def get_question(self) -> cell_forms.CellEditor:
        question = super().get_question()
        add_change_date_field(question.form, self.object)
        question.form.fields["reason"] = textarea_field("変更の理由", 2)
        question.form.fields["lock"] = IntegerField(widget=HiddenInput, initial=self.object.lock)
        return question

    def perform(self, form: BaseForm) -> Version:
        values = self.question.changes()
        if self.key != "forms" and values.keys() <= {"has_my_number"}:
            raise DomainError("現在の内容と同じです。変更後の内容を入力してください。")
        draft, followed = services.change_cell(
            self.object,
            values=values,
            lock=form.cleaned_data["lock"],
            followers=self.question.followers,
            reason=form.cleaned_data["reason"],
            actor=self.user,
            starts_on=form.cleaned_data.get("starts_on"),
        )
        drafts = [version for version in [draft, *followed] if version.status == FilingStatus.DRAFT] or [draft]
        _warn_of_separate_drafts(self, drafts)
        return drafts[0]

    def get_next_url(self, result: Version) -> str:
        if result.status != FilingStatus.DRAFT:
            messages.success(self.request, "本人の数を登録しました。")
            return transitions.page_of(result)
        if self.key == "forms":
            return cells.collecting_forms_url(result)
        return cells.cell_url(result, self.key)

    def sheet_context(self) -> dict[str, Any]:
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


def _warn_of_separate_drafts(view: VersionView, versions: list[Version]) -> None:
    together = transitions.parts_of(versions[0])
    apart = [label_of(other) for other in versions if other.status == FilingStatus.DRAFT and other not in together]
    if apart:
        messages.warning(
            view.request, f"{'、'.join(apart)}の変更は、別の手続です。ホームの要対応から提出してください。"
        )
