"""運用状況, the Commission's findings, and the 廃棄予定一覧."""

from datetime import date, timedelta

from nerima_core.history.conflicts import Difference
from nerima_privacy.public.site import services as site
from nerima_privacy.reports.commission_visits import services as visits
from nerima_privacy.reports.models import MatterKind
from nerima_privacy.reports.services import errata
from registry.disposal.services import extending
from registry.disposal.services.drawing_up import draw_up_disposal
from tests.disclosures.standing import closed
from tests.public.factories import listed_export, publishing_by
from tests.reports import factories
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.ward import DAY

YEAR = 2024
FINDING = {"text": "ログの分析", "due_on": DAY + timedelta(days=7), "on": DAY}


@start(on=DAY)
def issued(w):
    factories.table_issued(YEAR, DAY)
    factories.issued(YEAR, DAY)


@start(on=DAY)
def visit(w):
    matter = factories.matter(DAY, DAY, kind=MatterKind.VISIT)
    given = {"visited_on": DAY, "is_survey": True, "is_inspection": False, "departments": [w.department]}
    w.matter = visits.edit_visit(matter, lock=matter.lock, actor=w.office, **given)


@start(on=DAY)
def ran_out(w):
    closed(years=1)
    w.item = draw_up_disposal(due_on=date(2026, 4, 15), on=date(2026, 4, 1), actor=w.office).items.get()


@start(on=DAY)
def exported(w):
    publishing_by("files")
    w.export = listed_export()


PAIRS = [
    Pair(
        "record_site_upload",
        exported,
        lambda w: site.record_site_upload(w.export, actor=w.office),
        lambda w: site.undo_site_upload(w.export, reason=REASON, actor=w.office),
    ),
    Pair(
        "publish_errata",
        issued,
        lambda w: errata.publish_errata(YEAR, typed=[Difference("前文", "誤", "正")], on=DAY, actor=w.office),
        lambda w: errata.withdraw_errata(YEAR, rows=w.result, reason=REASON, on=DAY, actor=w.office),
        stays={"Erratum gained * withdrawn_on=2026-03-02": "what was published is kept, marked as withdrawn"},
    ),
    Pair(
        "add_visit_finding",
        visit,
        lambda w: visits.add_visit_finding(w.matter, department=w.department, actor=w.office, **FINDING),
        lambda w: visits.edit_visit_finding(
            w.result, department=w.department, is_removed=True, reason=REASON, lock=0, actor=w.office, **FINDING
        ),
    ),
    Pair(
        "extend_retention",
        ran_out,
        lambda w: extending.extend_retention(w.item, years=2, reason="訴訟のため", actor=w.office),
        lambda w: extending.take_back_retention(w.item, reason=REASON, actor=w.office),
    ),
]
