"""The items that a prompt report (速報), final report (確報) or notice (本人通知) has beyond those the law lists.

These are the sender, the legal basis, and the details that the Commission's form requires.
"""

from collections.abc import Iterable, Sequence
from datetime import date

from django.utils import timezone

from incidents.cases.contractors import contract_of
from incidents.duties import found_heads
from incidents.duties.applicable_laws import read_scope
from incidents.duties.responsible_organs import holders_of
from incidents.duties.standing import duties_of
from incidents.models import (
    LEAK_REPORTS,
    ActorKind,
    Incident,
    IncidentStatus,
    Statement,
    StatementKind,
    StatementSection,
)
from incidents.models.statements import NOT_STATED, UNKNOWN_YET
from incidents.public_explanation.versions import public_actor
from incidents.statements import citations
from incidents.statements.date_wording import known_days, occurred_words
from incidents.statements.facts import Facts
from incidents.statements.internal_remarks import remarks_in
from nerima_core.common import municipality
from nerima_core.common.breach_rules import GUIDELINE, LAWS_OF, NOTICE_ARTICLES, REPORT_CRITERIA, Law
from nerima_core.common.regime import Body
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date
from nerima_core.files.likely_names import find_names
from nerima_core.organization.models import Department
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing import letterhead
from nerima_core.printing.prose.placeholders import TO_FILL
from registry.records.partners.names import partner_named

LAW = "law"  # the key of the text that replaces {law} in a layout
WITHDRAWN = "取下げのため、記載事項なし"
DATED_AT_ISSUE = "発出すると、その日の日付になります。送付済みの書類は、発出の画面から送付済みとして登録します。"
FACILITY = "施設　"  # starts the line of the reporter item (報告者) that names a hospital or clinic
# If the incident lacks these, a later report repeats what was entered in the previous one.
_CARRIED = ("finder", "media", "contact", "reporter", "contractor")
_OFFICES_OWN = ("to", "lead", "reporter", "contact")
# The type of a first and of a later report.
REPORT_TYPES: dict[str, tuple[str, str]] = {
    StatementKind.PROMPT: ("新規・速報", "続報・速報"),
    StatementKind.FINAL: ("新規・確報（速報を兼ねる）", "続報・確報"),
}
# The options that the office may choose instead of the text derived from the stored dates.
PUBLICATIONS = ("公表済み", "公表する予定", "公表しない", "公表するかどうかは未決定")
_NAMES = {StatementKind.PROMPT.value: "速報", StatementKind.FINAL.value: "確報"}


def sender(statement: Statement) -> Department | None:
    """Return the department that sends the statement: the first that holds the data and is bound by the statement's
    law.

    Fall back to the first that holds the data. Return None if no department is known.
    """
    holders = [one for one in holders_of([statement.incident_id])[statement.incident_id] if one.department]
    bound = [one for one in holders if statement.law in LAWS_OF[one.body]] or holders
    return _department(bound[0].department or 0) if bound else None


@request_cached
def _department(key: int) -> Department:
    return Department.objects.select_related("parent__parent__parent").get(pk=key)


def other_organ(statement: Statement) -> str:
    """Return the name of the first organ (実施機関) that holds the incident's data.

    Return "" if that is the mayor, or if no department is known.
    """
    head = organ_name()  # must come first: `holders_of` names organs using the last loaded municipality
    holder = holders_of([statement.incident_id])[statement.incident_id][0]
    return "" if holder.organ == head else holder.organ


def signer(statement: Statement) -> str:
    """Return the signature line: the sending organ (実施機関) and its head on the document's date."""
    return request_cached(signature)(sender(statement), statement.paper_day)


def notice_basis(incident: Incident) -> str:
    """Return the full citations of the articles that require notifying the incident's affected persons,
    or "" if none.
    """
    laws = read_scope(incident, is_answered=True).laws
    found = {head.law for head in found_heads(incident)}
    return "および".join(citations.in_full(NOTICE_ARTICLES[law]) for law in laws if law in found)


