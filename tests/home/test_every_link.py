"""Nothing offered is dead: each role follows the links and primary buttons from its home, in three municipalities.

A role opens one URL for each route, tab and name in a query. A word in a path (a master, a kind of record) is opened
by the first role that meets it. Every other link is held against the permission table and the modules.
"""

import re
from collections import deque
from copy import deepcopy
from urllib.parse import parse_qsl, urldefrag, urljoin, urlsplit

import pytest
from django.urls import Resolver404, resolve
from django.utils import timezone

from nerima_core.dispatches.models import Mode
from nerima_core.history.result_cache import ResultCache
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization import features, rules
from nerima_core.organization.models import Department, Role, User, Ward
from nerima_core.organization.permissions import RULES
from nerima_privacy.home.first_run.answers import DUTIES, Answers
from nerima_privacy.home.first_run.services import start_municipality
from registry.records.contracts.services.partners import create_partner
from tests.ending import end_transaction
from tests.file_register.factories import published
from tests.organization.factories import DepartmentFactory, person
from tests.reverses.running import clock
from tests.reverses.tables import assessments, audits, complaints, councils, incidents, records, reports, safeguards
from tests.reverses.tables import disclosure_requests as requests
from tests.reverses.ward import DAY, build_ward
from tests.seeds import seed_layouts
from tests.tasks import cases
from tests.tasks.driving import build, without_memo
from tests.visiting import Visitor, words_of
from tests.wards import add_samples, copy_ward
from tests.writes import rolled_back

pytestmark = [pytest.mark.django_db, pytest.mark.sweep, pytest.mark.only_on("sqlite")]
# What every list offers is tried on every list in tests/web.
_OF_EVERY_LIST = re.compile(r"export|sort|page|tally|across|unknown|columns|pick|format|f\..*")
_FILE = re.compile(r"\.(pdf|docx|xlsx|csv|zip|png)$")
_EVIDENCE = {"change_evidence", "record_evidence"}  # downloads that take half a minute; tests/audits has them
_ANSWERS_TO_A_BUTTON = {200, 409, 422}


class Sweep:
    """`fetches_files`: printing takes seconds, so the first role to meet a kind of file fetches it, or none does."""

    def __init__(self, fetches_files=False):
        self.faults, self.routes, self.fetches_files, self.seen_by_any = {}, set(), fetches_files, set()

    def walk(self, user):
        """From the home of `user`, or the public site's."""
        self.user, self.visitor, self.seen = user, Visitor(user), set()
        queue = deque([("/" if user else "/public/", "")])
        while queue:
            url, origin = queue.popleft()
            page = self.visitor.open(url)
            self.routes.add(_route(url))
            if page.status != 200 or (user and page.url.startswith("/login/")):
                self._note(url, origin, f"{page.status} at {page.url}", page)
                continue
            links = {urldefrag(urljoin(page.url, href)).url for href in page.root.xpath("//a/@href")}
            queue += [(link, page.url) for link in sorted(links) if self._is_to_open(link, page.url)]
            self._press_primary(page)

    def _is_to_open(self, url, origin):
        if not url.startswith("/") or url.startswith("/static/") or origin.startswith("/admin/"):
            return False
        try:
            match = resolve(urlsplit(url).path)
        except Resolver404:
            return self._note(url, origin, "no route")
        if self.user and origin.startswith("/public/"):
            return False  # the same for everybody
        if self.user and match.url_name in RULES and not rules.is_granted(self.user, match.url_name):
            return self._note(url, origin, "not permitted")
        # What is published stays within reach after its module is switched off.
        if not url.startswith("/public/") and not features.is_on(match.url_name, *_words(match)):
            return self._note(url, origin, "module off")
        query = dict(parse_qsl(urlsplit(url).query))
        if match.url_name in _EVIDENCE:
            return False
        if _FILE.search(urlsplit(url).path):
            return self.fetches_files and _add_new(self.seen_by_any, {match.url_name})
        if any(map(_OF_EVERY_LIST.fullmatch, query)) and ("export" in query or _route(origin) == match.url_name):
            return False
        names = {(name, value * (name == "tab")) for name, value in query.items() if not name.startswith("f.")}
        is_new = _add_new(self.seen, {match.url_name, *((match.url_name, name) for name in names)})
        return _add_new(self.seen_by_any, {(match.url_name, *_words(match))}) or is_new

    def _press_primary(self, page):
        for button in page.primary():
            form = page.form_of(button) if button.tag == "button" else None
            if form is None or form.method != "POST":
                continue
            url = urljoin(page.url, button.get("formaction") or form.action or "")
            if _add_new(self.seen, {("POST", _route(url))}):
                cookies = deepcopy(self.visitor.client.cookies)
                with rolled_back(url), pytest.MonkeyPatch.context() as patched:
                    patched.setattr(ResultCache, "get", without_memo)
                    following = self.visitor.press(page, button)
                self.visitor.client.cookies = cookies
                if following.status not in _ANSWERS_TO_A_BUTTON:
                    self._note(url, page.url, f"{following.status} behind 「{words_of(button)}」", following)

    def _note(self, url, origin, fault, page=None):
        key = re.sub(r"\d+", "#", f"{fault} {urlsplit(url).path} {urlsplit(origin).path}")
        error = getattr(page and page.response, "exc_info", None)
        line = f"{fault}: {url} on {origin} for {self.user} {repr(error[1]) if error else ''}"
        self.faults.setdefault(key, line)
        return False


