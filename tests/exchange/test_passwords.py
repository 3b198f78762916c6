"""No import keeps a password: not in its stored file, and not in any table."""

from pathlib import Path

import pytest
from django.apps import apps
from django.core.management import CommandError, call_command
from django.urls import reverse
from django.utils import timezone
from openpyxl.comments import Comment

from nerima_core.exchange import password_files, registers, services
from nerima_core.exchange.applying import check_run
from nerima_core.exchange.errors import HoldsPasswords, Unreadable
from nerima_core.exchange.importing import passwords
from nerima_core.exchange.models import ImportRun, RunState
from nerima_core.exchange.options import Options
from nerima_core.files import examining
from nerima_core.files.services import content_of
from nerima_core.files.storage import place_of, store
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_privacy.operations import upgrade
from tests.common.tables import books
from tests.exchange.test_import_register import upload
from tests.exchange.test_reading import NAME, book, text
from tests.organization.factories import person
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
GIVEN = Path(__file__).parent / "files" / "users-with-passwords.csv"
SECRET = "mihon-hajime-9"
HEADER = ["ユーザーID", "氏名", "パスワード"]
ROW = ["reiji9", "例示　九郎", SECRET]
CLEAN = [HEADER[:2], ROW[:2]]


def place(file, code="users"):
    return passwords.place_in_file(registers.get(code), *file)


def begin(file, code="users", **more):
    return services.begin_import(registers.get(code), name=file[0], content=file[1], actor=SYSTEM, **more)


def tables_with_the_secret():
    models = apps.get_app_config("exchange").get_models()
    return [model.__name__ for model in models if SECRET in str(list(model._base_manager.values()))]


@pytest.mark.parametrize("options", [[], ["--dry-run"], ["--map", "パスワード="]])
def test_the_command_refuses_the_file(options):
    with nothing_written(), pytest.raises(CommandError, match="C列にパスワード"):
        call_command("import_register", "users", GIVEN, *options)


def test_the_page_names_the_column_and_not_its_values(sign_in):
    response = upload(sign_in(person(Role.ADMIN)), GIVEN.read_bytes(), code="users")
    assert (response.status_code, "C列にパスワード" in response.text, SECRET in response.text) == (422, True, False)


def test_no_register_takes_it_even_as_a_further_file():
    for code in registers.codes():
        with nothing_written(), pytest.raises(HoldsPasswords):
            begin(text(*CLEAN), code, more=[text(HEADER, ROW)])


def test_other_headings_are_known():
    headings = [
        "初期パスワード",
        "仮ﾊﾟｽﾜｰﾄﾞ",
        "パスワード（8文字以上）",
        "パスワード※必須",
        "【パスワード】",
        "パス ワード",
        "ＰＷ",
        "初期PW",
        "Password",
        "userPassword",
        "password_hash",
        "PASS",
        "pwd",
        "暗証番号",
        "PIN",
        "PINコード",
        "秘密の質問の答え",
        "APIキー",
        "Client Secret",
        "パスワード確認",
        "ログインパス",
    ]
    assert [heading for heading in headings if place(text([*HEADER[:2], heading], ROW)) != "C列"] == []


def test_every_format_and_layout_is_examined():
    markup = "".join(f"<tr><td>{'</td><td>'.join(row)}</td></tr>" for row in (HEADER, ROW))
    note = f"※初期パスワードは {SECRET} です"
    files = {
        "cp932": ("a.tsv", text(HEADER, ROW, joint="\t")[1].decode().encode("cp932")),
        "utf-16": ("a.txt", text(HEADER, ROW, joint="\t")[1].decode().encode("utf-16")),
        "long and malformed": ("a.csv", text(HEADER, ROW, *[["あ" * 99]] * 999, ['"'])[1].decode().encode("euc_jp")),
        "ods": ("a.ods", books.ods(books.ods_row(*HEADER) + books.ods_row(*ROW))),
        "docx": ("a.docx", books.docx(f"<w:tbl>{books.docx_row(*HEADER)}{books.docx_row(*ROW)}</w:tbl>")),
        "html": ("a.xls", f"<table>{markup}</table>".encode()),
        "open quote": text(HEADER, ROW, ['"reiji10']),
        "hidden sheet": book(CLEAN, [HEADER, ROW], change=lambda sheet: setattr(sheet, "sheet_state", "hidden")),
        "hiding format": ("a.xlsx", books.book(HEADER, ROW, formats={"C2": ";;;"})),
        "comment": book(CLEAN, change=lambda sheet: setattr(sheet["A2"], "comment", Comment(note, "見本"))),
        "two header rows": text(["職員", "", "パスワード"], HEADER[:2], ROW),
        "turned": text(*zip(HEADER, ROW, strict=True)),
        "form": text([HEADER[0], ROW[0], HEADER[1], ROW[1]], [HEADER[2], SECRET]),
        "note": text(*CLEAN, [note]),
        "remarks": text([*HEADER[:2], "備考"], [*ROW[:2], f"PW:{SECRET}"]),
        "only the last row": text(HEADER, *[ROW[:2]] * 50, ROW),
        "kana": text(HEADER, [*ROW[:2], "みほん"]),
    }
    assert [name for name, file in files.items() if not place(file)] == []


