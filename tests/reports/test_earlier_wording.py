"""A table that was issued before tables said ごろ and （推定） is not outdated by those words."""

import pytest

from incidents.cases.reopened_duties import outdated_yearly_tables
from incidents.models import YearlyTable
from nerima_core.history.write_context import SYSTEM
from nerima_privacy.reports import incident_table
from nerima_privacy.reports.corrections import corrections
from tests.incidents.factories import confirmed, known
from tests.public.factories import ward
from tests.reports.factories import issued, table_issued

pytestmark = pytest.mark.django_db


def test_an_earlier_table_and_its_report_are_outdated_only_by_changed_facts():
    ward()
    incident = known(occurred_on="令和6年5月ごろ", cause="確認不足", cause_certainty="presumed", has_private_note=True)
    confirmed(incident, summary="誤送付しました。")
    table = table_issued()
    (row,) = table.printed["rows"]
    assert (row["month"], row["cause"]) == ("6年5月ごろ", "確認不足（推定）")
    assert incident_table.data_of(row)["month"] == "2024-05"
    assert outdated_yearly_tables(YearlyTable.objects.all()) == []

    earlier = {key: table.printed[key] for key in ("year", "breaks", "repeats_kind", "corrections")}
    earlier["rows"] = [row | {"month": "6年5月", "cause": "確認不足"}]
    table.store_as(SYSTEM, action="load_demo", printed=earlier)
    assert outdated_yearly_tables(YearlyTable.objects.all()) == []
    report = issued()
    assert corrections(report) == []
    incident.store_as(SYSTEM, action="edit_incident", cause="設定の誤り")
    confirmed(incident, summary="誤送付しました。")
    assert (outdated_yearly_tables(YearlyTable.objects.all()), len(corrections(report))) == ([table], 1)
