"""The pages that correct published minutes or take them down."""

from typing import Any

from django.shortcuts import get_object_or_404

from councils.minutes import editions
from councils.minutes.forms.minutes_corrections import EditNoteForm, NoteForm
from councils.minutes.publication_warnings import cautions_of
from councils.minutes.services import minutes_corrections as services
from councils.minutes.services.minutes import PAPER_KIND
from councils.minutes.views.minutes import MinutesFormView
from nerima_core.dispatches.views.mixins import IssueMixin
from nerima_core.web.forms import ReasonForm


class CorrectMinutesView(MinutesFormView):
    form_class = ReasonForm
    service = services.correct_minutes
    heading = "会議要録の訂正"
    explanation = (
        "訂正を公開するまで、現在の内容の公開を続けます。入力した理由は公開しません。"
        "個人名が載っている場合など、直ちに非公開にするときは「公開を停止」を使用してください。"
    )
    submit_label = "訂正を開始"
    success_message = "訂正を開始しました。"


class RepublishMinutesView(IssueMixin, MinutesFormView):
    paper_kind, printed_fields = PAPER_KIND, ("note",)
    form_class = NoteForm
    service = services.republish_minutes
    template_name = "councils/republish_minutes.html"
    heading = "訂正した会議要録の公開"
    submit_label = "訂正を公開"
    success_message = "訂正した会議要録を公開しました。"

    def page_context(self, form: Any) -> dict[str, Any]:
        correction = editions.pending_correction(self.object)
        return {"changes": editions.changes(correction) if correction else [], "cautions": cautions_of(self.object)}


class AbandonCorrectionView(MinutesFormView):
    form_class = ReasonForm
    service = services.abandon_minutes_correction
    heading = "訂正の取りやめ"
    explanation = "会議要録を、公開中の内容に戻します。訂正のために入力した内容は、変更履歴にだけ残ります。"
    submit_label = "訂正の取りやめ"
    is_destructive = True
    success_message = "訂正を取りやめ、公開中の内容に戻しました。"


class UnpublishMinutesView(MinutesFormView):
    form_class = ReasonForm
    service = services.unpublish_minutes
    heading = "会議要録の公開停止"
    explanation = (
        "公表ページ、PDFおよび検索から直ちに除き、案に戻します。入力した理由は公開しません。"
        "再び公開するには、確認依頼と確定が必要です。"
    )
    submit_label = "公開を停止"
    is_destructive = True
    success_message = "会議要録の公開を停止しました。"


class EditCorrectionNoteView(MinutesFormView):
    form_class = EditNoteForm
    service = services.edit_correction_note
    heading = "訂正の説明の編集"

    def get_service_row(self) -> Any:
        return get_object_or_404(editions.published_corrections(self.object), pk=self.kwargs["number"])

    def get_initial(self) -> dict[str, Any]:
        return {"note": self.get_service_row().note}
