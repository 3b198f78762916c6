"""書類の下書き: the sections of a sheet from the facts, in the layout of the paper's day; what is unknown stays empty.

It prints labels and entered values, and no claim of what somebody did. What no fact of the case can say (a telephone
number) is marked to be filled in.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from incidents.models import (
    ActorKind,
    CauseCertainty,
    Counted,
    IncidentStatus,
    NoticeExemption,
    Publication,
    Recipient,
    Recovery,
    SecondaryDamage,
    StatementKind,
    Strand,
)
from incidents.models.quantities import count_words
from incidents.models.statements import UNKNOWN_YET
from incidents.publication import substitutes
from incidents.publication.polite_style import plain_sentences
from incidents.publication.wording import LETTER_TITLE, public_title, public_words
from incidents.statements import citing, joint_sections, particulars
from incidents.statements.contacts import contact_unit, printed_contact
from incidents.statements.facts import Facts
from incidents.statements.form_items import LAW, WITHDRAWN
from incidents.statements.joint_sections import Drafted
from incidents.statements.measure_notes import DONE, measure_note
from incidents.statements.outside import public_lines
from incidents.statements.telling_lines import reported_lines
from incidents.timeline import printed_rows
from incidents.timeline.printed_rows import Entry
from nerima_core.common.leaks import DATA_NAMES, NOTICE_ARTICLES, Law
from nerima_core.common.publication import awaits_upload
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.filling import TO_FILL

# What the Commission's form asks for besides the nine items.
DETAILS = ("report_type", "reporter", "heads", "occurred", "discovered", "finder", "contractor", "media", "events")
_FULL = str.maketrans("0123456789", "０１２３４５６７８９")
_ONCE = ("when", "contact")  # sections that several incidents of one release share
_DAMAGE = {
    SecondaryDamage.HAPPENED.value: "二次被害が発生しています。",
    SecondaryDamage.FEARED.value: "二次被害が発生するおそれがあります。",
    SecondaryDamage.NONE.value: "現時点で、二次被害は確認されていません。",
}
_RECOVERY = {
    Recovery.ALL.value: "対象の個人情報は、全て回収済みです。",
    Recovery.DELETED.value: "対象の個人情報は、全て削除されたことを確認しています。",
    Recovery.PART.value: "対象の個人情報は、一部を回収済みです。",
    Recovery.PART_DELETED.value: "対象の個人情報は、一部が削除されたことを確認しています。",
    Recovery.NONE.value: "対象の個人情報は、回収できていません。",
}
_ADVICE = {
    "has_my_number": "個人番号が不正に使われるおそれがあるときは、番号の変更を請求できますので、ご相談ください。",
    "is_attack": "心当たりのないメールの添付ファイルやリンクは、開かないでください。",
}
_PLANNED = {
    Publication.AT_ONCE.value: "公表する予定",
    Publication.BATCH.value: "公表する予定（他の事故とまとめて公表）",
    Publication.WITHHELD.value: "公表しない",
}
_FOR_COUNCIL = {"persons": "件数・人数", "data_items": "個人情報の項目", "cause": "原因"}
Spec = Mapping[str, Any]
Wording = Mapping[str, Any]


def draft(facts: Facts, law: str, wording: Wording) -> list[Drafted]:
    """The sections of a sheet, as its layout lists them; one without facts has the layout's own words."""
    facts, found = replace(facts, law=law), []
    for spec in wording["sections"]:
        if spec["key"] == "state" and not _has_state(facts, wording):
            continue
        text = _text(facts, law, spec, wording)
        is_item = spec["style"] != "head" and (spec.get("number", True) or spec["key"] in DETAILS)
        if not text and law and is_item and spec["heading"] and facts.incident.status == IncidentStatus.CANCELLED:
            text = WITHDRAWN
        found.append(Drafted(spec["key"], _heading(facts, spec), spec["style"], text))
    return found


