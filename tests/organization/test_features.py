"""Modules that are switched off: they vanish from what staff see, their data stays, and all comes back."""

import re

import pytest
from django.urls import resolve, reverse
from django.utils import timezone
from lxml import html

from nerima_core.common import fiscal_year, municipality
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import features, rules, services
from nerima_core.organization.models import Role, User, Ward
from nerima_privacy.home import manual
from registry.records.proposals.services.routes import offered_routes
from registry.records.states import Route
from tests.organization.factories import person
from tests.records import factories as files
from tests.registry.factories import registered_activity
from tests.seeds import seed_layouts
from tests.wards import add_samples, copy_ward

pytestmark = pytest.mark.django_db
# For each module: a page, and a word that the demo's pages show while it is on.
SIGNS = {
    "activities": ("activity_list", "業務の登録"),
    "files": ("personal_file_list", "個人情報ファイルの方針"),
    "requests": ("request_list", "開示等請求"),
    "incidents": ("incident_list", "事故の種別"),
    "complaints": ("complaint_list", "苦情の受付"),
    "linkage": ("linkage_list", "電算結合記録票"),
    "out-of-purpose": ("out_of_purpose_list", "目的外利用記録票"),
    "outsourcing": ("outsourcing_list", "委託先の検査"),
    "provision": ("provision_list", "外部提供記録票"),
    "inspections": ("inspection_list", "委託先の検査"),
    "renewals": ("renew_contracts", "年度更新"),
    "surveys": ("survey_list", "状況調査"),
    "council": ("criterion_list", "承認基準"),
    "meetings": ("meeting_list", "要録"),
    "assessments": ("assessed_work_list", "第三者点検"),
    "safeguards": ("training_list", "自己点検"),
    "audits": ("audit_list", "監査項目"),
    "report": ("annual_report", "運用状況"),
}


def without(*codes):
    return sorted(features.all_modules().keys() - features.with_dependants(codes))


def switch_off(*codes):
    """Without the service, which refuses while the demo has open cases."""
    ward = Ward.objects.get()
    ward.modules_off = " ".join(features.with_dependants(codes))
    ward.save_as(SYSTEM, action="choose_modules")


def seen(client, users):
    """By user and URL: the text and the links of the homes, the calendar, the settings, search and the report."""
    year = fiscal_year.of(timezone.localdate())
    urls = ["/", "/calendar/", "/masters/", "/layouts/", "/imports/", "/safeguards/", f"/reports/?year={year}"]
    urls += [f"{reverse('annual_report_pictures')}?year={year}", reverse("declare_registers")]
    urls += [reverse("carried_over_list")]
    urls += ["/search/?q=見本", "/search/?q=年度更新", "/search/?q=苦情の受付"]
    found = {}
    for user in users:
        client.force_login(user)
        for url in urls if user.username == "kokai-tanto" else urls[:1]:
            response = client.get(url)
            assert response.status_code in {200, 403}, (user, url)
            if response.status_code == 200:
                page = html.fromstring(response.text)
                links = set(page.xpath("//main//a/@href | //nav[@id='menu']//a/@href"))
                texts = page.xpath("//main//a | //main//h2 | //main//th")
                found[user.username, url] = (" ".join(one.text_content() for one in texts), links)
    return found


def actions_in(pages):
    links = {link.partition("?")[0].partition("#")[0] for _, links in pages.values() for link in links}
    return {resolve(link).url_name for link in links if link.startswith("/")}


@pytest.mark.sweep
def test_each_module_vanishes_from_the_demo_and_comes_back(client):
    copy_ward("nerima")
    add_samples()
    users = list(User.objects.filter(username__in=["kokai-tanto", "shuno-tanto", "shuno-kacho", "shingikai", "kansa"]))
    before, faults = seen(client, users), []
    assert SIGNS.keys() == features.all_modules().keys()
    for code, (page, word) in SIGNS.items():
        assert page in features.names_off(features.with_dependants([code]))
        switch_off(code, *["council"] * (code == "activities"))  # whose open proposals would keep the records on
        now = seen(client, users)
        faults += [(code, action) for action in actions_in(now) & features.names_off(features.codes_off())]
        faults += [(code, word, place) for place, (text, _) in now.items() if word in text and "q=見本" not in place[1]]
        faults += [(code, word, "never shown")] * all(word not in text for text, _ in before.values())
    assert faults == []
    switch_off()
    assert seen(client, users) == before


