"""通知書等: drafted from what is registered, edited, issued or dropped; what was issued never changes again.

The words stand sealed with the request's key. So does the PDF of an issued letter, which is kept as it went out;
whoever opens one is written down, since it bears name and address.
"""

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import date

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import QuerySet

from common import municipality
from common.wareki import format_date
from disclosures.appeals.decisions import is_revoked
from disclosures.appeals.rules import FULL_GRANT_ONLY, results_after
from disclosures.appeals.services.course import consult_appeal
from disclosures.appeals.services.parties import notify_party
from disclosures.cases.services.closing import reopen_request
from disclosures.cases.services.entries import write
from disclosures.cases.services.rows import WrongDay, locked, require_day
from disclosures.deadlines.notices import ACTS, TERMS, is_of_earlier_term
from disclosures.deadlines.services.notices import set_left_on
from disclosures.deadlines.terms import WrongTerm
from disclosures.decisions.services.deciding import follow_notice, notify_outcome
from disclosures.decisions.services.transfers import require_transferred
from disclosures.execution.services.third_parties import tell_third_party
from disclosures.letters import carrying, drafting, offer, sendings, sources, waiting
from disclosures.letters.days import EXECUTE_ON
from disclosures.letters.drafting import Words, counted_from
from disclosures.letters.facts import apply_by
from disclosures.letters.gaps import gaps_of, unfilled, why_barred, why_outdated
from disclosures.letters.naming import Telling, telling
from disclosures.letters.subjects import ABOUT, Subject, subjects_of
from disclosures.models import DisclosureRequest, Letter, LetterKind, LetterStatus, Outcome, OutcomeKind, RequestStatus
from disclosures.requesters.services.people import look_at_requester, note_look
from dispatches import errors
from dispatches.models import UNDELIVERED, Dispatch
from dispatches.services import approvals, issues
from dispatches.services.afterwards import correct_dispatch, correction_sentence, note_correction
from dispatches.services.issues import NO_PARTICULARS, Particulars
from files import issued
from history.errors import DomainError
from history.facts import FactsChanged
from history.writing import Actor
from organization.municipality import signature

SHEET = "letter"
# What one may rewrite in a letter besides the texts of its sections.
HEAD = ("to_postcode", "to_address", "to_name", "issuer", "lead")


class NothingToTell(DomainError):
    """もとになる事実なし: what the letter would tell is not registered, or was taken back."""

    default_message = "この通知書の基になる決定などが、登録されていないか、取り消されています。"


class NoLongerDraft(errors.NoLongerDraft):
    """Under its released name and parameter."""

    def __init__(self, letter: Letter) -> None:
        super().__init__(letter)


class Incomplete(DomainError):
    """書かれていない項目: what the letter must say, or words to be filled in."""

    def __init__(self, headings: list[str]) -> None:
        super().__init__(f"つぎの項目に未記入または誤りがあるため、発出できません：{'、'.join(headings)}")


class Outdated(FactsChanged):
    """A draft that no longer fits its request or today's layouts."""

    def __init__(self, why: str) -> None:
        DomainError.__init__(self, f"{why}通知書のページで、下書きを最新の内容にしてください。")


class AuthorityLost(DomainError):
    """代理人の資格喪失: the request counts as withdrawn."""

    def __init__(self, why: str) -> None:
        super().__init__(f"{why}下書きは取りやめてください。その登録が誤りのときは、先に取り消してください。")


class OtherDay(DomainError):
    """登録とちがう日: the request says that this was told on another day."""

    def __init__(self, day: date) -> None:
        told = format_date(day)
        super().__init__(f"{told}に通知したと登録されています。書類の日付を{told}にするか、登録を修正してください。")


class TellsWhoAsks(DomainError):
    """請求者を示す言葉: a third party would read it; the page names the words, the refusal only where they stand."""

    def __init__(self, found: Sequence[Telling]) -> None:
        places = "、".join(dict.fromkeys(one.place for one in found))
        super().__init__(
            f"第三者への通知に、請求者の氏名または住所と同じ語句があります：{places}。"
            "編集して削除するか、請求者を示す語句でないことを確認してください。"
        )


