"""発出した書類の保管: the very PDF is kept, and no other is handed out. A department stands for the issued row."""

from dataclasses import replace
from datetime import date
from hashlib import sha256
from zipfile import ZipFile

import pytest
from cryptography.fernet import Fernet
from django.core.management import CommandError, call_command
from django.utils import timezone

from nerima_core.files import encryption, issued_pdfs
from nerima_core.files.errors import ContentChanged, Discarded, StoreAway
from nerima_core.files.models import KeptPaper, StoredFile
from nerima_core.files.storage import DigestStorage, place_of, store
from nerima_core.history.casekeys import CaseKey, CaseKeyErased
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from nerima_core.printing import catalog, output, pdf
from nerima_core.printing.errors import MissingGlyphs
from tests.organization.factories import DepartmentFactory
from tests.printing.papers import pages_of, poppler, text_of

pytestmark = pytest.mark.django_db
CODE, ISSUED_ON, TODAY = "sample-paper", date(2024, 6, 3), date(2025, 1, 10)


class Paper:
    """What the sheet says now, whether it is issued, and how often it was laid out."""

    def __init__(self):
        self.text, self.issued_on, self.prints = "見本　花子　様", ISSUED_ON, 0
        self.row = DepartmentFactory()

    def printed(self, row, today, allow_missing):
        fragments = output.checked(
            [f'<article class="sheet"><p>{self.text}</p></article>'], allow_missing=allow_missing
        )
        self.prints += 1
        return pdf.render(fragments, title="通知書")

    def download(self, allow_missing=False):
        return output.print_one(catalog.get(CODE), self.row, TODAY, allow_missing)


@pytest.fixture
def paper(monkeypatch):
    for module, registry in ((catalog, "_SHEETS"), (output, "_ISSUED"), (issued_pdfs, "_ISSUED_ON")):
        monkeypatch.setattr(module, registry, dict(getattr(module, registry)))
    made = Paper()
    rows = {"queryset": Department.objects.all, "label": lambda row: "6-1　通知書", "complete": None}
    catalog.register(replace(catalog.get("activity"), code=CODE, bound=made.printed, **rows))
    issued_pdfs.register(CODE, issued_on=lambda row: made.issued_on)
    return made


@pytest.fixture
def issue(paper, django_capture_on_commit_callbacks):
    def committed(key=None):
        with django_capture_on_commit_callbacks(execute=True):
            kept = issued_pdfs.keep(CODE, paper.row, actor=SYSTEM, key=key)
        return KeptPaper.objects.get(pk=kept.pk)

    return committed


def test_it_is_printed_with_the_commit_and_never_again_and_its_digest_stands_in_the_trail(paper, issue):
    kept = issue()
    paper.text = "あとで変わった文"
    content = paper.download()
    assert "花子" in text_of(content)
    assert (paper.download(), paper.prints) == (content, 1)
    assert kept.history.latest().digest == sha256(content).hexdigest()
    assert "2024-06-03T00:00:00+09" in poppler(content, "pdfinfo", "-isodates", "-")


def test_a_paper_that_is_issued_again_has_a_new_pdf_and_one_taken_back_prints_as_it_stands(paper, issue):
    first = issue()
    paper.text = "訂正した文"
    issue()
    assert "訂正" in text_of(paper.download())
    assert "花子" in text_of(issued_pdfs.content_of(first))
    paper.text, paper.issued_on = "下書きの文", None
    assert "下書き" in text_of(paper.download())


def test_one_with_personal_data_is_sealed_outlives_a_change_of_keys_and_goes_with_its_key(paper, issue, settings):
    key = CaseKey.objects.create()
    kept = issue(key)
    content = paper.download()
    with store().open(place_of(kept.file.digest)) as file:
        assert b"%PDF" not in file.read()
    assert sha256(content).hexdigest() not in {kept.digest, kept.file.digest}
    assert kept.digest == key.digest(content) != CaseKey.objects.create().digest(content)

    settings.CASE_KEYS = [Fernet.generate_key().decode(), *settings.CASE_KEYS]
    key.rewrap()
    settings.CASE_KEYS = settings.CASE_KEYS[:1]
    assert paper.download() == content

    key.erase(timezone.now())
    with pytest.raises(CaseKeyErased):
        paper.download()
    assert issued_pdfs.discard_under(key, action="discard_file", actor=SYSTEM, at=timezone.now()) == [kept.file]
    with pytest.raises(Discarded):
        paper.download()


