"""公表: what was done with the public registers, written down by the office when it is done (令第21条).

What is written down has happened: no day lies ahead of today. A day that was written wrongly is corrected in
`file_register.services.entry_days`.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.utils import timezone

from nerima_core.common import municipality
from nerima_core.common.wareki import format_date
from nerima_core.history.errors import DomainError, ReasonRequired
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization import rules
from nerima_core.organization.locks import lock_and_authorize
from registry.activities.custom_fields.values import public_values
from registry.file_register import duties, sheets
from registry.file_register.kinds import PublicRegister
from registry.file_register.models import FilePolicy, PersonalFile, PersonalFileVersion, PublicEntry, PublishedState
from registry.file_register.publication import Decision, Outcome
from registry.filing.states import FilingStatus

AHEAD = "本日より後の日付です。実施した日を入力してください。"
UNCHANGED = "公表した内容は、その日に効力のある登録と同じです。"


@transaction.atomic
def publish_file_entry(
    file: PersonalFile, *, register: str, on: date, actor: Actor, confirmed: bool = False, reason: str = ""
) -> PublicEntry:
    """個人情報ファイル簿への掲載: the version in force on `on` stands in `register` from that day.

    What the rule does not ask for needs `confirmed` and a reason; what can never be right is refused. Sent twice it
    gives the first entry back. Raises NotPermitted, DomainError,
    ReasonRequired, ValidationError for a day ahead or while another entry is open.
    """
    file = lock_and_authorize(file, actor, "publish_file_entry")
    refuse_ahead("on", on)
    version = in_force(file, on)
    again = PublicEntry.objects.filter(file=file, register=register, published_on=on, removed_on=None).first()
    if again is not None:
        return again
    entry = PublicEntry(file=file, register=register, version=version, published_on=on)
    entry.full_clean()
    refuse_overlap(entry)
    refuse_old_section(version, on)
    decision = refuse_forbidden(file, on)
    refuse_closed_register(register, on)
    if decision and decision.outcome is not Outcome.UNDECIDED and decision.register != register:
        if not confirmed:
            raise DomainError(
                f"その日の掲載の要否は「{decision.outcome.label}」で、{PublicRegister(register).label}への掲載と異なります。"
                f"{decision.why}掲載した場合は、確認欄を選択し、理由を入力してください。"
            )
        if not reason.strip():
            raise ReasonRequired(rules.RULES["publish_file_entry"].label)
    entry.save_as(actor, action="publish_file_entry", reason=reason)
    _says(entry, since=on, actor=actor, action="publish_file_entry", reason=reason)
    return entry


@transaction.atomic
def correct_file_entry(file: PersonalFile, *, on: date, actor: Actor) -> PublicEntry:
    """個人情報ファイル簿の修正 (令第21条第3項): the open entry says, from `on`, what is in force on that day.

    Raises NotPermitted, DomainError,
    ValidationError for a day ahead or before the publication.
    """
    file = lock_and_authorize(file, actor, "correct_file_entry")
    refuse_ahead("on", on)
    entry, version = _open_entry(file), in_force(file, on)
    if entry.version_id == version.pk:
        raise DomainError(UNCHANGED)
    refuse_old_section(version, on)
    refuse_forbidden(file, on)
    if entry.corrected_on is not None and on < entry.corrected_on:
        raise DomainError(
            f"{format_date(entry.corrected_on)}に修正しています。修正日は、その日以後の日にしてください。"
        )
    entry.store_as(actor, action="correct_file_entry", version=version, corrected_on=on)
    _says(entry, since=on, actor=actor, action="correct_file_entry")
    return entry


@transaction.atomic
def remove_file_entry(file: PersonalFile, *, on: date, reason: str, actor: Actor) -> PublicEntry:
    """個人情報ファイル簿からの消除 (令第21条第4項): the open entry can no longer be read from `on`.

    Raises NotPermitted, DomainError, ReasonRequired, ValidationError for a day ahead or before the publication.
    """
    file = lock_and_authorize(file, actor, "remove_file_entry")
    refuse_ahead("on", on)
    entry = _open_entry(file)
    return entry.store_as(actor, action="remove_file_entry", reason=reason, removed_on=on)


def record_due(file: PersonalFile, *, actor: Actor) -> None:
    """Record the 消除, 掲載 or 修正 that the law asks for today, if any."""
    today = timezone.localdate()
    waiting = duties.with_facts(file.versions.all(), today).filter(duties.waiting(today))
    if (version := waiting.first()) is None:
        return
    decision, duty = duties.judged(version, day=today)
    if duty is None:
        return
    if duty.kind == duties.DutyKind.PUBLISH:
        publish_file_entry(file, register=decision.register, on=today, actor=actor)
    elif duty.kind == duties.DutyKind.CORRECT:
        correct_file_entry(file, on=today, actor=actor)
    elif duty.kind == duties.DutyKind.REMOVE:
        remove_file_entry(file, on=today, reason=file.abolition_reason or decision.outcome.label, actor=actor)
        record_due(file, actor=actor)  # it may belong in the other register


@contextmanager
def entry_following(file: int, write: WriteContext) -> Iterator[None]:
    """The file's entry says from today what the block leaves in force (`registry.entry_updates`).

    Not one that waits for the 修正 of another change, which the office has not seen here, or for its removal.
    """
    today = timezone.localdate()
    entries = PublicEntry.objects.as_of(today).filter(file=file).exclude(corrected_on__gt=today)
    held = PersonalFileVersion.objects.as_of(today).filter(file=file)
    entry = entries.select_related("version").first()
    before = held.first() if entry else None
    follows = entry and before and _own_words(entry.version) == _own_words(before)
    yield
    if not follows:
        return
    entry, version = entries.get(), duties.with_facts(held, today).get()
    if entry.version_id != version.pk and not duties.judged(version, day=today)[0].forbids:
        entry.store_as(write.actor, action=write.action, reason=write.reason, version=version, corrected_on=today)
        _says(entry, since=today, actor=write.actor, action=write.action, reason=write.reason)


def _own_words(version: PersonalFileVersion) -> tuple[object, ...]:
    """But for the names that a transfer writes."""
    texts = {**sheets.values(version), "organ_name": "", "section_name": ""}
    return texts, sorted(version.withheld_parts), public_values(version)


def refuse_ahead(field: str, day: date | None) -> None:
    """What is written down has been done (ValidationError at `field`)."""
    if day is not None and day > timezone.localdate():
        raise ValidationError({field: AHEAD})


def refuse_forbidden(file: PersonalFile, day: date) -> Decision | None:
    """What the rule says on `day`. Raises DomainError where no entry can be right."""
    decision = duties.decision_on(file, day)
    if decision is not None and decision.forbids:
        raise DomainError(f"このファイルは、その日には掲載できません。{decision.why}")
    return decision


def refuse_closed_register(register: str, day: date) -> None:
    """The register of small files exists on days on which the ward has chosen it."""
    if register != PublicRegister.ORDINANCE:
        return
    if not FilePolicy.objects.as_of(day).filter(publishes_small=True).exists():
        raise DomainError(
            "その日に効力のある「1,000人に満たないファイルも公表する」方針がないため、条例個人情報ファイル簿には掲載できません。"
            f"{municipality.last_read().kind}がそのように定めているときは、"
            "先にマスタ管理の「個人情報ファイルの方針」に、根拠と適用開始日を登録してください。"
        )


def refuse_overlap(entry: PublicEntry) -> None:
    """A file stands in one register at a time (ValidationError)."""
    others = PublicEntry.objects.filter(Q(removed_on=None) | Q(removed_on__gt=entry.published_on), file=entry.file)
    if entry.removed_on is not None:
        others = others.filter(published_on__lt=entry.removed_on)
    if others.exclude(pk=entry.pk).exists():
        raise ValidationError("このファイルは、この期間の一部に、他の記載で公表されています。")


def refuse_old_section(version: PersonalFileVersion, day: date) -> None:
    """A 単票 is not put before the public under a department that is no more on `day`."""
    ends = version.department.valid_to
    if ends is not None and ends <= day:
        raise DomainError("所管課が組織改正で変わっています。先に「名称を変更」を行ってください。")


def in_force(file: PersonalFile, day: date) -> PersonalFileVersion:
    """The registration whose words are published on `day`. Raises DomainError."""
    version = file.versions.as_of(day).filter(status=FilingStatus.REGISTERED).order_by("-pk").first()
    if version is None:
        raise DomainError("その日に効力のある登録がありません。")
    return version


def _says(entry: PublicEntry, *, since: date, actor: Actor, action: str, reason: str = "") -> None:
    """What the entry says from `since` on: the public pages show by it what was changed when."""
    state = PublishedState(entry=entry, version=entry.version, since=since)
    state.store_as(actor, action=action, reason=reason)


def _open_entry(file: PersonalFile) -> PublicEntry:
    """The entry that everybody can still read today; a removal that was written for a later day does not count yet."""
    entry = file.public_entries.open_on(timezone.localdate()).order_by("-published_on", "-pk").first()
    if entry is None:
        raise DomainError("このファイルは公表されていません。")
    return entry
