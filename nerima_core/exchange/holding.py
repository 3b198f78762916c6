"""台帳の確保: which import holds a register, and when one whose process died lets go of it."""

from datetime import timedelta

from django.db import connection
from django.db.models import QuerySet
from django.utils import timezone

from nerima_core.exchange.applying import ACTION, locked
from nerima_core.exchange.errors import ImportUnderWay
from nerima_core.exchange.models import ImportRun, RunState
from nerima_core.history.write_context import Actor
from nerima_core.notices import jobs
from nerima_core.notices.life import signs
from nerima_core.notices.models import JobState

BROKEN_OFF = "取込みの途中で、{}が停止しました。何も取り込まれていません。再確認するか、取込みを中止してください。"
SIGN_FOLLOWS = timedelta(seconds=3)  # `apply_run` gives its sign of life a moment after the claim


def is_broken_off(run: ImportRun) -> bool:
    """中断: whether it stands as being written, and its job, request or command has ended without a word to it."""
    if run.status != RunState.APPLYING:
        return False
    if run.job is not None:
        return not is_at_work(run)
    lives = signs().import_lives(run.pk)
    if lives or (lives is None and timezone.now() - (run.applying_since or run.uploaded_at) < SIGN_FOLLOWS):
        return False
    return _applying().filter(pk=run.pk).exists()  # it may have ended well since it was read


def broken_off_words(run: ImportRun) -> str:
    """What is said of one that broke off."""
    return BROKEN_OFF.format("一括処理のプログラム" if run.job_id else "プログラム")


def is_at_work(run: ImportRun) -> bool:
    """Whether its job waits, or runs in a process that lives."""
    return run.job is not None and jobs.brought_up_to_date(run.job).is_unfinished


def release(run: ImportRun, *, actor: Actor) -> ImportRun:
    """中断した取込みの解放: `run`, locked, may be looked at again, and its register is free."""
    run.status, run.applying_since, run.message = RunState.UPLOADED, None, broken_off_words(run)
    return run.save_as(actor, action=ACTION, reason=run.file_name)


def refuse_second(run: ImportRun, *, actor: Actor) -> None:
    """Raise ImportUnderWay while another import holds the register; one that broke off is released instead."""
    other = _applying().filter(register=run.register).exclude(pk=run.pk).first()
    if other is None:
        return
    other = locked(other)  # waits while it is being written, and may find it done
    if is_broken_off(other):
        release(other, actor=actor)
    elif other.status == RunState.APPLYING:
        raise ImportUnderWay(other.owner_name, other.applying_since or other.uploaded_at)


def refuse_while_written() -> None:
    """Raise ImportUnderWay where an import keeps every other writer waiting: told at once, not after half a minute."""
    if connection.features.has_select_for_update:
        return  # many may write at once
    for other in _applying().filter(job__state=JobState.RUNNING):
        if not is_broken_off(other):
            raise ImportUnderWay(other.owner_name, other.applying_since or other.uploaded_at, other.register_label)


def _applying() -> QuerySet[ImportRun]:
    return ImportRun.objects.filter(status=RunState.APPLYING).select_related("owner", "job", "file").order_by("pk")
