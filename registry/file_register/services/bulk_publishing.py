"""Publishing all migrated files in one step."""

import hashlib
from dataclasses import dataclass
from datetime import date

from django.core.exceptions import ValidationError
from django.db.models import Exists, OuterRef
from django.utils import timezone

from nerima_core.common import write_lock
from nerima_core.common.wareki import format_date
from nerima_core.history.bulk import create_all_as
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor
from nerima_core.organization import rules
from registry.file_register import duties
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import PersonalFile, PersonalFileVersion, PublicEntry, PublishedState
from registry.file_register.publication import Outcome
from registry.file_register.services.publishing import refuse_ahead
from registry.filing.states import FilingStatus

ACTION = "publish_migrated_files"
_NAMED = 3  # how many files an error message names


@dataclass(frozen=True)
class Candidate:
    """An imported personal data file that was never published, with the public register that it belongs in.

    `register` is None if the file cannot be published, and `obstacle` then says why.
    """

    version: PersonalFileVersion
    register: PublicRegister | None
    is_undecided: bool
    obstacle: str


def candidates(day: date) -> list[Candidate]:
    """Return the migrated files in force on `day` that were never published, ordered by department and
    name; one query.
    """
    same_file = {"file": OuterRef("file")}
    rows = PersonalFileVersion.objects.as_of(day).filter(
        Exists(PersonalFileVersion.objects.filter(is_migrated=True, **same_file)),
        ~Exists(PublicEntry.objects.filter(**same_file)),
        status=FilingStatus.REGISTERED,
    )
    judged = duties.with_facts(rows.select_related("department__parent"), day)
    return [_candidate(version, day) for version in judged.order_by("department__name", "name", "pk")]


def _candidate(version: PersonalFileVersion, day: date) -> Candidate:
    decision, duty = duties.judged(version, day=day)
    if duty is not None and duty.kind is duties.DutyKind.RENAME:
        return Candidate(version, None, False, duty.words)
    register = PublicRegister.ACT if decision.outcome is Outcome.UNDECIDED else decision.register
    obstacle = "" if register else "、".join(reason.words for reason in decision.reasons)
    return Candidate(version, register, decision.outcome is Outcome.UNDECIDED, obstacle)


def digest(found: list[Candidate]) -> str:
    """Return a hash of the files awaiting publication, which changes with their contents or target registers."""
    seen = [(one.version.pk, one.version.lock, str(one.register), one.is_undecided) for one in found]
    return hashlib.sha256(repr(seen).encode()).hexdigest()


@write_lock.named_transaction("移行したファイルの一括公表")
def publish_migrated_files(*, on: date, seen: str, actor: Actor, with_undecided: bool = False) -> list[PublicEntry]:
    """Publish, in one transaction, the imported personal data files that were never published, dated `on`.

    Each goes into the public register that it belongs in, and one that cannot be published is skipped. `seen` is the
    `digest` of the `candidates` as the user saw them. A file whose count of persons is unknown is published only if
    `with_undecided` is true. Raises NotPermitted, DomainError, or ValidationError for a future date or one on which a
    file could not have been published as it is today.
    """
    rules.require_action(actor, ACTION)
    refuse_ahead("on", on)
    # lock all files, as `locked` does for one
    list(PersonalFile.objects.select_for_update().order_by("pk").values_list("pk"))
    found = candidates(timezone.localdate())
    if digest(found) != seen:
        raise DomainError("画面を開いた後に、対象のファイルが変更されました。一覧を確認して、再度実行してください。")
    chosen = [one for one in found if one.register and (with_undecided or not one.is_undecided)]
    if not chosen:
        raise DomainError("公表の対象になるファイルがありません。")
    _require_possible(chosen, on)
    entries = [
        PublicEntry(file_id=one.version.file_id, register=str(one.register), version=one.version, published_on=on)
        for one in chosen
    ]
    create_all_as(entries, actor, action=ACTION)
    states = [PublishedState(entry=entry, version=entry.version, since=on) for entry in entries]
    create_all_as(states, actor, action=ACTION)
    return entries


def _require_possible(chosen: list[Candidate], on: date) -> None:
    """Raise ValidationError unless each chosen file could have been published on `on` in the same register as today.

    A file whose number of persons was still unknown on `on` is allowed in the Act's public register
    (個人情報ファイル簿).
    """
    then = {one.version.pk: one for one in candidates(on)}

    def is_possible(one: Candidate) -> bool:
        earlier = then.get(one.version.pk)
        return earlier is not None and earlier.register == one.register

    if late := [one.version.name for one in chosen if not is_possible(one)]:
        names = "、".join(f"「{name}」" for name in late[:_NAMED])
        raise ValidationError(
            {
                "on": f"{format_date(on)}の時点では、現在の内容で掲載できないファイルが{len(late):,}件あります"
                f"（{names}{'など' if len(late) > _NAMED else ''}）。"
                "後の日にするか、そのファイルを個別に公表してください。"
            }
        )
