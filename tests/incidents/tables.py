"""The printed table of a year, as a file that comes in."""

from pathlib import Path

from tests.incidents.factories import IncidentKindFactory

TABLE = (Path(__file__).parents[1] / "sources" / "yearly-table-2021.tsv").read_text(encoding="utf-8")
# The heading that the source has lost.
RESTORED = TABLE.replace("9\t\t【3年4月】", "9\t紛失 (8)\t【3年4月】")
KINDS = {"誤交付": 1, "誤送付": 6, "誤廃棄": 1, "紛失": 8, "誤送信": 8, "漏えい": 3, "その他": 1}
HEADER = ["番号", "種別", "内容", "原因", "所管"]


def ward_kinds():
    """The kinds of the ward, in the order of its table."""
    return [IncidentKindFactory(name=name, position=place) for place, name in enumerate(KINDS)]


def figures(answer):
    return {name: answer[name] for name in ("rows", "new", "changed", "same", "wrong")}