def test_the_size_of_a_sealed_file_does_not_tell_one_name_from_another():
    key = CaseKey.objects.create()
    contents = [b"", b"%PDF\x80\x00", bytes(40_000), b"\x80" * (encryption.BLOCK - 1)]
    sealed = [encryption.encrypt_padded(content, key) for content in contents]
    assert len({len(one) for one in sealed}) == 1
    assert [encryption.decrypt_padded(one, key, "通知書") for one in sealed] == contents
    with pytest.raises(ContentChanged):
        encryption.decrypt_padded(sealed[0], CaseKey.objects.create(), "通知書")


def test_a_damaged_or_lost_file_is_said_and_not_printed_again(paper, issue, tmp_path):
    path = store().path(place_of(issue(CaseKey.objects.create()).file.digest))
    with open(path, "ab") as file:
        file.write(b"x")
    with pytest.raises(ContentChanged, match="6-1　通知書"):
        paper.download()
    store().delete(path)
    with pytest.raises(CommandError, match="失われています") as refusal:
        call_command("print_sheet", CODE, str(paper.row.pk), "--out", str(tmp_path / "paper.pdf"))
    assert (refusal.value.returncode, paper.prints) == (4, 1)


@pytest.mark.parametrize("catches_up", ["download", "housekeeping"])
def test_what_the_store_refused_at_the_commit_is_kept_later(paper, issue, monkeypatch, catches_up):
    def away(*args):
        raise StoreAway

    with monkeypatch.context() as broken:
        broken.setattr(DigestStorage, "_save", away)
        assert issue().file is None
        with pytest.raises(StoreAway):
            paper.download()  # no PDF goes out that is not kept
    (paper.download if catches_up == "download" else issued_pdfs.render_outstanding)()
    assert issued_pdfs.content_of(KeptPaper.objects.get()) == paper.download()
    assert StoredFile.objects.count() == 1


def test_housekeeping_prints_nothing_for_an_issue_that_another_replaced_or_whose_key_is_gone(paper):
    key = CaseKey.objects.create()
    issued_pdfs.keep(CODE, paper.row, actor=SYSTEM)
    issued_pdfs.keep(CODE, paper.row, actor=SYSTEM, key=key)
    key.erase(timezone.now())
    issued_pdfs.render_outstanding()
    assert paper.prints == 0


def test_a_character_without_a_shape_is_kept_as_geta_and_asked_about(paper, issue):
    paper.text = "\ue000田　様"
    kept = issue()
    with pytest.raises(MissingGlyphs, match=r"U\+E000"):
        paper.download()
    assert paper.download(allow_missing=True) == issued_pdfs.content_of(kept)
    assert "〓田" in text_of(issued_pdfs.content_of(kept))
    paper.text = "\U00020001田　様"  # as if it had been issued before its font was installed
    with pytest.raises(MissingGlyphs, match="〓"):
        paper.download()
    assert paper.download(allow_missing=True) == issued_pdfs.content_of(kept)


def test_a_paper_issued_before_pdfs_were_kept_prints_as_it_did(paper):
    paper.text = '一枚目</p><p style="break-before: page">二枚目'
    assert [page.strip() for page in pages_of(paper.download())] == ["一枚目", "二枚目"]
    assert not KeptPaper.objects.exists()


@pytest.mark.django_db(transaction=True)
def test_the_full_export_has_a_sealed_paper_only_where_it_opens_sealed_texts(paper, tmp_path):
    kept = issued_pdfs.keep(CODE, paper.row, actor=SYSTEM, key=CaseKey.objects.create())
    found = []
    for flags in ([], ["--open-sealed"]):
        path = tmp_path / f"{len(flags)}.zip"
        call_command("export_all", str(path), *flags)
        with ZipFile(path) as archive:
            found.append({name: archive.read(name) for name in archive.namelist() if name.endswith(".pdf")})
    assert found == [{}, {f"papers/{kept.pk}.pdf": paper.download()}]
