"""The form that confirms, before a press release is posted, that words which look like names may be published."""

from django import forms

from nerima_core.web.forms import StepForm


class NamesForm(StepForm):
    names_checked = forms.BooleanField(label="学校名・個人名と思われる語は、掲載してよいことを確認した")
