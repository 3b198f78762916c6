"""履歴の検証: each night and whenever somebody asks; what is found is told, what is whole is anchored elsewhere."""

from collections.abc import Callable
from dataclasses import asdict
from datetime import datetime, timedelta

from django.db import transaction
from django.utils import timezone

from nerima_core.history import anchors
from nerima_core.history.anchors import Anchor, NotAnAnchor
from nerima_core.history.consistent_reads import snapshot
from nerima_core.history.links import Link
from nerima_core.history.verification import SPOILT, Fault, verify
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.notices import jobs
from nerima_core.notices.mail_text import mailable
from nerima_core.notices.models import UNFINISHED, Job
from nerima_core.notices.progress import Progress
from nerima_core.notices.services import mail, tell
from nerima_core.organization import rules
from nerima_core.organization.charge_holders import holders
from nerima_core.organization.models import Role, User
from oversight.audits.models import TrailCheck

KIND = "trail-check"
TITLE = "履歴の検証"
FULL_EVERY = timedelta(days=7)
KEPT = 200  # faults; who changed a whole table is not told of each row


def check_trail(
    *, in_full: bool, actor: Actor, begun_at: datetime, say: Callable[[int], None] = lambda count: None
) -> TrailCheck:
    """履歴の検証: of the chain all, or what came since it was last found whole. `say` hears how much of it was read.

    What is found is told to the office and to 監査, unless they know; a whole chain is anchored beside the database and
    in a mail to 監査.
    """
    rules.require_action(actor, "check_trail")
    faults: list[Fault] = []
    try:
        last = anchors.kept()
    except NotAnAnchor:
        last, faults = None, [Fault(Link._meta.db_table, None, SPOILT)]
    with snapshot():
        faults += verify(last, go_on=last is not None and not in_full, tell=say)
        now = Anchor.now(begun_at)
    row = TrailCheck(
        begun_at=begun_at,
        ended_at=timezone.now(),
        is_full=last is None or in_full,
        links=now.count,
        fault_count=len(faults),
        found=[asdict(fault) for fault in faults[:KEPT]],
        anchor="" if faults else now.signed,
    )
    if not faults:
        anchors.keep(now)
    return _written(row, actor)


def check_nightly(now: datetime) -> TrailCheck:
    """毎晩の検証: once a week from the beginning of the chain."""
    recent = TrailCheck.objects.filter(is_full=True, begun_at__gt=now - FULL_EVERY)
    return check_trail(in_full=not recent.exists(), actor=SYSTEM, begun_at=now)


@transaction.atomic
def ask_for_check(*, actor: User) -> Job:
    """検証の依頼: in the background, from the beginning; while one runs or waits, that one is given back."""
    rules.require_action(actor, "check_trail")
    return running() or jobs.start(KIND, title=TITLE, owner=actor)


def running() -> Job | None:
    """The check that somebody asked for and that has not ended."""
    under_way = Job.objects.filter(kind=KIND, state__in=UNFINISHED).order_by("-pk")
    return next((job for job in map(jobs.brought_up_to_date, under_way) if job.is_unfinished), None)


def work(job: Job, progress: Progress) -> None:
    """検証の処理: the job."""
    total = Link.objects.count()
    row = check_trail(
        in_full=True,
        actor=job.owner,
        begun_at=timezone.now(),
        say=lambda count: progress.step(min(count, total), total),
    )
    job.message = f"履歴{row.links:,}件：{row}"
    job.result_url = row.get_absolute_url()


@transaction.atomic
def _written(row: TrailCheck, actor: Actor) -> TrailCheck:
    before = TrailCheck.objects.last()
    row.store_as(actor, action="check_trail")
    day = timezone.localdate(row.begun_at)
    if not row.fault_count:
        mail(holders([Role.AUDITOR], day), "履歴の検証用ハッシュ値", mailable(f"{_KEEP_THIS}\n\n{row.anchor}"))
    elif before is None or before.found != row.found:
        for user in holders([Role.OFFICE, Role.AUDITOR], day):
            tell(user, mailable(f"履歴の検証で、異常が{row.fault_count:,}件見つかりました。"), row.get_absolute_url())
    return row


_KEEP_THIS = (
    "履歴の検証で、異常はありませんでした。つぎの5行は、現在の履歴の件数と検証用ハッシュ値です。"
    "このメールを保存しておくと、履歴の削除や再作成がないことを後日確認できます。"
)