def draft_jointly(all_facts: Sequence[Facts], law: str, wording: Wording) -> list[Drafted]:
    """As `draft`, for one incident or for the several of a joint release."""
    drafts = [draft(facts, law, wording) for facts in all_facts]
    if len(drafts) == 1:
        return drafts[0]
    titles = [public_title(facts.incident) for facts in all_facts]
    own_keys = _DRAFTS.keys() - _ONCE
    if "overview" in all_facts[0].stored_keys:
        return joint_sections.section_by_section(drafts, titles, own_keys)
    return joint_sections.one_after_another(drafts, titles, own_keys)


def joint_title(count: int, wording: Wording) -> str:
    """The title of a release about `count` incidents."""
    return str(wording["phrases"]["title"]).replace("{title}", f"個人情報に係る事故（{count}件）")[:200]


def title_of(facts: Facts, law: str, wording: Wording, kind: str = "") -> str:
    """The title that the layout makes of the case's, at most as long as the column."""
    is_letter = kind == StatementKind.NOTICE and (facts.incident.has_private_note or facts.incident.public_title)
    title = LETTER_TITLE if is_letter else public_title(facts.incident)
    phrase = _named(wording["phrases"]["title"], law)
    ending = phrase.rpartition("}")[2]
    return (title if ending and title.endswith(ending) else phrase.replace("{title}", title))[:200]


def issuer_of(*all_facts: Facts) -> str:
    """The 所管 in their order, as one writes them on a sheet."""
    names = dict.fromkeys(name.replace(" ", "") for facts in all_facts for name in facts.departments)
    return "／".join(names)[:200]


def _named(words: str, law: str) -> str:
    """What the law of a report calls the data."""
    return words.replace("{data}", DATA_NAMES[Law(law or Law.ACT)])


def _heading(facts: Facts, spec: Spec) -> str:
    """What a contractor did must not stand under 区の対応."""
    incident = facts.incident
    if spec["heading"] == Strand.RESPONSE.label and incident.actor != ActorKind.WARD and incident.has_private_note:
        return "これまでの対応"
    return _named(spec["heading"], facts.law)


def _text(facts: Facts, law: str, spec: Spec, wording: Wording) -> str:
    key, own = spec["key"], spec.get("text", "")
    if "{law}" in own:  # a notice that no law asks for cites none
        own = own.replace("{law}", facts.details[LAW]) if facts.details.get(LAW) else ""
    own = own.replace("{harm}", particulars.harm_to_reader(facts))
    if key == "advice" and not particulars.warns_of_fraud(facts.incident):
        own = ""
    if facts.is_one_person:
        own = re.sub("(対象とな(?:る|った))皆様", r"\1方", own).replace("皆様の個人情報", "あなたの個人情報")
    if key in facts.details:
        said = facts.details[key]
    elif key == "heads":
        said = "\n".join(f"{head.article}（{head.words}）" for head in facts.heads if head.law == law)
    else:
        said = _fact(key, facts, spec, wording) if key in _DRAFTS else ""
    return "\n".join(filter(None, [said, _named(own, law)]))


def _fact(key: str, facts: Facts, spec: Spec, wording: Wording) -> str:
    return _DRAFTS[key](facts, spec, wording) or (UNKNOWN_YET if facts.incident.is_investigated(key) else "")


def _day(facts: Facts, spec: Spec, wording: Wording) -> str:
    """「12月3日（金）発表」; the day alone reads as that of the incident."""
    return format_date(facts.day, "weekday").partition("年")[2] + "発表" * facts.is_polite


def _overview(facts: Facts, spec: Spec, wording: Wording) -> str:
    """Only the Commission reads the department's own words. What has no section in this layout is told here."""
    incident = facts.incident
    lines = [incident.summary if facts.law else public_words(incident)]
    if facts.is_polite or (facts.details and not facts.law):
        lines += particulars.day_lines(incident)
    if not _has_state(facts, wording):
        lines.append(_state(facts, spec, wording))
    if facts.law and incident.recipient not in ("", Recipient.NOBODY):
        lines.append(f"漏えい先：{incident.get_recipient_display()}")
    if _is_for_council(facts):
        days = {"発生日": particulars.occurred_words(incident), "発覚日": incident.noticed_on.told()}
        lines += [f"{label}：{day}" for label, day in days.items() if day]
        lines += [] if incident.noticed_on else particulars.known_days(incident)
        for key, label in _FOR_COUNCIL.items():
            if key not in _keys(wording) and (words := _fact(key, facts, spec, wording)):
                lines.append(f"{label}：{words}")
    return "\n".join(filter(None, lines))


