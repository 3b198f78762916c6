"""Find the errors that block a draft letter from being issued, each with the editor field in which to fix it."""

import re
from collections.abc import Iterator
from datetime import date

from disclosures.appeals import letter_facts
from disclosures.appeals.current_decision import documents_of
from disclosures.cases.responsible_organs import is_outside_the_act
from disclosures.deadlines.services.deadlines import policy_of
from disclosures.deadlines.terms import open_day
from disclosures.decisions.title_checks import with_unprinted_titles
from disclosures.kinds import ACT_BEGINS
from disclosures.letters import execution_terms, fact_snapshots, objection_period, values
from disclosures.letters.date_extraction import ANNOUNCING, EXECUTE_ON, days_in
from disclosures.letters.drafting import (
    ACT_CITATION,
    APPEAL,
    COUNTED_FROM,
    Words,
    code_of,
    decision_code,
    offer_wording,
    owes_advice,
    tells_disclosure,
)
from disclosures.letters.notified_values import notified_values_in
from disclosures.letters.redraft_merge import FACTS
from disclosures.letters.visit_days import granted_day
from disclosures.models import DisclosureRequest, Letter, LetterKind, OutcomeKind
from disclosures.redaction import page_references as redaction
from nerima_core.common.regime import Regime
from nerima_core.common.wareki import format_date
from nerima_core.history.fact_snapshots import summary
from nerima_core.organization.municipality import organ_name, signature
from nerima_core.printing.prose.paste_cleanup import BAR
from nerima_core.printing.prose.placeholders import REQUEST, TO_FILL, alphanumerics, is_unfilled
from nerima_core.web.blockers import Blocker

# Letters that may still be issued after the request has lapsed: those of an appeal, and the office's own.
AFTER_LAPSE = {LetterKind.CONSULTATION, LetterKind.CONSULTATION_TOLD, LetterKind.RULING, LetterKind.OWN}
AFTER_LAPSE |= {LetterKind.ORDER, LetterKind.DEFENCE, LetterKind.CONCLUSION, LetterKind.CHANGE_TOLD}
AFTER_LAPSE |= {LetterKind.CONSULTATION_DROPPED}
# Blocker codes: a blank that is not filled in yet, and one that must be filled in the request, not in the letter.
BLANK, IN_CASE = "blank", "in_case"
_PERIOD = re.compile(r"[1-9]\d*(?:日|週間|[かヶ箇]月)間?以内")
_WITH_PERIOD = {LetterKind.CORRECTION: ("correct_by", "correction"), LetterKind.ORDER: ("order_by", "order")}
_FROM_PHRASES = ("reason", "special_reason", "remarks", "withheld")
_ASKS_READER = ("correction", "order")
_HEADER_LABELS = {"title": "標題", "to_name": "宛名", "issuer": "発出者", "lead": "前文"}


def unfilled_blockers(words: Words) -> list[Blocker]:
    """Return a Blocker for each part of a letter that is required but empty, or that still has an unfilled blank."""
    parts = [(name, label, words[name], True) for name, label in _HEADER_LABELS.items()]
    parts.append(("to_address", "住所", words["to_address"], False))
    for one in words["sections"]:
        text = REQUEST.sub("", one["text"]) if one["key"] in _ASKS_READER else one["text"]
        items = _open_items(words, text)
        label = one["heading"] + (f"（{'、'.join(items)}）" if items else "")
        parts.append((f"text_{one['key']}", label, text, one["is_required"]))
    return [
        Blocker.in_field(field, label, "未記入の箇所があります", BLANK)
        for field, label, text, is_required in parts
        if _has_blank(text) or (is_required and not alphanumerics(text))
    ]


def _open_items(words: Words, text: str) -> list[str]:
    named = {execution_terms.ITEM_OF.get(name) for name in values.blank_names(words, text) or ()}
    return [item for item in execution_terms.ITEMS if item in named or re.search(rf"{item}\s*{TO_FILL}", text)]


