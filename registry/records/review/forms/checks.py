"""点検への回答の入力欄."""

from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.web.forms import textarea_field


class AnswerCheckForm(ProjectForm):
    """該当なしの答え: the reason is required; there is one form for each warning, with ids of its own."""

    reason = textarea_field("該当しない理由")
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput, initial=0)
