"""お知らせのメールの届き方."""

from django import forms

from nerima_core.common.forms import ProjectForm
from nerima_core.organization.models import MailTiming


class ChooseMailForm(ProjectForm):
    """メールの届き方 of one's own notices."""

    timing = forms.ChoiceField(
        label="メールの受信設定", choices=MailTiming, widget=forms.RadioSelect(attrs={"class": "boxes-v"})
    )
