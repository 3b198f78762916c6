"""The questions expected of the real papers (docs/decisions/0010), word for word.

What a rule that reads the text cannot say as the list does is named with its reason, here and nowhere else.
"""

from nerima_core.organization import demo
from registry.records.models import Proposal
from registry.records.review.checks.running import Checks, check_file
from registry.records.states import Status

# Key of the file → what is expected.
EXPECTED = {
    "collection": {"K1", "K2", "K4", "K6", "K7", "K10"},
    "nurseries": {"K1", "K2", "K3", "K4", "K5", "K6", "K7", "K10"},
    "family-register-2013": {"K1", "K2", "K3", "K4", "K5", "K6", "K7", "K12"},
    "tax-certificates": {"K1", "K2", "K5", "K7", "K8", "K9", "K10", "K11"},
    "light-vehicle-change": {"K1", "K2", "K5", "K8", "K9", "K10", "K11"},
    "notices": {"K2", "K3", "K6", "K12"},
    "school": {"K5", "K7"},
    "maternal-health": {"K5"},
}
NOT_EXPECTED = {"collection": {"K3", "K5"}, "notices": {"K5"}, "light-vehicle-change": {"K7"}}
# What the list names more closely: (file, rule) → parts found, and parts not found.
PARTS = {
    ("collection", "K2"): ({"業務実績との突合"}, {"操作の記録"}),
    ("collection", "K4"): ({"頻度", "責任分界点"}, {"送信の経路", "受信の方法"}),
    ("collection", "K7"): ({"取引明細"}, {"口座の有無"}),
    ("collection", "K10"): ({"選定条件", "誓約書"}, {"特記事項"}),
    ("nurseries", "K2"): ({"業務実績との突合"}, {"操作の記録"}),
    ("nurseries", "K4"): ({"頻度"}, {"送信の経路", "受信の方法"}),
    ("nurseries", "K7"): ({"アレルギー情報", "予防接種履歴", "発達状況", "備考"}, {"日誌"}),
    ("family-register-2013", "K4"): ({"受信の方法"}, {"送信の経路"}),
    ("family-register-2013", "K7"): ({"犯罪歴"}, set()),
    ("tax-certificates", "K7"): ({"所得の種類および金額"}, {"納税額"}),
    ("tax-certificates", "K8"): ({"契約の期間"}, {"承認済みの範囲"}),
    ("notices", "K2"): ({"操作の記録", "業務実績との突合"}, set()),
    ("notices", "K12"): ({"結合の相手方", "委託先"}, set()),
}
UNREACHABLE = {
    ("family-register-2013", "K12"): "that the specification had not come yet was said at the meeting (MIN 355–365); "
    "no word of the paper leaves anything open",
}
# Found beyond the list. The papers say nothing of these either; the list does not call them "not".
BEYOND = {
    ("notices", "K1"): "nobody reads in the papers who of the company sees the parents' entries",
    ("notices", "K4"): "neither how often nor where the ward's responsibility ends",
    ("notices", "K9"): "place, staff and orders of the outsourced work stand nowhere",
    ("notices", "K10"): "プライバシーマーク and プロポーザル are there; 誓約書, 再委託, 返還 and 特記事項 are not",
    ("notices", "K11"): "the service of 令和元年度第4回 is changed, and no 検証 of it is told",
}


def checks_of(ward: str, key: str) -> Checks:
    """Return the checks of a loaded demo ward's proposal as if it were still a draft, since a closed one skips most."""
    (title,) = (item["title"] for item in demo.read_ward(ward)["proposals"] if item["key"] == key)
    proposal = Proposal.objects.get(title=title)
    records = proposal.records()
    for row in (proposal, *records):
        row.status = Status.DRAFT
    return check_file(proposal, records)


def is_asked_what_the_council_asked(checks: Checks, key: str) -> None:
    """The questions found are those of the list, and they name what it names."""
    asked = {one.rule.code: one for one in checks.found if one.rule.code.startswith("K")}
    unreachable = {code for file, code in UNREACHABLE if file == key}
    beyond = {code for file, code in BEYOND if file == key}
    assert set(asked) == EXPECTED[key] - unreachable | beyond
    assert not set(asked) & NOT_EXPECTED.get(key, set())
    for (file, code), (named, not_named) in PARTS.items():
        if file == key:
            parts = set(asked[code].finding.parts)
            assert named <= parts, code
            assert not not_named & parts, code


def names_the_same_items_and_partner_on_paper_and_sheet(checks: Checks) -> None:
    """The sheet writes 「取引明細（口座有の場合）」, the paper 「(口座がある場合)取引明細」: no difference."""
    assert not {one.rule.code for one in checks.found} & {"F10", "F11"}
