"""個人情報ファイル簿（単票）: the 18 headings in order, what is kept out, and the PDF."""

import io
import json
import re
from datetime import date
from io import BytesIO
from zipfile import ZipFile

import pytest
from django.core.management import call_command
from django.urls import reverse

from nerima_core.exchange import importing, registers
from nerima_core.exchange.options import Options
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing import sheets
from nerima_core.web.sheets import sheet_html
from registry.file_register import sheets as file_entry
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.steps import abolish_personal_file
from tests.file_register.factories import VALUES, file_draft, registered_file
from tests.printing.forms import LAYOUTS, fragment
from tests.printing.papers import text_of
from tests.registry.small_ward import SmallWard
from tests.wards import shared

pytestmark = pytest.mark.django_db
# domain §3.2: the standard form's items 1–12 with 8', then 13–18.
HEADINGS = [
    "個人情報ファイルの名称",
    "行政機関等の名称",
    "個人情報ファイルが利用に供される事務をつかさどる組織の名称",
    "個人情報ファイルの利用目的",
    "記録項目",
    "記録範囲",
    "記録情報の収集方法",
    "要配慮個人情報が含まれるときは、その旨",
    "条例要配慮個人情報が含まれるときは、その旨",
    "記録情報の経常的提供先",
    "開示請求等を受理する組織の名称及び所在地",
    "訂正及び利用停止に関する他の法令の規定による特別の手続等",
    "個人情報ファイルの種別",
    "行政機関等匿名加工情報の提案の募集をする個人情報ファイルである旨",
    "行政機関等匿名加工情報の提案を受ける組織の名称及び所在地",
    "行政機関等匿名加工情報の概要",
    "作成された行政機関等匿名加工情報に関する提案を受ける組織の名称及び所在地",
    "作成された行政機関等匿名加工情報に関する提案をすることができる期間",
    "備考",
]
_rows, ward = shared(lambda: SmallWard(with_layouts=True))


def folded(text):
    return "".join(text.split())


def values_of(**changed):
    return file_entry.values(file_entry_version(**changed))


def file_entry_version(**changed):
    return PersonalFileVersion(**VALUES | changed)


def test_the_headings_stand_in_the_order_of_the_standard_form_on_screen_and_on_the_one_page_of_the_command(
    tmp_path, ward
):
    html = fragment(file_entry.CODE, values_of())
    assert [folded(re.sub("<[^>]+>", "", cell)) for cell in re.findall(r"<th[^>]*>(.*?)</th>", html, re.S)] == HEADINGS
    version, listed, out = registered_file(ward.department), io.StringIO(), tmp_path / "entry.pdf"
    call_command("print_sheet", "--list", file_entry.CODE, stdout=listed)
    name = f"{VALUES['section_name']} {VALUES['name']}"
    assert json.loads(listed.getvalue()) == [{"code": file_entry.CODE, "id": version.pk, "title": name}]
    call_command("print_sheet", file_entry.CODE, str(version.pk), "--out", str(out), stdout=listed)
    text = text_of(out.read_bytes())
    assert text.count("\f") == 1
    paper = folded(text)
    places = [paper.index(heading) for heading in HEADINGS[:1]]
    for heading in HEADINGS[1:]:
        places.append(paper.index(heading, places[-1] + 1))
    assert len(places) == 19


def test_every_item_is_printed_in_its_own_box():
    written = {name: f"〔{name}の内容〕" for name in file_entry.ROWS if isinstance(VALUES.get(name), str)}
    written.pop("kind")
    html = fragment(file_entry.CODE, values_of(**written))
    for name, text in written.items():
        assert re.search(rf'data-field="{name}"[^>]*><div class="text">{re.escape(text)}', html), name


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"kind": "computer", "has_manual_twin": True}, "☑法第60条第2項第1号 ☑有 □無 □法第60条第2項第2号"),
        ({"kind": "computer", "has_manual_twin": False}, "☑法第60条第2項第1号 □有 ☑無 □法第60条第2項第2号"),
        ({"kind": "manual", "has_manual_twin": True}, "□法第60条第2項第1号 □有 □無 ☑法第60条第2項第2号"),
        ({"kind": "", "has_manual_twin": None}, "□法第60条第2項第1号 □有 □無 □法第60条第2項第2号"),
    ],
)
def test_the_kind_and_the_manual_file_beside_it_are_ticked(values, expected):
    text = folded(re.sub("<[^>]+>", "", fragment(file_entry.CODE, values_of(**values))))
    at = [text.index(piece) for piece in expected.split()]
    assert at == sorted(at)


