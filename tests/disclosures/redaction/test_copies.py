"""From finished marks to the handed-out copy: its approval, the letter, an appeal, and the erasure."""

import json
import tempfile
from datetime import date, timedelta
from io import BytesIO
from pathlib import Path

import pikepdf
import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse
from lxml import html
from PIL import Image

from disclosures.appeals.current_decision import DecryptedPart
from disclosures.appeals.services.hearing import redecide_appeal
from disclosures.cases.services.erasing import erase_request
from disclosures.cases.steps import steps_of
from disclosures.decisions.services.documents import Found, Held
from disclosures.letters.letter_warnings import warnings_of
from disclosures.letters.services.encrypted_texts import decrypt_letter
from disclosures.letters.validation import validation_errors, why_outdated
from disclosures.models import Copy, CopyPolicy, Execution, FeeSchedule, Mark, Ruling
from disclosures.redaction.copies import FitCopy
from disclosures.redaction.marks import MM, marks_of
from disclosures.redaction.services import copies, marks
from disclosures.redaction.services.edits import last_edit, undo_redaction
from disclosures.redaction.services.originals import remove_original
from nerima_core.common import temp_files
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction_engine.geometry import Box
from nerima_core.files.storage import digest_of
from nerima_core.history import verification
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_core.organization.paper_approvals import SKIPPED
from nerima_core.organization.permissions import RULES
from nerima_core.web.steps import current_step
from tests.disclosures import letters, standing
from tests.disclosures.dump import whole_database
from tests.disclosures.factories import reference
from tests.disclosures.redaction.records import (
    NAME,
    PHONE,
    a_document,
    at,
    browser,
    check_pages,
    draft,
    finished,
    fresh,
    press,
    record,
    red_box,
    submitted,
    url,
    with_original,
    work,
)
from tests.disclosures.steps import ON, REASON, TITLE, documented, executed, name_withheld, notified
from tests.disclosures.test_law_requests import won
from tests.disclosures.test_redaction_page import send
from tests.disposal.test_nothing_left import backed_up, exported
from tests.files.test_redaction import BLACK, kinds, written
from tests.home.dashboards import groups
from tests.organization.factories import DepartmentFactory, person
from tests.organization.one_officer import choose_one_officer
from tests.printing.papers import text_of
from tests.records.test_unchecked_changes import listed
from tests.wards import shared
from tests.writes import refused, rolled_back

LATER = ON + timedelta(days=20)


def a_submitted_copy():
    letters.ward()
    section = DepartmentFactory()
    maker, checker, head = person(Role.OFFICE, section), person(Role.OFFICE, section), person(Role.HEAD, section)
    document = with_original(a_document(), maker)
    finished(document, maker)
    submitted(document, maker)
    return document, maker, checker, head


def approve(document, actor):
    shown = draft(document)
    return copies.approve_copy(document, digest=shown.latest.digest, reasons=len(shown.findings), actor=actor)


def disclosed(document):
    return notified(fresh(document).case, kind="partial")


def a_box(document, place, actor=SYSTEM):
    page, part = at(document, place)["page"], draft(document).basis.parts[0].key
    marks.add_mark(document, page=page, box=Box(5, 5, 20, 20), turn=0, part=part, actor=actor)


def reject(document, place):
    own = marks_of(document).filter(page=at(document, place)["page"]).values_list("pk", flat=True)
    marks.reject_marks(document, **at(document, place), marks=list(own), former=None, actor=SYSTEM)


