"""Forms for the public note on a correction of minutes."""

from nerima_core.web.forms import ReasonForm, StepForm, textarea_field


class NoteForm(StepForm):
    note = textarea_field(
        "訂正の説明", help_text="訂正日とともに、公表ページとPDFに掲載します。個人が分かる内容は入力しないでください。"
    )


class EditNoteForm(NoteForm):
    reason = ReasonForm.base_fields["reason"]