def test_a_page_that_is_off_says_so_and_offers_the_switch_to_the_administrator(client):
    services.name_ward("見本町", actor=SYSTEM)
    admin, office = person(Role.ADMIN), person(Role.OFFICE)
    client.force_login(admin)
    saved = client.post(reverse("choose_modules"), {"used": without("requests", "linkage")})
    saved = client.get(saved.headers["Location"])
    assert "「開示等請求」を外しても、請求に対して決定する義務" in saved.text
    master = reverse("master_rows", args=["criteria"])
    assert (client.get(master).status_code, reverse("choose_modules") in client.get("/linkages/").text) == (200, True)
    client.force_login(office)
    for url in ("/requests/", "/linkages/"):
        response = client.get(url)
        assert (response.status_code, "使用していない機能です" in response.text) == (403, True)
        assert reverse("choose_modules") not in response.text
    assert client.get("/proposals/").status_code == 200  # three kinds are left
    assert all(rules.may(office, action) for action in ("erase_request", "disposal_list", "dispatch_list"))


def test_an_open_case_and_a_module_that_needs_it_keep_a_module_on(client):
    services.name_ward("見本町", actor=SYSTEM)
    files.submitted()
    client.force_login(person(Role.ADMIN))
    lacking = [code for code in features.all_modules() if code != "council"]
    for used, words in ((without("linkage"), "処理中の事項が1件"), (lacking, "「審議会（諮問の記録）」が必要です")):
        response = client.post(reverse("choose_modules"), {"used": used})
        assert (response.status_code, words in response.text) == (422, True)
        assert sorted(html.fromstring(response.text).xpath("//input[@checked]/@value")) == sorted(used)
    assert Ward.objects.get().modules_off == ""


def test_without_a_council_acceptance_settles_a_proposal(client):
    services.name_ward("見本町", actor=SYSTEM)
    seed_layouts(SYSTEM)
    proposal = files.submitted()
    assert list(offered_routes(files.the_record(proposal), proposal.form_date)) == [Route.CONSULTATION]
    services.choose_modules(used=without("council"), actor=SYSTEM)
    client.force_login(person(Role.OFFICE))
    url = reverse("accept_proposal", args=[proposal.pk])
    (form,) = html.fromstring(client.get(url).text).xpath("//form[@id='review']")
    assert client.post(url, dict(form.form_values())).status_code == 303
    proposal.refresh_from_db()
    assert (proposal.status, files.the_record(proposal).valid_from is None) == ("notified", False)
    assert "報告・諮問" not in client.get(proposal.get_absolute_url()).text


def test_an_activity_and_the_manual_name_no_module_that_is_off(client):
    services.name_ward("見本町", actor=SYSTEM)
    pk = registered_activity(number_as_printed="").activity_id
    client.force_login(person(Role.OFFICE))
    words = {
        reverse("view_activity", args=[pk]): ["記録票"],
        reverse("view_impact", args=["activity", pk]): ["電算結合", "外部委託"],
        reverse("manual"): ["審議会事務局", "会議を準備する"],
    }

    def shown():
        pages = {url: html.fromstring(client.get(url).text).xpath("string(//main)") for url in words}
        return {word in pages[url] for url in words for word in words[url]}

    assert shown() == {True}
    switch_off("linkage", "out-of-purpose", "outsourcing", "provision", "council")
    assert shown() == {False}


@pytest.mark.parametrize(
    ("code", "words"),
    [
        ("assessments", ["特定個人情報保護評価", "第三者点検", "取扱事務数"]),
        ("requests", ["請求", "決定までの期間"]),
        ("files", ["保有数", "ファイル簿"]),
        ("incidents", ["漏えい等"]),
        ("outsourcing", ["委託件数"]),
        ("provision", ["提供件数"]),
        ("out-of-purpose", ["利用件数"]),
        ("safeguards", ["研修"]),
        ("audits", ["監査"]),
    ],
)
def test_the_answers_to_the_commission_name_no_module_that_is_off(client, code, words):
    services.name_ward("見本町", actor=SYSTEM)
    client.force_login(person(Role.OFFICE))

    def shown():
        pages = [client.get(reverse("commission_answers"), {"of": of}).text for of in ("enforcement", "my_number")]
        return "".join(html.fromstring(page).xpath("string(//main//tbody)") for page in pages)

    assert words[0] in shown()
    switch_off(code)
    assert [word for word in words if word in shown()] == []


