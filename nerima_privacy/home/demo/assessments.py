"""Sample privacy impact assessments (特定個人情報保護評価).

The assessed works (事務) from the real published documents are reassessed last year, and a new one is in progress.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any

from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.demo import SAMPLE
from nerima_privacy.home.demo.scenario import ACTION, Scenario
from oversight.assessments.models import AssessedWork, Assessment, AssessmentPolicy, AssessmentStatus, Occasion
from oversight.assessments.services import assessing, keeping, works
from registry.activities.demo import MARK


def load_assessments(scenario: Scenario) -> None:
    """Create the sample assessments: reassessments completed last year, and one in progress.

    Last year's give the annual report its third-party reviews (第三者点検).
    """
    for place, item in enumerate(scenario.data["assessments"]):
        _renew(scenario, item, 150 + 40 * place)
    _start(scenario, scenario.data["running_assessment"])


def _renew(scenario: Scenario, item: Mapping[str, Any], days: int) -> None:
    work = AssessedWork.objects.get(name=item["name"])
    judged_on, reviewed_on, published_on = (scenario.into(scenario.last_year, days + more) for more in (0, 60, 80))
    _count(work, item, judged_on)
    row = Assessment(
        work=work,
        status=AssessmentStatus.DONE,
        occasion=Occasion.RENEWAL,
        occasion_note=f"{MARK}定期の再実施",
        level=item["level"],
        judged_on=judged_on,
        reviewed_on=reviewed_on,
        review_body=AssessmentPolicy.objects.as_of(reviewed_on).get().review_body,
        printed_name=f"{MARK}{work.name}",
        printed_departments="／".join(share.name for share in work.departments.all()),
        submitted_on=published_on,
        published_on=published_on,
        is_taken_over=True,
        source_note=SAMPLE,
    )
    row.full_clean(validate_constraints=False)
    row.save_as(SYSTEM, action=ACTION)
    day = scenario.ago(60)
    keeping.look_at_assessment(work, looked_on=day, needs_correction=False, note=SAMPLE, on=day, actor=SYSTEM)


def _start(scenario: Scenario, item: Mapping[str, Any]) -> None:
    day = scenario.ago(10)
    work = works.register_assessed_work(
        department=scenario.departments[item["department"]],
        values={"name": f"{MARK}{item['name']}", "held_from": scenario.ahead(85)},
        files=[],
        actor=SYSTEM,
    )
    _count(work, item, day)
    row = assessing.start_assessment(work, occasion=Occasion.FIRST, judged_on=day, on=day, actor=SYSTEM)
    hearing = {"heard_from": day, "heard_until": day + timedelta(days=30)}
    assessing.hear_assessment(row, values=hearing, lock=row.lock, on=day, actor=SYSTEM)


def _count(work: AssessedWork, item: Mapping[str, Any], day: date) -> None:
    keeping.count_assessed_work(
        work, counted_on=day, persons=item["persons"], handlers=item["handlers"], on=day, actor=SYSTEM, note=SAMPLE
    )
