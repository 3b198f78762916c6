"""Composes the text of a letter, press release or council report from public explanations (対外説明).

Nothing here has access to an incident's own data.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from incidents.models import StatementKind, Style
from incidents.models.incidents import NO_LEAK
from incidents.models.statements import OWN_WORDS, SEQUEL_MARK
from incidents.public_explanation.audience_texts import DAMAGE, STATE
from incidents.public_explanation.versions import PublicExplanation, public_actor
from incidents.statements.joint_sections import CASE, DraftedSection, layout_key, merge_into_joint_release
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date

ADDRESSEE = "to"
ANNOUNCED = "when"
LEAD = "lead"
# The keys of the sections that describe one incident. A joint press release repeats them for each incident.
_OF_AN_INCIDENT = (
    "overview",
    "days",
    "source",
    "persons",
    "data_items",
    "lost",
    "state",
    "secondary_damage",
    "cause",
    "course",
    "usage",
    "response",
    "advice",
    "after",
    "measures",
)
_ADDITIONS = ("usage", "response")  # the explanation has a single course of events (経過), so these start empty
_LETTER_SUBJECT = "個人情報の取扱い"  # others may see a letter's heading, so it is the same for every incident
_LETTER_SEQUEL = (
    "{days}でお知らせした件について、最新の内容をお知らせします。"
    "ご心配とご迷惑をおかけしましたことを、深くお詫び申し上げます。"
)
_LABELS = {"persons": "件数・人数", "data_items": "個人情報の項目", "cause": "原因"}
_ALL_CLEAR_HEADINGS = {"data_items": f"関係する個人情報{NO_LEAK}", "persons": "関係する件数・人数"}
_LONGEST_TITLE = 196  # leaves room for the suffix 「（続報）」 or 「（訂正）」

Wording = Mapping[str, Any]


@dataclass(frozen=True)
class Subject:
    """One incident as an outward document describes it: its public explanation and what was announced before.

    `earlier_days` are the dates of the earlier documents that this one follows up; it is empty if some readers have had
    none, and a letter then reads as a first letter. `updated` names the parts that differ from the earlier documents.
    """

    account: PublicExplanation
    earlier_days: Sequence[date] = ()
    updated: Sequence[str] = ()

    @property
    def updated_line(self) -> str:
        return f"更新した項目：{'、'.join(self.updated)}" if self.updated else ""


@dataclass(frozen=True)
class Occasion:
    """The kind, date and legal context of an outward document.

    `basis` lists the articles that require a letter. `organ` names the organ that announces a press release, and is
    empty if the ward's mayor does.
    """

    kind: str
    day: date
    basis: str = ""
    organ: str = ""


def is_explanation_section(key: str) -> bool:
    """Return whether the document section `key` prints part of the incident's public explanation (対外説明).

    Only a letter may reword such a section; other kinds of document may not.
    """
    return layout_key(key) in (*_OF_AN_INCIDENT, CASE, "contact") and layout_key(key) not in _ADDITIONS


def title_of(subjects: Sequence[Subject], kind: str, wording: Wording) -> str:
    phrase: str = wording["phrases"]["title"]
    if subjects[1:]:
        return phrase.replace("{title}", f"個人情報に係る事故（{len(subjects)}件）")[:_LONGEST_TITLE]
    name = _LETTER_SUBJECT if kind == StatementKind.NOTICE else subjects[0].account.title
    ending = phrase.rpartition("}")[2]
    title = name if ending and name.endswith(ending) else phrase.replace("{title}", name)
    return title[:_LONGEST_TITLE] + (SEQUEL_MARK if subjects[0].earlier_days else "")


def departments_of(subjects: Sequence[Subject]) -> str:
    names = [name.replace(" ", "") for subject in subjects for name in subject.account.departments]
    return "／".join(dict.fromkeys(names))


def announced_on(day: date) -> str:
    """Return the announcement date with a suffix, as in 「12月3日（金）発表」, so that it is not read as the incident's
    date.
    """
    return format_date(day, "weekday").partition("年")[2] + "発表"


def sections_of(subjects: Sequence[Subject], occasion: Occasion, wording: Wording) -> list[DraftedSection]:
    """Compose the sections of a document about incidents, such as a press release, from its layout.

    An opening sentence, and an empty section for the privacy office's own text, are added after the header.
    """
    drafts = [list(_sections(subject.account, occasion, wording)) for subject in subjects]
    sections = drafts[0]
    if subjects[1:]:
        sections = merge_into_joint_release(drafts, [subject.account.title for subject in subjects], _OF_AN_INCIDENT)
    elif subjects[0].earlier_days and {STATE, DAMAGE} & {*subjects[0].updated}:
        sections = _with_news_first(sections)
    heads = [section for section in sections if section.style == Style.HEAD]
    if occasion.organ:
        heads.append(DraftedSection("sender", "発 表 者", Style.HEAD, occasion.organ))
    lead = next((section for section in sections if section.key == LEAD), DraftedSection(LEAD, "", Style.PROSE, ""))
    opening = [
        replace(lead, text=_lead(lead.text, subjects, occasion.kind)),
        DraftedSection(OWN_WORDS, "", Style.PROSE, ""),
    ]
    return [*heads, *opening, *(section for section in sections if section.style != Style.HEAD and section != lead)]


def _with_news_first(sections: list[DraftedSection]) -> list[DraftedSection]:
    """Move the current status (現在の状況) and secondary damage before the overview, which a follow-up's readers
    already know.

    Nothing is moved if there is no status section or no overview.
    """
    news = [section for section in sections if section.key in ("state", "secondary_damage")]
    if not any(section.key == "state" for section in news):
        return sections
    ordered = []
    for section in sections:
        if section.key == "overview":
            ordered += [*news, replace(section, heading=section.heading or "事故の概要")]
        elif section not in news:
            ordered.append(section)
    return ordered if len(ordered) == len(sections) else sections


def _lead(standard: str, subjects: Sequence[Subject], kind: str) -> str:
    if kind == StatementKind.NOTICE:
        days = "または".join(f"{format_date(day)}付け" for day in subjects[0].earlier_days)
        return _joined(_LETTER_SEQUEL.format(days=days), subjects[0].updated_line) if days else standard
    lines = [standard]
    for subject in subjects:
        matter = f"「{subject.account.title}」" if subjects[1:] else "件"
        lines += [
            f"{format_date(day)}に発表した{matter}について、最新の内容をお知らせします。"
            for day in subject.earlier_days
        ]
        lines.append(subject.updated_line)
    return _joined(*lines)


def _sections(account: PublicExplanation, occasion: Occasion, wording: Wording) -> Iterator[DraftedSection]:
    texts = _texts(account, occasion, {spec["key"] for spec in wording["sections"]})
    for spec in wording["sections"]:
        text = _joined(texts.get(spec["key"], ""), _standard_text(spec.get("text", ""), occasion))
        if spec["key"] == "apology" and account.is_one_person:
            text = text.replace("対象となった皆様", "対象となった方")
        heading = _ALL_CLEAR_HEADINGS.get(spec["key"], "") if account.is_harmless else ""
        yield DraftedSection(spec["key"], heading or spec["heading"], spec["style"], text)


def _standard_text(text: str, occasion: Occasion) -> str:
    if "{law}" in text and not occasion.basis:
        return ""
    # An opening sentence edited under 1.0.0 may contain {harm}. Replace it with neutral text, because only the current
    # status (現在の状況) says what became of the data.
    return text.replace("{law}", occasion.basis).replace("{harm}", "の取扱いに係る事故がありました")


def _texts(account: PublicExplanation, occasion: Occasion, keys: set[str]) -> dict[str, str]:
    """Return a dict from section key to text from the public explanation.

    The status, dates and source are appended to the overview if the layout has no section for them.
    """
    figures = "" if occasion.kind == StatementKind.NOTICE else "、".join(account.figures)
    texts = {
        ANNOUNCED: announced_on(occasion.day),
        "days": _days(account),
        "source": public_actor(account.actor) if account.actor_note else "",
        "persons": figures,
        "data_items": account.data_items,
        "lost": "　".join(filter(None, [account.data_items, figures])),
        "state": _joined(account.state, "" if "secondary_damage" in keys else account.damage_words),
        "secondary_damage": account.damage_words,
        "cause": account.cause,
        "course": account.course,
        "advice": account.advice,
        "after": account.measures,
        "measures": account.measures,
        "contact": account.contact,
    }
    overview = [account.summary, *(texts[key] for key in ("state", "days") if key not in keys)]
    if texts["source"] and "source" not in keys:
        overview.append(f"発生元：{texts['source']}")
    if occasion.kind == StatementKind.COUNCIL_REPORT:
        told = keys | {"persons", "data_items"} if "lost" in keys else keys
        overview += [f"{label}：{texts[key]}" for key, label in _LABELS.items() if texts[key] and key not in told]
    return texts | {"overview": _joined(*overview)}


def _days(account: PublicExplanation) -> str:
    """Return the incident's dates as labelled lines, combining the labels of equal dates.

    A full sentence would imply that everything in the summary was known on that date.
    """
    labels: dict[str, list[str]] = {}
    for label, day in (
        ("発生期間" if account.is_period else "発生日", account.occurred),
        ("発覚日", account.noticed),
        (localize("区が知った日"), account.knew),
    ):
        labels.setdefault(day, []).append(label)
    return _joined(*(f"{'・'.join(names)}：{day}" for day, names in labels.items() if day))


def _joined(*lines: str) -> str:
    return "\n".join(filter(None, lines))
