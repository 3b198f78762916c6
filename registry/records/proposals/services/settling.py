"""受理・決定・報告: the office puts records into force."""

import re
import unicodedata
from collections.abc import Collection, Iterable, Mapping
from datetime import date

from django.db import transaction
from django.utils import timezone

from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.history.errors import DomainError
from nerima_core.history.write_context import Actor, SystemActor, WriteContext
from nerima_core.notices.mail_text import about, mailable
from nerima_core.notices.models import Notice
from nerima_core.organization.locks import lock_and_authorize
from registry.activities.models import ActivityVersion
from registry.filing.procedure.owner_check import require_same_owner
from registry.filing.states import FilingStatus
from registry.records.linked_contracts.services import pair_sheets
from registry.records.models import Confirmation, OutOfPurposeUseVersion, Partner, Proposal, RecordVersion
from registry.records.partners.links import link_partner, suggested_partner, with_partners
from registry.records.proposals.services.conditions import set_conditions
from registry.records.proposals.services.criteria import add_precedents
from registry.records.proposals.services.routes import offered_routes
from registry.records.proposals.services.steps import handed_in_on, move
from registry.records.proposals.services.telling import notify_rejected_providers, tell_department
from registry.records.register.services.validity import put_into_force
from registry.records.review.services.completeness import require_complete
from registry.records.sheets.kinds import kind_of
from registry.records.states import SETTLED, WAITING, Route, Status

_NUMBER = re.compile(r"\s*(?:諮問)?\s*第?\s*(?P<figures>[1-9][0-9]{0,4})\s*号?\s*")


@transaction.atomic
def accept_proposal(
    proposal: Proposal,
    *,
    actor: Actor,
    routes: Mapping[RecordVersion, Route] | None = None,
    partners: Mapping[RecordVersion, Partner | None] | None = None,
    reserved: Collection[RecordVersion] = (),
    partner_updates: Mapping[RecordVersion, bool] | None = None,
    meeting_conditions: Collection[RecordVersion] = (),
) -> Proposal:
    """受理: the office takes the file and settles the route of each record (`routes`; else as the rules suggest).

    A record of the route 報告 is in force from its 適用日; so is one of the route 届出, which is done with that.
    `partners`: the office's choice of a sheet's row in the register. `reserved`: whose 未定 partner it is to confirm.
    `partner_updates`: whether the register takes a sheet's new name or address. By default it does not.
    `meeting_conditions`: the changes that only meet the council's condition, and so keep their sheet's 諮問.
    Raises DomainError, SamePairInForce.
    """
    proposal = lock_and_authorize(proposal, actor, "accept_proposal")
    records = proposal.records()
    require_same_owner(proposal, proposal.department)
    require_complete(records)
    require_confirmed(records)
    _require_registered(records)
    for record in records:
        route = (routes or {}).get(record, record.route)
        _require_fitting(record, route, proposal.form_date)
        if route != record.route:
            record.route = route
            record.save_as(actor, action="accept_proposal")
        if record in meeting_conditions:
            _keep_consultation(record)
    for sheet in with_partners(records):
        partner = partners[sheet] if partners and sheet in partners else suggested_partner(sheet)
        link_partner(sheet, partner, WriteContext(actor, "accept_proposal", ""))
        sheet.may_name_partner = sheet.partner_is_open and sheet not in reserved
        sheet.updates_partner = (partner_updates or {}).get(sheet)
    proposal = move(proposal, Status.ACCEPTED, actor=actor, action="accept_proposal", records=records)
    notified = False
    for record in records:
        if record.route == Route.NOTIFICATION:
            record.status, notified = Status.NOTIFIED, True
        if record.route != Route.CONSULTATION:
            put_into_force(record, actor=actor, action="accept_proposal")
    pair_sheets(records, actor=actor, action="accept_proposal")
    return _settle(proposal, records, actor, "accept_proposal") if notified else proposal


def consultation_to_keep(change: RecordVersion) -> dict[str, object]:
    """Return, by field, the council's day and number that the office may let an undecided change keep.

    That is possible only if the change replaces a decided sheet from its first day, and does not print them anyway.
    """
    decided = change.replaces
    if decided is None or change.is_end or kind_of(change).period(change)[0] != decided.valid_from:
        return {}
    day, number = bracket_of(decided)
    if getattr(decided, number) in ("", getattr(change, number)):
        return {}
    return {name: getattr(decided, name) for name in (day, number)}


