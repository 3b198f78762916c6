"""The records' Timeline (`registry.filing.timeline`): merging changes, moving dates and cancelling plans."""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date, timedelta
from typing import Any
from uuid import uuid4

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone

from nerima_core.common.wareki import BLANK, PartialDate, format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, WriteContext
from nerima_core.organization.locks import lock_rows
from nerima_core.organization.models import Department
from nerima_core.organization.models.departments import successors_on
from registry.activities.models.custom_fields import Values
from registry.filing.checkbox_explanations import drop_unticked
from registry.filing.duplicates import is_nearly_same
from registry.filing.procedure.version_writes import validate_and_save
from registry.filing.timeline import Content, Merge, Plan, Timeline, Version, lasting, timeline_of
from registry.records.interview import stored_answers
from registry.records.linked_contracts.sheets import is_active_pair, paired_versions
from registry.records.models import Proposal, RecordVersion
from registry.records.models.record_versions import end_in_effect, under_way
from registry.records.partners.names import bare_name
from registry.records.partners.replacements import merges_by_partner
from registry.records.proposals.late_filings import start_of
from registry.records.proposals.services.notifications import notify
from registry.records.proposals.services.routes import offered_routes
from registry.records.proposals.services.settling import bracket_of
from registry.records.proposals.services.steps import move, withdraw_proposal
from registry.records.register.services import validity
from registry.records.register.services.record_ends import add_end
from registry.records.register.services.revisions import START_FIELDS
from registry.records.review.comparing import between, text_of
from registry.records.sheets.kinds import OUT_OF_PURPOSE, OUTSOURCING, RecordKind
from registry.records.states import WAITING, Route, Status
from registry.records.surveys.services.corrections import update_survey_scope

_DAY = timedelta(days=1)
_REPEATED_STARTS = ("linked_on", "period_began", "contract_from")
_LAST_DAYS = ("period_to", "linked_until", "contract_to")


def _is_same_section(one: Department, other: Department, day: date) -> bool:
    """Return whether two departments are the same, or share a successor after a reorganization."""
    day = max(day, timezone.localdate())
    return one == other or not {*successors_on(one, day)}.isdisjoint(successors_on(other, day))


def _with_answers(values: dict[str, Any], version: Version, old: Version, new: stored_answers.Stored) -> dict[str, Any]:
    """Return the merged field `values` for `version`, with its `answers` column merged question by question.

    That column holds all of a record's questionnaire answers. The change to merge is from those of `old` to `new`.
    """
    answers = stored_answers.merged(version.answers, old.answers, new)
    others = {name: value for name, value in values.items() if name != "answers"}
    return others if answers == stored_answers.read(version.answers) else others | {"answers": answers}


def _with_custom_values(values: dict[str, Any], version: Version, old: Version, new: Values) -> dict[str, Any]:
    """Return the merged field `values` for `version`, with its custom fields merged one by one from `old` to `new`."""
    own = version.custom_values
    before = old.custom_values
    taken = {name: new.get(name) for name in {*before, *new} if own.get(name) == before.get(name)}
    merged = {name: value for name, value in (own | taken).items() if value}
    others = {name: value for name, value in values.items() if name != "custom_values"}
    return others if merged == own else others | {"custom_values": merged}


