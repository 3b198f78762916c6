"""Finds the press releases that are posted on the public pages, and checks which may be."""

from datetime import date

from django.db.models import Q

from incidents.models import Incident, Publication, Statement, StatementKind
from incidents.models.statements import StatementQuerySet
from incidents.public_explanation.status import with_unready_explanation
from incidents.publication.publishing import is_published, policy_on, published
from incidents.statements.joint_releases import incidents_of
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.files.likely_names import find_names


def posted_releases() -> StatementQuerySet:
    """Return the posted press releases that are still in force: sent, and neither corrected nor cancelled."""
    lapsed = Dispatch.objects.filter(~Q(status=Status.SENT), kind=Statement.PAPER_KIND)
    return Statement.objects.filter(posting__is_removed=False).exclude(pk__in=lapsed.values("row"))


def obstacle(release: Statement, day: date) -> str:
    """Return why the press release cannot be posted on the public page, or "" if it can."""
    if release.kind != StatementKind.PRESS_RELEASE:
        return "公表ページに掲載できる書類は、プレスリリースのみです。"
    if release.stage in (Status.REPLACED, Status.CANCELLED):
        return "訂正または取消しをしたプレスリリースは、掲載できません。新しいプレスリリースを掲載してください。"
    if release.stage != Status.SENT:
        return "発表していないプレスリリースは、掲載できません。先に発出し、送付を登録してください。"
    if policy_on(day) is None:
        return "事故の公表ページがないため、掲載できません。先にマスタ管理で、事故の公表の基準を登録してください。"
    keys = [incident.pk for incident in incidents_of(release)]
    if published(Incident.objects.filter(pk__in=keys), day).count() < len(keys):
        return "公表していない事故を含むプレスリリースは、掲載できません。先に、対象の事故を全て公表してください。"
    if with_unready_explanation(incidents_of(release)):
        return "対外説明が要見直しの間は、掲載できません。先に、対外説明を確定してください。"
    return ""


def is_postable(release: Statement, day: date) -> bool:
    """Return whether a draft press release could be posted on the public page once it is announced."""
    if release.kind != StatementKind.PRESS_RELEASE or policy_on(day) is None:
        return False
    incidents = incidents_of(release)
    return all(is_published(incident) or incident.publication == Publication.AT_ONCE for incident in incidents)


def possible_names(release: Statement) -> list[str]:
    texts = [f"{section.heading} {section.text}" for section in release.sections.all() if not section.is_removed]
    return find_names("\n".join([release.title, *texts]))
