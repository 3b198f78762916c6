"""Views that add and remove a request's notes (対応記録), and the panel that lists them."""

from django import forms
from django.utils import timezone

from disclosures.cases import prefetches
from disclosures.cases.views.answering import RequestFormView
from disclosures.cases.views.rows import RemovalView
from disclosures.models import WISH_NOTES, DisclosureRequest, NoteKind
from disclosures.requesters.services import notes
from disclosures.requesters.views.reading import opened
from nerima_core.organization import rules
from nerima_core.organization.http import SignedInRequest
from nerima_core.web.forms import TwoColumnForm, date_field, textarea_field


def notes_panel(request: SignedInRequest, case: DisclosureRequest) -> dict[str, object]:
    """Return the template context for the panel of a request's notes.

    A user who may not view letters, such as an auditor, sees only the notes' dates and kinds.
    """
    reads = rules.may(request.user, "view_letter")
    return {"case_notes": [(row, opened(row, "text", reads=reads)) for row in prefetches.active_rows(case, "notes")]}


class NoteForm(TwoColumnForm):
    kind = forms.ChoiceField(
        label="種別", choices=[one for one in NoteKind.choices if one[0] not in WISH_NOTES], widget=forms.RadioSelect
    )
    happened_on = date_field("対応した日", initial=timezone.localdate)
    text = textarea_field("内容", 4, help_text="暗号化して保存し、請求とともに消去します。")


class WishForm(NoteForm):
    kind = forms.ChoiceField(
        label="確認の有無", choices=[(one, one.label) for one in WISH_NOTES], widget=forms.RadioSelect
    )
    text = textarea_field(
        "確認の方法と結果、または確認していない理由", help_text="例：本人に電話し、委任の事実を確認した。"
    )


class AddNoteView(RequestFormView):
    form_class = NoteForm
    service = notes.add_case_note
    heading = "対応記録の追加"
    submit_label = "追加"

    def get_next_url(self, result: object) -> str:
        return f"{self.subject.get_absolute_url()}?tab=course#case-notes"


class RecordWishView(RequestFormView):
    form_class = WishForm
    service = notes.add_case_note
    heading = "本人の意思の確認"
    submit_label = "確認の有無を登録"


class RemoveNoteView(RemovalView):
    rows = "notes"
    heading = "対応記録の取消し"
