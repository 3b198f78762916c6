"""版から紙面へ: the texts that a record version prints, as they were typed."""

import re
from collections.abc import Mapping
from typing import Any, cast

from nerima_core.common.row_fields import date_in
from nerima_core.common.wareki import PartialDate, format_date
from nerima_core.printing.cells import Filler, Values
from registry.records.contracts.subcontract_consents import copied_consents
from registry.records.interview.question_definitions import answers_in_cell
from registry.records.models import (
    LinkageVersion,
    OutOfPurposeUseVersion,
    OutsourcingVersion,
    ProvisionVersion,
    RecordVersion,
)
from registry.records.models.parts import SUBCONTRACTS, WithPartner, WithPeriod
from registry.records.partners.periods import Sheet, handover_of
from registry.records.sheets.council_reference import bracket_values
from registry.records.sheets.grounds import ground_texts
from registry.records.sheets.kinds import OUT_OF_PURPOSE, PROVISION, is_judged_by_act, kind_of
from registry.records.sheets.legal_grounds import foreign_article
from registry.records.sheets.subcontracts import SubcontractsCell

OPEN_END = "以降継続"
_DECISION = ("council_date", "consultation_number")
_WEEKDAY = re.compile(r"（[月火水木金土日]）")
_WRITTEN_OUT = re.compile(r"\s*(明治|大正|昭和|平成|令和)")


def on_paper(day: PartialDate) -> str:
    """A date as an official sheet prints it: as it was written out, and in full where it was typed short (R4.6)."""
    if day.is_blank or _WRITTEN_OUT.match(day.text):
        return day.text
    return _WEEKDAY.sub("", day.told())


def written(day: PartialDate) -> str:
    """A date on a page, in the words of the sheet; nothing for an empty one, where the sheet has its blanks."""
    return "" if day.is_blank else on_paper(day)


def linkage_values(record: LinkageVersion) -> Mapping[str, Any]:
    """The values of a 第5号様式 (keys: records.sheets.linkage.context)."""
    return {
        "activity_number": record.activity_number,
        "department": record.department_name,
        "activity_name": record.activity_name,
        "linked_on": on_paper(record.linked_on),
        "linked_until": written(record.linked_until).removesuffix("まで"),
        "continuing_clause": record.continuing_clause,
        "changed_on": on_paper(record.changed_on),
        "change_council_date": on_paper(record.change_council_date),
        "change_consultation_number": record.change_consultation_number,
        "partner": "\n".join(line for line in (record.partner_name, record.partner_address) if line),
        "provided_items": record.provided_items,
        "received_items": record.received_items,
        **partner_start(record),
        **_shared(record),
    }


def out_of_purpose_values(record: OutOfPurposeUseVersion) -> Mapping[str, Any]:
    """The values of a 第3号様式 (keys: records.sheets.out_of_purpose.context)."""
    return {
        "using_number": record.activity_number,
        "using_department": record.department_name,
        "using_activity_name": record.activity_name,
        "providing_number": record.providing_number,
        "providing_department": record.providing_department_name,
        "providing_activity_name": record.providing_activity_name,
        "period_from": on_paper(record.period_from),
        "period_to": on_paper(record.period_to).removesuffix("まで"),
        # The form prints 「以降継続」 itself, whether it was typed or not.
        "continues_from": on_paper(record.continues_from).removesuffix(OPEN_END),
        **ground_texts(record, OUT_OF_PURPOSE.act_grounds, is_judged_by_act(record)),
        **_shared(record),
    }


def outsourcing_values(record: OutsourcingVersion) -> Mapping[str, Any]:
    """The values of an 外部委託記録票 (keys: records.sheets.outsourcing.context)."""
    return {
        "activity_number": record.activity_number,
        "department": record.department_name,
        "activity_name": record.activity_name,
        "subject": record.subject,
        "work": record.work,
        "partner": _partner(record),
        **_period(record),
        "items": record.items,
        "media": _media(record),
        "volume": record.volume,
        "subcontracts": _subcontracts(record),
        "contract": _contract(record),
        "protection": record.protection,
        **_shared(record),
    }


def provision_values(record: ProvisionVersion) -> Mapping[str, Any]:
    """The values of an 外部提供記録票 (keys: records.sheets.provision.context)."""
    return {
        "activity_number": record.activity_number,
        "department": record.department_name,
        "activity_name": record.activity_name,
        "partner": _partner(record),
        **_period(record),
        "items": record.items,
        **ground_texts(record, PROVISION.act_grounds, is_judged_by_act(record)),
        "foreign_country": _abroad(record),
        "demanded_measures": record.demanded_measures,
        **_shared(record),
    }


def _shared(record: RecordVersion) -> dict[str, Any]:
    """What every kind prints."""
    return {
        "purpose": record.purpose,
        "council_date": on_paper(record.council_date),
        "consultation_number": record.consultation_number,
        "responsible": record.responsible,
        **bracket_values(record),
        **_end(record),
        **_first_start(record),
    }


def _abroad(record: ProvisionVersion) -> str:
    """The country, and what allows the provision there."""
    basis = f"{record.get_foreign_basis_display()}（{foreign_article(record)}第1項）" if record.foreign_basis else ""
    told = f"本人に提供した情報　{record.foreign_information}" if record.foreign_information else ""
    return "\n".join(filter(None, (record.foreign_country, basis, told)))


