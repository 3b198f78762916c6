"""Builds the recitals of a written ruling (裁決書): the procedure, the submissions, and what can still be sued over."""

from collections.abc import Iterator, Mapping
from datetime import date
from operator import itemgetter

from disclosures.appeals.current_decision import changes_by, result_label_for
from disclosures.appeals.rules import as_ruled, overturns, parties_of
from disclosures.cases import prefetches
from disclosures.kinds import RequestKind
from disclosures.models import ENDINGS, Appeal, EventKind, Ruling
from nerima_core.common.wareki import format_date

_SENTENCES: dict[str, str] = {
    EventKind.ORDER: "審査請求書の補正を命じた。",
    EventKind.CORRECTED: "審査請求人から補正書の提出があった。",
    EventKind.REBUTTAL: "審査請求人から反論書の提出があった。",
    EventKind.NO_REBUTTAL: "反論書の提出がないことを確認した。",
    EventKind.OPINION: "参加人から意見書の提出があった。",
    EventKind.ORAL_ASKED: "口頭意見陳述の申立てがあった。",
    EventKind.ORAL_HELD: "口頭意見陳述を実施した。",
    EventKind.ORAL_DROPPED: "口頭意見陳述は、実施しないこととなった。",
    EventKind.JOINED: "他の審査請求と審理手続を併合した。",
    EventKind.SEPARATED: "併合した審理手続を分離した。",
    EventKind.STAY_ASKED: "審査請求人から執行停止の申立てがあった。",
    EventKind.STAY_REFUSED: "執行停止をしないことを決定した。",
    EventKind.STAY: "執行停止をした。",
    EventKind.STAY_LIFTED: "執行停止を解除した。",
}
_SUBMISSIONS: dict[str, str] = {
    EventKind.CORRECTED: "補正書",
    EventKind.REBUTTAL: "反論書",
    EventKind.OPINION: "参加人の意見書",
    EventKind.ORAL_HELD: "口頭意見陳述",
}
_DECIDED_AGAIN = "取り消した部分については、実施機関がこの裁決の趣旨に従って改めて決定し、請求者に別に通知する。"


def facts_of(appeal: Appeal, *, names_parts: bool) -> Mapping[str, str]:
    """Return the placeholder values that recount an appeal in its written ruling, such as its course and submissions.

    They are the same before and after the ruling's approval (決裁). `names_parts` also lists what later decisions
    disclosed or withheld, which a third party must not see.
    """
    course = sorted(_course(appeal), key=itemgetter(0))
    return {
        "appeal_course": "\n".join(f"・{format_date(day)}　{sentence}" for day, sentence in course),
        "submissions": "\n".join(_submissions(appeal)),
        "later_decisions": later_decisions(appeal, names_parts=names_parts),
        "consultation_name": _numbered("諮問", appeal.consultation_number),
        "report_name": _numbered("答申", appeal.report_number),
        "decided_again": _DECIDED_AGAIN if overturns(as_ruled(appeal)) else "",
        "upheld_decision": _upheld_decision(as_ruled(appeal)),
    }


def _numbered(noun: str, number: str) -> str:
    if number.isdecimal():
        number = f"第{number}号"
    return f"{noun}（{number}）" if number else noun


def _course(appeal: Appeal) -> Iterator[tuple[date, str]]:
    parties = parties_of(appeal)
    if defended := [party.defence_told_on for party in parties if party.defence_told_on]:
        yield min(defended), "弁明書を送付した。"
    for event in prefetches.of(appeal, "appeal_events"):
        if event.kind in _SENTENCES:
            yield event.happened_on, _SENTENCES[event.kind]
    if concluded := [party.conclusion_told_on for party in parties if party.conclusion_told_on]:
        yield min(concluded), "審理手続の終結を通知した。"


def _submissions(appeal: Appeal) -> Iterator[str]:
    for event in prefetches.of(appeal, "appeal_events"):
        if event.kind in _SUBMISSIONS and event.note:
            yield f"・{_SUBMISSIONS[event.kind]}（{format_date(event.happened_on)}）　{event.opened('note')}"


def later_decisions(appeal: Appeal, *, names_parts: bool) -> str:
    """Return a text that lists each decision that revised the appealed one, or ended the inaction (不作為), before the
    ruling.

    With `names_parts` it also lists what each newly disclosed or withheld, which a third party must not see.
    """
    return "\n".join(_later_decisions(appeal, names_parts))


def _later_decisions(appeal: Appeal, names_parts: bool) -> Iterator[str]:
    revised = {appeal.filed_against_id or appeal.outcome_id}
    for outcome in prefetches.active_rows(appeal.case, "outcomes"):
        if outcome.earlier_id not in revised or outcome.kind in ENDINGS:
            continue
        revised.add(outcome.pk)
        if outcome.decided_on <= (appeal.ruled_on or date.max):
            result = result_label_for(outcome, outcome.kind)
            decision = f"{outcome.revision_words}（{result}）" if outcome.revision_words else f"「{result}」の決定"
            yield f"実施機関は、{format_date(outcome.decided_on)}に{decision}をした。"
            shown, withheld = changes_by(outcome, appeal) if names_parts else ([], [])
            yield from (f"・新たに開示した部分　{line}" for line in shown)
            yield from (f"・新たに開示しないこととした部分　{line}" for line in withheld)


def _upheld_decision(appeal: Appeal) -> str:
    """Return a phrase for what the ruling leaves in force of the contested parts, or "" if nothing.

    It is also "" for an inadmissible appeal. It is used in the advice on suing under 行政事件訴訟法第14条第3項.
    """
    if appeal.outcome_id is None:
        return ""
    if appeal.ruling == Ruling.REJECTED:
        return "審査請求に係る決定"
    if appeal.ruling != Ruling.PARTLY_UPHELD:  # parts that stay withheld after a full win were not contested
        return ""
    if appeal.case.kind == RequestKind.DISCLOSURE and not appeal.is_by_third_party:
        return "審査請求に係る決定のうち不開示のままとなる部分"
    return "審査請求に係る決定のうち取り消されなかった部分"
