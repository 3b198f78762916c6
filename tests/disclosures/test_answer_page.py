"""A department's answer: each document with its purpose, its originals and its own withheld parts."""

from copy import copy

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from lxml import html

from disclosures.decisions.services.documents import Found, Held
from disclosures.decisions.services.referring import return_referral
from disclosures.models import Document, Original, Phrase, Referral
from disclosures.redaction import storage
from nerima_core.files import issued_pdfs
from nerima_core.files.models import StoredFile
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests.disclosures.factories import ground, received, reference
from tests.disclosures.redaction.records import record
from tests.disclosures.standing import again
from tests.disclosures.steps import REASON, TITLE, answered, asked, documented, name_withheld
from tests.incidents.pages import signed_in
from tests.organization.factories import AssignmentFactory, DepartmentFactory, person
from tests.registry.factories import registered_activity
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = pytest.mark.django_db

PURPOSE = "健康相談の記録のため"


def referred():
    (referral,) = asked(received())
    registered_activity(referral.department, name="健康相談", purpose=PURPOSE)
    ground()
    return referral


_referral, referral = shared(referred)


@pytest.fixture(scope="module")
def pdf():
    return record()


class AnswerPage:
    """Posts the form as the last response has served it, with what is typed over it."""

    def __init__(self, referral):
        self.client = signed_in(Role.CLERK, referral.department)
        self.url = reverse("answer_referral", args=[referral.pk])
        self.response = self.client.get(self.url)

    @property
    def form(self):
        return html.fromstring(self.response.text).get_element_by_id("page-form")

    @property
    def plain(self):
        purpose = self.form.xpath("//optgroup/option/@value")[0]
        return {"is_held": "yes"} | document(1, title=TITLE, pages="３枚", purpose=purpose, has_withheld="no")

    def post(self, typed):
        served = {}
        for name, value in self.form.form_values():
            served.setdefault(name, []).append(value)
        self.response = self.client.post(self.url, served | typed)
        return self.response.status_code

    def errors(self):
        return {error.get("id"): error.text_content() for error in self.form.find_class("err")}


def document(number, **values):
    return {f"document-{number}-{name}": value for name, value in values.items()}


def part(number, place, **values):
    return {f"document-{number}-part-{place}-{name}": value for name, value in values.items()}


def upload(content, name="記録.pdf"):
    return SimpleUploadedFile(name, content)


def waiting_files():
    return StoredFile.objects.filter(purpose=storage.DRAFT, discarded_at=None).count()


def test_it_opens_with_one_document_and_nothing_chosen(referral):
    page = AnswerPage(referral)
    assert len(page.form.xpath("//*[@data-row][not(ancestor::details)]")) == 2  # a document, and its first part
    assert not page.form.xpath("//input[@checked] | //option[@selected][@value != '']")
    assert page.post({}) == 422
    assert list(page.errors().values()) == ["保有の有無を選択してください。"]


def test_each_document_gets_its_own_purpose_originals_and_withheld_parts(referral, pdf):
    page = AnswerPage(referral)
    second = document(7, title="録音", discs="1", purpose="other", purpose_text="苦情の処理", has_withheld="yes")
    second |= document(7, originals=upload(pdf)) | part(7, 9, part="氏名", ground=ground().pk, reason=REASON)
    assert page.post(page.plain | second) == 303
    rows = [
        (row.opened("title"), row.pages, row.opened("purpose"), row.originals.count(), row.withholdings.count())
        for row in Document.objects.all()
    ]
    assert rows == [(TITLE, 3, PURPOSE, 0, 0), ("録音", None, "苦情の処理", 1, 1)]
    assert issued_pdfs.decrypted_content(Original.objects.get().file) == pdf
    assert PURPOSE in page.client.get(referral.get_absolute_url()).text


def test_a_fault_is_named_at_its_field_and_nothing_is_saved(referral):
    cases = [
        (document(1, title=""), "document-1-title", "入力してください"),
        (document(1, pages="三"), "document-1-pages", "1から99,999まで"),
        (document(1, colour_pages="4"), "document-1-pages", "カラーを含む"),
        (document(1, purpose=""), "document-1-purpose", "選択してください"),
        (document(1, purpose="other"), "document-1-purpose_text", "入力してください"),
        (document(1, has_withheld=""), "document-1-has_withheld", "有無を選択"),
        (document(1, has_withheld="yes"), "document-1-part-1-part", "入力してください"),
        (part(1, 2, part="氏名"), "document-1-has_withheld", "「ある」を選択するか"),
        (document(1, originals=upload(b"no PDF")), "document-1-originals", "記録.pdf"),
        ({"is_held": "no", "absent_reason": "廃棄した。"}, "is_held", "空欄にしてください"),
        ({"is_held": "no"}, "absent_reason", "入力してください"),
    ]
    opened = AnswerPage(referral)
    for wrong, name, words in cases:
        with rolled_back(name):
            page = copy(opened)
            assert page.post(page.plain | {"opinion": "急ぎます。"} | wrong) == 422
            assert words in page.errors()[f"id_{name}_error"]
            assert page.form.fields["opinion"].strip() == "急ぎます。"
            assert not Document.objects.exists()