def _keep_consultation(change: RecordVersion) -> None:
    if change.route == Route.CONSULTATION:
        raise DomainError(
            "改めて諮問する変更は、前の諮問を引き継げません。手続区分を改めるか、チェックを外してください。"
        )
    if not (values := consultation_to_keep(change)):
        raise DomainError("諮問を引き継げるのは、審議会で決定した記録票を、その初日から改める変更に限られます。")
    for name, value in values.items():
        setattr(change, name, value)


def _require_registered(records: list[RecordVersion]) -> None:
    """A sheet may name a business on its way to registration, but does not take effect before it."""
    named = [record.activity_id for record in records if record.activity_id]
    if (
        first := ActivityVersion.objects.filter(activity__in=named, replaces=None)
        .exclude(activity__versions__status=FilingStatus.REGISTERED)
        .first()
    ):
        raise DomainError(
            f"業務「{first.name}」は登録されていません（{first.get_status_display()}）。"
            "先に業務を登録するか、案件を差し戻してください。"
        )


@transaction.atomic
def report_instead(proposal: Proposal, *, actor: Actor) -> Proposal:
    """諮問から報告への変更: no meeting can be asked about the file any more (法129条); it waits to be reported.

    Its records are in force from their 適用日, as if they had been accepted so. Raises what `put_into_force` raises.
    """
    proposal = lock_and_authorize(proposal, actor, "report_instead")
    for record in _open_records(proposal.records(), Route.CONSULTATION):
        record.route = Route.REPORT
        put_into_force(record, actor=actor, action="report_instead")
    tell_department(proposal, "は、諮問ではなく、審議会に報告することになりました。", actor=actor)
    return proposal


@transaction.atomic
def decide_proposal(
    proposal: Proposal, *, council_date: date, consultation_number: str, actor: Actor, conditions: str = ""
) -> Proposal:
    """決定: writes 審議会の日付 and 諮問番号 into each record that went by 諮問, and puts it into force.

    `consultation_number`: 「26」, also 「第２６号」; `conditions`: what the council attached to its approval. Raises
    DomainError, ChangeTooEarly.
    """
    proposal = lock_and_authorize(proposal, actor, "decide_proposal")
    number = plain_number(consultation_number)
    _require_plausible(council_date, proposal, actor)
    records = proposal.records()
    for record in _open_records(records, Route.CONSULTATION):
        fill_bracket(record, PartialDate.of(council_date), number)
        record.status = Status.DECIDED
        put_into_force(record, actor=actor, action="decide_proposal")
    set_conditions(proposal, Route.CONSULTATION, conditions)
    tell_department(proposal, about(mailable("が決定しました。"), _in_notice(conditions)), actor=actor)
    return _settle(proposal, records, actor, "decide_proposal")


@transaction.atomic
def reject_proposal(
    proposal: Proposal, *, council_date: date, consultation_number: str, reason: str, actor: Actor
) -> Proposal:
    """不承認: the records that went by 諮問 keep date and number of the refusal and never come into force.

    Raises what `decide_proposal` raises of the date and the number.
    """
    proposal = lock_and_authorize(proposal, actor, "reject_proposal")
    number = plain_number(consultation_number)
    _require_plausible(council_date, proposal, actor)
    records = proposal.records()
    for record in _open_records(records, Route.CONSULTATION):
        fill_bracket(record, PartialDate.of(council_date), number)
        record.store_as(actor, action="reject_proposal", reason=reason, status=Status.REJECTED)
    proposal.rejection_reason = reason
    tell_department(proposal, "は不承認となりました。", actor=actor)
    notify_rejected_providers(proposal, "の目的外利用は、不承認となりました。", actor=actor)
    return _settle(proposal, records, actor, "reject_proposal", reason)


