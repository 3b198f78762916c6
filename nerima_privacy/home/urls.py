"""はじめの画面."""

from django.urls import path

from nerima_core.web.menu import in_menu
from nerima_privacy.home import blank_forms, manual, permission_table, searching, setup_views, starting, views
from nerima_privacy.home.deadline_calendar import views as due

urlpatterns = [
    path("", views.home, name="home"),
    path("welcome/dismiss/", views.dismiss_welcome, name="dismiss_welcome"),
    path("menu-counts/", views.menu_counts, name="menu_counts"),
    path("date-echo/", views.date_echo, name="date_echo"),
    path("manual/", manual.manual, name="manual"),
    path("manual/<slug:slug>/", manual.manual_task, name="manual_task"),
    path("permissions/", permission_table.permission_table, name="permission_table"),
    path("search/", searching.search, name="search"),
    path("blank-forms/<slug:code>/", blank_forms.print_blank_form, name="print_blank_form"),
    *in_menu(
        "due_calendar",
        path("calendar/", due.due_calendar, name="due_calendar"),
        path("calendar/due.ics", due.due_calendar_file, name="due_calendar_file"),
    ),
    *in_menu(
        "first_steps",
        path("first-steps/", setup_views.first_steps, name="first_steps"),
        path("first-steps/answers/", setup_views.answer_first_questions, name="answer_first_questions"),
        path("first-steps/choices/", starting.starting_choices, name="starting_choices"),
    ),
]
