"""公表のページ: addresses that never change (docs/decisions/0005-what-is-public.md)."""

from django.urls import path, register_converter
from django.urls.converters import StringConverter

from nerima_privacy.public import (
    annual,
    assessments,
    councils,
    meetings,
    opinions,
    pictures,
    request_guide,
    views,
    yearly,
)
from nerima_privacy.public.registers import KINDS, REGISTERS


class RegisterConverter(StringConverter):
    """The code of a public register."""

    regex = "|".join(REGISTERS)


class KindConverter(StringConverter):
    """What an entry is about: a file keeps its address when it moves from one register of files to the other."""

    regex = "|".join(KINDS)


register_converter(RegisterConverter, "public_register")
register_converter(KindConverter, "public_kind")

urlpatterns = [
    path("", views.front, name="public_front"),
    path("search/", views.search, name="public_search"),
    path("requests/", request_guide.guide, name="public_request_guide"),
    path("requests/<slug:kind>.pdf", request_guide.form_pdf, name="public_request_form_pdf"),
    path("requests/<slug:kind>.docx", request_guide.form_word, name="public_request_form_word"),
    path("open-data/", views.open_data_page, name="public_open_data"),
    path("council/", councils.minutes_list, name="public_minutes_list"),
    path("council/<uuid:key>/", councils.minutes, name="public_minutes"),
    path("council/<uuid:key>.pdf", councils.minutes_pdf, name="public_minutes_pdf"),
    path("council/meetings/<uuid:key>/", meetings.page, name="public_meeting"),
    path("council/opinions/<uuid:key>/", opinions.page, name="public_opinion"),
    path("council/opinions/<uuid:key>.pdf", opinions.pdf, name="public_opinion_pdf"),
    path("incident-tables/<int:year>/", yearly.incident_year, name="public_incident_year"),
    path("incident-tables/<int:year>.pdf", yearly.incident_year_pdf, name="public_incident_year_pdf"),
    path("incident-tables/<int:year>.csv", yearly.incident_year_csv, name="public_incident_year_csv"),
    path("incident-tables/<int:year>.json", yearly.incident_year_json, name="public_incident_year_json"),
    path("reports/", annual.report_list, name="public_report_list"),
    path("reports/<int:year>/", annual.report, name="public_report"),
    path("reports/<int:year>.pdf", annual.report_pdf, name="public_report_pdf"),
    path("reports/<int:year>/pictures/", pictures.report_pictures, name="public_report_pictures"),
    path("reports/<int:year>.csv", pictures.report_csv, name="public_report_csv"),
    path("reports/<int:year>.json", pictures.report_json, name="public_report_json"),
    path("assessments/", assessments.page, name="public_assessments"),
    path("assessments/<int:pk>.<slug:suffix>", assessments.file, name="public_assessment_file"),
    path("changes.atom", views.feed, name="public_feed"),
    path("schema/<public_register:register>.json", views.schema, name="public_schema"),
    path("<public_register:register>/", views.register_page, name="public_register"),
    path("<public_register:register>.csv", views.register_csv, name="public_register_csv"),
    path("<public_register:register>.json", views.register_json, name="public_register_json"),
    path("<public_kind:kind>/<uuid:key>/", views.entry, name="public_entry"),
    path("<public_kind:kind>/<uuid:key>.json", views.entry_json, name="public_entry_json"),
    path("<public_kind:kind>/<uuid:key>.pdf", views.entry_pdf, name="public_entry_pdf"),
]
