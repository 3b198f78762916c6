"""点検への回答の入力欄."""

from django import forms

from nerima_core.common.forms import WardForm
from nerima_core.web.forms import text_box


class AnswerCheckForm(WardForm):
    """該当なしの答え: the reason is required; there is one form for each warning, with ids of its own."""

    reason = text_box("該当しない理由")
    lock = forms.IntegerField(label="保存回数", widget=forms.HiddenInput, initial=0)
