"""What outsiders read of a ward's incidents, and which of them are tasks."""

from django.apps import apps
from django.test import Client
from django.urls import reverse

_OWN_TO_A_WARD = ("id", "url")


def read():

    from tests.home.dashboards import groups  # it needs the models

    visitor = Client()
    entries = visitor.get(reverse("public_register_json", args=["incidents"])).json()["entries"]
    years = (
        apps.get_model("incidents.YearlyTable")
        .objects.filter(printed__isnull=False)
        .values_list("fiscal_year", flat=True)
    )
    codes = ("incident", "own_incidents", "publications", "yearly_tables", "new_facts", "open_reports", "measures")
    users = apps.get_model("organization.User").objects.filter(is_active=True).order_by("username")
    tasks = {
        user.username: {group.code: group.total for group in groups(user, only=codes) if group.total} for user in users
    }
    return {
        "entries": [{key: entry[key] for key in entry if key not in _OWN_TO_A_WARD} for entry in entries],
        "tables": [
            len(visitor.get(reverse("public_incident_year_json", args=[year])).json()["rows"]) for year in years
        ],
        "tasks": {username: counts for username, counts in tasks.items() if counts},
    }
