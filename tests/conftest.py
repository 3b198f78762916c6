"""What every test shares: a database file of its own, small repeatable hypothesis runs, and the browser."""

import gc
import os
import socket
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

import hypothesis
import pytest
from django.conf import settings
from django.db import connection
from django.test import TransactionTestCase
from django.utils import timezone
from playwright.sync_api import Browser, BrowserContext, Page, Playwright, sync_playwright

from nerima_core.common import municipality
from tests import clock, migrated
from tests.e2e.profiles import Profiles

hypothesis.settings.register_profile(
    "suite",
    derandomize=True,  # a red run stays red: the examples follow from the test, not from the day
    deadline=None,
    max_examples=60,
    database=None,
)
hypothesis.settings.load_profile(os.environ.get("HYPOTHESIS_PROFILE", "suite"))

CHROMIUM_ARGUMENTS = [
    "--no-sandbox",  # CI runs as root, which Chromium's sandbox refuses; it opens only our own pages
    "--disable-gpu",
    "--disable-quic",
    # axe lives long enough for the quick optimiser to pay, and makes much garbage.
    "--js-flags=--no-turbofan --no-flush-bytecode --min-semi-space-size=32 --max-semi-space-size=64",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
]
LEAN_SHELL = [
    "--disable-smooth-scrolling",
    # RenderDocument builds a frame anew for each page. The others are Playwright's own, whose list this one replaces.
    "--disable-features=RenderDocument,AvoidUnnecessaryBeforeUnloadCheckSync,AvoidCorsURLLoaderRestartOnRedirect,"
    "HttpsUpgrades,MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,PaintHolding,ThirdPartyStoragePartitioning",
]
VIEWPORT = {"width": 1366, "height": 768}  # the ward's notebooks
PROFILE = {"locale": "ja-JP", "timezone_id": "Asia/Tokyo", "viewport": VIEWPORT}


def pytest_addoption(parser: pytest.Parser) -> None:
    """The main flows go by keys and check each state; other browser tests click (tests/e2e/conftest.py)."""
    parser.addoption("--keyboard", action="store_true", help="all browser tests go by keys, with axe on each state")
    parser.addoption("--pointer", action="store_true", help="the main flows click too, without axe between the steps")


def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """`bin/test --lf` leaves out what passed."""
    kept, left_out = [], []
    for item in items:
        (left_out if _has_passed(config, item) else kept).append(item)
    if left_out:
        config.hook.pytest_deselected(items=left_out)
        items[:] = kept


def _has_passed(config: pytest.Config, item: pytest.Item) -> bool:
    """For `bin/test --lf`: pytest alone would run everything once the last failed test has been renamed."""
    if not config.getoption("lf", False) or config.getoption("last_failed_no_failures") != "none":
        return False
    return not {item.nodeid, item.nodeid.partition("::")[0]} & config.cache.get("cache/lastfailed", {}).keys()


def pytest_collection() -> None:
    """What the collection imports stays to the end, so a search for garbage would find nothing."""
    gc.disable()


def pytest_collection_finish() -> None:
    """All modules and tests stay to the end: no search for garbage shall walk through them again."""
    gc.freeze()
    gc.set_threshold(20_000)
    gc.enable()


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo) -> Iterator:
    """In CI a skipped test is a failed one: what cannot run there was never tested."""
    report = yield
    if report.skipped and os.environ.get("CI"):
        report.outcome = "failed"
        report.longrepr = f"{item.nodeid} was skipped, which CI does not allow: {call.excinfo and call.excinfo.value}"
    return report


