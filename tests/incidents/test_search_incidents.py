"""事故の検索: a case is found by its texts and those of its parts, and only by those who may see it."""

import json
import logging
from datetime import date
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse

from incidents.cases.services.measures import edit_measures
from incidents.cases.services.reporting import cancel_incident
from incidents.duties.services.tellings import edit_tellings, remove_telling
from incidents.models import CauseCode, IncidentKind
from incidents.timeline.chronicle_reading import read
from incidents.timeline.services import edit_timeline
from nerima_core.common.wareki import PartialDate
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.search import queries, writing
from registry.records.models import Partner
from tests.ending import end_transaction, written_documents
from tests.incidents.factories import IncidentKindFactory, reported
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, UserFactory
from tests.records.cast import somebody
from tests.wards import shared
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines]
TODAY = date(2024, 6, 1)


def found(text, user=SYSTEM):
    return [(hit.kind, hit.identity) for hit in queries.find(text, actor=user).hits]


def told_case():
    department = DepartmentFactory(name="国保年金課")
    kind = IncidentKindFactory(name="誤送付")
    cause = CauseCode(name="宛名の確認不足", position=1).save_as(SYSTEM, action="load_demo")
    partner = Partner(name="株式会社ためし印刷", token="6a1d6ab8-3a5e-4b0e-9d0e-0a6f9c1b2d3e").save_as(
        SYSTEM, action="load_demo"
    )
    incident = reported(
        department, title="医療費通知の封入誤り", kind=kind, summary="二つ折りの葉書を同封", cause_code=cause,
        cause="二重点検をしていない", partner=partner, data_items="被保険者番号", actor_note="区内病院",
    )  # fmt: skip
    edit_timeline(incident, lines=read("R6.5.10 差出人から電話").lines, actor=SYSTEM)
    edit_measures(incident, values={"text": "窓開き封筒に改める"}, on=TODAY, actor=SYSTEM)
    values = {"audience": "persons", "told_on": PartialDate.of(date(2024, 5, 11)), "asked": "葉書の返送"}
    telling = edit_tellings(incident, values=values, on=TODAY, actor=SYSTEM)
    end_transaction()
    return incident, telling


SEES = dict.fromkeys(["担当", "課長", "情報公開課", "監査"], True)
SEES |= dict.fromkeys(["他課の担当", "情報政策課", "管理者"], False)


def test_only_those_who_may_see_a_case_find_and_count_it():
    department = DepartmentFactory(name="国保年金課")
    incident = reported(department, title="ほかに無い件名")
    end_transaction()  # else the first turn would write its search document and take it back
    for who, sees in SEES.items():
        with rolled_back(who):
            user = somebody(who, department)
            answer = queries.find("ほかに無い件名", actor=user)
            assert [hit.identity for hit in answer.hits] == ([incident.pk] if sees else [])
            assert answer.total == int(sees)


def test_nobody_without_a_role_and_nobody_outside_finds_a_case():
    reported(title="ほかに無い件名")
    assert found("ほかに無い件名", UserFactory()) == []
    assert queries.find("ほかに無い件名", actor=None).total == 0
    assert not written_documents().filter(audience__in=["staff", "public"], kind="incident").exists()


def test_a_cancelled_case_is_found_as_such():
    incident = reported(title="取り違えた報告")
    cancel_incident(incident, reason="事故ではなかった", actor=SYSTEM)
    page = signed_in(Role.OFFICE).get(reverse("search"), {"q": "取り違えた報告"})
    assert "取消" in page.content.decode()


def test_what_is_written_and_found_of_a_case_stays_out_of_the_logs(caplog):
    with caplog.at_level(logging.INFO):
        told_case()
        signed_in(Role.OFFICE).get(reverse("search"), {"q": "差出人"})
    assert not [word for word in ("二つ折り", "差出人") if word in caplog.text]


class TestACaseWithAllItsParts:
    _case, told = shared(told_case, scope="class")

    def test_a_case_is_found_by_its_own_words_and_by_those_of_its_parts(self, told):
        incident, _ = told
        texts = [
            "医療費通知", "二つ折り", "二重点検", "被保険者番号", "区内病院", "誤送付", "宛名の確認", "㈱ためし印刷",
            "国保年金課", "差出人", "窓開き", "返送", "葉書 封筒",
        ]  # fmt: skip
        for text in texts:
            with rolled_back(text):
                assert found(text) == [("incident", incident.pk)]

    def test_what_is_taken_out_is_found_no_longer_and_a_new_name_at_once(self, told):
        incident, telling = told
        remove_telling(telling, reason="二重に記入したため", actor=SYSTEM)
        assert found("返送") == []
        kind = IncidentKind.objects.get()
        kind.name = "送り先の誤り"
        kind.save_as(SYSTEM, action="load_demo")
        assert found("送り先") == [("incident", incident.pk)]

    def test_the_search_page_shows_the_case_with_its_kind_and_departments_and_narrows_to_cases(self, told):
        incident, _ = told
        page = signed_in(Role.OFFICE).get(reverse("search"), {"q": "差出人", "kind": "incident"})
        words = page.content.decode()
        assert (page.status_code, incident.get_absolute_url() in words) == (200, True)
        assert "誤送付　令和6年5月　国保年金課" in words
        assert "所管課から報告" in words

    def test_the_command_finds_cases_and_writing_everything_anew_changes_nothing(self, told):
        incident, _ = told
        out = StringIO()
        call_command("search", "差出人", stdout=out)
        (line,) = json.loads(out.getvalue())
        assert (line["kind"], line["id"]) == ("incident", incident.pk)
        before = list(written_documents().order_by("pk").values_list("pk", "all_key"))
        assert writing.rebuild()["incident"] == 1
        assert list(written_documents().order_by("pk").values_list("pk", "all_key")) == before
