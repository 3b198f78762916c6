"""請求書: what the Act asks of a request (法第77・91・99条, 令第22・23条), blank or filled from one received.

print_sheet code `request-form`. Who opens the name of whoever asks is written down, as for the letters.
"""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from disclosures.cases.responsible_organs import ResponsibleOrgans
from disclosures.kinds import ACT_BEGINS, RequestKind, kinds_on
from disclosures.models import DisclosureRequest, LetterKind, Method
from disclosures.requesters.services.people import look_at_requester
from nerima_core.common import municipality
from nerima_core.common.postcodes import with_postal_mark
from nerima_core.common.wareki import format_date
from nerima_core.history.write_context import SYSTEM, Actor
from nerima_core.organization.municipality import organ_name
from nerima_core.printing import sheets
from nerima_core.printing.cells import Filler
from nerima_core.printing.errors import NoLayout
from nerima_core.printing.models import SheetLayout

REQUEST_FORM, FAMILY = "request-form", "request-form-"
# The papers that others fill in besides a request, by the end of their layouts' codes.
APPLICATION, PROXY, OPINION = "application", "proxy", "opinion"
OTHER_FORMS = {APPLICATION: "開示の実施方法等申出書", PROXY: "委任状", OPINION: "第三者の意見書"}
_SPREAD_TITLE = 14  # characters that fit on a line when they are spaced out
_PART_LABELS = {
    "note": "注記", "organ": "実施機関の名称", "information": "保有個人情報", "allegation": "請求の趣旨",
    "notice": "通知書の文書番号と日付", "reply_by": "提出期限", "reply_to": "提出先", "agent_name": "代理人の氏名",
    "agent_address": "代理人の住所", "matters": "委任する事項", "opposes": "開示についての意見", "harm": "支障の内容",
    "birth_date": "本人の生年月日",
}  # fmt: skip
PURPOSE = "請求書の印刷"


def open_person(case: DisclosureRequest, actor: Actor) -> None:
    """Read who asks, which is written down, for the form that prints next. Raises CaseKeyErased."""
    case.opened_person = look_at_requester(case, purpose=PURPOSE, actor=actor)


def values(case: DisclosureRequest) -> Mapping[str, Any]:
    """The boxes of the form by name, from a request whose person was opened (`open_person`)."""
    person = case.opened_person
    proofs = case.proofs.standing().select_related("kind")
    organs = [organ for organ in ResponsibleOrgans(case).of_case() if organ]
    return {
        "ward": municipality.current().name,
        "organ": "、".join(map(organ_name, organs)),
        "method": _ticked_methods(case.wished_method),
        "wished_on": format_date(case.wished_on) if case.wished_on else "",
        "information": _lines(case.opened("information"), _earlier_disclosure(case)),
        "name": _lines(person["kana"], person["name"]),
        "address": _lines(with_postal_mark(person["postcode"]), person["address"]),
        "phone": person["phone"],
        "birth_date": person["birth_date"],
        "requester_kind": case.requester_kind.name,
        "principal": _lines(person["principal_name"], person["principal_address"]),
        "subject": case.opened("subject"),
        "disclosed_on": format_date(case.disclosed_on) if case.disclosed_on else "",
        "number": case.number,
        "received_on": format_date(case.received_on),
        "proofs": "\n".join(f"{row.kind}（{format_date(row.seen_on)}確認）" for row in proofs),
    }


def _earlier_disclosure(case: DisclosureRequest) -> str:
    """The request under which the data was disclosed, with the letters that decided it."""
    if case.disclosure is None:
        return ""
    sent = case.disclosure.letters.issued().filter(kind=LetterKind.DECISION)
    notices = [f"開示決定通知書　{format_date(one.paper_day)}付け{one.number}" for one in sent]
    return _lines(f"開示請求の受付番号　{case.disclosure.number}", *notices)


def context(values: Mapping[str, Any], layout: Mapping[str, Any], baseline: Any = None) -> dict[str, Any]:
    """The template's context; what is not known prints as the layout's blank, to be written by hand."""
    form = Filler(values, layout, baseline)
    wording = layout["wording"]
    ward = values.get("ward", "")

    def row(key: str) -> Any:
        return form.option_row(key) if key in wording["options"] else form.text_row(key)

    return {
        "sheet": form.heading(),
        "to": wording["to"].replace("{ward}", ward).replace("{organ}", values.get("organ") or f"{ward}の実施機関"),
        "dated": values.get("received_on") or wording["date"],
        "lead": wording["lead"].replace("{ward}", ward),
        # The birth date is optional: a received request without one has no such row.
        "rows": [row(key) for key in wording["rows"] if key != "birth_date" or values.get(key) != ""],
        "note": wording.get("note", ""),
        "is_long": "note" in wording and len(layout["title"]) > _SPREAD_TITLE,
        "office_heading": wording["office_heading"],
        "office_rows": [row(key) for key in wording["office_rows"]],
    }


def blank_form(kind: str, day: date, given: Mapping[str, Any] | None = None) -> str:
    """用紙 of a kind of request or one of OTHER_FORMS, to fill in by hand but for what is `given`. Raises NoLayout."""
    layout = SheetLayout.objects.as_of(day).filter(code=f"{FAMILY}{kind}").first()
    if layout is None:
        raise NoLayout(title_of(kind), day)
    known = {"ward": municipality.current().name, **(given or {})}
    return sheets.render_fragment(sheets.get(REQUEST_FORM), known, layout)


def blank_forms(day: date) -> dict[str, str]:
    """The forms that are handed out on `day`: the title of each kind."""
    kinds = [*map(str, kinds_on(day)), *(OTHER_FORMS if day >= ACT_BEGINS else ())]
    return {kind: title_of(kind) for kind in kinds}


def title_of(kind: str) -> str:
    """「開示請求書」「委任状」."""
    return OTHER_FORMS.get(kind) or f"{RequestKind(kind).label}書"


def _ticked_methods(method: str) -> list[str]:
    """The form has a box for viewing and one for copies, and none for both."""
    if method == Method.BOTH:
        return [Method.READING.value, Method.COPY.value]
    return [method]


def _lines(*texts: str) -> str:
    return "\n".join(filter(None, texts))


def _open_unopened(rows: Sequence[DisclosureRequest], today: date) -> None:
    """For the command: nobody has opened them yet."""
    for case in rows:
        if not hasattr(case, "opened_person"):
            open_person(case, SYSTEM)


REQUEST_FORM_SHEET = sheets.Sheet(
    code=REQUEST_FORM,
    title="請求書",
    template="disclosures/_sheet_request_form.html",
    queryset=lambda: DisclosureRequest.objects.filter(erased_on=None).select_related("key", "requester_kind"),
    values=values,
    context=context,
    form_date=lambda case: case.received_on,
    label=str,
    family=FAMILY,
    layout_code=lambda case: f"{FAMILY}{case.kind}",
    complete=_open_unopened,
    part_labels=_PART_LABELS,
)
