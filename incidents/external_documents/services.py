"""Services that edit, regenerate or correct an outward document, and bundle a press release with a letter."""

from collections.abc import Mapping
from datetime import date

from django.db import transaction

from incidents.external_documents import drafts
from incidents.external_documents.bundled_drafts import bundle_of, release_draft, release_offer
from incidents.external_documents.composition import ADDRESSEE
from incidents.external_documents.drafts import REPLACES
from incidents.models import Publication, Statement, StatementKind, StatementSection
from incidents.public_explanation.status import explanation_status
from incidents.publication.services.publishing import decide_publication
from incidents.statements import services
from incidents.statements.changes import facts_day, head_facts
from incidents.statements.joint_releases import incidents_of
from nerima_core.dispatches import kinds
from nerima_core.dispatches.services import approvals
from nerima_core.dispatches.services.locks import dispatch_for_draft, save
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import changes
from nerima_core.history.write_context import Actor

_REMAKE = "refresh_dispatch"


@transaction.atomic
def write_paper(
    paper: Statement,
    *,
    texts: Mapping[str, str],
    issuer: str,
    paper_day: date,
    lock: int,
    on: date,
    actor: Actor,
    title: str = "",
    number: str | None = None,
    seal: str | None = None,
    with_release: bool | None = None,
) -> Statement:
    """Save a new or existing draft, with `texts` mapping section keys to text.

    `with_release=True` bundles the letter with a press release under one approval, False unbundles it, and None leaves
    that unchanged.

    Raises the errors of `draft_statement` and `edit_statement`, and DomainError if no press release can be bundled.
    """
    if paper.pk is None:
        paper = services.draft_statement(paper.incident, kind=paper.kind, law="", paper_day=on, actor=actor)
        lock = paper.lock
    headings = {section.key: section.heading for section in drafts.active_sections(paper)}
    paper = services.edit_statement(
        paper,
        title=title or paper.title,
        issuer=issuer,
        paper_day=paper_day,
        words={key: services.Words(headings[key], text) for key, text in texts.items() if key in headings},
        lock=lock,
        actor=actor,
        number=number,
        seal=seal,
    )
    if with_release:
        _bundle_with_letter(_release_beside(paper, on, actor), paper, actor)
    elif with_release is not None and (release := release_draft(paper.incident)):
        _bundle_with_letter(release, None, actor)
    return paper


def _release_beside(letter: Statement, on: date, actor: Actor) -> Statement:
    incident = letter.incident
    if not release_offer(letter, on):
        raise DomainError("プレスリリースは、併せて作成できなくなりました。チェックを外して保存してください。")
    if not incident.publication:
        decide_publication(
            incident, publication=Publication.AT_ONCE, publication_ground="", lock=incident.lock, on=on, actor=actor
        )
    if release := release_draft(incident):
        return services.refresh_statement(release, on=on, actor=actor)
    kind = StatementKind.PRESS_RELEASE
    return services.draft_statement(incident, kind=kind, law="", paper_day=on, actor=actor)


def _bundle_with_letter(release: Statement, letter: Statement | None, actor: Actor) -> None:
    kind = kinds.get(Statement.PAPER_KIND)
    dispatch = dispatch_for_draft(kind, release)
    lead = dispatch_for_draft(kind, letter) if letter else None
    if dispatch.lead != lead:
        dispatch.lead = lead
        save(dispatch, actor, "edit_statement")


@transaction.atomic
def refresh_bundle(paper: Statement, *, on: date, actor: Actor) -> Statement:
    """Refresh a draft and the one that shares its approval, so that they are still submitted together.

    A draft whose text does not change keeps its approval. Raises the errors of `refresh_statement`.
    """
    papers = bundle_of(paper)
    if not papers[1:] or not all(explanation_status(paper.incident).is_ready(row.kind) for row in papers):
        return services.refresh_statement(paper, on=on, actor=actor)
    refreshed = [services.refresh_statement(row, on=on, actor=actor) for row in papers]
    for row in refreshed:
        if row.account_version_id and row.account_version != drafts.version_for(row.incident, row.kind):
            services.take_versions(row, actor, _REMAKE)
            row.store_as(actor, action=_REMAKE)
    return refreshed[papers.index(paper)]


