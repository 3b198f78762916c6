"""役割ごとの画面の速さ: what each role opens most, against the plain admin's list of the same files."""

from collections.abc import Callable, Iterator
from functools import partial
from typing import Any
from urllib.parse import urlsplit

from django.db.models import Model
from django.urls import resolve, reverse

from councils.models import Meeting
from disclosures.models import DisclosureRequest
from incidents.models import Incident
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role, User
from nerima_privacy.bench.rows import ACTION, BenchWard, prepare
from nerima_privacy.bench.timing import Line, timed, timed_after
from nerima_privacy.bench.visitors import Visitor, of_django
from oversight.audits.trail import indexing
from registry.activities.models import Activity, ActivityVersion
from registry.file_register.models import PersonalFileVersion
from registry.records.filings.links import question_url
from registry.records.models import LinkageVersion, OutsourcingVersion, Proposal
from registry.records.proposals.services import steps
from registry.records.states import Status

ROUNDS = 15
TO_ADMIN, DASHBOARD_TO_ADMIN = 3.0, 1.5
_ADMIN_LISTS = (OutsourcingVersion, LinkageVersion, ActivityVersion, PersonalFileVersion)
_OWN_ROWS: dict[str, Any] = {
    f"view_{model._meta.model_name}": model for model in (Proposal, Meeting, DisclosureRequest, Incident, Activity)
}


def role_lines(ward: BenchWard) -> Iterator[Line]:
    """The main pages of each role; what everybody reads is seen by the office."""
    admin = partial(of_django(ward.office).get, reverse("plain:records_proposal_changelist"))
    rounds, proposal = min(ROUNDS, ward.most_rounds), prepare().draft.proposal
    indexing.complete()  # or the auditor's page would catch up while it is measured
    for words, (user, url) in _pages(ward).items():
        page = partial(Visitor(user).get, url)
        target = DASHBOARD_TO_ADMIN if url == reverse("home") else TO_ADMIN
        yield timed(f"{words}／素の管理画面の一覧", page, admin, target=target, rounds=rounds)
        for when, write in _writes(url, proposal).items():
            name = f"{words}：{when}の直後／素の管理画面の一覧"
            yield timed_after(name, write, page, admin, target=TO_ADMIN, rounds=rounds)


def _writes(url: str, proposal: Proposal) -> dict[str, Callable[[], object]]:
    """After which a page is measured again: to a proposal for a home, else to the page's own row, if any."""
    match = resolve(urlsplit(url).path)
    if match.url_name == "home":
        return {"更新": partial(_rename, proposal), "手続": partial(_hand_in_and_back, proposal)}
    if model := _OWN_ROWS.get(match.url_name or ""):
        return {"更新": partial(model.objects.get(pk=match.kwargs["pk"]).save_as, SYSTEM, action=ACTION)}
    return {}


def _rename(proposal: Proposal) -> None:
    proposal.store_as(SYSTEM, action=ACTION, title=f"測定用の案件（{proposal.lock}）")


def _hand_in_and_back(proposal: Proposal) -> None:
    """Each step changes the state of the proposal and of its sheet."""
    for status in (Status.AWAITING_HEAD, Status.DRAFT):
        steps.move(proposal, status, actor=SYSTEM, action=ACTION)


def _pages(ward: BenchWard) -> dict[str, tuple[User, str]]:
    """Who opens what."""
    clerk, office, home = ward.clerk, ward.office, reverse("home")
    head = User.objects.get(assignments__role=Role.HEAD, assignments__department=ward.draft.proposal.department)
    secretariat, auditor = (
        User.objects.filter(assignments__role=role).earliest("pk") for role in (Role.SECRETARIAT, Role.AUDITOR)
    )
    accepted = Proposal.objects.filter(status=Status.ACCEPTED).earliest("pk")
    return {
        "はじめの画面（所管課の担当）": (clerk, home),
        "はじめの画面（所管課の課長）": (head, home),
        "はじめの画面（情報公開課）": (office, home),
        "はじめの画面（審議会事務局）": (secretariat, home),
        "はじめの画面（監査）": (auditor, home),
        "記録票の欄の変更": (clerk, question_url(ward.draft, cell="purpose")),
        "記録票の画面": (office, OutsourcingVersion.objects.filter(valid_to=None).earliest("pk").get_absolute_url()),
        "案件の審査": (office, reverse("view_proposal", args=[accepted.pk])),
        "期限の暦": (office, reverse("due_calendar")),
        "情報の流れ": (office, reverse("flow_map")),
        "運用状況": (office, reverse("annual_report")),
        "審議会の会議": (secretariat, Meeting.objects.latest("pk").get_absolute_url()),
        "開示等請求の画面": (office, DisclosureRequest.objects.latest("pk").get_absolute_url()),
        "事故の画面": (office, Incident.objects.earliest("pk").get_absolute_url()),
        "業務の画面": (office, reverse("view_activity", args=[ward.linkage.activity_id])),
        "公表の業務登録": (office, reverse("public_register", args=["activities"])),
        "通常と異なる操作": (auditor, reverse("unusual_changes")),
        **{f"管理サイトの一覧（{model._meta.verbose_name}）": (office, _changelist(model)) for model in _ADMIN_LISTS},
    }


def _changelist(model: type[Model]) -> str:
    return reverse(f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist")
