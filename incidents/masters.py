"""Registers the master data for incidents: kinds, causes and policies."""

from incidents.admin import PublicationPolicyForm
from incidents.cases.initial_response import standard_response
from incidents.models import CauseCode, IncidentKind, LeakPolicy, PublicationPolicy, ResponsePolicy
from nerima_core.administration.master_data.registry import Group, Master, Occasion, register

register(
    Master(
        "incident-kinds",
        IncidentKind,
        Group.INCIDENTS,
        "事故の報告で選択する種別です。",
        ["name", "position"],
        can_change=False,
    ),
    Master(
        "causes",
        CauseCode,
        Group.INCIDENTS,
        "事故の原因として選択する分類です。",
        ["name", "position"],
        can_change=False,
    ),
    Master(
        "response-policies",
        ResponsePolicy,
        Group.INCIDENTS,
        "事故を報告した課に表示する手順と電話番号です。登録するまでは、標準の手順を表示します。",
        ["basis", "telephone"],
        initial=standard_response,
        series=(),
        occasions=[Occasion("telephone", "事故の連絡先が変わった", 70, ["telephone"])],
    ),
    Master(
        "leak-policies",
        LeakPolicy,
        Group.INCIDENTS,
        "条例要配慮個人情報の定めの有無です。報告義務の判定に使用します。",
        ["basis", "names_ordinance_care"],
        series=(),
    ),
    Master(
        "publication-policies",
        PublicationPolicy,
        Group.INCIDENTS,
        "直ちに公表する事故と、一括して公表する間隔です。",
        ["basis", "batch_months", "by_decision"],
        form=PublicationPolicyForm,
        series=(),
    ),
)
