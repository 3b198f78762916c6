"""A 業務 and its files are filed and changed by questions, and nothing is typed twice."""

import re
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from lxml import html

from incidents.models import LeakPolicy
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.services import choose_modules, name_ward
from registry.activities import sheets
from registry.activities.forms import FilingRegistrationForm
from registry.activities.models import ActivityVersion
from registry.activities.services import request_activity_abolition
from registry.activity_filing.questions import GROUPS, kind_of, url_for
from registry.file_register import sheets as file_sheets
from registry.file_register.models import PersonalFileVersion
from registry.file_register.services.counting import count_personal_file
from registry.filing.plan_changes.services import accept_plan_change
from registry.filing.procedure import transitions
from registry.filing.timeline import Plan
from tests.file_register.factories import file_draft, policy, registered_file
from tests.interviews import drawn_questions
from tests.organization.factories import person
from tests.organization.one_officer import choose_one_officer
from tests.records import factories as records
from tests.registry.answers import request_plan_change
from tests.registry.factories import VALUES, activity_draft, registered_activity
from tests.writes import nothing_written

pytestmark = pytest.mark.usefixtures("layouts")

PURPOSE = {"name": "補聴器の助成に関する業務", "purpose": "助成のため", "responsible": "福祉課長"}
ITEMS = {"subjects": "申請者", "items": "氏名、聴力", "has_sensitive": "True", "collected_from": ["person"]}
KEEPING = {"keeping": "both", "persons": "12,000人"}
ENTRY = {"request_office": "総務課", "has_ordinance_sensitive": "False", "recipients": "なし"}
FILE_ENTRY = {f"file-{name}": value for name, value in ENTRY.items()}
WHOLE = PURPOSE | ITEMS | KEEPING | FILE_ENTRY
CATEGORIES = {"has_sensitive": "False", "has_my_number": "False"}


@pytest.fixture
def clerk(department, sign_in):
    return sign_in(person(Role.CLERK, department))


def followed(client, response):
    """Return the page where the redirects end, with the last of them as its `location`."""
    location = ""
    while response.status_code == 303:
        location = response["Location"]
        response = client.get(location)
    response.location = location
    return response


def send(client, page, **typed):
    """As a browser does: with all that the page's form holds, and on to the next page."""
    form = html.fromstring(page.text).xpath("//main//form[@method='post']")[0]
    for recipients in form.xpath(".//textarea[@name='file-recipients'][not(normalize-space())]"):
        recipients.text = "なし"
    for unanswered in form.xpath(".//input[@type='radio'][@value='']"):  # lxml would send "on"
        unanswered.drop_tree()
    data = {}
    for name, value in form.form_values():
        data.setdefault(name, []).append(value.removeprefix("\n").replace("\n", "\r\n"))
    url = f"{page.request['PATH_INFO']}?{page.request['QUERY_STRING']}"
    return followed(client, client.post(url, data | typed))


def answer(client, **typed):
    page = send(client, client.get(reverse("create_activity")), **WHOLE | typed)
    assert page.status_code == 200, html.fromstring(page.text).find_class("summary-errors")[0].text_content()
    return page


def open_page(client, route, version, *args):
    return client.get(reverse(route, args=[version.pk, *args]))


def change(client, version, cell):
    return client.get(url_for("revise", version), {"cell": cell})


def test_the_file_is_drafted_from_the_answers_and_goes_with_its_activity(clerk):
    page = answer(clerk, **{"file-recipients": "国保連合会"})
    assert page.context["decisions"][0][1].outcome == "required"
    assert (page.context["filing"].findings, len(page.context["parts"])) == ([], 2)
    send(clerk, page)
    activity, file = ActivityVersion.objects.get(), PersonalFileVersion.objects.get()
    assert (activity.status, file.status, file.activities) == ("submitted", "submitted", [activity.activity])
    assert (file.name, file.purpose, file.scope) == ("補聴器の助成ファイル", "助成のため", "申請者")
    assert (file.items, file.has_sensitive, file.collection_method) == ("氏名、聴力", True, "本人から収集")
    assert (file.kind, file.has_manual_twin, activity.media) == ("computer", True, "電子計算組織、文書")
    assert file.file.counts.get().lowest == 12000


