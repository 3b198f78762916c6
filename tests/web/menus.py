"""The menu as the pages show it; for the pages that tests/organization/test_permission_walk.py opens."""

from django.urls import reverse
from lxml import html

from nerima_core.organization.permissions import RULES
from nerima_core.web.menu import PAGES

ENTRIES, UNDER = "//nav[@id='menu']/ul/li/a", "//nav[@id='menu']//div[@class='pages']//a"
MARKED, CRUMBS = "//nav[@id='menu']//a[@aria-current='page']/@href", "//ol[@class='crumb']//a/@href"
RELATED = "//nav[@aria-labelledby='related-pages']/a/@href | //main//a/@href[$findings and . = $findings]"
# The button that adds a row, by list.
NEW = {
    "proposal_list": "create_proposal",
    "request_list": "receive_request",
    "incident_list": "report_incident",
    "complaint_list": "receive_complaint",
    "meeting_list": "create_meeting",
    "amendment_list": "create_amendment",
    "activity_list": "create_activity",
    "personal_file_list": "create_personal_file",
    "partner_list": "create_partner",
    "assessed_work_list": "register_assessed_work",
    "audit_list": "plan_audit",
    "training_list": "record_training",
    "survey_list": "open_survey",
    "matter_list": "record_matter",
    "layout_list": "create_own_letter",
    "member_list": "appoint_members",
    "carried_over_list": "record_carried_over",
    **dict.fromkeys(("outsourcing_list", "linkage_list", "out_of_purpose_list", "provision_list"), "find_procedures"),
}


def assert_menu_leads_to_every_list(role, answers):
    """The menu or a parent leads to each list of `role`, with its mark and new button. `answers`: by address."""

    def opened(url):
        answer = answers[url.removesuffix("?own=1")]
        assert answer.status_code == 200, url
        return html.fromstring(answer.text)

    pages, audits = {}, reverse("audit_list")
    for entry in opened("/").xpath(f"{ENTRIES}/@href"):
        for url in opened(entry).xpath(f"{UNDER}/@href") or [entry]:
            page = pages[url.removesuffix("?own=1")] = opened(url)
            if url != reverse("admin:index"):
                assert page.xpath(f"{ENTRIES}[@aria-current]/@href") == [entry]
                assert page.xpath(MARKED) == [url]
    waiting = list(pages)
    while waiting:
        parent = waiting.pop()
        for url in pages[parent].xpath(RELATED, findings=reverse("finding_list") if parent == audits else ""):
            assert url not in pages
            page = pages[url] = opened(url)
            waiting.append(url)
            if url != reverse("admin:index"):
                assert [one.removesuffix("?own=1") for one in page.xpath(CRUMBS)[-1:]] == [parent], url
                assert page.xpath(MARKED) == pages[parent].xpath(MARKED)
    jobs = opened(reverse("notice_list")).xpath("//main//a/@href[. = $url]", url=reverse("job_list"))
    assert {*pages, *jobs} == {
        reverse(page.route or name) for name, page in PAGES.items() if role in RULES[name].grants
    }
    for name, action in NEW.items():
        if role in RULES[name].grants:
            found = opened(reverse(name)).xpath("//main//a[starts-with(@href, $url)]", url=reverse(action))
            assert bool(found) == (role in RULES[action].grants), name
