"""Determines which procedures (必要な手続) a plan needs besides its records, by the rules of each register."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from django.urls import reverse
from django.utils import timezone

from nerima_core.common import assessment_rules
from nerima_core.common.municipality import localize
from nerima_core.common.values.counts import band_of
from nerima_core.common.wareki import BLANK, PartialDate, format_date
from nerima_core.organization import features
from nerima_core.organization.models import Department, User
from registry.activities.models import Activity, ActivityVersion
from registry.file_register import publication
from registry.file_register.models import FilePolicy
from registry.records.interview.question_definitions import questions
from registry.records.models import Proposal, RecordVersion
from registry.records.planning import procedure_entries
from registry.records.planning.procedure_entries import ProcedureEntry
from registry.records.planning.registrations import UnlinkedGroup, start_registration_url, unlinked_groups
from registry.records.sheets.kinds import LINKAGE, OUTSOURCING, RecordKind
from registry.records.states import Status


class PersonRange(NamedTuple):
    """A range for the number of persons concerned (対象人数), both ends included. None means no bound."""

    lowest: int | None
    highest: int | None

    @property
    def label(self) -> str:
        """The range as Japanese text, such as 「1,000人以上10,000人未満」, or 「未定」 if it has no bounds."""
        since = f"{self.lowest:,}人以上" if self.lowest else ""
        return since + (f"{self.highest + 1:,}人未満" if self.highest else "") or "未定"


def _bands() -> dict[str, PersonRange]:
    starts = sorted(band.persons for band in assessment_rules.BANDS)
    ends = [*(start - 1 for start in starts[1:]), None]
    return {str(start): PersonRange(start, end) for start, end in zip(starts, ends, strict=True)}


UNKNOWN = PersonRange(None, None)
PERSONS = _bands() | {"unknown": UNKNOWN}


def band_for(headcount: int) -> PersonRange:
    """Return the range of persons that contains `headcount`."""
    return [one for one in _bands().values() if (one.lowest or 0) <= headcount][-1]


@dataclass(frozen=True)
class Plan:
    """A department's answers to the questionnaire that finds which procedures a planned use of personal data needs.

    `activity` is None for an unregistered activity, which has only `activity_name`.
    """

    department: Department
    kinds: list[RecordKind]
    activity: ActivityVersion | None
    activity_name: str
    partner_name: str = ""
    providing_activity: ActivityVersion | None = None
    makes_file: bool = False
    uses_numbers: bool | None = None  # None, here and below, means unknown or unanswered
    persons: PersonRange = UNKNOWN
    uses_cloud: bool | None = None
    connects: bool | None = None
    start: PartialDate = BLANK
    headcount: int | None = None

    @property
    def title(self) -> str:
        """The suggested title (件名) of the proposal."""
        return f"{self.activity_name[:150]}に係る{'・'.join(kind.short for kind in self.kinds)}"


@dataclass(frozen=True)
class Procedure:
    """A further procedure that a use of data may need, such as registering a personal file, with whether it does and
    why.

    `is_needed` is None if the answers do not decide it.
    """

    code: str
    name: str
    is_needed: bool | None
    reason: str
    link: str = ""
    url: str = ""
    entries: Sequence[ProcedureEntry] = ()  # what that register already contains for this procedure


# Procedure code -> its name, and the link label and URL name of the page where it starts.
STARTS = {
    "activity": ("業務登録", "業務登録を作成", "create_activity"),
    "file": ("個人情報ファイルの登録", "個人情報ファイルを登録", "create_personal_file"),
    "assessment": ("特定個人情報保護評価", "評価対象の事務を登録", "register_assessed_work"),
}


def build_procedure(code: str, is_needed: bool | None, reason: str = "") -> Procedure:
    """Build the Procedure for `code`, with a link to its first page unless `is_needed` is False."""
    name, link, route = STARTS[code]
    if is_needed is False:
        return Procedure(code, name, is_needed, reason)
    return Procedure(code, name, is_needed, reason, link, reverse(route))


def _prefilled(
    one: Procedure, department_id: int, name: str, activity: Activity | None, plan: Plan | None = None
) -> Procedure:
    """Return the procedure with query parameters that prefill its first page, such as the department and activity.

    A procedure that is not needed is returned unchanged.
    """
    if one.is_needed is False:
        return one
    registered = (activity.number or name) if activity else ""
    first_day = plan.start.start if plan and plan.start else None
    known = {
        "activity": {"name": name},
        "file": {"activities": registered},
        "assessment": {
            "name": name,
            "activity": registered,
            "go_on": "1",
            "held_from": format_date(first_day) if first_day else "",
            "persons": str(plan.headcount) if plan and plan.headcount else "",
        },
    }[one.code]
    return replace(one, url=f"{one.url}?{urlencode(known | {'department': department_id})}")


def open_sheets(plan: Plan) -> list[tuple[str, str]]:
    """Return (label, advice) for the outsourcing and system linkage records that the planned use of data may also need.

    A kind that is switched on and not yet in the plan is listed if its deciding question was left blank or answered
    "unknown".
    """
    questions = [
        (
            OUTSOURCING,
            plan.uses_cloud,
            "クラウドサービスに個人情報を保存する場合は必要です。事業者に確認してください。",
        ),
        (LINKAGE, plan.connects, localize("回線でデータを送受信する場合は必要です。情報政策課に確認してください。")),
    ]
    unanswered = [(kind, words) for kind, answer, words in questions if answer is None and kind not in plan.kinds]
    return [(kind.label, words) for kind, words in unanswered if features.is_on(kind.code)]


def further_procedures(plan: Plan, day: date) -> list[Procedure]:
    """Return whether, and why, a department's planned use of data needs each of three further procedures.

    These are registering the activity (業務登録), registering a personal file (個人情報ファイル), and a My Number
    assessment (特定個人情報保護評価).
    """
    activity = plan.activity.activity if plan.activity else None
    found = [_registration(plan), _file(plan, day), _assessment(plan)]
    return [_prefilled(one, plan.department.pk, plan.activity_name, activity, plan) for one in found]


def related_procedures(proposal: Proposal, records: Sequence[RecordVersion], day: date) -> list[Procedure]:
    """Return the procedures that a proposal may also need: registering a personal file, and a My Number assessment.

    Each Procedure is included only if it is relevant, and says whether it is needed. This is judged from the records'
    current values, however the proposal was created.
    """
    sheets, planned = [one for one in records if not one.is_end], proposal.further_procedures
    uses_numbers = any(one.has_number_data or (not one.number_data and "assessment" in planned) for one in sheets)
    if not sheets or not (uses_numbers or "file" in planned):
        return []
    bands = [persons_of(sheet) for sheet in sheets]
    # An unknown count outranks the lowest range.
    persons = max(bands, key=lambda band: 1 if band.lowest is None else band.lowest)
    plan = Plan(proposal.department, [], None, "", makes_file=True, uses_numbers=True, persons=persons)
    found = ([_file(plan, day)] if "file" in planned else []) + ([_assessment(plan)] if uses_numbers else [])
    return [one for one in found if features.is_on(STARTS[one.code][2])]


def reviewed_procedures(proposal: Proposal, records: Sequence[RecordVersion], user: User) -> list[Procedure]:
    """Return the further procedures that a proposal may need, each with the register entries that exist for it.

    They are those of `related_procedures`. An activity registration (業務登録) started from this proposal comes first,
    until the proposal's records are linked to that activity.
    """
    related = related_procedures(proposal, records, timezone.localdate())
    waiting = unlinked_groups(proposal, records, user) if proposal.new_activity_id else []
    if not (related or waiting):
        return []
    begun = {noted.code: noted for noted in procedure_reminders(proposal, records, waiting, user) if noted.entries}
    found = [begun["activity"]] if "activity" in begun else []
    return found + [replace(verdict, entries=begun.get(verdict.code, verdict).entries) for verdict in related]


def persons_of(record: RecordVersion) -> PersonRange:
    """Return the range of persons for the record's volume (件数・人数).

    Return UNKNOWN if the volume is missing or too vague, or if it counts households or cases.
    """
    count = band_of(record.volume if hasattr(record, "volume") else questions()["persons"].words(record))
    if count is None or count.unit not in ("人", ""):
        return UNKNOWN
    band = band_for(count.lowest or 0)
    if band.highest is None or (count.highest is not None and count.highest <= band.highest):
        return band
    return PersonRange(band.lowest, None) if band.lowest else UNKNOWN


def procedure_reminders(
    proposal: Proposal, records: Sequence[RecordVersion], waiting: Sequence[UnlinkedGroup], user: User
) -> list[Procedure]:
    """Return the further procedures that a proposal's page reminds the department to carry out.

    These are registering an unregistered activity and, if they are or may be needed, registering a personal file and
    assessing the use of My Number data. A withdrawn, rejected or migrated proposal has none.
    """
    if proposal.status in (Status.WITHDRAWN, Status.REJECTED, Status.MIGRATED):
        return []
    unregistered = [one for one in records if one.activity_name and not (one.activity_id or one.is_change)]
    asked = [("activity", one) for one in unregistered[:1]]
    related = related_procedures(proposal, records, timezone.localdate())
    asked += [(one.code, records[0]) for one in related if one.is_needed is not False]
    candidates = {sheet: group.candidates for group in waiting for sheet in group.sheets}
    return [_reminder(code, one, candidates.get(one, []), user) for code, one in asked]


def _reminder(code: str, record: RecordVersion, namesakes: Sequence[ActivityVersion], user: User) -> Procedure:
    """Build a proposal's reminder to carry out a further procedure, with a prefilled link and any existing entries.

    `code` is "activity", "file" or "assessment". `namesakes` are the activities that a record without an activity link
    may refer to. One is used as the activity only if it is the only one.
    """
    proposal = record.proposal
    activity = namesakes[0].activity if len(namesakes) == 1 else record.activity
    if code == "activity":
        entries = procedure_entries.activity_entries(namesakes)
    elif activity is None:
        entries = []
    elif code == "file":
        entries = procedure_entries.file_entries(activity, proposal, user)
    else:
        entries = procedure_entries.work_entries(activity, user)
    start = _prefilled(build_procedure(code, True), proposal.department_id, record.activity_name, activity)
    url = start_registration_url(proposal, record.activity_name) if code == "activity" else start.url
    return replace(start, url=url, entries=entries)


def _registration(plan: Plan) -> Procedure:
    if plan.activity is None:
        return build_procedure("activity", True, "未登録の業務です。登録すると、記録票に業務登録番号が入ります。")
    reason = "登録済みの業務です。目的や記録項目が変わる場合は、業務登録を変更してください。"
    if plan.activity.valid_from is None:
        reason = "業務登録は手続中です。案件の受理までに、登録が必要です。"
    url = reverse("view_activity", args=[plan.activity.activity_id])
    return Procedure("activity", STARTS["activity"][0], False, reason, "登録内容を確認", url)


def _file(plan: Plan, day: date) -> Procedure:
    if not plan.makes_file:
        reason = (
            "新たなファイルは作成しません。既存のファイルの記録項目や提供先が変わる場合は、登録を変更してください。"
        )
        return build_procedure("file", False, reason)
    facts = publication.Facts(
        day=day,
        lowest=plan.persons.lowest,
        highest=plan.persons.highest,
        publishes_small=FilePolicy.objects.as_of(day).values_list("publishes_small", flat=True).first(),
        body=plan.department.body,
    )
    decision = publication.decide(facts)
    if decision.outcome is publication.Outcome.UNDECIDED:
        return build_procedure("file", None, "個人情報ファイル簿への掲載の要否は、本人の数によって決まります。")
    reasons = "、".join(f"{one.words.removesuffix('。')}（{one.citation}）" for one in decision.reasons)
    if decision.register:
        reason = (
            f"{decision.outcome.label}する対象です。{reasons}。適用除外に該当するかどうかは、登録の際に確認します。"
        )
        return build_procedure("file", True, reason)
    return build_procedure("file", False, f"個人情報ファイル簿への掲載は不要です。{reasons}。")


def _assessment(plan: Plan) -> Procedure:
    if not plan.uses_numbers:
        return build_procedure("assessment", False, "個人番号（マイナンバー）を取り扱いません。")
    if plan.persons.lowest is None:
        return build_procedure("assessment", None, "評価の要否は、事務の対象人数によって決まります。")
    least = assessment_rules.duty(plan.persons.lowest, 0, had_accident=False)
    source = f"対象人数が{plan.persons.label}（特定個人情報保護評価に関する{least.article}）"
    if least.level is assessment_rules.AssessmentLevel.NONE:
        return build_procedure(
            "assessment", False, f"{source}のため、評価の義務はありません。人数は事務全体で数えます。"
        )
    reason = f"{source}のため、少なくとも{least.level.label}が必要です。評価の種類は、しきい値判断で確定します。"
    return build_procedure("assessment", True, f"{reason}評価済みの事務は、評価書の変更の要否を確認してください。")