def test_an_answer_that_is_changed_reaches_the_drafted_file_unless_that_says_otherwise(clerk):
    answer(clerk, **{"file-items": "氏名"})
    activity = ActivityVersion.objects.get()
    page = open_page(clerk, "answer_activity", activity)
    assert "保存に伴い" not in send(clerk, page, subjects="受給者", items="氏名、住所").text
    page = send(clerk, open_page(clerk, "answer_activity", activity), persons="900人", keeping="manual")
    file = PersonalFileVersion.objects.get()
    assert (file.scope, file.items, file.kind, file.file.counts.get().text) == ("受給者", "氏名", "manual", "900人")
    assert page.context["decisions"][0][1].outcome == "not_required"
    page = send(clerk, open_page(clerk, "answer_activity", activity), keeping="none")
    assert (PersonalFileVersion.objects.get().status, page.context["filing"].findings) == ("withdrawn", [])


@pytest.mark.parametrize(
    ("items", "has_sensitive", "proposed"),
    [("耐震診断", "False", []), ("がんの部位", "True", []), ("氏名、病歴", "True", ["戸籍等事項、心身健康"])],
)
def test_only_the_kinds_that_the_clerk_ticks_are_stored(clerk, items, has_sensitive, proposed):
    page = answer(clerk, items=items, has_sensitive=has_sensitive, keeping="none")
    activity = ActivityVersion.objects.get()
    assert activity.item_kinds == []
    assert proposed_kinds(page) == proposed
    page = open_page(clerk, "answer_activity", activity)
    assert len(html.fromstring(page.text).xpath("//input[@name='item_kinds'][not(@checked or ancestor::details)]")) == 8
    assert proposed_kinds(page) == proposed
    send(clerk, page, item_kinds=["health", "other"])
    assert ActivityVersion.objects.get().item_kinds == ["health", "other"]


def proposed_kinds(page):
    return re.findall("記録項目からの候補（未選択）：([^。]+)", page.text)


def test_a_change_of_the_items_asks_for_the_kinds_and_ticks_none(clerk, registered):
    page = change(clerk, registered[0], "items")
    assert html.fromstring(page.text).xpath("//input[@name='item_kinds'][@checked]/@value") == VALUES["item_kinds"]
    page = send(clerk, page, items="氏名、所得", reason="追加のため", **CATEGORIES)
    assert (page.context["lead"].item_kinds, proposed_kinds(page)) == (VALUES["item_kinds"], ["経済活動"])


def test_an_item_that_a_change_of_the_file_adds_ticks_no_kind_of_the_activity(clerk, registered):
    page = send(clerk, change(clerk, registered[1], "items"), items="氏名、病歴", reason="追加のため", **CATEGORIES)
    assert (page.context["lead"].items, page.context["lead"].item_kinds) == ("氏名、病歴", VALUES["item_kinds"])


def test_a_paused_draft_goes_on_at_the_question_of_the_file_and_is_warned_of_without_it(clerk):
    answer(clerk, keeping=[], persons="", then="pause")
    activity = ActivityVersion.objects.get()
    assert open_page(clerk, "resume_activity", activity)["Location"].endswith("/questions/")
    assert "「個人情報ファイル 無」" in open_page(clerk, "submit_activity", activity).text
    page = open_page(clerk, "answer_activity", activity)
    with nothing_written():
        refused = send(clerk, page, persons="たくさん")
    assert (refused.status_code, {*refused.context["form"].errors}) == (422, {"keeping", "persons"})
    assert "たくさん" in refused.text