@pytest.fixture(scope="session")
def django_db_setup(django_test_environment: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """A copy of a migrated database. Django's own set-up would spend seconds on a `migrate` with nothing to do."""
    with migrated.copy(tmp_path_factory.getbasetemp()) as name:
        connection.close()
        connection.settings_dict["NAME"] = name
        yield
        connection.close()


@pytest.fixture(scope="session", autouse=True)
def _quick_flush() -> Iterator[None]:
    """Django has no public hook for how a test that commits is cleaned up."""
    from tests.flushing import empty_used_tables

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(TransactionTestCase, "_fixture_teardown", lambda case: empty_used_tables())
        yield


@pytest.fixture(scope="session", autouse=True)
def _own_folders(tmp_path_factory: pytest.TempPathFactory) -> None:
    """What lies beside the database (progress of jobs, stored files) lies in a folder of this run, too."""
    settings.JOBS_DIR = tmp_path_factory.getbasetemp() / "jobs"
    settings.HISTORY_ANCHOR = tmp_path_factory.getbasetemp() / "history-anchor.txt"
    settings.LAST_BACKUP = tmp_path_factory.getbasetemp() / "last-backup"
    settings.CACHES["prints"]["LOCATION"] = tmp_path_factory.getbasetemp() / "prints"
    settings.STORAGES["files"]["OPTIONS"]["location"] = tmp_path_factory.getbasetemp() / "files"
    settings.WATCH_OPERATION = False  # else this machine's disk and missing backups would be tasks in every test
    own = tmp_path_factory.getbasetemp()
    settings.CHECKED_STATES = (own.parent if "PYTEST_XDIST_WORKER" in os.environ else own) / "checked-states"
    settings.CHECKED_STATES.mkdir(exist_ok=True)  # one for all processes (tests/e2e/access.py)


@pytest.fixture(autouse=True)
def _no_municipality() -> None:
    """The process remembers the words of a municipality that an earlier test has rolled back."""
    municipality.remember(municipality.Municipality())


@pytest.fixture(autouse=True)
def _no_sign_of_an_import(_own_folders: None) -> None:
    """An import that an earlier test killed has left its file, and the next import gets the same number."""
    for sign in Path(settings.JOBS_DIR).rglob("import-*"):
        sign.unlink()


@pytest.fixture
def client() -> object:
    from tests.client import Client  # it needs the models, which are not loaded yet

    return Client()


@pytest.fixture
def true_clock(monkeypatch: pytest.MonkeyPatch) -> None:
    """The machine's time, also in new processes: for a test that compares with a file's time and asks for no date."""
    monkeypatch.setattr(timezone, "now", lambda: datetime.now(UTC))
    monkeypatch.setenv(clock.VARIABLE, "0")


THIS_MACHINE = {"127.0.0.1", "::1", "localhost", "", None}


@pytest.fixture(scope="session", autouse=True)
def _closed_network() -> Iterator[None]:
    """Whatever page, print or job a test runs, it asks no other machine: neither for a connection nor for a name."""
    connect, look_up = socket.socket.connect, socket.getaddrinfo

    def connect_here(self: socket.socket, address: object) -> None:
        if isinstance(address, tuple):  # else the path of a file
            require_here(address[0])
        connect(self, address)

    def look_up_here(host: str | None, *more: object, **named: object) -> list:
        require_here(host)
        return look_up(host, *more, **named)

    def require_here(host: object) -> None:
        if host not in THIS_MACHINE:
            pytest.fail(
                f"another machine was asked: {host}"
            )  # no Exception: nobody on the way takes it for a failed call

    with pytest.MonkeyPatch.context() as patched:
        patched.setattr(socket.socket, "connect", connect_here)
        patched.setattr(socket, "getaddrinfo", look_up_here)
        yield


@pytest.fixture(scope="session")
def playwright() -> Iterator[Playwright]:
    """Playwright's driver. Its event loop runs in this thread, where Django would then refuse every query."""
    os.environ["DJANGO_ALLOW_ASYNC_UNSAFE"] = "true"
    with sync_playwright() as running:
        yield running


def chromium(playwright: Playwright, program: str, *arguments: str, **options: list[str]) -> Browser:
    """`CHROMIUM`, else that `program` of the distribution. A missing one fails the test."""
    path = Path(os.environ.get("CHROMIUM", f"/usr/bin/{program}"))
    if not path.exists():
        pytest.fail(f"{path} がありません。環境変数 CHROMIUM にブラウザーの場所を設定してください。", pytrace=False)
    return playwright.chromium.launch(
        executable_path=path, headless=True, args=[*CHROMIUM_ARGUMENTS, *arguments], **options
    )


@pytest.fixture(scope="session")
def browser(playwright: Playwright) -> Iterator[Browser]:
    """One for each pytest process; without tabs and toolbars, which cost more to draw than the pages."""
    running = chromium(playwright, "chromium-headless-shell", *LEAN_SHELL)
    yield running
    running.close()


@pytest.fixture(scope="session")
def profiles(browser: Browser) -> Profiles:
    """Windows for a site of `tests.e2e.serving`; who borrows one has them taken back."""
    return Profiles(browser, **PROFILE)


@pytest.fixture
def browser_context(browser: Browser) -> Iterator[BrowserContext]:
    """A fresh profile, in Japanese, on a screen as the ward's notebooks have."""
    context = browser.new_context(**PROFILE)
    yield context
    context.close()


@pytest.fixture
def page(browser_context: BrowserContext) -> Page:
    """An empty page of a fresh profile."""
    return browser_context.new_page()
