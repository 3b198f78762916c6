"""Lists the everyday pages that the benchmark opens: each role's lists and searches, and the office's case pages."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from django.urls import reverse
from django.utils import timezone

from disclosures.demo.demo_samples import receive_sample
from disclosures.models import DisclosureRequest, RequestStatus
from incidents.cases.narrowing import TO_REPORT
from incidents.models import Incident, IncidentStatus
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import User
from nerima_core.web import menu
from nerima_core.web.role_menus import allowed_pages
from nerima_privacy.bench.requests import TEXTS
from nerima_privacy.bench.rows import ACTION
from registry.records.models import OutsourcingVersion, Proposal
from registry.records.states import Status

OFFICE = "kokai-tanto"
CLERK = "shuno-tanto"
ROLES = {
    OFFICE: "情報公開課",
    CLERK: "所管課の担当",
    "shuno-kacho": "所管課の課長",
    "shingikai": "審議会事務局",
    "kansa": "監査",
    "kanri": "管理者",
}
_WORD = "個人情報"  # a search term that occurs in every year's minutes and contracts


@dataclass(frozen=True)
class Visit:
    """One page request to measure, in which a user opens `url`. `before` is called first and is not measured."""

    label: str
    username: str
    url: str
    before: Callable[[], object] | None = None

    @property
    def name(self) -> str:
        return f"{self.label}（{ROLES[self.username]}）"


def visits() -> list[Visit]:
    """Return all page visits to measure, with those that are preceded by a write at the end."""
    found = [visit for username in ROLES for visit in _of_role(username)]
    return [*found, *_of_office(), *_after_writes()]


def _of_role(username: str) -> Iterator[Visit]:
    roles = frozenset(User.objects.get(username=username).roles_today)
    for action in allowed_pages(roles):
        page = menu.PAGES[action]
        url = reverse(page.route or action) + menu.query_of(action, roles)
        if action in ("home", "due_calendar"):
            yield Visit(f"{page.label}：その日の初回", username, url, ResultCache.forget_all)
        yield Visit(page.label, username, url)
    yield Visit("検索", username, reverse("search", query={"q": _WORD}))


def _of_office() -> Iterator[Visit]:
    request = DisclosureRequest.objects.filter(status=RequestStatus.OPEN).earliest("pk")
    incident = _open_incident()
    proposal = Proposal.objects.filter(status__in=[Status.SUBMITTED, Status.ACCEPTED]).earliest("pk")
    urls = {
        "請求の画面": request.get_absolute_url(),
        "事故の画面": incident.get_absolute_url(),
        "案件の画面": proposal.get_absolute_url(),
        "報告が必要な事故": reverse("incident_list", query={"todo": TO_REPORT}),
        "事故の検索": reverse("incident_list", query={"q": "同封"}),
        "先例の検索": reverse("precedent_list", query={"q": _WORD}),
        "公表ページの検索": reverse("public_search", query={"q": _WORD}),
    }
    for label, url in urls.items():
        yield Visit(label, OFFICE, url)


def _after_writes() -> Iterator[Visit]:
    writes = {"請求の受付": _receive_request, "事故の更新": _save_incident, "記録票の更新": _save_contract}
    for label, write in writes.items():
        for action in ("home", "due_calendar"):
            yield Visit(f"{menu.PAGES[action].label}：{label}の直後", OFFICE, reverse(action), write)


def _open_incident() -> Incident:
    return Incident.objects.filter(status=IncidentStatus.OPEN).latest("pk")


def _receive_request() -> None:
    receive_sample(TEXTS, timezone.localdate())


def _save_incident() -> None:
    _open_incident().save_as(SYSTEM, action=ACTION)


def _save_contract() -> None:
    contract = OutsourcingVersion.objects.as_of(timezone.localdate()).earliest("pk")
    contract.subject += "・"
    contract.save_as(SYSTEM, action=ACTION)
