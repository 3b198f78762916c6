"""はじめの画面."""

from django.urls import path

from home import administration, first_steps, manual, outlook, searching, starting, trail, views
from home.due import views as due
from web.menu import in_menu

urlpatterns = [
    path("", views.home, name="home"),
    path("menu-counts/", views.menu_counts, name="menu_counts"),
    path("date-echo/", views.date_echo, name="date_echo"),
    path("trail-state/", trail.trail_state, name="trail_state"),
    path("stopped-parts/", administration.stopped_parts, name="stopped_parts"),
    path("year-so-far/", outlook.year_so_far, name="year_so_far"),
    path("next-meeting/", outlook.next_meeting, name="next_meeting"),
    path("manual/", manual.manual, name="manual"),
    path("manual/<slug:slug>/", manual.manual_task, name="manual_task"),
    path("search/", searching.search, name="search"),
    *in_menu(
        "due_calendar",
        path("calendar/", due.due_calendar, name="due_calendar"),
        path("calendar/due.ics", due.due_calendar_file, name="due_calendar_file"),
    ),
    *in_menu(
        "first_steps",
        path("first-steps/", first_steps.first_steps, name="first_steps"),
        path("first-steps/choices/", starting.starting_choices, name="starting_choices"),
    ),
]
