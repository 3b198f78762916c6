"""職員の動き: people who open pages, read, type and save, each after a while of thinking.

    var/load/bin/python -m tests.load.people ADDRESS PEOPLE MINUTES JOBS FOLDER [once]

They know the addresses of the menu; everything else they find as links and forms in the pages, as a browser does.
Exit status 1: a page failed, lacked what somebody looked for or what was saved there, or a kind of work never ran.
"""

from locust import FastHttpUser, between, constant, events, task  # isort: skip  it must be first: it replaces the parts that wait
import logging
import random
import sys
import time
from collections import Counter
from http.cookiejar import DefaultCookiePolicy
from itertools import count
from pathlib import Path
from statistics import quantiles
from typing import Any
from urllib.parse import urlencode, urljoin, urlsplit

import gevent
import psutil
from locust.env import Environment
from locust.exception import RescheduleTask
from lxml import html

from tests.load import PAPER, PASSWORD, REQUESTS, username
from tests.load.forms import answer, primary_button
from tests.load.timings import by_period
from tests.load.work import Work, never_done

ARRIVING = 0.2  # of the time: everybody has come by then
FINISHING = 60  # seconds in which they may finish what they are typing
LISTS = {
    "/activities/": "業務登録",
    "/proposals/": "案件",
    "/linkages/": "電算結合",
    "/out-of-purpose/": "目的外利用",
    "/outsourcings/": "外部委託",
    "/personal-files/": "個人情報ファイル",
    "/incidents/": "事故",
}
MOST_QUESTION_PAGES = 4
LEAVING = "//form[@action='/logout/']"  # on every page of somebody who is signed in
WORDS = ["保健", "要介護認定", "埋葬", "収納", "申請 審査", "住民"]
CHECKING = "墨塗りの検査"
arrivals = count()
done: Counter[Work] = Counter()
undecided: list[str] = []  # the desks of the requests that wait for their decision