@transaction.atomic
def draft_letter(case: DisclosureRequest, *, about: str, paper_day: date, actor: Actor) -> Letter:
    """通知書等の下書き of the Subject with the key `about`; where one stands already, that one is given back.

    After a return it replaces the letter that came back.
    Raises NothingToTell, AuthorityLost, WrongDay, NoLayout, NoTermPolicy, ValidationError.
    """
    case = locked(case, actor, "draft_letter")
    subject = next((one for one in subjects_of(case) if one.key == about), None)
    if subject is None:
        raise NothingToTell
    if (there := _standing_draft(case, subject)) is not None:
        return there
    if paper_day < case.received_on:
        require_day(case, "書類の日付", paper_day, paper_day)
    for old in case.letters.unsent().with_dispatch().filter(organ=subject.organ):
        if old.stage == UNDELIVERED and subject.is_told_by(old) and not is_of_earlier_term(case, old):
            dispatch = Dispatch.objects.get(pk=old.dispatch_key)
            return correct_dispatch(dispatch, on=max(paper_day, dispatch.returned_days[-1][1]), actor=actor)
    letter, words = _new_letter(case, subject, paper_day, actor)
    _seal(letter, words)
    return letter.store_as(actor, action="draft_letter")


def draft_first_notice(outcome: Outcome, *, on: date, actor: Actor) -> Letter:
    """The first letter that a new decision needs: the 移送書 of a 移送, else its notice. Raises as `draft_letter`."""
    kind = LetterKind.TRANSFER if outcome.kind == OutcomeKind.TRANSFERRED else LetterKind.DECISION
    about = next((one.key for one in subjects_of(outcome.case) if (one.kind, one.outcome) == (kind, outcome)), "")
    return draft_letter(outcome.case, about=about, paper_day=on, actor=actor)


@transaction.atomic
def redraft_letter(letter: Letter, *, actor: Actor) -> Letter:
    """通知書等の再作成 from today's facts and layout. The old draft is dropped, and stays readable.

    Number, day and what was typed are taken over (disclosures.letters.carrying). Raises NoLongerDraft, NothingToTell,
    AuthorityLost, NoLayout.
    """
    old = _draft(letter, actor, "redraft_letter")
    subjects = [one for one in subjects_of(old.case) if one.is_told_by(old)]
    if not subjects:
        raise NothingToTell
    subject = next((one for one in subjects if one.organ == old.organ), subjects[0])
    replaced = sendings.replaced_by(old)
    approvals.void(Letter.PAPER_KIND, old, actor=actor, action="redraft_letter")
    issues.drop(old, actor=actor, action="redraft_letter")
    if (there := _standing_draft(old.case, subject)) is not None:
        return there
    typed = words_of(old)
    if keeps_periods := replaced is not None and not replaced.is_returned:
        sources.keep_periods(typed, replaced.paper_day)
    new, words = _new_letter(old.case, subject, counted_from(old, typed), actor)
    if keeps_periods:
        sources.keep_periods(words, new.paper_day)
        _move(new, words, old.paper_day)
    carrying.carry_over(typed, words)
    if replaced is not None and replaced.citation not in words["lead"]:
        words["lead"] = f"{correction_sentence(replaced)}\n{words['lead']}"
    new.number = old.number
    _seal(new, words)
    new.store_as(actor, action="redraft_letter")
    if replaced is not None:
        note_correction(Letter.PAPER_KIND, new, replaced, actor)
    return new


def draft_correction(old: Letter, sentence: str, on: date, actor: Actor) -> Letter:
    """For `correct_dispatch`: a letter of today with what was typed into `old`.

    The periods run from `old`, unless that came back.
    """
    case = locked(old.case, actor, "draft_letter")
    subject = next((one for one in subjects_of(case) if one.is_told_by(old) and one.organ == old.organ), None)
    if subject is None:
        raise NothingToTell
    if _standing_draft(case, subject) is not None:
        raise DomainError("同じ通知書の下書きがあります。その下書きを取りやめてから、訂正の書類を作成してください。")
    typed, is_resent = words_of(old), old.stage == UNDELIVERED
    new, words = _new_letter(case, subject, on if is_resent else counted_from(old, typed), actor)
    if earlier := sendings.replaced_by(old):
        typed["lead"] = typed["lead"].replace(correction_sentence(earlier), "").strip()
    carrying.carry_over(typed, words)
    if not is_resent:
        sources.keep_periods(words, new.paper_day)
    _move(new, words, on)
    _open_offer(words, old.paper_day if is_resent else on, on)
    words["lead"] = f"{sentence}\n{words['lead']}"
    _seal(new, words)
    return new.store_as(actor, action="draft_letter")


