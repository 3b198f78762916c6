"""The table of moves as it is typed, pasted or uploaded, and its pages."""

from datetime import timedelta
from io import BytesIO
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone
from lxml import html
from openpyxl import Workbook

from nerima_core.administration.staff_moves.forms import MOST_ROWS
from nerima_core.administration.staff_moves.personnel_lists import COLUMNS, read_file, read_pasted
from nerima_core.administration.staff_moves.row_parser import LineReader
from nerima_core.common.tables.datatypes import TableError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department, OrganizationChange, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.staff_moves import hooks
from tests.organization.factories import AssignmentFactory, DepartmentFactory, DivisionFactory, UserFactory, person

ON = timezone.localdate() + timedelta(days=90)
NAMES = [column.name for column in COLUMNS]


def row(*cells, **named):
    return dict.fromkeys(NAMES, "") | dict(zip(NAMES, cells, strict=False)) | named


@pytest.mark.parametrize(
    "text",
    [
        "012\t見本 一郎\t区民部 税務課\t課長\n013\t見本 二郎",
        "氏　名,職員コード,異動先,役職\n見本 一郎,012,区民部 税務課,課長\n見本 二郎,013,,",
        "人事異動一覧\nNo.\t職員番号\t氏名（カナ）\t氏名（漢字）\t所属\t職名\t新所属\t新職名\n"
        "1\t012\tミホン\t見本 一郎\t介護課\t係長\t区民部 税務課\t課長\n"
        "2\t013\tミホン\t見本 二郎\t介護課\t主事\t－\t",
        "職員番号,氏名,所属（旧）,所属（新）,職名（新）\n012,見本 一郎,介護課,区民部 税務課,課長\n"
        "013,見本 二郎,介護課,,",
        "職員番号,氏名,異動前,,異動後,,\n,,部,課,部,課,職名\n012,見本 一郎,福祉部,介護課,区民部,税務課,課長\n"
        "013,見本 二郎,福祉部,介護課,,,",
    ],
)
def test_a_personnel_list_is_read_whatever_its_headings(text):
    assert read_pasted(text)[0] == [row("012", "見本 一郎", "区民部 税務課", "課長"), row("013", "見本 二郎")]


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("見本 一郎", "見出しの行"),
        ("職員番号,氏名,旧所属\n1,見本,介護課", "見出しの行"),
        ("氏名,所属（R8）,所属（R9）\n見本,介護課,税務課", "どちらを読むか"),
        ("\n", "ありません|空"),
    ],
)
def test_a_list_that_does_not_say_where_people_go_is_refused(text, words):
    with pytest.raises(TableError, match=words):
        read_file("異動.csv", text.encode("cp932"))


@pytest.fixture
def w(db):
    tax = DepartmentFactory(name="税務課")
    education = DivisionFactory(name="教育部", parent=tax.parent.parent)
    general = [DepartmentFactory(name="総務課", parent=parent) for parent in (tax.parent, education)]
    (new,) = reorganize([tax], [NewDepartment("納税課", tax.parent)], on=ON, actor=SYSTEM, reason="改正")
    people = {"012": "髙橋 見本", "mihon": "見本 二郎", "014": "同名 見本", "015": "同名 見本"}
    users = [UserFactory(username=number, name=name) for number, name in people.items()]
    for user in users:
        AssignmentFactory(user=user, department=general[0])
    return SimpleNamespace(new=new, general=general, users=users)


