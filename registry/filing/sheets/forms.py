"""The forms of a review's comment and reason, and of the reply to a comment."""

from django import forms

from nerima_core.web.forms import StepForm, textarea_field


class ReviewForm(StepForm):
    """The reviewer's comment and reason for a return, which a review page posts besides the fields of its step.

    `comment` is on the open cell, and `saved_comment` is what was stored when the page was rendered.
    """

    comment = textarea_field("コメント", rows=1, required=False)
    saved_comment = textarea_field("保存済みのコメント", rows=1, required=False)
    saved_comment.widget = forms.HiddenInput({"form": "review"})
    return_reason = textarea_field("差戻しの理由", rows=1, required=False)

    optional_notes = {"return_reason": "コメントがある場合は任意"}


class ReplyForm(StepForm):
    reply = textarea_field("修正しない理由", rows=2)
