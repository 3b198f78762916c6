"""様式の編集: every part has a field, a wrong text is refused with the way out, and a change is a new version."""

import json
import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from councils.meetings.services.convening import convene_meeting
from nerima_core.administration.layouts.forms import LayoutForm
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.printing import layout_parts, layout_validation, sheets
from nerima_core.printing.errors import BrokenLayout
from nerima_core.printing.models import SheetLayout
from nerima_core.printing.seeds import OWN_LETTER, read_seeds
from nerima_core.web.sheets import sheet_html
from tests.councils.factories import TermFactory, meeting_of
from tests.disclosures.factories import received
from tests.incidents.pages import signed_in
from tests.organization.factories import person
from tests.records.factories import accepted_under_the_act, draft, the_record
from tests.seeds import seed_layouts
from tests.wards import shared

pytestmark = pytest.mark.django_db
DEFAULT = "初期値のまま"


def build_office():
    seed_layouts(SYSTEM)
    return person(Role.OFFICE)


_rows, officer = shared(build_office)


@pytest.fixture
def office(client, officer):
    client.force_login(officer)
    return client


def page(code):
    return reverse("edit_layout", args=[code])


def current(code):
    return SheetLayout.objects.as_of(timezone.localdate()).get(code=code)


def fields(client, url):
    """What the page sends when nothing is typed."""
    values = {field.name: field.value() for field in client.get(url).context["form"]}
    return {name: value for name, value in values.items() if value not in (None, False)}


@pytest.mark.parametrize(
    ("code", "path"),
    [
        ("letter-extension", ("wording", "lead")),
        ("letter-texts", ("wording", "texts", "appeal")),
        ("agenda", ("wording", "phrases", "from")),
        ("linkage-record", ("wording", "labels", "purpose")),
        ("annual-report", ("wording", "phrases", "lead")),
        ("press-release", ("title",)),
    ],
)
def test_a_wrong_placeholder_is_named_with_the_way_out(code, path):
    layout = current(code).as_mapping()
    wrong = [
        "{phone}",
        "｛phone｝",
        "{}",
        "{0}",
        "{day.year}",
        "{day!r}",
        "{{ward}}",
        "{ ward }",
        "{ward",
        "}",
        "｛ward}",
    ]
    for text in wrong:
        found = layout_validation.layout_errors(layout_parts.with_texts(layout, {path: f"前{text}後"}))
        assert list(found) == [path], text
        assert found[path].endswith("ください。")


def test_a_placeholder_of_another_part_is_taken_only_where_it_is_filled_in():
    layout = current("incident-table").as_mapping()
    assert "この欄では使えません" in str(
        layout_validation.layout_errors(layout_parts.with_texts(layout, {("wording", "phrases", "month"): "{year}"}))
    )
    layout = current("annual-report").as_mapping()
    assert (
        layout_validation.layout_errors(layout_parts.with_texts(layout, {("wording", "phrases", "lead"): "{請求件数}"}))
        == {}
    )


def test_a_letter_takes_a_placeholder_only_where_it_is_filled_or_its_line_may_be_left_out(office):
    url, lead, subject = page("letter-decision-full"), ("wording", "lead"), ("wording", "sections", "subject")
    sent = fields(office, url) | {"title": "{principal}様に係る開示決定通知書", "part-sections-subject-heading": ""}
    errors = office.post(url, sent).context["form"].errors
    assert (list(errors), "{receipt}" in str(errors["title"])) == (["part-sections-subject-heading", "title"], True)
    execution = ("wording", "texts", "execution")
    items = layout_parts.at(current("letter-texts").as_mapping(), execution)
    for code, path, text, is_taken in [
        ("letter-extension", lead, "{reason}のため、延長します。", False),
        ("letter-extension", lead, "{principal}様の請求について、延長します。", False),
        ("letter-extension", lead, "{due}まで延長します。\n本人　{principal}", True),
        ("letter-extension", (*subject, "text"), "{subject}\n{ruling}", False),
        ("letter-extension", (*subject, "heading"), "{principal}様の請求", False),
        ("letter-extension", ("wording", "to"), "{principal}　様", False),
        ("letter-extension", ("title",), "{receipt}の通知書", True),
        ("letter-extension", ("title",), "{contact}", False),
        ("letter-correction", ("wording", "by_kind", "suspension", "article"), "{ward}", False),
        ("letter-decision-full", ("wording", "sections", "application", "text"), "{principal}{application}", False),
        ("letter-texts", ("wording", "texts", "assembly_rule"), "{ward}議会の条例", False),
        ("letter-texts", ("wording", "texts", "contact"), "{office}\n{claim}", False),
        ("letter-texts", execution, items.replace("{hall}", "{ward_address}"), False),
        ("letter-texts", execution, items.replace("送付　準備に要する日数", "送付"), False),
        ("letter-texts", execution, items.replace("{hall}", "本庁舎"), True),
    ]:
        found = layout_validation.part_errors(layout_parts.with_texts(current(code).as_mapping(), {path: text}))
        assert list(found) == ([] if is_taken else [path]), text
    listed = dict(office.get(page("letter-extension")).context["form"].places())
    assert ("{reason}" in listed, "省略" in listed["{principal}"], "省略" in listed["{due}"]) == (False, True, False)


