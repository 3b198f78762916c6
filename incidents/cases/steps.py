"""対応の手順 of an incident, from the predicates that its services enforce and from what the user may do."""

import uuid
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.urls import reverse

from common.leaks import OUTSIDE_68, Head, Law
from common.municipality import localize
from common.publication import pending_note
from common.regime import Body
from common.wareki import format_date, month_day
from dispatches.steps import UNDER_WAY, paper_step
from incidents.audiences.updates import paper_updates, public_updates
from incidents.cases import lacking
from incidents.cases.related_steps import earlier_day_steps, other_organ_steps, spread_steps, subcontractor_steps
from incidents.duties.clocks import Deadline
from incidents.duties.standing import Duties
from incidents.duties.steps import judgement_url, needs_review, review_note, voluntary_notice_step, wait_for_facts
from incidents.models import (
    LEAK_REPORTS,
    Audience,
    Incident,
    IncidentStatus,
    Publication,
    PublicationPolicy,
    Statement,
    StatementKind,
    StatementStatus,
)
from incidents.plain.conditions import is_plain, looks_plain
from incidents.publication import publishing
from incidents.publication.services.publishing import is_published
from incidents.publication.steps import batch_wait, hold_step, hold_url
from incidents.publication.wording import is_bare
from incidents.timeline.steps import new_fact_steps
from web.steps import Button, Link, Step, Wait

_PAPERS = {
    StatementKind.PROMPT: "速報",
    StatementKind.FINAL: "確報",
    StatementKind.NOTICE: "通知文",
    StatementKind.PRESS_RELEASE: "プレスリリース",
    StatementKind.COUNCIL_REPORT: "審議会への報告",
}
_REPORT = "個人情報保護委員会への{}"


def tab_url(incident: Incident, tab: str) -> str:
    """One tab of the incident's page."""
    return f"{incident.get_absolute_url()}?tab={tab}"


def paper_url(incident: Incident, statement: Statement) -> str:
    """The incident's page with this paper beside the steps."""
    return f"{incident.get_absolute_url()}?paper={statement.pk}"


