"""Registers the public pages' master data: the publication policy and the search synonyms."""

from nerima_core.administration.master_data.registry import Group, Master, Occasion, register
from nerima_core.web.columns import Column
from nerima_privacy.public import synonyms
from nerima_privacy.public.admin import PublicPolicyForm
from nerima_privacy.public.models import PublicPolicy, SynonymList

register(
    Master(
        "public-policies",
        PublicPolicy,
        Group.PUBLICATION,
        "公表する項目、オープンデータの利用条件、問合せ先、開示等請求の受付時間と郵送の案内です。",
        ["basis", "keeps_names", "licence"],
        form=PublicPolicyForm,
        series=(),
        occasions=[
            Occasion(
                "contact",
                "受付時間や問合せ先が変わった",
                60,
                ["contact", "request_hours", "postal_guide"],
                see_also={"execution-policy": "決定通知書に記載する開示の時間"},
            )
        ],
    ),
    Master(
        "synonyms",
        SynonymList,
        Group.PUBLICATION,
        "公表ページの検索で、日常の言葉から正式な名称を探すための辞書です。",
        [Column("名称", str)],
        initial=lambda: {"text": synonyms.default_text()},
        is_single=True,
        has_default=True,
    ),
)
