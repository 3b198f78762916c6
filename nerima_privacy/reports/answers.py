"""国への回答の下書き: what the registers say to the yearly questions of the Commission (domain §3.7).

施行状況の調査 (法第165条第1項) and the report on 特定個人情報 (番号法). No source holds the forms: the questions are
those that are known to be asked, and a figure that no register has is 不明.
"""

from collections.abc import Iterable, Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple
from urllib.parse import urlencode

from django.urls import reverse
from django.utils import timezone

from disclosures.statistics.behind import DAYS, OUTCOMES, Figure
from nerima_core.common import fiscal_year
from nerima_core.common.breach_rules import Law
from nerima_core.common.wareki import format_date
from nerima_core.organization import features
from nerima_core.web.linked_counts import WARD
from nerima_privacy.reports.facts import Facts
from nerima_privacy.reports.models import ReportedRegister
from nerima_privacy.reports.provenance import PROVISIONAL, Provenance, section_of
from nerima_privacy.reports.texts import figure_words
from oversight.assessments.models import AssessedWork
from oversight.audits.models import Audit
from oversight.audits.rotation.status import audit_status
from oversight.safeguards.board.report import TRAININGS_HELD, trainings_held
from oversight.safeguards.board.rows import board_of
from oversight.safeguards.models import Duty
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION

# What the page calls the questions whose released words the exported file keeps.
_LABELS = {  # released
    "年度末に保有しているもの": "年度末の保有数",
    "個人情報ファイル簿を公表しているもの": "個人情報ファイル簿の公表数",
    "請求": "請求件数",
    "年度末に効力のある利用": "年度末の利用件数",
    "年度末に効力のある提供": "年度末の提供件数",
    "年度末に効力のあるもの": "年度末の委託件数",
    "年度に発生した事務処理ミス": "事故の発生件数",
    "年度に行った研修": f"{TRAININGS_HELD}の実施回数",
    "年度に行った監査": "監査の実施課数",
    "年度末に取り扱っている事務": "年度末の取扱事務数",
    "年度に受けた第三者点検": "第三者点検を受けた事務数",
    "年度に受けたもの": "受付件数",
    "委員会へ報告したもの": "委員会への報告件数",
}


class Answer(NamedTuple):
    """回答の一行: the subject, the question, what the registers say, and the list that it counts."""

    part: str
    question: str
    number: int | None
    unit: str
    url: str = ""
    mark: str = ""
    owner: str = ""  # a name that its module owns

    @property
    def label(self) -> str:
        """The question on the page."""
        return _LABELS.get(self.question, self.question)

    @property
    def text(self) -> str:
        """「335件」, 「不明」."""
        return figure_words(self.number, self.unit, self.mark)


def enforcement(facts: Facts, links: Mapping[str, str]) -> list[Answer]:
    """施行状況の調査 of a fiscal year."""
    files, uses, leaks = "個人情報ファイル", "利用目的外の利用・提供", "漏えい等"
    total = partial(_total, facts.with_figures_of_the_act(), links)
    found = [
        total(files, "年度末に保有しているもの", "files"),
        total(files, "個人情報ファイル簿を公表しているもの", "published_files"),
        total("開示等請求", "請求", "requests"),
        *_requests(facts, links),
        _in_force(uses, "年度末に効力のある利用", OUT_OF_PURPOSE, ReportedRegister.USES, facts),
        _in_force(uses, "年度末に効力のある提供", PROVISION, ReportedRegister.PROVISIONS, facts),
        total("委託", "年度末に効力のあるもの", "outsourcings"),
        total(leaks, "年度に発生した事務処理ミス", "incidents"),  # released
        _reported(leaks, Law.ACT, facts, links),
        *_care(facts.year),
    ]
    return _in_use(found)


def _in_use(answers: Iterable[Answer]) -> list[Answer]:
    """A register that is not kept here has no figure, not even nought."""
    return [one for one in answers if features.is_on(one.owner)]


def _total(
    provenance: Provenance, links: Mapping[str, str], part: str, question: str, code: str, unit: str = "件"
) -> Answer:
    """A figure as the report states it."""
    url = "" if code in provenance.carried else links[code]
    return Answer(part, question, provenance.number(code), unit, url, provenance.mark(code), section_of(code))


def _mark(facts: Facts, register: str) -> str:
    return "" if facts.provenance.is_complete(register) else PROVISIONAL


def _care(year: int) -> Iterator[Answer]:
    """研修と監査 of the year; a ward that has entered none at all by then has not told."""
    today, is_audited = timezone.localdate(), Audit.objects.as_of(fiscal_year.last_day(year)).exists()
    figures = [("年度に行った研修", trainings_held(year), "回", "safeguards")]
    if courses := board_of(year, today).totals.get(Duty.TRAINING):
        figures.append(("研修の受講者数（延べ、免除を含む）", courses.done, "人", "safeguards"))
    figures.append(("年度に行った監査", audit_status(year, today)[WARD].audited if is_audited else None, "課", "audit"))
    part = "と".join(word for word, owner in (("研修", "safeguards"), ("監査", "audit")) if features.is_on(owner))
    for question, one, unit, owner in figures:
        yield Answer(part, question, one.count if one else None, unit, one.url if one else "", owner=owner)


def my_number(facts: Facts, links: Mapping[str, str]) -> list[Answer]:
    """特定個人情報の取扱いの報告 of a fiscal year."""
    works = AssessedWork.objects.as_of(facts.last_day).count() or None  # a ward without any has not entered them
    url = f"{links['works']}?{_on(facts)}"
    found = [
        Answer("特定個人情報ファイル", "年度末に取り扱っている事務", works, "事務", url, owner="assessments"),
        _total(facts.provenance, links, "特定個人情報保護評価", "年度に受けた第三者点検", "reviews", "事務"),
        _reported("漏えい等", Law.MY_NUMBER, facts, links),
    ]
    return _in_use(found)


def _requests(facts: Facts, links: Mapping[str, str]) -> Iterator[Answer]:
    """Each kind of request with its outcomes, how long the decisions took, and the complaints."""
    found, mark = facts.requests, _mark(facts, ReportedRegister.REQUESTS)
    for group in found.groups if found else ():
        for row in group.rows:
            key = Figure(facts.year, OUTCOMES, row.code, group.kind).key
            yield Answer(group.label, row.label, row.count, "件", f"{links['counted']}{key}", mark, "requests")
    for row in found.days if found else ():
        key = Figure(facts.year, DAYS, row.code).key
        yield Answer("決定までの期間", row.label, row.count, "件", f"{links['counted']}{key}", mark, "requests")
    if facts.provenance.number("appeals") is not None:
        yield _total(facts.provenance, links, "審査請求", "年度に受けたもの", "appeals")


def _in_force(part: str, question: str, kind: Any, register: str, facts: Facts) -> Answer:
    number, url = kind.model.objects.as_of(facts.last_day).count(), f"{reverse(kind.list_page)}?{_on(facts)}"
    return Answer(part, question, number, "件", url, _mark(facts, register), register)


def _reported(part: str, law: Law, facts: Facts, links: Mapping[str, str]) -> Answer:
    """By law, which a carried-over total does not tell apart."""
    url, mark = f"{links['leak_reports']}-{law}", _mark(facts, ReportedRegister.INCIDENTS)
    return Answer(part, "委員会へ報告したもの", facts.leak_reports(law), "件", url, mark, "incidents")


def _on(facts: Facts) -> str:
    return urlencode({"as_of": format_date(facts.last_day, "short")})
