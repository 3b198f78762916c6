"""Addresses of the requests."""

from django.urls import path

from disclosures.appeals import views as appeals
from disclosures.case_page import views as desk
from disclosures.cases.views import closing, log, receiving, request_forms
from disclosures.deadlines import views as terms
from disclosures.decisions.views import deciding, referring
from disclosures.execution.views import afterwards, events, fees, slips
from disclosures.letters import views as letters
from disclosures.redaction import urls as redaction_urls
from disclosures.redaction.views import redaction
from disclosures.redaction.views.exposures import SettleExposuresView
from disclosures.requesters.views import looks, notes, people
from disclosures.requesters.views.name_searches import FindRequestsView
from disclosures.statistics import views as figures
from nerima_core.web.menu import in_menu

urlpatterns = [
    *in_menu(
        "request_list",
        path("", log.RequestListView.as_view(), name="request_list"),
        path("find/", FindRequestsView.as_view(), name="find_requests"),
        path("receive/", receiving.ReceiveRequestView.as_view(), name="receive_request"),
        path("<int:pk>/", desk.view_disclosurerequest, name="view_disclosurerequest"),
        path("<int:pk>/desk/", desk.advance_request, name="advance_request"),
        path("<int:pk>/again/", receiving.RepeatRequestView.as_view(), name="repeat_request"),
        path("<int:pk>/edit/", receiving.EditRequestView.as_view(), name="edit_request"),
        path("<int:pk>/day/", receiving.CorrectRequestDayView.as_view(), name="correct_request_day"),
        path("<int:pk>/strike-out/", receiving.StrikeOutRequestView.as_view(), name="strike_out_request"),
        path("<int:pk>/death/", people.RecordDeathView.as_view(), name="record_death"),
        path("<int:pk>/death/revoke/", people.RevokeDeathView.as_view(), name="revoke_death"),
        path("<int:pk>/requester/", people.LookAtRequesterView.as_view(), name="look_at_requester"),
        path("<int:pk>/requester/unlock/", people.UnlockRequesterView.as_view(), name="unlock_requester"),
        path("<int:pk>/requester/edit/", people.EditRequesterView.as_view(), name="edit_requester"),
        path("<int:pk>/exposures/", SettleExposuresView.as_view(), name="settle_exposures"),
        path("<int:pk>/notes/new/", notes.AddNoteView.as_view(), name="add_case_note"),
        path("<int:pk>/notes/wish/", notes.RecordWishView.as_view(), name="record_own_wish"),
        path("<int:pk>/notes/<int:row>/remove/", notes.RemoveNoteView.as_view(), name="remove_case_note"),
        path("<int:pk>/corrections/ask/", terms.AskRequestCorrectionView.as_view(), name="ask_request_correction"),
        path(
            "<int:pk>/corrections/<int:row>/settle/",
            terms.SettleRequestCorrectionView.as_view(),
            name="settle_request_correction",
        ),
        path(
            "<int:pk>/corrections/<int:row>/take-back/",
            terms.TakeBackRequestCorrectionView.as_view(),
            name="take_back_request_correction",
        ),
        path("<int:pk>/corrections/<int:row>/days/", terms.RescheduleView.as_view(), name="reschedule_correction"),
        path("<int:pk>/fee/", fees.RecordRequestFeeView.as_view(), name="record_request_fee"),
        path("<int:pk>/extend/", terms.ExtendRequestView.as_view(), name="extend_request"),
        path("<int:pk>/extend/again/", terms.ExtendAgainView.as_view(), name="extend_again"),
        path("<int:pk>/mass/", terms.NotifyMassView.as_view(), name="notify_mass"),
        path("<int:pk>/extension/take-back/", terms.TakeBackExtensionView.as_view(), name="take_back_extension"),
        path("<int:pk>/close/", closing.CloseRequestView.as_view(), name="close_request"),
        path("<int:pk>/reopen/", closing.ReopenRequestView.as_view(), name="reopen_request"),
        path("<int:pk>/erase/", closing.EraseRequestView.as_view(), name="erase_request"),
        path("<int:pk>/erasure.pdf", closing.print_erasure, name="print_erasure"),
        path("form/<slug:kind>/", request_forms.blank_request_form, name="blank_request_form"),
        path("form/<slug:kind>.docx", request_forms.export_blank_request_form, name="export_blank_request_form"),
        path("<int:pk>/form/", request_forms.print_request_form, name="print_request_form"),
        path("<int:pk>/letters/draft/", letters.DraftLetterView.as_view(), name="draft_letter"),
        path("<int:pk>/letters/<int:number>/", letters.view_letter, name="view_letter"),
        path("<int:pk>/letters/<int:number>/edit/", letters.EditLetterView.as_view(), name="edit_letter"),
        path("<int:pk>/letters/<int:number>/issue/", letters.IssueLetterView.as_view(), name="issue_letter"),
        path("<int:pk>/letters/<int:number>/redraft/", letters.RedraftLetterView.as_view(), name="redraft_letter"),
        path("<int:pk>/letters/<int:number>.docx", letters.export_letter, name="export_letter"),
        path("<int:pk>/letters/<int:number>/enclosure/", letters.print_enclosure, name="print_enclosure"),
        path("<int:pk>/letters/<int:number>/drop/", letters.DropLetterView.as_view(), name="drop_letter"),
        path("<int:pk>/letters/<int:number>/print/", letters.print_letter, name="print_letter"),
        path("<int:pk>/letters/<int:number>/address/", letters.print_address, name="print_address"),
    ),
    path("looks/", looks.LookListView.as_view(), name="look_list"),
    path("figures/", figures.request_figures, name="request_figures"),
    *in_menu(
        "check_redaction",
        path("redaction-check/", redaction.CheckRedactionView.as_view(), name="check_redaction"),
        path("redaction-check/<uuid:key>/", redaction.view_redaction, name="view_redaction"),
        path("redaction-check/<uuid:key>/flatten/", redaction.flatten_copy, name="flatten_copy"),
        path("redaction-check/<uuid:key>/<int:number>.jpg", redaction.copy_page, name="copy_page"),
    ),
]

