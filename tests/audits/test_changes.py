"""変更の記録: the auditor finds who changed what, sees any record on any day, and what is unusual."""

from copy import deepcopy
from datetime import datetime, time

import pytest
from django.apps import apps
from django.core.management import call_command
from django.db.models import JSONField
from django.urls import reverse
from django.utils import timezone

from nerima_core.history.chain import tables
from nerima_core.history.changes import UNLISTED_FIELDS
from nerima_core.history.links import Link
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing.layout_parts import PRINTED
from nerima_core.printing.layouts import read_seeds
from nerima_core.printing.models import SheetLayout
from oversight.audits.models import IndexedChange, WatchPolicy
from oversight.audits.trail import codes, display, registers
from tests.audits.change_search import listed
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.factories import PERSON, received
from tests.ending import end_transaction
from tests.exported import read_table
from tests.incidents.pages import signed_in
from tests.organization.factories import DepartmentFactory, person
from tests.records.factories import decided, the_record
from tests.seeds import seed_layouts

pytestmark = pytest.mark.django_db
LIST = reverse("change_list")


@pytest.fixture
def auditor():
    return signed_in(Role.AUDITOR, DepartmentFactory(name="監査事務局"))


def at(text):
    return timezone.make_aware(datetime.fromisoformat(text))


def rename(department, name, actor=SYSTEM, *, reason="", when=None):
    """A change by `actor`, as if it had been written at `when`."""
    department.name, department._history_date = name, when or timezone.now()
    department.save_as(actor, action="edit_organization", reason=reason)
    end_transaction()


def found(client, **asked):
    return [(row.subject, row.changes) for row in listed(client.get(LIST, asked))]


@pytest.mark.both_engines
def test_a_change_is_found_by_each_thing_that_is_known_of_it(auditor):
    department = DepartmentFactory(name="収納課")
    clerk = person(Role.CLERK, department)
    rename(department, "髙橋課", clerk, reason="課の名称.csv")
    renamed = [("区民部 髙橋課", [["名称", "収納課", "髙橋課"]])]
    today = timezone.localdate().isoformat()
    about = {"register": "organization.department", "field": "名称"}
    for asked in ({"q": "高橋"}, {"who": clerk.name}, {"reason": "名称.csv"}, {"since": today, "until": today}):
        assert found(auditor, **about, **asked)[0] == renamed[0]
    assert found(auditor, actor=clerk.pk) == renamed
    for asked in ({"q": "税務"}, {"who": "だれか"}, {"until": "R3.4.1"}, {"register": "audits.audit"}):
        assert found(auditor, **about | asked) == []
    assert auditor.get(LIST, {"since": "R3.4.1", "until": "R3.3.1"}).status_code == 422


def test_the_columns_sort_filter_and_count_for_the_files(auditor):
    for name in ("b課", "c課", "a課"):
        rename(DepartmentFactory(name=f"旧{name}"), name, reason="改称")
    asked = {"reason": "改称", "f.台帳": "organization", "sort": "-対象", "tally": "操作者"}
    page = auditor.get(LIST, asked)
    assert (len(listed(page)), page.context["list"]["tally"].total) == (3, 3)
    found = auditor.get(LIST, asked | {"format": "json"}).json()
    assert [row["対象"][-2:] for row in found["rows"]] == ["c課", "b課", "a課"]
    assert [one["text"] for one in found["conditions"][2:]] == ["改称", "台帳：組織・利用者"]
    assert auditor.get(LIST, {"since": "いつか", "format": "json"}).status_code == 400
    evidence = auditor.get(reverse("change_evidence"), {"f.日時.from": "いつか"})
    assert "適用していません" in evidence.text


def test_the_file_of_a_search_starts_no_formula(auditor):
    department = DepartmentFactory(name="収納課")
    rename(department, "税務課", reason="=HYPERLINK(1)")
    answer = auditor.get(LIST, {"reason": "=HYPERLINK", "export": "csv-utf8"})
    assert b'"=HYPERLINK' not in answer.content
    (row,) = read_table("a.csv", answer.content).rows
    assert row.cells[7:10] == ["名称：収納課 → 税務課", "=HYPERLINK(1)", "名称：収納課 → 税務課"]


