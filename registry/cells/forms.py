"""The reply to a comment, and a cell's form that has to go to another version."""

from django import forms
from django.http import QueryDict

from history.versions import VersionModel
from web.forms import StepForm, text_box


class ReplyForm(StepForm):
    reply = text_box("修正しない理由", rows=2)


def take_lock_of(form: forms.BaseForm, version: VersionModel, sent: QueryDict) -> None:
    """Let the refused form be sent again, to `version`, with all that was typed."""
    data = sent.copy()
    data["lock"] = str(version.serializable_value("lock"))
    form.data = data