@pytest.mark.django_db
class TestSubmitted:
    _rows, built = shared(a_submitted_copy, scope="class")

    @pytest.fixture(autouse=True)
    def _named(self, built):
        self.document, self.maker, self.checker, self.head = built

    def test_a_second_person_approves_every_page_of_that_very_file(self):
        document, address = self.document, url("view_copy", self.document)
        assert Notice.objects.filter(url=address, user__in=[self.checker, self.head]).count() == 2
        assert [len(groups(user, ON, "copies")) for user in (self.maker, self.checker, self.head)] == [0, 1, 1]
        assert browser(person(Role.HEAD, document.referral.department)).get(address).status_code == 403
        with refused(DomainError, match="自分が作成した"):
            approve(document, self.maker)
        head = browser(self.head)
        page = head.get(address)
        assert "未確認のページがあります（2ページ）" in press(head, page, "写しを承認", pages=[1, 3]).text
        assert "変更されました" in press(head, page, "写しを承認", pages=[1, 2, 3], digest="0" * 64).text
        press(head, page, "写しを承認", pages=[1, 2, 3])
        assert (draft(document).copy.state, draft(document).copy.checker) == ("approved", self.head)

    def test_the_waiver_lets_the_maker_approve_and_the_trail_says_so(self):
        reference(CopyPolicy, is_check_waived=True)
        entry = approve(self.document, self.maker).history.latest()
        assert (entry.is_self_approved, entry.history_change_reason) == (True, copies.WAIVED)
        assert ("自己承認", "copy", entry.id) in listed()

    def test_so_does_the_setting_of_one_officer(self):
        choose_one_officer()
        entry = approve(self.document, self.maker).history.latest()
        assert (entry.is_self_approved, entry.history_change_reason) == (True, SKIPPED)

    def test_any_change_voids_the_approval(self):
        document, held = self.document, name_withheld()
        approve(document, self.checker)

        def there_and_back():
            a_box(document, 3)
            undo_redaction(document, edit=last_edit(document, SYSTEM).pk, actor=SYSTEM)

        for change in (
            there_and_back,
            lambda: reject(document, 2),
            lambda: marks.edit_original_page(document, **at(document, 3), values={"tone": "grey"}, actor=SYSTEM),
            lambda: documented(fresh(document).case, Found(TITLE, 3, [Held(held.part, "別の理由", held.ground)])),
            lambda: copies.return_copy(document, digest=draft(document).copy.digest, reason=NAME, actor=self.head),
        ):
            with rolled_back(change):
                change()
                disclosed(document)
                assert browser(self.maker).get(url("download_approved_copy", document)).status_code == 409
                assert NAME not in whole_database()

    def test_an_approved_copy_stays_in_the_office_once_the_representative_has_lost_authority(self):
        approve(self.document, self.checker)
        disclosed(self.document)
        office, address = browser(self.maker), url("download_approved_copy", self.document)
        assert office.get(address).status_code == 200
        case = fresh(self.document).case
        case.authority_lost_on = LATER
        case.save_as(SYSTEM, action="report_authority_loss")
        assert office.get(address).status_code == 409

    def test_a_change_while_the_job_waits_makes_no_copy(self):
        a_box(self.document, 3)
        copies.submit_copy(self.document, actor=self.maker)
        reject(self.document, 3)
        assert (work().state, Copy.objects.count()) == ("failed", 1)

    def test_the_checker_is_shown_the_doubtful_pages_first(self):
        reject(self.document, 2)
        submitted(self.document, self.maker)
        page = browser(self.checker).get(url("view_copy", self.document))
        found = [(one.leaf.number, one.has_findings) for one in page.context["proofs"]]
        assert found == [(2, True), (1, False), (3, False)]
        fold = html.fromstring(page.text).get_element_by_id("dismissed")
        assert ([one.text for one in fold.iter("mark")], fold.get("open")) == ([NAME], None)

    @pytest.mark.quick
    def test_no_marked_word_comes_out_of_the_copy_also_on_a_turned_and_cropped_page(self):
        document, office = self.document, browser(self.maker)
        reject(document, 2)
        for place, values in (
            (1, {"tone": "colour"}),
            (2, {"tone": "colour", "turn": 270}),
            (3, {"is_excluded": True}),
        ):
            marks.edit_original_page(document, **at(document, place), values=values, actor=SYSTEM)
        editor = office.get(url("edit_redaction", document), {"page": 2})
        seen = Image.open(BytesIO(office.get(url("original_picture", document, at(document, 2)["page"])).content))
        box = Box(*red_box(seen)).grown(1).scaled(*[editor.context["screen"].size.width / seen.width / MM] * 2)
        assert box.width > box.height
        press(office, editor, "枠を追加", left=box.left, top=box.top, width=box.width, height=box.height)
        submitted(document, self.maker)
        approve(document, self.checker)
        assert "決定の後に" in office.get(url("download_approved_copy", document)).text
        disclosed(document)
        content = office.get(url("download_approved_copy", document)).content
        assert (text_of(content).strip(), kinds(content), digest_of(content)) == ("", [], draft(document).copy.digest)
        with pikepdf.open(BytesIO(content)) as opened:
            pictures = [
                pikepdf.PdfImage(one).as_pil_image() for page in opened.pages for one in page.Resources.XObject.values()
            ]
        assert [(one.mode, one.getextrema()[0], red_box(one)) for one in pictures] == [("RGB", (0, 255), None)] * 2

    def test_the_letter_names_the_pages_of_the_copy_and_the_copy_keeps_to_the_letter(self):
        document, part = self.document, name_withheld().part
        outcome = disclosed(document)
        letter = letters.drafted(outcome.case, paper_day=ON, outcome=outcome)
        assert f"1、2ページ　{part}" in letters.text(letter, "withheld")
        assert "3枚" in letters.text(letter, "documents")
        quoting = letters.edited(letter, withheld=f"1｜{NAME}の氏名｜第2号｜{REASON}")
        assert f"墨塗りした語句（{NAME}）" in str(validation_errors(quoting, decrypt_letter(quoting)))
        with rolled_back():
            marks.edit_original_page(document, **at(document, 1), values={"is_excluded": True}, actor=SYSTEM)
            assert "ページが変わりました" in why_outdated(letter, decrypt_letter(letter))
        letters.issued(letters.edited(quoting, withheld=f"1｜{part}｜第2号｜{REASON}"))
        reject(document, 2)
        with refused(DomainError, match="通知書に記載した2ページの不開示部分1の墨塗りが残って"):
            copies.submit_copy(document, actor=self.maker)

    def test_a_letter_does_not_wait_for_unfinished_marks(self):
        document = self.document
        marks.edit_original_page(document, **at(document, 3), values={"is_checked": False}, actor=SYSTEM)
        outcome = disclosed(document)
        letter = letters.drafted(outcome.case, paper_day=ON, outcome=outcome)
        assert "ページ" not in letters.text(letter, "withheld")
        assert "ページを記載していません" in "".join(warnings_of(letter, decrypt_letter(letter)))
        a_box(document, 3)
        assert letters.issued(letter).status == "issued"

    def test_the_step_leads_between_notice_and_execution_which_takes_the_copy_and_its_cost(self):
        def leading():
            return current_step(steps_of(fresh(self.document).case, RULES, ON)).title

        reference(FeeSchedule, sheet_cost=10, payment="窓口")
        assert leading() == "決定"
        outcome, office = disclosed(self.document), browser(self.maker)
        assert leading() == "写しの作成"
        copy = approve(self.document, self.checker)
        assert leading() == "開示の実施"
        page = office.get(reverse("execute_disclosure", args=[outcome.case_id, outcome.pk]))
        with rolled_back():
            a_box(self.document, 3)
            assert "変更されたため使用できません" in press(office, page, "を登録", method="online", file="").text
        with refused(ValidationError, match="墨塗りの前の原本"):
            executed(outcome, FitCopy(digest_of(record())))
        press(office, press(office, page, "を登録", method="online", file=""), "電子データの提供を登録", file="")
        row = Execution.objects.get()
        assert (row.copy_digest, row.sheets, row.fee, row.copies.get()) == (copy.digest, 3, 0, copy)
        a_box(self.document, 3)
        handed = f"{url('download_approved_copy', self.document)}?handed="
        assert f"{handed}1" in office.get(url("view_document", self.document)).text
        assert (digest_of(office.get(f"{handed}1").content), office.get(f"{handed}2").status_code) == (copy.digest, 409)
        with refused(DomainError, match="交付済み"):
            remove_original(self.document, original=self.document.originals.get().pk, reason="誤り", actor=self.maker)

    def test_a_flattened_outside_pdf_is_recorded_without_a_second_upload(self):
        approve(self.document, self.checker)
        outcome, office = disclosed(self.document), browser(self.maker)
        key = send(office, written(more=f'<div style="{BLACK}"></div>')).context["check"].folder.key
        office.post(reverse("flatten_copy", args=[key]), {"colour": "grey"})
        digest = digest_of(office.post(work().result_url, {"pages": ["1"]}).content)
        address = reverse("execute_disclosure", args=[outcome.case_id, outcome.pk])
        assert digest not in browser(self.checker).get(address).text
        press(office, office.get(address), "を登録", method="online", prepared=digest, sheets="", fee="0", file="")
        assert Execution.objects.values_list("copy_digest", "sheets").get() == (digest, 1)

    def test_after_a_ruling_a_new_version_starts_from_the_old_marks(self):
        document, held = self.document, name_withheld()
        first, outcome = approve(document, self.checker), disclosed(document)
        appeal = won(outcome, Ruling.PARTLY_UPHELD)
        assert "裁決に基づく決定" in draft(document).why_not_deliverable()
        parts = [DecryptedPart(document, text, held.ground, REASON) for text in (held.part, "結びの語")]
        redecide_appeal(appeal, kind="partial", decided_on=LATER, withheld=parts, on=LATER, actor=SYSTEM)
        assert [one.words for one in draft(document).obstacles] == ["未確認の3ページ", "墨塗りのない不開示部分2"]
        with refused(ValidationError, match="承認された写しではない"):
            executed(fresh(document).outcome, FitCopy(first.digest), on=LATER)
        page, part = at(document, 3)["page"], draft(document).basis.parts[1].key
        marks.mark_whole_page(document, page=page, part=part, actor=SYSTEM)
        check_pages(document)
        letter = letters.drafted(fresh(document).case, paper_day=LATER, appeal=appeal)
        assert all(row in letters.text(letter, "withheld") for row in (f"1、2ページ　{held.part}", "3ページ　結びの語"))
        assert (submitted(document, self.maker).version, Mark.objects.count()) == (2, 4)
        second = approve(document, self.checker)
        assert executed(fresh(document).outcome, FitCopy(second.digest), on=LATER).copies.get() == second


