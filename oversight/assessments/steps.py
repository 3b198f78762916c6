"""Build the list of steps (評価の手順) for an assessed work, from `assessments.procedure` and its pending duties."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from datetime import date

from django.urls import reverse

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.common.municipality import localize
from nerima_core.common.wareki import format_date
from nerima_core.web.steps import Button, Step, StepLink
from oversight.assessments import procedure
from oversight.assessments.models import Assessment, Occasion
from oversight.assessments.points import Point, PointKind
from oversight.assessments.standing import Standing

_BUTTONS = {
    "count_assessed_work": "人数を入力",
    "start_assessment": "評価を開始",
    "hear_assessment": "意見聴取を登録",
    "review_assessment": "点検結果を登録",
    "submit_assessment": "提出日を登録",
    "publish_assessment": "公表日を登録",
    "look_at_assessment": "見直しを登録",
    "end_assessed_work": "日付を登録",
}
_OCCASIONS = {
    PointKind.ASSESS: Occasion.LEVEL,
    PointKind.RENEW: Occasion.RENEWAL,
    PointKind.CORRECT: Occasion.CORRECTION,
}
_JUDGEMENT, _TO_AGENDA = "しきい値判断", "会議の次第に追加"
SHEET = "attach_assessment_sheet"
NOT_POSTED = "意見募集は、このシステムの公表ページに未掲載です。"
GO_ON = "go_on"  # query parameter: after saving, open the next step's form


@dataclass(frozen=True)
class AssessmentProgress:
    """Builds the checklist for one work's (事務) My Number privacy impact assessment (特定個人情報保護評価).

    It is as of `today`. `may` contains the actions that the user may do on the work.
    """

    standing: Standing
    may: Collection[str]
    today: date

    def steps(self) -> list[Step]:
        """Return the work's (事務) checklist: enter its head counts, the running, due or last assessment, other duties.

        The counts are of data subjects and of the staff who handle their data. A work that has ended gets only its end
        and its remaining duties.
        """
        standing, ended_on = self.standing, self.standing.work.ended_on
        if ended_on is not None and ended_on <= self.today:
            return [Step("事務の終了", done=True, note=format_date(ended_on)), *map(self._point, standing.points)]
        due = None if standing.running else next(filter(self._starts_a_round, standing.points), None)
        others = [
            one for one in standing.points if one is not due and one.kind not in {PointKind.FIGURES, PointKind.STEP}
        ]
        return [self._figures(), *self._round(due), *map(self._point, others)]

    def _starts_a_round(self, point: Point) -> bool:
        is_due = point.kind == PointKind.ASSESS or point.is_pressing(self.today)
        return point.action == "start_assessment" and is_due

    def _figures(self) -> Step:
        title = "対象人数・取扱者数の入力"
        if point := next((one for one in self.standing.points if one.kind == PointKind.FIGURES), None):
            return Step(title, note=point.words, button=self._button(point.action))
        if self.standing.work.exemption:
            return Step(title, unneeded=True, note="評価の対象外の事務です。")
        return Step(title, done=True, links=self._link("count_assessed_work", "人数を更新"))

    def _round(self, due: Point | None) -> list[Step]:
        standing, level = self.standing, self.standing.threshold.level
        if standing.running:
            return [_judgement_step(standing.running), *self._running(standing.running)]
        if due:
            step = self._point(due, title="評価書の修正の開始" if due.kind == PointKind.CORRECT else _JUDGEMENT)
            return [step, *self._coming(due)]
        if standing.newest:
            return [_judgement_step(standing.newest), *self._past(standing.newest)]
        if level == AssessmentLevel.NONE:
            links = self._link("start_assessment", "任意で評価を実施")
            return [Step("評価の実施", unneeded=True, note=standing.threshold.words, links=links)]
        return [Step(_JUDGEMENT, note="人数の入力後に、評価の種類と以後の手順が決まります。")]

    def _coming(self, due: Point) -> list[Step]:
        """Return a preview of the steps of a privacy impact assessment that is due but has not started.

        Return [] if no level of assessment is determined.
        """
        level, newest = self.standing.threshold.level, self.standing.newest
        if due.kind == PointKind.CORRECT and newest:
            row = Assessment(level=newest.level, occasion=Occasion.CORRECTION)
        elif level:
            row = Assessment(level=level)
        else:
            return []
        later = [Step(one.label, note=str(one.citation)) for one in procedure.steps_of(row, self.standing.policy)]
        sheets = [f"{procedure.sheet_name(one)}の添付" for one in procedure.sheet_levels(row)]
        return [*(Step(title, note="評価の開始後に添付できます。") for title in sheets), *later]

    def _past(self, row: Assessment) -> Iterator[Step]:
        for one in procedure.steps_of(row, self.standing.policy):
            day = getattr(row, one.field)
            yield Step(one.label, done=True, note=format_date(day) if day else "日付の記録なし")

    def _running(self, row: Assessment) -> Iterator[Step]:
        for level in procedure.sheet_levels(row):
            is_there = row.has_sheet if level == row.level else row.has_basic_sheet
            attach = None if is_there else self._button(SHEET, "評価書を添付", row.pk, query={"level": level, GO_ON: 1})
            title = f"{procedure.sheet_name(level)}の添付"
            yield Step(title, done=is_there, note="委員会に提出する評価書のファイル", button=attach, code=SHEET)
        point, policy = self.standing.step, self.standing.policy
        following = procedure.next_step(row, policy, self.today)
        days = procedure.last_days(row, policy, point.publish_by if point else None)
        for one in procedure.steps_of(row, policy):
            step = self._step(row, one, is_next=one == following)
            if point and point.publish_by and one == following:
                target = days.get(one.field, point.publish_by)
                own = f"この手順の目安は{format_date(target)}、" if target != point.publish_by else ""
                limit = point.warning or f"{own}公表の期限は{format_date(point.publish_by)}です。"
                step = replace(step, note=f"{step.note.removesuffix('。')}。{limit}")
            yield replace(step, due=days.get(one.field), code=one.action)

    def _step(self, row: Assessment, one: procedure.Step, *, is_next: bool) -> Step:
        if (day := getattr(row, one.field)) is not None:
            note = format_date(day)
            if is_next and row.heard_from:
                is_ahead = row.heard_from > self.today
                note = f"{row.hearing_words}実施予定" if is_ahead else f"{note}まで実施中"
            lacks_opinions = one == procedure.HEARING and not (is_next or row.heard_opinions)
            links = self._link(one.action, "意見と対応を入力" if lacks_opinions else "編集")
            if is_next and row.heard_from and not row.shown:
                note += f"。{NOT_POSTED}"
                if post := self._button("show_assessment", "意見募集を掲載", row.pk):
                    links.append(StepLink(post.label, post.url))
            return Step(one.label, done=not is_next, note=note, links=links)
        missing = procedure.missing_before(row, one.field, self.standing.policy, self.today)
        if one.field == "reviewed_on" and (row.heard_until or not missing):
            return self._review(row, one, can_enter=not missing)
        if missing:
            whose = "" if one.action in self.may or one == procedure.HEARING else localize("情報公開課が登録します。")
            return Step(one.label, note=f"{one.citation}。{whose}先に必要な手順：{'、'.join(missing)}")
        note = str(one.citation) if one.action in self.may else localize("情報公開課が登録します。")
        query = {GO_ON: 1} if one.field == "submitted_on" else None
        return Step(one.label, note=note, button=self._button(one.action, query=query))

    def _review(self, row: Assessment, one: procedure.Step, *, can_enter: bool) -> Step:
        """Return the step for the third-party review (第三者点検).

        A council meeting can be arranged while the public hearing runs. The result of a review by another body is
        entered by hand.
        """
        label = "他の機関の点検結果を登録" if row.review_day else _BUTTONS[one.action]
        typed = self._link(one.action, label) if can_enter else []
        if row.review_day:
            note = f"{format_date(row.review_day)}の会議の結果を待っています。会議で結果を登録すると、ここに入ります。"
            button = None
            if row.review_day <= self.today and {one.action, "bring_matter"} <= set(self.may):
                button = Button("会議で結果を記録", reverse("view_meeting", args=[row.review_meeting]))
            return Step(one.label, note=note, links=typed, button=button)
        if one.action not in self.may:
            return Step(one.label, note=localize("情報公開課が手続を行います。"))
        if "bring_matter" not in self.may:
            return Step(one.label, note=str(one.citation), button=self._button(one.action) if can_enter else None)
        fits = row.last_meeting_day and row.last_meeting_day > (row.heard_until or date.min)
        url = reverse("bring_matter" if fits else "create_meeting", query={"matter": f"assessment-{row.pk}"})
        if row.last_meeting_day or not can_enter:
            return Step(one.label, note=str(one.citation), links=typed, button=Button(_TO_AGENDA, url))
        return Step(
            one.label, note=str(one.citation), links=[StepLink(_TO_AGENDA, url)], button=self._button(one.action)
        )

    def _point(self, point: Point, title: str = "") -> Step:
        """Return the checklist step for one outstanding duty of a work's privacy impact assessment.

        Unless `title` is given, a duty that is not urgent yet is shown as optional.
        """
        links = [StepLink("該当する事故", "#accidents")] if point.kind == PointKind.ACCIDENT else []
        button = self._button(point.action)
        if button and point.action == "start_assessment":
            button = self._start(point, button)
        return Step(
            title or str(point.kind.label),
            optional=not title and not point.is_pressing(self.today),
            note=f"{point.words}　{point.citation}",
            links=links,
            button=button,
            due=point.last,
        )

    def _start(self, point: Point, button: Button) -> Button | None:
        """Return the button that starts a privacy impact assessment, with the reason for assessing preselected.

        Return None while the counts of data subjects and of staff handling the data are missing, except for correcting
        an assessment report, which does not need them.
        """
        if point.kind == PointKind.CORRECT:
            return Button("修正を開始", f"{button.url}?occasion={Occasion.CORRECTION}")
        if self.standing.threshold.missing:
            return None
        return Button(button.label, f"{button.url}?occasion={_OCCASIONS[point.kind]}")

    def _button(self, action: str, label: str = "", *more: int, query: dict[str, int] | None = None) -> Button | None:
        if action not in self.may:
            return None
        return Button(label or _BUTTONS[action], reverse(action, args=[self.standing.work.pk, *more], query=query))

    def _link(self, action: str, label: str) -> list[StepLink]:
        return [StepLink(label, reverse(action, args=[self.standing.work.pk]))] if action in self.may else []


def _judgement_step(row: Assessment) -> Step:
    day = f"{format_date(row.judged_on)}　" if row.judged_on else ""
    title = "評価書の修正の開始" if row.occasion == Occasion.CORRECTION else _JUDGEMENT
    return Step(title, done=True, note=f"{day}{row.kind_words}")