@pytest.mark.both_engines
def test_the_index_can_be_made_anew_from_the_chain(auditor):
    rename(DepartmentFactory(name="収納課"), "税務課")
    auditor.get(LIST)
    before = list(IndexedChange.objects.order_by("pk").values())
    call_command("index_changes", anew=True)
    assert list(IndexedChange.objects.order_by("pk").values()) == before
    assert len(before) == Link.objects.count()


def test_of_a_requester_nothing_is_told_but_that_something_was_written(auditor):
    case = received()
    end_transaction()
    page = auditor.get(LIST, {"register": "disclosures.requesteridentity"})
    (row,) = listed(page)
    record = auditor.get(reverse("recorded_changes", args=[row.register, row.record]))
    assert ["氏名", "", "（暗号化した内容）"] in row.changes
    for shown in (page, record):
        text = shown.content.decode()
        assert not [word for word in (*PERSON.values(), case.subject) if word in text]


@pytest.mark.both_engines
def test_a_record_is_shown_as_entered_by_a_day_and_beside_another(auditor):
    seed_layouts(SYSTEM)
    record = the_record(decided())
    was = record.purpose
    record.purpose, record._history_date = "あとで書いた目的", at("2099-04-01T10:00")
    record.save_as(SYSTEM, action="correct_record", reason="誤記のため")
    end_transaction()
    url = reverse("recorded_changes", args=["records.linkageversion", record.pk])
    today = auditor.get(url, {"entered_by": timezone.localdate()})
    assert was in today.context["sheets"][0][1]
    assert "検証済" in today.content.decode()
    both = auditor.get(url, {"entered_by": "2099-04-01", "than": timezone.localdate().isoformat()}).context
    assert [box.after for box in both["boxes"]] == ["あとで書いた目的"]
    assert ["あとで書いた目的" in sheet for _, sheet in both["sheets"]] == [False, True]
    assert '<b class="chg">' in both["sheets"][1][1]
    assert (both["previous"], both["next"]) == (timezone.localdate(), None)
    assert auditor.get(url, {"as_of": "H1.1.8"}).context["state"] is None
    assert auditor.get(reverse("recorded_changes", args=["records.linkageversion", 0])).status_code == 404


def test_codes_are_named_on_the_page_and_stay_in_the_stored_values_and_the_file(auditor):
    meeting = meeting_of(TermFactory(number=7), starts_at=time(14, 5))
    end_transaction()
    page = auditor.get(reverse("recorded_changes", args=["councils.meeting", meeting.pk]))
    boxes = {box.label: box.after for box in page.context["boxes"]}
    assert (boxes["回の数え方"], boxes["開会の時刻"]) == ("第7期", "14時05分")
    assert ("回の数え方", "series", '"term:7"') in page.context["stored"][-1].values
    exported = auditor.get(LIST, {"register": "councils.meeting", "export": "csv-utf8"})
    stored, _, named = read_table("a.csv", exported.content).rows[-1].cells[7:10]
    assert "回の数え方：空欄 → term:7" in stored
    internal = ("移動した項目の表示", "次第へのページの記載", "次第の並べ替え回数")
    assert [label for label in internal if label in stored] == list(internal)
    expected = stored.replace("term:7", "第7期").splitlines()
    assert named.splitlines() == [line for line in expected if not line.startswith(internal)]


def test_a_layouts_change_is_shown_text_by_text_and_an_unknown_code_as_it_is():
    seed = next(one for one in read_seeds() if one["code"] == "convocation")
    before, after = (
        SheetLayout.history.model(**{name: deepcopy(seed[name]) for name in ("code", *PRINTED)}) for _ in "ab"
    )
    after.wording["phrases"]["end"] = "以上です"
    ((change,),) = display.between([(before, after)])
    assert (change.label.startswith("文言："), change.before, change.after) == (True, "以　上", "以上です")
    after.code = "retired"
    assert display.between([(before, after)])[0][0].after == "retired"


def test_the_named_fields_are_found_by_their_labels():
    for key in codes.NAMERS:
        model, _, name = key.rpartition(".")
        assert name in [field.name for field in display.fields_by_label(apps.get_model(model).history.model).values()]


