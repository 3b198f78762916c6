"""Import and export of the member roster (委員名簿), the register `members`. Each row is one appointment."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from copy import copy
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.db.models import Prefetch, QuerySet
from tablib import Dataset

from councils.members.naming import seats_named
from councils.members.past_meeting_effects import ClosedMeetings
from councils.members.roster_parser import (
    OFFICES,
    BodyName,
    Holding,
    KnownText,
    MemberName,
    Offices,
    PeriodText,
    TermNumber,
    read_name,
)
from councils.members.services.bodies import new_category
from councils.members.services.members import (
    CameOutside,
    SameSurname,
    lock_members,
    require_distinct,
    require_seat_on,
    sit_together,
)
from councils.members.services.rosters import RosterRow, write_roster
from councils.models import Appointment, Attendance, Body, Member, MemberCategory, Office, OfficeHolding, Term
from councils.models.categories import categories, category_names
from councils.models.members import overlap
from nerima_core.common.text import name_key
from nerima_core.exchange import plausibility_questions, registers
from nerima_core.exchange.cells import Day, plain
from nerima_core.exchange.columns import Column
from nerima_core.exchange.drafts import Draft, Fault, Outcome, Remark
from nerima_core.exchange.lives import ACTION, Faults
from nerima_core.exchange.questions import Question
from nerima_core.exchange.resources import OWN_NUMBERS, RegisterResource, Step, no_step
from nerima_core.exchange.versioned import ID, id_text, is_number
from nerima_core.history.write_context import Actor

_MARKS = {"◎": Office.CHAIR, "○": Office.VICE_CHAIR, "〇": Office.VICE_CHAIR}
# Model fields whose import column has a different attribute name.
_COLUMNS = {"surname": "name", "given_name": "name"}
_IN_MEETINGS = ("name", "starts_on", "ends_on")


class MemberResource(RegisterResource):
    """The import and export resource for the roster of council members (委員名簿), with a row per appointment.

    An import creates any term of office or member category that is not registered yet, and reports it in a remark.
    """

    id = Column("id", ID, note="委嘱の、このシステムの番号。新しい委嘱は空欄")
    body = Column("body", "審議体", BodyName(), also=("審議会", "審議会名", "会議名"), note="一つだけなら空欄")
    term = Column("term", "期", TermNumber(), also=("期数", "期別"), note="例：第7期。期のない審議体は空欄")
    term_starts_on = Column("term_starts_on", "期の開始日", Day(), note="新しい期を登録するとき")
    term_ends_on = Column("term_ends_on", "期の終了日", Day(), note="新しい期を登録するとき")
    name = Column(
        "name",
        "氏名",
        MemberName(),
        required=True,
        also=("姓", "委員", "委員名", "委員氏名", "名前", "氏名（敬称略）"),
        note="姓と名の間に空白",
    )
    given_name = Column("given_name", "名", KnownText(), exported=False)
    distinction = Column("distinction", "同姓の区別", KnownText(), note="空欄の場合は、名の最初の文字")
    category = Column("category", "区分", KnownText(), also=("選出区分", "委員区分", "選任区分", "構成区分", "種別"))
    offices = Column("offices", "役職", Offices(), also=("役職等", "役員"), note="会長、副会長または空欄")
    starts_on = Column(
        "starts_on", "委嘱の日", Day(), also=("委嘱日", "委嘱年月日", "就任日", "任期開始日", "任期（始）")
    )
    ends_on = Column("ends_on", "解嘱の日", Day(), also=("解嘱日", "退任日", "任期満了日", "任期終了日", "任期（終）"))
    period = Column("period", "任期", PeriodText(), also=("委嘱の期間", "委嘱期間"), exported=False)
    source_note = Column("source_note", "備考", also=("出典・注記", "摘要"))

    def get_queryset(self) -> QuerySet[Appointment]:
        """Return all appointments in roster order."""
        return Appointment.objects.order_by("member__body", "term__number", "position", "pk")

    def iter_queryset(self, queryset: QuerySet[Appointment]) -> Iterator[dict[str, Any]]:
        """Return an iterator over the appointments' column values, one dict each."""
        names = category_names()
        return (_state(seat, names) for seat in _with_details(queryset))

    def open_book(self, dataset: Dataset) -> None:
        """Load all bodies, terms, members and appointments into memory before the import.

        A municipality has only a few hundred appointments.
        """
        self.has_chair_mark = "氏名" in dataset.headers and any("◎" in str(name) for name in dataset["氏名"])
        self.bodies = self.fields["body"].widget.bodies = list(Body.objects.all())
        for body in self.bodies if self.locking else ():
            lock_members(body.pk)
        self.terms = {(term.body_id, term.number): term for term in Term.objects.all()}
        self.categories = categories()
        self.names = {code: row.name for code, row in self.categories.items()}
        self.seats = {seat.pk: seat for seat in _with_details(Appointment.objects.order_by("pk"))}
        self.by_body: dict[int, list[Appointment]] = defaultdict(list)
        for seat in self.seats.values():
            self.by_body[seat.member.body_id].append(seat)
        self.members = {_member_key(member): member for member in Member.objects.all()}
        self.attended: dict[int, list[date]] = defaultdict(list)
        for pk, day in Attendance.objects.filter(came=True).values_list("appointment", "meeting__held_on"):
            self.attended[pk].append(day)
        self.closed_meetings = ClosedMeetings()
        self.rows: dict[int, RosterRow] = {}  # Keyed by line number.
        self.taken: dict[int, int] = {}  # appointment id → the line that refers to it

    def find(self, draft: Draft, row: Any) -> Faults:
        """Match an imported roster row to a council member's existing appointment, set it on `draft`, and return
        errors.

        Matches by id (管理番号) if given, otherwise by council, name and term of office or period.
        """
        self.row = row
        seat = None
        if text := id_text(row):
            seat = self.seats.get(int(text)) if is_number(text) else None
            name = name_key(read_name(row["氏名"]).name)
            if seat is None or not (self.corrects or name.startswith(name_key(seat.member.surname))):
                return {"id": [f"この委員に、この管理番号の委嘱はありません。新しい委嘱は空欄にします。{OWN_NUMBERS}"]}
        elif (cells := self._cells(row)) is not None:
            found = self._matches(cells)
            if len(found) > 1:
                return {"name": ["この氏名の委嘱が複数あります。期、同姓の区別または管理番号を入力してください。"]}
            seat = found[0] if found else None
        if seat is None:
            return {}
        draft.standing, draft.state = seat, _state(seat, self.names)
        other = self.taken.setdefault(seat.pk, draft.line)
        return {"": [f"{other}行目と同じ委嘱です。"]} if other != draft.line else {}

    def _cells(self, row: Any) -> dict[str, Any] | None:
        """Return an imported roster row's cleaned values for finding its appointment, or None if a cell is invalid.

        The error is reported later, when the row is validated.
        """
        trial = Draft(0)
        present = [column for column in self.columns if row.get(column.label) is not None]
        try:
            trial.values = {column.attribute: column.widget.clean(row[column.label]) for column in present}
        except ValueError, ValidationError:
            return None
        self.settle(trial)
        return trial.values

    def _matches(self, cells: dict[str, Any]) -> list[Appointment]:
        if cells.get("body") is None:
            return []
        period = (cells.get("starts_on"), cells.get("ends_on"))
        roster = [
            seat
            for seat in self.by_body[cells["body"].pk]
            if (
                seat.term and seat.term.number == cells["term"]
                if cells.get("term")
                else overlap(period, (seat.first_day, seat.last_day))
            )
        ]
        surname, _, given = cells["name"].partition("\u3000")
        return seats_named(roster, surname, given, cells.get("distinction", ""))

    def settle(self, draft: Draft) -> None:
        """Normalize an imported roster row's values, such as one period column into start and end dates.

        For a new appointment, also fill in a missing council body or term of office if only one fits.
        """
        values = draft.values
        self._normalize_name(draft)
        for name, day in zip(("starts_on", "ends_on"), values.pop("period", (None, None)), strict=True):
            if day and not values.get(name):
                values[name] = day
        if draft.standing is not None:
            # The member list prints the term's dates for an appointment without its own, so those do not count as a
            # change.
            for name, day in (("starts_on", draft.standing.first_day), ("ends_on", draft.standing.last_day)):
                if values.get(name) == day:
                    values.pop(name, None)
        for name in ("body", "term", "term_starts_on", "term_ends_on"):
            if not values.get(name):
                values.pop(name, None)
        if draft.is_new:
            self._fill_body_and_term(draft)

    def _normalize_name(self, draft: Draft) -> None:
        values, printed = draft.values, read_name(self.row["氏名"])
        if given := values.pop("given_name", ""):
            values["name"] = f"{values['name']}\u3000{given}"
        if printed.distinction and not values.get("distinction") and not given.startswith(printed.distinction):
            values["distinction"] = printed.distinction
            if draft.is_new and len(printed.distinction) > 1 and printed.distinction not in values["name"]:
                words = f"「（{printed.distinction}）」を同姓の区別と読みました。注記であれば、氏名を修正してください。"
                draft.questions.append(Question("氏名", words, is_risky=True))
        if draft.standing is not None and name_key(values["name"]) == name_key(draft.standing.member.surname):
            values["name"] = draft.state["name"]  # A surname alone does not erase the stored given name.
        word = "".join(values.get("category", "").split())
        if word in (*OFFICES, "委員"):
            del values["category"]
        word = word if word in OFFICES else printed.post
        if (office := OFFICES.get(word) or _MARKS.get(printed.mark)) and not values.get("offices"):
            values["offices"] = (Holding(office.value),)
            words = f"「{word if word in OFFICES else printed.mark}」を{office.label}として読みました。"
            # Without a ◎ anywhere in the file, ○ might mark the chair.
            is_guess = word not in OFFICES and not self.has_chair_mark
            draft.remarks.append(Remark("役職", words, is_guess=is_guess))
        elif (office := OFFICES.get(printed.post)) and office not in [held.office for held in values["offices"]]:
            words = f"氏名にある「{printed.post}」と異なります。役職の列の値でよいか確認してください。"
            draft.questions.append(Question("役職", words, is_risky=True))

    def _fill_body_and_term(self, draft: Draft) -> None:
        values = draft.values
        if "body" not in values and len(self.bodies) == 1:
            values["body"] = self.bodies[0]
            draft.remarks.append(Remark("審議体", f"{self.bodies[0]}の委員として読みました。"))
        if "body" not in values or "term" in values or (self.row.get("期") is not None and values.get("ends_on")):
            return
        days = [day for day in (values.get("starts_on"), values.get("ends_on")) if day] or [self.today]
        terms = [term for term in self._terms_of(values["body"]) if all(map(term.holds, days))]
        if len(terms) == 1 and (terms[0].starts_on or not values.get("ends_on")):
            values["term"] = terms[0].number
            draft.remarks.append(Remark("期", f"{terms[0]}の委員として読みました。"))

    def _terms_of(self, body: Body) -> list[Term]:
        return [term for term in self.terms.values() if term.body_id == body.pk and term.pk]

    def title_of(self, draft: Draft, row: Any) -> str:
        """Return the imported row's label: its term and name, such as 「第7期　中村　三郎」."""
        return "\u3000".join(filter(None, (plain(row.get(label)) for label in ("期", "氏名", "名"))))

    def faults_of(self, draft: Draft) -> Faults:
        """Validate one imported appointment on its own, as the member forms would, and return its errors by column."""
        if faults := self._body_and_term_errors(draft):
            return faults
        row = self._roster_row(draft)
        if faults := self._term_errors(draft, row.seat.term) or _field_errors(row):
            return faults
        if faults := _date_errors(row):
            return faults
        try:
            require_seat_on(row.seat, self.attended[row.seat.pk])
        except CameOutside as refusal:
            return {"": [str(refusal)]}
        is_edited = draft.standing and any(draft.target(name) != draft.state[name] for name in _IN_MEETINGS)
        if is_edited and (changes := self.closed_meetings.changes_by([row.seat, row.seat.member])):
            words = f"この訂正は、{'、'.join(changes)}にも反映されます。"
            draft.questions.append(Question("", words, is_risky=True))
        self.rows[draft.line] = row
        return {}

    def _body_and_term_errors(self, draft: Draft) -> Faults:
        body = draft.target("body")
        if not draft.target("name"):
            return {"name": ["氏名を入力してください。"]}
        if body is None:
            names = "、".join(f"「{one}」" for one in self.bodies)
            way = (
                f"{names}から選択してください。" if names else "先に、会議の一覧の「審議体を登録」で登録してください。"
            )
            return {"body": [f"どの審議体の委員か分かりません。{way}"]}
        if not draft.is_new:
            moved = [name for name in ("body", "term") if draft.target(name) != draft.state[name]]
            return {
                name: ["登録済みの委嘱では変更できません。新しい委嘱は管理番号を空欄にしてください。"] for name in moved
            }
        if not draft.target("term") and not draft.target("ends_on") and (terms := self._terms_of(body)):
            names = "、".join(map(str, terms))
            return {"term": [f"どの期の委員か分かりません（{names}）。期か、解嘱の日を入力してください。"]}
        return {}

    def _term_errors(self, draft: Draft, term: Term | None) -> Faults:
        if term is None:
            return {}
        if term.starts_on and term.ends_on and term.ends_on < term.starts_on:
            return {"term_ends_on": ["期の終了日は、開始日以後の日にしてください。"]}
        return {
            name: [f"{term}の期間（{term.period}）と異なります。登録済みの期の期間は、管理者がマスタ管理で変更します。"]
            for name, day in (("term_starts_on", term.starts_on), ("term_ends_on", term.ends_on))
            if draft.values.get(name, day) != day
        }

    def _roster_row(self, draft: Draft) -> RosterRow:
        """Build the council member's appointment and related objects for one imported row, without saving them."""
        seat = copy(draft.standing) if draft.standing else Appointment()
        seat.member, seat.term = self._member(draft), self._term(draft)
        category = self._category(draft)
        seat.category = category.code if category else ""
        seat.starts_on, seat.ends_on = draft.target("starts_on"), draft.target("ends_on")
        seat.source_note = draft.target("source_note") or ""
        held = list(draft.standing.held) if draft.standing else []
        if "offices" not in draft.values or self.fields["offices"].same(
            draft.state.get("offices"), draft.values["offices"]
        ):
            return RosterRow(seat, category, held, [])
        wanted = [OfficeHolding(**holding._asdict()) for holding in draft.values["offices"]]
        return RosterRow(seat, category, wanted, held)

    def _member(self, draft: Draft) -> Member:
        surname, _, given = draft.target("name").partition("\u3000")
        distinction = draft.target("distinction") or ""
        if draft.standing is not None:
            member: Member = copy(draft.standing.member)
            if not self.fields["name"].same(draft.state["name"], draft.target("name")):
                member.surname, member.given_name = surname, given
            member.distinction = distinction
            return member
        member = Member(body=draft.target("body"), surname=surname, given_name=given, distinction=distinction)
        if not given and len(surname) > 3:
            draft.remarks.append(Remark("氏名", "姓と名の間に空白がないため、全体を姓として登録します。"))
        return self.members.setdefault(_member_key(member), member)

    def _term(self, draft: Draft) -> Term | None:
        body, number = draft.target("body"), draft.target("term")
        if number and (body.pk, number) not in self.terms:
            first, last = draft.target("term_starts_on"), draft.target("term_ends_on")
            self.terms[body.pk, number] = Term(body=body, number=number, starts_on=first, ends_on=last)
            draft.remarks.append(Remark("期", f"第{number}期を新しく登録します。"))
        return self.terms.get((body.pk, number))

    def _category(self, draft: Draft) -> MemberCategory | None:
        name = " ".join((draft.target("category") or "").split())
        found = next((row for row in self.categories.values() if name_key(row.name) == name_key(name)), None)
        if name and found is None:
            found = new_category(name, self.categories)
            draft.remarks.append(Remark("区分", f"「{name[:40]}」を新しく登録します。"))
        return found

    def check_together(self) -> None:
        """Add errors to imported rows that would give a council indistinguishable member names or an
        office held twice.
        """
        written = {row.seat.pk for row in self.rows.values()}
        namesakes: dict[tuple[int, str], list[Appointment]] = defaultdict(list)
        officers: dict[int, list[tuple[Appointment, OfficeHolding]]] = defaultdict(list)

        def enter(seat: Appointment, offices: Iterable[OfficeHolding]) -> None:
            namesakes[seat.member.body_id, seat.member.surname].append(seat)
            officers[seat.member.body_id] += [(seat, office) for office in offices]

        for seat in self.seats.values():
            if seat.pk not in written:
                enter(seat, seat.held)
        for draft in self.drafts:
            if draft.outcome == Outcome.WRONG or (row := self.rows.get(draft.line)) is None:
                continue
            member = row.seat.member
            draft.faults += self._name_errors(row.seat, namesakes[member.body_id, member.surname])
            draft.faults += _office_errors(row, officers[member.body_id])
            if not draft.faults:
                enter(row.seat, row.offices)

    def twins_asked(self) -> plausibility_questions.Asked:
        """Yield warnings for imported member names and categories that nearly match existing ones, past
        members' too.
        """
        known = [(pk, _state(seat, {})["name"]) for pk, seats in self.by_body.items() for seat in seats]
        yield from plausibility_questions.near_duplicate_questions_by_owner(
            "body", self.drafts, self.fields["name"], known, name_key
        )
        yield from plausibility_questions.near_duplicate_questions(
            self.drafts, self.fields["category"], self.names.values()
        )

    def _name_errors(self, seat: Appointment, namesakes: list[Appointment]) -> list[Fault]:
        member = seat.member
        if member.pk and self.members.get(_member_key(member), member).pk != member.pk:
            return [Fault("氏名", str(member), "同じ氏名の委員が既にいます。同姓の区別を入力してください。")]
        if any(_member_key(other.member) == _member_key(member) and sit_together(seat, other) for other in namesakes):
            return [
                Fault("氏名", str(member), "同じ委員の委嘱が重複しています。別人なら、同姓の区別を入力してください。")
            ]
        try:
            require_distinct(seat, member.surname, member.distinction or member.given_name[:1], namesakes)
        except SameSurname as refusal:
            return [Fault("氏名", str(member), str(refusal))]
        return []

    def kind_of(self, draft: Draft) -> str:
        """Return the label for the imported row's kind of change: new appointment (新しい委嘱) or correction (訂正)."""
        return "新しい委嘱" if draft.is_new else "訂正"

    def write(self, drafts: Sequence[Draft], *, actor: Actor, reason: str, step: Step = no_step) -> None:
        """Save the imported appointments in file order."""
        write_roster([self.rows[draft.line] for draft in drafts], actor=actor, action=ACTION, reason=reason)