def details_of(statement: Statement, facts: Facts) -> dict[str, str]:
    """Return a dict from section key to generated text for a report's form items, such as its type, reporter and
    contact.
    """
    incident, ours = facts.incident, municipality.current()
    before = _issued_before(statement)
    earlier = [row for row in before if row.law == statement.law]
    heads = [head for head in facts.heads if head.law == statement.law]
    by_guideline = statement.law == Law.MY_NUMBER and not heads
    is_open = not heads and duties_of(incident, timezone.localdate()).is_unsettled_under(statement.law)
    found = {
        LAW: GUIDELINE if by_guideline else citations.in_full(str(Law(statement.law).label)),
        "report_type": _report_type(statement.kind, earlier),
        "reporter": f"{organ_name(sender(statement))}\n所在地　{ours.address or TO_FILL}{_facilities(statement)}",
        "heads": citations.criteria_in_full(heads) or _no_head(incident, statement.law, is_open=is_open),
        "occurred": occurred_words(incident),
        "discovered": _discovered(incident),
        "finder": incident.finder,
        "contractor": _contractor(incident),
        "media": incident.media,
        "events": _events(facts),
        "contact": f"{_contact()}\n担当者　{TO_FILL}\nメール　{TO_FILL}",
    }
    if statement.is_voluntary and not heads:
        found |= {LAW: "", "lead": "つぎのとおり、任意の報告をします。"}
    elif earlier and not (heads or by_guideline or is_open or incident.status == IncidentStatus.CANCELLED):
        found |= {LAW: "", "lead": "先に報告した事故について、つぎのとおり報告します。"}
    if incident.status == IncidentStatus.CANCELLED:
        found["report_type"] += f"\nこれまでの報告を取り下げます。理由：{incident.cancel_reason}"
        found["heads"] = WITHDRAWN
        found |= _withdrawn_items(facts)
    for section in (section for section in last_reported(statement) if section.key in _CARRIED):
        is_stated = section.text not in ("", UNKNOWN_YET) and NOT_STATED not in section.text
        if is_stated and (not found[section.key] or TO_FILL in found[section.key]):
            found[section.key] = section.text
    return found


def _withdrawn_items(facts: Facts) -> dict[str, str]:
    """Return the section texts that override the usual ones in a report that withdraws an earlier report.

    A withdrawal names the incident and what was done. What was feared or planned before no longer applies.
    """
    items = dict.fromkeys(("cause", "secondary_damage", "measures", "other"), WITHDRAWN)
    if not (facts.released_on or facts.incident.published_on):
        items["publication"] = WITHDRAWN
    return items | {"overview": f"報告を取り下げる事故：{facts.incident.summary}"}


def _facilities(statement: Statement) -> str:
    """Return an extra reporter line that names the hospitals and clinics whose data the report covers,
    or "" if none.
    """
    if statement.law not in LAWS_OF[Body.MEDICAL]:
        return ""
    holders = holders_of([statement.incident_id])[statement.incident_id]
    clinics = [one.department for one in holders if one.department and one.body == Body.MEDICAL]
    names = Department.objects.filter(pk__in=clinics).order_by("pk").values_list("name", flat=True)
    return f"\n{FACILITY}{'、'.join(names)}" if names else ""


def _issued_before(statement: Statement) -> list[Statement]:
    """Return the incident's other documents that had been sent by the statement's date, oldest first.

    Cancelled ones are included. Of those issued on the statement's own day of issue, only the ones created before it
    are.
    """
    others = [row for row in _sent_by(statement.incident, statement.paper_day) if row.pk != statement.pk]
    return [row for row in others if not (row.issued_on == statement.issued_on and row.pk > statement.pk)]


@request_cached
def _sent_by(incident: Incident, day: date) -> list[Statement]:
    return list(incident.statements.as_of(day, with_cancelled=True))


def last_reported(report: Statement) -> list[StatementSection]:
    """Return the sections of the last report sent before `report`, preferring one under the same law."""
    before = _issued_before(report)
    earlier = [row for row in before if row.law == report.law]
    reports = [row for row in earlier or before if row.kind in LEAK_REPORTS and row.sent_on]
    return _sections_of(reports[-1]) if reports else []


@request_cached
def _sections_of(report: Statement) -> list[StatementSection]:
    return list(report.sections.filter(is_removed=False))


