"""Originals and the editor, as a browser without scripts uses them."""

from io import BytesIO

import pikepdf
import pytest
from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from PIL import Image

from disclosures.decisions.services.documents import Found, Held
from disclosures.models import Look, Mark, Original, OriginalPage
from disclosures.redaction import storage
from disclosures.redaction.marks import content_of, marks_of, pages_of
from disclosures.redaction.services.originals import attach_original
from nerima_core.files.models import StoredFile
from nerima_core.files.redaction_engine import page_reader
from nerima_core.files.storage import store
from nerima_core.history import bulk
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from tests import buckets
from tests.disclosures.dump import whole_database
from tests.disclosures.redaction.records import (
    NAME,
    PHONE,
    a_document,
    at,
    browser,
    draft,
    followed,
    fresh,
    press,
    record,
    url,
    with_original,
    work,
)
from tests.disclosures.steps import REASON, TITLE, decided, documented, name_withheld
from tests.files.test_redaction import changed
from tests.organization.factories import DepartmentFactory, person
from tests.wards import shared
from tests.writes import nothing_written, refused

pytestmark = pytest.mark.django_db


def a_case():
    holder, other = DepartmentFactory(), DepartmentFactory()
    people = {"clerk": person(Role.CLERK, holder), "stranger": person(Role.CLERK, other)}
    people |= {"office": person(Role.OFFICE), "colleague": person(Role.OFFICE)}
    document = a_document(holder, other)
    return with_original(document, people["clerk"]), people


_rows, built = shared(a_case)


@pytest.fixture
def document(built):
    return built[0]


@pytest.fixture
def people(built):
    return built[1]


@pytest.fixture
def office(people):
    return browser(people["office"])


def opened(client, document, place=1, **query):
    return client.get(url("edit_redaction", document), {"page": place, **query})


def states(document):
    return [(content_of(one, document.case.key).text, one.state) for one in marks_of(document)]


def upload(client, document, content, name="原本.pdf"):
    return client.post(url("attach_original", document), {"file": SimpleUploadedFile(name, content)})


def blank(pages):
    out, made = BytesIO(), pikepdf.new()
    for _ in range(pages):
        made.add_blank_page(page_size=(200, 200))
    made.save(out)
    return out.getvalue()


def scan(kind, **options):
    out = BytesIO()
    Image.new("L", (200, 300), 250).save(out, kind, dpi=(100, 100), **options)
    return out.getvalue()


def test_only_the_office_and_the_holder_open_an_original_and_that_is_logged(document, people):
    original, page = Original.objects.get(), pages_of(document).first()
    urls = [url("view_document", document), url("download_original", document, original.pk)]
    urls += [url("original_picture", document, page.pk)] * 2
    people["auditor"], people["admin"] = person(Role.AUDITOR), person(Role.ADMIN)
    for who, status in (("office", 200), ("clerk", 200), ("stranger", 404), ("auditor", 403), ("admin", 403)):
        client = browser(people[who])
        assert {client.get(one).status_code for one in urls} == {status}, who
        assert client.get(f"/files/{original.file_id}/").status_code in {403, 404}
        looks = [look.purpose for look in Look.objects.at_names().filter(user=people[who])]
        assert looks == (["原本の閲覧（文書1）", "原本のダウンロード（文書1）"] if status == 200 else [])
    assert browser(people["clerk"]).get(urls[1]).content == record()
    assert browser(people["clerk"]).get(url("edit_redaction", document)).status_code == 403


def test_nothing_of_it_is_stored_in_clear(document, office):
    press(office, opened(office, document), "採用")
    assert [words for words in (NAME, "鶴千代", PHONE) if words in whole_database()] == []
    original = Original.objects.get()
    for path in (f"pages/{original.file.digest}/1", *(f"{one[:2]}/{one[2:4]}/{one}" for one in digests())):
        with store().open(path) as file:
            assert file.read(5) == b"gAAAA"


def digests():
    return StoredFile.objects.values_list("digest", flat=True)


def test_scans_are_attached_and_a_page_that_cannot_be_read_says_so(document, people, office, monkeypatch):
    monkeypatch.setattr(page_reader, "has_ocr", lambda: False)
    clerk = browser(people["clerk"])
    second = {"save_all": True, "append_images": [Image.new("L", (200, 300), 0)]}
    for name, content in (("a.jpg", scan("JPEG")), ("b.tif", scan("TIFF", **second))):
        assert upload(clerk, document, content, name).status_code == 303
    waiting = opened(office, document, 6).text
    assert "文字を読み取っています" in waiting
    job = work()
    assert (job.state, job.done, job.total) == ("done", 3, 3)
    page = opened(office, document, 6).text
    assert ("画像の中の文字は読み取っていません" in page, "文字認識が導入されていない" in page) == (True, True)
    assert "候補はありません" not in page + waiting
    assert "4～6ページ</a>" in opened(office, document).text