def regenerate_draft(draft: Statement, actor: Actor) -> None:
    """Regenerate a draft letter, press release or council report from the current public explanations.

    The draft keeps its addressee and number. Text that the office wrote is kept in sections marked as removed, to be
    shown beside the draft. Raises AccountNotReady, DomainError.
    """
    draft = services.locked_draft(draft, actor, "redraft_section")
    dispatch = dispatch_for_draft(kinds.get(Statement.PAPER_KIND), draft)
    draft.paper_day = facts_day(draft, dispatch)
    issuer_facts = [fact for fact in head_facts(draft) if fact.name == "issuer"]
    keeps_issuer = issuer_facts and not changes(dispatch.made_from, issuer_facts, dispatch.key)
    services.take_versions(draft, actor, _REMAKE)
    stored = {section.key: section for section in drafts.active_sections(draft)}
    subjects = drafts.subjects_of(draft)
    head = drafts.title_and_issuer(draft, subjects)
    draft.title = head["title"] + ("（訂正）" if REPLACES in stored else "")
    draft.issuer = draft.issuer if keeps_issuer else head["issuer"]
    draft.check_lock(draft.lock)  # bump the lock, so that anyone editing the draft sees that it changed
    draft.store_as(actor, action=_REMAKE)
    stored.pop(REPLACES, None)
    for position, section in enumerate(drafts.new_sections(draft, subjects), 1):
        _replace(stored.pop(section.key, None), section, position, actor)
    for section in stored.values():
        section.store_as(actor, action=_REMAKE, is_removed=True)


def _replace(old: StatementSection | None, new: StatementSection, position: int, actor: Actor) -> None:
    if old and old.key == ADDRESSEE:
        new.text = old.text
    if old and all(getattr(old, name) == getattr(new, name) for name in ("heading", "style", "text", "drafted")):
        new = old
    elif old:
        old.store_as(actor, action=_REMAKE, is_removed=True)
    if new.pk is None or new.position != position:
        new.position = position
        services.save_section(new, actor, _REMAKE)


def draft_correction(old: Statement, sentence: str, on: date, actor: Actor) -> Statement:
    """Create a draft that corrects the issued document `old`: the full current text, beginning with `sentence`.

    The office's own text is kept in sections whose generated text is unchanged, and is otherwise shown beside the
    draft. Used by `correct_dispatch`.
    """
    draft = services.begin_correction(old, on, actor)
    services.take_versions(draft, actor, "draft_statement")
    StatementSection(statement=draft, key=REPLACES, text=sentence).save_as(actor, action="draft_statement")
    subjects = drafts.subjects_of(draft, incidents_of(draft))
    draft.store_as(
        actor, action="draft_statement", title=drafts.title_and_issuer(draft, subjects)["title"] + "（訂正）"
    )
    written = {section.key: section for section in drafts.active_sections(old) if section.text != section.drafted}
    for position, section in enumerate(drafts.new_sections(draft, subjects), 1):
        section.position = position
        if own := written.get(section.key):
            _carry_over(own, section, actor)
        services.save_section(section, actor, "draft_statement")
    approvals.store_fact_snapshot(Statement.PAPER_KIND, draft, actor=actor, action="correct_dispatch")
    return draft


def _carry_over(own: StatementSection, section: StatementSection, actor: Actor) -> None:
    if own.key == ADDRESSEE or (own.statement.account_version_id and own.drafted == section.drafted):
        section.text = own.text
        return
    former = StatementSection(statement=section.statement, key=own.key, heading=own.heading, text=own.text)
    former.store_as(actor, action="draft_statement", is_removed=True)
