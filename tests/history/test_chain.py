"""履歴の鎖: what somebody with the database alone changes is found and named, each kind of it."""

import json
import re
from datetime import date
from io import StringIO
from unittest.mock import Mock
from uuid import UUID, uuid4

import pytest
from django.conf import settings
from django.core.management import call_command
from django.db import DatabaseError, OperationalError, connection, transaction

from nerima_core.common.wareki import parse
from nerima_core.history import chain, signing, triggers, verification
from nerima_core.history.anchors import Anchor, NotAnAnchor, is_in_chain
from nerima_core.history.bulk import create_all_as
from nerima_core.history.links import Link
from nerima_core.history.verification import verify
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Department
from tests.ending import end_transaction
from tests.organization.factories import DivisionFactory, OrganFactory

pytestmark = [pytest.mark.django_db, pytest.mark.both_engines, pytest.mark.quick]
commits = pytest.mark.django_db(transaction=True)
LIVE, TRAIL, CHAIN = "organization_department", "organization_historicaldepartment", "history_link"


def faults(anchor=None):
    return [tuple(vars(fault).values()) for fault in verify(anchor)]


def tamper(*statements):
    """Plain SQL by somebody who owns the tables, the triggers of those that it names put away and back."""
    named = triggers.protected_tables(connection) & set(re.findall(r"\w+", " ".join(statements)))
    with connection.cursor() as cursor:
        for table in named:
            on = f" ON {table}" if connection.vendor == "postgresql" else ""
            for event in ("update", "delete"):
                cursor.execute(f"DROP TRIGGER {table}_no_{event}{on}")
        for statement in statements:
            cursor.execute(statement)
    triggers.install(connection, named)


@pytest.fixture
def organs():
    """Three departments, each with one history row."""
    made = [OrganFactory(name=name) for name in ("区長", "教育委員会", "選挙管理委員会")]
    end_transaction()
    return made


def last_row():
    return Department.history.order_by("-history_id").first().history_id


@commits
def test_each_write_is_linked_in_its_own_transaction_and_nothing_is_wrong(organs):
    assert Link.objects.count() == 3
    with transaction.atomic():
        create_all_as([Department(name=f"課{n}", parent=organs[0]) for n in range(3)], SYSTEM, action="load_demo")
        assert Link.objects.count() == 3
    assert Link.objects.count() == 6
    assert faults() == []


@commits
def test_what_is_taken_back_leaves_no_link(organs):
    with transaction.atomic():
        DivisionFactory(name="残る部", parent=organs[0])
        with pytest.raises(ValueError), transaction.atomic():
            _fail_after(lambda: DivisionFactory(name="消える部", parent=organs[0]))
    with pytest.raises(ValueError), transaction.atomic():
        _fail_after(lambda: DivisionFactory(name="これも", parent=organs[0]))
    assert (Link.objects.count(), faults()) == (4, [])


def _fail_after(step):
    step()
    raise ValueError


@commits
def test_a_process_that_is_ended_while_it_links_leaves_nothing_behind(organs, monkeypatch):
    with monkeypatch.context() as interrupted:
        interrupted.setattr(signing, "sign", Mock(side_effect=KeyboardInterrupt))
        with pytest.raises(KeyboardInterrupt):
            OrganFactory(name="監査委員")
    assert (Department.objects.count(), Link.objects.count(), faults()) == (3, 3, [])


@commits
def test_a_server_that_is_lost_while_it_links_is_told_as_a_lost_server(organs, monkeypatch):
    with monkeypatch.context() as lost:
        lost.setattr(chain, "link", Mock(side_effect=connection.Database.OperationalError("gone")))
        with pytest.raises(OperationalError, match="gone"):
            OrganFactory(name="監査委員")
    assert Department.objects.count() == 3


@commits
def test_without_a_key_nothing_is_written(organs, settings):
    settings.HISTORY_KEY = ""
    with pytest.raises(DatabaseError, match="保存していません"):
        OrganFactory(name="監査委員")
    assert Department.objects.count() == 3


@pytest.mark.parametrize(
    "statement", [f"UPDATE {TRAIL} SET name = 'x'", f"DELETE FROM {TRAIL}", f"DELETE FROM {CHAIN}"]
)
def test_the_database_refuses_to_change_the_trail(organs, statement):
    with pytest.raises(DatabaseError, match="変更・削除できません"), connection.cursor() as cursor:
        cursor.execute(statement)


def test_a_changed_row_is_named(organs):
    row = last_row()
    tamper(f"UPDATE {TRAIL} SET actor_name = '別人' WHERE history_id = {row}")
    assert faults() == [(TRAIL, row, verification.CHANGED)]