def test_an_activity_whose_drafted_file_was_withdrawn_is_warned_of(clerk):
    answer(clerk)
    transitions.withdraw(PersonalFileVersion.objects.get(), reason="作り直すため", actor=SYSTEM)
    assert "「個人情報ファイル 無」" in open_page(clerk, "submit_activity", ActivityVersion.objects.get()).text


def test_the_only_officer_corrects_the_day_of_the_approval_on_the_same_page(department, sign_in):
    choose_one_officer()
    draft, today = activity_draft(department), timezone.localdate()
    officer = sign_in(person(Role.OFFICE))
    paper = {"paper_approved_on": today - timedelta(days=400), "paper_approver": "総務課長", "number": "0007-01"}
    refused = send(officer, open_page(officer, "submit_activity", draft), **paper)
    assert (refused.status_code, "回答の確認" in refused.text, "400日前です" in refused.text) == (422, True, True)
    assert refused.context["lead"].status == "draft"
    send(officer, refused, paper_approved_on=today - timedelta(days=3))
    assert ActivityVersion.objects.as_of(today).get().activity.number == "0007-01"


def test_a_page_that_somebody_else_has_saved_shows_both_answers(clerk):
    answer(clerk)
    page = open_page(clerk, "answer_activity", ActivityVersion.objects.get())
    typed = ITEMS | {"item_kinds": ["family_register"]}
    send(clerk, page, **typed | {"subjects": "相談者"})
    refused = send(clerk, page, **typed | {"subjects": "受給者"})
    assert [(one.before, one.after) for one in refused.context["differences"]] == [("相談者", "受給者")]


def test_a_file_is_not_filed_without_a_word_on_its_recipients(clerk):
    page = send(clerk, clerk.get(reverse("create_activity")), **WHOLE | {"file-recipients": ""})
    assert list(page.context["second_form"].errors) == ["recipients"]
    answer(clerk)
    assert PersonalFileVersion.objects.get().recipients == ""


@pytest.mark.parametrize("inviter", ["policy", "file", "見本県", "横浜市"])
def test_a_new_file_is_asked_about_proposals_only_where_the_municipality_invites_them(clerk, department, inviter):
    assert "invites_proposals" not in clerk.get(reverse("create_activity")).text
    if inviter == "policy":
        policy(publishes_small=False, proposal_office="総務課")
    elif inviter == "file":
        registered_file(department, invites_proposals=True)
    else:
        name_ward(inviter, actor=SYSTEM)
    assert "invites_proposals" in send(clerk, clerk.get(reverse("create_personal_file"))).context["form"].errors
    refused = send(clerk, clerk.get(reverse("create_activity")), **WHOLE)
    assert list(refused.context["second_form"].errors) == ["invites_proposals"]
    send(clerk, refused, **{"file-invites_proposals": "True"})
    assert PersonalFileVersion.objects.get(status="draft").invites_proposals


def test_a_prefectures_file_prints_nothing_about_proposals_and_is_not_submitted_until_somebody_answers(clerk):
    name_ward("見本県", actor=SYSTEM)
    send(clerk, clerk.get(reverse("create_activity")), **WHOLE, then="pause")
    file = PersonalFileVersion.objects.get()
    assert file_sheets.values(file)["invites_proposals"] == ""
    with pytest.raises(DomainError, match="提案の募集"):
        transitions.submit(file.filed_with, actor=SYSTEM)
    send(clerk, clerk.get(url_for("answer", file.filed_with)), **{"file-invites_proposals": "False"})
    transitions.submit(file.filed_with, actor=SYSTEM)
    assert file_sheets.values(PersonalFileVersion.objects.get())["invites_proposals"] == "非該当"


def test_a_submitted_activity_shows_its_file_as_the_sheet_that_was_checked_did(clerk):
    def box(page):
        return "".join(html.fromstring(page.text).xpath("string(//*[@id='cell-files'])").split())

    checked = answer(clerk)
    assert "☑有" in box(checked)
    send(clerk, checked)
    activity = sheets.printable().get()
    sheets.complete([activity], timezone.localdate())
    assert "☑有" in box(clerk.get(reverse("view_activity", args=[activity.activity_id])))
    assert activity.link_boxes == {"files": True}