def _with_details(seats: QuerySet[Appointment]) -> Any:
    held = Prefetch("offices", OfficeHolding.objects.filter(is_removed=False), to_attr="held")
    return seats.select_related("member__body", "term").prefetch_related(None).prefetch_related(held)


def _state(seat: Any, categories: dict[str, str]) -> dict[str, Any]:
    member, term = seat.member, seat.term
    return {
        "id": seat.pk,
        "body": member.body,
        "term": term and term.number,
        "term_starts_on": term and term.starts_on,
        "term_ends_on": term and term.ends_on,
        "name": "\u3000".join(filter(None, [member.surname, member.given_name])),
        "distinction": member.distinction,
        "category": categories.get(seat.category, ""),
        "offices": tuple(Holding(one.office, one.starts_on, one.ends_on) for one in seat.held),
        "starts_on": seat.starts_on,
        "ends_on": seat.ends_on,
        "source_note": seat.source_note,
    }


def _member_key(member: Member) -> tuple[int, str, str]:
    return member.body_id, name_key(member.surname + member.given_name), name_key(member.distinction)


def _field_errors(row: RosterRow) -> Faults:
    """Return the field validation errors, such as overlong text, of the row's member, appointment and category."""
    faults: Faults = {}
    for entry in filter(None, (row.seat.member, row.seat, row.category)):
        try:
            entry.clean_fields(exclude=["body", "member", "term"])
        except ValidationError as error:
            for name, messages in error.message_dict.items():
                faults["category" if entry is row.category else _COLUMNS.get(name, name)] = messages
    return faults