def test_a_bad_file_is_refused_with_its_cause_and_the_marks_stay(document, office, monkeypatch):
    office.get(url("view_document", document))
    locked = changed(record(), lambda pdf: None, encryption=pikepdf.Encryption(user="a", owner="b"))
    bad = {"パスワード": locked, "壊れて": record()[:300], "添付済みです": record(), "500ページまで": blank(498)}
    for words, content in bad.items():
        with nothing_written():
            response = upload(office, document, content)
        assert (response.status_code, words in response.text) == (422, True), words


def test_the_largest_file_passes_the_request_limit_and_the_proxy():
    assert storage.MOST_BYTES == 60 * 1024**2 < settings.UPLOAD_LIMIT - 1024**2
    assert (
        f"client_max_body_size {settings.UPLOAD_LIMIT // 1024**2}m;"
        in (settings.BASE_DIR / "deploy/nginx.conf").read_text()
    )


def test_a_removed_original_is_destroyed_but_not_from_under_the_office(
    document, people, office, django_capture_on_commit_callbacks
):
    original = Original.objects.get()
    press(office, opened(office, document), "採用")
    address, reason = url("remove_original", document, original.pk), {"reason": "誤って添付"}
    assert "作業中です" in browser(people["clerk"]).post(address, reason).text
    with refused(ValidationError, match="先に原本を取り消して"):
        documented(fresh(document).case)
    assert office.post(address, reason).status_code == 303
    assert not StoredFile.objects.filter(discarded_at=None).exists()
    assert (draft(document).leaves, opened(office, document)["Location"]) == ([], document.get_absolute_url())


def test_suggestions_wait_and_the_same_words_are_accepted_from_their_context(document, office):
    assert states(document) == [(NAME, "suggested"), (PHONE, "suggested"), (NAME, "suggested")]
    page = opened(office, document)
    assert f"後日<b>{NAME}</b>さんに伝えた" in page.text
    assert "未処理の候補が2か所" in press(office, page, "確認済にして次へ").text
    page = press(office, press(office, page, "採用"), "除外")
    assert states(document) == [(NAME, "accepted"), (PHONE, "rejected"), (NAME, "accepted")]
    assert press(office, page, "確認済にして次へ").context["screen"].leaf.place == 2


def test_every_step_is_undone_in_turn(document, office):
    def state():
        pages = list(pages_of(document).values_list("turn", "tone", "is_excluded", "is_checked"))
        return pages, list(marks_of(document).values_list("state", "part_key", "content"))

    box = {"left": "１０．５", "top": "10", "width": "20", "height": "5mm"}
    steps = [
        ("枠を追加", box),
        ("ページ全体", {}),
        ("90度", {}),
        ("カラー", {}),
        ("確認済にして", {}),
        ("対象外に", {}),
    ]
    before = []
    for label, typed in steps:
        before.append(state())
        assert press(office, opened(office, document, 3), label, **typed).status_code == 200
        assert state() != before[-1], label
    for earlier in reversed(before):
        assert press(office, opened(office, document), "元に戻す").context["screen"].leaf.place == 3
        assert state() == earlier


def test_a_box_is_listed_moved_and_removed_and_a_wrong_one_keeps_what_was_typed(document, office):
    page, box = opened(office, document, 3), {"left": "10", "top": "17", "width": "20", "height": "8"}
    for wrong, words in (
        ({"width": "200"}, "はみ出して"),
        ({"top": "nan"}, "「上から」は"),
        ({"part": "1"}, "選択し直して"),
    ):
        with nothing_written():
            response = press(office, page, "枠を追加", **box | wrong)
        assert (response.status_code, words in response.text, 'value="8"' in response.text) == (422, True, True)
    for _twice in range(2):
        assert "左から10.0mm・上から17.0mm、20.0×8.0mm" in press(office, page, "枠を追加", **box).text
    assert states(document)[3:] == [("以上", "accepted")]
    selected = {"place": 3, "mark": Mark.objects.last().pk}
    assert "左から50.0mm" in press(office, opened(office, document, **selected), "選択中の枠を変更", left="50").text
    press(office, opened(office, document, **selected), "解除")
    assert states(document)[3:] == []


