"""The public note of a correction of minutes."""

from django import forms

from common.validators import reason_text
from web.forms import ReasonForm, StepForm, area


class NoteForm(StepForm):
    note = forms.CharField(
        label="訂正の説明",
        widget=area(3),
        validators=[reason_text],
        help_text="訂正日とともに、公表ページとPDFに掲載します。個人が分かる内容は入力しないでください。",
    )


class EditNoteForm(NoteForm):
    reason = ReasonForm.base_fields["reason"]