def _date_errors(row: RosterRow) -> Faults:
    seat, term = row.seat, row.seat.term
    if seat.starts_on and seat.ends_on and seat.ends_on < seat.starts_on:
        return {"ends_on": ["解嘱の日は、委嘱の日より前にはできません。"]}
    for name, day in (("starts_on", seat.starts_on), ("ends_on", seat.ends_on)):
        if day and term and not term.holds(day):
            return {name: [f"{term}の期間（{term.period}）の外です。"]}
    for office in row.offices:
        days = [day for day in (office.starts_on, office.ends_on) if day]
        if days != sorted(days) or not all(overlap((day, day), (seat.first_day, seat.last_day)) for day in days):
            return {"offices": ["役職の期間は、委嘱の期間の中で、就任の日、退任の日の順に入力してください。"]}
    return {}


def _office_errors(row: RosterRow, officers: list[tuple[Appointment, OfficeHolding]]) -> list[Fault]:
    """Return an error if an imported roster row makes two members chair, or vice-chair, at once, or one member both.

    Mirrors `OfficeHolding.clean`.
    """
    seat = row.seat
    for place, office in enumerate(row.offices):
        period = (office.starts_on or seat.first_day, office.ends_on or seat.last_day)
        rivals = [
            (other, held) for other, held in officers if held.office == office.office and sit_together(seat, other)
        ]
        for other, held in [*rivals, *((seat, own) for own in row.offices[:place])]:
            if overlap(period, (held.starts_on or other.first_day, held.ends_on or other.last_day)):
                message = (
                    f"この期間には、{other}が既に{held.get_office_display()}です。"
                    "交代したときは「会長（2024-04-01～2025-03-31）」のように期間を付けてください。"
                )
                return [Fault("役職", office.get_office_display(), message)]
    return []


def register_members() -> None:
    """Register the member roster for import and export. Call once at startup."""
    registers.register(registers.Register("members", "委員名簿", MemberResource, "member_list"))
