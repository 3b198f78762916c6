"""The base view for a department's reply to a comment whose cell it leaves unchanged (修正せずに回答)."""

from django.forms import BaseForm

from nerima_core.web.service_views import ServiceFormView
from registry.filing.sheets.comment_base import Comment
from registry.filing.sheets.forms import ReplyForm


class ReplyView(ServiceFormView):
    """Base view that saves a department's reply to a reviewer's comment on its filing.

    It calls `service(row, comment=key, reply=…)`. The reply is typed on the page that shows the comment, so this view's
    own page is seen only after an error.
    """

    form_class = ReplyForm
    heading = "修正せずに回答"
    submit_label = "回答を保存"
    success_message = "コメントに回答しました。"

    def get_comment_id(self) -> int:
        raise NotImplementedError

    def get_comment(self) -> Comment | None:
        """Return the reviewer's comment that is being replied to, or None if the department has not received it."""
        raise NotImplementedError

    def get_explanation(self) -> str:
        comment = self.get_comment()
        return f"{comment.place}へのコメント：{comment.text}" if comment else ""

    def perform(self, form: BaseForm) -> object:
        return self.call_service(comment=self.get_comment_id(), reply=form.cleaned_data["reply"])