@pytest.mark.parametrize(("asked_on", "taken"), [(date(2023, 3, 31), None), (date(2023, 4, 1), False)])
def test_a_file_alone_takes_what_its_activity_says_to_the_same_question(clerk, department, asked_on, taken):
    activity = registered_activity(department, has_sensitive=False)
    activity.store_as(SYSTEM, action="correct_activity", reason="見本", registered_on=asked_on)
    page = clerk.get(reverse("create_personal_file"))
    page = send(clerk, page, activity=activity.pk, name="相談台帳", keeping="computer", persons="800人", **ENTRY)
    file = PersonalFileVersion.objects.get()
    assert (file.scope, file.activities, file.has_sensitive) == (VALUES["subjects"], [activity.activity], taken)
    if taken is None:
        assert page.request["PATH_INFO"] == reverse("answer_personal_file", args=[file.pk])
    else:
        assert [decision.outcome for _, decision in page.context["decisions"]] == ["not_required"]


@pytest.fixture
def registered(department):
    """A 業務, two files with its items, and one with other items."""
    activity = registered_activity(department, items="氏名\n住所", has_sensitive=False)
    texts = {"甲": "氏名\n住所", "乙": "氏名\n住所", "丙": "氏名"}
    used = {"activities": [activity.activity], "has_sensitive": False}
    return activity, *(registered_file(department, name=name, items=items, **used) for name, items in texts.items())


@pytest.mark.parametrize(("at", "count"), [(0, 3), (1, 2)])
def test_a_change_is_carried_between_an_activity_and_its_files_but_to_no_sibling(clerk, registered, at, count):
    page = send(
        clerk, change(clerk, registered[at], "items"), items="氏名、電話番号", reason="項目の追加", **CATEGORIES
    )
    parts, drawn = page.context["parts"], page.context["filing"].sheets
    assert [part.replaces for part in parts] == list(registered[:count])
    assert [[line.text for line in sheet.changed_lines] for sheet in drawn] == [["氏名、電話番号"]] * count
    assert "電話番号" not in open_page(clerk, "count_personal_file", registered[1].file).text
    send(clerk, page)
    transitions.register(parts[0], on=timezone.localdate(), actor=SYSTEM)
    in_force = PersonalFileVersion.objects.as_of(timezone.localdate()).order_by("file")
    assert [one.items for one in in_force] == ["氏名、電話番号"] * (count - 1) + [
        file.items for file in registered[count:]
    ]


def test_a_follower_that_does_not_travel_with_the_change_is_named_as_still_to_be_submitted(clerk, department):
    used = {"activities": [registered_activity(department).activity], "items": "氏名"}
    first, _ = (registered_file(department, name=name, **used) for name in "甲乙")
    page = change(clerk, first, "items")
    offered = [key for key, _ in page.context["form"].fields["followers"].choices]
    page = send(clerk, page, items="氏名、電話番号", reason="項目の追加", **CATEGORIES, followers=offered)
    assert len(page.context["parts"]) == 1
    assert "個人情報ファイル「乙」の変更は、別の手続です。" in page.text


def test_a_file_that_is_unticked_stays_as_it_is(clerk, registered):
    page = change(clerk, registered[0], "items")
    second = page.context["form"].fields["followers"].choices[1][0]
    page = send(clerk, page, items="氏名、電話番号", reason="項目の追加", **CATEGORIES, followers=[second])
    assert [part.name for part in page.context["parts"][1:]] == ["乙"]


def test_a_count_alone_needs_no_change(clerk, registered):
    file = registered[3]
    send(clerk, change(clerk, file, "persons"), persons="1,500人", reason="数え直し")
    assert (file.file.versions.count(), file.file.counts.get().lowest) == (1, 1500)


