"""Declares the optional features for the four kinds of record (記録票), inspections, renewals, surveys
and the council.
"""

from nerima_core.organization.features import Module, register
from nerima_core.organization.permissions import PARTS, states
from nerima_core.organization.permissions.renewals import RENEWALS
from nerima_core.organization.permissions.surveys import SURVEYS
from nerima_core.web.menu import routes_of
from registry.records.models.renewals import BatchStatus, RenewalBatch
from registry.records.models.surveys import Survey, SurveyStatus
from registry.records.sheets.kinds import KINDS

_BY_KIND = routes_of(*(kind.list_page for kind in KINDS.values()))
_SUPERVISION = routes_of("supervision_list", "inspection_list")
_OF_THE_COUNCIL = {"criterion_list", "decide_proposal", "reject_proposal", "report_proposal", "report_instead"}
_SHARED = PARTS["records"].keys() - _BY_KIND - _SUPERVISION - _OF_THE_COUNCIL - RENEWALS.keys() - SURVEYS.keys()
_SHARED |= {"paper", "partner", "checklist", "lead-times", "reminder-days"}
_SUPERVISED = _SUPERVISION - {"inspection_list"}
_BESIDES = {
    "outsourcing": {*_SUPERVISED, "outsourcings"},
    "linkage": {*_SUPERVISED, "linkages"},
    "out-of-purpose": {"out_of_purpose_uses"},
    "provision": {"provisions"},
}


def _module_of(code: str) -> Module:
    kind = KINDS[code]
    owns = {*_SHARED, *routes_of(kind.list_page) - RENEWALS.keys(), *_BESIDES[code], code, kind.sheet_code}
    return Module(
        code, f"{kind.short}の記録票", 20, owns, ("activities",), words=f"{kind.short} 記録票 案件 相手方 継続の確認",
        open_cases=lambda: [kind.model.objects.filter(status__in=states.OPEN)],
    )  # fmt: skip


register(
    *map(_module_of, KINDS),
    Module(
        "inspections", "委託先の実地検査", 21, {"inspection_list", "inspections"}, ("outsourcing",), words="実地検査"
    ),
    Module(
        "renewals", "委託の年度更新", 22, RENEWALS, ("outsourcing",), words="年度更新",
        open_cases=lambda: [RenewalBatch.objects.filter(status=BatchStatus.AWAITING_HEAD)],
    ),
    Module(
        "surveys", "状況調査", 23, {*SURVEYS, "survey-policies", "survey-sheet", "uses"},
        ("out-of-purpose", "provision"), words="状況調査",
        open_cases=lambda: [Survey.objects.filter(status=SurveyStatus.OPEN)],
    ),
    Module(
        "council", "審議会（諮問の記録）", 30, {*_OF_THE_COUNCIL, "criteria", "council", "role=secretariat"},
        open_cases=lambda: [kind.model.objects.filter(status__in=states.WAITING) for kind in KINDS.values()],
        also_hides={"incident-report"}, words="審議会 承認基準 事例 諮問番号",
    ),
)  # fmt: skip