# 所管課への照会.
urlpatterns += [path("referrals/", referring.ReferralListView.as_view(), name="referral_list")]
urlpatterns += in_menu(
    "referral_list request_list",
    path("referrals/<int:pk>/", referring.view_referral, name="view_referral"),
    path("referrals/<int:pk>/answer/", referring.AnswerReferralView.as_view(), name="answer_referral"),
    path("referrals/<int:pk>/person/", referring.IdentifyPersonView.as_view(), name="identify_person"),
    path("referrals/<int:pk>/remedy/", afterwards.RecordRemedyView.as_view(), name="record_remedy"),
    path("referrals/<int:pk>/return/", referring.ReturnReferralView.as_view(), name="return_referral"),
    path("referrals/<int:pk>/remove/", referring.RemoveReferralView.as_view(), name="remove_referral"),
)

urlpatterns += redaction_urls.urlpatterns

# 対象文書と決定.
urlpatterns += in_menu(
    "request_list",
    path("<int:pk>/refer/", referring.ReferRequestView.as_view(), name="refer_request"),
    path("<int:pk>/documents/", deciding.EditDocumentsView.as_view(), name="edit_documents"),
    path("<int:pk>/decide/", deciding.DecideRequestView.as_view(), name="decide_request"),
    path("<int:pk>/withdraw/", deciding.WithdrawRequestView.as_view(), name="withdraw_request"),
    path("<int:pk>/authority-loss/", deciding.ReportAuthorityLossView.as_view(), name="report_authority_loss"),
    path("<int:pk>/authority-loss/revoke/", deciding.RevokeAuthorityLossView.as_view(), name="revoke_authority_loss"),
    path("<int:pk>/outcomes/<int:row>/notify/", deciding.NotifyOutcomeView.as_view(), name="notify_outcome"),
    path("<int:pk>/outcomes/<int:row>/remove/", deciding.RemoveOutcomeView.as_view(), name="remove_outcome"),
    path("<int:pk>/outcomes/<int:row>/revise/", deciding.ReviseOutcomeView.as_view(), name="revise_outcome"),
    path("<int:pk>/outcomes/<int:row>/revise/undo/", deciding.AbandonRevisionView.as_view(), name="abandon_revision"),
)

