"""An import asks before it takes several lines, or a line with a title, for one partner's name."""

import csv

import pytest

from tests.exchange.test_office_files import dry_run

pytestmark = pytest.mark.django_db
SURE = [
    "一般社団法人見本協会　会長　見本 太郎\n東京都見本区見本町1-2-3",
    "社会福祉法人\n見本福祉会",
    "見本印刷株式会社\n東京都見本区\n見本町5丁目1番地",
]
UNSURE = [
    "見本運送株式会社\n見本花子\n東京都見本区見本町4-5-6",
    "見本物産株式会社\n東京都見本区見本町1-3-2\n構成員　一般財団法人見本センター",
    "見本町会長　見本太郎",
]


def test_only_the_cells_that_the_reader_is_unsure_of_are_asked_about(tmp_path):
    path = tmp_path / "partners.csv"
    with path.open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows([cell] for cell in ["名称", *SURE, *UNSURE])
    answer = dry_run("partners", path)
    names = [row["values"]["名称"] for row in answer["read"]]
    assert names[:3] == ["一般社団法人見本協会", "社会福祉法人見本福祉会", "見本印刷株式会社"]
    messages = [question["message"] for question in answer["questions"]]
    asked = [message.partition("：")[0] for message in messages if "部分は取り込みません" not in message]
    assert asked == ["「見本運送株式会社見本花子」", "「見本物産株式会社」", "「見本町会長　見本太郎」"]
