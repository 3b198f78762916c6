"""Supplies the placeholder values and texts of an appeal's letters, and checks a written ruling (裁決書) against the
law.
"""

import json
from collections.abc import Iterator, Mapping
from datetime import date
from functools import partial
from hashlib import sha256
from typing import Any

from disclosures.appeals import approval_bundles, part_rulings, recitals
from disclosures.appeals.current_decision import changes, kind_before, parts_after, revision_during
from disclosures.appeals.procedure_warnings import TIME_TO_REPLY, last_of
from disclosures.appeals.rules import UPHOLDING, parties_of
from disclosures.cases import prefetches
from disclosures.deadlines.office_days import OfficeDays
from disclosures.kinds import RequestKind
from disclosures.letters.date_extraction import section_of
from disclosures.models import Appeal, EventKind, Letter, LetterKind, OutcomeKind, Ruling
from nerima_core.common.wareki import format_date
from nerima_core.printing.prose.placeholders import TO_FILL, alphanumerics

_MAIN = "ruling"
# Keys of the sections that make up the ruling itself, as the reviewing authority (審査庁) wrote it
# (行政不服審査法第50条第1項).
_BODY = (_MAIN, "outline", "claim", "defence", "reason", "departure")
_RECITALS = ("later", "course", "submissions", "again")
ARGUING = (LetterKind.DEFENCE, LetterKind.CONSULTATION, LetterKind.RULING)
_DISMISSALS: dict[str, str] = {
    Ruling.REJECTED: "本件審査請求を棄却する。",
    Ruling.INADMISSIBLE: "本件審査請求を却下する。",
}


def facts_of(letter: Letter, appeal: Appeal, person: Mapping[str, str]) -> dict[str, str]:
    """Return the letter's placeholder values for the hearing, the review board's opinion (答申) and the data subject.

    The data subject's name is left blank in a letter to a third party.
    """
    events = prefetches.of(appeal, "appeal_events")
    order, period = last_of(events, EventKind.ORDER), last_of(events, EventKind.PERIOD)
    is_unconsulted = letter.kind == LetterKind.CONSULTATION_TOLD and not appeal.consulted_on
    lifting = last_of(events, EventKind.STAY, EventKind.STAY_LIFTED)
    names_parts = not letter.is_to_third_party
    return {
        **(recitals.facts_of(appeal, names_parts=names_parts) if letter.kind == LetterKind.RULING else {}),
        **({"consulted_on": approval_bundles.DAY_OF_CONSULTATION} if is_unconsulted else {}),
        "lift_reason": lifting.opened("note") if lifting and lifting.kind == EventKind.STAY_LIFTED else "",
        "data_subject": "" if letter.is_to_third_party else person.get("principal_name") or person.get("name", ""),
        "appealed_kind": "決定" if appeal.outcome_id else "不作為",
        "order": order.opened("note") if order else "",
        "order_by": format_date(order.due_on) if order and order.due_on else "",
        "rebut_by": format_date(period.due_on) if period and period.due_on else "",
        "report_number": appeal.report_number,
        "report_conclusion": appeal.get_report_conclusion_display(),
        "departure_reason": appeal.opened("departure_reason"),
        # 行政不服審査法第29条第3項第2号
        "inaction_plan": "" if appeal.outcome_id else f"時期　{TO_FILL}\n内容　{TO_FILL}\n理由　{TO_FILL}",
        "defence": _quoted_defence(letter) if letter.kind == LetterKind.CONSULTATION else "",
        "appeal_end": why_ended(appeal) if appeal.ruled_on else "",
        "change": _change(appeal),
    }


def _change(appeal: Appeal) -> str:
    """Return a sentence that says how much of the decision an upheld appeal revoked; "" after any other ruling."""
    if appeal.ruling != Ruling.UPHELD:
        return ""
    if _parts_in_main_text(appeal):
        return "裁決により、この決定の一部が取り消されました。"
    return "裁決により、この決定は取り消されました。"


def main_text(appeal: Appeal, appealed: str) -> str:
    """Return the operative text (主文) of the appeal's ruling or draft ruling.

    `appealed` names the contested decision.
    """
    ruling = appeal.ruling or appeal.draft_ruling
    if ruling not in UPHOLDING:
        return _DISMISSALS.get(ruling, "")
    rest = "" if ruling == Ruling.UPHELD else "\nその余の審査請求を棄却する。"
    if appeal.outcome_id is None:
        finding = appeal.get_inaction_finding_display() or "違法または不当"
        return f"本件審査請求に係る不作為は、{finding}である。{rest and TO_FILL}{rest}"
    opened = part_rulings.disclosed_parts(appeal, part_rulings.RULED)
    is_of_parts = opened and (
        kind_before(appeal) == OutcomeKind.PARTIAL or part_rulings.parts_still_withheld(appeal, opened)
    )
    if not (rest or is_of_parts):
        return f"{appealed}を取り消す。"
    parts = "".join(
        f"\n・{line}" for line in part_rulings.disclosed_part_names(appeal, part_rulings.RULED) or [TO_FILL]
    )
    if appeal.case.kind != RequestKind.DISCLOSURE:
        return f"{appealed}のうち、つぎの事項に係る部分を取り消す。{parts}{rest}"
    decided = "開示する" if appeal.is_by_third_party else "開示しない"
    return f"{appealed}のうち、つぎの情報を{decided}とした部分を取り消す。{parts}{rest}"