# 第三者, 実施, 審査請求, 提供先.
urlpatterns += in_menu(
    "request_list",
    path("<int:pk>/third-parties/new/", afterwards.AskThirdPartyView.as_view(), name="ask_third_party"),
    path(
        "<int:pk>/third-parties/<int:row>/answer/", afterwards.AnswerThirdPartyView.as_view(), name="answer_third_party"
    ),
    path(
        "<int:pk>/third-parties/<int:row>/days/",
        terms.RescheduleView.as_view(rows="third_parties"),
        name="reschedule_hearing",
    ),
    path(
        "<int:pk>/third-parties/<int:row>/address/", afterwards.AddressView.as_view(), name="edit_third_party_address"
    ),
    path("<int:pk>/third-parties/<int:row>/tell/", afterwards.TellThirdPartyView.as_view(), name="tell_third_party"),
    path(
        "<int:pk>/third-parties/<int:row>/remove/", afterwards.RemoveThirdPartyView.as_view(), name="remove_third_party"
    ),
    path("<int:pk>/outcomes/<int:row>/execute/", afterwards.ExecuteDisclosureView.as_view(), name="execute_disclosure"),
    path("<int:pk>/outcomes/<int:row>/apply/", events.RecordApplicationView.as_view(), name="record_application"),
    path("<int:pk>/applications/<int:row>/remove/", events.RemoveApplicationView.as_view(), name="remove_application"),
    path("<int:pk>/outcomes/<int:row>/cost.pdf", slips.print_cost_notice, name="print_cost_notice"),
    path("<int:pk>/outcomes/<int:row>/pay/", events.RecordPaymentView.as_view(), name="record_payment"),
    path("<int:pk>/outcomes/<int:row>/cost-told/", events.TellCostView.as_view(), name="tell_cost"),
    path("<int:pk>/payments/<int:row>/remove/", events.RemovePaymentView.as_view(), name="remove_payment"),
    path("<int:pk>/payments/<int:row>/receipt.pdf", slips.print_receipt, name="print_receipt"),
    path("<int:pk>/return/", events.RecordRequestReturnView.as_view(), name="record_request_return"),
    path("<int:pk>/returns/<int:row>/revoke/", events.RevokeCopyReturnView.as_view(), name="revoke_copy_return"),
    path("<int:pk>/executions/<int:row>/remove/", afterwards.RemoveExecutionView.as_view(), name="remove_execution"),
    path("<int:pk>/outcomes/<int:row>/appeal/", appeals.FileAppealView.as_view(), name="file_appeal"),
    path("<int:pk>/appeals/inaction/", appeals.FileInactionAppealView.as_view(), name="file_inaction_appeal"),
    path("<int:pk>/appeals/<int:row>/join/", appeals.JoinAppealView.as_view(), name="join_appeal"),
    path("<int:pk>/parties/<int:row>/address/", afterwards.PartyAddressView.as_view(), name="edit_party_address"),
    path("<int:pk>/parties/<int:row>/agent/", appeals.PartyAgentView.as_view(), name="edit_party_agent"),
    path("<int:pk>/parties/<int:row>/notify/", appeals.NotifyPartyView.as_view(), name="notify_party"),
    path("<int:pk>/parties/<int:row>/remove/", appeals.RemoveParticipantView.as_view(), name="remove_participant"),
    path("<int:pk>/appeals/<int:row>/consult/", appeals.ConsultAppealView.as_view(), name="consult_appeal"),
    path("<int:pk>/appeals/<int:row>/report/", appeals.ReportAppealView.as_view(), name="report_appeal"),
    path("<int:pk>/appeals/<int:row>/report.pdf", appeals.appeal_report_pdf, name="appeal_report_pdf"),
    path("<int:pk>/appeals/<int:row>/rule/", appeals.RuleAppealView.as_view(), name="rule_appeal"),
    path("<int:pk>/appeals/<int:row>/rule/undo/", appeals.UndoRulingView.as_view(), name="undo_appeal_ruling"),
    path("<int:pk>/appeals/<int:row>/events/new/", appeals.RecordAppealEventView.as_view(), name="record_appeal_event"),
    path(
        "<int:pk>/appeal-events/<int:row>/remove/", appeals.RemoveAppealEventView.as_view(), name="remove_appeal_event"
    ),
    path("<int:pk>/appeals/<int:row>/stay/", appeals.StayView.as_view(), name="stay_disclosure"),
    path("<int:pk>/appeals/<int:row>/stay/lift/", appeals.LiftStayView.as_view(), name="lift_stay"),
    path("<int:pk>/appeals/<int:row>/stay/decide/", appeals.DecideStayView.as_view(), name="decide_stay"),
    path("<int:pk>/appeals/<int:row>/review/", appeals.MoveReviewView.as_view(), name="move_appeal_review"),
    path("<int:pk>/parties/<int:row>/public/", appeals.BeginPublicNoticeView.as_view(), name="begin_public_notice"),
    path(
        "<int:pk>/parties/<int:row>/public/complete/",
        appeals.CompletePublicNoticeView.as_view(),
        name="complete_public_notice",
    ),
    path("<int:pk>/appeals/<int:row>/withdraw/", appeals.WithdrawAppealView.as_view(), name="withdraw_appeal"),
    path("<int:pk>/appeals/<int:row>/board/", appeals.WithdrawConsultationView.as_view(), name="withdraw_consultation"),
    path("<int:pk>/appeals/<int:row>/decide/", appeals.RedecideView.as_view(), name="redecide_appeal"),
    path("<int:pk>/appeals/<int:row>/remove/", appeals.RemoveAppealView.as_view(), name="remove_appeal"),
    path("<int:pk>/remedy/", afterwards.RecordRequestRemedyView.as_view(), name="record_request_remedy"),
    path("<int:pk>/recipients/new/", afterwards.ListRecipientsView.as_view(), name="list_recipients"),
    path("<int:pk>/recipients/<int:row>/tell/", afterwards.TellRecipientView.as_view(), name="tell_recipient"),
    path("<int:pk>/recipients/<int:row>/remove/", afterwards.RemoveRecipientView.as_view(), name="remove_recipient"),
)
