"""個人情報ファイルのページ, under personal-files/; a file is addressed by itself, a step by its version."""

from django.urls import path

from nerima_core.web.menu import in_menu
from registry.file_register import correction_views, publication_views, reading, scan_views, step_views, views
from registry.file_register.services.corrections import FILES
from registry.filing.procedure.views import step_urls

urlpatterns = in_menu(
    "personal_file_list",
    path("", views.PersonalFileListView.as_view(), name="personal_file_list"),
    path("print/", views.PersonalFileListView.as_view(), name="print_file_entries"),
    path("publish-migrated/", publication_views.PublishMigratedFilesView.as_view(), name="publish_migrated_files"),
    path("<int:pk>/", views.view_personalfile, name="view_personalfile"),
    path("<int:pk>/count/", step_views.CountPersonalFileView.as_view(), name="count_personal_file"),
    path("<int:pk>/counts/<int:count>/correct/", step_views.CorrectFileCountView.as_view(), name="correct_file_count"),
    path("<int:pk>/publish/", step_views.PublishFileEntryView.as_view(), name="publish_file_entry"),
    path("<int:pk>/correct-entry/", step_views.CorrectFileEntryView.as_view(), name="correct_file_entry"),
    path("<int:pk>/remove-entry/", step_views.RemoveFileEntryView.as_view(), name="remove_file_entry"),
    path(
        "<int:pk>/entries/<int:entry>/correct-days/",
        step_views.CorrectEntryDaysView.as_view(),
        name="correct_entry_days",
    ),
    path("versions/<int:pk>/print/", views.print_file_entry, name="print_file_entry"),
    path("versions/<int:pk>/entry.docx", views.export_file_entry, name="export_file_entry"),
    path("versions/<int:pk>/scans/new/", scan_views.AttachFileScanView.as_view(), name="attach_file_scan"),
    path("scans/<int:pk>/remove/", scan_views.RemoveFileScanView.as_view(), name="remove_file_scan"),
    path("versions/<int:pk>/link/", step_views.LinkFileActivityView.as_view(), name="link_file_activity"),
    path(
        "versions/<int:pk>/request-abolition/",
        step_views.RequestFileAbolitionView.as_view(),
        name="request_file_abolition",
    ),
    *step_urls(
        FILES, queryset=views.VERSION_ROWS, template_name="file_register/step.html", read_lines=reading.step_lines
    ),
    path("versions/<int:pk>/rename/", step_views.RenameFileSectionView.as_view(), name="rename_file_section"),
    path("versions/<int:pk>/abolish/", step_views.AbolishPersonalFileView.as_view(), name="abolish_personal_file"),
    path(
        "versions/<int:pk>/correct/", correction_views.CorrectPersonalFileView.as_view(), name="correct_personal_file"
    ),
)