def test_the_word_without_a_secret_is_no_finding():
    for value in ("", "********", "設定済", "○", "－"):
        assert not place(text(HEADER, [*ROW[:2], value]))
    assert not place(text([*HEADER[:2], "パスワード変更日"], [*ROW[:2], "20240401"]))
    for rows in (
        [[NAME, "記録項目", "本人の数"], ["甲", "パスワード", "1200"], ["乙", "LINE-ID", "1300"]],
        [[NAME, "利用目的", "ユーザーID", "パスワード"], ["甲", "予約のため", "○", "収集"]],
        [[NAME, "甲"], ["記録項目", "ID・パスワード"], ["本人の数", "1200"]],
        [[NAME, "甲"], ["記録項目", "氏名"], ["", "暗証番号"], ["本人の数", "1200"]],
        [[NAME, "甲"], ["備考", "パスワードはExcelの台帳で管理"]],
    ):
        assert not place(text(*rows), "files"), rows


def test_unicode_text_is_stored_and_checked_at_once():
    rows = [[f"reiji{number}", "例示　上名不"] for number in range(300)]  # each of these kanji has a line end's byte
    run = begin(("a.txt", text(CLEAN[0], *rows, joint="\t")[1].decode().encode("utf-16")))
    run = services.look(run, actor=person(Role.ADMIN))
    assert (run.job, run.encoding) == (None, "utf-16")


def test_a_file_that_cannot_be_decoded_is_not_stored_and_a_stored_one_is_discarded(monkeypatch):
    file = ("a.csv", text(HEADER, ROW)[1].decode().encode("iso2022_jp"))
    with nothing_written(), pytest.raises(Unreadable, match="JIS"):
        begin(file)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(passwords, "place_in_file", lambda *arguments: "")
        earlier_release.setattr(examining, "_is_text", lambda content: True)
        run = begin(file)
    assert not services.may_read(person(Role.ADMIN), run.file)
    (run,) = password_files.examine_stored_files(ImportRun.objects.all())
    assert (bool(run.file.discarded_at), "有無を確認できない" in run.message) == (True, True)


def test_a_long_csv_is_refused_before_it_is_stored():
    with nothing_written(), pytest.raises(HoldsPasswords):
        begin(text(HEADER, *[ROW] * 1100))


@pytest.mark.parametrize("is_checked", [True, False])
def test_a_large_workbook_is_discarded_by_its_check_or_else_at_night(is_checked):
    run = begin(book([HEADER, *[ROW] * 1100]))
    assert not services.may_read(person(Role.ADMIN), run.file)
    if is_checked:
        check_run(run, actor=SYSTEM, today=timezone.localdate())
    else:
        password_files.examine_unchecked_files(timezone.now())
    run.refresh_from_db()
    assert (run.status, "C列" in run.message, tables_with_the_secret()) == (RunState.CANCELLED, True, [])
    assert run.file.discarded_at


def test_the_upgrade_discards_what_an_earlier_release_kept(monkeypatch, sign_in, django_capture_on_commit_callbacks):
    administrator = person(Role.ADMIN)
    client = sign_in(administrator)
    file = text(HEADER, ROW, [f"※初期パスワード：{SECRET}"])
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(passwords, "place_in_book", lambda *arguments: "")
        runs = [services.look(begin(file, options=Options(is_unattended=True)), actor=administrator) for _ in range(2)]
        services.confirm_import(runs[0], actor=administrator)
    clean = begin(text(*CLEAN))
    assert tables_with_the_secret()
    step = dict(upgrade.steps(None))["取り込んだファイルのパスワードの検査"]
    with django_capture_on_commit_callbacks(execute=True):
        step(print)
    assert tables_with_the_secret() == []
    for run, status in zip(runs, (RunState.APPLIED, RunState.CANCELLED), strict=True):
        run.refresh_from_db()
        assert (run.status, store().exists(place_of(run.file.digest))) == (status, False)
        assert "C列にパスワード" in client.get(reverse("view_import", args=[run.pk])).text
        assert client.get(reverse("download_file", args=[run.file_id])).status_code == 404
    assert User.objects.filter(username="reiji9").exists()
    assert client.get(reverse("download_file", args=[clean.file_id])).getvalue() == content_of(clean.file)
    with nothing_written():
        step(print)
