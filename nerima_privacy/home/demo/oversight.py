"""Sample oversight data: an inspection's checks, the audit rotation, a Commission visit, form notices, complaints."""

from datetime import timedelta

from nerima_core.common.working_days import working_day_on_or_after
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.home.demo.scenario import ACTION, Scenario, placeholder_letter
from nerima_privacy.reports.commission_visits import services as visits
from nerima_privacy.reports.models import MatterKind
from nerima_privacy.reports.services.matters import record_matter
from oversight.assessments.models import AssessedWork
from oversight.audits.rotation.services import plan_rotation
from oversight.complaints import services as complaints
from oversight.complaints.models import Channel, Result, Topic
from registry.activities.demo import MARK
from registry.activities.models import CollectingForm, NoticeException
from registry.records.contracts.contractor_checks import CLAUSES, check_items
from registry.records.contracts.inspections import INSPECTION
from registry.records.models import SupervisionEntry


def load_oversight(scenario: Scenario) -> None:
    """Create the sample audit rotation, inspection checks, Commission visit, collecting forms and complaints.

    Call this after loading the audits and the incidents, which determine the order of the rotation.
    """
    plan_rotation(first_year=scenario.year, years=3, actor=SYSTEM, on=scenario.today)
    checks = [{"item": item, "result": "met", "note": ""} for item in check_items(scenario.today)[CLAUSES]]
    for entry in SupervisionEntry.objects.filter(kind=INSPECTION, text__startswith=MARK).order_by("pk")[:1]:
        entry.checks = checks
        entry.save_as(SYSTEM, action=ACTION)
    for place, work in enumerate(AssessedWork.objects.filter(name__startswith=MARK), start=901):
        work.number, work.systems = str(place), f"{MARK}税務システム"
        work.save_as(SYSTEM, action=ACTION)
    _visit(scenario)
    _forms(scenario)
    _complaints(scenario)


def _visit(scenario: Scenario) -> None:
    day, today = scenario.ago(25), scenario.today
    values = {
        "kind": MatterKind.VISIT,
        "subject": f"{MARK}住民基本台帳事務などの実地調査",
        "received_on": scenario.ago(55),
        "due_on": scenario.ahead(40),
    }
    matter = record_matter(values=values, on=today, actor=SYSTEM)
    departments = [scenario.departments[key] for key in ("family-register", "disclosure")]
    visits.edit_visit(
        matter, visited_on=day, is_survey=True, is_inspection=True, departments=departments, lock=0, actor=SYSTEM
    )
    text, due_on = f"{MARK}アクセスログを定期的に分析していない。", scenario.ahead(30)
    visits.add_visit_finding(matter, department=departments[0], text=text, due_on=due_on, on=today, actor=SYSTEM)


def _forms(scenario: Scenario) -> None:
    version = min(scenario.activities.values(), key=lambda one: one.pk)
    notices = {
        "申請書": (f"{MARK}記入された個人情報は、この申請の審査にのみ利用します。", ""),
        "変更届": ("", NoticeException.OBVIOUS),
        "アンケート": ("", ""),
    }
    for position, (name, notice) in enumerate(notices.items()):
        form = CollectingForm(version=version, position=position, name=f"{MARK}{name}", items="氏名、住所")
        form.notice = notice
        form.save_as(SYSTEM, action=ACTION)


def _complaints(scenario: Scenario) -> None:
    texts = ("窓口で、住所を大きな声で読み上げられた。", "申込みをしていない講座の案内が届いた。")
    receipts = ((Topic.SECURITY, Channel.PHONE, scenario.ago(40)), (Topic.USE, Channel.ONLINE, scenario.today))
    for place, (text, (topic, channel, day)) in enumerate(zip(texts, receipts, strict=True)):
        values = {"received_on": day, "channel": channel, "topic": topic}
        values |= {
            "department": scenario.departments["tax"],
            "name": f"見本{placeholder_letter(place)}",
            "text": MARK + text,
        }
        row = complaints.receive_complaint(values=values, on=day, actor=SYSTEM)
        due_on = working_day_on_or_after(day + timedelta(days=10))
        referral = complaints.refer_complaint(
            row, department=scenario.departments["tax"], text=MARK + text, due_on=due_on, on=day, actor=SYSTEM
        )
        if place == 0:
            complaints.answer_complaint_referral(referral, answer=f"{MARK}書面で確認する。", on=day, actor=SYSTEM)
            complaints.dismiss_complaint_leak(row, reason=f"{MARK}周囲に他の来庁者はいなかった。", on=day, actor=SYSTEM)
            answer = f"{MARK}住所は書面で確認するよう改めたことを説明した。"
            complaints.answer_complaint(
                row, closed_on=day, result=Result.CORRECTED, answer=answer, on=day, actor=SYSTEM
            )