def _partner(record: WithPartner) -> str:
    """名称, 住所, and those behind, each on its line."""
    behind = [f"（{line}）" for line in record._meta.get_field("onward_partners").lines(record.onward_partners)]
    return "\n".join(line for line in (record.partner_name, record.partner_address, *behind) if line)


def _period(record: WithPeriod) -> dict[str, str]:
    return {
        "period_from": on_paper(record.period_from),
        "period_to": on_paper(record.period_to).removesuffix("まで"),
        "continues_from": on_paper(record.continues_from).removesuffix(OPEN_END),
        "continuing_clause": record.continuing_clause,
    }


def _subcontracts(record: OutsourcingVersion) -> SubcontractsCell:
    copied = copied_consents(record)
    lines = [(answers_in_cell(record, "subcontracts"), "")]
    for number, row in enumerate(record.subcontracts, start=1):
        words = [column.shown(row) for column in SUBCONTRACTS if not column.is_date]
        day = on_paper(date_in(row, "permitted_on"))
        if row in copied:
            day += "（前の契約での承諾）"
        lines.append(("　".join(filter(None, (str(number), *words))), day))
    return SubcontractsCell.of(lines)


def _media(record: OutsourcingVersion) -> str:
    """What was typed, then what was chosen and is not among it."""
    chosen = [one for one in answers_in_cell(record, "media").split("、") if one not in record.media.split("、")]
    return "、".join(filter(None, (record.media, *chosen)))


def _contract(record: OutsourcingVersion) -> str:
    """契約: what is known of it, each with its words."""
    term = "〜".join(filter(None, (on_paper(record.contract_from), on_paper(record.contract_to))))
    parts = [
        ("種類", record.get_arrangement_display()),
        ("契約番号", record.contract_number),
        ("契約期間", "　".join(filter(None, (answers_in_cell(record, "contract"), term)))),
        ("契約の更新", record.get_contract_renewal_display()),
        ("契約方法", record.contract_method),
        ("特記事項の締結", on_paper(record.clauses_signed_on)),
        ("返還・廃棄の証明", on_paper(record.return_certificate_on)),
    ]
    return "\n".join(f"{label}　{text}" for label, text in parts if text.strip())


def _end(record: RecordVersion) -> dict[str, str]:
    """終了: a line above the boxes, since no form has a place for it; nothing on every other sheet."""
    return {"end": f"（終了　{format_date(record.ends_on)}まで）"} if record.is_end else {}


def _printed_handover(record: RecordVersion) -> Any:
    is_printed = isinstance(record, WithPartner) and record.prints_partner_start
    return handover_of(cast(Sheet, record)) if is_printed else None


def partner_start(record: LinkageVersion) -> dict[str, str]:
    """Return the day on which its partner took the linkage over: 結合年月日 stays that of the first partner."""
    handover = _printed_handover(record)
    return {"partner_start": written(handover.changed_on)} if handover and handover.changed_on else {}


def _first_start(record: RecordVersion) -> dict[str, str]:
    """Return what the line above a change says. One that begins its own period costs a query from the second on."""
    if not isinstance(record, WithPeriod):
        return {}
    if record.period_began:
        day_field = "continues_from" if record.continues_from else "period_from"
        return {"period_began": on_paper(record.period_began).removesuffix(OPEN_END), "day_field": day_field}
    if not record.is_change or record.is_end:
        return {}
    kind = kind_of(record)
    handover = _printed_handover(record)
    first: Any = handover or record.replaces
    if handover is None and (first.is_change or first.is_superseded):
        versions = kind.model.objects.filter(**{kind.identity: getattr(record, f"{kind.identity}_id")})
        first = versions.filter(valid_from__isnull=False, is_superseded=False).order_by("valid_from").first() or first
    day = (written(first.period_from) or written(first.continues_from)).removesuffix(OPEN_END)
    if handover == record:
        return {"change_day": day}
    if handover:
        event = "更新" if record.is_renewal else "変更"
        return {"start_line": f"（{event}　この相手方への{kind.short}は、{day}から）"}
    return {"start_line": f"（更新　当初の開始　{day}）"} if record.is_renewal else {"first_start": day}


def has_change_line(wording: Mapping[str, Any]) -> bool:
    """The wording of a sheet that was submitted earlier has no phrase for a change."""
    return bool(wording["phrases"].get("first_start"))


def period_form(values: Values, layout: Mapping[str, Any], baseline: Values | None) -> Filler:
    """Return the filler of a sheet with a period. Each filing has its own decision, which is no change."""
    if baseline is not None:
        baseline = _as_printed(baseline, layout) | {name: values.get(name) for name in _DECISION}
    return Filler(_as_printed(values, layout), layout, baseline)


def _as_printed(values: Values, layout: Mapping[str, Any]) -> dict[str, Any]:
    if not (values.get("period_began") and has_change_line(layout["wording"])):
        return dict(values)
    name = values["day_field"]
    return {**values, name: values["period_began"], "change_day": values[name]}


def line_above(form: Filler) -> str:
    """Return what marks an end or a change."""
    if form.values.get("end"):
        return str(form.values["end"])
    if form.values.get("change_day") and has_change_line(form.wording):
        return f"（変更　{form.values['change_day']}）"
    if form.values.get("start_line") and has_change_line(form.wording):
        return str(form.values["start_line"])
    if form.values.get("first_start"):
        return Filler(form.values, form.layout).fill(form.wording["phrases"].get("first_start", ""), box="first_start")
    return ""