def validation_errors(letter: Letter, words: Words) -> list[Blocker]:
    """Return the Blockers that must be fixed before the draft can be issued.

    For a field that is still unfilled, other errors are left out.
    """
    is_unnumbered = not alphanumerics(letter.number) or _has_blank(letter.number)
    found = [Blocker.in_field("number", "文書番号", "未記入です", BLANK)] if is_unnumbered else []
    if is_outside_the_act(letter.case, letter.organ) and ACT_CITATION.search(words["lead"]):
        found.append(Blocker.in_field("lead", "前文の根拠", "議会には法が適用されません。議会の条例を記入してください"))
    in_case = list(_blanks_in_case(letter, words))
    blank = in_case + [gap for gap in unfilled_blockers(words) if gap.field not in {one.field for one in in_case}]
    wrong = [*_wrong_issuer(letter, words), *_wrong_advice(letter, words), *_wrong_offer(letter, words)]
    wrong += [
        *_missing_period(letter, words),
        *_wrong_execution_day(letter, words),
        *fact_snapshots.contradiction_blockers(letter, words),
    ]
    wrong += [Blocker.in_field(*fault) for fault in letter_facts.ruling_errors(letter, words)]
    wrong += [Blocker.in_field(*fault) for fault in redaction.leak_errors(letter, words)]
    wrong += _unchecked_titles(letter, words)
    return found + blank + [gap for gap in wrong if gap.field not in {one.field for one in blank}]


