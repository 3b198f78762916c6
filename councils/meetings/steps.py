"""Determines the current step of a meeting's convocation, packet, opening and minutes, mirroring the
services' rules.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import cached_property

from django.db.models import Q
from django.urls import reverse

from councils.agenda.agenda import Part
from councils.meetings.convocation_changes import NEW_MEMBER, agenda_difference
from councils.meetings.quorum import members_present
from councils.meetings.services import convening
from councils.meetings.services.meetings import can_open_on
from councils.meetings.summary_cards import Card, stages
from councils.minutes import editions
from councils.minutes.services.minutes import PAPER_KIND as MINUTES_KIND
from councils.minutes.services.minutes import lacks_ward_side, needs_reason, publication_refusal
from councils.models import Answer, Convocation, Distribution, Meeting, MeetingStatus, Minutes, MinutesStatus
from councils.models.votes import NO_DECISION
from councils.papers import distributing
from councils.papers.packet_digest import OUTDATED, is_outdated
from councils.papers.readiness import distribution_obstacles, outdated_contents
from nerima_core.common.municipality import localize
from nerima_core.common.publication import pending_note
from nerima_core.common.wareki import format_date
from nerima_core.dispatches import kinds
from nerima_core.dispatches.models import LAPSED, Approval, Dispatch, Mode, Status, approval_mode
from nerima_core.dispatches.steps import UNDER_WAY, awaits_request, paper_step, with_approval_request_button
from nerima_core.notices.models import JobState
from nerima_core.organization import rules
from nerima_core.organization.models import User
from nerima_core.printing.letterhead import missing_contact_details
from nerima_core.web.blockers import Blocker
from nerima_core.web.steps import Button, Step, StepLink

ACTIONS = [
    "edit_meeting", "convene_meeting", "add_meeting_paper", "number_file_papers", "distribute_papers",
    "record_distribution", "open_meeting", "record_presence", "record_outcome", "close_meeting", "begin_minutes",
    "record_replies",
]  # fmt: skip
_MINUTES_ACTIONS = ["edit_minutes", "settle_minutes", "publish_minutes"]
_NOTICE = "開催通知"
_PACKET = "資料一式"
_PACKET_STAGES = ("取りまとめ", "確定", "送付")
_BEING_CORRECTED = "訂正中です。訂正前の内容を公開しています。"
_BY_SECRETARIAT = "事務局が行います。"


class MeetingSteps:
    """Builds the workflow steps and summary cards of a meeting for one user.

    `parts` is the loaded agenda. `may` is the subset of ACTIONS that the user may perform on the meeting.
    """

    def __init__(self, meeting: Meeting, parts: Sequence[Part], user: User, may: set[str], today: date) -> None:
        self.meeting, self.parts, self.user, self.today = meeting, parts, user, today
        self.lines = [line for part in parts for line in part.lines]
        self.is_closed = meeting.status == MeetingStatus.CLOSED
        self.has_opened = self.is_closed or meeting.status == MeetingStatus.OPEN
        self.minutes = Minutes.objects.filter(meeting=meeting).first() if self.has_opened else None
        self.may = may | (rules.allowed(user, _MINUTES_ACTIONS, self.minutes) if self.minutes else set())

    @cached_property
    def notice(self) -> Convocation | None:
        """The meeting's issued convocation (開催通知), or None."""
        notice = Convocation.objects.filter(meeting=self.meeting).first()
        if notice is not None:
            notice.meeting = self.meeting
        return notice

    @cached_property
    def outdated(self) -> list[Blocker]:
        """A Blocker for the meeting's agenda, and then for each record on it, that no longer matches the
        current data.
        """
        return outdated_contents(self.meeting, self.parts)

    def _url(self, route: str) -> str:
        return reverse(route, args=[self.meeting.pk])

    def _button(self, action: str, label: str, url: str = "", *, post: bool = False, **fields: str) -> Button | None:
        return Button(label, url or self._url(action), post, fields) if action in self.may else None

    @cached_property
    def notice_dispatch(self) -> Dispatch | None:
        return Dispatch.objects.of(convening.PAPER_KIND, self.meeting.pk).exclude(status=Status.DROPPED).first()

    def notice_card(self) -> Card:
        """Return the summary card with the current step of the convocation (開催通知).

        The convocation has no draft row: it is generated from the meeting and its agenda.
        """
        dispatch = self.notice_dispatch
        if self.has_opened or (dispatch is None and self.meeting.held_on < self.today):
            if self.meeting.convened_on is None:
                return Card(Step(_NOTICE, unneeded=True, note="このシステムからは発出していません。"))
            return Card(self._issued_notice(_NOTICE, self.meeting.convened_on))
        is_overtaken = dispatch and dispatch.status == Status.ISSUED and self.notice and self.notice.is_outdated
        if dispatch and dispatch.stage in UNDER_WAY and not is_overtaken:
            return self._notice_under_way(dispatch)
        if dispatch and dispatch.status == Status.CANCELLED:
            button = self._button("convene_meeting", "開催通知を再発出")
            return self._notice_at("作成", Step(_NOTICE, note="発出した通知は、取り消されています。", button=button))
        if self.meeting.convened_on:
            step = self._issued_notice(_NOTICE, self.meeting.convened_on)
            return self._notice_at("" if step.done or step.optional else "作成", step)
        return self._notice_draft()

    def _notice_at(self, stage: str, step: Step, shows: str = "") -> Card:
        labels = ["作成", "決裁", "発出", "送付"]
        if approval_mode() == Mode.NONE and stage != "決裁":
            labels.remove("決裁")
        return Card(step, stages(labels, stage), shows if step.button else "")

    def _notice_draft(self) -> Card:
        meeting = self.meeting
        url = self._url("convene_meeting")
        links = [StepLink("下書きを確認・編集", url)] if "convene_meeting" in self.may else []
        if any(obstacle.action == "refresh_agenda" for obstacle in self.outdated):
            return self._notice_at("作成", Step(_NOTICE, note="次第に最新の内容を反映した後に発出できます。"))
        if not self.lines:
            return self._notice_at("作成", Step(_NOTICE, note="議題を追加すると、下書きに入ります。", links=links))
        if not (meeting.place and (meeting.starts_at or meeting.is_written)):
            button = self._button("edit_meeting", "時刻と場所を入力")
            step = Step(_NOTICE, note="開会の時刻または場所が未入力です。", links=links, button=button)
            return self._notice_at("作成", step)
        note = f"議題{len(self.lines)}件を通知します。"
        if unset := missing_contact_details():
            note += f"自治体の{unset}が未設定のため、問合せ先に入りません。管理者に設定を依頼してください。"
        step = Step(_NOTICE, note=note, button=self._button("convene_meeting", "開催通知を発出"))
        if awaits_request(convening.PAPER_KIND, meeting):
            return self._notice_at("決裁", replace(with_approval_request_button(step, url), links=links), "outgoing")
        if approval_mode() == Mode.NONE:
            return self._notice_at("発出", replace(step, links=links), "outgoing")
        return self._notice_at("決裁", step)

    def _notice_under_way(self, dispatch: Dispatch) -> Card:
        step = self._under_way(_NOTICE, dispatch, _NOTICE, "convene_meeting")
        if dispatch.status == Status.ISSUED:
            if dispatch.stage == Status.ISSUED:
                return self._notice_at("送付", replace(step, note="", links=()), "outgoing")
            return self._notice_at("送付", step)
        is_unchanged = not kinds.of(dispatch).changes(self.meeting, dispatch)
        if dispatch.stage == LAPSED and is_unchanged and awaits_request(convening.PAPER_KIND, self.meeting):
            number = dispatch.options.get("document_number", "")
            again = with_approval_request_button(
                step, self._url("convene_meeting"), "開催通知の決裁依頼", document_number=number
            )
            return self._notice_at("決裁", again)
        if dispatch.stage == Approval.APPROVED and is_unchanged:
            return self._notice_at("発出", replace(step, note=""), "outgoing")
        return self._notice_at("決裁", step)

    def _issued_notice(self, title: str, convened_on: date) -> Step:
        notice = self.notice
        links = []
        if notice and notice.file_id:
            links.append(StepLink("開催通知のPDF", reverse("download_file", args=[notice.file_id])))
        if notice and notice.is_outdated and not self.has_opened:
            button = self._button("convene_meeting", "開催通知を再発出")
            return Step(title, note="発出後に日時または場所が変更されました。", links=links, button=button)
        if not self.has_opened and getattr(self.meeting, "has_new_member", False):
            return Step(title, note=NEW_MEMBER, links=links, button=self._button("convene_meeting", "開催通知を再発出"))
        if notice and not self.has_opened and (difference := agenda_difference(self.meeting)):
            note = f"{difference}委員に知らせるときは、再発出します。"
            button = self._button("convene_meeting", "開催通知を再発出")
            return Step(title, optional=True, note=note, links=links, button=button)
        return Step(title, done=True, note=f"{format_date(convened_on)}発出", links=links)

    def _under_way(self, title: str, dispatch: Dispatch, paper: str, action: str, verb: str = "発出") -> Step:
        url = kinds.of(dispatch).issue_url(dispatch)
        shown = {"paper": paper, "url": url, "issue_url": url if action in self.may else ""}
        return paper_step(Step(title), dispatch.stage, dispatch.pk, verb=verb, **shown)

    @cached_property
    def distributions(self) -> list[Distribution]:
        """The meeting's distributions of whole packets and single papers, newest first."""
        return list(self.meeting.distributions.select_related("paper"))

    @property
    def packet(self) -> Distribution | None:
        """The most recently generated complete packet of meeting papers (資料一式), or None."""
        return next((made for made in self.distributions if made.paper is None), None)

    def _later_papers(self, packet: Distribution) -> list[StepLink]:
        """Return download links for the papers distributed after the packet, which may replace some of its pages."""
        links = []
        for made in reversed(self.distributions):
            if made.paper and made.pk > packet.pk:
                links.append(
                    StepLink(f"後から配布した{made.paper.label}", reverse("download_file", args=[made.file_id]))
                )
        return links

    @cached_property
    def packet_obstacles(self) -> list[Blocker]:
        return [*self.outdated, *distribution_obstacles(self.meeting, self.parts)]

    def packet_card(self) -> Card:
        made = self.packet
        if made is None:
            return self._packet_to_make("資料一式を確定", "1つのPDFにまとめます。")
        pdf = reverse("download_file", args=[made.file_id])
        if self.outdated or is_outdated(made):
            card = self._packet_to_make("資料一式を再作成", "")
            links = [StepLink("変更前のPDF", pdf), *self._later_papers(made), *card.step.links]
            step = replace(card.step, note=OUTDATED + card.step.note, links=links)
            return replace(card, step=step)
        binding = "両面印刷用、" if made.is_double_sided else ""
        step = Step(
            _PACKET, links=[StepLink(f"資料一式のPDF（{binding}{made.pages}ページ）", pdf), *self._later_papers(made)]
        )
        if made.distributed_on:
            step = replace(step, done=True, note=f"{format_date(made.distributed_on)}送付")
            return Card(step, stages(_PACKET_STAGES, ""))
        button = self._button("record_distribution", "送付を登録", reverse("record_distribution", args=[made.pk]))
        step = replace(step, optional=self.has_opened, note="送付は未登録です。", button=button)
        return Card(step, stages(_PACKET_STAGES, "送付"), "sending" if button else "")

    def _packet_to_make(self, label: str, explanation: str) -> Card:
        gathering = stages(_PACKET_STAGES, "取りまとめ")
        settling = stages(_PACKET_STAGES, "確定")
        if not self.lines:
            return Card(Step(_PACKET, note="議題を追加すると、資料が入ります。"), gathering)
        preview = self._url("print_packet")
        links = [StepLink("現在の内容を確認", f"{preview}?sides=1"), StepLink("両面印刷用で確認", f"{preview}?sides=2")]
        step = Step(_PACKET, optional=self.has_opened, links=links)
        job = distributing.latest_job(self.meeting)
        if job is not None and job.is_unfinished:
            return Card(Step(_PACKET, note="作成中です。完了すると、ここにPDFを表示します。"), settling, "making")
        if self.is_closed:
            return Card(replace(step, unneeded=True, note="このシステムでは作成していません。"))
        if obstacles := self.packet_obstacles:
            note = obstacles[0].words + (f"（ほか{len(obstacles) - 1}件）" if len(obstacles) > 1 else "")
            return Card(replace(step, note=note, button=self._fix_button(obstacles[0])), gathering)
        button = self._button("distribute_papers", label, post=True, only_made="1")
        if button is not None and job is not None and job.state == JobState.FAILED:
            return Card(replace(step, note=f"作成できませんでした。{job.message}", button=button), settling, "retry")
        return Card(replace(step, note=explanation, button=button), settling)

    def _fix_button(self, obstacle: Blocker) -> Button | None:
        if obstacle.action == "number_file_papers":
            return self._button("number_file_papers", "資料番号を付番", post=True)
        if obstacle.url == self._url("view_agenda"):
            return None  # The agenda above the card already shows the problem.
        labels = {"add_meeting_paper": "資料を追加", "clear_file": "検査の結果を確認"}
        return self._button("add_meeting_paper", labels.get(obstacle.action, "資料を確認"), obstacle.url)

    def all_present_label(self) -> str:
        """Return the label of the button that marks everyone present, except those who are absent or late."""
        is_excepted = Q(came=False) | Q(came=None, answer__in=[Answer.ABSENT, Answer.LATE])
        excepted = self.meeting.attendances.seated().filter(is_excepted).count()
        return f"{excepted}人を除き出席" if excepted else "全員出席"

    def opening(self) -> Step:
        title, meeting = "開会・出欠の記録", self.meeting
        if meeting.is_written:
            return self._replies()
        entries = set() if self.is_closed else set(meeting.attendances.seated().values_list("came", flat=True))
        # Absences that were entered beforehand say nothing of the other members.
        is_recorded = self.is_closed or True in entries or entries == {False}
        if self.has_opened and is_recorded:
            return Step(title, done=True, note=f"開会時の出席{members_present(meeting, None)}人")
        if self.has_opened:
            button = self._button("record_presence", "出欠を記録", self._url("run_meeting"))
            return Step(title, note="開会済みです。出欠が記録されていません。", button=button)
        if not can_open_on(meeting, self.today):
            return Step(title)
        if is_recorded:
            return Step(title, button=self._button("open_meeting", "開会", post=True))
        button = self._button("open_meeting", f"{self.all_present_label()}で開会", post=True, everyone="1")
        note = "欠席と回答した委員は欠席とします。その他の欠席や遅参は開会後に記録できます。"
        return Step(title, note=note if button else _BY_SECRETARIAT, button=button)

    def _replies(self) -> Step:
        title, meeting, page = "書面の回答の記録・開会", self.meeting, self._url("meeting_attendance")
        count = members_present(meeting, None)
        links = [StepLink("書面の回答", page)]
        note = f"期限内の回答{count}人"
        if self.has_opened and (count or self.is_closed):
            return Step(title, done=True, note=note, links=links)
        if count and can_open_on(meeting, self.today):
            return Step(title, note=note, links=links, button=self._button("open_meeting", "開会", post=True))
        button = self._button("record_replies", "回答を記録", page)
        return Step(title, note=note, links=() if button else links, button=button, due=meeting.replies_due_on)

    def results(self) -> Step:
        title, board = "審議結果の記録・閉会", self._url("run_meeting")
        left = sum(line.outcome is None for line in self.lines)
        if self.is_closed and not left:
            if self.meeting.lacked_quorum:
                return Step(title, done=True, note="定足数に満たないため流会")
            ends = self.meeting.ends_at
            return Step(title, done=True, note=f"{ends.hour}時{ends.minute:02}分閉会" if ends else "")
        if not self.has_opened:
            return Step(title, note="開会後に記録できます。")
        if left:
            note = f"結果が未記録の議題が{left}件あります。"
            return Step(title, note=note, button=self._button("record_outcome", "結果を記録", board))
        return Step(title, note="すべての議題の結果を記録しました。", button=self._button("close_meeting", "閉会"))

    def minutes_card(self) -> Card:
        steps = {"作成": self._writing(), "確定": self._settling(), "公開": self._publication()}
        present = next((label for label, step in steps.items() if step.is_open), "")
        step = steps[present or "公開"]
        labels = [label for label in steps if not steps[label].unneeded]
        links = list(step.links)
        minutes = self.minutes
        if minutes is not None and rules.may_on(self.user, "view_minutes", minutes):
            page = minutes.get_absolute_url()
            # Avoid a duplicate: a step awaiting approval (決裁) already has this link.
            links = [link for link in links if link.label != "会議要録を表示"]
            if step.button is None or step.button.url != page:
                links.append(StepLink("会議要録を表示", page))
        elif minutes is not None:
            step = replace(step, note="作成中です。確定後に閲覧できます。")
        if minutes is not None and minutes.is_being_corrected and self.meeting.is_public and present != "公開":
            step = replace(step, note=_BEING_CORRECTED)
            links.append(StepLink("公表ページ", reverse("public_minutes", args=[self.meeting.token])))
        return Card(replace(step, title="会議要録", links=links), stages(labels, present))

    def _writing(self) -> Step:
        title, minutes = "会議要録の作成", self.minutes
        if minutes is None:
            note = "日時、出席者および審議結果は自動で入ります。" if self.has_opened else "開会後に作成できます。"
            is_void = self.meeting.lacked_quorum and all(
                line.outcome and line.outcome.result in NO_DECISION for line in self.lines
            )
            button = self._button("begin_minutes", "会議要録を作成", post=True)
            return Step(title, optional=is_void, note=note, button=button)
        if minutes.status != MinutesStatus.DRAFT:
            return Step(title, done=True)
        button = self._button("edit_minutes", "会議要録を編集", minutes.get_absolute_url())
        if button is None:
            return Step(title, note=_BY_SECRETARIAT)
        note = "入力後に、確認依頼を行います。" if minutes.has_speech else "発言が未入力です。"
        return Step(title, note=note, button=button)

    def _settling(self) -> Step:
        title, minutes = "会議要録の確定", self.minutes
        if minutes is None or minutes.status == MinutesStatus.DRAFT:
            return Step(title, note="確認依頼の後に確定できます。")
        if minutes.settled_on:
            return Step(title, done=True, note=f"{format_date(minutes.settled_on)}確定")
        button = self._button("settle_minutes", "確認して確定", minutes.get_absolute_url())
        if button is not None and needs_reason(minutes):
            return Step(title, note="未確認の箇所があります。そのまま確定するには理由が必要です。", button=button)
        return Step(title, note="" if button else _BY_SECRETARIAT, button=button)

    def _publication(self) -> Step:
        title, minutes = "会議要録の公開", self.minutes
        link = StepLink("公表ページ", reverse("public_minutes", args=[self.meeting.token]))
        if minutes is not None and minutes.published_on and not minutes.is_being_corrected:
            pending = pending_note("public_minutes", self.meeting.token)
            return Step(title, done=True, note=f"{format_date(minutes.published_on)}公開{pending}", links=[link])
        refusal = publication_refusal(self.meeting)
        if not self.meeting.is_public:
            return Step(title, unneeded=True, note=str(refusal))
        if minutes is not None and refusal is None and editions.pending_correction(minutes):
            button = self._button("publish_minutes", "確認して公開", minutes.get_absolute_url())
            if minutes.is_being_corrected:
                return Step(title, note=_BEING_CORRECTED, links=[link], button=button)
            return Step(title, note="公開を停止しています。確定後に公開できます。", button=button)
        if minutes is None or minutes.status != MinutesStatus.SETTLED:
            return Step(title, note="閉会し、会議要録を確定した後に公開できます。")
        if refusal is not None:
            return Step(title, note=str(refusal))
        button = self._button("publish_minutes", "公開", reverse("publish_minutes", args=[minutes.pk]), post=True)
        if approval_mode() != Mode.NONE:
            if (dispatch := Dispatch.objects.of(MINUTES_KIND, minutes.pk).first()) and dispatch.stage in UNDER_WAY:
                return self._under_way(title, dispatch, "会議要録", "publish_minutes", "公開")
            button = self._button("publish_minutes", "確認して公開", reverse("confirm_publication", args=[minutes.pk]))
        note = localize("区側の出席者の記載がありません。") if lacks_ward_side(minutes) else ""
        return Step(title, note=f"{note}公開すると、誰でも閲覧できます。" if button else _BY_SECRETARIAT, button=button)
