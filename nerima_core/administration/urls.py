"""URLs of the administration pages: departments, users, master data, layouts, jobs, notices, imports and more."""

from django.urls import path

from nerima_core.administration.views import (
    access_changes,
    closed_days,
    features,
    import_review,
    imports,
    initial_passwords,
    layouts,
    master_changes,
    masters,
    notices,
    organization,
    outgoing_files,
    saved_lists,
    staff_moves,
)
from nerima_core.organization.models import ChangeKind
from nerima_core.web.menu import in_menu

urlpatterns = [
    path("modules/", features.ChooseModulesView.as_view(), name="choose_modules"),
    *in_menu(
        "department_list",
        path("departments/", organization.DepartmentListView.as_view(), name="department_list"),
        path("departments/reorganize/", organization.reorganize, name="reorganize"),
        path(
            "departments/changes/<int:pk>/cancel/",
            staff_moves.CancelChangeView.as_view(kind=ChangeKind.REORGANIZATION),
            name="cancel_reorganization",
        ),
        path("departments/<int:pk>/", organization.view_department, name="view_department"),
    ),
    *in_menu(
        "master_list",
        path("masters/", masters.MasterIndexView.as_view(), name="master_list"),
        path("closed-days/", closed_days.closed_day_list, name="closed_day_list"),
        path("masters/<slug:code>/", masters.MasterRowsView.as_view(), name="master_rows"),
        path("masters/<slug:code>/new/", masters.CreateMasterView.as_view(), name="create_master"),
        path("masters/<slug:code>/change/", master_changes.ChangeMasterView.as_view(), name="change_master"),
        path("masters/<slug:code>/<int:pk>/", masters.MasterDetailView.as_view(), name="view_master"),
        path("masters/<slug:code>/<int:pk>/edit/", masters.EditMasterView.as_view(), name="edit_master"),
        path("masters/<slug:code>/<int:pk>/end/", masters.EndMasterView.as_view(), name="end_master"),
    ),
    path("files/<int:pk>/findings/", outgoing_files.file_findings, name="file_findings"),
    path("files/<int:pk>/clear/", outgoing_files.ClearFileView.as_view(), name="clear_file"),
    path("files/exposures/", outgoing_files.ReviewExposuresView.as_view(), name="review_exposures"),
    path("saved-lists/save/", saved_lists.save_list, name="save_list"),
    path("saved-lists/<int:pk>/remove/", saved_lists.remove_saved_list, name="remove_saved_list"),
    path("notices/", notices.NoticeListView.as_view(), name="notice_list"),
    path("notices/read-all/", notices.ReadAllNoticesView.as_view(), name="read_all_notices"),
    path("notices/mail/", notices.ChooseMailView.as_view(), name="choose_mail"),
    path("notices/<int:pk>/read/", notices.read_notice, name="read_notice"),
    *in_menu(
        "people_list",
        path("people/", organization.PeopleListView.as_view(), name="people_list"),
        path("people/hand-over/", organization.hand_over, name="hand_over"),
        path("people/moves/", staff_moves.move_staff, name="move_staff"),
        path("people/moves/<int:pk>/cancel/", staff_moves.CancelChangeView.as_view(), name="cancel_moves"),
        path("people/stand-in/", organization.StandInView.as_view(), name="stand_in"),
        path(
            "people/first-passwords/", initial_passwords.IssueFirstPasswordsView.as_view(), name="issue_first_passwords"
        ),
        path("access-changes/", access_changes.AccessChangeListView.as_view(), name="access_change_list"),
        path(
            "access-changes/<int:pk>/approve/",
            access_changes.ApproveAccessChangeView.as_view(),
            name="approve_access_change",
        ),
        path(
            "access-changes/<int:pk>/reject/",
            access_changes.RejectAccessChangeView.as_view(),
            name="reject_access_change",
        ),
    ),
    *in_menu(
        "job_list",
        path("jobs/", notices.JobListView.as_view(), name="job_list"),
        path("jobs/<int:pk>/", notices.view_job, name="view_job"),
        path("jobs/<int:pk>/cancel/", notices.cancel_job, name="cancel_job"),
        path("jobs/<int:pk>/restart/", notices.restart_job, name="restart_job"),
    ),
    *in_menu(
        "system_state",
        path("jobs/all/", notices.WorkQueueView.as_view(), name="work_queue"),
    ),
    *in_menu(
        "layout_list",
        path("layouts/", layouts.LayoutListView.as_view(), name="layout_list"),
        path("layouts/adopt/", layouts.AdoptAllLayoutsView.as_view(), name="adopt_all_layouts"),
        path("layouts/new/", layouts.CreateOwnLetterView.as_view(), name="create_own_letter"),
        path("layouts/<slug:code>/edit/", layouts.EditLayoutView.as_view(), name="edit_layout"),
        path("layouts/<slug:code>/adopt/", layouts.AdoptLayoutView.as_view(), name="adopt_layout"),
        path("layouts/<slug:code>/adopt/undo/", layouts.UndoAdoptionView.as_view(), name="undo_adoption"),
        path("layouts/<slug:code>/end/", layouts.EndOwnLetterView.as_view(), name="end_own_letter"),
    ),
    *in_menu(
        "import_list",
        path("imports/", imports.ImportListView.as_view(), name="import_list"),
        path("imports/into/<slug:code>/", imports.ImportRegisterView.as_view(), name="import_register"),
        path("imports/into/<slug:code>/blank/", imports.blank_table, name="blank_table"),
        path("imports/<int:pk>/", import_review.ViewImportView.as_view(), name="view_import"),
        path("imports/<int:pk>/columns/", imports.ImportColumnsView.as_view(), name="import_columns"),
        path("imports/<int:pk>/values/", imports.ImportValuesView.as_view(), name="import_values"),
        path("imports/<int:pk>/operate/", import_review.OperateView.as_view(), name="operate_on_import"),
        path("imports/<int:pk>/targets/", import_review.TargetsView.as_view(), name="target_import_columns"),
        path("imports/<int:pk>/answer/", import_review.AnswerView.as_view(), name="answer_import_question"),
        path("imports/<int:pk>/correct/", import_review.CorrectView.as_view(), name="correct_import_value"),
        path("imports/<int:pk>/step-back/", import_review.StepBackView.as_view(), name="step_back_import"),
        path("imports/<int:pk>/check/", imports.check_import, name="check_import"),
        path("imports/<int:pk>/confirm/", imports.confirm_import, name="confirm_import"),
        path("imports/<int:pk>/cancel/", imports.cancel_import, name="cancel_import"),
        path("imports/<int:pk>/errors/", imports.import_errors, name="import_errors"),
    ),
]
