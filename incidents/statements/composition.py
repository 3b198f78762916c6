"""The sections of a report to the Commission, from the facts and in the layout of its day.

It prints labels and entered values, and no claim of what somebody did. What is unknown stays empty, and what no fact of
the case can say (a telephone number) is marked to be filled in.
"""

from collections.abc import Callable, Mapping
from typing import Any

from incidents.models import (
    Counted,
    IncidentStatus,
    NoticeExemption,
    Publication,
    Recovery,
)
from incidents.models.quantities import count_words
from incidents.models.statements import UNKNOWN_YET
from incidents.public_explanation.facts import cause_words
from incidents.public_explanation.versions import damage_sentence
from incidents.publication import substitute_notices
from incidents.statements import citations
from incidents.statements.contact_lines import reported_lines
from incidents.statements.facts import Facts
from incidents.statements.form_items import LAW, WITHDRAWN
from incidents.statements.harm import harm_line, receiver_line
from incidents.statements.joint_sections import DraftedSection
from incidents.statements.measure_notes import DONE, measure_note
from nerima_core.common.breach_rules import DATA_NAMES, NOTICE_ARTICLES, Law
from nerima_core.common.publication import awaits_upload
from nerima_core.common.wareki import format_date

# What the Commission's form asks for besides the nine items.
DETAILS = ("report_type", "reporter", "heads", "occurred", "discovered", "finder", "contractor", "media", "events")
_FULL = str.maketrans("0123456789", "０１２３４５６７８９")
_RECOVERY = {
    Recovery.ALL.value: "対象の個人情報は、全て回収済みです。",
    Recovery.DELETED.value: "対象の個人情報は、全て削除されたことを確認しています。",
    Recovery.PART.value: "対象の個人情報は、一部を回収済みです。",
    Recovery.PART_DELETED.value: "対象の個人情報は、一部が削除されたことを確認しています。",
    Recovery.NONE.value: "対象の個人情報は、回収できていません。",
}
_PLANNED = {
    Publication.AT_ONCE.value: "公表する予定",
    Publication.BATCH.value: "公表する予定（他の事故とまとめて公表）",
    Publication.WITHHELD.value: "公表しない",
}
Spec = Mapping[str, Any]
Wording = Mapping[str, Any]


def draft(facts: Facts, wording: Wording) -> list[DraftedSection]:
    """The sections of a sheet, as its layout lists them; one without facts has the layout's own words."""
    found = []
    for spec in wording["sections"]:
        text = _text(facts, spec, wording)
        is_item = spec["style"] != "head" and (spec.get("number", True) or spec["key"] in DETAILS)
        if not text and is_item and spec["heading"] and facts.incident.status == IncidentStatus.CANCELLED:
            text = WITHDRAWN
        found.append(DraftedSection(spec["key"], _named(spec["heading"], facts.law), spec["style"], text))
    return found


def title_of(law: str, wording: Wording) -> str:
    """The layout's title, at most as long as the column."""
    return _named(wording["phrases"]["title"], law)[:200]


def _named(words: str, law: str) -> str:
    """What the law of a report calls the data."""
    return words.replace("{data}", DATA_NAMES[Law(law)])


def _text(facts: Facts, spec: Spec, wording: Wording) -> str:
    key, own = spec["key"], spec.get("text", "")
    if "{law}" in own:  # a voluntary report cites none
        own = own.replace("{law}", facts.details[LAW]) if facts.details.get(LAW) else ""
    if key in facts.details:
        said = facts.details[key]
    elif key == "heads":
        said = "\n".join(f"{head.article}（{head.words}）" for head in facts.heads if head.law == facts.law)
    else:
        said = _fact(key, facts, spec, wording) if key in _DRAFTS else ""
    return "\n".join(filter(None, [said, _named(own, facts.law)]))


def _fact(key: str, facts: Facts, spec: Spec, wording: Wording) -> str:
    return _DRAFTS[key](facts, spec, wording) or (UNKNOWN_YET if facts.incident.is_investigated(key) else "")