class Official(FastHttpUser):
    """職員: signed in all the time, doing one thing after another."""

    wait_time = between(10, 40)
    typing = (12, 36)  # seconds for one cell
    prints = 0.2  # of the pages that offer it

    def __init__(self, environment: Environment) -> None:
        """Somebody who comes through the ward's proxy, which speaks TLS and tells from where they ask."""
        self.number = next(arrivals)
        self.default_headers = {
            "X-Forwarded-Proto": "https",
            "X-Forwarded-For": f"10.0.{self.number // 250}.{self.number % 250 + 1}",
            "Referer": f"https://{urlsplit(self.host).netloc}/",
        }
        super().__init__(environment)
        self.client.cookiejar.set_policy(DefaultCookiePolicy(secure_protocols=["http", "https"]))

    def on_start(self) -> None:
        """Sign in, and see what the menu offers."""
        form = form_with("password", self.page_of(self.client.get("/login/", name="ログインの画面")))
        home = self.send("ログイン", form, username=username(self.number), password=PASSWORD)
        assert home.xpath(LEAVING), "ログインできません"
        offered = self.open("一覧：外部委託", "/outsourcings/").xpath("//nav//a/@href")
        # An administrator may open that list, although their menu has none of these.
        self.lists = [address for address in LISTS if address in offered] or ["/outsourcings/"]
        self.starts = home.xpath("//main//a[contains(@href, 'kind=linkage')]/@href")
        self.decides = self.number % 20 == 0  # the office
        self.draft = self.saved = ""

    @task(3)
    def look_what_waits(self) -> None:
        """はじめの画面."""
        self.open("はじめの画面", "/")
        done[Work.HOME] += 1

    @task(6)
    def read(self) -> None:
        """A list, the same list narrowed or turned over, and one of its rows, now and then on paper."""
        address = random.choice(self.lists)
        page = self.open(f"一覧：{LISTS[address]}", address)
        self.wait()
        links = page.xpath("//main//a[not(@hx-get)]/@href | //main//a/@hx-get")  # as with JavaScript
        if ways := [way for way in links if way[0] == "?" and "export=" not in way]:
            page = self.open(f"一覧をしぼる：{LISTS[address]}", urljoin(address, random.choice(ways)))
            done[Work.LIST] += 1
            self.wait()
        if rows := page.xpath("//main//tbody//th//a/@href"):
            page = self.open(f"ページ：{LISTS[address]}", random.choice(rows))
            done[Work.ROW] += 1
            self.print_now_and_then(page)

    @task(3)
    def search(self) -> None:
        """検索, and one of the hits."""
        page = self.open("検索", f"/search/?{urlencode({'q': random.choice(WORDS)})}")
        self.wait()
        if hits := [way for way in page.xpath("//*[@id='found']//a/@href") if way[0] != "?"]:
            self.open("ページ：見つけたもの", random.choice(hits))
            done[Work.SEARCH] += 1

    @task(3)
    def write(self) -> None:
        """A cell of the own draft, which is begun when there is none; nothing for who may only read."""
        if not self.starts:
            raise RescheduleTask
        if not self.draft:
            self.begin_a_draft()
            self.wait()
        form = self.open_draft()
        gevent.sleep(random.uniform(*self.typing))
        typed = f"{random.choice(WORDS)}の事務で{random.randint(2, 9999)}人に使う。"
        self.send("欄の保存", form, purpose=typed)
        self.saved = typed
        self.open_draft()
        done[Work.EDIT] += 1

    @task(3)
    def decide(self) -> None:
        """開示の決定 at the desk, by the form's primary button; nothing once every request is decided."""
        if not (self.decides and undecided):
            raise RescheduleTask
        page = self.open("請求の処理", undecided.pop())
        self.wait()
        (form,) = (one for one in page.xpath("//main//form") if primary_button(one) is not None)
        self.press("決定", form)
        done[Work.DECIDE] += 1

    @task(1)
    def ask(self) -> None:
        """照会 on a file of which one may ask something."""
        if "/proposals/" not in self.lists:
            raise RescheduleTask
        page = self.open("一覧：案件", "/proposals/")
        self.wait()
        if not (files := page.xpath("//main//tbody//th//a/@href")):
            return  # a department that has none yet
        page = self.open("ページ：案件", random.choice(files))
        for address in page.xpath("//main//a[contains(@href, '/inquiries/new/')]/@href"):
            self.wait()
            form = form_with("asked", self.open("照会の画面", address))
            *_, asked = form.xpath(".//input[@name='asked']/@value")
            self.send("照会", form, asked=asked, text="対象者の範囲を確かめたいので、お知らせください。")
            done[Work.ASK] += 1

    def begin_a_draft(self) -> None:
        """From the home's tile through the interview to 回答の確認, and on to a cell of its sheet."""
        page = self.open("質問の画面", self.starts[0])
        for _ in range(MOST_QUESTION_PAGES):
            if not (forms := page.xpath("//form[@id='questions']")):
                break
            self.wait()
            if "title" in forms[0].fields:  # a second draft of one name in a 課 would be asked about
                forms[0].fields["title"] = f"職員{self.number}の電算結合"
            page = self.press("質問への回答", forms[0])
        assert page.xpath("//form[@id='review']"), "回答の確認に進めません"
        done[Work.INTERVIEW] += 1
        proposal = self.open("ページ：案件", urljoin(page.base_url, ".."))
        sheet = proposal.xpath("//main//a[contains(@href, '/records/') and contains(@href, '/draft/')]/@href")[0]
        self.draft = urljoin(sheet, "../cell/?cell=purpose")
        self.saved = form_with("purpose", self.open("欄の変更", self.draft)).fields["purpose"]

    def open_draft(self) -> Any:
        """The cell's form. Raises AssertionError when what was saved last does not stand there."""
        form = form_with("purpose", self.open("欄の変更", self.draft))
        assert form.fields["purpose"] == self.saved, "保存した内容がありません"
        return form

    def print_now_and_then(self, page: Any) -> None:
        """印刷: of some of the pages that offer it."""
        papers = page.xpath("//main//a[contains(@href, '.pdf') or contains(@href, '/print/')]/@href")
        if papers and random.random() < self.prints:
            self.wait()
            done[Work.PRINT] += self.client.get(papers[0], name="印刷（PDF）").content.startswith(b"%PDF")

    def open(self, name: str, address: str) -> Any:
        """A page for who is signed in."""
        page = self.page_of(self.client.get(address, name=name))
        assert page.xpath(LEAVING), "ログインが切れました"
        for counts in page.xpath("//@data-counts"):
            self.client.get(counts, name="メニューの件数")
        return page

    def send(self, name: str, form: Any, **typed: str) -> Any:
        """The page that answers a form, with what it held already and what is typed now."""
        for field, value in typed.items():
            form.fields[field] = value
        return self.page_of(self.client.post(form.action or form.base_url, form.form_values(), name=name))

    def press(self, name: str, form: Any) -> Any:
        """The page that answers the primary button, after whatever the form needs was filled in."""
        answer(form)
        button = primary_button(form)
        pressed = [(button.get("name"), button.get("value", ""))] if button.get("name") else []
        return self.page_of(self.client.post(form.action or form.base_url, form.form_values() + pressed, name=name))

    def page_of(self, response: Any) -> Any:
        """What stands on it, as a tree; when it failed, which is counted, the person begins something else."""
        if response.status_code == 422:
            refusals = html.fromstring(response.text).xpath(
                "//*[@class='err' or @role='alert' or contains(@class, 'summary-errors')]"
            )
            raise AssertionError(" ".join(word for one in refusals for word in one.text_content().split()))
        if response.status_code != 200:
            raise RescheduleTask(f"{response.status_code} {response.url}")
        page = html.fromstring(response.content, base_url=response.url)
        for box in page.iter("textarea"):
            box.text = (box.text or "").removeprefix("\n")  # belongs to the tag, as every browser knows
        return page


