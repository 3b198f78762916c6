"""公表する項目: the English keys and Japanese labels of the public registers, in their order (docs/public-site.md).

Pages, files and search show nothing else without signing in, but for the custom fields that say they are public.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from incidents.public_explanation.versions import public_actor


@dataclass(frozen=True)
class PublicField:
    """公表する項目: key and label in files, number on the 単票 where it has one."""

    key: str
    label: str
    number: str = ""
    page_label: str = ""  # where pages no longer say the released `label`
    page_words: Callable[[str], str] = str  # and where they no longer say the released value


# 個人情報ファイル簿: the items of the 単票; 法第75条 says which are published, so no ward chooses among them.
FILE_FIELDS = (
    PublicField("name", "個人情報ファイルの名称", "1"),
    PublicField("organ_name", "行政機関等の名称", "2"),
    PublicField("section_name", "個人情報ファイルが利用に供される事務をつかさどる組織の名称", "3"),
    PublicField("purpose", "個人情報ファイルの利用目的", "4"),
    PublicField("items", "記録項目", "5"),
    PublicField("scope", "記録範囲", "6"),
    PublicField("collection_method", "記録情報の収集方法", "7"),
    PublicField("sensitive", "要配慮個人情報が含まれるときは、その旨", "8"),
    PublicField("ordinance_sensitive", "条例要配慮個人情報が含まれるときは、その旨"),
    PublicField("recipients", "記録情報の経常的提供先", "9"),
    PublicField("request_office", "開示請求等を受理する組織の名称および所在地", "10"),
    PublicField("special_procedure", "訂正および利用停止に関する他の法令の規定による特別の手続等", "11"),
    PublicField("kind", "個人情報ファイルの種別", "12"),
    PublicField("manual_twin", "令第21条第7項に該当するファイル"),
    PublicField("invites_proposals", "行政機関等匿名加工情報の提案の募集", "13"),
    PublicField("proposal_office", "行政機関等匿名加工情報の提案を受ける組織の名称および所在地", "14"),
    PublicField("anonymised_summary", "行政機関等匿名加工情報の概要", "15"),
    PublicField(
        "anonymised_office", "作成された行政機関等匿名加工情報に関する提案を受ける組織の名称および所在地", "16"
    ),
    PublicField("anonymised_period", "作成された行政機関等匿名加工情報に関する提案をすることができる期間", "17"),
    PublicField("remarks", "備考", "18"),
)

# What 法第75条第3項 allows to leave out.
MAY_BE_WITHHELD = frozenset({"items", "collection_method", "recipients"})

# 業務登録簿: what a ward may choose from (PublicPolicy.activity_fields).
ACTIVITY_FIELDS = (
    PublicField("number", "業務登録番号"),
    PublicField("name", "業務の名称"),
    PublicField("purpose", "業務の目的"),
    PublicField("department", "所管課"),
    PublicField("responsible", "個人情報保護管理責任者"),
    PublicField("subjects", "対象者（個人の範囲）"),
    PublicField("persons", "対象者の人数"),
    PublicField("item_kinds", "記録項目の種別"),
    PublicField("items", "記録項目"),
    PublicField("collection", "収集の方法"),
    PublicField("forms", "収集に用いる帳票"),
    PublicField("media", "記録の媒体"),
    PublicField("sensitive", "要注意情報", page_label="要配慮個人情報"),  # released
    PublicField("deceased", "死者に関する情報"),
    PublicField("started_on", "業務の開始年月日"),
    PublicField("registered_on", "登録年月日"),
    # Whether it has files is not offered: that would reveal those which the ファイル簿 must not list.
    PublicField("outsourcing", "外部委託の有無"),
    PublicField("out_of_purpose", "目的外利用の有無"),
    PublicField("provision", "外部提供の有無"),
    PublicField("linkage", "電算結合の有無"),
)

# 公表した事故: the words for the public, and what the yearly table prints; neither title nor partner nor measures.
INCIDENT_FIELDS = (
    PublicField("name", "事故"),
    PublicField("kind", "種別"),
    PublicField("month", "発生した月", page_label="発生月"),
    PublicField("department", "所管"),
    PublicField("actor", "起こした者", page_label="発生元", page_words=public_actor),  # released
    PublicField("content", "内容"),
    PublicField("figures", "影響のあった数", page_label="影響範囲"),
    PublicField("cause", "原因"),
)

# 特定個人情報保護評価: beside the 評価書 themselves.
ASSESSMENT_FIELDS = (
    PublicField("name", "事務の名称"),
    PublicField("kind", "評価の種類"),
    PublicField("department", "所管課"),
    PublicField("hearing", "意見の募集期間"),
    PublicField("opinions_to", "意見の提出先と方法"),
    PublicField("published_on", "公表日"),
)

# 運用状況: the keys of what an issued report says (reports.sheets.as_it_stands), each a part of its paper.
REPORT_KEYS = (
    "year", "label", "at_end", "ward", "review_body", "texts", "figures", "appeals", "tables", "remark", "reviews",
    "incidents", "left_out", "note", "carried_over", "carried_over_source", "provisional", "omitted", "counts_unknown",
    "is_plain", "survey_coverage",
)  # fmt: skip
ACTIVITY_CHOICES = [(field.key, field.page_label or field.label) for field in ACTIVITY_FIELDS]


def labels(fields: Iterable[PublicField]) -> dict[str, str]:
    """{key: label}, in the fields' order."""
    return {field.key: field.label for field in fields}
