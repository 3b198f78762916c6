"""bin/setup on a copy of the scripts, where parts can be taken away without harm. None of it needs a network."""

import os
import re
import resource
import shutil
import subprocess
import sys
import tempfile
import venv
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.conf import settings

from tests.setup.test_ci import script

# The scripts know no database: once is enough.
pytestmark = pytest.mark.only_on("sqlite")

NOTHING_TO_INSTALL = "# no part\n"


@pytest.fixture
def project() -> Iterator[Path]:
    """A project that pins nothing and was never set up, in a folder that every user may write to."""
    with tempfile.TemporaryDirectory() as name:
        copy = Path(name)
        copy.chmod(0o777)
        shutil.copytree(settings.BASE_DIR / "bin", copy / "bin")
        shutil.copy(settings.BASE_DIR / ".python-version", copy)
        (copy / "requirements.txt").write_text(NOTHING_TO_INSTALL)
        yield copy


@pytest.fixture(scope="module")
def pristine(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """The copy of a project that was set up; its environment holds the path of the original, `pristine/../ready`."""
    original = tmp_path_factory.mktemp("setup") / "ready"
    shutil.copytree(settings.BASE_DIR / "bin", original / "bin")
    shutil.copy(settings.BASE_DIR / ".python-version", original)
    (original / "requirements.txt").write_text(NOTHING_TO_INSTALL)
    assert run(original).returncode == 0
    return Path(shutil.copytree(original, original.with_name("pristine"), symlinks=True))


@pytest.fixture
def ready(pristine: Path) -> Path:
    """A project that was set up."""
    original = pristine.with_name("ready")
    shutil.rmtree(original)
    return Path(shutil.copytree(pristine, original, symlinks=True))


def run(project: Path, *arguments: str, as_user: bool = False) -> subprocess.CompletedProcess:
    """bin/setup in `project`; `as_user` without root's rights, and where sudo cannot give them."""
    call = [str(project / "bin/setup"), *arguments]
    if as_user:
        change = ["--reuid=nobody", "--regid=nogroup", "--clear-groups"] if os.geteuid() == 0 else []
        call = ["setpriv", "--no-new-privs", *change, *call]
    return subprocess.run(call, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def need(project: Path, line: str) -> None:
    """Add a line to the list of system packages of `project`."""
    packages = project / "bin/system-packages.txt"
    packages.write_text(f"{packages.read_text()}{line}\n")


def test_a_second_run_changes_nothing_and_costs_less_than_a_second(ready):
    stamp = ready / "var/setup.stamp"
    made = stamp.stat().st_mtime_ns
    before = resource.getrusage(resource.RUSAGE_CHILDREN)

    second = run(ready)

    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    assert (second.returncode, second.stdout, second.stderr) == (0, "", "")
    assert stamp.stat().st_mtime_ns == made
    assert after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime < 1.0  # processor time: others work too


def test_a_changed_list_of_parts_is_noticed_and_mended(ready):
    assert run(ready, "--check").returncode == 0
    (ready / "requirements.txt").write_text("# another list\n")
    assert "requirements.txt" in run(ready, "--check").stderr
    assert run(ready).returncode == 0
    assert run(ready, "--check").returncode == 0


def test_a_part_that_vanished_from_the_environment_is_noticed(ready):
    [pip] = ready.glob("var/venv/lib/python3*/site-packages/pip-*.dist-info")
    shutil.rmtree(pip)
    assert run(ready, "--check").returncode == 1


@pytest.mark.sweep
def test_an_environment_whose_python_is_gone_is_made_anew_and_serving_needs_no_browser_server_or_test_tool(project):
    venv.create(project / "var/venv", symlinks=True)
    (project / "var/venv/bin/python").unlink()
    packages = project / "bin/system-packages.txt"
    listed = packages.read_text().replace("/usr/lib/postgresql", "/nowhere").replace("/usr/bin/chromium", "/nowhere/x")
    packages.write_text(listed.replace("/usr/bin/systemd", "/nowhere/"))
    (project / "requirements-serve.txt").write_text(NOTHING_TO_INSTALL)
    (project / "requirements.txt").write_text("no-such-test-tool==1\n")
    assert run(project, "--serve").returncode == 0
    assert run(project, "--check", "--serve").returncode == 0
    assert {"postgresql", "chromium", "systemd"} <= set(run(project, "--check").stderr.split())


def test_an_older_python_is_refused_before_anything_is_installed(project, tmp_path, monkeypatch):
    need(project, "no-such-package")
    script(tmp_path / "old-python", "exit 1")
    monkeypatch.setenv("PYTHON", str(tmp_path / "old-python"))
    refused = run(project)
    assert (refused.returncode, "Python 3.14 以降" in refused.stderr) == (1, True)
    assert "https://www.python.org/downloads/" in refused.stderr
    assert not (project / "var").exists()


def test_a_later_python_is_found_beside_the_systems_old_one(project, tmp_path, monkeypatch):
    for name in ("python3", "python3.14"):  # the second is a version manager's shim of a Python that is not selected
        script(tmp_path / name, "exit 1")
    (tmp_path / "python3.15").symlink_to(os.path.realpath(sys.executable))
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.delenv("PYTHON", raising=False)
    assert run(project).returncode == 0
    assert (project / "var/venv/bin/python").samefile(sys.executable)


def test_an_environment_of_an_older_python_is_made_anew(ready):
    python = ready / "var/venv/bin/python"
    python.unlink()
    script(python, f'[ "$1" != -c ] && echo "pip from {ready}/var/venv"')
    assert run(ready).returncode == 0
    assert subprocess.run([python, "-c", "import sys; assert sys.version_info >= (3, 14)"], check=False).returncode == 0


def test_an_environment_with_everything_serves_too(ready):
    assert run(ready, "--serve", "--check").returncode == 0


def test_the_pins_for_serving_are_those_of_the_tests_without_their_tools():
    serving, ldap, suggest, testing = (
        set(re.findall(r"^([\w-]+)==(\S+)", (settings.BASE_DIR / f"requirements{name}.txt").read_text(), re.M))
        for name in ("-serve", "-ldap", "-suggest", "")
    )
    assert serving | ldap | suggest < testing
    assert {"python-ldap", "rapidocr", "sudachipy"} <= dict((ldap | suggest) - serving).keys()
    assert {"django", "weasyprint"} <= dict(serving).keys()
    assert not {"pytest", "playwright", "mypy", "ruff", "moto"} & dict(serving).keys()


@pytest.mark.parametrize("name", ["requirements.txt", "requirements-suggest.txt"])
def test_rapidocr_is_installed_only_where_its_runtime_is(name):
    """On a newer Python its pyclipper has no wheel, and building that needs a C++ compiler."""
    markers = dict(re.findall(r"^([\w-]+)==\S+(.*)", (settings.BASE_DIR / name).read_text(), re.M))
    assert markers["rapidocr"] == markers["pyclipper"] == markers["onnxruntime"]


def test_an_extra_is_needed_only_when_asked_for_and_from_then_on(ready):
    packages = ready / "bin/system-packages.txt"
    packages.write_text(f"polite: bash\n{packages.read_text()}")
    assert run(ready, "--serve", "--with", "polite").returncode == 0
    packages.write_text(f"polite: no-such-part\nrude: no-such-other\n{packages.read_text()}")
    assert run(ready, "--serve", "--check").stderr.split()[1:] == ["no-such-part"]
    assert run(ready, "--serve", "--with", "unknown").returncode == 2


def test_checking_changes_nothing(project):
    assert run(project, "--check").returncode == 1
    assert not (project / "var").exists()


def test_without_root_it_says_the_one_command_to_ask_for_and_stops(project):
    need(project, "no-such-package")
    refused = run(project, as_user=True)
    explanation, command = refused.stderr.splitlines()
    assert refused.returncode == 1
    assert "管理者" in explanation
    assert command == (
        "sudo sh -c 'apt-get -qq update && DEBIAN_FRONTEND=noninteractive"
        " apt-get -qq install --no-install-recommends -y no-such-package'"
    )
    assert not (project / "var/venv").exists()


@pytest.mark.parametrize("status", [0, 100])
def test_what_builds_the_environment_comes_first_and_a_failure_beside_pip_counts(ready, tmp_path, monkeypatch, status):
    need(ready, f"no-such-font {tmp_path}/no-such-font")
    need(ready, f"ldap-build: no-such-compiler {tmp_path}/no-such-compiler")
    (ready / "requirements.txt").write_text("# another list\n")
    install = f"for name; do :; done; echo $name >>{tmp_path}/calls; touch {tmp_path}/$name"
    script(tmp_path / "bin/apt-get", f"{install}; [ $name != no-such-font ] || exit {status}")
    script(tmp_path / "bin/sudo", '[ "$1" = -n ] || exec "$@"')
    monkeypatch.setenv("PATH", f"{tmp_path}/bin:{os.environ['PATH']}")

    done = run(ready)

    assert (done.returncode, "入れられませんでした" in done.stderr) == (int(bool(status)), bool(status))
    assert (tmp_path / "calls").read_text().split() == ["update", "no-such-compiler", "update", "no-such-font"]
    assert run(ready, "--check").returncode == 0


def test_a_part_with_a_path_is_missing_when_nothing_lies_there(project):
    need(project, "no-such-package /nowhere/*/program")
    need(project, "no-such-package-either /bin/s*")
    assert run(project, "--check").stderr.split()[-1] == "no-such-package"


def test_the_postgresql_package_is_told_to_make_no_cluster_before_it_comes(project):
    packages = project / "bin/system-packages.txt"
    packages.write_text(packages.read_text().replace("/usr/lib/postgresql", "/nowhere"))
    command = run(project, as_user=True).stderr
    assert 0 < command.index("create_main_cluster = false") < command.index("install")


def test_a_browser_given_by_path_is_not_installed(ready, monkeypatch):
    packages = ready / "bin/system-packages.txt"
    packages.write_text(packages.read_text().replace("/usr/bin/chromium", "/nowhere/chromium"))
    monkeypatch.setenv("CHROMIUM", "/opt/browser")
    assert run(ready, "--check").returncode == 0


def test_an_unknown_argument_shows_how_it_is_called(project):
    wrong = run(project, "--chekc")
    assert wrong.returncode == 2
    assert "bin/setup --check" in wrong.stderr