class Hurried(Official):
    """Somebody who hardly pauses, for a run that only shows that all the work can be done."""

    wait_time = constant(0.1)
    typing, prints = (0, 0), 1

    def do_what_is_left(self) -> None:
        """One of the tasks whose work nobody has finished yet."""
        tasks = {Work.HOME: self.look_what_waits, Work.SEARCH: self.search, Work.ASK: self.ask}
        tasks |= {Work.INTERVIEW: self.write, Work.EDIT: self.write, Work.DECIDE: self.decide}
        if left := [tasks.get(work, self.read) for work in Work if not done[work]]:
            random.choice(left)()


Hurried.tasks = [Hurried.do_what_is_left]  # in the class, Locust would add the inherited ones


class Redactor(Official):
    """Somebody of the office who has one long PDF checked after the other."""

    def __init__(self, environment: Environment, number: int, paper: bytes) -> None:
        super().__init__(environment)
        self.number, self.paper, self.checked = number * 20, paper, 0  # every twentieth is of the office

    def check_for_ever(self) -> None:
        """Upload, watch the job's page until it has a result, and again."""
        self.on_start()
        while True:
            form = form_with("file", self.open(CHECKING, "/requests/redaction-check/"))
            part = "--part\r\nContent-Disposition: form-data; name={}\r\n\r\n"
            names = ("csrfmiddlewaretoken", "page_token")
            token = "".join(part.format(f'"{name}"') + form.fields[name] + "\r\n" for name in names)
            body = (token + part.format('"file"; filename="a.pdf"')).encode() + self.paper + b"\r\n--part--\r\n"
            headers = {"Content-Type": "multipart/form-data; boundary=part"}
            page = self.page_of(self.client.post(form.action or form.base_url, body, headers=headers, name=CHECKING))
            while watching := page.xpath("//*[@id='job']/@hx-get"):
                gevent.sleep(1)
                page = self.open(CHECKING, watching[0])
            self.checked += 1


def beside_jobs(environment: Environment, seconds: float, jobs: int, paper: bytes) -> list[str]:
    """Half of the time without jobs and half beside them; says the 95 % point of the others' pages in both."""
    halves: list[list[float]] = [[]]

    @environment.events.request.add_listener
    def note(name: str, response_time: float, **_: Any) -> None:
        if name != CHECKING:
            halves[-1].append(response_time)

    gevent.sleep(seconds / 2)
    halves.append([])
    redactors = [Redactor(environment, number, paper) for number in range(jobs)]
    working = [gevent.spawn(one.check_for_ever) for one in redactors]
    gevent.sleep(seconds / 2)
    assert not any(one.dead for one in working), f"墨塗りの検査ができません: {[one.exception for one in working]}"
    gevent.killall(working)
    without, beside = (quantiles(half, n=20)[-1] for half in halves)
    return [
        f"95％点: 処理なし {without:.0f}ミリ秒（{len(halves[0]):,}回）、処理{jobs}件と同時 {beside:.0f}ミリ秒"
        f"（{len(halves[1]):,}回）、比 {beside / without:.2f}。終わった検査 {sum(one.checked for one in redactors)}件"
    ]