def test_rows_are_understood_or_say_what_is_wrong(w, monkeypatch):
    roster = SimpleNamespace(known=lambda numbers, on: {"900": "名簿 見本"})
    monkeypatch.setattr(hooks, "_FOLLOWERS", {"roster": roster})
    first, second, *_ = w.users
    good = [
        (row("０１２", "高橋見本", "納税課", "係長", "見本　二郎"), (first, w.new, "clerk", second, False)),
        (
            row("12", "", "教育部　総務課 庶務係", "", "見本 二郎（mihon）", "兼務"),
            (first, w.general[1], "", second, True),
        ),
        (row("777", "見本 二郎", "納税課長", "", "なし"), (second, w.new, "head", None, False)),
        (row("MIHON", "", "納税課", "監査", on=ON.isoformat()), (second, w.new, "auditor", None, False)),
        (row("012", kind="定年退職", on=(ON - timedelta(days=1)).isoformat()), (first, None, "", None, False)),
        (row("900", "", "納税課", "保育士"), (None, w.new, "", None, False)),
    ]
    bad = [
        (row("012", "", "総務課"), "2つあります"),
        (row("012", "", "税務課"), "承継した「区民部 納税課」"),
        (row("012"), "異動先を入力"),
        (row("012", "見本 二郎", "納税課"), "髙橋 見本さんです"),
        (row("", "同名 見本", "納税課"), "2人います"),
        (row("999", "髙橋 見本", "納税課"), "利用者はいません"),
        (row("012", "", "納税課", "担当課長"), "つぎから選択"),
        (row("012", "", "納税課", "", "誰か"), "後任の「誰か」"),
        (row("012", "", "納税課", kind="兼務解除"), "区分は"),
        (row("012", "", "納税課", on="R4.4.1"), "異動の日と異なります"),
    ]
    rows = [cells for cells, _ in bad + good]
    reader = LineReader(rows, ON)
    read = [(one.user, one.department, one.role, one.successor, one.keeps) for one in reader.read(rows)]
    assert read == [meant for _, meant in good]
    for place, (fault, (_, words)) in enumerate(zip(reader.faults, bad, strict=True), start=1):
        assert (fault.startswith(f"{place}行目："), words in fault) == (True, True), fault
    assert reader.notes == ["13行目：「777」という利用者はいないため、同名の「mihon」としました。"]


def sent_again(page, form, **changed):
    """What a browser would send of the form."""
    data = {}
    for box in html.fromstring(page.text).get_element_by_id(form).xpath(".//input[@type!='file'] | .//textarea"):
        if box.get("type") != "checkbox" or box.checked:
            data.setdefault(box.name, []).append((box.value or "").removeprefix("\n"))
    return data | changed


def test_a_file_is_corrected_on_the_page_saved_and_cancelled(w, client):
    client.force_login(person(Role.ADMIN, w.general[0]))
    book, content, url = Workbook(), BytesIO(), reverse("move_staff")
    for cells in (
        ["職員番号", "氏名", "新所属", "発令日"],
        [12, "髙橋 見本", "総務課", ON],
        [500, "他人 見本", "保育園", ON],
    ):
        book.active.append(cells)
    book.save(content)
    page = client.post(
        url, {"on": ON, "reason": "人事異動", "file": SimpleUploadedFile("異動.xlsx", content.getvalue())}
    )
    assert (page.status_code, len(page.context["form"].errors["rows"])) == (422, 2)
    mended = {"rows.department": ["納税課", "保育園"], "skips_unknown": "on"}
    page = client.post(url, sent_again(page, "moves-form", step="preview", **mended))
    for words in (
        "1行を除外しました：他人 見本",
        "区民部 納税課　所管課 担当",
        "納税課は、課長が不在",
        "前日までは取り消せます",
    ):
        assert words in page.text
    assert 'value="納税課"' in client.post(url, sent_again(page, "carry-out", step="edit")).text
    saved = client.get(client.post(url, sent_again(page, "carry-out", step="carry_out"))["Location"])
    assert w.users[0].assignments.as_of(ON).get().department == w.new
    assert client.post(url, sent_again(page, "carry-out", step="carry_out") | client.tokens_for(url)).status_code == 422

    reorganization, table = (reverse(one.cancel_action, args=[one.pk]) for one in OrganizationChange.objects.all())
    assert (table in saved.text, reorganization in saved.text) == (True, True)
    assert "先にそちらを取り消してください" in client.get(reorganization).text
    assert client.post(table, {"reason": ""}).status_code == 422
    for address in (table, reorganization):
        assert "取り消しました" in client.get(client.post(address, {"reason": "誤り"})["Location"]).text
    assert w.users[0].assignments.as_of(ON).get().department == w.general[0]
    assert not Department.objects.filter(name="納税課").exists()
    assert client.get(reverse("view_department", args=[w.new.pk])).status_code == 404


def test_a_list_of_the_whole_staff_is_taken_once_the_unknown_are_left_out(w, client):
    client.force_login(person(Role.ADMIN, w.general[0]))
    others = "".join(f"{number}\t他人\t保育園\n" for number in range(1000, 1000 + MOST_ROWS))
    data = {"on": ON, "reason": "人事異動", "pasted": f"012\t\t納税課\n{others}"}
    page = client.post(reverse("move_staff"), data)
    assert (page.status_code, "600行までです" in page.text, "1599" in page.text) == (422, True, True)
    page = client.post(reverse("move_staff"), data | {"skips_unknown": "on"})
    assert ("600行を除外しました" in page.text, sent_again(page, "carry-out")["rows.number"]) == (True, ["012"])