@pytest.mark.both_engines
def test_work_at_night_on_days_off_and_in_masses_is_listed_by_the_wards_thresholds(auditor):
    policy = WatchPolicy(night_from=22, night_to=6, mass_count=3)
    policy.full_clean()
    policy.save_as(SYSTEM, action="edit_reference", reason="試験のため")
    department = DepartmentFactory(name="収納課")
    clerk = person(Role.CLERK, department)
    # A Tuesday by day, the night after it, and the Sunday before.
    for number, when in enumerate(["2024-06-04T10:00", "2024-06-04T10:10", "2024-06-04T10:20", "2024-06-04T23:30"]):
        rename(department, f"第{number}課", clerk, when=at(when))
    rename(department, "日曜の課", clerk, when=at("2024-06-02T10:00"))
    page = auditor.get(reverse("unusual_changes"), {"since": "2024-06-01", "until": "2024-06-30"}).context
    assert [(bout.day.day, bout.words, bout.count) for bout in page["hours"]] == [(4, "夜間", 1), (2, "休日", 1)]
    assert [(bout.day.day, bout.count) for bout in page["masses"]] == [(4, 3)]


@pytest.mark.both_engines
def test_what_was_corrected_after_the_decision_is_listed_with_its_reason(auditor):
    record = the_record(decided())
    record.purpose = "直した目的"
    record.save_as(person(Role.OFFICE), action="correct_record", reason="誤記のため")
    end_transaction()
    (row,) = auditor.get(reverse("unusual_changes")).context["corrections"]
    assert (row.record, row.reason) == (record.pk, "誤記のため")


def test_every_tracked_model_belongs_to_one_register():
    models = registers.tracked_models()
    members = [member for register in registers.REGISTERS.values() for member in register.members]
    assert len(members) == len(set(members))
    assert set(members) <= {*models, *(model.partition(".")[0] for model in models)}
    assert sorted(model for key in registers.REGISTERS for model in registers.models_of(key)) == sorted(models)


def test_the_filter_offers_registers_and_a_file_keeps_the_released_name_of_the_table(auditor):
    WatchPolicy(night_from=22, night_to=6, mass_count=3).save_as(SYSTEM, action="edit_reference", reason="試験のため")
    end_transaction()
    page = auditor.get(LIST, {"register": "audits"})
    assert [registers.label_of(row.register) for row in listed(page)] == ["監査"]
    assert [value for value, _ in page.context["form"].fields["register"].choices] == ["", *registers.REGISTERS]
    assert found(auditor, register="trainings") == []
    assert auditor.get(LIST, {"register": "no.table"}).status_code == 422
    (row,) = read_table("a.csv", auditor.get(LIST, {"register": "audits", "export": "csv-utf8"}).content).rows
    assert "ふだんと違う操作の基準" in row.cells


def test_every_json_field_is_named_unless_it_holds_plain_words():
    unnamed = set()
    for history in tables().values():
        for field in history.tracked_fields:
            if type(field) is JSONField and field.name not in {
                *UNLISTED_FIELDS,
                *getattr(field.model, "CODE_LISTS", ()),
            }:
                unnamed.add(f"{field.model._meta.label_lower}.{field.name}")
    assert unnamed - set(codes.NAMERS) == {
        "councils.announcement.checked_texts",
        "disposal.disposalitem.destroyed_files",
        "printing.sheetlayout.wording",
        *(f"exchange.importmatching.{name}" for name in ("columns", "values", "constants")),
        *(f"exchange.importrun.{name}" for name in ("notes", "unknown_columns", "absent_columns")),
    }


@pytest.mark.parametrize(
    ("key", "value", "words"),
    [
        ("disclosures.outcome.draft_scope", {"documents": [3], "leaves_rest": True}, "文書1件（残りは後日決定）"),
        (
            "disclosures.disclosurerequest.earlier_extensions",
            [{"on": "2024-06-03", "days": 9}],
            "令和6年6月3日（9日間）",
        ),
        ("dispatches.dispatch.kind", "audit-paper", "監査の資料"),
        ("dispatches.dispatch.returns", [{"returned_on": "2024-06-03"}], "令和6年6月3日"),
        ("dispatches.dispatch.options", {"remark": "見本", "telling": 3}, "備考：見本\nその他：保存値のとおり"),
    ],
)
def test_json_is_shown_in_words(key, value, words):
    assert codes.NAMERS[key](value, None, codes.Layouts()) == words