def test_a_deleted_row_is_named(organs):
    first = Department.history.earliest("history_id")
    organs[0].name = "区長部局"
    organs[0].save_as(SYSTEM, action="edit_organization", reason="名称の変更")
    end_transaction()
    tamper(f"DELETE FROM {TRAIL} WHERE history_id = {first.history_id}")
    assert faults() == [(TRAIL, first.history_id, verification.DELETED)]


def test_an_inserted_row_is_named(organs):
    row = last_row()
    columns = ", ".join(f'"{field.column}"' for field in Department.history.model._meta.fields if not field.primary_key)
    tamper(
        f"INSERT INTO {TRAIL} (history_id, {columns}) "
        f"SELECT {row + 1000}, {columns} FROM {TRAIL} WHERE history_id = {row}"
    )
    assert faults() == [(TRAIL, row + 1000, verification.INSERTED)]


def test_rows_that_changed_places_are_named(organs):
    first, last = organs[0].history.get().history_id, last_row()
    tamper(
        f"UPDATE {TRAIL} SET history_id = 99 WHERE history_id = {first}",
        f"UPDATE {TRAIL} SET history_id = {first} WHERE history_id = {last}",
        f"UPDATE {TRAIL} SET history_id = {last} WHERE history_id = 99",
    )
    assert faults() == [(TRAIL, first, verification.CHANGED), (TRAIL, last, verification.CHANGED)]


def test_a_link_that_was_taken_out_is_named_and_so_is_its_row(organs):
    row = organs[1].history.get().history_id
    tamper(f"DELETE FROM {CHAIN} WHERE sequence = 2")
    assert faults() == [(CHAIN, 2, verification.MISSING), (TRAIL, row, verification.INSERTED)]


def test_links_in_another_order_are_named(organs):
    tamper(
        f"UPDATE {CHAIN} SET sequence = 99 WHERE sequence = 2",
        f"UPDATE {CHAIN} SET sequence = 2 WHERE sequence = 3",
        f"UPDATE {CHAIN} SET sequence = 3 WHERE sequence = 99",
    )
    assert faults() == [(CHAIN, 2, verification.MISPLACED), (CHAIN, 3, verification.MISPLACED)]


def test_a_link_that_nobody_signed_is_named(organs):
    link = Link.objects.get(sequence=2)
    content = link.content.replace("教育委員会", "別の委員会")
    digest = verification.digest_of(link.previous, content)
    tamper(f"UPDATE {CHAIN} SET content = '{content}', digest = '{digest}' WHERE sequence = 2")
    assert (CHAIN, 2, verification.BROKEN) in faults()


def test_a_cut_end_shows_against_an_anchor(organs):
    anchor = Anchor.read(_anchored())
    assert faults(anchor) == []
    row = last_row()
    tamper(
        f"DELETE FROM {CHAIN} WHERE sequence = 3",
        f"DELETE FROM {TRAIL} WHERE history_id = {row}",
        f"DELETE FROM {LIVE} WHERE id = {organs[2].pk}",
    )
    assert faults() == []
    assert faults(anchor) == [(CHAIN, 2, verification.CUT)]


def test_an_end_that_was_written_anew_to_the_same_length_shows_against_an_anchor(organs):
    anchor = Anchor.read(_anchored())
    tamper(
        f"DELETE FROM {CHAIN} WHERE sequence = 3",
        f"DELETE FROM {TRAIL} WHERE history_id = {last_row()}",
        f"DELETE FROM {LIVE} WHERE id = {organs[2].pk}",
    )
    OrganFactory(name="監査委員")
    end_transaction()
    assert faults() == []
    assert faults(anchor) == [(CHAIN, anchor.count, verification.CUT)]


def test_fewer_digits_than_a_sheet_prints_prove_nothing(organs):
    anchor = Anchor.read(_anchored())
    assert [is_in_chain(anchor.count, anchor.head[:length]) for length in (0, 31, 32)] == [False, False, True]


def test_a_missing_trigger_is_named(organs):
    names = triggers.drop(connection)
    triggers.install(connection, names - {TRAIL})
    assert faults() == [(TRAIL, None, verification.OPEN)]


def test_a_register_written_around_the_application_is_named(organs):
    with connection.cursor() as cursor:
        cursor.execute(f"UPDATE {LIVE} SET name = '別の名称' WHERE id = {organs[0].pk}")
        cursor.execute(f"DELETE FROM {LIVE} WHERE id = {organs[1].pk}")
    assert faults() == [(LIVE, organs[0].pk, verification.DIFFERS), (LIVE, organs[1].pk, verification.GONE)]


def test_a_register_that_was_emptied_is_named(organs):
    tamper(f"DELETE FROM {LIVE}")
    assert faults() == [(LIVE, organ.pk, verification.GONE) for organ in organs]


