"""一括異動, and cancelling moves and reorganisations until their day."""

from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import SYSTEM
from nerima_core.organization.models import Assignment, Department, HandOver, OrganizationChange, Role, Succession, User
from nerima_core.organization.reassignment import key_of_row, shares
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.rules import NotPermitted
from nerima_core.organization.staff_moves import hooks
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_core.organization.staff_moves.plans import Plan, StaffMoveLine
from nerima_core.organization.staff_moves.services import PlanChanged, move_staff
from nerima_core.organization.staffing import hand_over, stand_in
from registry.activities.models import ActivityVersion
from registry.activities.services import abolish_activity, register_activity
from registry.activities.transfers.services import transfer_activity, undo_activity_transfer
from tests.organization.factories import AssignmentFactory, DepartmentFactory, UserFactory, person
from tests.organization.moving import preview_and_move
from tests.registry.factories import registered_activity, submitted_change_of
from tests.writes import refused, rolled_back, trail_breaks

pytestmark = pytest.mark.django_db
TODAY = timezone.localdate()
STARTED, SOON, ON, LATER = (TODAY + timedelta(days=days) for days in (-400, 30, 90, 120))
BY = {"actor": SYSTEM, "reason": "人事異動"}


@pytest.fixture
def w():
    """Two sections, each with a head and a clerk."""
    tax = DepartmentFactory(name="税務課")
    care = DepartmentFactory(name="介護課", parent=tax.parent)
    posts = {"a": (Role.CLERK, tax), "b": (Role.CLERK, care), "head": (Role.HEAD, tax), "chief": (Role.HEAD, care)}
    return SimpleNamespace(tax=tax, care=care, **{name: person(*post, name=name) for name, post in posts.items()})


def held(user, day=ON):
    return sorted(user.assignments.as_of(day).values_list("department__name", "role"))


def everything():
    versions = ActivityVersion.objects.exclude(status="withdrawn")
    return [
        list(rows.order_by("pk").values())
        for rows in (Assignment.objects, Department.objects, Succession.objects, HandOver.objects, versions)
    ]


def rename(department, name="納税課", on=ON):
    return reorganize([department], [NewDepartment(name, department.parent)], on=on, **BY)[0]


def cancel_last():
    return cancel_change(OrganizationChange.objects.filter(is_cancelled=False).latest("pk"), **BY)


@pytest.mark.both_engines
def test_roles_end_and_begin_on_the_day_and_are_back_after_a_cancellation(w):
    stand_in(w.head.assignments.get(), deputy=w.b, valid_from=LATER, last_day=LATER, **BY)
    before = everything()
    lines = [
        StaffMoveLine(w.a, w.care, successor=w.b),
        StaffMoveLine(w.b, w.tax),
        StaffMoveLine(w.head),
        StaffMoveLine(w.chief, w.tax, keeps=True),
    ]
    for _ in range(2):  # the same can be entered again
        change = preview_and_move(lines, on=ON, **BY)
        assert [held(user) for user in (w.a, w.head)] == [[("介護課", "clerk")], []]
        assert held(w.b, LATER) == [("税務課", "clerk")]
        assert held(w.chief) == [("介護課", "head"), ("税務課", "head")]
        assert held(w.a, ON - timedelta(days=1)) == [("税務課", "clerk")]
        assert str(HandOver.objects.get()) == "a → b"
        with refused(ValidationError, "変わる担当はありません"):
            preview_and_move(lines, on=ON, **BY)
        assert cancel_change(change, **BY) == []
        assert everything() == before
    with refused(DomainError, "既に取り消されています"):
        cancel_change(change, **BY)


def test_the_plan_warns_of_departments_without_a_head_or_with_two(w):
    DepartmentFactory(name="新設課", parent=w.tax.parent, valid_from=ON)
    warnings = Plan([StaffMoveLine(w.head, w.care), StaffMoveLine(w.b, w.tax)], ON, actor=SYSTEM).warnings
    assert sorted(warnings) == [
        "区民部 介護課は、役割「所管課 担当」の職員がいなくなります。",
        "区民部 介護課は、課長が2人になります（chief、head）。",
        "区民部 新設課は、課長が不在になります。案件を承認できません。",
        "区民部 税務課は、課長が不在になります。案件を承認できません。",
    ]


