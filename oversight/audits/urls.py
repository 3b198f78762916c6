"""監査と研修のページ."""

from django.urls import path

from nerima_core.web.menu import in_menu
from oversight.audits.rotation import views as rotation
from oversight.audits.views import changes, findings, papers, plans, printouts, results, roles, trail_checks, trainings

urlpatterns = [
    *in_menu(
        "audit_list",
        path("", plans.AuditListView.as_view(), name="audit_list"),
        path("plan/", plans.PlanAuditView.as_view(), name="plan_audit"),
        path("<int:pk>/", results.view_audit, name="view_audit"),
        path("<int:pk>/print/", printouts.print_audit, name="print_audit"),
        path("<int:pk>/edit/", plans.EditAuditView.as_view(), name="edit_audit"),
        path("<int:pk>/auditors/", plans.NameAuditorView.as_view(), name="name_auditor"),
        path("<int:pk>/auditors/<int:row>/remove/", plans.RemoveAuditorView.as_view(), name="remove_auditor"),
        path("<int:pk>/precheck/", results.audit_precheck, name="audit_precheck"),
        path("<int:pk>/answer/", results.AnswerAuditView.as_view(), name="answer_audit"),
        path("<int:pk>/evidence/", results.AttachAuditEvidenceView.as_view(), name="attach_audit_evidence"),
        path("<int:pk>/settle/", results.SettleAuditView.as_view(), name="settle_audit"),
        path("<int:pk>/reopen/", results.ReopenAuditView.as_view(), name="reopen_audit"),
        path("<int:pk>/drop/", plans.DropAuditView.as_view(), name="drop_audit"),
        path("<int:pk>/findings/new/", findings.AddFindingView.as_view(), name="add_finding"),
        path("rotation/", rotation.RotationListView.as_view(), name="rotation_list"),
        path("rotation/new/", rotation.PlanRotationView.as_view(), name="plan_rotation"),
        path("rotation/<int:pk>/turns/<int:row>/", rotation.AssignTurnView.as_view(), name="assign_turn"),
        path("rotation/<int:pk>/cancel/", rotation.CancelRotationView.as_view(), name="cancel_rotation"),
        path("rotation/<int:pk>/restore/", rotation.RestoreRotationView.as_view(), name="restore_rotation"),
        path("findings/", findings.FindingListView.as_view(), name="finding_list"),
        path("findings/<int:pk>/", findings.view_auditfinding, name="view_auditfinding"),
        path("findings/<int:pk>/print/", printouts.print_improvement, name="print_improvement"),
        path("findings/<int:pk>/edit/", findings.EditFindingView.as_view(), name="edit_finding"),
        path("findings/<int:pk>/due/", findings.MoveFindingDueView.as_view(), name="move_finding_due"),
        path("findings/<int:pk>/withdraw/", findings.WithdrawFindingView.as_view(), name="withdraw_finding"),
        path("findings/<int:pk>/improvement/", findings.ReportImprovementView.as_view(), name="report_improvement"),
        path("findings/<int:pk>/confirm/", findings.ConfirmImprovementView.as_view(), name="confirm_improvement"),
        path(
            "findings/<int:pk>/confirm/undo/",
            findings.UndoConfirmationView.as_view(),
            name="undo_improvement_confirmation",
        ),
        path("findings/<int:pk>/return/", findings.ReturnImprovementView.as_view(), name="return_improvement"),
        path("papers/draft/", papers.DraftAuditPaperView.as_view(), name="draft_audit_paper"),
        path("papers/<int:pk>/", papers.view_auditpaper, name="view_auditpaper"),
        path("papers/<int:pk>/print/", papers.print_audit_paper, name="print_audit_paper"),
        path("papers/<int:pk>/edit/", papers.EditAuditPaperView.as_view(), name="edit_audit_paper"),
        path("papers/<int:pk>/issue/", papers.IssueAuditPaperView.as_view(), name="issue_audit_paper"),
        path("papers/<int:pk>/drop/", papers.DropAuditPaperView.as_view(), name="drop_audit_paper"),
    ),
    *in_menu(
        "change_list",
        path("changes/", changes.ChangeListView.as_view(), name="change_list"),
        path("changes/evidence/", changes.change_evidence, name="change_evidence"),
        path("changes/unusual/", changes.unusual_changes, name="unusual_changes"),
        path("changes/<str:register>/<int:pk>/", changes.recorded_changes, name="recorded_changes"),
        path("changes/<str:register>/<int:pk>/evidence/", changes.record_evidence, name="record_evidence"),
    ),
    path("roles/", roles.RoleListView.as_view(), name="role_list"),
    *in_menu(
        "training_list",
        path("trainings/", trainings.TrainingListView.as_view(), name="training_list"),
        path("trainings/new/", trainings.RecordTrainingView.as_view(), name="record_training"),
        path("trainings/<int:pk>/", trainings.view_training, name="view_training"),
        path("trainings/<int:pk>/edit/", trainings.EditTrainingView.as_view(), name="edit_training"),
        path("trainings/<int:pk>/cancel/", trainings.CancelTrainingView.as_view(), name="cancel_training"),
    ),
    *in_menu(
        "trail_check_list",
        path("trail-checks/", trail_checks.TrailCheckListView.as_view(), name="trail_check_list"),
        path("trail-checks/new/", trail_checks.CheckTrailView.as_view(), name="check_trail"),
        path("trail-checks/<int:pk>/", trail_checks.view_trailcheck, name="view_trailcheck"),
    ),
]