def _blanks_in_case(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker for each reason in a draft decision's letter whose stock phrase (文例) has an unfilled blank.

    The blank must be filled in on the disclosure request's page, because the redaction pages use the same reason.
    """
    if not (letter.outcome and letter.outcome.is_draft):
        return
    sections = {section["key"]: section for section in words["sections"]}
    for name, key in words.get("fixed", {}).items():
        lines = words[FACTS][name][1].splitlines() if name in _FROM_PHRASES else []
        if any(is_unfilled(line.rpartition(BAR)[2]) for line in lines):
            problem = "文例に未記入の箇所があります。請求のページの「理由」に入力してください"
            yield Blocker.in_field(f"text_{key}", sections[key]["heading"], problem, IN_CASE)


def _unchecked_titles(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker if a partial-disclosure notice after an appeal ruling has unchecked document titles.

    A title may itself contain withheld information. Those that the overturned decision did not print are unchecked
    until staff enter the new decision. Titles printed in other letters are not considered.
    """
    appeal = letter.appeal
    if appeal is None or appeal.new_kind or code_of(letter) != decision_code(OutcomeKind.PARTIAL):
        return
    for section in words["sections"]:
        if section["key"] == "documents" and with_unprinted_titles(appeal, documents_of(appeal)):
            problem = "請求のページで裁決に基づく決定を入力し、件名に開示しない情報がないことを確認してください"
            yield Blocker.in_field("text_documents", section["heading"], problem)


def _wrong_issuer(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker unless the issuer line names the organ (実施機関) or its head's registered title.

    Drafts of an earlier release record no organ, and are skipped.
    """
    name = organ_name(letter.organ)
    written = alphanumerics(words["issuer"])
    if not letter.layout_code or alphanumerics(name) in written:
        return
    if alphanumerics(signature(letter.organ, letter.paper_day).split("　")[0]) not in written:
        yield Blocker.in_field("issuer", f"発出者の実施機関名（{name}）", f"この書類は、{name}の名で発出します")


def _wrong_advice(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker if the required advice on remedies (教示) does not mention the right remedy.

    That is an appeal (審査請求), except against a ruling (裁決), which can only be challenged in court.
    """
    remedy = "訴え" if letter.kind == LetterKind.RULING else "審査請求"
    for one in words["sections"]:
        if one["key"] == APPEAL and owes_advice(letter) and remedy not in alphanumerics(one["text"]):
            yield Blocker.in_field(
                f"text_{APPEAL}", f"{one['heading']}（教示）", f"{remedy}ができる旨、相手方と期間を記入してください"
            )


def _wrong_offer(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker for each problem with the dates and hours that the letter offers for disclosure.

    No date may precede the letter's own, or the end of an objecting third party's waiting period.
    """
    first = objection_period.first_day(letter) if tells_disclosure(letter) else None
    offered = "".join(one["text"] for one in words["sections"] if one["key"] == objection_period.EXECUTION)
    if first and any(day < first for day in _named_days(letter, words, offered)):
        problem = f"第三者が反対しているため、{format_date(first)}以後の日にしてください"
        yield Blocker.in_field(f"text_{objection_period.EXECUTION}", "開示の実施の日", problem)
    for problem in dict.fromkeys(
        execution_terms.date_and_time_errors(offered, letter.paper_day, words.get(values.VALUES, {}))
    ):
        yield Blocker.in_field(f"text_{objection_period.EXECUTION}", "開示を実施できる日時", problem)
    if problem := _why_nobody_can_come(letter, words, offered):
        yield Blocker.in_field(f"text_{objection_period.EXECUTION}", "開示を実施できる日時", problem)


def _why_nobody_can_come(letter: Letter, words: Words, text: str) -> str:
    wished_on = granted_day(letter)
    if wished_on and wished_on < letter.paper_day and COUNTED_FROM not in words and format_date(wished_on) in text:
        return "請求者の希望する日を経過しています。希望どおりに実施できる旨の記載を改めてください"
    days = notified_values_in(words, letter.paper_day).offered_days
    if days and days[-1] == letter.paper_day != wished_on:
        return "通知書が届いてから来庁できる日がありません。終了の日を、書類の日付より後にしてください"
    return ""


def _named_days(letter: Letter, words: Words, text: str) -> list[date]:
    """Return the dates written in `text` plus the letter's offered dates.

    Dates in the layout's own wording are ignored, and so is a preferred date of the requester that was not granted.
    """
    ignored: set[date | None] = set(days_in(offer_wording(letter), letter.paper_day))
    if letter.outcome and not letter.outcome.is_as_wished:
        ignored.add(letter.case.wished_on)
    days = [day for day in days_in(objection_period.without_unmet_wish(text), letter.paper_day) if day not in ignored]
    return [*days, *notified_values_in(words, letter.paper_day).offered_days]


def _missing_period(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker if a letter that demands a correction (補正) sets no period or future deadline.

    The law requires a reasonable period, 「相当の期間を定めて」 (法第77条第3項, 第91条第3項, 第99条第3項;
    行政不服審査法第23条). Only requests under the Act are checked.
    """
    if letter.kind not in _WITH_PERIOD or letter.case.regime != Regime.ACT:
        return
    texts = {one["key"]: one["text"] for one in words["sections"]}
    own, other = _WITH_PERIOD[LetterKind(letter.kind)]
    if (values.day_in(words, own) or date.min) > letter.paper_day:
        return
    key = own if own in texts else other  # the office's layout may lack the section
    text: str = texts.get(key) or ("" if key in texts else words["lead"])
    if not (
        _PERIOD.search(alphanumerics(text)) or any(day > letter.paper_day for day in days_in(text, letter.paper_day))
    ):
        problem = "相当の期間を定め、書類の日付より後の日を記入してください"
        yield Blocker.in_field(f"text_{key}" if key in texts else "lead", "補正の期限", problem)


def _wrong_execution_day(letter: Letter, words: Words) -> Iterator[Blocker]:
    """Yield a Blocker unless the disclosure date announced to a third party is an open day after the waiting period."""
    if letter.kind not in ANNOUNCING or letter.outcome is None:
        return
    first = objection_period.execution_day(letter, objection_period.waits_since(letter))
    for one in words["sections"]:
        if first and one["key"] == EXECUTE_ON:
            day = notified_values_in(words, letter.paper_day).execute_on
            if day is None or day < first or open_day(policy_of(letter.case), day) != day:
                yield Blocker.in_field(
                    f"text_{EXECUTE_ON}", one["heading"], f"{format_date(first)}以後の開庁日を記入してください"
                )


def why_barred(case: DisclosureRequest, kind: str) -> str:
    """Return a message if the request has lapsed so that no letter of this kind can be issued; otherwise ""."""
    if case.lapsed_on is None or kind in AFTER_LAPSE:
        return ""
    if case.death_known_on is not None:
        return f"{format_date(case.death_known_on)}に本人の死亡を確認したため、この通知書は発出できません。"
    return (
        f"{format_date(case.lapsed_on)}に代理人の資格喪失の届出があり、"
        "請求は取り下げられたものとみなされるため、この通知書は発出できません（令第22条第5項）。"
    )


def why_outdated(letter: Letter, words: Words) -> str:
    """Return a message if the draft must be regenerated because its layout or facts are outdated; otherwise ""."""
    if has_old_layout(letter, words):
        return "この下書きは、以前の様式で作成されています。"
    return summary(found) if (found := fact_snapshots.changes_of(letter, words)) else ""


def has_old_layout(letter: Letter, words: Words) -> bool:
    """Return whether the letter was drafted by an earlier release, before letters had a letterhead.

    Always false for a letter dated before the Act took effect.
    """
    return letter.paper_day >= ACT_BEGINS and "receipt" not in words


def _has_blank(text: str) -> bool:
    return is_unfilled(text) or "（記入）" in text