@pytest.mark.parametrize("at", [0, 1])
def test_a_count_that_changes_with_the_activity_waits_for_its_registration(clerk, department, at):
    today, activity = timezone.localdate(), registered_activity(department, persons="12,000人")
    file = registered_file(department, activities=[activity.activity])
    count_personal_file(file.file, counted_on=today, text="12,000人", actor=SYSTEM)
    page = send(clerk, change(clerk, (activity, file)[at], "persons"), persons="800人", reason="縮小")
    lead, part = page.context["parts"]
    (count,) = page.context["filing"].sheets[1].changed_lines
    assert (count.earlier, count.text) == ([("変更前", "12,000人")], "800人")
    assert page.context["decisions"][0][1].outcome == "not_required"
    send(clerk, open_page(clerk, "answer_personal_file", part))
    landed = send(clerk, open_page(clerk, "submit_activity", lead))
    assert (landed.context["page"].companions, file.file.counts.as_of(today).get().text) == ([part], "12,000人")
    transitions.register(lead, on=today, actor=SYSTEM)
    assert file.file.counts.as_of(today)[0].text == "800人"


def test_a_change_keeps_the_answer_on_files_and_leads_to_an_end(clerk, registered):
    registered[0].store_as(SYSTEM, action="edit_activity", is_searchable=True)
    page = open_page(clerk, "revise_activity", registered[0])
    assert reverse("request_activity_abolition", args=[registered[0].pk]) in page.text
    assert (
        send(clerk, change(clerk, registered[0], "purpose"), purpose="別の目的", reason="見直し")
        .context["lead"]
        .is_searchable
    )


def test_an_end_names_its_files_and_is_not_called_withdrawn_once_granted(clerk, department, registered):
    today, asker = timezone.localdate(), person(Role.CLERK, department)
    request = request_activity_abolition(registered[0], on=today, reason="終了", actor=asker)
    transitions.send_back(request, reason="再確認", actor=person(Role.OFFICE))
    page = open_page(clerk, "submit_activity", request)
    assert "個人情報ファイル「丙」の廃止" in page.text
    send(clerk, page)
    transitions.register(request, on=today, actor=SYSTEM)
    assert "取下げ" not in clerk.get(reverse("activity_history", args=[request.activity_id])).text


def test_the_home_leads_to_a_change_of_a_file_without_the_register_of_activities(clerk, department):
    registered_file(department, name="台帳")
    name_ward("見本町", actor=SYSTEM)
    choose_modules(used=["files"], actor=SYSTEM)
    assert reverse("choose_change") in clerk.get("/").text
    assert "台帳</option>" in clerk.get(reverse("choose_change")).text


def test_the_home_offers_what_has_no_change_under_way(clerk, registered):
    send(clerk, change(clerk, registered[0], "items"), items="氏名、電話番号", reason="項目の追加", **CATEGORIES)
    offered = dict(clerk.get(reverse("choose_change")).context["form"].fields["subject"].choices)
    assert (offered["業務"], [name for _, name in offered["個人情報ファイル"]]) == ([], ["丙"])


def test_the_home_offers_the_own_records_that_have_no_change_under_way(clerk, department):
    owners = (department, department, records.section("税務課"))
    own, changing, _foreign = (
        records.the_record(records.decided(department=owner, partner_name=f"見本{number}"))
        for number, owner in enumerate(owners)
    )
    records.change_of(changing)
    records.draft(department=department)
    offered = dict(clerk.get(reverse("choose_change")).context["form"].fields["subject"].choices)
    ((url, name),) = offered["電算結合記録票"]
    assert name == f"{own}（見本0）"
    assert "どの欄を変更しますか" in clerk.get(reverse("choose_change"), {"subject": url}, follow=True).text


