"""報告義務の状況: a case on a day — what is asked, what was answered, which clocks run, what is still owed.

Nothing is counted from today alone: `day` is given, and what was answered or went out after it is not yet there.
The facts themselves are those recorded now.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Exists, OuterRef, Q, QuerySet, Subquery

from incidents.duties.applicable_laws import Scope, scope_of
from incidents.duties.asking import Answer, Asked, Knowing, LawPart, Question, is_my_number_leak, knowing, part_of
from incidents.duties.clocks import Deadline, deadlines, reference
from incidents.duties.coverage import Coverage, coverage_of, has_grown, notice_gap, report_changes, report_gap
from incidents.duties.facts import persons_of, suggest
from incidents.duties.notice_groups import EXCUSED, NoticeGroups, groups_of
from incidents.duties.recounts import totals_over_time
from incidents.duties.reported_facts import Exemption, PastFacts
from incidents.duties.responsible_organs import holders_of
from incidents.duties.severity import Severity, severity_of
from incidents.models import (
    DutyAnswer,
    DutyReply,
    Incident,
    IncidentStatus,
    LeakPolicy,
    NoticeExemption,
    Quantity,
    Reach,
    Statement,
    StatementKind,
    Telling,
)
from incidents.models.statements import DUTY_PAPERS, disposed_incidents
from nerima_core.common.breach_rules import (
    BY_CODE,
    GUIDELINE,
    NOTICE_ARTICLES,
    REPORT_CRITERIA,
    Law,
    ReportCriterion,
    clocks,
)
from nerima_core.common.request_cache import request_cached
from nerima_core.common.wareki import format_date, month_day
from nerima_core.dispatches.models import Dispatch, Status
from nerima_core.dispatches.papers import PaperStatus

_FIRST_LAW = min(head.first for head in REPORT_CRITERIA)
_OUTGROWN = "通知しないと判断した後に、本人の数または項目が増えたか、本人が特定されました。"
_NO_MY_NUMBER = "特定個人情報を含まないことの確認"
Covered = Sequence[tuple[Statement, Coverage]]  # in the order of their sending
Entry = tuple[date, int, Coverage]  # its day, and its place in the order of entry


@dataclass(frozen=True)
class PersonsNotice:
    """本人への通知: owed under `articles` (none: not owed); when it went out, or why and by what it is replaced.

    `unexcused`: those of `articles` that the ground of the exemption does not reach.
    `is_exemption_outgrown`: it was decided for fewer persons or items, or before the persons were identified.
    """

    articles: Sequence[str]
    issued_on: date | None
    exemption: str
    measure: str
    unexcused: Sequence[str]
    groups: NoticeGroups
    is_exemption_outgrown: bool = False
    last_told_on: date | None = None

    @property
    def is_open(self) -> bool:
        """Whether somebody is still owed it."""
        return bool(self.articles) and not self.groups.is_met

    @property
    def days_words(self) -> str:
        """Return the first and the last day on which somebody was told."""
        days = dict.fromkeys(filter(None, [self.issued_on, self.last_told_on]))
        return "～".join(map(month_day, days))

    @property
    def is_partly_given(self) -> bool:
        """Tell whether some were told although the law asks for nothing, and others were not."""
        return not self.articles and bool(self.issued_on and (self.groups.owed or self.groups.returned))

    @property
    def untold_note(self) -> str:
        """Return the sentences for a notice that `is_partly_given`."""
        return f"{self.groups}法令上の通知義務はありません。残りの本人に知らせるかどうかを判断してください。"

    @property
    def remainder(self) -> str:
        """The groups, and why it is still owed, in sentences."""
        if not self.is_open:
            return str(self.groups)
        again = _OUTGROWN if self.is_exemption_outgrown else ""
        if self.exemption and self.unexcused:
            again = f"{'、'.join(self.unexcused)}の通知は、不開示情報を理由に省略できません。"
        if self.groups.gap and not self.groups.is_gap_counted:
            again += f"{self.groups.gap}について、通知していません。"
        return f"{self.groups}{again}"


@dataclass(frozen=True)
class FollowUp:
    """続報: what the Commission has not been told, after a report has left. `label`: 続報, 確報 or 取下げ."""

    law: Law
    kind: StatementKind
    words: str
    label: str
    can_be_waived: bool = False

    @property
    def why_undated(self) -> str:
        """Return why a 確報 is owed although no head applies and no deadline runs; "" for any other."""
        return "報告義務の期限はありませんが、速報の結果を確報で伝えます。" if self.label == "確報" else ""


@dataclass(frozen=True)
class GuidelineReport:
    """The report of a leak of 特定個人情報 to which no head applies. It has no deadline; 速報 or 確報 meets it."""

    met_on: date | None
    basis: str = GUIDELINE


@dataclass(frozen=True)
class Duties:
    """報告義務 of a case on `day`."""

    day: date
    knowing: Knowing
    laws: Sequence[LawPart]
    deadlines: Sequence[Deadline]
    notice: PersonsNotice
    # Heads found to apply that are not asked: the day of knowing was changed or taken away after they were answered.
    strays: Sequence[Question]
    scope: Scope
    guideline_report: GuidelineReport | None
    severity: Severity | None
    warnings: Sequence[str]
    follow_ups: Sequence[FollowUp]
    is_cancelled: bool = False

    @property
    def is_known(self) -> bool:
        """Whether the case was known on `day`."""
        return self.knowing.day is not None and self.knowing.day <= self.day

    @property
    def questions(self) -> list[Question]:
        """The questions of all laws."""
        return [question for part in self.laws for question in part.questions]

    @property
    def is_before_the_law(self) -> bool:
        """施行前の事故: neither law asked anything of a case known then."""
        return self.knowing.latest is not None and self.knowing.latest < _FIRST_LAW

    @property
    def lacks_the_day(self) -> bool:
        """Whether the day of knowing must be written down first: a law may ask, and from which day is not known."""
        return not (self.is_known and self.knowing.is_exact) and not (self.is_before_the_law or self.is_cancelled)

    @property
    def answerable(self) -> list[Question]:
        """What can be answered: the questions, and what was found to apply though it is not asked."""
        return [*self.questions, *self.strays]

    @property
    def ruled_out(self) -> list[Question]:
        """The questions that one fact denies together. Like any other, they are settled only by an answer."""
        return [question for part in self.laws if part.is_ruled_out for question in part.questions]

    def names_of(self, heads: Iterable[ReportCriterion]) -> list[str]:
        """Return their articles, and one name for all that are ruled out."""
        ruled_out = [question.head for question in self.ruled_out]
        return list(dict.fromkeys(_NO_MY_NUMBER if head in ruled_out else head.article for head in heads))

    @property
    def found(self) -> list[ReportCriterion]:
        """The heads that were found to apply."""
        return [question.head for question in self.answerable if question.reply == DutyReply.YES]

    @property
    def unsettled(self) -> list[Question]:
        """What is not answered, or still being looked into."""
        return [question for question in self.questions if not question.is_settled]

    def is_unsettled_under(self, law: str) -> bool:
        return any(question.head.law == law for question in self.unsettled)

    @property
    def undecided(self) -> list[ReportCriterion]:
        """The heads that keep a 確報 from going out: unsettled, or answered for other facts."""
        return [question.head for question in self.questions if not question.is_settled or question.is_overtaken]

    @property
    def is_free(self) -> bool:
        """Whether every head was answered, and no report is owed."""
        return bool(self.questions) and not self.unsettled and not self.deadlines and not self.guideline_report

    @property
    def lacks_guideline_report(self) -> bool:
        """Whether that report is owed and not out."""
        return self.guideline_report is not None and self.guideline_report.met_on is None

    @property
    def contradictions(self) -> list[str]:
        """Facts against answers, in words."""
        return [question.contradiction for question in self.questions if question.contradiction] + [
            self._stray_words(question) for question in self.strays
        ]

    def _stray_words(self, question: Question) -> str:
        known = self.knowing.day
        why = (
            f"{format_date(known)}に発覚した事故は対象外です。" if known else "発覚日がないため、期限を計算できません。"
        )
        if question.head.law not in self.scope.laws:
            why = f"この所管には{question.head.law.label}が適用されません。判定を「非該当」に変更してください。"
        return f"{question.head.article}は「該当」と判定されていますが、{why}"

    @property
    def running(self) -> list[Deadline]:
        """The reports that are owed and not out."""
        return [deadline for deadline in self.deadlines if not deadline.is_met]

    @property
    def reference(self) -> list[Deadline]:
        """参考の期限 while no report is owed: of a case before the law, or of one that may still fall under a head."""
        if not self.is_known or self.knowing.day is None or self.deadlines:
            return []
        heads = [question.head for question in self.questions if question.may_apply]
        if heads:
            shortest = [head for head in heads if not head.is_long] or heads
            return reference(self.knowing.reportable_on or self.knowing.day, shortest[0].law, shortest, self.day)
        return reference(self.knowing.day, Law.ACT, [], self.day) if self.is_before_the_law else []

    @property
    def awaited(self) -> list[Deadline]:
        """The days to keep in view: of the reports that are owed, else of those that are while a head may apply."""
        return self.running or [deadline for deadline in self.reference if not deadline.is_before_the_law]

    @property
    def open_points(self) -> list[str]:
        """What stands in the way of closing the case, in words."""
        found = ["発覚日（本日以前の年月日）"] if self.lacks_the_day else []
        if self.strays:
            articles = "、".join(question.head.article for question in self.strays)
            found.append(f"対象外で「該当」となっている号の判定（{articles}）")
        if overtaken := [question for question in self.questions if question.is_overtaken]:
            articles = "、".join(question.head.article for question in overtaken)
            found.append(f"事故の変更に伴う再判定（{articles}）")
        if self.unsettled:
            articles = "、".join(self.names_of(question.head for question in self.unsettled))
            found.append(f"報告義務の判定（{articles}）")
        found += [deadline.title for deadline in self.running]
        if self.lacks_guideline_report:
            found.append(f"特定個人情報の漏えい等報告（{GUIDELINE}）")
        found += [f"{one.label}（{one.law.label}）：{one.words}" for one in self.follow_ups]
        if self.notice.is_open:
            left, articles = self.notice.groups.gap, "、".join(self.notice.unexcused or self.notice.articles)
            found.append(f"本人への通知、または通知しない場合とその措置（{articles}）{left and f'：{left}'}")
        return found


@request_cached
def duties_of(incident: Incident, day: date) -> Duties:
    """報告義務 of one case on `day`."""
    return duties_of_all([incident], day)[0]


def may_owe(incidents: QuerySet[Incident]) -> QuerySet[Incident]:
    """Those under way, and the ended ones whose facts can have outgrown what was done about them."""
    papers = Statement.objects.filter(status=PaperStatus.ISSUED, kind__in=DUTY_PAPERS).values("incident")
    was_handled = Q(pk__in=papers) | (Q(has_my_number=True) & ~Q(closed_under=""))
    ended = (Q(status=IncidentStatus.CLOSED) | Q(ended_on__isnull=False)) & was_handled
    ended &= ~Q(pk__in=disposed_incidents().values("document"))
    return incidents.filter(Q(status__in=[IncidentStatus.REPORTED, IncidentStatus.OPEN]) | ended)


def duties_of_all(incidents: Sequence[Incident], day: date) -> list[Duties]:
    """報告義務 of each case on `day`, in five queries for all; more only for papers, tellings and exemptions."""
    numbers = [incident.pk for incident in incidents]
    answers = _answers([one.pk for one in incidents if one.status != IncidentStatus.CANCELLED], day)
    policies = list(LeakPolicy.objects.all())
    counted = Telling.objects.as_of(day).exclude(reach="")
    quantities = Quantity.objects.filter(incident__in=numbers)
    # Few cases have tellings that count, so the figures say whether to query for them.
    ever = list(quantities.annotate(is_told=Exists(counted.filter(incident=OuterRef("incident")))))
    figures = _by_case(row for row in ever if not row.is_removed)
    all_figures = _by_case(ever)
    told = [one for one in numbers if (figures[one][0].is_told if one in figures else one in answers)]
    tellings = list(counted.filter(incident__in=told))
    options = Dispatch.objects.filter(kind=Statement.PAPER_KIND, row=OuterRef("pk")).values("options")[:1]
    left = Statement.objects.filter(incident__in=numbers).as_of(day, with_cancelled=True)
    papers = list(left.annotate(options=Subquery(options)))
    excused = [one.pk for one in incidents if one.notice_exemption or one.exemption_decided_on]
    issued = _by_case(papers)
    contacts = _by_case(tellings)
    past = PastFacts({*issued, *contacts, *excused})
    holders = holders_of(numbers)
    found = []
    for incident in incidents:
        answered = answers.get(incident.pk, {})
        scope = scope_of(incident, holders[incident.pk], is_answered=bool(answered))
        read = Asked(figures.get(incident.pk, []), answered, policies, scope)
        sent = issued.get(incident.pk, [])
        calls = contacts.get(incident.pk, [])
        rows = all_figures.get(incident.pk, [])
        totals = totals_over_time(rows) if len(rows) > len(read.quantities) else []
        found.append(_judged(incident, read, sent, calls, past, day, totals))
    return found


def _answers(numbers: Collection[int], day: date) -> dict[int, dict[str, Answer]]:
    """By case and head, as they stood on `day`: of what the trail holds of each, the last that was given by then."""
    found: dict[int, dict[str, Answer]] = {}
    trail = DutyAnswer.history.filter(incident__in=numbers, answered_on__lte=day).order_by("history_id")
    columns = ("incident", "head", "reply", "reason", "answered_on", "suggested", "judged_items", "judged_additions")
    for number, head, reply, reason, on, suggested, items, additions in trail.values_list(*columns):
        found.setdefault(number, {})[head] = Answer(DutyReply(reply), reason, on, suggested, items, additions or 0)
    return found


def _by_case(rows: Iterable) -> dict[int, list]:
    found: dict[int, list] = {}
    for row in rows:
        found.setdefault(row.incident_id, []).append(row)
    return found


def _judged(
    incident: Incident,
    read: Asked,
    issued: Sequence[Statement],
    tellings: Sequence[Telling],
    past: PastFacts,
    day: date,
    totals: Sequence[int],
) -> Duties:
    known, scope, is_cancelled = knowing(incident), read.scope, incident.status == IncidentStatus.CANCELLED
    laws: list[LawPart] = []
    running: list[Deadline] = []
    if known.day is not None and known.day <= day and not is_cancelled:
        # 法第68条 is always listed, to say why it is not asked.
        laws = [part_of(law, incident, known.day, read) for law in Law if law in scope.laws or law == Law.ACT]
        start = known.reportable_on or known.day
        for clock in clocks(start, [head for part in laws for head in part.found]):
            running += deadlines(clock, start, issued, day, final_is_both=not scope.is_legacy)
    asked = {question.head.code for part in laws for question in part.questions}
    strays = [
        Question(BY_CODE[code], suggest(BY_CODE[code], incident, read.quantities), answer)
        for code, answer in read.answers.items()
        if code not in asked and answer.reply == DutyReply.YES
    ]
    report = _guideline_report(incident, laws, issued)
    replies = {code: answer.reply for code, answer in read.answers.items()}
    now = coverage_of(incident, read.quantities, [head.code for part in laws for head in part.found])
    covered = [(paper, past.covered_by(paper, now)) for paper in issued if paper.kind in DUTY_PAPERS]
    owed = [part.law for part in laws if part.found]
    by_guideline = report is not None and not scope.is_legacy
    notices = list(_notices(covered, tellings, past, now))
    exemptions = past.exemptions(incident, day, now)
    return Duties(
        day=day,
        knowing=known,
        laws=laws,
        deadlines=running,
        notice=_notice(owed, notices, exemptions, now, read, _unaffected(incident, now, owed), totals),
        strays=strays,
        scope=scope,
        guideline_report=None if scope.is_legacy else report,
        severity=severity_of(incident, read.quantities, replies),
        warnings=_warnings(incident, laws, is_report_waived=scope.is_legacy and report is not None),
        follow_ups=list(_follow_ups(incident, owed, covered, now, by_guideline=by_guideline)),
        is_cancelled=is_cancelled,
    )


def _follow_ups(
    incident: Incident, owed: Sequence[Law], covered: Covered, now: Coverage, *, by_guideline: bool
) -> Iterator[FollowUp]:
    """Under each law that was reported under, the last word is a 確報 of the present facts.

    Under the guideline any report may be the last. A case that an earlier release ended owes only what has grown.
    The Commission still holds a report that was cancelled here, but that is never the last word.
    """
    is_legacy = incident.status in (IncidentStatus.CLOSED, IncidentStatus.CANCELLED) and not incident.ended_on
    for law in Law:
        sent = [(paper, named) for paper, named in covered if paper.law == law]
        is_guideline = by_guideline and law == Law.MY_NUMBER
        finals = [
            (one, named) for one, named in sent if one.sent_on and (one.kind == StatementKind.FINAL or is_guideline)
        ]
        if not sent or (not finals if law in owed or is_guideline else is_legacy):
            continue  # an owed 確報 is among the deadlines
        paper, last = (finals or sent)[-1]
        words = report_changes(last, now, law) or report_changes(sent[-1][1], now, law)
        if not finals:
            yield FollowUp(law, StatementKind.FINAL, words or "調査の結果", "取下げ" if now.is_cancelled else "確報")
        elif words := report_gap(last, now, law) if is_legacy else words:
            can_be_waived = set(last.heads) == set(now.heads) and last.is_cancelled == now.is_cancelled
            if not (can_be_waived and _is_waived(incident, paper, now)):
                label = "取下げ" if now.is_cancelled else "続報"
                yield FollowUp(law, StatementKind(paper.kind), words, label, can_be_waived)


def _is_waived(incident: Incident, report: Statement, now: Coverage) -> bool:
    """Return whether the office has said why these figures and items do not follow that report."""
    waiver = (incident.waived_updates or {}).get(report.law, {})
    if waiver.get("report", 0) < report.pk:
        return False
    return not report_changes(Coverage(**waiver["coverage"]), replace(now, heads=()), Law(report.law))


def _guideline_report(
    incident: Incident, laws: Sequence[LawPart], issued: Sequence[Statement]
) -> GuidelineReport | None:
    if not is_my_number_leak(incident) or not any(part.law == Law.MY_NUMBER and not part.found for part in laws):
        return None
    days = [row.sent_on for row in issued if row.law == Law.MY_NUMBER and row.sent_on]
    return GuidelineReport(min(days, default=None))


def _warnings(incident: Incident, laws: Sequence[LawPart], *, is_report_waived: bool) -> list[str]:
    if is_report_waived:
        return [
            f"終了した時点の判定を表示しています。特定個人情報の漏えい等は、号に該当しなくても報告します（{GUIDELINE}）。"
            "未報告の場合は、終了を取り消して報告してください。"
        ]
    is_asked = any(part.law == Law.MY_NUMBER and part.questions and not part.found for part in laws)
    is_open = incident.status != IncidentStatus.CLOSED
    if is_asked and is_open and incident.has_my_number is None and not incident.is_encrypted:
        return ["特定個人情報を含むかどうかが未入力です。含む場合は、1人分でも個人情報保護委員会に報告します。"]
    return []


def _notices(covered: Covered, tellings: Sequence[Telling], past: PastFacts, now: Coverage) -> Iterator[Entry]:
    """Papers and tellings. A paper's own line among the tellings is no second notice: it corrects the number."""
    lines = {row.pk: row for row in tellings}
    for paper, named in covered:
        addressed = paper.coverage or {}
        named = replace(named, reach=addressed.get("reach", ""), recipients=addressed.get("recipients"))
        # A correction of a notice without a `reach` has none either, and is counted in its place.
        is_superseded = named.recipients and not named.reach and paper.stage == Status.REPLACED
        if line := lines.pop((vars(paper)["options"] or {}).get("telling", 0), None):
            named = replace(named, reach=line.reach, recipients=line.persons)
        if paper.kind == StatementKind.NOTICE and paper.sent_on and not is_superseded:
            yield paper.sent_on, past.position(paper), named
    for row in lines.values():
        named = replace(past.covered_by(row, now), reach=row.reach, recipients=row.persons)
        yield row.told_on.end or row.told_on.start, past.position(row), named