def test_each_default_text_of_a_letter_may_be_edited_with_its_placeholders():
    for seed in (one for one in read_seeds() if one["code"].startswith("letter-")):
        texts = {path: f"{text}。" for path, text in layout_parts.texts_of(seed).items()}
        assert not (found := layout_validation.part_errors(layout_parts.with_texts(seed, texts))), (
            seed["code"],
            found,
        )


def test_the_page_and_the_admin_refuse_and_keep_what_was_typed(office):
    layout, written = current("agenda"), SheetLayout.history.count()
    sent = fields(office, page("agenda"))
    for name, text in {"part-phrases-from": "{phone}から", "title": "　", "valid_from": "きのう"}.items():
        answer = office.post(page("agenda"), sent | {name: text})
        assert (answer.status_code, list(answer.context["form"].errors)) == (422, [name])
        assert text in answer.text
    layout.wording["phrases"]["from"] = "{phone}から"
    for wording, said in ((layout.wording, "日時の形：「{phone}」という差込み項目はありません"), ([1], "組立て")):
        sent = {"code": "agenda", "title": "次第", "wording": json.dumps(wording), "change_reason": "見本"}
        sent["valid_from"] = layout.valid_from or ""
        assert said in office.post(reverse("admin:printing_sheetlayout_change", args=[layout.pk]), sent).text
    assert SheetLayout.history.count() == written


@pytest.mark.parametrize(
    ("code", "name", "lost"),
    [
        ("letter-decision-refused", "part-sections-appeal-text", "{appeal}"),
        ("letter-texts", "part-texts-appeal", "審査請求"),
        ("letter-texts", "part-texts-execution", "送付に要する費用"),
        ("letter-extension", "part-sections-due-text", "{due}"),
    ],
)
def test_what_the_law_asks_of_a_letter_is_not_dropped_from_its_layout(office, code, name, lost):
    answer = office.post(page(code), fields(office, page(code)) | {name: "なし"})
    assert lost in answer.context["form"].errors[name][0]


def test_required_text_that_was_moved_to_another_part_cannot_be_deleted_there(office):
    url, lead = page("letter-extension"), "part-lead"
    moved = {lead: "{extension_reason}、延長します。", "part-sections-reason-text": "上記のとおり"}
    assert office.post(url, fields(office, url) | moved).status_code == 303
    answer = office.post(url, fields(office, url) | {lead: "延長します。"})
    assert answer.status_code == 422
    assert "{extension_reason}" in answer.context["form"].errors[lead][0]


def test_the_admin_keeps_what_the_law_asks_of_a_letter_in_a_stored_version_and_in_a_new_one(office):
    layout = current("letter-extension")
    layout.valid_to = date(2099, 4, 1)
    layout.save_as(SYSTEM, action="edit_reference")
    wording = layout_parts.with_texts(layout.as_mapping(), {("wording", "sections", "due", "text"): "なし"})["wording"]
    sent = {"code": layout.code, "title": layout.title, "wording": json.dumps(wording), "change_reason": "見本"}
    stored = {"valid_from": layout.valid_from or "", "last_day": "2099-03-31"}
    for route, key, period in (("change", [layout.pk], stored), ("add", [], {"valid_from": layout.valid_to})):
        answer = office.post(reverse(f"admin:printing_sheetlayout_{route}", args=key), sent | period)
        assert "{due}" in answer.context["adminform"].form.errors["wording"][0]


def test_a_stored_fault_gives_a_message_and_is_mended_on_its_page(office):
    layout = current("agenda")
    layout.wording["phrases"]["from"] = "{phone}から"
    layout.save_as(SYSTEM, action="edit_reference")
    with pytest.raises(BrokenLayout, match="phone"):
        sheets.render_fragment(sheets.get("agenda"), {"starts": "午前10時"}, layout)
    assert office.get(reverse("layout_list")).context["rows"][0].layout == layout
    assert "「{phone}」という差込み項目はありません" in office.get(page("agenda")).text
    assert (
        office.post(page("agenda"), fields(office, page("agenda")) | {"part-phrases-from": "{day}"}).status_code == 303
    )
    assert current("agenda").pk == layout.pk
    assert layout_validation.layout_errors(current("agenda").as_mapping()) == {}


def test_a_preview_shows_what_is_typed_with_and_without_javascript_and_saves_nothing(office):
    written = SheetLayout.history.count()
    sent = fields(office, page("agenda")) | {"part-phrases-from": "{starts}開会", "preview": "1"}
    whole, fragment = (office.post(page("agenda"), sent, headers=one) for one in ({}, {"HX-Request": "true"}))
    assert [(one.status_code, "午前10時開会" in one.text, "<form" in one.text) for one in (whole, fragment)] == [
        (200, True, True),
        (200, True, False),
    ]
    assert SheetLayout.history.count() == written


