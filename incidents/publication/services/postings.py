"""Puts a press release on the public pages of its incidents, and takes it down."""

from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from incidents.models import ReleasePosting, Statement
from incidents.publication.postings import obstacle, possible_names
from incidents.publication.services.corrections import update_summaries
from incidents.statements.joint_releases import incidents_of
from nerima_core.history import side_effects
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize


@transaction.atomic
def post_release(release: Statement, *, on: date, actor: Actor, names_checked: bool = False) -> ReleasePosting:
    """Post the full press release on its incidents' public pages, and bring their summaries up to it.

    Raises DomainError, and ValidationError if it has words that look like names and `names_checked` is false.
    """
    for incident in sorted(incidents_of(release), key=lambda incident: incident.pk):
        lock_and_authorize(incident, actor, "post_release")
    release = Statement.objects.get(pk=release.pk)
    if refusal := obstacle(release, on):
        raise DomainError(refusal)
    posting = ReleasePosting.objects.filter(statement=release).first() or ReleasePosting(statement=release)
    if posting.pk and not posting.is_removed:
        raise DomainError("このプレスリリースは、既に掲載しています。")
    if not names_checked and possible_names(release):
        refusal = "学校名・個人名と思われる語があります。掲載してよい場合は、チェックを入れてください。"
        raise ValidationError({"names_checked": refusal})
    update_summaries(release, on=on, actor=actor)
    return posting.store_as(actor, action="post_release", posted_on=on, is_removed=False)


@transaction.atomic
def take_down_release(release: Statement, *, reason: str, actor: Actor) -> ReleasePosting:
    """Remove the press release from the public pages.

    The incident's own page stays. Raises DomainError, ReasonRequired.
    """
    lock_and_authorize(release.incident, actor, "take_down_release")
    posting = ReleasePosting.objects.filter(statement=release, is_removed=False).first()
    if posting is None:
        raise DomainError("このプレスリリースは、公表ページに掲載していません。")
    if not reason.strip():
        raise ReasonRequired(rules.RULES["take_down_release"].label)
    return posting.store_as(actor, action="take_down_release", reason=reason, is_removed=True)


def take_down_outdated(papers: QuerySet[Statement], *, reason: str, actor: Actor) -> None:
    """Take down any of these press releases that are posted, inside the caller's transaction.

    It serves a correction, a cancellation, or a sending that no longer counts. Restoring a cancelled incident does not
    post them again.
    """
    for posting in ReleasePosting.objects.filter(statement__in=papers, is_removed=False):
        posting.store_as(actor, action="take_down_release", reason=reason, is_removed=True)
        side_effects.report(f"プレスリリース「{posting}」の公表ページへの掲載（取りやめ）")


def post_announced(release: Statement, *, on: date, actor: Actor) -> None:
    """Post a press release on the public pages, because the user chose that when issuing it.

    Does nothing if it is already posted or may not be. The check for words that look like personal names is skipped,
    because the user saw them then.
    """
    release = Statement.objects.get(pk=release.pk)
    is_posted = ReleasePosting.objects.filter(statement=release, is_removed=False).exists()
    if rules.may_on(actor, "post_release", release.incident) and not (is_posted or obstacle(release, on)):
        posting = post_release(release, on=on, actor=actor, names_checked=True)
        side_effects.report(f"プレスリリース「{posting}」の公表ページへの掲載")