def _is_for_council(facts: Facts) -> bool:
    """Say whether it is a report to the council that is worded from the facts, unlike one from a published paper."""
    return facts.kind == StatementKind.COUNCIL_REPORT and facts.incident.has_private_note


def _keys(wording: Wording) -> set[str]:
    return {spec["key"] for spec in wording["sections"]}


def _has_state(facts: Facts, wording: Wording) -> bool:
    """A draft from before its layout had that section goes on telling it in the overview."""
    return "state" in _keys(wording) and ("overview" not in facts.stored_keys or "state" in facts.stored_keys)


def _state(facts: Facts, spec: Spec, wording: Wording) -> str:
    """What became of the data."""
    incident = facts.incident
    harm = particulars.harm_predicate(incident)
    is_in_lead = any("{harm}" in section.get("text", "") for section in wording["sections"])
    lines = []
    if harm and not (facts.law or is_in_lead):
        lines.append(f"この事故により、個人情報{harm}。")
    lines += particulars.sentences(facts)
    # A note such as 「23日に回収」 is no sentence, and without its label would read as done.
    label = "回収・削除の経過：" if plain_sentences(incident.recovery_note) else ""
    lines += [_RECOVERY.get(incident.recovery, ""), label + incident.recovery_note]
    if "secondary_damage" not in _keys(wording):
        damage = [_DAMAGE.get(incident.secondary_damage, ""), incident.secondary_damage_note]
        is_open = incident.is_investigated("secondary_damage") and not any(damage)
        lines += [f"二次被害：{UNKNOWN_YET}"] if is_open else damage
    if harm and facts.law:
        lines.append(f"事故の態様：個人情報の{incident.harm_words}")
    return "\n".join(filter(None, lines))


def _course(facts: Facts, spec: Spec, wording: Wording) -> str:
    entries = facts.strands[Strand.COURSE]
    has_usage = any(section["key"] == "usage" for section in wording["sections"])
    if facts.kind == StatementKind.COUNCIL_REPORT and not has_usage:
        entries = printed_rows.in_order([*entries, *facts.strands[Strand.USAGE]])
    return _rows(entries, spec, wording)


def _usage(facts: Facts, spec: Spec, wording: Wording) -> str:
    return _rows(facts.strands[Strand.USAGE], spec, wording)


def _rows(entries: list[Entry], spec: Spec, wording: Wording) -> str:
    if wording["rows"] == "column":
        return printed_rows.written(printed_rows.by_column(entries))
    return printed_rows.written(printed_rows.by_day_lines(entries, spec.get("mark", "")))


def _response(facts: Facts, spec: Spec, wording: Wording) -> str:
    """The lines that the office has ticked or written. Those of an incident from a published table are its own."""
    lines = facts.strands[Strand.RESPONSE]
    if facts.incident.has_private_note and not facts.law:
        lines = list(public_lines(lines))
    typed = [(line.day, line.text) for line in lines]
    told = [Entry(row.told_on, "", row.public_text) for row in facts.tellings if row.public_text]
    told = [line for line in told if (line.day, line.text) not in typed]
    repeats_day = spec["style"] != "timeline"
    rows = printed_rows.by_column(printed_rows.in_order([*lines, *told]), facts.last_day, repeats_day=repeats_day)
    if spec["style"] == "timeline":
        return printed_rows.written(rows)
    return "\n".join(spec.get("mark", "") + "　".join(filter(None, [row.when, row.text])) for row in rows)


def _lost(facts: Facts, spec: Spec, wording: Wording) -> str:
    return "　".join(filter(None, [facts.incident.data_items, "、".join(facts.figures[Counted.AFFECTED])]))


def _measures(facts: Facts, spec: Spec, wording: Wording) -> str:
    """One a line, numbered where the layout says so: 「（１）…」."""
    mark = spec.get("mark", "")
    lines = []
    for number, text in enumerate(facts.measures, 1):
        note = "" if facts.is_polite else measure_note(facts, text)  # a polite line has it already
        lines.append(mark.replace("{n}", str(number).translate(_FULL)) + text.replace("\n", "") + note)
    return "\n".join(lines)