def test_every_question_shows_its_fields_on_every_page_that_asks_it(clerk, department):
    policy(publishes_small=False, proposal_office="総務課")
    pages = []
    for draft in (activity_draft(department), file_draft(department)):
        kind = kind_of(draft)
        pages += [clerk.get(reverse(f"create_{kind.code}")), open_page(clerk, f"answer_{kind.code}", draft)]
    asked = {"department"}  # a clerk has only one
    for page in pages:
        view = page.context["view"]
        for question, names in drawn_questions(page, [*view.blocks, *view.file_blocks]):
            version = page.context["form"].instance
            expected = {*question.fields, *question.more}
            if isinstance(version, PersonalFileVersion):
                expected.discard("media")  # only a 業務 has it
            if question.key == "business" and version.pk:
                expected = {"activities"}  # a stored file has its list of 業務 in place of the choice of one
            assert {name.removeprefix("file-") for name in names} == expected, (page.request["PATH_INFO"], question.key)
            asked.add(question.key)
    assert asked == {question.key for groups in GROUPS.values() for group in groups for question in group.questions}


def test_the_page_of_a_file_stores_since_when_it_is_held(clerk):
    page = send(clerk, clerk.get(reverse("create_personal_file")), name="名簿", held_from="来春")
    assert "held_from" in page.context["form"].errors
    send(clerk, page, held_from="R9.4.1", then="pause")
    assert PersonalFileVersion.objects.get().held_from.start.isoformat() == "2027-04-01"


def test_a_drafted_file_is_asked_what_its_activity_does_not_say(clerk):
    answer(clerk, started_on="H27.4.1")
    assert PersonalFileVersion.objects.get().held_from.is_blank
    page = open_page(clerk, "answer_activity", ActivityVersion.objects.get())
    send(clerk, page, **{"file-held_from": "R5.4.1", "file-has_ordinance_sensitive": "True"})
    file = PersonalFileVersion.objects.get()
    assert (file.held_from.start.isoformat(), file.has_ordinance_sensitive) == ("2023-04-01", True)


def test_the_start_of_a_drafted_file_moves_with_that_of_its_coming_activity(clerk):
    first, later = (timezone.localdate() + timedelta(days=days) for days in (30, 60))
    answer(clerk, started_on=first)
    send(clerk, open_page(clerk, "answer_activity", ActivityVersion.objects.get()), started_on=later)
    assert PersonalFileVersion.objects.get().held_from.start == later


@pytest.mark.parametrize("is_defined", [None, True, False])
def test_a_new_file_is_asked_about_the_ordinance_unless_that_defines_nothing(clerk, is_defined):
    if is_defined is not None:
        LeakPolicy(names_ordinance_care=is_defined, basis="見本の条例").save_as(SYSTEM, action="load_demo")
    typed = PURPOSE | ITEMS | KEEPING | {"file-request_office": "総務課", "file-recipients": "なし"}
    page = send(clerk, clerk.get(reverse("create_activity")), **typed)
    if is_defined is not False:
        assert list(page.context["second_form"].errors) == ["has_ordinance_sensitive"]
        page = send(clerk, page, **FILE_ENTRY)
    assert page.resolver_match.url_name == "submit_activity"


def test_a_file_that_is_held_later_than_its_activity_starts_later_and_is_called_off_with_it(clerk):
    first, later = (timezone.localdate() + timedelta(days=days) for days in (30, 60))
    answer(clerk, started_on=first, **{"file-held_from": later})
    activity = transitions.submit(ActivityVersion.objects.get(), actor=SYSTEM)
    hint = FilingRegistrationForm(version=activity).fields["on"].help_text
    activity = transitions.register(activity, on=first, actor=SYSTEM, publish=True)
    file = PersonalFileVersion.objects.get()
    assert (activity.valid_from, file.valid_from) == (first, later)
    assert file.name in hint
    office = person(Role.OFFICE)
    accept_plan_change(request_plan_change(Plan(activity, first), on=None, reason="中止", actor=office), actor=office)
    file.refresh_from_db()
    assert (file.valid_from, file.status) == (None, "withdrawn")