def _parts_in_main_text(appeal: Appeal) -> list[str]:
    """Return the names of the disclosed parts that the operative text (主文) lists; [] if it revokes the whole
    decision.
    """
    drafted = main_text(appeal, "")
    return [one for one in part_rulings.disclosed_part_names(appeal, part_rulings.RULED) if one in drafted]


def ruling_day(appeal: Appeal) -> str:
    """Return the formatted date of the ruling, a placeholder while the ruling is a draft, or "" if there is neither."""
    if appeal.ruled_on:
        return format_date(appeal.ruled_on)
    return approval_bundles.DAY_OF_APPROVAL if appeal.draft_ruling else ""


def why_ended(appeal: Appeal) -> str:
    """Return a sentence that says when and how the appeal ended, by withdrawal or by a ruling."""
    how = "が取り下げられた" if appeal.is_withdrawn else f"について裁決（{appeal.get_ruling_display()}）をした"
    return f"{ruling_day(appeal)}に審査請求{how}ため。"


def usual_reply_day(letter: Letter, day: date) -> str:
    """Return the formatted rebuttal (反論書) deadline that a defence (弁明書) dated `day` suggests; "" for other
    letters.

    It is used when no deadline has been recorded.
    """
    proposed = proposed_reply_day(letter, day)
    return format_date(proposed) if proposed else ""


def proposed_reply_day(letter: Letter, day: date) -> date | None:
    return OfficeDays().open_day(day + TIME_TO_REPLY) if letter.kind == LetterKind.DEFENCE else None


def _quoted_defence(letter: Letter) -> str:
    """Return the consultation letter's argument, quoted from the last issued defence (弁明書).

    Returns "" if there is no defence, or if the decision was revised after it.
    """
    defence = prefetches.last_issued(letter.case, LetterKind.DEFENCE, appeal=letter.appeal)
    if defence is None or _predates_revision(defence, letter):
        return ""
    cited = f"{format_date(defence.paper_day)}付け{defence.number}の弁明書"
    return f"{cited}のとおり、実施機関はつぎのように考えるため。\n{section_of(defence, 'answer')}"


def add_changes(letter: Letter, sections: list[dict[str, Any]]) -> None:
    """Add to a letter's `sections` what the new decision after an appeal newly discloses and newly withholds.

    The added sections follow those on the documents and their withheld parts.
    """
    if letter.appeal is None:
        return
    place = max((at for at, one in enumerate(sections, 1) if one["key"] in ("documents", "withheld")), default=0)
    headings = {"newly_shown": "新たに開示する部分", "newly_withheld": "新たに開示しないこととする部分"}
    for (key, heading), lines in zip(headings.items(), changes(letter.appeal), strict=True):
        if lines:
            text = "\n".join(f"・{line}" for line in lines)
            plain = {"columns": [], "is_numbered": True, "is_required": False}
            sections.insert(place, {"key": key, "heading": heading, "text": text, **plain})
            place += 1


def prefill_ruling_sections(letter: Letter, sections: list[dict[str, Any]]) -> None:
    """Prefill the `sections` of a written ruling (裁決書) from the defence (弁明書).

    If a certified copy (謄本) was already issued to another party, its texts are used, because both state the same
    ruling.
    """
    original = _served_ruling_texts(letter)
    served = _defence(letter, _texts({"sections": sections}).get("defence", "")) | original
    for one in sections:
        if one["key"] in _BODY:
            one["text"] = served.get(one["key"], one["text"])
        elif original and one["key"] in _RECITALS:  # an original with an older layout lacks these
            one["text"] = original.get(one["key"], "")


def revision_cautions(letter: Letter) -> Iterator[str]:
    if letter.kind not in ARGUING or letter.appeal is None or letter.outcome is None:
        return
    if letter.outcome.is_replaced or letter.appeal.filed_against_id:
        yield "審査請求に係る決定は、見直されています。実施機関の主張が、見直し後の決定と合っているか確認してください。"
    if letter.kind != LetterKind.DEFENCE and (defence := _last_defence(letter)) and _predates_revision(defence, letter):
        yield "見直しの前の弁明書の弁明は、転記していません。現在も当てはまる主張は、編集で追記してください。"


