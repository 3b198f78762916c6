"""Drafts the periodic report (定期報告) to the Commission under 番号法第29条の3第2項.

Each answer is derived from the figures, or left for the office to fill in. The Commission's form was not available, so
the questions are subjects that it is known to ask about.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import NamedTuple
from urllib.parse import urlencode

from django.db.models import Count
from django.urls import reverse

from nerima_core.common import fiscal_year
from nerima_core.web.linked_counts import WARD, Figure
from oversight.audits.models import Audit, FindingStatus, Training
from oversight.audits.rotation.status import audit_status
from oversight.safeguards.board import evidence
from oversight.safeguards.board.columns import Total
from oversight.safeguards.board.rows import Board
from oversight.safeguards.models import Designation, DesignationKind, Duty
from registry.records.models import OutsourcingVersion
from registry.records.models.grounds import NumberData

UNKNOWN, TRAININGS_HELD = "要確認", "人数のみ記録した研修"
_QUESTIONS = {
    Duty.HANDLERS: "事務取扱担当者の指定",
    Duty.TRAINING: "研修の実施",
    Duty.SELF_CHECK: "自己点検の実施",
    Duty.LOG_REVIEW: "ログの分析",
    Duty.INSPECTIONS: "委託先の取扱状況の把握",
    Duty.AUDIT: "監査の実施",
}


class Fact(NamedTuple):
    """A labelled count that supports an answer in the draft periodic report."""

    label: str
    figure: Figure
    unit: str

    def __str__(self) -> str:
        return f"{self.label} {self.figure.count:,}{self.unit}"


class Answer(NamedTuple):
    """One question of the draft periodic report, with its answer and supporting figures.

    `note` says why the answer is UNKNOWN, or what the figures do not show.
    """

    question: str
    answer: str
    facts: Sequence[Fact] = ()
    note: str = ""


def draft_answers(board: Board) -> list[Answer]:
    """Return draft answers for the periodic report (定期報告) to the Commission, from the security
    figures in `board`.
    """
    unrecorded = "このシステムには記録がありません。"
    return [
        Answer("取扱規程の整備と見直し", UNKNOWN, note=unrecorded),
        _posts(board),
        *(_of_duty(duty, board.totals.get(duty), list(_further_facts(duty, board))) for duty in Duty),
        _outsourcing(board),
        Answer("委託先の事前確認と再委託の許諾", UNKNOWN, note="外部委託記録票の資料で、契約ごとに確認してください。"),
    ]


def trainings_held(year: int) -> Figure | None:
    """Return the number of the year's trainings that were recorded with totals only, with a link to their list.

    Returns None if the municipality had recorded no training by the year's end, either as totals or by person.
    """
    last = fiscal_year.last_day(year)
    count = Training.objects.held_between(fiscal_year.first_day(year), last).count()
    is_known = count or Training.objects.as_of(last).exists() or evidence.attended_between(date.min, last).exists()
    return Figure(count, f"{reverse('training_list')}?year={year}") if is_known else None


def _of_duty(duty: Duty, total: Total | None, further: list[Fact]) -> Answer:
    if total is None:
        return Answer(_QUESTIONS[duty], UNKNOWN, further, "この年度は、この措置を管理していません。")
    shown = {"対象": total.due, "実施済": total.done, "期限内の未実施": total.open, "期限超過": total.overdue}
    facts = [*(Fact(label, figure, total.unit) for label, figure in shown.items()), *further]
    if not total.due.count:
        return Answer(_QUESTIONS[duty], UNKNOWN, facts, "対象が登録されていません。")
    answer = "実施済" if total.done.count == total.due.count else "一部未完了" if total.done.count else "未完了"
    note = "特定個人情報を取り扱わないものを含みます。" if duty != Duty.HANDLERS else ""
    return Answer(_QUESTIONS[duty], answer, facts, note)


def _further_facts(duty: Duty, board: Board) -> Iterator[Fact]:
    year = board.scope.year

    def fact(label: str, count: int, page: str, query: str = "", unit: str = "件") -> Fact:
        return Fact(label, Figure(count, f"{reverse(page)}?year={year}{query}"), unit)

    if duty == Duty.TRAINING and (held := trainings_held(year)):
        yield Fact(TRAININGS_HELD, held, "回")
    elif duty == Duty.SELF_CHECK and duty in board.totals:
        unmet = evidence.unmet_answers(year)
        yield fact("「否」の回答", unmet.count(), "remedy_list")
        yield fact("うち改善済", unmet.filter(status=FindingStatus.DONE).count(), "remedy_list", "&status=done")
    elif duty == Duty.AUDIT and duty in board.totals:
        yield fact("計画・実施した監査", Audit.objects.in_fiscal_year(year).count(), "audit_list")
        yield Fact("未改善の指摘事項", audit_status(year, board.scope.today)[WARD].findings, "件")
    elif duty == Duty.LOG_REVIEW and duty in board.totals:
        reviews = evidence.reviews(year)
        yield fact("点検の記録", reviews.count(), "log_review_list")
        yield fact("うち異常あり", reviews.exclude(anomalies="").count(), "log_review_list", "&anomaly=1")


def _posts(board: Board) -> Answer:
    day, plan = board.scope.day, board.scope.plan
    counts = dict(Designation.objects.as_of(day).order_by().values_list("kind").annotate(count=Count("pk")))
    kinds = (DesignationKind.CHIEF, DesignationKind.MANAGER, DesignationKind.AUDITOR)
    url = f"{reverse('designation_list')}?as_of={day}&kind="
    facts = [Fact(plan.title_of(kind), Figure(counts.get(kind, 0), f"{url}{kind}"), "人") for kind in kinds]
    if all(fact.figure.count for fact in facts):
        return Answer("責任者の設置", "設置あり", facts)
    return Answer("責任者の設置", UNKNOWN, facts, "名簿に登録のない責任者があります。")


def _outsourcing(board: Board) -> Answer:
    day = board.scope.day
    rows, question = OutsourcingVersion.objects.as_of(day), "特定個人情報を取り扱う事務の委託"

    def fact(label: str, count: int, query: dict[str, int]) -> Fact:
        return Fact(label, Figure(count, f"{reverse('outsourcing_list')}?{urlencode({'as_of': day, **query})}"), "件")

    having = fact(
        "特定個人情報あり", rows.exclude(number_data__in=["", NumberData.NONE]).count(), {"f.特定個人情報": 1}
    )
    unconfirmed = fact("有無が未確認", rows.filter(number_data="").count(), {"f.特定個人情報.empty": 1})
    if having.figure.count:
        return Answer(question, "委託あり", [having, unconfirmed])
    return Answer(question, UNKNOWN, [having, unconfirmed], "基準日に効力のある記録票には、該当するものがありません。")
