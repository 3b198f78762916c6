"""事故のページ."""

from django.urls import path

from incidents.case_page import views as desk
from incidents.cases.views import case, closing, dates, log, measures, relations, subcontracts
from incidents.duties.views import added_items, duties, tellings
from incidents.follow_up_notices import views as audiences
from incidents.public_explanation import views as account
from incidents.publication.views import postings, publication, years
from incidents.simple_cases import views as plain
from incidents.spreading.views import spread_answers, spreading
from incidents.statements import views as statements
from incidents.timeline import new_facts
from incidents.timeline import views as timeline
from nerima_core.web.menu import in_menu

urlpatterns = [
    *in_menu(
        "incident_list",
        path("", log.IncidentListView.as_view(), name="incident_list"),
        path("years/", years.incident_year, name="incident_year"),
        path("years/<int:year>.pdf", years.print_incident_year, name="print_incident_year"),
        path("years/<int:year>.docx", years.export_incident_year, name="export_incident_year"),
        path("years/<int:year>/edit/", years.EditYearlyTableView.as_view(), name="edit_yearly_table"),
        path("years/<int:year>/publish/", years.PublishYearlyTableView.as_view(), name="publish_yearly_table"),
        path("publish/", publication.publish_batch, name="publish_batch"),
        path("accounts/", account.confirm_accounts, name="confirm_accounts"),
        path("report/", case.ReportIncidentView.as_view(), name="report_incident"),
        path("<int:pk>/", desk.view_incident, name="view_incident"),
        path("<int:pk>/desk/", desk.advance_incident, name="advance_incident"),
        path("<int:pk>/account/", account.ConfirmExplanationView.as_view(), name="confirm_account"),
        path("<int:pk>/edit/", case.EditIncidentView.as_view(), name="edit_incident"),
        path("<int:pk>/related/new/", relations.ReportRelatedIncidentView.as_view(), name="report_related_incident"),
        path("<int:pk>/related/link/", relations.LinkRelatedIncidentView.as_view(), name="link_related_incident"),
        path("<int:pk>/knowing-day/", relations.ReviewKnowingDayView.as_view(), name="review_knowing_day"),
        path("<int:pk>/subcontract/", subcontracts.CheckSubcontractView.as_view(), name="check_subcontract"),
        path("<int:pk>/accept/", case.AcceptIncidentView.as_view(), name="accept_incident"),
        path("<int:pk>/settle/", plain.SettleIncidentView.as_view(), name="settle_incident"),
        path("<int:pk>/duties/", duties.AnswerDutiesView.as_view(), name="answer_duties"),
        path("<int:pk>/exempt-notice/", duties.ExemptNoticeView.as_view(), name="exempt_notice"),
        path("<int:pk>/added-items/", added_items.LimitAddedItemsView.as_view(), name="limit_added_items"),
        path("<int:pk>/severity/", duties.SettleSeverityView.as_view(), name="settle_severity"),
        path("<int:pk>/close/", closing.CloseIncidentView.as_view(), name="close_incident"),
        path("<int:pk>/reopen/", case.ReopenIncidentView.as_view(), name="reopen_incident"),
        path("<int:pk>/publication/", publication.DecidePublicationView.as_view(), name="decide_publication"),
        path("<int:pk>/publish/", publication.PublishIncidentView.as_view(), name="publish_incident"),
        path("<int:pk>/cancel/", case.CancelIncidentView.as_view(), name="cancel_incident"),
        path("<int:pk>/accept/undo/", case.UndoAcceptanceView.as_view(), name="undo_incident_acceptance"),
        path("<int:pk>/cancel/undo/", case.UndoCancellationView.as_view(), name="undo_incident_cancellation"),
        path("<int:pk>/timeline/", timeline.edit_timeline, name="edit_timeline"),
        path("<int:pk>/timeline/<int:row>/edit/", timeline.EditEventView.as_view(), name="edit_event"),
        path("<int:pk>/timeline/<int:row>/move/", timeline.MoveEventView.as_view(), name="move_event"),
        path("<int:pk>/timeline/<int:row>/remove/", timeline.RemoveEventView.as_view(), name="remove_event"),
        path("<int:pk>/new-facts/", new_facts.SendNewFactsView.as_view(), name="send_new_facts"),
        path("<int:pk>/new-facts/review/", new_facts.ReviewNewFactsView.as_view(), name="review_new_facts"),
        path("<int:pk>/updates/", audiences.WaiveUpdateView.as_view(), name="waive_update"),
        path("<int:pk>/tellings/", tellings.EditTellingsView.as_view(), name="edit_tellings"),
        path("<int:pk>/tellings/<int:row>/edit/", tellings.EditTellingView.as_view(), name="edit_telling"),
        path("<int:pk>/tellings/<int:row>/remove/", tellings.RemoveTellingView.as_view(), name="remove_telling"),
        path("<int:pk>/measures/", measures.EditMeasuresView.as_view(), name="edit_measures"),
        path("<int:pk>/measures/<int:row>/edit/", measures.EditMeasureView.as_view(), name="edit_measure"),
        path("<int:pk>/measures/<int:row>/remove/", measures.RemoveMeasureView.as_view(), name="remove_measure"),
        path("measures/<int:pk>/", measures.ReportMeasureView.as_view(), name="report_measure"),
        path("<int:pk>/statements/draft/", statements.DraftStatementView.as_view(), name="draft_statement"),
        path("<int:pk>/statements/<int:number>/", statements.view_statement, name="view_statement"),
        path("<int:pk>/statements/<int:number>/print/", statements.print_statement, name="print_statement"),
        path("<int:pk>/statements/<int:number>.docx", statements.export_statement, name="export_statement"),
        path("<int:pk>/statements/<int:number>/copy/", statements.copy_statement, name="copy_statement"),
        path(
            "<int:pk>/statements/<int:number>/redraft/", statements.RedraftSectionView.as_view(), name="redraft_section"
        ),
        path(
            "<int:pk>/statements/<int:number>/issue/", statements.IssueStatementView.as_view(), name="issue_statement"
        ),
        path(
            "<int:pk>/statements/<int:number>/complete/",
            statements.CompleteStatementView.as_view(),
            name="complete_statement",
        ),
        path("<int:pk>/statements/<int:number>/post/", postings.PostReleaseView.as_view(), name="post_release"),
        path(
            "<int:pk>/statements/<int:number>/take-down/",
            postings.TakeDownReleaseView.as_view(),
            name="take_down_release",
        ),
        path("<int:pk>/statements/<int:number>/drop/", statements.DropStatementView.as_view(), name="drop_statement"),
    ),
    *in_menu(
        "spread_list",
        path("spreads/", spreading.SpreadListView.as_view(), name="spread_list"),
        path("<int:pk>/spreads/new/", spreading.OpenSpreadView.as_view(), name="open_spread"),
        path("<int:pk>/spreads/<int:spread>/", spreading.ViewSpreadView.as_view(), name="view_spread"),
        path("<int:pk>/spreads/<int:spread>/remind/", spreading.RemindSpreadView.as_view(), name="remind_spread"),
        path("<int:pk>/spreads/<int:spread>/close/", spreading.CloseSpreadView.as_view(), name="close_spread"),
        path("<int:pk>/spreads/<int:spread>/due/", spreading.MoveSpreadDueView.as_view(), name="move_spread_due"),
        path("<int:pk>/spreads/<int:spread>/reopen/", spreading.ReopenSpreadView.as_view(), name="reopen_spread"),
        path(
            "spread-answers/<int:pk>/enter/", spread_answers.EnterSpreadAnswerView.as_view(), name="enter_spread_answer"
        ),
    ),
    path("date-echo/", dates.occurrence_echo, name="occurrence_echo"),
    path("spread-answers/", spread_answers.SpreadAnswerListView.as_view(), name="spread_answer_list"),
    *in_menu(
        "spread_list spread_answer_list",
        path("spread-answers/<int:pk>/", spread_answers.view_spreadanswer, name="view_spreadanswer"),
        path("spread-answers/<int:pk>/answer/", spread_answers.AnswerSpreadView.as_view(), name="answer_spread"),
        path("spread-answers/<int:pk>/report/", spread_answers.ReportFoundView.as_view(), name="report_found"),
        path("spread-answers/<int:pk>/link/", spread_answers.LinkFoundView.as_view(), name="link_found"),
    ),
]
