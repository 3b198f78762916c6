"""Builds an outward document's content from the current public explanation, and finds where a stored one differs."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.utils import timezone

from incidents.external_documents import composition
from incidents.external_documents.composition import ADDRESSEE, ANNOUNCED, Occasion, Subject, is_explanation_section
from incidents.follow_up_notices import follow_up_texts
from incidents.models import AccountVersion, Incident, Statement, StatementKind, StatementSection
from incidents.public_explanation.facts import facts_of
from incidents.public_explanation.status import AccountNotReady, explanation_status, require_explanation
from incidents.public_explanation.versions import PARTS, PublicExplanation
from incidents.statements import form_items
from incidents.statements.checks import finished_page, has_letterhead, layout_of, section_of, wording_of
from incidents.statements.completeness import label_of
from incidents.statements.contacts import contact_on
from incidents.statements.joint_releases import incidents_of
from nerima_core.common import municipality
from nerima_core.dispatches.kinds import LayoutUse
from nerima_core.dispatches.models import Dispatch
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.history.fact_snapshots import ChangedFact, Fact, changes
from nerima_core.organization.models.departments import successors_on
from nerima_core.printing.catalog import Layout
from nerima_core.printing.letterhead import NO_SEAL

REPLACES = "replaces"  # the key of a correction's first sentence
_OLD_FACT = "incident-"


def version_for(incident: Incident, kind: str) -> AccountVersion:
    """Return the version of the public explanation from which to draft a document of this kind. Raises AccountNotReady.

    A version that needs review (要見直し) is accepted, because the draft may record a document that was already sent.
    """
    standing = explanation_status(incident)
    if standing.version and standing.account and not standing.account.lacking(kind):
        return standing.version
    return require_explanation(incident, kind)


def versions_of(paper: Statement) -> list[AccountVersion]:
    """Return the versions of the public explanation that the document was made from.

    A report to the Commission and a document from release 1.0.0 have none.
    """
    if paper.account_version is None:
        return []
    is_release = paper.pk and paper.kind == StatementKind.PRESS_RELEASE
    joined = paper.joint.select_related("account_version") if is_release else []
    return [paper.account_version, *(row.account_version for row in joined if row.account_version)]


def require_current(draft: Statement) -> None:
    """Raise AccountNotReady unless the draft's public explanations and contact details are current enough to issue it.

    A draft from release 1.0.0, which has no explanation version, is refused only if an explanation needs review.
    """
    for incident in incidents_of(draft):
        if draft.account_version_id or explanation_status(incident).needs_review:
            require_explanation(incident, draft.kind)
    contact = "".join(section.text for section in active_sections(draft) if section.key == "contact")
    if draft.account_version_id and contact_on(contact, timezone.localdate()) != contact:
        # The contact cannot be updated automatically: only a person knows the current unit (係) and telephone number.
        why = "問合せ先に、組織改正前の課の名称があります。名称と電話番号を改めます。"
        raise AccountNotReady(draft.incident, why, draft.kind)


def active_sections(paper: Statement) -> list[StatementSection]:
    return [section for section in paper.sections.all() if not section.is_removed]


def subjects_of(paper: Statement, incidents: Sequence[Incident] = ()) -> list[Subject]:
    """Return, for each incident that the document covers, its latest confirmed public explanation as a `Subject`.

    A Subject also has the dates of earlier announcements, except in a correction, whose first sentence names the
    document that it replaces.
    """
    is_correction = paper.pk and any(section.key == REPLACES for section in paper.sections.all())
    subjects = []
    for incident in incidents or incidents_of(paper):
        account = PublicExplanation.of(explanation_status(incident).version or require_explanation(incident))
        subjects.append(Subject(account) if is_correction else _subject(paper, incident, account))
    return subjects


def _subject(paper: Statement, incident: Incident, account: PublicExplanation) -> Subject:
    return Subject(
        account, follow_up_texts.earlier_days(paper, incident), follow_up_texts.updated_parts(paper, incident, account)
    )


def title_and_issuer(paper: Statement, subjects: Sequence[Subject]) -> dict[str, str]:
    """Return the document's default title and issuer as a dict.

    A letter's issuer includes the municipality's name, because outsiders cannot identify a section (課) without it.
    """
    wording = wording_of(paper)
    if wording.get("letterhead"):
        issuer = form_items.signer(paper)
    elif paper.kind == StatementKind.PRESS_RELEASE:
        issuer = composition.departments_of(subjects)
    else:
        issuer = _current_departments(paper, subjects[0].account)
        issuer = municipality.current().qualified(issuer) if paper.kind == StatementKind.NOTICE else issuer
    return {"title": composition.title_of(subjects, paper.kind, wording), "issuer": issuer[:200]}


def _current_departments(paper: Statement, account: PublicExplanation) -> str:
    """Return the departments named in the incident's public explanation, joined by "／".

    One that was reorganized by the document's date is replaced by its successors.
    """
    shares = paper.incident.departments.filter(is_removed=False).select_related("department__parent")
    units = {share.name: share.department for share in shares if share.department}
    names = []
    for name in account.departments:
        heirs = (successors_on(units[name], paper.paper_day) or [units[name]]) if name in units else []
        names += [heir.full_name for heir in heirs] or [name]
    return "／".join(dict.fromkeys(name.replace(" ", "") for name in names))


def new_sections(paper: Statement, subjects: Sequence[Subject]) -> list[StatementSection]:
    """Compose the document's text sections from its incidents' public explanations (`subjects`); return
    them unsaved.
    """
    sections = composition.sections_of(subjects, _occasion(paper), wording_of(paper))
    return [section_of(paper, section) for section in sections]


def _occasion(paper: Statement) -> Occasion:
    basis = form_items.notice_basis(paper.incident) if paper.kind == StatementKind.NOTICE else ""
    organ = form_items.other_organ(paper) if paper.kind == StatementKind.PRESS_RELEASE else ""
    return Occasion(paper.kind, paper.paper_day, basis, organ)


def preview(incident: Incident, account: PublicExplanation, kind: str, day: date | None = None) -> str:
    """Render a preview of a document that is not drafted yet, from a public explanation that need not be confirmed."""
    paper = Statement(incident=incident, kind=kind, paper_day=day or timezone.localdate(), has_particulars=True)
    subjects = [_subject(paper, incident, account)]
    head = title_and_issuer(paper, subjects)
    paper.title = head["title"]
    paper.issuer = head["issuer"]
    if has_letterhead(paper):
        paper.seal = NO_SEAL
        paper.receipt_number = incident.receipt_number
    return finished_page(paper, new_sections(paper, subjects))


def head_facts(paper: Statement) -> list[Fact]:
    """Return the facts that a draft prints outside its sections: the title and the issuer.

    A draft from release 1.0.0 has no explanation version, so the incidents' own facts are returned instead.
    """
    if paper.account_version_id is None:
        return [
            Fact(f"{_OLD_FACT}{incident.pk}-{label}", label, words)
            for incident in incidents_of(paper)
            for label, words in facts_of(incident).items()
        ]
    head = title_and_issuer(paper, subjects_of(paper))
    issuer = [Fact("issuer", "発出者", head["issuer"])] if wording_of(paper)["shows_issuer"] else []
    return [*issuer, Fact("title", "件名", head["title"])]


def changes_of(draft: Statement, dispatch: Dispatch) -> list[ChangedFact]:
    """Return the changes that regenerating the draft would make to its content."""
    found = changes(dispatch.made_from, head_facts(draft), dispatch.key)
    if draft.account_version_id is not None:
        return found + list(_changed_sections(draft))
    if any(name.startswith(_OLD_FACT) for name in dispatch.made_from or {}):  # the upgrade kept this draft as it was
        return found
    return [ChangedFact("文面の作成方法", "事故の内容から作成", "確定した対外説明から作成")]


def _changed_sections(paper: Statement) -> Iterator[ChangedFact]:
    sections = active_sections(paper)
    drafted = {section.key: section.drafted for section in sections if section.key != REPLACES}
    now = {section.key: section.drafted for section in new_sections(paper, subjects_of(paper))}
    labels = {section.key: label_of(section) for section in sections}
    for key in now | drafted:
        is_compared = is_explanation_section(key) or paper.status == PaperStatus.DRAFT
        if is_compared and key not in (ADDRESSEE, ANNOUNCED) and drafted.get(key, "") != now.get(key, ""):
            yield ChangedFact(labels.get(key, "本文"), drafted.get(key, ""), now.get(key, ""))


def changes_since_issue(paper: Statement) -> list[ChangedFact]:
    """Return how the issued document differs from the latest public explanation, plus facts that no version reflects
    yet.
    """
    found = [change for incident in incidents_of(paper) for change in explanation_status(incident).changes]
    return found + list(_changed_sections(paper)) if paper.account_version_id else found


def added_texts(paper: Statement) -> list[tuple[str, str]]:
    """Return (label, text) pairs for the document's sections, title and issuer, without their generated text.

    If the document was not made from a public explanation, its sections and title are returned whole.
    """
    places = []
    for section in active_sections(paper):
        confirmed = section.drafted.splitlines() if paper.account_version_id else []
        lines = [line for line in section.text.splitlines() if line not in confirmed]
        places.append((f"「{label_of(section)}」", "\n".join(lines)))
    head = {"issuer": form_items.signer(paper), "title": ""}
    if paper.account_version_id:
        head = title_and_issuer(paper, subjects_of(paper))
    for name, label in (("title", "件名"), ("issuer", "発出者")):
        places.append((label, getattr(paper, name).removeprefix(head[name])))
    return places


def former_words(draft: Statement) -> list[tuple[str, str]]:
    """Return (label, text) pairs for the office's own text that regenerating the draft removed and that is not
    re-entered.
    """
    sections = sorted(draft.sections.all(), key=lambda section: section.pk)
    former = {row.key: row for row in sections if row.is_removed and row.text not in ("", row.drafted)}
    rewritten = {row.key for row in sections if not row.is_removed and row.text != row.drafted}
    return [(label_of(section), section.text) for key, section in former.items() if key not in rewritten]


def layout_use(draft: Statement) -> LayoutUse | None:
    """Return a `LayoutUse` that renders an incident's draft document with any given template (様式).

    It serves to warn about content that an edited template omits. Return None if the draft was not made from the
    incident's public explanation.
    """
    if draft.account_version_id is None:
        return None

    def render(layout: Layout) -> str:
        sections = composition.sections_of(subjects_of(draft), _occasion(draft), layout["wording"])
        title = composition.title_of(subjects_of(draft), draft.kind, layout["wording"])
        return "\n".join([title, *(section.text for section in sections)])

    def entered() -> object:
        return [getattr(subject.account, name) for subject in subjects_of(draft) for name in PARTS]

    return LayoutUse(layout_of(draft).as_mapping(), draft.paper_day, entered, render)