def test_a_department_that_holds_nothing_tells_the_office_why(referral):
    assert AnswerPage(referral).post({"is_held": "no", "absent_reason": "廃棄した。"}) == 303
    stored = Referral.objects.get()
    assert (stored.is_held, stored.opened("opinion")) == (False, "廃棄した。")


def test_a_refused_form_keeps_its_attachment(referral, pdf):
    page = AnswerPage(referral)
    assert page.post(page.plain | document(1, has_withheld="", originals=upload(pdf))) == 422
    assert referral.history.latest().action == "save_answer_draft"
    assert page.post(document(1, has_withheld="no")) == 303
    assert (Original.objects.get().opened("name"), waiting_files()) == ("記録.pdf", 0)


def test_a_draft_keeps_what_was_typed_and_attached_and_is_no_answer(referral, pdf):
    page = AnswerPage(referral)
    files = [upload(pdf), upload(pdf, "誤り.pdf")]
    assert page.post({"draft": "1"} | document(1, title=TITLE, originals=files)) == 303
    assert (Referral.objects.get().answered_on, Document.objects.count(), waiting_files()) == (None, 0, 2)
    assert not referral.history.filter(action="answer_referral").exists()
    page = AnswerPage(referral)
    assert page.form.fields["document-1-title"] == TITLE
    first = page.form.xpath("//input[@name='document-1-kept']/@value")[0]
    assert page.post(page.plain | document(1, kept=first)) == 303
    assert (Original.objects.get().opened("name"), waiting_files(), Referral.objects.get().draft) == ("記録.pdf", 0, "")


def test_the_head_of_the_office_cannot_post_to_read_a_departments_draft(referral, pdf):
    page = AnswerPage(referral)
    assert page.post(document(1, originals=upload(pdf, "下書きの原本.pdf")) | {"draft": "1"}) == 303
    head = person(Role.OFFICE)
    AssignmentFactory(user=head, role=Role.HEAD, department=DepartmentFactory())
    page.client.force_login(head)
    for posted in ({"draft": "1", "lock": "0"}, {}):
        response = page.client.post(page.url, posted)
        assert (response.status_code, "下書きの原本" in response.text) == (403, False)


def test_a_colleagues_draft_is_not_overwritten_unseen(referral, pdf):
    mine, theirs = AnswerPage(referral), AnswerPage(referral)
    assert theirs.post({"draft": "1"} | document(1, title="同僚の入力")) == 303
    assert mine.post(mine.plain | document(1, originals=upload(pdf))) == 422
    assert "同僚の入力" in mine.response.text
    assert mine.post({}) == 303
    assert Original.objects.count() == 1


def test_after_a_return_the_answer_can_be_sent_again_as_it_was(referral):
    answered(referral, Found(TITLE, 3, [name_withheld()], purpose=PURPOSE))
    today = timezone.localdate()
    return_referral(referral, reason="再確認", due_on=today, on=today, actor=SYSTEM)
    assert AnswerPage(referral).post({"is_held": "yes"}) == 303
    row = Document.objects.standing().get()
    assert (row.opened("purpose"), row.withholdings.standing().get().opened("reason")) == (PURPOSE, REASON)


def test_a_phrase_is_shown_and_needs_the_departments_facts(referral):
    phrase = reference(
        Phrase, ground=ground(), title="氏名", text="識別できるため。\n識別できる事情　（記入してください）"
    )
    page = AnswerPage(referral)
    assert "「識別できるため。」" in page.response.text
    withheld = document(1, has_withheld="yes") | part(1, 1, part="氏名", ground=f"{phrase.ground_id}-{phrase.pk}")
    assert page.post(page.plain | withheld) == 422
    assert "具体的な事実" in page.errors()["id_document-1-part-1-reason_error"]
    assert page.post(part(1, 1, reason="隣人の氏名です。")) == 303


def test_the_answer_stays_what_the_department_said_when_the_office_rewrites_it(referral):
    answered(referral, Found(TITLE, 3, [name_withheld()]))
    clerk = signed_in(Role.CLERK, referral.department)
    assert "現在の対象文書" not in clerk.get(referral.get_absolute_url()).text
    documented(again(referral.case), Found(TITLE, 3, [Held("氏名", "書き直した理由", ground())]))
    answer, present = clerk.get(referral.get_absolute_url()).text.split("現在の対象文書")
    assert (REASON in answer, "書き直した理由" in answer, "書き直した理由" in present) == (True, False, True)
