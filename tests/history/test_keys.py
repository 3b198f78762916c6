"""A process writes only with the keys of its database; what a wrong key left is adopted, not signed again."""

from io import StringIO

import pytest
from cryptography.fernet import Fernet
from django.core.management import CommandError, call_command
from django.db import connection, transaction
from django.urls import reverse

from nerima_core.history import casekeys, chain, keys, signing, triggers, verification
from nerima_core.history.casekeys import CaseKey
from nerima_core.history.links import Link
from nerima_core.organization.models import Department, Role
from tests.elsewhere import manage
from tests.organization.factories import OrganFactory, person

pytestmark = [pytest.mark.django_db(transaction=True), pytest.mark.both_engines]


def output(*call):
    said = StringIO()
    call_command(*call, stdout=said)
    return said.getvalue()


@pytest.fixture
def ward():
    OrganFactory(name="区長")
    CaseKey.objects.create()


def write_with(key, name, settings, monkeypatch):
    own, settings.HISTORY_KEY = settings.HISTORY_KEY, key
    with monkeypatch.context() as unchecked:
        unchecked.setattr(chain, "_require_keys", lambda *args, **kwargs: None)
        OrganFactory(name=name)
    settings.HISTORY_KEY = own


@pytest.fixture
def stray_key(ward, settings, monkeypatch):
    """The last link is signed as release b92490c0 did it with a generated key."""
    stray = signing.new_key()
    write_with(stray, "教育委員会", settings, monkeypatch)
    return stray


@pytest.mark.parametrize(
    ("setting", "value"),
    [("HISTORY_KEY", signing.new_key()), ("CASE_KEYS", [Fernet.generate_key().decode()])],
    ids=["history", "cases"],
)
def test_a_valid_key_of_another_ward_writes_nothing_and_is_named(ward, settings, setting, value):
    setattr(settings, setting, value)
    with pytest.raises(keys.WrongKeys, match=f"この環境の {setting} を設定してください"):
        OrganFactory(name="監査委員")
    assert (Department.objects.count(), Link.objects.count()) == (1, 1)
    with pytest.raises(keys.WrongKeys, match=setting):
        call_command("db_worker", batch=True)


def test_another_key_signs_no_anchor_and_no_backup(ward, settings, tmp_path):
    settings.HISTORY_KEY = signing.new_key()
    with pytest.raises(keys.WrongKeys):
        call_command("anchor_history")
    with pytest.raises(CommandError, match="HISTORY_KEY"):
        call_command("backup", tmp_path, to=["age1"])


def test_after_a_rotation_a_third_key_is_still_refused(ward, settings):
    settings.HISTORY_PUBLIC_KEYS, settings.HISTORY_KEY = [signing.public_key()], signing.new_key()
    settings.CASE_KEYS = [Fernet.generate_key().decode(), *settings.CASE_KEYS]
    OrganFactory(name="監査委員")
    assert keys.problems() + keys.warnings() == []
    settings.HISTORY_KEY = signing.new_key()
    assert "HISTORY_KEY" in keys.history_key_problem()


def test_a_ward_without_cases_is_bound_to_its_keys_and_can_go_on_when_they_are_lost(settings):
    casekeys.bind_ward_keys()
    settings.CASE_KEYS = [Fernet.generate_key().decode()]
    assert "case_keys accept" in keys.case_keys_problem()
    assert "1件" in output("case_keys", "accept")
    assert keys.problems() == []
    assert "案件の鍵のうち1件" in keys.warnings()[0]


def test_a_ward_with_stray_links_opens_with_a_warning(stray_key):
    assert keys.problems() == []
    warned = StringIO()
    call_command("check", databases=["default"], tags=["database"], stderr=warned)
    assert "1件（2〜2番）" in warned.getvalue()
    OrganFactory(name="監査委員")


def test_a_generated_key_that_has_signed_before_is_refused(stray_key, settings, tmp_path):
    settings.HISTORY_KEY, settings.KEY_FILES = stray_key, {"HISTORY_KEY": tmp_path / "history-key"}
    assert "サービスと同じ環境変数" in keys.history_key_problem()


def test_an_adoption_appends_a_link_and_leaves_the_old_ones(stray_key, settings, client):
    assert [fault.what for fault in verification.verify()] == [verification.BROKEN]
    auditor, before = person(Role.AUDITOR), list(Link.objects.order_by("pk").values())
    name = Link.objects.get(sequence=2).key
    assert all(words in output("adopt_links") for words in (name, "教育委員会"))
    with pytest.raises(CommandError, match="理由"):
        output("adopt_links", "--key", name)

    assert "1件を追認しました" in output("adopt_links", "--key", name, "--reason", "環境変数なしで実行")

    assert list(Link.objects.order_by("pk").values())[:-1] == before
    assert [*verification.verify(), *verification.check(list(Link.objects.all())), *keys.warnings()] == []
    assert "環境変数なしで実行" in auditor.notices.get().text
    client.force_login(auditor)
    assert "履歴の追認" in client.get(reverse("change_list"), {"who": "システム"}).content.decode()
    settings.HISTORY_PUBLIC_KEYS, settings.HISTORY_KEY = [signing.public_key()], stray_key
    assert keys.history_key_problem()


def test_an_adoption_does_not_cover_what_the_same_key_signs_later(stray_key, settings, monkeypatch):
    output("adopt_links", "--key", Link.objects.get(sequence=2).key, "--reason", "環境変数なしで実行")
    write_with(stray_key, "監査委員", settings, monkeypatch)
    assert [(fault.row, fault.what) for fault in verification.verify()] == [(Link.objects.count(), verification.BROKEN)]


def test_links_whose_rows_were_changed_are_not_adopted(stray_key):
    with transaction.atomic(), connection.cursor() as cursor:
        triggers.drop(connection)
        cursor.execute("UPDATE organization_historicaldepartment SET name = '別' WHERE name = '教育委員会'")
    with pytest.raises(CommandError, match="追認できません"):
        output("adopt_links", "--key", Link.objects.get(sequence=2).key, "--reason", "誤り")


@pytest.mark.only_on("sqlite")
def test_without_the_services_variables_a_command_makes_no_key_and_the_server_does_not_start(ward, tmp_path):
    service = {"VAR_DIR": str(tmp_path), "DATABASE_URL": f"sqlite:///{connection.settings_dict['NAME']}"}
    bare = service | {"DJANGO_SETTINGS_MODULE": "nerima_privacy.settings.dev"}
    write = (
        "from nerima_core.organization.services import *; from nerima_core.history.write_context import SYSTEM; "
        "name_ward('区', actor=SYSTEM)"
    )
    status, _, complaint = manage(bare, "shell", "-c", write)
    assert (status, "サービスと同じ環境変数" in complaint, "Traceback" in complaint) == (1, True, False), complaint
    status, _, complaint = manage(bare, "shell", "-c", "from nerima_privacy.serve import *; prepare()")
    assert (status, "起動できません" in complaint, "HISTORY_KEY" in complaint) == (3, True, True), complaint
    assert not list(tmp_path.glob("*-key"))
    assert "履歴1件：異常なし" in output("verify_history")
