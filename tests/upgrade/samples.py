"""What `keep` adds to the small ward before the backup: the demo's samples, and issued papers of each kind."""

from django.db import transaction

from nerima_core.common import fiscal_year
from nerima_core.dispatches.models import Mode
from nerima_core.history.write_context import SYSTEM
from nerima_core.printing.prose.placeholders import TO_FILL
from oversight.audits.services.papers import draft_audit_paper, edit_audit_paper, issue_audit_paper
from tests.dispatches import desk
from tests.dispatches.desk import has_left
from tests.upgrade import issue_and_appeal as papers
from tests.upgrade import small_ward
from tests.upgrade.issue_and_appeal import TODAY


def issue_audit_report():
    paper = draft_audit_paper(fiscal_year=fiscal_year.of(TODAY), paper_day=TODAY, actor=SYSTEM)
    texts = {name: getattr(paper, name).replace(TO_FILL, "見本") for name in ("overview", "results")}
    head = {"title": f"{paper.title}（見本）", "issuer": paper.issuer, "paper_day": TODAY}
    paper = edit_audit_paper(paper, **head, **texts, lock=paper.lock, actor=SYSTEM)
    issue_audit_paper(paper, particulars=has_left(paper), lock=paper.lock, on=TODAY, actor=SYSTEM)


def add_samples():
    small_ward.load_samples()
    desk.choose(Mode.NONE)  # the tests' helpers issue without an approval
    for step in [*(step for step in papers.STEPS if step != papers.issue_reports), issue_audit_report]:
        with transaction.atomic():
            step()
    desk.choose(Mode.IN_APPLICATION)