def third_party_name_warnings(letter: Letter, words: Mapping[str, Any]) -> Iterator[str]:
    """Yield a warning if a letter to one party of an appeal names another party who is not the requester.

    That party's identity may be the very information that is withheld.
    """
    if letter.party is None or letter.appeal is None:
        return
    letter.appeal.case = letter.case
    written = alphanumerics("".join(one["text"] for one in words["sections"]))
    others = [one for one in parties_of(letter.appeal) if one != letter.party and not one.is_requester]
    if any(alphanumerics((one.third_party or one).opened("name")) in written for one in others):
        yield "宛先以外の第三者の氏名または名称が記載されています。不開示情報に当たるときは、記載を修正してください。"


def drafted_from(letter: Letter) -> str:
    """Return a hash of the new decision, made after an appeal's ruling, that the letter announces; "" if none.

    Comparing hashes shows whether the decision was corrected after the letter was drafted.
    """
    appeal = letter.appeal
    if appeal is None or not letter.follows_ruling or not appeal.new_kind:
        return ""
    appeal.case = letter.case
    rows = [(one.document and one.document.pk, one.part, str(one.ground), one.reason) for one in parts_after(appeal)]
    return sha256(json.dumps([appeal.new_kind, appeal.opened("new_reason"), rows]).encode()).hexdigest()[:16]


def ruling_errors(letter: Letter, words: Mapping[str, Any]) -> Iterator[tuple[str, str, str]]:
    """Yield (editor field, label, message) for a missing seal on a written ruling (裁決書), and for the first error in
    its operative text.
    """
    if letter.kind != LetterKind.RULING or letter.appeal is None:
        return
    if not alphanumerics(words["seal"]) or "省略" in words["seal"]:
        yield "seal", "公印", "裁決書には記名押印が必要です（行政不服審査法第50条第1項）。「公印を押す」にしてください"
    if (main := _texts(words).get(_MAIN)) is None:
        return
    if (served := _served_ruling_texts(letter).get(_MAIN)) and alphanumerics(served) != alphanumerics(main):
        yield f"text_{_MAIN}", "主文", f"発出済みの謄本と同じ主文にしてください（{served}）"
    elif _upholds_inaction(letter.appeal) and "違法" not in main and "不当" not in main:
        yield f"text_{_MAIN}", "主文", "不作為が違法または不当である旨を記入してください（行政不服審査法第49条第3項）"
    elif absent := [one for one in _parts_in_main_text(letter.appeal) if alphanumerics(one) not in alphanumerics(main)]:
        yield (
            f"text_{_MAIN}",
            "主文",
            f"裁決で開示する部分（{absent[0]}）を記載してください。変更は「案を修正」で行います",
        )


def _upholds_inaction(appeal: Appeal) -> bool:
    return appeal.outcome_id is None and (appeal.ruling or appeal.draft_ruling) in UPHOLDING


def _texts(words: Mapping[str, Any]) -> dict[str, str]:
    return {one["key"]: one["text"] for one in words["sections"]}


def _last_defence(letter: Letter) -> Letter | None:
    """Return the last defence (弁明書) issued to the letter's addressee, or None.

    Unless the addressee is a third party, fall back to the last defence issued to anyone.
    """
    last = partial(prefetches.last_issued, letter.case, LetterKind.DEFENCE, appeal=letter.appeal)
    return last(party=letter.party) or (None if letter.is_to_third_party else last())


def _predates_revision(defence: Letter, letter: Letter) -> bool:
    """Return whether the defence (弁明書) predates a revision of the decision, and so may defend a part since
    disclosed.
    """
    if letter.appeal is None:
        return False
    revision = revision_during(letter.appeal)
    if revision is None or revision.decided_on < defence.paper_day:
        return False
    # A defence that mentions the revision was written after it, even if both have the same date.
    recital = recitals.later_decisions(letter.appeal, names_parts=not defence.is_to_third_party)
    return alphanumerics(recital) not in alphanumerics(section_of(defence, "reason"))


def _defence(letter: Letter, drafted: str) -> dict[str, str]:
    """Return the defence section of a written ruling, taken from the last defence (弁明書); {} if there is no text.

    If the decision was revised, the `drafted` reasons replace those of the defence, and an earlier defence is not used
    at all.
    """
    if letter.kind != LetterKind.RULING:
        return {}
    own = _last_defence(letter)
    texts = _texts(json.loads(own.opened("words"))) if own and not _predates_revision(own, letter) else {}
    if letter.appeal and revision_during(letter.appeal):
        texts["reason"] = drafted
    argued = "\n".join(filter(None, map(texts.get, ("reason", "plan", "answer"))))
    if not argued and letter.outcome and letter.outcome.is_replaced:  # the original reason is obsolete
        argued = TO_FILL
    return {"defence": argued} if argued else {}


def _served_ruling_texts(letter: Letter) -> dict[str, str]:
    """Return the section texts, by key, of a written ruling already issued to another party; {} if there is none."""
    if letter.kind != LetterKind.RULING:
        return {}
    sent = prefetches.issued(letter.case, letter.kind, appeal=letter.appeal)
    other = next((one for one in sent if one.party_id != letter.party_id), None)
    return _texts(json.loads(other.opened("words"))) if other else {}