def test_what_paragraph_three_keeps_out_is_nowhere_on_the_published_sheet():
    hidden = {"items": "秘密の項目", "collection_method": "秘密の方法", "recipients": "秘密の提供先"}
    values = values_of(**hidden, withheld_parts=list(hidden), published_items="1氏名", withholding_reason="秘密の理由")
    html = fragment(file_entry.CODE, values)
    assert "秘密" not in html
    assert "1氏名" in html


def test_a_version_from_before_the_law_prints_in_the_first_layout_if_it_lasted(ward):
    lasting = registered_file(ward.department, on=date(2020, 4, 1))
    assert "単票" in sheet_html(file_entry.CODE, lasting)
    ended = registered_file(ward.department, on=date(2020, 4, 1))
    abolish_personal_file(ended, on=date(2023, 4, 1), reason="事業の終了", actor=SYSTEM)
    assert list(sheets.get(file_entry.CODE).queryset()) == [lasting]


def test_page_prints_it_for_all_staff_but_a_draft_for_its_department(ward):
    version, draft = registered_file(ward.department), file_draft(ward.department)
    stranger = ward.client("他課の担当")
    answer = stranger.get(reverse("print_file_entry", args=[version.pk]))
    assert (answer["Content-Type"], answer.content[:4]) == ("application/pdf", b"%PDF")
    assert stranger.get(reverse("print_file_entry", args=[draft.pk])).status_code == 404
    assert ward.client("担当").get(reverse("print_file_entry", args=[draft.pk])).status_code == 200


def test_the_word_file_is_imported_as_the_same_entry(ward):
    items = "\n".join(f"{number}項目" for number in range(1, 41))
    version = registered_file(ward.department, items=items, has_sensitive=True, has_manual_twin=True)
    abolish_personal_file(version, on=date(2025, 4, 1), reason="事業の終了", actor=SYSTEM)
    stranger = ward.client("他課の担当")
    answer = stranger.get(reverse("export_file_entry", args=[version.pk]))
    assert "失効（令和7年3月31日まで有効）" in ZipFile(BytesIO(answer.content)).read("word/document.xml").decode()
    register = registers.get("files")
    found = importing.interpret(register, importing.read_all([("単票.docx", answer.content)]), Options())
    exported = register.resource().export(PersonalFileVersion.objects.filter(pk=version.pk)).dict[0]
    (record,) = found.records
    assert (found.left_aside, len(record.cells)) == ([], len(HEADINGS) + 1)
    assert record.cells == {heading: exported[heading] for heading in record.cells}
    assert stranger.get(reverse("export_file_entry", args=[file_draft(ward.department).pk])).status_code == 404


def test_page_asks_first_when_a_character_has_no_shape(ward):
    version = registered_file(ward.department, remarks="\U0001f600")
    url = reverse("print_file_entry", args=[version.pk])
    client = ward.client("担当")
    assert client.get(url).status_code == 422
    assert client.get(url, {"allow_missing": "1"}).content[:4] == b"%PDF"


def test_page_of_a_registration_that_ended_before_the_law_says_that_there_is_none(ward):
    version = registered_file(ward.department, on=date(2020, 4, 1))
    version = abolish_personal_file(version, on=date(2023, 4, 1), reason="事業の終了", actor=SYSTEM)
    answer = ward.client("担当").get(reverse("print_file_entry", args=[version.pk]))
    assert "単票はありません" in answer.content.decode()


def test_the_layout_begins_with_the_law():
    assert LAYOUTS[file_entry.CODE]["valid_from"] == file_entry.FIRST_DAY == date(2023, 4, 1)