def _new_letter(case: DisclosureRequest, subject: Subject, paper_day: date, actor: Actor) -> tuple[Letter, Words]:
    _refuse_barred(case, subject.kind)
    letter = subject.letter(case)
    letter.paper_day, letter.layout_code = paper_day, drafting.choose_code(letter)
    person = look_at_requester(case, purpose=f"{letter.get_kind_display()}の作成", actor=actor)
    return letter, sources.with_snapshot(letter, carrying.with_digests(drafting.draft(letter, person)), person)


def _move(letter: Letter, words: Words, day: date) -> None:
    """Give an unsaved draft another date; its signer and the days that are counted from it follow."""
    before, signed = _counted_days(letter, words), signature(letter.organ, letter.paper_day)
    letter.paper_day = day
    after, signs = _counted_days(letter, words), signature(letter.organ, day)
    if words["issuer"] == signed:
        words["issuer"] = signs
    if (stored := words.get(carrying.FACTS)) and stored["signature"][1] == signed:
        stored["signature"][1] = signs
    for section in words["sections"]:
        if old := before.get(section["key"]):
            section["text"] = section["text"].replace(old, after[section["key"]])


def _counted_days(letter: Letter, words: Words) -> dict[str, str]:
    """By the key of the section that prints each."""
    first = waiting.execution_day(letter, waiting.waits_since(letter)) if letter.is_to_third_party else None
    application = apply_by(letter.case, counted_from(letter, words))
    return {"application": application, EXECUTE_ON: format_date(first) if first else ""}


def set_day(letter: Letter, day: date) -> None:
    """For `issues.issue`: date an approved draft, unsaved. Raises DomainError where its text does not fit `day`."""
    words, drafted_on = words_of(letter), letter.paper_day
    letter.paper_day = day
    try:
        _check_day(letter)
    except (OtherDay, ValidationError):  # the request has it as told on the draft's day
        sources.keep_periods(words, drafted_on)
    letter.paper_day = drafted_on
    _move(letter, words, day)
    _open_offer(words, drafted_on, day)
    drafting.layout_of(letter)
    if letter.kind in ACTS:  # their days are mended in the request, not in the editor
        sendings.require_timely(letter, words, day)
    if unfit := [one.label for one in gaps_of(letter, words) or sources.changes_of(letter, words)]:
        raise DomainError(
            f"{format_date(day)}付けでは、「{'」「'.join(dict.fromkeys(unfit))}」の記載が合わなくなります。"
            "書類の日付とその項目を編集して、改めて決裁を受けてください。"
        )
    _seal(letter, words)
    letter.opened_words = words  # the PDF is printed from these


def _open_offer(words: Words, since: date, day: date) -> None:
    for section in words["sections"]:
        if section["key"] == waiting.EXECUTION:
            section["text"] = offer.opening_on(section["text"], since, day)


def _refuse_barred(case: DisclosureRequest, kind: str) -> None:
    if why := why_barred(case, kind):
        raise AuthorityLost(why)


@transaction.atomic
def edit_letter(
    letter: Letter,
    *,
    number: str,
    paper_day: date,
    head: Mapping[str, str],
    texts: Mapping[str, str],
    lock: int,
    actor: Actor,
) -> Letter:
    """通知書等の編集: number, day, HEAD and `seal` by name, and the texts of the sections by their keys.

    `head` may hold a `title` where the layout gave none.
    The day until which a disclosure is applied for and the name of the issuer's head follow the day on the paper.
    Raises NoLongerDraft, StaleEdit, WrongDay, NoLayout, ValidationError.
    """
    row = _draft(letter, actor, "edit_letter")
    row.check_lock(lock)
    if paper_day < row.case.received_on:
        require_day(row.case, "書類の日付", paper_day, paper_day)
    words = words_of(row)
    words |= {name: head[name] for name in (*HEAD, "seal") if name in head}
    if "title" in head and carrying.has_own_title(words):
        words["title"] = head["title"]
    for section in words["sections"]:
        section["text"] = texts.get(section["key"], section["text"])
    if paper_day != row.paper_day:
        _move(row, words, paper_day)
    row.number = number
    drafting.layout_of(row)  # a day without a layout could not be printed
    _seal(row, words)
    row.full_clean()
    approvals.void(Letter.PAPER_KIND, row, actor=actor, action="edit_letter")
    return row.save_as(actor, action="edit_letter")


