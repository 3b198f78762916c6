"""The pages that preview, publish and withdraw a meeting's announcement."""

from functools import cached_property

from councils.announcements import services
from councils.announcements.contents import findings_in, items_of, preview_of, public_texts
from councils.announcements.forms import AnnouncementForm
from councils.meetings.views.steps import MeetingFormView
from nerima_core.web.forms import ReasonForm


class AnnounceMeetingView(MeetingFormView):
    form_class = AnnouncementForm
    form_takes = {"findings": "findings"}
    service = services.announce_meeting
    template_name = "councils/announce_meeting.html"
    heading = "開催案内の掲載"
    explanation = (
        "掲載すると、つぎの内容を誰でも閲覧できます。日時や場所の変更、中止および議題の非公開は、自動で反映します。"
    )
    submit_label = "公表サイトに掲載"
    success_message = "開催案内を掲載しました。"

    @cached_property
    def findings(self) -> list[str]:
        return findings_in(public_texts(self.meeting, items_of(self.meeting)), self.meeting)

    def page_context(self, form: object) -> dict[str, object]:
        cautions = [f"確認が必要な語があります：{finding}" for finding in self.findings]
        return super().page_context(form) | {"contents": preview_of(self.meeting), "cautions": cautions}


class WithdrawAnnouncementView(MeetingFormView):
    form_class = ReasonForm
    service = services.withdraw_announcement
    heading = "開催案内の掲載停止"
    explanation = "開催案内を、公表ページから除きます。会議を中止した場合は、掲載を続けると「中止」と表示します。"
    submit_label = "掲載を停止"
    is_destructive = True
    success_message = "開催案内の掲載を停止しました。"
