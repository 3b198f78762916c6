"""Loads a demo ward: data from real documents, samples dated around today, and the steps after the commit."""

import json
import uuid
from contextlib import nullcontext
from datetime import date, timedelta
from pathlib import Path

from django.conf import settings
from django.db import transaction
from django.tasks import task
from django.utils import timezone

from nerima_core.dispatches.models import ApprovalPolicy, Mode
from nerima_core.dispatches.services.upgrade import register_issued
from nerima_core.files import issued_pdfs
from nerima_core.history.write_context import SYSTEM, request_id
from nerima_core.notices.models import Notice
from nerima_core.organization.models import Role
from nerima_privacy.home.demo import (
    assessments,
    audits,
    council,
    incidents,
    proposals,
    registers,
    reports,
    requests,
    surveys,
)
from nerima_privacy.home.demo.custom_fields import load_custom_fields
from nerima_privacy.home.demo.oversight import load_oversight
from nerima_privacy.home.demo.safeguards import load_safeguards
from nerima_privacy.home.demo.sample_history import past_stories
from nerima_privacy.home.demo.scenario import Scenario
from nerima_privacy.home.demo.settings import load_settings
from nerima_privacy.home.demo.timeline import Story, Timeline, Turn
from oversight.audits.models import TrailCheck
from oversight.audits.services.trail_checks import check_trail
from oversight.audits.trail import indexing
from registry.disposal.services.drawing_up import draw_up_disposal
from registry.records.demo.demo import load_ward

_READ_AFTER = timedelta(days=6)


def load_demo(ward: str, *, in_background: bool = False) -> None:
    """Load the demo ward's real documents and its samples in one transaction, then run `finish`.

    `finish` issues last year's annual report, and verifies and indexes the audit trail.
    A ward without a fixture of samples gets neither samples nor `finish`. With `in_background`, the worker runs
    `finish` and prints the PDFs of issued documents. Raises DatabaseFilled if the database is not empty.
    """
    today = timezone.localdate()
    with transaction.atomic(), issued_pdfs.deferred_rendering() if in_background else nullcontext():
        load_ward(ward)
        if not _fixture(ward).exists():
            _enable_in_app_approval()
            return
        load_samples(ward, today)
        if in_background:
            finish.enqueue(ward, today.isoformat())
    if not in_background:
        finish.call(ward, today.isoformat())


@transaction.atomic
def load_samples(ward: str, today: date) -> None:
    """Add the sample data to the demo ward, which `records.demo.demo.load_ward` must have loaded already."""
    scenario = scenario_of(ward, today)
    with request_id(uuid.uuid4().hex):
        load_settings(scenario)
        load_custom_fields(scenario)
        proposals.settle_old_proposals(scenario)
        requests.finish_old_requests(scenario)
        proposals.fill_in_first_activity(scenario)
        registers.load_records(scenario)
        registers.load_files(scenario)
        registers.settle_file_duties(scenario)
        requests.load_finished_requests(scenario)
        incidents.load_closed_incidents(scenario)
        surveys.load_last_survey(scenario)
        Notice.objects.filter(read_at=None).update(read_at=timezone.now())  # these concern finished cases

        proposals.load_activity(scenario)
        assessments.load_assessments(scenario)
        audits.load_audits(scenario)
        surveys.load_open_survey(scenario)
        incidents.load_open_incidents(scenario)
        _play_stories(scenario)
        reports.carry_over_earlier_years(scenario)
        council.load_council(scenario, proposals.scheduled_proposals(scenario))
        load_oversight(scenario)
        register_issued()
        _enable_in_app_approval()


@task()
def finish(ward: str, loaded_on: str) -> None:
    """Finish loading the demo: issue last year's annual report, then verify and index the audit trail.

    This runs after the load is committed, because the audit trail is signed only at commit; the demo is usable without
    it. The queue may run this twice, or a user may do a step first, so completed steps are skipped.
    """
    scenario = scenario_of(ward, date.fromisoformat(loaded_on))
    with request_id(uuid.uuid4().hex):
        reports.issue_last_report(scenario)
        if not TrailCheck.objects.exists():
            check_trail(in_full=True, actor=SYSTEM, begun_at=timezone.now())
    indexing.complete()


def _enable_in_app_approval() -> None:
    ApprovalPolicy(mode=Mode.IN_APPLICATION).save_as(SYSTEM, action="load_demo")


def _play_stories(scenario: Scenario) -> None:
    """Load the sample actions that are attributed to the demo's users, in chronological order."""
    timeline = Timeline(scenario)
    timeline.add(registers.import_linkages(scenario), *past_stories(scenario), *proposals.stories(scenario))
    timeline.add(_draw_up_disposal(scenario))
    requests.load_open_requests(scenario, timeline)
    load_safeguards(scenario, timeline)
    timeline.play()
    old_notices = Notice.objects.filter(read_at=None, created_at__lt=timezone.now() - _READ_AFTER)
    old_notices.update(read_at=timezone.now())


def _draw_up_disposal(scenario: Scenario) -> Story:
    day = scenario.ago(2)
    officer = yield Turn(Role.OFFICE, day)
    draw_up_disposal(on=day, due_on=scenario.ahead(28), actor=officer)


def scenario_of(ward: str, today: date) -> Scenario:
    """Return the Scenario for the ward's fixture of samples, which must exist."""
    return Scenario(ward, json.loads(_fixture(ward).read_text(encoding="utf-8")), today)


def _fixture(ward: str) -> Path:
    return Path(settings.BASE_DIR) / "fixtures" / "demo" / f"{ward}-today.json"
