"""するべきこと: what a 事務 still asks for on a day, each with its article and, where there is one, its last day."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.db import models

from incidents.cases.repeats import months_before
from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.common.wareki import format_date
from oversight.assessments.accidents import Accident
from oversight.assessments.models import STEPS, AssessedWork, Assessment, AssessmentPolicy, Occasion, YearlyLook
from oversight.assessments.procedure import HEARING, last_days, misfit, next_step
from oversight.assessments.thresholds import Threshold

RENEWAL_YEARS = 5  # 規則第15条, 指針
PUBLISHED_YEARS = 3  # how long the 評価書 of a 事務 that has ended can still be read
SOON = 90  # days before its last day from which a point is shown as pressing


class PointKind(models.TextChoices):
    """するべきことの種類."""

    FIGURES = "figures", "人数の入力"
    ASSESS = "assess", "評価の実施"
    STEP = "step", "実施中の評価"
    CORRECT = "correct", "評価書の修正"
    ACCIDENT = "accident", "重大事故の確認"
    RENEW = "renew", "5年ごとの再実施"
    LOOK = "look", "年1回の見直し"
    END = "end", "終了した事務"


@dataclass(frozen=True)
class Point:
    """するべきこと: `last` is the last day for it; None: there is no such day, it is to be done now.

    `action` is the page of the 事務 on which it is done, if there is one.
    """

    kind: PointKind
    words: str
    citation: str
    action: str
    last: date | None = None
    # Of a step: by when its round must be published.
    publish_by: date | None = None
    warning: str = ""  # why that cannot be done
    since: date | None = None  # when one without a last day arose, where that is known

    def urgency(self, day: date) -> tuple[int, date]:
        """What sorts the points of a day: overdue, due without a day, due later."""
        if self.last is None:
            return 1, day
        return (0 if self.last < day else 2), self.last

    def is_pressing(self, day: date) -> bool:
        """Whether it is overdue, due soon, due without a day, or a step of a round that has begun."""
        return self.kind == PointKind.STEP or self.last is None or (self.last - day).days <= SOON


@dataclass(frozen=True)
class Facts:
    """What the points of a 事務 follow from, of each kind the newest first; a correction is no round of its own."""

    work: AssessedWork
    threshold: Threshold
    policy: AssessmentPolicy | None
    running: Assessment | None
    done: list[Assessment]
    finished: list[Assessment]  # `done` with the 修正 among them
    look: YearlyLook | None
    accidents: list[Accident]


def years_after(day: date, years: int) -> date:
    """The same day so many years later."""
    return months_before(day, -12 * years)


def known_day(assessment: Assessment) -> tuple[date, str] | None:
    """The day from which the next ones count: that of 公表, else the last known one, with its name."""
    for name in reversed(STEPS):
        if day := getattr(assessment, name):
            return day, str(assessment._meta.get_field(name).verbose_name)
    return None


def points_of(facts: Facts, day: date) -> list[Point]:
    """するべきこと on `day`: what is overdue first, then what has no day, then the nearest."""
    ended_on = facts.work.ended_on
    if ended_on is not None and ended_on <= day:
        found = _after_the_end(facts.work, ended_on, day)
    elif facts.threshold.level == AssessmentLevel.NONE and facts.running is None:
        found = []
    else:
        rounds = _assessment(facts, day)
        # A round that runs or is about to be due looks at the whole 評価書 anyway.
        is_looked_at = any(point.is_pressing(day) for point in rounds)
        found = [*_figures(facts), *rounds, *_after_accident(facts, day), *([] if is_looked_at else _look(facts))]
        found += _possible_accidents(facts)
    return sorted(found, key=lambda point: point.urgency(day))


def _after_the_end(work: AssessedWork, ended_on: date, day: date) -> list[Point]:
    found = []
    if work.end_notified_on is None:
        found.append(
            Point(
                PointKind.END,
                "事務の終了を個人情報保護委員会へ通知する",
                "規則第16条",
                "end_assessed_work",
                since=ended_on,
            )
        )
    kept_until = years_after(ended_on, PUBLISHED_YEARS)
    if work.unpublished_on is None and day > kept_until:
        words = f"評価書の公表を終了できる（{format_date(kept_until)}まで公表しました）"
        found.append(Point(PointKind.END, words, "指針", "end_assessed_work", since=kept_until))
    return found


def _figures(facts: Facts) -> list[Point]:
    if not facts.threshold.missing:
        return []
    words = f"{'と'.join(facts.threshold.missing)}を入力する（しきい値判断ができません）"
    return [Point(PointKind.FIGURES, words, "規則第4条〜第7条", "count_assessed_work")]


def _assessment(facts: Facts, day: date) -> list[Point]:
    """The round that runs, or the one that has to begin."""
    last = facts.done[0] if facts.done else None
    level = facts.threshold.level
    if facts.running is not None:
        return _running(facts, facts.running, day)
    if level is not None and level > (last.level if last else AssessmentLevel.NONE):
        return [_to_assess(facts, last, level)]
    return _renewal(last)


def _to_assess(facts: Facts, last: Assessment | None, level: AssessmentLevel) -> Point:
    kind, held_from = PointKind.ASSESS, facts.work.held_from
    name = Assessment(level=level).get_level_display()
    if last is not None:
        words = f"しきい値判断の結果が変わったため、{name}評価を行う（現在の評価書は{last.get_level_display()}）"
        return Point(kind, words, facts.threshold.duty.article, "start_assessment")
    words = f"{name}評価を行う"
    before_holding = held_from - timedelta(days=1) if held_from else None
    if before_holding:
        words += f"（{format_date(held_from)}のファイルの保有開始前に公表）"
    return Point(kind, words, facts.threshold.duty.article, "start_assessment", before_holding)


def _running(facts: Facts, running: Assessment, day: date) -> list[Point]:
    step = next_step(running, facts.policy, day)
    if step is None:
        return []
    heard_until, publish_by = running.heard_until if step is HEARING else None, last_day_of(facts, running)
    days = [f"{format_date(heard_until)}まで"] if heard_until else []
    days += [f"公表の期限は{format_date(publish_by)}"] if publish_by else []
    words = f"{running.kind_words}：{step.label}" + (f"（{'、'.join(days)}）" if days else "")
    last = min(last_days(running, facts.policy, publish_by).values(), default=heard_until)
    warning = misfit(running, facts.policy, publish_by, day)
    return [Point(PointKind.STEP, words, step.citation, step.action, last, publish_by, warning)]


def last_day_of(facts: Facts, running: Assessment) -> date | None:
    """By when a round must be published: before the files are held or changed, or before five years are over."""
    if running.is_emergency:
        return None
    if running.occasion == Occasion.CHANGE and running.change_on:
        return running.change_on - timedelta(days=1)
    if running.occasion == Occasion.FIRST and facts.work.held_from:
        return facts.work.held_from - timedelta(days=1)
    if running.occasion == Occasion.RENEWAL and facts.done:
        return next((point.last for point in _renewal(facts.done[0])), None)
    return None


def _after_accident(facts: Facts, day: date) -> list[Point]:
    """A 重大事故 has the 評価書 corrected even where the level stays; any that was submitted since has done so."""
    days = [accident.owed_from(day) for accident in facts.accidents if accident.is_settled]
    if not days or not facts.done:
        return []
    since, running = max(days), facts.running
    sent = [one.submitted_on or known[0] for one in facts.finished if (known := known_day(one))]
    if running is not None and running.submitted_on is not None:
        sent.append(running.submitted_on)
    if any(since <= sent_on <= day for sent_on in sent):
        return []
    words = f"重大事故（{format_date(since)}）があったため、速やかに評価書を修正し、提出して公表する"
    if running is None:
        return [Point(PointKind.CORRECT, words, "規則第14条第1項", "start_assessment", since=since)]
    if running.occasion == Occasion.CORRECTION and running.submitted_on is None:
        return []  # its own steps are the points
    return [Point(PointKind.CORRECT, f"{words}（実施中の評価にも反映する）", "規則第14条第1項", "", since=since)]


def _possible_accidents(facts: Facts) -> list[Point]:
    count = sum(not accident.is_settled and accident.is_of_my_number for accident in facts.accidents)
    words = f"重大事故の可能性がある事故（{count}件）について、該当するかどうかを判断する"
    return [Point(PointKind.ACCIDENT, words, "規則第6条第1項、第14条第1項", "")] if count else []


def _renewal(last: Assessment | None) -> list[Point]:
    known = known_day(last) if last else None
    if known is None:
        return []
    day, name = known
    words = f"評価を再実施する（{name}である{format_date(day)}から{RENEWAL_YEARS}年を経過する前）"
    return [Point(PointKind.RENEW, words, "規則第15条", "start_assessment", years_after(day, RENEWAL_YEARS))]


def _look(facts: Facts) -> list[Point]:
    """The yearly look at the 評価書 that stands, and the correction that the last look found necessary."""
    days = [known[0] for known in map(known_day, facts.finished) if known]
    if not days:
        return []
    look = facts.look
    if look is not None and look.needs_correction and look.looked_on > max(days) and facts.running is None:
        return [
            Point(
                PointKind.CORRECT,
                f"評価書を修正し、提出して公表する（{look}）",
                "規則第14条",
                "start_assessment",
                since=look.looked_on,
            )
        ]
    # A 修正 changes single entries, and is no look at the whole.
    assessed = [known[0] for known in map(known_day, facts.done) if known] or [min(days)]
    since = max([*assessed, *([look.looked_on] if look else [])])
    words = f"評価書を見直す（{format_date(since)}から1年）"
    return [Point(PointKind.LOOK, words, "規則第14条", "look_at_assessment", years_after(since, 1))]