def test_a_register_whose_whole_trail_was_taken_out_is_named(organs):
    tamper(f"DELETE FROM {TRAIL}", f"DELETE FROM {CHAIN}")
    assert faults() == [(LIVE, organ.pk, verification.UNKNOWN) for organ in organs]


def test_a_register_that_was_emptied_with_its_history_is_named_by_the_chain(organs):
    rows = [organ.history.get().history_id for organ in organs]
    tamper(f"DELETE FROM {TRAIL}", f"DELETE FROM {LIVE}")
    assert faults() == [(TRAIL, row, verification.DELETED) for row in rows]


def test_a_row_that_somebody_put_into_a_register_is_named(organs):
    columns = ", ".join(f'"{field.column}"' for field in Department._meta.fields if field.name not in {"id", "name"})
    free = organs[0].pk + 1_000
    copied = f"SELECT {free}, '裏の課', {columns} FROM {LIVE} WHERE id = {organs[0].pk}"
    with connection.cursor() as cursor:
        cursor.execute(f"INSERT INTO {LIVE} (id, name, {columns}) {copied}")
    assert faults() == [(LIVE, free, verification.UNKNOWN)]


@commits
def test_earlier_rows_stay_good_under_a_new_key(organs, settings, monkeypatch):
    monkeypatch.setattr(verification, "_BATCH", 1)  # the signature of each link, not of the last alone
    settings.HISTORY_PUBLIC_KEYS = [signing.public_key()]
    settings.HISTORY_KEY = signing.new_key()
    OrganFactory(name="監査委員")
    assert faults() == []
    settings.HISTORY_PUBLIC_KEYS = []
    assert [fault[2] for fault in faults()] == [verification.BROKEN] * 3


def test_an_anchor_that_was_written_by_hand_is_none(organs):
    text = _anchored()
    for changed in (text.replace("件数: 3", "件数: 2"), text[:-9], "", "履歴の件数: 3"):
        with pytest.raises(NotAnAnchor):
            Anchor.read(changed)


@commits
def test_the_command_says_what_is_broken_and_ends_with_1(organs, tmp_path):
    path, out = tmp_path / "anchor.txt", StringIO()
    path.write_text(_anchored(), encoding="utf-16", newline="\r\n")  # as PowerShell redirects it
    call_command("verify_history", anchor=path, format="json", stdout=out)
    assert json.loads(out.getvalue()) == {"rows": 3, "broken": []}
    row, out = last_row(), StringIO()
    tamper(f"UPDATE {TRAIL} SET name = '別の名称' WHERE history_id = {row}")
    with pytest.raises(SystemExit, match="1"):
        call_command("verify_history", format="json", stdout=out)
    broken = json.loads(out.getvalue())["broken"]
    assert {"model": TRAIL, "row": row, "what": verification.CHANGED} in broken


def _anchored():
    out = StringIO()
    call_command("anchor_history", stdout=out)
    return out.getvalue()


@pytest.mark.only_on("postgresql")
def test_the_role_that_serves_cannot_switch_the_protection_off(organs):
    told = (settings.BASE_DIR / "docs" / "configure.md").read_text(encoding="utf-8")
    suffix = uuid4().hex[:8]
    statements = told.partition("```sql")[2].partition("```")[0]
    statements = statements.replace("ward_owner", f"owner_{suffix}").replace("ward_server", f"server_{suffix}")
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute(statements)
        cursor.execute(f"SET LOCAL ROLE owner_{suffix}; CREATE TABLE kept (row int); INSERT INTO kept VALUES (1)")
        cursor.execute(
            "CREATE TRIGGER kept_no_delete BEFORE DELETE ON kept FOR EACH ROW EXECUTE FUNCTION history_append_only()"
        )
        cursor.execute(f"SET LOCAL ROLE server_{suffix}; INSERT INTO kept VALUES (2)")
        for refused in ("DELETE FROM kept", "DROP TRIGGER kept_no_delete ON kept", "TRUNCATE kept"):
            with pytest.raises(DatabaseError), transaction.atomic():
                cursor.execute(refused)
        transaction.set_rollback(True)  # roles belong to the whole cluster


def test_a_row_with_a_token_and_a_partial_date_has_one_form_on_every_database():
    values = {"token": UUID(int=7), "linked_on": parse("令和4年6月"), "on": date(2022, 6, 1), "name": None}
    content = json.loads(chain.content_of("records_historicallinkage", 3, values))["values"]
    assert (content["token"], content["on"], content["name"]) == (str(UUID(int=7)), "2022-06-01", None)
    assert "令和4年6月" in content["linked_on"]