def test_two_people_never_overwrite_each_other(document, people, office):
    colleague = browser(people["colleague"])
    mine, theirs, elsewhere = opened(office, document), opened(colleague, document), opened(colleague, document, 2)
    press(office, mine, "採用")
    for page, label in ((theirs, "除外"), (theirs, "90度"), (elsewhere, "除外")):
        with nothing_written():
            assert "表示した後に変更された" in press(colleague, page, label).text
    assert press(colleague, theirs, "枠を追加", left=1, top=1, width=5, height=5).status_code == 200
    press(colleague, opened(colleague, document, 2), "解除")
    assert "元に戻せません" in press(office, opened(office, document), "元に戻す").text
    assert [state for _, state in states(document)] == ["accepted", "suggested", "rejected", "accepted"]


def test_characters_are_selected_and_any_words_found_everywhere(document, office):
    page = pages_of(document)[1]
    letters = office.get(url("page_characters", document, page.pk)).json()["characters"]
    assert "".join(one[0] for one in letters[:2]) == "後日"
    sent = {"page": page.pk, "reading": page.text_file_id, "first": 0, "last": 1}
    office.post(url("mark_characters", document), sent | {"part": draft(document).basis.parts[0].key})
    found = office.post(url("find_words", document), {"words": "サ ン"})
    assert [leaf.number for _, leaf, _ in found.context["hits"]] == [1, 2]
    press(office, found, "チェックした箇所", hits=found.context["hits"][1][0].code)
    assert states(document)[3:] == [("後日", "accepted"), ("さん", "accepted")]


def test_a_part_is_added_and_reworded_here_but_never_quotes_what_is_hidden(document, office):
    press(office, opened(office, document), "採用")
    held, case = name_withheld(), fresh(document).case
    typed = {"part": "電話番号", "ground": held.ground.pk, "reason": REASON}
    quoting = office.post(url("add_withheld_part", document), typed | {"reason": "架空院　鶴千代の番号のため"})
    assert (quoting.status_code, "通知書に記載できません" in quoting.text) == (422, True)
    assert followed(office, office.post(url("add_withheld_part", document), typed)).context["screen"].part.number == 2
    assert fresh(document).case.lock == case.lock + 1
    form = office.get(url("edit_withheld_part", document, draft(document).basis.parts[0].row))
    assert press(office, form, "保存", part="同席者の氏名").context["screen"].parts[0][1] == "1、2"
    assert "別の画面でこの不開示部分が変更" in press(office, form, "保存", part="氏名").text
    decided(fresh(document).case, "partial")
    assert "決定済みのため" in press(office, opened(office, document), "元に戻す").text


def test_marks_follow_their_part_through_a_retyped_list_or_wait_for_a_new_one(document, office):
    press(office, opened(office, document), "採用")
    held = name_withheld()
    documented(fresh(document).case, Found(TITLE, 9, [Held("印影", REASON, held.ground), held]))
    assert [pages for _, pages in opened(office, document).context["screen"].parts] == ["", "1、2"]
    documented(fresh(document).case, Found(TITLE, 9, [Held("印影", REASON, held.ground)]))
    page = opened(office, document)
    assert f"「{held.part}」は、現在の不開示部分にありません" in page.text
    assert "不開示部分が変わった墨塗り2か所" in page.text
    assert [pages for _, pages in press(office, page, "付替え").context["screen"].parts] == ["1、2"]


def test_the_next_page_costs_the_same_among_ten_pages_and_among_three_hundred(document, office, monkeypatch):
    decrypted = []
    for name in ("decrypt", "decrypt_bytes"):
        plain = getattr(CaseKey, name)
        monkeypatch.setattr(
            CaseKey, name, lambda key, token, plain=plain: decrypted.append(len(token)) or plain(key, token)
        )

    def cost(more):
        original = attach_original(document, name="続き.pdf", content=blank(more), actor=SYSTEM)
        (black, *_), key = marks_of(document), draft(document).basis.parts[0].key
        rows = [
            Mark(case=document.case, page=page, state="accepted", part_key=key, content=black.content)
            for page in OriginalPage.objects.filter(original=original)
        ]
        bulk.create_all_as(rows, SYSTEM, action="add_mark")
        decrypted.clear()
        with CaptureQueriesContext(connection) as queries:
            page = opened(office, document, 2)
            assert office.get(url("original_picture", document, at(document, 2)["page"])).status_code == 200
        return len(queries), sum(decrypted), len(page.content) // 10_000

    opened(office, document)
    assert cost(10) == pytest.approx(cost(287), abs=1)


def test_with_the_bucket_away_the_picture_of_a_page_says_so(office, document, settings):
    picture = url("original_picture", document, at(document, 2)["page"])
    in_bucket = {"BACKEND": "nerima_core.files.bucket.BucketStorage", "OPTIONS": {"bucket_name": "pages"}}
    settings.STORAGES = {**settings.STORAGES, "files": in_bucket}
    with buckets.served("pages"), buckets.unavailable():
        response = office.get(picture)
    assert (response.status_code, "ファイルの保管場所に接続できません" in response.text) == (409, True)