@transaction.atomic
def issue_letter(
    letter: Letter, *, lock: int, on: date, actor: Actor, harmless: str = "", particulars: Particulars = NO_PARTICULARS
) -> Letter:
    """通知書等の発出 on the day that the paper bears, which an approval moves (`set_day`); `on` is today.

    What it tells counts as told once it is sent.
    `harmless`: why words that a third party reads do not tell who asks; it stays in the trail. Raises NoLongerDraft,
    AuthorityLost, StaleEdit, WrongDay, OtherDay, Outdated, Incomplete, TellsWhoAsks, NotApproved, ValidationError, and
    what the told step raises.
    """
    row = _draft(letter, actor, "issue_letter")
    _refuse_barred(row.case, row.kind)
    row.check_lock(lock)
    is_sent_as_dated = not particulars.sends_later and particulars.sent_on in (None, row.paper_day)
    _require_fit(row, on)
    reason = _checked(row, harmless, actor)
    _require_tellable(row, on, actor, tries_step=not is_sent_as_dated)
    with issues.issue(Letter.PAPER_KIND, row, issued_on=row.paper_day, on=on, actor=actor, particulars=particulars):
        row.store_as(actor, action="issue_letter", reason=reason, status=LetterStatus.ISSUED, issued_on=row.paper_day)
    issued.keep(SHEET, row, actor=actor, key=row.case.key)
    return row


def require_ready(letter: Letter, on: date, actor: Actor) -> None:
    """Raise as `issue_letter` would on the day that the letter bears, which may be yet to come."""
    row, day = _draft(letter, actor, "issue_letter"), max(on, letter.paper_day)
    _refuse_barred(row.case, row.kind)
    _require_fit(row, day)
    _require_tellable(row, day, actor, tries_step=True)
    if row.kind in ACTS:
        sendings.require_timely(row, words_of(row), day)


def _require_fit(row: Letter, on: date) -> None:
    require_day(row.case, "書類の日付", row.paper_day, on)
    words = words_of(row)
    if why := why_outdated(row, words):
        raise Outdated(why)
    if missing := gaps_of(row, words):
        raise Incomplete(list(dict.fromkeys(gap.label for gap in missing)))


@transaction.atomic
def drop_letter(letter: Letter, *, actor: Actor) -> Letter:
    """通知書等の取りやめ: the draft stays, marked so. Raises NoLongerDraft."""
    return issues.drop(_draft(letter, actor, "drop_letter"), actor=actor, action="drop_letter")