class RecordTimeline(Timeline):
    """Manages the dated versions of one kind of record (記録票), such as outsourcing.

    It carries a change over into later versions, moves or cancels planned dates, and ends records.
    """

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
        return values | {
            "answers": stored_answers.inheritable_answers(version.answers),
            "custom_values": version.custom_values,
        }

    def rebased(self, change: Version, base: Version) -> dict[str, Any]:
        values = super().rebased(change, base)
        if base == change.replaces:
            return values
        values = _with_custom_values(values, change, change.replaces, base.custom_values)
        return _with_answers(values, change, change.replaces, base.answers)

    def merges(self, change: Version, day: date) -> list[Merge]:
        merges = super().merges(change, day)
        return list(merges_by_partner(change, merges)) if merges and self.kind is not OUT_OF_PURPOSE else merges

    def wanted_day(self, change: RecordVersion) -> date | None:
        return self.kind.period(change)[0]

    def filed_on(self, change: Version) -> date:
        is_filed = change.valid_from is None and change.status not in (
            Status.DRAFT,
            Status.AWAITING_HEAD,
            Status.MIGRATED,
        )
        filed_on: date | None = change.proposal.form_date if is_filed else None
        day = filed_on or timezone.localdate()
        if (is_filed or change.status == Status.AWAITING_HEAD) and self._overtakes_begun_plan(change, day):
            handed_on = change.proposal.history.filter(action__in=["request_approval", "submit_proposal"])
            # so that a head's late approval does not outdate the change
            if request := handed_on.order_by("history_id").last():
                return min(day, timezone.localdate(request.history_date))
        return day

    def _overtakes_begun_plan(self, change: Version, day: date) -> bool:
        replaced = change.replaces
        if replaced is None or replaced.valid_from is None:
            return False
        first = change.ends_on or self.wanted_day(change) or date.max
        return bool(first == replaced.valid_from <= day or first < (replaced.valid_to or date.max) <= day)

    def voided_by(self, end: Version) -> list[Version]:
        if end.has_effect or end.is_called_off or end.replaces.valid_to is None:
            return []
        return [later for later in self.line(end) if later.valid_from > end.ends_on]

    def similar(self, new: Sequence[Version]) -> Iterator[Version]:
        activities = [sheet.activity_id for sheet in new]
        nearby = Q(activity__in=activities) | self.model.owned_by([sheet.proposal.department_id for sheet in new])
        accepted = self.model.objects.filter(nearby, valid_from__isnull=False, is_superseded=False)
        for entry in accepted.defer(*self.kind.long_texts).order_by("valid_from"):
            if any(self._repeats(sheet, entry) and not self._is_asked_about(sheet, entry) for sheet in new):
                yield entry

    def _is_asked_about(self, sheet: Version, entry: Version) -> bool:
        """Return whether the draft's own checks make its author explain how it differs from the accepted `entry`."""
        pair = self.kind.same_pair(sheet) if sheet.status == Status.DRAFT else None
        return pair is not None and self.model.objects.filter(pair, pk=entry.pk).exists()

    def _repeats(self, sheet: Version, entry: Version) -> bool:
        first, end = self.kind.period(sheet)
        if first is None or first >= (entry.valid_to or date.max) or (end or date.max) <= entry.valid_from:
            return False
        if sheet.activity_id and entry.activity_id:
            is_same_activity = sheet.activity_id == entry.activity_id
        else:
            is_same_activity = is_nearly_same(sheet.activity_name, entry.activity_name)
        if not is_same_activity:
            return False
        if self.kind is OUT_OF_PURPOSE:
            return is_nearly_same(sheet.providing_activity_name, entry.providing_activity_name)
        is_same_partner = is_nearly_same(bare_name(sheet.partner_name), bare_name(entry.partner_name))
        if self.kind is OUTSOURCING:
            is_open = sheet.partner_is_open or entry.partner_is_open
            return bool(is_same_partner or is_open) and is_nearly_same(sheet.subject, entry.subject)
        return is_same_partner

    def activities_to_lock(self, version: Version) -> list[int]:
        """Return the pks of the activities to lock for the version's whole proposal.

        Cancelling a plan may withdraw the proposal, whose other records can belong to other activities.
        """
        return list(version.proposal.parents_to_lock().values_list("pk", flat=True))

    def lock(self, version: Version) -> None:
        lock_rows(Proposal.objects.filter(pk__in=self.versions(version).values("proposal")))
        lock_rows(self.versions(version))

    def companions(self, plan: Plan) -> list[Plan]:
        """Return the planned starts or ends that go with `plan` on the paired outsourcing or system-linkage record.

        One goes with it if it is the same kind of event on the same day, or if both are their record's first start.
        """
        found = []
        for version in paired_versions(plan.version):
            for other in timeline_of(version).plans([version], date.min):
                both_begin = not (plan.version.is_change or version.is_change)
                is_alike = other.is_end == plan.is_end and (other.day == plan.day or both_begin)
                if is_alike and is_active_pair(plan.version, version, plan.day):
                    found.append(other)
        return found

    def written_start(self, plan: Plan) -> PartialDate | None:
        return start_of(plan.version) if plan.is_start else None

    def last_days(self, plan: Plan) -> dict[str, date]:
        ends = {name: getattr(plan.version, name).end for name in _LAST_DAYS if name in self.kind.editable}
        return {name: day for name, day in ends.items() if plan.is_start and day and day >= plan.day}

    def follow_correction(self, plan: Plan, write: WriteContext) -> None:
        update_survey_scope(plan.version, write)

    def adapt(self, taken: dict[str, Any], before: Version, version: Version, new: Content) -> dict[str, Any]:
        """Return those of a change's values (`taken`) that can be carried over into the record's later `version`.

        None are if that version would have a different data-providing department, which has not confirmed the change.
        An end date that does not fit the version's period is dropped.
        """
        provider = "providing_department_id"
        if provider in new and taken.get(provider, version.serializable_value(provider)) != new[provider]:
            return {}
        taken = _with_answers(taken, version, before, new["answers"])
        taken = _with_custom_values(taken, version, before, new["custom_values"])
        if "period_to" in taken and not (taken["period_to"] and version.period_from):
            del taken["period_to"]
        early = [name for name in _LAST_DAYS if taken.get(name) and taken[name].end < version.valid_from]
        return {name: value for name, value in taken.items() if name not in early}

    def merge_remark(self, change: Version, later: Version) -> str:
        """Return a note for reviewers on what the already planned `later` version changes, besides `change`.

        It is "" unless the record is an out-of-purpose use of data (目的外利用). There, the providing department's
        confirmation of `change` covers the later version too, so it must see those values.
        """
        if self.kind is not OUT_OF_PURPOSE:
            return ""
        names = [name for name in between(change.replaces, later) if name not in START_FIELDS]
        words = "".join(f"予定の{self.label(name)}：{text_of(later, name)}。" for name in names)
        if later.providing_department_id in (change.providing_department_id, change.replaces.providing_department_id):
            return f"{words}提供課の確認は、その日以後の内容についても有効になります。"
        return f"{words}提供する課が異なるため、その日以後も変更する場合は、その記録票の変更を別に起案してください。"

    def supersede(self, version: Version, values: Content, write: WriteContext) -> None:
        """Replace a record's `version` with a copy that has `values`, carried over from an earlier-dated change.

        The copy is not reviewed again, so it gets the status NOTIFIED (届出済) at once. It prints the original's
        council decision.
        """
        columns = {one.attname: getattr(version, one.attname) for one in version._meta.concrete_fields}
        merged = self.model(**{**columns, **values, "id": None, "replaces_id": version.pk})
        drop_unticked(merged, version, self.kind.explanations)
        if "partner_name" in values:
            source = [earlier for earlier in self.line(version) if earlier.valid_from < version.valid_from][-1]
            merged.partner_id = source.partner_id
            merged.partner_turn = source.partner_turn
            merged.prints_partner_start = True
            if getattr(version, "period_began", None) and source.partner_turn != version.partner_turn:
                merged.period_began = source.first_day
        self.kind.derive(merged)
        followers = list(version.replaced_by.exclude(status__in=[Status.WITHDRAWN, Status.REJECTED]))
        validate_and_save(version, write, valid_to=version.valid_from, is_superseded=True)
        validate_and_save(merged, write, status=Status.NOTIFIED, route=Route.NOTIFICATION)
        for follower in followers:
            validate_and_save(follower, write, replaces=merged)
        validity.realign(merged, write)
        if merged.valid_to != merged.valid_from:
            validity.require_only_one(merged, merged.valid_from, merged.valid_to)

    def plans(self, versions: Iterable[Version], today: date) -> Iterator[Plan]:
        """Yield a Plan for each start or end after `today` among the accepted record `versions`.

        Versions that still await the council count too. Superseded and cancelled ones do not.
        """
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
            if self.kind is OUTSOURCING and sheet.is_change:
                yield (
                    "取りやめだけでは、前の契約の終了は登録されません。"
                    "委託を続けない場合は、受理の後に、年度更新で「終了」を選択するか、終了の案件を作成してください。"
                )
            return
        if on is None and sheet.status in WAITING:
            yield f"終了の案件「{sheet.proposal}」は、審議会の前です。不要であれば、案件を取り下げてください。"
        if on:
            yield from self._remarks_on_day(plan, on)
        if self.kind is OUT_OF_PURPOSE:
            if sheet.consent_ends_on:
                yield f"提供課の同意は、{format_date(sheet.consent_ends_on)}までです。"
            elif not sheet.is_within_department and (on is None or (on > plan.day) == plan.is_end):
                yield f"提供課（{sheet.providing_department_name}）の予定より長くなります。提供課に通知します。"

    def _remarks_on_day(self, plan: Plan, on: date) -> Iterator[str]:
        sheet = plan.version
        if plan.is_end:
            for later in self.line(sheet):
                if on <= later.valid_from < plan.day:
                    yield f"{format_date(later.valid_from)}からの記録票は、効力を生じないことになります。"
            return
        for other in self.companions(plan):
            if other.day != plan.day and (other.day < on if self.kind is OUTSOURCING else on < other.day):
                yield f"{other.title}は{format_date(other.day)}のままで、電算結合が委託より先に始まります。"
        decided = getattr(sheet, bracket_of(sheet)[0]).start
        meetings = sheet.proposal.agenda_items.filter(is_removed=False).values_list("meeting__held_on", flat=True)
        council = decided or (None if sheet.has_effect else max(meetings, default=None))
        if council and on < council:
            yield f"審議会の日（{format_date(council)}）より前に始まることになります。"
        earlier = [version for version in self.line(sheet) if version.valid_from < plan.day]
        until = self.kind.period(earlier[-1])[1] if earlier else None
        if until and plan.day <= until < on:
            yield f"前の記録票は{format_date(until - _DAY)}までのため、効力のない期間ができます。"

    def move(self, plan: Plan, on: date, write: WriteContext) -> None:
        sheet = plan.version
        if plan.is_end:
            sheet.ends_on = on - _DAY
            sheet.replaces = self.base(sheet.replaces, sheet.ends_on, today=date.min)
            if problems := validity.end_problems(sheet, today=date.min):
                raise DomainError("".join(problems) + "期間の末日まで続ける場合は、終了を取りやめてください。")
            validate_and_save(sheet, write)
        else:
            self._move_start(plan, on, write)
        validity.realign(sheet, write)
        day = plan.as_written(on - plan.offset).display()
        self._notify_provider(sheet, f"{plan.title}の日が、{day}に変わりました。", write)

    def _move_start(self, plan: Plan, on: date, write: WriteContext) -> None:
        """Move a record version's planned start to `on`, along with the superseded versions that start the same day."""
        sheet = plan.version
        old = plan.day
        last_days = {name: PartialDate.of(day) for name, day in plan.last_days.items()}
        for name, day in last_days.items():
            setattr(sheet, name, day)
        if sheet.consent_ends_on and sheet.consent_ends_on < on:
            raise DomainError(
                f"提供課の同意は、{format_date(sheet.consent_ends_on)}までです。その日以前にしてください。"
            )
        others = [one for one in self.line(sheet) if one.valid_from != old]
        after = [one.valid_from for one in others if one.valid_from > old]
        until = validity.earlier(self.kind.period(sheet)[1], validity.ended_on(sheet), *after)
        if until and on >= until:
            raise DomainError(
                f"効力は{format_date(until - _DAY)}までです。その日以前にするか、後の予定を先に改めてください。"
            )
        since = max((one.valid_from for one in others if one.valid_from < old), default=None)
        if since and on <= since:
            raise DomainError(f"前の記録票の効力発生日（{format_date(since)}）より後の日にしてください。")
        for one in self.versions(sheet).filter(valid_from=old) if sheet.valid_from else [sheet]:
            self._rewrite_start(one, plan, on)
            if one.valid_from:
                one.valid_from = on
                one.valid_to = on if one.is_superseded else validity.earlier(until, one.consent_until)
                validity.require_only_one(one, on, until)
            validate_and_save(one, write, lock=one.lock + 1, **last_days)
        later = [version for version in others if version.valid_from > old]
        self._move_repeated(later, old, plan.as_written(on), write)
        if sheet.valid_from:
            self._move_followers(plan, on, last_days, write)
        elif sheet.replaces:
            validity.require_room(on, sheet.replaces)

    def _rewrite_start(self, version: Version, plan: Plan, on: date) -> None:
        for name in (*START_FIELDS, *_REPEATED_STARTS):
            first = getattr(version, name, BLANK).start
            if first == plan.day or (first and first > on and name in START_FIELDS):
                setattr(version, name, plan.as_written(on))

    def _move_repeated(self, later: Sequence[Version], old: date, on: PartialDate, write: WriteContext) -> None:
        """In the `later` versions, change each system-linkage, period or contract start date that is `old` to `on`."""
        for name in _REPEATED_STARTS:
            for version in later:
                if getattr(version, name, BLANK).start == old:
                    validate_and_save(version, write, **{name: on})

    def _move_followers(self, plan: Plan, on: date, last_days: dict[str, PartialDate], write: WriteContext) -> None:
        """After a record's planned start moved to `on`, update the old date in its pending change and end requests.

        An end request copies the whole period of the version that it ends, so it also gets the end dates in
        `last_days`.
        """
        followers = self.versions(plan.version).filter(valid_from=None, replaces__valid_from__gte=on)
        for follower in followers.filter(is_called_off=False).exclude(status=Status.REJECTED):
            is_copy = follower.is_end and follower.replaces.valid_from == on
            names = (*START_FIELDS, *_REPEATED_STARTS) if is_copy else _REPEATED_STARTS
            days = {name: plan.as_written(on) for name in names if getattr(follower, name, BLANK).start == plan.day}
            if is_copy:
                days |= last_days
            if days:
                validate_and_save(follower, write, lock=follower.lock + 1, **days)

    def call_off(self, plan: Plan, write: WriteContext) -> None:
        if plan.is_end:
            validity.realign(validate_and_save(plan.version, write, is_called_off=True), write)
        else:
            self._call_off_start(plan.version, write)
        self._notify_provider(plan.version, f"{plan.title}は、取りやめになりました。", write)

    def _call_off_start(self, sheet: Version, write: WriteContext) -> None:
        """Cancel the planned start of a record's version.

        If the version is a copy made by `supersede`, the version that it replaced is cancelled too.
        """
        is_copy = sheet.pk in self.copies(sheet)
        if validity.leave_line(sheet, write):
            raise DomainError("この後に変更または終了があります。先に、その予定の取りやめか案件の取下げが必要です。")
        self._drop(sheet, write)
        if is_copy:
            self._call_off_start(sheet.replaces, write)
        else:
            validity.realign(sheet, write)

    def strike_out(self, version: Version, write: WriteContext) -> None:
        sheets = self.versions(version).exclude(status__in=[Status.WITHDRAWN, Status.REJECTED])
        for sheet in sheets.filter(is_called_off=False).order_by("-pk"):
            if not (sheet.has_effect or sheet.status in WAITING):
                raise DomainError("変更または終了の案件が手続中です。先に、所管課がその案件を取り下げてください。")
            self._drop(sheet, write)
        self._notify_provider(version, f"{self.title(version)}の登録は、取り消されました。理由：{write.reason}", write)

    def _drop(self, sheet: Version, write: WriteContext) -> None:
        """Remove the version's validity, by withdrawing it or marking it as cancelled.

        A decided version keeps its status, so that what the council heard or decided stays on record.
        """
        no_period = {"valid_from": None, "valid_to": None, "is_superseded": False}
        others = [other for other in sheet.proposal.records() if other != sheet]
        if sheet.pk in self.copies(sheet):
            validate_and_save(sheet, write, status=Status.WITHDRAWN, **no_period)
        elif sheet.status in WAITING and all(other.is_called_off and other.status in WAITING for other in others):
            validate_and_save(sheet, write, is_called_off=sheet.is_end, **no_period)
            withdraw_proposal(sheet.proposal, reason=write.reason, actor=write.actor)
        else:
            validate_and_save(sheet, write, is_called_off=True, **no_period)

    def end_again(self, version: Version, day: date, write: WriteContext) -> None:
        version.replaces = self.base(version.replaces, version.ends_on)
        is_gone = not (version.has_effect or version.status in WAITING)
        called_off = version.history.filter(is_called_off=False).latest("history_id").history_id
        newer = self._trail(version).filter(history_type="+", history_id__gt=called_off).values("id")
        is_continued = self.versions(version).filter(pk__in=newer, valid_from__gt=version.ends_on).exists()
        if is_gone or is_continued or validity.ended_on(version) or validity.end_problems(version):
            raise DomainError("その後に、終了の案件または記録票の期間が変わっています。")
        validity.realign(validate_and_save(version, write, is_called_off=False), write)
        self._notify_provider(version, f"{self.title(version)}の終了の取りやめは、取り消されました。", write)

    def _notify_provider(self, sheet: Version, words: str, write: WriteContext) -> None:
        if self.kind is OUT_OF_PURPOSE and sheet.providing_department not in (None, sheet.owner):
            notify([sheet.providing_department], words, sheet.get_absolute_url(), actor=write.actor)

    def ending_with(self, request: Version, on: date) -> list[Version]:
        """Return the records that end together with the activity whose abolition from `on` is requested.

        It leaves out other departments' records, those that have not begun or are over by then, those with their own
        change or end, and those whose provider has withdrawn its consent.
        """
        rows = self.model.objects.filter(activity=request.activity_id)
        busy = rows.filter(under_way() | end_in_effect()).values(self.identity)
        rows = rows.exclude(**{f"{self.identity}__in": busy}).filter(valid_from__isnull=False, is_superseded=False)
        lines: dict[str, list[Version]] = {}
        for one in rows.select_related("proposal__department", "transferred_to").order_by("valid_from"):
            lines.setdefault(self.key(one), []).append(one)
        filed_on = timeline_of(request).filed_on(request) if lines else None
        found = [lasting(line, filed_on) for line in lines.values() if (line[-1].valid_to or date.max) > on]
        ending = [line[0] for line in found if line[0].valid_from < on and not line[-1].consent_ends_on]
        return [one for one in ending if _is_same_section(one.owner, request.department, on)]

    def routes_of_ends(self, rows: Sequence[Version]) -> dict[str, str]:
        today = timezone.localdate()
        offered = offered_routes(self.model(ends_on=today), today)
        return {route: f"{route.label}　{words}" for route, words in offered.items() if route != Route.CONSULTATION}

    def end_with(self, request: Version, rows: Sequence[Version], on: date, route: str, actor: Actor) -> None:
        """End the records `rows` together with the abolished activity, through a new proposal that is accepted at once.

        It needs no review, because the abolition request was approved with these records.
        """
        action, reason = "end_activity_records", request.end_reason
        proposal = Proposal(title=f"{request.name}の廃止に伴う記録の終了"[:200], department=request.department)
        proposal.store_as(actor, action=action, reason=reason, token=uuid4(), source_note="業務の廃止と一括して手続")
        filed_on = timeline_of(request).filed_on(request)
        for position, row in enumerate(rows, start=1):
            add_end(row, proposal, position, on - _DAY, reason, actor, action, filed_on)
        chosen = Route(route or next(iter(self.routes_of_ends(rows))))
        status = Status.ACCEPTED if chosen == Route.REPORT else Status.NOTIFIED
        write: dict[str, Any] = {
            "actor": actor,
            "action": "abolish_activity",
            "reason": reason,
        }  # the abolition's notice covers the ends too
        submissions = request.history.filter(action__in=["submit_activity", "approve_activity"])
        submitted_on = timezone.localdate(submissions.latest("history_id").history_date)
        move(proposal, status, form_date=submitted_on, records=[], **write)
        for end in proposal.records():
            end.status, end.route = status, chosen
            validity.put_end_into_force(end, filed_on, **write)