def test_the_manual_drops_what_it_says_of_a_module_and_keeps_the_rest():
    services.name_ward("見本町", actor=SYSTEM)
    for code, (page, word) in SIGNS.items():
        switch_off(code)
        municipality.current()
        shown = {task.slug: task.title + task.html for task in manual.tasks().values() if task.is_on}
        text = "".join(shown.values())
        assert [slug for slug in shown if word in shown[slug]] == [], code
        assert set(re.findall(r'href="/manual/([\w-]+)/"', text)) <= shown.keys(), code
        assert ("|" in text, "**" in text, "<tbody>\n<tr>\n<td></td>" in text) == (False, False, False), code
        assert "送付を登録するまで" in shown["dispatch-list"]
        assert "復元できなくなります" in shown["disposal-list"]
        assert "/manual/print-activities/" in shown["office-day"]
        if code in ("assessments", "audits"):
            assert manual.task_of(page).slug not in shown


def test_a_town_reads_of_no_module_that_is_off_in_manual_search_settings_and_admin(client):
    services.name_ward("見本町", actor=SYSTEM)
    seed_layouts(SYSTEM)
    services.choose_modules(used=["files", "requests", "incidents"], actor=SYSTEM)
    client.force_login(admin := person(Role.ADMIN))
    urls = ["/admin/", "/admin/records/", "/search/?q=取消し", "/masters/layout-periods/", "/masters/assignments/new/"]
    urls += ["/masters/public-policies/new/", reverse("edit_master", args=["municipality", Ward.objects.get().pk])]
    urls += ["/masters/", "/masters/approval-policy/new/"]
    urls += html.fromstring(client.get("/manual/").text).xpath("//main//a/@href")
    off = "審議会|会議|記録票|案件|業務登録|電算結合|状況調査|保護評価|研修|監査項目|苦情|運用状況"
    said = {url: re.findall(off, html.fromstring(client.get(url).text).xpath("string(//main)")) for url in urls}
    assert {url: words for url, words in said.items() if words} == {}
    assert "使用していない機能です" in client.get("/admin/councils/body/").text
    for url in ("/masters/public-policies/new/", "/admin/public/publicpolicy/add/"):
        assert 'type="hidden" name="publishes_reports"' in client.get(url).text
    assert "/admin/records/retentionperiod/" in client.get("/admin/").text
    assert rules.may(admin, "view_impact")  # the pages of a file and of a department lead there
    assert re.findall(off, client.get("/public/").text) == []
    client.force_login(person(Role.OFFICE))
    assert re.findall(off, html.fromstring(client.get("/").text).xpath("string(//nav)")) == []


@pytest.mark.parametrize(
    ("page", "code", "names"),
    [
        ("report_incident", "activities", {"activity", "outsourcing", "provision", "partner"}),
        ("report_incident", "files", {"personal_file"}),
        ("create_personal_file", "activities", {"activity", "activities"}),
        ("register_assessed_work", "activities", {"activity"}),
        ("register_assessed_work", "files", {"files"}),
    ],
)
def test_a_form_asks_for_no_entry_of_a_register_that_is_off_unless_it_holds_one(client, page, code, names):
    services.name_ward("見本町", actor=SYSTEM)
    client.force_login(person(Role.OFFICE))

    def asked(response):
        labelled = html.fromstring(response.text).xpath("//main//label/@for")
        return {re.sub(r"^id_|_\d+$", "", target) for target in labelled}

    before = asked(client.get(reverse(page)))
    switch_off(code)
    assert before - asked(client.get(reverse(page))) == names
    held = set() if page == "create_personal_file" else names  # an interview takes only what its page asks
    assert asked(client.post(reverse(page), dict.fromkeys(names, "見本"))) & names == held
