"""Words a letter, a press release or a council's paper from accounts. Nothing here can reach an incident."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from incidents.models import StatementKind, Style
from incidents.models.incidents import NO_LEAK
from incidents.models.statements import OWN_WORDS, SEQUEL_MARK
from incidents.public_explanation.audience_texts import DAMAGE, STATE
from incidents.public_explanation.versions import PublicExplanation, public_actor
from incidents.statements.joint_sections import CASE, Drafted, layout_key, one_after_another
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date

ADDRESSEE = "to"
ANNOUNCED = "when"
LEAD = "lead"
# The keys of the sections that tell of one incident. A joint release has them once for each.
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
_ADDITIONS = ("usage", "response")  # the account has one 経過, so these stay empty until the office adds to them
_LETTER_SUBJECT = "個人情報の取扱い"  # others may see a letter's heading, so it is the same in every case
_LETTER_SEQUEL = (
    "{days}でお知らせした件について、最新の内容をお知らせします。"
    "ご心配とご迷惑をおかけしましたことを、深くお詫び申し上げます。"
)
# For a letter that is the first for some of its readers.
_LETTER_UPDATE = "この件は、一部の方に先にお知らせしています。このお知らせは、その内容を更新したものです。"
_UPDATE_MARK = "（更新）"
_LABELS = {"persons": "件数・人数", "data_items": "個人情報の項目", "cause": "原因"}
_ALL_CLEAR_HEADINGS = {"data_items": f"関係する個人情報{NO_LEAK}", "persons": "関係する件数・人数"}
_LONGEST_TITLE = 196  # so that 「（続報）」 or 「（訂正）」 fits behind it

Wording = Mapping[str, Any]


@dataclass(frozen=True)
class Subject:
    """An account, and the days of the earlier papers about it that all readers have had.

    `updated` names the parts that differ from the earlier papers, whoever has had them.
    """

    account: PublicExplanation
    earlier_days: Sequence[date] = ()
    updated: Sequence[str] = ()

    @property
    def updated_line(self) -> str:
        return f"更新した項目：{'、'.join(self.updated)}" if self.updated else ""


@dataclass(frozen=True)
class Occasion:
    """`basis` has the articles that ask for a letter. `organ` announces a release, unless the ward's head does."""

    kind: str
    day: date
    basis: str = ""
    organ: str = ""


def is_part(key: str) -> bool:
    """Return whether the section with this key prints the account, which only a letter may reword."""
    return layout_key(key) in (*_OF_AN_INCIDENT, CASE, "contact") and layout_key(key) not in _ADDITIONS


def title_of(subjects: Sequence[Subject], kind: str, wording: Wording) -> str:
    phrase: str = wording["phrases"]["title"]
    if subjects[1:]:
        return phrase.replace("{title}", f"個人情報に係る事故（{len(subjects)}件）")[:_LONGEST_TITLE]
    name = _LETTER_SUBJECT if kind == StatementKind.NOTICE else subjects[0].account.title
    ending = phrase.rpartition("}")[2]
    title = name if ending and name.endswith(ending) else phrase.replace("{title}", name)
    if subjects[0].earlier_days:
        return title[:_LONGEST_TITLE] + SEQUEL_MARK
    return title[:_LONGEST_TITLE] + (_UPDATE_MARK if subjects[0].updated else "")


def departments_of(subjects: Sequence[Subject]) -> str:
    names = [name.replace(" ", "") for subject in subjects for name in subject.account.departments]
    return "／".join(dict.fromkeys(names))


def announced_on(day: date) -> str:
    """Return 「12月3日（金）発表」. The day alone would be read as that of the incident."""
    return format_date(day, "weekday").partition("年")[2] + "発表"


def sections_of(subjects: Sequence[Subject], occasion: Occasion, wording: Wording) -> list[Drafted]:
    """Return the layout's sections, with an opening sentence and a place for the office's own words."""
    drafts = [list(_sections(subject.account, occasion, wording)) for subject in subjects]
    sections = drafts[0]
    if subjects[1:]:
        sections = one_after_another(drafts, [subject.account.title for subject in subjects], _OF_AN_INCIDENT)
    elif subjects[0].earlier_days and {STATE, DAMAGE} & {*subjects[0].updated}:
        sections = _with_news_first(sections)
    heads = [section for section in sections if section.style == Style.HEAD]
    if occasion.organ:
        heads.append(Drafted("sender", "発 表 者", Style.HEAD, occasion.organ))
    lead = next((section for section in sections if section.key == LEAD), Drafted(LEAD, "", Style.PROSE, ""))
    opening = [replace(lead, text=_lead(lead.text, subjects, occasion.kind)), Drafted(OWN_WORDS, "", Style.PROSE, "")]
    return [*heads, *opening, *(section for section in sections if section.style != Style.HEAD and section != lead)]


def _with_news_first(sections: list[Drafted]) -> list[Drafted]:
    """A later paper tells a new 現在の状況 before the overview, which its readers know."""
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
        if days:
            return _joined(_LETTER_SEQUEL.format(days=days), subjects[0].updated_line)
        return _joined(standard, _LETTER_UPDATE, subjects[0].updated_line) if subjects[0].updated else standard
    lines = [standard]
    for subject in subjects:
        matter = f"「{subject.account.title}」" if subjects[1:] else "件"
        lines += [
            f"{format_date(day)}に発表した{matter}について、最新の内容をお知らせします。"
            for day in subject.earlier_days
        ]
        lines.append(subject.updated_line)
    return _joined(*lines)


def _sections(account: PublicExplanation, occasion: Occasion, wording: Wording) -> Iterator[Drafted]:
    texts = _texts(account, occasion, {spec["key"] for spec in wording["sections"]})
    for spec in wording["sections"]:
        text = _joined(texts.get(spec["key"], ""), _standard_text(spec.get("text", ""), occasion))
        if spec["key"] == "apology" and account.is_one_person:
            text = text.replace("対象となった皆様", "対象となった方")
        heading = _ALL_CLEAR_HEADINGS.get(spec["key"], "") if account.is_harmless else ""
        yield Drafted(spec["key"], heading or spec["heading"], spec["style"], text)


def _standard_text(text: str, occasion: Occasion) -> str:
    if "{law}" in text and not occasion.basis:
        return ""
    # A lead that the office edited under 1.0.0 may have {harm}. Only 現在の状況 says what became of the data.
    return text.replace("{law}", occasion.basis).replace("{harm}", "の取扱いに係る事故がありました")


def _texts(account: PublicExplanation, occasion: Occasion, keys: set[str]) -> dict[str, str]:
    """Return the account's words by the key of a section. What has no section in the layout joins the overview."""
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
    """Return each day once, under its label. A sentence would say that the whole summary was known on that day."""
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