def form_with(field: str, page: Any) -> Any:
    """The form of the page that asks for `field`."""
    return next(form for form in page.forms if field in form.fields)


def table(environment: Environment) -> list[str]:
    """A line for each page; its name comes last, because its width on a screen is nobody's to know."""
    stats = environment.stats
    lines = [f"{'回数':>6}{'中央値':>6}{'95％点':>7}{'失敗':>4}{'毎秒':>5}  画面（時間はミリ秒）"]
    for entry in [*sorted(stats.entries.values(), key=lambda entry: entry.name), stats.total]:
        middle, most = entry.get_response_time_percentile(0.5), entry.get_response_time_percentile(0.95)
        name = "すべて" if entry is stats.total else entry.name
        lines.append(
            f"{entry.num_requests:>8}{middle:>9.0f}{most:>9.0f}{entry.num_failures:>6}{entry.total_rps:>7.2f}  {name}"
        )
    return lines


def processor_use(before: Any, own_before: float, requests: int) -> str:
    """Of the whole machine since `before`. A request's share includes the database and the worker, not the people."""
    now = psutil.cpu_times()
    busy = sum(getattr(now, part) - getattr(before, part) for part in ("user", "nice", "system", "irq", "softirq"))
    idle = now.idle + now.iowait - before.idle - before.iowait
    each = (busy - (time.process_time() - own_before)) / max(requests, 1)
    return f"CPU: 1回当たり {each * 1000:.0f}ミリ秒、空き {idle / (busy + idle):.0%}"


def work(environment: Environment, people: int, minutes: float, jobs: int, folder: Path) -> list[str]:
    """People arrive one by one, and work at their pace until the time is over. Returns what `beside_jobs` says."""
    environment.runner.start(people, spawn_rate=people / (minutes * 60 * ARRIVING))
    gevent.sleep(minutes * 60 * ARRIVING)
    rest = minutes * 60 * (1 - ARRIVING)
    if jobs:
        return beside_jobs(environment, rest, jobs, (folder / PAPER).read_bytes())
    gevent.sleep(rest)
    return []


def work_once(runner: Any, people: int, minutes: float) -> None:
    """Until every kind of work has been done, something has failed, or the time is over."""
    runner.start(people, spawn_rate=people)
    with gevent.Timeout(minutes * 60, False):
        while never_done(done) and not (runner.exceptions or runner.stats.errors):
            gevent.sleep(0.2)


def main() -> None:
    """Everybody comes, works for the minutes given, and goes."""
    address, people, minutes = sys.argv[1], int(sys.argv[2]), float(sys.argv[3])
    folder, is_once = Path(sys.argv[5]), "once" in sys.argv[6:]
    undecided.extend((folder / REQUESTS).read_text().split())
    logging.disable()  # what went wrong is said once, at the end
    gevent.get_hub().exception_stream = None
    person = Hurried if is_once else Official
    environment = Environment(user_classes=[person], host=address, events=events, stop_timeout=FINISHING)
    runner = environment.create_local_runner()
    before = psutil.cpu_times(), time.process_time()
    started, timings = time.monotonic(), []

    @environment.events.request.add_listener
    def note(response_time: float, **_: Any) -> None:
        timings.append((time.monotonic() - started, response_time))

    if is_once:
        work_once(runner, people, minutes)
    compared = [] if is_once else work(environment, people, minutes, int(sys.argv[4]), folder)
    compared += by_period(timings)
    compared.append(processor_use(*before, environment.stats.total.num_requests))
    runner.quit()
    print("\n".join([*table(environment), *compared, "、".join(f"{one.value} {done[one]}回" for one in Work)]))
    wrong = [f"{error.occurrences}回 {error.name}: {error.error}" for error in environment.stats.errors.values()]
    wrong += [f"{fault['count']}回 {fault['msg']}\n{fault['traceback']}" for fault in runner.exceptions.values()]
    wrong += never_done(done)
    for line in wrong:
        print(line)
    sys.exit(bool(wrong))


if __name__ == "__main__":
    main()