def unreported(report: Statement, text: str) -> str:
    """Return the lines of `text` that the incident's previous report did not print.

    Nobody in the privacy office may have read them yet.
    """
    sent = "\n".join(section.text for section in last_reported(report))
    return "\n".join(line for line in text.splitlines() if line.strip() not in sent)


def likely_names(report: Statement, sections: Iterable[StatementSection]) -> list[str]:
    """Return the words that look like names or internal remarks in the report's text that is new since the previous
    one.
    """
    told = [section.text for section in sections if not section.is_removed and section.key not in _OFFICES_OWN]
    text = unreported(report, "\n".join(told))
    return list(dict.fromkeys([*find_names(text), *remarks_in(text)]))


def _report_type(kind: str, earlier: Sequence[Statement]) -> str:
    first, later = REPORT_TYPES[kind]
    if earlier and (day := earlier[-1].left_on):
        name = "続報" if earlier[-1].is_interim_report else _NAMES[earlier[-1].kind]
        return f"{later}（前回の報告：{format_date(day)}の{name}）"
    return first


def _no_head(incident: Incident, law: str, *, is_open: bool) -> str:
    rule = citations.in_full(next(head.article for head in REPORT_CRITERIA if head.law == law)).rpartition("第")[0]
    if is_open:
        return f"報告対象事態（{rule}各号）への該当：未判定"
    if incident.is_all_clear:
        return f"報告対象事態（{rule}各号）への該当：なし"
    return f"報告対象事態（{rule}各号）に該当しない漏えい等事案"


def _discovered(incident: Incident) -> str:
    lines = [incident.noticed_on.told(), *known_days(incident)]
    if incident.reportable_on:
        lines.append(f"報告の対象と知った日：{format_date(incident.reportable_on)}（{incident.reportable_reason}）")
    return "\n".join(filter(None, lines))


def _contractor(incident: Incident) -> str:
    if incident.actor in (ActorKind.WARD, ActorKind.RECIPIENT):
        return f"発生元：{public_actor(incident.actor_words)}" if incident.outsourcing_id else "なし"
    name = incident.partner.name if incident.partner else f"名称　{TO_FILL}"
    if not incident.partner and incident.actor != ActorKind.SUBCONTRACTOR and (contract := contract_of(incident)):
        name = name if contract.partner_is_open else contract.partner_name or name
    if incident.actor == ActorKind.SUBCONTRACTOR:
        name = _with_prime_contractor(incident, name)
    if incident.actor_note and (name in incident.actor_note or name == f"名称　{TO_FILL}"):  # the note already names it
        name = ""
    return f"あり：{incident.actor_words}\n{name}".strip()


def _with_prime_contractor(incident: Incident, name: str) -> str:
    """Return the subcontractor's `name` together with a line for the prime contractor, if the contract names one.

    The incident's partner may be either company, so only the contract shows which one subcontracted the work. If the
    partner is missing or is the prime contractor, `name` is replaced by a placeholder, or left out if the incident has
    an `actor_note`.
    """
    contract = contract_of(incident)
    if contract is None or contract.partner_is_open or not contract.partner_name:
        return name
    prime = f"再委託元（委託先）：{contract.partner_name}"
    if incident.partner and incident.partner != (contract.partner or partner_named(contract.partner_name)):
        return f"{name}\n{prime}"
    if incident.actor_note:
        return prime
    return f"再委託先の名称　{TO_FILL}\n{prime}"


def _events(facts: Facts) -> str:
    """Format the timeline as a bulleted list with the full date on every event, as a web form needs it."""
    lines, day = [], ""
    for entry in facts.events:
        day = entry.day.told() or day
        lines.append("・" + "　".join(filter(None, [day, entry.time, *entry.text.splitlines()[:1]])))
        lines += filter(None, entry.text.splitlines()[1:])
    return "\n".join(lines)


def _contact() -> str:
    """Return the privacy office's contact details, because the settings contain no other address or
    telephone number.
    """
    telephone = "" if municipality.current().telephone else f"\n電話　{TO_FILL}"
    return letterhead.contact() + telephone
