"""案件と記録票のページ."""

from django.urls import URLPattern, path, register_converter

from nerima_core.web.menu import in_menu
from nerima_core.web.service_views import ServiceFormView
from nerima_core.web.strike_outs import StrikeOutView
from registry.records.contracts.services.partners import PARTNER
from registry.records.contracts.views import (
    contracts,
    partner_page,
    partners,
    renewals,
    successions,
    supervision,
    supervision_files,
)
from registry.records.filings.views import cells, changes
from registry.records.importing import views as migration
from registry.records.interview import views as interview
from registry.records.papers.views import clauses, paper_parts, papers, supplements
from registry.records.planning.views import registrations
from registry.records.proposals.views import criteria, filing, late_reasons, lists, proposals, reviews, steps
from registry.records.register.views import endings, flows, record_ends, records, reversals
from registry.records.register_changes.views import RegisterChangesView
from registry.records.review.views import checks, inquiries
from registry.records.sheets.converters import RecordKindConverter
from registry.records.sheets.kinds import KINDS, RecordKind
from registry.records.sheets.views.data_categories import ConfirmDataCategoriesView
from registry.records.surveys.views import survey_sheets, surveys

# The addresses under which each kind has its list and its records.
_FOLDERS = {
    "linkage": "linkages",
    "out-of-purpose": "out-of-purpose",
    "outsourcing": "outsourcings",
    "provision": "provisions",
}

register_converter(RecordKindConverter, "kind")


def _of_kind(kind: RecordKind, folder: str) -> list[URLPattern]:
    """The list of a kind, and the page of one of its records."""
    return in_menu(
        kind.list_page,
        path(f"{folder}/", lists.RecordListView.as_view(), {"kind": kind}, name=kind.list_page),
        path(f"{folder}/<int:pk>/", records.view_record, {"kind": kind}, name=kind.view_page),
    )


def _of_use(step: str, view: type[ServiceFormView], name: str) -> URLPattern:
    return path(f"out-of-purpose/<int:pk>/{step}/", view.as_view(), name=name)


def _undo(step: str, view: type[reversals.UndoView], name: str) -> URLPattern:
    return path(f"records/<kind:kind>/<int:pk>/{step}/undo/", view.as_view(), name=name)


