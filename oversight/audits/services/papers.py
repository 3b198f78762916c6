"""監査の資料: drafted from the audits of a year, edited, issued or dropped; what was issued never changes again."""

from datetime import date
from uuid import uuid4

from django.db import transaction
from django.utils import timezone

from incidents.statements.changes import day_at_issue
from incidents.statements.checks import Unfilled, WrongPaperDay
from incidents.statements.services import inherit_facts
from incidents.statements.staff_names import require_no_staff_names
from incidents.statements.text_merge import merge_text
from nerima_core.common import fiscal_year as years
from nerima_core.common.wareki import format_date
from nerima_core.dispatches.papers import PaperStatus
from nerima_core.dispatches.services import approvals, issuance
from nerima_core.dispatches.services.issuance import NO_ISSUE_DETAILS, IssueDetails
from nerima_core.files import services as files
from nerima_core.history.anchors import Anchor
from nerima_core.history.errors import DomainError
from nerima_core.history.fact_snapshots import Fact, Snapshot
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from nerima_core.organization.current_names import successor_names
from nerima_core.printing import output, sheets
from nerima_core.printing.prose.placeholders import is_unfilled
from oversight.audits import drafting
from oversight.audits.keeping import PAPER
from oversight.audits.models import Audit, AuditItem, AuditPaper
from oversight.audits.sheets import CODE


@transaction.atomic
def draft_audit_paper(*, fiscal_year: int, paper_day: date, actor: Actor) -> AuditPaper:
    """監査の資料の下書き, in the layout of `paper_day`.

    Raises DomainError, NoLayout.
    """
    rules.require_action(actor, "draft_audit_paper")
    given = {"fiscal_year": fiscal_year, "paper_day": paper_day}
    if not Audit.objects.in_fiscal_year(fiscal_year).exists():
        raise DomainError(f"{years.label(fiscal_year)}には、監査の計画がありません。")
    paper = AuditPaper(**given, token=uuid4())
    layout = sheets.layout_for(sheets.get(CODE), paper, today=paper_day)
    paper.title = layout.title
    paper.issuer = actor.acting_as("draft_audit_paper").department.replace(" ", "")  # 総務部情報公開課
    for fact in facts_of(paper):
        setattr(paper, fact.name, fact.value)
    paper.store_as(actor, action="draft_audit_paper")
    approvals.store_fact_snapshot(paper.PAPER_KIND, paper, actor=actor, action="draft_audit_paper")
    return paper


def facts_of(paper: AuditPaper) -> list[Fact]:
    """Its texts as the audits give them now, each named as its field."""
    wording = sheets.layout_for(sheets.get(CODE), paper, today=paper.paper_day).wording
    audits = list(Audit.objects.in_fiscal_year(paper.fiscal_year).prefetch_related("findings"))
    items = AuditItem.objects.as_of(min((audit.day for audit in audits if audit.day), default=paper.paper_day))
    return [
        Fact("overview", "実施概要", drafting.overview(wording, items)),
        Fact("results", "結果概要", drafting.results(wording, audits)),
    ]


def present_issuer(paper: AuditPaper) -> str:
    """With the successor of a department that is gone when the paper goes out."""
    renamed = successor_names(day_at_issue(paper.paper_day), lambda one: one.full_name.replace(" ", ""), "／")
    return renamed(paper.issuer)[:200]


def take_facts(paper: AuditPaper, made_from: Snapshot, actor: Actor) -> None:
    """For `refresh_dispatch`. Raises NoLongerDraft."""
    row = _locked(paper, actor, "edit_audit_paper")
    row.check_lock(row.lock)  # whoever has it open sees that it changed
    row.issuer = present_issuer(row)
    for fact in facts_of(row) if made_from else ():
        setattr(row, fact.name, merge_text(made_from[fact.name][1], getattr(row, fact.name), fact.value))
    row.store_as(actor, action="edit_audit_paper")