@transaction.atomic
def report_proposal(proposal: Proposal, *, on: date, actor: Actor, conditions: str = "") -> Proposal:
    """報告: the council was told on `on`; the line 審議会事項 stays empty, the record was in force already.

    A case under the criteria becomes one of their 事例.
    """
    proposal = lock_and_authorize(proposal, actor, "report_proposal")
    _require_plausible(on, proposal, actor)
    records = proposal.records()
    reported = _open_records(records, Route.REPORT)
    for record in reported:
        record.store_as(actor, action="report_proposal", status=Status.REPORTED, reported_on=on)
    add_precedents(reported, on=on, actor=actor, action="report_proposal")
    set_conditions(proposal, Route.REPORT, conditions)
    tell_department(proposal, about(mailable("を審議会に報告しました。"), _in_notice(conditions)), actor=actor)
    return _settle(proposal, records, actor, "report_proposal")


def _in_notice(conditions: str) -> str:
    words = conditions.strip()
    return Notice.quoting("条件が付されています。対応後に報告してください。", words) if words else mailable("")


def plain_number(text: str) -> str:
    """諮問番号 as it stands between 「諮問第」 and 「号」: the figures alone, half width."""
    if not text.strip():
        raise DomainError("諮問番号を入力してください。")
    found = _NUMBER.fullmatch(unicodedata.normalize("NFKC", text))
    if found is None:
        raise DomainError(f"諮問番号は数字のみ入力してください（例：26）。入力された内容：{text}")
    return found["figures"]


def _require_plausible(council_day: date, proposal: Proposal, actor: Actor) -> None:
    """After the submission and not in the future; papers taken over by the system keep the days they have."""
    if isinstance(actor, SystemActor):
        return
    if council_day > timezone.localdate():
        raise DomainError("審議会の日付が、本日より後の日になっています。開催後に登録してください。")
    if council_day < (first := handed_in_on(proposal)):
        raise DomainError(
            f"審議会の日付が、提出日（{format_date(first)}）より前になっています。日付を確認してください。"
        )


def bracket_of(record: RecordVersion) -> tuple[str, str]:
    """The fields for the day and the number of its decision. New: beside 結合年月日; 変更: beside 結合変更年月日."""
    bracket = kind_of(record).change_bracket if record.is_change else None
    return bracket or ("council_date", "consultation_number")


def fill_bracket(record: RecordVersion, council_date: PartialDate, number: str) -> None:
    day_field, number_field = bracket_of(record)
    setattr(record, day_field, council_date)
    setattr(record, number_field, number)


def open_records(records: Iterable[RecordVersion], route: Route) -> list[RecordVersion]:
    """Those that wait for the council by `route`."""
    return [record for record in records if record.status in WAITING and record.route == route]


def _open_records(records: list[RecordVersion], route: Route) -> list[RecordVersion]:
    waiting = open_records(records, route)
    if not waiting:
        raise DomainError(
            f"この案件には、{Route(route).label}の記録票がありません。案件のページで手続区分を確認してください。"
        )
    return waiting


def _settle(proposal: Proposal, records: list[RecordVersion], actor: Actor, action: str, reason: str = "") -> Proposal:
    """The file is settled with its last record: 決定 when there is a decision in it, else 報告済, 届出済, 不承認."""
    states = {record.status for record in records}
    if not states & {*WAITING}:
        proposal.status = next(status for status in [*SETTLED, Status.REJECTED] if status in states)
    return proposal.store_as(actor, action=action, reason=reason)


def awaiting_provider(records: Iterable[RecordVersion]) -> list[OutOfPurposeUseVersion]:
    """The uses that their providing department has not confirmed."""
    return [
        record
        for record in records
        if isinstance(record, OutOfPurposeUseVersion)
        and record.asks_provider
        and record.confirmation != Confirmation.CONFIRMED
    ]


def require_confirmed(records: Iterable[RecordVersion]) -> None:
    """Raise DomainError while a use awaits its providing department."""
    if waiting := awaiting_provider(records):
        raise DomainError(
            "提供する課の確認が済んでいません：" + "、".join(use.providing_department_name for use in waiting)
        )


def _require_fitting(record: RecordVersion, route: Route, form_date: date) -> None:
    """Raise DomainError unless the rules leave `route` open to the record."""
    offered = offered_routes(record, form_date)
    if route not in offered:
        reasons = "".join(offered.values())
        raise DomainError(f"{record}：手続区分を「{Route(route).label}」にはできません。{reasons}")