urlpatterns = [
    *in_menu(
        "proposal_list",
        path("proposals/", lists.ProposalListView.as_view(), name="proposal_list"),
        path("proposals/new/", proposals.CreateProposalView.as_view(), name="create_proposal"),
        path("proposals/find/", interview.find_procedures, name="find_procedures"),
        path("proposals/<int:pk>/resume/", interview.resume_proposal, name="resume_proposal"),
        path("records/<kind:kind>/<int:pk>/questions/", interview.answer_questions, name="answer_questions"),
        path("proposals/<int:pk>/", proposals.view_proposal, name="view_proposal"),
        path("proposals/<int:pk>/history/", proposals.proposal_history, name="proposal_history"),
        path("proposals/<int:pk>/checks/", checks.proposal_checks, name="proposal_checks"),
        path("proposals/<int:pk>/checks/<slug:rule>/answer/", checks.answer_check, name="answer_check"),
        path("proposals/<int:pk>/checks/<slug:rule>/take-back/", checks.take_back_answer, name="take_back_answer"),
        path("proposals/<int:pk>/edit/", proposals.EditProposalView.as_view(), name="edit_proposal"),
        path("proposals/<int:pk>/number/", filing.NumberProposalView.as_view(), name="number_proposal"),
        path(
            "proposals/<int:pk>/activity/new/", registrations.StartRegistrationView.as_view(), name="start_registration"
        ),
        path("proposals/<int:pk>/activity/link/", registrations.LinkActivityView.as_view(), name="link_activity"),
        path("proposals/<int:pk>/late/", late_reasons.ExplainLateFilingView.as_view(), name="explain_late_filing"),
        path("proposals/<int:pk>/filing/", filing.filing_text, name="filing_text"),
        path("proposals/<int:pk>/filing.txt", filing.export_filing_text, name="export_filing_text"),
        path("proposals/<int:pk>/filing.docx", filing.export_filing_word, name="export_filing_word"),
        path("proposals/<int:pk>/records/new/", proposals.AddRecordView.as_view(), name="add_record"),
        path("proposals/<int:pk>/comments/reply/", cells.ReplyOnProposalView.as_view(), name="answer_comments"),
        path("records/<kind:kind>/<int:pk>/draft/", cells.open_sheet, name="open_sheet"),
        path("records/<kind:kind>/<int:pk>/cell/", cells.AnswerCellView.as_view(), name="answer_cell"),
        path("records/<kind:kind>/<int:pk>/discard/", cells.discard_buffer, name="discard_buffer"),
        path("records/<kind:kind>/<int:pk>/clauses/", clauses.AttachClausesView.as_view(), name="attach_clauses"),
        path(
            "records/<kind:kind>/<int:pk>/clauses/remove/", clauses.RemoveClausesView.as_view(), name="remove_clauses"
        ),
        path("records/<kind:kind>/<int:pk>/sheet.pdf", records.print_record, name="print_record"),
        path("records/<kind:kind>/print/", lists.RecordListView.as_view(), name="print_records"),
        path("records/<kind:kind>/<int:pk>/remove/", cells.remove_record, name="remove_record"),
        path("records/<kind:kind>/<int:pk>/revise/", changes.ReviseRecordView.as_view(), name="revise_record"),
        path("records/<kind:kind>/<int:pk>/ending/", endings.AnswerEndingView.as_view(), name="answer_ending"),
        path("records/<kind:kind>/<int:pk>/correct/", records.CorrectRecordView.as_view(), name="correct_record"),
        path("records/<kind:kind>/<int:pk>/refresh/", records.RefreshRecordView.as_view(), name="refresh_record"),
        path("records/<kind:kind>/migrate/", migration.MigrateRecordView.as_view(), name="migrate_record"),
        path("records/<kind:kind>/<int:pk>/complete/", migration.CompleteRecordView.as_view(), name="complete_record"),
        path(
            "records/<kind:kind>/<int:pk>/data-categories/",
            ConfirmDataCategoriesView.as_view(),
            name="confirm_data_categories",
        ),
        path("records/<kind:kind>/<int:pk>/contract/", contracts.RecordContractView.as_view(), name="record_contract"),
        path("records/incomplete/", migration.IncompleteRecordListView.as_view(), name="incomplete_record_list"),
        path("records/<kind:kind>/<int:pk>/end/", record_ends.EndRecordView.as_view(), name="end_record"),
        path("records/<kind:kind>/<int:pk>/edit-end/", record_ends.EditEndView.as_view(), name="edit_end"),
        path(
            "activity-records/<int:pk>/end/",
            record_ends.EndActivityRecordsView.as_view(),
            name="end_activity_records",
        ),
        path("proposals/<int:pk>/papers/new/", papers.CreatePaperView.as_view(), name="create_paper"),
        path(
            "proposals/<int:pk>/papers/supplement/", supplements.SupplementPaperView.as_view(), name="supplement_paper"
        ),
        path("proposals/<int:pk>/papers/request/", supplements.RequestPaperView.as_view(), name="request_paper"),
        path(
            "proposals/<int:pk>/papers/request/cancel/",
            supplements.CancelPaperRequestView.as_view(),
            name="cancel_paper_request",
        ),
        path("proposals/<int:pk>/papers/submit/", supplements.SubmitPapersView.as_view(), name="submit_papers"),
        path("papers/<int:pk>/", papers.view_paper, name="view_paper"),
        path("papers/<int:pk>/edit/", papers.edit_paper, name="edit_paper"),
        path("papers/<int:pk>/autosave/", papers.autosave_paper, name="autosave_paper"),
        path("papers/<int:pk>/discard/", papers.discard_paper_buffer, name="discard_paper_buffer"),
        path("papers/<int:pk>/remove/", papers.RemovePaperView.as_view(), name="remove_paper"),
        path("papers/<int:pk>/correct/", papers.CorrectPaperView.as_view(), name="correct_paper"),
        path("papers/<int:pk>/paper.pdf", papers.print_paper, name="print_paper"),
        path("papers/<int:pk>/paper.docx", papers.export_paper, name="export_paper"),
        path("papers/<int:pk>/policies/", paper_parts.AttachPoliciesView.as_view(), name="attach_policies"),
        path("attachments/<int:pk>/", paper_parts.view_attachment, name="view_attachment"),
        path("paper-attachments/<int:pk>/own/", paper_parts.own_attachment, name="own_attachment"),
        path("attachments/<int:pk>/edit/", paper_parts.EditAttachmentView.as_view(), name="edit_attachment"),
        path("checklists/<int:pk>/", paper_parts.view_checklist, name="view_checklist"),
        path("checklists/<int:pk>/edit/", paper_parts.EditChecklistView.as_view(), name="edit_checklist"),
        path("checklists/<int:pk>/checklist.pdf", paper_parts.print_checklist, name="print_checklist"),
        path("proposals/<int:pk>/inquiries/new/", inquiries.AskInquiryView.as_view(), name="ask_inquiry"),
        path("inquiries/<int:pk>/", inquiries.view_inquiry, name="view_inquiry"),
        path("inquiries/<int:pk>/answer/", inquiries.AnswerInquiryView.as_view(), name="answer_inquiry"),
        path("inquiries/<int:pk>/again/", inquiries.AskAgainView.as_view(), name="ask_again"),
        path("inquiries/<int:pk>/close/", inquiries.CloseInquiryView.as_view(), name="close_inquiry"),
        path("inquiries/<int:pk>/reopen/", inquiries.ReopenInquiryView.as_view(), name="reopen_inquiry"),
    ),
    *(route for code, folder in _FOLDERS.items() for route in _of_kind(KINDS[code], folder)),
    *in_menu(
        "proposal_list",
        path("proposals/<int:pk>/request_approval/", reviews.RequestApprovalView.as_view(), name="request_approval"),
        path("proposals/<int:pk>/submit/", reviews.SubmitProposalView.as_view(), name="submit_proposal"),
        path("proposals/<int:pk>/approve/", reviews.ApproveProposalView.as_view(), name="approve_proposal"),
        path("proposals/<int:pk>/return/", reviews.ReturnProposalView.as_view(), name="return_proposal"),
        path("proposals/<int:pk>/accept/", reviews.AcceptProposalView.as_view(), name="accept_proposal"),
        path("proposals/<int:pk>/review/", reviews.review_proposal, name="review_proposal"),
        path("proposals/<int:pk>/decide/", steps.DecideProposalView.as_view(), name="decide_proposal"),
        path("proposals/<int:pk>/reject/", steps.RejectProposalView.as_view(), name="reject_proposal"),
        path("proposals/<int:pk>/report/", steps.ReportProposalView.as_view(), name="report_proposal"),
        path("proposals/<int:pk>/undo_decision/", steps.UndoDecisionView.as_view(), name="undo_decision"),
        path("proposals/<int:pk>/undo_acceptance/", steps.UndoAcceptanceView.as_view(), name="undo_acceptance"),
        path("proposals/<int:pk>/reopen/", steps.ReopenProposalView.as_view(), name="reopen_proposal"),
        path("proposals/<int:pk>/fulfil_conditions/", steps.FulfilConditionsView.as_view(), name="fulfil_conditions"),
        path("proposals/<int:pk>/undo_fulfilment/", steps.UndoFulfilmentView.as_view(), name="undo_fulfilment"),
        path("proposals/<int:pk>/undo_withdrawal/", steps.UndoWithdrawalView.as_view(), name="undo_withdrawal"),
        path("proposals/<int:pk>/withdraw/", steps.WithdrawProposalView.as_view(), name="withdraw_proposal"),
        _of_use("confirm_provision", steps.ConfirmProvisionView, "confirm_provision"),
        _of_use("object_to_provision", steps.ObjectToProvisionView, "object_to_provision"),
        _of_use("consent/withdraw", reversals.WithdrawConsentView, "withdraw_consent"),
        _of_use("consent/undo", reversals.UndoConsentWithdrawalView, "undo_consent_withdrawal"),
        _of_use("answer/undo", reversals.UndoProviderAnswerView, "undo_provider_answer"),
        _undo("remove", reversals.UndoRecordRemovalView, "undo_record_removal"),
        _undo("ending", reversals.UndoEndingAnswerView, "undo_ending_answer"),
        _undo("contract", reversals.UndoContractView, "undo_contract"),
        _undo("complete", reversals.UndoCompletionView, "undo_completion"),
        _undo("migrate", reversals.UndoMigrationView, "undo_migration"),
    ),
    *in_menu(
        "outsourcing_list",
        path("renewals/", renewals.RenewContractsView.as_view(), name="renew_contracts"),
        path("renewals/<int:pk>/", renewals.view_renewalbatch, name="view_renewalbatch"),
        path("renewals/<int:pk>/approve/", renewals.ApproveRenewalView.as_view(), name="approve_renewal"),
        path("renewals/<int:pk>/return/", renewals.ReturnRenewalView.as_view(), name="return_renewal"),
        path("renewals/<int:pk>/withdraw/", renewals.WithdrawRenewalView.as_view(), name="withdraw_renewal"),
        path("renewals/<int:pk>/undo/", renewals.UndoRenewalView.as_view(), name="undo_renewal"),
    ),
    path("flows/", flows.FlowListView.as_view(), name="flow_map"),
    path("register-changes/", RegisterChangesView.as_view(), name="register_changes"),
    *in_menu(
        "partner_list",
        path("partners/", partners.PartnerListView.as_view(), name="partner_list"),
        path("partners/new/", partners.CreatePartnerView.as_view(), name="create_partner"),
        path("partners/named/<path:name>/", partner_page.CompanyView.as_view(), name="view_partner_name"),
        path("partners/<int:pk>/", partner_page.PartnerView.as_view(), name="view_partner"),
        path("partners/<int:pk>/edit/", partners.EditPartnerView.as_view(), name="edit_partner"),
        path("partners/<int:pk>/edit/undo/", successions.UndoPartnerRenameView.as_view(), name="undo_partner_rename"),
        path(
            "partners/<int:pk>/strike-out/",
            StrikeOutView.as_view(kind=PARTNER, list_page=("相手方の台帳", "partner_list")),
            name="strike_out_partner",
        ),
        path("partners/<int:pk>/succeed/", successions.SucceedPartnerView.as_view(), name="succeed_partner"),
        path(
            "partners/<int:pk>/succeed/undo/",
            successions.UndoPartnerSuccessionView.as_view(),
            name="undo_partner_succession",
        ),
    ),
    path("criteria/", criteria.criterion_list, name="criterion_list"),
    *in_menu(
        "supervision_list inspection_list",
        path("records/<kind:kind>/<int:pk>/supervision/", supervision.SupervisionView.as_view(), name="supervision"),
        path(
            "records/<kind:kind>/<int:pk>/supervision/new/",
            supervision.AddSupervisionView.as_view(),
            name="add_supervision",
        ),
        path(
            "supervision/<int:pk>/files/new/",
            supervision_files.AttachSupervisionFileView.as_view(),
            name="attach_supervision_file",
        ),
        path(
            "supervision/<int:pk>/files/<int:row>/remove/",
            supervision_files.RemoveSupervisionFileView.as_view(),
            name="remove_supervision_file",
        ),
        path("supervision/inspections/", supervision.InspectionListView.as_view(), name="inspection_list"),
        path("supervision/", supervision.SupervisionListView.as_view(), name="supervision_list"),
        path(
            "supervision/<int:pk>/correct/",
            supervision.CorrectSupervisionView.as_view(),
            name="correct_supervision",
        ),
    ),
    *in_menu(
        "survey_list",
        path("surveys/", surveys.SurveyListView.as_view(), name="survey_list"),
        path("surveys/new/", surveys.OpenSurveyView.as_view(), name="open_survey"),
        path("surveys/<int:pk>/", surveys.ViewSurveyView.as_view(), name="view_survey"),
        path("surveys/<int:pk>/rows/", surveys.SurveyRowListView.as_view(), name="survey_row_list"),
        path("surveys/<int:pk>/refresh/", surveys.RefreshSurveyView.as_view(), name="refresh_survey"),
        path("surveys/<int:pk>/remind/", surveys.RemindSurveyView.as_view(), name="remind_survey"),
        path("surveys/<int:pk>/close/", surveys.CloseSurveyView.as_view(), name="close_survey"),
        path("surveys/<int:pk>/due/", surveys.MoveSurveyDueView.as_view(), name="move_survey_due"),
        path("surveys/<int:pk>/reopen/", surveys.ReopenSurveyView.as_view(), name="reopen_survey"),
    ),
    path("survey-sheets/", survey_sheets.SurveySheetListView.as_view(), name="survey_sheet_list"),
    *in_menu(
        "survey_list survey_sheet_list",
        path("survey-sheets/<int:pk>/", survey_sheets.view_surveysheet, name="view_surveysheet"),
        path("survey-sheets/<int:pk>/answer/", survey_sheets.AnswerSurveyView.as_view(), name="answer_survey"),
        path("survey-sheets/<int:pk>/submit/", survey_sheets.SubmitSurveyView.as_view(), name="submit_survey"),
        path("survey-sheets/<int:pk>/return/", survey_sheets.ReturnSurveyView.as_view(), name="return_survey"),
        path("survey-sheets/<int:pk>/sheet.pdf", survey_sheets.print_survey_sheet, name="print_survey_sheet"),
    ),
]