@dataclass(frozen=True)
class Progress:
    """An incident with `shares` and `counts`, as it stands today; `may`: the user's actions."""

    incident: Incident
    duties: Duties
    statements: Sequence[Statement]
    policy: PublicationPolicy | None
    may: Collection[str]

    def steps(self) -> list[Step]:
        """In the order in which they fall due. A cancelled incident only takes back what was told."""
        if self.duties.is_cancelled:
            sent = [step for kind in LEAK_REPORTS for step in self._sent_unasked(kind)]
            return [*sent, *self._follow_ups(), *self._updates(Audience.PERSONS, Audience.PRESS)]
        if self._awaits_the_office:
            return self._while_plain()
        if "accept_incident" in self.may and is_plain(self.incident, self.duties):
            return self._plain_or_ordinary()
        publication = self._publication()
        closing = self._closing()
        if self._is_closed and not closing.done:  # what the law asks for needs the reopening, so that leads
            publication = replace(publication, optional=True)
        return [
            self._acceptance(),
            *self._of_the_department(),
            *new_fact_steps(self.incident, self.may),
            *earlier_day_steps(self.incident, self.may),
            self._with_own_rules(self._judgement()),
            *other_organ_steps(self.incident, self.duties, self.may),
            *self._severity(),
            *self._reports(StatementKind.PROMPT),
            *self._guideline_report(),
            self._notice(),
            *self._release(),
            *self._updates(Audience.PERSONS, Audience.PRESS),
            publication,
            *self._reports(StatementKind.FINAL),
            *self._follow_ups(),
            *self._updates(Audience.STATE),
            *self._council_report(),
            *subcontractor_steps(self.incident, self.may),
            *spread_steps(self.incident, self.may),
            closing,
        ]

    @property
    def _awaits_the_office(self) -> bool:
        """Whether a department looks at its report of a plain incident, of which nothing more is asked."""
        is_reported = self.incident.status == IncidentStatus.REPORTED
        return is_reported and "accept_incident" not in self.may and looks_plain(self.incident, self.duties)

    def _while_plain(self) -> list[Step]:
        wait = Wait(localize("情報公開課の確認を待っています"))
        note = "報告の内容では、個人情報保護委員会への報告は不要です。"
        additions = [replace(step, title=f"{step.title}（任意）", optional=True) for step in self._of_the_department()]
        return [Step("受付", note=note, wait=wait), *additions]

    def _plain_or_ordinary(self) -> list[Step]:
        """The one page leads. Accepting by itself begins the ordinary way."""
        settle = Button("確認して終了", self._url("settle_incident"))
        ordinary = "直ちに公表する場合や通知文を出す場合は、受付をして通常の手順で進めます。"
        return [
            Step("確認と終了", note="報告の内容では、いずれの号にも該当しません。", button=settle),
            replace(self._acceptance(), optional=True, note=ordinary),
        ]

    def _url(self, action: str) -> str:
        return reverse(action, args=[self.incident.pk])

    def _button(self, label: str, action: str, *, post: bool = False) -> Button | None:
        return Button(label, self._url(action), post=post) if action in self.may else None

    def _ask(self, label: str, purpose: str) -> Button | None:
        """Leads to the short form of what the case lacks for `purpose`."""
        return Button(label, f"{self._url('edit_incident')}?only={purpose}") if "edit_incident" in self.may else None

    def _links(self, label: str, action: str, query: str = "") -> list[Link]:
        return [Link(label, self._url(action) + query)] if action in self.may else []

    @property
    def _is_closed(self) -> bool:
        return self.incident.status == IncidentStatus.CLOSED

    @property
    def _waiting(self) -> str:
        """Why a step of the office has no button."""
        is_accepted = self.incident.status != IncidentStatus.REPORTED
        return localize("情報公開課が行います。" if is_accepted else "受付後に、情報公開課が行います。")

    def _with_own_rules(self, step: Step) -> Step:
        """What the national laws do not ask of the assembly, its own ordinance may."""
        hint = OUTSIDE_68[Body.ASSEMBLY]
        if hint not in self.duties.scope.outside_68 or self.duties.is_before_the_law:
            return step
        return replace(step, note="。".join(filter(None, [step.note.removesuffix("。"), hint])))

    def _acceptance(self) -> Step:
        incident = self.incident
        known, filed = incident.first_known_on.told(), incident.filed_on
        told = [f"{known}発覚" if known else ""]
        if filed:
            began = incident.first_known_on.start
            is_same_year = began is not None and began.year == filed.year
            told.append(f"{month_day(filed) if is_same_year else format_date(filed)}報告")
        note = "、".join(filter(None, told))
        if incident.status != IncidentStatus.REPORTED:
            return Step("受付", done=True, note=note)
        button = self._button("受付", "accept_incident", post=True)
        if button is None:
            return Step("受付", note=localize("情報公開課の受付を待っています。"))
        return Step("受付", note=note, button=button)

    @property
    def _short_way(self) -> list[Link]:
        if "cancel_incident" not in self.may or not looks_plain(self.incident, self.duties):
            return []
        return [Link("1画面で確認して終了", self._url("settle_incident"))]

    def _of_the_department(self) -> Iterator[Step]:
        """What the reporting department adds while the office does the rest."""
        if "edit_timeline" not in self.may or "cancel_incident" in self.may:
            return
        yield Step(
            "経緯の入力",
            optional=self.duties.is_free,
            done=self.incident.events.in_use().exists(),
            note="発生から現在までの経過と対応を、時系列で入力します。",
            button=self._button("経緯を入力", "edit_timeline"),
        )
        yield Step(
            "再発防止策の入力",
            done=self.incident.measures.in_use().exists(),
            button=self._button("再発防止策を入力", "edit_measures"),
        )

    def _judgement(self) -> Step:
        duties, title = self.duties, "報告義務の判定"
        details = [Link("判定の内容", tab_url(self.incident, "duties"))]
        if duties.is_before_the_law and not duties.strays:
            return Step(title, unneeded=True, note="報告義務の施行前の事故です。", links=details)
        if not duties.answerable:
            button = self._button("発覚日を入力", "edit_incident")
            return Step(title, unneeded=self._is_closed, note=duties.knowing.words, button=button)
        links = self._links("発覚日を入力", "edit_incident") if duties.lacks_the_day else []
        if not duties.unsettled and not needs_review(duties):
            return Step(title, done=True, note=_applying(duties.found), links=[*details, *links])
        # A report that is owed already does not wait for the other heads.
        is_urgent = duties.notice.is_open or any(one.kind == StatementKind.PROMPT for one in duties.running)
        step = Step(title, optional=is_urgent or self._is_closed, links=links, button=self._judge("報告義務を判定"))
        if needs_review(duties):  # a paper that came first would be voided by the new answers
            return replace(step, note=review_note(duties), optional=self._is_closed)
        if wait := wait_for_facts(duties):
            optional = step.optional or self._cannot_wait
            return replace(step, wait=wait, button=self._judge("調査の結果が分かった"), optional=optional)
        if self.incident.status == IncidentStatus.OPEN:
            step = replace(step, links=[*links, *self._short_way])
        return replace(step, note="報告された内容から判定します。" if step.button else self._waiting)

    def _judge(self, label: str) -> Button | None:
        return Button(label, judgement_url(self.incident, self.duties)) if "answer_duties" in self.may else None

    @property
    def _cannot_wait(self) -> bool:
        """Whether something is due that must not wait for facts which may stay unknown for weeks."""
        return self.duties.lacks_guideline_report or self._is_due_to_publish

    @property
    def _is_due_to_publish(self) -> bool:
        """直ちに公表: as decided, or before a decision as the criteria say."""
        incident, policy = self.incident, self.policy
        if not publishing.is_undecided(incident):
            return incident.publication == Publication.AT_ONCE and not is_published(incident)
        return policy is not None and any(map(policy.names, self.duties.found))

    @property
    def _owes_decision(self) -> bool:
        return self.policy is not None and publishing.is_undecided(self.incident)

    def _severity(self) -> Iterator[Step]:
        if (severity := self.duties.severity) is None:
            return
        if severity.is_serious is None and any(head.law == Law.MY_NUMBER for head in self.duties.undecided):
            return  # the questions about the duties usually settle it
        words = {True: "重大事故に該当します。評価書の修正と提出が必要です。", False: "重大事故に該当しません。"}
        is_done = severity.is_serious is not None
        yield Step(
            "重大事故の判定",
            done=is_done,
            optional=True,
            note=severity.why if severity.is_serious is None else words[severity.is_serious],
            button=None if is_done else self._button("重大事故を判定", "settle_severity"),
        )

    def _undecided(self, title: str, due: date | None = None) -> Step:
        """A step that nothing is known to ask for."""
        if self._is_closed or self.duties.is_before_the_law or (self.duties.questions and not self.duties.unsettled):
            return self._with_own_rules(Step(title, unneeded=True))
        return Step(title, note="報告義務に該当する場合に行います。", due=due)

    def _reports(self, kind: StatementKind) -> Iterator[Step]:
        title = _REPORT.format(_PAPERS[kind])
        owed = [deadline for deadline in self.duties.deadlines if deadline.kind == kind]
        for deadline in owed:
            yield self._report(title if len(owed) == 1 else f"{title}（{deadline.law.label}）", deadline)
        due = next((one.last for one in self.duties.awaited if one.kind == kind), None)
        yield from (sent := list(self._sent_unasked(kind)))
        is_followed_up = any(one.kind == kind for one in self.duties.follow_ups)
        # The report under the guideline stands in for both only once no head may apply.
        if not (owed or sent or is_followed_up) and (due or not self.duties.guideline_report):
            step = self._undecided(title, due)
            if kind == StatementKind.PROMPT and "draft_statement" in self.may:
                url = f"{self._url('draft_statement')}?kind={kind}&law={self.duties.scope.laws[0]}&is_voluntary=1"
                step = replace(step, links=[Link("任意で報告", url)])
            yield step

    def _sent_unasked(self, kind: StatementKind) -> Iterator[Step]:
        """Reports that have left under a law that asks for none now."""
        asking = [one.law for one in self.duties.deadlines] + [Law.MY_NUMBER] * bool(self.duties.guideline_report)
        for law in Law:
            days = [row.sent_on for row in self._papers(StatementStatus.ISSUED, [kind], law) if row.sent_on]
            if days and law not in asking:
                title = _REPORT.format(_PAPERS[kind])
                yield self._sent(title if law == Law.ACT else f"{title}（{law.label}）", max(days), [kind], law)

    def _report(self, title: str, deadline: Deadline) -> Step:
        if deadline.met_on:
            kind = StatementKind.FINAL if deadline.is_met_by_final else deadline.kind
            return self._sent(title, deadline.met_on, [kind], deadline.law)
        note = f"{month_day(deadline.last)}まで{'が目安' if deadline.first else ''}。"
        if not deadline.first and not self.incident.cause:
            note += "原因と再発防止策の入力が必要です。"
        return replace(self._to_send(title, note, deadline.kind, deadline.law), due=deadline.last)

    def _follow_ups(self) -> Iterator[Step]:
        for one in self.duties.follow_ups:
            title = _REPORT.format(f"{one.label}（{one.law.label}）")
            step = self._to_send(title, f"{one.words}について、報告していません。", one.kind, one.law)
            yield replace(step, links=[*step.links, *self._waiver_links]) if one.can_be_waived else step

    def _guideline_report(self) -> Iterator[Step]:
        if (report := self.duties.guideline_report) is None:
            return
        title = _REPORT.format("報告（特定個人情報）")
        if report.met_on:
            yield self._sent(title, report.met_on, LEAK_REPORTS, Law.MY_NUMBER)
        else:
            note = "特定個人情報の漏えい等は、各号に該当しない場合も報告します。"
            yield self._to_send(title, note, StatementKind.PROMPT, Law.MY_NUMBER)

    def _notice(self) -> Step:
        notice, title = self.duties.notice, "本人への通知"
        links = self._links("電話・訪問・不達を記録", "edit_tellings", f"?audience={Audience.PERSONS}")
        if notice.articles and (notice.is_open or notice.exemption):
            links += self._links("通知しない場合", "exempt_notice")
        if notice.is_partly_given:
            return voluntary_notice_step(notice, links)
        if notice.issued_on and not notice.is_open:
            sent = self._sent(title, notice.issued_on, [StatementKind.NOTICE])
            note = f"{notice.days_words}通知。{notice.remainder}{notice.exemption}"
            return replace(sent, note=note, links=[*sent.links, *links])
        if not notice.articles:
            is_left_to_us = self.duties.guideline_report and not self.duties.unsettled and not self._is_closed
            return self._guideline_notice(title) if is_left_to_us else self._unasked_notice(title)
        if not notice.is_open:
            return Step(title, unneeded=True, note=notice.exemption, links=links)
        note = f"{notice.remainder}{'、'.join(notice.unexcused or notice.articles)}。状況に応じて速やかに通知します。"
        return replace(self._to_send(title, note, StatementKind.NOTICE), links=links)

    @property
    def _waiver_links(self) -> list[Link]:
        return self._links("相違の確認・行わない場合", "waive_update")

    def _updates(self, *audiences: Audience) -> Iterator[Step]:
        """Yield a step for each of these audiences that has not heard of a change."""
        if "waive_update" not in self.may:
            return
        for update in paper_updates(self.incident, self.duties):
            if update.audience not in audiences or update.is_duty:
                continue
            if update.waiver:
                step = Step(update.title, unneeded=True, note=f"行わない理由：{update.waiver}")
            elif update.is_cancellation:
                url = f"{self._url('edit_tellings')}?audience={update.audience}"
                step = Step(update.title, note=update.note, button=Button("連絡を記録", url))
            elif update.to_post:
                url = reverse("post_release", args=[update.to_post.incident_id, update.to_post.pk])
                step = Step(update.title, note=update.note, button=Button("続報を公表ページに掲載", url))
            elif self._is_closed:
                step = Step(update.title, note=update.note, button=self._button("対応中に戻す", "reopen_incident"))
            else:
                step = self._to_send(update.title, update.note, StatementKind(update.kind), update.law)
            keeps_summary = update.law or update.waiver or update.is_only_cause
            rewording = [] if keeps_summary else self._links("対外的な概要を改める", "word_incident")
            calls = []
            if update.audience == Audience.PERSONS and step.is_open and not update.is_cancellation:
                calls = self._links("電話・訪問で伝えた", "edit_tellings", f"?audience={Audience.PERSONS}")
            yield replace(step, links=[*step.links, *calls, *self._waiver_links, *rewording])

    def _unasked_notice(self, title: str) -> Step:
        """Offer the letter that no law asks for, and follow one that the office has begun."""
        step = self._undecided(title)
        if not step.unneeded or self._is_closed or "draft_statement" not in self.may:
            return step
        letters = [row for row in self.statements if row.kind == StatementKind.NOTICE]
        is_under_way = any(row.stage in UNDER_WAY for row in letters)
        if is_under_way or any(row.status == StatementStatus.DRAFT for row in letters):
            step = self._to_send(title, "法令上の通知義務はありません。", StatementKind.NOTICE)
            return replace(step, optional=not is_under_way)
        return replace(step, links=self._links("任意で通知", "draft_statement", f"?kind={StatementKind.NOTICE}"))

    def _guideline_notice(self, title: str) -> Step:
        """Under no head the guideline leaves it to the office (別添2 4A※), so closing does not wait for it."""
        if self.incident.tellings.as_of(self.duties.day).filter(audience=Audience.PERSONS).exists():
            return Step(title, done=True, note="本人への連絡を記録しています。")
        note = "各号に該当しない場合も、事故の内容等に応じて本人に連絡します。連絡するかどうかを判断してください。"
        return replace(self._to_send(title, note, StatementKind.NOTICE), optional=True)

    def _papers(self, status: str, kinds: Collection[str], law: str) -> list[Statement]:
        return [row for row in self.statements if row.status == status and row.kind in kinds and row.law == law]

    def _sent(self, title: str, day: date, kinds: Collection[str], law: str = "") -> Step:
        links = []
        sent = [(row, row.sent_on) for row in self._papers(StatementStatus.ISSUED, kinds, law) if row.sent_on]
        for row, sent_on in sent[-1:]:
            other_day = "" if sent_on == day else f"（{month_day(sent_on)}送付）"
            pdf = reverse("print_statement", args=[self.incident.pk, row.pk])
            links = [
                Link(f"発出した{_PAPERS[StatementKind(row.kind)]}{other_day}", paper_url(self.incident, row)),
                Link("PDF出力", pdf),
            ]
        return Step(title, done=True, note=f"{month_day(day)}送付", links=links)

    def _to_send(self, title: str, note: str, kind: StatementKind, law: str = "") -> Step:
        begun = [row for row in self.statements if (row.kind, row.law) == (kind, law) and row.stage in UNDER_WAY]
        for row in begun[-1:]:
            issue = reverse("issue_statement", args=[row.incident_id, row.pk]) if "draft_statement" in self.may else ""
            shown = {"paper": _PAPERS[kind], "url": row.get_absolute_url(), "issue_url": issue}
            step = paper_step(Step(title, note=note, paper=row), row.stage, row.dispatch_key, **shown)
            return replace(step, links=[replace(link, url=paper_url(self.incident, row)) for link in step.links])
        if "draft_statement" not in self.may:
            return Step(title, note=f"{note}{self._waiting}")
        if kind == StatementKind.FINAL and self.duties.undecided:
            note += "確報は、全ての号を判定した後に発出できます。"
            return Step(title, note=note)
        if drafts := self._papers(StatementStatus.DRAFT, [kind], law):
            url = reverse("complete_statement", args=[self.incident.pk, drafts[-1].pk])
            button = Button(f"{_PAPERS[kind]}を確認して発出", url)
            return Step(title, note=f"{note}下書きは作成済みです。", button=button, paper=drafts[-1])
        today = format_date(self.duties.day)
        fields = {"kind": kind, "law": law, "paper_day": today, "token": uuid.uuid4(), "lead_on": "1"}
        button = Button(f"{_PAPERS[kind]}を作成", self._url("draft_statement"), post=True, fields=fields)
        return Step(title, note=note, button=button)

    def _council_report(self) -> Iterator[Step]:
        """Ask for the paper while the incident is on a coming agenda without one. The public words come first."""
        due = getattr(self.incident, "council_report_due_on", None)
        if due is None or "word_incident" not in self.may:
            return
        kind = StatementKind.COUNCIL_REPORT
        step = Step(_PAPERS[kind], note="審議会の議題になっています。発出すると、会議の資料になります。")
        if is_bare(publishing.public_words(self.incident)):
            step = replace(step, button=self._button("対外的な概要を入力", "word_incident"))
        elif self._is_closed:
            fields = {"reason": "審議会への報告の作成のため"}
            reopen = Button("対応中に戻して報告を作成", self._url("reopen_incident"), post=True, fields=fields)
            step = replace(step, button=reopen)
        else:
            step = self._to_send(step.title, step.note, kind)
        yield replace(step, due=due)

    def _release(self) -> Iterator[Step]:
        """List a release that has gone out. Until then it is part of the step 公表."""
        kind = StatementKind.PRESS_RELEASE
        if days := [row.sent_on for row in self._papers(StatementStatus.ISSUED, [kind], "") if row.sent_on]:
            yield self._sent(_PAPERS[kind], max(days), [kind])

    def _announcement(self, step: Step) -> Step:
        """Return 公表 as its press release, whose sending also records the day of publication."""
        if any(row.sent_on for row in self._papers(StatementStatus.ISSUED, [StatementKind.PRESS_RELEASE], "")):
            button = self._button("公表日を登録", "publish_incident")
            if is_bare(publishing.public_words(self.incident)):
                button = self._button("公表する内容を入力", "decide_publication")
            return replace(step, note="発表済みですが、公表ページには掲載していません。", button=button)
        without_release = self._links("発表せずに公表日を登録", "publish_incident")
        if self._is_closed:
            fields = {"reason": "プレスリリースの作成のため"}
            reopen = Button(
                "対応中に戻してプレスリリースを作成", self._url("reopen_incident"), post=True, fields=fields
            )
            note = "直ちに公表することに決定しています。終了した事故の書類は、対応中に戻して作成します。"
            button = reopen if "reopen_incident" in self.may else None
            return replace(step, note=note, links=without_release, button=button)
        release = self._to_send(
            step.title,
            "発表すると、概要を公表ページにも掲載します。全文の掲載は、発表後に選択します。",
            StatementKind.PRESS_RELEASE,
        )
        return replace(release, is_urgent=step.is_urgent, links=[*release.links, *without_release])

    def _publication(self) -> Step:
        incident, title = self.incident, "公表"
        if any(update.is_task for update in public_updates(incident)):
            note = "公表した後に、事故の内容が変わりました。公表ページは、訂正を公表するまで変わりません。"
            button = self._button("公表内容を訂正", "decide_publication")
            return Step("公表内容の訂正", note=note, links=self._waiver_links, button=button, is_urgent=True)
        if is_published(incident):
            return self._published(title)
        if incident.held_until:
            return hold_step(incident, incident.held_until, self.duties, may_decide="decide_publication" in self.may)
        if incident.publication == Publication.WITHHELD:
            return Step(title, unneeded=True, note="公表しないことに決定しています。")
        # Closing does not wait for it. Only what is due at once comes before the 確報.
        duties, is_due = self.duties, self._is_due_to_publish
        step = Step(
            title,
            optional=not is_due and (bool(duties.open_points) or (self._is_closed and not self._owes_decision)),
            is_urgent=is_due,
        )
        decide = self._button("公表方法を決定", "decide_publication")
        if changed := publishing.overtaken(incident, self.policy, self.duties):
            return replace(step, note=f"公表方法の見直しが必要です。{changed.why}", button=decide)
        if incident.publication == Publication.BATCH:
            wait = batch_wait(incident, self.policy, duties.day)
            links = [Link("一括公表", reverse("publish_batch"))] if decide and not wait else []
            links += self._links("直ちに公表する場合", "decide_publication")
            return replace(step, note="期間の終了後に、一括して公表します。", links=links, wait=wait)
        if incident.publication == Publication.AT_ONCE:
            return self._announcement(step)
        told = publishing.suggestion(incident, self.policy, self.duties)
        note = f"公表基準では「{told.way.label}」です。" if told and told.way else ""
        if decide and is_due:
            # The 確報 tells how the case is published, so this one click comes before it.
            fields = {"publication": Publication.AT_ONCE, "public_summary": incident.public_summary}
            at_once = Button("「直ちに公表」に決定", decide.url, post=True, fields={**fields, "lock": incident.lock})
            links = [Link("公表を保留", hold_url(incident)), Link(decide.label, decide.url)]
            return replace(step, note=note, links=links, button=at_once)
        return replace(step, note=note if decide else f"{note}{self._waiting}", button=decide)

    def _published(self, title: str) -> Step:
        """Where the public reads it, or what keeps it from them."""
        incident = self.incident
        note = f"{incident.published_on.told()}公表"
        if self.policy is None:
            url = reverse("create_master", args=["publication-policies"], query={"next": incident.get_absolute_url()})
            is_office = "reopen_incident" in self.may or "cancel_incident" in self.may
            note += "。事故の公表の基準を登録するまで、公表ページには掲載しません。"
            return Step(title, done=True, note=note, links=[Link("公表の基準を登録", url)] if is_office else [])
        if (last := incident.published_on.end) is None or last > self.duties.day:
            return Step(title, done=True, note=f"{note}。公表日の経過後に、公表ページに掲載します。")
        note += pending_note("public_entry", "incidents", incident.token)
        url = reverse("public_entry", args=["incidents", incident.token])
        links = [Link("公表ページ", url)]
        releases = self._papers(StatementStatus.ISSUED, [StatementKind.PRESS_RELEASE], "")
        if releases and "decide_publication" in self.may:
            links.append(Link("プレスリリースの掲載", f"{releases[-1].get_absolute_url()}#posting"))
        return Step(title, done=True, note=note, links=links)

    def _closing(self) -> Step:
        incident, title = self.incident, "終了"
        if self._is_closed:
            # A case that came closed from a table was never judged here.
            if self.duties.open_points and any(question.answer for question in self.duties.questions):
                note = f"終了していますが、つぎの対応が必要です：{'、'.join(self.duties.open_points)}"
                return Step("対応の再開", note=note, button=self._button("対応中に戻す", "reopen_incident"))
            return Step(title, done=True)
        facts = lacking.for_closing(incident, self.duties)
        note = f"{'、'.join(facts.values())}の入力が必要です。" if facts else ""
        ask = self._ask("不足項目を入力", lacking.CLOSING) if facts else None
        if len(self.duties.open_points) > self.duties.lacks_the_day:
            links = [Link(ask.label, ask.url)] if ask else []
            return Step(title, note=f"判定、報告および通知の完了後に終了できます。{note}", links=links)
        if facts:
            return Step(title, note=note, button=ask)
        button = self._button("対応を終了", "close_incident")
        return Step(title, note="" if button else self._waiting, button=button)


def _applying(heads: Sequence[Head]) -> str:
    if not heads:
        return "いずれの号にも非該当"
    return f"{'、'.join(f'{head.article}（{head.words}）' for head in heads)}に該当"