def open_letter(letter: Letter, *, purpose: str, actor: Actor) -> Words:
    """通知書等の閲覧: its words; who read them and for what (印刷, 編集) is written down. Raises CaseKeyErased."""
    words = words_of(letter)
    note_look(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    return words


def check_letter(letter: Letter, *, purpose: str, actor: Actor) -> tuple[Words, list[Telling]]:
    """通知書等の確認: the same, with what of them tells a third party who asks. Raises CaseKeyErased."""
    person = look_at_requester(letter.case, purpose=f"{letter.get_kind_display()}の{purpose}", actor=actor)
    words = words_of(letter)
    return words, telling(_texts(words), person) if letter.is_to_third_party else []


def words_of(letter: Letter) -> Words:
    """The words of a letter whose reader has been written down. Raises CaseKeyErased."""
    words: Words = json.loads(letter.opened("words"))
    return words


def gaps(words: Words) -> list[str]:
    """The headings under which an answer is missing or words are left to be filled in."""
    return [gap.label for gap in unfilled(words)]


def why_wrong_day(letter: Letter, on: date) -> str:
    """What `issue_letter` would refuse about the day of a draft, as a sentence; else empty."""
    try:
        require_day(letter.case, "書類の日付", letter.paper_day, on)
        _check_day(letter)
    except (WrongDay, OtherDay) as refusal:
        return str(refusal)
    except ValidationError as refusal:
        return "".join(refusal.messages)
    except NothingToTell:  # no other day would mend it
        pass
    return ""


def _seal(letter: Letter, words: Words) -> None:
    letter.seal(words=json.dumps(words, ensure_ascii=False))


def _standing_draft(case: DisclosureRequest, subject: Subject) -> Letter | None:
    """The draft about the same, so that two clicks make one letter."""
    drafts = case.letters.filter(status=LetterStatus.DRAFT, organ=subject.organ)
    return next(filter(subject.is_told_by, drafts), None)


def _draft(letter: Letter, actor: Actor, action: str) -> Letter:
    """The draft as it stands, its request under lock."""
    case = locked(letter.case, actor, action)
    row = Letter.objects.select_related(*ABOUT, "organ").get(pk=letter.pk, case=case)
    issues.require_draft(row, NoLongerDraft)
    row.case = case
    return row


def _checked(letter: Letter, harmless: str, actor: Actor) -> str:
    """The reason for the trail: why what was found in a letter to a third party does not tell who asks.

    Raises TellsWhoAsks, ValidationError (the reason itself does).
    """
    if not letter.is_to_third_party:
        return ""
    person = look_at_requester(letter.case, purpose=f"{letter.get_kind_display()}の発出", actor=actor)
    found = telling(_texts(words_of(letter)), person)
    if found and not harmless.strip():
        raise TellsWhoAsks(found)
    if telling([("理由", harmless)], person):
        raise ValidationError({"harmless": "履歴に残るため、請求者の氏名や住所と同じ語句は、理由に入力できません。"})
    return harmless if found else ""


def _texts(words: Words) -> list[tuple[str, str]]:
    """What whoever gets the letter learns from it, by its headings; who they are they know."""
    ours = municipality.current().address  # the requester may live in the same street as the office
    title = [("標題", words["title"])] if carrying.has_own_title(words) else []
    sections = [(one["heading"], one["text"].replace(ours, "")) for one in words["sections"]]
    return [*title, ("前文", words["lead"]), *sections]


def _check_day(letter: Letter) -> None:
    """The day of a letter fits what it tells of. Raises NothingToTell, OtherDay, ValidationError."""
    if any(row.is_removed for name in ABOUT if (row := getattr(letter, name))):
        raise NothingToTell
    require_transferred(letter)
    is_correction = sendings.replaced_by(letter) is not None  # it bears its own day
    if letter.kind == LetterKind.TRANSFER:
        _require_after_decision(letter)
    elif letter.follows_ruling:
        _require_after_ruling(letter, is_correction=is_correction)
    elif letter.kind == LetterKind.DECISION and is_revoked(letter.outcome):
        raise ValidationError("この決定は、裁決により取り消され、または変更されています。下書きは取りやめてください。")
    elif is_correction:
        return
    elif sendings.shared_writers(letter):
        _require_after_decision(letter)
        _require_day_of_first(letter)
        if letter.paper_day > (letter.outcome.notified_on or date.max):
            raise OtherDay(letter.outcome.notified_on)
    elif letter.kind != LetterKind.OWN and (day := sendings.registered_day(letter)) not in (None, letter.paper_day):
        raise OtherDay(day)
    elif is_of_earlier_term(letter.case, letter) and (entered := letter.case.term_entered_on):
        raise ValidationError(f"書類の日付が、延長または期限の特例を登録した日（{format_date(entered)}）より前です。")


def _require_tellable(letter: Letter, on: date, actor: Actor, *, tries_step: bool) -> None:
    """`tries_step`: refuse also what the page of the told step would refuse about the letter's own day."""
    _check_day(letter)
    if is_of_earlier_term(letter.case, letter):
        raise NothingToTell
    if tries_step and letter.kind not in ACTS and sendings.sets_day(letter) and sendings.registered_day(letter) is None:
        with transaction.atomic():
            _take_step(letter, letter.paper_day, on, actor)
            transaction.set_rollback(True)


def follow_sending(letter: Letter, before: date | None, now: date | None, on: date, actor: Actor) -> None:
    """The letter counted as sent on `before`, and does on `now`: so does what it tells, unless a person entered that.

    Raises NothingToTell, ValidationError, and what the told step raises.
    """
    if is_of_earlier_term(letter.case, letter) or any(
        row.is_removed for name in ABOUT if (row := getattr(letter, name))
    ):
        if before is None:
            raise NothingToTell
        return
    _require_sendable(letter, before, now)
    if not (sendings.sets_day(letter) or letter.follows_ruling):
        return
    was, day = sendings.told_days(letter, before, now)
    registered = was if letter.follows_ruling else sendings.registered_day(letter)
    if day == registered or registered not in (None, was):
        return
    if registered is not None:
        _require_unused(letter, registered, day)
    if letter.follows_ruling:  # disclosures.appeals.decisions reads the letters themselves
        return
    row, name = sendings.told_field(letter)
    if letter.kind in ACTS:
        set_left_on(letter, day, actor)
    elif registered is None and day is not None:
        _take_step(letter, day, on, actor)
    else:
        write(row, actor, "record_sending", {name: day}, {})
        follow_notice(letter.case, actor, "record_sending")


def _require_sendable(letter: Letter, before: date | None, now: date | None) -> None:
    if before is None:
        _refuse_barred(letter.case, letter.kind)
    if now is not None and now > (before or date.min) and not letter.case.key.erased_at:
        sendings.require_timely(letter, words_of(letter), now)


def follow_return(letter: Letter, sent_on: date, on: date, actor: Actor) -> None:
    """It came back, and its request is not over. Its day stays only where a later step rests on it."""
    if letter.case.status == RequestStatus.CLOSED:
        letter.case = reopen_request(letter.case, reason="通知書等の返戻のため", actor=actor)
    if letter.kind in TERMS and letter.case.status == RequestStatus.DECIDED:
        return  # the decision was made within that term
    with suppress(ValidationError, WrongTerm), transaction.atomic():
        follow_sending(letter, sent_on, None, on, actor)


def _require_unused(letter: Letter, was: date, day: date | None) -> None:
    """Raise ValidationError where a later step rests on the day `was`, and cannot on `day`."""
    later: list[tuple[str, date | None]] = []
    if letter.kind == LetterKind.DECISION:
        later += [("開示の実施", one.executed_on) for one in letter.outcome.executions.standing()]
        appeals = letter.outcome.appeals.standing().filter(is_by_third_party=False).exclude(pk=letter.appeal_id or 0)
        later += [("審査請求", one.filed_on) for one in appeals]
        later += [("見直しによる決定", one.decided_on) for one in letter.outcome.further.standing()]
    elif letter.kind == LetterKind.CONSULTATION:
        later.append(("答申", letter.appeal.reported_on))
    elif letter.kind == LetterKind.THIRD_PARTY:
        later.append(("意見書", letter.third_party.answered_on))
    for label, when in later:
        if when and was <= when < (day or date.max):
            raise ValidationError(
                f"この通知の後の{label}（{format_date(when)}）が登録されています。"
                f"送付日をその日までの日にするか、先に{label}の登録を取り消してください。"
            )
    if day is None and letter.case.status == RequestStatus.CLOSED:
        raise ValidationError("終了した請求の通知です。先に請求の終了を取り消してください。")


def _take_step(letter: Letter, day: date, on: date, actor: Actor) -> None:
    row, name = sendings.told_field(letter)
    if letter.kind == LetterKind.THIRD_PARTY_TOLD:
        tell_third_party(row, told_on=day, on=on, actor=actor, outcome=letter.outcome)
    elif letter.kind == LetterKind.DECISION:
        notify_outcome(row, notified_on=day, on=on, actor=actor)
    elif letter.kind == LetterKind.CONSULTATION:
        consult_appeal(row, consulted_on=day, number=row.consultation_number, on=on, actor=actor)
    else:
        notify_party(row, days={name: day}, on=on, actor=actor)


def _issued(letter: Letter) -> QuerySet[Letter]:
    """The issued notices of the same decision, whoever wrote them."""
    same = {"kind": letter.kind, "outcome": letter.outcome, "appeal": letter.appeal}
    return Letter.objects.issued().filter(**same)


def _require_day_of_first(letter: Letter) -> None:
    """The periods of an appeal and of a 申出 run from a notice, so its writer repeats it under no other day."""
    first = _issued(letter).filter(organ=letter.organ).first()
    if first is not None and first.paper_day != letter.paper_day:
        told = format_date(first.paper_day)
        raise ValidationError(f"この決定は、{told}付けで発出済みです。再度発出するときは、同じ日付にしてください。")


def _require_after_ruling(letter: Letter, *, is_correction: bool) -> None:
    appeal = letter.appeal
    if letter.layout_code not in map(drafting.decision_code, results_after(appeal)):
        why = "" if appeal.reported_on else FULL_GRANT_ONLY
        raise ValidationError(f"この通知書は、裁決に基づく決定と異なります。{why}下書きは取りやめてください。")
    if letter.paper_day < appeal.ruled_on:
        raise ValidationError(f"書類の日付が、裁決した日（{format_date(appeal.ruled_on)}）より前です。")
    if letter.paper_day < (appeal.new_decided_on or date.min):
        raise ValidationError(f"書類の日付が、決定した日（{format_date(appeal.new_decided_on)}）より前です。")
    if is_correction:
        return
    if appeal.new_notified_on not in (None, letter.paper_day):
        raise OtherDay(appeal.new_notified_on)
    _require_day_of_first(letter)


def _require_after_decision(letter: Letter) -> None:
    if letter.paper_day < letter.outcome.decided_on:
        raise ValidationError(f"書類の日付が、決定した日（{format_date(letter.outcome.decided_on)}）より前です。")