def _words(match):
    return [str(getattr(one, "code", one)) for one in match.kwargs.values() if not re.search(r"\d", str(one))]


def _route(url):
    return resolve(urlsplit(url).path).url_name


def _add_new(seen, keys):
    """Whether any of `keys` is new."""
    is_new = not keys <= seen
    seen |= keys
    return is_new


def require_no_dead_link(users, **options):
    end_transaction()
    sweep = Sweep(**options)
    for user in [*users, None]:
        sweep.walk(user and User.objects.get(pk=user.pk))
    if sweep.faults:
        pytest.fail("\n".join(sweep.faults.values()), pytrace=False)
    assert len(sweep.routes) > 40


def test_in_a_town_that_has_just_started():
    seed_layouts(SYSTEM)
    admin = person(Role.ADMIN)
    given = {"officers": "many", "approval": Mode.RECORDED, "council": "meetings", "term": "unknown"}
    start_municipality(Answers("見本町", office="総務課", duties=DUTIES, **given), actor=admin)
    office, department = Department.objects.get(name="総務課"), DepartmentFactory(name="住民課")
    others = [person(role, office) for role in (Role.OFFICE, Role.SECRETARIAT, Role.AUDITOR, Role.IT)]
    users = [*others, person(Role.CLERK, department), person(Role.HEAD, department), admin]
    require_no_dead_link(users, fetches_files=True)


ONE_OF_EACH = [
    councils.published, records.supervised, records.survey, cases.counted, requests.appealed, incidents.spread,
    complaints.received, assessments.assessed, audits.paper, safeguards.approved, safeguards.course, reports.visit,
]  # fmt: skip


@pytest.mark.parametrize(
    "off",
    [
        "activities council assessments safeguards audits linkage outsourcing out-of-purpose provision",
        "files requests incidents complaints meetings inspections renewals surveys report",
    ],
    ids=["only the law's duties", "only the others"],
)
def test_in_a_town_with_one_of_each_thing_and_modules_off(off, monkeypatch):
    monkeypatch.setattr(timezone, "now", clock(DAY))
    w, built = build_ward(), {records.business}  # the proposal's activity serves the records too
    w.partner = create_partner(values={"name": "見本印刷株式会社"}, actor=w.clerk)
    for start in (start for last in ONE_OF_EACH for start in last.path):
        if start not in built:
            build(start, w)
            built.add(start)
    published(w.file, DAY)
    ward = Ward.objects.first() or Ward(name="見本町")
    ward.started_on, ward.modules_off = DAY, " ".join(features.with_dependants(off.split()))
    ward.save_as(SYSTEM, action="choose_modules")
    require_no_dead_link([w.office, w.clerk, w.head, w.secretary, w.it, w.auditor, w.admin])


def test_in_the_demo():
    copy_ward("nerima")
    add_samples()
    names = ["kokai-tanto", "kokai-kacho", "shuno-tanto", "shuno-kacho", "shingikai", "kansa", "kanri"]
    users = [*(User.objects.get(username=name) for name in names), User.objects.filter(assignments__role=Role.IT)[0]]
    require_no_dead_link(users)
