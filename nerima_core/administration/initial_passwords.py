"""The background job that issues initial passwords in bulk (初期パスワードの一括発行).

It is a job because password hashing is deliberately slow. The list of passwords is stored only in a private folder.
"""

from django.contrib.auth.hashers import make_password
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.tables.writer import xlsx_bytes
from nerima_core.files.private import LIFETIME_WORDS, Expired, PrivateFolder
from nerima_core.history import actions
from nerima_core.notices import jobs
from nerima_core.notices.models import Job, JobState
from nerima_core.notices.progress import Progress
from nerima_core.organization import initial_passwords, rules
from nerima_core.organization.models import AccessChangeStatus, Assignment, User

KIND, TITLE = "first-passwords", "初期パスワードの発行"
COLUMNS = ("所属", "氏名", "利用者名", "初期パスワード")


def register_job() -> None:
    """Register the job that issues initial passwords. Call this at start-up."""
    jobs.register(KIND, _issue_passwords, name=TITLE, repeatable=True, cancellable=True)


@transaction.atomic
def start(*, actor: User, reason: str, again: bool) -> Job:
    """Start the job that issues initial passwords, or return the actor's job if one is already queued or running.

    `again` also includes users who were issued a password but have never signed in. Raises NotPermitted,
    ReasonRequired, or NoUserNeedsPassword if no user needs a password.
    """
    rules.require_action(actor, "change_credentials")
    reason = actions.reason_or_label("change_credentials", reason)
    if job := Job.objects.filter(owner=actor, kind=KIND, state__in=[JobState.WAITING, JobState.RUNNING]).first():
        return job
    if not initial_passwords.users_needing_password(again=again).exclude(pk=actor.pk).exists():
        raise initial_passwords.NoUserNeedsPassword
    return jobs.start(KIND, title=TITLE, owner=actor, arguments={"reason": reason, "again": again})


def issued_list(owner: User, key: str) -> bytes:
    """Return the Excel file of the passwords that a job of `owner` stored under `key`.

    Raises Expired if the list has expired, does not exist or belongs to another user.
    """
    try:
        rows = PrivateFolder.of(owner, key).read_json(KIND)
    except ValueError:  # `key` is not a UUID
        rows = None
    if rows is None:
        raise Expired
    return xlsx_bytes(COLUMNS, rows, "初期パスワード")


def _issue_passwords(job: Job, progress: Progress, reason: str, again: bool) -> None:
    passwords = {
        user.pk: initial_passwords.new_password() for user in initial_passwords.users_needing_password(again=again)
    }
    hashes = {}
    for done, (user, password) in enumerate(passwords.items(), 1):
        jobs.go_on(job)
        hashes[user] = make_password(password)
        progress.step(done, len(passwords))
    charges = Assignment.objects.as_of(timezone.localdate()).select_related("department__parent").order_by("-pk")
    places = {charge.user_id: charge.department.full_name for charge in charges}
    folder = PrivateFolder.create(job.owner)
    with jobs.completing(job, progress):
        changes = initial_passwords.issue_first_passwords(hashes, again=again, actor=job.owner, reason=reason)
        users = [change.user for change in changes]
        folder.write_json(KIND, sorted([places.get(u.pk, ""), u.name, u.username, passwords[u.pk]] for u in users))
        is_pending = changes[0].status == AccessChangeStatus.PENDING
        outcome = "申請しました。他の管理者が「権限の変更」で承認すると使用できます" if is_pending else "発行しました"
        job.message = f"{len(users):,}人の初期パスワードを{outcome}。一覧は{LIFETIME_WORDS}で削除されます。"
        job.result_url = f"{reverse('issue_first_passwords')}?list={folder.key}"