@transaction.atomic
def edit_audit_paper(
    paper: AuditPaper,
    *,
    title: str,
    issuer: str,
    paper_day: date,
    overview: str,
    results: str,
    lock: int,
    actor: Actor,
) -> AuditPaper:
    """監査の資料の編集. Raises NoLongerDraft, StaleEdit."""
    row = _locked(paper, actor, "edit_audit_paper")
    row.check_lock(lock)
    row.title, row.issuer, row.paper_day = title, issuer, paper_day
    row.overview, row.results = overview, results
    row.store_as(actor, action="edit_audit_paper")
    approvals.void(row.PAPER_KIND, row, actor=actor, action="edit_audit_paper")
    return row


@transaction.atomic
def issue_audit_paper(
    paper: AuditPaper,
    *,
    lock: int,
    on: date,
    actor: Actor,
    allow_missing: bool = False,
    particulars: IssueDetails = NO_ISSUE_DETAILS,
) -> AuditPaper:
    """監査の資料の発出: the sheet as it stands is kept as PDF and never changes again; `on` is today.

    Raises NoLongerDraft, StaleEdit, WrongPaperDay, Unfilled, NamesStaff, NotApproved, MissingGlyphs.
    """
    row = _locked(paper, actor, "issue_audit_paper")
    row.check_lock(lock)
    if row.paper_day > on:
        raise WrongPaperDay(f"発出した日（{format_date(on)}）まで")
    _require_fit(row)
    with issuance.issue(row.PAPER_KIND, row, on=on, actor=actor, particulars=particulars) as dispatch:
        row.status, row.issued_on = PaperStatus.ISSUED, dispatch.issued_on
        row.anchor = Anchor.now(timezone.now()).printed
        pdf = output.print_rows(sheets.get(CODE), [row], today=on, allow_missing=allow_missing)
        row.file = files.store(f"{row.year_label}　{row.title}.pdf", pdf, actor=actor, purpose=PAPER)
        return row.store_as(actor, action="issue_audit_paper")


def require_ready(paper: AuditPaper, actor: Actor) -> None:
    """Raise as `issue_audit_paper` would on the day that the paper bears."""
    _require_fit(_locked(paper, actor, "issue_audit_paper"))


def _require_fit(row: AuditPaper) -> None:
    if left := unfilled(row):
        raise Unfilled(left)
    require_no_staff_names(_texts(row).items())


@transaction.atomic
def drop_audit_paper(paper: AuditPaper, *, reason: str, actor: Actor) -> AuditPaper:
    """監査の資料の取りやめ: it stays with its reason. Raises NoLongerDraft, ReasonRequired."""
    row = _locked(paper, actor, "drop_audit_paper")
    return issuance.drop(row, actor=actor, action="drop_audit_paper", reason=reason)


def draft_correction(old: AuditPaper, sentence: str, on: date, actor: Actor) -> AuditPaper:
    """For `correct_dispatch`: a paper of today with the words of `old`."""
    rules.require_action(actor, "draft_audit_paper")
    kept = {name: getattr(old, name) for name in ("fiscal_year", "issuer", "results")}
    title, overview = f"{old.title.removesuffix('（訂正）')[:196]}（訂正）", f"{sentence}\n{old.overview}"
    paper = AuditPaper(**kept, title=title, overview=overview, paper_day=on, token=uuid4())
    inherit_facts(paper.PAPER_KIND, old, paper.store_as(actor, action="draft_audit_paper"), actor)
    return paper


def unfilled(paper: AuditPaper) -> list[str]:
    """The names of the boxes in which words were left to be filled in."""
    return [name for name, text in _texts(paper).items() if is_unfilled(text)]


def _texts(paper: AuditPaper) -> dict[str, str]:
    """What prints, by the names of the boxes."""
    names = ("title", "issuer", "overview", "results")
    return {str(paper._meta.get_field(name).verbose_name): getattr(paper, name) for name in names}


def _locked(paper: AuditPaper, actor: Actor, action: str) -> AuditPaper:
    row = AuditPaper.objects.select_for_update().get(pk=paper.pk)
    issuance.require_draft(row)
    rules.require(actor, action, row)
    return row
