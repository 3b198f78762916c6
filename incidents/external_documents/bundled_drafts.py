"""Bundles a letter and a press release, made from the same public explanation, so that they share one approval (決裁).

The letter's dispatch is the `lead` of the release's dispatch.
"""

from datetime import date

from incidents.duties import found_heads
from incidents.models import AccountVersion, Incident, Publication, Statement, StatementKind
from incidents.public_explanation.status import explanation_status
from incidents.publication.publishing import policy_on
from incidents.statements.joint_releases import statements_about
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import SUBMITTED, Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services.locks import dispatch_for_draft

_RELEASE = StatementKind.PRESS_RELEASE


def release_draft(incident: Incident) -> Statement | None:
    """Return the latest draft press release that is about this incident alone, or None."""
    drafts = Statement.objects.filter(incident=incident, kind=_RELEASE, status=PaperStatus.DRAFT, joint=None)
    found: Statement | None = drafts.order_by("pk").last()
    return found


def release_offer(letter: Statement, today: date) -> str:
    """Return the label of the checkbox that drafts a press release along with the letter, or "" if none is offered."""
    incident = letter.incident
    standing = explanation_status(incident)
    if letter.kind != StatementKind.NOTICE or not (standing.version and standing.is_ready(_RELEASE)):
        return ""
    if incident.publication == Publication.AT_ONCE:
        label = "プレスリリースも併せて起案する"
    elif not incident.publication and (policy := policy_on(today)) and any(map(policy.names, found_heads(incident))):
        label = "「直ちに公表」に決定し、プレスリリースも併せて起案する"
    else:
        return ""
    releases = list(statements_about(incident).standing().filter(kind=_RELEASE).with_dispatch())
    is_begun = any(_is_beyond_drafting(release, standing.version) for release in releases)
    return "" if is_begun else label


def _is_beyond_drafting(release: Statement, version: AccountVersion) -> bool:
    """Return whether this existing press release prevents drafting one together with a letter, under one approval.

    It does if it was issued for this `version` of the public explanation or with no version, was submitted for
    approval, or is not the latest draft about this incident alone.
    """
    if release.status == PaperStatus.ISSUED:
        return bool(release.account_version_id in (None, version.pk))
    return release.stage in SUBMITTED or release != release_draft(version.incident)


def bundle_of(paper: Statement) -> list[Statement]:
    """Return the draft letter and press release that share an approval with `paper`, letter first.

    Return just `[paper]` if no other draft shares it.
    """
    if paper.kind not in (StatementKind.NOTICE, _RELEASE) or paper.pk is None:
        return [paper]
    dispatch = dispatch_for_draft(kinds.get(Statement.PAPER_KIND), paper)
    if paper.kind == _RELEASE:
        lead = dispatch.lead
        return [Statement.objects.get(pk=lead.row), paper] if lead and lead.status == Status.DRAFT else [paper]
    tied = Dispatch.objects.filter(kind=Statement.PAPER_KIND, lead=dispatch.pk or 0, status=Status.DRAFT)
    return [paper, *Statement.objects.filter(pk__in=tied.values("row"))]


def issued_lead(release: Statement) -> Dispatch | None:
    """Return the issue record (Dispatch) of the letter that shares this press release's approval.

    Return None if there is no such letter, or if it is unissued, replaced or cancelled.
    """
    lead: Dispatch | None = dispatch_for_draft(kinds.get(Statement.PAPER_KIND), release).lead
    return lead if lead and lead.is_in_force else None