def test_a_change_is_a_new_version_from_its_day_and_a_second_click_writes_nothing(office):
    before, start = current("linkage-record"), timezone.localdate() + timedelta(days=30)
    sent = fields(office, page("linkage-record")) | {"form_label": "第９号様式", "valid_from": start.isoformat()}
    assert [office.post(page("linkage-record"), sent).status_code for _ in range(2)] == [303, 422]
    assert (current("linkage-record").as_mapping(), current("linkage-record").valid_to) == (before.as_mapping(), start)
    later = SheetLayout.objects.as_of(start).get(code="linkage-record")
    assert later.as_mapping() == {**before.as_mapping(), "form_label": "第９号様式"}
    sent = fields(office, page("linkage-record")) | {"valid_from": start.isoformat()}
    assert "この版の期間" in office.post(page("linkage-record"), sent).text


@pytest.mark.both_engines
def test_what_has_gone_out_keeps_its_wording_even_against_a_change_from_an_earlier_day(office):
    def filed():
        return the_record(accepted_under_the_act(draft()))

    old, url = filed(), page("linkage-record")
    before = sheet_html("linkage-record", old)
    office.post(url, fields(office, url) | {"form_label": "第９号様式", "valid_from": "R5.4.1"})
    new = filed()
    office.post(url, fields(office, url) | {"form_label": "第10号様式", "valid_from": "R5.4.1"})
    assert sheet_html("linkage-record", old) == before
    volume = sheets.Layouts(sheets.get("linkage-record"))
    labels = [volume.of(row, today=timezone.localdate()).form_label for row in (old, new, the_record(draft()))]
    assert labels[1:] == ["第９号様式", "第10号様式"]
    assert labels[0] not in labels[1:]


def test_a_notice_that_is_sent_anew_has_the_wording_of_then(office):
    meeting = convene_meeting(meeting_of(TermFactory(), timezone.localdate() + timedelta(days=9)), actor=SYSTEM)
    office.post(page("convocation"), fields(office, page("convocation")) | {"part-phrases-lead": "改めた本文"})
    assert "改めた本文" not in sheet_html("convocation", meeting)
    assert "改めた本文" in sheet_html("convocation", convene_meeting(meeting, actor=SYSTEM))


def test_the_defaults_are_one_task_of_the_office_until_it_adopts_them(office, django_assert_max_num_queries):
    record, home = the_record(draft()), reverse("home")
    assert DEFAULT not in office.get(record.get_absolute_url()).text
    assert DEFAULT not in signed_in(Role.CLERK, record.proposal.department).get(home).text
    count = office.get(reverse("layout_list")).context["defaults"]
    office.post(reverse("adopt_layout", args=["linkage-record"]))
    assert f"{DEFAULT}の様式（{count - 1}件）" in office.get(home).text
    office.post(reverse("adopt_all_layouts"))
    assert DEFAULT not in office.get(home).text
    with django_assert_max_num_queries(8):
        assert {row.state for row in office.get(reverse("layout_list")).context["rows"]} <= {"adopted", "ended"}


def test_a_checklist_gets_and_loses_items(office):
    url = page("checklist-linkage")
    sent = fields(office, url) | {"remove-i1": "on", "new-2-text": "加えた{項目}"}
    assert list(office.post(url, sent).context["form"].errors) == ["new-2-text"]
    office.post(url, sent | {"new-2-text": "加えた項目"})
    items = current("checklist-linkage").wording["items"]
    assert (items[0]["key"], items[-1]["text"]) == ("i2", "加えた項目")


def test_the_office_adds_a_letter_which_a_request_offers_until_its_use_ends(office):
    url, today = reverse("create_own_letter"), timezone.localdate()
    sent = fields(office, url) | {"title": "来庁のお願い", "remove-body": "on", "new-1-text": "{office}の窓口"}
    assert list(office.post(url, sent).context["form"].errors) == ["new-1-heading"]
    assert [office.post(url, sent | {"new-1-heading": "場所"}).status_code for _ in range(2)] == [303, 422]
    layout = current("letter-own-1")
    assert [one["heading"] for one in layout.wording["sections"]] == ["請求の内容", "場所", "問合せ"]
    assert "来庁のお願い" in office.get(reverse("draft_letter", args=[received().pk])).text
    office.post(reverse("end_own_letter", args=[layout.code]))
    assert current("letter-own-1").valid_to == today + timedelta(days=1)


@pytest.mark.sweep
def test_every_default_prints_and_its_parts_have_japanese_labels_and_come_back_unchanged():
    for seed in read_seeds():
        layout = SheetLayout(**seed)
        form = LayoutForm(layout=layout, today=timezone.localdate())
        assert form.stored_faults == {}, seed["code"]
        names = [*(field.label for field in form.visible_fields()), *(meaning for _, meaning in form.places())]
        assert [name for name in names if re.search("[a-z]{3}", name)] == [], seed["code"]
        shown = seed | ({"title": ""} if seed["code"] == OWN_LETTER else {})
        typed = form.typed()
        assert [typed[name] for name in layout_parts.PRINTED] == [shown[name] for name in layout_parts.PRINTED]
