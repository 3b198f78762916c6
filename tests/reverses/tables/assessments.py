"""特定個人情報保護評価."""

from nerima_core.common.assessment_rules import AssessmentLevel
from nerima_core.files.forms import Upload
from nerima_core.files.kinds import FileType
from oversight.assessments.services import assessing, keeping, sheets, works
from tests.assessments import factories
from tests.files.conftest import SAMPLES
from tests.reverses.pairs import REASON, Pair, start
from tests.reverses.remains import STORED_FILE
from tests.reverses.ward import DAY

DROPPED = {"Assessment gained status=dropped *": "nothing is deleted: it stays, marked as dropped"}


@start(on=DAY)
def policy(w):
    factories.policy()


@start(policy)
def work(w):
    w.work = factories.work(w.department, persons=5000)


def begin(w):
    return factories.started(w.work, judged_on=DAY, on=DAY)


def drop(w):
    assessing.drop_assessment(w.result, reason=REASON, actor=w.office)


@start(work)
def started(w):
    w.assessment = begin(w)


@start(work)
def assessed(w):
    factories.assessed(w.work, on=DAY)


def attach(w):
    file = Upload("見本.pdf", SAMPLES[FileType.PDF])
    return sheets.attach_assessment_sheet(
        w.assessment, level=AssessmentLevel.BASIC, dated_on=DAY, note="", file=file, on=DAY, actor=w.clerk
    )


PAIRS = [
    Pair(
        "register_assessed_work",
        policy,
        lambda w: factories.work(w.department),
        lambda w: works.remove_assessed_work(w.result, reason=REASON, actor=w.office),
        stays={"WorkDepartment gained *": "a part of the removed 事務, which is shown only with it"},
    ),
    Pair("start_assessment", work, begin, drop, stays=DROPPED),
    Pair("take_over_assessment", work, lambda w: factories.assessed(w.work, on=DAY), drop, stays=DROPPED),
    Pair(
        "attach_assessment_sheet",
        started,
        attach,
        lambda w: sheets.remove_assessment_sheet(w.result, reason=REASON, actor=w.clerk),
        stays=STORED_FILE,
        stays_again={
            "AssessmentSheet * level=1 dated_on=2026-03-02 file_id=*": "each upload is a stored file of its own"
        },
    ),
    Pair(
        "count_assessed_work",
        assessed,
        lambda w: factories.counted(w.work, 400_000, on=DAY),
        lambda w: keeping.remove_work_figure(
            w.work.figures.standing().get(counted_on=DAY), reason=REASON, actor=w.clerk
        ),
    ),
    Pair(
        "look_at_assessment",
        assessed,
        lambda w: keeping.look_at_assessment(
            w.work, looked_on=DAY, needs_correction=True, note="委託先の変更", on=DAY, actor=w.clerk
        ),
        lambda w: keeping.remove_look(w.result, reason=REASON, actor=w.clerk),
    ),
]