def _contact(facts: Facts, spec: Spec, wording: Wording) -> str:
    name = contact_unit(facts.departments)
    return printed_contact(facts.incident, facts.day) or f"{name}\n電話　{TO_FILL}".strip()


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
    if facts.law and persons and others:  # a report's heading is 本人の数
        affected = [*persons, f"（対象の数量：{'、'.join(others)}）"]
    words = [*affected, *([f"（取扱数：{'、'.join(handled)}）"] if handled and affected else [])]
    return "\n".join(words)


def _cause(facts: Facts, spec: Spec, wording: Wording) -> str:
    incident = facts.incident
    if not incident.cause or incident.cause_certainty != CauseCertainty.PRESUMED:
        return incident.cause
    return f"{incident.cause}\nこの原因は、現時点での推定です。" if facts.is_polite else f"{incident.cause}（推定）"


def _damage(facts: Facts, spec: Spec, wording: Wording) -> str:
    incident = facts.incident
    is_sentence = wording.get("letterhead") and incident.secondary_damage
    said = _DAMAGE[incident.secondary_damage] if is_sentence else incident.get_secondary_damage_display()
    return "\n".join(filter(None, [said, incident.secondary_damage_note]))


def _advice(facts: Facts, spec: Spec, wording: Wording) -> str:
    """What follows from the data, above the layout's warning of fraud."""
    incident = facts.incident
    if not particulars.may_have_leaked(incident):
        return ""
    lines = [particulars.DELETION_REQUEST] if incident.asks_deletion else []
    if incident.risks_property or any("rule43-2" in (head.code, head.counterpart) for head in facts.heads):
        lines.append(particulars.payment_advice(incident))
    lines += [words for name, words in _ADVICE.items() if getattr(incident, name)]
    return "\n".join(lines)


def _person_response(facts: Facts, spec: Spec, wording: Wording) -> str:
    incident = facts.incident
    lines = reported_lines(facts)
    if incident.notice_exemption == NoticeExemption.DIFFICULT or (incident.notice_exemption and facts.law == Law.ACT):
        number = f"{incident.exempt_persons:,}名：" if incident.exempt_persons else ""
        lines += [number + _exemption(facts), incident.substitute_measure]
        if facts.is_substitute_done and not substitutes.is_in_doubt(incident):
            lines[-1] += DONE
    return "\n".join(filter(None, lines))


def _exemption(facts: Facts) -> str:
    """Return the ground with its article. The choice's label numbers it as 法第68条第2項 does, and no other law."""
    label = facts.incident.get_notice_exemption_display()
    if not facts.law:
        return label
    ground, _, number = label.removesuffix("）").partition("（")
    clause = number if facts.law == Law.ACT else "ただし書"
    return f"{ground}（{citing.in_full(NOTICE_ARTICLES[Law(facts.law)])}{clause}）"


def _publication(facts: Facts, spec: Spec, wording: Wording) -> str:
    """What was published by the day of the paper; a decision alone is an intention."""
    published = facts.incident.published_on
    days = [f"{format_date(day)}　プレスリリース" for day in facts.released_on]
    is_up = facts.incident.corrected_on or not awaits_upload("public_entry", "incidents", facts.incident.token)
    if is_up and published.start and published.start <= facts.day and published.start not in facts.released_on:
        days.append(published.told())
    if days:
        return f"公表済み（{'、'.join(days)}）"
    return "公表を保留" if facts.incident.held_until else _PLANNED.get(facts.incident.publication, "")


_DRAFTS: dict[str, Callable[[Facts, Spec, Wording], str]] = {
    "when": _day,
    "overview": _overview,
    "state": _state,
    "course": _course,
    "usage": _usage,
    "response": _response,
    "lost": _lost,
    "measures": _measures,
    "after": _measures,
    "contact": _contact,
    "data_items": _data_items,
    "persons": _persons,
    "cause": _cause,
    "secondary_damage": _damage,
    "advice": _advice,
    "person_response": _person_response,
    "publication": _publication,
    "other": lambda facts, spec, wording: facts.incident.remarks if facts.law else "",
}
