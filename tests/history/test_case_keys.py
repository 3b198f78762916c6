"""案件ごとの鍵: erasing a case's key erases the data everywhere, and the trail stays whole."""

import subprocess
import sys
from datetime import UTC, datetime
from io import StringIO

import pytest
from cryptography.fernet import Fernet
from django.core.management import CommandError, call_command
from django.db import IntegrityError, connection, models, transaction
from django.test.utils import isolate_apps

from nerima_core.history.casekeys import CaseKey, CaseKeyErased, WardKeyMissing
from nerima_core.history.models import TrackedModel
from nerima_core.history.write_context import SYSTEM

pytestmark = [pytest.mark.both_engines, pytest.mark.quick]


ERASED_AT = datetime(2032, 4, 1, tzinfo=UTC)
NAME = "練馬 太郎"


@pytest.fixture
def requests_table(transactional_db):
    """A tracked table that keeps a resident's name under the key of its case, made for this test only."""
    with isolate_apps("nerima_core.history") as isolated:
        isolated.register_model("history", CaseKey)

        class ResidentRequest(TrackedModel):
            __module__ = "nerima_core.history.models"  # where its history model looks for its app
            key = models.ForeignKey(CaseKey, models.PROTECT, related_name="+", verbose_name="鍵")
            requester = models.TextField("請求者")
            status = models.CharField("状態", max_length=20)

            class Meta:
                app_label = "history"
                verbose_name = "請求"

        tables = [ResidentRequest, ResidentRequest.history.model]
        with connection.schema_editor() as editor:
            for table in tables:
                editor.create_model(table)
        yield ResidentRequest
        with connection.schema_editor() as editor:
            for table in reversed(tables):
                editor.delete_model(table)


def file_request(table):
    """A case with three writes of the same person's name."""
    key = CaseKey.objects.create()
    request = table(key=key, requester=key.encrypt(NAME), status="受付")
    request.save_as(SYSTEM, action="load_demo")
    for status in ("決定", "通知"):
        request.status = status
        request.save_as(SYSTEM, action="load_demo")
    return request


def test_the_name_is_readable_while_the_key_is_there_and_nowhere_stored_in_clear(requests_table):
    request = file_request(requests_table)
    rows = list(request.history.all())
    assert {request.key.decrypt(row.requester) for row in rows} == {NAME}
    assert all(NAME not in row.requester for row in [request, *rows])


def test_erasing_the_key_leaves_every_history_row_and_makes_each_unreadable(requests_table):
    request = file_request(requests_table)
    before = list(request.history.order_by("history_id").values())
    CaseKey.objects.get(pk=request.key_id).erase(ERASED_AT)
    after = list(request.history.order_by("history_id").values())
    assert after == before
    assert len(after) == 3
    key = CaseKey.objects.get(pk=request.key_id)
    for row in after:
        with pytest.raises(CaseKeyErased, match="廃棄したため"):
            key.decrypt(row["requester"])


def test_the_case_itself_goes_on_and_the_trail_says_when_the_key_went(requests_table):
    request = file_request(requests_table)
    CaseKey.objects.get(pk=request.key_id).erase(ERASED_AT)
    request.status = "廃棄"
    request.save_as(SYSTEM, action="load_demo")
    assert [row.status for row in request.history.order_by("history_id")] == ["受付", "決定", "通知", "廃棄"]
    assert CaseKey.objects.get(pk=request.key_id).erased_at == ERASED_AT


def test_one_case_does_not_read_the_other(requests_table):
    one, other = file_request(requests_table), file_request(requests_table)
    CaseKey.objects.get(pk=one.key_id).erase(ERASED_AT)
    assert other.key.decrypt(other.requester) == NAME
    assert one.key.secret != other.key.secret


@pytest.mark.django_db
def test_an_erased_key_encrypts_nothing_either():
    key = CaseKey.objects.create()
    key.erase(ERASED_AT)
    with pytest.raises(CaseKeyErased):
        key.encrypt(NAME)
    assert CaseKey.objects.get().secret is None


