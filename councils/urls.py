"""審議会のページ."""

from django.urls import include, path

from councils import strike_outs
from councils.agenda.views import agenda, meeting_choice, precedents
from councils.amendments import views as amendments
from councils.announcements.views import AnnounceMeetingView, WithdrawAnnouncementView
from councils.follow_ups import views as follow_ups
from councils.letters import views as letters
from councils.meetings.views import attendance, meetings, preparation, results, running, stages, undos
from councils.members.views import bodies, members
from councils.members.views.successions import ReplaceMemberView
from councils.minutes.views import importing, minutes, minutes_corrections, minutes_editor
from councils.minutes.views.attending_officials import NameWardSideView
from councils.minutes.views.publication import ConfirmPublicationView
from councils.papers import views as papers
from nerima_core.web.menu import in_menu
from nerima_core.web.strike_outs import StrikeOutView

_MEMBERS = ("委員", "member_list")

urlpatterns = [
    path("", include("councils.agenda.urls")),
    *in_menu(
        "meeting_list",
        path("meetings/", meetings.MeetingListView.as_view(), name="meeting_list"),
        path("meetings/create/", meetings.CreateMeetingView.as_view(), name="create_meeting"),
        path("matters/", agenda.BringMatterView.as_view(), name="bring_matter"),
        path("meetings/<int:pk>/", stages.view_meeting, name="view_meeting"),
        path("meetings/<int:pk>/results/", results.meeting_results, name="meeting_results"),
        path("meetings/<int:pk>/edit/", meetings.EditMeetingView.as_view(), name="edit_meeting"),
        path("meetings/<int:pk>/convene/", meetings.ConveneMeetingView.as_view(), name="convene_meeting"),
        path("meetings/<int:pk>/convocation.pdf", meetings.print_convocation, name="print_convocation"),
        path("meetings/<int:pk>/announce/", AnnounceMeetingView.as_view(), name="announce_meeting"),
        path("meetings/<int:pk>/announce/undo/", WithdrawAnnouncementView.as_view(), name="withdraw_announcement"),
        path("meetings/<int:pk>/open/", meetings.OpenMeetingView.as_view(), name="open_meeting"),
        path("meetings/<int:pk>/close/", meetings.CloseMeetingView.as_view(), name="close_meeting"),
        path("meetings/<int:pk>/cancel/", meetings.CancelMeetingView.as_view(), name="cancel_meeting"),
        path("meetings/<int:pk>/abandon/", meetings.AbandonMeetingView.as_view(), name="abandon_meeting"),
        path("meetings/<int:pk>/open/undo/", undos.UndoOpeningView.as_view(), name="undo_opening"),
        path("meetings/<int:pk>/reopen/", undos.ReopenMeetingView.as_view(), name="reopen_meeting"),
        path("meetings/<int:pk>/cancel/undo/", undos.UndoCancellationView.as_view(), name="undo_cancellation"),
        path(
            "meetings/<int:pk>/strike-out/",
            StrikeOutView.as_view(
                kind=strike_outs.IMPORTED_MEETING,
                list_page=("会議", "meeting_list"),
                explanation="次第、資料、出欠、結果および会議要録も取り消されます。取込みで追加した委員は、他の会議になければ取り消されます。",
            ),
            name="strike_out_meeting",
        ),
        path(
            "consultations/<int:pk>/strike-out/",
            agenda.StrikeOutConsultationView.as_view(),
            name="strike_out_consultation",
        ),
        path(
            "agenda-items/<int:pk>/consultation-letter/",
            letters.DraftConsultationLetterView.as_view(),
            name="draft_consultation_letter",
        ),
        path("agenda-items/<int:pk>/opinion/", letters.DraftOpinionView.as_view(), name="draft_opinion"),
        path("letters/<int:pk>/", letters.view_councilletter, name="view_councilletter"),
        path("letters/<int:pk>/letter.pdf", letters.print_council_letter, name="print_council_letter"),
        path("letters/<int:pk>/letter.docx", letters.export_council_letter, name="export_council_letter"),
        path("letters/<int:pk>/edit/", letters.EditLetterView.as_view(), name="edit_council_letter"),
        path("letters/<int:pk>/confirm/", letters.ConfirmOpinionView.as_view(), name="confirm_opinion"),
        path(
            "letters/<int:pk>/confirm/undo/", letters.UndoConfirmationView.as_view(), name="undo_opinion_confirmation"
        ),
        path("letters/<int:pk>/issue/", letters.IssueLetterView.as_view(), name="issue_council_letter"),
        path("letters/<int:pk>/drop/", letters.DropLetterView.as_view(), name="drop_council_letter"),
        path("letters/<int:pk>/publish/", letters.PublishOpinionView.as_view(), name="publish_opinion"),
        path("letters/<int:pk>/withhold/", letters.WithholdOpinionView.as_view(), name="withhold_opinion"),
        path("meetings/<int:pk>/replies/", attendance.RecordRepliesView.as_view(), name="record_replies"),
        path("meetings/<int:pk>/agenda/refresh/", agenda.RefreshAgendaView.as_view(), name="refresh_agenda"),
        path("meetings/<int:pk>/attendance/", attendance.meeting_attendance, name="meeting_attendance"),
        path("meetings/<int:pk>/attendance/call/", attendance.CallMembersView.as_view(), name="call_members"),
        path("meetings/<int:pk>/attendance/record/", attendance.RecordPresenceView.as_view(), name="record_presence"),
        path("meetings/<int:pk>/attendance/all/", attendance.RecordAllPresentView.as_view(), name="record_all_present"),
        path("meetings/<int:pk>/attendance/exception/", running.record_exception, name="record_exception"),
        path("meetings/<int:pk>/chair/", attendance.TakeChairView.as_view(), name="take_chair"),
        path("chairings/<int:pk>/remove/", attendance.RemoveChairingView.as_view(), name="remove_chairing"),
        path("meetings/<int:pk>/ward-side/", NameWardSideView.as_view(), name="name_ward_side"),
        path("meetings/<int:pk>/run/", running.run_meeting, name="run_meeting"),
        path("meetings/<int:pk>/begin/", running.begin_items, name="begin_items"),
        path("outcomes/<int:pk>/undo/", running.UndoOutcomeView.as_view(), name="undo_outcome"),
        path("meetings/<int:pk>/agenda/", preparation.view_agenda, name="view_agenda"),
        path("meetings/<int:pk>/agenda/arrange/", agenda.arrange_agenda, name="arrange_agenda"),
        path("meetings/<int:pk>/agenda/blocks/add/", agenda.AddAgendaBlockView.as_view(), name="add_agenda_block"),
        path("meetings/<int:pk>/agenda/items/add/", agenda.AddAgendaItemView.as_view(), name="add_agenda_item"),
        path("proposals/<int:pk>/meetings/", meeting_choice.choose_meeting, name="choose_meeting"),
        path("meetings/<int:pk>/agenda/files/", agenda.put_on_agenda, name="put_on_agenda"),
        path("meetings/<int:pk>/agenda/agenda.pdf", agenda.print_agenda, name="print_agenda"),
        path("meetings/<int:pk>/papers/add/", papers.AddMeetingPaperView.as_view(), name="add_meeting_paper"),
        path("meetings/<int:pk>/papers/number/", papers.NumberFilePapersView.as_view(), name="number_file_papers"),
        path("meetings/<int:pk>/packet.pdf", papers.print_packet, name="print_packet"),
        path("meetings/<int:pk>/papers/distribute/", papers.DistributePapersView.as_view(), name="distribute_papers"),
        path("distributions/<int:pk>/sending/", papers.RecordDistributionView.as_view(), name="record_distribution"),
        path("papers/<int:pk>/edit/", papers.EditMeetingPaperView.as_view(), name="edit_meeting_paper"),
        path("papers/<int:pk>/remove/", papers.RemoveMeetingPaperView.as_view(), name="remove_meeting_paper"),
        path("papers/<int:pk>/attach/", papers.AttachToPaperView.as_view(), name="attach_to_paper"),
        path("papers/<int:pk>/paper.pdf", papers.print_meeting_paper, name="print_meeting_paper"),
        path(
            "paper-attachments/<int:pk>/remove/",
            papers.RemovePaperAttachmentView.as_view(),
            name="remove_paper_attachment",
        ),
        path("meetings/<int:pk>/minutes/", minutes.meeting_minutes, name="meeting_minutes"),
        path("meetings/<int:pk>/minutes/begin/", minutes.BeginMinutesView.as_view(), name="begin_minutes"),
        path("minutes/import/", importing.ImportMinutesView.as_view(), name="import_minutes"),
        path("minutes/import/<int:pk>/", importing.ConfirmMinutesImportView.as_view(), name="confirm_minutes_import"),
        path("minutes/<int:pk>/", minutes_editor.view_minutes, name="view_minutes"),
        path("minutes/<int:pk>/save/", minutes_editor.save_minutes, name="save_minutes"),
        path("minutes/<int:pk>/minutes.pdf", minutes.print_minutes, name="print_minutes"),
        path("minutes/<int:pk>/minutes.docx", minutes.export_minutes, name="export_minutes"),
        path("minutes/<int:pk>/utterances/add/", minutes.AddUtteranceView.as_view(), name="add_utterance"),
        path("minutes/<int:pk>/refresh/", minutes.RefreshMinutesView.as_view(), name="refresh_minutes"),
        path("minutes/<int:pk>/send/", minutes.SendMinutesView.as_view(), name="send_minutes"),
        path("minutes/<int:pk>/settle/", minutes.SettleMinutesView.as_view(), name="settle_minutes"),
        path("minutes/<int:pk>/publish/", minutes.PublishMinutesView.as_view(), name="publish_minutes"),
        path("minutes/<int:pk>/publication/", ConfirmPublicationView.as_view(), name="confirm_publication"),
        path("minutes/<int:pk>/return/", minutes.ReturnMinutesView.as_view(), name="return_minutes"),
        path("minutes/<int:pk>/correct/", minutes_corrections.CorrectMinutesView.as_view(), name="correct_minutes"),
        path(
            "minutes/<int:pk>/republish/", minutes_corrections.RepublishMinutesView.as_view(), name="republish_minutes"
        ),
        path(
            "minutes/<int:pk>/abandon/",
            minutes_corrections.AbandonCorrectionView.as_view(),
            name="abandon_minutes_correction",
        ),
        path(
            "minutes/<int:pk>/unpublish/", minutes_corrections.UnpublishMinutesView.as_view(), name="unpublish_minutes"
        ),
        path(
            "minutes/<int:pk>/corrections/<int:number>/",
            minutes_corrections.EditCorrectionNoteView.as_view(),
            name="edit_correction_note",
        ),
        path("agenda-blocks/<int:pk>/edit/", agenda.EditAgendaBlockView.as_view(), name="edit_agenda_block"),
        path("agenda-items/<int:pk>/edit/", agenda.EditAgendaItemView.as_view(), name="edit_agenda_item"),
        path("agenda-items/<int:pk>/remove/", agenda.RemoveAgendaItemView.as_view(), name="remove_agenda_item"),
        path("agenda-items/<int:pk>/number/", agenda.NumberConsultationView.as_view(), name="number_consultation"),
        path(
            "agenda-items/<int:pk>/number/correct/",
            agenda.CorrectConsultationNumberView.as_view(),
            name="correct_consultation_number",
        ),
    ),
    *in_menu(
        "member_list",
        path("members/", members.MemberListView.as_view(), name="member_list"),
        path("bodies/create/", bodies.CreateBodyView.as_view(), name="create_body"),
        path("members/categories/", bodies.EditMemberCategoriesView.as_view(), name="edit_member_categories"),
        path(
            "bodies/<int:pk>/strike-out/",
            StrikeOutView.as_view(
                kind=strike_outs.BODY, list_page=_MEMBERS, explanation="定め、期および結果の定型文も取り消されます。"
            ),
            name="strike_out_body",
        ),
        path(
            "terms/<int:pk>/strike-out/",
            StrikeOutView.as_view(kind=strike_outs.TERM, list_page=_MEMBERS),
            name="strike_out_term",
        ),
        path(
            "appointments/<int:pk>/strike-out/",
            StrikeOutView.as_view(
                kind=strike_outs.APPOINTMENT,
                list_page=_MEMBERS,
                explanation="役職も取り消され、会議の出欠の名簿から除かれます。",
            ),
            name="strike_out_appointment",
        ),
        path("terms/begin/", members.BeginTermView.as_view(), name="begin_term"),
        path("members/appoint/", members.AppointMembersView.as_view(), name="appoint_members"),
        path("members/<int:pk>/", members.view_member, name="view_member"),
        path("appointments/<int:pk>/edit/", members.EditAppointmentView.as_view(), name="edit_appointment"),
        path("appointments/<int:pk>/replace/", ReplaceMemberView.as_view(), name="replace_member"),
        path("appointments/<int:pk>/office/", members.HoldOfficeView.as_view(), name="hold_office"),
        path("offices/<int:pk>/edit/", members.EditOfficeView.as_view(), name="edit_office"),
        path("offices/<int:pk>/remove/", members.RemoveOfficeView.as_view(), name="remove_office"),
    ),
    *in_menu(
        "amendment_list",
        path("amendments/", amendments.AmendmentListView.as_view(), name="amendment_list"),
        path("amendments/create/", amendments.CreateAmendmentView.as_view(), name="create_amendment"),
        path("amendments/<int:pk>/", amendments.view_amendment, name="view_amendment"),
        path("amendments/<int:pk>/amendment.pdf", amendments.print_amendment, name="print_amendment"),
        path("amendments/<int:pk>/edit/", amendments.EditAmendmentView.as_view(), name="edit_amendment"),
        path("amendments/<int:pk>/enact/", amendments.EnactAmendmentView.as_view(), name="enact_amendment"),
        path("amendments/<int:pk>/enact/correct/", amendments.CorrectEnactmentView.as_view(), name="correct_enactment"),
        path("amendments/<int:pk>/enact/undo/", amendments.UndoEnactmentView.as_view(), name="undo_enactment"),
        path(
            "amendments/<int:pk>/strike-out/",
            StrikeOutView.as_view(kind=strike_outs.AMENDMENT, list_page=("条例改正", "amendment_list")),
            name="strike_out_amendment",
        ),
        path("amendments/<int:pk>/file/", amendments.FileAmendmentView.as_view(), name="file_amendment"),
    ),
    *in_menu(
        "precedent_list",
        path("precedents/", precedents.PrecedentListView.as_view(), name="precedent_list"),
    ),
    *in_menu(
        "followup_list",
        path("follow-ups/", follow_ups.FollowupListView.as_view(), name="followup_list"),
        path("follow-ups/<int:pk>/", follow_ups.view_followup, name="view_followup"),
        path("follow-ups/<int:pk>/edit/", follow_ups.EditFollowupView.as_view(), name="edit_followup"),
        path("follow-ups/<int:pk>/answer/", follow_ups.AnswerFollowupView.as_view(), name="answer_followup"),
        path("follow-ups/<int:pk>/answer/undo/", follow_ups.UndoAnswerView.as_view(), name="undo_followup_answer"),
        path("follow-ups/<int:pk>/report/", follow_ups.ReportFollowupView.as_view(), name="report_followup"),
        path("follow-ups/<int:pk>/drop/", follow_ups.DropFollowupView.as_view(), name="drop_followup"),
        path("follow-ups/<int:pk>/reopen/", follow_ups.ReopenFollowupView.as_view(), name="reopen_followup"),
        path("meetings/<int:pk>/follow-ups/create/", follow_ups.CreateFollowupView.as_view(), name="create_followup"),
    ),
]
