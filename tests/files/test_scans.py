"""写し: attached to the versions of both registers by whom the table lets, read by who sees the version."""

from datetime import date
from functools import partial
from types import SimpleNamespace

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from nerima_core.files import scanning
from nerima_core.files.errors import FileRefused
from nerima_core.files.kinds import FileType
from nerima_core.files.models import StoredFile
from nerima_core.history.errors import ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Role
from nerima_core.organization.permissions import RULES
from nerima_core.organization.rules import NotPermitted
from registry.activities.models import ActivityScan
from registry.activities.moving import move_activity
from registry.activities.scans import SCANS as ACTIVITY_SCANS
from registry.file_register.models import PersonalFileScan
from registry.file_register.scans import SCANS as FILE_SCANS
from tests.client import Client
from tests.file_register import factories as files
from tests.files.conftest import SAMPLES
from tests.organization.factories import DepartmentFactory, person
from tests.registry import factories as activities
from tests.seeds import seed_layouts
from tests.wards import shared
from tests.writes import refused, rolled_back

pytestmark = pytest.mark.django_db
OTHERS = [Role.IT, Role.SECRETARIAT, Role.AUDITOR, Role.ADMIN]


class Register:
    """One of the two registers, as these tests ask it."""

    def __init__(self, name, model, scans, draft, registered, page):
        self.name, self.model = name, model
        self.attach = partial(scanning.attach, scans, title="")
        self.remove = partial(scanning.remove, scans)
        self.draft, self.registered, self.page = draft, registered, page

    def page_of(self, version):
        return reverse(self.page, args=[getattr(version, f"{self.name}_id")])


ACTIVITIES = Register(
    "activity", ActivityScan, ACTIVITY_SCANS,
    activities.activity_draft, activities.registered_activity, "view_activity",
)  # fmt: skip
FILES = Register(
    "file", PersonalFileScan, FILE_SCANS,
    files.file_draft, files.registered_file, "view_personalfile",
)  # fmt: skip


@pytest.fixture(params=[ACTIVITIES, FILES], ids=["activity", "file"])
def register(request):
    """Each of the registers that carry scans."""
    return request.param


def build():
    """The page of a file shows its sheet, so there are layouts too."""
    seed_layouts(SYSTEM)
    department, other = DepartmentFactory(), DepartmentFactory(name="別の課")
    return SimpleNamespace(
        department=department,
        people={role: person(role, other) for role in (Role.OFFICE, Role.CLERK, Role.HEAD, *OTHERS)},
        registered={register.name: register.registered(department) for register in (ACTIVITIES, FILES)},
    )


_rows, ward = shared(build)


@pytest.fixture
def version(ward, register):
    """What is registered there."""
    return ward.registered[register.name]


@pytest.fixture
def people(ward):
    """By role; all of another department than that of `version`."""
    return ward.people


@pytest.fixture
def department(ward):
    return ward.department


def attached(register, version, actor=SYSTEM, **changed):
    sent = {"name": "票.pdf", "content": SAMPLES[FileType.PDF], "title": "平成12年の届出"} | changed
    return register.attach(version, actor=actor, **sent)


def signed_in(user):
    client = Client()
    client.force_login(user)
    return client


def test_the_office_attaches_to_what_is_registered_with_one_history_row_each(register, version, people):
    scan = attached(register, version, people[Role.OFFICE])
    assert (scan.title, scan.file.type, scan.is_removed) == ("平成12年の届出", "pdf", False)
    assert [row.action for row in scan.history.all()] == [f"attach_{register.name}_scan"]
    assert [row.action for row in scan.file.history.all()] == ["store_file"]


def test_a_department_attaches_to_its_own_draft_and_to_nothing_else(register, version, department):
    own, others = register.draft(department), register.draft(DepartmentFactory(name="別課"))
    for role in (Role.CLERK, Role.HEAD):
        with rolled_back(role):
            user = person(role, department)
            assert attached(register, own, user).pk
            for closed in (version, others):
                with refused(NotPermitted):
                    attached(register, closed, user)


def test_others_attach_nothing(register, version, people):
    for role in OTHERS:
        with rolled_back(role), refused(NotPermitted):
            attached(register, version, people[role])


def test_who_may_attach_may_take_off(register):
    """`Scans.asked` asks once for both."""
    attach, remove = RULES[f"attach_{register.name}_scan"].grants, RULES[f"remove_{register.name}_scan"].grants
    assert {role: grant for role, grant in attach.items() if role != Role.SYSTEM} == remove


def test_a_table_is_no_scan(register, version):
    with pytest.raises(FileRefused, match="PDF、PNG画像、JPEG画像"):
        attached(register, version, content=SAMPLES[FileType.CSV])
    assert not register.model.objects.exists()


def test_without_a_title_it_is_called_as_its_file(register, version):
    assert attached(register, version, title=" ").title == "票.pdf"


@pytest.mark.both_engines
def test_taking_off_needs_a_reason_marks_the_row_and_deletes_nothing(register, version, people):
    office = people[Role.OFFICE]
    scan = attached(register, version)
    with pytest.raises(ReasonRequired):
        register.remove(scan, reason=" ", actor=office)
    register.remove(scan, reason="別の業務の票だったため", actor=office)
    scan.refresh_from_db()
    assert scan.is_removed
    assert scan.history.latest().history_change_reason == "別の業務の票だったため"
    assert StoredFile.objects.filter(pk=scan.file_id).exists()