def _unaffected(incident: Incident, now: Coverage, laws: Sequence[Law]) -> int:
    """What the office said of the added items says nothing about an item or a law that came later."""
    if not incident.unaffected_persons or notice_gap(Coverage(**incident.unaffected_coverage), now, laws):
        return 0
    return incident.unaffected_persons


def _notice(
    laws: Sequence[Law],
    entries: list[Entry],
    decisions: Sequence[Exemption],
    now: Coverage,
    read: Asked,
    unaffected: int,
    totals: Sequence[int],
) -> PersonsNotice:
    """What became of the notice that `laws` ask for. 不開示情報 excuses that of 法第68条 alone."""
    days = [on for on, _, named in entries if named.reach != Reach.UNDELIVERED]
    last = decisions[-1] if decisions else Exemption("", "", None, None, now)
    ground = last.ground
    persons = persons_of(read.quantities)
    # That nobody could be told while nobody knew who was affected says nothing about those who are known now.
    is_identified = ground == NoticeExemption.DIFFICULT and last.covered.is_upper_bound and not now.is_upper_bound
    excuses_all = ground == NoticeExemption.DIFFICULT or read.scope.is_legacy
    unexcused = [NOTICE_ARTICLES[law] for law in laws if not (ground and (excuses_all or law == Law.ACT))]
    for decision in decisions:
        # An earlier number still says whom a notice of its time left out.
        number: int | None = decision.persons or 0
        if decision is last:
            number = last.persons if ground and not unexcused and (last.persons or not is_identified) else 0
        excuse = replace(decision.covered, heads=(), reach=EXCUSED, recipients=number)
        entries.append((decision.day or date.min, decision.position, excuse))
    in_order = [named for *_, named in sorted(entries, key=lambda entry: entry[:2])]
    is_bounded = bool(persons and persons.most)
    return PersonsNotice(
        articles=[NOTICE_ARTICLES[law] for law in laws],
        issued_on=min(days, default=None),
        last_told_on=max(days, default=None),
        exemption=str(NoticeExemption(ground).label) if ground else "",
        measure=last.measure,
        unexcused=unexcused,
        groups=groups_of(in_order, now, laws, is_bounded=is_bounded, unaffected=unaffected, totals=totals),
        is_exemption_outgrown=bool(ground) and (is_identified or has_grown(last.covered, now)),
    )
