"""URL patterns for the redaction pages of one document. `pk` is the document's id."""

from django.urls import path

from disclosures.redaction.views import copies, editor, originals, withheld_parts
from nerima_core.web.menu import in_menu

_PAGES = [
    ("", originals.view_document, "view_document"),
    ("originals/attach/", originals.AttachOriginalView.as_view(), "attach_original"),
    ("originals/<int:row>/", originals.download_original, "download_original"),
    ("originals/<int:row>/remove/", originals.RemoveOriginalView.as_view(), "remove_original"),
    ("pages/<int:row>.png", originals.original_picture, "original_picture"),
    ("pages/<int:row>.json", editor.page_characters, "page_characters"),
    ("redact/", editor.edit_redaction, "edit_redaction"),
    ("redact/box/", editor.AddMarkView.as_view(), "add_mark"),
    ("redact/whole-page/", editor.MarkWholePageView.as_view(), "mark_whole_page"),
    ("redact/characters/", editor.MarkCharactersView.as_view(), "mark_characters"),
    ("redact/move/", editor.MoveMarkView.as_view(), "move_mark"),
    ("redact/accept/", editor.AcceptMarksView.as_view(), "accept_marks"),
    ("redact/reject/", editor.RejectMarksView.as_view(), "reject_marks"),
    ("redact/page/", editor.EditOriginalPageView.as_view(), "edit_original_page"),
    ("redact/undo/", editor.UndoRedactionView.as_view(), "undo_redaction"),
    ("redact/read/", editor.ReadOriginalsView.as_view(), "read_originals"),
    ("redact/submit/", editor.SubmitCopyView.as_view(), "submit_copy"),
    ("redact/words/", withheld_parts.FindWordsView.as_view(), "find_words"),
    ("redact/words/mark/", withheld_parts.MarkWordsView.as_view(), "mark_words"),
    ("parts/new/", withheld_parts.AddPartView.as_view(), "add_withheld_part"),
    ("parts/<int:row>/edit/", withheld_parts.EditPartView.as_view(), "edit_withheld_part"),
    ("parts/<int:row>/remove/", withheld_parts.RemovePartView.as_view(), "remove_withheld_part"),
    ("copy/", copies.view_copy, "view_copy"),
    ("copy/<int:number>.png", copies.copy_picture, "copy_picture"),
    ("copy/findings/", copies.ConfirmFindingsView.as_view(), "confirm_findings"),
    ("copy/findings/mark/", copies.MarkFindingsView.as_view(), "mark_findings"),
    ("copy/approve/", copies.ApproveCopyView.as_view(), "approve_copy"),
    ("copy/return/", copies.ReturnCopyView.as_view(), "return_copy"),
    ("copy/download/", copies.download_approved_copy, "download_approved_copy"),
]
urlpatterns = in_menu(
    "request_list", *(path(f"documents/<int:pk>/{route}", view, name=name) for route, view, name in _PAGES)
)
