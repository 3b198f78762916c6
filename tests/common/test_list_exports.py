"""書き出し: a text that Excel cannot hold."""

from datetime import date
from itertools import repeat

import pytest
from django.contrib.auth.models import AnonymousUser
from django.test import RequestFactory

from nerima_core.common import list_exports
from nerima_core.common.list_exports import Column


def test_a_text_too_long_for_excel_is_told_with_its_place_and_csv_offered():
    request = RequestFactory().get("/", {"q": "税", "export": "xlsx"})
    request.user = AnonymousUser()
    rows = ["短い", "長" * 32_768]
    export = list_exports.of("業務登録", [Column("内容", str)], rows, date(2022, 3, 31))
    answer = list_exports.export_response(request, export, None)
    assert answer.status_code == 422
    assert "3行目の「内容」は32,768字あり" in answer.content.decode()
    assert 'href="?q=%E7%A8%8E&amp;export=csv-utf8"' in answer.content.decode()


@pytest.mark.parametrize(
    ("width", "rows", "reason"),
    [(8, repeat("短い"), "1,250行まで"), (25, ["短い"], "24項目まで"), (1, ["長" * 200_001], "200,000文字まで")],
    ids=["endless", "wide", "wordy"],
)
def test_a_table_too_large_for_a_pdf_is_refused_at_once_and_excel_offered(width, rows, reason):
    request = RequestFactory().get("/", {"export": "pdf"})
    request.user = AnonymousUser()
    export = list_exports.of("業務登録", [Column(f"項目{at}", str) for at in range(width)], rows, date(2022, 3, 31))
    answer = list_exports.export_response(request, export, None)
    assert (answer.status_code, reason in answer.text, 'href="?export=xlsx"' in answer.text) == (422, True, True)