def test_the_history_of_the_entry_tells_what_was_attached_and_taken_off_by_whom_and_why(register, version, people):
    office = person(Role.OFFICE, name="情報 花子")
    scan = attached(register, version, office)
    register.remove(scan, reason="別の業務の票だったため", actor=office)
    kept = attached(register, register.registered(), office, title="ほかの票")
    name = {"activity": "activity_history", "file": "personal_file_history"}[register.name]
    answer = signed_in(people[Role.CLERK]).get(reverse(name, args=[getattr(version, f"{register.name}_id")]))
    told = [line for line in answer.context["history"].steps if "の写し「平成12年の届出」" in "".join(line.fields)]
    assert [line.credit.person.name for line in told] == ["情報 花子", "情報 花子"]
    assert told[0].reason == "別の業務の票だったため"
    assert "平成12年の届出" in answer.content.decode()
    assert kept.title not in answer.content.decode()


def test_who_sees_the_version_reads_the_scan_until_it_is_taken_off(register, department, version, people):
    office, own, other = people[Role.OFFICE], person(Role.CLERK, department), people[Role.CLERK]
    draft, registered = attached(register, register.draft(department)), attached(register, version)
    readers = {
        scan: [signed_in(user).get(reverse("download_file", args=[scan.file_id])).status_code
               for user in (office, own, other)]
        for scan in (draft, registered)
    }  # fmt: skip
    assert readers == {draft: [200, 200, 404], registered: [200, 200, 200]}
    register.remove(registered, reason="誤り", actor=office)
    assert signed_in(office).get(reverse("download_file", args=[registered.file_id])).status_code == 404


def test_the_page_of_the_entry_lists_it_with_one_statement_for_any_number(register, version, people):
    client = signed_in(people[Role.OFFICE])
    attached(register, version, title="はじめの<写し>")
    client.get(register.page_of(version))
    with CaptureQueriesContext(connection) as few:
        page = client.get(register.page_of(version)).content.decode()
    for number in range(5):
        attached(register, version, title=f"写し{number}")
    with CaptureQueriesContext(connection) as many:
        client.get(register.page_of(version))
    assert len(few) == len(many)
    assert "はじめの&lt;写し&gt;" in page
    assert reverse(f"attach_{register.name}_scan", args=[version.pk]) in page


def test_after_a_reorganisation_the_page_still_shows_the_scan_of_the_earlier_version(people):
    version = ACTIVITIES.registered(DepartmentFactory(name="税務課"))
    scan = attached(ACTIVITIES, version)
    move_activity(version, DepartmentFactory(name="収納課"), on=date(2022, 4, 1), actor=SYSTEM, reason="改正")
    page = signed_in(people[Role.OFFICE]).get(ACTIVITIES.page_of(version)).content.decode()
    assert reverse("download_file", args=[scan.file_id]) in page
    assert "令和3年4月1日からの登録" in page


def test_who_may_not_attach_is_offered_nothing(register, version, people):
    scan = attached(register, version)
    page = signed_in(people[Role.AUDITOR]).get(register.page_of(version)).content.decode()
    assert reverse("download_file", args=[scan.file_id]) in page
    assert "/scans/" not in page


def test_the_form_attaches_and_leads_back(register, version, people):
    client = signed_in(people[Role.OFFICE])
    address = reverse(f"attach_{register.name}_scan", args=[version.pk])
    assert 'enctype="multipart/form-data"' in client.get(address).content.decode()
    sent = SimpleUploadedFile("票.png", SAMPLES[FileType.PNG], "image/png")
    answer = client.post(address, {"file": sent, "title": "届出"})
    assert (answer.status_code, answer.headers["Location"]) == (303, register.page_of(version))
    assert register.model.objects.get().title == "届出"


def test_the_form_says_beside_the_field_what_is_wrong_and_keeps_the_title(register, version, people):
    client, address = signed_in(people[Role.OFFICE]), reverse(f"attach_{register.name}_scan", args=[version.pk])
    wrong = {b"MZ\x00": "受け付けられる種類のファイルではありません", b"": "ファイル", None: "添付してください"}
    for content, words in wrong.items():
        with rolled_back(content):
            sent = {} if content is None else {"file": SimpleUploadedFile("票.pdf", content)}
            answer = client.post(address, sent | {"title": "届出の写し"})
            assert answer.status_code == 422
            assert words in answer.content.decode()
            assert 'value="届出の写し"' in answer.content.decode()
            assert not register.model.objects.exists()


def test_the_form_takes_off_with_a_reason(register, version, people):
    client = signed_in(people[Role.OFFICE])
    scan = attached(register, version)
    address = reverse(f"remove_{register.name}_scan", args=[scan.pk])
    assert client.post(address, {"reason": ""}).status_code == 422
    assert client.post(address, {"reason": "誤り"}).status_code == 303
    assert client.get(address).status_code == 404  # it is not there any more


def test_who_may_not_take_off_is_refused_on_the_page_too(register, version, people):
    scan = attached(register, version)
    address = reverse(f"remove_{register.name}_scan", args=[scan.pk])
    assert signed_in(people[Role.AUDITOR]).post(address, {"reason": "誤り"}).status_code == 403
    scan.refresh_from_db()
    assert not scan.is_removed


def test_a_draft_of_another_department_does_not_exist_for_a_clerk(register, department, people):
    scan = attached(register, register.draft(department))
    client = signed_in(people[Role.CLERK])
    assert client.get(reverse(f"attach_{register.name}_scan", args=[scan.version_id])).status_code == 404
    assert client.get(reverse(f"remove_{register.name}_scan", args=[scan.pk])).status_code == 404