def test_a_job_title_keeps_an_offices_role_at_home_and_never_takes_it_along(w):
    officer = person(Role.OFFICE, w.tax)
    for line, roles in [
        (StaffMoveLine(officer, w.tax, Role.CLERK, is_title=True), ["office"]),
        (StaffMoveLine(officer, w.tax, Role.HEAD, is_title=True), ["office", "head"]),
        (StaffMoveLine(officer, w.care, Role.CLERK, is_title=True), ["clerk"]),
    ]:
        (one,) = Plan([line], ON, actor=SYSTEM).people
        assert [row.role for row in (*one.staying, *one.beginning)] == roles
    assert Plan([StaffMoveLine(officer, w.care, place=4)], ON, actor=SYSTEM).faults == [
        "4行目：異動先での役割を入力してください。"
    ]


def test_a_successor_is_not_replaced_while_the_first_would_keep_the_role(w):
    preview_and_move([StaffMoveLine(w.head, w.care, successor=w.a)], on=ON, **BY)
    with refused(ValidationError, "後任が登録済み"):
        preview_and_move([StaffMoveLine(w.head, w.care, successor=w.b)], on=ON, **BY)


def test_what_is_refused_writes_nothing(w):
    admin, other = person(Role.ADMIN, w.tax), person(Role.ADMIN, w.tax)
    for lines, words in [
        ([StaffMoveLine(w.a, w.care), StaffMoveLine(w.a, w.tax)], "異動先が複数"),
        ([StaffMoveLine(w.a, w.care, successor=w.a)], "本人以外"),
        ([StaffMoveLine(w.a, w.care, successor=w.b), StaffMoveLine(w.b)], "退職します"),
        ([StaffMoveLine(admin), StaffMoveLine(other)], "管理者がいなくなります"),
        ([StaffMoveLine(admin, w.tax, Role.OFFICE)], "他の管理者"),
    ]:
        with refused(ValidationError, words):
            preview_and_move(lines, on=ON, actor=admin, reason="人事異動")
    lines = [StaffMoveLine(w.a, w.care, successor=w.b)]
    with refused(PlanChanged):
        move_staff(lines, on=ON, seen=Plan([StaffMoveLine(w.a)], ON, actor=SYSTEM).digest, **BY)
    with refused(PlanChanged):
        move_staff(lines, on=ON, seen="", **BY)
    with refused(ReasonRequired):
        preview_and_move(lines, on=ON, actor=SYSTEM, reason=" ")
    with refused(NotPermitted):
        preview_and_move(lines, on=ON, actor=w.head, reason="人事異動")
    with trail_breaks():
        preview_and_move(lines, on=ON, **BY)
    change = preview_and_move(lines, on=TODAY, **BY)
    with refused(DomainError, "効力が生じている"):
        cancel_change(change, **BY)


def test_a_move_voids_what_a_reorganisation_carries_over_and_follows_a_later_one(w):
    before = everything()
    new = rename(w.tax)
    reorganized = everything()
    for on in (SOON, ON):
        with rolled_back(on):
            preview_and_move([StaffMoveLine(w.a, w.care), StaffMoveLine(w.b, w.tax if on < ON else new)], on=on, **BY)
            hand_over(w.head, on=on, successor=w.chief, **BY)
            assert [held(user, LATER) for user in (w.a, w.b, w.head)] == [
                [("介護課", "clerk")],
                [("納税課", "clerk")],
                [],
            ]
            assert held(w.chief, LATER) == [("介護課", "head"), ("納税課", "head")]
            with refused(DomainError, "異動（aほか1人）.*先にそちらを"):
                cancel_change(OrganizationChange.objects.earliest("pk"), **BY)
            cancel_last(), cancel_last()
            assert everything() == reorganized
    cancel_last()
    assert everything() == before


@pytest.mark.both_engines
def test_every_kind_of_reorganisation_is_put_back_and_can_be_entered_again(w):
    registered_activity(w.tax, on=STARTED), registered_activity(w.tax, on=LATER), registered_activity(w.care, on=ON)
    AssignmentFactory(user=w.a, department=w.care, valid_to=LATER)
    AssignmentFactory(user=w.b, department=w.tax, valid_from=LATER)
    empty = DepartmentFactory(name="空課", parent=w.tax.parent)
    AssignmentFactory(user=w.b, department=empty)
    moving = [share for share in shares() if share.move]
    choices = {key_of_row(share, row): row.pk % 2 for share in moving for row in share.affected([w.tax.pk], ON)}
    new = [NewDepartment(name, w.tax.parent) for name in ("第一課", "第二課")]
    before = everything()
    for old, after in [
        ([w.tax], [w.care]), ([w.tax], [w.care]), ([w.tax, w.care], new[:1]), ([w.tax], new), ([empty], []),
        ([w.tax.parent], [NewDepartment("生活部", w.tax.parent.parent)]),
    ]:  # fmt: skip
        reorganize(old, after, on=ON, choices=choices, **BY)
        assert everything() != before
        assert cancel_last() == []
        assert everything() == before, (old, after)


