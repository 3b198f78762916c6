"""写しの作成: a document that is being blacked out, and one whose copy waits for its check."""

from disclosures.redaction.copy_status import RedactionState
from nerima_core.organization.models import Department, User
from tests.disclosures.redaction.records import a_document, finished, submitted, with_original
from tests.e2e.page import Page

EXCUSED = {
    **dict.fromkeys(["original_picture", "copy_picture"], "a picture"),
    **dict.fromkeys(["download_original", "download_approved_copy"], "a file"),
    "page_characters": "data for a script; what it makes of them: test_blackout.py",
    **dict.fromkeys(
        [
            "add_mark", "mark_whole_page", "mark_characters", "mark_words", "move_mark", "accept_marks", "reject_marks",
            "edit_original_page", "undo_redaction", "read_originals", "remove_withheld_part", "submit_copy",
            "confirm_findings", "mark_findings", "approve_copy",
        ],
        "answers a POST and leads to the editor or the copy",
    ),
}  # fmt: skip


def redaction():
    """Both are held by 収納課."""
    office = User.objects.get(username="kokai-tanto")
    department = Department.objects.filter(name="収納課", assignments__isnull=False).distinct().get()
    begun, done = (with_original(a_document(department), office) for _ in range(2))
    finished(done, office)
    submitted(done, office)
    names = ["view_document", "attach_original", "edit_redaction", "find_words", "add_withheld_part"]
    return [
        *[Page(name, "kokai-tanto", [begun.pk]) for name in names],
        Page("view_document", "shuno-tanto", [begun.pk]),
        Page("remove_original", "shuno-tanto", [begun.pk, begun.originals.get().pk]),
        Page("edit_withheld_part", "kokai-tanto", [begun.pk, RedactionState(begun).basis.parts[0].row]),
        Page("edit_redaction", "kokai-tanto", [done.pk]),
        *[Page(name, "kokai-kacho", [done.pk]) for name in ("view_copy", "return_copy")],
    ]
