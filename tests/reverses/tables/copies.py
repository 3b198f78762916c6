"""写しの作成: originals, and the check of a blacked-out copy."""

from disclosures.redaction.services import copies, originals
from disclosures.redaction.services.marks import mark_whole_page
from nerima_core.organization.models import Role
from tests.disclosures.redaction import records
from tests.files.conftest import pdf
from tests.organization.factories import person
from tests.reverses.pairs import REASON, Pair, in_turn, start
from tests.reverses.remains import returned
from tests.reverses.tables.disclosure_requests import answered

FILE_OF_A_COPY = dict.fromkeys(
    ["KeptPaper gained sheet=request-copy *", "StoredFile gained * purpose=request-copy *"],
    "every version of a copy is kept",
)


def shrink(made):
    made.pages[0].MediaBox = [0, 0, 144, 144]


@start(answered)
def document(w):
    w.document = w.case.documents.get()


def attach(w):
    original = originals.attach_original(w.document, name="記録.pdf", content=pdf(shrink), actor=w.office)
    records.work()
    return original


@start(document)
def marked(w):
    w.checker = person(Role.OFFICE, w.office_department)
    attach(w)
    part = records.draft(w.document).basis.parts[0].key
    mark_whole_page(w.document, page=records.at(w.document, 1)["page"], part=part, actor=w.office)
    records.check_pages(w.document, w.office)


def submit(w):
    """The job's work is done here, because the worker's rows belong to another request; it then finds the copy made."""
    copies.submit_copy(w.document, actor=w.office)
    draft = records.draft(w.document)
    copies.burn_copy(draft.document, draft.fingerprint, w.office, lambda done, total: None)
    records.work()


def give_back(w):
    copies.return_copy(w.document, digest=records.draft(w.document).latest.digest, reason=REASON, actor=w.checker)


@start(marked)
def submitted(w):
    submit(w)


SECOND_VERSION = returned(
    "Copy.state: 'waiting' -> 'returned'", "Copy.check*: None -> *", "Copy.return_reason: '' -> *"
) | {"Copy gained state=waiting * version=2 *": "a copy that is submitted again is a new version"}

PAIRS = [
    Pair(
        "attach_original",
        document,
        attach,
        lambda w: originals.remove_original(w.document, original=w.result.pk, reason=REASON, actor=w.office),
        stays=dict.fromkeys(
            [
                "StoredFile gained * discarded_at=(now)",
                "KeptPaper gained sheet=request-original *",
                "KeptPaper gained sheet=request-text *",
                "OriginalPage gained *",
            ],
            "the content is destroyed; the rows that named it stay for the trail",
        ),
    ),
    Pair(
        "submit_copy",
        marked,
        submit,
        give_back,
        stays=returned("Copy gained state=returned *")
        | FILE_OF_A_COPY
        | {"Document.pages: 3 -> 1": "the pages were counted for the copy, which corrects what was typed"},
        stays_again=SECOND_VERSION,
    ),
    Pair(
        "approve_copy",
        submitted,
        lambda w: copies.approve_copy(
            w.document, digest=records.draft(w.document).latest.digest, reasons=0, actor=w.checker
        ),
        in_turn(give_back, submit),
        stays=SECOND_VERSION | FILE_OF_A_COPY,
    ),
]
