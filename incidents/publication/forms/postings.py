"""The confirmation before a press release is posted."""

from django import forms

from nerima_core.web.forms import StepForm


class NamesForm(StepForm):
    names_checked = forms.BooleanField(label="学校名・個人名と思われる語は、掲載してよいことを確認した")
