"""The versions of a record through time (`registry.coming`): merged copies, moved days and called-off plans."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from typing import Any
from uuid import uuid4

from django.db.models import QuerySet
from django.urls import reverse
from django.utils import timezone

from common.wareki import PartialDate, format_date
from history.errors import DomainError
from history.writing import Actor, Write
from organization.models import Department
from organization.models.departments import successors_on
from records.interview import stored
from records.models import Proposal, RecordVersion
from records.models.record_versions import end_in_effect, under_way
from records.proposals.services.notifications import notify
from records.proposals.services.routes import offered_routes
from records.proposals.services.settling import bracket_of
from records.proposals.services.steps import move, withdraw_proposal
from records.register.services import validity
from records.register.services.record_ends import add_end
from records.register.services.revisions import START_FIELDS
from records.review.comparing import between, text_of
from records.sheets.kinds import OUT_OF_PURPOSE, RecordKind
from records.states import WAITING, Route, Status
from registry.coming import Content, Plan, Timeline, Version, lasting
from registry.procedure.steps import store

_DAY = timedelta(days=1)
_LAST_DAYS = ("period_to", "linked_until", "contract_to")


def _is_same_section(one: Department, other: Department, day: date) -> bool:
    """Also across a reorganization."""
    day = max(day, timezone.localdate())
    return one == other or not {*successors_on(one, day)}.isdisjoint(successors_on(other, day))


def _with_answers(values: dict[str, Any], version: Version, old: Version, new: stored.Stored) -> dict[str, Any]:
    """The answers are one column, but are merged question by question."""
    answers = stored.merged(version.answers, old.answers, new)
    others = {name: value for name, value in values.items() if name != "answers"}
    return others if answers == stored.read(version.answers) else others | {"answers": answers}


class Sheets(Timeline):
    """Of one kind of record."""

    rank, revise, endings, end, names_last_day = 2, "revise_record", ("end_record",), "終了", True
    steps = {"revise_record": "変更の案件を作成", "end_record": "終了の案件を作成"}

    def __init__(self, kind: RecordKind) -> None:
        self.kind, self.model, self.identity, self.noun = kind, kind.model, kind.identity, kind.short

    def title(self, version: RecordVersion) -> str:
        other = getattr(version, "partner_name", "") or getattr(version, "providing_activity_name", "")
        return f"{self.noun}「{version.shown_title}（{other}）」"

    def url(self, version: RecordVersion, action: str = "") -> str:
        return reverse(action, args=[self.kind, version.pk]) if action else version.get_absolute_url()

    def department(self, version: RecordVersion) -> Department:
        return version.owner

    def label(self, name: str) -> str:
        return self.kind.label_of(name.removesuffix("_id"))

    def content(self, version: RecordVersion) -> Content:
        names = (name for name in self.kind.editable if name not in {*START_FIELDS, *self.kind.not_copied})
        values = {one.attname: one.value_from_object(version) for one in map(self.model._meta.get_field, names)}
        return values | {"answers": stored.lasting(version.answers)}

    def rebased(self, change: Version, base: Version) -> dict[str, Any]:
        values = super().rebased(change, base)
        return values if base == change.replaces else _with_answers(values, change, change.replaces, base.answers)

    def wanted_day(self, change: RecordVersion) -> date | None:
        return self.kind.period(change)[0]

    def adapt(self, taken: dict[str, Any], before: Version, version: Version, new: Content) -> dict[str, Any]:
        """Nothing that the later sheet's provider has not confirmed, and no last day that its period cannot have."""
        provider = "providing_department_id"
        if provider in new and taken.get(provider, version.serializable_value(provider)) != new[provider]:
            return {}
        taken = _with_answers(taken, version, before, new["answers"])
        if "period_to" in taken and not (taken["period_to"] and version.period_from):
            del taken["period_to"]
        early = [name for name in _LAST_DAYS if taken.get(name) and taken[name].end < version.valid_from]
        return {name: value for name, value in taken.items() if name not in early}

    def merge_remark(self, change: Version, later: Version) -> str:
        """The provider of a 目的外利用 confirms the merged sheet too, so it must read what that says besides."""
        if self.kind is not OUT_OF_PURPOSE:
            return ""
        names = [name for name in between(change.replaces, later) if name not in START_FIELDS]
        words = "".join(f"予定の{self.label(name)}：{text_of(later, name)}。" for name in names)
        if later.providing_department_id in (change.providing_department_id, change.replaces.providing_department_id):
            return f"{words}提供課の確認は、その日以後の内容についても有効になります。"
        return f"{words}提供する課が異なるため、その日以後も変更する場合は、その記録票の変更を別に起案してください。"

    def supersede(self, version: Version, values: Content, write: Write) -> None:
        """The copy takes no step of its own, so it is 届出済 at once. It prints its original's decision."""
        columns = {one.attname: getattr(version, one.attname) for one in version._meta.concrete_fields}
        merged = self.model(**{**columns, **values, "id": None, "replaces_id": version.pk})
        self.kind.derive(merged)
        followers = list(version.replaced_by.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]))
        store(version, write, valid_to=version.valid_from, is_superseded=True)
        store(merged, write, status=Status.NOTIFIED, route=Route.NOTIFICATION)
        for follower in followers:
            store(follower, write, replaces=merged)
        validity.realign(merged, write)
        if merged.valid_to != merged.valid_from:
            validity.require_only_one(merged, merged.valid_from, merged.valid_to)

    def plans(self, versions: Iterable[Version], today: date) -> Iterator[Plan]:
        """Also of a sheet that waits for the council."""
        for version in (one for one in versions if one.has_effect or one.status in WAITING):
            first = version.valid_from if version.has_effect else self.wanted_day(version)
            day = version.ends_on + _DAY if version.is_end else first
            if day and day > today and not (version.is_superseded or version.is_called_off):
                yield Plan(version, day, version.is_end)

    def activities(self, version: RecordVersion) -> list[int]:
        return [version.activity_id] if version.activity_id else []

    def of_activities(self, activities: Sequence[int]) -> QuerySet:
        rows: QuerySet = self.model.objects.filter(activity__in=activities)
        return rows

    def remarks(self, plan: Plan, on: date | None) -> Iterator[str]:
        sheet = plan.version
        if on is None and plan.is_start:
            if sheet.status in WAITING:
                yield f"案件「{sheet.proposal}」は、他に記録票がなければ、取下げになります。"
            return
        if on is None and sheet.status in WAITING:
            yield f"終了の案件「{sheet.proposal}」は、審議会の前です。不要であれば、案件を取り下げてください。"
        if on and not plan.is_end:
            decided = getattr(sheet, bracket_of(sheet)[0]).start
            meetings = sheet.proposal.agenda_items.filter(is_removed=False).values_list("meeting__held_on", flat=True)
            council = decided or (None if sheet.has_effect else max(meetings, default=None))
            if council and on < council:
                yield f"審議会の日（{format_date(council)}）より前に始まることになります。"
            earlier = [one for one in self.line(sheet) if one.valid_from < plan.day]
            until = self.kind.period(earlier[-1])[1] if earlier else None
            if until and plan.day <= until < on:
                yield f"前の記録票は{format_date(until - _DAY)}までのため、効力のない期間ができます。"
        if self.kind is OUT_OF_PURPOSE:
            if sheet.consent_ends_on:
                yield f"提供課の同意は、{format_date(sheet.consent_ends_on)}までです。"
            elif on is None or (on > plan.day) == plan.is_end:
                yield f"提供課（{sheet.providing_department_name}）の予定より長くなります。提供課に通知します。"

    def move(self, plan: Plan, on: date, write: Write) -> None:
        sheet = plan.version
        if plan.is_end:
            sheet.ends_on, sheet.replaces = on - _DAY, self.base(sheet.replaces, on - _DAY)
            if problems := validity.end_problems(sheet):
                raise DomainError("".join(problems) + "期間の末日まで続ける場合は、終了を取りやめてください。")
            store(sheet, write)
        else:
            self._move_start(sheet, plan.day, on, write)
        validity.realign(sheet, write)
        self._notify_provider(sheet, f"{plan.title}の日が、{format_date(on - plan.offset)}に変わりました。", write)

    def _move_start(self, sheet: Version, old: date, on: date, write: Write) -> None:
        """With the versions that it has superseded."""
        if sheet.consent_ends_on and sheet.consent_ends_on < on:
            raise DomainError(
                f"提供課の同意は、{format_date(sheet.consent_ends_on)}までです。その日以前にしてください。"
            )
        others = [one for one in self.line(sheet) if one.valid_from != old]
        after = [one.valid_from for one in others if one.valid_from > old]
        until = validity.earlier(self.kind.period(sheet)[1], validity.ended_on(sheet), *after)
        if until and on >= until:
            raise DomainError(
                f"効力は{format_date(until - _DAY)}までです。その日以前にするか、先に期間を変更してください。"
            )
        since = max((one.valid_from for one in others if one.valid_from < old), default=None)
        if since and on <= since:
            raise DomainError(f"前の記録票の効力発生日（{format_date(since)}）より後の日にしてください。")
        for one in self.versions(sheet).filter(valid_from=old) if sheet.valid_from else [sheet]:
            for name in {*START_FIELDS, "linked_on", "contract_from"}.intersection(self.kind.editable):
                first = getattr(one, name).start
                if first == old or (first and first > on and name in START_FIELDS):
                    setattr(one, name, PartialDate.of(on))
            if one.valid_from:
                one.valid_from, one.valid_to = on, on if one.is_superseded else one.valid_to
                validity.require_only_one(one, on, until)
            store(one, write, lock=one.lock + 1)
        self._move_repeated([one for one in others if one.valid_from > old], old, on, write)
        if not sheet.valid_from and sheet.replaces:
            validity.require_room(on, sheet.replaces)

    def _move_repeated(self, later: Sequence[Version], old: date, on: date, write: Write) -> None:
        """Later versions repeat the day on which the linkage or the contract began."""
        for name in {"linked_on", "contract_from"}.intersection(self.kind.editable):
            for one in (one for one in later if getattr(one, name).start == old):
                store(one, write, **{name: PartialDate.of(on)})

    def call_off(self, plan: Plan, write: Write) -> None:
        if plan.is_end:
            validity.realign(store(plan.version, write, is_called_off=True), write)
        else:
            self._call_off_start(plan.version, write)
        self._notify_provider(plan.version, f"{plan.title}は、取りやめになりました。", write)

    def _call_off_start(self, sheet: Version, write: Write) -> None:
        """The sheet keeps its state, so that what the council has heard or decided stays on record."""
        if sheet.pk in self.copies(sheet):
            raise DomainError("先の変更を引き継いだ予定です。「内容が変わる」で、同じ日から元の内容に戻してください。")
        if self.since_accepted(sheet)[1]:
            raise DomainError("この後に変更または終了があります。先に、その予定の取りやめか案件の取下げが必要です。")
        others = [one for one in sheet.proposal.records() if one != sheet]
        if sheet.status in WAITING and all(one.is_called_off and one.status in WAITING for one in others):
            withdraw_proposal(sheet.proposal, reason=write.reason, actor=write.actor)
        else:
            sheet.is_called_off = True
            validity.take_out_of_force(sheet, actor=write.actor, action=write.action, reason=write.reason)

    def end_again(self, version: Version, day: date, write: Write) -> None:
        version.replaces = self.base(version.replaces, version.ends_on)
        is_gone = not (version.has_effect or version.status in WAITING)
        called_off = version.history.filter(is_called_off=False).latest("history_id").history_id
        newer = self._trail(version).filter(history_type="+", history_id__gt=called_off).values("id")
        is_continued = self.versions(version).filter(pk__in=newer, valid_from__gt=version.ends_on).exists()
        if is_gone or is_continued or validity.ended_on(version) or validity.end_problems(version):
            raise DomainError("その後に、終了の案件または記録票の期間が変わっています。")
        validity.realign(store(version, write, is_called_off=False), write)
        self._notify_provider(version, f"{self.title(version)}の終了の取りやめは、取り消されました。", write)

    def _notify_provider(self, sheet: Version, words: str, write: Write) -> None:
        if self.kind is OUT_OF_PURPOSE and sheet.providing_department not in (None, sheet.owner):
            notify([sheet.providing_department], words, sheet.get_absolute_url(), actor=write.actor)

    def ending_with(self, request: Version, on: date) -> list[Version]:
        """Another department's is left to it, as is one that has not begun by then or has its own change or end."""
        rows = self.model.objects.filter(activity=request.activity_id)
        busy = rows.filter(under_way() | end_in_effect()).values(self.identity)
        rows = rows.exclude(**{f"{self.identity}__in": busy}).filter(valid_from__isnull=False, is_superseded=False)
        lines: dict[str, list[Version]] = {}
        for one in rows.select_related("proposal__department", "transferred_to").order_by("valid_from"):
            lines.setdefault(self.key(one), []).append(one)
        found = [lasting(line) for line in lines.values() if (line[-1].valid_to or date.max) > on]
        ending = [line[0] for line in found if line[0].valid_from < on and not line[-1].consent_ends_on]
        return [one for one in ending if _is_same_section(one.owner, request.department, on)]

    def routes_of_ends(self, rows: Sequence[Version]) -> dict[str, str]:
        today = timezone.localdate()
        offered = offered_routes(self.model(ends_on=today), today)
        return {route: f"{route.label}　{words}" for route, words in offered.items() if route != Route.CONSULTATION}

    def end_with(self, request: Version, rows: Sequence[Version], on: date, route: str, actor: Actor) -> None:
        """The request was approved with them, so their proposal is accepted as it is made."""
        action, reason = "end_activity_records", request.end_reason
        proposal = Proposal(title=f"{request.name}の廃止に伴う記録の終了"[:200], department=request.department)
        proposal.store_as(actor, action=action, reason=reason, token=uuid4(), source_note="業務の廃止と一括して手続")
        for position, row in enumerate(rows, start=1):
            add_end(row, proposal, position, on - _DAY, reason, actor, action)
        filed = request.history.filter(status=Status.SUBMITTED).latest("history_id").history_date
        chosen = Route(route or next(iter(self.routes_of_ends(rows))))
        status = Status.ACCEPTED if chosen == Route.REPORT else Status.NOTIFIED
        write: dict[str, Any] = {
            "actor": actor,
            "action": "abolish_activity",
            "reason": reason,
        }  # whose notice stands for both
        move(proposal, status, form_date=timezone.localdate(filed), records=[], **write)
        for end in proposal.records():
            end.status, end.route = status, chosen
            validity.put_into_force(end, **write)