def test_what_has_happened_since_a_reorganisation_stays_under_the_former_department(w):
    changed, on_the_day, abolished, sent = (registered_activity(w.tax, on=STARTED, name="旧") for _ in range(4))
    rename(w.tax)
    register_activity(submitted_change_of(changed, name="新"), on=SOON, actor=SYSTEM)
    register_activity(submitted_change_of(on_the_day, name="新"), on=ON, actor=SYSTEM)
    abolish_activity(abolished, on=LATER, **BY)
    transfer = transfer_activity(sent, department=w.care, on=LATER, **BY)
    hand_over(w.a, on=TODAY, successor=(newcomer := UserFactory()), **BY)
    assert [row.user for row in cancel_last_reorganization()] == [w.a]
    assert (held(w.a, LATER), held(newcomer, LATER)) == ([], [("税務課", "clerk")])

    def states(version):
        rows = version.activity.versions.filter(status="registered").order_by("valid_from")
        return list(rows.values_list("name", "department__name", "valid_to"))

    assert states(changed) == [("旧", "税務課", SOON), ("新", "税務課", None)]
    assert states(on_the_day) == [("旧", "税務課", ON), ("新", "税務課", None)]
    assert states(abolished) == [("旧", "税務課", LATER)]
    assert states(sent) == [("旧", "税務課", LATER), ("旧", "介護課", None)]
    undo_activity_transfer(transfer, **BY)
    assert states(sent) == [("旧", "税務課", None)]


def cancel_last_reorganization(**by):
    return cancel_change(OrganizationChange.objects.get(kind="reorganization"), **BY | by)


def test_what_was_entered_for_a_new_department_is_named(w):
    admin, _ = person(Role.ADMIN, w.tax), person(Role.ADMIN, w.care)
    AssignmentFactory(user=admin, department=w.tax, role=Role.OFFICE)
    version, new = registered_activity(w.care, on=STARTED), rename(w.tax)
    for build, words in [
        (lambda: AssignmentFactory(user=w.b, department=new, valid_from=ON), "担当（利用者） 1件「b（所管課 担当）」"),
        (lambda: transfer_activity(version, department=new, on=LATER, **BY), "登録された業務 1件"),
        (lambda: DepartmentFactory(name="税務課", parent=w.tax.parent, valid_from=LATER), "同じ名称"),
    ]:
        with rolled_back(words):
            build()
            with refused(DomainError, words):
                cancel_last_reorganization(actor=User.objects.get(pk=admin.pk))
    cancel_last_reorganization(actor=admin)  # their own roles go back without an approval, as they were carried over
    assert held(admin) == [("税務課", "admin"), ("税務課", "office")]


def test_a_follower_previews_saves_and_undoes(w, monkeypatch):
    roster = {"900": w.tax.pk}

    def save(moves, on, write):
        return {move.number: roster.pop(move.number) for move in moves if move.leaves([roster.get(move.number)])}

    follower = SimpleNamespace(
        code="roster",
        title="名簿",
        preview=lambda moves, on: [f"{move.name}を削除" for move in moves],
        save=save,
        cancel=lambda saved, on, write: roster.update(saved),
    )
    monkeypatch.setattr(hooks, "_FOLLOWERS", {})
    hooks.register(follower)
    change = preview_and_move([StaffMoveLine(None, w.care, number="900", name="見本")], on=ON, **BY)
    assert (roster, change.details) == ({}, "名簿：見本を削除")
    cancel_change(change, **BY)
    assert roster == {"900": w.tax.pk}


def test_the_name_of_the_action_is_a_reason_when_it_is_typed(w):
    preview_and_move([StaffMoveLine(w.a, w.care)], on=ON, actor=person(Role.ADMIN), reason="一括異動")
    assert held(w.a) == [("介護課", "clerk")]