@pytest.mark.django_db
@pytest.mark.parametrize("change", ["secret = NULL", "erased_at = '2032-04-01'"])
def test_the_database_refuses_a_key_half_erased(change):
    key = CaseKey.objects.create()
    with pytest.raises(IntegrityError), transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(f"UPDATE history_casekey SET {change} WHERE id = %s", [key.pk])


@pytest.fixture
def two_wards_keys():
    """An old key and a new one."""
    return Fernet.generate_key().decode(), Fernet.generate_key().decode()


@pytest.mark.django_db
def test_the_database_alone_reads_nothing(settings, two_wards_keys):
    settings.CASE_KEYS = [two_wards_keys[0]]
    key = CaseKey.objects.create()
    token = key.encrypt(NAME)
    with pytest.raises(ValueError, match="Fernet key"):
        Fernet(bytes(CaseKey.objects.get().secret))
    settings.CASE_KEYS = [two_wards_keys[1]]
    with pytest.raises(WardKeyMissing, match="CASE_KEYS"):
        CaseKey.objects.get().decrypt(token)


@pytest.mark.django_db
def test_the_wards_key_is_changed_and_what_was_encrypted_stays_as_it_is(settings, two_wards_keys):
    old, new = two_wards_keys
    settings.CASE_KEYS = [old]
    keys = [CaseKey.objects.create() for _case in range(3)]
    tokens = [key.encrypt(NAME) for key in keys]
    keys[2].erase(ERASED_AT)
    settings.CASE_KEYS = [new, old]
    assert keys[0].decrypt(tokens[0]) == NAME
    out = StringIO()
    call_command("case_keys", "rewrap", stdout=out)
    assert out.getvalue() == "2件\n"
    settings.CASE_KEYS = [new]
    stored = list(CaseKey.objects.order_by("pk"))
    assert [key.decrypt(token) for key, token in zip(stored[:2], tokens, strict=False)] == [NAME, NAME]
    with pytest.raises(CaseKeyErased):
        stored[2].decrypt(tokens[2])


@pytest.mark.django_db
def test_no_key_is_changed_while_one_of_them_cannot_be_opened(settings, two_wards_keys):
    old, new = two_wards_keys
    settings.CASE_KEYS = [old]
    CaseKey.objects.create()
    settings.CASE_KEYS = [new]
    CaseKey.objects.create()
    before = list(CaseKey.objects.order_by("pk").values_list("secret", flat=True))
    with pytest.raises(CommandError, match="どの鍵も再暗号化していません"):
        call_command("case_keys", "rewrap")
    assert list(CaseKey.objects.order_by("pk").values_list("secret", flat=True)) == before


def test_a_new_key_is_one_that_works(settings):
    out = StringIO()
    call_command("case_keys", "new", stdout=out)
    assert Fernet(out.getvalue().strip())


ERASE_AND_LOOK = """
from django.core.management import call_command
from django.db import connection
from django.utils import timezone
from nerima_core.history.casekeys import CaseKey, purge_erased

call_command("migrate", verbosity=0)
cursor = connection.cursor()
cursor.execute("CREATE ROLE ward_server; GRANT SELECT, UPDATE ON history_casekey TO ward_server")
erased, kept = CaseKey.objects.create(), CaseKey.objects.create()
secrets = [erased.secret, kept.secret]
for step in (erased.erase, purge_erased):
    cursor.execute("SET ROLE ward_server")
    step(timezone.now())
    cursor.execute("RESET ROLE")
    cursor.execute("CHECKPOINT")
    (file,) = cursor.execute("SELECT pg_read_binary_file(pg_relation_filepath('history_casekey'))").fetchone()
    print(secrets[0] in file, secrets[1] in file)
"""


@pytest.mark.only_on("postgresql")
def test_an_erased_key_leaves_the_file_of_its_table_with_the_purge_of_a_role_that_does_not_own_it(settings):
    # On a server of its own: an open transaction of another test would hold the old row back.
    call = ["bin/with-postgresql", sys.executable, "manage.py", "shell", "--no-imports", "-c", ERASE_AND_LOOK]
    done = subprocess.run(call, cwd=settings.BASE_DIR, capture_output=True, text=True, check=False)
    assert done.stdout.splitlines() == ["True True", "False True"], done.stderr
