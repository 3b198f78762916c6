"""Departments, people and their access, the office's own letters, and imports."""

from datetime import timedelta

from nerima_core.administration.layouts import services as layouts
from nerima_core.administration.layouts.versions import own_letter_pattern
from nerima_core.exchange import registers
from nerima_core.exchange import services as imports
from nerima_core.organization import access_changes
from nerima_core.organization.models import Assignment, OrganizationChange, Role
from nerima_core.organization.reorganizing import NewDepartment, reorganize
from nerima_core.organization.staff_moves.cancellations import cancel_change
from nerima_core.organization.staff_moves.plans import StaffMoveLine
from nerima_core.organization.staffing import hand_over
from nerima_core.printing.layout_parts import PRINTED
from nerima_core.signin.approvals import reject_access_change
from tests.exchange.conftest import table
from tests.organization.moving import preview_and_move
from tests.registry.factories import registered_activity
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.remains import withdrawn_version
from tests.reverses.ward import DAY

ON = DAY + timedelta(days=30)


def cancelled_change(*models):
    globs = [f"{model} gained *is_cancelled=True*" for model in ("OrganizationChange", "Assignment", *models)]
    log = ["AccessChange gained status=done *", "list access_change_list gained 状態=実施済 *"]
    return dict.fromkeys(globs, "nothing is deleted: it stays, marked as cancelled") | dict.fromkeys(
        log, "the log of access changes tells of both steps"
    )


def entered_again(*globs):
    globs = ["OrganizationChange.is_cancelled: False -> True", "OrganizationChange gained *", *globs]
    return dict.fromkeys(globs, "the second change has rows of its own, beside the cancelled ones of the first")


@start(on=DAY)
def activity(w):
    registered_activity(w.department, DAY - timedelta(days=30))


def cancel_last(w):
    cancel_change(OrganizationChange.objects.latest("pk"), reason=REASON, actor=w.admin)


def create_own_letter(w):
    pattern = own_letter_pattern(DAY)
    texts = {name: getattr(pattern, name) for name in PRINTED} | {"title": "見本の通知書"}
    return layouts.create_own_letter(texts=texts, valid_from=DAY, on=DAY, actor=w.office)


def begin_import(w):
    content = table(("1309-14", "見本の業務", "収納課", "平成12年4月1日"))
    run = imports.begin_import(registers.get("registry"), name="業務.csv", content=content, actor=w.office)
    return imports.look(run, actor=w.office)


PAIRS = [
    Pair(
        "reorganize",
        activity,
        lambda w: reorganize(
            [w.department], [NewDepartment("納税課", w.department.parent)], on=ON, reason="改称", actor=w.admin
        ),
        cancel_last,
        stays=cancelled_change("Department", "Succession") | withdrawn_version("Activity"),
        stays_again=entered_again(
            "Assignment.is_cancelled: False -> True",
            "Assignment gained * valid_from=2026-04-01",
            "Succession.is_cancelled: False -> True",
            "Succession gained * on=2026-04-01",
            "ActivityVersion.status: 'registered' -> 'withdrawn'",
            "ActivityVersion.valid_from: * -> None",
            "ActivityVersion.department_id: *",
            "ActivityVersion gained status=registered * valid_from=2026-04-01 *",
        ),
    ),
    Pair(
        "move_staff",
        activity,
        lambda w: preview_and_move(
            [StaffMoveLine(w.clerk, w.other_department)], on=ON, reason="人事異動", actor=w.admin
        ),
        cancel_last,
        stays=cancelled_change(),
        stays_again=entered_again(),
    ),
    Pair(
        "hand_over",
        activity,
        lambda w: hand_over(w.clerk, successor=w.other_clerk, on=ON, reason="退職", actor=w.admin),
        cancel_last,
        stays=cancelled_change("HandOver"),
    ),
    Pair(
        "request_access_change",
        activity,
        lambda w: access_changes.request_assignment(
            Assignment(user=w.admin, department=w.office_department, role=Role.OFFICE), reason="兼務", actor=w.admin
        ),
        lambda w: reject_access_change(w.result, actor=w.admin),
        stays=dict.fromkeys(
            ["AccessChange gained status=rejected *", "list access_change_list gained 状態=却下 *"],
            "the log of access changes keeps the request",
        ),
    ),
    Pair(
        "create_own_letter",
        activity,
        create_own_letter,
        lambda w: layouts.end_own_letter(w.result, on=DAY, actor=w.office),
        stays=dict.fromkeys(
            [
                "SheetLayout gained * valid_to=2026-03-03 *",
                "list layout_list gained * この版の期間=*から令和8年3月2日まで",
            ],
            "it ends with the day, because the letters of that day need their layout",
        ),
        stays_again=dict.fromkeys(
            ["SheetLayout.valid_to: None -> *", "SheetLayout gained code=letter-own-2 *"],
            "a new letter, beside the one that has ended",
        ),
    ),
    Pair(
        "import_register",
        activity,
        begin_import,
        lambda w: imports.cancel_import(w.result, actor=w.office),
        stays=dict.fromkeys(
            [
                "ImportRun gained status=cancelled *",
                "list import_list gained 状態=中止 *",
                "StoredFile gained name=業務.csv *",
            ],
            "the run stays listed as 中止, with its file",
        ),
        stays_again=dict.fromkeys(
            ["ImportRun.status: 'ready' -> 'cancelled'", "ImportRun gained status=ready *"],
            "each upload is a run of its own",
        ),
    ),
]