def _overview(facts: Facts, spec: Spec, wording: Wording) -> str:
    """The department's own words, and what became of the data."""
    incident = facts.incident
    lines = [incident.summary]
    if incident.receivers:
        lines.append(f"対象の個人情報を受け取った方は、{incident.receivers:,}名です。")
    if incident.is_harmless:
        lines.append("個人情報の漏えい、滅失および毀損はありません。")
    if incident.is_encrypted:
        lines.append("対象の個人情報には、高度な暗号化等の措置を講じています。")
    lines.append(_RECOVERY.get(incident.recovery, ""))
    if incident.recovery_note:  # without its label, 「23日に回収」 would read as done
        lines.append(f"回収・削除の経過：{incident.recovery_note}")
    lines += [harm_line(incident), receiver_line(incident)]
    return "\n".join(filter(None, lines))


def _measures(facts: Facts, spec: Spec, wording: Wording) -> str:
    """Numbered where the layout says so: 「（１）…」."""
    mark = spec.get("mark", "")
    lines = []
    for number, row in enumerate(facts.measures, 1):
        lines.append(mark.replace("{n}", str(number).translate(_FULL)) + row.text + measure_note(facts, row))
    return "\n".join(lines)


def _data_items(facts: Facts, spec: Spec, wording: Wording) -> str:
    items = facts.incident.data_items
    if items and facts.incident.has_my_number:
        return f"{items}\n個人番号（マイナンバー）を含む特定個人情報です。"
    return items


def _persons(facts: Facts, spec: Spec, wording: Wording) -> str:
    """The affected; what was only handled stands apart, in its own words."""
    affected, handled = (facts.figures[counted] for counted in (Counted.AFFECTED, Counted.HANDLED))
    persons = count_words(count for count in facts.counts if count.counts_persons)
    others = [str(count) for count in facts.counts if not count.counts_persons]
    if persons and others:  # the heading is 本人の数
        affected = [*persons, f"（対象の数量：{'、'.join(others)}）"]
    words = [*affected, *([f"（取扱数：{'、'.join(handled)}）"] if handled and affected else [])]
    return "\n".join(words)


def _damage(facts: Facts, spec: Spec, wording: Wording) -> str:
    incident = facts.incident
    said = incident.get_secondary_damage_display()
    if wording.get("letterhead"):
        said = damage_sentence(incident.secondary_damage, is_harmless=incident.is_all_clear)
    return "\n".join(filter(None, [said, incident.secondary_damage_note]))


def _person_response(facts: Facts, spec: Spec, wording: Wording) -> str:
    incident = facts.incident
    lines = reported_lines(facts)
    if incident.notice_exemption == NoticeExemption.DIFFICULT or (incident.notice_exemption and facts.law == Law.ACT):
        number = f"{incident.exempt_persons:,}名：" if incident.exempt_persons else ""
        lines += [number + _exemption(facts), incident.substitute_measure]
        if facts.is_substitute_done and not substitute_notices.substitute_may_have_lapsed(incident):
            lines[-1] += DONE
    return "\n".join(filter(None, lines))


def _exemption(facts: Facts) -> str:
    """Return the ground with its article. The choice's label numbers it as 法第68条第2項 does, and no other law."""
    label = facts.incident.get_notice_exemption_display()
    ground, _, number = label.removesuffix("）").partition("（")
    clause = number if facts.law == Law.ACT else "ただし書"
    return f"{ground}（{citations.in_full(NOTICE_ARTICLES[Law(facts.law)])}{clause}）"


def _publication(facts: Facts, spec: Spec, wording: Wording) -> str:
    """What was published by the day of the paper; a decision alone is an intention."""
    published = facts.incident.published_on
    days = [f"{format_date(day)}　{'続報の' if is_sequel else ''}プレスリリース" for day, is_sequel in facts.releases]
    is_up = facts.incident.corrected_on or not awaits_upload("public_entry", "incidents", facts.incident.token)
    if is_up and published.start and published.start <= facts.day and published.start not in facts.released_on:
        days.append(published.told())
    if days:
        return f"公表済み（{'、'.join(days)}）"
    return "公表を保留" if facts.incident.held_until else _PLANNED.get(facts.incident.publication, "")


_DRAFTS: dict[str, Callable[[Facts, Spec, Wording], str]] = {
    "overview": _overview,
    "measures": _measures,
    "data_items": _data_items,
    "persons": _persons,
    "cause": lambda facts, spec, wording: cause_words(facts.incident),
    "secondary_damage": _damage,
    "person_response": _person_response,
    "publication": _publication,
    "other": lambda facts, spec, wording: facts.incident.remarks,
}
