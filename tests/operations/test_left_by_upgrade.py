"""What an upgrade leaves: tasks of the office without a notice, marked scans, and a short list for the operator."""

from datetime import date

import pytest
from django.utils import timezone
from lxml import html

from disclosures.models import Reading
from disclosures.redaction.marks import pages_of
from disclosures.redaction.services.originals import read_originals
from incidents.models import IncidentKind
from nerima_core.files.redaction_engine.characters import PageText
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.web.tasks.alerts import alerts_of
from nerima_privacy.operations import earlier_scans
from nerima_privacy.operations.deployment import system_files
from nerima_privacy.operations.diagnosis import report
from oversight.audits.models import AuditItem
from oversight.audits.standard_items import standard_items
from tests.client import Client
from tests.configuring import configure
from tests.disclosures.redaction import records
from tests.home.dashboards import tasks
from tests.organization.factories import person
from tests.setup.ports import free_port
from tests.writes import nothing_written

pytestmark = pytest.mark.django_db
CODES = ("attack_kinds", "items_without_register")


def to_review(user):
    return [task for code in CODES for task in tasks(user, code)]


def saved(row, **values):
    for name, value in values.items():
        setattr(row, name, value)
    return row.save_as(SYSTEM, action="edit_reference")


def test_each_doubtful_master_is_a_task_without_a_notice_until_its_form_is_saved():
    office, client = person(Role.OFFICE), Client()
    client.force_login(office)
    standard = next(item for item in standard_items() if item["register"])
    saved(IncidentKind(name="誤送付", position=1))
    saved(IncidentKind(name="不正アクセス（旧）", position=2, valid_to=date(2020, 4, 1)))
    saved(saved(AuditItem(**standard | {"mark": "ン"})), register="")  # the office's own choice
    assert to_review(office) == []
    saved(IncidentKind(name="不正アクセス被害", position=3))
    saved(saved(AuditItem(**standard | {"register": ""})), text="自治体の言葉に改めた項目")
    assert list(alerts_of(office, timezone.localdate(), lambda source: source.code in CODES)) == []
    assert to_review(person(Role.CLERK)) == []
    answers = ({"is_attack": "on"}, {"register": standard["register"]})
    for task, answer in zip(to_review(office), answers, strict=True):
        (form,) = html.fromstring(client.get(task.url).text).xpath("//main//form[.//*[@name='change_reason']]")
        assert client.post(task.url, dict(form.form_values()) | answer | {"change_reason": "見直し"}).status_code == 303
    assert to_review(office) == []


def test_a_scan_that_an_earlier_release_read_asks_to_be_read_again_and_its_copy_stands(monkeypatch):
    office, to_json = person(Role.OFFICE), PageText.to_json
    present = records.with_original(records.a_document(), office)
    with monkeypatch.context() as earlier:
        earlier.setattr(PageText, "to_json", lambda text: {k: v for k, v in to_json(text).items() if k != "unread"})
        document = records.with_original(records.a_document(), office)
    for one in (present, document):
        saved(pages_of(one).first(), reading=Reading.OCR)
    before = records.draft(document).fingerprint
    earlier_scans.mark_unread()
    assert [page.reading for page in pages_of(document)] == ["unread", "text", "text"]
    assert (pages_of(present).first().reading, records.draft(document).fingerprint) == ("ocr", before)
    assert pages_of(document).first().opened("reading_note") == earlier_scans.NOTE
    with nothing_written():
        earlier_scans.mark_unread()
    read_originals(document, page=None, actor=office)
    records.work()
    assert {page.reading for page in pages_of(document)} == {"text"}


def test_the_operator_is_told_only_what_this_installation_needs(settings, monkeypatch, tmp_path):
    monkeypatch.setattr(system_files, "SYSTEM_CONFIGURATION", tmp_path)
    configure(settings, "MAIL", EMAIL_HOST="")
    assert report.post_upgrade_problems() == []
    configure(settings, "MAIL", EMAIL_HOST="127.0.0.1", EMAIL_PORT=free_port())
    assert [result.code for result in report.post_upgrade_problems()] == ["mail"]