@pytest.fixture
def own_scratch(monkeypatch):
    """The place of this test's temporary folders. Tests in other processes leave the same words in theirs."""
    with tempfile.TemporaryDirectory() as name:  # `tmp_path` is too long for the sockets in them
        monkeypatch.setattr(temp_files, "_MEMORY", Path(name))
        monkeypatch.setattr(temp_files, "_system_folder", lambda: Path(name))
        yield Path(name)


@pytest.mark.postgresql_sweep
@pytest.mark.django_db(transaction=True)
def test_after_the_erasure_nothing_holds_a_marked_word(settings, tmp_path, own_scratch):
    settings.STORAGES = settings.STORAGES | {
        "files": settings.STORAGES["files"] | {"OPTIONS": {"location": tmp_path / "s"}}
    }
    document, maker, checker, _ = a_submitted_copy()
    copy = approve(document, checker)
    executed(disclosed(document), FitCopy(copy.digest), fee=0)
    assert NAME in browser(maker).post(url("find_words", document), {"words": NAME}).text
    forms = [form for words in (NAME, PHONE) for form in (words.encode(), json.dumps(words)[1:-1].encode())]

    def holding(parts):
        return [name for name, part in parts.items() if part == record() or any(form in part for form in forms)]

    assert {Path(name).suffix for name in holding(exported(tmp_path / "a.zip", "--open-sealed"))} >= {".pdf", ".csv"}
    (tmp_path / "a.zip").unlink()
    case = erase_request(standing.closed(fresh(document).case), on=date(2031, 4, 1), actor=SYSTEM)
    assert "原本のファイル　1件" in case.erasure.items
    kept = {path.name for path in (tmp_path / "s").rglob("*") if path.is_file()}
    assert kept == set(StoredFile.objects.filter(purpose="issued-paper").values_list("digest", flat=True))  # 消去証明
    left = [path for path in own_scratch.rglob("*") if path.is_file()]
    (tmp_path / "backup").mkdir()
    parts = backed_up(tmp_path / "backup") | exported(tmp_path / "b.zip", "--open-sealed")
    parts |= {"database": whole_database().encode()} | {str(path): path.read_bytes() for path in left}
    assert holding(parts) == []
    assert browser(maker).get(url("view_document", document)).status_code == 409
    assert list(verification.verify()) == []
